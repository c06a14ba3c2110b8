//! Latency is zero, bandwidth is infinite: browsers fetch the parts of a page from a server.
//!
//! ```text
//!   one by one   Get ▶ ◀ Part  Get ▶ ◀ Part  Get ▶ ◀ Part      a round trip for each part
//!   in one call  Get ▶ ◀ Part Part Part                        one round trip; the bytes still take their time
//! ```

mod params;
mod rules;
mod show;
mod spec;

use crate::common::text::whole_ms;
use engine::sim::{
    Cluster, Context, Env, Messages, Never, Node, NodeId, ParamSpec, Params, Protocol, Timers,
    capital,
};
use params::{BYTES, FIT, PATIENCE, PAUSE};
use spec::Totals;
use std::hash::{Hash, Hasher};

/// The protocol.
pub struct Page;

/// The server; every other node is a browser.
const SERVER: NodeId = NodeId(0);
/// A part that fits the screen is this many times smaller than the original.
const FIT_FACTOR: u32 = 10;
/// How long a browser waits before it assumes that its call, or the answer, was lost.
const LOST_US: u64 = 10_000_000;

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

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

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

fn browser<'a>(cluster: &Cluster<'a, Page>, id: NodeId) -> Option<&'a Browser> {
    match cluster.memory(id)? {
        Volatile::Browser(browser) => Some(browser),
        Volatile::Server => None,
    }
}

/// "240 ms", "1.85 s".
fn duration(us: u64) -> String {
    match us {
        0..1_000_000 => whole_ms(us),
        _ => format!("{}.{:02} s", us / 1_000_000, us / 10_000 % 100),
    }
}
