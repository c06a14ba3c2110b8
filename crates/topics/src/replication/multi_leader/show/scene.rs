//! The basket that each leader shows, above the versions that it is merged from, if there are several.
//! Where timestamps decide, each version has its own, and a clock that is off says so.

use super::{skew, timestamp};
use crate::common::scene::{asking, dress_nodes, hue, single};
use crate::replication::multi_leader::MultiLeader;
use crate::replication::multi_leader::basket::{Basket, timestamps_decide};
use crate::replication::multi_leader::spec::ghost::Ghost;
use crate::replication::multi_leader::spec::replicas;
use engine::sim::scene::{Fill, Headline, Knob, Look, Piece, Scene, Seat, Slots, Typing};
use engine::sim::sorted::sort_by;
use engine::sim::{Cluster, NodeId, Tone, list};

pub fn scene(cluster: &Cluster<'_, MultiLeader>, ghost: &Ghost) -> Scene {
    let mut scene = Scene::default();
    for (node, replica) in replicas(cluster) {
        let (shown, versions) =
            (replica.shown(node, cluster.params()), Vec::from_iter(replica.versions.values()));
        let is_back = |item: &String| {
            ghost.removed.contains(item) && versions.iter().any(|one| !one.items.contains(item))
        };
        let is_stamped = timestamps_decide(cluster.params());
        let stamp = match versions[..] {
            [only] if is_stamped => timestamp(only),
            _ => String::new(),
        };
        let items = shown.iter().map(|item| {
            let id = item
                .bytes()
                .fold(0_u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
            Piece::new(id, item, hue(id)).under(&stamp).filled_if(!is_back(item), Fill::Harm)
        });
        let basket = if shown.is_empty() {
            single(
                Piece::new(0_u8, "empty basket", Tone::Neutral).under(&stamp).fill(Fill::Outline),
            )
        } else {
            Slots::default().pieces(Vec::from_iter(items))
        };
        scene.put(Seat::Node(node), basket.label(skew(cluster, node).unwrap_or_default()));

        if is_stamped && versions.len() > 1 {
            let stamped = versions.iter().map(|basket| {
                let piece = version(basket).under(timestamp(basket));
                piece.filled_if(basket.items == shown, Fill::Struck)
            });
            scene.put(Seat::Node(node), Slots::default().pieces(Vec::from_iter(stamped)));
        } else if versions.len() > 1 {
            let merged = Vec::from_iter(versions.iter().copied().map(version));
            scene.put(Seat::Node(node), Slots::default().pieces(merged));
        }

        let harm = match Vec::from_iter(shown.iter().filter(|item| is_back(item)))[..] {
            [] => continue,
            [item] => format!("removed {item} is back"),
            ref all => format!("{} removed items are back", all.len()),
        };
        scene.harms.push((node, harm));
    }

    // Items have the colors, and one of them is a leader's gold.
    dress_nodes(&mut scene, cluster, |_, _, _| Look::default().tone(Tone::Neutral));
    scene.headline = Some(headline(cluster, ghost, !scene.harms.is_empty()));

    let first = cluster.disk(NodeId(0)).map(|replica| replica.shown(NodeId(0), cluster.params()));
    if first.is_some_and(|items| items.iter().any(|item| item == "milk")) {
        scene.knobs.push(Knob::Press(asking("Remove milk at node 0", NodeId(0), "remove")));
    }
    let presses = [asking("Add at node 1", NodeId(1), "add")];
    scene.knobs.push(Knob::Typing(Typing::default().label("An item").presses(presses)));
    scene
}

/// What a conflict has cost, or else whether the leaders agree.
fn headline(cluster: &Cluster<'_, MultiLeader>, ghost: &Ghost, is_item_back: bool) -> Headline {
    if is_item_back {
        return Headline::harm("A removed item is back in the basket");
    }
    if ghost.kept(cluster).is_err() {
        return Headline::harm("A confirmed change is lost");
    }

    let mut baskets =
        Vec::from_iter(replicas(cluster).map(|(node, one)| one.shown(node, cluster.params())));
    sort_by(&mut baskets, Ord::cmp);
    baskets.dedup();
    let versions = replicas(cluster).map(|(_, replica)| replica.versions.all().len()).max();
    Headline::calm(match (baskets.len(), versions) {
        (count @ 2.., _) => format!("The leaders have {count} different baskets"),
        (_, Some(count @ 2..)) => format!("The same basket, from {count} rival versions"),
        _ => "Every leader has the same basket".to_owned(),
    })
}

fn version(Basket { items, stamp: (_, by, number) }: &Basket) -> Piece {
    Piece::new((u64::from(*number) << 16) + u64::from(*by), list(items, "empty"), Tone::Neutral)
        .under(format!("from node {by}"))
}
