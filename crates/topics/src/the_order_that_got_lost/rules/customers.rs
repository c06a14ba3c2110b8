//! The traffic: customers who each run one errand, and a price crawler.

use crate::the_order_that_got_lost::message::{
    Action, Answer, Message, Request, RequestId, Response, Version,
};
use crate::the_order_that_got_lost::params::{CRAWL_RATE, ERRAND, EVERY, safeguards};
use crate::the_order_that_got_lost::prices::Waits;
use crate::the_order_that_got_lost::{Account, CRAWLER, Cx, GATEWAY, Timer, recent};
use engine::sim::sorted::SortedMap;

/// How long a customer waits for a response.
const PATIENCE_US: u64 = 700_000;

pub const NEW_ADDRESS: &str = "office";
pub const CART: [&str; 2] = ["book", "pen"];

/// The requests of each errand, in the order of the param's options, without [`EVERYTHING`]. The
/// requests of an inner list are sent together.
const ERRANDS: [&[&[Action]]; 9] = [
    &[&[Action::Order]],
    &[&[Action::Order], &[Action::Cancel]],
    &[&[Action::BuyLastCopy], &[Action::BuyLastCopy]],
    &[&[Action::SetAddress("home")], &[Action::SetAddress(NEW_ADDRESS)], &[Action::ShowAddress]],
    &[&[Action::AddToCart(CART[0]), Action::AddToCart(CART[1])], &[Action::ShowCart]],
    &[&[Action::Browse]],
    &[&[Action::Preorder]],
    &[&[Action::PayByGiftCard]],
    &[&[Action::RedeemCoupon, Action::RedeemCoupon]],
];
/// The option with which customers run each errand in turn.
const EVERYTHING: usize = 6;

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Customers {
    pub count: u32,
    pub visits: SortedMap<Account, Visit>,
    /// By the safeguards that were on when a visit began.
    pub waits: SortedMap<u32, Waits>,
    pages_crawled: u32,
    is_crawling: bool,
}

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Visit {
    /// The requests sent so far, each with its answer once there is one.
    pub requests: Vec<(Action, Option<Answer>)>,
    /// The safeguards that were on when the visit began. Only the audit and the prices read this.
    pub safeguards: u32,
    remaining: &'static [&'static [Action]],
    session: Version,
    /// When the latest requests left, by the customers' monotonic clock.
    asked_us: i64,
}

fn expect_customer(cx: &mut Cx<'_>) {
    if cx.us(EVERY) > 0 {
        cx.set_timer(Timer::Arrival, cx.us(EVERY));
    }
}

/// The crawler starts with the next customer, or at once if none will come.
pub fn expect_traffic(cx: &mut Cx<'_>) {
    expect_customer(cx);
    if cx.us(EVERY) == 0 && cx.params().count(CRAWL_RATE) > 0 {
        cx.set_timer(Timer::Crawl, 0);
    }
}

impl Customers {
    pub fn start(&mut self, cx: &mut Cx<'_>) {
        for (account, _) in self.visits.iter().filter(|(_, visit)| visit.is_waiting()) {
            cx.set_timer(Timer::Patience(*account), PATIENCE_US);
        }
        self.is_crawling = false;
        self.schedule(cx);
    }

    fn schedule(&mut self, cx: &mut Cx<'_>) {
        expect_customer(cx);
        if !self.is_crawling {
            self.crawl(cx);
        }
    }

    pub fn arrive(&mut self, cx: &mut Cx<'_>) {
        let errand = match cx.params().choice(ERRAND) {
            EVERYTHING => self.count as usize % ERRANDS.len(),
            option => option - usize::from(option > EVERYTHING),
        };
        self.count += 1;
        if let Some(visit) = recent(&mut self.visits, self.count) {
            visit.remaining = ERRANDS[errand];
            visit.safeguards = safeguards(cx.params());
            visit.advance(self.count, cx);
        }
        self.schedule(cx);
    }

    /// The crawler does not wait for responses.
    pub fn crawl(&mut self, cx: &mut Cx<'_>) {
        let gap_us = 1_000_000_u32.checked_div(cx.params().count(CRAWL_RATE));
        self.is_crawling = gap_us.is_some();
        let Some(gap_us) = gap_us else { return };
        let id = RequestId { account: CRAWLER, step: self.pages_crawled };
        self.pages_crawled += 1;
        let request = Request { id, action: Action::Browse, session: Version::default() };
        cx.send(GATEWAY, Message::Request(request));
        cx.set_timer(Timer::Crawl, gap_us.into());
    }

    pub fn receive(&mut self, response: &Response, cx: &mut Cx<'_>) {
        let RequestId { account, step } = response.id;
        let Some(visit) = self.visits.get_mut(&account) else { return };
        let Some((_, answer @ None)) = visit.requests.get_mut(step as usize) else { return };
        *answer = Some(response.answer.clone());
        let waits = self.waits.get_or_insert_with(visit.safeguards, Waits::default);
        waits.add(cx.monotonic_us() - visit.asked_us, response.answer.is_failure());
        visit.session.merge(&response.version);
        if !visit.is_waiting() {
            visit.advance(account, cx);
        }
    }

    pub fn give_up(&mut self, account: Account, cx: &mut Cx<'_>) {
        let Some(visit) = self.visits.get_mut(&account) else { return };
        for (_, answer) in visit.requests.iter_mut().filter(|(_, answer)| answer.is_none()) {
            *answer = Some(Answer::Timeout);
            let waits = self.waits.get_or_insert_with(visit.safeguards, Waits::default);
            waits.add(cx.monotonic_us() - visit.asked_us, true);
        }
        visit.advance(account, cx);
    }
}

impl Visit {
    /// Sends the next requests, or ends the visit.
    fn advance(&mut self, account: Account, cx: &mut Cx<'_>) {
        cx.rule("run an errand");
        let next = self.remaining.split_first().filter(|_| !self.has_failed());
        let Some((actions, remaining)) = next else {
            return cx.cancel_timer(Timer::Patience(account));
        };
        self.remaining = remaining;
        self.asked_us = cx.monotonic_us();
        for &action in *actions {
            let id = RequestId { account, step: self.requests.len() as u32 };
            self.requests.push((action, None));
            cx.send(GATEWAY, Message::Request(Request { id, action, session: self.session }));
        }
        cx.set_timer(Timer::Patience(account), PATIENCE_US);
    }

    pub fn is_waiting(&self) -> bool {
        self.requests.iter().any(|(_, answer)| answer.is_none())
    }

    /// Whether the errand failed. One attempt to buy the last copy may fail, since only one of the
    /// two is meant to succeed.
    pub fn has_failed(&self) -> bool {
        let answers = self.requests.iter().filter_map(|(_, answer)| answer.as_ref());
        let tolerated = matches!(self.requests.first(), Some((Action::BuyLastCopy, _)));
        answers.filter(|answer| answer.is_failure()).count() > usize::from(tolerated)
    }

    /// How many requests of this kind the shop has confirmed.
    pub fn confirmed(&self, action: Action) -> usize {
        self.requests.iter().filter(|request| **request == (action, Some(Answer::Ok))).count()
    }

    /// Whether the visit is over, and a request of this kind failed while none was confirmed.
    pub fn was_denied(&self, action: Action) -> bool {
        let failed = |(asked, answer): &(Action, Option<Answer>)| {
            *asked == action && answer.as_ref().is_some_and(Answer::is_failure)
        };
        self.requests.iter().any(failed) && !self.is_waiting() && self.confirmed(action) == 0
    }

    /// What the shop showed, if the visit ended with this read.
    pub fn shown(&self, read: Action) -> Option<&str> {
        match self.requests.last()? {
            (action, Some(Answer::Value(value))) if *action == read => Some(value),
            _ => None,
        }
    }
}
