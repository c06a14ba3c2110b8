//! Schedules in rounds: one node reaches one group while all other messages wait, with timeouts,
//! commands, and crashes in between. What breaks a quorum takes a dozen such moves in an exact order,
//! which random faults seldom hit. No time passes within them, so nothing arrives by itself.

use super::{Attack, Fault, Stop};
use crate::sim::Intervention::Do;
use crate::sim::{Choice, MessageId, NodeId};

/// The kinds of fault that rounds are made of. Letting a message overtake is holding the others.
pub(super) const FAULTS: [Fault; 3] = [Fault::Hold, Fault::Timeout, Fault::Crash];
/// Among more nodes, a group of the right ones is too unlikely.
pub(super) const NODES_MAX: u16 = 7;
/// The steps of a run after which no round begins.
const STEPS_MAX: usize = 200;
/// The most messages of one link that arrive at once.
const BURST_MAX: usize = 4;

impl Attack<'_> {
    pub(super) fn play_rounds(&mut self) -> Result<(), Stop> {
        self.traps.clear();
        if self.dice.percent(40) {
            self.ask_some()?;
            let span_us = self.span_us();
            self.wait(span_us)?;
        }
        let crash_percent = [0, 0, 10, 30][self.dice.index(4)];
        for _ in 0..self.dice.between(4, 16) {
            if self.run.steps.len() < STEPS_MAX {
                self.round(crash_percent)?;
            }
        }
        Ok(())
    }

    fn round(&mut self, crash_percent: u64) -> Result<(), Stop> {
        let node = self.dice.node(self.nodes());
        let group = self.group(node);
        if self.dice.percent(30) {
            self.wake(node)?;
        }
        for _ in 0..[1, 1, 1, 2, 2, 3][self.dice.index(6)] {
            if !self.exchange(node, &group)? {
                self.wake(node)?;
                self.exchange(node, &group)?;
            }
        }
        // What a node has just learned is what it must not forget.
        for one in group {
            if self.dice.percent(crash_percent)
                && self.fault(Fault::Crash, Do(Choice::Crash(one)))?
            {
                self.choose(Choice::Restart(one))?;
            }
        }
        Ok(())
    }

    /// Mostly a bare majority, and mostly with the node itself.
    fn group(&mut self, node: NodeId) -> Vec<NodeId> {
        let mut all: Vec<NodeId> = (0..self.nodes()).map(NodeId).collect();
        for place in 1..all.len() {
            all.swap(place, self.dice.index(place + 1));
        }
        if self.dice.percent(70) {
            all.sort_by_key(|one| *one != node);
        }
        let size = if self.dice.percent(80) { all.len() / 2 } else { self.dice.index(all.len()) };
        all.truncate(size + 1);
        all
    }

    /// Gives a node something to do: a command, or a timeout.
    fn wake(&mut self, node: NodeId) -> Result<(), Stop> {
        let has_timed_out = self.dice.percent(50) && self.time_out(node)?;
        if !has_timed_out && !self.ask(Some(node))? {
            self.time_out(node)?;
        }
        Ok(())
    }

    /// The node's latest messages reach the group, and mostly the answers come back. Returns whether
    /// there were any.
    fn exchange(&mut self, node: NodeId, group: &[NodeId]) -> Result<bool, Stop> {
        let asking: Vec<MessageId> =
            group.iter().flat_map(|peer| self.latest(node, *peer)).collect();
        let (mut answers, mut has_reached) = (Vec::new(), false);
        for id in asking {
            if self.fault(Fault::Hold, Do(Choice::Deliver(id)))? {
                has_reached = true;
                // What the node sends to all in reply to itself belongs to the next exchange.
                let sent: Vec<MessageId> =
                    self.stage.clock.sent().map(|flight| flight.id).collect();
                let is_answer =
                    |one: &&MessageId| one.to == node && (id.to != node || sent.len() == 1);
                answers.extend(sent.iter().filter(is_answer).take(BURST_MAX));
            }
        }
        if self.dice.percent(88) {
            for id in answers {
                self.fault(Fault::Hold, Do(Choice::Deliver(id)))?;
            }
        }
        Ok(has_reached)
    }

    /// The messages on a link that were sent in the sender's last step that sent any there.
    fn latest(&self, from: NodeId, to: NodeId) -> Vec<MessageId> {
        let link =
            || self.stage.world().in_flight().filter(|one| (one.id.from, one.id.to) == (from, to));
        let newest = link().map(|one| one.cause).max();
        link().filter(|one| Some(one.cause) == newest).map(|one| one.id).take(BURST_MAX).collect()
    }
}
