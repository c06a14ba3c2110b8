//! Node 0 says who keeps keys. It makes one view after the other, and the next only once all keys
//! are where the last one wants them. Only a failure interrupts a move: it leads to a repair.
//!
//! It is one node here; a real membership is replicated by consensus, or spread by gossip.

use crate::consistent_hashing::placement::circle::Spot;
use crate::consistent_hashing::placement::{Member, Placement, Rules, equal_members};
use crate::consistent_hashing::sharding::Cx;
use crate::consistent_hashing::sharding::message::{Command, Message};
use crate::consistent_hashing::sharding::params::{self, MEMBERS, RETRY};
use crate::consistent_hashing::sharding::state::{DiskId, Membership, Timer, View};
use engine::sim::{CommandId, NodeId, Outcome};
use std::rc::Rc;

/// The first view, or after a crash whatever was under way.
pub fn start(membership: &mut Membership, cx: &mut Cx<'_>) {
    if membership.view.is_none() {
        let count = u16::try_from(cx.params().count(MEMBERS)).unwrap_or(1);
        let count = count.min(cx.nodes().saturating_sub(1));
        let now =
            Placement::new(params::rules(cx.params()), equal_members((1..=count).map(NodeId)));
        membership.view = Some(Rc::new(at_rest(1, &now)));
        membership.first = membership.view.clone();
    }
    if !unconfirmed(membership, cx).is_empty() {
        cx.set_timer(Timer::Retry, cx.us(RETRY));
    }
}

pub fn on_message(membership: &mut Membership, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
    let Some(view) = membership.view.clone() else { return };
    match message {
        Message::Hello(disk) => welcome(membership, &view, from, *disk, cx),
        Message::Change(id, command) => on_command(membership, *id, *command, cx),
        // After the move, no key is on its way, and the old owner may be switched off.
        Message::Fetch { view: theirs, key }
            if theirs.version == view.version && membership.is_settled() =>
        {
            cx.send(from, Message::NotHere { version: view.version, key: *key })
        }
        Message::Moved(version) if *version == view.version => {
            cx.rule("wait for all keys to move");
            membership.moved.insert(from);
            if !membership.is_settled() {
                return;
            }
            if unconfirmed(membership, cx).is_empty() {
                cx.cancel_timer(Timer::Retry);
            }
            cx.say(|| format!("All keys are where view {version} wants them."));
            if view.is_repair() {
                announce(membership, at_rest(version + 1, &view.now), cx);
            } else if let Some((id, command)) = membership.early.take() {
                change(membership, &view, id, command, cx);
            }
        }
        _ => {}
    }
}

/// A view in which no key has to move.
fn at_rest(version: u32, now: &Placement) -> View {
    View { version, now: now.clone(), was: now.clone(), dead: Vec::new(), repairers: Vec::new() }
}

/// A node that names another disk than before has lost its keys, and gets them from the others.
fn welcome(membership: &mut Membership, view: &View, node: NodeId, disk: DiskId, cx: &mut Cx<'_>) {
    let known = membership.disks.get_or_insert_with(node, || (disk, true));
    let is_replaced = known.0 != disk;
    *known = (disk, known.1 && !is_replaced);
    let first = membership.first.clone().filter(|_| known.1);
    if is_replaced && view.takes_part(node) {
        let next = repair(membership, view, at_rest(view.version + 1, &view.now), cx);
        announce(membership, next, cx);
    }
    if let Some(view) = membership.view.clone() {
        cx.send(node, Message::Welcome { disk, view, first });
    }
}

/// Makes the next view a repair, by all nodes that may have keys.
fn repair(membership: &Membership, view: &View, mut next: View, cx: &mut Cx<'_>) -> View {
    cx.rule("repair after a failure");
    if !membership.is_settled() {
        next.dead.extend(&view.dead);
    }
    next.repairers = membership.holders(view).filter(|node| !next.dead.contains(node)).collect();
    next
}

fn announce(membership: &mut Membership, next: View, cx: &mut Cx<'_>) {
    cx.say(|| format!("From now on it is {}.", next.in_words()));
    let next = Rc::new(next);
    membership.view = Some(Rc::clone(&next));
    membership.moved.clear();
    cx.broadcast(Message::ViewIs(next));
    cx.set_timer(Timer::Retry, cx.us(RETRY));
}

/// The nodes that have yet to report. No move waits for a spare or dead one, but with an old view it
/// would forward requests to nodes that have left.
fn unconfirmed(membership: &Membership, cx: &Cx<'_>) -> Vec<NodeId> {
    let Some(view) = &membership.view else { return Vec::new() };
    // The first view comes with the welcome.
    let others = cx.peers().filter(|node| view.version > 1 && !view.takes_part(*node));
    membership.missing(view).chain(others.filter(|node| !membership.moved.contains(node))).collect()
}

/// Nodes that have not reported are told again.
pub fn on_timer(membership: &Membership, cx: &mut Cx<'_>) {
    let Some(view) = &membership.view else { return };
    for node in unconfirmed(membership, cx) {
        cx.send(node, Message::ViewIs(Rc::clone(view)));
    }
    if !unconfirmed(membership, cx).is_empty() {
        cx.set_timer(Timer::Retry, cx.us(RETRY));
    }
}

/// Joins, leaves, and nodes that are declared dead.
pub fn on_command(membership: &mut Membership, id: CommandId, command: Command, cx: &mut Cx<'_>) {
    let Some(view) = membership.view.clone() else { return };
    if !membership.asked.insert(id) {
        return;
    }

    // The first view moves no key, so a change only has to wait until the nodes have reported.
    let is_starting = view.version == 1 && !membership.is_settled();
    let can_wait =
        matches!(command, Command::Join { .. } | Command::Move { .. } | Command::Leave(_));
    if is_starting && can_wait && membership.early.is_none() {
        cx.say(|| "The nodes are still starting, so this change waits for them.".to_owned());
        membership.early = Some((id, command));
    } else {
        change(membership, &view, id, command, cx);
    }
}

fn change(
    membership: &mut Membership,
    view: &View,
    id: CommandId,
    command: Command,
    cx: &mut Cx<'_>,
) {
    match next_view(membership, view, command, cx) {
        Err(why) => cx.reply(id, Outcome::Refused(why)),
        Ok(next) => {
            cx.rule("change the members");
            cx.reply(id, Outcome::Done(next.version.into()));
            announce(membership, next, cx);
        }
    }
}

fn next_view(
    membership: &Membership,
    view: &View,
    command: Command,
    cx: &mut Cx<'_>,
) -> Result<View, &'static str> {
    let node = match command {
        Command::Join { node, .. }
        | Command::Move { node, .. }
        | Command::Leave(node)
        | Command::Remove(node) => node,
        Command::Client { .. } => {
            return Err("the membership keeps no keys: ask a storage node");
        }
    };
    let is_moving = !membership.is_settled();
    if is_moving && !matches!(command, Command::Remove(_)) {
        return Err("keys are still moving, and there is one change at a time");
    }
    let copies = view.now.rules().replicas as usize;
    if is_moving && !view.dead.is_empty() && view.dead.len() + 1 >= copies {
        return Err("the keys of the last dead node have not been copied again yet");
    }
    let mut members = view.now.members().to_vec();
    let (mut dead, mut chosen) = (Vec::new(), view.now.chosen().to_vec());
    chosen.retain(|spot| spot.node != node);
    match command {
        Command::Join { .. } if view.now.has(node) => return Err("that node is already a member"),
        Command::Join { .. } if node.0 == 0 || node.0 >= cx.nodes() => {
            return Err("there is no such storage node");
        }
        Command::Join { weight, .. } => members.push(Member { node, weight }),
        Command::Remove(_) if is_moving && view.takes_part(node) && !view.now.has(node) => {
            dead.push(node)
        }
        _ if !view.now.has(node) => return Err("that node is not a member"),
        Command::Move { .. } if view.now.circle().is_none() => {
            return Err("this placement has no ring");
        }
        Command::Move { degrees, .. } => {
            chosen.push(Spot { at: u64::MAX / 360 * u64::from(degrees), node })
        }
        _ if members.len() == 1 => return Err("the last member cannot leave"),
        Command::Remove(_) => dead.push(node),
        Command::Leave(_) | Command::Client { .. } => {}
    }
    members.retain(|member| {
        matches!(command, Command::Join { .. } | Command::Move { .. }) || member.node != node
    });
    // The number of copies stays the same: otherwise copies would have to move on their own.
    let rules = Rules {
        replicas: view.now.rules().replicas,
        keys: view.now.rules().keys,
        ..params::rules(cx.params())
    };
    let now = Placement::with_chosen(rules, members, chosen);
    let next = View { now, dead, ..at_rest(view.version + 1, &view.now) };
    Ok(if is_moving { repair(membership, view, next, cx) } else { next })
}
