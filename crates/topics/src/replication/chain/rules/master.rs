//! The master: it detects failures of servers, and tells the others who their neighbors are now (§3). The
//! paper's is replicated itself; this one is a single node.

use crate::replication::chain::params::PATIENCE;
use crate::replication::chain::{Cx, Message, Servers, Timer};
use engine::sim::NodeId;

/// Listens to every server of the chain.
pub fn start(servers: &Servers, cx: &mut Cx<'_>) {
    for server in &servers.order {
        cx.set_timer(Timer::Silence(*server), cx.us(PATIENCE));
    }
}

/// A server is there. The answer renews its lease, and tells it of a change that it may have missed.
pub fn handle_alive(servers: &Servers, from: NodeId, sent_us: i64, cx: &mut Cx<'_>) {
    if servers.order.contains(&from) {
        cx.set_timer(Timer::Silence(from), cx.us(PATIENCE));
    }
    cx.send(from, Message::Configure(servers.clone(), Some(sent_us)));
}

/// A silent server is taken out, unless it is the last.
pub fn take_out(servers: &mut Servers, silent: NodeId, cx: &mut Cx<'_>) {
    cx.rule("take a silent server out");
    if servers.order.len() < 2 {
        return;
    }
    servers.order.retain(|server| *server != silent);
    servers.version += 1;
    cx.say(|| format!("My timeout for node {silent} has ended, so I take it out of the chain."));
    for server in &servers.order {
        cx.send(*server, Message::Configure(servers.clone(), None));
    }
}
