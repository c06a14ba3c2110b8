//! What a condition can be about: the keys of each kind of event, and an event's values under them.

use crate::deed::{Deed, Form, Target};
use engine::sim::{Algorithm, Bindings, Choice, Intervention, ParamSpec};

/// What the values of a key are.
#[derive(Clone, Copy)]
pub(super) enum Key {
    Node,
    /// One of the two sides of a partition: `0+1`.
    Side,
    /// The name of a command.
    Command,
    Setting(&'static ParamSpec),
    /// Any number or text.
    Value,
}

/// The names in braces.
fn placeholders(sentence: &str) -> impl Iterator<Item = &str> {
    sentence.split('{').skip(1).filter_map(|part| part.split_once('}').map(|(name, _)| name))
}

/// The keys of the condition with this name.
pub(super) fn keys(name: &str, algorithm: &dyn Algorithm) -> Vec<(&'static str, Key)> {
    const NODE: (&str, Key) = ("node", Key::Node);
    let ends = vec![("from", Key::Node), ("to", Key::Node)];
    let deed = name.strip_prefix("do:").and_then(Deed::named);
    match deed.map(|deed| (deed.name, deed.form)) {
        Some((_, Form::Node(_)) | ("timeout" | "clock", _)) => vec![NODE],
        Some((_, Form::Link(_) | Form::Message(_)) | ("delay", _)) => ends,
        Some(("partition", _)) => vec![("side", Key::Side)],
        Some(("param", _)) => {
            algorithm.params().iter().map(|spec| (spec.name, Key::Setting(spec))).collect()
        }
        Some(("command", _)) => {
            let commands = algorithm.commands();
            let arguments = commands.iter().flat_map(|spec| spec.arguments);
            let own = [NODE, ("name", Key::Command)];
            own.into_iter().chain(arguments.map(|(name, _)| (*name, Key::Value))).collect()
        }
        Some(_) => Vec::new(),
        None if name.starts_with("broken:") => vec![NODE],
        None => {
            let fact = algorithm.facts().into_iter().find(|fact| fact.name == name);
            let named = fact.iter().flat_map(|fact| placeholders(fact.sentence));
            let named = named.filter(|name| *name != NODE.0).map(|name| (name, Key::Value));
            fact.iter().map(|_| NODE).chain(named).collect()
        }
    }
}

/// What a fact has under a key. As in captions, `node` and `other` default to its first two nodes.
pub(super) fn of_fact(bindings: &Bindings, key: &str) -> Vec<String> {
    let bound = bindings.values.iter().find(|(name, _)| *name == key);
    let place = ["node", "other"].iter().position(|name| *name == key);
    let node = || bindings.nodes.get(place?).map(ToString::to_string);
    bound.map(|(_, value)| value.clone()).or_else(node).into_iter().collect()
}

/// What a deed has under a key.
pub(super) fn of_deed(what: &Intervention, key: &str, algorithm: &dyn Algorithm) -> Vec<String> {
    let node = match (key, Target::of(what)) {
        ("node", Target::Node(node))
        | ("from", Target::Link(node, _))
        | ("to", Target::Link(_, node)) => Some(node),
        ("from", Target::Message(id)) => Some(id.from),
        ("to", Target::Message(id)) => Some(id.to),
        _ => None,
    };
    match (node, what) {
        (Some(node), _) => vec![node.to_string()],
        (None, Intervention::Do(choice) | Intervention::Scripted(choice, _)) => match choice {
            Choice::Partition(groups) => sides(groups),
            choice => of_choice(choice, key, algorithm).into_iter().collect(),
        },
        (None, _) => Vec::new(),
    }
}

fn of_choice(choice: &Choice, key: &str, algorithm: &dyn Algorithm) -> Option<String> {
    match choice {
        Choice::Param { index, value } => {
            (algorithm.params().get(usize::from(*index))?.name == key).then(|| value.to_string())
        }
        Choice::Command { call, .. } => {
            let spec = algorithm.commands().into_iter().nth(usize::from(call.command))?;
            if key == "name" {
                return Some(spec.name.to_owned());
            }
            let place = spec.arguments.iter().position(|(name, _)| *name == key)?;
            call.arguments.get(place).map(ToString::to_string)
        }
        _ => None,
    }
}

/// The sides of a partition into two; nothing for any other number of groups.
fn sides(groups: &[u8]) -> Vec<String> {
    let mut names = groups.to_vec();
    names.retain(|group| Some(group) != groups.first());
    names.dedup();
    let (Some(first), [second]) = (groups.first(), &names[..]) else { return Vec::new() };
    let side = |name: &u8| {
        let members = groups.iter().enumerate().filter(|(_, group)| *group == name);
        members.map(|(node, _)| node.to_string()).collect::<Vec<_>>().join("+")
    };
    vec![side(first), side(second)]
}
