//! The promise on the picture at ordinary settings: every algorithm, with each of its main numbers
//! and the latency turned up and down, and no fault. `sweep.txt` says what counts as work.
//!
//! With `--nocapture`, it prints what the picture said in each run.

mod blame;
mod parties;
mod stalls;

use crate::parallel;
use crate::pictures::timeline;
use faultline::check::adversary::Timed;
use faultline::lessons::path;
use faultline::lessons::source::read_scripts;
use faultline::lessons::source::views::read_promise;
use faultline::lessons::views::{Failure, Promise, Verdict, failure, verdict};
use faultline::scenario::Scenario;
use faultline::sim::Intervention::{Do, Network};
use faultline::sim::tuning::{Changed, SIZE, Settings};
use faultline::sim::{
    Argument, ArgumentKind, Bindings, Choice, CommandCall, CommandId, Conditions, Latency, NodeId,
    Outcome, ParamKind, ParamSpec, Scope, Setup, Timeline,
};
use faultline::topics::{self, TOPICS};
use std::path::Path;

/// How often the picture is looked at in a run. The sweep's own client asks as often.
const LOOKS: u64 = 40;
/// The looks at the end of a run by which it is judged.
const LAST_LOOKS: usize = 10;
/// A run that takes more events is judged as far as it has got.
const EVENTS_MAX: u64 = 12_000;
/// A run without work is played again, so many times as long, in case the work is only slow.
const LONGER: u64 = 4;
/// A number is multiplied by each of these fractions.
const FACTORS: [(i64, i64); 4] = [(1, 30), (1, 5), (4, 1), (16, 1)];
const LATENCIES_MS: [u64; 3] = [150, 300, 1_000];
/// The number of the sweep's own client. No scenario uses it.
const CLIENT: u16 = 77;
/// No run here has a fault or changes a fixed setting, so a reason with these words is false.
const FALSE_REASONS: &[&str] =
    &[" down", "is paused", " cut", "is split", "reach", "is running", "are running", "was lost"];

/// What shows that somebody got what they wanted.
#[derive(Clone)]
enum Work {
    /// This fact came true.
    Fact(u16),
    /// A message of this kind arrived.
    Message(u16),
    /// The sweep asks the nodes in turn, and one carried the request out.
    Request(CommandCall),
}

/// A line of `sweep.txt`.
#[derive(Clone)]
struct Subject {
    name: String,
    stop: &'static path::Stop,
    entry: &'static topics::Entry,
    promise: Option<Promise>,
    setup: Setup,
    /// The scenario's requests, without its faults.
    requests: Vec<Timed>,
    lasts_us: u64,
    /// Any of these counts.
    work: Vec<Work>,
}

/// One change of a subject.
struct Variant {
    name: String,
    setup: Setup,
    /// A change that is made in the running system.
    change: Option<Timed>,
}

/// What came of a run.
struct Watched {
    /// When work got done.
    work_us: Vec<u64>,
    /// Whom each of those served.
    served: Vec<Bindings>,
    /// The run at its end.
    run: Timeline,
    said: Vec<(Option<Verdict>, Option<Failure>)>,
}

fn lines(name: &str) -> Vec<Vec<String>> {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stress").join(name);
    let text = std::fs::read_to_string(file).unwrap();
    let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.map(|line| line.split('|').map(|cell| cell.trim().to_owned()).collect()).collect()
}

fn suggested_call(entry: &topics::Entry, name: &str) -> Option<CommandCall> {
    let commands = entry.algorithm.commands();
    let (command, spec) = (0..).zip(&commands).find(|(_, spec)| spec.name == name)?;
    let arguments = spec.arguments.iter().map(|(_, kind)| match *kind {
        ArgumentKind::Number { default, .. } => Argument::Number(default),
        ArgumentKind::Text { default } => Argument::Text(default.into()),
    });
    Some(CommandCall { command, arguments: arguments.collect() })
}

impl Work {
    fn read(entry: &topics::Entry, words: &str) -> Option<Work> {
        let index = |position: Option<usize>| u16::try_from(position?).ok();
        let algorithm = entry.algorithm;
        match words.split_once(' ')? {
            ("fact", name) => {
                index(algorithm.facts().iter().position(|fact| fact.name == name)).map(Work::Fact)
            }
            ("message", name) => {
                let position = algorithm.kinds().iter().position(|kind| kind.name == name);
                index(position).map(Work::Message)
            }
            ("request", name) => suggested_call(entry, name).map(Work::Request),
            _ => None,
        }
    }

    /// When it got done and for whom, from this moment on. A trace keeps only its last events, so ask often.
    fn done(&self, run: &Timeline, from_us: u64) -> Vec<(u64, Bindings)> {
        match self {
            Work::Fact(fact) => {
                let own = run.fired().iter().filter(|fired| fired.fact == *fact);
                let own = own.filter(|fired| fired.time_us >= from_us);
                own.map(|fired| (fired.time_us, fired.bindings.clone())).collect()
            }
            Work::Message(kind) => {
                let latest = run.record().trace.events().rev();
                let arrivals =
                    latest.take_while(|event| event.time_us >= from_us).filter_map(|event| {
                        let flight = event.message.as_ref()?;
                        let is_it = matches!(event.choice(), Some(Choice::Deliver(_)))
                            && run.setup().algorithm.kind(&*flight.payload) == *kind;
                        is_it.then(|| (event.time_us, Bindings::node(flight.id.to)))
                    });
                arrivals.collect()
            }
            Work::Request(_) => {
                let requests = run.clock().world().operations().iter();
                let done = requests.filter_map(|request| match request.done {
                    Some((time_us, Outcome::Done(_))) if time_us >= from_us => {
                        Some((time_us, Bindings::node(request.node)))
                    }
                    _ => None,
                });
                done.collect()
            }
        }
    }
}

/// The values to try instead of this one.
fn other_values(spec: &ParamSpec, value: i64) -> Vec<i64> {
    let mut values: Vec<i64> = match spec.kind {
        ParamKind::Range { min, max, step, .. } => {
            // Zero often means "never" or "off", which is not a smaller amount of the same thing.
            let base = if value == 0 { (max / 20).max(1) } else { value };
            let nearest =
                |wanted: i64| min + (wanted.max(step).clamp(min, max) - min) / step * step;
            FACTORS.iter().map(|(times, by)| nearest(base * times / by)).collect()
        }
        ParamKind::Choice(options) => (0..).take(options.len()).collect(),
        ParamKind::Toggle | ParamKind::Rule(_) => vec![0, 1],
    };
    values.dedup();
    values.retain(|other| *other != value);
    values
}

impl Subject {
    fn read(line: &[String]) -> Result<Subject, String> {
        let [lesson, id, name, seconds, work, ..] = line else { return Err(format!("{line:?}")) };
        let mut settings = name.split("; ");
        let name = settings.next().unwrap_or_default();
        let lacks = |what: &str| format!("{lesson} {id} {name}: there is no such {what}");
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
        let stop = path::owners().find(|stop| lesson.parse() == Ok(stop.number));
        let stop = stop.ok_or_else(|| lacks("lesson"))?;
        let topic = topics::topic(stop.number).unwrap();
        let found = (0..).zip(topic.algorithms).find(|(_, entry)| entry.id == id);
        let (index, entry) = found.ok_or_else(|| lacks("algorithm"))?;

        let mut run = if name == "sandbox" {
            Scenario::new(topic, index, 1).unwrap()
        } else {
            let (scripts, _) = read_scripts(&root, stop.slug).unwrap();
            let script = scripts.get(name).ok_or_else(|| lacks("scenario"))?;
            script.play(script.seed()).unwrap()
        };
        assert_eq!(run.entry().unwrap().id, id, "{name}");
        for (param, value) in settings.filter_map(|setting| setting.split_once(" = ")) {
            let mut specs = (0..).zip(entry.algorithm.params());
            let (index, _) =
                specs.find(|(_, spec)| spec.name == param).ok_or_else(|| lacks(param))?;
            run.params.set(index, value.parse().unwrap());
        }
        let steps = run.journal.iter().map(|done| (done.at.time_us, done.what.clone()));
        Ok(Subject {
            name: format!("{lesson} {id} {name}"),
            stop,
            entry,
            promise: read_promise(&root, stop.slug, name, &run).unwrap(),
            setup: run.setup().unwrap(),
            requests: steps
                .filter(|(_, what)| matches!(what, Do(Choice::Command { .. })))
                .collect(),
            lasts_us: seconds.parse::<u64>().unwrap() * 1_000_000,
            work: work
                .split(" or ")
                .map(|words| Work::read(entry, words).ok_or_else(|| lacks(words)))
                .collect::<Result<_, _>>()?,
        })
    }

    /// When a running system is changed.
    fn change_us(&self) -> u64 {
        self.lasts_us / 8
    }

    /// The setup after a change as Settings makes it; `None` if Settings would refuse it.
    fn fitted(&self, mut settings: Settings, changed: Changed) -> Option<Setup> {
        (self.entry.algorithm.tuning().fit)(&mut settings, changed).ok()?;
        Some(Setup { nodes: settings.nodes, params: settings.params, ..self.setup.clone() })
    }

    fn sizes(&self) -> Vec<Variant> {
        let (least, _, most) = self.entry.nodes;
        let is_main = self.entry.algorithm.tuning().main.contains(&SIZE);
        let sizes = [least, most.min(2 * self.setup.nodes + 1)].into_iter();
        let others = sizes.filter(|nodes| is_main && *nodes != self.setup.nodes);
        let variant = |nodes| {
            let setup =
                self.fitted(Settings::new(nodes, self.setup.params.clone()), Changed::Size)?;
            Some(Variant { name: format!("{nodes} nodes"), setup, change: None })
        };
        others.filter_map(variant).collect()
    }

    /// A live number changes in the running system, and any other main number from the start.
    fn numbers(&self) -> Vec<Variant> {
        let tuning = self.entry.algorithm.tuning();
        let mut all = Vec::new();
        for (index, spec) in (0..).zip(self.entry.algorithm.params()) {
            let is_number = matches!(spec.kind, ParamKind::Range { .. });
            let is_main = tuning.main.contains(&spec.name);
            let is_live = is_number && tuning.live.contains(&spec.name);
            for value in other_values(spec, self.setup.params.value(index)) {
                let mut settings = Settings::new(self.setup.nodes, self.setup.params.clone());
                settings.params.set(index, value);
                let unfitted = settings.params.clone();
                let Some(setup) = self.fitted(settings, Changed::Param(index)) else { continue };

                let name = format!("{} = {value}", spec.name);
                if is_live && setup.params == unfitted && setup.nodes == self.setup.nodes {
                    let change = Some((self.change_us(), Do(Choice::Param { index, value })));
                    let name = format!("{name} in mid-run");
                    all.push(Variant { name, setup: self.setup.clone(), change });
                } else if is_main {
                    all.push(Variant { name, setup, change: None });
                }
            }
        }
        all
    }

    fn latencies(&self) -> Vec<Variant> {
        let mut all = Vec::new();
        for ms in LATENCIES_MS {
            let latency = Latency::Uniform(ms * 900, ms * 1_100);
            let network = Conditions { latency, ..self.setup.network };
            let name = format!("latency = {ms} ms");
            let slowdown = Network { scope: Scope::Everywhere, conditions: Some(network) };
            all.push(Variant {
                name: format!("{name} in mid-run"),
                setup: self.setup.clone(),
                change: Some((self.change_us(), slowdown)),
            });
            all.push(Variant {
                name,
                setup: Setup { network, ..self.setup.clone() },
                change: None,
            });
        }
        all
    }

    fn watch(&self, variant: &Variant, lasts_us: u64) -> Watched {
        let mut steps: Vec<Timed> = self.requests.iter().chain(&variant.change).cloned().collect();
        steps.extend(self.own_requests(variant.setup.nodes, lasts_us));
        self.play(&variant.setup, steps, lasts_us)
    }

    /// The requests of the sweep's own client, if they are the subject's work.
    fn own_requests(&self, nodes: u16, lasts_us: u64) -> Vec<Timed> {
        let [Work::Request(call)] = &self.work[..] else { return Vec::new() };
        let request = |(k, node)| {
            let id = CommandId { client: CLIENT, k };
            let time_us = lasts_us * (2 * u64::from(k) + 1) / (2 * LOOKS);
            (time_us, Do(Choice::Command { id, node, call: call.clone() }))
        };
        (0..LOOKS as u32).zip((0..nodes).map(NodeId).cycle()).map(request).collect()
    }

    fn play(&self, setup: &Setup, steps: Vec<Timed>, lasts_us: u64) -> Watched {
        let mut run = timeline(setup, &steps);
        let mut said = Vec::new();
        let mut done = Vec::new();
        let mut from_us = 0;
        for look in 1..=LOOKS {
            let left = (EVENTS_MAX * lasts_us / self.lasts_us).saturating_sub(run.step_count());
            if !matches!(run.play_to(lasts_us * look / LOOKS, left as u32), Ok(true)) {
                break;
            }
            done.extend(self.work.iter().flat_map(|work| work.done(&run, from_us)));
            from_us = run.now_us() + 1;

            let promise = self.promise.as_ref();
            said.push((verdict(promise, &run), failure(promise, &run)));
        }
        let (work_us, served) = done.into_iter().unzip();
        Watched { work_us, served, run, said }
    }

    /// From when on a variant has to show work, if the usual run has any by which to measure it.
    /// Work that goes on throughout has to outlast the change.
    fn due_from_us(&self, usual: &Watched, variant: &Variant) -> Option<u64> {
        if usual.work_since(self.lasts_us / 2) > 0 && variant.change.is_some() {
            return Some(3 * self.change_us());
        }
        let from_us = variant.change.as_ref().map_or(0, |(time_us, _)| *time_us);
        (usual.work_since(from_us) > 0).then_some(0)
    }

    fn disagreement(&self, usual: &Watched, variant: &Variant, run: &Watched) -> Option<String> {
        let mut specs = self.entry.algorithm.params().iter().zip(variant.setup.params.values());
        let has_all_rules = specs.all(|(spec, value)| spec.protects().is_none() || *value == 1);
        if let Some(why) = run.red(has_all_rules) {
            return Some(format!("red: {why}"));
        }
        let is_false = |why: &&String| FALSE_REASONS.iter().any(|words| why.contains(words));
        if let Some(why) = run.reasons().find(is_false) {
            return Some(format!("waits for a false reason: {why}"));
        }

        let from_us = self.due_from_us(usual, variant)?;
        let is_lie = |run: &Watched| run.is_green() && run.work_since(from_us) == 0;
        (is_lie(run) && is_lie(&self.watch(variant, LONGER * self.lasts_us)))
            .then(|| "green, but no work gets done".to_owned())
    }

    /// What the picture said in each run, and where that was wrong.
    fn sweep(&self) -> (Vec<String>, Vec<String>) {
        let unchanged =
            Variant { name: "as it is".to_owned(), setup: self.setup.clone(), change: None };
        let usual = self.watch(&unchanged, self.lasts_us);
        let mut log = vec![format!("{}, as it is: {}", self.name, usual.summary())];
        let mut complaints = Vec::new();
        if usual.work_us.is_empty() || usual.said.len() < LOOKS as usize {
            complaints.push(format!("{}: it does no work, or takes too many events", self.name));
        }

        for variant in [self.sizes(), self.numbers(), self.latencies()].iter().flatten() {
            let run = self.watch(variant, self.lasts_us);
            let name = format!("{}, {}", self.name, variant.name);
            log.push(format!("{name}: {}", run.summary()));
            let wrong = self.disagreement(&usual, variant, &run);
            complaints.extend(wrong.map(|wrong| format!("{name}: {wrong}")));
        }
        (log, complaints)
    }
}

impl Watched {
    fn work_since(&self, from_us: u64) -> usize {
        self.work_us.iter().filter(|time_us| **time_us >= from_us).count()
    }

    fn green_looks(&self) -> usize {
        let last = self.said.iter().rev().take(LAST_LOOKS);
        last.filter(|(said, _)| matches!(said, Some(Verdict::Holds(_)))).count()
    }

    /// Whether it was played to its end, and was mostly green by then.
    fn is_green(&self) -> bool {
        self.said.len() == LOOKS as usize && 2 * self.green_looks() > LAST_LOOKS
    }

    /// Without a fault, no job may be overdue. With all rules on, no promised invariant may fail.
    fn red(&self, has_all_rules: bool) -> Option<String> {
        self.said.iter().find_map(|said| match said {
            (Some(red), Some(Failure::Overdue(_))) => Some(red.why()),
            (Some(red @ Verdict::Broken(_)), Some(Failure::Invariant(_))) if has_all_rules => {
                Some(red.why())
            }
            _ => None,
        })
    }

    fn reasons(&self) -> impl Iterator<Item = &String> {
        self.said.iter().filter_map(|(said, _)| match said {
            Some(Verdict::Waiting(_, why)) => Some(why),
            _ => None,
        })
    }

    fn summary(&self) -> String {
        let last = self.said.last().and_then(|(said, _)| said.as_ref());
        let last = last.map(|said| format!("{}: {}", said.state(), said.why())).unwrap_or_default();
        let last_s = self.work_us.iter().max().map_or(0, |time_us| time_us / 1_000_000);
        let work = format!("work {} until {last_s} s", self.work_us.len());
        format!(
            "{work}, {} looks, {} green at the end, {last}",
            self.said.len(),
            self.green_looks()
        )
    }
}

#[test]
fn every_algorithm_is_swept() {
    let lines = lines("sweep.txt");
    for topic in TOPICS {
        for entry in topic.algorithms {
            let is_own =
                |line: &Vec<String>| line[0].parse() == Ok(topic.number) && line[1] == entry.id;
            assert!(lines.iter().any(is_own), "sweep.txt lacks {}", entry.id);
        }
    }
}

/// Fails if `sweep`, which returns its log and its complaints, has any about a line of `sweep.txt`.
fn sweep_all(sweep: fn(&Subject) -> (Vec<String>, Vec<String>)) {
    sweep_lines(lines("sweep.txt"), |subject, _| sweep(subject));
}

fn sweep_lines(
    mut lines: Vec<Vec<String>>,
    sweep: impl Fn(&Subject, &[String]) -> (Vec<String>, Vec<String>) + Sync,
) {
    let only = std::env::var("FAULTLINE_LESSONS").unwrap_or_default();
    lines.retain(|line| {
        only.is_empty() || only.split_whitespace().any(|lesson| lesson.starts_with(&line[0]))
    });

    let swept = parallel::all(&lines, |line| match Subject::read(line) {
        Ok(subject) => sweep(&subject, line),
        Err(why) => (Vec::new(), vec![why]),
    });
    let (log, complaints): (Vec<_>, Vec<_>) = swept.into_iter().unzip();
    let log = log.concat();
    println!("{}", log.join("\n"));
    let complaints = complaints.concat();
    assert!(complaints.is_empty(), "\n{}\n", complaints.join("\n"));
    assert!(!only.is_empty() || !log.is_empty(), "nothing was played");
}

#[test]
#[ignore = "slow: plays every algorithm"]
fn every_picture_tells_the_truth_at_ordinary_settings() {
    sweep_all(Subject::sweep);
}
