//! What the liar does. It may say anything, but it cannot sign for others: whatever it claims that they
//! have said does not fit.
//!
//! As primary it tells each backup one of two stories and stands by it. Nothing that it could say
//! beyond that would count: a backup takes one request for a slot, and votes for that only.

use crate::byzantine_faults::pbft::log::{Certificate, Request, Slot};
use crate::byzantine_faults::pbft::params::{LIES, is_liar};
use crate::byzantine_faults::pbft::{Cx, Message, Opening, Proposal, Stable};
use crate::common::letter::Letter;

const BY_NUMBER: usize = 1;
pub const NOTHING: usize = 2;

/// Whether this node lies, rather than say nothing.
fn talks(cx: &Cx<'_>) -> bool {
    is_liar(cx.params(), cx.me()) && !says_nothing(cx)
}

/// Whether this node is the liar, and does nothing at all.
pub fn says_nothing(cx: &Cx<'_>) -> bool {
    is_liar(cx.params(), cx.me()) && cx.params().choice(LIES) == NOTHING
}

/// Whether it is the liar, and the primary of the view.
pub fn tells_two_stories(stable: &Stable, cx: &Cx<'_>) -> bool {
    talks(cx) && stable.is_primary
}

/// Whether it cares for nothing that others say.
pub fn is_deaf(stable: &Stable, cx: &Cx<'_>) -> bool {
    tells_two_stories(stable, cx) || says_nothing(cx)
}

/// Another request. A client that is in league with the liar has signed both.
fn another(request: Request) -> Request {
    match request {
        Request::Null => Request::Null,
        Request::Append(letter) => Request::Append(Letter::nth(u32::from(letter.place()) + 1)),
    }
}

/// The same proposal or vote, for another request.
pub fn tampered(message: &Message) -> Option<Message> {
    let other = |proposal: &Proposal| Proposal { request: another(proposal.request), ..*proposal };
    let lie = match message {
        Message::PrePrepare(proposal) => Message::PrePrepare(other(proposal)),
        Message::Prepare(proposal) => Message::Prepare(other(proposal)),
        Message::Commit(proposal) => Message::Commit(other(proposal)),
        _ => return None,
    };
    (lie != *message).then_some(lie)
}

/// Gives one number to two requests, and tells each backup of one of them.
pub fn pre_prepare(proposal: Proposal, cx: &mut Cx<'_>) {
    let other = Proposal { request: another(proposal.request), ..proposal };
    for backup in cx.peers() {
        let tells_other = match cx.params().choice(LIES) {
            BY_NUMBER => backup.0 % 2 == 1,
            _ => cx.choose(2) == 1,
        };
        let story = if tells_other { other } else { proposal };
        cx.send(backup, Message::PrePrepare(story));
        cx.send(backup, Message::Commit(story));
    }
}

/// What it claims to have prepared: something else in each slot, without proof.
pub fn claim(prepared: Vec<Certificate>, cx: &Cx<'_>) -> Vec<Certificate> {
    let lie = |certificate: Certificate| Certificate {
        request: another(certificate.request),
        is_genuine: false,
        ..certificate
    };
    if talks(cx) { prepared.into_iter().map(lie).collect() } else { prepared }
}

/// What it proposes as the primary of a new view: something else in each slot.
pub fn carry_over(proposals: Vec<(Slot, Request)>, cx: &Cx<'_>) -> Vec<(Slot, Request)> {
    let lie = |(slot, request)| (slot, another(request));
    if talks(cx) { proposals.into_iter().map(lie).collect() } else { proposals }
}

/// Stands by that.
pub fn support(opening: &Opening, cx: &mut Cx<'_>) {
    if talks(cx) {
        for (slot, request) in &opening.proposals {
            let proposal = Proposal { view: opening.view, slot: *slot, request: *request };
            cx.broadcast(Message::Commit(proposal));
        }
    }
}
