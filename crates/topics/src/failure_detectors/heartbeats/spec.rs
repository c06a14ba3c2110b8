//! What heartbeats promise: invariants, liveness, assumptions, and facts.

use super::params::{
    self, DEVIATION, Detector, INTERVAL, MARGIN, STEP, THRESHOLD, TIMEOUT, WINDOW, detector,
};
use super::watch::Watch;
use super::{Heartbeats, Timer};
use crate::common::text::ms_or_seconds;
use crate::failure_detectors::accrual::Gaps;
use crate::failure_detectors::classes::{self, Suspects as _, Wronged, is_alive};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Fact, Invariant, Liveness, NodeId, Observation, Params,
    Status, Timers as _, Transition, World,
};

const CHEN: &str = "Chen, Toueg and Aguilera 2002, NFD-E";
const STALE: &[&str] = &["stale-ignored"];

/// Time for the network, and for a heartbeat whose timer was set under an interval of up to 2 s.
const SLACK_US: u64 = 2_500_000;

type Seen<'a> = Observation<'a, Heartbeats>;

/// After this many heartbeats in a row, a node has been trusted for long.
pub const LONG_STREAK: u32 = 300;

pub const INVARIANTS: &[Invariant<Heartbeats>] = &[Invariant {
    name: "stale-ignored",
    sentence: "A crashed node is not trusted again because of a heartbeat that is slower than all before it by an interval plus the safety margin.",
    check: |_, story| story.stale_ignored(),
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        ["due-times", "The detector is that of Chen et al.", "this detector takes any heartbeat"],
        CHEN,
        |params, _| detector(params) == Detector::Chen,
    )
    .only(STALE),
    Assumption::no_restarts(CHEN).only(STALE),
    Assumption::right_clocks(CHEN).only(STALE),
];

pub const LIVENESS: &[Liveness] = &[
    Liveness::new(
        "crashes-noticed",
        "Every node that is up suspects every node that has crashed.",
        |params, _| 2 * patience_us(params) + SLACK_US,
        classes::is_complete::<Heartbeats>,
    )
    .despite_down(|_, nodes| nodes - 1)
    .stuck_when(why_still_trusted),
    Liveness::new(
        "mistakes-end",
        "A node that is up is trusted again.",
        |params, _| {
            let learns = if detector(params) == Detector::Chen { params.count(WINDOW) } else { 0 };
            u64::from(learns + 10) * params.us(INTERVAL) + SLACK_US
        },
        // An impatient detector is always wrong about somebody, but each mistake is short.
        |world| {
            let short_us = 2 * world.params().us(INTERVAL) + SLACK_US / 10;
            !any_watch(world, |now_us, is_up, watch| {
                let lasts = |since_us: i64| since_us.saturating_add_unsigned(short_us) < now_us;
                is_up && watch.suspected_us.is_some_and(lasts)
            })
        },
    )
    .despite_down(|_, nodes| nodes - 1)
    .stuck_when(|world| {
        let mut slots = (0..world.nodes()).filter_map(|node| world.slot(NodeId(node)));
        let drifts = slots.any(|slot| slot.clock.drift_ppm() != 0);
        (drifts && detector(world.params()) == Detector::Chen)
            .then_some("a drifting clock makes every heartbeat look late")
            .or_else(|| {
                has_old_heartbeat(world).then_some("a heartbeat still waits out the old interval")
            })
    }),
];

/// Why a crashed node gets more time than the settings suggest.
fn why_still_trusted(world: &World) -> Option<&'static str> {
    let usual_us = patience_us(world.params());
    let unchanged_us = world.now_us() - world.ghost::<Heartbeats>()?.retuned_us;
    let is_long = |watch: &Watch| watch.suspected_us.is_none() && watch.allowed_us > usual_us;

    if any_watch(world, |now_us, is_up, watch| {
        !is_up && is_long(watch) && watch.silence_us(now_us) >= unchanged_us
    }) {
        return Some("a timeout from earlier settings is still running");
    }
    any_watch(world, |_, is_up, watch| !is_up && is_long(watch))
        .then_some("the detector has learned to wait longer")
}

/// Whether a heartbeat's timer was set under a longer interval than the present one.
fn has_old_heartbeat(world: &World) -> bool {
    let slots = (0..world.nodes()).filter_map(|node| world.slot(NodeId(node)));
    slots.flat_map(|slot| slot.timers()).any(|timer| {
        timer.code == Timer::Heartbeat.code() && timer.between_us.1 > world.params().us(INTERVAL)
    })
}

/// The most silence that a detector allows after a few mistakes on a quiet network.
fn patience_us(params: &Params) -> u64 {
    let interval_us = params.us(INTERVAL);
    match detector(params) {
        Detector::Timeout => params.us(TIMEOUT) + 10 * params.us(STEP),
        Detector::Chen => 2 * interval_us + params.us(MARGIN),
        Detector::Phi(Gaps::Exponential) => 3 * u64::from(params.count(THRESHOLD)) * interval_us,
        Detector::Phi(_) => 4 * interval_us + 10 * params.us(DEVIATION),
    }
}

/// Tests each watch of each node that is up, with its monotonic clock and whether the other is up.
fn any_watch(world: &World, test: impl Fn(i64, bool, &Watch) -> bool) -> bool {
    world.cluster::<Heartbeats>().up().any(|(node, _, memory)| {
        let now_us = world.monotonic_us(node);
        let mut watches = (0..).map(NodeId).zip(&memory.watches);
        watches.any(|(other, watch)| test(now_us, world.status(other) != Status::Down, watch))
    })
}

/// What no node knows of a run.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Story {
    pub wronged: Wronged,
    /// Who suspects whom.
    suspicions: SortedSet<(NodeId, NodeId)>,
    /// The longest that a heartbeat has truly taken on each link.
    slowest_us: SortedMap<(NodeId, NodeId), u64>,
    /// A node that trusted a crashed one because of a stale heartbeat, and that one.
    fooled: Option<(NodeId, NodeId)>,
    /// When a setting last changed; 0 if none has.
    retuned_us: u64,
    /// When the interval last changed; 0 if it has not.
    pub interval_since_us: u64,
}

impl Story {
    /// Takes a step in.
    pub fn take_in(&mut self, seen: &Transition<'_, Heartbeats>) {
        classes::observe(&mut self.wronged, seen);
        if let Choice::Param { index, .. } = seen.step().choice {
            self.retuned_us = seen.time_us();
            if *index == INTERVAL.index() {
                self.interval_since_us = seen.time_us();
            }
        }
        let Some(node) = seen.actor() else { return };
        let stale = self.stale_from(seen);
        for other in seen.ids() {
            if seen.memory(node).is_some_and(|memory| Heartbeats::suspects(memory, other)) {
                self.suspicions.insert((node, other));
            } else if self.suspicions.remove(&(node, other))
                && stale == Some(other)
                && !is_alive(seen, other)
            {
                self.fooled.get_or_insert((node, other));
            }
        }
    }

    /// Notes how long a heartbeat has taken. Names its sender if it is stale.
    fn stale_from(&mut self, seen: &Transition<'_, Heartbeats>) -> Option<NodeId> {
        let (id, _) = seen.delivered()?;
        let took_us = seen.time_us().saturating_sub(seen.step().message?.sent_us);
        let slowest_us = self.slowest_us.get_or_insert_with((id.from, id.to), || took_us);
        let is_stale =
            took_us > *slowest_us + seen.params().us(INTERVAL) + seen.params().us(MARGIN);
        *slowest_us = took_us.max(*slowest_us);
        is_stale.then_some(id.from)
    }

    /// Whether no stale heartbeat has brought a crashed node back.
    pub fn stale_ignored(&self) -> Result<(), Broken> {
        let Some((node, other)) = self.fooled else { return Ok(()) };
        let says = format!("Node {node} trusts node {other} because of a stale heartbeat.");
        Err(Broken { nodes: vec![node, other], says })
    }
}

pub const FACTS: &[Fact<Heartbeats>] = &[
    Fact::milestone(
        "suspected-live",
        "Node {node} suspects node {other}, which is up, after {silence} of silence.",
        |seen| {
            let (node, other, silence_us) = newly_suspected(seen)?;
            is_alive(seen, other)
                .then(|| of_two(node, other).with("silence", ms_or_seconds(silence_us as f64)))
        },
    ),
    Fact::milestone(
        "crash-noticed",
        "Node {node} suspects node {other}, which has crashed, after {silence} of silence.",
        |seen| noticed(seen, |_| true),
    ),
    Fact::detail(
        "noticed-in-500",
        "Node {node} notices within 500 ms of silence that node {other} has crashed.",
        |seen| noticed(seen, |silence_us| silence_us <= 500_000),
    ),
    Fact::milestone(
        "all-noticed",
        "Every node that is up suspects every node that has crashed.",
        |seen| Some(Bindings::default().with("crashed", classes::all_noticed(seen)?)),
    ),
    Fact::milestone(
        "slow-to-notice",
        "Node {node} took at least ten heartbeats to notice that node {other} had crashed.",
        |seen| {
            let interval_us = seen.params().us(params::INTERVAL);
            // Silence from before a change can't be counted in the new interval.
            let unchanged_us = seen.time_us().saturating_sub(seen.ghost().interval_since_us);
            noticed(seen, |silence_us| silence_us.min(unchanged_us) >= 10 * interval_us)
        },
    ),
    Fact::detail("trusted-again", "Node {node} trusts node {other} again.", |seen| {
        trusted_again(seen, true)
    }),
    Fact::milestone("dead-trusted", "Node {node} trusts crashed node {other} again.", |seen| {
        trusted_again(seen, false)
    }),
    Fact::milestone(
        "each-other",
        "Nodes {node} and {other} suspect each other, and both are up.",
        |seen| classes::each_other(seen).map(|(one, other)| of_two(one, other)),
    ),
    Fact::milestone(
        "suspects-all",
        "Node {node} suspects all others, and all of them are up.",
        |seen| classes::suspects_all(seen).map(Bindings::node),
    ),
    Fact::milestone(
        "mistakes-10",
        "Node {node} has suspected node {other} ten times by mistake.",
        |seen| {
            let tenth =
                |before: &Watch, after: &Watch| before.mistakes < 10 && after.mistakes >= 10;
            changed(seen, tenth).map(|(node, other, _)| of_two(node, other))
        },
    ),
    Fact::milestone(
        "steady",
        "Node {node} has heard 300 heartbeats from node {other} without suspecting it.",
        |seen| {
            let reached =
                |before: &Watch, after: &Watch| before.in_a_row < 300 && after.in_a_row >= 300;
            changed(seen, reached).map(|(node, other, _)| of_two(node, other))
        },
    ),
    Fact::detail(
        "long-trusted",
        "Node {node} has heard 300 heartbeats or more from node {other} without a mistake, and would notice a crash after {ms} ms of silence.",
        long_trusted,
    ),
];

/// In this step the node that acted changed its mind about another in such a way.
fn changed<'a>(
    seen: &Seen<'a>,
    is_it: impl Fn(&Watch, &Watch) -> bool,
) -> Option<(NodeId, NodeId, &'a Watch)> {
    let acted = seen.acted()?;
    let (before, after) = (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?);
    let mut watches = (0u16..).map(NodeId).zip(before.watches.iter().zip(&after.watches));
    let (other, (_, watch)) = watches.find(|(_, (before, after))| is_it(before, after))?;
    Some((acted.node, other, watch))
}

fn of_two(node: NodeId, other: NodeId) -> Bindings {
    Bindings::nodes([node, other]).with("node", node).with("other", other)
}

/// In this step a node came to suspect another; whom, and after how much silence.
fn newly_suspected(seen: &Seen<'_>) -> Option<(NodeId, NodeId, u64)> {
    let (node, other, _) = changed(seen, |before, after| {
        before.suspected_us.is_none() && after.suspected_us.is_some()
    })?;
    // A stale heartbeat may have arrived in this step, so what counts is the silence before it.
    let acted = seen.acted()?;
    let watch = acted.before.volatile.as_ref()?.watches.get(other.index())?;
    Some((node, other, watch.silence_us(seen.world().monotonic_us(node))))
}

/// In this step a node came to suspect another that has crashed, after a silence in this range.
fn noticed(seen: &Seen<'_>, is_it: impl Fn(u64) -> bool) -> Option<Bindings> {
    let (node, other, silence_us) = newly_suspected(seen)?;
    let is_right = !is_alive(seen, other) && is_it(silence_us);
    is_right.then(|| of_two(node, other).with("silence", ms_or_seconds(silence_us as f64)))
}

/// In this step a node came to trust another again.
fn trusted_again(seen: &Seen<'_>, is_up: bool) -> Option<Bindings> {
    let (node, other, _) = changed(seen, |before, after| {
        before.suspected_us.is_some() && after.suspected_us.is_none()
    })?;
    (is_alive(seen, other) == is_up).then(|| of_two(node, other))
}

/// Both sides of a detector's setting, at the 300th heartbeat in a row and at every hundredth after it.
fn long_trusted(seen: &Seen<'_>) -> Option<Bindings> {
    let (node, other, watch) = changed(seen, |before, after| {
        let count = after.in_a_row;
        count != before.in_a_row && count >= LONG_STREAK && count.is_multiple_of(100)
    })?;

    // A timeout that was cut a moment ago gets no credit for gaps that it would not have survived.
    let covers_gaps = watch.allowed_us.cast_signed() >= watch.gaps.longest_us();
    covers_gaps.then(|| of_two(node, other).with("ms", (watch.allowed_us + 500) / 1_000))
}
