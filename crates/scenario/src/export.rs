//! A run for other tools: its events as data (JSON), and a log with vector clocks that ShiViz
//! draws.

use super::Scenario;
use super::deed::{Deed, Target};
use engine::sim::sorted::SortedMap;
use engine::sim::{
    ArgumentKind, Choice, CommandSpec, Event, Intervention, MessageId, Names, NodeId, ParamKind,
    ParamSpec, Scope, Timeline, World,
};
use serde::Serialize;
use std::fmt::Write as _;

/// Events that an export holds at most; it says so when there were more.
pub const EXPORT_EVENTS_MAX: u64 = 50_000;

/// One event of an exported run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ExportedEvent {
    /// Number of the step, from 0.
    pub step: u64,
    /// Virtual microseconds.
    pub time_us: u64,
    /// The node at which it happened.
    pub node: Option<u16>,
    /// What happened, in words.
    pub what: String,
    /// What the algorithm said about it.
    pub said: Vec<String>,
    /// The step that led to it.
    pub cause: Option<u64>,
    /// Whether the reader or the scenario did it.
    pub by_hand: bool,
    /// The node's vector clock after it, by node.
    pub clock: SortedMap<u16, u64>,
}

/// An exported run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Export {
    /// The algorithm's name.
    pub algorithm: &'static str,
    /// Size of the membership.
    pub nodes: u16,
    /// The seed for all random draws.
    pub seed: u64,
    /// Whether there were more events than an export holds.
    pub truncated: bool,
    /// The events in order.
    pub events: Vec<ExportedEvent>,
}

/// What happened, in words: the sentence of the event log.
pub fn sentence(timeline: &Timeline, event: &Event) -> String {
    let world = timeline.clock().world();
    let name = |node: NodeId| world.names().short(node);
    let way = |id: &MessageId| format!("from {} to {}", name(id.from), name(id.to));
    let message = event.message.as_ref().map_or_else(String::new, |flight| {
        world.names().within(&world.algorithm().describe(&*flight.payload))
    });
    match &event.what {
        Intervention::Do(choice) | Intervention::Scripted(choice, _) => {
            match (choice, event.reason) {
                (Choice::Drop(id), Some(reason)) => {
                    format!("lost {}, {reason}: {message}", way(id))
                }
                (Choice::Restart(node), _) if !event.by_hand => {
                    format!("{} starts", world.names().full(*node))
                }
                _ => choice_in_words(world, choice, &message),
            }
        }
        Intervention::Delay { message: id, by_us } => {
            format!("delayed by {} ms {}: {message}", by_us / 1_000, way(id))
        }
        Intervention::Hold(_) | Intervention::Release(_) => {
            deed_sentence(&event.what, &message, world.names())
        }
        Intervention::Manual(true) => "from here on nothing happens by itself".to_owned(),
        Intervention::Manual(false) => "the clock is in charge again".to_owned(),
        Intervention::Network { scope, conditions } => {
            let change = if conditions.is_some() { "changes" } else { "is back to normal" };
            match scope {
                Scope::Everywhere => format!("the network {change}"),
                Scope::Node(node) => {
                    format!("the network of {} {change}", world.names().full(*node))
                }
                Scope::Link(from, to) => {
                    format!("the link {}→{} {change}", name(*from), name(*to))
                }
            }
        }
    }
}

/// Describes a choice. `message` describes the message involved, if any.
pub fn choice_in_words(world: &World, choice: &Choice, message: &str) -> String {
    let algorithm = world.algorithm();
    let name = |node: &NodeId| world.names().full(*node);
    match choice {
        Choice::Fire(id) => {
            let timer = algorithm.timer(id.code).map_or("timer", |info| info.name);
            format!("{}: {timer}", world.names().short(id.node))
        }
        Choice::Command { node, call, .. } => {
            let command = algorithm
                .commands()
                .get(usize::from(call.command))
                .map_or("command", |spec| spec.name);
            let arguments: Vec<String> = call.arguments.iter().map(ToString::to_string).collect();
            format!("{} is asked: {command} {}", name(node), arguments.join(" "))
                .trim_end()
                .to_owned()
        }
        Choice::Customer(visit) => crate::customers::visit_in_words(*visit, world),
        Choice::Partition(groups) => {
            format!("partition: {}", groups_in_words(groups, world.names()))
        }
        Choice::ClockJump { node, by_us } => {
            format!("the clock of {} jumps by {} ms", name(node), by_us / 1_000)
        }
        Choice::ClockDrift { node, ppm: 0 } => {
            format!("the clock of {} runs at the true rate", name(node))
        }
        Choice::ClockDrift { node, ppm } => {
            let (tenths, way) =
                (ppm.unsigned_abs() / 1_000, if *ppm > 0 { "fast" } else { "slow" });
            format!("the clock of {} runs {}.{}% {way}", name(node), tenths / 10, tenths % 10)
        }
        Choice::Param { index, value } => {
            let spec = algorithm.params().get(usize::from(*index));
            format!(
                "\u{201c}{}\u{201d} is now {}",
                spec.map_or("a setting", |spec| spec.label),
                value_in_words(spec, *value)
            )
        }
        choice => deed_sentence(&Intervention::Do(choice.clone()), message, world.names()),
    }
}

/// Whether the number that a command returns is what its caller asked for. That is so for a read,
/// unless the algorithm's other commands, `all`, write texts: then the number is only a position.
pub fn returns_value(spec: &CommandSpec, all: &[CommandSpec]) -> bool {
    let writes_text = |other: &CommandSpec| {
        other.name != "read"
            && matches!(other.arguments.last(), Some((_, ArgumentKind::Text { .. })))
    };
    spec.name == "read" && !all.iter().any(writes_text)
}

/// The sentence of a deed whose only argument is its target.
fn deed_sentence(what: &Intervention, message: &str, names: Names) -> String {
    Deed::of(what).map_or_else(String::new, |deed| deed.sentence(Target::of(what), message, names))
}

/// A param's value: `off`, `8 entries`.
pub fn value_in_words(spec: Option<&ParamSpec>, value: i64) -> String {
    match spec.map(|spec| spec.kind) {
        Some(ParamKind::Toggle | ParamKind::Rule(_)) => {
            if value == 0 { "off" } else { "on" }.to_owned()
        }
        Some(ParamKind::Choice(options)) => usize::try_from(value)
            .ok()
            .and_then(|index| options.get(index))
            .map_or_else(|| value.to_string(), |name| (*name).to_owned()),
        Some(ParamKind::Range { unit: "%", .. }) => format!("{value}%"),
        Some(ParamKind::Range { unit, .. }) => format!("{value} {unit}").trim_end().to_owned(),
        None => value.to_string(),
    }
}

/// `0 1 | 2 3 4`.
pub fn groups_in_words(groups: &[u8], names: Names) -> String {
    let mut by_group: SortedMap<u8, Vec<String>> = SortedMap::new();
    for (node, group) in (0u16..).zip(groups) {
        by_group.get_or_insert_with(*group, Vec::new).push(names.short(NodeId(node)));
    }
    by_group.values().map(|nodes| nodes.join(" ")).collect::<Vec<_>>().join(" | ")
}

/// Replays `scenario` up to its moment and writes down every event.
pub fn export(scenario: &Scenario) -> Result<Export, super::Invalid> {
    let mut timeline = scenario.timeline()?;
    let mut clocks: SortedMap<NodeId, SortedMap<u16, u64>> = SortedMap::new();
    let mut stamps: SortedMap<u64, SortedMap<u16, u64>> = SortedMap::new();
    let mut export = Export {
        algorithm: scenario.entry()?.name,
        nodes: scenario.nodes,
        seed: scenario.seed,
        truncated: false,
        events: Vec::new(),
    };
    let end = scenario.moment.at;
    loop {
        if timeline.step_count() >= EXPORT_EVENTS_MAX {
            export.truncated = true;
            break;
        }
        if timeline.at() >= end || !timeline.step().unwrap_or(false) {
            break;
        }
        let Some(event) = timeline.record().trace.last().cloned() else { break };
        if event.time_us > end.time_us {
            break;
        }
        let mut stamp = SortedMap::new();
        if let Some(node) = event.actor {
            let clock = clocks.get_or_insert_with(node, SortedMap::new);
            for (of, count) in
                event.cause.and_then(|cause| stamps.get(&cause)).into_iter().flatten()
            {
                let known = clock.get_or_insert_with(*of, || 0);
                *known = (*known).max(*count);
            }
            *clock.get_or_insert_with(node.0, || 0) += 1;
            stamp = clock.clone();
            stamps.insert(event.step, stamp.clone());
        }
        export.events.push(ExportedEvent {
            step: event.step,
            time_us: event.time_us,
            node: event.actor.map(|node| node.0),
            what: sentence(&timeline, &event),
            said: event.said.clone(),
            cause: event.cause,
            by_hand: event.by_hand,
            clock: stamp,
        });
    }
    Ok(export)
}

/// An export as JSON. Written by hand: it is the one thing that the page writes as JSON, and a
/// general writer would cost a tenth of the page's program. Numbers are exact here, but above 2^53
/// most readers of JSON round them.
pub fn json(export: &Export) -> String {
    let events: Vec<String> = export.events.iter().map(event_json).collect();
    format!(
        "{{\"algorithm\":{},\"nodes\":{},\"seed\":{},\"truncated\":{},\"events\":[\n{}\n]}}\n",
        json_text(export.algorithm),
        export.nodes,
        export.seed,
        export.truncated,
        events.join(",\n")
    )
}

fn event_json(event: &ExportedEvent) -> String {
    let said: Vec<String> = event.said.iter().map(|why| json_text(why)).collect();
    let clock: Vec<String> =
        event.clock.iter().map(|(of, count)| format!("\"{of}\":{count}")).collect();
    let or_null =
        |number: Option<u64>| number.map_or_else(|| "null".to_owned(), |number| number.to_string());
    format!(
        "{{\"step\":{},\"time_us\":{},\"node\":{},\"what\":{},\"said\":[{}],\"cause\":{},\"by_hand\":{},\"clock\":{{{}}}}}",
        event.step,
        event.time_us,
        or_null(event.node.map(u64::from)),
        json_text(&event.what),
        said.join(","),
        or_null(event.cause),
        event.by_hand,
        clock.join(",")
    )
}

/// Quotes and escapes a JSON string (RFC 8259, section 7).
fn json_text(text: &str) -> String {
    format!("\"{}\"", one_line(&text.replace('\\', "\\\\").replace('"', "\\\"")))
}

/// Escapes anything that a parser might treat as a line break: control characters, and the two
/// Unicode separators that JavaScript's `.` does not match.
fn one_line(text: &str) -> String {
    let mut line = String::with_capacity(text.len());
    for c in text.chars() {
        if c.is_control() || matches!(c, '\u{2028}' | '\u{2029}') {
            // Writing into a String cannot fail.
            let _ = write!(line, "\\u{:04x}", u32::from(c));
        } else {
            line.push(c);
        }
    }
    line
}

/// The regular expression with which ShiViz reads [`shiviz_log`].
pub const SHIVIZ_PATTERN: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// The run as a log with vector clocks. Events without a node (a cut, a lost message) have no place
/// in it.
pub fn shiviz_log(export: &Export) -> String {
    let mut log = String::new();
    for event in &export.events {
        let Some(node) = event.node else { continue };
        let clock: Vec<String> =
            event.clock.iter().map(|(of, count)| format!("\"node{of}\":{count}")).collect();
        // Writing into a String cannot fail.
        let _ = writeln!(log, "node{node} {{{}}}\n{}", clock.join(", "), one_line(&event.what));
    }
    log
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    /// Every character that some parser treats as a line break.
    const LINE_ENDS: &str = "\n\r\u{b}\u{c}\u{1c}\u{1d}\u{1e}\u{85}\u{2028}\u{2029}";

    fn event(what: &str) -> ExportedEvent {
        ExportedEvent {
            step: 7,
            time_us: 412_000,
            node: Some(2),
            what: what.to_owned(),
            said: vec![format!("line one{LINE_ENDS}line two\u{1}"), "Ω → 3".to_owned()],
            cause: None,
            by_hand: true,
            clock: SortedMap::from([(0, 1), (2, 5)]),
        }
    }

    fn export(events: Vec<ExportedEvent>) -> Export {
        Export { algorithm: "Raft", nodes: 3, seed: u64::MAX, truncated: false, events }
    }

    #[test]
    fn the_log_has_two_lines_for_each_event_whatever_its_text_is() {
        let mut typed: Vec<ExportedEvent> =
            LINE_ENDS.chars().map(|end| event(&format!("insert a{end}b {{c}}{end}"))).collect();
        typed.push(event("node1 {\"node1\":1}"));
        let log = shiviz_log(&export(typed.clone()));
        let lines: Vec<&str> =
            log.split(|c| LINE_ENDS.contains(c)).filter(|line| !line.is_empty()).collect();
        assert_eq!(lines.len(), 2 * typed.len(), "{lines:?}");
        for pair in lines.chunks(2) {
            let (host, clock) = pair[0].split_once(' ').unwrap();
            let clock: serde_json::Value = serde_json::from_str(clock).unwrap();
            assert_eq!((host, &clock["node2"]), ("node2", &5.into()));
        }
    }

    #[test]
    fn json_says_what_the_export_holds_whatever_its_texts_are() {
        let event = event("client 0 asks 2: write \"x\\y\"");
        let other = ExportedEvent {
            node: None,
            said: Vec::new(),
            cause: Some(7),
            clock: SortedMap::new(),
            ..event.clone()
        };
        let export = export(vec![event, other]);
        let text = json(&export);
        let read: serde_json::Value = serde_json::from_str(&text).unwrap();
        assert_eq!(read, serde_json::to_value(&export).unwrap());
        assert_eq!(text.split(|c| LINE_ENDS.contains(c)).count(), 5, "{text}");
    }
}
