//! What forms and the picture's buttons offer to write.

use crate::page::Page;
use faultline::scenario::Scenario;
use faultline::sim::scene::Press;
use faultline::sim::{Argument, Choice, CommandCall, CommandSpec, Intervention, NodeId, Timeline};
use faultline::topics::TOPICS;
use presenter::stage::forms::suggestions;
use presenter::stage::knobs::{command, read};
use presenter::stage::menu::CLIENT;
use std::collections::BTreeSet;

/// Sends a command's form as it opens, to the first node that takes it, and returns its arguments.
fn accept(timeline: &mut Timeline, command: u16, spec: &CommandSpec) -> Option<Vec<Argument>> {
    let world = timeline.clock().world();
    let arguments = read(spec, &suggestions(spec, world)).unwrap();
    let call = CommandCall { command, arguments: arguments.clone() };
    let at = |node| Choice::Command { id: world.next_command(CLIENT), node, call: call.clone() };
    let choice = (0..world.nodes()).map(NodeId).map(at).find(|one| world.enabled(one).is_ok())?;
    timeline.intervene(Intervention::Do(choice)).unwrap();
    Some(arguments)
}

#[test]
fn every_form_that_writes_offers_three_different_values_and_the_same_key() {
    let mut forms = 0;
    for topic in TOPICS {
        for (index, entry) in (0..).zip(topic.algorithms) {
            let mut timeline = Scenario::new(topic, index, 1).unwrap().timeline().unwrap();
            timeline.seek_time(1_000).unwrap();
            for (command, spec) in (0..).zip(timeline.setup().algorithm.commands()) {
                let is_written = |name| ["value", "letter"].contains(&name);
                if !spec.arguments.iter().any(|(name, _)| is_written(*name)) {
                    continue;
                }

                let sent = [(); 3].map(|()| accept(&mut timeline, command, &spec).expect(entry.id));
                for (place, (name, _)) in spec.arguments.iter().enumerate() {
                    let values = BTreeSet::from_iter(sent.iter().map(|one| one[place].to_string()));
                    let expected = if is_written(*name) { 3 } else { 1 };
                    assert_eq!(values.len(), expected, "{} {}: {values:?}", entry.id, spec.name);
                }
                forms += 1;
            }
        }
    }
    assert!(forms > 12, "{forms}");
}

#[test]
fn a_button_writes_a_new_value_if_its_scene_says_so() {
    let twice = |is_new: bool| {
        let mut page = Page::of("01");
        let press =
            Press::default().writes_anew(is_new).node(NodeId(0)).command("write").numbers([7]);
        [(); 2].map(|()| {
            let choice =
                command(&press, None, page.session().run.timeline.borrow().clock().world())
                    .unwrap();
            page.intervene(Intervention::Do(choice));
            let timeline = page.session().run.timeline.borrow();
            timeline.clock().world().operations().last().unwrap().call.arguments[0].to_string()
        })
    };
    assert_eq!(twice(true), ["7", "8"]);
    assert_eq!(twice(false), ["7", "7"]);
}
