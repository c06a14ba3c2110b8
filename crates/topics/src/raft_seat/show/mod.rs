//! What the sale shows of itself: roles, and the state of a node.

mod free_play;
mod scene;

use super::claim::{Answer, Buyer};
use super::spec::{self, Owners, facts};
use super::{Disk, Memory, SeatSale, params};
use crate::common::roles;
use crate::leader_election::raft::{Raft, Timer};
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Assumption, Cluster, Exhibit, Fact, Invariant, Liveness, NodeId, NodeView, Observe, Outcome,
    Params, Role, RoleKind, Tone, Trace, Transition, Tuning,
};

impl Observe for SeatSale {
    const TUNING: Tuning = params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const FACTS: &'static [Fact<Self>] = facts::ALL;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));

    fn staging(_: u16, _: &Params) -> Staging {
        scene::staging()
    }
    fn scene(cluster: &Cluster<'_, Self>, owners: &Owners, _: &Trace, _: u64) -> Scene {
        scene::scene(cluster, owners)
    }
    fn observe(owners: &mut Owners, seen: &Transition<'_, Self>) {
        owners.observe(seen);
    }
    fn answer(number: i64) -> Option<String> {
        let is_granted = Outcome::Done(number) == Answer::Granted.outcome();
        Some(if is_granted { "granted" } else { "refused" }.to_owned())
    }
    fn role(disk: &Disk, memory: &Memory) -> Role {
        match &memory.raft {
            Some(raft) => Raft::role(&disk.raft, raft),
            None => Role::member("replica", "R", Tone::Neutral),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        if params::has_log(cluster.params()) {
            return member_view(disk, cluster.memory(node));
        }
        NodeView::new("").disk("owner", name(disk.copy), "The buyer who was written last.")
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Owners, trace: &Trace) -> Vec<Exhibit> {
        let caption = "When each node thought that it was the leader.";
        let leads = |role: &Role| role.kind == RoleKind::Leader;
        let reigns = roles::intervals(cluster.world(), trace, "Leadership", caption, leads);
        vec![Exhibit::Intervals(reigns)]
    }
}

fn member_view(disk: &Disk, memory: Option<&Memory>) -> NodeView {
    let view = NodeView::new("")
        .disk("term", disk.raft.current_term, "The latest term that the node has seen.")
        .disk("entries", disk.raft.log.last_index(), "The length of its log.");
    let Some(memory) = memory else { return view };
    view.memory("owner", name(memory.owner), "Who has the seat after the committed entries.")
        .countdown(Timer::Election)
}

fn name(owner: Option<Buyer>) -> &'static str {
    owner.map_or("none", Buyer::name)
}
