//! Reads a log in ShiViz's format, and infers its messages from its vector clocks.
//!
//! An event has a host, a text, and a vector clock as a JSON object. As in ShiViz, a regular
//! expression on the first line says where they are, and one on the second line separates
//! executions. Without one, the first event sets the layout:
//!
//! ```text
//!   api got reply {"api":2, "db":2}    on one line
//!
//!   api {"api":2, "db":2}              clock first, as in this site's export
//!   got reply
//!
//!   got reply                          text first, ShiViz's default
//!   api {"api":2, "db":2}
//! ```
//!
//! Events may come in any order. Each host numbers its own events 1, 2, 3, and so on, and a missing entry
//! means 0. Of several executions, the first is loaded.

mod layout;
mod pattern;

use super::replay::Command;
use super::vector::Vector;
use crate::common::text::several;
use engine::sim::sorted::{SortedMap, sort_by_key};
use engine::sim::timeline::Entry;
use engine::sim::{
    Choice, CommandId, ImportedRun, Intervention, MessageId, NodeId, Position, limits,
};
use std::sync::OnceLock;

/// A log with more hosts is refused.
pub const HOSTS_MAX: u16 = 30;
/// A log with a single host gets an idle node beside it.
pub const NODES_MIN: u16 = 2;
/// Longer texts are cut off. At four bytes a character, this fits a command.
const CHARS_MAX: usize = limits::TEXT_ARGUMENT_BYTES_MAX / 4;
/// A log has no times, so an event is placed at its Lamport stamp times this.
const TICK_US: u64 = 50_000;

/// A lost update: both clients write back what they read, plus one.
pub const EXAMPLE: &str = r#"ann get {"ann":1}
db n is 5 {"ann":1, "db":1}
bob get {"bob":1}
db n is 5 {"ann":1, "db":2, "bob":1}
ann put 6 {"ann":2, "db":1}
db n = 6 {"ann":2, "db":3, "bob":1}
bob put 6 {"ann":1, "db":2, "bob":2}
db n = 6 {"ann":2, "db":4, "bob":2}
"#;

/// An event as it is written.
struct Record<'a> {
    /// The line of its clock, from 1.
    line: usize,
    host: &'a str,
    text: &'a str,
    clock: Vec<(&'a str, u32)>,
}

/// The events of one execution as they are written.
struct Log<'a> {
    records: Vec<Record<'a>>,
    /// What was left out, in phrases.
    remarks: Vec<String>,
}

/// Loads a log by regular expressions. `None` if none applies to it.
type PatternImport = fn(&str) -> Option<Result<ImportedRun, String>>;
static PATTERN_IMPORT: OnceLock<PatternImport> = OnceLock::new();

struct Event<'a> {
    line: usize,
    node: NodeId,
    text: &'a str,
    clock: Vector,
    lamport: u64,
    /// The events whose messages it received, by index.
    senders: Vec<usize>,
}

/// Lets [`import`] use regular expressions in a browser; elsewhere it always does. Their engine is
/// linked where this is called, so a lesson can play before it has loaded.
pub fn enable_patterns() {
    PATTERN_IMPORT.get_or_init(|| pattern::import);
}

/// Turns a log into a run. A log that is too long for a run is cut off at a consistent cut.
///
/// ```
/// use topics::vector_clocks::shiviz::{EXAMPLE, import};
///
/// assert_eq!(import(EXAMPLE).unwrap().summary, "8 events on 3 hosts");
/// ```
pub fn import(log: &str) -> Result<ImportedRun, String> {
    #[cfg(not(target_arch = "wasm32"))]
    enable_patterns();
    let log = judge::format::encoding::normalize(log);
    let by_pattern = || {
        let import = PATTERN_IMPORT.get()?;
        // An expression that spans lines allows no spaces before their ends.
        let trimmed = || log.lines().map(str::trim_end).collect::<Vec<_>>().join("\n");
        match import(&log) {
            found @ Some(Ok(_)) => found,
            failed => import(&trimmed()).filter(Result::is_ok).or(failed),
        }
    };
    let by_layout = || layout::parse(&log).and_then(to_run);
    if log.trim_start().lines().next().is_some_and(is_pattern) {
        by_pattern().unwrap_or_else(by_layout)
    } else {
        by_layout().or_else(|error| by_pattern().unwrap_or(Err(error)))
    }
}

/// Whether a line at the top of a log is a regular expression, for events or for executions.
fn is_pattern(line: &str) -> bool {
    ["(?<clock>", "(?<host>", "(?<trace>"].iter().any(|group| line.contains(group))
}

/// The remark on a log with several executions.
fn first_execution(name: &str, count: usize) -> Option<String> {
    let name = if name.is_empty() { String::new() } else { format!(", “{}”", truncate(name)) };
    (count > 1)
        .then(|| format!("only the first of {count} executions{name} (delete it to see the next)"))
}

fn to_run(Log { records, mut remarks }: Log<'_>) -> Result<ImportedRun, String> {
    let mut hosts = Vec::new();
    for Record { line, host, .. } in &records {
        if !hosts.contains(host) {
            hosts.push(*host);
        }
        if hosts.len() > usize::from(HOSTS_MAX) {
            return Err(format!(
                "Line {line}: a log can have at most {HOSTS_MAX} hosts. Record a smaller run."
            ));
        }
    }
    if hosts.is_empty() {
        return Err("The log has no events. Paste a log, or choose a file.".to_owned());
    }
    let mut events =
        records.iter().map(|record| resolve(record, &hosts)).collect::<Result<Vec<_>, _>>()?;
    infer_messages(&mut events, &hosts)?;
    let texts = events.iter().map(|event| event.text).chain(hosts.iter().copied());
    if let long @ 1.. = texts.filter(|text| text.chars().nth(CHARS_MAX).is_some()).count() {
        remarks.push(format!("{} shortened to {CHARS_MAX} characters", several(long, "text")));
    }
    let mut run = schedule(&events, &hosts);
    remarks.iter().for_each(|remark| run.summary += &format!("; {remark}"));
    Ok(run)
}

/// Parses what is between a clock's braces. The error is a sentence.
fn read_clock(line: usize, entries: &str) -> Result<Vec<(&str, u32)>, String> {
    parse_clock(entries).ok_or_else(|| {
        format!("Line {line}: write the clock as quoted hosts and whole numbers, such as {{\"api\":2, \"db\":1}}.")
    })
}

/// A host's name may contain commas and colons. TLA+ writes a backslash before each quote.
fn parse_clock(mut rest: &str) -> Option<Vec<(&str, u32)>> {
    let mut clock = Vec::new();
    while !rest.trim_start().is_empty() {
        let quote = if rest.trim_start().starts_with('\\') { "\\\"" } else { "\"" };
        let (host, after) = rest.trim_start().strip_prefix(quote)?.split_once(quote)?;
        let after = after.trim_start().strip_prefix(':')?;
        let (count, after) = after.split_once(',').unwrap_or((after, ""));
        clock.push((host, count.trim().parse().ok()?));
        rest = after;
    }
    Some(clock)
}

/// Replaces the names of hosts with nodes.
fn resolve<'a>(record: &Record<'a>, hosts: &[&str]) -> Result<Event<'a>, String> {
    let Record { line, host, text, .. } = *record;
    let node_of = |name: &str| {
        let found = nodes(hosts).find(|node| hosts[node.index()] == name);
        found.ok_or_else(|| {
            format!(
                "Line {line}: the clock mentions “{}”, which has no events. Add that host's log.",
                truncate(name)
            )
        })
    };
    let (node, mut clock) = (node_of(host)?, Vector::zero(HOSTS_MAX));
    for (name, count) in record.clock.iter().filter(|(_, count)| *count > 0) {
        clock.raise(node_of(name)?, *count);
    }
    Ok(Event { line, node, text, clock, lamport: 0, senders: Vec::new() })
}

/// The indices of each host's events, in the order of its own clock entry.
fn by_host(events: &[Event<'_>], hosts: &[&str]) -> Result<Vec<Vec<usize>>, String> {
    let mut lanes = vec![Vec::new(); hosts.len()];
    for index in sorted(events, &|event| event.clock.get(event.node).into()) {
        let Event { line, node, clock, .. } = &events[index];
        let lane = &mut lanes[node.index()];
        lane.push(index);
        let (found, expected) = (clock.get(*node), lane.len());
        if found as usize != expected {
            let host = truncate(hosts[node.index()]);
            return Err(format!(
                "Line {line}: expected event {expected} of “{host}”, but its clock says {found}. Each host must number its events 1, 2, 3, and so on."
            ));
        }
    }
    Ok(lanes)
}

/// An event received a message from each event that is new in its clock, unless it learned of that event
/// through another. Also assigns Lamport stamps.
fn infer_messages(events: &mut [Event<'_>], hosts: &[&str]) -> Result<(), String> {
    let lanes = by_host(events, hosts)?;
    // A cause has a lower sum than its effect.
    for index in
        sorted(events, &|event| nodes(hosts).map(|node| u64::from(event.clock.get(node))).sum())
    {
        let Event { line, node: own, ref clock, .. } = events[index];
        // The latest earlier event of each host.
        let mut causes = Vec::new();
        for node in nodes(hosts) {
            let count = clock.get(node) - u32::from(node == own);
            let Some(position) = count.checked_sub(1) else { continue };
            let Some(&cause) = lanes[node.index()].get(position as usize) else {
                let host = truncate(hosts[node.index()]);
                return Err(format!(
                    "Line {line}: the clock refers to event {count} of “{host}”, which is missing. Add the rest of that host's log."
                ));
            };
            let earlier = &events[cause];
            if !clock.covers(&earlier.clock) || earlier.clock.get(own) == clock.get(own) {
                return Err(format!(
                    "Line {line}: this event follows the one on line {}, but its clock is not ahead of that one's. Check how clocks are merged.",
                    earlier.line
                ));
            }
            causes.push(cause);
        }
        let is_sender = |cause: &usize| {
            let node = events[*cause].node;
            node != own
                && causes
                    .iter()
                    .all(|other| other == cause || events[*other].clock.get(node) < clock.get(node))
        };
        let senders = causes.iter().copied().filter(is_sender).collect();
        events[index].lamport =
            1 + causes.iter().map(|cause| events[*cause].lamport).max().unwrap_or(0);
        events[index].senders = senders;
    }
    Ok(())
}

/// Writes the events as a journal, in Lamport order, for as long as they fit.
fn schedule(events: &[Event<'_>], hosts: &[&str]) -> ImportedRun {
    let count = u16::try_from(hosts.len()).unwrap_or(HOSTS_MAX).max(NODES_MIN);
    let mut recipients = vec![Vec::new(); events.len()];
    for event in events {
        event.senders.iter().for_each(|sender| recipients[*sender].push(event.node));
    }
    let started = Position { time_us: 0, after: count.into() };
    let mut journal = vec![Entry { at: started, what: Intervention::Manual(true) }];
    for node in nodes(hosts) {
        push(&mut journal, 0, command(node, 0, Command::Name(truncate(hosts[node.index()]))));
    }
    // Inferred messages never overtake each other, so the k-th to arrive on a link is the k-th sent.
    let mut delivered: SortedMap<(NodeId, NodeId), u32> = SortedMap::new();
    let (mut loaded, mut time_us) = (0, 0);
    for index in sorted(events, &|event| event.lamport) {
        let Event { node: to, text, ref clock, lamport, ref senders, .. } = events[index];
        if journal.len() + senders.len() >= limits::INTERVENTIONS_MAX {
            break;
        }
        time_us = lamport * TICK_US;
        for from in senders.iter().map(|sender| events[*sender].node) {
            let k = delivered.get_or_insert_with((from, to), || 0);
            push(&mut journal, time_us, Choice::Deliver(MessageId { from, to, k: *k, copy: 0 }));
            *k += 1;
        }
        let log = Command::Log {
            text: truncate(text),
            recipients: std::mem::take(&mut recipients[index]),
        };
        push(&mut journal, time_us, command(to, clock.get(to), log));
        loaded += 1;
    }
    let (all, hosts) = (events.len(), hosts.len());
    let part = if loaded < all { format!("the first {loaded} of ") } else { String::new() };
    let summary = format!("{part}{} on {}", several(all, "event"), several(hosts, "host"));
    ImportedRun { summary, nodes: count, journal, end_us: time_us + TICK_US }
}

fn push(journal: &mut Vec<Entry>, time_us: u64, choice: Choice) {
    let previous = journal.last().filter(|last| last.at.time_us == time_us);
    let at = Position { time_us, after: previous.map_or(0, |last| last.at.after + 1) };
    journal.push(Entry { at, what: Intervention::Scripted(choice, Vec::new()) });
}

fn command(node: NodeId, k: u32, command: Command) -> Choice {
    Choice::Command { id: CommandId { client: node.0, k }, node, call: command.into() }
}

fn nodes(hosts: &[&str]) -> impl Iterator<Item = NodeId> + use<> {
    (0..HOSTS_MAX).map(NodeId).take(hosts.len())
}

/// The indices of the events, ordered by a key.
fn sorted(events: &[Event<'_>], key: &dyn Fn(&Event<'_>) -> u64) -> Vec<usize> {
    let mut keyed: Vec<(usize, u64)> = events.iter().map(key).enumerate().collect();
    sort_by_key(&mut keyed, |(_, key)| *key);
    keyed.into_iter().map(|(index, _)| index).collect()
}

fn truncate(text: &str) -> String {
    text.chars().take(CHARS_MAX).collect()
}
