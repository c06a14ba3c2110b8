//! Latency is zero, bandwidth is infinite: browsers fetch the parts of a page from a server.
//!
//! ```text
//!   one by one   Get ▶ ◀ Part  Get ▶ ◀ Part  Get ▶ ◀ Part      a round trip for each part
//!   in one call  Get ▶ ◀ Part Part Part                        one round trip; the bytes still take their time
//! ```

mod free_play;

use super::{SAME_TIMING, SYNCHRONY, Trouble, figure, figures, follow, trouble};
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use crate::common::text::whole_ms;
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::tuning::SIZE;
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Choice, Cluster, Context, Env, Exhibit, Fact,
    Figure, Invariant, Layout, Liveness, Messages, Never, Node, NodeId, NodeView, Observation,
    Observe, ParamSpec, Params, Protocol, Role, Timers, Tone, Trace, Transition, Tuning, capital,
    params,
};
use std::hash::{Hash, Hasher};
use std::ops::Range;

/// The protocol.
pub struct Page;

/// The server; every other node is a browser.
const SERVER: NodeId = NodeId(0);
/// A part that fits the screen is this many times smaller than the original.
const FIT_FACTOR: u32 = 10;
/// How long a browser waits before it assumes that its call, or the answer, was lost.
const LOST_US: u64 = 10_000_000;

params! {
    /// Pictures, style sheets, rows of a table.
    PARTS = parts("Parts of a page"): 1..=100, default 12;

    /// The original size, before anyone asked what a screen needs.
    BYTES = bytes("Size of a part"): 500..=200_000 bytes, default 2_000;

    /// How long a reader is happy to wait for a page.
    PATIENCE = patience_ms("Patience"): 100..=20_000 ms, default 1_000;

    /// The time from a page load to the next click.
    PAUSE = pause_ms("Time between pages"): 100..=5_000 ms, step 100, default 500;

    /// Without this rule a browser asks for each part only when the one before it has arrived.
    ONE_CALL = one_call("All parts in one call"): rule protects "in-time";

    /// Parts are sent at a tenth of their size. Without this rule they are sent as they were made,
    /// which a narrow link cannot carry in time.
    FIT = fit("Send what the screen needs"): rule protects "in-time";
}

const TUNING: Tuning = Tuning::new(&[SIZE, "parts", "bytes", "patience_ms"])
    .counting("browser", "browsers", 1)
    .with_live(&["pause_ms"]);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    Server,
    Browser(Browser),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Browser {
    /// The page under way, or the last one.
    now: Load,
    is_loading: bool,
    /// The last complete page, and how long it took, in microseconds of this node's clock.
    last: Option<(Load, u64)>,
    loaded: u32,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct Load {
    number: u32,
    began_us: i64,
    parts: u32,
    calls: u32,
    bytes: u64,
    is_late: bool,
}

/// With the number of the page, the first part, and how many parts.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Send these parts of the page.
    #[request("GET", Follower)]
    #[says((page, first, count) => "Get {} of page {page}", parts(*first, *count))]
    #[label((_, first, 1) => "Get {}", parts(*first, 1))]
    #[label((_, _, count) => "Get {count} parts")]
    Get(u32, u32, u32),
    /// The parts.
    #[reply("PRT", Candidate)]
    #[says(
        (page, first, count, Bulk(bytes)) => "{} of page {page}, {bytes} bytes",
        capital(&parts(*first, *count))
    )]
    #[label((_, first, 1, _) => capital(&parts(*first, 1)))]
    #[label((_, _, count, _) => "{count} parts")]
    Parts(u32, u32, u32, Bulk),
}

/// "part 3", "parts 3 to 5".
fn parts(first: u32, count: u32) -> String {
    match count {
        1 => format!("part {}", first + 1),
        _ => format!("parts {} to {}", first + 1, first + count),
    }
}

/// So many bytes whose contents do not matter.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bulk(u32);

impl Hash for Bulk {
    /// Hashes as many bytes as it stands for, so that it takes up their room on the wire.
    fn hash<H: Hasher>(&self, state: &mut H) {
        const PIECE: [u8; 1_024] = [0; 1_024];
        let mut rest = usize::try_from(self.0).unwrap_or(0);
        while rest > 0 {
            let piece = rest.min(PIECE.len());
            state.write(PIECE.get(..piece).unwrap_or(&[]));
            rest -= piece;
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("next page", "open a page now")]
    Open,
    #[timer("patience", "lose patience now")]
    Patience,
    #[timer("answer", "ask again now")]
    Answer,
}

type Cx<'a> = Context<'a, Page>;

impl Protocol for Page {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = Totals;

    const PARAMS: &'static [ParamSpec] = PARAMS;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        if cx.me() == SERVER {
            return Volatile::Server;
        }
        cx.set_timer(Timer::Open, cx.us(PAUSE));
        Volatile::Browser(Browser::default())
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, message) {
            (Volatile::Server, Message::Get(page, first, count)) => {
                cx.rule("send the parts");
                let bytes = part_bytes(cx.params()).saturating_mul(*count);
                cx.send(from, Message::Parts(*page, *first, *count, Bulk(bytes)));
            }
            (Volatile::Browser(browser), Message::Parts(page, first, count, bulk)) => {
                browser.receive(*page, (*first, *count), *bulk, cx)
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        let Volatile::Browser(browser) = node.volatile else { return };
        match timer {
            Timer::Open => {
                browser.now = Load {
                    number: browser.now.number + 1,
                    began_us: cx.monotonic_us(),
                    ..Load::default()
                };
                browser.is_loading = true;
                cx.set_timer(Timer::Patience, cx.us(PATIENCE));
                browser.ask(cx);
            }
            Timer::Patience => browser.now.is_late = browser.is_loading,
            Timer::Answer => browser.ask(cx),
        }
    }
}

/// The size of a part as it is sent.
fn part_bytes(params: &Params) -> u32 {
    if params.on(FIT) { params.count(BYTES) / FIT_FACTOR } else { params.count(BYTES) }
}

impl Browser {
    /// Asks for the next part, or for all that are missing.
    fn ask(&mut self, cx: &mut Cx<'_>) {
        cx.rule("ask for parts");
        let missing = cx.params().count(PARTS).saturating_sub(self.now.parts).max(1);
        let count = if cx.on(ONE_CALL) { missing } else { 1 };
        self.now.calls += 1;
        cx.send(SERVER, Message::Get(self.now.number, self.now.parts, count));
        cx.set_timer(Timer::Answer, LOST_US);
    }

    /// Takes in the parts that it is waiting for; those of an earlier page and repeated ones are
    /// ignored.
    fn receive(&mut self, page: u32, (first, count): (u32, u32), bulk: Bulk, cx: &mut Cx<'_>) {
        cx.rule("count the parts");
        if !self.is_loading || (page, first) != (self.now.number, self.now.parts) {
            return;
        }
        self.now.parts += count;
        self.now.bytes += u64::from(bulk.0);
        if self.now.parts < cx.params().count(PARTS) {
            return self.ask(cx);
        }
        let took_us =
            u64::try_from(cx.monotonic_us().saturating_sub(self.now.began_us)).unwrap_or(0);
        cx.say(|| format!("The page has loaded after {}.", duration(took_us)));
        self.is_loading = false;
        self.loaded += 1;
        self.last = Some((self.now.clone(), took_us));
        cx.cancel_timer(Timer::Patience);
        cx.cancel_timer(Timer::Answer);
        cx.set_timer(Timer::Open, cx.us(PAUSE));
    }
}

const IN_TIME: &[&str] = &["in-time"];

impl Observe for Page {
    const TUNING: Tuning = TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: "in-time",
        sentence: "No reader loses patience with a page.",
        check: |_, totals| {
            totals.late.never(|node| Broken {
                nodes: vec![*node],
                says: format!("The reader at node {node} has lost patience."),
            })
        },
    }];
    const ASSUMPTIONS: &'static [Assumption] = &[
        Assumption::no_loss(SYNCHRONY).only(IN_TIME),
        Assumption::no_crashes(PLAYGROUND_LIMIT).except(|_, node| node != SERVER).only(IN_TIME),
        Assumption::no_pauses(SYNCHRONY).only(IN_TIME),
        Assumption::right_clocks(SYNCHRONY).except(|_, node| node == SERVER).only(IN_TIME),
        // Parts that are too large for the link are the server's fault, not the network's.
        Assumption::delay_at_most(SYNCHRONY, |params, _| params.us(PATIENCE) / 2 - 1)
            .worded("A message takes less than half of the patience.", "a message took too long")
            .when(|params, _| params.on(FIT))
            .only(IN_TIME),
        Assumption::fixed(SAME_TIMING, FIXED_SETTING, &[PARTS.index(), PATIENCE.index()])
            .only(IN_TIME),
    ];
    const LIVENESS: &'static [Liveness] = &[Liveness::new(
        "pages-load",
        "Every page loads.",
        |params, _| 2 * LOST_US + u64::from(params.count(PARTS)) * 500_000,
        |world| world.ghost::<Self>().is_none_or(|totals| totals.round == 0),
    )
    .holding_up_work()];
    const FACTS: &'static [Fact<Self>] = &[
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

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    /// Readers who lost patience.
    late: Trouble<NodeId>,
    /// Browsers whose page has yet to load.
    round: u32,
}

fn browser<'a>(cluster: &Cluster<'a, Page>, id: NodeId) -> Option<&'a Browser> {
    match cluster.memory(id)? {
        Volatile::Browser(browser) => Some(browser),
        Volatile::Server => None,
    }
}

/// The browser that acted, before and after its step.
fn browsers<'a>(seen: &Observation<'a, Page>) -> Option<(NodeId, &'a Browser, &'a Browser)> {
    let acted = seen.acted()?;
    match (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?) {
        (Volatile::Browser(before), Volatile::Browser(now)) => Some((acted.node, before, now)),
        _ => None,
    }
}

/// "240 ms", "1.85 s".
fn duration(us: u64) -> String {
    match us {
        0..1_000_000 => whole_ms(us),
        _ => format!("{}.{:02} s", us / 1_000_000, us / 10_000 % 100),
    }
}

fn kilobytes(bytes: u64) -> String {
    format!("{} kB", (bytes + 500) / 1_000)
}
