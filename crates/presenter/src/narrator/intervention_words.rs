//! An intervention as a sentence, for a lesson that has no caption of its own for it.

use super::network_words::network_change;
use crate::units::{NumberFormat, Unit, UnitKind, param_in_words};
use engine::sim::free_play::Refusal;
use engine::sim::{
    Argument, Choice, CommandCall, Intervention, MessageId, Names, NodeId, Operation, Outcome,
    ParamSpec, Status, Timeline, World, capital,
};
use lessons::goal::deed;
use scenario::deed::Target;
use scenario::export::{choice_in_words, returns_value};
use scenario::words::thousands;
use std::collections::BTreeMap;

/// The intervention of that step of the run; `None` if it is nothing to tell.
pub fn as_sentence(what: &Intervention, step: u64, timeline: &Timeline) -> Option<String> {
    let words = match (what, Target::of(what)) {
        (_, Target::Message(id)) => format!("{} {}", message(id, step, timeline), fate(what)),
        (Intervention::Network { scope, conditions }, _) => {
            network_change(*scope, *conditions, step, timeline)
        }
        (Intervention::Do(choice) | Intervention::Scripted(choice, _), _) => {
            other(choice, timeline)
        }
        _ => return None,
    };
    Some(format!("{}.", capital(&words)))
}

/// An intervention that is done to this `object`, without an article: "crash of node 2".
pub fn as_noun(what: &Intervention, object: &str, world: &World) -> String {
    match (deed(what), what) {
        (_, Intervention::Do(Choice::Command { call, .. })) => {
            format!("request {} to {object}", quoted(&request(call, world)))
        }
        (_, Intervention::Do(Choice::Param { index, .. })) => {
            format!("change to {}", quoted(world.algorithm().params()[usize::from(*index)].label))
        }
        (name @ ("cut" | "partition"), _) => name.to_owned(),
        ("heal" | "mend", _) => "repair of the network".to_owned(),
        ("network", _) => "change to the network".to_owned(),
        ("clock", _) => format!("change to {object}'s clock"),
        ("timeout", _) => format!("early timeout at {object}"),
        ("deliver", _) => format!("early delivery of {object}"),
        ("resume", _) => format!("waking of {object}"),
        ("tamper", _) => format!("tampering with {object}"),
        ("hold", _) => format!("hold on {object}"),
        (name, _) => format!("{name} of {object}"),
    }
}

/// In quotation marks. Those inside become single ones.
pub fn quoted(words: &str) -> String {
    let inner = words.replace('\u{201c}', "\u{2018}").replace('\u{201d}', "\u{2019}");
    format!("\u{201c}{inner}\u{201d}")
}

/// Names a message by its label, as long as the trace has it.
fn message(id: MessageId, step: u64, timeline: &Timeline) -> String {
    let world = timeline.clock().world();
    let names = world.names();
    let flight = timeline.record().trace.event(step).and_then(|event| event.message.as_ref());
    let label = flight.map(|flight| names.within(&world.algorithm().label(&*flight.payload)));
    let name = label.map_or("a message".to_owned(), |label| format!("\u{201c}{label}\u{201d}"));
    format!("{name} from {} to {}", names.full(id.from), names.full(id.to))
}

fn fate(what: &Intervention) -> &'static str {
    match deed(what) {
        "drop" => "is dropped",
        "hold" => "is held back",
        "release" => "is released",
        "delay" => "is delayed",
        "duplicate" => "is duplicated",
        "tamper" => "is tampered with",
        _ => "arrives",
    }
}

fn other(choice: &Choice, timeline: &Timeline) -> String {
    let world = timeline.clock().world();
    match choice {
        Choice::Param { index, value } => {
            let spec = world.algorithm().params().get(usize::from(*index));
            let label = spec.map_or("", |spec| spec.label);
            let value = spec.map_or_else(|| value.to_string(), |spec| in_both_units(spec, *value));
            match label.ends_with(" is") {
                true => format!("{label} now {value}"),
                false => format!("\u{201c}{label}\u{201d} is now set to {value}"),
            }
        }
        Choice::Command { node, call, .. } => {
            let verb = if world.names().is_client(*node) { "tries" } else { "is asked" };
            format!("{} {verb} to {}", world.names().full(*node), request(call, world))
        }
        // Not every node has a disk to restart from.
        Choice::Restart(node) => format!("{} restarts", world.names().full(*node)),
        Choice::Partition(groups) => {
            partition(groups.get(..world.active_nodes().into()).unwrap_or(groups), world.names())
        }
        Choice::Fire(timer) => {
            let name = world.algorithm().timer(timer.code).map_or("timer", |info| info.name);
            format!("the timer \u{201c}{name}\u{201d} of {} fires", world.names().full(timer.node))
        }
        choice => choice_in_words(world, choice, ""),
    }
}

/// Settings shows a rate by the second, and an experiment's card by the minute.
fn in_both_units(spec: &ParamSpec, value: i64) -> String {
    let unit = Unit::of_param(spec);
    let words = param_in_words(spec, value);
    if unit.kind != UnitKind::PerMinute {
        return words;
    }
    format!("{words} ({} {})", NumberFormat::Number.in_words(value), unit.label)
}

/// What is asked for: "write x = 7". A learner's script has no words of its own for that.
pub fn request(call: &CommandCall, world: &World) -> String {
    if let Some(words) = world.algorithm().request_in_words(call) {
        // A reader's own text is quoted as it was typed.
        let is_quoting = words.contains('\u{201c}');
        return if is_quoting { words } else { world.names().within(&words) };
    }

    let commands = world.algorithm().commands();
    let Some(spec) = commands.get(usize::from(call.command)) else { return String::new() };
    let verb = spec.name.replace('-', " ");
    match &call.arguments[..] {
        [] => verb,
        [Argument::Text(text)] => format!("{verb} \u{201c}{text}\u{201d}"),
        [only] => format!("{verb} {only}"),
        several => {
            let named = spec.arguments.iter().zip(several);
            let named = Vec::from_iter(named.map(|((name, _), value)| format!("{name} {value}")));
            format!("{verb} with {}", named.join(", "))
        }
    }
}

/// A request that could not be made, as a sentence.
pub fn refusal_in_words(refusal: &Refusal, world: &World) -> String {
    let node = capital(&world.names().full(refusal.node));
    let status = if refusal.status == Status::Paused { "paused" } else { "down" };
    format!("{node} is {status}, so it can\u{2019}t {}.", request(&refusal.call, world))
}

/// A sentence with the reason, if the request was refused in the instant in which it was made.
pub fn refused_at_once(operation: &Operation, world: &World) -> Option<String> {
    let Some((done_us, Outcome::Refused(_))) = operation.done else { return None };
    (done_us == operation.invoked_us).then(|| format!("That {}.", answer(operation, false, world)))
}

/// What has become of a request: "returns 7".
pub fn answer(operation: &Operation, has_history: bool, world: &World) -> String {
    let commands = world.algorithm().commands();
    let spec = &commands[usize::from(operation.call.command)];
    match operation.done {
        None => "is still unanswered".to_owned(),
        Some((_, Outcome::Refused(why))) => {
            format!("is refused ({})", quoted(world.names().within(why).trim_end_matches('.')))
        }
        Some((_, Outcome::Done(number))) => match world.algorithm().answer(number) {
            Some(value) => format!("returns {value}"),
            None if has_history && returns_value(spec, &commands) => format!("returns {number}"),
            None => "is answered".to_owned(),
        },
    }
}

/// The interventions of one instant, each with its step. More than two are counted.
pub fn together_in_words(entries: &[(u64, Intervention)], timeline: &Timeline) -> Option<String> {
    let sentences = entries.iter().filter_map(|(step, what)| as_sentence(what, *step, timeline));
    let mut sentences = Vec::from_iter(sentences);
    sentences.dedup();
    let last = sentences.last()?;

    if sentences.len() <= 2 {
        return Some(sentences.join(" "));
    }

    let kind = deed(&entries.first()?.1);
    let are_alike = entries.iter().all(|(_, what)| deed(what) == kind);
    let count = thousands(entries.len() as u64);
    let last_of_many = || format!("{last} That is the last of {count} moves at the same instant.");
    Some(in_bulk(kind, entries.len()).filter(|_| are_alike).unwrap_or_else(last_of_many))
}

/// Many interventions of one name in one sentence, if they are of a kind that comes in bulk.
pub fn in_bulk(name: &str, entries: usize) -> Option<String> {
    let what = match name {
        "crash" => "nodes crash",
        "restart" => "nodes restart",
        "cut" => "one-way links are cut",
        "mend" => "one-way links are mended",
        "drop" => "messages are dropped",
        _ => return None,
    };
    Some(format!("{} {what}.", thousands(entries as u64)))
}

/// Names the smaller side, if there are two.
fn partition(groups: &[u8], names: Names) -> String {
    let mut sides: BTreeMap<u8, Vec<NodeId>> = BTreeMap::new();
    for (node, group) in (0..).map(NodeId).zip(groups) {
        sides.entry(*group).or_default().push(node);
    }
    let sides = Vec::from_iter(sides.into_values());
    let (fewer, more) = match &sides[..] {
        [] | [_] => return "all nodes are on one side".to_owned(),
        [first, second] if first.len() <= second.len() => (first, second),
        [first, second] => (second, first),
        several => return format!("the network is partitioned into {} parts", several.len()),
    };

    let name = |node: &NodeId| names.full(*node);
    match (&fewer[..], &more[..]) {
        ([node], [other]) => format!("a partition separates {} from {}", name(node), name(other)),
        ([node], _) => format!("a partition cuts {} off", name(node)),
        ([node, other], _) => format!("a partition cuts {} and {} off", name(node), name(other)),
        _ => format!("a partition cuts {} nodes off from the other {}", fewer.len(), more.len()),
    }
}
