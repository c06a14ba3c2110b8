//! How a rush stands, in words. Its requests are too many to tell, so the reports take turns: the
//! database's line, who is in it, and what becomes of the answers.

use super::key_steps::placed;
use crate::audit::{self, LINE_MAX};
use crate::machine::message::Call;
use crate::machine::{Machine, cache};
use crate::params::{ITEMS, LIFETIME, RATE};
use crate::system::{Part, System};
use engine::sim::sorted::SortedSet;
use engine::sim::{Bindings, Observation};
use scenario::words::count;

type Seen<'a> = Observation<'a, Machine>;

/// A report about every two seconds.
pub fn report(seen: &Seen<'_>) -> Option<Bindings> {
    let visits = seen.changed(|disk, _| disk.visits.len())?;
    let between = 2 * seen.params().count(RATE) as usize;
    if !visits.is_multiple_of(between) {
        return None;
    }

    let database = System::of(seen.params()).node(Part::Database)?;
    let line: Vec<&Call> = seen.memory(database)?.line.iter().map(|(_, call)| &**call).collect();
    let calls = format!("Node {database} has {} in line", count(line.len() as u64, "call"));
    let is_wasted = line.first().is_some_and(|call| !audit::is_awaited(seen, call.job.caller()));

    let state = match visits / between % 3 {
        _ if line.len() < LINE_MAX => calls + &cached(seen),
        2 if is_wasted => format!(
            "Node {database} works on a call that has timed out, so its answer is thrown away{}",
            cached(seen)
        ),
        0 => calls + &senders(&line),
        _ => format!("{calls}, and serves {LINE_MAX} a second. A step waits only 1 s"),
    };
    let bindings = Bindings::node(database).with("state", state);
    Some(match line.last().filter(|_| line.len() >= LINE_MAX) {
        Some(call) => placed(bindings, call.job.work.ticket, call.job.at.into()),
        None => bindings,
    })
}

/// Tells a stampede, in which many requests want one row, from a storm of retries.
fn senders(line: &[&Call]) -> String {
    let requests: SortedSet<_> = line.iter().map(|call| call.job.work.ticket).collect();
    let rows: SortedSet<_> = line.iter().map(|call| call.job.work.item).collect();
    let requests = count(requests.len() as u64, "request");
    format!(". They come from {requests}, and want only {}", count(rows.len() as u64, "row"))
}

/// A further sentence, if there is a cache.
fn cached(seen: &Seen<'_>) -> String {
    let node = System::of(seen.params()).node(Part::Cache);
    let Some(memory) = node.and_then(|node| seen.memory(node)) else { return String::new() };

    let items = count(seen.params().count(ITEMS).into(), "price");
    let lifetime = if seen.params().on(LIFETIME) { ", and drops each after 5 s" } else { "" };
    format!(". The cache holds {} of {items}{lifetime}", cache::held(memory))
}
