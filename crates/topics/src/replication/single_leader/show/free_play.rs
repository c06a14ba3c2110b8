//! What a fault does to a leader and its followers: a failover, lost writes, a stall, or only lag.

use crate::common::absence::{absent, lost_anyway, present};
use crate::common::letter::Letter;
use crate::common::reach::why_no_quorum;
use crate::common::text::several;
use crate::replication::single_leader::params::{COMPARE, FENCE, RESIGN, WAIT, WRITES, wait_for};
use crate::replication::single_leader::rules::failover::needed_to_take_over;
use crate::replication::single_leader::rules::shipping::STREAM_MAX;
use crate::replication::single_leader::spec::ghost::{Ghost, latest_leader};
use crate::replication::single_leader::{Epoch, Message, Position, SingleLeader, Volatile, end};
use engine::sim::free_play::{Aftermath, Answer, Ask, Fault, Outcome, Work};
use engine::sim::{Cluster, Messages, NodeId};

type After<'a> = Aftermath<'a, SingleLeader>;
type Nodes<'a> = Cluster<'a, SingleLeader>;

/// With fewer writes than this, a follower that is gone looks like one that lags as usual.
const WRITES_TO_SHOW: Position = 3;
/// A new write gets none of the letters of so many requests before it.
const LETTERS_AVOIDED: usize = 20;
const PAUSE_MS: u32 = 100;

pub fn consequence(after: &After<'_>) -> Option<Answer> {
    // Without these rules, any number of nodes may lead at the same time.
    if !after.params().on(FENCE) || !after.params().on(COMPARE) {
        return None;
    }
    let of_fault = || match after.fault() {
        Fault::Drop(_) => made_up_for(after),
        Fault::Heal | Fault::Restart(_) => rejoined(after),
        _ => goes_on(after),
    };
    lost_anyway(after)
        .map(Answer::harmless)
        .or_else(|| failed_over(after))
        .or_else(|| leaderless(after))
        .or_else(of_fault)
}

/// A few writes, unless the leader has its stream of them.
pub fn next_work(cluster: &Nodes<'_>, _: &Ghost) -> Work {
    let Some((leader, _, log)) = latest_leader(cluster) else { return Work::Ongoing };
    let leading = cluster.memory(leader).and_then(Volatile::leading);
    let has_more = leading.is_some_and(|leading| leading.streamed < STREAM_MAX);
    if has_more && cluster.params().count(WRITES) > 0 {
        return Work::Ongoing;
    }

    // A lost write has left the log, but the client was told of its letter.
    let requests = cluster.world().operations();
    let is_used = |letter: &String| {
        requests
            .iter()
            .rev()
            .take(LETTERS_AVOIDED)
            .any(|request| request.call.text(0) == Some(letter))
    };
    let letters = (end(log)..).map(|place| Letter::nth(place).to_string());
    let letters = letters.filter(|letter| !is_used(letter)).take(WRITES_TO_SHOW as usize);
    Work::Requests(letters.map(|letter| Ask::new(PAUSE_MS, leader, "write").text(letter)).collect())
}

fn failed_over(after: &After<'_>) -> Option<Answer> {
    after.fired("leader-elected")?;
    let node = after.event().actor?;
    let at_fault = after.at_fault();
    let disks = after.ids().filter_map(|node| at_fault.disk(node));
    let old_epoch = disks.map(|disk| disk.history.followed).max()?;
    let old_leader = old_epoch % Epoch::from(after.nodes());

    // What earlier failovers lost is not this fault's doing.
    let missing = after.ghost().missing_in(&after.disk(node)?.history.log);
    let lost = missing.filter(|(_, epoch, _)| *epoch == old_epoch).count();
    let writes = several(lost, "acknowledged write");
    let is_asynchronous = wait_for(after.params(), after.nodes()) == 0;
    let was_forced = after.fault().is_repair() && latest_leader(&at_fault).is_some();
    let in_flight = only_on_crashed_leader(after, old_epoch);

    let outcome = if lost == 0 { Outcome::Harmless } else { Outcome::Harmful };
    Some(Answer::new(
        outcome,
        match lost {
            0 if was_forced => {
                format!(
                    "A node that timed out forces a new epoch: node {node} leads it, and no \
                         write is lost."
                )
            }
            0 if after.fault().is_repair() => {
                format!("Node {node} now gets enough logs to take over.")
            }
            0 if is_asynchronous && in_flight > 0 => format!(
                "Node {node} takes over, and is lucky: {} reached a follower only after the crash. A \
             partition would have stopped the copies.",
                several(in_flight, "acknowledged write")
            ),
            0 if is_asynchronous => format!(
                "Node {node} takes over, and is lucky: every write that node {old_leader} \
             acknowledged had been copied in time."
            ),
            0 => {
                format!(
                    "Node {node} takes over with every write that node {old_leader} acknowledged."
                )
            }
            _ if is_asynchronous => format!(
                "Node {node} takes over, losing {writes}: node {old_leader} had answered without \
             waiting for a copy."
            ),
            _ => format!("Node {node} takes over, losing {writes} of node {old_leader}."),
        },
    ))
}

/// How many acknowledged writes of an epoch no other node had, if the fault is a crash.
fn only_on_crashed_leader(after: &After<'_>, epoch: Epoch) -> usize {
    let Fault::Crash(crashed) = after.fault() else { return 0 };
    let at_fault = after.at_fault();
    let lacking = |node| {
        let missing = after.ghost_at_fault().missing_in(&at_fault.disk(node)?.history.log);
        Some(missing.filter(|(_, of, _)| *of == epoch).count())
    };
    after.ids().filter(|node| *node != crashed).filter_map(lacking).min().unwrap_or(0)
}

fn leaderless(after: &After<'_>) -> Option<Answer> {
    if latest_leader(after).is_some() {
        return None;
    }
    let needed = needed_to_take_over(after.params(), after.nodes());
    why_no_quorum(after.world(), after.nodes(), needed)?;

    if after.fired("leader-resigned").is_some() {
        let node = after.event().actor?;
        return Some(Answer::waiting(format!(
            "Writes stop: node {node} hears from no follower and resigns, and nobody can take \
             over."
        )));
    }
    let Some((node, ..)) = after.up().next() else {
        return Some(Answer::waiting("Every node is down, so nobody takes writes."));
    };
    let absent = absent(after.world(), node, after.ids())?;
    Some(Answer::waiting(format!(
        "Nobody takes writes: node {node} needs {needed} logs to take over, but {absent}."
    )))
}

/// The leader keeps its office: it has a follower, or it neither resigns nor can be replaced.
fn goes_on(after: &After<'_>) -> Option<Answer> {
    let (leader, _, log) = latest_leader(after)?;
    let followers = present(after.world(), leader, 0..after.nodes()).saturating_sub(1);
    let logs = needed_to_take_over(after.params(), after.nodes());
    let is_replaceable = why_no_quorum(after.world(), after.nodes(), logs).is_none();
    if followers == 0 && (after.params().on(RESIGN) || is_replaceable) {
        return None;
    }
    let acknowledged = after.memory(leader)?.leading()?.acknowledged;
    let needed = wait_for(after.params(), after.nodes());
    let absent = absent(after.world(), leader, after.ids());
    let awaited =
        if needed == 0 { "no follower".to_owned() } else { several(needed.into(), "follower") };

    if followers < needed {
        let is_stuck = after.params().on(WAIT) && end(log) >= acknowledged + WRITES_TO_SHOW;
        let absent = absent.filter(|_| is_stuck)?;
        return Some(Answer::waiting(format!(
            "Writes pile up unacknowledged: node {leader} waits for {awaited}, but {absent}."
        )));
    }

    let more =
        acknowledged.checked_sub(after.at_fault().memory(leader)?.leading()?.acknowledged)?;
    (more >= WRITES_TO_SHOW).then(|| match absent {
        Some(absent) => Answer::harmless(format!(
            "{absent}, but node {leader} has acknowledged {more} more writes: it waits for \
             {awaited}."
        )),
        None => Answer::harmless(format!(
            "No harm: followers get their copies from node {leader}, which still reaches them all."
        )),
    })
}

fn made_up_for(after: &After<'_>) -> Option<Answer> {
    let (lost, dropped) = after.dropped()?;
    let (id, arrived) = after.delivered()?;
    let from = id.from;
    let to = id.to;
    let is_next = (from, to) == (lost.from, lost.to) && id.k > lost.k;
    let follows = after.memory(to) == Some(&Volatile::Following(Some(from)));

    match (dropped, arrived) {
        (Message::Append { after: before, entries, .. }, Message::Append { .. })
            if is_next && follows =>
        {
            if entries.is_empty() {
                return Some(Answer::harmless(format!(
                    "No harm: node {to} hears from the leader again before its timeout runs out."
                )));
            }
            let last = before + end(entries);
            (end(&after.disk(to)?.history.log) >= last).then(|| {
                Answer::harmless(format!(
                    "Node {to} gets write #{last} with the next copy: the leader resends whatever \
                     a follower hasn't confirmed."
                ))
            })
        }
        (Message::Ack(..) | Message::Missing(..), Message::Ack(_, position)) if is_next => {
            let writes = several(*position as usize, "write");
            Some(Answer::harmless(format!(
                "No harm: node {from}'s next reply, “I have {writes}”, covers the lost one too."
            )))
        }
        (
            Message::TakeOver(_) | Message::History(..) | Message::Refused(_),
            Message::Append { .. },
        ) if follows && [lost.from, lost.to].contains(&to) => Some(Answer::harmless(format!(
            "Node {to} follows node {from}, which leads despite the dropped “{}”.",
            dropped.label()
        ))),
        _ => None,
    }
}

/// The node that a repair brings back: the restarted one, or the one that was furthest behind.
fn returning(after: &After<'_>, leader: NodeId) -> Option<NodeId> {
    if let Fault::Restart(node) = after.fault() {
        return Some(node);
    }
    let at_fault = after.at_fault();
    let followers = at_fault.up().filter(|(node, ..)| *node != leader);
    let epoch = after.disk(leader)?.epoch;
    let last = followers.min_by_key(|(_, disk, _)| {
        (disk.epoch == epoch, disk.history.followed, disk.history.log.len())
    });
    last.map(|(node, ..)| node)
}

fn rejoined(after: &After<'_>) -> Option<Answer> {
    let (leader, epoch, log) = latest_leader(after)?;
    let node = returning(after, leader)?;
    if after.world().is_cut(leader, node) {
        let followers = present(after.world(), leader, 0..after.nodes()).saturating_sub(1);
        let has_enough = followers >= wait_for(after.params(), after.nodes());
        let outcome = if has_enough { Outcome::Harmless } else { Outcome::Waiting };
        let rest = if has_enough { ", and can take writes without it" } else { "" };
        return Some(Answer::new(
            outcome,
            format!(
                "Node {node} can't catch up: the leader, node {leader}, is across the cut{rest}."
            ),
        ));
    }

    let (id, Message::Append { .. }) = after.delivered()? else { return None };
    let disk = after.disk(node)?;
    let follows = disk.history.followed == epoch && disk.epoch == epoch;
    if (id.from, id.to) != (leader, node) || !follows {
        return None;
    }

    let before = &after.actor_before()?.stable;
    let discarded = disk.dropped.len().saturating_sub(before.dropped.len());
    let gained = disk.history.log.len().saturating_sub(before.history.log.len());
    Some(if discarded > 0 {
        let mut lost = after.ghost().missing_in(log);
        let was_acknowledged = lost.any(|(_, of, _)| of == before.history.followed);
        let outcome = if was_acknowledged { Outcome::Harmful } else { Outcome::Harmless };
        let writes = several(discarded, "write");
        Answer::new(
            outcome,
            format!(
                "Node {node} returns as a follower, and discards {writes} that the new leader never \
             got."
            ),
        )
    } else if gained > 0 {
        let writes = several(gained, "write");
        Answer::harmless(format!(
            "Node {node} catches up: the leader, node {leader}, sends it {writes} that it lacked."
        ))
    } else {
        Answer::harmless(format!(
            "Node {node} hears from the leader, node {leader}, and follows it with the log that \
             it had."
        ))
    })
}
