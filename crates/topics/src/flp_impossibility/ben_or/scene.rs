//! The votes that pile up at each node, above those of its last steps and what it made of them.

use super::rules::tolerated;
use super::show::{now, value_words};
use super::{BenOr, Message, Phase};
use crate::common::scene::{arrived, places, sent, tally};
use crate::flp_impossibility::consensus::Bit;
use engine::sim::scene::{Fill, Piece, Scene, Seat};
use engine::sim::{Cluster, NodeId, Tone, Trace};

/// How many finished steps a node shows.
const STEPS_SHOWN: usize = 3;

/// A round, and one of its two votes.
type Step = (u32, Phase);
/// A vote of a node, and the event at which it sent that.
type OwnVote = ((Step, Option<Bit>), u64);

pub fn scene(cluster: &Cluster<'_, BenOr>, trace: &Trace) -> Scene {
    let (mut scene, nodes) = (Scene::default(), cluster.nodes());
    let needs = usize::from(nodes - tolerated(cluster.params(), nodes));
    for (node, disk) in cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?))) {
        let votes = now(disk)
            .map(|vote| Piece::new(vote.from.0, value_words(vote.value), tone(vote.value)));
        let noun = if disk.phase == Phase::Report { "reports" } else { "proposals" };
        scene.put(
            Seat::Node(node),
            match disk.decided {
                Some((value, _)) => {
                    places([Piece::new(0_u8, value, tone(Some(value))).fill(Fill::Lit)], 1)
                        .label("decided")
                }
                None => tally(votes, nodes, needs, noun),
            },
        );
        scene.put(
            Seat::Node(node),
            places(finished(cluster, node, trace), STEPS_SHOWN).label("earlier votes"),
        );
    }
    scene
}

fn tone(value: Option<Bit>) -> Tone {
    value.map_or(Tone::Neutral, Tone::Series)
}

/// A decision comes after every step.
fn vote(message: &Message) -> (Step, Option<Bit>) {
    match *message {
        Message::Report { round, value } => ((round, Phase::Report), Some(value)),
        Message::Proposal { round, value } => ((round, Phase::Proposal), value),
        Message::Decided { value, .. } => ((u32::MAX, Phase::Proposal), Some(value)),
    }
}

/// For each step that a node has left: the votes that it had by then, and what it said next.
fn finished(cluster: &Cluster<'_, BenOr>, node: NodeId, trace: &Trace) -> Vec<Piece> {
    let own = sent(cluster, trace).filter(|(flight, _)| flight.id.from == node);
    let mut own = Vec::from_iter(own.map(|(flight, message)| (vote(message), flight.cause)));
    own.sort();
    own.dedup_by_key(|((step, _), _)| *step);
    let pairs = own.iter().zip(own.iter().skip(1)).skip(own.len().saturating_sub(STEPS_SHOWN + 1));
    let piece = |(((step, value), _), ((_, next), left)): (&OwnVote, &OwnVote)| {
        let heard = arrived::<BenOr>(trace).filter(|(event, flight, message)| {
            flight.id.to == node && event.step <= *left && vote(message).0 == *step
        });
        let heard = heard.map(|(_, flight, message)| (flight.id.from, vote(message).1));
        let mut votes = Vec::from_iter(heard.chain([(node, *value)]));
        votes.sort();
        votes.dedup();
        let text = Vec::from_iter(votes.into_iter().map(|(_, value)| value_words(value))).join(" ");
        Piece::new(2 * u64::from(step.0) + step.1 as u64, text, tone(*next))
            .under(format!("so {}", value_words(*next)))
    };
    pairs.map(piece).collect()
}
