//! What a fault does to a request or a move. A lost message is not a wrong address.

use crate::common::absence::{lost_anyway, repaired};
use crate::eight_fallacies::directory::spec::Event;
use crate::eight_fallacies::directory::{
    CLIENT, Directory, FIRST_HOST, Message, REGISTRY, address,
};
use crate::eight_fallacies::show::{blocked, clear, obstacle, was_dropped};
use engine::sim::NodeId;
use engine::sim::free_play::{Aftermath, Fault};

type After<'a> = Aftermath<'a, Directory>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    let is_other_host = |node: NodeId| node >= FIRST_HOST && address(after) != Some(node);
    let home = after.disk(REGISTRY)?.home;
    match after.fault() {
        Fault::Drop(id) if id.from != CLIENT && id.to != CLIENT => {
            lost_anyway(after).or_else(|| move_dropped(after, home))
        }
        Fault::Crash(REGISTRY) => Some(
            "The registry is down, so no new move begins, and nobody can look the service up."
                .to_owned(),
        ),
        Fault::Restart(REGISTRY) => {
            Some(format!("The registry is back, with the service's address on disk: node {home}."))
        }
        Fault::Crash(host) | Fault::Restart(host) if is_other_host(host) => other_host(after, host),
        _ if after.is_down(CLIENT) => Some(format!(
            "{}the client is down, so nobody calls the service.",
            repaired(after, "but")
        )),
        Fault::Drop(_) => lost_anyway(after).or_else(|| request_dropped(after)),
        Fault::Cut => move_cut(after, home).or_else(|| request_ended(after)),
        _ => request_ended(after),
    }
}

fn request_dropped(after: &After<'_>) -> Option<String> {
    let cause = was_dropped(after.dropped()?.1);
    Some(match after.ghost().last? {
        Event::GivenUp(request, host) => {
            let state = if let Some(obstacle) = obstacle(after, &[CLIENT, host, CLIENT]) {
                format!("Also, {obstacle}")
            } else if after.disk(host)?.serves {
                format!("Its address, node {host}, is right")
            } else {
                format!("By now, the service has left node {host}")
            };
            format!("{cause}, and the client gives up on request {request}. {state}.")
        }
        Event::Answered(request) => {
            format!("{cause}, but another try gets through: request {request} is answered.")
        }
        Event::LookedUp(_) | Event::Moved(_) => return None,
    })
}

fn move_dropped(after: &After<'_>, home: NodeId) -> Option<String> {
    let (id, message) = after.dropped()?;
    let host = if id.from == REGISTRY { id.to } else { id.from };
    let cause = was_dropped(message);
    match message {
        Message::Start(_) => {
            Some(format!("{cause}, so this move fails. The service stays at node {home} for now."))
        }
        Message::Started(_) => Some(format!(
            "{cause}, so the registry still names node {home}, although node {host} has started \
             the service."
        )),
        _ => match obstacle(after, &[REGISTRY, host, REGISTRY]) {
            Some(obstacle) => {
                Some(format!("{cause}, and the stop can't be confirmed: {obstacle}."))
            }
            None => {
                let mut stopping = after.disk(REGISTRY)?.stopping.iter();
                stopping.all(|(awaited, _)| *awaited != host).then(|| {
                    format!(
                        "{cause}, but the registry repeats “Stop”, and node {host} confirms it."
                    )
                })
            }
        },
    }
}

/// The crash or restart of a host that the client doesn't call.
fn other_host(after: &After<'_>, host: NodeId) -> Option<String> {
    let state = match (after.is_down(host), after.disk(host)?.serves) {
        (true, true) => "crashed while running the service, but the client isn't calling it",
        (true, false) => {
            "was idle, so its crash costs no request. The service can't move there now"
        }
        (false, true) => "is back, and runs the service, but the client isn't calling it",
        (false, false) => "is back, and idle until the service moves there",
    };
    Some(format!("Node {host} {state}."))
}

fn move_cut(after: &After<'_>, home: NodeId) -> Option<String> {
    let address = address(after).filter(|host| after.can_talk(CLIENT, *host))?;
    let world = after.world();
    let is_cut = |host: &NodeId| world.is_cut(REGISTRY, *host) || world.is_cut(*host, REGISTRY);
    let host = after.ids().filter(|node| *node >= FIRST_HOST && *node != home).find(is_cut)?;
    Some(format!(
        "The client still reaches node {address}, but the cut keeps the registry from moving the \
         service to node {host}."
    ))
}

fn request_ended(after: &After<'_>) -> Option<String> {
    let host = address(after)?;
    let path = [CLIENT, host, CLIENT];
    let is_elsewhere = matches!(after.delivered(), Some((_, Message::NotHere(_))));
    Some(match after.ghost().last? {
        Event::Answered(request) => {
            format!("{}request {request} is answered.", clear(after, &path)?)
        }
        Event::GivenUp(request, _) if is_elsewhere => {
            format!(
                "{}request {request} reaches node {host}, but the service has moved on.",
                clear(after, &path)?
            )
        }
        Event::GivenUp(request, _) => {
            format!("{}, so the client gives up on request {request}.", blocked(after, &path)?)
        }
        Event::LookedUp(request) => match blocked(after, &[CLIENT, REGISTRY, CLIENT]) {
            Some(cause) => format!("{cause}, so the lookup for request {request} is in vain."),
            None if is_elsewhere => return None,
            None => format!(
                "{}, so request {request} times out. The client asks the registry.",
                blocked(after, &path)?
            ),
        },
        Event::Moved(_) => return None,
    })
}
