//! Why a request waits, and for which replica.

use crate::common::absence::absent;
use crate::common::reach::running;
use crate::consistency_models::store::state::{Message, Stable, Volatile};
use crate::consistency_models::store::{REPLICAS, Store};
use engine::sim::{Cluster, CommandId, MessageId, NodeId};

pub type Nodes<'a> = Cluster<'a, Store>;

/// Why the clients get nothing done, as a clause.
pub fn why_stalled(cluster: &Nodes<'_>) -> Option<&'static str> {
    if clients(cluster).next().is_none() {
        return Some("no client is running");
    }
    let stuck = || clients(cluster).filter(|client| stuck_request(cluster, *client).is_some());
    let is_cut_off = |node| {
        matches!(cluster.disk(node), Some(Stable::Client(session))
            if absent(cluster.world(), node, [session.replica]).is_some())
    };
    if stuck().any(is_cut_off) {
        return Some("a client has lost touch with its replica");
    }
    stuck().next().map(|_| "a client's request hangs")
}

pub fn clients(cluster: &Nodes<'_>) -> impl Iterator<Item = NodeId> {
    running(cluster.world(), REPLICAS..cluster.nodes())
}

pub fn open_request(memory: &Volatile) -> Option<CommandId> {
    let Volatile::Client(Some((id, _))) = memory else { return None };
    Some(*id)
}

pub fn awaited(cluster: &Nodes<'_>, client: NodeId) -> Option<CommandId> {
    open_request(cluster.memory(client)?)
}

/// The client whose operation a message would take further.
pub fn client_of(cluster: &Nodes<'_>, id: MessageId, message: &Message) -> Option<NodeId> {
    if let Message::Submit(write) = message {
        return Some(write.asked.0);
    }
    let Some(of_quorum) = message.of_quorum() else {
        return [id.from, id.to].into_iter().find(|node| node.0 >= REPLICAS);
    };
    let (replica, number) = of_quorum.round(id);
    let Volatile::Replica(work) = cluster.memory(replica)? else { return None };
    let round = work.rounds.iter().find(|round| round.number == number)?;
    let is_storing = matches!(message, Message::Store { .. } | Message::Stored { .. });
    (round.is_storing == is_storing).then_some(round.client.0)
}

/// The request that a client waits for in vain: nothing that could help is on its way.
pub fn stuck_request(cluster: &Nodes<'_>, client: NodeId) -> Option<CommandId> {
    let request = awaited(cluster, client)?;
    if super::may_help(cluster, client) {
        return None;
    }
    let mut helped = cluster.messages().filter_map(|(id, message)| client_of(cluster, id, message));
    (!helped.any(|helped| helped == client)).then_some(request)
}
