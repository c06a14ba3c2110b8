//! The change of view, a function a rule, with the words of the paper (§4.4) above it.

use super::lies;
use super::normal::{
    answer_clients, mind_the_time, note, number_requests, patience_us, prepare, settle,
};
use crate::byzantine_faults::pbft::log::{Certificate, Request, Slot, Stage};
use crate::byzantine_faults::pbft::params::{
    CHECK_CERTIFICATES, CHECK_NEW_VIEW, NULL_REQUESTS, quorum,
};
use crate::byzantine_faults::pbft::{
    Change, Cx, Message, Opening, Patience, Proposal, Stable, This, primary,
};
use crate::byzantine_faults::theory::tolerated;
use crate::common::letter::Letter;
use engine::sim::{NodeId, Params};

/// The time is up. While too few others want the view that this node waits for, it only says again
/// that it does: alone it would run away from the others. They may never have heard of its requests, so
/// it repeats those, as their clients would (§4.1).
pub fn lose_patience(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let own = node.stable.changes.iter().find(|(from, _)| *from == cx.me());
    let own = own.filter(|_| awaits_quorum(node.stable, cx));
    let Some((_, change)) = own else {
        let next = node.stable.view + 1;
        return leave_for(node, next, cx);
    };
    cx.broadcast(Message::ViewChange(change.clone()));
    for letter in &node.stable.pending {
        cx.broadcast(Message::Request(*letter));
    }
    cx.set_timer(Patience, patience_us(node, cx));
}

/// Whether too few have asked for the view that this node waits for. Those that want a later view have
/// left the old one too.
fn awaits_quorum(stable: &Stable, cx: &Cx<'_>) -> bool {
    let asking = stable.changes.iter().filter(|(_, change)| change.view >= stable.view);
    stable.is_changing && asking.count() < enough(cx)
}

fn enough(cx: &Cx<'_>) -> usize {
    quorum(cx.params(), cx.nodes())
}

/// "If the timer of backup i expires in view v, the backup starts a view change to move the system to
/// view v + 1. It stops accepting messages (other than checkpoint, view-change, and new-view messages)
/// and multicasts a view-change message to all replicas."
fn leave_for(node: &mut This<'_>, view: u32, cx: &mut Cx<'_>) {
    cx.rule("leave the view");
    let stable = &mut *node.stable;
    (stable.view, stable.is_changing, stable.is_primary) = (view, true, false);
    node.volatile.attempts += 1;
    // If these were lost, no primary could pass the high-water mark.
    let me = cx.me();
    for (slot, _, text) in stable.checkpoints.iter().filter(|(_, from, _)| *from == me) {
        cx.broadcast(Message::Checkpoint(*slot, text.clone()));
    }
    let (checkpoint, text) = (stable.checkpoint, stable.checkpoint_text.clone());
    let prepared = lies::claim(certificates(stable), cx);
    let change = Change { view, checkpoint, text, prepared };
    let next = primary(view, cx.nodes());
    cx.say(|| format!("I stop waiting. I want view {view}, with node {next} as primary."));
    cx.broadcast(Message::ViewChange(change.clone()));
    cx.set_timer(Patience, patience_us(node, cx));
    handle_change(node, cx.me(), &change, cx);
}

/// "P is a set containing a set P_m for each request m that prepared at i with a sequence number higher
/// than n": the last certificate of each slot.
fn certificates(stable: &Stable) -> Vec<Certificate> {
    let mut all: Vec<Certificate> = Vec::new();
    let prepared = stable.log.iter().filter(|(_, entry)| entry.stage >= Stage::Prepared);
    for ((slot, view), entry) in prepared {
        let Some(request) = entry.request else { continue };
        // Views of a slot stand in their order, and the last one counts.
        all.retain(|other| other.slot != *slot);
        all.push(Certificate { slot: *slot, view: *view, request, is_genuine: true });
    }
    all
}

/// A view change of another replica, or this node's own. The latest of each counts. One that comes
/// after its view has begun gets to hear how.
pub fn handle_change(node: &mut This<'_>, from: NodeId, change: &Change, cx: &mut Cx<'_>) {
    let stable = &mut *node.stable;
    if change.view < stable.view || (change.view == stable.view && !stable.is_changing) {
        if let Some(opening) = stable.opening.as_ref().filter(|_| stable.is_primary) {
            cx.send(from, Message::NewView(opening.clone()));
        }
        return;
    }

    let lacked_quorum = awaits_quorum(stable, cx);
    let place = stable.changes.partition_point(|(other, _)| *other < from);
    match stable.changes.get_mut(place).filter(|(other, _)| *other == from) {
        Some((_, known)) if known.view >= change.view => return,
        Some((_, known)) => *known = change.clone(),
        None => stable.changes.insert(place, (from, change.clone())),
    }

    // The new primary can't begin before a quorum has asked, so its time starts only now (§4.5.2).
    if lacked_quorum && !awaits_quorum(stable, cx) {
        cx.set_timer(Patience, patience_us(node, cx));
    }
    join(node, cx);
    open(node, cx);
}

/// A replica that still asks for an executed request may wait for a view that began without it. The
/// primary of that view may be gone, so anybody passes its New-View on.
pub fn help_to_catch_up(stable: &Stable, from: NodeId, letter: Letter, cx: &mut Cx<'_>) {
    if let Some(opening) = stable.opening.as_ref().filter(|_| stable.text.contains(&letter)) {
        cx.send(from, Message::NewView(opening.clone()));
    }
}

/// "If a replica receives a set of f + 1 valid view-change messages from other replicas for views
/// greater than its current view, it sends a view-change message for the smallest view in the set, even
/// if its timer has not expired" (§4.5.2).
fn join(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let views = node.stable.changes.iter().map(|(_, change)| change.view);
    let later: Vec<u32> = views.filter(|view| *view > node.stable.view).collect();
    if later.len() > usize::from(tolerated(cx.nodes())) {
        cx.rule("join others");
        leave_for(node, later.into_iter().min().unwrap_or(0), cx);
    }
}

/// "When the primary p of view v + 1 receives 2f valid view-change messages for view v + 1 from other
/// replicas, it multicasts a new-view message to all other replicas."
fn open(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let view = node.stable.view;
    let all = node.stable.changes.iter().filter(|(_, change)| change.view == view);
    let is_next = node.stable.is_changing && primary(view, cx.nodes()) == cx.me();
    if !is_next || all.clone().count() < enough(cx) {
        return;
    }
    cx.rule("begin a view");
    let changes: Vec<(NodeId, Change)> = all.cloned().collect();
    let proposals = lies::carry_over(carry_over(&changes, cx.params()), cx);
    let opening = Opening { view, changes, proposals };
    cx.say(|| format!("View {view} begins, and I am its primary."));
    cx.broadcast(Message::NewView(opening.clone()));
    lies::support(&opening, cx);
    begin(node, cx.me(), &opening, cx);
    number_requests(node, cx);
}

/// min-s: "the sequence number of the latest stable checkpoint in V".
pub fn min_s(changes: &[(NodeId, Change)]) -> Slot {
    changes.iter().map(|(_, change)| change.checkpoint).max().unwrap_or(0)
}

/// O: "The primary creates a new pre-prepare message for view v + 1 for each sequence number between
/// min-s and max-s. There are two cases: (1) there is at least one set in the P component of some
/// view-change message in V with sequence number n, or (2) there is no such set. In the first case, the
/// primary creates a new message with the request digest in the pre-prepare message for sequence number
/// n with the highest view number in V. In the second case, it creates a new pre-prepare message" with
/// the null request.
pub fn carry_over(changes: &[(NodeId, Change)], params: &Params) -> Vec<(Slot, Request)> {
    let from = min_s(changes);
    let counts = |certificate: &&Certificate| {
        certificate.slot > from && (certificate.is_genuine || !params.on(CHECK_CERTIFICATES))
    };
    let all = changes.iter().flat_map(|(_, change)| &change.prepared).filter(counts);
    let all: Vec<&Certificate> = all.collect();
    let to = all.iter().map(|certificate| certificate.slot).max().unwrap_or(from);
    let in_slot = |slot: Slot| {
        let there = all.iter().filter(|certificate| certificate.slot == slot);
        match there.max_by_key(|certificate| certificate.view) {
            Some(last) => Some((slot, last.request)),
            None => params.on(NULL_REQUESTS).then_some((slot, Request::Null)),
        }
    };
    (from + 1..=to).filter_map(in_slot).collect()
}

/// "A backup accepts a new-view message for view v + 1 if it is signed properly, if the view-change
/// messages it contains are valid for view v + 1, and if the set O is correct; it verifies the
/// correctness of O by performing a computation similar to the one used by the primary."
pub fn handle_new_view(node: &mut This<'_>, opening: &Opening, cx: &mut Cx<'_>) {
    let Opening { view, changes, proposals } = opening;
    let is_late =
        *view < node.stable.view || (*view == node.stable.view && !node.stable.is_changing);
    // The primary has signed it, no matter which replica passes it on.
    let from = primary(*view, cx.nodes());
    if is_late {
        return;
    }
    cx.rule("check the new view");
    let follows = changes.len() >= enough(cx) && carry_over(changes, cx.params()) == *proposals;
    if follows || !cx.on(CHECK_NEW_VIEW) {
        return begin(node, from, opening, cx);
    }
    cx.say(|| format!("Node {from} proposes what doesn't follow from the view changes it shows."));
    leave_for(node, view + 1, cx);
}

/// "Then it multicasts a prepare for each message in O, adds these prepares to its log, and enters view
/// v + 1." Clients that still wait ask again, of the new primary.
fn begin(node: &mut This<'_>, primary: NodeId, opening: &Opening, cx: &mut Cx<'_>) {
    let stable = &mut *node.stable;
    let view = opening.view;
    (stable.view, stable.is_changing, stable.is_primary) = (view, false, primary == cx.me());
    stable.changes.retain(|(_, change)| change.view > view);
    stable.opening = Some(opening.clone());
    if let Some((_, last)) = opening.changes.iter().max_by_key(|(_, change)| change.checkpoint) {
        settle(stable, last.checkpoint, &last.text, cx);
    }
    let low = stable.checkpoint;
    for (slot, request) in opening.proposals.iter().copied().filter(|(slot, _)| *slot > low) {
        note(stable, Proposal { view, slot, request }, primary);
    }
    // Some may have come before the view began.
    let in_view = stable.log.iter().filter(|((_, other), _)| *other == view);
    let told = in_view.filter_map(|((slot, _), entry)| Some((*slot, entry.request?)));
    let told: Vec<(Slot, Request)> = told.collect();
    for (slot, request) in told {
        prepare(node, Proposal { view, slot, request }, cx);
    }
    if primary != cx.me() {
        for letter in node.stable.pending.clone() {
            cx.send(primary, Message::Request(letter));
        }
    }
    answer_clients(node, cx);
    node.volatile.is_waiting = false;
    cx.cancel_timer(Patience);
    mind_the_time(node, cx);
}
