//! A deed on a random sample of nodes: "crash 30% of these".

use engine::sim::hash::stable_hash;
use engine::sim::sorted::sort_by_key;
use engine::sim::{Choice, Intervention, NodeId, World};

/// Applies `choice` to `percent` of the eligible `nodes`, rounded to the nearest node and sorted by
/// id. The same step of a run always gives the same sample.
pub fn sample(
    world: &World,
    nodes: &[NodeId],
    choice: fn(NodeId) -> Choice,
    percent: u8,
) -> Vec<Intervention> {
    let possible = nodes.iter().filter(|node| world.enabled(&choice(**node)).is_ok());
    let mut lots: Vec<_> =
        possible.map(|node| (stable_hash(&(world.steps(), node)), *node)).collect();
    sort_by_key(&mut lots, |(lot, _)| *lot);
    lots.truncate((lots.len() * usize::from(percent) + 50) / 100);
    sort_by_key(&mut lots, |(_, node)| *node);
    lots.into_iter().map(|(_, node)| Intervention::Do(choice(node))).collect()
}
