//! The rules, one function each: first those of a worker, then those of the broker, then that of a
//! reader.

use super::params::{
    BATCH, EPOCH_EACH, FENCE, NO_GAPS, OFFSET_INSIDE, READ_COMMITTED, RETRY, SAME_ID, SEQUENCES,
    SESSION, TIMEOUT, TRANSFERS, WORK,
};
use super::{BROKER, Cx, Epoch, Item, Message, Record, Side, Stable, Timer, Work};
use engine::sim::{NodeId, Params};

/// A worker begins the next transaction, unless that is old news.
pub fn begin(work: &mut Option<Work>, epoch: Epoch, first: u32, cx: &mut Cx<'_>) {
    if work.as_ref().is_some_and(|work| (work.epoch, work.first) >= (epoch, first)) {
        return;
    }
    cx.rule("begin a transaction");
    // Numbers go on as long as the epoch does.
    let current = work.as_ref().filter(|work| work.epoch == epoch);
    let sequence = current.map_or(0, |work| work.sequence);
    let last = (first + cx.params().count(BATCH)).min(cx.params().count(TRANSFERS)).max(first);
    let halves = (first + 1..=last)
        .flat_map(|transfer| [Side::Debit, Side::Credit].map(|side| (transfer, side)));
    let record = |((transfer, side), sequence)| Record { transfer, side, epoch, sequence };
    let open: Vec<Record> = halves.zip(sequence..).map(record).collect();
    let sequence = sequence + open.len() as u32;
    *work = Some(Work { epoch, first, last, open, sequence, is_committed: false });
    match cx.us(WORK) * u64::from(last - first) {
        0 => send(work, cx),
        work_us => {
            cx.cancel_timer(Timer::Retry);
            cx.set_timer(Timer::Work, work_us);
        }
    }
}

/// Sends what the broker has not confirmed, for the first time or again: the records, and when all
/// of them are in the topic, the end of the transaction.
pub fn send(work: &Option<Work>, cx: &mut Cx<'_>) {
    let Some(work) = work.as_ref().filter(|work| work.first < work.last) else {
        return cx.cancel_timer(Timer::Retry);
    };
    cx.rule("write, then commit");
    for record in &work.open {
        cx.send(BROKER, Message::Produce(*record));
    }
    match (work.open.is_empty(), work.is_committed) {
        (false, _) => {}
        (true, false) => cx.send(BROKER, Message::End(work.epoch, work.last)),
        (true, true) => cx.send(BROKER, Message::StoreOffset(work.epoch, work.last)),
    }
    cx.set_timer(Timer::Retry, cx.us(RETRY));
}

/// A record is in the topic.
pub fn confirm(work: &mut Option<Work>, epoch: Epoch, sequence: u32, cx: &mut Cx<'_>) {
    let Some(current) = work.as_mut().filter(|work| work.epoch == epoch) else { return };
    let before = current.open.len();
    current.open.retain(|record| record.sequence != sequence);
    if current.open.is_empty() && before > 0 {
        send(work, cx);
    }
}

/// The records are committed, and the offset is not: it follows in a message of its own.
pub fn store_apart(work: &mut Option<Work>, epoch: Epoch, cx: &mut Cx<'_>) {
    let Some(current) = work.as_mut().filter(|work| work.epoch == epoch) else { return };
    if !current.is_committed {
        current.is_committed = true;
        send(work, cx);
    }
}

/// A worker whose epoch is over stops. What it has written is aborted.
pub fn stop(work: &mut Option<Work>, epoch: Epoch, cx: &mut Cx<'_>) {
    if work.take_if(|work| work.epoch == epoch).is_some() {
        cx.rule("stop");
        cx.say(|| "My epoch is over. I stop.".to_owned());
        cx.cancel_timer(Timer::Work);
        cx.cancel_timer(Timer::Retry);
    }
}

/// The broker gives the work to the next worker, in a new epoch, and aborts what the last one left
/// open (KIP-98, InitProducerId). That takes the same transactional id.
pub fn hand_over(broker: &mut Stable, cx: &mut Cx<'_>) {
    cx.rule("hand the work over");
    if is_open(&broker.topic) {
        let place = broker.topic.len();
        broker.topic.push(if cx.on(SAME_ID) { Item::Abort } else { Item::Abandoned });
        wait_to_abort(broker, place, cx);
    }
    broker.epoch += 1;
    broker.owner = NodeId(1 + broker.owner.0 % (cx.nodes() - 1));
    let (owner, epoch) = (broker.owner, broker.epoch);
    cx.say(|| format!("I assign the work to node {owner}, in epoch {epoch}."));
    cx.send(owner, Message::Begin(epoch, broker.offset));
    watch(broker, cx);
}

/// Each abandoned transaction from this place of the topic on gets a timeout of its own.
pub fn wait_to_abort(broker: &Stable, first: usize, cx: &mut Cx<'_>) {
    for (place, item) in (0..).zip(&broker.topic).skip(first) {
        if *item == Item::Abandoned {
            cx.set_timer(Timer::Abort(place), cx.us(TIMEOUT));
        }
    }
}

/// The coordinator aborts a transaction that has been open for too long (KIP-98).
pub fn abort(broker: &mut Stable, place: u32, cx: &mut Cx<'_>) {
    cx.rule("abort after the timeout");
    if let Some(marker) = broker.topic.get_mut(place as usize) {
        *marker = Item::Abort;
    }
}

/// Whether there are records that are neither committed nor aborted.
pub fn is_open(topic: &[Item]) -> bool {
    matches!(topic.last(), Some(Item::Record(_)))
}

/// The worker that has the work must be heard from, as long as there is work.
pub fn watch(broker: &Stable, cx: &mut Cx<'_>) {
    if broker.offset < cx.params().count(TRANSFERS) {
        cx.set_timer(Timer::Session, cx.us(SESSION));
    } else {
        cx.cancel_timer(Timer::Session);
    }
}

/// Whether a worker is a zombie: its epoch is over, and the broker tells it so (KIP-98). Anything else from
/// the worker that has the work is a sign of life.
fn refuses(broker: &Stable, from: NodeId, epoch: Epoch, cx: &mut Cx<'_>) -> bool {
    let is_fenced = epoch < broker.epoch && cx.on(FENCE);
    if is_fenced {
        cx.rule("refuse old epochs");
        cx.say(|| format!("Epoch {epoch} is over. I refuse what node {from} sends."));
        cx.send(from, Message::Fenced(epoch));
    } else if from == broker.owner {
        watch(broker, cx);
    }
    is_fenced
}

/// A record is appended if it is the next of its epoch. One that is there already is only confirmed
/// again, and one that comes too early has to come again.
pub fn append(broker: &mut Stable, from: NodeId, record: Record, cx: &mut Cx<'_>) {
    if refuses(broker, from, record.epoch, cx) {
        return;
    }
    cx.rule("append once");
    let next = next_sequence(&broker.topic, record.epoch);
    let is_known = record.sequence < next && cx.on(SEQUENCES);
    if record.sequence > next && cx.on(SEQUENCES) && cx.on(NO_GAPS) {
        return cx.say(|| format!("I wait for record {next} first."));
    }
    if is_known {
        cx.say(|| format!("I have record {} already.", record.sequence));
    } else {
        broker.topic.push(Item::Record(record));
    }
    cx.send(from, Message::Appended(record.epoch, record.sequence));
}

/// The number that the next record of an epoch must have. A broker finds it in its log.
fn next_sequence(topic: &[Item], epoch: Epoch) -> u32 {
    let of_epoch = topic.iter().filter_map(|item| match item {
        Item::Record(record) if record.epoch == epoch => Some(record.sequence + 1),
        _ => None,
    });
    of_epoch.max().unwrap_or(0)
}

/// A commit marker makes the records valid. The offset moves with it, and the next transaction gets an
/// epoch of its own (KIP-890).
pub fn commit(broker: &mut Stable, from: NodeId, epoch: Epoch, upto: u32, cx: &mut Cx<'_>) {
    // The answer to a commit was lost, so the worker asks again.
    let is_repeated = from == broker.owner && epoch == broker.committed && epoch < broker.epoch;
    if !is_repeated {
        if refuses(broker, from, epoch, cx) {
            return;
        }
        cx.rule("commit");
        if is_open(&broker.topic) {
            broker.topic.push(Item::Commit);
        }
        broker.committed = epoch;
        if cx.on(OFFSET_INSIDE) {
            broker.offset = broker.offset.max(upto);
        }
        if cx.on(EPOCH_EACH) {
            broker.epoch += 1;
        }
    }
    if cx.on(OFFSET_INSIDE) {
        cx.send(from, Message::Begin(broker.epoch, broker.offset));
        watch(broker, cx);
    } else {
        cx.send(from, Message::Committed(epoch));
    }
}

/// The offset on its own, after the records were committed.
pub fn store_offset(broker: &mut Stable, from: NodeId, epoch: Epoch, upto: u32, cx: &mut Cx<'_>) {
    if from != broker.owner && cx.on(FENCE) {
        return cx.send(from, Message::Fenced(epoch));
    }
    cx.rule("store the offset");
    broker.offset = broker.offset.max(upto);
    cx.send(from, Message::Begin(broker.epoch, broker.offset));
    watch(broker, cx);
}

/// What a reader gets of the topic. With read_committed it stops at the last stable offset, where the
/// oldest open transaction begins, and skips what was aborted (KIP-98).
pub fn visible(topic: &[Item], params: &Params) -> Vec<Record> {
    let (mut read, mut open) = (Vec::new(), Vec::new());
    for item in topic {
        match item {
            Item::Record(record) => open.push(*record),
            Item::Commit => read.append(&mut open),
            Item::Abort if params.on(READ_COMMITTED) => open.clear(),
            Item::Abandoned if params.on(READ_COMMITTED) => return read,
            Item::Abort | Item::Abandoned => read.append(&mut open),
        }
    }
    if !params.on(READ_COMMITTED) {
        read.append(&mut open);
    }
    read
}
