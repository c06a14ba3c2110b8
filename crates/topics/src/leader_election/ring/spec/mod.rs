//! What the ring promises: invariants, liveness, assumptions, and facts.

pub mod tokens;

use super::params::{ACK_LIMIT, SKIP_DEAD, SWALLOW};
use super::{Message, Ring, Token};
use crate::common::roles;
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use crate::common::timing::{PROMPT, is_prompt};
use engine::sim::{
    Assumption, Bindings, Choice, Fact, Invariant, Liveness, NodeId, Observation, Params, Step,
    World,
};

const PAPER: &str = "Chang and Roberts 1979, whose ring never fails";
const SKIPPING: &str = "Garcia-Molina 1982, assumptions 8 and 9: silence means a crash";
const ELECTION_ENDS: &str = "election-ends";
/// The longest latency that the time for an election allows for, in microseconds.
const HOP_US: u64 = 100_000;

pub const INVARIANTS: &[Invariant<Ring>] = &[Invariant {
    name: "largest-elected",
    sentence: "No process is elected if one with a larger number was up all the time that the winner's number took to come around.",
    check: |_, tokens| tokens.check_deserved(),
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::custom(
        ["unique-numbers", "No two processes have one number.", "two processes got one number"],
        PAPER,
        numbers_are_unique,
    ),
    Assumption::no_loss(PAPER).only(&[ELECTION_ENDS]),
    Assumption::no_crashes(PAPER).only(&[ELECTION_ENDS]),
    Assumption::no_duplicates(PAPER).only(&[ELECTION_ENDS]),
    Assumption::fifo_links(
        "Models of the algorithm for Spin and Stainless, whose links are queues",
    )
    .only(&[ELECTION_ENDS]),
    Assumption::custom(PROMPT, PLAYGROUND_LIMIT, |world, step| is_prompt(world, step, HOP_US))
        .only(&[ELECTION_ENDS]),
    Assumption::no_loss(SKIPPING).when(skips).only(&["largest-elected"]),
    Assumption::no_pauses(SKIPPING).when(skips),
    Assumption::delay_at_most(SKIPPING, |params, _| params.us(ACK_LIMIT) / 2 - 1).when(skips),
    Assumption::right_timers(SKIPPING).when(skips),
    Assumption::fixed(
        [
            "fixed-skipping",
            "Skipping stays as it is set.",
            "skipping changed, so silence may no longer mean a crash",
        ],
        FIXED_SETTING,
        &[SKIP_DEAD.index(), ACK_LIMIT.index()],
    )
    .when(skips),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    ELECTION_ENDS,
    "An election ends, and every process knows the winner.",
    // A small number to the largest process, the largest around, and the news around.
    |_, nodes| (3 * u64::from(nodes) + 4) * HOP_US,
    |world| {
        let cluster = world.cluster::<Ring>();
        let winner = cluster.up().find(|(_, _, node)| node.leads).map(|(_, disk, _)| disk.number);
        cluster.up().all(|(_, _, node)| !node.participant && node.elected == winner)
    },
)
.moves_with(&["election-finished"])
.behind_when(|world| is_stalled(world).then_some("the election has lost a message"))];

/// Whether no message or timer is left.
pub fn is_at_rest(world: &World) -> bool {
    let mut slots = (0..world.nodes()).filter_map(|node| world.slot(NodeId(node)));
    world.in_flight_unordered().next().is_none() && slots.all(|slot| slot.timers().next().is_none())
}

/// Whether a participant waits for a message that will never come.
pub fn is_stalled(world: &World) -> bool {
    is_at_rest(world) && world.cluster::<Ring>().up().any(|(.., memory)| memory.participant)
}

fn skips(params: &Params, _: u16) -> bool {
    params.on(SKIP_DEAD)
}

/// A wiped process takes its number from the settings, which may have changed.
fn numbers_are_unique(world: &World, step: &Step<'_>) -> bool {
    let Choice::Wipe(wiped) = *step.choice else { return true };
    let cluster = world.cluster::<Ring>();
    cluster.ids().all(|other| other == wiped || cluster.disk(other) != cluster.disk(wiped))
}

pub const FACTS: &[Fact<Ring>] = &[
    Fact::milestone("leader-elected", "Node {node} is elected.", roles::leader_elected),
    Fact::holds_for(
        2,
        "two-leaders",
        "Nodes {node} and {other} both think they are elected.",
        roles::leads::<Ring>,
    ),
    Fact::detail("election-started", "Node {node} takes part.", roles::election_started),
    Fact::milestone("leader-crashed", "The elected node {node} crashes.", roles::leader_crashed),
    Fact::milestone(
        "one-leader-again",
        "Only node {node} still thinks it is the leader.",
        roles::one_leader_again,
    ),
    Fact::detail(
        "candidate-swallowed",
        "Node {node}, number {larger}, swallows number {number}.",
        |seen| {
            let (id, Message::Token(Token::Election(number))) = seen.delivered()? else {
                return None;
            };
            let mine = seen.disk(id.to)?.number;
            (mine > *number && seen.params().on(SWALLOW))
                .then(|| Bindings::node(id.to).with("number", number).with("larger", mine))
        },
    ),
    Fact::milestone("token-lost", "Number {number} is lost on its way to node {node}.", |seen| {
        let (id, Message::Token(Token::Election(number) | Token::Elected(number))) =
            seen.dropped()?
        else {
            return None;
        };
        Some(Bindings::node(id.to).with("number", number))
    }),
    Fact::milestone(
        "election-finished",
        "Word that {number} is elected has gone round; it took {messages} election messages.",
        election_finished,
    ),
];

fn election_finished(seen: &Observation<'_, Ring>) -> Option<Bindings> {
    let (id, Message::Token(Token::Elected(number))) = seen.delivered()? else { return None };
    (seen.disk(id.to)?.number == *number).then(|| {
        Bindings::nodes([id.to])
            .with("number", number)
            .with("messages", seen.ghost().election_messages())
    })
}
