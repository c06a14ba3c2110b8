//! What each general was told, and by whom, or the lies that the reader has planned for it.

use super::tone;
use crate::byzantine_faults::oral::path::Path;
use crate::byzantine_faults::oral::rules::weigh;
use crate::byzantine_faults::oral::spec::{decisions, loyal};
use crate::byzantine_faults::oral::{COMMANDER, Oral, Order, params};
use crate::common::scene::{asking, color_messages};
use engine::sim::scene::{Cargo, Fill, Headline, Knob, Piece, Scene, Seat, Slots};
use engine::sim::{Cluster, NodeId, Tone};

/// As many as fit on a phone.
const BUTTONS_MAX: usize = 4;
/// The choice of what traitors say that makes each of their messages a lie.
const THE_OPPOSITE: usize = 1;

pub fn scene(cluster: &Cluster<'_, Oral>) -> Scene {
    let (mut scene, generals, settings) = (Scene::default(), cluster.nodes(), cluster.params());
    let ordered = cluster.disk(COMMANDER).and_then(|commander| commander.decided);
    let direct = Path::from(COMMANDER);
    let is_loyal = loyal(cluster, COMMANDER).is_some();
    for (node, disk) in cluster.ids().skip(1).filter_map(|node| Some((node, cluster.disk(node)?))) {
        let said = cluster.ids().filter(|from| *from != node).map(|from| {
            let path = if from == COMMANDER { direct } else { direct.via(from) };
            let piece = match disk.heard.get(&path) {
                None if disk.decided.is_none() => {
                    Piece::new(from.0, "?", Tone::Neutral).fill(Fill::Empty)
                }
                None => Piece::new(from.0, "nothing", Tone::Neutral).fill(Fill::Empty),
                Some(None) => Piece::new(from.0, "forged", Tone::Bad).fill(Fill::Outline),
                Some(Some(said)) => {
                    let is_weighed = from != COMMANDER && disk.decided.is_some();
                    let order = if is_weighed {
                        weigh(&disk.heard, path, node, generals, params::relays(settings))
                    } else {
                        *said
                    };
                    Piece::new(from.0, order, tone(order))
                }
            };
            let heard = disk.heard.get(&path).copied().flatten();
            let is_false =
                from != COMMANDER && heard.is_some_and(|said| is_lie(cluster, from, path, said));
            piece.under(match from {
                COMMANDER => "direct".to_owned(),
                _ if is_false => format!("lie via {}", cluster.names().short(from)),
                _ => format!("via {}", cluster.names().short(from)),
            })
        });
        let slots = Slots::default().pieces(Vec::from_iter(said));
        scene.put(Seat::Node(node), slots.label(reason(cluster, node).unwrap_or_default()));
    }
    let first = decisions(cluster).next();
    for (node, order) in decisions(cluster) {
        match first {
            _ if is_loyal && ordered == Some(order.opposite()) => {
                scene.harms.push((node, format!("{order}s, against its order")))
            }
            Some((other, its)) if !is_loyal && its != order => {
                scene.harms.push((node, format!("{order}s, unlike loyal {other}")))
            }
            _ => {}
        }
    }
    for (traitor, _, plan) in cluster.up().filter(|(_, _, plan)| !plan.is_empty()) {
        let path = if traitor == COMMANDER { direct } else { direct.via(traitor) };
        let lies = plan.iter().map(|(whom, order)| {
            let what = if is_lie(cluster, traitor, path, *order) { "lie to" } else { "to" };
            Piece::new(whom.0, order, tone(*order)).under(format!("{what} {whom}"))
        });
        scene.drawings.retain(|(seat, _)| *seat != Seat::Node(traitor));
        scene.put(Seat::Node(traitor), Slots::default().pieces(Vec::from_iter(lies)));
    }
    color_messages(&mut scene, cluster, |message| Some(tone(message.order)));
    let lies =
        cluster.messages().filter(|(id, said)| is_lie(cluster, id.from, said.path, said.order));
    scene.cargo.extend(lies.map(|(id, _)| (id, Cargo::Lie)));
    scene.headline = Some(headline(cluster, ordered.filter(|_| is_loyal)));
    scene.knobs = buttons(cluster);
    scene
}

/// What the loyal lieutenants do, against the order of a loyal commander if there is one.
fn headline(cluster: &Cluster<'_, Oral>, ordered: Option<Order>) -> Headline {
    let generals = cluster.nodes();
    let decided = Vec::from_iter(decisions(cluster).map(|(_, order)| order));
    let all = cluster.ids().skip(1).filter(|node| loyal(cluster, *node).is_some()).count();
    if ordered.is_some_and(|order| decided.contains(&order.opposite())) {
        return Headline::harm("A loyal commander is disobeyed");
    }

    let Some(first) = decided.first() else {
        return Headline::calm(
            match cluster.ids().filter(|node| loyal(cluster, *node).is_none()).count() {
                0 => format!("All {generals} generals are loyal"),
                1 => format!("1 of {generals} generals is a traitor"),
                traitors => format!("{traitors} of {generals} generals are traitors"),
            },
        );
    };
    if decided.contains(&first.opposite()) {
        return Headline::harm("The loyal lieutenants are divided");
    }
    let why = if ordered.is_some() { ", as ordered" } else { "" };
    Headline::calm(match decided.len() {
        1 if all == 1 => format!("The loyal lieutenant {first}s{why}"),
        2 if all == 2 => format!("Both loyal lieutenants {first}{why}"),
        every if every == all => format!("All loyal lieutenants {first}{why}"),
        some => format!("Decided to {first}: {some} of {all} loyal lieutenants"),
    })
}

/// How a loyal lieutenant gets from what it was told to its decision, where a majority decides.
fn reason(cluster: &Cluster<'_, Oral>, node: NodeId) -> Option<String> {
    let generals = cluster.nodes();
    let relays = params::relays(cluster.params());
    let is_vote = relays > 0 && !cluster.params().on(params::SIGNED);
    let disk = loyal(cluster, node).filter(|_| is_vote)?;
    let Some(decided) = disk.decided else { return Some("takes the majority".to_owned()) };

    let direct = Path::from(COMMANDER);
    let ordered = disk.heard.get(&direct).copied().flatten();
    let others = Vec::from_iter(direct.others(node, generals).map(|other| direct.via(other)));
    let relayed = others.iter().map(|path| weigh(&disk.heard, *path, node, generals, relays));
    let votes = relayed.chain([ordered.unwrap_or_default()]);
    let ayes = votes.filter(|vote| *vote == decided).count();
    let noes = others.len() + 1 - ayes;
    let has_silence = others.iter().chain([&direct]).any(|path| !disk.heard.contains_key(path));

    Some(if ayes == noes {
        "a tie means retreat".to_owned()
    } else if has_silence && decided == Order::default() {
        "nothing means retreat".to_owned()
    } else {
        format!("{ayes} to {noes} for {decided}")
    })
}

/// Whether a general passes on another order than the one that it heard, or that it was to give.
fn is_lie(cluster: &Cluster<'_, Oral>, sender: NodeId, path: Path, order: Order) -> bool {
    let Some(disk) = cluster.disk(sender) else { return false };
    let truth = match path.before() {
        Some(before) => disk.heard.get(&before).copied().flatten(),
        None => disk.decided,
    };
    truth == Some(order.opposite())
}

/// Each traitor can tell each loyal lieutenant to retreat, which is a lie if the order is to attack.
fn buttons(cluster: &Cluster<'_, Oral>) -> Vec<Knob> {
    let lies_anyway = cluster.params().choice(params::LIES) == THE_OPPOSITE;
    if params::order(cluster.params()) != Order::Attack || lies_anyway {
        return Vec::new();
    }

    let traitors = cluster.ids().filter(|node| loyal(cluster, *node).is_none());
    let pairs =
        traitors.flat_map(|traitor| decisions_to_come(cluster).map(move |to| (traitor, to)));
    let button = |(traitor, victim): (NodeId, NodeId)| {
        let who = match traitor {
            COMMANDER => "Commander".to_owned(),
            _ => format!("Lieutenant {traitor}"),
        };
        let label = format!("{who} lies to {}", cluster.names().short(victim));
        Knob::Press(asking(label, traitor, "tell").numbers([victim.0.into()]))
    };
    pairs.take(BUTTONS_MAX).map(button).collect()
}

/// The loyal lieutenants that a lie could still reach.
fn decisions_to_come(cluster: &Cluster<'_, Oral>) -> impl Iterator<Item = NodeId> {
    cluster
        .ids()
        .skip(1)
        .filter(|node| loyal(cluster, *node).is_some_and(|disk| disk.decided.is_none()))
}
