//! A witness that knows no algorithm and no promise. It sees what clients and nodes got in a run, and
//! in the same run without its faults.

use faultline::sim::{Choice, NodeId, Outcome, Status, Timeline};
use faultline::topics::Entry;
use std::collections::BTreeMap;

/// A kind of message flows steadily if this many arrive in the second half of a run.
const STEADY: u64 = 8;

/// What has arrived, and what clients were told.
#[derive(Clone, Default)]
pub struct Got {
    /// By the receiver and the kind of message: how many in all, and how many in the second half.
    messages: BTreeMap<(NodeId, &'static str), (u64, u64)>,
}

impl Got {
    /// Notes the last step of a run.
    pub fn note(&mut self, run: &Timeline, is_second_half: bool) {
        let Some(event) = run.record().trace.last() else { return };
        if let (Some(Choice::Deliver(id)), Some(flight)) = (event.choice(), &event.message) {
            let algorithm = run.setup().algorithm;
            let kind = algorithm.kinds()[usize::from(algorithm.kind(&*flight.payload))].name;
            let (all, late) = self.messages.entry((id.to, kind)).or_default();
            *all += 1;
            *late += u64::from(is_second_half);
        }
    }
}

/// A run at its end, and what was got in it.
pub struct Seen {
    pub run: Timeline,
    pub got: Got,
}

impl Seen {
    /// Whether the latest request of each node was carried out; `None` while it has no answer.
    fn requests(&self) -> BTreeMap<NodeId, (u64, Option<bool>)> {
        let all = self.run.clock().world().operations().iter();
        all.map(|one| {
            let is_done = one.done.as_ref().map(|(_, outcome)| matches!(outcome, Outcome::Done(_)));
            (one.node, (one.invoked_us, is_done))
        })
        .collect()
    }

    /// What shows that the system has stopped doing the work that it does in `calm`.
    pub fn stopped(&self, calm: &Seen, entry: &Entry) -> Option<String> {
        let world = self.run.clock().world();
        let names = world.names();
        let is_gone = |node| world.status(node) != Status::Up;
        let last_us = world.operations().last().map(|last| last.invoked_us);
        for (node, (asked_us, is_done)) in self.requests() {
            if is_done.is_none()
                && Some(asked_us) == last_us
                && !is_gone(node)
                && calm.requests().get(&node) == Some(&(asked_us, Some(true)))
            {
                return Some(format!("{} never answers the last request", names.full(node)));
            }
        }
        // Where the work comes as requests, the messages between nodes are only a means.
        if entry.workload.is_some() {
            return None;
        }
        // Without its clients, a system has no work.
        let mut clients = (0..world.nodes()).map(NodeId).filter(|node| names.is_client(*node));
        if clients.clone().next().is_some() && clients.all(is_gone) {
            return None;
        }
        let late = |seen: &Seen, noun: &str, kind: &str| -> u64 {
            let all = seen.got.messages.iter();
            let alike = all.filter(|((to, of), _)| names.noun(*to) == noun && *of == kind);
            alike.map(|(_, (_, late))| late).sum()
        };
        calm.got.messages.keys().find_map(|(to, kind)| {
            let noun = names.noun(*to);
            (late(calm, noun, kind) >= STEADY && late(self, noun, kind) == 0)
                .then(|| format!("no {noun} gets a {kind} any more"))
        })
    }

    /// Whether every node and every client gets all that it gets in `calm`.
    pub fn works_like(&self, calm: &Seen) -> bool {
        let is_quiet = calm.got.messages.values().all(|(_, late)| *late == 0);
        let gets_enough = |(key, (all, late)): (_, &(u64, u64))| {
            let (own_all, own_late) = self.got.messages.get(key).copied().unwrap_or_default();
            if is_quiet {
                (own_all, own_late) == (*all, 0)
            } else {
                own_all > 0 && own_late * 10 >= late * 9
            }
        };
        calm.got.messages.iter().all(gets_enough) && self.requests() == calm.requests()
    }
}
