//! The facts of the store, for captions and goals.

use crate::common::quorum_register::{Disk, Register};
use crate::consistency_models::store::params::StoreKind;
use crate::consistency_models::store::state::{Copies, Message, Stable, Volatile, assignment};
use crate::consistency_models::store::{CLIENTS, Command, KEYS, REPLICAS, Store, key_name};
use engine::sim::{Bindings, Cluster, Commands, Fact, NodeId, Observation};
use judge::Model;

pub const FACTS: &[Fact<Store>] = &[
    Fact::detail(
        "write-returned",
        "Client {name} is told that its write of {value} to {key} is done.",
        |seen| returned(seen, true),
    ),
    Fact::detail("read-returned", "Client {name} reads {value} from {key}.", |seen| {
        returned(seen, false)
    }),
    Fact::detail("client-moved", "Client {name} asks replica {replica} from now on.", |seen| {
        let acted = seen.acted()?;
        let (Stable::Client(before), Stable::Client(after)) =
            (&acted.before.stable, &acted.after.stable)
        else {
            return None;
        };
        (before.replica != after.replica).then(|| client(acted.node).with("replica", after.replica))
    }),
    Fact::milestone(
        "client-gave-up",
        "Client {name} gives up waiting; its request may still take effect.",
        |seen| {
            let acted = seen.acted()?;
            let was_waiting = matches!(acted.before.volatile, Some(Volatile::Client(Some(_))));
            let is_free = acted.after.volatile == Some(Volatile::Client(None));
            (was_waiting && is_free && seen.delivered().is_none()).then(|| client(acted.node))
        },
    ),
    Fact::detail(
        "update-waits",
        "Replica {node} has an update that must wait for others: {update}.",
        |seen| {
            let acted = seen.acted()?;
            let (Stable::Replica(before), Stable::Replica(after)) =
                (&acted.before.stable, &acted.after.stable)
            else {
                return None;
            };
            let write = after.waiting.iter().find(|write| !before.waiting.contains(write))?;
            Some(Bindings::node(acted.node).with("update", assignment(write)))
        },
    ),
    Fact::detail(
        "request-waits",
        "Replica {node} makes client {name} wait: its copy lacks what the session needs.",
        |seen| {
            let (id, _) = seen.delivered()?;
            let Some(Volatile::Replica(work)) = seen.memory(id.to) else { return None };
            let is_held = work.held.iter().any(|(client, _)| *client == id.from);
            is_held.then(|| {
                Bindings::nodes([id.to, id.from])
                    .with("node", id.to)
                    .with("name", client_name(id.from))
            })
        },
    ),
    Fact::detail(
        "replicas-differ",
        "Replicas {node} and {other} hold different values of {key}.",
        |seen| {
            let (node, other, key) = difference(seen)?;
            Some(
                Bindings::nodes([node, other])
                    .with("node", node)
                    .with("other", other)
                    .with("key", key_name(key)),
            )
        },
    ),
    Fact::detail(
        "replicas-agree",
        "All replicas that are up hold the same values, and no write is on its way.",
        replicas_agree,
    ),
    Fact::milestone("linearizable-refused", "The history is no longer linearizable.", |seen| {
        refused(seen, Model::Linearizable)
    }),
    Fact::milestone(
        "sequential-refused",
        "The history is no longer sequentially consistent.",
        |seen| refused(seen, Model::Sequential),
    ),
    Fact::milestone("causal-refused", "The history is no longer causally consistent.", |seen| {
        refused(seen, Model::Causal)
    }),
    Fact::milestone("pram-refused", "The history is no longer PRAM consistent.", |seen| {
        refused(seen, Model::Pram)
    }),
    Fact::milestone(
        "monotonic-writes-refused",
        "A client sees the writes of a session out of order.",
        |seen| refused(seen, Model::MonotonicWrites),
    ),
    Fact::milestone(
        "writes-follow-reads-refused",
        "A client sees a write without the one that it followed.",
        |seen| refused(seen, Model::WritesFollowReads),
    ),
    Fact::milestone("read-your-writes-refused", "A client does not read its own write.", |seen| {
        refused(seen, Model::ReadYourWrites)
    }),
    Fact::milestone(
        "monotonic-reads-refused",
        "A client reads an older state than it had seen.",
        |seen| refused(seen, Model::MonotonicReads),
    ),
    Fact::detail(
        "concurrent-overwrites",
        "Replica {node} replaces {key} = {old} by {value}, whose writer had not seen it.",
        concurrent_overwrites,
    ),
];

pub fn client_name(node: NodeId) -> &'static str {
    let client = node.0.checked_sub(REPLICAS).and_then(|client| CLIENTS.get(usize::from(client)));
    client.copied().unwrap_or_default()
}

fn client(node: NodeId) -> Bindings {
    Bindings::nodes([node]).with("name", client_name(node))
}

/// The history has become one that the model refuses.
fn refused(seen: &Observation<'_, Store>, model: Model) -> Option<Bindings> {
    seen.ghost().refuses(model).then(Bindings::default)
}

/// The write or read that returned in this step.
fn returned(seen: &Observation<'_, Store>, is_write: bool) -> Option<Bindings> {
    let (id, message) = seen.delivered()?;
    let Some(Volatile::Client(Some((asked, request)))) = seen.acted()?.before.volatile else {
        return None;
    };
    let operation = seen.operations().iter().rev().find(|operation| operation.id == asked)?;
    let (key, value) = match (Command::parse(&operation.call).ok()?, message) {
        (Command::Write { key, value }, Message::Wrote { request: answered, .. })
            if is_write && *answered == request =>
        {
            (key, value)
        }
        (Command::Read { key }, Message::Value { request: answered, value, .. })
            if !is_write && *answered == request =>
        {
            (key, *value)
        }
        _ => return None,
    };
    Some(client(id.to).with("key", key_name(key)).with("value", value))
}

/// The registers of the replicas that are up.
fn copies<'a>(cluster: &Cluster<'a, Store>) -> impl Iterator<Item = (NodeId, &'a Copies)> {
    cluster.up().filter_map(|(id, stable, _)| match stable {
        Stable::Replica(copies) => Some((id, copies)),
        Stable::Client(_) => None,
    })
}

fn difference(cluster: &Cluster<'_, Store>) -> Option<(NodeId, NodeId, u8)> {
    let (first, one) = copies(cluster).next()?;
    (0u8..).zip(KEYS).find_map(|(key, _)| {
        let (other, _) = copies(cluster)
            .find(|(_, other)| other.register(key).value != one.register(key).value)?;
        Some((first, other, key))
    })
}

/// In this step a causal replica applied an update on top of a concurrent write of the same key.
fn concurrent_overwrites(seen: &Observation<'_, Store>) -> Option<Bindings> {
    let (id, Message::Update(new)) = seen.delivered()? else { return None };
    let Stable::Replica(copies) = seen.disk(id.to)? else { return None };
    let mut writes = copies.applied.iter().rev().filter(|write| write.key == new.key);
    let (last, old) = (writes.next()?, writes.next()?);
    let is_concurrent = StoreKind::of(seen.params()) == StoreKind::Causal
        && *new.after.get(old.origin.index())? < old.number;
    (last == new && is_concurrent && old.value != new.value).then(|| {
        let about = Bindings::node(id.to).with("key", key_name(new.key));
        about.with("old", old.value).with("value", new.value)
    })
}

fn replicas_agree(seen: &Observation<'_, Store>) -> Option<Bindings> {
    let is_quiet = seen.messages().all(|(_, message)| matches!(message, Message::Ask(_)))
        && copies(seen).all(|(_, copies)| copies.waiting.is_empty());
    let was_written = copies(seen).any(|(_, copies)| {
        copies.registers.iter().any(|register| *register != Register::default())
    });
    (is_quiet && was_written && difference(seen).is_none())
        .then(|| Bindings::nodes(copies(seen).map(|(id, _)| id)))
}
