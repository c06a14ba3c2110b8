//! What each party gets, where an algorithm serves several. The picture may not be green while one of
//! them gets nothing, wait while all get everything, or misstate the direction of a cut.

use super::{LAST_LOOKS, LONGER, LOOKS, Subject, Variant, Watched, Work, lines, sweep_lines};
use crate::seeds;
use crate::witness::has_lost_its_clients;
use faultline::check::adversary::Timed;
use faultline::lessons::views::Verdict;
use faultline::sim::Intervention::{self, Do, Network};
use faultline::sim::{Choice, Conditions, Latency, NodeId, Operation, Outcome, Scope, Status};
use rand::SeedableRng;
use rand::seq::IndexedRandom;
use rand_pcg::Pcg32;
use std::collections::{BTreeMap, BTreeSet};

/// The pairs of a setting and a fault that are drawn for each subject.
const DRAWS: u64 = 100;
/// A party works steadily if it is served this often in the second half of a run.
const STEADY: usize = 4;
/// A reason with these words says that messages don't arrive, and not that their answers are lost.
const ONE_WAY: &[&str] = &["reach", "cut off", "silent"];

/// Who has to get work done.
enum Parties<'a> {
    /// Each client, if the work names clients. Otherwise all together.
    Clients,
    /// The nodes of this kind.
    Nodes(&'a str),
    /// The values of this binding of a fact.
    Values(&'a str),
}

impl<'a> Parties<'a> {
    fn read(line: &'a [String]) -> Self {
        let Some(words) = line.get(5).filter(|words| *words != "clients") else {
            return Parties::Clients;
        };
        let binding = words.strip_prefix('{').and_then(|rest| rest.strip_suffix('}'));
        binding.map_or(Parties::Nodes(words), Parties::Values)
    }

    /// How often each was served after this time. Doing the same work again counts for nothing.
    fn served(&self, run: &Watched, from_us: u64) -> BTreeMap<String, usize> {
        let world = run.run.clock().world();
        let names = world.names();
        let mut counts = BTreeMap::new();
        let mut known = BTreeSet::new();
        for (time_us, about) in run.work_us.iter().zip(&run.served) {
            let work = Vec::from_iter(about.values.iter().filter(|(name, _)| *name != "node"));
            let is_repeat = matches!(self, Parties::Values(_)) && !known.insert(work);
            if is_repeat || *time_us < from_us {
                continue;
            }
            let node = about.nodes.first().copied();
            let party = match self {
                Parties::Clients => {
                    let client = node.filter(|node| names.is_client(*node));
                    Some(client.map_or("everybody".to_owned(), |node| names.full(node)))
                }
                Parties::Nodes(noun) => {
                    node.filter(|node| names.noun(*node) == *noun).map(|node| names.full(node))
                }
                Parties::Values(name) => about.value(name).map(|value| format!("{name} {value}")),
            };
            if let Some(party) = party {
                *counts.entry(party).or_default() += 1;
            }
        }
        counts
    }
}

impl Watched {
    fn last_reason(&self) -> Option<&String> {
        match self.said.last()? {
            (Some(Verdict::Waiting(_, why)), _) => Some(why),
            _ => None,
        }
    }

    /// A reason to wait, if the picture gave one at half of its last looks.
    fn mostly_waits(&self) -> Option<&String> {
        let last = self.said.iter().rev().take(LAST_LOOKS);
        let reasons = last.filter_map(|(said, _)| match said {
            Some(Verdict::Waiting(_, why)) => Some(why),
            _ => None,
        });
        reasons.into_iter().nth(LAST_LOOKS / 2 - 1)
    }

    fn stopped_nodes(&self) -> BTreeSet<String> {
        let world = self.run.clock().world();
        let stopped = (0..world.nodes()).map(NodeId).filter(|id| world.status(*id) != Status::Up);
        stopped.map(|node| world.names().full(node)).collect()
    }
}

impl Subject {
    /// The first and the last node of each kind.
    fn samples(&self, calm: &Watched) -> Vec<NodeId> {
        let world = calm.run.clock().world();
        let mut ends: BTreeMap<&str, [NodeId; 2]> = BTreeMap::new();
        for node in (0..world.nodes()).map(NodeId) {
            ends.entry(world.names().noun(node)).or_insert([node; 2])[1] = node;
        }
        Vec::from_iter(BTreeSet::from_iter(ends.into_values().flatten()))
    }

    /// What can befall one party, or all of them.
    fn hardships(&self, calm: &Watched) -> Vec<Intervention> {
        let far =
            Conditions { latency: Latency::Uniform(900_000, 1_000_000), ..self.setup.network };
        let lossy = Conditions { loss_ppm: 900_000, ..self.setup.network };
        let samples = self.samples(calm);

        let mut all = vec![Network { scope: Scope::Everywhere, conditions: Some(lossy) }];
        for &node in &samples {
            let groups = (0..calm.run.setup().nodes).map(|id| u8::from(id == node.0)).collect();
            all.extend(
                [Choice::Crash(node), Choice::Pause(node), Choice::Partition(groups)].map(Do),
            );
            all.extend([far, lossy].map(|conditions| Network {
                scope: Scope::Node(node),
                conditions: Some(conditions),
            }));
            let others = samples.iter().filter(|other| **other != node);
            all.extend(others.map(|other| Do(Choice::Cut { from: node, to: *other })));
        }
        all
    }

    fn watch_under(&self, variant: &Variant, hardship: Intervention, lasts_us: u64) -> Watched {
        let mut steps: Vec<Timed> = self.requests.iter().chain(&variant.change).cloned().collect();
        steps.extend(self.own_requests(variant.setup.nodes, lasts_us));
        // A new setting first has to take hold.
        steps.push((self.lasts_us / 5 + 1, hardship));
        self.play(&variant.setup, steps, lasts_us)
    }

    /// Whether anybody who runs still asks for the work.
    fn is_wanted(&self, run: &Watched) -> bool {
        let world = run.run.clock().world();
        let is_up = |node: &NodeId| world.status(*node) == Status::Up;
        let is_taken = |request: &Operation| {
            let is_refused_at_once = matches!(request.done, Some((time_us, Outcome::Refused(_))) if time_us == request.invoked_us);
            is_up(&request.node) && !is_refused_at_once
        };
        let has_askers = match &self.work[..] {
            [Work::Request(_)] => world.operations().iter().any(is_taken),
            [Work::Message(_)] => (0..world.nodes()).map(NodeId).filter(is_up).count() > 1,
            _ => true,
        };
        has_askers && !has_lost_its_clients(world)
    }

    /// Where the picture is at odds with what the parties get. Only if their work `is_all` that there is,
    /// can a wait be wrong.
    fn misjudgment(
        &self,
        parties: &Parties<'_>,
        is_all: bool,
        calm: &Watched,
        run: &Watched,
    ) -> Option<String> {
        let stopped = run.stopped_nodes();
        let mut due = parties.served(calm, self.lasts_us / 2);
        due.retain(|party, count| *count >= STEADY && !stopped.contains(party));
        if run.said.len() < LOOKS as usize || due.is_empty() || !calm.is_green() {
            return None;
        }

        let got = parties.served(run, self.lasts_us / 2);
        if let Some(party) = due.keys().find(|party| !got.contains_key(*party)) {
            return (self.is_wanted(run) && run.is_green())
                .then(|| format!("green, but {party} gets nothing"));
        }
        let has_all = is_all && due.iter().all(|(party, count)| got[party] >= *count);
        let why = run.mostly_waits()?;
        has_all.then(|| format!("waits ({why}), but all get everything"))
    }

    fn for_each_party(&self, line: &[String]) -> (Vec<String>, Vec<String>) {
        let parties = Parties::read(line);
        let unchanged =
            Variant { name: "as it is".to_owned(), setup: self.setup.clone(), change: None };
        let usual = self.watch(&unchanged, self.lasts_us);
        let found = parties.served(&usual, self.lasts_us / 2);
        let mut log = vec![format!("{}: {found:?}", self.name)];
        if found.values().all(|count| *count < STEADY) {
            let is_named = !matches!(parties, Parties::Clients);
            return (
                log,
                Vec::from_iter(is_named.then(|| format!("{}: nobody is served", self.name))),
            );
        }

        let mut complaints = Vec::new();
        let mut judge = |variant: &Variant, calm: &Watched, hardship: &Intervention| {
            let name = format!("{}, {}, {hardship:?}", self.name, variant.name);
            let run = self.watch_under(variant, hardship.clone(), self.lasts_us);
            log.push(format!("{name}: {}", run.summary()));
            let wrong = self.misjudgment(&parties, line.len() > 6, calm, &run);
            // Where requests are rare, a few failures may be chance.
            let lasts = |_: &String| {
                let longer = self.watch_under(variant, hardship.clone(), LONGER * self.lasts_us);
                variant.name == unchanged.name
                    || !run.is_green()
                    || self.misjudgment(&parties, false, calm, &longer).is_some()
            };
            complaints.extend(wrong.filter(lasts).map(|wrong| format!("{name}: {wrong}")));
        };
        for hardship in self.hardships(&usual) {
            judge(&unchanged, &usual, &hardship);
        }

        let mut variants = self.numbers();
        variants.extend(self.sizes());
        for seed in 0..seeds::share(DRAWS) {
            let mut dice = Pcg32::seed_from_u64(seed);
            let Some(variant) = variants.choose(&mut dice) else { break };
            let calm = self.watch(variant, self.lasts_us);
            for hardship in self.hardships(&calm).sample(&mut dice, 2) {
                judge(variant, &calm, hardship);
            }
        }
        (log, complaints)
    }

    /// A reason that names a direction can't be true of a cut in either.
    fn with_one_way_cuts(&self) -> (Vec<String>, Vec<String>) {
        let unchanged =
            Variant { name: "as it is".to_owned(), setup: self.setup.clone(), change: None };
        let usual = self.watch(&unchanged, self.lasts_us);
        let names = usual.run.clock().world().names();
        let samples = self.samples(&usual);
        let pairs = samples.iter().flat_map(|one| samples.iter().map(move |other| (*one, *other)));

        let mut log = Vec::new();
        let mut complaints = Vec::new();
        for (one, other) in pairs.filter(|(one, other)| names.noun(*one) < names.noun(*other)) {
            let [there, back] = [(one, other), (other, one)].map(|(from, to)| {
                self.watch_under(&unchanged, Do(Choice::Cut { from, to }), self.lasts_us)
                    .last_reason()
                    .cloned()
            });
            let name = format!("{}, cut between {one} and {other}", self.name);
            log.push(format!("{name}: {there:?}, {back:?}"));

            let Some(why) = there.filter(|why| Some(why) == back.as_ref()) else { continue };
            if ONE_WAY.iter().any(|words| why.contains(words)) && !why.contains("each other") {
                complaints.push(format!("{name}: says of both directions: {why}"));
            }
        }
        (log, complaints)
    }
}

#[test]
#[ignore = "slow: many random runs"]
fn the_picture_waits_if_and_only_if_some_party_goes_short() {
    sweep_lines([lines("sweep.txt"), lines("parties.txt")].concat(), Subject::for_each_party);
}

#[test]
#[ignore = "slow: plays every algorithm"]
fn a_reason_respects_the_direction_of_a_cut() {
    sweep_lines(lines("sweep.txt"), |subject, _| subject.with_one_way_cuts());
}
