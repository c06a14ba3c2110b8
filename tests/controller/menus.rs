//! What menus offer, and in which order.

use crate::checked::Checked;
use crate::every_lesson::in_each_experiment;
use crate::guidance::{follow, set_up};
use faultline::scenario::Scenario;
use faultline::scenario::deed::Target;
use faultline::sim::scene::Knob;
use faultline::sim::{Choice, Intervention, NodeId, Timeline};
use faultline::topics::{Topic, leader_election};
use presenter::action::Selected;
use presenter::stage::menu::{Does, arrange, content};

fn labels(first: &[&str], is_unfolded: bool) -> Vec<String> {
    static RAFT: Topic = leader_election::TOPIC;
    let mut timeline = Scenario::new(&RAFT, 0, 1).unwrap().timeline().unwrap();
    timeline.seek_time(1_000).unwrap();
    let mut menu = content(&timeline, Selected::Node(NodeId(0)), 0).unwrap();
    let first: Vec<String> = first.iter().map(ToString::to_string).collect();
    arrange(&mut menu, &first, is_unfolded);
    menu.entries.into_iter().map(|entry| entry.label).collect()
}

#[test]
fn commands_come_before_faults_and_the_rest_is_behind_more() {
    assert_eq!(labels(&[], false), ["Write x…", "Read x", "Crash", "Pause", "Cut it off", "More"]);
    let all = labels(&[], true);
    assert!(all.contains(&"Clock…".to_owned()) && !all.contains(&"More".to_owned()), "{all:?}");
}

#[test]
fn what_the_lesson_asks_for_is_in_sight_and_moves_no_other_entry() {
    let usual = ["Write x…", "Read x", "Crash", "Pause", "Cut it off", "Clock…", "More"];
    assert_eq!(labels(&["clock", "crash"], false), usual);
    assert_eq!(labels(&["clock", "crash"], true), labels(&[], true));
}

/// Whether one use of a menu, of a button, or of the card's `controls` makes a move.
fn is_offered(what: &Intervention, timeline: &Timeline, controls: &[u16]) -> bool {
    let world = timeline.clock().world();
    let scene = world.algorithm().scene(world, &timeline.record().trace, timeline.now_us());
    let does_it = |knob: &Knob| match (knob, what) {
        (Knob::Deed(_, choice), Intervention::Do(wanted)) => choice == wanted,
        _ => false,
    };
    if scene.knobs.iter().any(does_it) {
        return true;
    }
    let about = match (what, Target::of(what)) {
        (Intervention::Do(Choice::Param { index, .. }), _) => return controls.contains(index),
        // The card has the fields of whichever link its solution changes.
        (Intervention::Network { .. }, _) => return true,
        (Intervention::Do(Choice::Partition(_) | Choice::Heal), _) => return true,
        // The title bar has "Let the clock deliver".
        (Intervention::Manual(false), _) => return true,
        (_, Target::Node(node)) => Selected::Node(node),
        (_, Target::Message(id)) => Selected::Message(id),
        (_, Target::Link(from, to)) => Selected::Link(from, to),
        _ => return false,
    };
    let pages = (0..2).filter_map(|page| content(timeline, about, page));
    pages.flat_map(|menu| menu.entries).any(|entry| match (&entry.does, what) {
        (_, Intervention::Do(Choice::Command { call, .. })) => {
            entry.name == timeline.setup().algorithm.commands()[usize::from(call.command)].name
        }
        (Does::All(all), _) => all.contains(what),
        (Does::More(one), _) => one == what,
        _ => false,
    })
}

#[test]
#[ignore = "slow: plays every experiment again"]
fn a_control_offers_every_move_of_a_core_experiment() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        let is_first = page.lesson().experiments[0].id == experiment.id;
        let is_core = is_first || page.coaching(&experiment.id).is_open();
        let mut missing = Vec::new();
        if is_core && set_up(page, experiment) {
            follow(page, |page, what| {
                checked.note();
                if !is_offered(&what, &page.session().run.timeline.borrow(), &experiment.controls) {
                    missing.push(what.clone());
                }
                page.intervene(what);
            })?;
        }
        if missing.is_empty() { Ok(()) } else { Err(format!("no control offers {missing:?}")) }
    });
    checked.assert_some();
}
