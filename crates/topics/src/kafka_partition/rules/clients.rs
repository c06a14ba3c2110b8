//! The producer and the consumer, and how they find the leader.

use crate::kafka_partition::log::{Epoch, Offset, Serial};
use crate::kafka_partition::message::Message;
use crate::kafka_partition::params::{Acks, SEND};
use crate::kafka_partition::{Cx, Timer, brokers};
use engine::sim::NodeId;

/// The time between two polls of the consumer.
const POLL_US: u64 = 1_000_000;
/// A client without answers asks who leads at least this often.
const ASK_US: u64 = 1_000_000;

/// Where a client sends its requests.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Route {
    pub leader: NodeId,
    pub epoch: Epoch,
    /// Whether its last request has had no answer.
    is_in_doubt: bool,
}

/// The two clients begin half a period apart, so that their messages are easier to follow.
pub fn start(timer: Timer, cx: &mut Cx<'_>) -> Route {
    cx.set_timer(timer, if timer == Timer::Send { POLL_US / 2 } else { POLL_US });
    Route { leader: NodeId(1), epoch: 0, is_in_doubt: false }
}

pub fn produce(next: &mut Serial, route: &mut Route, cx: &mut Cx<'_>) {
    cx.rule("send a record");
    route.send(Message::Produce { serial: *next, acks: Acks::of(cx.params()) }, cx);
    *next += 1;
    cx.set_timer(Timer::Send, cx.us(SEND));
    if cx.us(SEND) > ASK_US {
        cx.set_timer(Timer::FindLeader, ASK_US);
    }
}

pub fn poll(position: Offset, route: &mut Route, cx: &mut Cx<'_>) {
    route.send(Message::Consume(position), cx);
    cx.set_timer(Timer::Poll, POLL_US);
}

pub fn read(position: &mut Offset, message: &Message, cx: &mut Cx<'_>) {
    if let Message::Consumed { asked, offset, records } = message
        && asked == position
    {
        cx.rule("read records");
        *position = offset + records.len();
    }
}

/// The producer doesn't wait for its next record to ask, or that one would take the old route too.
pub fn keep_asking(cx: &mut Cx<'_>) {
    find_leader(cx);
    cx.set_timer(Timer::FindLeader, ASK_US);
}

/// A real client asks one broker after the other, many times a second.
fn find_leader(cx: &mut Cx<'_>) {
    cx.rule("find the leader");
    for broker in brokers(cx.nodes()) {
        cx.send(broker, Message::FindLeader);
    }
}

impl Route {
    fn send(&mut self, request: Message, cx: &mut Cx<'_>) {
        if self.is_in_doubt {
            find_leader(cx);
        }
        self.is_in_doubt = true;
        cx.send(self.leader, request);
    }

    pub fn hear(&mut self, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Leader { leader: Some(leader), epoch } if epoch > self.epoch => {
                self.leader = leader;
                self.epoch = epoch;
            }
            Message::Acknowledged { .. } | Message::Consumed { .. } => {
                self.is_in_doubt = false;
                cx.cancel_timer(Timer::FindLeader);
            }
            _ => {}
        }
    }
}
