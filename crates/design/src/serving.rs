//! The part of the audit that judges silence and errors, in runs whose users insist on an answer.

use crate::audit::{self, Cluster, Harm, Past};
use crate::machine::message::{Message, Reply, RequestId, Ticket};
use crate::machine::{Machine, Timer};
use crate::params::INSISTENT;
use crate::system::{Part, System};
use engine::sim::{Choice, Timers, Transition};
use scenario::words::count;

/// How long after the last fault everybody has an answer. That is time for three retries.
pub const DEADLINE_US: u64 = 15_000_000;

/// Whether a step is a fault or a timeout. A pause or an expiry is neither.
pub fn is_excuse(seen: &Transition<'_, Machine>) -> bool {
    let id = match seen.step().choice {
        Choice::Fire(id) => id,
        // Each node's first start is a restart too.
        Choice::Restart(_) => return false,
        choice => return choice.is_fault(),
    };
    match Timer::of_code(id.code) {
        Some((Timer::Expiry(_) | Timer::Visitor | Timer::Query, _)) => false,
        Some((Timer::Job(ticket), _)) => {
            let before = seen.step().before::<Machine>().and_then(|parts| parts.volatile.as_ref());
            before.and_then(|memory| memory.jobs.get(&ticket)).is_none_or(|job| !job.is_paused)
        }
        _ => true,
    }
}

/// The crowd's reads with their replies, unless a design may shed them.
fn visits(cluster: &Cluster<'_>) -> impl Iterator<Item = (RequestId, Option<Reply>)> {
    let system = System::of(cluster.params());
    let crowd = system.node(Part::Crowd).filter(|_| !system.may_shed());
    let crowd = crowd.and_then(|node| Some((node, cluster.disk(node)?)));
    crowd.into_iter().flat_map(|(user, disk)| {
        (0..).zip(&disk.visits).map(move |(index, visit)| (RequestId { user, index }, visit.reply))
    })
}

/// Each request that is owed a reply, and the reply so far.
pub fn replies(cluster: &Cluster<'_>) -> impl Iterator<Item = (RequestId, Option<Reply>)> {
    audit::requests(cluster).map(|asked| (asked.id, asked.reply)).chain(visits(cluster))
}

/// Whether a reply may still come without a retry.
fn is_under_way(cluster: &Cluster<'_>, id: RequestId) -> bool {
    let mut jobs = cluster.up().flat_map(|(_, _, memory)| memory.jobs.values());
    let carries_it = |(_, message): (_, &Message)| match message {
        Message::Request(work) => work.ticket.request == id,
        Message::Reply(ticket, _) => ticket.request == id,
        _ => false,
    };
    jobs.any(|job| job.work.ticket.request == id && job.origin == id.user)
        || cluster.messages().any(carries_it)
}

/// A request that is not served although nothing has failed.
pub fn neglect(cluster: &Cluster<'_>, past: &Past) -> Option<Harm> {
    if !cluster.params().on(INSISTENT) || past.has_excuse {
        return None;
    }

    let system = System::of(cluster.params());
    replies(cluster).find_map(|(id, reply)| {
        let says = match reply {
            None if !is_under_way(cluster, id) => {
                format!("Request {id} is dropped without a reply.")
            }
            _ if system.may_shed() => return None,
            Some(Reply::Error) => format!("Request {id} gets an error."),
            Some(Reply::Refused) if system == System::Tickets => undersold(cluster)?,
            Some(Reply::Refused) => format!("Request {id} is refused."),
            _ => return None,
        };
        Some(Harm {
            user: id.user,
            tag: "not served".to_owned(),
            says: says + " Nothing has failed.",
        })
    })
}

/// A ticket that has left the stock may yet be sold, until every buyer has a reply.
fn undersold(cluster: &Cluster<'_>) -> Option<String> {
    let is_over = audit::requests(cluster).all(|asked| asked.reply.is_some());
    is_over.then(|| audit::unserved(cluster))?
}

/// The latest attempt of somebody who insists, and has no answer yet.
pub fn insisting(cluster: &Cluster<'_>) -> Option<Ticket> {
    if !cluster.params().on(INSISTENT) {
        return None;
    }

    let user = cluster.up().find_map(|(_, _, memory)| memory.waiting);
    user.map(|waiting| waiting.work.ticket).or_else(|| {
        // The crowd never asks again, so after a timeout it is owed nothing.
        cluster.world().ghost::<Machine>().filter(|past| !past.has_excuse)?;
        let (request, _) = visits(cluster).find(|(_, reply)| reply.is_none())?;
        Some(Ticket { request, handler: 0, attempt: 0 })
    })
}

/// That attempt's request, as a sentence.
pub fn overdue(cluster: &Cluster<'_>) -> Option<String> {
    let Ticket { request, attempt, .. } = insisting(cluster)?;
    let attempts = count(u64::from(attempt) + 1, "attempt");
    Some(format!("After {attempts}, request {request} is still neither served nor refused."))
}
