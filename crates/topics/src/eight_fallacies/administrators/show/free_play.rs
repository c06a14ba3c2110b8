//! What a fault does to the connection, and to the queries that use it.

use crate::common::absence::{lost_anyway, repaired};
use crate::eight_fallacies::administrators::{
    APPLICATION, Administrators, DATABASE, GATEWAY, Message, Volatile,
};
use crate::eight_fallacies::show::{blocked, clear, was_dropped};
use engine::sim::free_play::{Aftermath, Fault};
use engine::sim::{Choice, Messages, NodeId};

type After<'a> = Aftermath<'a, Administrators>;

const QUERY_PATH: &[NodeId] = &[APPLICATION, GATEWAY, DATABASE, GATEWAY, APPLICATION];

pub fn consequence(after: &After<'_>) -> Option<String> {
    match after.fault() {
        _ if after.is_down(APPLICATION) => lost_anyway(after).or_else(|| application_down(after)),
        Fault::Drop(_) => lost_anyway(after).or_else(|| dropped(after)),
        _ => unanswered(after).or_else(|| query_ended(after)),
    }
}

fn application_down(after: &After<'_>) -> Option<String> {
    let effect = match after.fired("forgotten") {
        Some(_) => "no ping comes, and the gateway forgets the idle connection",
        None if is_open(after) => return None,
        None => "nobody pings or queries",
    };
    Some(format!("{}the application is down, so {effect}.", repaired(after, "but")))
}

fn dropped(after: &After<'_>) -> Option<String> {
    let (_, message) = after.dropped()?;
    let cause = was_dropped(message);
    Some(match message {
        Message::Ping if after.fired("forgotten").is_some() => {
            format!(
                "{cause}, and nothing else arrives in time: the gateway forgets the connection."
            )
        }
        Message::Ping if !is_open(after) => {
            format!("{cause}, but the gateway had already forgotten the connection.")
        }
        Message::Ping => {
            let (_, next) = after.delivered().filter(|(id, _)| id.to == GATEWAY)?;
            let next = next.label();
            format!("{cause}, but the next message, “{next}”, arrives within the idle limit.")
        }
        Message::Pong(_) => {
            format!("{cause}, but nobody waits for it. Its ping has already reset the idle timer.")
        }
        _ if after.fired("answered").is_some() => {
            format!("{cause}, but the application still gets an answer.")
        }
        _ if !has_timed_out(after) => return None,
        Message::Open | Message::Opened(_) => {
            format!("{cause}, so the application times out, and asks for a connection again.")
        }
        Message::Query(_) | Message::Answer(_) => format!(
            "{cause}. The application can't tell that from a forgotten connection, so it asks for \
             a new one."
        ),
    })
}

fn unanswered(after: &After<'_>) -> Option<String> {
    if !has_timed_out(after) {
        return None;
    }
    let cause = blocked(after, QUERY_PATH)?;
    Some(format!("{cause}. The application times out, and asks for a new connection."))
}

fn query_ended(after: &After<'_>) -> Option<String> {
    let start = clear(after, QUERY_PATH)?;
    if let Some(answered) = after.fired("answered") {
        return Some(format!("{start}query {} is answered.", answered.value("query")?));
    }

    let query = after.fired("query-lost")?.value("query")?;
    Some(format!("{start}query {query} arrives, but the gateway no longer knows its connection."))
}

fn is_open(after: &After<'_>) -> bool {
    matches!(after.memory(GATEWAY), Some(Volatile::Gateway { is_open: true, .. }))
}

/// Whether the application has stopped waiting in this step.
fn has_timed_out(after: &After<'_>) -> bool {
    matches!(after.event().choice(), Some(Choice::Fire(_)))
        && after.sent().any(|(_, message)| *message == Message::Open)
}
