//! Drop, Partition, and Crash: from the press on a verb to its target.

use crate::page::Page;
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::{Action, PointerTool, Selected};
use presenter::stage::geometry::{Area, Point};
use presenter::stage::{groups, verbs};

fn press(page: &mut Page, tool: PointerTool) {
    let action = verbs::press(tool, page.session().run.timeline.borrow().clock().world());
    page.act(action);
}

fn targets(page: &Page, tool: PointerTool) -> Vec<Selected> {
    verbs::targets(tool, page.session().run.timeline.borrow().clock().world())
}

fn press_first_target(page: &mut Page) {
    let target = targets(page, page.session().view_state.tool)[0];
    let deed = verbs::deed(
        page.session().view_state.tool,
        target,
        page.session().run.timeline.borrow().clock().world(),
    );
    page.intervene(deed.unwrap());
    assert_eq!(page.session().view_state.tool, PointerTool::Point);
}

fn sides(page: &Page) -> Vec<u8> {
    page.session().run.timeline.borrow().clock().world().groups().to_vec()
}

#[test]
fn drop_plays_on_to_a_message_and_holds_it_even_where_the_picture_draws_none() {
    for lesson in ["01", "05", "08", "16", "21"] {
        let mut page = Page::of(lesson);
        press(&mut page, PointerTool::Drop);
        page.watch(10_000.0, |_| false);
        assert_eq!(
            (page.session().view_state.playing, page.session().view_state.tool),
            (false, PointerTool::Drop),
            "lesson {lesson}"
        );

        let held = page.in_flight()[0];
        press_first_target(&mut page);
        assert!(!page.in_flight().contains(&held), "lesson {lesson}");

        let drop = Intervention::Do(Choice::Drop(held));
        let timeline = page.session().run.timeline.borrow();
        assert!(timeline.journal().iter().any(|entry| entry.what == drop), "lesson {lesson}");
    }
}

#[test]
fn drop_stops_a_run_with_messages_at_once_and_play_puts_it_down() {
    let mut page = Page::of("08");
    page.act(Action::Play);
    page.watch(10_000.0, |page| !page.in_flight().is_empty());
    press(&mut page, PointerTool::Drop);
    assert_eq!(
        (page.session().view_state.playing, page.session().view_state.tool),
        (false, PointerTool::Drop)
    );

    page.act(Action::Play);
    assert_eq!(
        (page.session().view_state.playing, page.session().view_state.tool),
        (true, PointerTool::Point)
    );
}

#[test]
fn drop_gives_up_when_nobody_is_left_to_send() {
    let mut page = Page::of("01");
    for _ in 0..2 {
        press(&mut page, PointerTool::Crash);
        press_first_target(&mut page);
    }
    press(&mut page, PointerTool::Drop);
    page.watch(60_000.0, |_| false);
    assert_eq!(page.session().view_state.tool, PointerTool::Point);
    assert!(page.notice().is_some() && !page.session().view_state.playing);
}

#[test]
fn partition_waits_for_a_target_among_two_nodes_as_among_three() {
    let mut two = Page::of("01");
    press(&mut two, PointerTool::Cut);
    assert!(sides(&two).is_empty());
    press_first_target(&mut two);
    assert_eq!(sides(&two), [0, 1]);
    press(&mut two, PointerTool::Cut);
    assert!(two.notice().unwrap().contains("already"));

    let mut three = Page::of("08");
    press(&mut three, PointerTool::Cut);
    assert!(sides(&three).is_empty());
    press_first_target(&mut three);
    assert_eq!(sides(&three), [0, 1, 1]);
    assert_eq!(targets(&three, PointerTool::Cut).len(), 2);
}

#[test]
fn restart_asks_which_node_only_if_several_are_down() {
    let mut page = Page::of("08");
    for _ in 0..2 {
        press(&mut page, PointerTool::Crash);
        press_first_target(&mut page);
    }
    press(&mut page, PointerTool::Restart);
    press_first_target(&mut page);
    assert_eq!(targets(&page, PointerTool::Restart), [Selected::Node(NodeId(1))]);

    press(&mut page, PointerTool::Restart);
    assert!(targets(&page, PointerTool::Restart).is_empty());
}

#[test]
fn a_drag_from_node_to_node_parts_those_two() {
    let places = [0.0, 100.0, 200.0, 300.0].map(|x| Point::new(x, 50.0));
    let bodies = places.map(|at| Some(Area::around(at, 60.0, 40.0)));
    let parted = groups::separate(&places[1..3], &bodies, &[]);
    assert_eq!(parted, Some(Intervention::Do(Choice::Partition(vec![0, 0, 1, 1]))));
}
