//! Whether the requests of the reader and of customers succeed. The reader's requests of one kind at one
//! node count as one client's.

use super::patience::{Patience, seconds};
use super::{Liveness, fault};
use crate::sim::account::{Account, Failing};
use crate::sim::sorted::{SortedMap, SortedSet};
use crate::sim::{Clock, NodeId, Operation, Outcome, Status, World};

/// When the latest request was made that has succeeded, and when one last did.
#[derive(Clone, Copy, Default)]
struct Served {
    asked_us: Option<u64>,
    done_us: u64,
}

impl Served {
    fn and(self, other: Served) -> Served {
        let asked_us = self.asked_us.max(other.asked_us);
        Served { asked_us, done_us: self.done_us.max(other.done_us) }
    }
}

fn is_instant(request: &Operation) -> bool {
    request.done.as_ref().is_some_and(|(time_us, _)| *time_us == request.invoked_us)
}

/// When a request succeeded: it was carried out, or refused as the algorithm's job demands.
fn success_us(world: &World, request: &Operation) -> Option<u64> {
    let (time_us, outcome) = request.done.as_ref()?;
    let Outcome::Refused(why) = outcome else { return Some(*time_us) };
    let mut all = world.algorithm().liveness().iter();
    all.any(|of| of.refusals.contains(why)).then_some(*time_us)
}

/// When a request last succeeded; 0 if none has.
pub(super) fn served_us(world: &World, counts_instant: bool) -> u64 {
    let all = world.operations().iter().filter(|request| counts_instant || !is_instant(request));
    all.filter_map(|request| success_us(world, request)).max().unwrap_or(0)
}

/// What was seen, if a customer's requests keep failing.
pub(super) fn of_customers(account: &Account, world: &World) -> Option<String> {
    let outages = account.services().iter().filter_map(|service| service.outage());
    let lasting = Vec::from_iter(outages.filter(|(outage, _)| outage.failed > 1));
    let (outage, failing) = lasting.iter().min_by_key(|(outage, _)| outage.since_us)?;
    let request = match failing {
        Failing::Reads => "read",
        Failing::Writes => "write",
        Failing::All => "request",
    };
    let time = seconds(world.now_us() - outage.since_us);
    Some(format!("a customer has had no {request} succeed for {time}"))
}

/// What was seen, if a request is late and no later one has succeeded, or if one client's requests
/// keep failing. `succeeded_us` is when the algorithm last served a client of its own.
pub(super) fn stall(
    clock: &Clock,
    of: Option<&Liveness>,
    patience: &Patience,
    succeeded_us: Option<u64>,
) -> Option<String> {
    let world = clock.world();
    let now_us = world.now_us();
    let brief_us = patience.brief_us(clock);

    // A store doesn't come back to a request that a fault has swallowed. Once all is repaired, nobody
    // waits for that one any more, unless its client is a node that asks again.
    let is_faulty = fault::is_any(world);
    let is_repaired = !is_faulty && now_us > patience.changed_us + brief_us;
    let is_abandoned = |request: &Operation| {
        is_repaired
            && request.invoked_us <= patience.changed_us
            && world.algorithm().store().is_some()
            && !world.names().is_client(request.node)
    };

    let mut anybody = succeeded_us.map_or(Served::default(), |done_us| Served {
        asked_us: done_us.checked_sub(brief_us),
        done_us,
    });
    let mut by_command: SortedMap<u16, Served> = SortedMap::new();
    // For each client: its successes, and its requests since then.
    let mut clients: SortedMap<(NodeId, u16), (Served, Vec<&Operation>)> = SortedMap::new();
    // The nodes that have refused their latest request on the spot.
    let mut refusing: SortedSet<NodeId> = SortedSet::new();
    for request in world.operations() {
        refusing.remove(&request.node);
        let command = request.call.command;
        let (own, unserved) = clients.get_or_insert_with((request.node, command), Default::default);
        if let Some(done_us) = success_us(world, request) {
            let served = Served { asked_us: Some(request.invoked_us), done_us };
            let alike = by_command.get_or_insert_with(command, Served::default);
            *alike = alike.and(served);
            *own = own.and(served);
            unserved.clear();
            // An answer from the node's own state says nothing of requests that need others.
            if !is_instant(request) {
                anybody = anybody.and(served);
            }
        // A request that makes no sense, or is made at the wrong node, is refused at once.
        } else if is_instant(request) {
            refusing.insert(request.node);
        } else if world.status(request.node) != Status::Down && !is_abandoned(request) {
            unserved.push(request);
        }
    }

    // A request gets the whole time that the promise allows, unless something has gone wrong.
    let within_us = of.map_or(brief_us, |of| of.within_us(world));
    let patience_us = |request: &Operation| {
        // Such a client waits its turn and asks again, and the job shows whether that gets anywhere.
        let is_retried = of.is_some_and(|of| of.holds_up_work)
            && world.names().is_client(request.node)
            && world.status(request.node) == Status::Up;
        let is_struck = is_faulty || patience.disturbed_us >= Some(request.invoked_us);
        if is_struck && !is_retried { brief_us.min(within_us) } else { within_us }
    };
    let is_late = |request: &Operation, served: Served| {
        let end_us = request.done.as_ref().map_or(now_us, |(time_us, _)| *time_us);
        let waited_us = end_us.saturating_sub(request.invoked_us.max(served.done_us));
        waited_us > patience_us(request)
    };
    clients.iter().find_map(|((node, command), (own, unserved))| {
        let first_us = unserved.first()?.invoked_us;
        let last_us = unserved.last()?.invoked_us;
        let alike = by_command.get(command).copied().unwrap_or_default();
        let others = anybody.and(alike);

        let mut latest =
            unserved.iter().filter(|request| Some(request.invoked_us) >= others.asked_us);
        let is_unserved = latest.any(|request| is_late(request, others));
        let failed =
            unserved.iter().filter(|request| request.done.is_some() || is_late(request, *own));
        // A client that has missed two of its turns while others were served no longer asks.
        let turn_us = (last_us - first_us) / (unserved.len() as u64 - 1).max(1);
        let is_starved = failed.count() > 1
            && now_us - first_us > brief_us
            && others.asked_us <= Some(last_us + brief_us.max(2 * turn_us));
        // A client with one request at a time fails only once, and then turns all others away.
        let is_blocked = world.names().is_client(*node)
            && refusing.contains(node)
            && unserved.last().is_some_and(|last| last.done.is_none() && is_late(last, *own));
        if !is_unserved && !is_starved && !is_blocked {
            return None;
        }

        let name = world.algorithm().commands().get(usize::from(*command))?.name;
        let time = seconds(now_us - first_us.max(own.done_us));
        Some(match alike.done_us > first_us.max(own.done_us) {
            true => format!(
                "no {name} request at {} has succeeded for {time}",
                world.names().full(*node)
            ),
            false => format!("no {name} request has succeeded for {time}"),
        })
    })
}
