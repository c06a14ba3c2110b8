//! The layouts of regions that Settings offers, and the faults of a whole region.

use crate::stage::groups::isolate;
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Intervention, NodeId, Status, World, placed};
use scenario::Scenario;
use std::mem::discriminant;

/// The usual layouts.
const LAYOUTS: [&[u16]; 12] = [
    &[1, 1],
    &[2, 1],
    &[1, 1, 1],
    &[2, 2],
    &[2, 1, 1],
    &[3, 2],
    &[2, 2, 1],
    &[3, 1, 1],
    &[1, 1, 1, 1, 1],
    &[2, 2, 2],
    &[3, 2, 2],
    &[3, 3, 3],
];

/// "2 + 2 + 1".
pub fn layout_name(sizes: &[u16]) -> String {
    Vec::from_iter(sizes.iter().map(u16::to_string)).join(" + ")
}

/// The size of a cluster in which regions of these sizes have all nodes but the clients.
pub fn nodes_for(sizes: &[u16], scenario: &Scenario) -> Option<u16> {
    let entry = scenario.entry().ok()?;
    let (fewest, _, most) = entry.nodes;
    (fewest..=most).find(|nodes| placed(entry.algorithm, *nodes) == sizes.iter().sum::<u16>())
}

/// The layouts that the algorithm can have, with the scenario's own.
pub fn layouts(scenario: &Scenario) -> Vec<Vec<u16>> {
    let possible = LAYOUTS.into_iter().filter(|sizes| nodes_for(sizes, scenario).is_some());
    let mut layouts = Vec::from_iter(possible.map(<[u16]>::to_vec));
    let own = scenario.params.regions().map(|regions| regions.sizes());
    layouts.extend(own.filter(|own| !layouts.contains(own)));
    layouts
}

/// The nodes of a region that the picture shows.
fn members(region: usize, world: &World) -> Vec<NodeId> {
    world
        .params()
        .regions()
        .into_iter()
        .flat_map(|regions| regions.members(region, world.active_nodes()))
        .collect()
}

/// The partition that cuts a region off; `None` if it is cut off already.
pub fn cut_off(region: usize, world: &World) -> Option<Intervention> {
    let inside = Vec::from_iter(world.params().regions()?.members(region, world.nodes()));
    let mut outside = (0..world.nodes()).map(NodeId).filter(|node| !inside.contains(node));
    let is_linked = outside.any(|other| inside.iter().any(|node| !world.is_cut(*node, other)));
    is_linked.then(|| isolate(&inside, world.nodes(), world.groups()))
}

/// A crash for each node of a region that is not down.
pub fn crashes(region: usize, world: &World) -> Vec<Intervention> {
    let running =
        members(region, world).into_iter().filter(|node| world.status(*node) != Status::Down);
    running.map(|node| Intervention::Do(Choice::Crash(node))).collect()
}

/// A restart for each that is.
pub fn restarts(region: usize, world: &World) -> Vec<Intervention> {
    let down =
        members(region, world).into_iter().filter(|node| world.status(*node) == Status::Down);
    down.map(|node| Intervention::Do(Choice::Restart(node))).collect()
}

/// What undoes a partition or a crash.
pub fn repair_of(fault: &Intervention) -> Option<Intervention> {
    match fault {
        Intervention::Do(Choice::Partition(_)) => Some(Intervention::Do(Choice::Heal)),
        Intervention::Do(Choice::Crash(node)) => Some(Intervention::Do(Choice::Restart(*node))),
        _ => None,
    }
}

/// Whether an entry is a repair that still has something to repair after these moves.
pub fn is_due_repair(entry: &Entry, moves: &[Intervention], world: &World) -> bool {
    let is_needed = match entry.what {
        Intervention::Do(Choice::Heal) => world.has_cuts(),
        Intervention::Do(Choice::Restart(node)) => world.status(node) == Status::Down,
        _ => false,
    };
    is_needed && !moves.contains(&entry.what)
}

/// If these moves of one instant cut off, crash, or restart one whole region: its name, and what is
/// done to it.
pub fn struck<'a>(
    mut moves: impl Iterator<Item = &'a Intervention> + Clone,
    world: &World,
) -> Option<(String, &'static str)> {
    let regions = world.params().regions()?;
    let all = moves.clone();
    let (region, deed) = match moves.next()? {
        Intervention::Do(Choice::Partition(groups)) if moves.next().is_none() => {
            let side = |group: u8| {
                let inside = (0..).map(NodeId).zip(groups).filter(|(_, own)| **own == group);
                Vec::from_iter(inside.map(|(node, _)| node))
            };
            let mut sides = [side(1), side(0)];
            sides.sort_by_key(Vec::len);
            let is_in_two = groups.iter().all(|group| *group < 2);
            (sides.iter().find_map(|side| regions.made_of(side)).filter(|_| is_in_two)?, "cut off")
        }
        Intervention::Do(first @ (Choice::Crash(_) | Choice::Restart(_))) => {
            let target = |what: &Intervention| match what {
                Intervention::Do(choice) if discriminant(choice) == discriminant(first) => {
                    choice.actor()
                }
                _ => None,
            };
            let region = regions.made_of(&all.map(target).collect::<Option<Vec<_>>>()?)?;
            (region, if matches!(first, Choice::Crash(_)) { "down" } else { "up again" })
        }
        _ => return None,
    };
    Some((regions.all[region].name.clone(), deed))
}
