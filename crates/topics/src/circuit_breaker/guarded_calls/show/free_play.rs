//! What a fault does to each caller's breaker, and how long a breaker takes to notice the repair.

use super::{present, state_name};
use crate::circuit_breaker::breaker::{Results, State};
use crate::circuit_breaker::guarded_calls::params::{self, CALLS_PER_S, Health, WAIT};
use crate::circuit_breaker::guarded_calls::spec::callers;
use crate::circuit_breaker::guarded_calls::spec::watch::Watch;
use crate::circuit_breaker::guarded_calls::{Caller, Calls, Message, SERVICE};
use crate::common::absence::{self, absent, lost_anyway, out_of_reach};
use crate::common::text::ms_or_seconds;
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Cluster, NodeId};

type After<'a> = Aftermath<'a, Calls>;

const PAUSE_MS: u32 = 200;
/// How long a breaker gets to change its state before a lesser consequence is told.
const PATIENCE_US: u64 = 10_000_000;

pub fn consequence(after: &After<'_>) -> Option<String> {
    let reaches_service = |(node, _): (NodeId, &Caller)| after.can_talk(node, SERVICE);
    match after.fault() {
        Fault::Drop(_) => lost_anyway(after).or_else(|| dropped(after)),
        Fault::Crash(node) if node != SERVICE => Some(caller_down(after, node)),
        Fault::Restart(node) if node != SERVICE => caller_back(after, node),
        _ if callers(after).next().is_none() => Some(format!(
            "{}no client is running, so no breaker notices.",
            absence::repaired(after, "but")
        )),
        Fault::Cut if callers(after).all(reaches_service) => Some(
            "No call crosses that cut: every running client still reaches the service.".to_owned(),
        ),
        fault if fault.is_repair() && callers(after).any(reaches_service) => repaired(after),
        _ => unreachable(after),
    }
}

/// Enough calls from each caller for its breaker to judge.
pub fn next_work(cluster: &Cluster<'_, Calls>, _: &Watch) -> Work {
    if cluster.params().count(CALLS_PER_S) > 0 {
        return Work::Ongoing;
    }

    let wait_ms = (cluster.params().us(WAIT) / 1_000) as u32;
    let needed = params::settings(cluster.params()).needed();
    let mut calls = Vec::new();
    for (node, caller) in callers(cluster) {
        // An open breaker would refuse them all.
        let refuses_ms = if caller.breaker.state == State::Open { wait_ms } else { 0 };
        calls.push(Ask::new(refuses_ms + PAUSE_MS, node, "call"));
        calls.extend((1..needed).map(|_| Ask::new(PAUSE_MS, node, "call")));
    }
    Work::Requests(calls)
}

fn caller<'a>(cluster: &Cluster<'a, Calls>, node: NodeId) -> Option<&'a Caller> {
    callers(cluster).find_map(|(other, caller)| (other == node).then_some(caller))
}

/// "open", or "closed: 1 of 10 failed".
fn standing(after: &After<'_>, node: NodeId) -> Option<String> {
    let breaker = present(after, node, caller(after, node)?);
    let Results { calls, failed, .. } = breaker.seen();
    Some(match breaker.state {
        State::Closed if calls > 0 => format!("closed: {failed} of {calls} failed"),
        state => state_name(state).to_owned(),
    })
}

fn dropped(after: &After<'_>) -> Option<String> {
    let (id, message) = after.dropped()?;
    let (node, number, cause) = match *message {
        Message::Call(number) => (id.from, number, "The service never got the call"),
        Message::Answer(number, _) => (id.to, number, "The service's answer is lost"),
    };

    let waits = |cluster: &Cluster<'_, Calls>| {
        caller(cluster, node)
            .is_some_and(|caller| caller.calls.iter().any(|call| call.number == number))
    };
    if !waits(&after.at_fault()) {
        return Some(format!(
            "Node {node} was no longer waiting for that call, so no breaker notices."
        ));
    }
    if waits(after) || !has_timed_out(after) {
        return None;
    }
    Some(format!(
        "{cause}, so node {node} timed out. That left its breaker {}.",
        standing(after, node)?
    ))
}

fn has_timed_out(after: &After<'_>) -> bool {
    after.event().rules.contains(&"give up after the timeout")
}

fn caller_down(after: &After<'_>, node: NodeId) -> String {
    let rest = match callers(after).next() {
        Some((other, _)) => format!("Breakers share nothing, so node {other}'s doesn't notice"),
        None => "No client is left to call the service".to_owned(),
    };
    format!("Node {node}'s breaker lived in its memory, and is gone. {rest}.")
}

fn caller_back(after: &After<'_>, node: NodeId) -> Option<String> {
    let lesson = match absent(after.world(), node, [SERVICE]) {
        Some(absent) if has_timed_out(after) => {
            format!("and has to learn from timeouts that {absent}")
        }
        None if after.delivered().is_some() => {
            "and judges the service by new calls only".to_owned()
        }
        _ => return None,
    };
    (after.event().actor == Some(node))
        .then(|| format!("Node {node} restarted with a closed breaker, {lesson}."))
}

/// A caller that can't reach the service gives up on a call in this step.
fn unreachable(after: &After<'_>) -> Option<String> {
    let node = after.event().actor.filter(|_| has_timed_out(after))?;
    let cause = out_of_reach(after, node, SERVICE)?;

    let caller = caller(after, node)?;
    if after.fired("breaker-opened").is_some() {
        let Results { calls, failed, .. } = caller.breaker.reason;
        return Some(format!(
            "{cause}: {failed} of {calls} calls failed, so node {node}'s breaker opened, to fail fast."
        ));
    }
    if after.fired("breaker-reopened").is_some() {
        return Some(format!(
            "{cause}: a trial call timed out, so node {node}'s breaker opened again."
        ));
    }

    let is_last = after.params().count(CALLS_PER_S) == 0 && caller.calls.count() == 0;
    let standing =
        standing(after, node).filter(|_| is_last || after.elapsed_us() >= PATIENCE_US)?;
    Some(format!("{cause}, and timeouts left node {node}'s breaker {standing}."))
}

fn repaired(after: &After<'_>) -> Option<String> {
    let node = after.event().actor.filter(|node| after.can_talk(*node, SERVICE))?;
    let breaker = &caller(after, node)?.breaker;
    let elapsed = ms_or_seconds(after.elapsed_us() as f64);
    if after.fired("breaker-closed").is_some() {
        return Some(format!(
            "Node {node}'s breaker closed {elapsed} after the repair: only a trial call could tell it that the service is back."
        ));
    }

    let has_tried = after.delivered().is_some() || after.fired("breaker-reopened").is_some();
    if has_tried && params::health(after.params()) != Health::Healthy {
        let standing = standing(after, node)?;
        return Some(format!(
            "Node {node} reaches the service, which is still unhealthy. Its breaker is {standing}."
        ));
    }
    let is_last = after.params().count(CALLS_PER_S) == 0 && after.fired("call-refused").is_some();
    if breaker.state == State::Open && (is_last || after.elapsed_us() >= PATIENCE_US) {
        return Some(format!(
            "{elapsed} after the repair, node {node}'s breaker was open: nobody tells a breaker that the service is back."
        ));
    }

    // Calls that the fault has swallowed may yet time out, and open a breaker.
    let is_settled = |(other, caller): (NodeId, &Caller)| {
        let made = after.at_fault().disk(other).map_or(0, |disk| disk.made);
        caller.breaker.state == State::Closed && caller.calls.iter().all(|call| call.number > made)
    };
    after.delivered()?;
    let mut reaching = callers(after).filter(|(other, _)| after.can_talk(*other, SERVICE));
    reaching.all(is_settled).then(|| format!("The service answers node {node}, whose breaker was still closed, so it needed no trial calls."))
}
