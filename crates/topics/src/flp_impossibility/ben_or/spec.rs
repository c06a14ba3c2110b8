//! What Ben-Or's protocol promises: liveness, assumptions, and facts.

use super::params::{ADOPT_PROPOSAL, TOLERATED};
use super::rules::tolerated;
use super::{BenOr, Message, Phase, Stable, Vote, value_words};
use crate::common::timing::{down, latency_us};
use crate::flp_impossibility::consensus::{Bit, decisions};
use crate::flp_impossibility::spec::{self, TERMINATION, undecided};
use crate::joined;
use engine::sim::{Assumption, Bindings, Cluster, Fact, Liveness, NodeId, Observation};

pub type Nodes<'a> = Cluster<'a, BenOr>;

const PAPER: &str = "Ben-Or 1983, the model of protocol A";
/// The coin promises no time. This is enough for 100 rounds with messages of up to [`SLOW_US`], and the
/// coins of the worst cluster here agree in one round of eight.
const WITHIN_US: u64 = 20_000_000;
const SLOW_US: u64 = 100_000;

pub const ASSUMPTIONS: [Assumption; 3] = joined(&[
    &spec::model(PAPER),
    &[Assumption::fixed(
        [
            "fixed-t",
            "The number t stays the same.",
            "the number t changed, so nodes may count votes differently",
        ],
        PAPER,
        &[TOLERATED.index()],
    )
    .only(&["agreement", TERMINATION])],
]);

pub const PROGRESS: Liveness = spec::termination::<BenOr>(|_, _| WITHIN_US)
    .despite_down(tolerated)
    .behind_when(|world| is_blocked(&world.cluster()).then_some("a node lacks the votes to go on"))
    .stuck_when(|world| {
        if down(world, world.nodes()) > tolerated(world.params(), world.nodes()) {
            return Some("more than t nodes are down");
        }
        (latency_us(world, 0) > SLOW_US)
            .then_some("messages are slow, and the coins need more rounds")
    });

/// Whether a running node waits for votes, and none can arrive.
pub fn is_blocked(cluster: &Nodes<'_>) -> bool {
    undecided(cluster).next().is_some() && !can_deliver(cluster)
}

pub fn can_deliver(cluster: &Nodes<'_>) -> bool {
    let world = cluster.world();
    world.in_flight_unordered().any(|flight| !world.awaits_repair(flight))
}

pub const FACTS: &[Fact<BenOr>] = &[
    spec::first_decided(),
    spec::decided_0(),
    spec::decided_1(),
    spec::all_decided(),
    spec::disagreed(),
    spec::bivalent_20(),
    spec::univalent(),
    Fact::detail("proposed", "Node {node} saw a majority for {value} and proposes it.", |seen| {
        proposed(seen, |value| value.is_some())
    }),
    Fact::detail(
        "no-majority",
        "Node {node} saw no majority and proposes \u{201c}?\u{201d}.",
        |seen| proposed(seen, |value| value.is_none()),
    ),
    Fact::detail(
        "adopted",
        "Node {node} saw a proposal of {value} and adopts it for round {round}.",
        |seen| new_round(seen, true),
    ),
    Fact::detail(
        "coin-flipped",
        "Node {node} adopts no proposal and begins round {round} with {value}, by its coin or by the fixed rule.",
        |seen| new_round(seen, false),
    ),
    spec::undecided_in::<3, _>("round-3"),
    spec::undecided_in::<5, _>("round-5"),
    spec::undecided_in::<10, _>("round-10"),
    decided_in::<1, 1>("decided-in-round-1", "The first decision came in round 1."),
    decided_in::<2, 2>("decided-in-round-2", "The first decision came in round 2."),
    decided_in::<3, 3>("decided-in-round-3", "The first decision came in round 3."),
    decided_in::<4, 4>("decided-in-round-4", "The first decision came in round 4."),
    decided_in::<5, { u32::MAX }>("decided-later", "The first decision came after round 4."),
    Fact::milestone(
        "back-at-start",
        "All nodes begin round {round} with the values that they had at the start.",
        back_at_start,
    ),
];

/// The first decision was made in a round from `FIRST` to `LAST`.
const fn decided_in<const FIRST: u32, const LAST: u32>(
    name: &'static str,
    sentence: &'static str,
) -> Fact<BenOr> {
    Fact::detail(name, sentence, |seen| {
        let round = decisions(seen).map(|(_, _, round)| round).min()?;
        (FIRST..=LAST).contains(&round).then(Bindings::default)
    })
}

fn back_at_start(seen: &Observation<'_, BenOr>) -> Option<Bindings> {
    let round = seen.disk(NodeId(0))?.round;
    let is_back = |disk: &Stable| {
        (disk.round, disk.phase) == (round, Phase::Report)
            && disk.x == disk.input
            && disk.decided.is_none()
    };
    let are_back = round > 1 && seen.ids().all(|node| seen.disk(node).is_some_and(is_back));
    are_back.then(|| Bindings::nodes(seen.ids()).with("round", round))
}

fn proposed(seen: &Observation<'_, BenOr>, wanted: fn(Option<Bit>) -> bool) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (old, new) = (&acted.before.stable, &acted.after.stable);
    if new.phase != Phase::Proposal || (old.round, old.phase) == (new.round, new.phase) {
        return None;
    }
    let own = now(new).find(|vote| vote.from == acted.node && wanted(vote.value))?;
    Some(
        Bindings::nodes([acted.node])
            .with("value", value_words(own.value))
            .with("round", new.round),
    )
}

/// The node began a round, with a value that somebody had proposed or with another.
fn new_round(seen: &Observation<'_, BenOr>, is_adopted: bool) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (old, new) = (&acted.before.stable, &acted.after.stable);
    if new.decided.is_some() || new.round <= old.round || old.round == 0 {
        return None;
    }
    // What ended the old round was the vote that has just arrived, with those that were there.
    let has_arrived = matches!(
        seen.delivered(),
        Some((_, Message::Proposal { round, value: Some(_) })) if *round == old.round
    );
    let had = |vote: &Vote| {
        vote.phase == Phase::Proposal && vote.round == old.round && vote.value.is_some()
    };
    let adopts = seen.params().on(ADOPT_PROPOSAL) && (has_arrived || old.votes.iter().any(had));
    (adopts == is_adopted)
        .then(|| Bindings::nodes([acted.node]).with("value", new.x).with("round", new.round))
}

/// The votes of the step at which the node is.
pub(super) fn now(node: &Stable) -> impl Iterator<Item = &Vote> {
    node.votes.iter().filter(|vote| (vote.round, vote.phase) == (node.round, node.phase))
}
