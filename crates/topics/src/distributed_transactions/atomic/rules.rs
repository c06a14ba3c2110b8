//! What a bank does whatever the protocol: it votes, commits, aborts, and recovers. One function each.

use super::account::Waiting;
use super::log::{Entry, Record};
use super::params::{FORCE, HOLD_LOCKS, REFUSES};
use super::spec::ABORTED;
use super::{Commit, Cx, Patience, Stable, State, This, Transfer, Tx, Volatile};
use engine::sim::sorted::SortedMap;
use engine::sim::{CommandId, Outcome};

/// Writes a record that a crash may take, unless it is the last about its transfer already.
pub fn write<C: Commit>(node: &mut This<'_, C>, tx: Tx, record: Record) {
    let all = node.stable.log.iter().chain(&node.volatile.buffer);
    let last = all.rev().find(|entry| entry.tx == tx).map(|entry| entry.record);
    if last != Some(record) || record == Record::Accept {
        let change = node.volatile.transfers.get(&tx).map_or(0, |transfer| transfer.change);
        node.volatile.buffer.push(Entry { tx, record, change, is_forced: false });
    }
}

/// Writes a record and waits until it is on disk, with all before it: "Each process records its current
/// state in stable storage before sending any message while in that state" (Gray & Lamport, §3.1).
pub fn force<C: Commit>(node: &mut This<'_, C>, tx: Tx, record: Record, cx: &Cx<'_, C>) {
    write(node, tx, record);
    if cx.on(FORCE) {
        let mut buffer = node.volatile.buffer.iter_mut().rev();
        if let Some(entry) = buffer.find(|entry| entry.tx == tx) {
            entry.is_forced = true;
        }
        node.stable.log.append(&mut node.volatile.buffer);
    }
}

/// A transfer reaches the bank, which votes once it has the account.
pub fn prepare<C: Commit>(node: &mut This<'_, C>, tx: Tx, change: i32, cx: &mut Cx<'_, C>) {
    match node.volatile.state(tx) {
        None => {}
        // Others have asked about it before it came, and were told that it is aborted.
        Some(State::Aborted) => return vote_no(node, tx, cx),
        Some(_) => return,
    }
    node.volatile.transfers.insert(tx, Transfer { state: State::Working, change });
    if node.volatile.account.lock(tx) {
        vote(node, tx, cx);
    } else if let Some(holder) = node.volatile.account.holder {
        cx.say(|| format!("{holder} has the account locked, so {tx} waits."));
    }
}

/// The bank votes. Until then it may abort alone at any time; after a yes it may not.
fn vote<C: Commit>(node: &mut This<'_, C>, tx: Tx, cx: &mut Cx<'_, C>) {
    cx.rule("vote");
    let change = node.volatile.transfers.get(&tx).map_or(0, |transfer| transfer.change);
    let balance = node.volatile.account.balance;
    let is_frozen = cx.params().choice(REFUSES) == cx.me().index();
    if is_frozen || balance + change < 0 {
        cx.say(|| {
            let why = if is_frozen { "the account is frozen" } else { "the balance is too low" };
            format!("I vote no on {tx}: {why}. That settles it.")
        });
        vote_no(node, tx, cx);
        return decide(node, tx, false, cx);
    }
    node.volatile.set_state(tx, State::Uncertain);
    force(node, tx, Record::Yes, cx);
    cx.say(|| format!("I vote yes on {tx}. From now on I can't decide alone."));
    C::send_vote(node, tx, true, cx);
    if !cx.on(HOLD_LOCKS) {
        release(node, tx, cx);
    }
}

/// A no must be final. A bank that forgot it in a crash might answer a copy of the request with a yes.
fn vote_no<C: Commit>(node: &mut This<'_, C>, tx: Tx, cx: &mut Cx<'_, C>) {
    force(node, tx, Record::Abort, cx);
    C::send_vote(node, tx, false, cx);
}

/// The node learns the outcome, or makes it: the change takes effect or not, and the lock ends. A
/// commit is forced. An abort is not: what a node has no record of was aborted.
pub fn decide<C: Commit>(node: &mut This<'_, C>, tx: Tx, commit: bool, cx: &mut Cx<'_, C>) {
    if node.volatile.state(tx).is_some_and(State::is_decided) {
        return;
    }
    if commit {
        node.volatile.set_state(tx, State::Committed);
        if C::FORCES_COMMIT {
            force(node, tx, Record::Commit, cx);
        } else {
            write(node, tx, Record::Commit);
        }
        node.volatile.account.balance +=
            node.volatile.transfers.get(&tx).map_or(0, |transfer| transfer.change);
    } else {
        node.volatile.set_state(tx, State::Aborted);
        write(node, tx, Record::Abort);
    }
    cx.cancel_timer(Patience(tx));
    if let Some(id) = node.volatile.clients.remove(&tx) {
        let outcome = if commit { Outcome::Done(1) } else { Outcome::Refused(ABORTED) };
        cx.reply(id, outcome);
    }
    release(node, tx, cx);
}

/// The node is told the outcome. It can't commit what it knows nothing of, nor what it has aborted.
pub fn learn<C: Commit>(node: &mut This<'_, C>, tx: Tx, commit: bool, cx: &mut Cx<'_, C>) {
    match node.volatile.state(tx) {
        None if commit => cx.say(|| format!("I know nothing of {tx}, so I can't commit it.")),
        Some(State::Aborted) if commit => cx.say(|| format!("Too late: I have aborted {tx}.")),
        _ => decide(node, tx, commit, cx),
    }
}

/// A transfer no longer needs the account. Those who waited for it get their turn.
fn release<C: Commit>(node: &mut This<'_, C>, tx: Tx, cx: &mut Cx<'_, C>) {
    node.volatile.account.release(tx);
    while let Some(next) = node.volatile.account.next() {
        match next {
            Waiting::Reader(id) => {
                cx.reply(id, Outcome::Done(node.volatile.account.balance.into()));
            }
            Waiting::Transfer(next) => {
                node.volatile.account.holder = Some(next);
                vote(node, next, cx);
            }
        }
    }
}

/// A client asks for the balance. While the account is locked, nobody can say what it is.
pub fn read<C: Commit>(node: &mut This<'_, C>, id: CommandId, cx: &mut Cx<'_, C>) {
    match node.volatile.account.holder {
        Some(holder) => {
            cx.say(|| format!("{holder} has the account locked: I can't say what the balance is."));
            node.volatile.account.queue.push(Waiting::Reader(id));
        }
        None => cx.reply(id, Outcome::Done(node.volatile.account.balance.into())),
    }
}

/// What a log says of each transfer that is in it.
pub fn replay(log: &[Entry]) -> SortedMap<Tx, Transfer> {
    let mut transfers = SortedMap::new();
    for Entry { tx, record, change, .. } in log {
        let state = match record {
            Record::Accept => continue,
            Record::Yes => State::Uncertain,
            Record::Precommit => State::Precommitted,
            Record::Commit | Record::End => State::Committed,
            Record::Abort => State::Aborted,
        };
        transfers.insert(*tx, Transfer { state, change: *change });
    }
    transfers
}

/// The balance after all committed transfers.
pub fn balance(opening: i32, transfers: &SortedMap<Tx, Transfer>) -> i32 {
    let committed = transfers.values().filter(|transfer| transfer.state == State::Committed);
    opening + committed.map(|transfer| transfer.change).sum::<i32>()
}

/// What a node knows after a crash: what its log says. The account is locked again for what is in doubt.
pub fn recover<D, M: Default>(disk: &Stable<D>) -> Volatile<M> {
    let transfers = replay(&disk.log);
    let mut volatile = Volatile::default();
    volatile.account.balance = balance(disk.opening, &transfers);
    volatile.account.holder = in_doubt(&transfers).next();
    volatile.transfers = transfers;
    volatile
}

/// The transfers that wait for a decision of others.
pub fn in_doubt(transfers: &SortedMap<Tx, Transfer>) -> impl Iterator<Item = Tx> {
    let is_open = |state| matches!(state, State::Uncertain | State::Precommitted);
    transfers.iter().filter(move |(_, transfer)| is_open(transfer.state)).map(|(tx, _)| *tx)
}
