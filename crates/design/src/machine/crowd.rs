//! The crowd of a rush: visitors who read at random moments, however slow the answers get.

use super::message::{Message, Reply, RequestId, Ticket, Work};
use super::{Cx, This, Timer, send_to};
use crate::params::{ITEMS, RATE, RUSH};
use crate::system::Part;

/// An answer that takes longer is of no use.
pub const TIMELY_US: i64 = 1_000_000;

/// One visitor's read.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Visit {
    pub began_us: i64,
    /// Whether it has got its value in time.
    pub is_served: bool,
    /// The first one, however late.
    pub reply: Option<Reply>,
}

pub fn wait_for_visitor(cx: &mut Cx<'_>) {
    let rate = u64::from(cx.params().count(RATE));
    if rate > 0 && cx.monotonic_us() < cx.us(RUSH).cast_signed() {
        cx.set_timer_between(Timer::Visitor, 1, 2_000_000 / rate);
    }
}

pub fn visit(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let request = RequestId { user: cx.me(), index: node.stable.visits.len() as u16 };
    let ticket = Ticket { request, handler: 0, attempt: 0 };
    let item = cx.choose(cx.params().count(ITEMS)) as u16;

    node.stable.visits.push(Visit { began_us: cx.monotonic_us(), is_served: false, reply: None });
    send_to(Part::Service, Message::Request(Work { ticket, item, value: 0 }), cx);
    wait_for_visitor(cx);
}

pub fn hear(node: &mut This<'_>, ticket: Ticket, reply: Reply, cx: &mut Cx<'_>) {
    if let Some(visit) = node.stable.visits.get_mut(usize::from(ticket.request.index)) {
        let is_timely = cx.monotonic_us() - visit.began_us <= TIMELY_US;
        visit.is_served |= is_timely && reply.serves();
        visit.reply.get_or_insert(reply);
    }
}
