//! The leader: it appends records, serves fetches, moves the high watermark, and proposes who is in sync.

use super::broker::append;
use crate::kafka_partition::log::{Log, Offset, Record, Serial};
use crate::kafka_partition::message::{Fetch, Message};
use crate::kafka_partition::metadata::{Brokers, Metadata};
use crate::kafka_partition::params::{
    Acks, BELOW_WATERMARK, CATCH_UP, CONFIRM_SHRINK, CUT_BY_EPOCH, FETCH_WAIT, LAG,
};
use crate::kafka_partition::{BROKERS_MAX, Cx, PRODUCER, Timer, brokers, controller};
use engine::sim::NodeId;

/// The most records in one answer. Kafka's limit is in bytes.
const BATCH_MAX: usize = 64;

/// What the leader knows of a follower.
#[derive(Clone, Copy, PartialEq, Hash, Debug, Default)]
pub struct Progress {
    /// The offset of its last fetch.
    pub end: Option<Offset>,
    /// Where the leader's log ended at that fetch.
    leader_end: Offset,
    /// Whether it has caught up within `replica.lag.time.max.ms`.
    is_recent: bool,
    /// A fetch that waits for records.
    held: Option<Fetch>,
}

#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Office {
    epoch_start: Offset,
    /// By the node's number.
    pub followers: [Progress; BROKERS_MAX as usize + 1],
    /// The in-sync replicas that it has asked the controller for.
    pub proposed: Option<Brokers>,
    /// The offsets of records with `acks=all` that are not committed yet. A list of integers is hashed
    /// as its bytes, so with `usize` its fingerprint would differ in WebAssembly.
    pub waiting: Vec<u32>,
}

impl Office {
    pub fn new(epoch_start: Offset) -> Self {
        let followers = Default::default();
        Office { epoch_start, followers, proposed: None, waiting: Vec::new() }
    }
}

pub struct Leader<'a> {
    pub log: &'a mut Log,
    pub metadata: Metadata,
    pub office: &'a mut Office,
}

fn followers(cx: &Cx<'_>) -> impl Iterator<Item = NodeId> + use<> {
    let me = cx.me();
    brokers(cx.nodes()).filter(move |broker| *broker != me)
}

impl Leader<'_> {
    pub fn begin(&mut self, cx: &mut Cx<'_>) {
        let isr = self.metadata.isr;
        for follower in followers(cx).filter(|follower| isr.has(*follower)) {
            self.note_caught_up(follower, cx);
        }
        self.advance_high_watermark(cx);
    }

    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Produce { serial, acks } => self.take_record(serial, acks, cx),
            Message::Fetch(fetch) => self.serve_fetch(from, fetch, cx),
            Message::Consume(offset) => self.serve_consumer(from, offset, cx),
            _ => {}
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::FetchWait(follower) => self.answer_fetch(follower, cx),
            Timer::Lag(follower) => {
                self.office.followers[follower.index()].is_recent = false;
                self.shrink_isr(cx);
                self.advance_high_watermark(cx);
            }
            Timer::Heartbeat => self.send_proposal(cx),
            _ => {}
        }
    }

    /// A newer version settles the open proposal: the controller has either taken it, or never will.
    pub fn adopt_isr(&mut self, before: Metadata, cx: &mut Cx<'_>) {
        self.office.proposed = None;
        for index in followers(cx).map(NodeId::index) {
            if before.incarnations[index] != self.metadata.incarnations[index] {
                self.office.followers[index] = Progress::default();
            }
        }
        self.advance_high_watermark(cx);
    }

    fn take_record(&mut self, serial: Serial, acks: Acks, cx: &mut Cx<'_>) {
        cx.rule("take a record");
        if acks == Acks::All && self.metadata.is_under_min_isr() {
            return cx.send(PRODUCER, Message::NotEnoughReplicas { serial });
        }

        let offset = self.log.end();
        append(self.log, &[Record { serial, epoch: self.metadata.epoch }], cx);
        match acks {
            Acks::None => {}
            Acks::Leader => cx.send(PRODUCER, Message::Acknowledged { serial, offset, acks }),
            Acks::All => self.office.waiting.push(offset as u32),
        }
        self.shrink_isr(cx);
        self.advance_high_watermark(cx);
        followers(cx).for_each(|follower| self.answer_fetch(follower, cx));
    }

    fn serve_fetch(&mut self, follower: NodeId, fetch: Fetch, cx: &mut Cx<'_>) {
        let is_current = fetch.epoch == self.metadata.epoch
            && fetch.incarnation == self.metadata.incarnations[follower.index()];
        if !is_current {
            return;
        }
        if let Some(diverging) = self.find_divergence(fetch, cx) {
            return cx.send(follower, diverging);
        }

        cx.rule("serve a fetch");
        let end = self.log.end();
        let progress = &mut self.office.followers[follower.index()];
        let has_caught_up =
            fetch.offset >= end || (progress.end.is_some() && fetch.offset >= progress.leader_end);
        // A repeat may have crossed the answer. It must not raise the mark that the next fetch has to reach.
        let is_repeat = progress.end >= Some(fetch.offset) && !has_caught_up;
        let leader_end = if is_repeat { progress.leader_end } else { end };
        *progress =
            Progress { end: Some(fetch.offset), leader_end, held: Some(fetch), ..*progress };
        if has_caught_up {
            self.note_caught_up(follower, cx);
        }
        self.expand_isr(follower, fetch.offset, cx);
        self.advance_high_watermark(cx);

        if fetch.offset < end {
            self.answer_fetch(follower, cx);
        } else {
            cx.set_timer(Timer::FetchWait(follower), cx.us(FETCH_WAIT));
        }
    }

    /// Without epochs, the leader can only see that a follower's log is longer than its own.
    fn find_divergence(&self, asked: Fetch, cx: &mut Cx<'_>) -> Option<Message> {
        let (epoch, end) = if cx.on(CUT_BY_EPOCH) {
            self.log.end_of(asked.last_epoch)
        } else {
            (asked.last_epoch, self.log.end())
        };
        if epoch == asked.last_epoch && end >= asked.offset {
            return None;
        }
        cx.rule("find where the logs part");
        Some(Message::Diverging { asked, epoch, end })
    }

    fn answer_fetch(&mut self, follower: NodeId, cx: &mut Cx<'_>) {
        let Some(asked) = self.office.followers[follower.index()].held.take() else { return };
        let records = self.batch(asked.offset, self.log.end());
        let high_watermark = self.log.high_watermark;
        cx.cancel_timer(Timer::FetchWait(follower));
        cx.send(follower, Message::Records { asked, records, high_watermark });
    }

    fn batch(&self, from: Offset, end: Offset) -> Vec<Record> {
        let count = end.saturating_sub(from).min(BATCH_MAX);
        self.log.records.iter_from(from).take(count).copied().collect()
    }

    fn note_caught_up(&mut self, follower: NodeId, cx: &mut Cx<'_>) {
        self.office.followers[follower.index()].is_recent = true;
        cx.set_timer(Timer::Lag(follower), cx.us(LAG));
    }

    fn advance_high_watermark(&mut self, cx: &mut Cx<'_>) {
        if self.metadata.is_under_min_isr() {
            return;
        }
        let awaited = match self.office.proposed {
            Some(proposed) if cx.on(CONFIRM_SHRINK) => proposed.with(self.metadata.isr),
            Some(proposed) => proposed,
            None => self.metadata.isr,
        };
        // It also waits for a follower that is about to join, which could otherwise never reach it.
        let ends = followers(cx).filter_map(|follower| {
            let progress = self.office.followers[follower.index()];
            let is_close = progress.is_recent && self.metadata.live.has(follower);
            (awaited.has(follower) || is_close).then_some(progress.end.unwrap_or(0))
        });
        let committed = ends.fold(self.log.end(), Offset::min);
        if committed <= self.log.high_watermark {
            return;
        }

        cx.rule("advance the high watermark");
        self.log.high_watermark = committed;
        let answered =
            self.office.waiting.partition_point(|offset| (*offset as Offset) < committed);
        for offset in self.office.waiting.drain(..answered).map(|offset| offset as Offset) {
            let Some(&Record { serial, .. }) = self.log.records.get(offset) else { continue };
            cx.send(PRODUCER, Message::Acknowledged { serial, offset, acks: Acks::All });
        }
    }

    fn shrink_isr(&mut self, cx: &mut Cx<'_>) {
        let lagging = Brokers::from_iter(followers(cx).filter(|follower| {
            let progress = self.office.followers[follower.index()];
            !progress.is_recent && progress.end != Some(self.log.end())
        }));
        let isr = self.metadata.isr.without(lagging);
        if isr != self.metadata.isr && self.office.proposed.is_none() {
            cx.rule("shrink the ISR");
            self.office.proposed = Some(isr);
            self.send_proposal(cx);
        }
    }

    /// A new leader's high watermark may be behind, so the start of its epoch counts too.
    fn expand_isr(&mut self, follower: NodeId, end: Offset, cx: &mut Cx<'_>) {
        let Metadata { isr, live, .. } = self.metadata;
        let has_all = end >= self.log.high_watermark.max(self.office.epoch_start);
        let may_join = live.has(follower) && (has_all || !cx.on(CATCH_UP));
        if may_join && !isr.has(follower) && self.office.proposed.is_none() {
            cx.rule("expand the ISR");
            self.office.proposed = Some(isr.with(Brokers::only(follower)));
            self.send_proposal(cx);
        }
    }

    fn send_proposal(&self, cx: &mut Cx<'_>) {
        if let Some(isr) = self.office.proposed {
            let version = self.metadata.version;
            cx.send(controller(cx.nodes()), Message::AlterPartition { version, isr });
        }
    }

    /// A consumer whose offset no longer exists goes on from the end, as `auto.offset.reset=latest` does.
    fn serve_consumer(&self, consumer: NodeId, asked: Offset, cx: &mut Cx<'_>) {
        cx.rule("serve the consumer");
        let end = if cx.on(BELOW_WATERMARK) { self.log.high_watermark } else { self.log.end() };
        let offset = if asked > self.log.end() { end } else { asked };
        cx.send(consumer, Message::Consumed { asked, offset, records: self.batch(offset, end) });
    }
}
