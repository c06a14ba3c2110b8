//! What the clients were told, and which of it a later leader lacked.

use super::{acting_leader, decided};
use crate::kafka_partition::log::{Epoch, Log, Offset, Serial};
use crate::kafka_partition::message::Message;
use crate::kafka_partition::params::Acks;
use crate::kafka_partition::rules::controller::Election;
use crate::kafka_partition::{Disk, Partition};
use engine::sim::pages::Pages;
use engine::sim::{NodeId, Transition};

/// So many polls without a record are too many for a slow network to explain.
pub const POLLS_IN_VAIN: u8 = 8;

/// A record that a client was told of.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Claim {
    pub offset: Offset,
    pub serial: Serial,
    /// The broker that told the client.
    pub by: NodeId,
    /// How the record was acknowledged; `None` for one that was read.
    pub acks: Option<Acks>,
}

/// A leader that has taken office.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Reign {
    pub leader: NodeId,
    pub epoch: Epoch,
    pub election: Election,
}

/// The records that one client was told of.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Claims {
    pub kept: Pages<Claim>,
    /// How many of those the present leader is known to have.
    checked: usize,
    /// Every claim so far is below this offset.
    end: Offset,
    /// Each with the first leader that lacked it.
    pub lost: Vec<(Claim, Reign)>,
}

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    pub acknowledged: Claims,
    pub read: Claims,
    /// The latest leader after the first.
    pub reign: Option<Reign>,
    /// How many records the producer has sent since one was last stored.
    pub unserved: u32,
    /// How many records were refused since then.
    pub refused: u32,
    /// The offset after the record that was stored last.
    stored_end: Offset,
    /// How often the consumer has polled in a row without getting a record that was stored, up to
    /// [`POLLS_IN_VAIN`].
    pub empty_polls: u8,
}

impl Claims {
    fn add(&mut self, claim: Claim) {
        let is_known = |other: &Claim| (other.offset, other.serial) == (claim.offset, claim.serial);
        let lost = self.lost.iter().map(|(lost, _)| lost);
        if claim.offset >= self.end || !self.kept.iter().rev().chain(lost).any(is_known) {
            self.kept.push(claim);
            self.end = self.end.max(claim.offset + 1);
        }
    }

    /// A leader only adds to its log, so it is searched for each claim once.
    fn check(&mut self, log: &Log, reign: Reign) {
        let unchecked = Vec::from_iter(self.kept.iter_from(self.checked).copied());
        self.kept.truncate(self.checked);
        for claim in unchecked {
            if log.has(claim.offset, claim.serial) {
                self.kept.push(claim);
            } else {
                self.lost.push((claim, reign));
            }
        }
        self.checked = self.kept.len();
    }
}

impl Ghost {
    pub fn observe(&mut self, seen: &Transition<'_, Partition>) {
        let produced = seen.sent().filter(|(_, sent)| matches!(sent, Message::Produce { .. }));
        self.unserved += produced.count() as u32;
        if stored(seen).is_some() {
            self.unserved = 0;
            self.refused = 0;
        }
        self.note_reading(seen);

        let has_news = self.note_answer(seen);
        if self.note_new_leader(seen) || has_news {
            self.note_losses(seen);
        }
    }

    fn note_reading(&mut self, seen: &Transition<'_, Partition>) {
        match seen.delivered() {
            Some((_, Message::Acknowledged { offset, .. })) => self.stored_end = offset + 1,
            Some((id, Message::Produce { .. })) if stored(seen).is_some() => {
                self.stored_end = seen.disk(id.to).and_then(Disk::log).map_or(0, Log::end);
            }
            Some((_, Message::Consumed { records, .. })) if !records.is_empty() => {
                self.empty_polls = 0;
            }
            _ => {}
        }
        for (_, sent) in seen.sent() {
            if let Message::Consume(position) = sent {
                let is_behind = *position < self.stored_end;
                self.empty_polls =
                    if is_behind { POLLS_IN_VAIN.min(self.empty_polls + 1) } else { 0 };
            }
        }
    }

    /// Returns whether a client has been told of a record.
    fn note_answer(&mut self, seen: &Transition<'_, Partition>) -> bool {
        let Some((id, message)) = seen.delivered() else { return false };
        let by = id.from;
        match message {
            &Message::Acknowledged { serial, offset, acks } => {
                self.acknowledged.add(Claim { offset, serial, by, acks: Some(acks) });
                true
            }
            Message::Consumed { offset, records, .. } => {
                for (offset, record) in (*offset..).zip(records) {
                    self.read.add(Claim { offset, serial: record.serial, by, acks: None });
                }
                !records.is_empty()
            }
            Message::NotEnoughReplicas { .. } => {
                self.refused += 1;
                false
            }
            _ => false,
        }
    }

    fn note_new_leader(&mut self, seen: &Transition<'_, Partition>) -> bool {
        let Some((leader, memory)) = acting_leader(seen) else { return false };
        let epoch = memory.epoch;
        let Some(controller) = decided(seen) else { return false };
        let is_new = epoch > self.reign.map_or(0, |reign| reign.epoch);
        if is_new {
            self.reign = Some(Reign { leader, epoch, election: controller.elected.1 });
            self.acknowledged.checked = 0;
            self.read.checked = 0;
        }
        is_new
    }

    /// Only a leader in office counts. What a crashed one lacks, its successor may have.
    fn note_losses(&mut self, seen: &Transition<'_, Partition>) {
        let Some(reign) = self.reign else { return };
        let leads = acting_leader(seen).is_some_and(|(_, known)| known.epoch == reign.epoch);
        let Some(log) = seen.disk(reign.leader).and_then(Disk::log).filter(|_| leads) else {
            return;
        };
        self.acknowledged.check(log, reign);
        self.read.check(log, reign);
    }
}

/// The record that this step has stored as well as its producer asked for.
pub fn stored(seen: &Transition<'_, Partition>) -> Option<Serial> {
    match seen.delivered()? {
        (_, Message::Acknowledged { serial, .. }) => Some(*serial),
        (id, Message::Produce { serial, acks: Acks::None }) => {
            seen.memory(id.to)?.broker()?.office.as_ref().map(|_| *serial)
        }
        _ => None,
    }
}
