//! The votes that pile up at each node, above those of its last steps and what it made of them.

use super::rules::tolerated;
use super::show::{now, value_words};
use super::{BenOr, FLIP_COIN, Message, Phase};
use crate::common::scene::{arrived, places, sent, tally};
use crate::flp_impossibility::consensus::Bit;
use engine::sim::scene::{Fill, Knob, Piece, Scene, Seat, Slots};
use engine::sim::{Choice, Cluster, NodeId, Tone, Trace};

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
        scene.put(Seat::Node(node), finished(cluster, node, trace));
    }
    scene.knobs.extend(delivering(cluster));
    scene
}

/// A button for the message that has waited longest for the reader.
fn delivering(cluster: &Cluster<'_, BenOr>) -> Option<Knob> {
    let world = cluster.world();
    let held = world.in_flight().filter(|flight| flight.ends_us == u64::MAX);
    let ready = held.filter(|flight| world.enabled(&Choice::Deliver(flight.id)).is_ok());
    let oldest = ready.min_by_key(|flight| flight.cause)?;
    Some(Knob::Deed("Deliver the oldest message".to_owned(), Choice::Deliver(oldest.id)))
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
fn finished(cluster: &Cluster<'_, BenOr>, node: NodeId, trace: &Trace) -> Slots {
    let own = sent(cluster, trace).filter(|(flight, _)| flight.id.from == node);
    let mut own = Vec::from_iter(own.map(|(flight, message)| (vote(message), flight.cause)));
    own.sort();
    own.dedup_by_key(|((step, _), _)| *step);
    let (mut pieces, mut label, mut lowest) = (Vec::new(), "earlier votes".to_owned(), node);
    let first_shown = own.len().saturating_sub(STEPS_SHOWN + 1);
    for (at, (one, ((_, next), left))) in own.iter().zip(own.iter().skip(1)).enumerate() {
        let (((round, phase), _), _) = *one;
        let votes = heard(node, one, *left, trace);
        let is_undecided = votes.iter().all(|(_, value)| value.is_none());
        let how = match phase {
            Phase::Report => {
                lowest = votes.first().map_or(node, |(from, _)| *from);
                if next.is_none() { "tie:" } else { "so" }
            }
            Phase::Proposal if is_undecided && at >= first_shown => {
                label = match cluster.params().on(FLIP_COIN) {
                    true => "a coin broke the tie".to_owned(),
                    false => format!("the tie went to node {lowest}"),
                };
                "takes"
            }
            Phase::Proposal => "so",
        };
        let text = Vec::from_iter(votes.into_iter().map(|(_, value)| value_words(value))).join(" ");
        let piece = Piece::new(2 * u64::from(round) + phase as u64, text, tone(*next));
        pieces.push(piece.under(format!("{how} {}", value_words(*next))));
    }
    places(pieces, STEPS_SHOWN).label(label)
}

/// The votes of one step that a node had when it left that step, its own among them.
fn heard(node: NodeId, own: &OwnVote, left: u64, trace: &Trace) -> Vec<(NodeId, Option<Bit>)> {
    let ((step, value), _) = *own;
    let heard = arrived::<BenOr>(trace).filter(|(event, flight, message)| {
        flight.id.to == node && event.step <= left && vote(message).0 == step
    });
    let heard = heard.map(|(_, flight, message)| (flight.id.from, vote(message).1));
    let mut votes = Vec::from_iter(heard.chain([(node, value)]));
    votes.sort();
    votes.dedup();
    votes
}
