//! The rules, one function each, with the words of Demers et al. above it.

use super::entry::{Entry, Key, Parcel, Version};
use super::params::{
    BACKUP_ROUNDS, CERTIFICATES, CHECKSUMS, FANOUT, IN_A_ROW, INTERVAL, K, KEEP, NEWER_WINS,
    OWN_BEAT, spreads_rumors, stop, topology, ways,
};
use super::{Cx, Kept, Message, This, Timer};
use engine::sim::sorted::SortedMap;
use engine::sim::{CommandId, NodeId, Outcome, Params, list};

/// Each node gossips once in a round. Nodes whose clocks agree begin their rounds together, unless each
/// has its own beat.
pub fn wait_for_round(cx: &mut Cx<'_>) {
    let interval = cx.us(INTERVAL);
    if cx.on(OWN_BEAT) {
        cx.set_timer_between(Timer::Round, interval / 2, interval * 3 / 2);
    } else {
        let gone = cx.clock_us().rem_euclid(i64::try_from(interval).unwrap_or(i64::MAX));
        let left = interval - u64::try_from(gone).unwrap_or(0);
        // A clock that runs fast may end the last round a moment early: that was this round.
        let wait = if left < interval / 2 { left + interval } else { left };
        cx.set_timer(Timer::Round, wait);
    }
}

/// A round: a node pushes, pulls, or does both, with a few random others.
pub fn gossip(node: &mut This<'_>, cx: &mut Cx<'_>) {
    wait_for_round(cx);
    forget_certificates(node, cx);
    // A round of questions is one contact, in vain only if nobody needed the rumor (§1.4, table 3).
    for (key, was_needed) in &std::mem::take(&mut node.volatile.asked) {
        count_contact(node, *key, *was_needed, cx);
    }
    let is_backup = is_backup_round(node, cx);
    let all = is_backup || !spreads_rumors(cx.params());
    let (pushes, pulls) = if is_backup { (true, true) } else { ways(cx.params()) };
    for _ in 0..cx.params().count(FANOUT) {
        let partner = pick_partner(cx);
        if pushes {
            push(node, partner, all, cx);
        }
        if pulls {
            pull(node, partner, all, cx);
        }
    }
}

/// Any node that this one knows, and never itself.
fn pick_partner(cx: &mut Cx<'_>) -> NodeId {
    let (topology, nodes, me) = (topology(cx.params()), cx.nodes(), cx.me());
    let nth = cx.choose(topology.partners(nodes, me).into());
    topology.partner(nodes, me, u16::try_from(nth).unwrap_or(0))
}

/// Anti-entropy now and then backs up a rumor that may have died before everybody heard it (§1.5).
/// Says whether this round compares everything.
fn is_backup_round(node: &mut This<'_>, cx: &mut Cx<'_>) -> bool {
    let apart = cx.params().count(BACKUP_ROUNDS);
    if apart == 0 || !spreads_rumors(cx.params()) {
        node.volatile.rounds = 0;
        return false;
    }
    node.volatile.rounds = (node.volatile.rounds + 1) % apart;
    let is_one = node.volatile.rounds == 0;
    if is_one {
        cx.rule("back up with anti-entropy");
    }
    is_one
}

/// Push: the node sends what it has. A node that has nothing to say is silent.
fn push(node: &mut This<'_>, partner: NodeId, all: bool, cx: &mut Cx<'_>) {
    let entries = offered(node, all);
    if entries.is_empty() {
        return;
    }
    cx.rule("push");
    let is_blind = !all && !stop(cx.params()).feedback;
    let keys: Vec<Key> = entries.iter().map(|(key, _)| *key).collect();
    cx.say(|| format!("I tell node {partner} about {}.", list(&keys, "nothing")));
    let parcel = pack(node, entries);
    cx.send(partner, Message::Push { parcel, feedback: !all && !is_blind });
    if is_blind {
        keys.iter().for_each(|key| count_contact(node, *key, false, cx));
    }
}

/// Pull: the node says which versions it has, and asks for newer ones.
fn pull(node: &This<'_>, partner: NodeId, all: bool, cx: &mut Cx<'_>) {
    cx.rule("pull");
    let versions = node.stable.database.iter().map(|(key, kept)| (*key, kept.entry.version));
    cx.say(|| format!("I ask node {partner} what is new."));
    cx.send(partner, Message::Ask { versions: versions.collect(), all });
}

/// What a node spreads: all that it has, or what is hot.
fn offered(node: &This<'_>, all: bool) -> Vec<(Key, Entry)> {
    let offers = |key: &Key| all || node.volatile.hot.contains_key(key);
    let database = node.stable.database.iter().filter(|(key, _)| offers(key));
    database.map(|(key, kept)| (*key, kept.entry)).collect()
}

/// Puts entries into a parcel, after which a bit may flip.
fn pack(node: &mut This<'_>, entries: Vec<(Key, Entry)>) -> Parcel {
    let mut parcel = Parcel::new(entries);
    if std::mem::take(&mut node.volatile.flips_bit) {
        parcel.flip_bit();
    }
    parcel
}

/// A node that was asked answers with what is newer, if anything is.
pub fn handle_ask(
    node: &mut This<'_>,
    from: NodeId,
    versions: &SortedMap<Key, Version>,
    all: bool,
    cx: &mut Cx<'_>,
) {
    cx.rule("answer");
    let is_news =
        |key: &Key, entry: &Entry| versions.get(key).is_none_or(|version| entry.version > *version);
    let mut entries = offered(node, all);
    if !all {
        for (key, entry) in &entries {
            let was_news = stop(cx.params()).feedback && is_news(key, entry);
            *node.volatile.asked.get_or_insert_with(*key, || false) |= was_news;
        }
    }
    entries.retain(|(key, entry)| is_news(key, entry));
    if !entries.is_empty() {
        let parcel = pack(node, entries);
        cx.send(from, Message::Answer(parcel));
    }
}

/// A node that was told keeps what is news, and says what was, if its partner wants to know.
pub fn handle_push(
    node: &mut This<'_>,
    from: NodeId,
    parcel: &Parcel,
    feedback: bool,
    cx: &mut Cx<'_>,
) {
    let heard = take_in(node, from, parcel, cx);
    if feedback && !heard.is_empty() {
        cx.rule("give feedback");
        cx.send(from, Message::Feedback(heard));
    }
}

/// Unpacks a parcel; says of each entry whether it was news.
pub fn take_in(
    node: &mut This<'_>,
    from: NodeId,
    parcel: &Parcel,
    cx: &mut Cx<'_>,
) -> Vec<(Key, bool)> {
    if cx.on(CHECKSUMS) && !parcel.is_intact() {
        cx.rule("verify the checksum");
        cx.say(|| format!("The checksum of node {from}'s message is wrong, so I throw it away."));
        return Vec::new();
    }
    let entries = parcel.entries.iter();
    entries.map(|(key, entry)| (*key, learn(node, *key, *entry, cx))).collect()
}

/// An entry with a larger timestamp supersedes one with a smaller timestamp (§1.1). What is news here is
/// hot. Says whether it was news.
fn learn(node: &mut This<'_>, key: Key, entry: Entry, cx: &mut Cx<'_>) -> bool {
    cx.rule("keep the newer version");
    let is_news = node.stable.database.get(&key).is_none_or(|kept| {
        if cx.on(NEWER_WINS) { entry.version > kept.entry.version } else { entry != kept.entry }
    });
    let is_news = is_news && !is_expired(&entry, cx.clock_us(), cx.params());
    if is_news {
        cx.say(|| format!("That is news to me: {}.", entry.under(key)));
        keep(node, key, entry, cx);
    }
    is_news
}

fn keep(node: &mut This<'_>, key: Key, entry: Entry, cx: &Cx<'_>) {
    node.stable.highest = node.stable.highest.max(entry.version.number);
    node.stable.database.insert(key, Kept { entry, since_us: cx.monotonic_us() });
    node.volatile.hot.insert(key, 0);
    node.volatile.asked.remove(&key);
}

/// What a partner said of a rumor.
pub fn handle_feedback(node: &mut This<'_>, heard: &[(Key, bool)], cx: &mut Cx<'_>) {
    for (key, was_news) in heard {
        count_contact(node, *key, *was_news, cx);
    }
}

/// A contact that knew the rumor already was unnecessary. After one, a node loses interest with
/// probability 1/k, or it does so after k of them (§1.4). Without feedback, every contact counts as
/// unnecessary.
fn count_contact(node: &mut This<'_>, key: Key, was_news: bool, cx: &mut Cx<'_>) {
    let Some(in_vain) = node.volatile.hot.get_mut(&key) else { return };
    if was_news {
        if cx.on(IN_A_ROW) {
            *in_vain = 0;
        }
        return;
    }
    cx.rule("lose interest");
    let k = cx.params().count(K);
    let stops = if stop(cx.params()).coin {
        cx.choose(k) == 0
    } else {
        *in_vain += 1;
        *in_vain >= k
    };
    if stops {
        node.volatile.hot.remove(&key);
        cx.say(|| format!("Everybody seems to know about {key}, so I stop spreading it."));
    }
}

/// The version of something that is written here now.
fn next_version(node: &mut This<'_>, tie: u32, cx: &Cx<'_>) -> Version {
    node.stable.highest = node.stable.highest.saturating_add(1);
    Version { number: node.stable.highest, node: cx.me(), tie }
}

/// A client writes at one node, which answers at once.
pub fn write(node: &mut This<'_>, id: CommandId, key: Key, value: u32, cx: &mut Cx<'_>) {
    cx.rule("write");
    let version = next_version(node, value, cx);
    let entry = Entry { version, value: Some(value), written_us: cx.clock_us() };
    keep(node, key, entry, cx);
    cx.reply(id, Outcome::Done(value.into()));
}

/// A deleted entry is replaced by a death certificate, which has a timestamp and spreads like a value
/// (§2).
pub fn delete(node: &mut This<'_>, id: CommandId, key: Key, cx: &mut Cx<'_>) {
    cx.rule("delete");
    if node.stable.database.get(&key).is_none_or(|kept| kept.entry.value.is_none()) {
        return cx.reply(id, Outcome::Refused("there is no such entry here"));
    }
    let version = next_version(node, u32::MAX, cx);
    if cx.on(CERTIFICATES) {
        keep(node, key, Entry { version, value: None, written_us: cx.clock_us() }, cx);
    } else {
        node.stable.database.remove(&key);
        node.volatile.hot.remove(&key);
    }
    cx.reply(id, Outcome::Done(0));
}

/// A certificate is dropped once it is old: kept forever, they would fill the database (§2). All nodes
/// count from the moment of the deletion, so they drop it together if their clocks agree.
fn forget_certificates(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let database = node.stable.database.iter();
    let old = database
        .filter(|(_, kept)| is_expired(&kept.entry, cx.clock_us(), cx.params()))
        .map(|(key, _)| *key);
    for key in old.collect::<Vec<Key>>() {
        cx.rule("forget old certificates");
        cx.say(|| format!("I no longer remember that {key} was deleted."));
        node.stable.database.remove(&key);
        node.volatile.hot.remove(&key);
    }
}

/// Whether it is a certificate that is too old by this clock.
pub fn is_expired(entry: &Entry, clock_us: i64, params: &Params) -> bool {
    let keep_us = i64::try_from(params.us(KEEP)).unwrap_or(i64::MAX);
    entry.value.is_none() && clock_us - entry.written_us >= keep_us
}

/// Bad memory: the next message with entries leaves with a wrong bit.
pub fn flip_bit(node: &mut This<'_>, id: CommandId, cx: &mut Cx<'_>) {
    node.volatile.flips_bit = true;
    cx.say(|| "A bit of my memory is about to flip.".to_owned());
    cx.reply(id, Outcome::Done(0));
}
