//! The leader's log on its way to the followers, and when a write counts. One function a rule.

use super::failover;
use crate::common::letter::Letter;
use crate::common::text::several;
use crate::replication::single_leader::params::{
    CUT_BACK, FENCE, FLUSH, GIVE_UP, HEARTBEAT, WAIT, WRITES, wait_for,
};
use crate::replication::single_leader::spec::store::name;
use crate::replication::single_leader::{
    Cx, Entry, Epoch, Leading, Message, NODES_MAX, Position, Stable, This, Timer, Volatile, at, end,
};
use engine::sim::pages::Pages;
use engine::sim::sorted::sort_by;
use engine::sim::{CommandId, NodeId, Outcome};

/// How many writes a leader takes from its other clients.
pub const STREAM_MAX: u32 = 1_000;
/// How far apart the letters of two epochs are.
const LETTERS_APART: u32 = 7;
/// With customers, a follower that lacks more writes than this gets them only when it asks.
const BACKLOG_MAX: Position = 128;
const NOT_THE_LEADER: &str = "not the leader";

/// The leader puts the write at the end of its log, on its own disk, and ships it. If it waits for nobody,
/// it sends what is new in batches, with its heartbeats.
pub fn handle_write(
    node: &mut This<'_>,
    client: Option<CommandId>,
    value: Letter,
    cx: &mut Cx<'_>,
) {
    let Volatile::Leading(leading) = &mut *node.volatile else {
        cx.say(|| "I am not the leader.".to_owned());
        return client.into_iter().for_each(|id| cx.reply(id, Outcome::Refused(NOT_THE_LEADER)));
    };
    cx.rule("take the write");
    let log = &mut node.stable.history.log;
    let waited = leading.acknowledged < end(log);
    let entry = Entry { epoch: leading.epoch, value };
    log.push(entry);
    let position = end(log);
    if client.is_none() {
        cx.own_request(own_number(leading.epoch, position), Some(name(entry, position)));
    }
    node.stable.flushed = position;
    leading.clients.extend(client.map(|id| (position, id)));
    if !cx.on(WAIT) {
        leading.deadlines_us.push((position, cx.monotonic_us() + cx.us(GIVE_UP).cast_signed()));
    }
    if !waited {
        expect_copies(leading, cx);
    }
    if wait_for(cx.params(), cx.nodes()) > 0 {
        for peer in cx.peers() {
            ship(node, peer, cx);
        }
    }
    acknowledge(node, cx);
}

/// The number under which the account knows a write of the leader's other clients.
fn own_number(epoch: Epoch, position: Position) -> u32 {
    (epoch << 20).wrapping_add(position)
}

/// Sends a follower everything that it is not known to have. Customers would make that grow without end
/// while a follower is down, so one that is far behind only hears where the log ends.
fn ship(node: &This<'_>, to: NodeId, cx: &mut Cx<'_>) {
    let Some(leading) = node.volatile.leading() else { return };
    let has = leading.has.get(to.index()).copied().unwrap_or(0);
    let last = end(&node.stable.history.log);
    let is_far_behind = cx.params().customers().is_some() && last > has + BACKLOG_MAX;
    ship_after(node, to, if is_far_behind { last } else { has }, cx);
}

fn ship_after(node: &This<'_>, to: NodeId, after: Position, cx: &mut Cx<'_>) {
    let Some(leading) = node.volatile.leading() else { return };
    let entries = node.stable.history.log.iter_from(after as usize).copied().collect();
    cx.send(to, Message::Append { epoch: leading.epoch, after, entries });
}

/// A follower makes its log that of the leader, and says how far it got.
pub fn handle_append(
    node: &mut This<'_>,
    from: NodeId,
    epoch: Epoch,
    after: Position,
    entries: &Pages<Entry>,
    cx: &mut Cx<'_>,
) {
    if failover::is_outdated(node, from, epoch, cx) {
        return;
    }
    if node.volatile.leading().is_some() && !cx.on(FENCE) {
        return cx.say(|| "Somebody else says that it leads. I go on.".to_owned());
    }
    cx.rule("copy the leader's log");
    failover::follow(node, Some(from), cx);
    let stable = &mut *node.stable;
    stable.epoch = stable.epoch.max(epoch);
    stable.flushed = end(&stable.history.log);
    let is_new = stable.history.followed != epoch;
    let has = if is_new { 0 } else { end(&stable.history.log) };
    if after > has {
        cx.say(|| format!("I have the leader's log only up to position {has}."));
        return cx.send(from, Message::Missing(epoch, has));
    }
    if is_new {
        follow_log(stable, epoch, entries, cx);
    } else {
        stable.history.log.extend(entries.iter_from((has - after) as usize).copied());
    }
    if cx.on(FLUSH) {
        stable.flushed = end(&stable.history.log);
    }
    cx.send(from, Message::Ack(epoch, end(&stable.history.log)));
}

/// The first time that a node follows a leader, it cuts its own log back to the last write that both
/// have, and takes the leader's from there on.
pub fn follow_log(stable: &mut Stable, epoch: Epoch, leaders: &Pages<Entry>, cx: &mut Cx<'_>) {
    let log = &mut stable.history.log;
    let shared = if cx.on(CUT_BACK) {
        log.iter().zip(leaders.iter()).take_while(|(mine, theirs)| mine == theirs).count()
    } else {
        log.len()
    };
    let dropped = Vec::from_iter(log.iter_from(shared).copied());
    log.truncate(shared);
    log.extend(leaders.iter_from(shared).copied());
    stable.history.followed = epoch;
    stable.flushed = stable.flushed.min(end(log));
    if !dropped.is_empty() {
        cx.say(|| {
            let writes = several(dropped.len(), "write");
            format!("I take {writes} out of my log, which the new leader doesn't have.")
        });
    }
    stable.dropped.extend(dropped);
}

/// A follower has the log up to there.
pub fn handle_ack(
    node: &mut This<'_>,
    from: NodeId,
    epoch: Epoch,
    position: Position,
    cx: &mut Cx<'_>,
) {
    let is_beyond = position > end(&node.stable.history.log);
    let Some(leading) = in_epoch(node, epoch) else { return };
    if is_beyond && cx.on(CUT_BACK) {
        return failover::start_over(node, from, cx);
    }
    if let Some(has) = leading.has.get_mut(from.index()) {
        *has = (*has).max(position);
    }
    failover::stay_in_contact(cx);
    acknowledge(node, cx);
}

/// A follower has lost a part of the log, or never had it.
pub fn handle_missing(
    node: &mut This<'_>,
    from: NodeId,
    epoch: Epoch,
    position: Position,
    cx: &mut Cx<'_>,
) {
    let Some(leading) = in_epoch(node, epoch) else { return };
    if let Some(has) = leading.has.get_mut(from.index()) {
        *has = position;
    }
    ship_after(node, from, position, cx);
}

/// A write counts once enough followers have it. Then the client is told.
fn acknowledge(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let (me, needed) = (cx.me(), wait_for(cx.params(), cx.nodes()));
    let log = &node.stable.history.log;
    let Some(leading) = node.volatile.leading_mut() else { return };
    let shipped = shipped_to(leading, me, needed).unwrap_or(end(log));
    if leading.gave_up && shipped == end(log) {
        leading.gave_up = false;
        cx.say(|| "Enough followers have caught up. I wait for them again.".to_owned());
    }
    let counts = if leading.gave_up { end(log) } else { shipped };
    if counts <= leading.acknowledged {
        return;
    }
    cx.rule("count the copies");
    if leading.streamed > 0 {
        for position in leading.acknowledged + 1..=counts {
            cx.own_answer(own_number(leading.epoch, position), position.into(), None);
        }
    }
    leading.acknowledged = counts;
    if let Some(entry) = at(log, counts) {
        cx.say(|| format!("{} is acknowledged now: its client is told.", entry.value));
    }
    leading.clients.retain(|(position, id)| {
        if *position <= counts {
            cx.reply(*id, Outcome::Done((*position).into()));
        }
        *position > counts
    });
    leading.deadlines_us.retain(|(position, _)| *position > counts);
    if counts == end(log) {
        cx.cancel_timer(Timer::GiveUp);
    } else {
        expect_copies(leading, cx);
    }
}

/// Sets the timeout of the oldest waiting write, unless the leader waits forever.
pub fn expect_copies(leading: &Leading, cx: &mut Cx<'_>) {
    if cx.on(WAIT) {
        return;
    }
    let left_us = match leading.deadlines_us.first() {
        Some((_, due_us)) => u64::try_from(due_us - cx.monotonic_us()).unwrap_or(0),
        None => cx.us(GIVE_UP),
    };
    cx.set_timer(Timer::GiveUp, left_us);
}

/// Up to where at least `needed` followers have the log; `None` if none is needed.
fn shipped_to(leading: &Leading, me: NodeId, needed: u16) -> Option<Position> {
    let others = leading.has.iter().enumerate().filter(|(node, _)| *node != me.index());
    let mut has: Vec<Position> = others.map(|(_, position)| *position).collect();
    sort_by(&mut has, |a, b| b.cmp(a));
    has.get(usize::from(needed.checked_sub(1)?)).copied()
}

/// MySQL: "If the timeout occurs without any replica having acknowledged the transaction, the source
/// reverts to asynchronous replication. When at least one semisynchronous replica catches up, the
/// source returns to semisynchronous replication."
pub fn give_up(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("give up waiting");
    let Some(leading) = node.volatile.leading_mut().filter(|_| !cx.on(WAIT)) else { return };
    leading.gave_up = true;
    cx.say(|| "I stop waiting, and answer without the followers.".to_owned());
    acknowledge(node, cx);
}

/// The leader says that it is there, and repeats what may have been lost.
pub fn send_heartbeat(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let last = end(&node.stable.history.log);
    let Some(leading) = node.volatile.leading_mut() else { return };
    if leading.lag.is_due(cx.monotonic_us()) {
        let mut behind = [0; NODES_MAX as usize];
        for (behind, has) in behind.iter_mut().zip(&leading.has) {
            *behind = u16::try_from(last.saturating_sub(*has)).unwrap_or(u16::MAX);
        }
        leading.lag.take(cx.monotonic_us(), behind);
    }
    for peer in cx.peers() {
        ship(node, peer, cx);
    }
    cx.set_timer(Timer::Heartbeat, cx.us(HEARTBEAT));
}

/// Waits for the next write of the leader's other clients, if there are any.
pub fn expect_others(cx: &mut Cx<'_>) {
    if cx.params().customers().is_some() {
        return;
    }
    let rate = u64::from(cx.params().count(WRITES));
    if let Some(apart_us) = 1_000_000_u64.checked_div(rate) {
        cx.set_timer_between(Timer::Stream, apart_us / 2, apart_us * 3 / 2);
    }
}

/// Another client of the leader writes: A, B, C and so on. In each epoch other letters come to the same
/// positions, so that logs which differ look different.
pub fn write_for_others(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let Some(leading) = node.volatile.leading_mut() else { return };
    leading.streamed += 1;
    let is_last = leading.streamed >= STREAM_MAX;
    let value = Letter::nth(end(&node.stable.history.log) + LETTERS_APART * leading.epoch);
    handle_write(node, None, value, cx);
    if !is_last {
        expect_others(cx);
    }
}

/// What the node keeps as the leader of that epoch, if it is that.
fn in_epoch<'a>(node: &'a mut This<'_>, epoch: Epoch) -> Option<&'a mut Leading> {
    node.volatile.leading_mut().filter(|leading| leading.epoch == epoch)
}
