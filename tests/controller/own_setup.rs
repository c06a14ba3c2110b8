//! A reader who brings numbers of their own.

use crate::page::Page;
use faultline::sim::timeline::Entry;
use faultline::sim::{
    Argument, Choice, CommandCall, Conditions, Intervention, NodeId, Scope, Status,
};
use presenter::action::{Action, Setting};
use presenter::controller::authors::is_extra_request;

fn sandbox(lesson: &str, id: &str) -> Page {
    let mut page = Page::of_sandbox(lesson);
    page.act(Action::Algorithm(id.to_owned()));
    page
}

fn lose(page: &mut Page, scope: Scope, percent: u32) {
    let conditions =
        Conditions { loss_ppm: percent * 10_000, ..page.session().run.scenario.network };
    page.act(Action::Set(Setting::Network(scope, Some(conditions))));
}

fn make(page: &mut Page, choice: Choice) {
    page.intervene(Intervention::Do(choice));
    page.watch(30_000.0, |_| false);
}

fn is_down(page: &Page, node: u16) -> bool {
    page.session().run.timeline.borrow().clock().world().status(NodeId(node)) == Status::Down
}

/// The names of the requests that the page has added.
fn extras(page: &Page) -> Vec<&'static str> {
    requests(page, |entry| is_extra_request(&entry.what))
}

fn requests(page: &Page, counts: fn(&Entry) -> bool) -> Vec<&'static str> {
    let timeline = page.session().run.timeline.borrow();
    let commands = timeline.setup().algorithm.commands();
    let counted = timeline.branch().journal.iter().filter(|entry| counts(entry));
    counted
        .filter_map(|entry| match &entry.what {
            Intervention::Do(Choice::Command { call, .. }) => {
                Some(commands[usize::from(call.command)].name)
            }
            _ => None,
        })
        .collect()
}

#[test]
fn before_play_every_setting_is_setup_and_the_title_states_it() {
    let mut page = sandbox("08", "raft");
    assert_eq!(page.setup_title(), None);
    lose(&mut page, Scope::Everywhere, 30);
    page.act(Action::Set(Setting::Nodes(5)));

    assert_eq!(page.setup_title().unwrap(), "5 nodes · 30% loss");
    assert_eq!((page.session().run.now_us(), page.session().view_state.playing), (0, false));
    assert!(page.session().run.readers_moves().is_empty() && page.way_back().is_none());
}

#[test]
fn later_the_network_is_a_move_that_is_told_with_its_number() {
    let mut page = sandbox("08", "raft");
    page.play(3_000.0);
    let now_us = page.session().run.now_us();
    lose(&mut page, Scope::Everywhere, 30);

    assert_eq!(page.session().run.now_us(), now_us);
    assert_eq!(page.session().run.said.as_ref().unwrap().say, "All links now have 30% loss.");
}

#[test]
fn later_the_size_starts_a_new_run_and_one_press_brings_the_old_one_back() {
    let mut page = sandbox("08", "raft");
    make(&mut page, Choice::Crash(NodeId(0)));
    let steps = page.steps();

    page.act(Action::Set(Setting::Nodes(7)));
    page.act(Action::Set(Setting::Nodes(5)));
    assert!(page.session().run.now_us() == 0 && !is_down(&page, 0));

    page.act(Action::BackToOwnRun);
    assert!(page.steps() == steps && is_down(&page, 0));
}

#[test]
fn reset_keeps_the_settings_and_the_preset_is_a_choice_of_its_own() {
    let mut page = sandbox("08", "raft");
    let preset = page.session().run.scenario.clone();
    make(&mut page, Choice::Crash(NodeId(0)));
    lose(&mut page, Scope::Everywhere, 30);
    lose(&mut page, Scope::Node(NodeId(1)), 50);

    for _ in 0..2 {
        page.act(Action::Reset);
        let title = "3 nodes · 30% loss · 50% loss on all links of node 1";
        assert_eq!(page.setup_title().unwrap(), title);
        assert!(!is_down(&page, 0));
    }

    page.act(Action::RestorePreset);
    assert_eq!((&page.session().run.scenario, page.setup_title()), (&preset, None));
}

#[test]
fn in_an_experiment_a_setting_is_a_move_that_reset_takes_back() {
    let mut page = Page::of("08");
    page.act(Action::SetUp(page.lesson().experiments[0].id.clone()));
    lose(&mut page, Scope::Everywhere, 30);
    assert!(page.session().attempt().is_some() && page.session().run.readers_moves().len() == 1);

    page.act(Action::Reset);
    assert!(page.session().attempt().is_some() && !page.session().run.has_own_settings());
}

#[test]
fn a_run_with_another_setup_is_not_the_scenario_that_earns_a_goal() {
    let mut page = Page::of("08");
    let name = page.lesson().experiments[0].scenario.clone();
    page.act(Action::OpenNamed(name.clone()));
    assert!(page.session().run.is_scenario(&name));

    lose(&mut page, Scope::Everywhere, 30);
    assert!(!page.session().run.is_scenario(&name) && page.followed_run().is_none());
}

#[test]
fn play_does_not_discard_a_run_that_is_over() {
    let mut page = sandbox("07", "synod");
    page.play(60_000.0);
    make(&mut page, Choice::Crash(NodeId(0)));
    let steps = page.steps();

    page.act(Action::Play);
    assert_eq!(page.steps(), steps);
    assert!(page.notice().unwrap().contains(page.offer_to_run_again().unwrap()));
}

#[test]
fn extra_requests_are_told_spare_the_readers_value_and_can_be_turned_off() {
    let after_crash = |prepare: &dyn Fn(&mut Page)| {
        let mut page = sandbox("04", "leaderless");
        page.send_customers_away();
        page.play(60_000.0);
        prepare(&mut page);
        make(&mut page, Choice::Crash(NodeId(0)));
        page
    };
    let write = |page: &mut Page| {
        let world = page.session().run.timeline.borrow().clock().world().clone();
        let command = world.algorithm().commands().iter().position(|spec| spec.name == "write");
        let arguments = vec![Argument::Text("X".to_owned())];
        let call = CommandCall { command: command.unwrap().try_into().unwrap(), arguments };
        make(page, Choice::Command { id: world.next_command(0), node: NodeId(3), call });
    };

    let usual = after_crash(&|_| {});
    assert!(extras(&usual).contains(&"write") && usual.session().extra_requests() > 0);
    assert_eq!(extras(&after_crash(&write)), ["read"]);
    assert!(extras(&after_crash(&|page| page.act(Action::ExtraRequests(false)))).is_empty());
}

#[test]
fn with_more_time_servers_it_is_still_the_client_whose_clock_is_wrong() {
    let mut page = sandbox("10", "clock-sync");
    page.act(Action::Set(Setting::Param(page.param("servers"), 3)));

    let jump = &page.session().run.scenario.journal[0].what;
    assert!(
        matches!(jump, Intervention::Do(Choice::ClockJump { node: NodeId(3), .. })),
        "{jump:?}"
    );
}

#[test]
fn replicas_of_another_number_go_on_with_the_presets_data_type() {
    for (id, command) in [("crdts", "increment"), ("operation-based", "add")] {
        let mut page = sandbox("16", id);
        page.act(Action::Set(Setting::Nodes(4)));
        assert_eq!(requests(&page, |_| true), [command; 3], "{id}");
    }
}

#[test]
fn a_filters_m_follows_another_way_to_give_its_size() {
    let mut page = sandbox("20", "bloom");
    page.act(Action::Set(Setting::Param(page.param("bits_per_key"), 8)));
    assert_eq!(page.notice(), Some("Also changed, to fit: m = 48."));

    page.act(Action::Set(Setting::Param(page.param("bits"), 0)));
    assert_eq!(page.notice(), Some("A filter has at least 8 bits."));
}
