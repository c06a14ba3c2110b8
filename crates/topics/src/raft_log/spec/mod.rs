//! What this Raft promises: liveness and assumptions.

pub mod facts;

use super::RaftLog;
use super::command::Command;
use super::configuration::Configuration;
use super::params::{SPARES, of_raft};
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use crate::common::timing::TIMERS_FIT;
use crate::leader_election::raft::Log;
use crate::leader_election::raft::members::Members;
use crate::leader_election::raft::spec::{bad_timing, leader_is_done, why_leaderless, within_us};
use engine::sim::{
    Assumption, Choice, Cluster, Commands, Liveness, NodeId, Operation, Outcome, Status, Step,
    World,
};

const PROGRESS: &str = "leader-commits";

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("Ongaro 2014, section 3.8"),
    Assumption::fixed(
        [
            "first-members",
            "Members change only through the log.",
            "the number of spare nodes changed, so new majorities may miss old ones",
        ],
        FIXED_SETTING,
        &[SPARES.index()],
    ),
    Assumption::custom(
        [
            "loaded-alike",
            "If logs are given, all nodes load the same ones.",
            "not all nodes loaded the same logs",
        ],
        PLAYGROUND_LIMIT,
        is_loaded_alike,
    ),
    Assumption::custom(
        [
            "loaded-electable",
            "If logs are given, each of their leaders could have won its election.",
            "a leader of the given logs could not have been elected",
        ],
        "Ongaro 2014, section 3.6.1",
        loads_electable_leaders,
    ),
    TIMERS_FIT.only(&[PROGRESS]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    PROGRESS,
    "A leader is elected, and commits what clients have asked of it.",
    |params, nodes| within_us(&of_raft(params), nodes),
    leader_is_done,
)
.moves_with(&["entry-committed"])
.holding_up_work()
.despite_down(|_, nodes| nodes / 2)
.as_long_as(can_do_alone)
.despite_cut()
.behind_when(|world| {
    let cluster = world.cluster::<RaftLog>();
    let servers = cluster.up().map(|(_, disk, memory)| (disk, memory));
    why_no_majority(world).or_else(|| why_leaderless(servers))
})
.stuck_when(|world| {
    why_no_majority(world).or_else(|| bad_timing(world, &of_raft(world.params())))
})];

/// Nodes load one after another, so some may lack their logs, as long as nothing else happens.
fn is_loaded_alike(world: &World, step: &Step<'_>) -> bool {
    let at_start = world.operations().iter().take_while(|operation| operation.invoked_us == 0);
    let loads = Vec::from_iter(at_start.filter(|operation| is_load(operation)));
    let Some(first) = loads.first() else { return true };

    let cluster = world.cluster::<RaftLog>();
    let is_ready = |node: NodeId| {
        loads.iter().any(|load| load.node == node)
            || cluster.disk(node).is_some_and(|disk| disk.current_term == 0)
    };
    let is_loading = step.time_us == 0
        && matches!(step.choice, Choice::Command { call, .. } if *call == first.call)
        && cluster.ids().all(is_ready);
    loads.iter().all(|load| load.call == first.call)
        && (is_loading || loads.len() == usize::from(world.nodes()))
}

fn loads_electable_leaders(world: &World, step: &Step<'_>) -> bool {
    let Choice::Command { call, .. } = step.choice else { return true };
    let Ok(Command::Load(given)) = Command::parse(call) else { return true };

    let is_taken = world.operations().last().is_some_and(is_load);
    let first = Configuration::of(&Log::default(), world.nodes(), world.params());
    !is_taken || given.has_electable_leaders(first.members)
}

fn is_load(operation: &Operation) -> bool {
    matches!(operation.done, Some((_, Outcome::Done(_))))
        && Command::COMMANDS
            .get(usize::from(operation.call.command))
            .is_some_and(|it| it.spec.name == "load")
}

/// Until a change is committed, progress takes a majority of the old members too (thesis §4.2.4).
fn can_do_alone(world: &World, side: &[NodeId]) -> bool {
    let committed = world.ghost::<RaftLog>().into_iter().flat_map(|ghost| ghost.committed.iter());
    let log = Log::of(committed.map(|committed| committed.entry).collect());
    let members = Configuration::of(&log, world.nodes(), world.params()).members;

    members.iter().filter(|member| side.contains(member)).count() >= members.quorum()
        && can_anyone_lead(world, &|a, b| side.contains(&a) && side.contains(&b))
}

/// Says so if faults, and nothing else, keep every node from leading a majority of its members.
fn why_no_majority(world: &World) -> Option<&'static str> {
    let is_linked = |a: NodeId, b: NodeId| {
        [a, b].iter().all(|node| world.status(*node) == Status::Up)
            && !world.is_cut(a, b)
            && !world.is_cut(b, a)
    };
    let is_blocked = !can_anyone_lead(world, &is_linked) && can_anyone_lead(world, &|_, _| true);
    is_blocked.then_some("too few members can reach each other")
}

/// Whether some node has a majority of its members that it reaches, and whose logs are not ahead of its own.
fn can_anyone_lead(world: &World, reaches: &dyn Fn(NodeId, NodeId) -> bool) -> bool {
    let cluster = world.cluster::<RaftLog>();
    let mut logs = cluster.ids().filter_map(|node| Some((node, &cluster.disk(node)?.log)));
    logs.any(|(node, log)| {
        let latest = Configuration::of(log, world.nodes(), world.params());
        if latest.excludes(node, cluster.memory(node).map_or(0, |memory| memory.commit_index)) {
            return false;
        }

        let members = latest.members;
        let would_follow = |member: &NodeId| {
            let theirs = cluster.disk(*member).map(|disk| &disk.log);
            reaches(node, *member)
                && theirs.is_some_and(|it| it.is_no_newer_than(log.last_index(), log.last_term()))
        };
        members.iter().filter(would_follow).count() >= members.quorum()
    })
}

/// The members that a node with this log counts.
pub fn members_of(cluster: &Cluster<'_, RaftLog>, log: &Log) -> Members {
    Configuration::of(log, cluster.nodes(), cluster.params()).members
}
