//! The seat as a state machine: claims go into Raft's log, and are decided as they come out.

use crate::leader_election::raft::state::Volatile;
use crate::leader_election::raft::{Command, Raft};
use crate::raft_seat::claim::{Answer, Buyer};
use crate::raft_seat::message::Message;
use crate::raft_seat::params::DECIDE_IN_ORDER;
use crate::raft_seat::{Cx, Disk, This};
use engine::sim::{CommandId, Context, Node, Outcome, Params, Protocol};

/// Runs a handler of Raft's. Returns its answers to clients, each the index of an applied entry.
fn with_raft(
    cx: &mut Cx<'_>,
    handler: &mut dyn FnMut(&mut Context<'_, Raft>),
) -> Vec<(CommandId, Outcome)> {
    cx.within(cx.nodes(), &Params::defaults(Raft::PARAMS), Message::Raft, handler)
}

pub fn start(disk: &mut Disk, cx: &mut Cx<'_>) -> Volatile {
    let mut raft = Volatile::default();
    with_raft(cx, &mut |cx| raft = Raft::on_restart(&mut disk.raft, cx));
    raft
}

pub fn take_claim(node: &mut This<'_>, id: CommandId, buyer: Buyer, cx: &mut Cx<'_>) {
    cx.rule("take a claim");
    if !node.volatile.is_leader() {
        node.volatile.answer(id, buyer, Answer::NotLeader, cx);
    } else if !cx.on(DECIDE_IN_ORDER) && is_taken(node.volatile.owner, buyer) {
        node.volatile.answer(id, buyer, Answer::Refused, cx);
    } else {
        let command = Command::Write(buyer as u32);
        step(node, cx, &|raft, cx| Raft::on_command(raft, id, &command, cx));
    }
}

/// A step of Raft, and the claims that it has committed.
pub fn step(
    node: &mut This<'_>,
    cx: &mut Cx<'_>,
    handler: &dyn Fn(&mut Node<'_, Raft>, &mut Context<'_, Raft>),
) {
    let Some(volatile) = &mut node.volatile.raft else { return };
    let first = volatile.last_applied + 1;
    let mut raft = Node { stable: &mut node.stable.raft, volatile };
    let replies = with_raft(cx, &mut |cx| handler(&mut raft, cx));
    let last = raft.volatile.last_applied;

    for index in first..=last {
        let entry = node.stable.raft.log.entry(index);
        let Some(buyer) = entry.and_then(|entry| Buyer::of_op(entry.op)) else { continue };
        let answer = apply_claim(&mut node.volatile.owner, buyer, cx);

        // Only the leader that took the claim has a buyer who waits.
        let applied = Outcome::Done(index.into());
        if let Some((id, _)) = replies.iter().find(|(_, outcome)| *outcome == applied) {
            node.volatile.answer(*id, buyer, answer, cx);
        }
    }
}

/// The check and the write are one step, and every member takes these steps in the same order.
fn apply_claim(owner: &mut Option<Buyer>, buyer: Buyer, cx: &mut Cx<'_>) -> Answer {
    cx.rule("apply a claim");
    if cx.on(DECIDE_IN_ORDER) && is_taken(*owner, buyer) {
        cx.say(|| format!("the seat is taken, so {}'s claim changes nothing", buyer.name()));
        return Answer::Refused;
    }
    *owner = Some(buyer);
    Answer::Granted
}

/// An owner who asks again is granted the seat again, so a retry does no harm.
pub fn is_taken(owner: Option<Buyer>, buyer: Buyer) -> bool {
    owner.is_some_and(|owner| owner != buyer)
}
