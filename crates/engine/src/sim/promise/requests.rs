//! What the latest requests of clients show: which have failed, and which were never answered.

use super::job::PATIENCE_US;
use super::traffic::Traffic;
use super::{Liveness, fault};
use crate::sim::sorted::SortedSet;
use crate::sim::{Operation, Outcome, Status, World};

/// How many of the latest requests are looked at. Those that were answered at once do not count, or
/// a stream of reads or refusals would push a failure out of sight.
const REQUESTS_MAX: usize = 64;

/// The latest first.
fn latest(world: &World) -> impl Iterator<Item = &Operation> {
    let mut count = 0;
    world.operations().iter().rev().take_while(move |request| {
        let is_instant = request.done.as_ref().is_some_and(|(us, _)| *us == request.invoked_us);
        count += usize::from(!is_instant);
        count <= REQUESTS_MAX
    })
}

/// When a request was last carried out, in virtual microseconds; 0 if none was.
pub(super) fn served_us(world: &World) -> u64 {
    let ends = latest(world).filter_map(|request| match request.done {
        Some((time_us, Outcome::Done(_))) => Some(time_us),
        _ => None,
    });
    ends.max().unwrap_or(0)
}

/// The requests of a run at one moment.
pub(super) struct Requests<'a> {
    pub(super) world: &'a World,
    pub(super) traffic: &'a Traffic,
    /// The promise by which they are judged.
    pub(super) of: Option<&'a Liveness>,
    /// An open request from before this time is late.
    pub(super) before_us: u64,
}

impl<'a> Requests<'a> {
    /// The requests that have failed at nodes that are not down, unless a later one makes up for it.
    pub(super) fn failed(&self) -> Vec<&'a Operation> {
        let outside = self.of.map_or_else(Vec::new, |of| of.cut_off(self.world));
        let mut settled_nodes = SortedSet::new();
        let mut settled_commands = SortedSet::new();
        let mut failed = Vec::new();
        for request in latest(self.world) {
            let command = (request.node, request.call.command);
            if self.world.status(request.node) == Status::Down
                || settled_nodes.contains(&request.node)
                || settled_commands.contains(&command)
            {
                continue;
            }

            let has_failed = match request.done {
                None => request.invoked_us < self.before_us,
                Some((us, Outcome::Refused(_))) => {
                    // A request that makes no sense is refused at once, whatever fault there is elsewhere.
                    let is_due_to_fault =
                        us > request.invoked_us || outside.contains(&request.node);
                    is_due_to_fault && us >= self.traffic.changed_us()
                }
                // An answer from the node's own state says nothing of requests that need others.
                Some((us, Outcome::Done(_))) if us == request.invoked_us => {
                    settled_commands.insert(command);
                    false
                }
                Some((_, Outcome::Done(_))) => {
                    settled_nodes.insert(request.node);
                    false
                }
            };
            if has_failed {
                settled_nodes.insert(request.node);
                failed.push(request);
            }
        }
        failed
    }

    /// Why a request's node can't work, if it is among those that the promise does without.
    pub(super) fn why_outside(&self, request: &Operation) -> Option<String> {
        if !self.of?.cut_off(self.world).contains(&request.node) {
            return None;
        }
        let name = self.world.names().full(request.node);
        fault::stopped(self.world, request.node)
            .or_else(|| Some(format!("{name} is cut off from the majority")))
    }

    /// Without a lasting fault, a request counts until a later one is answered. It gets the whole
    /// time, unless something has gone wrong since it was made.
    pub(super) fn forgotten(&self) -> Option<&'a Operation> {
        let world = self.world;
        let within_us = self.of.map_or(PATIENCE_US, |of| of.within_us(world));
        let answered = latest(world).find(|request| request.done.is_some());
        let from_us = answered.map_or(0, |request| request.invoked_us);

        let mut recent = latest(world).take_while(|request| request.invoked_us >= from_us);
        recent.find(|request| {
            // Such a client asks again by itself, and the job shows whether that gets anywhere.
            let is_retried =
                self.of.is_some_and(|of| of.holds_up_work) && world.names().is_client(request.node);
            let is_struck = !is_retried
                && request.invoked_us < self.before_us
                && self.traffic.is_disturbed_since(request.invoked_us);
            request.done.is_none()
                && world.status(request.node) != Status::Down
                && (is_struck || world.now_us() - request.invoked_us > within_us)
        })
    }
}
