//! What every broker does: it reports to the controller, takes the role that it is given, and
//! writes through the page cache.

use super::follower::Follower;
use super::leader::{Leader, Office};
use crate::kafka_partition::log::{Log, Record};
use crate::kafka_partition::message::Message;
use crate::kafka_partition::metadata::{Incarnation, Metadata};
use crate::kafka_partition::params::{HEARTBEAT, WRITE_BACK, loses_page_cache};
use crate::kafka_partition::{Cx, Timer, controller};
use engine::sim::NodeId;

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct BrokerDisk {
    pub log: Log,
    /// 0 after a wipe, until the controller has said how far it had counted.
    pub incarnation: Incarnation,
}

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct BrokerMemory {
    /// The latest that it has heard. `None` until the controller has registered this start.
    pub metadata: Option<Metadata>,
    /// What it keeps while it leads.
    pub office: Option<Box<Office>>,
}

pub struct Broker<'a> {
    pub disk: &'a mut BrokerDisk,
    pub memory: &'a mut BrokerMemory,
}

impl BrokerDisk {
    pub fn registered() -> Self {
        BrokerDisk { log: Log::default(), incarnation: 1 }
    }

    pub fn start(&mut self, cx: &mut Cx<'_>) -> BrokerMemory {
        let mut memory = BrokerMemory::default();
        let is_first_start = self.incarnation == 1;
        let mut broker = Broker { disk: self, memory: &mut memory };
        if is_first_start {
            broker.take_role(Metadata::first(cx.nodes(), cx.params()), cx);
        }
        broker.send_heartbeat(cx);
        memory
    }

    /// The engine has no handler for the moment of a crash, so the page cache is lost here.
    pub fn recover(&mut self, cx: &mut Cx<'_>) {
        cx.rule("recover the log");
        if loses_page_cache(cx.params()) {
            self.log.truncate(self.log.flushed);
        }
        self.log.flushed = self.log.end();
        if self.incarnation > 0 {
            self.incarnation += 1;
        }
    }
}

pub fn append(log: &mut Log, records: &[Record], cx: &mut Cx<'_>) {
    cx.rule("write to the page cache");
    let was_flushed = log.flushed == log.end();
    log.records.extend(records.iter().copied());
    if cx.us(WRITE_BACK) == 0 {
        log.flushed = log.end();
    } else if was_flushed {
        cx.set_timer(Timer::Flush, cx.us(WRITE_BACK));
    }
}

impl Broker<'_> {
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Metadata(metadata) => self.hear_metadata(*metadata, cx),
            Message::Records { .. } | Message::Diverging { .. } => {
                if let Some(mut follower) = self.follower() {
                    follower.on_message(message, cx);
                }
            }
            _ => match self.leader() {
                Some(mut leader) if *message != Message::FindLeader => {
                    leader.on_message(from, message, cx);
                }
                _ if matches!(message, Message::Fetch(_)) => {}
                _ => self.name_the_leader(from, cx),
            },
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Heartbeat => self.send_heartbeat(cx),
            Timer::Flush => self.disk.log.flushed = self.disk.log.end(),
            _ => {}
        }
        if let Some(mut leader) = self.leader() {
            leader.on_timer(timer, cx);
        } else if let Some(follower) = self.follower().filter(|_| timer == Timer::Refetch) {
            follower.fetch(cx);
        }
    }

    fn leader(&mut self) -> Option<Leader<'_>> {
        let office = self.memory.office.as_deref_mut()?;
        Some(Leader { log: &mut self.disk.log, metadata: self.memory.metadata?, office })
    }

    fn follower(&mut self) -> Option<Follower<'_>> {
        let metadata = self.memory.metadata.filter(|_| self.memory.office.is_none())?;
        Some(Follower { disk: self.disk, leader: metadata.leader?, epoch: metadata.epoch })
    }

    fn name_the_leader(&self, client: NodeId, cx: &mut Cx<'_>) {
        if let Some(Metadata { leader, epoch, .. }) = self.memory.metadata {
            cx.send(client, Message::Leader { leader, epoch });
        }
    }

    fn send_heartbeat(&self, cx: &mut Cx<'_>) {
        cx.rule("send a heartbeat");
        cx.send(controller(cx.nodes()), Message::Heartbeat(self.disk.incarnation));
        cx.set_timer(Timer::Heartbeat, cx.us(HEARTBEAT));
    }

    fn hear_metadata(&mut self, metadata: Metadata, cx: &mut Cx<'_>) {
        let registered = metadata.incarnations[cx.me().index()];
        if registered > self.disk.incarnation {
            self.disk.incarnation = registered + 1;
        }
        let known = self.memory.metadata;
        let is_news = known.is_none_or(|known| known.version < metadata.version);
        if registered != self.disk.incarnation || !is_news {
            return;
        }

        let Some(known) = known.filter(|known| known.epoch == metadata.epoch) else {
            return self.take_role(metadata, cx);
        };
        self.memory.metadata = Some(metadata);
        if let Some(mut leader) = self.leader() {
            leader.adopt_isr(known, cx);
        }
    }

    fn take_role(&mut self, metadata: Metadata, cx: &mut Cx<'_>) {
        cx.rule("take a role");
        let leads = metadata.leader == Some(cx.me());
        self.memory.metadata = Some(metadata);
        self.memory.office = leads.then(|| Box::new(Office::new(self.disk.log.end())));
        if let Some(mut leader) = self.leader() {
            leader.begin(cx);
        } else if let Some(mut follower) = self.follower() {
            follower.begin(cx);
        }
    }
}
