//! What chain replication promises: liveness, assumptions, and facts.

pub mod ghost;
pub mod store;

use super::params::{ALIVE, FORWARD, LEASE, PATIENCE};
use super::{Chain, Message, Position, end, master, order};
use crate::common::absence::absent;
use crate::common::sources::FIXED_SETTING;
use crate::common::text::several;
use crate::replication::spec::{slower_than, steady};
use engine::sim::{
    Acted, Assumption, Bindings, Cluster, CommandId, Fact, Liveness, NodeId, Observation, Params,
    Status, World,
};
use ghost::servers;

const LEASES: &str = "Gray & Cheriton 1989, section 5; the exact bound is this playground's";
const CLOSES: &str = "chain-closes";

pub type Seen<'a> = Observation<'a, Chain>;

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("van Renesse & Schneider 2004, section 3: servers are fail-stop"),
    // A lease is half of the master's patience, so it ends first with up to a third of drift on each side.
    Assumption::drift_at_most(LEASES, |_, _| 300_000)
        .despite_jumps()
        .worded(
            "No clock drifts by more than 30%, and no timer ends early.",
            "a clock or a timer was too far off",
        )
        .only(&[FORWARD]),
    Assumption::fixed(
        [
            "fixed-lease",
            "The master's patience stays the same.",
            "the master's patience changed, so an old lease may outlast it",
        ],
        FIXED_SETTING,
        &[PATIENCE.index()],
    )
    .only(&[FORWARD]),
    steady(&[PATIENCE.index(), ALIVE.index()]).only(&[CLOSES]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    CLOSES,
    "Failed servers are taken out, and the others complete every update.",
    close_us,
    is_whole,
)
.moves_with(&["write-acknowledged"])
.holding_up_work()
.despite_down(|_, nodes| nodes - 2)
.stuck_when(why_stuck)
.behind_when(why_behind)];

fn close_us(params: &Params, _: u16) -> u64 {
    2 * params.us(PATIENCE) + 6 * params.us(ALIVE) + 2_000_000
}

fn is_whole(world: &World) -> bool {
    let cluster = world.cluster::<Chain>();
    let Some(chain) = servers(&cluster) else { return true };
    chain.order.iter().all(|server| {
        cluster.disk(*server).zip(cluster.memory(*server)).is_some_and(|(disk, memory)| {
            memory.servers.as_ref() == Some(chain) && disk.complete == end(&disk.history)
        })
    })
}

fn why_stuck(world: &World) -> Option<&'static str> {
    let (cluster, nodes) = (world.cluster::<Chain>(), world.nodes());
    if world.status(master(nodes)) == Status::Down {
        Some("the master is down")
    } else if servers(&cluster)?.order.iter().all(|server| !is_member(&cluster, *server)) {
        Some("every server that was left in the chain has failed")
    } else {
        // An update goes down the chain, and its acknowledgment back up.
        slower_than(world, close_us(world.params(), nodes) / (4 * u64::from(nodes)))
    }
}

fn why_behind(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Chain>();
    if reporting(&cluster).is_empty() && world.params().on(LEASE) {
        return Some("no server gets a lease from the master");
    }
    if cut_link(&cluster).is_some() {
        return Some("a link of the chain is cut");
    }
    let has_stopped = |server: &NodeId| world.status(*server) != Status::Up;
    (servers(&cluster)?.order.iter().any(has_stopped))
        .then_some("a server has stopped, and is still in the chain")
}

/// Whether a server is up, and thinks that it is in the chain.
pub fn is_member(cluster: &Cluster<'_, Chain>, server: NodeId) -> bool {
    cluster.memory(server).is_some_and(|memory| memory.servers.is_some())
}

/// The servers of the master's chain that are in touch with it, from the head on.
pub fn reporting(cluster: &Cluster<'_, Chain>) -> Vec<NodeId> {
    let master = master(cluster.nodes());
    let is_in_touch = |server| absent(cluster.world(), master, [master, server]).is_none();
    let order = servers(cluster).into_iter().flat_map(|chain| &chain.order).copied();
    order.filter(|server| is_member(cluster, *server) && is_in_touch(*server)).collect()
}

/// A cut from a server to its successor, which the master can't see because it hears from both.
pub fn cut_link(cluster: &Cluster<'_, Chain>) -> Option<(NodeId, NodeId)> {
    let world = cluster.world();
    let is_heard = |server: &NodeId| {
        is_member(cluster, *server)
            && world.status(*server) == Status::Up
            && !world.is_cut(*server, master(world.nodes()))
    };
    let order: Vec<NodeId> = servers(cluster)?.order.iter().copied().filter(is_heard).collect();
    let mut links = order.iter().copied().zip(order.iter().copied().skip(1));
    links.find(|(from, to)| world.is_cut(*from, *to))
}

pub const FACTS: &[Fact<Chain>] = &[
    Fact::detail(
        "write-acknowledged",
        "{value} has gone through the whole chain. Node {node} tells the client.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let memory = after.volatile.as_ref()?;
            let is_new = after.stable.complete > before.stable.complete && memory.is_tail(node);
            let update = after.stable.history.get(before.stable.complete as usize)?;
            is_new.then(|| Bindings::node(node).with("value", update.value))
        },
    ),
    Fact::milestone(
        "server-taken-out",
        "The master takes node {node} out. The chain is now {chain}.",
        |seen| {
            let Acted { before, after, .. } = seen.acted()?;
            let (was, is) = (&before.stable.servers, &after.stable.servers);
            let gone = was.order.iter().find(|server| !is.order.contains(server))?;
            let is_master = seen.actor() == Some(master(seen.nodes()));
            (is_master && is.version > was.version)
                .then(|| Bindings::node(*gone).with("chain", order(&is.order)))
        },
    ),
    Fact::milestone(
        "live-server-taken-out",
        "The master was wrong: node {node} is alive, and out of the chain.",
        |seen| {
            let servers = servers(seen)?;
            let is_out = |node: &NodeId| {
                let thinks_otherwise =
                    seen.memory(*node).is_some_and(|memory| memory.servers.is_some());
                thinks_otherwise && !servers.order.contains(node)
            };
            seen.ids().find(is_out).map(Bindings::node)
        },
    ),
    Fact::detail("read-answered", "Node {node} answers the read: it has {updates}.", |seen| {
        let (node, (_, count)) = answered(seen)?;
        Some(Bindings::node(node).with("updates", several(count as usize, "update")))
    }),
    Fact::detail(
        "tail-asked",
        "Node {node} may have an incomplete update, and asks the tail.",
        |seen| {
            let (id, _) = seen.sent().find(|(_, message)| matches!(message, Message::Ask(_)))?;
            Some(Bindings::node(id.from))
        },
    ),
    Fact::milestone(
        "stale-read",
        "Node {node} answers without {missing} that a client knew of before.",
        |seen| {
            let (node, (read, got)) = answered(seen)?;
            let stale = seen.ghost().stale.filter(|stale| stale.read == read)?;
            let missing = several((stale.expected - got) as usize, "update");
            Some(Bindings::node(node).with("missing", missing))
        },
    ),
    Fact::detail(
        "lease-ended",
        "Node {node} stops answering: its lease from the master has ended.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let (was, is) = (before.volatile.as_ref()?, after.volatile.as_ref()?);
            let is_over = was.has_lease && !is.has_lease && is.servers.is_some();
            (is_over && seen.params().on(LEASE)).then(|| Bindings::node(node))
        },
    ),
    Fact::milestone(
        "server-crashed",
        "Node {node} has crashed with {updates} awaiting the tail's acknowledgement.",
        |seen| {
            let node = seen.crashed()?;
            let disk = seen.disk(node)?;
            let sent = end(&disk.history).saturating_sub(disk.complete);
            (node != master(seen.nodes()) && sent > 0)
                .then(|| Bindings::node(node).with("updates", several(sent as usize, "update")))
        },
    ),
];

/// The read that the acting node answered in this step.
fn answered(seen: &Seen<'_>) -> Option<(NodeId, (CommandId, Position))> {
    let Acted { node, before, after } = seen.acted()?;
    let answered = after.volatile.as_ref()?.answered?;
    (before.volatile.as_ref()?.answered != Some(answered)).then_some((node, answered))
}
