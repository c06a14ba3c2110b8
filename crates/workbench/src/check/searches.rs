//! The hunt and the exhaustive search, which know no time: messages arrive and timers fire in any
//! order.

use super::STATES;
use super::verdict::{Failure, Search};
use crate::run::SEED;
use crate::task::{Ask, IN_ORDER};
use crate::{Run, Script, script};
use engine::check::explorer::hunt::{Hunt, Patience};
use engine::check::explorer::replay::{PACE_US, journal};
use engine::check::explorer::{
    self, Budget, Client, Explorer, Goal, Network, Query, Request, Test,
};
use engine::sim::script::{Recorded, play};
use engine::sim::{Error, NodeId, Params, Position, World};
use english::count;

/// States of the search for a run that is shorter than the hunt's.
const PROOF_STATES_MAX: u64 = 30_000;
const STEPS_MAX: u32 = 120;

pub fn start(script: &Script, nodes: u16) -> Result<World, Error> {
    explorer::started(script.algorithm(), nodes, Params::defaults(&[]), SEED)
}

/// One goal stands for all invariants, so that one hunt looks for them all.
fn query(script: &Script, budget: Budget, states_max: u64) -> Query {
    let task = script.task();
    let mut query = Query::goal(Goal::State(Test::new("an invariant is broken", |world| {
        world.check(0).is_some()
    })));
    let request = |ask: &Ask| Request { node: Some(NodeId(ask.0)), call: ask.call() };
    let client =
        |(id, asks): (u16, &&[Ask])| Client { id, requests: asks.iter().map(request).collect() };
    query.clients = (0..).zip(task.clients).map(client).collect();
    query.network = if task.assumes(IN_ORDER.name) { Network::Fifo } else { Network::Unordered };
    query.clients_wait = script.algorithm().clients_wait();
    (query.budget, query.limits.states_max) = (budget, states_max);
    // The estimate of memory differs between targets, and fuel bounds memory already.
    query.limits.memory_bytes_max = u64::MAX;
    query
}

pub fn hunt(script: &Script, seed: u64, walks_max: u32) -> Result<Hunt, Error> {
    let query = query(script, script.task().hunt, PROOF_STATES_MAX);
    Hunt::new(
        &start(script, script.task().nodes.1)?,
        &query,
        seed,
        Patience { walks_max, steps_max: STEPS_MAX },
    )
}

/// The requests, faults, and bounds of a script's exhaustive search.
pub fn exhaustive_query(script: &Script) -> Query {
    query(script, script.task().search, STATES)
}

pub fn search(script: &Script) -> Result<Explorer, Error> {
    Explorer::new(&start(script, script.task().nodes.1)?, &exhaustive_query(script))
}

/// What these steps break, if they do when they are played again.
pub fn failure(
    script: &Script,
    nodes: u16,
    steps: &[Recorded],
    is_shortest: bool,
) -> Option<Failure> {
    let mut world = start(script, nodes).ok()?;
    let (applied, invariant, mut broken) = play(&mut world, steps, true).broken?;
    world.names().put(&mut broken.says);
    let from = Position { time_us: 0, after: world.nodes().into() };
    let journal = journal(&[], from, &steps[..applied as usize], PACE_US).ok()?;
    let fails_us = journal.last().map(|entry| entry.at.time_us);
    Some(Failure {
        promise: script.algorithm().invariants().get(invariant)?.name.to_owned(),
        says: broken.says,
        place: script::mistake(&world).map(|(_, mistake)| (mistake.at.line, mistake.at.column)),
        run: Run { fails_us, ..Run::new(world.nodes(), SEED, script.task().network(), journal) },
        is_shortest,
    })
}

pub fn result(script: &Script, explorer: &Explorer) -> Search {
    let task = script.task();
    let Budget { crashes, duplicates, fires, .. } = task.search;
    let requests = task.clients.iter().map(|asks| asks.len() as u64).sum();
    let order = if task.assumes(IN_ORDER.name) { "in order on each link" } else { "in any order" };
    let bounds = format!(
        "{}, {}, messages {order}, and at most {}, {}, and {}",
        count(task.nodes.1.into(), "node"),
        count(requests, "request"),
        count(crashes.into(), "crash"),
        count(duplicates.into(), "duplicate"),
        count(fires.unwrap_or(0).into(), "timeout"),
    );
    let is_exhausted = explorer.verdict() == explorer::Verdict::Exhausted;
    Search { states: explorer.progress().distinct, is_exhausted, bounds }
}
