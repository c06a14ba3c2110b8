//! The sweep's subjects under faults that stall them. Steady requests may turn the picture green only
//! if work gets done, and a long timer may not keep it green.

use super::{CLIENT, EVENTS_MAX, LOOKS, Subject, Watched, Work, suggested_call, sweep_all};
use crate::pictures::timeline;
use crate::witness::has_lost_its_clients;
use faultline::check::adversary::Timed;
use faultline::lessons::source::read_scripts;
use faultline::lessons::source::views::read_promise;
use faultline::lessons::views::Verdict;
use faultline::sim::Intervention::{Do, Manual};
use faultline::sim::tuning::{Changed, Settings};
use faultline::sim::{
    Choice, CommandCall, CommandId, NodeId, Outcome, ParamKind, Setup, Standing, Timeline,
};
use std::collections::BTreeSet;
use std::path::Path;

/// Steady requests go to this many nodes at most.
const ASKED_MAX: u16 = 8;
/// The time to which a timer is turned up, if its range allows that, in milliseconds.
const LONG_MS: i64 = 8_000;
/// How much longer than its usual pause the work may stop under a green picture, in microseconds.
const GRACE_US: u64 = 3_000_000;
/// A reason with these words says what is missing, and not why.
const SYMPTOMS: &[&str] = &[
    "has succeeded for",
    "still unfinished",
    "loses the lock",
    "after another",
    "hangs",
    "can't go on",
    "servers out",
];
/// Commands that end a stall instead of asking for work: a service gets its speed back, and nodes
/// that each delete an entry agree without gossip.
pub(super) const REPAIRS: &[(&str, &str)] = &[("service-chain", "speed"), ("epidemic", "delete")];

/// Something that is done to a run, and its name.
type Named = (String, Vec<Timed>);

/// The log of a sweep, and its complaints.
#[derive(Default)]
struct Report {
    log: Vec<String>,
    complaints: Vec<String>,
}

impl Report {
    fn note(&mut self, name: &str, run: &Watched, wrong: Option<String>) {
        let mut reasons: Vec<_> = run.reasons().collect();
        reasons.dedup();
        self.log.push(format!("{name}: {} {reasons:?}", run.summary()));
        self.complaints.extend(wrong.map(|wrong| format!("{name}: {wrong}")));
    }
}

fn is_symptom(why: &str) -> bool {
    SYMPTOMS.iter().any(|words| why.contains(words))
}

/// Each fault that consists of crashes, with the nodes back half a second later.
fn restarted(faults: &[Named]) -> Vec<Named> {
    let restart = |(time_us, what): &Timed| match what {
        Do(Choice::Crash(node)) => Some((time_us + 500_000, Do(Choice::Restart(*node)))),
        _ => None,
    };
    let with_restarts = |(name, crashes): &Named| {
        let restarts: Vec<Timed> = crashes.iter().map(restart).collect::<Option<_>>()?;
        Some((format!("{name} and restart"), [&crashes[..], &restarts].concat()))
    };
    faults.iter().filter_map(with_restarts).collect()
}

impl Watched {
    pub(super) fn has_open_job(&self) -> bool {
        let mut jobs = self.run.promises().into_iter().filter(|one| one.within_us.is_some());
        jobs.any(|job| matches!(job.standing, Standing::Waiting | Standing::Stuck { .. }))
    }

    fn is_waiting(&self) -> bool {
        matches!(self.said.last(), Some((Some(Verdict::Waiting(..) | Verdict::Stuck(_)), _)))
    }
}

impl Subject {
    /// One request of a kind to each node, once for each look from `from_us` on.
    pub(super) fn steadily(&self, call: &CommandCall, from_us: u64) -> Vec<Timed> {
        let looks = (0..LOOKS).map(|look| self.lasts_us * (2 * look + 1) / (2 * LOOKS));
        let nodes = (0..self.setup.nodes.min(ASKED_MAX)).map(NodeId);
        let all = looks
            .filter(|time_us| *time_us > from_us)
            .flat_map(|time_us| nodes.clone().map(move |node| (time_us, node)));
        let request = |(k, (time_us, node))| {
            let id = CommandId { client: CLIENT + 1, k };
            (time_us, Do(Choice::Command { id, node, call: call.clone() }))
        };
        (0..).zip(all).map(request).collect()
    }

    /// A time at which the first work is still under way.
    fn early_us(&self, calm: &Watched) -> u64 {
        let first_us = calm.work_us.iter().min().map_or(self.change_us(), |time_us| time_us / 2);
        first_us.clamp(1, self.change_us())
    }

    fn played_to(&self, steps: &[Timed], time_us: u64) -> Timeline {
        let mut run = timeline(&self.setup, steps);
        run.play_to(time_us, EVENTS_MAX as u32).unwrap();
        run
    }

    /// The loss of the next message of each kind.
    fn losses(&self, steps: &[Timed], from_us: u64) -> Vec<Named> {
        let algorithm = self.entry.algorithm;
        let mut run = self.played_to(steps, from_us);
        let mut kinds = BTreeSet::new();
        let mut all = Vec::new();
        while !run.play_to(from_us + GRACE_US, 1).unwrap() {
            for flight in run.clock().sent() {
                let kind = algorithm.kinds()[usize::from(algorithm.kind(&*flight.payload))].name;
                if kinds.insert(kind) {
                    let loss = (run.now_us(), Do(Choice::Drop(flight.id)));
                    all.push((format!("drop a {kind}"), vec![loss]));
                }
            }
        }
        all
    }

    /// A fault for one node of each kind and role, as they are at that time.
    fn single_faults(&self, steps: &[Timed], time_us: u64) -> Vec<Named> {
        let run = self.played_to(steps, time_us);
        let world = run.clock().world();

        let mut kinds = BTreeSet::new();
        let mut all = Vec::new();
        for node in (0..world.nodes()).map(NodeId) {
            let role = world.algorithm().role(world, node).map(|role| role.label);
            if !kinds.insert((world.names().noun(node), role)) {
                continue;
            }
            let groups = (0..world.nodes()).map(|other| u8::from(other == node.0)).collect();
            for (name, fault) in [
                ("crash", Choice::Crash(node)),
                ("pause", Choice::Pause(node)),
                ("cut off", Choice::Partition(groups)),
            ] {
                let name = format!("{name} {} at {} ms", node.0, time_us / 1_000);
                all.push((name, vec![(time_us, Do(fault))]));
            }
        }
        all
    }

    /// Crashes of all nodes of a kind, and of most of them.
    fn wide_faults(&self, calm: &Watched, time_us: u64) -> Vec<Named> {
        let names = calm.run.clock().world().names();
        let nodes = || (0..self.setup.nodes).map(NodeId);
        let nouns: BTreeSet<_> = nodes().map(|node| names.noun(node)).collect();

        let mut all = Vec::new();
        for noun in nouns {
            let alike = nodes().filter(|node| names.noun(*node) == noun);
            let crashes: Vec<Timed> =
                alike.map(|node| (time_us, Do(Choice::Crash(node)))).collect();
            if crashes.len() > 2 {
                let most = crashes[..=crashes.len() / 2].to_vec();
                all.push((format!("crash most of the kind “{noun}”"), most));
            }
            if crashes.len() > 1 {
                all.push((format!("crash every {noun}"), crashes));
            }
        }
        all
    }

    /// When a run got work done. A node's answer from its own state is work only if that is the job.
    pub(super) fn real_work_us(&self, run: &Watched) -> Vec<u64> {
        let [Work::Request(call)] = &self.work[..] else { return run.work_us.clone() };
        let requests = run.run.clock().world().operations().iter();
        let served = requests.filter_map(|request| match request.done {
            Some((time_us, Outcome::Done(_))) => {
                let is_work = time_us > request.invoked_us || request.call.command == call.command;
                is_work.then_some(time_us)
            }
            _ => None,
        });
        served.collect()
    }

    /// Plays a run, and if it stalls, plays it again with steady requests of each kind.
    fn ask_steadily(&self, name: &str, steps: &[Timed], report: &mut Report) {
        let alone = self.play(&self.setup, steps.to_vec(), self.lasts_us);
        report.note(name, &alone, None);
        if !alone.is_waiting() {
            return;
        }

        let from_us = steps.iter().map(|(time_us, _)| *time_us).max().unwrap_or(0);
        for spec in self.entry.algorithm.commands() {
            if REPAIRS.contains(&(self.entry.id, spec.name)) {
                continue;
            }
            let call = suggested_call(self.entry, spec.name).unwrap();
            let steps = [steps, &self.steadily(&call, from_us)].concat();
            let asked = self.play(&self.setup, steps, self.lasts_us);
            let has_worked = self.real_work_us(&asked).iter().any(|time_us| *time_us > from_us);
            let wrong = (asked.is_green() && !has_worked)
                .then(|| "green, but no work gets done".to_owned());
            report.note(&format!("{name}, steady {}", spec.name), &asked, wrong);
        }
    }

    fn under_steady_requests(&self) -> (Vec<String>, Vec<String>) {
        let calm = self.play(&self.setup, self.requests.clone(), self.lasts_us);
        let time_us = self.early_us(&calm);

        let mut report = Report::default();
        let mut faults = self.single_faults(&self.requests, time_us);
        faults.extend(self.wide_faults(&calm, time_us));
        for (name, fault) in faults {
            let name = format!("{}, {name}", self.name);
            self.ask_steadily(&name, &[&self.requests[..], &fault].concat(), &mut report);
        }
        (report.log, report.complaints)
    }

    /// The lesson's own scenarios of this algorithm, with their settings and their faults.
    fn in_scenarios(&self) -> (Vec<String>, Vec<String>) {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
        let (scripts, _) = read_scripts(&root, self.stop.slug).unwrap();
        let mut report = Report::default();
        if self.entry.algorithm.commands().is_empty() {
            return (report.log, report.complaints);
        }
        for (name, script) in &scripts {
            let run = script.play(script.seed()).unwrap();
            let steps: Vec<Timed> =
                run.journal.iter().map(|done| (done.at.time_us, done.what.clone())).collect();
            let is_early =
                |(time_us, what): &Timed| 2 * time_us < self.lasts_us && !matches!(what, Manual(_));
            if run.entry().unwrap().id != self.entry.id || !steps.iter().all(is_early) {
                continue;
            }

            let promise = read_promise(&root, self.stop.slug, name, &run).unwrap();
            let subject = Subject { promise, setup: run.setup().unwrap(), ..self.clone() };
            let name = format!("{} {} {name}", self.stop.number, self.entry.id);
            subject.ask_steadily(&name, &steps, &mut report);
        }
        (report.log, report.complaints)
    }

    /// The subject's setup, with each of its times turned up in turn.
    fn long_timers(&self) -> Vec<(String, Setup)> {
        let specs = (0..).zip(self.entry.algorithm.params());
        let turned_up = specs.filter_map(|(index, spec)| {
            let ParamKind::Range { min, max, step, unit: "ms" } = spec.kind else { return None };
            let value = min + (LONG_MS.clamp(min, max) - min) / step * step;
            if value.unsigned_abs() * 1_000 <= GRACE_US {
                return None;
            }
            let mut settings = Settings::new(self.setup.nodes, self.setup.params.clone());
            settings.params.set(index, value);
            let setup = self.fitted(settings, Changed::Param(index))?;
            Some((format!("{} = {value}", spec.name), setup))
        });
        turned_up.collect()
    }

    /// The longest time from `from_us` on in which the picture was green and no work got done. Work
    /// that is done once is watched only until then.
    fn longest_pause_us(&self, run: &Watched, from_us: u64, goes_on: bool) -> u64 {
        let mut ends_us = self.real_work_us(run);
        ends_us.retain(|time_us| *time_us >= from_us);
        let played_us = self.lasts_us * run.said.len() as u64 / LOOKS;
        let end_us = ends_us.iter().min().copied().filter(|_| !goes_on).unwrap_or(played_us);

        let looks = (1..).map(|look| self.lasts_us * look / LOOKS).zip(&run.said);
        let not_green = looks.filter(|(_, (said, _))| !matches!(said, Some(Verdict::Holds(_))));
        ends_us.extend(not_green.map(|(time_us, _)| time_us).chain([from_us, end_us]));
        ends_us.retain(|time_us| (from_us..=end_us).contains(time_us));
        ends_us.sort_unstable();
        ends_us.windows(2).map(|ends| ends[1] - ends[0]).max().unwrap_or(0)
    }

    fn with_long_timer(&self, name: &str, report: &mut Report) {
        // Every node is asked, so that no pause comes from missing the leader.
        let requests = match &self.work[..] {
            [Work::Request(call)] => self.steadily(call, 0),
            _ => Vec::new(),
        };
        let steps = [&self.requests[..], &requests].concat();
        let calm = self.play(&self.setup, steps.clone(), self.lasts_us);
        if !calm.is_green() || calm.work_us.is_empty() {
            return;
        }
        let goes_on = calm.work_since(self.lasts_us / 2) > 1;
        let time_us = if goes_on { self.lasts_us / 2 } else { self.early_us(&calm) };
        let usual_us = self.longest_pause_us(&calm, time_us, goes_on);

        let mut faults = self.single_faults(&steps, time_us);
        faults.extend(restarted(&faults));
        faults.extend(restarted(&self.wide_faults(&calm, time_us)));
        faults.extend(self.losses(&steps, time_us));
        for (fault_name, fault) in faults {
            let run = self.play(&self.setup, [&steps[..], &fault].concat(), self.lasts_us);
            let pause_us = self.longest_pause_us(&run, time_us, goes_on);
            // Work that is done once may also end in another way, such as an abort.
            let is_given_up = !goes_on && run.work_since(time_us) == 0 && !run.has_open_job();
            let is_wanted = !is_given_up && !has_lost_its_clients(run.run.clock().world());
            let wrong = (is_wanted && pause_us > 2 * usual_us + GRACE_US)
                .then(|| format!("green for {} ms without work", pause_us / 1_000));
            report.note(&format!("{name}, {fault_name}"), &run, wrong);
        }
    }

    fn behind_long_timers(&self) -> (Vec<String>, Vec<String>) {
        let mut report = Report::default();
        // Its first half is long enough for an election with such a timer.
        let lasts_us = self.lasts_us.max(40_000_000);
        for (setting, setup) in self.long_timers() {
            let name = format!("{}, {setting}", self.name);
            Subject { setup, lasts_us, ..self.clone() }.with_long_timer(&name, &mut report);
        }
        (report.log, report.complaints)
    }

    /// Without a fault, a job that steady requests keep open is not late.
    fn while_healthy(&self) -> (Vec<String>, Vec<String>) {
        let mut report = Report::default();
        for spec in self.entry.algorithm.commands() {
            let call = suggested_call(self.entry, spec.name).unwrap();
            let steps = [self.requests.clone(), self.steadily(&call, 0)].concat();
            let run = self.play(&self.setup, steps, self.lasts_us);
            let is_working = self.real_work_us(&run).iter().any(|us| 4 * us > 3 * self.lasts_us);
            let blame = run.reasons().find(|why| is_symptom(why)).filter(|_| is_working);
            let wrong = blame.map(|why| format!("waits ({why}), but the work gets done"));
            report.note(&format!("{}, steady {}", self.name, spec.name), &run, wrong);
        }
        (report.log, report.complaints)
    }
}

#[test]
#[ignore = "slow: plays every algorithm"]
fn steady_requests_hide_no_fault() {
    sweep_all(Subject::under_steady_requests);
}

#[test]
#[ignore = "slow: plays every scenario"]
fn steady_requests_hide_no_stall_of_a_lesson() {
    sweep_all(Subject::in_scenarios);
}

#[test]
#[ignore = "slow: plays every algorithm"]
fn steady_requests_make_no_working_system_wait() {
    sweep_all(Subject::while_healthy);
}

#[test]
#[ignore = "slow: plays every algorithm"]
fn no_picture_is_green_while_a_fault_has_left_the_work_to_a_timer() {
    sweep_all(Subject::behind_long_timers);
}
