//! A storage node: what it does with a view, with keys that move, and with clients.
//!
//! At any time one node gives out the versions of a key. Its next owner gets the key from the
//! previous one, which from then on acts in the new view and takes no write in the old one.

use crate::consistent_hashing::sharding::message::{Ask, Command, Message, Op, op_in_words};
use crate::consistent_hashing::sharding::params::{BATCH, DELETE_AFTER_ACK, FETCH_MISSING};
use crate::consistent_hashing::sharding::retry::{self, Awaited};
use crate::consistent_hashing::sharding::state::{
    Disk, Memory, Open, Record, Timer, Version, View,
};
use crate::consistent_hashing::sharding::{Cx, MEMBERSHIP};
use engine::sim::sorted::SortedSet;
use engine::sim::{CommandId, NodeId, Outcome};
use std::rc::Rc;

/// A node starts, on a blank disk or on what it had.
pub fn start(disk: &mut Disk, cx: &mut Cx<'_>) -> Memory {
    if disk.view.is_none() {
        say_hello(disk, cx);
    }

    let mut memory = Memory::default();
    retry::schedule(disk, &mut memory, cx);
    memory
}

fn say_hello(disk: &mut Disk, cx: &mut Cx<'_>) {
    let id = *disk.id.get_or_insert(cx.clock_us());
    cx.send(MEMBERSHIP, Message::Hello(id));
}

pub fn on_message(
    disk: &mut Disk,
    memory: &mut Memory,
    from: NodeId,
    message: &Message,
    cx: &mut Cx<'_>,
) {
    match message {
        Message::Welcome { disk: id, view, first } if disk.id == Some(*id) => {
            welcome(disk, first.as_ref().unwrap_or(view), first.is_some(), cx);
            adopt(disk, memory, view, cx);
        }
        Message::ViewIs(view) => {
            adopt(disk, memory, view, cx);
            report(disk, cx);
            if is_current(disk, view.version) && !view.takes_part(cx.me()) {
                cx.send(MEMBERSHIP, Message::Moved(view.version));
            }
        }
        Message::HandOff { view, records } if keeps_up(disk, memory, view, from, cx) => {
            take(disk, memory, from, records, cx)
        }
        Message::Taken { version, keys } if is_current(disk, *version) => {
            handle_taken(disk, from, keys, cx)
        }
        Message::Fetch { view, key } if keeps_up(disk, memory, view, from, cx) => {
            handle_fetch(disk, from, *key, cx)
        }
        Message::NotHere { version, key } if is_current(disk, *version) => {
            serve_waiting(disk, memory, *key, cx)
        }
        Message::Forward { view, op } => {
            adopt(disk, memory, view, cx);
            // No move has waited for such a sender, so it may be far behind.
            if let Some(mine) = disk.view.clone()
                && mine.version > view.version
                && !mine.takes_part(from)
            {
                cx.send(from, Message::ViewIs(mine));
            }
            route(disk, memory, *op, cx);
        }
        Message::Replicate { view, id, key, record } if keeps_up(disk, memory, view, from, cx) => {
            if let Some(record) = record {
                store(disk, *key, record);
            }
            let copy = record.as_ref().map(|record| record.version);
            cx.send(from, Message::Stored { version: view.version, id: *id, copy });
        }
        Message::Stored { version, id, copy } if is_current(disk, *version) => {
            handle_stored(memory, from, *id, *copy, cx)
        }
        _ => {}
    }
    retry::schedule(disk, memory, cx);
}

/// Sends again what has not been answered.
pub fn on_timer(disk: &mut Disk, memory: &mut Memory, cx: &mut Cx<'_>) {
    for awaited in retry::take_due(memory) {
        try_again(disk, memory, awaited, cx);
    }
    retry::schedule(disk, memory, cx);
}

fn try_again(disk: &mut Disk, memory: &Memory, awaited: Awaited, cx: &mut Cx<'_>) {
    cx.rule("try again");
    match (awaited, disk.view.clone()) {
        (Awaited::Welcome, _) | (_, None) => say_hello(disk, cx),
        (Awaited::Taken { by, .. }, _) => hand_off(disk, by, cx),
        (Awaited::Key(key), Some(view)) => {
            fetch(&view, key, cx);
            if view.left().is_some() {
                cx.send(MEMBERSHIP, Message::Fetch { view, key });
            }
        }
        (Awaited::Copies(id), Some(view)) => {
            let Some(open) = memory.open.get(&id) else { return };
            replicate(&view, open, cx);
        }
    }
}

/// A client may ask any node.
pub fn on_command(
    disk: &mut Disk,
    memory: &mut Memory,
    id: CommandId,
    command: Command,
    cx: &mut Cx<'_>,
) {
    match command {
        Command::Client { key, ask } => route(disk, memory, Op { id, key, ask }, cx),
        change => {
            cx.say(|| "Only the membership changes members, so it passes this on.".to_owned());
            cx.send(MEMBERSHIP, Message::Change(id, change));
        }
    }
    retry::schedule(disk, memory, cx);
}

/// The first view on this disk. A new node begins with the keys that it gives the node.
fn welcome(disk: &mut Disk, view: &Rc<View>, is_new: bool, cx: &mut Cx<'_>) {
    if disk.view.is_some() {
        return;
    }
    cx.cancel_timer(Timer::Retry);
    disk.view = Some(Rc::clone(view));
    if is_new {
        let keys = (0..view.now.rules().keys).filter_map(|key| u16::try_from(key).ok());
        for key in keys.filter(|key| view.now.preference(*key).contains(&cx.me())) {
            let version = Version { view: 0, count: 1 };
            disk.records.insert(key, Record { version, value: key, writes: Vec::new() });
        }
    }
    report(disk, cx);
}

fn is_current(disk: &Disk, version: u32) -> bool {
    disk.view.as_ref().is_some_and(|view| view.version == version)
}

/// Adopts a newer view, and tells a sender that is behind. Returns whether both are now in the same
/// view.
fn keeps_up(
    disk: &mut Disk,
    memory: &mut Memory,
    view: &Rc<View>,
    from: NodeId,
    cx: &mut Cx<'_>,
) -> bool {
    adopt(disk, memory, view, cx);
    let Some(mine) = disk.view.clone() else { return false };
    if mine.version > view.version {
        cx.say(|| format!("Node {from} acts in view {}, which is over.", view.version));
        cx.send(from, Message::ViewIs(mine));
        return false;
    }
    true
}

/// A newer view: the node hands off what now belongs to others, and waits for what belongs here.
fn adopt(disk: &mut Disk, memory: &mut Memory, view: &Rc<View>, cx: &mut Cx<'_>) {
    if disk.view.as_ref().is_none_or(|mine| mine.version >= view.version) {
        return;
    }
    cx.rule("adopt a newer view");
    let me = cx.me();
    disk.view = Some(Rc::clone(view));
    disk.outgoing.clear();
    memory.due_us.clear();
    let keys: Vec<u16> = disk.records.keys().copied().collect();
    for key in keys {
        if !view.takes_part(me) || !(view.is_repair() || view.was.preference(key).contains(&me)) {
            // Left over from before it was declared dead: others have written since.
            disk.records.remove(&key);
            continue;
        }
        let owners = view.now.preference(key);
        let gets_it = |to: &NodeId| {
            if view.is_repair() { *to != me } else { view.source(key, *to) == Some(me) }
        };
        let targets: Vec<NodeId> = owners.iter().copied().filter(gets_it).collect();
        if targets.is_empty() && !owners.contains(&me) {
            disk.records.remove(&key);
        }
        disk.outgoing.extend(targets.into_iter().map(|to| (to, key)));
    }
    cx.say(|| match disk.outgoing.len() {
        0 => format!("It is in view {}, and none of its keys has to move.", view.version),
        count => format!("It is in view {}, and {count} of its keys have to move.", view.version),
    });
    hand_off_to_all(disk, cx);
    report(disk, cx);
    serve_all(disk, memory, cx);
}

/// Tells the membership once nothing is left to hand off.
fn report(disk: &Disk, cx: &mut Cx<'_>) {
    if let Some(view) =
        disk.view.as_ref().filter(|view| view.takes_part(cx.me()) && disk.outgoing.is_empty())
    {
        cx.send(MEMBERSHIP, Message::Moved(view.version));
    }
}

/// Sends each new owner its next keys.
fn hand_off_to_all(disk: &mut Disk, cx: &mut Cx<'_>) {
    let owners: SortedSet<NodeId> = disk.outgoing.iter().map(|(to, _)| *to).collect();
    for to in owners {
        hand_off(disk, to, cx);
    }
}

/// Sends the next keys to their new owner. By the rule they stay here until it has acknowledged
/// them.
fn hand_off(disk: &mut Disk, to: NodeId, cx: &mut Cx<'_>) {
    let Some(view) = disk.view.clone() else { return };
    cx.rule("hand off keys");
    let batch = cx.params().count(BATCH) as usize;
    let keys: Vec<u16> =
        disk.outgoing.range((to, 0)..=(to, u16::MAX)).map(|(_, key)| *key).take(batch).collect();
    let records: Vec<(u16, Record)> = keys
        .iter()
        .filter_map(|key| disk.records.get(key).map(|record| (*key, record.clone())))
        .collect();
    cx.send(to, Message::HandOff { view: Rc::clone(&view), records });
    if cx.on(DELETE_AFTER_ACK) {
        return;
    }
    let me = cx.me();
    let mut any = false;
    for key in keys.into_iter().filter(|key| !view.now.preference(*key).contains(&me)) {
        any |= disk.outgoing.remove(&(to, key));
        disk.records.remove(&key);
    }
    if any {
        cx.say(|| "It has deleted what it has just sent.".to_owned());
        // Nobody waits for an acknowledgement, so the rest follows immediately.
        if disk.outgoing.range((to, 0)..=(to, u16::MAX)).next().is_some() {
            hand_off(disk, to, cx);
        }
    }
}

/// Keys from the old owner are acknowledged once they are on disk.
fn take(
    disk: &mut Disk,
    memory: &mut Memory,
    from: NodeId,
    records: &[(u16, Record)],
    cx: &mut Cx<'_>,
) {
    let Some(version) = disk.view.as_ref().map(|view| view.version) else { return };
    cx.rule("take over keys");
    for (key, record) in records {
        store(disk, *key, record);
    }
    cx.send(from, Message::Taken { version, keys: records.iter().map(|(key, _)| *key).collect() });
    for (key, _) in records {
        serve_waiting(disk, memory, *key, cx);
    }
}

/// Acknowledged keys are deleted, unless this node keeps a copy.
fn handle_taken(disk: &mut Disk, from: NodeId, keys: &[u16], cx: &mut Cx<'_>) {
    let Some(view) = disk.view.clone() else { return };
    cx.rule("delete what was handed off");
    let mut any = false;
    for key in keys {
        any |= disk.outgoing.remove(&(from, *key));
        let is_wanted = view.now.preference(*key).contains(&cx.me())
            || disk.outgoing.iter().any(|(_, other)| other == key);
        if !is_wanted {
            disk.records.remove(key);
        }
    }
    if any && disk.outgoing.range((from, 0)..=(from, u16::MAX)).next().is_some() {
        hand_off(disk, from, cx);
    }
    if any && disk.outgoing.is_empty() {
        cx.say(|| "All keys that it had to hand off have been acknowledged.".to_owned());
        report(disk, cx);
    }
}

/// A client is waiting at the new owner, so this key goes first.
fn handle_fetch(disk: &Disk, from: NodeId, key: u16, cx: &mut Cx<'_>) {
    let Some(view) = disk.view.clone() else { return };
    match disk.records.get(&key) {
        Some(record) => {
            cx.send(from, Message::HandOff { view, records: vec![(key, record.clone())] })
        }
        None => cx.send(from, Message::NotHere { version: view.version, key }),
    }
}

/// The later record stays.
fn store(disk: &mut Disk, key: u16, record: &Record) {
    if disk.records.get(&key).is_none_or(|mine| record.version > mine.version) {
        disk.records.insert(key, record.clone());
    }
}

/// Passes an operation to the key's owner, which may be this node.
fn route(disk: &mut Disk, memory: &mut Memory, op: Op, cx: &mut Cx<'_>) {
    let Some(view) = disk.view.clone() else {
        return cx.reply(op.id, Outcome::Refused("this node does not know the members yet"));
    };
    cx.rule("find the owner");
    cx.rule("route a request");
    match view.now.owner(op.key) {
        Some(owner) if owner == cx.me() => serve(disk, memory, &view, op, true, cx),
        Some(owner) => {
            cx.say(|| format!("Key {} belongs to node {owner}.", op.key));
            cx.send(owner, Message::Forward { view, op });
        }
        None => cx.reply(op.id, Outcome::Refused("there are no members")),
    }
}

/// Answers, or first fetches the key from the old owner.
fn serve(
    disk: &mut Disk,
    memory: &mut Memory,
    view: &Rc<View>,
    op: Op,
    may_fetch: bool,
    cx: &mut Cx<'_>,
) {
    if memory.open.contains_key(&op.id) {
        return cx.say(|| "It is already working on this.".to_owned());
    }
    if view.is_repair() {
        cx.say(|| "Another node may have a later value, so this waits for the repair.".to_owned());
        return memory.waiting.get_or_insert_with(op.key, Vec::new).push(op);
    }
    let is_here = disk.records.contains_key(&op.key);
    if !is_here && may_fetch && cx.on(FETCH_MISSING) && view.source(op.key, cx.me()).is_some() {
        cx.rule("fetch a key that has not come yet");
        cx.say(|| format!("Key {} has not arrived yet, so it asks the old owner.", op.key));
        fetch(view, op.key, cx);
        return memory.waiting.get_or_insert_with(op.key, Vec::new).push(op);
    }
    if let Ask::Write(value) = op.ask {
        write(disk, view, op, value, cx);
    }
    confirm(disk, memory, view, op, cx);
}

/// The answer to a read of a key that is not there.
pub const NO_SUCH_KEY: &str = "there is no such key";

fn fetch(view: &Rc<View>, key: u16, cx: &mut Cx<'_>) {
    if let Some(source) = view.source(key, cx.me()).filter(|_| !view.is_repair()) {
        cx.send(source, Message::Fetch { view: Rc::clone(view), key });
    }
}

/// A key has arrived, or there is none: operations that waited for it are served.
fn serve_waiting(disk: &mut Disk, memory: &mut Memory, key: u16, cx: &mut Cx<'_>) {
    let (Some(view), Some(ops)) = (disk.view.clone(), memory.waiting.remove(&key)) else { return };
    for op in ops {
        serve(disk, memory, &view, op, false, cx);
    }
}

/// After a change of view all pending operations start over: their keys may have other owners.
fn serve_all(disk: &mut Disk, memory: &mut Memory, cx: &mut Cx<'_>) {
    let waiting = std::mem::take(&mut memory.waiting).into_iter().flat_map(|(_, ops)| ops);
    let open = std::mem::take(&mut memory.open).into_iter().map(|(_, open)| open.op);
    for op in waiting.chain(open).collect::<Vec<_>>() {
        cx.say(|| format!("It starts over: {}.", op_in_words(&op)));
        route(disk, memory, op, cx);
    }
}

/// The owner gives the write a version, unless the key has had this write before.
fn write(disk: &mut Disk, view: &View, op: Op, value: u16, cx: &mut Cx<'_>) {
    cx.rule("write all copies");
    let last = disk.records.get(&op.key);
    let mut writes = last.map_or_else(Vec::new, |record| record.writes.clone());
    if writes.contains(&op.id) {
        return cx.say(|| "This write has already been carried out.".to_owned());
    }
    writes.push(op.id);
    let last = last.map(|record| record.version).filter(|version| version.view == view.version);
    let version = Version { view: view.version, count: last.map_or(1, |last| last.count + 1) };
    store(disk, op.key, &Record { version, value, writes });
}

/// The client is answered once all of the key's nodes have what the owner has. A read waits too: an
/// owner that has missed a view learns of it from the others, and gives no stale answer.
fn confirm(disk: &Disk, memory: &mut Memory, view: &Rc<View>, op: Op, cx: &mut Cx<'_>) {
    cx.rule("confirm with all copies");
    let me = cx.me();
    let missing = view.now.preference(op.key).into_iter().filter(|node| *node != me).collect();
    let open = Open { op, record: disk.records.get(&op.key).cloned(), missing };
    if open.missing.is_empty() {
        return answer(&open, cx);
    }
    replicate(view, &open, cx);
    memory.open.insert(op.id, open);
}

fn replicate(view: &Rc<View>, open: &Open, cx: &mut Cx<'_>) {
    let Op { id, key, .. } = open.op;
    for to in &open.missing {
        let (view, record) = (Rc::clone(view), open.record.clone());
        cx.send(*to, Message::Replicate { view, id, key, record });
    }
}

fn handle_stored(
    memory: &mut Memory,
    from: NodeId,
    id: CommandId,
    copy: Option<Version>,
    cx: &mut Cx<'_>,
) {
    let Some(open) = memory.open.get_mut(&id) else { return };
    if copy == open.record.as_ref().map(|record| record.version) {
        open.missing.remove(&from);
    }
    if open.missing.is_empty() {
        answer(open, cx);
        memory.open.remove(&id);
    }
}

fn answer(open: &Open, cx: &mut Cx<'_>) {
    cx.rule("answer the client");
    let outcome = match (open.op.ask, &open.record) {
        (Ask::Write(value), _) => Outcome::Done(value.into()),
        (Ask::Read, Some(record)) => Outcome::Done(record.value.into()),
        (Ask::Read, None) => Outcome::Refused(NO_SUCH_KEY),
    };
    cx.reply(open.op.id, outcome);
}
