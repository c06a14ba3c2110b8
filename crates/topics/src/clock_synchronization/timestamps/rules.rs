//! The rules, one function each.

use super::hybrid::Hybrid;
use super::params::{
    self, COMMIT_WAIT, EPSILON, LATEST, MERGE, OFFSET, PERSIST, REFUSE_FUTURE, Source,
};
use super::{Cx, Passed, Replicate, Stable, Stamp, This, Write};
use crate::clock_synchronization::readings::signed;
use crate::clock_synchronization::selection::Interval;
use crate::common::text::ms;
use engine::sim::{CommandId, NodeId, Outcome};

/// TT.now(): an interval that is certain to contain the true time, as long as no clock is further off than
/// ε (Corbett et al., §3).
fn true_time(cx: &mut Cx<'_>) -> Interval {
    cx.rule("know how wrong the clock is");
    Interval::around(cx.clock_us(), signed(cx.us(EPSILON)))
}

/// A client asks for a write, and it gets its timestamp.
pub fn write(node: &mut This<'_>, id: CommandId, value: u16, cx: &mut Cx<'_>) {
    let source = params::source(cx.params());
    let time = match source {
        Source::WallClock => read_clock(node.stable.clock, cx),
        Source::TrueTime => latest(node.stable.clock, cx),
        Source::Hybrid => tick(node.stable.clock, cx),
    };
    node.stable.clock = time;
    let write = Write { value, stamp: Stamp { time, node: cx.me() } };
    node.volatile.begun = Some(write);
    if source == Source::TrueTime && cx.on(COMMIT_WAIT) {
        let waiting = &mut node.volatile.waiting;
        let place = waiting.partition_point(|(_, other)| other.stamp < write.stamp);
        waiting.insert(place, (id, write));
        wait(node, cx);
    } else {
        commit(node, id, write, cx);
    }
}

/// The clock's time, whatever it is. Of writes in the same microsecond the later one counts one up.
fn read_clock(last: Hybrid, cx: &mut Cx<'_>) -> Hybrid {
    cx.rule("read the clock");
    at(last, cx.clock_us())
}

fn at(last: Hybrid, l_us: i64) -> Hybrid {
    Hybrid { l_us, c: if last.l_us == l_us { last.c + 1 } else { 0 } }
}

/// *Start*: the timestamp of a transaction is no less than TT.now().latest, taken after the request
/// arrived (Corbett et al., §4.1.2).
fn latest(last: Hybrid, cx: &mut Cx<'_>) -> Hybrid {
    cx.rule("take the latest time");
    let now = true_time(cx);
    at(last, if cx.on(LATEST) { now.high_us } else { now.middle_us() })
}

/// A hybrid logical clock does not go back if the clock does (Kulkarni et al.).
fn tick(last: Hybrid, cx: &mut Cx<'_>) -> Hybrid {
    cx.rule("count on");
    last.tick(cx.clock_us())
}

/// *Commit wait*: clients see nothing of a write until TT.after(s) is true, that is, until its timestamp has
/// certainly passed (Corbett et al., §4.1.2).
pub fn wait(node: &mut This<'_>, cx: &mut Cx<'_>) {
    while let Some((id, write)) = node.volatile.waiting.first().copied() {
        cx.rule("commit wait");
        let left_us = write.stamp.time.l_us - true_time(cx).low_us;
        if left_us >= 0 {
            cx.say(|| {
                format!("{} may still be in the future: I wait for {}.", write.stamp, ms(left_us))
            });
            return cx.set_timer(Passed, left_us.unsigned_abs() + 1);
        }
        node.volatile.waiting.remove(0);
        commit(node, id, write, cx);
    }
}

/// The write is done: the client hears of it, and so do the other nodes.
fn commit(node: &mut This<'_>, id: CommandId, write: Write, cx: &mut Cx<'_>) {
    keep_highest(node.stable, write, cx);
    node.volatile.acknowledged = Some(write);
    cx.reply(id, Outcome::Done(write.value.into()));
    cx.broadcast(Replicate(write));
}

/// Last writer wins: of two writes the one with the higher timestamp stays.
fn keep_highest(stable: &mut Stable, write: Write, cx: &mut Cx<'_>) {
    cx.rule("last writer wins");
    match stable.latest {
        Some(latest) if latest.stamp > write.stamp => cx.say(|| {
            format!(
                "I drop {}, written at {}: I have {}, written at {}.",
                write.value, write.stamp, latest.value, latest.stamp
            )
        }),
        _ => stable.latest = Some(write),
    }
}

/// A write arrives from another node. One whose timestamp is too far ahead would take this node's hybrid
/// clock along, so it is not accepted.
pub fn replicate(node: &mut This<'_>, from: NodeId, write: Write, cx: &mut Cx<'_>) {
    if params::source(cx.params()) == Source::Hybrid {
        let ahead_us = write.stamp.time.l_us - cx.clock_us();
        if ahead_us > signed(cx.us(OFFSET)) && cx.on(REFUSE_FUTURE) {
            node.volatile.refused += 1;
            return refuse(from, ahead_us, cx);
        }
        merge(node.stable, write, cx);
    }
    keep_highest(node.stable, write, cx);
}

fn refuse(from: NodeId, ahead_us: i64, cx: &mut Cx<'_>) {
    cx.rule("refuse the future");
    cx.say(|| format!("I refuse what node {from} sends: its timestamp is {} ahead.", ms(ahead_us)));
}

/// A node that hears of a timestamp gives only higher ones from then on (Kulkarni et al.).
fn merge(stable: &mut Stable, write: Write, cx: &mut Cx<'_>) {
    cx.rule("learn from a timestamp");
    if cx.on(MERGE) {
        stable.clock = stable.clock.merge(write.stamp.time, cx.clock_us());
    }
}

/// A hybrid clock may be ahead of the physical one, so a node that forgot it could give a timestamp twice.
pub fn restart(stable: &mut Stable, cx: &mut Cx<'_>) {
    cx.rule("remember the clock");
    if !cx.on(PERSIST) {
        stable.clock = Hybrid::default();
        cx.say(|| "I forgot which timestamps I issued.".to_owned());
    }
}
