//! How the vote stands, and a row for each node: its value, its tallies, and the votes on their way.

use super::free_play::needed;
use super::{game, tallies};
use crate::common::absence::named;
use crate::flp_impossibility::ben_or::spec::is_blocked;
use crate::flp_impossibility::ben_or::{BenOr, Stable};
use crate::flp_impossibility::consensus::{self, decisions};
use crate::flp_impossibility::show::free_play::decision;
use engine::sim::scene::{Ballots, Fill, Piece, Scene, Seat, Voter};
use engine::sim::{Cluster, NodeId, Status, Tone, Trace, capital};

type Nodes<'a> = Cluster<'a, BenOr>;

pub fn scene(cluster: &Nodes<'_>, trace: &Trace) -> Scene {
    let mut scene = Scene::default();
    scene.harms = consensus::harms(cluster);
    scene.knobs = game::deliveries(cluster);

    let needs = needed(cluster);
    let voter = |node: NodeId| {
        let disk = cluster.disk(node)?;
        let disagrees = scene.harms.iter().any(|(other, _)| *other == node);
        let voter = Voter::default()
            .node(node)
            .note(note(cluster, node, disk))
            .value(value(disk).filled_if(!disagrees, Fill::Harm))
            .tallies(tallies::of(cluster, node, disk, trace))
            .needs(needs);
        Some(voter.letters(game::letters(cluster, node)))
    };

    let trouble = trouble(cluster);
    // Which values can win matters to a reader who chooses the order.
    let (letters_label, outcomes) = if scene.knobs.is_empty() {
        ("Votes on their way", Vec::new())
    } else {
        ("Press to deliver", game::outcomes(cluster))
    };
    let ballots = Ballots::default()
        .is_wrong(trouble.is_some())
        .headline(trouble.unwrap_or_else(|| progress(cluster)))
        .outcomes(outcomes)
        .tallies_label("Step 1: values\nStep 2: proposals")
        .letters_label(letters_label)
        .voters(Vec::from_iter(cluster.ids().filter_map(voter)));
    scene.put(Seat::Board, ballots);
    scene
}

/// Why a node can't take part, if it can't.
fn absence(cluster: &Nodes<'_>, node: NodeId, disk: &Stable) -> Option<&'static str> {
    let is_cut_from = |other| other == node || cluster.world().is_cut(other, node);
    match cluster.status(node) {
        // Before its first step, a node is down without having crashed.
        Status::Down if disk.round > 0 => Some("crashed"),
        Status::Paused => Some("paused"),
        _ => cluster.ids().all(is_cut_from).then_some("cut off"),
    }
}

fn note(cluster: &Nodes<'_>, node: NodeId, disk: &Stable) -> String {
    let round = disk.decided.map_or(disk.round.max(1), |(_, round)| round);
    absence(cluster, node, disk).map_or_else(|| format!("round {round}"), str::to_owned)
}

fn value(disk: &Stable) -> Piece {
    let piece = |words: String| Piece::new(0_u8, words, Tone::Series(disk.x));
    match disk.decided {
        Some((value, _)) => piece(format!("✓ {value}")).under("decided").fill(Fill::Lit),
        None if disk.x == disk.input => piece(format!("holds {}", disk.x)).under("undecided"),
        None => piece(format!("holds {}", disk.x)).under(format!("was {}", disk.input)),
    }
}

/// The headline of a vote that has gone wrong.
fn trouble(cluster: &Nodes<'_>) -> Option<String> {
    if decisions(cluster).any(|(_, value, _)| Some(value) != decision(cluster)) {
        return Some("No agreement: both 0 and 1 were decided".to_owned());
    }

    let has_begun = cluster.ids().all(|node| cluster.disk(node).is_some_and(|disk| disk.round > 0));
    let is_stuck = is_blocked(cluster) || cluster.up().next().is_none();
    (has_begun && is_stuck && decision(cluster).is_none())
        .then(|| "Stuck: too few votes can arrive".to_owned())
}

/// The headline of any other vote.
fn progress(cluster: &Nodes<'_>) -> String {
    let nodes = cluster.nodes();
    let world = cluster.world();
    let is_left_out = |node: &NodeId| {
        let disk = cluster.disk(*node).filter(|disk| disk.decided.is_none());
        disk.is_some_and(|disk| absence(cluster, *node, disk).is_some())
    };
    let left_out = Vec::from_iter(cluster.ids().filter(is_left_out));
    let without = if left_out.is_empty() {
        String::new()
    } else {
        format!(" without {}", named(world, &left_out))
    };

    let deciders = Vec::from_iter(decisions(cluster).map(|(node, ..)| node));
    let who = capital(&named(world, &deciders));
    match (decision(cluster), deciders.len()) {
        (None, _) if left_out.is_empty() => format!("{nodes} nodes try to agree on 0 or 1"),
        (None, _) => format!("Voting{without}: {} votes are enough", needed(cluster)),
        (Some(value), 1) => format!("{who} has decided {value}{without}"),
        (Some(value), all) if all == usize::from(nodes) => {
            format!("All {nodes} nodes have agreed on {value}")
        }
        (Some(value), _) => format!("{who} have agreed on {value}{without}"),
    }
}
