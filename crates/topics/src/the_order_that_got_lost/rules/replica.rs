//! The store: two replicas that both accept writes and replicate asynchronously.

use super::checkout;
use super::coupons::{self, Lock, Wallet};
use super::participant::{self, Part, Staged};
use crate::clock_synchronization::timestamps::hybrid::Hybrid;
use crate::common::versions::at_most;
use crate::crdts::replicas::set::GSet;
use crate::the_order_that_got_lost::message::{
    Action, Answer, Event, Message, Request, RequestId, Response, Version,
};
use crate::the_order_that_got_lost::params::{
    DISK_LIFE, HYBRID_CLOCKS, IDEMPOTENCY_KEYS, MERGE_CARTS, OUTBOX, READ_YOUR_WRITES, TWO_COPIES,
};
use crate::the_order_that_got_lost::{
    Account, Cx, REPLICAS, RETRY_US, STEPS, Timer, WAREHOUSE, other_replica, recent, zone,
};
use engine::sim::sorted::SortedMap;
use engine::sim::{NodeId, list};

/// The most events that the relay sends at once.
const BATCH: usize = 4;

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Replica {
    pub rows: SortedMap<Account, Row>,
    /// Events that the queue has not acknowledged.
    pub outbox: Vec<Event>,
}

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Row {
    pub record: Record,
    /// The result of each write that this replica has executed, by the step in its key.
    results: [Option<Answer>; STEPS],
    /// This replica's part of a purchase by gift card.
    pub part: Option<Part>,
    /// Its part of each write under two-phase commit, by the step of the request.
    pub staged: [Option<Staged>; STEPS],
    pub lock: Lock,
    pub wallet: Option<Wallet>,
}

/// The replicated part of an account.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Record {
    version: Version,
    /// By the zone that made them.
    charges: [u32; 2],
    pub is_canceled: bool,
    pub is_sold: bool,
    pub is_preordered: bool,
    address: &'static str,
    cart: GSet,
}

impl Replica {
    pub fn serve(&mut self, service: NodeId, request: &Request, cx: &mut Cx<'_>) {
        let Some(row) = recent(&mut self.rows, request.id.account) else { return };
        let answer = match request.action {
            Action::ShowAddress | Action::ShowCart => row.record.read(request, cx),
            _ => row.write_once(request, &mut self.outbox, cx),
        };
        let Some(answer) = answer else { return };
        let needs_copy = cx.on(TWO_COPIES) && answer == Answer::Ok;
        let response = Response { id: request.id, answer, version: row.record.version };
        if needs_copy {
            cx.send(service, Message::Written(response, row.record.clone()));
        } else {
            cx.send(service, Message::Response(response));
        }
    }

    pub fn keep_copy(&mut self, service: NodeId, id: RequestId, record: &Record, cx: &mut Cx<'_>) {
        let Some(row) = recent(&mut self.rows, id.account) else { return };
        row.record.merge(record, cx);
        cx.send(service, Message::Copied(id));
    }

    pub fn serve_checkout(
        &mut self,
        service: NodeId,
        id: RequestId,
        step: &checkout::Step,
        cx: &mut Cx<'_>,
    ) {
        let answer = match recent(&mut self.rows, id.account) {
            Some(row) => participant::take_part(row, &mut self.outbox, id, step, cx),
            // A forgotten account has nothing left to decide.
            None => matches!(step, checkout::Step::Decision(_)).then_some(checkout::Step::Done),
        };
        if let Some(answer) = answer {
            cx.send(service, Message::Checkout(id, answer));
        }
    }

    pub fn serve_coupon(
        &mut self,
        service: NodeId,
        id: RequestId,
        step: coupons::Step,
        cx: &mut Cx<'_>,
    ) {
        let Some(row) = recent(&mut self.rows, id.account) else { return };
        if let Some(answer) = coupons::serve(row, id, step, cx) {
            cx.send(service, Message::Coupon(id, answer));
        }
    }

    pub fn lose_disk(&mut self, is_failing: &mut bool, cx: &mut Cx<'_>) {
        *is_failing = false;
        if cx.us(DISK_LIFE) > 0 {
            cx.say(|| "My disk has failed, and I continue with a blank one.".to_owned());
            *self = Self::default();
        }
    }

    pub fn receive(&mut self, account: Account, record: &Record, cx: &mut Cx<'_>) {
        if let Some(row) = recent(&mut self.rows, account) {
            row.record.merge(record, cx);
        }
    }

    pub fn relay(&self, cx: &mut Cx<'_>) {
        if self.outbox.is_empty() {
            return;
        }
        cx.rule("publish an event");
        for event in self.outbox.iter().take(BATCH) {
            cx.send(WAREHOUSE, Message::Event(*event));
        }
        cx.set_timer(Timer::Relay, RETRY_US);
    }
}

/// Starts the countdown to the failure of replica 4's disk, if its life is limited.
pub fn wear_disk(is_failing: &mut bool, cx: &mut Cx<'_>) {
    if cx.me() == REPLICAS[0] && cx.us(DISK_LIFE) > 0 && !*is_failing {
        *is_failing = true;
        cx.set_timer(Timer::DiskFailure, cx.us(DISK_LIFE));
    }
}

/// The transactional outbox (Richardson, "Microservices Patterns", 2018, §3.3).
pub fn publish(event: Event, outbox: &mut Vec<Event>, cx: &mut Cx<'_>) {
    cx.rule("publish an event");
    cx.send(WAREHOUSE, Message::Event(event));
    if cx.on(OUTBOX) {
        if outbox.is_empty() {
            cx.set_timer(Timer::Relay, RETRY_US);
        }
        outbox.push(event);
    }
}

impl Row {
    /// What this replica holds for the account's errand.
    pub fn text(&self, replica: NodeId) -> String {
        match (self.part, &self.wallet) {
            (Some(part), _) => part.text(replica).to_owned(),
            (_, Some(wallet)) => wallet.balance.text(),
            _ if self.staged.iter().flatten().any(|staged| staged.part == Part::Prepared) => {
                "prepared".to_owned()
            }
            _ => self.record.text(),
        }
    }

    fn write_once(
        &mut self,
        request: &Request,
        outbox: &mut Vec<Event>,
        cx: &mut Cx<'_>,
    ) -> Option<Answer> {
        cx.rule("execute a write");
        let result = self.results.get_mut(request.id.step as usize)?;
        if cx.on(IDEMPOTENCY_KEYS) && result.is_some() {
            cx.say(|| "I have seen this key before, so I repeat my answer.".to_owned());
        } else {
            *result = Some(self.record.write(request, outbox, cx));
        }
        result.clone()
    }
}

impl Record {
    /// Read your writes (Terry et al., "Session Guarantees for Weakly Consistent Replicated Data",
    /// 1994, §3.1). A replica that is behind stays silent, and the service retries.
    fn read(&self, request: &Request, cx: &mut Cx<'_>) -> Option<Answer> {
        cx.rule("answer a read");
        if cx.on(READ_YOUR_WRITES) && !at_most(&request.session.writes, &self.version.writes) {
            cx.say(|| {
                "I'm missing one of this customer's writes, so I can't answer yet.".to_owned()
            });
            return None;
        }
        Some(Answer::Value(self.text()))
    }

    fn write(&mut self, request: &Request, outbox: &mut Vec<Event>, cx: &mut Cx<'_>) -> Answer {
        let Some((next, event)) = self.after(request, cx) else { return Answer::SoldOut };
        if let Some(event) = event {
            publish(event, outbox, cx);
        }
        self.merge(&next, cx);
        cx.send(other_replica(cx.me()), Message::Replicate(request.id.account, next));
        Answer::Ok
    }

    /// The version that a write makes of this one, and its event. `None` if the book is sold out.
    pub fn after(&self, request: &Request, cx: &mut Cx<'_>) -> Option<(Record, Option<Event>)> {
        cx.rule("execute a write");
        let here = zone(cx.me());
        let mut next = self.clone();
        let mut event = None;
        match request.action {
            Action::Order => {
                next.charges[here] += 1;
                event = Some(Event::Placed(request.id.account));
            }
            Action::Cancel => {
                next.is_canceled = true;
                event = Some(Event::Canceled(request.id.account));
            }
            Action::BuyLastCopy if self.is_sold => return None,
            Action::BuyLastCopy => next.is_sold = true,
            Action::SetAddress(address) => next.address = address,
            Action::AddToCart(item) => next.cart.add(item),
            Action::Preorder => next.is_preordered = true,
            Action::ShowAddress
            | Action::ShowCart
            | Action::Browse
            | Action::PayByGiftCard
            | Action::RedeemCoupon => {}
        }
        let clock = if cx.on(HYBRID_CLOCKS) {
            self.version.stamp.0.merge(request.session.stamp.0, cx.clock_us())
        } else {
            Hybrid { l_us: cx.clock_us(), c: 0 }
        };
        next.version.stamp = (clock, cx.me().0);
        next.version.writes[here] += 1;
        cx.say(|| format!("I write “{}”, stamped {} ms.", next.text(), next.stamp_ms()));
        Some((next, event))
    }

    pub fn merge(&mut self, other: &Record, cx: &mut Cx<'_>) {
        cx.rule("merge two versions");
        let is_newer = other.version.stamp >= self.version.stamp;
        if is_newer || self.address.is_empty() {
            self.address = other.address;
        }
        if cx.on(MERGE_CARTS) {
            self.cart.merge(&other.cart);
        } else if is_newer {
            self.cart = other.cart.clone();
        }
        self.charges = [0, 1].map(|zone| self.charges[zone].max(other.charges[zone]));
        self.is_canceled |= other.is_canceled;
        self.is_sold |= other.is_sold;
        self.is_preordered |= other.is_preordered;
        self.version.merge(&other.version);
    }

    pub fn version(&self) -> Version {
        self.version
    }

    pub fn charges(&self) -> u32 {
        self.charges.iter().sum()
    }

    pub fn stamp_ms(&self) -> i64 {
        self.version.stamp.0.l_us / 1_000
    }

    /// The one field that the account's errand uses.
    pub fn text(&self) -> String {
        match self.charges() {
            _ if self.is_canceled => "canceled".to_owned(),
            _ if self.is_sold => "sold".to_owned(),
            _ if self.is_preordered => "ordered".to_owned(),
            0 => list(self.cart.value(), self.address),
            1 => "paid".to_owned(),
            times => format!("paid {times}×"),
        }
    }
}
