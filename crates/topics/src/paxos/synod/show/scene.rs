//! What each acceptor has promised and accepted, and the majorities, with the node that they share.

use super::tone;
use crate::common::letter::Letter;
use crate::common::quorum::quorum;
use crate::common::scene::{asking, color_messages, dress_nodes, places, put_filled, row};
use crate::paxos::ballot::Ballot;
use crate::paxos::spec::tally::Tally;
use crate::paxos::synod::params::{PHASE_1, PHASE_2};
use crate::paxos::synod::{Message, Phase, Stable, Synod};
use engine::sim::scene::{Drawing, Knob, Look, Piece, Region, Scene, Slots, Symbol};
use engine::sim::{Cluster, NodeId, Tone};

/// This many proposals that were not chosen are a duel, and worth a mention.
const DUEL_MIN: usize = 3;

pub fn scene(cluster: &Cluster<'_, Synod>, tally: &Tally<Letter>) -> Scene {
    let mut scene = Scene::default();
    for node in cluster.ids() {
        put_filled(&mut scene, node, acceptor(cluster.disk(node).unwrap_or(&Stable::default())));
    }
    let first = tally.chosen().next();
    let other = tally.chosen().find(|other| first.is_some_and(|first| first.value != other.value));
    // Until a node has learned of it, the picture shows the votes, and leaves the conclusion to the reader.
    let is_known =
        cluster.ids().any(|node| cluster.disk(node).is_some_and(|it| it.learned.is_some()));
    let verb = if is_known || other.is_some() { "chose" } else { "accepted" };
    for chosen in first.into_iter().chain(other) {
        let nodes = Vec::from_iter(cluster.ids().filter(|node| chosen.is_accepted_by(*node)));
        let mut label = format!("{} of {} {verb} {}", nodes.len(), cluster.nodes(), chosen.value);
        let earlier = tally.proposals().iter().filter(|proposal| proposal.ballot < chosen.ballot);
        let failed = earlier.filter(|proposal| !proposal.is_chosen).count();
        if failed >= DUEL_MIN {
            label = format!("{label}, after {failed} failed proposals");
        }
        // A band around everybody sets nobody apart, and looks like a route.
        if nodes.len() < cluster.nodes().into() || other.is_some() || failed >= DUEL_MIN {
            let band = Region::default().nodes(nodes).tone(tone(chosen.value));
            scene.regions.push(band.label(label));
        }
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
    if let (Some(first), None) = (first, other) {
        let is_blank =
            |node: NodeId| cluster.disk(node).is_some_and(|disk| disk.accepted.is_none());
        let forgetful = cluster.ids().filter(|node| first.is_accepted_by(*node) && is_blank(*node));
        scene.harms.extend(
            forgetful.map(|node| (node, format!("forgot that it accepted {}", first.value))),
        );
    }

    dress(&mut scene, cluster, tally);
    scene.strip = Some(phases(cluster));

    let running = cluster.up().last().map(|(node, ..)| node);
    let last = running.unwrap_or(NodeId(cluster.nodes() - 1));
    scene.knobs.push(Knob::Press(asking(format!("Node {last} proposes C"), last, "propose")));
    scene
}

/// Only values have colors: a node takes that of the one which it knows to be chosen.
/// An acceptor that has voted, and has heard no outcome, wears a question mark.
fn dress(scene: &mut Scene, cluster: &Cluster<'_, Synod>, tally: &Tally<Letter>) {
    dress_nodes(scene, cluster, |_, disk, memory| match disk.learned {
        Some(value) => Look::default().tone(tone(value)).symbol(Symbol::Tick),
        None if disk.accepted.is_some() && memory.proposer.is_none() => {
            Look::default().tone(Tone::Neutral).symbol(Symbol::Question)
        }
        None => Look::default().tone(Tone::Neutral),
    });
    color_messages(scene, cluster, |message| match message {
        Message::Accept(_, value) | Message::Chosen(value) => Some(tone(*value)),
        Message::Promise(_, accepted) => accepted.map(|accepted| tone(accepted.value)),
        Message::Accepted(ballot) => {
            let proposal = tally.proposals().iter().find(|proposal| proposal.ballot == *ballot);
            proposal.map(|proposal| tone(proposal.value))
        }
        Message::Prepare(_) | Message::Nack { .. } => None,
    });
}

/// How far the highest ballot has come toward its two quorums, and who knows the outcome, below a heading.
fn phases(cluster: &Cluster<'_, Synod>) -> (String, Drawing) {
    let disks = || cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?)));
    let promises = disks().map(|(_, disk)| disk.promised);
    let highest = promises.max().filter(|ballot| *ballot != Ballot::default());

    let promised = disks().filter(|(_, disk)| Some(disk.promised) == highest);
    let promised = promised.map(|(node, _)| Piece::new(node.0, "✓", Tone::Neutral));
    let vote = |node: NodeId, value: Letter| Piece::new(node.0, value, tone(value));
    let accepted = disks().filter_map(|(node, disk)| {
        let accepted = disk.accepted.filter(|accepted| Some(accepted.ballot) == highest)?;
        Some(vote(node, accepted.value))
    });
    let learned = disks().filter_map(|(node, disk)| Some(vote(node, disk.learned?)));

    let circles = |votes: Vec<Piece>| places(votes, cluster.nodes().into()).is_round(true);
    let phase = |votes, size, name: &str| {
        let needs = quorum(cluster.params(), size, cluster.nodes());
        circles(votes).needs(needs).label(format!("{name} (needs {needs})"))
    };
    let steps = [
        phase(promised.collect(), PHASE_1, "promised"),
        phase(accepted.collect(), PHASE_2, "accepted"),
        circles(learned.collect()).label("know the outcome"),
    ];
    let heading = highest.map_or_else(
        || "No ballot yet".to_owned(),
        |ballot| format!("The highest ballot, {ballot}"),
    );
    (heading, row(steps.map(|step| (1, step.into()))))
}

/// What it has accepted, and its promise if that is for another ballot.
fn acceptor(disk: &Stable) -> Slots {
    let accepted = disk.accepted.map(|it| {
        Piece::new(
            1 + u64::from(it.value.place()),
            format!("accepted {}", it.value),
            tone(it.value),
        )
        .under(format!("ballot {}", it.ballot))
    });
    let is_other = disk.promised != Ballot::default()
        && disk.accepted.is_none_or(|it| it.ballot != disk.promised);
    let promise = is_other.then(|| {
        Piece::new(0_u8, "promised", Tone::Neutral).under(format!("ballot {}", disk.promised))
    });
    Slots::default().pieces(Vec::from_iter(accepted.into_iter().chain(promise)))
}

/// The nodes that have answered the highest ballot under way.
fn gathering(cluster: &Cluster<'_, Synod>) -> Option<Region> {
    let proposers = cluster.up().filter_map(|(_, _, memory)| memory.proposer.as_ref());
    let proposer = proposers.max_by_key(|proposer| proposer.ballot)?;
    let nodes: Vec<NodeId> = match &proposer.phase {
        Phase::Preparing(answers) => answers.iter().map(|(node, _)| *node).collect(),
        Phase::Proposing(_, nodes) => nodes.clone(),
        Phase::Refused => return None,
    };
    Some(Region::default().nodes(nodes).tone(Tone::Neutral))
}
