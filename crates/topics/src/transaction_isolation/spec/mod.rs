//! What the database promises: invariants, liveness, assumptions, and facts.

pub mod answers;

use super::params::LEVEL_KEPT;
use super::rules::database::Database;
use super::schedule::newest;
use super::{DATABASE, Effect, Reason, Row, TwoRows, Volatile, equation};
use crate::common::absence::absent;
use answers::Answers;
use engine::sim::{
    Assumption, Bindings, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Observation, World,
    list,
};
use judge::{Anomaly, History, Violation};

const FINISH: &str = "rounds-finish";
/// A round of three transactions that wait for each other takes about 30 messages in a row.
const MESSAGE_US: u64 = 60_000;

pub type Nodes<'a> = Cluster<'a, TwoRows>;

pub const INVARIANTS: &[Invariant<TwoRows>] = &[Invariant {
    name: LEVEL_KEPT,
    sentence: "No round has an anomaly that its isolation level forbids.",
    check: level_is_kept,
}];

pub(super) fn database<'a>(nodes: &Nodes<'a>) -> Option<&'a Database> {
    match nodes.memory(DATABASE)? {
        Volatile::Database(database) => Some(database),
        Volatile::Client(_) => None,
    }
}

/// "Write skew (G2-item)"
pub fn title(violation: &Violation) -> String {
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

pub const ASSUMPTIONS: &[Assumption] = &[Assumption::durable_disks(
    "PostgreSQL: recovery restores the next transaction ID from the log",
)
.only(&[FINISH])];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    FINISH,
    "There is a round in which every transaction commits or aborts.",
    |_, _| 50 * MESSAGE_US,
    |world| finished(world).is_some(),
)
.behind_when(|world| {
    let Some(database) = database(&world.cluster()) else { return Some("the database is down") };
    if database.round == 0 || finished(world).is_some() {
        return None;
    }
    let open =
        (1..world.nodes()).map(NodeId).filter(|client| !database.schedule.has_ended(*client));
    if absent(world, DATABASE, open).is_some() {
        return Some("a client and the database can't reach each other");
    }
    world.in_flight_unordered().next().is_none().then_some("a transaction can't go on")
})
.stuck_when(|world| {
    let mut flights = world.in_flight_unordered();
    let is_slow = flights.any(|flight| flight.ends_us - flight.sent_us > MESSAGE_US);
    is_slow.then_some("messages take too long")
})];

/// The history of this round; `None` until all transactions have ended.
pub fn history(world: &World) -> Option<History> {
    finished(world).map(|database| database.schedule.history(world.nodes() - 1))
}

/// The database, if all transactions of its round have ended.
pub(super) fn finished(world: &World) -> Option<&Database> {
    let database = database(&world.cluster())?;
    (1..world.nodes()).all(|client| database.schedule.has_ended(NodeId(client))).then_some(database)
}

pub const FACTS: &[Fact<TwoRows>] = &[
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

/// "x=50, y=50"
pub(super) fn committed_rows(database: &Database) -> String {
    list(Row::ALL.map(|row| equation(row, newest(&database.schedule.committed(row)))), "")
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
