//! What the bank shows: invariants, facts, node views, the snapshot and its cut.

use super::cut::{Crossing, Cut, Sum, disks, sum};
use super::params::{CONSISTENT, MARKER_FIRST, MONEY, Method, STUCK, method};
use super::promises;
use super::{Account, Bank, Message, OPENING_BALANCE, Recording, Wait, free_play};
use crate::common::roles;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Board, Scene, Seats, Staging};
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Cell, Cluster, Cuts, EventMark, Exhibit, Fact,
    Figure, Invariant, Item, ItemKind, Items, Ledger, LedgerRow, Liveness, NodeId, NodeView,
    Observation, Observe, Params, Role, Room, Tone, Trace, Transition, Tuning, list,
};

type Seen<'a> = Observation<'a, Bank>;

const PAYMENT: ItemKind = ItemKind::new(
    "payment",
    "payments",
    "Money in flight, by its amount. The color says whether its sender had recorded its state. At a node: what the node recorded in a channel.",
);

impl Observe for Bank {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: MONEY,
            sentence: "A complete snapshot holds exactly as much money as the bank began with.",
            check: money_is_conserved,
        },
        Invariant {
            name: CONSISTENT,
            sentence: "If a snapshot includes the receipt of a message, it includes its sending.",
            check: |_, cut| match cut.inconsistent {
                Some(Crossing { from, to, amount, .. }) => Err(Broken {
                    nodes: vec![from, to],
                    says: format!(
                        "Node {to} got {amount} before it recorded its state, and node {from} sent it after recording its own."
                    ),
                }),
                None => Ok(()),
            },
        },
    ];
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FACTS: &'static [Fact<Self>] = FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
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
        Staging::default().seats(Seats::Inside(80, 40)).board(Board::Right(170)).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, ghost)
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

/// All money that the bank began with.
pub(super) fn all_money(cluster: &Cluster<'_, Bank>) -> u32 {
    OPENING_BALANCE * u32::from(cluster.nodes())
}

fn is_by_hand(cluster: &Cluster<'_, Bank>) -> bool {
    method(cluster.params()) == Method::ByHand
}

fn money_is_conserved(cluster: &Cluster<'_, Bank>, cut: &Cut) -> Result<(), Broken> {
    let money = all_money(cluster);
    let total = |number: u32| {
        let recorded = sum(cluster, number)?.total();
        if !is_by_hand(cluster) {
            return Some(recorded);
        }
        // By hand, nodes record no channels: what crosses the latest cut stands for them.
        (number == cut.number).then(|| recorded + cut.arrived + coming(cluster, cut).sum::<u32>())
    };
    let numbers = disks(cluster).next().into_iter().flat_map(|disk| &disk.recordings);
    let mut totals =
        numbers.filter_map(|recording| Some((recording.number, total(recording.number)?)));
    match totals.find(|(_, total)| *total != money) {
        Some((number, total)) => Err(Broken {
            nodes: cluster.ids().collect(),
            says: format!("Snapshot {number} holds {total}, and the bank began with {money}."),
        }),
        None => Ok(()),
    }
}

/// What the latest snapshot holds, once it is complete.
fn complete(seen: &Seen<'_>) -> Option<Sum> {
    sum(seen, seen.ghost().number)
}

/// The same beside all money that the bank began with. A cut by hand has no total of its own.
fn totals(seen: &Seen<'_>) -> Option<(u32, u32)> {
    (!is_by_hand(seen)).then_some((complete(seen)?.total(), all_money(seen)))
}

fn total_says(seen: &Seen<'_>, total: u32, money: u32) -> Bindings {
    Bindings::default()
        .with("number", seen.ghost().number)
        .with("sum", total)
        .with("money", money)
        .with("difference", total.abs_diff(money))
}

/// Transfers that were in flight when the cut passed: how many, and how much money. Known once
/// every node has recorded its state.
fn under_way(cluster: &Cluster<'_, Bank>, cut: &Cut) -> Option<(usize, u32)> {
    let is_cut = cut.number > 0 && disks(cluster).all(|disk| disk.latest >= cut.number);
    let arrived = cut.crossings.iter().filter(|crossing| !crossing.is_backward);
    let arrived = arrived.map(|crossing| crossing.amount);
    let amounts = arrived.chain(coming(cluster, cut));
    is_cut.then(|| amounts.fold((0, 0), |(count, sum), amount| (count + 1, sum + amount)))
}

/// Transfers that were sent before the cut and are still in flight.
fn coming(cluster: &Cluster<'_, Bank>, cut: &Cut) -> impl Iterator<Item = u32> {
    cluster.messages().filter_map(|(_, message)| match message {
        Message::Transfer(transfer) if transfer.color < cut.number => Some(transfer.amount),
        _ => None,
    })
}

/// What a cut by hand leaves in flight, if it is consistent.
fn cut_by_hand(seen: &Seen<'_>) -> Option<(usize, u32)> {
    let is_consistent = is_by_hand(seen) && seen.ghost().backward().is_none();
    under_way(seen, seen.ghost()).filter(|_| is_consistent)
}

/// Whether an errand is under way that somebody will pass on.
fn has_errand(cluster: &Cluster<'_, Bank>) -> bool {
    cluster
        .messages()
        .any(|(_, message)| matches!(message, Message::Transfer(transfer) if transfer.hops > 0))
}

const FACTS: &[Fact<Bank>] = &[
    Fact::milestone(
        "snapshot-started",
        "Node {node} records {balance}, and starts snapshot {number}.",
        |seen| recorded(seen).filter(|_| seen.delivered().is_none()),
    ),
    Fact::detail(
        "state-recorded",
        "Node {node} records {balance} for snapshot {number}.",
        |seen| recorded(seen).filter(|_| seen.delivered().is_some()),
    ),
    Fact::detail(
        "channel-recorded",
        "Node {node} got {amount} from node {other} that was in flight at the cut, and records it.",
        |seen| {
            let (other, amount) = recorded_channel(seen)?;
            let node = seen.actor()?;
            let about = Bindings::nodes([node, other]).with("node", node);
            Some(about.with("other", other).with("amount", amount))
        },
    ),
    Fact::milestone(
        "snapshot-right",
        "Snapshot {number} is complete, and holds all the money: {sum}.",
        |seen| {
            let (total, money) = totals(seen)?;
            (total == money).then(|| total_says(seen, total, money))
        },
    ),
    Fact::milestone(
        "money-made",
        "Snapshot {number} holds {sum}, which is {difference} more than the bank began with.",
        |seen| {
            let (total, money) = totals(seen)?;
            (total > money).then(|| total_says(seen, total, money))
        },
    ),
    Fact::milestone(
        "money-missing",
        "Snapshot {number} holds {sum}, which is {difference} less than the bank began with.",
        |seen| {
            let (total, money) = totals(seen)?;
            (total < money).then(|| total_says(seen, total, money))
        },
    ),
    Fact::milestone(
        "state-never-was",
        "The accounts never held what snapshot {number} shows: {accounts}.",
        |seen| {
            let cut = seen.ghost();
            let accounts = complete(seen).filter(|_| !cut.is_partial)?.accounts;
            cut.passed.binary_search(&accounts).is_err().then(|| {
                Bindings::default()
                    .with("number", cut.number)
                    .with("accounts", list(accounts, "none"))
            })
        },
    ),
    Fact::milestone(
        "cut-consistent",
        "The cut is consistent. Transfers in flight: {count}.",
        |seen| {
            let (count, amount) = cut_by_hand(seen)?;
            Some(Bindings::default().with("count", count).with("amount", amount))
        },
    ),
    Fact::milestone(
        "two-under-way",
        "The cut is consistent, with two transfers in flight.",
        |seen| (cut_by_hand(seen)?.0 == 2).then(Bindings::default),
    ),
    Fact::milestone(
        "cut-inconsistent",
        "Node {node} got {amount} before the cut that node {other} sent after it.",
        |seen| {
            let Crossing { from, to, amount, .. } = *seen.ghost().backward()?;
            Some(
                Bindings::nodes([to, from])
                    .with("node", to)
                    .with("other", from)
                    .with("amount", amount),
            )
        },
    ),
    Fact::milestone(
        STUCK,
        "Snapshot {number} will never be complete: node {node} waits for a message that nobody will send.",
        |seen| {
            let (cut, method) = (seen.ghost(), method(seen.params()));
            let is_asked =
                cut.number > 0 && method != Method::ByHand && seen.params().on(MARKER_FIRST);
            let may_still_come = |message: &Message| match message {
                Message::Transfer(transfer) => {
                    method == Method::Colors && transfer.color < cut.number
                }
                _ => true,
            };
            // A wipe takes a part of a snapshot that was complete.
            if !is_asked || cut.is_complete {
                return None;
            }
            if seen.messages().any(|(_, message)| may_still_come(message)) {
                return None;
            }
            let waits = |node: &NodeId| {
                let part = seen.disk(*node).and_then(|disk| disk.recording(cut.number));
                part.is_none_or(Recording::is_open)
            };
            let node = seen.ids().find(waits)?;
            Some(Bindings::node(node).with("number", cut.number))
        },
    ),
    Fact::milestone(
        "false-alarm",
        "Snapshot {number} shows nothing in flight, yet an errand is still running.",
        |seen| {
            let is_empty = complete(seen)?.under_way == 0;
            (is_empty && has_errand(seen))
                .then(|| Bindings::default().with("number", seen.ghost().number))
        },
    ),
    Fact::milestone(
        "errand-recorded",
        "Snapshot {number} shows {amount} in flight: the errand is still running.",
        |seen| {
            let amount = complete(seen)?.under_way;
            (amount > 0 && has_errand(seen)).then(|| {
                Bindings::default().with("number", seen.ghost().number).with("amount", amount)
            })
        },
    ),
];

/// What the node recorded of its own state in this step.
fn recording<'a>(seen: &Seen<'a>) -> Option<&'a Recording> {
    let acted = seen.acted()?;
    let (before, after) = (&acted.before.stable, &acted.after.stable);
    after.recording(after.latest).filter(|_| after.latest > before.latest)
}

fn recorded(seen: &Seen<'_>) -> Option<Bindings> {
    let recording = recording(seen)?;
    let about = Bindings::node(seen.actor()?).with("number", recording.number);
    Some(about.with("balance", recording.balance))
}

/// Money that this step added to the state of a channel, and who had sent it.
fn recorded_channel(seen: &Seen<'_>) -> Option<(NodeId, u32)> {
    let (id, Message::Transfer(transfer)) = seen.delivered()? else { return None };
    let acted = seen.acted()?;
    let number = seen.ghost().number;
    let held = |disk: &Account| disk.recording(number).map_or(0, Recording::under_way);
    let is_recorded = held(&acted.after.stable) > held(&acted.before.stable);
    is_recorded.then_some((id.from, transfer.amount))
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
            .chain(cluster.ids().map(|from| format!("from {from}"))),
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
