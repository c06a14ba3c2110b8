//! Beside the ring: the route of the reader's latest lookup, and the fingers that chose its last hop.

use crate::chord::circle::{Peer, successor_among};
use crate::chord::params::Command;
use crate::chord::rules::closest_preceding_node;
use crate::chord::spec::{Linked, members};
use crate::chord::{Chord, Lookup, Message, Purpose, Routing};
use crate::common::scene::{asking, hue, latest};
use crate::common::text::several;
use engine::sim::scene::{Board, Fill, Knob, Piece, Scene, Seat, Slots, Staging, Typing};
use engine::sim::{Cluster, Commands, NodeId, Operation};

type Nodes<'a> = Cluster<'a, Chord>;

/// How many stops of a route are shown: the last ones.
const STOPS_MAX: usize = 6;

/// How far a lookup has come.
enum Progress {
    /// It is on its way to this node.
    Forwarded(Peer),
    /// This owner's name is on its way back.
    Resolved(Peer),
    /// The origin has been told of this owner.
    Answered(Peer),
}

pub fn staging() -> Staging {
    Staging::default().board(Board::Right(190)).has_knobs(true)
}

pub fn scene(cluster: &Nodes<'_>, linked: &Linked) -> Scene {
    let mut scene = Scene::default();
    let request = latest_request(cluster);
    let contact = cluster.disk(NodeId(0)).map(|routing| routing.contact);
    let origin = request.map(|request| request.node).or(contact).unwrap_or_default();

    let journey = request.and_then(|request| journey(cluster, request));
    let last_hop = journey.as_ref().and_then(|(lookup, progress)| hop(cluster, lookup, progress));
    if let Some((routing, used)) = last_hop {
        scene.put(Seat::Board, fingers(cluster, routing, Some(used)));
    } else if let Some(routing) = cluster.disk(origin) {
        scene.put(Seat::Board, fingers(cluster, routing, None));
    }
    let route = journey.map(|(lookup, progress)| route(cluster, lookup, &progress));
    scene.put(Seat::Board, route.unwrap_or_default());

    scene.harms.extend(linked.dropped.map(|node| (node, "dropped off the ring".to_owned())));
    scene.knobs = knobs(cluster, origin);
    scene
}

fn latest_request<'a>(cluster: &Nodes<'a>) -> Option<&'a Operation> {
    let is_lookup = |asked: &&Operation| {
        let has_joined = cluster.disk(asked.node).and_then(Routing::successor).is_some();
        has_joined && matches!(Command::parse(&asked.call), Ok(Command::LookUp(_)))
    };
    cluster.operations().iter().rfind(is_lookup)
}

/// `None` if the lookup was lost.
fn journey<'a>(cluster: &Nodes<'a>, request: &Operation) -> Option<(&'a Lookup, Progress)> {
    let results = cluster.memory(request.node).and_then(|results| results.latest.as_ref());
    let answered = results.map(|(lookup, owner)| (lookup, Progress::Answered(*owner)));
    let in_flight = cluster.messages().filter_map(|(id, message)| match message {
        Message::FindSuccessor(lookup) => {
            Some((lookup, Progress::Forwarded(cluster.disk(id.to)?.me)))
        }
        Message::Found(lookup, owner) => Some((lookup, Progress::Resolved(*owner))),
        _ => None,
    });

    let mut all = answered.into_iter().chain(in_flight);
    all.find(|(lookup, _)| lookup.purpose == Purpose::Request(request.id))
}

/// The tables of the node that sent a lookup's message, and the index of the finger that it used.
fn hop<'a>(
    cluster: &Nodes<'a>,
    lookup: &Lookup,
    progress: &Progress,
) -> Option<(&'a Routing, usize)> {
    let routing = cluster.disk(lookup.route.last()?.node)?;
    match progress {
        Progress::Forwarded(_) => {
            let (index, _) = closest_preceding_node(routing, lookup.key, cluster.params())?;
            Some((routing, index))
        }
        Progress::Resolved(_) => Some((routing, 0)),
        Progress::Answered(_) => None,
    }
}

fn fingers(cluster: &Nodes<'_>, routing: &Routing, used: Option<usize>) -> Slots {
    let pieces = routing.fingers.iter().enumerate().map(|(index, finger)| {
        let piece = finger.map_or(Piece::default().fill(Fill::Empty), |finger| {
            piece(finger).filled_if(used != Some(index), Fill::Lit)
        });
        piece.id(index as u64).under(format!("+{}", 1 << index))
    });

    let name = cluster.names().short(routing.me.node);
    let label = format!("fingers of {name} (id {})", routing.me.id);
    Slots::default().pieces(Vec::from_iter(pieces)).label(label)
}

fn route(cluster: &Nodes<'_>, lookup: &Lookup, progress: &Progress) -> Slots {
    let named = |peer: Peer| piece(peer).under(cluster.names().short(peer.node));
    let (last, hops) = match *progress {
        Progress::Forwarded(next) => (named(next).fill(Fill::Outline), lookup.hops() + 1),
        Progress::Resolved(owner) | Progress::Answered(owner) => {
            let is_right = successor_among(&members(cluster), lookup.key) == Some(owner);
            let fill = if is_right { Fill::Lit } else { Fill::Outline };
            (piece(owner).under("answer").fill(fill), lookup.hops())
        }
    };

    let stops = lookup.route.iter().copied().map(named).chain([last]);
    let stops = (0_u64..).zip(stops).map(|(id, piece)| piece.id(id));
    latest(stops, STOPS_MAX).label(format!("key {}: {}", lookup.key, several(hops, "hop")))
}

fn piece(peer: Peer) -> Piece {
    Piece::new(0_u8, peer.id, hue(peer.node.0))
}

/// A field for a lookup, and a button for the first spare node.
fn knobs(cluster: &Nodes<'_>, origin: NodeId) -> Vec<Knob> {
    let names = cluster.names();
    let look_up = asking(format!("Look up at {}", names.short(origin)), origin, "lookup");
    let mut knobs = vec![Knob::Typing(Typing::default().label("key").presses([look_up]))];

    let is_spare = |node: &NodeId| cluster.disk(*node).and_then(Routing::successor).is_none();
    if let Some(spare) = cluster.ids().find(is_spare) {
        knobs.push(Knob::Press(asking(format!("Let {} join", names.short(spare)), spare, "join")));
    }
    knobs
}
