//! What SWIM promises: invariants, liveness, assumptions, and facts.

pub mod views;

use super::news::{News, State};
use super::params::{
    DEAD_MAY_RETURN, EVICTED_ALIVE, NEWER_COUNTS, OWN_INCARNATION, PERIOD, SUSPICION,
};
use super::{Message, Swim, Volatile};
use crate::common::sources::FIXED_SETTING;
use engine::sim::{
    Assumption, Bindings, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Observation, Params,
    World,
};
use views::Views;

const PAPER: &str = "Das, Gupta and Motivala 2002, section 3.1";
const REMOVED: &str = "dead-removed";
const LISTED: &str = "living-listed";

type Seen<'a> = Observation<'a, Swim>;

pub const INVARIANTS: &[Invariant<Swim>] = &[
    Invariant {
        name: OWN_INCARNATION,
        sentence: "Nobody speaks of an incarnation that the member has not reached itself.",
        check: own_incarnation,
    },
    Invariant {
        name: NEWER_COUNTS,
        sentence: "No member goes back to older news of another.",
        check: |_, views| views.newer_counts(),
    },
];

fn own_incarnation(cluster: &Cluster<'_, Swim>, views: &Views) -> Result<(), Broken> {
    for (node, _, memory) in cluster.up() {
        for (member, news) in &memory.members {
            let own = views.reached.get(member).copied().unwrap_or(0);
            if news.incarnation > own {
                let says = format!(
                    "Node {node} has node {member} in incarnation {}, but node {member} has only reached {own}.",
                    news.incarnation
                );
                return Err(Broken { nodes: vec![node, *member], says });
            }
        }
    }
    Ok(())
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::fixed(
        [
            "fixed-times",
            "The period and the time of a suspicion stay the same.",
            "one of the times changed, but running timers did not",
        ],
        FIXED_SETTING,
        &[PERIOD.index(), SUSPICION.index()],
    )
    .only(&[REMOVED, LISTED]),
    Assumption::delay_at_most(PAPER, |params, _| params.us(PERIOD) / 2 - 1)
        .worded("A message takes less than half a period.", "a message took half a period")
        .renewed_after(|params, _| params.us(PERIOD) + params.us(SUSPICION))
        .only(&[LISTED]),
];

pub const LIVENESS: &[Liveness] = &[
    Liveness::new(REMOVED, "Every member declares every crashed one dead.", within_us, |world| {
        are_right(world, false)
    })
    .despite_down(|_, nodes| nodes - 1),
    Liveness::new(LISTED, "Every member that is up is on every list.", within_us, |world| {
        are_right(world, true)
    })
    .stuck_when(why_final)
    .behind_when(|world| why_final(world).filter(|_| !are_right(world, true))),
];

fn why_final(world: &World) -> Option<&'static str> {
    (!world.params().on(DEAD_MAY_RETURN))
        .then_some("a member that was declared dead may not return")
}

/// Two passes over a list, and a suspicion; three times, since late news can undo one.
fn within_us(params: &Params, nodes: u16) -> u64 {
    3 * (2 * u64::from(nodes) * params.us(PERIOD) + params.us(SUSPICION))
}

/// Whether all lists are right about the members that are up, or about those that are down.
fn are_right(world: &World, about_living: bool) -> bool {
    let cluster = world.cluster::<Swim>();
    cluster.up().flat_map(|(_, _, memory)| &memory.members).all(|(member, news)| {
        (news.state != State::Dead) == about_living
            || cluster.memory(*member).is_some() != about_living
    })
}

pub const FACTS: &[Fact<Swim>] = &[
    Fact::milestone("suspected", "Node {node} suspects node {other}.", |seen| {
        came_to(seen, State::Suspected, |_, _| true)
    }),
    Fact::milestone(
        "refuted",
        "Node {node} hears what others think of it, and refutes it with incarnation {incarnation}.",
        |seen| {
            let acted = seen.acted()?;
            let incarnation = acted.after.stable.incarnation;
            let is_higher = incarnation > acted.before.stable.incarnation;
            (is_higher && seen.started().is_none())
                .then(|| Bindings::node(acted.node).with("incarnation", incarnation))
        },
    ),
    Fact::milestone("death-noticed", "Node {node} declares node {other} dead.", |seen| {
        came_to(seen, State::Dead, |seen, other| seen.memory(other).is_none())
    }),
    Fact::milestone(
        EVICTED_ALIVE,
        "Node {node} declares node {other} dead, but it is up.",
        |seen| came_to(seen, State::Dead, |seen, other| seen.memory(other).is_some()),
    ),
    Fact::milestone(
        "everyone-knows-death",
        "All running members know that node {other} is dead.",
        |seen| {
            let knows = |dead: NodeId| {
                seen.up().next().is_some()
                    && seen.up().all(|(_, _, memory)| {
                        memory.members.get(&dead).is_some_and(|news| news.state == State::Dead)
                    })
            };
            let mut down = seen.ids().filter(|id| seen.memory(*id).is_none());
            let dead = down.find(|id| knows(*id))?;
            Some(Bindings::nodes([dead]).with("other", dead))
        },
    ),
    Fact::detail(
        "helped",
        "Node {node} hears through node {helper} that node {other} is there.",
        |seen| {
            let (id, Message::Ack { member, .. }) = seen.delivered()? else { return None };
            let acted = seen.acted()?;
            let (before, after) = (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?);
            // Later answers say nothing new.
            let is_first = before.waits_for == Some(*member) && after.waits_for.is_none();
            (is_first && id.from != *member)
                .then(|| Bindings::node(id.to).with("helper", id.from).with("other", member))
        },
    ),
    Fact::milestone(
        "complete",
        "Every member that is up has all {up} others on its list.",
        |seen| {
            let is_listed = |news: &News| news.state == State::Alive;
            let is_complete =
                seen.up().all(|(_, _, memory)| memory.members.values().all(is_listed));
            let up = seen.up().count();
            (is_complete && up == usize::from(seen.nodes()))
                .then(|| Bindings::default().with("up", up.saturating_sub(1)))
        },
    ),
];

/// In this step a member came to think that of another.
fn came_to(
    seen: &Seen<'_>,
    state: State,
    wanted: fn(&Seen<'_>, NodeId) -> bool,
) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (before, after) = (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?);
    let is = |memory: &Volatile, other: &NodeId| {
        memory.members.get(other).is_some_and(|news| news.state == state)
    };
    let mut others = after.members.keys().copied();
    let other =
        others.find(|other| is(after, other) && !is(before, other) && wanted(seen, *other))?;
    Some(Bindings::nodes([acted.node, other]).with("node", acted.node).with("other", other))
}
