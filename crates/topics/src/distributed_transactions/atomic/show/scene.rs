//! The votes that the coordinator or an acceptor has collected, and at each bank its lock and who waits for it.

use crate::common::scene::{arrived, asking, crashing, places, row, sent};
use crate::common::text::ms_or_seconds;
use crate::distributed_transactions::atomic::account::Waiting;
use crate::distributed_transactions::atomic::log::Record;
use crate::distributed_transactions::atomic::spec::past::Past;
use crate::distributed_transactions::atomic::{Atomic, COORDINATOR, Commit, Tx, Volatile, banks};
use engine::sim::scene::{Fill, Knob, Look, Piece, Scene, Seat, Slots, Symbol};
use engine::sim::{Cluster, NodeId, Tone, Trace};

/// How many of those who wait for an account are shown.
const WAITING_SHOWN: usize = 2;

pub fn scene<C: Commit>(
    cluster: &Cluster<'_, Atomic<C>>,
    past: &Past,
    trace: &Trace,
    now_us: u64,
) -> Scene {
    let mut scene = Scene::default();
    let tx = cluster.disk(COORDINATOR).map_or(Tx(0), |disk| disk.last);
    if tx != Tx(0) {
        scene.put(Seat::Node(COORDINATOR), votes(cluster, COORDINATOR, tx, trace).1);
        let second = C::confirmations(cluster, tx, trace).unwrap_or_else(|| log(cluster, tx));
        scene.put(Seat::Node(COORDINATOR), second);
    }
    for (bank, _, memory) in cluster.up().filter(|(node, ..)| *node != COORDINATOR) {
        let mut account = account(memory);
        let (has_votes, votes) = votes(cluster, bank, tx, trace);
        if let Some(holder) = memory.account.holder {
            let yes = sent(cluster, trace).filter(|(flight, message)| {
                flight.id.from == bank && **message == C::vote(holder, true)
            });
            let since_us = yes.map(|(flight, _)| flight.sent_us).min();
            // Beside votes, the padlock alone has to say what the label counts.
            let lead = if has_votes { "" } else { "locked " };
            account = account.label(lead.to_owned() + &held(holder, since_us, now_us));
            scene.flows = true;
        }
        if has_votes {
            scene.put(Seat::Node(bank), row([(1, account.into()), (1, votes.into())]));
        } else {
            scene.put(Seat::Node(bank), account);
        }
    }
    let committed = past.committed(tx).filter(|node| *node != COORDINATOR);
    let done = || Look::default().symbol(Symbol::Tick).tone(Tone::Good);
    scene.node_looks.extend(committed.map(|bank| (bank, done())));

    if let Some(tx) = past.conflict() {
        scene.harms.extend(past.committed(tx).map(|node| (node, format!("committed {tx}"))));
        scene.harms.extend(
            past.aborted(tx)
                .filter(|node| past.committed(tx).all(|other| other != *node))
                .map(|node| (node, format!("aborted {tx}"))),
        );
    }
    scene.knobs.extend([
        Knob::Press(asking("Transfer money", COORDINATOR, "pay")),
        crashing(cluster, COORDINATOR),
    ]);
    scene
}

/// What the coordinator's disk says of a transfer, which is all that it knows after a crash.
fn log<C: Commit>(cluster: &Cluster<'_, Atomic<C>>, tx: Tx) -> Slots {
    let entries = cluster.disk(COORDINATOR).map_or(&[][..], |disk| &disk.log);
    let piece = if entries.iter().any(|entry| entry.tx == tx && entry.record == Record::Commit) {
        Piece::new(0_u8, "log: commit", Tone::Good)
    } else {
        Piece::new(0_u8, "log: no commit", Tone::Neutral).fill(Fill::Outline)
    };
    Slots::default().pieces([piece]).is_stretched(true)
}

/// How long a transfer has held a lock. `since_us` is missing once the trace has forgotten it.
fn held(holder: Tx, since_us: Option<u64>, now_us: u64) -> String {
    let Some(since_us) = since_us else { return format!("by {holder}") };
    ms_or_seconds(now_us.saturating_sub(since_us) as f64)
}

/// The balance, with the change that its lock is held for, and those who wait.
fn account<M>(memory: &Volatile<M>) -> Slots {
    let account = &memory.account;
    let mut balance = Piece::new(0_u8, format!("${}", account.balance), Tone::Neutral);
    if let Some(holder) = account.holder {
        let change = memory.transfers.get(&holder).map_or(0, |transfer| transfer.change);
        let sign = if change < 0 { '−' } else { '+' };
        balance = balance.symbol(Symbol::Padlock).tone(Tone::Leader);
        balance = balance.under(format!("{sign}${}?", change.unsigned_abs()));
    }

    let waiting = (1_u64..).zip(&account.queue).take(WAITING_SHOWN).map(|(id, waiting)| {
        let who = match waiting {
            Waiting::Transfer(tx) => tx.to_string(),
            Waiting::Reader(_) => "a read".to_owned(),
        };
        Piece::new(id, who, Tone::Bad).under("waits").fill(Fill::Harm)
    });
    Slots::default().pieces(Vec::from_iter([balance].into_iter().chain(waiting)))
}

/// The votes on a transfer that have reached a node, and whether any came from another.
fn votes<C: Commit>(
    cluster: &Cluster<'_, Atomic<C>>,
    node: NodeId,
    tx: Tx,
    trace: &Trace,
) -> (bool, Slots) {
    let has_voted = |bank: NodeId, yes: bool| match bank == node {
        true => sent(cluster, trace)
            .any(|(flight, message)| flight.id.from == bank && *message == C::vote(tx, yes)),
        false => arrived::<Atomic<C>>(trace).any(|(_, flight, message)| {
            (flight.id.from, flight.id.to) == (bank, node) && *message == C::vote(tx, yes)
        }),
    };
    let votes = banks(cluster.nodes()).filter_map(|bank| {
        Some((bank, [true, false].into_iter().find(|yes| has_voted(bank, *yes))?))
    });
    let (votes, count) = (Vec::from_iter(votes), banks(cluster.nodes()).count());
    let pieces = votes.iter().map(|(bank, yes)| {
        Piece::new(bank.0, cluster.names().short(*bank), Tone::Good).filled_if(*yes, Fill::Struck)
    });
    let label = format!("{} of {count} yes", votes.iter().filter(|(_, yes)| *yes).count());
    (votes.iter().any(|(bank, _)| *bank != node), places(pieces, count).is_round(true).label(label))
}
