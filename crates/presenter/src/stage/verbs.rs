//! The verbs above every picture: Drop, Partition, Crash, and their repairs. What each applies to,
//! and the ordinary intervention that comes of it. Knows no picture.

use super::geometry::renumber;
use super::groups::{is_apart, isolate};
use super::picture::is_yet_to_start;
use crate::action::{Action, PointerTool, Selected};
use crate::run::Run;
use engine::sim::{Choice, Intervention, Layout, MessageId, NodeId, Status, World};

/// Why the run's puzzle or challenge locks a verb; `None` if it is allowed.
pub fn lock(tool: PointerTool, run: &Run) -> Option<String> {
    // Terms go by the kind of deed, so any target will do.
    let node = NodeId(0);
    run.locks(&Intervention::Do(match tool {
        PointerTool::Point => return None,
        PointerTool::Drop => Choice::Drop(MessageId { from: node, to: node, k: 0, copy: 0 }),
        PointerTool::Cut | PointerTool::Join(_) => Choice::Partition(Vec::new()),
        PointerTool::Crash => Choice::Crash(node),
        PointerTool::Restart => Choice::Restart(node),
    }))
}

/// Whether a verb can be done to a thing now.
pub fn applies(tool: PointerTool, thing: Selected, world: &World) -> bool {
    let has_crashed = |node| world.status(node) == Status::Down && !is_yet_to_start(world, node);
    let group = |node: NodeId| world.groups().get(node.index());

    match (tool, thing) {
        (PointerTool::Drop, Selected::Message(id)) => world.flight(id).is_some(),
        (PointerTool::Cut, Selected::Node(node)) => {
            nodes(world).any(|other| other != node && group(other) == group(node))
        }
        (PointerTool::Join(first), Selected::Node(node)) => group(node) != group(first),
        (PointerTool::Crash, Selected::Node(node)) => !has_crashed(node),
        (PointerTool::Restart, Selected::Node(node)) => has_crashed(node),
        _ => false,
    }
}

/// All that a verb can be done to now.
pub fn targets(tool: PointerTool, world: &World) -> Vec<Selected> {
    if tool == PointerTool::Drop {
        return world.in_flight().map(|flight| Selected::Message(flight.id)).collect();
    }
    nodes(world).map(Selected::Node).filter(|node| applies(tool, *node, world)).collect()
}

/// What a verb does to a thing; `None` if that is not one of its targets.
pub fn deed(tool: PointerTool, thing: Selected, world: &World) -> Option<Intervention> {
    let deed = match (tool, thing) {
        (PointerTool::Drop, Selected::Message(id)) => Intervention::Do(Choice::Drop(id)),
        (PointerTool::Cut, Selected::Node(node)) => isolate(&[node], world.nodes(), world.groups()),
        (PointerTool::Join(first), Selected::Node(node)) => {
            let mut groups = world.groups().to_vec();
            *groups.get_mut(node.index())? = *groups.get(first.index())?;
            Intervention::Do(Choice::Partition(renumber(&groups)))
        }
        (PointerTool::Crash, Selected::Node(node)) => Intervention::Do(Choice::Crash(node)),
        (PointerTool::Restart, Selected::Node(node)) => Intervention::Do(Choice::Restart(node)),
        _ => return None,
    };
    applies(tool, thing, world).then_some(deed)
}

/// What a press on a verb asks for. A fault always waits for its target, so that one habit works in
/// every lesson. A restart that leaves no choice is done at once, and so is the restart of a crowd.
pub fn press(tool: PointerTool, world: &World) -> Action {
    let refusal = |words: &str| Action::Notice(Some(words.to_owned()));

    match (tool, targets(tool, world).as_slice()) {
        (PointerTool::Cut, []) => refusal("Every node is already on its own."),
        (PointerTool::Crash, []) => refusal("Every node is already down."),
        (PointerTool::Restart, down) if down.len() == 1 || Layout::is_crowd(world.nodes()) => {
            Action::DoAll(down.iter().filter_map(|node| deed(tool, *node, world)).collect())
        }
        _ => Action::PointerTool(tool),
    }
}

/// What stays in hand after a partition: Partition, as long as its smaller side has room for another node.
pub fn after_partition(world: &World) -> PointerTool {
    let groups = world.groups();
    let apart = Vec::from_iter(nodes(world).filter(|node| is_apart(*node, groups)));
    let has_room =
        2 * (apart.len() + 1) <= nodes(world).count() && !Layout::is_crowd(world.nodes());
    let has_two_sides = groups.iter().all(|group| *group < 2);
    let first = apart.first().filter(|_| has_room && has_two_sides);
    first.map_or(PointerTool::Point, |first| PointerTool::Join(*first))
}

/// What a drawn line asks for, given the partition that it makes.
pub fn after_line(partition: Option<Intervention>) -> Action {
    let advice = "That line separates no nodes. Draw it between those that are lit, or press one.";
    partition.map_or_else(|| Action::Notice(Some(advice.to_owned())), Action::Do)
}

/// Whether Heal has anything to repair.
pub fn is_anything_cut(world: &World) -> bool {
    // A crowd has too many pairs to ask, and no single links to cut. Any node notices a partition.
    let senders = if Layout::is_crowd(world.nodes()) { 1 } else { world.nodes() };
    (0..senders).any(|from| nodes(world).any(|to| world.is_cut(NodeId(from), to)))
}

/// What a target is called where the picture does not draw it: `Node 1`, or `0→1: Copy x=1`.
pub fn name(thing: Selected, world: &World) -> String {
    let names = world.names();
    match thing {
        Selected::Node(node) => names.title(node),
        Selected::Message(id) if let Some(flight) = world.flight(id) => {
            let label = names.within(&world.algorithm().label(&*flight.payload));
            format!("{}: {label}", names.way(id.from, id.to))
        }
        _ => String::new(),
    }
}

fn nodes(world: &World) -> impl Iterator<Item = NodeId> {
    (0..world.active_nodes()).map(NodeId)
}
