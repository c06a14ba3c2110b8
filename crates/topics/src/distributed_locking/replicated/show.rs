//! What the replicated lock shows: invariants, facts, node views.

use super::client::Asking;
use super::free_play::consequence;
use super::message::Message;
use super::server::Server;
use super::{RaftStable, RaftTimer, Replicated, SERVERS, Timer, server, table};
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{PROMPT, is_prompt};
use crate::distributed_locking::free_play::next_work;
use crate::distributed_locking::job::{Job, Phase, RETRY, TTL};
use crate::distributed_locking::promises::{self, WORK_BEGINS, fixed_times, work_begins};
use crate::distributed_locking::protocol::{Disk, Ghost, Locked, Memory};
use crate::distributed_locking::{joined, show};
use crate::leader_election::raft::promises::why_leaderless;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Choice, Cluster, Exhibit, Fact, Figure, Invariant,
    ItemKind, Items, Layout, Liveness, NodeId, NodeView, Observation, Observe, Params, Role,
    Timers as _, Tone, Trace, Transition, Tuning, World, list,
};
use std::ops::Range;

type Seen<'a> = Observation<'a, Locked<Replicated>>;

const TIMING: &str =
    "Ongaro and Ousterhout 2014, section 5.6; the exact bound is this playground's";
/// The longest latency that suits Raft's default timeouts, and the time allowed for its elections, in
/// microseconds.
const RAFT_TRIP_US: u64 = 60_000;
const ELECTIONS_US: u64 = 8_000_000;

const FACTS: [Fact<Locked<Replicated>>; 13] = joined(&[
    &show::facts(),
    &[
        show::write_refused(),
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

fn why_behind(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Locked<Replicated>>();
    let servers =
        cluster.up().filter_map(|(_, disk, memory)| Some((disk.keeper()?, &memory.keeper()?.raft)));
    promises::why_behind::<Replicated>(world)
        .or_else(|| why_leaderless(servers))
        .or_else(|| why_taken(world))
        .or_else(|| why_slow(world))
}

/// Why nobody can get the lock, although nobody works under it.
fn why_taken(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Locked<Replicated>>();
    let leaders = cluster.up().filter_map(|(_, disk, memory)| {
        disk.keeper().filter(|_| memory.keeper().is_some_and(|server| server.raft.is_leader()))
    });
    // A release that is in the log needs no timer, even if it is not committed yet.
    let log = &leaders.max_by_key(|disk| disk.current_term)?.log;
    let holding = table::holding(log, log.last_index())?;

    let is_turn = |request| holding.is_of(holding.client, request);
    let frees = |message: &Message| match *message {
        Message::Release { request }
        | Message::Granted { request, .. }
        | Message::NotLeader { request, .. } => is_turn(request),
        _ => false,
    };
    promises::why_deserted::<Replicated>(world, holding.client, is_turn, frees)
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

impl Observe for Locked<Replicated> {
    const TUNING: Tuning = super::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
        show::no_lost_update(),
        show::token_order(),
        Invariant {
            name: "one-table",
            sentence: "Servers that have committed an entry at the same place have committed the same entry, so they agree on who has the lock.",
            check: |cluster, _| one_table(cluster),
        },
    ];
    const FACTS: &'static [Fact<Self>] = &FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> = Some(FreePlay::new(consequence, next_work));
    const ASSUMPTIONS: &'static [Assumption] = &[
        Assumption::durable_disks("Ongaro and Ousterhout 2014, figure 2 and section 2"),
        fixed_times(FIXED_SETTING, &[TTL.index(), RETRY.index()]).only(WORK_BEGINS),
        // Two round trips must fit into the shortest pause between tries, and three into the lock.
        Assumption::custom(PROMPT, TIMING, |world, step| {
            let shortest_us = world.params().us(TTL).min(world.params().us(RETRY));
            is_prompt(world, step, RAFT_TRIP_US.min(shortest_us / 8))
        })
        .only(WORK_BEGINS),
    ];
    const LIVENESS: &'static [Liveness] = &[work_begins::<Replicated>(|params, _| {
        3 * params.us(TTL) + 10 * params.us(RETRY) + ELECTIONS_US
    })
    .behind_when(why_behind)];

    fn layout(nodes: u16, _: &Params) -> Layout {
        // In a column, the servers would leave no room for Raft's messages.
        let linked = show::layout::<Replicated>(nodes).with_talk_among(0..SERVERS).linked;
        Layout { linked, ..Layout::ring(nodes) }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::numbered("server", Figure::Lock),
            Actor::the("storage", Figure::Database),
            Actor::CLIENT,
        ];
        Cast::new(CAST).times(0, SERVERS)
    }
    fn clients(nodes: u16) -> Range<u16> {
        show::clients::<Replicated>(nodes)
    }
    const ITEMS: &'static [ItemKind] = &[show::LOCK];
    fn holds(cluster: &Cluster<'_, Self>, id: NodeId) -> Vec<Items> {
        show::holds(cluster, id)
    }
    fn observe(ghost: &mut Ghost<()>, seen: &Transition<'_, Self>) {
        show::observe(ghost, seen);
    }
    fn role(disk: &Disk<RaftStable>, memory: &Memory<Server, Asking>) -> Role {
        let (Disk::Keeper(disk), Memory::Keeper(memory)) = (disk, memory) else {
            return show::role(memory);
        };
        let held = server::holding(disk, memory).map(|held| show::held_by(held.client));
        match (held, memory.raft.is_leader()) {
            (Some(held), true) => Role { glyph: "R", ..held },
            (Some(held), false) => held,
            (None, true) => Role::member("free, leads", "R", Tone::Good),
            (None, false) if memory.raft.is_candidate() => Role::candidate("candidate", "C"),
            (None, false) => show::FREE,
        }
    }
    fn epoch(disk: &Disk<RaftStable>, _: &Memory<Server, Asking>) -> Option<(&'static str, u64)> {
        Some(("term", disk.keeper()?.current_term.into()))
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let memory = cluster.memory(id);
        match (cluster.disk(id), memory) {
            (Some(Disk::Keeper(disk)), _) => server_view(disk, memory.and_then(Memory::keeper)),
            (_, Some(Memory::Client(_, asking))) => show::view(cluster, id).memory(
                "asks",
                format!("node {}", asking.server),
                "The server that it thinks is the leader.",
            ),
            _ => show::view(cluster, id),
        }
    }
    fn staging(nodes: u16, _: &Params) -> Staging {
        crate::distributed_locking::scene::staging(nodes)
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, trace: &Trace, now_us: u64) -> Scene {
        super::scene::scene(cluster, trace, now_us)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Ghost<()>, trace: &Trace) -> Vec<Exhibit> {
        let caption = "Above, who had the lock by the log that each server knew to be committed. Below, when each client thought that it had \
                       it.";
        show::exhibits(cluster, trace, caption)
    }
}

fn server_view(disk: &RaftStable, memory: Option<&Server>) -> NodeView {
    let view = NodeView::new(format!("term {}", disk.current_term))
        .disk("term", disk.current_term, "Raft's currentTerm.")
        .disk(
            "log",
            format!("{} entries", disk.log.last_index()),
            "Whenever the lock is granted, renewed, released or runs out, that is an entry.",
        );
    let Some(memory) = memory else { return view };
    let held = server::holding(disk, memory);
    let holder = held.map(|held| format!("node {}, by entry {}", held.client, held.token));
    let leader = match memory.raft.leader {
        _ if memory.raft.is_leader() => "itself".to_owned(),
        Some(leader) => format!("node {leader}"),
        None => "unknown".to_owned(),
    };
    let view = view
        .memory("holder", list(holder, "nobody"), "Who has the lock, by the committed log.")
        .memory("commitIndex", memory.raft.commit_index, "The last entry that a majority has.")
        .memory("leader", leader, "Which server it follows.");
    if memory.raft.is_leader() {
        view.countdown(Timer::Expiry).points_at(held.map(|held| held.client))
    } else {
        view.countdown(RaftTimer::Election)
    }
}
