//! What each acceptor has promised and accepted, and the majorities, with the node that they share.

use super::show::tone;
use super::{Phase, Stable, Synod};
use crate::common::letter::Letter;
use crate::common::scene::asking;
use crate::paxos::ballot::Ballot;
use crate::paxos::tally::Tally;
use engine::sim::scene::{Fill, Knob, Piece, Region, Scene, Seat, Slots};
use engine::sim::{Cluster, NodeId, Tone};

pub fn scene(cluster: &Cluster<'_, Synod>, tally: &Tally<Letter>) -> Scene {
    let mut scene = Scene::default();
    for node in cluster.ids() {
        scene.put(Seat::Node(node), acceptor(cluster.disk(node).unwrap_or(&Stable::default())));
    }
    let first = tally.chosen().next();
    let other = tally.chosen().find(|other| first.is_some_and(|first| first.value != other.value));
    for chosen in first.into_iter().chain(other) {
        let nodes = Vec::from_iter(cluster.ids().filter(|node| chosen.is_accepted_by(*node)));
        let label = format!("chose {} in {}", chosen.value, chosen.ballot);
        scene.regions.push(Region::default().nodes(nodes).tone(tone(chosen.value)).label(label));
    }
    if let (Some(first), Some(other)) = (first, other) {
        let shared =
            cluster.ids().filter(|node| first.is_accepted_by(*node) && other.is_accepted_by(*node));
        scene.harms.extend(
            shared.map(|node| (node, format!("accepted {}, then {}", first.value, other.value))),
        );
    } else {
        scene.regions.extend(gathering(cluster));
    }
    let last = NodeId(cluster.nodes() - 1);
    scene.knobs.push(Knob::Press(asking(format!("Node {last} proposes C"), last, "propose")));
    scene
}

fn acceptor(disk: &Stable) -> Slots {
    let has_promised = disk.promised != Ballot::default();
    let promised = if has_promised { disk.promised.to_string() } else { "–".to_owned() };
    let promise = Piece::new(0_u8, promised, Tone::Neutral)
        .under("promised")
        .filled_if(has_promised, Fill::Empty);
    let accepted = match disk.accepted {
        Some(it) => Piece::new(2 + u64::from(it.value.place()), it.value, tone(it.value))
            .under(format!("in {}", it.ballot)),
        None => Piece::new(1_u8, "–", Tone::Neutral).under("accepted").fill(Fill::Empty),
    };
    Slots::default().pieces([promise, accepted])
}

/// The nodes that have answered the highest ballot under way.
fn gathering(cluster: &Cluster<'_, Synod>) -> Option<Region> {
    let proposers = cluster.up().filter_map(|(_, _, memory)| memory.proposer.as_ref());
    let proposer = proposers.max_by_key(|proposer| proposer.ballot)?;
    let (nodes, label): (Vec<NodeId>, _) = match &proposer.phase {
        Phase::Preparing(answers) => (
            answers.iter().map(|(node, _)| *node).collect(),
            format!("promised {}", proposer.ballot),
        ),
        Phase::Proposing(value, nodes) => {
            (nodes.clone(), format!("accepted {value} in {}", proposer.ballot))
        }
        Phase::Refused => return None,
    };
    Some(Region::default().nodes(nodes).tone(Tone::Neutral).label(label))
}
