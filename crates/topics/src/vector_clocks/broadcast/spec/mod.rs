//! What a group promises: invariants, liveness, assumptions, and facts.

pub mod causes;

use super::params::{CAUSAL_ORDER, FIFO_ORDER, TOTAL_ORDER};
use super::{Broadcast, Order, Post};
use causes::{Causes, Early, differ, of_one_author};
use engine::sim::{
    Acted, Assumption, Bindings, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Observation,
    World,
};

const PAPER: &str = "Birman, Schiper & Stephenson 1991";

pub type Seen<'a> = Observation<'a, Broadcast>;

pub const INVARIANTS: &[Invariant<Broadcast>] = &[
    Invariant {
        name: FIFO_ORDER,
        sentence: "All nodes read an author's posts in the order written.",
        check: |cluster, causes| causes.in_order(cluster, of_one_author),
    },
    Invariant {
        name: CAUSAL_ORDER,
        sentence: "A node reads a post after everything that its author had read.",
        check: |cluster, causes| causes.in_order(cluster, of_two_authors),
    },
    Invariant {
        name: TOTAL_ORDER,
        sentence: "No two nodes read two posts in different orders.",
        check: |cluster, causes| total_order(cluster, causes),
    },
];

fn of_two_authors(pair: Early) -> bool {
    !of_one_author(pair)
}

fn total_order(cluster: &Cluster<'_, Broadcast>, causes: &Causes) -> Result<(), Broken> {
    match differ(cluster) {
        Some((nodes, [a, b])) => Err(Broken {
            nodes: nodes.to_vec(),
            says: format!(
                "Node {} read “{}” before “{}”, and node {} the other way around.",
                nodes[0],
                causes.text(a),
                causes.text(b),
                nodes[1]
            ),
        }),
        None => Ok(()),
    }
}

/// The order that the run began with. The setting may have changed since.
fn is_order(world: &World, is: fn(Order) -> bool) -> bool {
    world.cluster::<Broadcast>().disk(NodeId(0)).is_some_and(|disk| is(disk.order))
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("As in Lamport 1978, IR1: a node's counter only grows"),
    Assumption::custom(
        ["fifo-chosen", "The chosen order includes FIFO order.", "the chosen order isn't FIFO"],
        PAPER,
        |world, _| is_order(world, Order::is_fifo),
    )
    .only(&[FIFO_ORDER]),
    Assumption::custom(
        ["causal-chosen", "The chosen order is causal.", "the chosen order isn't causal"],
        PAPER,
        |world, _| is_order(world, Order::is_causal),
    )
    .only(&[CAUSAL_ORDER]),
    Assumption::custom(
        ["total-chosen", "The chosen order is total.", "the chosen order isn't total"],
        PAPER,
        |world, _| is_order(world, Order::is_total),
    )
    .only(&[TOTAL_ORDER]),
];

pub const LIVENESS: &[Liveness] =
    &[Liveness::new("posts-read", "Every node reads every post.", |_, _| 3_000_000, is_all_read)
        .behind_when(|world| loss(world).filter(|_| !is_all_read(world)))
        .stuck_when(loss)];

fn is_all_read(world: &World) -> bool {
    let cluster = world.cluster::<Broadcast>();
    let count = world.ghost::<Broadcast>().map_or(0, |causes| causes.count());
    cluster.ids().filter_map(|node| cluster.disk(node)).all(|disk| disk.read.len() >= count)
}

fn loss(world: &World) -> Option<&'static str> {
    world.ghost::<Broadcast>()?.has_lost.then_some("a message was lost, and nobody sends it again")
}

pub const FACTS: &[Fact<Broadcast>] = &[
    Fact::milestone(
        "effect-before-cause",
        "Node {node} reads “{effect}”, and has not read “{cause}”, which came before it.",
        |seen| early(seen, of_two_authors),
    ),
    Fact::milestone(
        "author-reordered",
        "Node {node} reads “{effect}”, and has not read “{cause}”, which the same author wrote earlier.",
        |seen| early(seen, of_one_author),
    ),
    Fact::milestone(
        "orders-differ",
        "Node {node} read “{first}” before “{second}”, and node {other} the other way around.",
        |seen| {
            let ([node, other], [first, second]) = differ(seen)?;
            let text = |id| seen.ghost().text(id).to_owned();
            let about = Bindings::nodes([node, other]).with("node", node).with("other", other);
            Some(about.with("first", text(first)).with("second", text(second)))
        },
    ),
    Fact::milestone("held-back", "Node {node} holds “{text}” back.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let is_new = |post: &&Post| !before.stable.held.iter().any(|held| held.id == post.id);
        let post = after.stable.held.iter().find(is_new)?;
        Some(Bindings::node(node).with("text", &post.text))
    }),
    Fact::milestone("all-read", "Every node has read every post.", |seen| {
        let count = seen.ghost().count();
        let has_read = |id| seen.disk(id).is_some_and(|disk| disk.read.len() == count);
        (count > 0 && seen.ids().all(has_read)).then(Bindings::default)
    }),
    Fact::milestone(
        "read-alike",
        "All nodes have read the same {count} posts in the same order.",
        |seen| {
            let count = seen.ghost().count();
            let has_read = |id| seen.disk(id).is_some_and(|disk| disk.read.len() == count);
            let is_alike = count > 1 && seen.ids().all(has_read) && differ(seen).is_none();
            is_alike.then(|| Bindings::default().with("count", count))
        },
    ),
    Fact::detail("post-arrived", "“{text}” reaches node {node}, from node {other}.", |seen| {
        let (id, message) = seen.delivered()?;
        let post = message.post()?;
        let about = Bindings::nodes([id.to, id.from]).with("node", id.to).with("other", id.from);
        Some(about.with("text", &post.text))
    }),
];

/// In this step a node read a post too early.
fn early(seen: &Seen<'_>, kind: fn(Early) -> bool) -> Option<Bindings> {
    let Acted { node, before, after } = seen.acted()?;
    let from = before.stable.read.len();
    let (effect, cause) = seen.ghost().early(&after.stable.read, from, kind)?;
    let text = |id| seen.ghost().text(id).to_owned();
    Some(Bindings::node(node).with("effect", text(effect)).with("cause", text(cause)))
}
