//! What a fault does to a round: a transaction that never commits, or a commit that its client never hears of.

use crate::common::absence::{absent, lost_anyway};
use crate::transaction_isolation::rules::database::Database;
use crate::transaction_isolation::spec::answers::Answers;
use crate::transaction_isolation::spec::{anomalies, committed_rows, database};
use crate::transaction_isolation::{
    DATABASE, Effect, Message, Row, Transaction, TwoRows, Volatile,
};
use engine::sim::free_play::{Aftermath, Fault, Work};
use engine::sim::{Cluster, Messages};

type After<'a> = Aftermath<'a, TwoRows>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    let Some(database) = database(after) else { return Some(no_database(after)) };
    lost_anyway(after)
        .or_else(|| unknown_outcome(after))
        .or_else(|| stalled(after, database))
        .or_else(|| whole_round(after, database))
}

pub fn next_work(_: &Cluster<'_, TwoRows>, _: &Answers) -> Work {
    Work::Ongoing
}

fn has_begun(database: &Database, transaction: Transaction) -> bool {
    database.schedule.0.iter().any(|step| step.by == transaction)
}

/// "T1 and T2".
fn names(transactions: &[Transaction]) -> String {
    Vec::from_iter(transactions.iter().map(|transaction| format!("T{transaction}"))).join(" and ")
}

fn no_database(after: &After<'_>) -> String {
    let Some(Volatile::Database(lost)) = after.forgotten() else {
        let start = if after.fault().is_repair() { "Despite the repair, the" } else { "The" };
        return format!(
            "{start} database is still down, so no transaction can read, write, or commit."
        );
    };
    let is_open =
        |client: &Transaction| has_begun(lost, *client) && !lost.schedule.has_ended(*client);
    let open = Vec::from_iter(after.ids().filter(is_open));
    if open.is_empty() {
        return "No transaction was open, but none can begin until the database is back."
            .to_owned();
    }
    format!(
        "{} will never commit: open transactions are lost with the database's memory.",
        names(&open)
    )
}

fn unknown_outcome(after: &After<'_>) -> Option<String> {
    let (id, Message::Result(_, effect)) = after.lost()? else { return None };
    let outcome = match effect {
        Effect::Committed => "has committed",
        Effect::Aborted(_) => "was aborted",
        _ => return None,
    };
    let client = id.to;
    Some(format!(
        "T{client} {outcome}, but node {client} never hears that, so it can't tell whether a retry is safe."
    ))
}

/// Told when the other transactions have gone as far as they can.
fn stalled(after: &After<'_>, database: &Database) -> Option<String> {
    if !after.is_silent() || database.round == 0 {
        return None;
    }
    let schedule = &database.schedule;
    let open = after.ids().skip(1).filter(|client| !schedule.has_ended(*client));
    let (stuck, cause) = match after.dropped() {
        Some((id, message)) => (
            Vec::from_iter(open.filter(|client| [id.from, id.to].contains(client))),
            format!("Nobody resends “{}”", message.label()),
        ),
        None => {
            let stuck = Vec::from_iter(open.filter(|client| !after.can_talk(DATABASE, *client)));
            let cause = absent(after.world(), DATABASE, stuck.iter().copied())?;
            (stuck, cause)
        }
    };
    if stuck.is_empty() {
        return None;
    }

    let has_any_begun = stuck.iter().any(|client| has_begun(database, *client));
    let verb = if has_any_begun { "commit" } else { "begin" };
    let has_written =
        |client: &Transaction| Row::ALL.iter().any(|row| schedule.has_written(*client, *row));
    let committed = Vec::from_iter(after.ids().filter(|client| schedule.has_committed(*client)));
    let rows = committed_rows(database);
    let effect = match database.waiting.iter().find(|(waiter, _)| !stuck.contains(waiter)) {
        Some((waiter, _)) => format!("T{waiter} is stuck too, waiting for a lock"),
        None if !committed.is_empty() => {
            format!("Only {} committed, leaving {rows}", names(&committed))
        }
        None if stuck.iter().any(has_written) => format!("Uncommitted writes don't count: {rows}"),
        None => format!("The rows stay at {rows}"),
    };
    Some(format!("{cause}, so {} can't {verb}. {effect}.", names(&stuck)))
}

fn whole_round(after: &After<'_>, database: &Database) -> Option<String> {
    after.fired("round-ended")?;
    if !after.ids().skip(1).all(|client| after.can_talk(DATABASE, client)) {
        return None;
    }

    let rows = committed_rows(database);
    if after.fault() == Fault::Cut {
        return Some(format!(
            "Clients talk only to the database, so the round still ends, with {rows}."
        ));
    }
    let verdict = match anomalies(after).first() {
        Some(violation) => violation.anomaly?.label().to_lowercase(),
        None => "serializable".to_owned(),
    };
    Some(format!(
        "In round {}, every transaction finishes again. The result is {verdict}: {rows}.",
        database.round
    ))
}
