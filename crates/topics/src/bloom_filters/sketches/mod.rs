//! Sketches of streams: how often a key came, and how many distinct keys there were, in a few
//! kilobytes and over several stations.
//!
//! Node 0 is the collector. Every other node is a station with its own stream, of which it keeps a
//! count–min sketch and a HyperLogLog but no keys. From time to time it sends both to the
//! collector, which merges the latest of all stations: it adds counters and takes the maximum of
//! registers.
//!
//! ```text
//!   stream ─▶ station 1 ── Report ─▶
//!   stream ─▶ station 2 ── Report ─▶ collector: how often key 7? how many keys?
//! ```

pub mod count_min;
pub mod hyperloglog;
mod params;
mod rules;
mod show;
mod spec;

use super::hashing::hash;
use count_min::CountMin;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, Outcome, Packed, ParamSpec, Params, Protocol,
    Timers,
};
use hyperloglog::HyperLogLog;
use params::REPORT_EVERY;
pub use spec::seen::{Sample, Seen};

/// The protocol.
pub struct Sketches;

/// Merges the sketches and answers clients.
pub const COLLECTOR: NodeId = NodeId(0);

/// Time between two parts.
const TICK_US: u64 = 100_000;
/// Decides which keys are in the streams.
const STREAM_SEED: u64 = 0x57EA;

type Cx<'a> = Context<'a, Sketches>;

/// What a station counts with.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Shape {
    /// How often a key came.
    pub counts: CountMin,
    /// How many distinct keys there were.
    pub distinct: HyperLogLog,
    /// How many keys a stream may have.
    pub keys: u64,
}

/// What a station knows of its stream.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Report {
    /// How it counts.
    pub shape: Shape,
    /// Events so far.
    pub events: u64,
    /// The count–min sketch.
    pub counters: Packed,
    /// The HyperLogLog.
    pub registers: Packed,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Volatile {
    /// The latest report of each station.
    Collector(Vec<Report>),
    /// A station's own sketches.
    Station(Report),
}

/// A station's sketches: as large after ten events as after a million.
#[derive(Clone, PartialEq, Hash, Debug, Messages)]
#[request("REP", Follower, name = "Report")]
#[says(
    (report) => "Report of {} events in {} counters and {} registers",
    report.events,
    report.counters.len(),
    report.registers.len()
)]
pub struct Sent(pub Report);

/// What stations wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The next part of the stream.
    #[timer("next part", "let the next part come now")]
    Part,
    /// The next report.
    #[timer("next report", "report now")]
    Report,
}

/// The reader's question: how often did this key come?
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Ask(u64);

impl Protocol for Sketches {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Sent;
    type Timer = Timer;
    type Command = Ask;
    type Ghost = Seen;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 9;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        if cx.me() == COLLECTOR {
            return Volatile::Collector(vec![
                Report::default();
                usize::from(cx.nodes().saturating_sub(1))
            ]);
        }
        cx.set_timer(Timer::Part, TICK_US);
        cx.set_timer(Timer::Report, cx.us(REPORT_EVERY));
        Volatile::Station(Report::new(params::shape(cx.params(), cx.me())))
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, Sent(report): &Sent, cx: &mut Cx<'_>) {
        let Volatile::Collector(reports) = node.volatile else { return };
        let known = usize::from(from.0).checked_sub(1).and_then(|at| reports.get_mut(at));
        // A later report may have overtaken it, unless the stream has restarted.
        let total = params::events(cx.params());
        if let Some(known) =
            known.filter(|known| !known.fits(report.shape, total) || known.events < report.events)
        {
            cx.rule("keep the latest sketches");
            *known = report.clone();
            cx.say(|| format!("It has the sketches of node {from}: {} events.", report.events));
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        let Volatile::Station(report) = node.volatile else { return };
        match timer {
            Timer::Part => {
                report.take_part(cx);
                cx.set_timer(Timer::Part, TICK_US);
            }
            Timer::Report => {
                cx.rule("report");
                cx.send(COLLECTOR, Sent(report.clone()));
                cx.set_timer(Timer::Report, cx.us(REPORT_EVERY));
            }
        }
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, ask: &Ask, cx: &mut Cx<'_>) {
        let Volatile::Collector(reports) = node.volatile else {
            return cx.reply(id, Outcome::Refused("ask the collector, node 0"));
        };
        cx.rule("estimate a count");
        if !are_complete(reports, cx.params()) {
            return cx
                .reply(id, Outcome::Refused("a station has yet to report with these settings"));
        }
        let estimate = estimate(reports, ask.0);
        cx.say(|| format!("Its sketches say key {} occurred at most {estimate} times.", ask.0));
        cx.reply(id, Outcome::Done(i64::try_from(estimate).unwrap_or(i64::MAX)));
    }
}

/// The key of an event of a station's stream. Key i comes roughly in proportion to 1/(i + 1), like
/// words and visitors.
pub fn key_of(station: NodeId, event: u64, keys: u64) -> u64 {
    let u =
        (hash(event, STREAM_SEED + u64::from(station.0)) >> 12) as f64 / 4_503_599_627_370_496.0;
    (libm::pow(keys as f64 + 1.0, u) as u64).saturating_sub(1)
}

/// Whether every station has reported under the present settings. Sketches made under different
/// settings cannot be added up.
fn are_complete(reports: &[Report], params: &Params) -> bool {
    let mut all = (1..).map(NodeId).zip(reports);
    all.all(|(station, report)| {
        report.events > 0 && report.fits(params::shape(params, station), params::events(params))
    })
}

/// The shape of the first station that has reported.
fn shape_of(reports: &[Report]) -> Shape {
    reports.iter().find(|report| report.events > 0).map(|report| report.shape).unwrap_or_default()
}

/// How often a key came at all stations together, according to their sketches.
pub fn estimate(reports: &[Report], key: u64) -> u64 {
    let counts = shape_of(reports).counts;
    counts.estimate(reports.iter().map(|report| &report.counters), key)
}

/// How many distinct keys came at all stations together, according to their sketches.
pub fn distinct(reports: &[Report]) -> f64 {
    let shape = shape_of(reports).distinct;
    if shape.precision == 0 {
        0.0
    } else {
        shape.estimate(&shape.union(reports.iter().map(|report| &report.registers)))
    }
}
