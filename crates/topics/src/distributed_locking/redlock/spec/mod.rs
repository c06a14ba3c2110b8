//! What Redlock promises: invariants, liveness, assumptions, and facts.

pub mod deadlines;

use super::Redlock;
use super::message::Message;
use super::params::{ANSWERS, DRIFT_PERCENT, MAJORITY, PERSISTED};
use super::rules::master::{Key, Master};
use crate::common::quorum::majority;
use crate::common::reach::running;
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use crate::common::timing::{PROMPT, is_prompt};
use crate::distributed_locking::job::{RETRY, TTL, VALIDITY_CHECK};
use crate::distributed_locking::protocol::{Disk, Ghost, Lock as _, Locked, storage_at};
use crate::distributed_locking::spec::{
    self, BEGUN, WORK_BEGINS, WRITTEN, facts, fixed_times, why_abandoned, why_behind, why_deserted,
    work_begins,
};
use crate::joined;
use deadlines::Deadlines;
use engine::sim::promise::Tries;
use engine::sim::{
    Assumption, Bindings, Choice, Fact, Invariant, Liveness, NodeId, Observation, Step, Transition,
    World,
};

const TIMING: &str = "Distributed Locks with Redis, Is the Algorithm Asynchronous?";
const STEPS: &str =
    "Distributed Locks with Redis, The Redlock Algorithm; the exact bound is this playground's";
const SAFETY: &[&str] = &["no-lost-update"];

type Seen<'a> = Observation<'a, Locked<Redlock>>;

pub const INVARIANTS: &[Invariant<Locked<Redlock>>] = &[spec::no_lost_update()];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::custom(
        [
            "work-in-time",
            "Every write arrives while its client's lock is still valid.",
            "a write outlasted its client's lock",
        ],
        TIMING,
        write_is_in_time,
    )
    .when(|params, _| params.on(VALIDITY_CHECK))
    .only(SAFETY),
    // A client's clock may be slow while a master's is fast.
    Assumption::drift_at_most(TIMING, |params, _| params.count(DRIFT_PERCENT) * 10_000 / 2)
        .worded(
            "No clock jumps, or drifts by more than half the allowance.",
            "a clock or a timer was too far off",
        )
        .only(SAFETY),
    Assumption::fixed(
        [
            "fixed-keys",
            "Keys last equally long, and are kept the same way.",
            "the settings of keys changed, but older keys follow the old ones",
        ],
        FIXED_SETTING,
        &[TTL.index(), DRIFT_PERCENT.index(), PERSISTED.index()],
    ),
    Assumption::durable_disks(PLAYGROUND_LIMIT)
        .except(|world, node| node != storage_at::<Redlock>(world.nodes()))
        .worded(
            "The storage keeps its disk, which has the only copy of the counter.",
            "the storage was wiped",
        )
        .only(SAFETY),
    fixed_times(FIXED_SETTING, &[RETRY.index(), ANSWERS.index()]).only(WORK_BEGINS),
    Assumption::given(
        [
            "short-timeout",
            "The master timeout is small beside the time to live and the pause between tries.",
            "the master timeout is too long",
        ],
        STEPS,
        |params, _| 2 * params.us(ANSWERS) <= params.us(RETRY).min(params.us(TTL) / 2),
    )
    .only(WORK_BEGINS),
    Assumption::custom(PROMPT, STEPS, |world, step| {
        is_prompt(world, step, world.params().us(ANSWERS) / 2 - 1)
    })
    .only(WORK_BEGINS),
];

/// Clients that split the masters between them get out of step only by chance.
pub const LIVENESS: &[Liveness] =
    &[work_begins::<Redlock>(|params, _| 3 * params.us(TTL) + 40 * params.us(RETRY))
        .in_vain_when(BEGUN, WRITTEN, why_in_vain)
        .behind_when(|world| why_behind::<Redlock>(world).or_else(|| why_too_few_masters(world)))];

/// Why too few masters would set a new key, although enough of them run.
fn why_too_few_masters(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Locked<Redlock>>();
    let masters = Redlock::keepers(world.nodes());
    let needed = usize::from(if world.params().on(MAJORITY) { majority(masters) } else { 1 });
    let answering: Vec<_> = running(world, 0..masters)
        .filter_map(|node| Some((node, cluster.memory(node)?.keeper()?)))
        .filter(|(_, master)| !master.silent)
        .collect();
    if answering.len() < needed {
        return Some("too few masters answer: after a restart, each stays silent for a TTL");
    }

    let why_taken = |(node, master): &(NodeId, &Master)| {
        let key = master.key.filter(|key| key.expires_us > world.clock_us(*node))?;
        let frees = |message: &Message| matches!(*message, Message::Unlock { request } if request == key.request);
        why_deserted::<Redlock>(world, key.client, |turn| turn == key.request, frees)
    };
    let taken: Vec<_> = answering.iter().filter_map(why_taken).collect();
    taken.first().copied().filter(|_| answering.len() - taken.len() < needed)
}

fn why_in_vain(world: &World, tries: Tries) -> Option<&'static str> {
    if world.params().us(ANSWERS) <= tries.fastest_trip_us {
        return Some("the master timeout is shorter than a round trip");
    }
    why_abandoned::<Redlock>(world, tries)
}

/// Mutual exclusion holds only if the holder ends its work within the validity of its lock, and the
/// work ends when its write arrives.
fn write_is_in_time(world: &World, _: &Step<'_>) -> bool {
    world.ghost::<Locked<Redlock>>().is_none_or(|ghost| !ghost.lock.was_missed)
}

pub const FACTS: [Fact<Locked<Redlock>>; 12] = joined(&[
    &facts::facts(),
    &[
        Fact::detail(
            "majority-missed",
            "Node {node} has too few masters, and unlocks them all.",
            |seen| {
                let acted = seen.acted()?;
                let (_, before) = acted.before.volatile.as_ref()?.client()?;
                let (job, now) = acted.after.volatile.as_ref()?.client()?;
                let has_counted = before.counting && !now.counting;
                (has_counted && !job.has_lock()).then(|| Bindings::node(acted.node))
            },
        ),
        Fact::milestone(
            "key-forgotten",
            "Master {node} crashes and loses node {other}'s key.",
            key_forgotten,
        ),
        Fact::milestone(
            "key-jumped",
            "The clock of master {node} jumps: by that clock the key of node {other} has run out.",
            |seen| {
                let Choice::ClockJump { node, .. } = seen.step().choice else { return None };
                let key = seen.memory(*node)?.keeper()?.key?;
                (key.expires_us <= seen.world().clock_us(*node)).then(|| about(*node, key))
            },
        ),
    ],
]);

fn about(master: NodeId, key: Key) -> Bindings {
    Bindings::nodes([master, key.client]).with("node", master).with("other", key.client)
}

/// A crash takes the key, unless it is on disk.
fn key_forgotten(seen: &Seen<'_>) -> Option<Bindings> {
    let (master, before) = (seen.crashed()?, seen.acted()?.before);
    let key = before.volatile.as_ref()?.keeper()?.key?;
    let is_on_disk = matches!(before.stable, Disk::Keeper(Some(_)));
    (!is_on_disk).then(|| about(master, key))
}

pub fn observe(ghost: &mut Ghost<Deadlines>, seen: &Transition<'_, Locked<Redlock>>) {
    spec::observe(ghost, seen);
    ghost.lock.observe(seen);
}
