//! The choices that a card invites, each of which needs a row.

use crate::page::Page;
use faultline::sim::scene::Knob;
use faultline::sim::{Choice, Intervention, NodeId, ParamKind, World};
use presenter::stage::knobs;
use std::collections::BTreeSet;

/// What the page offers at the opening and none of these moves makes use of.
pub fn untried(page: &Page, made: &[Intervention]) -> BTreeSet<String> {
    let run = page.session().run.timeline.borrow();
    let world = run.clock().world();
    let scene = world.algorithm().scene(world, &run.record().trace, run.now_us());
    let (experiment, attempt) = page.experiment().unwrap();

    let mut offered = Vec::new();
    for knob in &scene.knobs {
        match knob {
            Knob::Typing(typing) => {
                offered.extend(
                    typing.presses.iter().flat_map(|press| knobs::command(press, None, world)),
                );
            }
            button => offered.extend(knobs::choice(button, None, world)),
        }
    }
    for node in (0..world.nodes()).map(NodeId) {
        let alone = (0..world.nodes()).map(|other| u8::from(other == node.0));
        offered.extend([Choice::Crash(node), Choice::Partition(alone.collect())]);
    }
    let mut offered = Vec::from_iter(offered.into_iter().map(Intervention::Do));
    offered.retain(|what| attempt.solution.has_move_like(what));

    let kinds = |moves: &[Intervention]| {
        BTreeSet::from_iter(moves.iter().flat_map(|what| kinds_of(what, world)))
    };
    let mut untried = &kinds(&offered) - &kinds(made);
    for index in &experiment.controls {
        untried.extend(untried_values(*index, &scene.knobs, made, world));
    }
    untried
}

/// A move in words that are the same for all nodes of one kind.
fn kinds_of(what: &Intervention, world: &World) -> Vec<String> {
    let kind = |node: NodeId| {
        let name = world.names().full(node);
        let noun = name.rsplit_once(' ').filter(|_| !name.starts_with("the "));
        noun.map_or(name.clone(), |(noun, _)| format!("a {noun}"))
    };
    let Intervention::Do(choice) = what else { return Vec::new() };
    match choice {
        Choice::Command { node, call, .. } => {
            let name = world.algorithm().commands()[usize::from(call.command)].name;
            vec![format!("ask {} to {name}", kind(*node))]
        }
        Choice::Crash(node) => vec![format!("crash {}", kind(*node))],
        Choice::Pause(node) => vec![format!("pause {}", kind(*node))],
        Choice::Partition(groups) => {
            let side = (0..).zip(groups).filter(|(_, group)| **group == 1);
            side.map(|(node, _)| format!("cut off {}", kind(NodeId(node)))).collect()
        }
        _ => Vec::new(),
    }
}

/// Of a setting: each option, or else both ends of its slider and a value between them.
fn untried_values(param: u16, knobs: &[Knob], made: &[Intervention], world: &World) -> Vec<String> {
    let spec = &world.algorithm().params()[usize::from(param)];
    let slider = knobs.iter().find_map(|knob| match knob {
        Knob::Slider(slider) if slider.param == param => Some(slider.range),
        _ => None,
    });
    let wanted = match spec.kind {
        ParamKind::Range { min, max, step, .. } => {
            let (min, max, step) = slider.unwrap_or((min, max, step));
            vec![min..=min, min + step..=max - step, max..=max]
        }
        ParamKind::Choice(options) => {
            (0..).take(options.len()).map(|option| option..=option).collect()
        }
        ParamKind::Toggle | ParamKind::Rule(_) => vec![0..=0, 1..=1],
    };

    let mut tried = vec![world.params().value(param)];
    tried.extend(made.iter().filter_map(|what| match what {
        Intervention::Do(Choice::Param { index, value }) if *index == param => Some(*value),
        _ => None,
    }));
    let untried = wanted
        .iter()
        .filter(|range| !range.is_empty() && !tried.iter().any(|value| range.contains(value)));
    untried.map(|range| format!("{} in {range:?}", spec.name)).collect()
}
