//! The logs below each other, and above them what the clients were told.
//!
//! Each write has a column of its own, even if a later leader gives its position to another. So a
//! follower's lag is a ragged edge, and a lost write leaves a hole in every log that goes on.
//!
//! ```text
//!   told “saved”   A  B  C  lost  K
//!   node 0         A  B  C  D     ·      crashed
//!   node 1         A  B  C  (D)   K      leads now
//!   node 2         A  B  C  (D)   ·
//! ```

use crate::common::scene::{asking, crashing, dress_messages, dress_nodes};
use crate::replication::single_leader::params::WRITES;
use crate::replication::single_leader::spec::ghost::{Ghost, latest_leader};
use crate::replication::single_leader::{
    Entry, Epoch, History, Message, Position, SingleLeader, at, end,
};
use engine::sim::pages::Pages;
use engine::sim::scene::{
    Board, Fill, Headline, Knob, Log, Look, Piece, Scene, Seat, Seats, Staging, Symbol, Table,
};
use engine::sim::sorted::sort_by_key;
use engine::sim::{Cluster, MessageId, NodeId, Tone};

type Nodes<'a> = Cluster<'a, SingleLeader>;

/// The color of every write, in a log and on its way.
const WRITE: Tone = Tone::Series(0);
/// How many columns there are if writes come slowly enough to follow each one, and if they don't.
const COLUMNS: (usize, usize) = (7, 18);
/// The most writes a second that count as slow.
const SLOW_PER_S_MAX: u32 = 2;

/// One write, or several lost ones.
#[derive(Clone, Copy)]
struct Column {
    position: Position,
    entry: Entry,
    fate: Fate,
    /// How many writes it stands for.
    count: usize,
}

#[derive(Clone, Copy, PartialEq)]
enum Fate {
    Unanswered,
    Saved,
    /// It was acknowledged, and the log that counts lacks it.
    Lost,
}

pub fn staging() -> Staging {
    let rows = Staging::default().seats(Seats::Outside(320, 44)).board(Board::Across);
    rows.has_headline(true).has_clients(true).has_knobs(true)
}

pub fn scene(cluster: &Nodes<'_>, ghost: &Ghost) -> Scene {
    let mut scene = Scene::default();
    let columns = columns(cluster, ghost);
    scene.headline = Some(headline(cluster, ghost, &columns));
    let receipts = Vec::from_iter(columns.iter().map(|column| receipt(cluster, column)));
    scene.put(Seat::Clients, Log::default().pieces(receipts).note("What the client was told"));

    for (node, history) in histories(cluster) {
        let tiles = columns.iter().map(|column| tile(cluster, node, &history.log, column));
        scene.put(Seat::Node(node), Log::default().pieces(Vec::from_iter(tiles)));
    }

    if is_slow(cluster) {
        scene.put(Seat::Board, Table::default().routes(routes(cluster, &columns)));
    }

    let leader = latest_leader(cluster);
    dress_messages(&mut scene, cluster, |_, message| look(message));
    dress_nodes(&mut scene, cluster, |node, _, memory| match memory.leading() {
        Some(_) if leader.is_some_and(|(latest, ..)| latest == node) => Look::default(),
        Some(_) => {
            Look::default().tone(Tone::Neutral).symbol(Symbol::BrokenCrown).role("old leader")
        }
        None => Look::default().tone(Tone::Neutral),
    });

    if let Some((node, ..)) = leader {
        scene.knobs.extend([
            Knob::Press(asking("Write", node, "write").writes_anew(true)),
            crashing(cluster, node),
        ]);
    }
    scene
}

/// What the clients can count on: lost writes come first, then a cluster that takes none.
fn headline(cluster: &Nodes<'_>, ghost: &Ghost, columns: &[Column]) -> Headline {
    let lost = columns.iter().filter(|column| column.fate == Fate::Lost);
    match lost.map(|column| column.count).sum() {
        0_usize => {}
        1 => return Headline::harm("1 “saved” write is lost"),
        lost => return Headline::harm(format!("{lost} “saved” writes are lost")),
    }

    let Some((_, _, log)) = latest_leader(cluster) else {
        return Headline::harm("No leader: nobody takes writes");
    };
    match Vec::from_iter(cluster.up().filter_map(|(.., memory)| Some(memory.leading()?.epoch)))[..]
    {
        [] | [_] => {}
        [one, other] => {
            let epochs = format!("epochs {} and {}", one.min(other), one.max(other));
            return Headline::harm(format!("2 nodes think they lead: {epochs}"));
        }
        ref all => return Headline::harm(format!("{} nodes think that they lead", all.len())),
    }

    let saved = (1..=end(log)).rev().zip(log.iter().rev());
    let saved = saved.filter(|(position, entry)| ghost.is_acknowledged(*position, entry.epoch));
    let mut copies = saved.map(|(position, entry)| {
        histories(cluster).filter(|(_, history)| at(&history.log, position) == Some(entry)).count()
    });
    // A follower copies the log from its start, so the latest write has the fewest copies.
    Headline::calm(match copies.next() {
        None => "No write has been confirmed yet".to_owned(),
        Some(1) => match copies.take_while(|count| *count == 1).count() {
            0 => "1 “saved” write has only one copy".to_owned(),
            earlier => format!("{} “saved” writes have only one copy", earlier + 1),
        },
        Some(all) if all == usize::from(cluster.nodes()) => {
            format!("Every “saved” write is on all {all} nodes")
        }
        Some(least) => format!("Every “saved” write has {least} copies or more"),
    })
}

/// Whether writes come slowly enough to follow each one.
fn is_slow(cluster: &Nodes<'_>) -> bool {
    cluster.params().count(WRITES) <= SLOW_PER_S_MAX
}

/// Copies and their acknowledgments travel along the column of their last write.
fn routes(cluster: &Nodes<'_>, columns: &[Column]) -> Vec<(MessageId, usize)> {
    let route = |(id, message): (MessageId, &Message)| {
        let last = match message {
            Message::Append { after, entries, .. } => (entries.last()?.epoch, after + end(entries)),
            Message::Ack(_, position) => {
                (at(&cluster.disk(id.from)?.history.log, *position)?.epoch, *position)
            }
            _ => return None,
        };
        Some((id, columns.iter().position(|column| column.order() == last)?))
    };
    cluster.messages().filter_map(route).collect()
}

fn look(message: &Message) -> Look {
    let plain = Look::default().tone(Tone::Neutral);
    match message {
        Message::Append { entries, .. } if entries.is_empty() => plain.symbol(Symbol::Heart),
        Message::Append { .. } => plain.tone(WRITE),
        Message::Ack(..) => plain.symbol(Symbol::Tick),
        _ => plain,
    }
}

fn histories<'a>(cluster: &Nodes<'a>) -> impl Iterator<Item = (NodeId, &'a History)> {
    cluster.ids().filter_map(|node| Some((node, &cluster.disk(node)?.history)))
}

/// The lost writes and the latest others, by leader and then by position.
fn columns(cluster: &Nodes<'_>, ghost: &Ghost) -> Vec<Column> {
    let room = if is_slow(cluster) { COLUMNS.0 } else { COLUMNS.1 };

    // The log that a failover would choose. Unlike a leader's, it outlasts a crash.
    let all = histories(cluster).map(|(_, history)| history);
    let best = all.max_by_key(|history| (history.followed, history.log.len()));
    let lost = best.into_iter().flat_map(|best| ghost.missing_in(&best.log));
    let lost = Vec::from_iter(lost.map(|(position, epoch, write)| {
        Column::new(position, Entry { epoch, value: write.value }, Fate::Lost)
    }));

    let mut columns = Vec::new();
    for (_, History { log, .. }) in histories(cluster) {
        let latest = (1..=end(log)).rev().zip(log.iter().rev());
        let kept = latest.filter(|(position, entry)| {
            !lost.iter().any(|lost| lost.order() == (entry.epoch, *position))
        });
        columns.extend(kept.take(room).map(|(position, entry)| {
            let is_saved = ghost.is_acknowledged(position, entry.epoch);
            Column::new(position, *entry, if is_saved { Fate::Saved } else { Fate::Unanswered })
        }));
    }
    sort_by_key(&mut columns, Column::order);
    columns.dedup_by_key(|column| column.order());

    let lost = folded(lost, room / 2);
    columns.drain(..columns.len().saturating_sub(room - lost.len()));
    columns.extend(lost);
    sort_by_key(&mut columns, Column::order);
    columns
}

/// At most this many columns. The last stands for all that have none.
fn folded(mut lost: Vec<Column>, room: usize) -> Vec<Column> {
    let beyond = lost.len().saturating_sub(room);
    lost.truncate(room);
    if let Some(last) = lost.last_mut() {
        last.count += beyond;
    }
    lost
}

impl Column {
    fn new(position: Position, entry: Entry, fate: Fate) -> Self {
        Column { position, entry, fate, count: 1 }
    }

    fn order(&self) -> (Epoch, Position) {
        (self.entry.epoch, self.position)
    }

    fn is_in(&self, log: &Pages<Entry>) -> bool {
        at(log, self.position) == Some(&self.entry)
    }

    /// The node that took the write as the leader.
    fn taker(&self, cluster: &Nodes<'_>) -> Option<NodeId> {
        cluster.ids().nth((self.entry.epoch % Epoch::from(cluster.nodes())) as usize)
    }

    fn piece(&self) -> Piece {
        let id = (u64::from(self.entry.epoch) << 32) + u64::from(self.position);
        match self.count {
            1 => Piece::new(id, self.entry.value, WRITE),
            more => Piece::new(id, format!("+{more}"), WRITE),
        }
    }
}

/// What the write's client knows of it.
fn receipt(cluster: &Nodes<'_>, column: &Column) -> Piece {
    let piece = column.piece().tone(Tone::Neutral);
    let taker = column.taker(cluster).and_then(|node| cluster.memory(node)?.leading());
    let is_in_office = taker.is_some_and(|leading| leading.epoch == column.entry.epoch);
    match column.fate {
        Fate::Saved => piece.under("“saved”"),
        Fate::Lost => piece.under("“saved”").tone(Tone::Bad).fill(Fill::Harm),
        Fate::Unanswered if is_in_office => piece.under("waits").fill(Fill::Outline),
        Fate::Unanswered => piece.under("no reply").fill(Fill::Outline),
    }
}

/// The write in a node's log, or the gap where it would be.
fn tile(cluster: &Nodes<'_>, node: NodeId, log: &Pages<Entry>, column: &Column) -> Piece {
    let piece = column.piece();
    let copies = || histories(cluster).filter(|(_, history)| column.is_in(&history.log)).count();
    match (column.is_in(log), column.fate) {
        (true, Fate::Lost) => piece.under("lost").tone(Tone::Bad).fill(Fill::Harm),
        (true, Fate::Saved) if copies() == 1 => piece.under("only copy").fill(Fill::Lit),
        (true, _) => piece,
        (false, Fate::Lost) if column.taker(cluster) == Some(node) => {
            piece.under("erased").tone(Tone::Bad).fill(Fill::Struck)
        }
        (false, Fate::Lost) => piece.under("missing").tone(Tone::Bad).fill(Fill::Empty),
        (false, _) if is_slow(cluster) && is_coming(cluster, node, column) => {
            piece.under("on its way").fill(Fill::Empty)
        }
        (false, _) => piece.text("").fill(Fill::Empty),
    }
}

/// Whether a copy of the write is flying to a node that can receive it.
fn is_coming(cluster: &Nodes<'_>, node: NodeId, column: &Column) -> bool {
    cluster.messages().any(|(id, message)| {
        let Message::Append { after, entries, .. } = message else { return false };
        let carried = column.position.checked_sub(*after).and_then(|place| at(entries, place));
        let can_arrive = cluster.memory(node).is_some() && !cluster.world().is_cut(id.from, node);
        id.to == node && can_arrive && carried == Some(&column.entry)
    })
}
