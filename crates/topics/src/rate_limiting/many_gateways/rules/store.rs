//! The store: a counter that expires, GCRA, and the sum of what gateways report. Everything is in its
//! memory, as in most caches.

use crate::rate_limiting::limits::{Answer, Limit, Limiter, State};
use crate::rate_limiting::many_gateways::message::Message;
use crate::rate_limiting::many_gateways::params::{
    self, COMPARE, Counting, EXPIRE_TOGETHER, STORE_CLOCK,
};
use crate::rate_limiting::many_gateways::{Cx, Timer, first_number};
use engine::sim::NodeId;

/// The store's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Store {
    /// Requests of the present window.
    pub count: u32,
    /// Rises with each change of `count`.
    version: u32,
    /// Whether the counter has an expiry.
    pub expires: bool,
    /// Of GCRA, with the limit for which it is.
    pub gcra: Option<(Limit, State)>,
    /// What all gateways let through in each window. The one that was reported last comes first.
    totals: Vec<(i64, u32)>,
}

impl Store {
    /// What the gateways have reported for this window.
    pub fn total(&self, window: i64) -> u32 {
        self.totals.iter().find(|(known, _)| *known == window).map_or(0, |(_, total)| *total)
    }
}

pub fn start(starts: u32) -> Store {
    Store { version: first_number(starts), ..Store::default() }
}

pub fn handle(store: &mut Store, from: NodeId, message: Message, cx: &mut Cx<'_>) {
    match message {
        Message::Hit { number, at_us } if params::counting(cx.params()) == Counting::Gcra => {
            ask_gcra(store, from, number, at_us, cx);
        }
        Message::Hit { number, .. } => count(store, from, number, cx),
        Message::Get { number } => {
            let (count, version) = (store.count, store.version);
            cx.send(from, Message::Value { number, count, version });
        }
        Message::Set { number, count, version } => write(store, from, (number, count, version), cx),
        Message::Expire => set_expiry(store, cx),
        Message::Report { window, added } => add_report(store, from, window, added, cx),
        _ => {}
    }
}

/// Reads the counter, compares, and counts, with nothing in between: as a script in Redis does, or a single
/// command.
fn count(store: &mut Store, from: NodeId, number: u32, cx: &mut Cx<'_>) {
    cx.rule("count in one step");
    let passes = store.count < params::limit(cx.params()).requests;
    let begins = passes && store.count == 0;
    if passes {
        change(store, store.count + 1, cx);
    }
    cx.send(from, Message::Verdict { number, passes, begins });
}

/// Takes a count from a gateway, if nobody has changed it since that gateway read it.
fn write(
    store: &mut Store,
    from: NodeId,
    (number, count, version): (u32, u32, u32),
    cx: &mut Cx<'_>,
) {
    cx.rule("write back");
    let done = version == store.version || !cx.on(COMPARE);
    let begins = done && store.count == 0;
    if done {
        change(store, count, cx);
    }
    cx.send(from, Message::Stored { number, done, begins });
}

fn change(store: &mut Store, count: u32, cx: &mut Cx<'_>) {
    let begins = store.count == 0;
    store.count = count;
    store.version = store.version.wrapping_add(1);
    if begins && cx.on(EXPIRE_TOGETHER) {
        set_expiry(store, cx);
    }
}

/// The window ends this long after its first request.
fn set_expiry(store: &mut Store, cx: &mut Cx<'_>) {
    if store.count > 0 && !store.expires {
        cx.rule("set the expiry");
        store.expires = true;
        cx.set_timer(Timer::Expiry, params::limit(cx.params()).window_us.unsigned_abs());
    }
}

/// The window is over, and its counter is gone.
pub fn expire(store: &mut Store, cx: &mut Cx<'_>) {
    cx.rule("expire");
    store.count = 0;
    store.version = store.version.wrapping_add(1);
    store.expires = false;
}

/// The same algorithm as at a single gateway. The question is whose clock it goes by.
fn ask_gcra(store: &mut Store, from: NodeId, number: u32, at_us: i64, cx: &mut Cx<'_>) {
    cx.rule("GCRA in one step");
    let limit = params::limit(cx.params());
    let now_us = if cx.on(STORE_CLOCK) { cx.clock_us() } else { at_us };
    let mut state = match store.gcra.take() {
        Some((of, state)) if of == limit => state,
        _ => State::new(Limiter::Gcra, now_us, &limit),
    };
    let passes = state.ask(now_us, &limit) == Answer::Pass;
    store.gcra = Some((limit, state));
    cx.send(from, Message::Verdict { number, passes, begins: false });
}

/// Adds what a gateway let through, and says what all did.
fn add_report(store: &mut Store, from: NodeId, window: i64, added: u32, cx: &mut Cx<'_>) {
    cx.rule("add up reports");
    // Each window has its own total, so a gateway with a wrong clock doesn't disturb the others.
    let total = store.total(window).saturating_add(added);
    store.totals.retain(|(known, _)| *known != window);
    store.totals.insert(0, (window, total));
    store.totals.truncate(cx.nodes().into());
    cx.send(from, Message::Total { window, total });
}
