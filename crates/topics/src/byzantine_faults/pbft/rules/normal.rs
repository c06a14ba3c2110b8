//! The normal case, a function a rule, with the words of the paper (§4.2 and §4.3) above it.

use super::lies;
use crate::byzantine_faults::pbft::log::{Request, Slot, Stage, View, vote};
use crate::byzantine_faults::pbft::params::{CHECKPOINT_EVERY, COMMIT_PHASE, PATIENCE, quorum};
use crate::byzantine_faults::pbft::{Cx, Message, Patience, Proposal, Stable, This, primary};
use crate::common::letter::Letter;
use engine::sim::{NodeId, Outcome};

/// A request of a client, directly or through another replica. "If the request has already been
/// processed, the replicas simply re-send the reply" (§4.1).
pub fn handle_request(node: &mut This<'_>, letter: Letter, cx: &mut Cx<'_>) {
    if node.stable.text.contains(&letter) {
        return answer_clients(node, cx);
    }
    if !node.stable.pending.contains(&letter) {
        node.stable.pending.push(letter);
    }
    number_requests(node, cx);
    mind_the_time(node, cx);
}

/// "The primary assigns a sequence number, n, to the request, multicasts a pre-prepare message with m
/// piggybacked to all the backups, and appends the message to its log." Numbers stay below the
/// high-water mark.
pub fn number_requests(node: &mut This<'_>, cx: &mut Cx<'_>) {
    if !node.stable.is_primary {
        return;
    }
    let view = node.stable.view;
    for letter in node.stable.pending.clone() {
        let request = Request::Append(letter);
        let slot = next_slot(node.stable);
        let in_view = node.stable.log.iter().filter(|((_, other), _)| *other == view);
        let is_numbered = in_view.into_iter().any(|(_, entry)| entry.request == Some(request));
        if is_numbered || slot > high_water_mark(node.stable, cx) {
            continue;
        }
        cx.rule("pre-prepare");
        let proposal = Proposal { view, slot, request };
        if lies::tells_two_stories(node.stable, cx) {
            lies::pre_prepare(proposal, cx);
            note(node.stable, proposal, cx.me());
            continue;
        }
        cx.say(|| format!("Request {letter} gets number {slot}."));
        cx.broadcast(Message::PrePrepare(proposal));
        note(node.stable, proposal, cx.me());
        prepare(node, proposal, cx);
    }
}

/// H, two intervals above the stable checkpoint. Once the interval is shortened, a checkpoint may
/// be past due that nobody will take, so H then counts from there.
fn high_water_mark(stable: &Stable, cx: &Cx<'_>) -> Slot {
    let every = cx.params().count(CHECKPOINT_EVERY).max(1);
    let has_taken_one = stable.checkpoints.iter().any(|(_, from, _)| *from == cx.me());
    let skipped = if has_taken_one { 0 } else { stable.executed - stable.executed % every };
    stable.checkpoint.max(skipped) + 2 * every
}

/// The first number that is free in this view.
fn next_slot(stable: &Stable) -> Slot {
    let used = stable.log.keys().filter(|(_, view)| *view == stable.view).map(|(slot, _)| *slot);
    used.max().unwrap_or(0).max(stable.checkpoint) + 1
}

/// Notes what the primary says of a slot. Votes for anything else no longer matter.
pub fn note(stable: &mut Stable, proposal: Proposal, primary: NodeId) {
    let Proposal { view, slot, request } = proposal;
    let entry = stable.log.get_or_insert_with((slot, view), Default::default);
    entry.request = Some(request);
    entry.prepares.retain(|(_, other)| *other == request);
    entry.commits.retain(|(_, other)| *other == request);
    vote(&mut entry.prepares, Some(request), primary, request);
}

/// Whether the node takes part in that view now.
fn is_in(stable: &Stable, view: View) -> bool {
    view == stable.view && !stable.is_changing
}

/// "A backup accepts a pre-prepare message provided … it is in view v; it has not accepted a
/// pre-prepare message for view v and sequence number n containing a different digest; the sequence
/// number is between a low water mark, h, and a high water mark, H." One for a later view is kept
/// until that begins. Only the primary looks at H.
pub fn handle_pre_prepare(node: &mut This<'_>, from: NodeId, proposal: Proposal, cx: &mut Cx<'_>) {
    let Proposal { view, slot, .. } = proposal;
    let known = node.stable.log.get(&(slot, view)).and_then(|entry| entry.request);
    if view < node.stable.view
        || slot <= node.stable.checkpoint
        || from != primary(view, cx.nodes())
        || known.is_some()
    {
        return;
    }
    note(node.stable, proposal, from);
    if is_in(node.stable, view) {
        prepare(node, proposal, cx);
        mind_the_time(node, cx);
    }
}

/// "If backup i accepts the pre-prepare message, it enters the prepare phase by multicasting a prepare
/// message to all other replicas and adds both messages to its log."
pub fn prepare(node: &mut This<'_>, proposal: Proposal, cx: &mut Cx<'_>) {
    let Proposal { view, slot, request } = proposal;
    let Some(entry) = node.stable.log.get_mut(&(slot, view)) else { return };
    entry.stage = Stage::PrePrepared;
    if primary(view, cx.nodes()) != cx.me() {
        cx.rule("prepare");
        vote(&mut entry.prepares, Some(request), cx.me(), request);
        cx.say(|| format!("The primary told me: {request} has number {slot}."));
        cx.broadcast(Message::Prepare(proposal));
    }
    go_on(node, slot, view, cx);
}

/// A prepare of a backup. One that comes when the request is prepared already changes nothing.
pub fn handle_prepare(node: &mut This<'_>, from: NodeId, proposal: Proposal, cx: &mut Cx<'_>) {
    let Proposal { view, slot, request } = proposal;
    if view < node.stable.view
        || slot <= node.stable.checkpoint
        || from == primary(view, cx.nodes())
    {
        return;
    }
    let entry = node.stable.log.get_or_insert_with((slot, view), Default::default);
    if entry.stage < Stage::Prepared {
        vote(&mut entry.prepares, entry.request, from, request);
        go_on(node, slot, view, cx);
    }
}

/// "Replicas accept commit messages and insert them in their log provided they are properly signed,
/// the view number in the message is equal to the replica's current view, and the sequence number is
/// between h and H." Those of a later view are kept.
pub fn handle_commit(node: &mut This<'_>, from: NodeId, proposal: Proposal, cx: &mut Cx<'_>) {
    let Proposal { view, slot, request } = proposal;
    if view < node.stable.view || slot <= node.stable.checkpoint {
        return;
    }
    let entry = node.stable.log.get_or_insert_with((slot, view), Default::default);
    if entry.stage < Stage::Committed {
        vote(&mut entry.commits, entry.request, from, request);
        go_on(node, slot, view, cx);
    }
}

/// Takes a slot as far as its votes reach.
fn go_on(node: &mut This<'_>, slot: Slot, view: View, cx: &mut Cx<'_>) {
    if !is_in(node.stable, view) {
        return;
    }
    let Some(entry) = node.stable.log.get_mut(&(slot, view)) else { return };
    let Some(request) = entry.request else { return };
    let enough = quorum(cx.params(), cx.nodes());
    if entry.stage == Stage::PrePrepared && entry.prepares.len() >= enough {
        entry.stage = Stage::Prepared;
        vote(&mut entry.commits, Some(request), cx.me(), request);
        commit(Proposal { view, slot, request }, cx);
    }
    let enough = if cx.on(COMMIT_PHASE) { enough } else { 0 };
    if entry.stage == Stage::Prepared && entry.commits.len() >= enough {
        entry.stage = Stage::Committed;
        execute(node, cx);
    }
}

/// "Replica i multicasts a commit message to the other replicas when prepared(m, v, n, i) becomes
/// true."
fn commit(proposal: Proposal, cx: &mut Cx<'_>) {
    cx.rule("commit");
    let Proposal { slot, request, .. } = proposal;
    cx.say(|| format!("A quorum was told the same: {request} has number {slot}."));
    cx.broadcast(Message::Commit(proposal));
}

/// "Each replica i executes the operation requested by m after committed-local(m, v, n, i) is true and
/// i's state reflects the sequential execution of all requests with lower sequence numbers."
fn execute(node: &mut This<'_>, cx: &mut Cx<'_>) {
    while let Some(request) = next_committed(node.stable) {
        cx.rule("execute");
        let stable = &mut *node.stable;
        stable.executed += 1;
        if let Request::Append(letter) = request {
            stable.pending.retain(|pending| *pending != letter);
            if !stable.text.contains(&letter) {
                stable.text.push(letter);
            }
        }
        node.volatile.attempts = 0;
        // If other requests restarted the timer, a primary could leave one out forever.
        node.volatile.is_waiting &=
            node.volatile.timed.is_some_and(|timed| stable.pending.contains(&timed));
        if node.stable.executed.is_multiple_of(cx.params().count(CHECKPOINT_EVERY).max(1)) {
            reach_checkpoint(node, cx);
        }
    }
    answer_clients(node, cx);
    mind_the_time(node, cx);
}

/// What the next slot holds, if that is committed.
fn next_committed(stable: &Stable) -> Option<Request> {
    let next = stable.executed + 1;
    let mut views = stable.log.range((next, 0)..=(next, View::MAX)).rev();
    views.find(|(_, entry)| entry.stage == Stage::Committed)?.1.request
}

/// "Replicas send the reply directly to the client."
pub fn answer_clients(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let text = &node.stable.text;
    node.volatile.clients.retain(|(letter, id)| {
        let place = text.iter().position(|written| written == letter);
        if let Some(place) = place {
            cx.reply(*id, Outcome::Done(i64::try_from(place).unwrap_or(0) + 1));
        }
        place.is_none()
    });
}

/// "When a replica i produces a checkpoint, it multicasts a message to the other replicas" (§4.3).
fn reach_checkpoint(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let (slot, text) = (node.stable.executed, node.stable.text.clone());
    cx.broadcast(Message::Checkpoint(slot, text.clone()));
    handle_checkpoint(node, cx.me(), slot, &text, cx);
}

/// "Each replica collects checkpoint messages in its log until it has 2f + 1 of them for sequence
/// number n with the same digest d signed by different replicas." Then the checkpoint is stable, and
/// the log up to it is discarded.
pub fn handle_checkpoint(
    node: &mut This<'_>,
    from: NodeId,
    slot: Slot,
    text: &[Letter],
    cx: &mut Cx<'_>,
) {
    let stable = &mut *node.stable;
    let place =
        stable.checkpoints.partition_point(|(other, node, _)| (*other, *node) < (slot, from));
    let next = stable.checkpoints.get(place);
    let is_known = next.is_some_and(|(other, node, _)| (*other, *node) == (slot, from));
    if slot <= stable.checkpoint || is_known {
        return;
    }
    stable.checkpoints.insert(place, (slot, from, text.to_vec()));
    let same =
        stable.checkpoints.iter().filter(|(other, _, state)| *other == slot && state == text);
    if same.count() < quorum(cx.params(), cx.nodes()) {
        return;
    }
    cx.rule("make a checkpoint stable");
    settle(stable, slot, text, cx);
    execute(node, cx);
    number_requests(node, cx);
}

/// A checkpoint is stable: nothing up to there can change any more. A replica that lags behind takes the
/// state over (§4.6).
pub fn settle(stable: &mut Stable, slot: Slot, text: &[Letter], cx: &mut Cx<'_>) {
    if slot <= stable.checkpoint {
        return;
    }
    (stable.checkpoint, stable.checkpoint_text) = (slot, text.to_vec());
    stable.log.retain(|(other, _), _| *other > slot);
    stable.checkpoints.retain(|(other, ..)| *other > slot);
    if stable.executed < slot {
        cx.say(|| format!("I missed something, and take over the state after slot {slot}."));
        (stable.executed, stable.text) = (slot, text.to_vec());
        stable.pending.retain(|letter| !text.contains(letter));
    }
}

/// After this many view changes even the least patience lasts for half a day.
const DOUBLINGS_MAX: u32 = 20;

/// Each view change without an execution doubles the wait (§4.5.2).
pub fn patience_us(node: &This<'_>, cx: &Cx<'_>) -> u64 {
    cx.us(PATIENCE) << node.volatile.attempts.min(DOUBLINGS_MAX)
}

/// "A backup starts a timer when it receives a request and the timer is not already running. It stops
/// the timer when it is no longer waiting to execute the request" (§4.4).
pub fn mind_the_time(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let stable = &*node.stable;
    if stable.is_changing || lies::is_deaf(stable, cx) {
        return;
    }
    let is_open = |(slot, view): &(Slot, View)| *view == stable.view && *slot > stable.executed;
    let waits = !stable.pending.is_empty() || stable.log.keys().any(is_open);
    if waits && !node.volatile.is_waiting {
        node.volatile.timed = stable.pending.first().copied();
        cx.set_timer(Patience, patience_us(node, cx));
    } else if !waits {
        node.volatile.timed = None;
        cx.cancel_timer(Patience);
    }
    node.volatile.is_waiting = waits;
}
