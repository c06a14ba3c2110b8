//! What the page shows: roles, node views, and exhibits.

mod free_play;

use super::params::{self, PARTS};
use super::spec::{self, Totals};
use super::{Browser, Load, Message, Page, SERVER, Timer, Volatile, browser, duration};
use crate::eight_fallacies::{figure, figures, trouble};
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exchange, Exhibit, Fact, Figure, Invariant, Layout, Liveness,
    NodeId, NodeView, Observe, Params, Role, Tone, Trace, Transition, Tuning,
};
use std::ops::Range;

impl Observe for Page {
    const TUNING: Tuning = params::TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([1..nodes, 0..1])
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] =
            &[Actor::the("server", Figure::Server), Actor::the("browser", Figure::Person)];
        Cast::new(CAST)
    }
    fn clients(nodes: u16) -> Range<u16> {
        1..nodes
    }
    fn observe(totals: &mut Totals, seen: &Transition<'_, Self>) {
        spec::observe(totals, seen);
    }
    fn exchange(message: &Message) -> Option<Exchange> {
        match message {
            Message::Get(..) => Some(Exchange::Asks),
            Message::Parts(..) => Some(Exchange::Serves),
        }
    }
    fn role((): &(), node: &Volatile) -> Role {
        match node {
            Volatile::Server => Role::member("ready", "S", Tone::Neutral),
            Volatile::Browser(Browser { is_loading: false, .. }) => {
                Role::client("idle", "B", Tone::Follower)
            }
            Volatile::Browser(_) => Role::client("loading", "B", Tone::Pending),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        if id == SERVER {
            return NodeView::new("all parts");
        }
        let Some(browser) = browser(cluster, id) else { return NodeView::default() };
        let parts = format!("{} of {}", browser.now.parts, cluster.params().count(PARTS));
        NodeView::new(format!("{parts} parts"))
            .memory("page", browser.now.number, "The page under way, or the last one.")
            .memory("parts", parts, "Parts of it that have arrived.")
            .memory("calls", browser.now.calls, "Calls that it has taken so far.")
            .memory("pages", browser.loaded, "Pages that have loaded.")
            .countdown(Timer::Patience)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, totals: &Totals, _: &Trace) -> Vec<Exhibit> {
        let browsers = || cluster.ids().filter_map(|id| browser(cluster, id));
        let loaded: u32 = browsers().map(|browser| browser.loaded).sum();
        let last = browsers().find_map(|browser| browser.last.as_ref());
        let of_last = |value: fn(&Load, u64) -> String| match last {
            Some((load, took_us)) => value(load, *took_us),
            None => "none yet".to_owned(),
        };
        figures([
            figure(
                "time for a page",
                of_last(|_, took_us| duration(took_us)),
                "the last one, from the click to the last part",
            ),
            figure("calls for a page", of_last(|load, _| load.calls.to_string()), "the last one"),
            figure("data for a page", of_last(|load, _| kilobytes(load.bytes)), "the last one"),
            figure("pages loaded", loaded, "by browsers that are up"),
            trouble("patience lost", totals.late.count, "how often a reader had to wait too long"),
        ])
    }
}

fn kilobytes(bytes: u64) -> String {
    format!("{} kB", (bytes + 500) / 1_000)
}
