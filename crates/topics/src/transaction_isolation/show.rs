//! What the database shows: its schedule, and the judge's verdict on it.

use super::answers::Answers;
use super::database::Database;
use super::params::LEVEL_KEPT;
use super::schedule::newest;
use super::{
    DATABASE, Effect, Message, NextRound, Reason, Row, Statement, TwoRows, Volatile, free_play,
    promises,
};
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Board, Scene, Staging};
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Cell, Cluster, EventMark, Exhibit, Fact, Figure,
    Invariant, Layout, Ledger, LedgerRow, Liveness, MessageKind, Messages, NodeId, NodeView,
    Observation, Observe, Params, Role, Tone, Trace, Transition, Tuning, World, list,
};
use judge::{Anomaly, History, Violation};
use std::ops::Range;

type Nodes<'a> = Cluster<'a, TwoRows>;

const START: MessageKind =
    MessageKind::request("Start", "GO", Tone::Neutral, "The rows are reset for a new round.");
const READ: MessageKind = MessageKind::request("Read", "R", Tone::Follower, "Reads a row.");
const WRITE: MessageKind = MessageKind::request("Write", "W", Tone::Candidate, "Writes a row.");
const END: MessageKind = MessageKind::request("End", "END", Tone::Leader, "Commits or rolls back.");
const RESULT: MessageKind =
    MessageKind::reply("Result", "OK", Tone::Good, "The statement succeeded.");
const ABORTED: MessageKind =
    MessageKind::reply("Aborted", "NO", Tone::Bad, "The transaction's writes are undone.");

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[START, READ, WRITE, END, RESULT, ABORTED];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Start { .. } => &START,
            Message::Execute(_, Statement::Read(_)) => &READ,
            Message::Execute(_, Statement::Write(..)) => &WRITE,
            Message::Execute(..) => &END,
            Message::Result(_, Effect::Aborted(_)) => &ABORTED,
            Message::Result(..) => &RESULT,
        }
    }
    fn describe(&self) -> String {
        match *self {
            Message::Start { round, .. } => format!("Start round {round}"),
            Message::Execute(_, Statement::Read(row)) => format!("Read {}", row.name()),
            Message::Execute(_, Statement::Write(row, value)) => {
                format!("Write {}", equation(row, value))
            }
            Message::Execute(_, Statement::Commit) => "Commit".to_owned(),
            Message::Execute(_, Statement::Rollback) => "Roll back".to_owned(),
            Message::Result(_, effect) => format!("The transaction {}", effect.text()),
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Start { .. } => "Start".to_owned(),
            Self::Execute(..) => self.describe(),
            Self::Result(_, effect) => effect.label(),
        }
    }
}

/// "x=−50"
pub(super) fn equation(row: Row, value: i32) -> String {
    format!("{}={}{}", row.name(), if value < 0 { "−" } else { "" }, value.unsigned_abs())
}

impl Effect {
    /// Completes "T1 …".
    fn text(self) -> String {
        let text = match self {
            Effect::Read(row, value) => return format!("reads {}", equation(row, value)),
            Effect::Wrote(row, value) => return format!("writes {}", equation(row, value)),
            Effect::Waits => "waits for a lock",
            Effect::Committed => "commits",
            Effect::Aborted(Reason::Rollback) => "rolls back",
            Effect::Aborted(Reason::Deadlock) => "is aborted to break a deadlock",
            Effect::Aborted(Reason::WriteConflict) => {
                "is aborted: the row has changed since its snapshot"
            }
            Effect::Aborted(Reason::DangerousStructure) => {
                "is aborted: its commit could close a cycle"
            }
        };
        text.to_owned()
    }

    /// What the answer wears on the stage.
    fn label(self) -> String {
        let word = match self {
            Effect::Read(row, value) => return equation(row, value),
            Effect::Wrote(..) => "Written",
            Effect::Waits => "Wait",
            Effect::Committed => "Committed",
            Effect::Aborted(_) => "Aborted",
        };
        word.to_owned()
    }

    fn cell(self) -> Cell {
        match self {
            Effect::Read(row, value) => Cell::new(equation(row, value)).corner("read"),
            Effect::Wrote(row, value) => {
                Cell::new(equation(row, value)).corner("write").tone(Tone::Candidate)
            }
            Effect::Waits => Cell::new("wait").tone(Tone::Pending),
            Effect::Committed => Cell::new("commit").tone(Tone::Good),
            Effect::Aborted(_) => Cell::new("abort").tone(Tone::Bad).hint(self.text()),
        }
    }
}

pub(super) fn database<'a>(nodes: &Nodes<'a>) -> Option<&'a Database> {
    match nodes.memory(DATABASE)? {
        Volatile::Database(database) => Some(database),
        Volatile::Client(_) => None,
    }
}

/// "x=50, y=50"
pub(super) fn committed_rows(database: &Database) -> String {
    list(Row::ALL.map(|row| equation(row, newest(&database.schedule.committed(row)))), "")
}

/// The history of this round; `None` until all transactions have ended.
pub fn history(world: &World) -> Option<History> {
    finished(world).map(|database| database.schedule.history(world.nodes() - 1))
}

/// The database, if all transactions of its round have ended.
pub(super) fn finished(world: &World) -> Option<&Database> {
    let database = database(&world.cluster())?;
    (1..world.nodes()).all(|client| database.schedule.has_ended(NodeId(client))).then_some(database)
}

/// The anomalies among the transactions that have ended, the most severe first. The other
/// transactions may never end, and cannot undo these.
pub(super) fn anomalies(nodes: &Nodes<'_>) -> Vec<Violation> {
    let Some(Database { schedule, .. }) = database(nodes) else { return Vec::new() };
    let clients = || nodes.ids().skip(1);
    if !clients().any(|client| schedule.has_committed(client)) {
        return Vec::new();
    }

    // The history's last operation is a final read, which belongs to no client.
    let has_ended = |at: &usize| clients().nth(*at).is_none_or(|client| schedule.has_ended(client));
    let mut found = judge::isolation::anomalies(&schedule.history(nodes.nodes() - 1));
    found.retain(|violation| violation.operations.iter().all(has_ended));
    found
}

/// The worst anomaly of a round that this step cut short. Its open transactions count as aborted.
fn anomaly_of_abandoned_round(seen: &Observation<'_, TwoRows>) -> Option<Violation> {
    let Some(Volatile::Database(before)) = &seen.acted()?.before.volatile else { return None };
    let goes_on = database(seen).is_some_and(|after| after.round == before.round);
    if goes_on || seen.ids().skip(1).all(|client| before.schedule.has_ended(client)) {
        return None;
    }
    judge::isolation::anomalies(&before.schedule.history(seen.nodes() - 1)).into_iter().next()
}

/// "Write skew (G2-item)"
fn title(violation: &Violation) -> String {
    match violation.anomaly {
        Some(anomaly) if anomaly.name().starts_with('G') => {
            format!("{} ({})", anomaly.label(), anomaly.name())
        }
        anomaly => anomaly.map_or("Anomaly", Anomaly::label).to_owned(),
    }
}

/// Judges what has committed so far, since a round may never finish.
fn level_is_kept(nodes: &Nodes<'_>, answers: &Answers) -> Result<(), Broken> {
    let Some(Database { level, round, schedule, .. }) = database(nodes) else { return Ok(()) };
    if !answers.is_explained_by(schedule) {
        let says =
            format!("In round {round}, clients were told what the schedule doesn't explain.");
        return Err(Broken { nodes: vec![DATABASE], says });
    }
    if !nodes.ids().any(|transaction| schedule.has_committed(transaction)) {
        return Ok(());
    }
    let found = judge::isolation::anomalies(&schedule.history(nodes.nodes() - 1));
    let forbidden = found.into_iter().find(|found| level.model().forbids(found));
    let Some(violation) = forbidden else { return Ok(()) };
    let says = format!("{} in round {round}, which {} forbids.", title(&violation), level.name());
    Err(Broken { nodes: vec![DATABASE], says })
}

/// The last of the database's steps in this event that has the wanted effect.
fn step(seen: &Observation<'_, TwoRows>, wanted: fn(Effect) -> bool) -> Option<Bindings> {
    let Some(Volatile::Database(before)) = &seen.acted()?.before.volatile else { return None };
    let steps = database(seen)?.schedule.0.get(before.schedule.0.len()..)?;
    let step = steps.iter().rfind(|step| wanted(step.effect))?;
    Some(
        Bindings::node(step.by)
            .with("transaction", format!("T{}", step.by))
            .with("does", step.effect.text()),
    )
}

/// The database as it was before this step, if the step has started a new round.
fn replaced_round<'a>(seen: &Observation<'a, TwoRows>) -> Option<&'a Database> {
    let acted = seen.acted()?;
    let Volatile::Database(before) = acted.before.volatile.as_ref()? else { return None };
    (database(seen)?.round > before.round).then_some(before)
}

const FACTS: &[Fact<TwoRows>] = &[
    Fact::detail("statement", "{transaction} {does}.", |seen| step(seen, |_| true)),
    Fact::detail("waits", "{transaction} waits for a lock.", |seen| {
        step(seen, |effect| effect == Effect::Waits)
    }),
    Fact::milestone("aborted", "The database aborts {transaction}.", |seen| {
        step(seen, |effect| matches!(effect, Effect::Aborted(reason) if reason != Reason::Rollback))
    }),
    Fact::milestone("no-anomaly", "The round is serializable and ends with {rows}.", |seen| {
        let database = finished(seen.world()).filter(|_| anomalies(seen).is_empty())?;
        Some(Bindings::node(DATABASE).with("rows", committed_rows(database)))
    }),
    Fact::milestone("anomaly", "The round has an anomaly: {name}.", |seen| {
        let worst = anomalies(seen).into_iter().next();
        let name = title(&worst.or_else(|| anomaly_of_abandoned_round(seen))?);
        Some(Bindings::node(DATABASE).with("name", name))
    }),
    Fact::detail("round-ended", "The round ends with x={x} and y={y}, at {level}.", |seen| {
        let database = finished(seen.world())?;
        let [x, y] = Row::ALL.map(|row| newest(&database.schedule.committed(row)));
        let about = Bindings::node(DATABASE).with("x", x).with("y", y);
        Some(about.with("level", database.level.name()))
    }),
    Fact::detail("round-begun", "The database resets its rows for round {round}.", |seen| {
        replaced_round(seen)?;
        let round = database(seen)?.round;
        Some(Bindings::node(DATABASE).with("round", round))
    }),
    Fact::detail("round-abandoned", "The database gives up on round {round}.", |seen| {
        let before = replaced_round(seen).filter(|before| before.round > 0)?;
        let is_open = seen.ids().skip(1).any(|client| !before.schedule.has_ended(client));
        is_open.then(|| Bindings::node(DATABASE).with("round", before.round))
    }),
];

impl Observe for TwoRows {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: LEVEL_KEPT,
        sentence: "No round has an anomaly that its isolation level forbids.",
        check: level_is_kept,
    }];
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const FACTS: &'static [Fact<Self>] = FACTS;
    const MARKS: &'static str =
        "Above a lane: a value that the client has read. Below it: a value that it has written.";

    fn observe(answers: &mut Answers, seen: &Transition<'_, Self>) {
        answers.observe(seen);
    }
    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([1..nodes, 0..1])
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] =
            &[Actor::the("database", Figure::Database), Actor::numbered("client", Figure::Person)];
        Cast::new(CAST)
    }
    fn clients(nodes: u16) -> Range<u16> {
        1..nodes
    }
    fn mark(seen: &Observation<'_, Self>) -> Option<EventMark> {
        match *seen.delivered()?.1 {
            Message::Result(_, Effect::Read(row, value)) => {
                Some(EventMark::new(equation(row, value)))
            }
            Message::Result(_, Effect::Wrote(row, value)) => {
                Some(EventMark::default().below(equation(row, value)))
            }
            _ => None,
        }
    }
    fn role(_: &u32, memory: &Volatile) -> Role {
        match memory {
            Volatile::Database(database) => {
                Role::member(database.level.name(), "D", Tone::Follower)
            }
            Volatile::Client(client) => match client.last {
                Some(Effect::Committed) => Role::client("committed", "✓", Tone::Good),
                Some(Effect::Aborted(_)) => Role::client("aborted", "✗", Tone::Bad),
                _ => Role::client("running", "C", Tone::Neutral),
            },
        }
    }
    fn view(nodes: &Nodes<'_>, node: NodeId) -> NodeView {
        let view = match nodes.memory(node) {
            Some(Volatile::Database(database)) => {
                let waiting = database.waiting.iter().map(|(by, _)| format!("T{by}"));
                NodeView::new(committed_rows(database))
                    .memory("rows", committed_rows(database), "The latest committed values.")
                    .memory("waiting", list(waiting, "none"), "Transactions that need a lock.")
                    .countdown(NextRound)
            }
            Some(Volatile::Client(client)) => NodeView::new(format!("T{node}")).memory(
                "result",
                list(client.last.map(Effect::text), "none"),
                "The result of the latest statement.",
            ),
            None => NodeView::default(),
        };
        view.disk(
            "round",
            nodes.disk(node).unwrap_or(&0),
            "The latest round that the node has started.",
        )
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().board(Board::Below(160)).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, trace: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, trace)
    }
    fn exhibits(nodes: &Nodes<'_>, _: &Answers, _: &Trace) -> Vec<Exhibit> {
        vec![schedule(nodes).into(), verdict(nodes).into()]
    }
}

fn schedule(nodes: &Nodes<'_>) -> Ledger {
    let steps = database(nodes).map_or(&[][..], |database| &database.schedule.0);
    let rows = nodes.ids().skip(1).map(|transaction| {
        let cells = steps
            .iter()
            .map(|step| if step.by == transaction { step.effect.cell() } else { Cell::default() });
        LedgerRow::new(format!("T{transaction}")).cells(cells)
    });
    Ledger::new("Schedule", "This round's statements, in the order in which the database ran them. Both rows start at 50.")
        .columns(1..=steps.len())
        .rows(rows)
}

fn verdict(nodes: &Nodes<'_>) -> Ledger {
    let ledger = Ledger::new(
        "Anomalies",
        "Each arrow means “must come before.” Its label names the two conflicting accesses: rw is a read, then a write.",
    );
    let found = anomalies(nodes);
    if found.is_empty() && finished(nodes.world()).is_none() {
        return ledger.rows([LedgerRow::new("This round").cell(Cell::new("not finished"))]);
    }
    if found.is_empty() {
        return ledger
            .rows([LedgerRow::new("This round").cell(Cell::new("serializable").tone(Tone::Good))]);
    }
    ledger.rows(found.iter().map(|violation| {
        let edges = violation.cycle.iter().map(|edge| {
            Cell::new(format!("T{} → T{}", edge.from + 1, edge.to + 1))
                .corner(edge.dependency.label())
        });
        // The history's final read is not one of the clients' transactions.
        let clients = violation.operations.iter().filter(|index| *index + 1 < nodes.ids().count());
        let involved = list(clients.map(|index| format!("T{}", index + 1)), "");
        let without_cycle = violation.cycle.is_empty().then(|| Cell::new(involved));
        LedgerRow::new(title(violation))
            .cells(edges.chain(without_cycle).map(|cell| cell.tone(Tone::Bad)))
    }))
}
