//! What the replicated lock promises: invariants, liveness, assumptions, and facts.

use super::message::Message;
use super::rules::server;
use super::{Replicated, SERVERS, Timer, table};
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{PROMPT, is_prompt};
use crate::distributed_locking::job::{Job, Phase, RETRY, TTL};
use crate::distributed_locking::protocol::Locked;
use crate::distributed_locking::spec::{self, WORK_BEGINS, facts, fixed_times, work_begins};
use crate::joined;
use crate::leader_election::raft::spec::why_leaderless;
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Cluster, Fact, Invariant, Liveness, NodeId, Observation,
    Timers as _, World,
};

type Seen<'a> = Observation<'a, Locked<Replicated>>;

const TIMING: &str =
    "Ongaro and Ousterhout 2014, section 5.6; the exact bound is this playground's";
/// The longest latency that suits Raft's default timeouts, and the time allowed for its elections, in
/// microseconds.
const RAFT_TRIP_US: u64 = 60_000;
const ELECTIONS_US: u64 = 8_000_000;

pub const INVARIANTS: &[Invariant<Locked<Replicated>>] = &[
    spec::no_lost_update(),
    spec::token_order(),
    Invariant {
        name: "one-table",
        sentence: "Servers that have committed an entry at the same place have committed the same entry, so they agree on who has the lock.",
        check: |cluster, _| one_table(cluster),
    },
];

/// Any two servers have the same entries up to where both have committed.
fn one_table(cluster: &Cluster<'_, Locked<Replicated>>) -> Result<(), Broken> {
    let servers = || {
        (0..SERVERS).map(NodeId).filter_map(|id| {
            Some((id, cluster.disk(id)?.keeper()?, cluster.memory(id)?.keeper()?.raft.commit_index))
        })
    };
    for (id, disk, commit) in servers() {
        for (other, other_disk, other_commit) in servers().filter(|(other, ..)| *other > id) {
            let mut pairs = disk.log.entries().zip(other_disk.log.entries());
            let differs =
                pairs.find(|((index, a), (_, b))| *index <= commit.min(other_commit) && a != b);
            if let Some(((index, _), _)) = differs {
                let says =
                    format!("Servers {id} and {other} have committed different entries {index}.");
                return Err(Broken { nodes: vec![id, other], says });
            }
        }
    }
    Ok(())
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("Ongaro and Ousterhout 2014, figure 2 and section 2"),
    fixed_times(FIXED_SETTING, &[TTL.index(), RETRY.index()]).only(WORK_BEGINS),
    // Two round trips must fit into the shortest pause between tries, and three into the lock.
    Assumption::custom(PROMPT, TIMING, |world, step| {
        let shortest_us = world.params().us(TTL).min(world.params().us(RETRY));
        is_prompt(world, step, RAFT_TRIP_US.min(shortest_us / 8))
    })
    .only(WORK_BEGINS),
];

pub const LIVENESS: &[Liveness] = &[work_begins::<Replicated>(|params, _| {
    3 * params.us(TTL) + 10 * params.us(RETRY) + ELECTIONS_US
})
.behind_when(why_behind)
.starved_when(|world| {
    spec::why_shut_out::<Replicated>(world).or_else(|| why_leader_is_out_of_touch(world))
})];

fn why_behind(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Locked<Replicated>>();
    let servers =
        cluster.up().filter_map(|(_, disk, memory)| Some((disk.keeper()?, &memory.keeper()?.raft)));
    spec::why_behind::<Replicated>(world)
        .or_else(|| why_leaderless(servers))
        .or_else(|| why_taken(world))
        .or_else(|| why_slow(world))
}

/// The other servers only send such a client back to the leader.
fn why_leader_is_out_of_touch(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Locked<Replicated>>();
    let leaders = cluster.up().filter_map(|(node, disk, memory)| {
        memory.keeper()?.raft.is_leader().then_some((disk.keeper()?.current_term, node))
    });
    let (_, leader) = leaders.max()?;

    let is_cut = |client| world.is_cut(client, leader) || world.is_cut(leader, client);
    spec::is_any_with_work::<Replicated>(world, is_cut)
        .then_some("a client has lost touch with the leader")
}

/// Why nobody can get the lock, although nobody works under it.
fn why_taken(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Locked<Replicated>>();
    let servers = cluster.up().filter_map(|(_, disk, memory)| disk.keeper().zip(memory.keeper()));
    let leaders = servers.filter(|(_, server)| server.raft.is_leader());
    let (disk, leader) = leaders.max_by_key(|(disk, _)| disk.current_term)?;
    // A release that is in the log needs no timer, even if it is not committed yet.
    let holding = table::holding(&disk.log, disk.log.last_index())?;

    let is_turn = |request| holding.is_of(holding.client, request);
    let frees = |message: &Message| match *message {
        Message::Release { request }
        | Message::Granted { request, .. }
        | Message::NotLeader { request, .. } => is_turn(request),
        _ => false,
    };
    let why = spec::why_deserted::<Replicated>(world, holding.client, is_turn, frees)?;
    let is_pending = server::pending(disk, leader).is_some();
    Some(if is_pending { "the lock is going to an abandoned request" } else { why })
}

/// Clients ask, none has the lock, and every message on its way is slow.
fn why_slow(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Locked<Replicated>>();
    let jobs = || cluster.up().filter_map(|(.., memory)| Some(memory.client()?.0));
    let is_wanted = jobs().any(|job| job.phase == Phase::Locking) && !jobs().any(Job::has_lock);

    let moving = world.in_flight_unordered().filter(|flight| flight.ends_us != u64::MAX);
    let fastest_us = moving.map(|flight| flight.ends_us.saturating_sub(flight.sent_us)).min()?;
    (is_wanted && fastest_us > RAFT_TRIP_US)
        .then_some("messages are slow, and no client has the lock")
}

pub const FACTS: [Fact<Locked<Replicated>>; 13] = joined(&[
    &facts::facts(),
    &[
        facts::write_refused(),
        Fact::milestone("leader-elected", "Server {node} leads term {term}.", |seen| {
            let (node, led, leads) = leadership(seen)?;
            let term = seen.disk(node)?.keeper()?.current_term;
            (led == Some(false) && leads == Some(true))
                .then(|| Bindings::node(node).with("term", term))
        }),
        Fact::milestone("leader-crashed", "Server {node}, which leads, crashes.", |seen| {
            let (node, led, _) = leadership(seen)?;
            (seen.crashed().is_some() && led == Some(true)).then(|| Bindings::node(node))
        }),
        Fact::milestone("lease-expired", "The leader revokes node {node}'s lock.", |seen| {
            let Choice::Fire(timer) = seen.step().choice else { return None };
            let (disk, memory) = (seen.disk(timer.node)?, seen.memory(timer.node)?);
            let held = server::holding(disk.keeper()?, memory.keeper()?)?;
            (timer.code == Timer::Expiry.code()).then(|| Bindings::node(held.client))
        }),
    ],
]);

/// The acting server, and whether it led before and after the step; `None` while it is down.
fn leadership(seen: &Seen<'_>) -> Option<(NodeId, Option<bool>, Option<bool>)> {
    let acted = seen.acted()?;
    let [led, leads] = [acted.before, acted.after]
        .map(|parts| Some(parts.volatile.as_ref()?.keeper()?.raft.is_leader()));
    Some((acted.node, led, leads))
}
