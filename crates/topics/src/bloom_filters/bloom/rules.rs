//! The rules of the filters.

use super::params::{self, ASKED, DELETE_MEMBERS, EXPIRE};
use super::{ABSENT, Answer, Client, Cx, Message, Store, names};
use crate::bloom_filters::filter::Kind;
use crate::bloom_filters::keys::Keys;
use engine::sim::{NodeId, Outcome};

/// How many batches the keys arrive in.
const BATCHES: u64 = 20;
/// How many keys that are there are asked for at a time.
const MEMBERS_ASKED: u64 = 256;

/// Sends the next keys, or again the last ones to the stores that have not confirmed them, and
/// questions to all.
pub fn send_batch(client: &mut Client, cx: &mut Cx<'_>) {
    cx.rule("send the next keys");
    let total = params::inserted(cx.params(), cx.nodes());
    let size = total.div_ceil(BATCHES);
    let stores = usize::from(cx.nodes().saturating_sub(1));
    client.held.resize(stores, Keys::default());
    if total > 0 && client.waiting.is_empty() && (client.next < total || cx.on(EXPIRE)) {
        let count = if client.next < total { size.min(total - client.next) } else { size };
        client.batch = (client.next, count);
        client.next += count;
        client.waiting = cx.peers().collect();
        let oldest = client.next.saturating_sub(total);
        if oldest > client.first {
            cx.say(|| format!("It deletes the old keys {} to {}.", client.first, oldest - 1));
            cx.broadcast(Message::Delete((client.first, oldest - client.first), None));
            client.held.iter_mut().for_each(|held| held.remove(client.first, oldest));
            client.first = oldest;
        }
    }
    for store in &client.waiting {
        cx.send(*store, Message::Insert(client.batch, None));
    }
    let asked = u64::from(cx.params().count(ASKED)).max(1);
    cx.broadcast(Message::Ask((ABSENT + client.asked, asked), None));
    client.asked += asked;
    for (store, held) in cx.peers().collect::<Vec<_>>().into_iter().zip(&client.held) {
        // Wraps around, so that each key is asked for again and again.
        let start = client.round * MEMBERS_ASKED % held.len().max(1);
        if let Some((from, to)) = held.run_from(start, MEMBERS_ASKED) {
            cx.send(store, Message::Ask((from, to - from), None));
        }
    }
    client.round += 1;
}

pub fn handle_reply(client: &mut Client, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
    match message {
        Message::Inserted((first, count), done, id) => {
            let is_current = *first >= client.first;
            let held =
                usize::from(from.0).checked_sub(1).and_then(|store| client.held.get_mut(store));
            if let Some(held) = held.filter(|_| is_current) {
                held.insert(*first, first + done);
            }
            if (*first, *count) == client.batch {
                client.waiting.retain(|store| *store != from);
            }
            if let Some(id) = id {
                cx.reply(
                    *id,
                    if done == count {
                        Outcome::Done(1)
                    } else {
                        Outcome::Refused("the filter is full")
                    },
                );
            }
        }
        Message::Answer(answer, Some(id)) => {
            cx.reply(*id, Outcome::Done(i64::from(answer.yes > 0)))
        }
        Message::Deleted(_, Some(id)) => cx.reply(*id, Outcome::Done(1)),
        _ => {}
    }
}

pub fn handle_request(
    keys: &mut Keys,
    store: &mut Store,
    from: NodeId,
    message: Message,
    cx: &mut Cx<'_>,
) {
    match message {
        Message::Insert(range @ (first, count), id) => {
            let done = insert(keys, store, range, cx);
            if done < count {
                cx.say(|| format!("A key found no slot, after {done} of {count} went in."));
            }
            store.show(first + done.saturating_sub(1), id);
            cx.send(from, Message::Inserted(range, done, id));
        }
        Message::Ask(range @ (first, count), id) => {
            cx.rule("look a key up");
            let (yes, first_yes, first_no) = store.count(first, count);
            if names::is_absent(first) {
                store.wrong = first_yes.or(store.wrong);
            }
            if count == 1 {
                store.show(first, id);
                let is_cuckoo = store.filter.shape().kind == Kind::Cuckoo;
                let words = match (yes == 1, is_cuckoo) {
                    (true, _) if store.incomplete => {
                        "the filter had no room for all keys on disk, so it rules out no key"
                    }
                    (true, true) => {
                        "one of its two buckets holds its fingerprint: probably present"
                    }
                    (false, true) => "neither of its buckets holds its fingerprint: certainly not",
                    (true, false) => "all its cells are set: probably present",
                    (false, false) => "one of its cells is empty: certainly not",
                };
                cx.say(|| format!("It looks up {}; {words}.", names::name(first)));
            }
            cx.send(from, Message::Answer(Answer { keys: range, yes, first_yes, first_no }, id));
        }
        Message::Delete(range, id) => {
            delete(keys, store, range, cx);
            if range.1 == 1 {
                store.show(range.0, id);
            }
            cx.send(from, Message::Deleted(range, id));
        }
        Message::DeleteWrong(id) => {
            if let Some(key) = store.wrong.take() {
                delete(keys, store, (key, 1), cx);
                store.show(key, Some(id));
                cx.send(from, Message::Deleted((key, 1), Some(id)));
            } else {
                cx.say(|| "It has had no false positive yet.".to_owned());
                cx.send(from, Message::Deleted((ABSENT, 0), Some(id)));
            }
        }
        Message::Inserted(..) | Message::Answer(..) | Message::Deleted(..) => {}
    }
}

/// Inserts those keys of a range that are not there yet, in order. Says how many of the range are
/// there then.
fn insert(keys: &mut Keys, store: &mut Store, (first, count): (u64, u64), cx: &mut Cx<'_>) -> u64 {
    cx.rule("insert a key");
    let rules = params::rules(cx.params());
    for (from, to) in keys.parts(first, first + count, false) {
        let done = store.filter.insert(from, to - from, store.hashing, rules);
        keys.insert(from, from + done);
        if from + done < to {
            store.full = true;
            return from + done - first;
        }
    }
    count
}

/// Deletes keys from disk, and from the filter if it can forget.
fn delete(keys: &mut Keys, store: &mut Store, (first, count): (u64, u64), cx: &mut Cx<'_>) {
    cx.rule("delete a key");
    let rules = params::rules(cx.params());
    let members = keys.parts(first, first + count, true);
    let all = vec![(first, first + count)];
    let parts = if cx.on(DELETE_MEMBERS) { &members } else { &all };
    for (from, to) in parts {
        store.filter.remove(*from, to - from, store.hashing, rules);
    }
    if count == 1 {
        let is_there = !members.is_empty();
        let forgets = store.filter.shape().kind.deletes();
        cx.say(|| match (is_there, forgets) {
            (true, true) => {
                format!("It deletes {} from disk and from the filter.", names::name(first))
            }
            (true, false) => format!(
                "It deletes {} from disk only: other keys may share its bits.",
                names::name(first)
            ),
            (false, _) => format!("It does not have {}.", names::name(first)),
        });
    }
    keys.remove(first, first + count);
}
