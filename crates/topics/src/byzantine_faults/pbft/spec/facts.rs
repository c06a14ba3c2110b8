//! The facts of PBFT, for captions and goals.

use crate::byzantine_faults::pbft::log::{Request, Slot, Stage, View};
use crate::byzantine_faults::pbft::params::is_liar;
use crate::byzantine_faults::pbft::rules::view_change::min_s;
use crate::byzantine_faults::pbft::{Message, Opening, Pbft, Proposal, primary, text};
use engine::sim::{Acted, Bindings, Fact, NodeId, Observation};

pub type Seen<'a> = Observation<'a, Pbft>;

pub const FACTS: &[Fact<Pbft>] = &[
    Fact::milestone(
        "two-stories",
        "Node {node} gives slot {slot} to {request}, and also to {other_request}.",
        |seen| {
            let told = |(_, message): (_, &Message)| match message {
                Message::PrePrepare(proposal) => Some(*proposal),
                _ => None,
            };
            let node = seen.actor()?;
            let first = seen.sent().find_map(told)?;
            let is_other =
                |other: &Proposal| other.slot == first.slot && other.request != first.request;
            let other = seen.sent().filter_map(told).find(is_other)?;
            Some(about(node, first).with("other_request", other.request))
        },
    ),
    Fact::detail("request-numbered", "Node {node} gives {request} number {slot}.", |seen| {
        seen.sent().find_map(|(id, message)| match message {
            Message::PrePrepare(proposal) => Some(about(id.from, *proposal)),
            _ => None,
        })
    }),
    Fact::detail("prepared", "Node {node} knows that a quorum was told {request}.", |seen| {
        reached(seen, Stage::Prepared)
    }),
    Fact::milestone(
        "request-committed",
        "Slot {slot} holds {request}: a correct replica has committed it.",
        |seen| {
            let (slot, request) = seen.ghost().committed.last()?;
            Some(Bindings::default().with("slot", slot).with("request", request))
        },
    ),
    Fact::milestone("all-executed", "All correct replicas have written {text}.", |seen| {
        let mut correct = seen.ids().filter(|node| !is_liar(seen.params(), *node));
        let written = &seen.disk(correct.next()?)?.text;
        let do_agree =
            correct.all(|node| seen.disk(node).is_some_and(|disk| disk.text == *written));
        (do_agree && !written.is_empty()).then(|| Bindings::default().with("text", text(written)))
    }),
    Fact::milestone("view-left", "Node {node} wants another primary, and view {view}.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let has_left = after.stable.is_changing && after.stable.view > before.stable.view;
        has_left.then(|| Bindings::node(node).with("view", after.stable.view))
    }),
    Fact::milestone("view-began", "Node {node} is the primary of view {view}.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let has_begun = after.stable.is_primary && !before.stable.is_primary;
        has_begun.then(|| Bindings::node(node).with("view", after.stable.view))
    }),
    Fact::milestone(
        "carried-over",
        "{request} may be executed already, so view {view} keeps it in slot {slot}.",
        |seen| {
            let (node, opening) = opened(seen)?;
            let is_real = |(_, request): &&(Slot, Request)| *request != Request::Null;
            let (slot, request) = opening.proposals.iter().find(is_real)?;
            let proposal = Proposal { view: opening.view, slot: *slot, request: *request };
            Some(about(node, proposal).with("view", opening.view))
        },
    ),
    Fact::milestone(
        "gap-filled",
        "Nobody in this view change has prepared slot {slot}, so it gets a null request.",
        |seen| {
            let (node, opening) = opened(seen)?;
            let null = opening.proposals.iter().find(|(_, request)| *request == Request::Null)?;
            Some(Bindings::node(node).with("slot", null.0))
        },
    ),
    Fact::milestone(
        "gap-left",
        "View {view} has nothing for slot {slot}, and goes on after it.",
        |seen| {
            let (node, opening) = opened(seen)?;
            let from = min_s(&opening.changes);
            let (gap, _) =
                (from + 1..).zip(&opening.proposals).find(|(slot, (other, _))| slot != other)?;
            Some(Bindings::node(node).with("view", opening.view).with("slot", gap))
        },
    ),
    Fact::milestone(
        "new-view-refused",
        "Node {node} refuses the new view: its primary lies about what to keep.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let (_, Message::NewView(opening)) = seen.delivered()? else { return None };
            let has_refused =
                before.stable.view <= opening.view && after.stable.view > opening.view;
            has_refused.then(|| Bindings::node(node))
        },
    ),
    Fact::detail("checkpoint-stable", "Node {node} forgets how it reached slot {slot}.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let slot = after.stable.checkpoint;
        (slot > before.stable.checkpoint).then(|| Bindings::node(node).with("slot", slot))
    }),
    Fact::milestone(
        "disagreement",
        "Two correct replicas have committed different requests in one slot.",
        |seen| seen.ghost().committed.agree().is_err().then(Bindings::default),
    ),
];

fn about(node: NodeId, proposal: Proposal) -> Bindings {
    Bindings::node(node).with("slot", proposal.slot).with("request", proposal.request)
}

/// In this step a slot came so far at the acting node, or farther.
fn reached(seen: &Seen<'_>, stage: Stage) -> Option<Bindings> {
    let Acted { node, before, after } = seen.acted()?;
    let was =
        |key: &(Slot, View)| before.stable.log.get(key).map_or(Stage::Rumored, |entry| entry.stage);
    let mut log = after.stable.log.iter();
    let ((slot, view), entry) =
        log.find(|(key, entry)| entry.stage >= stage && was(key) < stage)?;
    Some(about(node, Proposal { slot: *slot, view: *view, request: entry.request? }))
}

/// In this step that node began a view.
fn opened<'a>(seen: &Seen<'a>) -> Option<(NodeId, &'a Opening)> {
    seen.sent().find_map(|(id, message)| match message {
        Message::NewView(opening) if id.from == primary(opening.view, seen.nodes()) => {
            Some((id.from, opening))
        }
        _ => None,
    })
}
