//! What a fault does to a shared limit: who decides without the store, and what goes uncounted.

use crate::common::absence::{lost_anyway, named, out_of_reach};
use crate::common::reach::running;
use crate::common::text::{seconds, several};
use crate::rate_limiting::many_gateways::message::Message;
use crate::rate_limiting::many_gateways::params::{self, Counting, RATE_PER_S};
use crate::rate_limiting::many_gateways::spec::tally::Tally;
use crate::rate_limiting::many_gateways::spec::{lacks_expiry, long_refusal_us, undecided};
use crate::rate_limiting::many_gateways::{STORE, Shared, Volatile};
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Cluster, NodeId};

type After<'a> = Aftermath<'a, Shared>;

const PAUSE_MS: u32 = 100;
/// How long steady traffic gets to show an outage or its end: a little over the usual window.
const SHOWS_US: u64 = 1_200_000;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if after.dropped().is_some() {
        return lost_anyway(after).or_else(|| dropped(after));
    }
    if gateways(after).next().is_none() {
        return Some("No gateway is running, so no request is served or counted.".to_owned());
    }
    if params::counting(after.params()) == Counting::Shares {
        return Some(own_shares(after));
    }

    let has_shown = match after.params().count(RATE_PER_S) {
        0 => undecided(after) == 0 && after.ghost().totals != after.ghost_at_fault().totals,
        _ => after.elapsed_us() >= SHOWS_US,
    };
    if !has_shown {
        return None;
    }

    let stranded = Vec::from_iter(gateways(after).filter(|node| !after.can_talk(*node, STORE)));
    if stranded.is_empty() {
        lasting_harm(after).or_else(|| counted(after))
    } else {
        without_store(after, &stranded)
    }
}

/// A request at each running gateway.
pub fn next_work(cluster: &Cluster<'_, Shared>, _: &Tally) -> Work {
    if cluster.params().count(RATE_PER_S) > 0 {
        return Work::Ongoing;
    }
    Work::Requests(
        gateways(cluster).map(|node| Ask::new(PAUSE_MS, node, "send").number(1)).collect(),
    )
}

fn gateways(cluster: &Cluster<'_, Shared>) -> impl Iterator<Item = NodeId> {
    running(cluster.world(), 1..cluster.nodes())
}

fn dropped(after: &After<'_>) -> Option<String> {
    let (id, message) = after.dropped()?;
    let gateway = id.from.max(id.to);
    let (number, cause) = match *message {
        Message::Expire
        | Message::Verdict { begins: true, .. }
        | Message::Stored { begins: true, .. }
            if lacks_expiry(after) =>
        {
            return lasting_harm(after);
        }
        Message::Expire => {
            return Some("No harm: the counter didn't depend on that “Expire”.".to_owned());
        }
        Message::Report { added: 0, .. } | Message::Total { .. } => {
            return Some(format!(
                "No count is lost: node {gateway} only misses one update of the total."
            ));
        }
        Message::Report { added, .. } => {
            let requests = several(added as usize, "request");
            return Some(format!(
                "Reports aren't repeated, so the store's total misses {requests} that node \
                 {gateway} let through."
            ));
        }
        Message::Hit { number, .. } | Message::Get { number } | Message::Set { number, .. } => {
            (number, "The store never counts that request")
        }
        Message::Verdict { number, passes: true, .. }
        | Message::Stored { number, done: true, .. } => {
            (number, "The store counted that request, but its response is lost")
        }
        Message::Verdict { number, .. } => (number, "The store's refusal is lost"),
        Message::Value { number, .. } | Message::Stored { number, .. } => {
            (number, "The store's answer is lost")
        }
    };

    let waits = |cluster: &Cluster<'_, Shared>| matches!(cluster.memory(gateway), Some(Volatile::Gateway(memory)) if memory.waits_for(number));
    if !waits(&after.at_fault()) {
        return Some(format!(
            "Node {gateway} was no longer waiting for the store to decide that request."
        ));
    }
    if waits(after) {
        return None;
    }
    let passed = after.fired("failed-open").map(|_| "open: the request passes");
    let choice =
        passed.or(after.fired("failed-closed").map(|_| "closed: the request is refused"))?;
    Some(format!("{cause}. Node {gateway} times out, and fails {choice}."))
}

fn own_shares(after: &After<'_>) -> String {
    match after.fault() {
        Fault::Crash(node) if node != STORE => {
            format!("Node {node}'s share of the limit goes unused: no other gateway takes it over.")
        }
        Fault::Restart(node) if node != STORE => {
            format!("Node {node} has forgotten its count, and starts over with a full share.")
        }
        _ => "Nothing changes: each gateway keeps its own share of the limit, and asks nobody."
            .to_owned(),
    }
}

/// What stays wrong in the store although every running gateway reaches it.
fn lasting_harm(after: &After<'_>) -> Option<String> {
    if lacks_expiry(after) {
        let lead =
            if after.fault().is_repair() { "The repair doesn't help: nobody" } else { "Nobody" };
        return Some(format!(
            "{lead} sets the counter's expiry, so once it is full, it refuses everybody for good."
        ));
    }
    let wait = seconds(long_refusal_us(after)?);
    Some(format!(
        "A wrong clock has pushed the store's schedule ahead: by its own time, no request fits \
         for {wait}."
    ))
}

/// `stranded` are the running gateways that can't reach the store.
fn without_store(after: &After<'_>, stranded: &[NodeId]) -> Option<String> {
    let cause = out_of_reach(after, *stranded.first()?, STORE)?;
    let who = match stranded.len() {
        count if count > 1 && count == gateways(after).count() => "the gateways".to_owned(),
        _ => named(after.world(), stranded),
    };

    if params::counting(after.params()) == Counting::Reports {
        return Some(format!(
            "{cause}, so {who} must count alone, unaware of what passes elsewhere."
        ));
    }

    let alone = after.ghost().totals.alone - after.ghost_at_fault().totals.alone;
    let requests = several(alone as usize, "request");
    (alone > 0).then(|| {
        if params::fails_open(after.params()) {
            format!("{cause}, so {who} failed open: {requests} passed unchecked.")
        } else {
            format!("{cause}, so {who} failed closed, and refused {requests}.")
        }
    })
}

/// Every running gateway reaches the store, and one of them hears from it in this step.
fn counted(after: &After<'_>) -> Option<String> {
    after.delivered().filter(|(id, _)| id.from == STORE)?;
    Some(match after.fault() {
        Fault::Crash(node) => format!(
            "The count is in the store, so it survives node {node}, and the whole limit is left \
             to {}.",
            named(after.world(), &Vec::from_iter(gateways(after)))
        ),
        Fault::Restart(STORE) => "The gateways share one count again. The store restarted from \
                                  zero, so it forgot what it had counted before."
            .to_owned(),
        Fault::Restart(node) => format!(
            "Node {node} takes requests again. Its restart didn't reset the shared count, which \
             is in the store."
        ),
        Fault::Heal => "Every running gateway reaches the store again, so their requests count \
                        toward one limit."
            .to_owned(),
        _ => "The cut does no harm: gateways talk only to the store, and every running one still \
              reaches it."
            .to_owned(),
    })
}
