//! What the playground shows of a script.

use super::api::{Message, request};
use super::handlers::Handlers;
use super::node::State;
use super::{Loaded, intern, observer, state_table};
use crate::history::shown;
use engine::sim::{
    Cell, Exhibit, Ledger, LedgerRow, MessageKind, NodeId, NodeView, Role, Tone, World,
};
use python::{Node, Value};

/// Characters of a value on a message or a node's card, in a table, and in the inspector.
const ON_STAGE: usize = 12;
pub const IN_TABLE: usize = 32;
pub const IN_INSPECTOR: usize = 400;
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

/// An attribute before and after a step. Of a long list, the items that stayed at its front are left out.
pub fn change(old: Option<&Value>, new: &Value) -> (Option<String>, String) {
    if let (Some(Value::List(before)), Value::List(after)) = (old, new) {
        let same = before.iter().zip(after.iter()).take_while(|(a, b)| a == b).count();
        let rest = |items: &[Value]| match &items[same..] {
            [] => format!("[{same} unchanged]"),
            rest => format!("[{same} unchanged] + {}", shown(&Value::List(rest.into()))),
        };
        if same > 0 && old.into_iter().chain([new]).any(|list| shown(list).ends_with('…')) {
            return (Some(rest(before)), rest(after));
        }
    }
    (old.map(shown), shown(new))
}

/// What `node.role` says.
pub fn role_name(loaded: &Loaded, node: &Node) -> Option<String> {
    let attribute = loaded.attributes.iter().position(|name| *name == "role")?;
    let name = match node.memory.get(attribute).or(node.disk.get(attribute))? {
        Value::Member(member) => member.name().to_ascii_lowercase(),
        role => role.as_text()?.to_owned(),
    };
    Some(name.chars().take(2 * ON_STAGE).collect())
}

pub fn role(loaded: &Loaded, state: &State) -> Role {
    if let Some(mistake) = &state.mistake {
        return Role::member("", "!", Tone::Bad)
            .named(format!("error in line {}", mistake.at.line));
    }
    match role_name(loaded, &state.node).as_deref() {
        Some("leader") => Role::leader("leader", "L"),
        Some("candidate") => Role::candidate("candidate", "C"),
        Some(other) => Role::member("", "", Tone::Follower).named(other.to_owned()),
        None => Role::member("running", "", Tone::Follower),
    }
}

/// "term 3, log of 5", if the disk has a term and a list. They say more than the last change does.
fn term_and_log(loaded: &Loaded, node: &Node) -> Option<String> {
    let named = || node.disk.iter().map(|(attribute, value)| (loaded.attributes[attribute], value));
    let is_term = |name: &str| ["term", "current_term", "currentTerm"].contains(&name);
    let term = named().find(|(name, _)| is_term(name))?.1.as_int()?;
    let (name, log) = named().find(|(_, value)| matches!(value, Value::List(_)))?;
    Some(format!("term {term}, {name} of {}", log.items()?.len()))
}

pub fn view(loaded: &Loaded, state: &State) -> NodeView {
    let summary = term_and_log(loaded, &state.node);
    let summary = summary.as_deref().or(state.notes.latest.as_deref());
    let mut view = NodeView::new(summary.unwrap_or_default());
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
    vec![Exhibit::Ledger(answers(loaded, world)), Exhibit::Ledger(state_table::of(loaded, world))]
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
