//! The Explorer's part. It allows more faults round by round, so that the run which it finds has few
//! of them, and is a shortest one within its round.

use super::{NoPass, Phase, fail, insistent};
use crate::brief::{Spec, request, users};
use crate::design::Design;
use crate::machine::Machine;
use crate::system::Part;
use engine::check::explorer::replay::{PACE_US, journal};
use engine::check::explorer::{
    Bound, Budget, Client, Explorer, Query, Request, Test, Verdict, started,
};
use engine::sim::NodeId;
use scenario::Scenario;
use scenario::words::count;

/// The states that all rounds may visit together, which keeps a check within seconds.
const STATES_MAX: u64 = 600_000;
/// What a round may visit even if the earlier ones have used those up.
const STATES_MIN: u64 = 50_000;
/// How many pauses and expiries may end in a race.
const RACE_TIMERS: u8 = 4;

/// What may happen in each round, and the fault that a pass names. Those without one are included in
/// a later round. A timer is a timeout, a pause, or an expiry, at any moment.
fn rounds(spec: &Spec) -> [(Budget, Option<&'static str>); 4] {
    let timers = |count| Budget { fires: Some(count), ..Budget::default() };
    // A message that never arrives is as good as lost, unless the audit waits for an order's end.
    let drops = u8::from(spec.system.shared().is_none());
    [
        (timers(0), None),
        (timers(1), None),
        (Budget { crashes: 1, ..timers(1) }, Some("a crash")),
        (Budget { drops, ..timers(spec.timers) }, Some("a lost message")),
    ]
}

/// Searches round by round, and says what was tried.
pub fn all(spec: &Spec, design: &Design) -> Result<Vec<String>, NoPass> {
    let quiet = spec.quiet(design);
    let mut bounds = Vec::new();
    let mut visited = 0;
    for (budget, fault) in rounds(spec) {
        let mut query = query(spec, &quiet, budget)?;
        query.limits.states_max = STATES_MAX.saturating_sub(visited).max(STATES_MIN);
        let explorer = explore(Phase::Search, &quiet, &query)?;
        visited += explorer.progress().distinct;

        let timers = count(budget.fires.unwrap_or(0).into(), "timer");
        let terms = fault.map(|fault| format!("with {fault} and {timers} firing at any moment"));
        bounds.extend(terms.map(|terms| sentence(spec, &explorer, &terms)));
    }
    Ok(bounds)
}

/// Searches the runs without a fault or a timeout for a user who is not served.
pub fn races(spec: &Spec, design: &Design) -> Result<String, NoPass> {
    let quiet = insistent(spec.quiet(design));
    let mut query = query(spec, &quiet, Budget { fires: Some(RACE_TIMERS), ..Budget::default() })?;
    query.limits.states_max = STATES_MAX;
    query.boundary = Some(Test::new("nothing has failed", |world| {
        world.ghost::<Machine>().is_some_and(|past| !past.has_excuse)
    }));

    let explorer = explore(Phase::Race, &quiet, &query)?;
    let terms =
        format!("with no fault and up to {RACE_TIMERS} waits, in which each gets its answer");
    Ok(sentence(spec, &explorer, &terms))
}

fn query(spec: &Spec, quiet: &Scenario, budget: Budget) -> Result<Query, NoPass> {
    let mut query = Query::invariants(quiet.entry()?.algorithm);
    query.clients = spec.system.nodes(Part::User).map(|user| client(spec, user)).collect();
    query.clients_wait = true;
    query.budget = budget;
    Ok(query)
}

/// Fails with the run that the search finds.
fn explore(phase: Phase, quiet: &Scenario, query: &Query) -> Result<Explorer, NoPass> {
    let start = started(quiet.entry()?.algorithm, quiet.nodes, quiet.params.clone(), quiet.seed)?;
    let mut explorer = Explorer::new(&start, query)?;
    explorer.finish();

    let broken = explorer.witnessed().next();
    let Some(script) = broken.and_then(|invariant| explorer.witness(invariant)) else {
        return Ok(explorer);
    };
    let journal = journal(&[], quiet.moment.at, &script?, PACE_US)?;
    let end_us = journal.last().map_or(0, |last| last.at.time_us);
    fail(phase, &Scenario { journal, ..quiet.clone() }, end_us)
}

fn client(spec: &Spec, user: NodeId) -> Client {
    let own = users(&spec.search).filter(|node| *node == user);
    let requests = own.map(|node| Request { node: Some(node), call: request() });
    Client { id: user.0, requests: requests.collect() }
}

fn sentence(spec: &Spec, explorer: &Explorer, terms: &str) -> String {
    let progress = explorer.progress();
    let requests = count(spec.search.len() as u64, "request");
    let states = count(progress.distinct, "state");
    let runs = match explorer.verdict() {
        Verdict::Cut(bounds) if !matches!(bounds[..], [Bound::Boundary(_)]) => {
            format!("Only the first {} events, in every order,", progress.depth - 1)
        }
        _ => "Every order of events".to_owned(),
    };
    format!("{runs} for {requests}, {terms}: {states}.")
}
