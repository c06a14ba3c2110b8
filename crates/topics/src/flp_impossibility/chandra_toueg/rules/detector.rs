//! The failure detector (Chandra & Toueg 1996, figure 10): heartbeats, and timeouts that grow with
//! each mistake. Knows nothing of consensus.
//!
//! It is complete: a crashed node is silent, and so is eventually suspected. It is accurate only
//! once Δ is longer than any silence of a node that is up. If delays have no bound, that moment may
//! never come.

use crate::flp_impossibility::chandra_toueg::params::{HEARTBEAT, PATIENCE, PATIENCE_STEP};
use crate::flp_impossibility::chandra_toueg::{ChandraToueg, Message, Timer};
use engine::sim::{Context, Node, NodeId, Params};

type Cx<'a> = Context<'a, ChandraToueg>;

/// What a node thinks of another.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Opinion {
    /// Whether it is in D.
    pub suspected: bool,
    /// How often it was suspected and turned out to be alive.
    pub mistakes: u32,
}

/// A node's detector. A crash takes it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Detector {
    /// By the number of the other node.
    pub opinions: Vec<Opinion>,
}

impl Opinion {
    /// Δ(q), in microseconds.
    pub fn patience_us(self, params: &Params) -> u64 {
        params.us(PATIENCE) + u64::from(self.mistakes) * params.us(PATIENCE_STEP)
    }
}

impl Detector {
    /// "For all q: Δ(q) := the default time-out interval", and nobody is suspected.
    pub fn start(cx: &mut Cx<'_>) -> Self {
        let detector = Detector { opinions: vec![Opinion::default(); usize::from(cx.nodes())] };
        cx.set_timer(Timer::Heartbeat, cx.us(HEARTBEAT));
        for other in cx.peers() {
            detector.listen(other, cx);
        }
        detector
    }

    /// Whether a node is in D.
    pub fn suspects(&self, other: NodeId) -> bool {
        self.opinions.get(other.index()).is_some_and(|opinion| opinion.suspected)
    }

    /// D.
    pub fn suspected(&self) -> impl Iterator<Item = NodeId> {
        (0u16..)
            .zip(&self.opinions)
            .filter(|(_, opinion)| opinion.suspected)
            .map(|(node, _)| NodeId(node))
    }

    fn listen(&self, other: NodeId, cx: &mut Cx<'_>) {
        let opinion = self.opinions.get(other.index()).copied().unwrap_or_default();
        cx.set_timer(Timer::Silence(other), opinion.patience_us(cx.params()));
    }
}

/// "Task 1: repeat periodically: send p-is-alive to all."
pub fn say_alive(cx: &mut Cx<'_>) {
    cx.rule("say that it is alive");
    cx.broadcast(Message::Alive);
    cx.set_timer(Timer::Heartbeat, cx.us(HEARTBEAT));
}

/// "Task 2: if p did not receive q-is-alive during the last Δ(q) ticks: p starts to suspect q."
pub fn suspect(node: &mut Node<'_, ChandraToueg>, silent: NodeId, cx: &mut Cx<'_>) {
    if let Some(opinion) = node.volatile.opinions.get_mut(silent.index()) {
        cx.rule("suspect a silent node");
        opinion.suspected = true;
        cx.say(|| format!("The timeout for node {silent} has ended, so it is suspected."));
    }
}

/// "Task 3: when q-is-alive is received from q in D: p removes q from D and increases its time-out
/// period Δ(q)."
pub fn handle_alive(node: &mut Node<'_, ChandraToueg>, from: NodeId, cx: &mut Cx<'_>) {
    if let Some(opinion) =
        node.volatile.opinions.get_mut(from.index()).filter(|opinion| opinion.suspected)
    {
        cx.rule("trust it again");
        *opinion = Opinion { suspected: false, mistakes: opinion.mistakes.saturating_add(1) };
        cx.say(|| format!("Node {from} is alive after all."));
    }
    node.volatile.listen(from, cx);
}
