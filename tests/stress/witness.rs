//! A witness that knows no algorithm and no promise. It sees what clients and nodes got in a run, and
//! in the same run without its faults. It also asks an idle system for work, and reads the gauges.

use faultline::sim::scene::{Drawing, Seat};
use faultline::sim::{
    Choice, CommandCall, Intervention, NodeId, Outcome, Status, Timeline, Tone, World,
};
use faultline::topics::Entry;
use std::collections::BTreeMap;

/// A kind of message flows steadily if this many arrive in the second half of a run.
const STEADY: u64 = 8;
/// How long the witness waits for the answer to a request of its own: microseconds, and events.
const PATIENCE: (u64, u32) = (10_000_000, 600);

/// What has arrived, and what clients were told.
#[derive(Clone, Default)]
pub struct Got {
    /// By the receiver and the kind of message: how many in all, and how many in the second half.
    messages: BTreeMap<(NodeId, &'static str), (u64, u64)>,
}

impl Got {
    fn total(&self) -> u64 {
        self.messages.values().map(|(all, _)| all).sum()
    }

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

    /// Whether all nodes are alike, and those that run have nobody to hear from. They may work alone.
    fn has_only_lone_peers(&self) -> bool {
        let world = self.run.clock().world();
        let names = world.names();
        let ids = || (0..world.nodes()).map(NodeId);
        let running = || ids().filter(|node| world.status(*node) == Status::Up);

        ids().all(|node| names.noun(node) == names.noun(NodeId(0)))
            && running().next().is_some()
            && running().all(|one| running().all(|other| one == other || world.is_cut(one, other)))
    }

    /// Whether a node has stopped, no message has arrived, and no fact has come true since the last fault.
    fn is_silenced(&self) -> bool {
        let world = self.run.clock().world();
        let fault_us = self.run.journal().last().map(|last| last.at.time_us);
        (0..world.nodes()).any(|node| world.status(NodeId(node)) != Status::Up)
            && self.got.total() == 0
            && self.run.fired().last().map(|fired| fired.time_us) <= fault_us
    }

    /// Whether any node would carry out one of these requests, if it were made now, and would send at
    /// least this many messages when asked.
    pub fn would_serve(&self, calls: &[CommandCall], messages_min: usize) -> bool {
        let world = self.run.clock().world();
        let is_served = |node, call: &CommandCall| {
            let mut clock = self.run.clock().clone();
            let request = Choice::Command { id: world.next_command(0), node, call: call.clone() };
            if clock.intervene(&Intervention::Do(request), None).is_err()
                || clock.sent().count() < messages_min
            {
                return false;
            }
            for _ in 0..PATIENCE.1 {
                let own = clock.world().operations().last();
                if let Some((_, outcome)) = own.and_then(|own| own.done.as_ref()) {
                    return matches!(outcome, Outcome::Done(_));
                }
                if !matches!(clock.step(world.now_us() + PATIENCE.0, None), Ok(true)) {
                    break;
                }
            }
            false
        };
        (0..world.nodes()).any(|node| calls.iter().any(|call| is_served(NodeId(node), call)))
    }

    /// Whether it is a store that is whole again, and would carry out its last request if asked once more.
    fn is_idle_and_healthy(&self) -> bool {
        let world = self.run.clock().world();
        let last = Vec::from_iter(world.operations().last().map(|last| last.call.clone()));
        world.algorithm().store().is_some()
            && !world.has_cuts()
            && (0..world.nodes()).all(|node| world.status(NodeId(node)) == Status::Up)
            && self.would_serve(&last, 0)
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
                && !self.is_idle_and_healthy()
            {
                return Some(format!("{} never answers the last request", names.full(node)));
            }
        }
        if has_lost_its_clients(world) {
            return None;
        }
        if self.has_only_lone_peers() {
            return None;
        }
        if self.is_silenced() && calm.got.total() >= STEADY && calm.requests().is_empty() {
            return Some("no message arrives, and nothing else happens".to_owned());
        }
        // Where the work comes as requests, any one kind of message is only a means.
        if entry.workload.is_some() {
            return None;
        }
        let late = |seen: &Seen, noun: &str, kind: &str| -> u64 {
            let all = seen.got.messages.iter();
            let alike = all.filter(|((to, of), _)| names.noun(*to) == noun && *of == kind);
            alike.map(|(_, (_, late))| late).sum()
        };
        // Loss thins the requests out, so a system that still replies may have none left to refuse.
        let kinds = world.algorithm().kinds();
        let is_thinned = |noun: &str, kind: &str| {
            self.run.setup().network.loss_ppm > calm.run.setup().network.loss_ppm
                && kinds.iter().any(|own| own.name == kind && own.tone == Tone::Bad)
                && kinds.iter().any(|other| late(self, noun, other.name) > 0)
        };
        calm.got.messages.keys().find_map(|(to, kind)| {
            let noun = names.noun(*to);
            (late(calm, noun, kind) >= STEADY
                && late(self, noun, kind) == 0
                && !is_thinned(noun, kind))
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

/// Without its clients, a system has no work.
pub fn has_lost_its_clients(world: &World) -> bool {
    let names = world.names();
    let mut clients = (0..world.nodes()).map(NodeId).filter(|node| names.is_client(*node));
    clients.clone().next().is_some() && clients.all(|node| world.status(node) != Status::Up)
}

/// A gauge of the whole system that is red, and beyond its mark.
pub fn red_gauge(run: &Timeline) -> Option<String> {
    let world = run.clock().world();
    let scene = world.algorithm().scene(world, &run.record().trace, run.now_us());
    scene.at(Seat::Board).find_map(|drawing| {
        let Drawing::Level(level) = drawing else { return None };
        let is_red = level.tone == Tone::Bad && level.share > level.threshold?;
        is_red.then(|| format!("{}: {}", level.label, level.says))
    })
}
