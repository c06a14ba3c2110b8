//! One more fault in a stalled run. It may not turn the picture green unless work succeeds again, and
//! if it is harmless, the picture may not blame it.
//!
//! The stalls are drawn from a seed: of faults, slow links, and harmful settings, with and without
//! steady requests.

use super::stalls::REPAIRS;
use super::{LOOKS, Subject, Variant, Watched, Work, suggested_call, sweep_all};
use crate::seeds;
use crate::witness::{Got, Seen, has_lost_its_clients};
use faultline::check::adversary::Timed;
use faultline::lessons::views::Verdict;
use faultline::sim::Intervention::{Do, Network};
use faultline::sim::{Choice, Conditions, Latency, NodeId, Scope, World};
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;
use std::sync::atomic::{AtomicUsize, Ordering};

/// The runs that are drawn for each subject.
const DRAWS: u64 = 40;
/// The faults that are added to each run that stalls, one at a time.
const ADDED: usize = 4;

static HARMLESS: AtomicUsize = AtomicUsize::new(0);

fn draw_fault(dice: &mut Pcg32, nodes: u16) -> Choice {
    let node = NodeId(dice.random_range(0..nodes));
    let other = NodeId((node.0 + dice.random_range(1..nodes.max(2))) % nodes);
    match dice.random_range(0..4) {
        0 => Choice::Crash(node),
        1 => Choice::Pause(node),
        2 => Choice::Partition((0..nodes).map(|id| u8::from(id == node.0)).collect()),
        _ => Choice::Cut { from: node, to: other },
    }
}

/// The words by which a reason would name a fault.
fn words_for(fault: &Choice, world: &World) -> Vec<String> {
    let (Choice::Crash(node) | Choice::Pause(node)) = fault else {
        return ["cut", "split", "partition"].map(str::to_owned).into();
    };
    let state = if matches!(fault, Choice::Crash(_)) { "down" } else { "paused" };
    let name = world.names().full(*node);
    let noun = world.names().noun(*node);
    vec![
        format!("{name} is {state}"),
        format!("a {noun} is {state}"),
        format!("a node is {state}"),
        format!("nodes are {state}"),
        "crashed".to_owned(),
    ]
}

impl Subject {
    /// A run that may stall: its variant, and its requests.
    fn draw_run(&self, dice: &mut Pcg32) -> (Variant, Vec<Timed>) {
        let unchanged =
            Variant { name: "as it is".to_owned(), setup: self.setup.clone(), change: None };
        let slow_links = {
            let node = NodeId(dice.random_range(0..self.setup.nodes));
            let conditions = Some(Conditions {
                latency: Latency::Uniform(800_000, 900_000),
                ..self.setup.network
            });
            let change = Some((self.change_us(), Network { scope: Scope::Node(node), conditions }));
            vec![Variant {
                name: format!("slow links at {node}"),
                setup: self.setup.clone(),
                change,
            }]
        };
        let mut variants = match dice.random_range(0..5) {
            0 => self.latencies(),
            1 => self.numbers(),
            2 => slow_links,
            _ => Vec::new(),
        };
        let variant = match variants.len() {
            0 => unchanged,
            count => variants.swap_remove(dice.random_range(0..count)),
        };

        let mut commands = self.entry.algorithm.commands();
        commands.retain(|spec| !REPAIRS.contains(&(self.entry.id, spec.name)));
        let call = match &self.work[..] {
            [Work::Request(call)] => Some(call.clone()),
            _ => commands.choose(dice).and_then(|spec| suggested_call(self.entry, spec.name)),
        };
        let mut requests = self.requests.clone();
        if let Some(call) = call.filter(|_| dice.random_ratio(1, 2)) {
            requests.extend(self.steadily(&call, 0));
        }
        (variant, requests)
    }

    /// Whether the picture has a right to be green: work has succeeded, would succeed, or is finished.
    fn has_recovered(&self, stalled: &Watched, run: &Watched, from_us: u64) -> bool {
        let would_serve = || {
            let seen = Seen { run: run.run.fork(), got: Got::default() };
            if let [Work::Request(call)] = &self.work[..] {
                return seen.would_serve(std::slice::from_ref(call), 0);
            }
            // A request that takes no message, such as a setting at one node, is not the system's work.
            let commands = self.entry.algorithm.commands();
            let calls = commands.iter().filter_map(|spec| suggested_call(self.entry, spec.name));
            seen.would_serve(&Vec::from_iter(calls), 1)
        };
        self.real_work_us(run).iter().any(|time_us| *time_us >= from_us)
            || (stalled.has_open_job() && !run.has_open_job())
            || has_lost_its_clients(run.run.clock().world())
            || would_serve()
    }

    /// A reason that names the fault, although the fault changes no result and is harmless alone.
    fn false_blame(&self, stalled: &Watched, run: &Watched, fault: &Timed) -> Option<String> {
        let (_, Do(choice)) = fault else { return None };
        if run.work_us != stalled.work_us {
            return None;
        }
        let own = self.own_requests(self.setup.nodes, self.lasts_us);
        let early = (1, Do(choice.clone()));
        let alone =
            self.play(&self.setup, [&self.requests[..], &own, &[early]].concat(), self.lasts_us);
        let is_green = |(said, _): &(Option<Verdict>, _)| matches!(said, Some(Verdict::Holds(_)));
        if alone.work_us.is_empty() || !alone.said.iter().all(is_green) {
            return None;
        }

        HARMLESS.fetch_add(1, Ordering::Relaxed);
        let words = words_for(choice, run.run.clock().world());
        let mut new = run.reasons().filter(|why| stalled.reasons().all(|old| old != *why));
        new.find(|why| words.iter().any(|words| why.contains(words))).cloned()
    }

    fn with_added_faults(&self) -> (Vec<String>, Vec<String>) {
        let mut log = Vec::new();
        let mut complaints = Vec::new();
        let added_us = self.lasts_us / 2 + 1;
        for seed in 0..seeds::share(DRAWS) {
            let mut dice = Pcg32::seed_from_u64(seed);
            let (variant, mut steps) = self.draw_run(&mut dice);
            let nodes = variant.setup.nodes;
            let count = dice.random_range(0..3);
            let faults: Vec<Timed> = (0..count)
                .map(|_| {
                    (dice.random_range(1..=self.change_us()), Do(draw_fault(&mut dice, nodes)))
                })
                .collect();
            steps.extend(faults.iter().chain(&variant.change).cloned());

            let stalled = self.play(&variant.setup, steps.clone(), self.lasts_us);
            let mut second_half = stalled.said.iter().skip(LOOKS as usize / 2 - 1);
            let waits = second_half.all(|(said, _)| matches!(said, Some(Verdict::Waiting(..))));
            if stalled.said.len() < LOOKS as usize || !waits {
                continue;
            }

            let is_split = faults.iter().any(|(_, what)| matches!(what, Do(Choice::Partition(_))));
            for _ in 0..ADDED {
                let choice = draw_fault(&mut dice, nodes);
                // A partition takes the place of the one before, so it would also be a repair.
                if is_split && matches!(choice, Choice::Partition(_)) {
                    continue;
                }
                let name = format!(
                    "{}, seed {seed}, {}, {faults:?}, then {choice:?}",
                    self.name, variant.name
                );
                let fault = (added_us, Do(choice));
                let run = self.play(
                    &variant.setup,
                    [&steps[..], std::slice::from_ref(&fault)].concat(),
                    self.lasts_us,
                );
                log.push(format!("{name}: {}", run.summary()));

                if run.is_green() && !self.has_recovered(&stalled, &run, added_us) {
                    complaints.push(format!("{name}: turns green from “{}”", stalled.summary()));
                }
                if let Some(why) = self.false_blame(&stalled, &run, &fault) {
                    complaints.push(format!("{name}: blames it: {why}"));
                }
            }
        }
        (log, complaints)
    }
}

#[test]
#[ignore = "slow: many random runs"]
fn an_added_fault_neither_ends_a_stall_nor_takes_the_blame() {
    sweep_all(Subject::with_added_faults);
    let harmless = HARMLESS.load(Ordering::Relaxed);
    println!("{harmless} of the added faults were harmless");
    assert!(harmless > 0 || std::env::var_os("FAULTLINE_LESSONS").is_some());
}
