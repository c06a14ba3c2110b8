//! What the playground shows of a script.

use super::api::{Message, request};
use super::handlers::Handlers;
use super::node::{State, state};
use super::{Loaded, intern, observer};
use crate::history::shown;
use engine::sim::{
    Cell, Exhibit, Ledger, LedgerRow, MessageKind, NodeId, NodeView, Role, Tone, World,
};
use python::Value;

/// Characters of a value on a message or a node's card, in a table, and in the inspector.
const ON_STAGE: usize = 12;
const IN_TABLE: usize = 32;
const IN_INSPECTOR: usize = 400;
/// The requests that the table of answers lists.
const ANSWERS_MAX: usize = 40;

pub fn kinds(handlers: &Handlers) -> Vec<MessageKind> {
    let kind = |(series, handler): (u8, &super::handlers::Handler)| {
        let short = intern(&handler.name.chars().take(2).collect::<String>());
        let help = intern(&format!("It runs on_{}.", handler.name));
        MessageKind::request(handler.name, short, Tone::Series(series), help)
    };
    (0..).zip(&handlers.messages).map(kind).collect()
}

/// "promise(ballot=(1, 0), accepted=None)".
pub fn describe(kinds: &[MessageKind], message: &Message) -> String {
    let field = |(name, value): &python::Named| format!("{name}={}", shown(value));
    let fields: Vec<String> = message.fields.iter().map(field).collect();
    format!("{}({})", kinds[usize::from(message.kind)].name, fields.join(", "))
}

/// The kind, and the first field that says something.
pub fn label(kinds: &[MessageKind], message: &Message) -> String {
    let name = kinds[usize::from(message.kind)].name;
    let point = message.fields.iter().find(|(_, value)| !matches!(value, Value::Request(_)));
    point.map_or_else(|| name.to_owned(), |(_, value)| format!("{name} {}", value.brief(ON_STAGE)))
}

/// What `node.role` says.
pub fn role(loaded: &Loaded, state: &State) -> Role {
    if let Some(mistake) = &state.mistake {
        return Role::member("", "!", Tone::Bad)
            .named(format!("error in line {}", mistake.at.line));
    }
    let attribute = loaded.attributes.iter().position(|name| *name == "role");
    let role =
        attribute.and_then(|index| state.node.memory.get(index).or(state.node.disk.get(index)));
    let name = match role {
        Some(Value::Member(member)) => Some(member.name().to_ascii_lowercase()),
        _ => role.and_then(Value::as_text).map(str::to_owned),
    };
    match name.as_deref() {
        Some("leader") => Role::leader("leader", "L"),
        Some("candidate") => Role::candidate("candidate", "C"),
        Some(other) => {
            Role::member("", "", Tone::Follower).named(other.chars().take(2 * ON_STAGE).collect())
        }
        None => Role::member("running", "", Tone::Follower),
    }
}

pub fn view(loaded: &Loaded, state: &State) -> NodeView {
    let mut view = NodeView::new(state.notes.latest.as_deref().unwrap_or_default());
    for (attribute, value) in state.node.disk.iter() {
        view = view.disk(
            loaded.attributes[attribute],
            value.brief(IN_INSPECTOR),
            "An attribute of node.disk.",
        );
    }
    for (attribute, value) in state.node.memory.iter() {
        view = view.memory(
            loaded.attributes[attribute],
            value.brief(IN_INSPECTOR),
            "An attribute of node.",
        );
    }
    view
}

pub fn exhibits(loaded: &Loaded, world: &World) -> Vec<Exhibit> {
    vec![Exhibit::Ledger(answers(loaded, world)), Exhibit::Ledger(attributes(loaded, world))]
}

fn answers(loaded: &Loaded, world: &World) -> Ledger {
    let history =
        observer::ghost(world).map_or_else(Vec::new, |ghost| ghost.history(loaded, world));
    let rows = history.iter().rev().take(ANSWERS_MAX).map(|one| {
        let answer = match (&one.answer, one.ended) {
            (Some(answer), _) => {
                Cell::new(answer.brief(IN_TABLE)).hint(shown(answer)).tone(Tone::Good)
            }
            (None, Some(_)) => Cell::new("refused").tone(Tone::Bad),
            (None, None) => Cell::new("waiting").tone(Tone::Pending).tentative(),
        };
        let asked = format!("{}: {}", request(one.node, one.id), one.question());
        LedgerRow::node(NodeId(one.node)).cell(Cell::new(asked)).cell(answer)
    });
    Ledger::new(
        "Answers",
        match loaded.task.announcements() {
            [] => "What clients asked and were told, the latest first. Promises are judged by this alone.",
            _ => "What clients asked and were told, the latest first. Promises also see what nodes announce.",
        },
    )
    .columns(["asked", "told"])
    .rows(rows)
}

fn attributes(loaded: &Loaded, world: &World) -> Ledger {
    let states: Vec<&State> =
        (0..world.nodes()).filter_map(|node| state(world, NodeId(node))).collect();
    let mut rows = Vec::new();
    for (prefix, is_disk) in [("disk.", true), ("", false)] {
        for (attribute, name) in loaded.attributes.iter().enumerate() {
            let stores = states
                .iter()
                .map(|state| if is_disk { &state.node.disk } else { &state.node.memory });
            let values: Vec<Option<&Value>> = stores.map(|store| store.get(attribute)).collect();
            let cell = |value: &Option<&Value>| match value {
                Some(value) => Cell::new(value.brief(IN_TABLE)).hint(value.brief(IN_INSPECTOR)),
                None => Cell::new("not set").tentative(),
            };
            if values.iter().any(Option::is_some) {
                rows.push(LedgerRow::new([prefix, name].concat()).cells(values.iter().map(cell)));
            }
        }
    }
    Ledger::new("State", "The attributes of each node. Only those on the disk survive a crash.")
        .columns(states.iter().map(|state| format!("node {}", state.node.id)))
        .rows(rows)
}
