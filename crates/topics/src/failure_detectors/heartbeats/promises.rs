//! What heartbeats take for granted, what an outside observer notes, and by when opinions are right.

use super::params::{
    DEVIATION, Detector, INTERVAL, MARGIN, STEP, THRESHOLD, TIMEOUT, WINDOW, detector,
};
use super::{Heartbeats, Timer, Watch};
use crate::failure_detectors::accrual::Gaps;
use crate::failure_detectors::classes::{self, Suspects as _, Wronged, is_alive};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{
    Assumption, Broken, Choice, Liveness, NodeId, Params, Status, Timers as _, Transition, World,
};

const CHEN: &str = "Chen, Toueg and Aguilera 2002, NFD-E";
const STALE: &[&str] = &["stale-ignored"];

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

/// Time for the network, and for a heartbeat whose timer was set under an interval of up to 2 s.
const SLACK_US: u64 = 2_500_000;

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
