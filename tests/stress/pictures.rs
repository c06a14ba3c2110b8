//! The promise on every picture of every lesson, against a [witness](crate::witness): under what a
//! learner tries first, and in the adversary's runs.

use crate::witness::{Got, Seen, has_lost_its_clients, red_gauge};
use crate::{parallel, seeds};
use faultline::check::adversary::{Adversary, Run, Subject, Timed};
use faultline::lessons::path;
use faultline::lessons::source::read_scripts;
use faultline::lessons::source::views::read_promise;
use faultline::lessons::views::{Promise, Verdict, verdict};
use faultline::scenario::Scenario;
use faultline::sim::Intervention::Do;
use faultline::sim::timeline::Entry;
use faultline::sim::{
    Choice, CommandCall, Conditions, Latency, MessageId, NodeId, Position, RoleKind, Setup,
    Timeline,
};
use faultline::topics;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// A run without faults is played for this many events after the moment of the fault, or this long.
const HORIZON: (u64, u64) = (1_500, 120_000_000);
/// The shortest run, in microseconds, in which the picture has had time to notice a fault.
const NOTICED_US: u64 = 6_000_000;
/// The most events of a run.
const EVENTS_MAX: u64 = 12_000;
/// How often the picture is looked at in a run.
const LOOKS: u64 = 40;
/// Nobody crashes more nodes than this by hand.
const CROWD: usize = 32;

/// The adversary's runs for each picture. More with `FAULTLINE_SCHEDULES=100000`.
fn hostile_runs() -> u64 {
    let schedules = std::env::var("FAULTLINE_SCHEDULES").ok().and_then(|count| count.parse().ok());
    schedules.unwrap_or(seeds::share(10_000)).div_ceil(2_500)
}

/// A promise as the picture shows it, in a run with all rules on and no fault.
struct Picture {
    name: String,
    promise: Option<Promise>,
    entry: &'static topics::Entry,
    /// Only its clients act.
    calm: Run,
    /// One request of each kind that the lesson makes of this algorithm.
    calls: Vec<CommandCall>,
}

fn is_work((_, what): &Timed) -> bool {
    matches!(what, Do(Choice::Command { .. } | Choice::Param { .. }))
}

/// One request of each kind that these runs make of an algorithm.
fn calls<'a>(runs: impl Iterator<Item = &'a Scenario>, entry: &topics::Entry) -> Vec<CommandCall> {
    let own = runs.filter(|run| run.entry().unwrap().id == entry.id);
    let mut by_kind = BTreeMap::new();
    for done in own.flat_map(|run| &run.journal) {
        if let Do(Choice::Command { call, .. }) = &done.what {
            by_kind.entry(call.command).or_insert_with(|| call.clone());
        }
    }
    by_kind.into_values().collect()
}

/// Each algorithm as the sandbox has it, and for each of its promises the scenario with most work.
fn pictures() -> Vec<Picture> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    let only = std::env::var("FAULTLINE_LESSONS").unwrap_or_default();
    let is_asked = |slug: &str| only.split_whitespace().any(|number| slug.starts_with(number));
    let stops = path::owners();
    let mut all = Vec::new();
    for stop in stops.filter(|stop| only.is_empty() || is_asked(stop.slug)) {
        let topic = topics::topic(stop.number).unwrap();
        let (scripts, _) = read_scripts(&root, stop.slug).unwrap();
        let runs: Vec<_> = scripts
            .iter()
            .map(|(name, script)| (name, script.play(script.seed()).unwrap()))
            .collect();
        let picture = |name: &str, run: Scenario| {
            let (entry, mut setup) = (run.entry().unwrap(), run.setup().unwrap());
            let is_rule = |index: u16| entry.algorithm.params()[usize::from(index)].protects();
            let promise = read_promise(&root, stop.slug, name, &run).unwrap();
            for index in (0..).take(entry.algorithm.params().len()) {
                if is_rule(index).is_some() {
                    setup.params.set(index, 1);
                }
            }
            setup.network = entry.network;
            let steps = run.journal.into_iter().map(|done| (done.at.time_us, done.what));
            let steps = steps.filter(|(_, what)| matches!(what, Do(Choice::Command { .. })));
            let calm = Run { setup, steps: steps.collect(), until_us: 0 };
            let calls = calls(runs.iter().map(|(_, run)| run), entry);
            Picture {
                name: format!("{} {} {name}", stop.number, entry.id),
                promise,
                entry,
                calm,
                calls,
            }
        };
        let mut chosen: BTreeMap<_, Picture> = BTreeMap::new();
        for (name, run) in &runs {
            let one = picture(name, run.clone());
            let key = (one.entry.id, one.promise.as_ref().map(|own| own.broken_by.clone()));
            let work = |picture: &Picture| picture.calm.steps.len().min(3);
            if chosen.get(&key).is_none_or(|other| work(other) < work(&one)) {
                chosen.insert(key, one);
            }
        }
        all.extend(chosen.into_values());
        for index in (0..).take(topic.algorithms.len()) {
            all.push(picture("sandbox", Scenario::new(topic, index, 1).unwrap()));
        }
    }
    all
}

pub fn timeline(setup: &Setup, steps: &[Timed]) -> Timeline {
    let mut steps = steps.to_vec();
    steps.sort_by_key(|(time_us, _)| *time_us);
    // Each comes after all events of its microsecond.
    let entry = |(time_us, what)| Entry { at: Position { time_us, after: u32::MAX }, what };
    Timeline::new(setup.clone(), steps.into_iter().map(entry).collect()).unwrap()
}

/// A run that has been watched to its end.
struct Watched {
    seen: Seen,
    /// What the picture said at each look.
    said: Vec<Option<Verdict>>,
}

impl Watched {
    fn waits(&self) -> Option<&str> {
        self.said.last().and_then(why)
    }
    /// A gauge that belies the promise beside it. A picture that waits states its promise too.
    fn belied_by(&self) -> Option<String> {
        let is_stated = self.is_green() || self.waits().is_some();
        red_gauge(&self.seen.run).filter(|_| is_stated)
    }
    fn is_green(&self) -> bool {
        matches!(self.said.last(), Some(Some(Verdict::Holds(_))))
    }
}

fn why(said: &Option<Verdict>) -> Option<&str> {
    if let Some(Verdict::Waiting(_, why)) = said { Some(why) } else { None }
}

impl Picture {
    /// Plays a run, and watches it between two moments. `None` if it takes too many events.
    fn watch(&self, setup: &Setup, steps: &[Timed], span: (u64, u64)) -> Option<Watched> {
        let (mut run, mut got, mut said) = (timeline(setup, steps), Got::default(), Vec::new());
        run.play_to(span.0, EVENTS_MAX as u32).ok().filter(|is_there| *is_there)?;
        let most = run.step_count() + EVENTS_MAX;
        for look in 1..=LOOKS {
            while !run.play_to(span.0 + (span.1 - span.0) * look / LOOKS, 1).ok()? {
                got.note(&run, 2 * look > LOOKS);
                (run.step_count() < most).then_some(())?;
            }
            said.push(verdict(self.promise.as_ref(), &run));
        }
        Some(Watched { seen: Seen { run, got }, said })
    }

    /// When a run without faults has shown enough, if it is watched from `from_us`.
    fn end_us(&self, setup: &Setup, steps: &[Timed], from_us: u64) -> u64 {
        let mut run = timeline(setup, steps);
        let _ = run.play_to(from_us, EVENTS_MAX as u32);
        let _ = run.play_to(from_us + HORIZON.1, HORIZON.0 as u32);
        let asked_us = steps.iter().map(|(time_us, _)| *time_us).max().unwrap_or(0);
        run.now_us().max(asked_us.max(from_us) + NOTICED_US)
    }

    /// The first message of each kind, and when it is in flight.
    fn first_messages(&self) -> Vec<(u64, &'static str, MessageId)> {
        let Run { setup, steps, .. } = &self.calm;
        let mut run = timeline(setup, steps);
        let asked_us = steps.first().map_or(0, |(time_us, _)| *time_us);
        let (mut kinds, mut first) = (BTreeSet::new(), Vec::new());
        run.play_to(asked_us.saturating_sub(1), EVENTS_MAX as u32).unwrap();
        for _ in 0..HORIZON.0 {
            if run.play_to(asked_us + HORIZON.1, 1).unwrap() {
                break;
            }
            for flight in run.clock().sent() {
                let kind = setup.algorithm.kind(&*flight.payload);
                if kinds.insert(kind) {
                    let name = setup.algorithm.kinds()[usize::from(kind)].name;
                    first.push((run.now_us(), name, flight.id));
                }
            }
        }
        first
    }

    /// What a learner tries first: its name, its steps, and whether it leaves no fault behind.
    fn first_tries(&self, calm: &Seen, span: (u64, u64)) -> Vec<(String, Vec<Timed>, bool)> {
        let (world, mut all) = (calm.run.clock().world(), Vec::new());
        let mut kinds = BTreeSet::new();
        let back_us = span.0 + (span.1 - span.0) / 4;
        for node in (0..world.nodes()).map(NodeId) {
            let role = world.algorithm().role(world, node).map(|role| role.label);
            if !kinds.insert((world.names().noun(node), role)) {
                continue;
            }
            let groups = (0..world.nodes()).map(|other| u8::from(other == node.0)).collect();
            for (name, begin, end) in [
                ("crash", Choice::Crash(node), Choice::Restart(node)),
                ("pause", Choice::Pause(node), Choice::Resume(node)),
                ("cut off", Choice::Partition(groups), Choice::Heal),
            ] {
                let (begin, end) = ((span.0, Do(begin)), (back_us, Do(end)));
                all.push((format!("{name} {node}"), vec![begin.clone()], false));
                all.push((format!("{name} {node} for a while"), vec![begin, end], true));
            }
        }
        all.extend(
            Self::wide_faults(calm, span.0).into_iter().map(|(name, steps)| (name, steps, false)),
        );
        for (time_us, kind, id) in self.first_messages() {
            if time_us <= back_us {
                all.push((format!("drop a {kind}"), vec![(time_us, Do(Choice::Drop(id)))], true));
            }
        }
        all
    }

    /// Faults that strike many nodes of a kind, or the first of them before it has sent anything.
    fn wide_faults(calm: &Seen, time_us: u64) -> Vec<(String, Vec<Timed>)> {
        let world = calm.run.clock().world();
        let mut kinds: BTreeMap<&str, Vec<NodeId>> = BTreeMap::new();
        for node in (0..world.nodes()).map(NodeId) {
            kinds.entry(world.names().noun(node)).or_default().push(node);
        }

        let crash = |nodes: &[NodeId], time_us| -> Vec<Timed> {
            nodes.iter().map(|node| (time_us, Do(Choice::Crash(*node)))).collect()
        };
        let mut all = Vec::new();
        for (noun, nodes) in kinds {
            all.push((format!("crash the first {noun} at once"), crash(&nodes[..1], 1)));
            if !(2..=CROWD).contains(&nodes.len()) {
                continue;
            }
            all.push((format!("crash every {noun}"), crash(&nodes, time_us)));

            // Late, so that the work is done and no job is open. A leader is left standing.
            let leads = |node: &&NodeId| {
                world
                    .algorithm()
                    .role(world, **node)
                    .is_some_and(|role| role.kind == RoleKind::Leader)
            };
            let spared = *nodes.iter().find(leads).unwrap_or(&nodes[0]);
            let others: Vec<NodeId> = nodes.into_iter().filter(|node| *node != spared).collect();
            let late_us = time_us + (world.now_us() - time_us) / 3;
            all.push((format!("crash every {noun} but {spared}"), crash(&others, late_us)));
        }
        all
    }

    /// What shows that a run under a green picture does no work, or could do none.
    fn sign_of_death(&self, tried: &Watched, calm: &Watched) -> Option<String> {
        if !tried.is_green() {
            return None;
        }
        tried.seen.stopped(&calm.seen, self.entry).or_else(|| {
            // A request that takes no message, such as a setting at one node, is not the system's work.
            let is_deaf = !has_lost_its_clients(tried.seen.run.clock().world())
                && !tried.seen.would_serve(&self.calls, 0)
                && calm.seen.would_serve(&self.calls, 1);
            is_deaf.then(|| "no node would carry out a request".to_owned())
        })
    }

    /// Whether the picture still waits long after a run's end, when any backlog is gone.
    fn keeps_waiting(&self, run: &Timeline) -> bool {
        let mut later = run.fork();
        later.play_to(run.now_us() + 3 * HORIZON.1, EVENTS_MAX as u32).unwrap();
        why(&verdict(self.promise.as_ref(), &later)).is_some()
    }

    /// Where the picture and the witness disagree about a run.
    fn disagreement(&self, tried: &Watched, calm: &Watched, is_repaired: bool) -> Option<String> {
        let changes =
            tried.said.windows(2).filter(|two| why(&two[0]).is_some() != why(&two[1]).is_some());
        if let Some(sign) = self.sign_of_death(tried, calm) {
            Some(format!("green, but {sign}"))
        } else if let Some(gauge) = tried.belied_by() {
            Some(format!("states its promise beside a red gauge ({gauge})"))
        } else if let Some(why) = tried.waits()
            && is_repaired
            && calm.waits().is_none()
            && tried.seen.works_like(&calm.seen)
            && self.keeps_waiting(&tried.seen.run)
        {
            Some(format!("waits ({why}), but everybody gets everything"))
        } else {
            (changes.count() > 4)
                .then(|| format!("flickers: {:?}", tried.said.iter().find_map(why)))
        }
    }

    /// Returns the complaints, and in how many runs the witness saw the system stop.
    fn under_first_tries(&self) -> (Vec<String>, u64) {
        let Run { setup, steps, .. } = &self.calm;
        let first_us = self.first_messages().first().map_or(1, |(time_us, ..)| *time_us);
        let span = (first_us, self.end_us(setup, steps, first_us));
        let Some(calm) = self.watch(setup, steps, span) else { return (Vec::new(), 0) };
        let mut complaints = Vec::new();
        if let Some(why) = calm.said.iter().find_map(why).filter(|_| steps.is_empty()) {
            complaints.push(format!("{}, left alone: waits ({why})", self.name));
        }
        let mut stops = 0;
        for (name, faults, is_repaired) in self.first_tries(&calm.seen, span) {
            let Some(tried) = self.watch(setup, &[&steps[..], &faults].concat(), span) else {
                continue;
            };
            stops += u64::from(tried.seen.stopped(&calm.seen, self.entry).is_some());
            let says = self.disagreement(&tried, &calm, is_repaired);
            complaints.extend(says.map(|says| format!("{}, {name}: {says}", self.name)));
        }
        (complaints, stops)
    }

    /// A network that is far too slow for the usual timeouts, and one that loses most messages.
    fn on_bad_networks(&self) -> Vec<String> {
        let Run { setup, steps, .. } = &self.calm;
        let span = (1, self.end_us(setup, steps, 1));
        let Some(calm) = self.watch(setup, steps, span) else { return Vec::new() };

        let slow = Conditions { latency: Latency::Uniform(700_000, 900_000), ..setup.network };
        let lossy = Conditions { loss_ppm: 700_000, ..setup.network };
        let complaint = |(name, network)| {
            let tried = self.watch(&Setup { network, ..setup.clone() }, steps, span)?;
            let sign = tried.seen.stopped(&calm.seen, self.entry).filter(|_| tried.is_green())?;
            Some(format!("{}, {name}: green, but {sign}", self.name))
        };
        [("slow", slow), ("lossy", lossy)].into_iter().filter_map(complaint).collect()
    }

    /// The adversary's runs, each cut short halfway through its steps, so that its faults last.
    fn under_attack(&self) -> Vec<String> {
        let topics::Entry { algorithm, nodes, network, .. } = *self.entry;
        let subject = Subject { algorithm, nodes, network, openings: vec![self.calm.clone()] };
        let mut adversary = Adversary::new(subject, 1);
        let mut complaints = Vec::new();
        for number in 1..=hostile_runs() {
            if number.is_multiple_of(2) {
                adversary.play_settings()
            } else {
                adversary.play()
            }
            let Run { setup, steps, .. } = adversary.last();
            let steps = &steps[..steps.len() / 2];
            let work: Vec<Timed> = steps.iter().filter(|step| is_work(step)).cloned().collect();
            let Some((from_us, _)) = steps.last() else { continue };
            let span = (*from_us, self.end_us(setup, &work, *from_us));
            if let Some(tried) = self.watch(setup, steps, span).filter(Watched::is_green)
                && let Some(calm) = self.watch(setup, &work, span)
                && let Some(sign) = tried.seen.stopped(&calm.seen, self.entry)
            {
                let faults: Vec<_> = steps.iter().filter(|step| !is_work(step)).collect();
                complaints
                    .push(format!("{}, run {number}: green, but {sign}: {faults:?}", self.name));
            }
        }
        complaints
    }
}

#[test]
#[ignore = "slow: plays every algorithm"]
fn every_picture_agrees_with_the_witness_under_what_a_learner_tries_first() {
    let all = pictures();
    let apart = all.len() / seeds::share(all.len() as u64) as usize;
    let pictures: Vec<_> = all.into_iter().step_by(apart).collect();
    let (complaints, stops): (Vec<_>, Vec<_>) =
        parallel::all(&pictures, Picture::under_first_tries).into_iter().unzip();
    let complaints = complaints.concat();
    assert!(complaints.is_empty(), "\n{}\n", complaints.join("\n"));
    assert!(stops.iter().sum::<u64>() > 0, "the witness never saw a system stop");
}

#[test]
#[ignore = "slow: many random runs"]
fn no_picture_is_green_while_the_adversary_has_stopped_the_system() {
    let mut pictures = pictures();
    pictures.retain(|picture| picture.name.ends_with("sandbox"));
    let complaints = parallel::all(&pictures, Picture::under_attack).concat();
    assert!(complaints.is_empty(), "\n{}\n", complaints.join("\n"));
}

#[test]
#[ignore = "slow: plays every algorithm"]
fn no_picture_is_green_while_a_bad_network_has_stopped_the_system() {
    let complaints = parallel::all(&pictures(), Picture::on_bad_networks).concat();
    assert!(complaints.is_empty(), "\n{}\n", complaints.join("\n"));
}
