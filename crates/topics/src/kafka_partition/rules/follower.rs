//! A follower: it fetches from the leader, and cuts off what the leader doesn't have.

use super::broker::{BrokerDisk, append};
use crate::kafka_partition::log::{Epoch, Offset, Record};
use crate::kafka_partition::message::{Fetch, Message};
use crate::kafka_partition::params::{CUT_BY_EPOCH, FETCH_WAIT};
use crate::kafka_partition::{Cx, Timer};
use engine::sim::NodeId;

/// How long it waits for an answer, beyond the time for which the leader may hold a fetch. Kafka has one
/// fetch in flight, and leaves repeating it to TCP.
const PATIENCE_US: u64 = 500_000;

pub struct Follower<'a> {
    pub disk: &'a mut BrokerDisk,
    pub leader: NodeId,
    pub epoch: Epoch,
}

impl Follower<'_> {
    pub fn begin(&mut self, cx: &mut Cx<'_>) {
        cx.rule("follow a new leader");
        if !cx.on(CUT_BY_EPOCH) {
            self.disk.log.truncate(self.disk.log.high_watermark);
        }
        self.fetch(cx);
    }

    pub fn on_message(&mut self, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Records { asked, records, high_watermark } if *asked == self.request() => {
                self.copy(records, *high_watermark, cx);
            }
            Message::Diverging { asked, epoch, end } if *asked == self.request() => {
                self.truncate(*epoch, *end, cx);
            }
            _ => return,
        }
        self.fetch(cx);
    }

    pub fn fetch(&self, cx: &mut Cx<'_>) {
        cx.rule("fetch");
        cx.send(self.leader, Message::Fetch(self.request()));
        cx.set_timer(Timer::Refetch, cx.us(FETCH_WAIT) + PATIENCE_US);
    }

    fn request(&self) -> Fetch {
        let BrokerDisk { log, incarnation } = &*self.disk;
        Fetch {
            epoch: self.epoch,
            incarnation: *incarnation,
            offset: log.end(),
            last_epoch: log.last_epoch(),
        }
    }

    fn copy(&mut self, records: &[Record], high_watermark: Offset, cx: &mut Cx<'_>) {
        cx.rule("copy records");
        let log = &mut self.disk.log;
        if !records.is_empty() {
            append(log, records, cx);
        }
        log.high_watermark = high_watermark.min(log.end());
    }

    /// If it lacks the leader's epoch, the logs may part earlier still. The next fetch finds that out.
    fn truncate(&mut self, epoch: Option<Epoch>, end: Offset, cx: &mut Cx<'_>) {
        cx.rule("truncate");
        let (own_epoch, own_end) = self.disk.log.end_of(epoch);
        let cut = if own_epoch == epoch { own_end.min(end) } else { own_end };
        self.disk.log.truncate(cut);
    }
}
