//! How stale reads are, measured by a node that is no replica: it writes, waits for a random time
//! after the acknowledgment, reads, and notes whether it got its write back. These are the four
//! delays of Bailis et al. (2012, §4): the write on its way, its acknowledgment, the read, and its
//! response.

use super::params::{MEASURE, Quorums};
use super::rules::coordinator;
use super::{Cx, Record, Stamp, This, Timer};
use crate::common::letter::Letter;

/// A read begins a multiple of this many milliseconds after the acknowledgment.
pub const STEP_MS: u32 = 10;
/// How many such times there are, from 0 on.
pub const STEPS: u32 = 10;
/// Time for all copies to arrive before the next write, in microseconds.
const PAUSE_US: u64 = 100_000;

/// What was measured so far.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Meter {
    /// The write that the next read should see, and how many steps after its acknowledgment that is.
    pub expects: Option<(Stamp, u32)>,
    /// For each number of steps: reads, and stale ones among them.
    pub reads: [(u32, u32); STEPS as usize],
}

/// Whether this node is the one that measures.
fn measures(cx: &Cx<'_>) -> bool {
    let is_last = cx.me().0 + 1 == cx.nodes();
    is_last
        && cx.me().0 >= Quorums::of(cx.params(), cx.nodes()).n
        && cx.on(MEASURE)
        && cx.params().customers().is_none()
}

/// Waits until it is time for the next write.
pub fn start(cx: &mut Cx<'_>) {
    if measures(cx) {
        cx.set_timer(Timer::Measure, PAUSE_US);
    }
}

/// Time for the next write, or for the read after it.
pub fn go_on(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let value = match node.volatile.meter.expects {
        Some(_) => None,
        None => Some(Letter::nth(node.stable.requests / 2)),
    };
    coordinator::begin(node, None, value, cx);
}

/// A write of its own is acknowledged, or a read answered.
pub fn note(meter: &mut Meter, is_write: bool, record: Option<Record>, cx: &mut Cx<'_>) {
    if let (true, Some(record)) = (is_write, record) {
        let steps = cx.random_u32() % STEPS;
        meter.expects = Some((record.stamp, steps));
        return cx.set_timer(Timer::Measure, u64::from(steps * STEP_MS) * 1_000);
    }
    let Some((expected, steps)) = meter.expects.take() else { return };
    if let Some((reads, stale)) = meter.reads.get_mut(steps as usize) {
        *reads += 1;
        *stale += u32::from(record.is_none_or(|record| record.stamp < expected));
    }
    start(cx);
}

impl Meter {
    /// All reads, and the stale ones among them.
    pub fn total(&self) -> (u32, u32) {
        self.reads.iter().fold((0, 0), |(all, old), (reads, stale)| (all + reads, old + stale))
    }
}
