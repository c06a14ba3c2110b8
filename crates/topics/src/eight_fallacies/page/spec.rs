//! What the page promises: invariants, liveness, assumptions, and facts.

use super::params::{FIT, PARTS, PATIENCE};
use super::{Browser, LOST_US, Page, SERVER, Timer, Volatile, browser, duration};
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use crate::eight_fallacies::{SAME_TIMING, SYNCHRONY, Trouble, follow};
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Fact, Invariant, Liveness, NodeId, Observation, Timers,
    Transition,
};

const IN_TIME: &[&str] = &["in-time"];

pub const INVARIANTS: &[Invariant<Page>] = &[Invariant {
    name: "in-time",
    sentence: "No reader loses patience with a page.",
    check: |_, totals| {
        totals.late.never(|node| Broken {
            nodes: vec![*node],
            says: format!("The reader at node {node} has lost patience."),
        })
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::no_loss(SYNCHRONY).only(IN_TIME),
    Assumption::no_crashes(PLAYGROUND_LIMIT).except(|_, node| node != SERVER).only(IN_TIME),
    Assumption::no_pauses(SYNCHRONY).only(IN_TIME),
    Assumption::right_clocks(SYNCHRONY).except(|_, node| node == SERVER).only(IN_TIME),
    // Parts that are too large for the link are the server's fault, not the network's.
    Assumption::delay_at_most(SYNCHRONY, |params, _| params.us(PATIENCE) / 2 - 1)
        .worded("A message takes less than half of the patience.", "a message took too long")
        .when(|params, _| params.on(FIT))
        .only(IN_TIME),
    Assumption::fixed(SAME_TIMING, FIXED_SETTING, &[PARTS.index(), PATIENCE.index()]).only(IN_TIME),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "pages-load",
    "Every page loads.",
    |params, _| 2 * LOST_US + u64::from(params.count(PARTS)) * 500_000,
    |world| world.ghost::<Page>().is_none_or(|totals| totals.round == 0),
)
.holding_up_work()];

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    /// Readers who lost patience.
    pub late: Trouble<NodeId>,
    /// Browsers whose page has yet to load.
    round: u32,
}

pub const FACTS: &[Fact<Page>] = &[
    Fact::detail("page-opened", "The reader at node {node} asks for page {page}.", |seen| {
        let (id, before, now) = browsers(seen)?;
        let is_new = now.now.number > before.now.number;
        is_new.then(|| Bindings::node(id).with("page", now.now.number))
    }),
    Fact::milestone(
        "page-loaded",
        "Page {page} has loaded after {took}; calls: {calls}.",
        |seen| {
            let (id, before, now) = browsers(seen)?;
            let (load, took_us) = now.last.as_ref().filter(|_| now.loaded > before.loaded)?;
            let about = Bindings::node(id).with("page", load.number);
            Some(about.with("took", duration(*took_us)).with("calls", load.calls))
        },
    ),
    Fact::milestone(
        "patience-lost",
        "The reader at node {node} loses patience: {parts} parts of page {page} have arrived.",
        |seen| {
            let (id, before, now) = browsers(seen)?;
            let is_new = now.now.is_late && !before.now.is_late;
            is_new.then(|| {
                Bindings::node(id).with("parts", now.now.parts).with("page", now.now.number)
            })
        },
    ),
];

/// The browser that acted, before and after its step.
fn browsers<'a>(seen: &Observation<'a, Page>) -> Option<(NodeId, &'a Browser, &'a Browser)> {
    let acted = seen.acted()?;
    match (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?) {
        (Volatile::Browser(before), Volatile::Browser(now)) => Some((acted.node, before, now)),
        _ => None,
    }
}

pub fn observe(totals: &mut Totals, seen: &Transition<'_, Page>) {
    let is_loading = |id| browser(seen, id).is_some_and(|browser| browser.is_loading);
    follow(&mut totals.round, seen.ids().map(|id| u32::from(is_loading(id)) << id.0).sum());
    let Choice::Fire(id) = seen.step().choice else { return };
    // A reader of the site may fire it when the page has long loaded.
    if id.code == Timer::Patience.code()
        && browser(seen, id.node).is_some_and(|browser| browser.now.is_late)
    {
        totals.late.note(id.node);
    }
}
