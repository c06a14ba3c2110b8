//! What the bank shows: node views and the snapshot and its cut.

mod free_play;
mod scene;

use super::spec::cut::{Crossing, Cut, disks, sum};
use super::spec::facts::{self, Seen, recorded_channel, recording};
use super::spec::{self, all_money};
use super::{Account, Bank, Message, Wait};
use crate::common::roles;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Board, Scene, Seats, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Cluster, Cuts, EventMark, Exhibit, Fact, Figure, Invariant,
    Item, ItemKind, Items, Ledger, LedgerRow, Liveness, NodeId, NodeView, Observe, Params, Role,
    Room, Tone, Trace, Transition, Tuning, list,
};

const PAYMENT: ItemKind = ItemKind::new(
    "payment",
    "payments",
    "Money in flight, by its amount. The color says whether its sender had recorded its state. At a node: what the node recorded in a channel.",
);

impl Observe for Bank {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = facts::FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::marked(free_play::consequence, free_play::next_work));
    const CUTS: Cuts = Cuts::Judged;

    const ITEMS: &'static [ItemKind] = &[PAYMENT];
    fn holds(cluster: &Cluster<'_, Self>, node: NodeId) -> Vec<Items> {
        let recording = cluster.disk(node).and_then(|disk| disk.recording(disk.latest));
        let channels = recording.into_iter().flat_map(|recording| &recording.channels);
        let found = channels.filter(|channel| channel.amount > 0);
        vec![Items::new(&PAYMENT, found, |channel| Item::new(channel.amount, Tone::Pending))]
    }
    fn carries(message: &Message) -> Vec<Items> {
        let Message::Transfer(transfer) = message else { return Vec::new() };
        // Colors take turns, as there may be several snapshots.
        let tone = if transfer.color % 2 == 0 { Tone::Neutral } else { Tone::Candidate };
        vec![Items::new(&PAYMENT, [transfer.amount], |amount| Item::new(amount, tone))]
    }
    fn observe(cut: &mut Cut, seen: &Transition<'_, Self>) {
        cut.observe(seen);
    }

    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::numbered("node", Figure::Money)];
        Cast::new(CAST)
    }
    fn role(disk: &Account, (): &()) -> Role {
        match disk.recording(disk.latest) {
            None => Role::member("not recorded", "–", Tone::Follower),
            Some(recording) if recording.is_open() => Role::member("recording", "R", Tone::Pending),
            Some(_) => Role::member("recorded", "S", Tone::Good),
        }
    }
    fn epoch(disk: &Account, (): &()) -> Option<(&'static str, u64)> {
        Some(("snapshot", disk.latest.into()))
    }
    const ROOM: Room = Room::WideDiagram;
    const MARKS: &'static str = "Above a lane: the balance that the node records, or with a plus, money that it records for a channel. Below it: the new balance after a payment.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        let own = recording(seen).map(|recording| format!("record {}", recording.balance));
        let channel = recorded_channel(seen).map(|(_, amount)| format!("+{amount}"));
        let balance = seen.changed(|disk, ()| disk.balance).map(|balance| balance.to_string());
        EventMark::either(own.or(channel), balance)
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        // The badge follows the role, as in "recorded, last time".
        let badge = if is_behind(cluster, disk) {
            "last time".to_owned()
        } else {
            format!("has {} now", disk.balance)
        };
        let view = NodeView::new(badge)
            .disk("balance", disk.balance, "The money in this account now.")
            .disk("snapshot", disk.latest, "The last snapshot that it recorded its state for.");
        let view = match disk.recording(disk.latest) {
            None => view,
            Some(recording) => {
                let channels = (0u16..).zip(&recording.channels);
                let channels =
                    channels.filter(|(from, _)| *from != node.0).map(|(from, channel)| {
                        let more = if channel.is_open { "…" } else { "" };
                        format!("node {from}: {}{more}", channel.amount)
                    });
                let help = "Money that was in flight to it. Three dots: more may come.";
                view.disk("recorded", recording.balance, "What was in the account at that moment.")
                    .disk("channels", list(channels, "none"), help)
            }
        };
        view.countdown(Wait::Pay)
    }
    fn staging(_: u16, _: &Params) -> Staging {
        let staging = Staging::default().seats(Seats::Inside(80, 40)).board(Board::Right(170));
        staging.has_headline(true).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        scene::scene(cluster, ghost)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, cut: &Cut, trace: &Trace) -> Vec<Exhibit> {
        let caption = "A lane for each node. It changes color where the node recorded its state: those places together are the cut.";
        vec![
            snapshot(cluster, cut.number).into(),
            Exhibit::Intervals(roles::intervals(cluster.world(), trace, "Cut", caption, |_| true)),
            crossings(cluster, cut).into(),
        ]
    }
}

/// A row for each node: its account now, and its part of the snapshot.
fn snapshot(cluster: &Cluster<'_, Bank>, number: u32) -> Ledger {
    let row = |node: NodeId| {
        let row = LedgerRow::node(node);
        let Some(disk) = cluster.disk(node) else { return row };
        let row = row.cell(Cell::new(disk.balance).hint(format!("node {node} has this now")));
        let Some(recording) = disk.recording(number) else { return row };
        let hint = format!("node {node} had this when it recorded its state");
        let row = row.cell(Cell::new(recording.balance).tone(Tone::Good).hint(hint));
        let channel = |(from, channel): (u16, &super::Channel)| {
            if from == node.0 {
                return Cell::default();
            }
            let hint = format!("in flight from node {from} to node {node}");
            let cell = Cell::new(channel.amount).hint(hint);
            let cell = if channel.amount > 0 { cell.tone(Tone::Pending) } else { cell };
            if channel.is_open { cell.tentative() } else { cell }
        };
        row.cells((0u16..).zip(&recording.channels).map(channel))
    };
    let money = all_money(cluster);
    let note = match sum(cluster, number) {
        Some(sum) => format!("the snapshot holds {}, and the bank began with {money}", sum.total()),
        None if number == 0 => "no snapshot yet".to_owned(),
        None => "not complete yet".to_owned(),
    };
    let now: u32 = disks(cluster).map(|disk| disk.balance).sum();
    let parts = || disks(cluster).filter_map(move |disk| disk.recording(number));
    let total = |amount: u32| Cell::new(amount).hint("the sum of this column");
    let channels = cluster.ids().map(|from| {
        let amounts = parts().filter_map(|part| part.channels.get(from.index()));
        total(amounts.map(|channel| channel.amount).sum())
    });
    let recorded = total(parts().map(|part| part.balance).sum());
    let sums = LedgerRow::new("all").note(note).cell(total(now)).cell(recorded).cells(channels);
    Ledger::new(
        "Snapshot",
        "What each account holds now, what it held when the node recorded it, and the money that was in flight to it. Dashed: more may come.",
    )
    .columns(
        ["now".to_owned(), "recorded".to_owned()]
            .into_iter()
            .chain(cluster.ids().map(|from| format!("from {}", cluster.names().short(from)))),
    )
    .rows(cluster.ids().map(row))
    .rows([sums])
}

/// Whether a node has done its part of a snapshot, and has yet to hear of a newer one.
pub(super) fn is_behind(cluster: &Cluster<'_, Bank>, disk: &Account) -> bool {
    let is_done = disk.recording(disk.latest).is_some_and(|recording| !recording.is_open());
    is_done && disks(cluster).any(|other| other.latest > disk.latest)
}

/// A row for each transfer that crosses the cut: those that have arrived, and those that will.
fn crossings(cluster: &Cluster<'_, Bank>, cut: &Cut) -> Ledger {
    let row = |crossing: &Crossing| {
        let Crossing { is_backward, from, to, amount } = *crossing;
        let (note, tone) = if is_backward {
            ("received before the cut, sent after it: the cut is inconsistent", Tone::Bad)
        } else {
            ("sent before the cut, received after it: it belongs to the channel", Tone::Good)
        };
        let cell = Cell::new(amount).tone(tone).hint(note);
        LedgerRow::new(cluster.names().way(from, to)).note(note).cell(cell)
    };
    let is_recorded =
        |node: NodeId| cluster.disk(node).is_some_and(|disk| disk.latest >= cut.number);
    let coming = cluster.messages().filter_map(|(id, message)| match message {
        Message::Transfer(transfer) if transfer.color < cut.number && is_recorded(id.to) => {
            let note = "sent before the cut, still in flight: it belongs to the channel";
            let cell = Cell::new(transfer.amount).tone(Tone::Good).tentative().hint(note);
            Some(LedgerRow::new(cluster.names().way(id.from, id.to)).note(note).cell(cell))
        }
        _ => None,
    });
    Ledger::new(
        "Across the cut",
        "Money that was sent on one side of the cut and arrives on the other.",
    )
    .columns(["amount"])
    .rows(cut.crossings.iter().map(row))
    .rows(coming)
}
