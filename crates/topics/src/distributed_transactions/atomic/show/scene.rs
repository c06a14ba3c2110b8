//! The votes that the coordinator or an acceptor has collected, and at each bank its lock and who waits for it.

use super::signed_dollars;
use crate::common::scene::{
    arrived, asking, crashing, initials, places, put_some, row, sent, single,
};
use crate::common::text::whole_ms;
use crate::distributed_transactions::atomic::account::Waiting;
use crate::distributed_transactions::atomic::log::Record;
use crate::distributed_transactions::atomic::spec::past::Past;
use crate::distributed_transactions::atomic::{
    Atomic, COORDINATOR, Commit, State, Tx, Volatile, banks,
};
use engine::sim::scene::{Fill, Headline, Knob, Look, Piece, Scene, Seat, Slots, Symbol};
use engine::sim::{Cluster, NodeId, Status, Tone, Trace, capital};

/// How many of those who wait for an account are shown.
const WAITING_SHOWN: usize = 2;

pub fn scene<C: Commit>(
    cluster: &Cluster<'_, Atomic<C>>,
    past: &Past,
    trace: &Trace,
    now_us: u64,
) -> Scene {
    let mut scene = Scene::default();
    let tx = in_focus(cluster);
    if tx != Tx(0) {
        scene.put(Seat::Node(COORDINATOR), votes(cluster, COORDINATOR, tx, trace).1);
        let is_aborted = past.aborted(tx).any(|node| node == COORDINATOR);
        let confirmations = C::confirmations(cluster, tx, trace).filter(|_| !is_aborted);
        let second = confirmations.unwrap_or_else(|| decisions(cluster, past, tx));
        scene.put(Seat::Node(COORDINATOR), second);
    }
    for (bank, _, memory) in cluster.up().filter(|(node, ..)| *node != COORDINATOR) {
        let account = account(cluster, memory, tx);
        let (has_votes, votes) = votes(cluster, bank, tx, trace);
        scene.flows |= memory.account.holder.is_some();
        if has_votes {
            scene.put(Seat::Node(bank), row([(1, account.into()), (1, votes.into())]));
        } else {
            scene.put(Seat::Node(bank), account);
        }
    }
    for bank in banks(cluster.nodes()).filter(|bank| cluster.status(*bank) == Status::Down) {
        put_some(&mut scene, bank, last_record(cluster, bank, tx).map(single));
    }
    let committed = past.committed(tx).filter(|node| *node != COORDINATOR);
    let done = || Look::default().symbol(Symbol::Tick).tone(Tone::Good);
    scene.node_looks.extend(committed.map(|bank| (bank, done())));

    let conflict =
        past.conflict().map(|tx| Headline::harm(format!("{tx} is both committed and aborted")));
    let headline = conflict.or_else(|| locks(cluster, trace, now_us));
    scene.headline = Some(headline.unwrap_or_else(|| outcome(past, tx, cluster.nodes())));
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

fn last<C: Commit>(cluster: &Cluster<'_, Atomic<C>>) -> Tx {
    cluster.disk(COORDINATOR).map_or(Tx(0), |disk| disk.last)
}

/// The transfer that the picture is about: the oldest that holds a lock or awaits its votes, or else the last.
pub fn in_focus<C: Commit>(cluster: &Cluster<'_, Atomic<C>>) -> Tx {
    let holders = cluster.up().filter_map(|(.., memory)| memory.account.holder);
    let transfers = cluster.memory(COORDINATOR).into_iter().flat_map(|memory| &memory.transfers);
    let open =
        transfers.filter(|(_, transfer)| transfer.state == State::Working).map(|(tx, _)| *tx);
    holders.chain(open).min().unwrap_or_else(|| last(cluster))
}

/// Words about a transfer, behind its name once there are several.
fn about<C: Commit>(cluster: &Cluster<'_, Atomic<C>>, tx: Tx, words: String) -> String {
    if last(cluster) > Tx(1) { format!("{tx}: {words}") } else { words }
}

/// What the coordinator has decided on a transfer, and on the last one if that is another. Its disk
/// is all that it knows after a crash, and no commit there means abort.
fn decisions<C: Commit>(cluster: &Cluster<'_, Atomic<C>>, past: &Past, focus: Tx) -> Slots {
    let entries = cluster.disk(COORDINATOR).map_or(&[][..], |disk| &disk.log);
    let mut shown = vec![focus, last(cluster)];
    shown.dedup();

    let pieces = (0_u8..).zip(&shown).map(|(id, &tx)| {
        let is_logged =
            entries.iter().any(|entry| entry.tx == tx && entry.record == Record::Commit);
        let is_aborted = past.aborted(tx).any(|node| node == COORDINATOR)
            || cluster.memory(COORDINATOR).is_some_and(|memory| memory.state(tx).is_none());
        let (long, (sign, short), tone, fill) = match (is_logged, is_aborted) {
            (true, _) => ("log: commit", ("✓", "commit"), Tone::Good, Fill::Solid),
            (false, true) => ("no commit: abort", ("×", "abort"), Tone::Candidate, Fill::Solid),
            (false, false) => ("log: no commit", ("?", "open"), Tone::Neutral, Fill::Outline),
        };
        let piece = Piece::new(id, long, tone).fill(fill);
        if shown.len() == 1 { piece } else { piece.text(format!("{tx} {sign}")).under(short) }
    });
    Slots::default().pieces(Vec::from_iter(pieces)).is_stretched(true)
}

/// What a crashed bank will find of a transfer on its disk.
fn last_record<C: Commit>(cluster: &Cluster<'_, Atomic<C>>, bank: NodeId, tx: Tx) -> Option<Piece> {
    let mut own = cluster.disk(bank)?.log.iter().filter(|entry| entry.record != Record::Accept);
    let entry = own.rfind(|entry| entry.tx == tx && entry.is_forced)?;
    Some(Piece::new(0_u8, entry.record.words(), Tone::Leader).under("in its log"))
}

/// How many accounts are locked, and for how long all of them have been. `None` if none is.
fn locks<C: Commit>(
    cluster: &Cluster<'_, Atomic<C>>,
    trace: &Trace,
    now_us: u64,
) -> Option<Headline> {
    let holders = cluster.up().filter(|(node, ..)| *node != COORDINATOR);
    let holders = Vec::from_iter(
        holders.filter_map(|(bank, _, memory)| Some((bank, memory.account.holder?))),
    );
    let oldest = holders.iter().map(|(_, tx)| *tx).min()?;
    let newest = holders.iter().map(|(_, tx)| *tx).max()?;
    let (accounts, verb) = match (&holders[..], banks(cluster.nodes()).count()) {
        ([(bank, _)], _) => (format!("{}’s account", cluster.names().full(*bank)), "has"),
        ([_, _], 2) => ("both accounts".to_owned(), "have"),
        (locked, all) => (format!("{} of {all} accounts", locked.len()), "have"),
    };

    let voted_us = |(bank, tx): &(NodeId, Tx)| {
        let own = sent(cluster, trace).filter(|(flight, _)| flight.id.from == *bank);
        own.filter(|(_, message)| **message == C::vote(*tx, true))
            .map(|(flight, _)| flight.sent_us)
            .min()
    };
    // The trace forgets the votes of a very old lock.
    let since_us = holders.iter().filter_map(voted_us).max();
    let age = since_us.map(|us| format!(" for {}", whole(now_us.saturating_sub(us))));
    let age = age.unwrap_or_default();
    let says = if oldest != newest {
        format!("{oldest} and {newest} have held locks{age}")
    } else if last(cluster) > Tx(1) {
        format!("{oldest}: {accounts} locked{age}")
    } else {
        capital(&format!("{accounts} {verb} been locked{age}"))
    };

    let is_orphaned = holders.iter().any(|(bank, _)| {
        cluster.status(COORDINATOR) != Status::Up || cluster.world().is_cut(COORDINATOR, *bank)
    });
    Some(if is_orphaned { Headline::harm(says) } else { Headline::calm(says) })
}

/// A time that runs on in large letters, without digits that nobody could read.
fn whole(us: u64) -> String {
    if us < 1_000_000 { whole_ms(us) } else { format!("{:.1} s", us as f64 / 1e6) }
}

/// How a transfer stands at the banks.
fn outcome(past: &Past, tx: Tx, nodes: u16) -> Headline {
    let committed = past.committed(tx).filter(|node| *node != COORDINATOR).count();
    let all = banks(nodes).count();
    Headline::calm(match committed {
        _ if tx == Tx(0) => "No transfer has begun".to_owned(),
        0 if past.aborted(tx).next().is_some() => format!("{tx} is aborted: no money has moved"),
        0 => format!("{tx} has not moved any money"),
        _ if committed == all => format!("{tx} is committed at every bank"),
        _ => format!("{tx} is committed at {committed} of {all} banks"),
    })
}

/// The balance, with what its lock's holder or else the `focus` does to it, and those who wait.
fn account<C: Commit>(
    cluster: &Cluster<'_, Atomic<C>>,
    memory: &Volatile<C::Memory>,
    focus: Tx,
) -> Slots {
    let account = &memory.account;
    let mut balance = Piece::new(0_u8, format!("${}", account.balance), Tone::Neutral);
    let mut undone = None;
    let tx = account.holder.unwrap_or(focus);
    if let Some(transfer) = memory.transfers.get(&tx) {
        let change = signed_dollars(transfer.change);
        if account.holder.is_some() {
            balance = balance.symbol(Symbol::Padlock).tone(Tone::Leader).under(about(
                cluster,
                tx,
                change + "?",
            ));
        } else if transfer.change != 0 && transfer.state == State::Committed {
            balance = balance.tone(Tone::Good).under(about(cluster, tx, change));
        } else if transfer.change != 0 && transfer.state == State::Aborted {
            undone = Some(Piece::new(u64::MAX, change, Tone::Neutral).fill(Fill::Struck));
        }
    }

    let waiting = (1_u64..).zip(&account.queue).take(WAITING_SHOWN).map(|(id, waiting)| {
        let who = match waiting {
            Waiting::Transfer(tx) => tx.to_string(),
            Waiting::Reader(_) => "a read".to_owned(),
        };
        Piece::new(id, who, Tone::Bad).under("waits").fill(Fill::Harm)
    });
    Slots::default().pieces(Vec::from_iter([balance].into_iter().chain(undone).chain(waiting)))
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
        Piece::new(bank.0, initials(cluster.names(), *bank), Tone::Good)
            .filled_if(*yes, Fill::Struck)
    });
    let yes = votes.iter().filter(|(_, yes)| *yes).count();
    // A bank's votes share their row with its account.
    let label = match node {
        COORDINATOR => about(cluster, tx, format!("{yes} of {count} yes")),
        _ => format!("{yes} yes"),
    };
    (votes.iter().any(|(bank, _)| *bank != node), places(pieces, count).is_round(true).label(label))
}
