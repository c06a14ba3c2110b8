//! The reader's run is in the address, and comes back after a reload as their own.

use crate::checked::Checked;
use crate::every_lesson::{in_each_experiment, in_each_lesson};
use crate::guidance::{follow, set_up};
use crate::page::{Page, passage};
use faultline::sim::timeline::Entry;
use faultline::sim::{
    Argument, Choice, CommandCall, CommandId, Intervention, NodeId, Position, Scope,
};
use presenter::action::{Action, PhoneSheet, Setting, Tab};
use presenter::controller::teach::Teaching;
use presenter::controller::{Effect, Input, TextPart, UsedPart};

fn fresh(page: &Page) -> Page {
    Page::with((**page.lesson()).clone(), (**page.views()).clone())
}

pub fn address(page: &Page) -> Option<String> {
    page.keep().unwrap().fragment()
}

/// What the tab hands to the next page, by way of its storage.
fn coming_back(page: &Page) -> Input {
    let stored = serde_json::to_string(&page.keep().unwrap()).unwrap();
    Input::Resume(serde_json::from_str(&stored).unwrap(), address(page).unwrap_or_default())
}

pub fn reloaded(page: &Page) -> Page {
    let mut next = fresh(page);
    let places = serde_json::to_string(&page.keep_places()).unwrap();
    next.tell(Input::Restore(serde_json::from_str(&places).unwrap()));
    next.tell(coming_back(page));
    next
}

/// The page of somebody who opens a copy of the address.
pub fn received(sender: &Page) -> Page {
    let mut page = fresh(sender);
    page.tell(Input::Address(address(sender).unwrap()));
    page
}

fn crash(page: &mut Page, node: u16) {
    page.intervene(Intervention::Do(Choice::Crash(NodeId(node))));
    page.watch(3_000.0, |_| false);
    page.act(Action::Interrupt);
}

fn with_a_crash(lesson: &str) -> Page {
    let mut page = Page::of(lesson);
    crash(&mut page, 1);
    page
}

fn events(page: &Page) -> u64 {
    page.session().run.timeline.borrow().clock().events_fingerprint()
}

#[test]
fn only_a_run_that_the_reader_has_changed_takes_the_address() {
    let mut page = Page::of("08");
    page.play(2_000.0);
    assert_eq!(address(&page), None);
    page.act(Action::Algorithm("bully".to_owned()));
    assert_eq!(address(&page), None);

    crash(&mut page, 1);
    let recipient = received(&page);
    assert_eq!(events(&recipient), events(&page));
    assert_eq!(address(&recipient), None);
    assert!(recipient.effects.contains(&Effect::ShowOrigin(vec!["a=bully".to_owned()])));

    page.act(Action::Reset);
    assert_eq!(address(&page), None);
}

#[test]
fn in_every_lesson_a_reload_brings_the_run_back_and_reset_still_takes_its_fault_back() {
    in_each_lesson(|slug| {
        let mut before = Page::of(slug);
        crash(&mut before, 0);
        let mut after = reloaded(&before);
        assert_eq!(after.keep(), before.keep(), "{slug}");
        assert_eq!(after.verdict(), before.verdict(), "{slug}");
        assert_eq!(after.session().own_faults_us(), before.session().own_faults_us(), "{slug}");
        assert_eq!(
            (after.link_summary(), &after.notice(), after.session().view_state.phone_sheet),
            (None, &None, PhoneSheet::Collapsed)
        );

        before.act(Action::Reset);
        after.act(Action::Reset);
        assert_eq!(events(&after), events(&before), "{slug}");
        Vec::new()
    });
}

#[test]
fn a_reload_keeps_every_branch_and_the_note() {
    let mut before = with_a_crash("08");
    for (time_us, node) in [(900_000, 2), (500_000, 0)] {
        before.act(Action::SeekTime(2_000_000));
        before.act(Action::SeekTime(time_us));
        crash(&mut before, node);
    }
    before.act(Action::Branch(1));
    before.act(Action::StepBack);
    before.act(Action::Teach(Teaching::Note("Watch <node 2>".to_owned())));

    let mut after = reloaded(&before);
    assert_eq!(after.keep(), before.keep());
    assert_eq!(received(&after).session().run.extras.note, "Watch <node 2>");
    for branch in 0..3 {
        before.act(Action::Branch(branch));
        after.act(Action::Branch(branch));
        assert_eq!((events(&after), &after.notice()), (events(&before), &None));
    }
}

#[test]
fn a_run_that_the_text_has_set_aside_is_still_on_offer_after_two_reloads() {
    let mut page = with_a_crash("08");
    let own = events(&page);
    page.tell(Input::InView(TextPart::Section(passage("bully-elects")), UsedPart::Left));
    assert_eq!(address(&page), None);

    let mut page = reloaded(&reloaded(&page));
    page.act(Action::BackToOwnRun);
    assert_eq!(events(&page), own);
}

/// Raft with seven nodes, whose loss was set twice while it ran, and with a crash.
fn with_own_settings() -> Page {
    let mut page = Page::of("08");
    page.act(Action::Set(Setting::Nodes(7)));
    for loss_ppm in [330_000, 300_000] {
        page.act(Action::SeekTime(page.session().run.now_us() + 500_000));
        let mut network = page.session().run.scenario.network;
        network.loss_ppm = loss_ppm;
        page.act(Action::Set(Setting::Network(Scope::Everywhere, Some(network))));
    }
    crash(&mut page, 1);
    page
}

#[test]
fn after_a_reload_reset_keeps_the_settings_and_the_previous_run_is_on_offer() {
    let mut before = with_own_settings();
    before.act(Action::ExtraRequests(false));
    let mut after = reloaded(&before);
    after.act(Action::Reset);
    assert_eq!(after.setup_in_words(), ["7 nodes", "30% loss"]);
    assert!(after.session().own_faults_us().is_empty() && !after.has_extra_requests());

    let previous = events(&before);
    before.act(Action::Set(Setting::Nodes(4)));
    let mut after = reloaded(&before);
    assert_eq!(after.session().run.scenario.nodes, 4);
    after.act(Action::BackToOwnRun);
    assert_eq!(events(&after), previous);
}

#[test]
fn a_recipient_reads_the_setup_that_the_run_began_with_and_when_each_setting_changed() {
    let page = received(&with_own_settings());
    let link_summary = page.link_summary().unwrap();
    assert_eq!(link_summary.setup.as_deref(), Some("7 nodes"));
    assert_eq!((link_summary.lead, &link_summary.all_moves), ("The sender’s moves:", &None));
    let moves = "At 0.5 s, all links now have 33% loss. At 1 s, all links now have 30% loss. Node 1 crashes.";
    assert!(link_summary.words.starts_with(moves), "{}", link_summary.words);
}

#[test]
fn a_setup_that_is_sent_unplayed_goes_on_as_the_senders_does() {
    let mut sender = Page::of("01");
    sender.act(Action::Set(Setting::Nodes(3)));
    let mut page = received(&sender);
    assert_eq!(page.session().run.readers_moves(), []);
    assert!(page.link_summary().unwrap().setup.is_some());

    for page in [&mut sender, &mut page] {
        page.act(Action::SeekTime(10_000_000));
        page.act(Action::Play);
    }
    assert!(!page.session().run.added_by_page.is_empty());
    assert_eq!(page.session().run.added_by_page, sender.session().run.added_by_page);
}

/// Lesson 8, just after the move that will reach its first goal.
fn in_an_experiment() -> Page {
    let mut page = Page::of("08");
    page.act(Action::SetUp("crash".to_owned()));
    page.intervene(page.due().unwrap());
    page
}

fn earns_credit(mut page: Page) -> bool {
    page.act(Action::SeekTime(page.session().run.now_us() + 3_000_000));
    page.progress().reached.contains_key(&"crash".to_owned())
}

#[test]
fn a_reload_earns_the_goal_but_not_for_a_recipient_or_with_the_solution() {
    let page = in_an_experiment();
    assert!(earns_credit(reloaded(&page)));
    assert!(!earns_credit(received(&page)));

    let mut shown = fresh(&page);
    shown.act(Action::Solution("crash".to_owned()));
    for mut page in [received(&page), shown] {
        page.act(Action::Teach(Teaching::Note("Mine now".to_owned())));
        let after = reloaded(&page);
        assert_eq!(events(&after), events(&page));
        assert!(!earns_credit(after));
    }
}

#[test]
fn an_experiment_that_an_update_has_changed_keeps_its_run_and_says_so() {
    let page = in_an_experiment();
    let mut lesson = (**page.lesson()).clone();
    let other = lesson.scenarios.iter().find(|data| data.id == "vote-forgotten").unwrap().clone();
    let own = lesson
        .scenarios
        .iter_mut()
        .find(|data| Some(&data.id) == page.session().run.source.name.as_ref());
    own.unwrap().link = other.link;

    let mut updated = Page::with(lesson, (**page.views()).clone());
    updated.tell(coming_back(&page));
    assert_eq!(events(&updated), events(&page));
    assert!(updated.notice().unwrap().contains("start the experiment again"));
    assert!(!earns_credit(updated));
}

#[test]
#[ignore = "slow: plays every experiment again"]
fn an_experiment_earns_its_goal_although_the_page_is_reloaded_before_each_move() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        if !set_up(page, experiment) {
            return Ok(());
        }
        follow(page, |page, what| {
            checked.note();
            let steps = page.steps();
            *page = reloaded(page);
            assert_eq!((page.steps(), &page.notice()), (steps, &None), "{}", experiment.id);
            page.intervene(what);
        })?;
        page.progress().reached.get(&experiment.id).map(drop).ok_or_else(|| "no credit".to_owned())
    });
    checked.assert_some();
}

#[test]
fn a_run_that_cannot_be_read_says_so_and_leaves_a_playground_that_works() {
    let mut page = Page::of("01");
    page.tell(coming_back(&with_a_crash("08")));
    assert!(page.notice().unwrap().contains("could not be brought back"));
    assert_eq!((events(&page), address(&page)), (events(&Page::of("01")), None));
}

#[test]
fn a_long_run_comes_back_in_slices_and_the_reader_can_give_up_on_it() {
    let mut before = with_a_crash("08");
    before.act(Action::SeekTime(120_000_000));

    let mut page = fresh(&before);
    page.controller.env_mut().stopwatch = crate::setting_up::slow_stopwatch;
    page.controller.handle(coming_back(&before));
    assert!(page.session().run.replay.is_some() && !page.session().can_keep());

    page.act(Action::StopReplay);
    assert!(page.effects.contains(&Effect::ForgetAddress));
    assert_eq!((events(&page), address(&page)), (events(&fresh(&before)), None));
}

#[test]
fn a_run_that_is_too_long_for_a_link_says_so() {
    let page = Page::of("01");
    let long_request = |k| {
        let call = CommandCall { command: 0, arguments: vec![Argument::Text("x".repeat(200))] };
        Entry {
            at: Position { time_us: u64::from(k) * 1_000, after: 0 },
            what: Intervention::Do(Choice::Command {
                id: CommandId { client: 9, k },
                node: NodeId(0),
                call,
            }),
        }
    };
    let requests = (100..400).map(long_request).collect();
    page.session().run.timeline.borrow_mut().schedule(requests).unwrap();

    assert!(page.keep().unwrap_err().starts_with("This run is too long for a link"));
}

#[test]
fn a_reload_keeps_the_open_tool_and_the_speed() {
    for tab in [Tab::Exhibit(1), Tab::Cost] {
        let mut page = with_a_crash("08");
        page.act(Action::Tab(tab));
        page.act(Action::Speed(2));

        let back = reloaded(&page);
        assert_eq!((back.session().open_tool(), back.session().view_state.speed), (Some(tab), 2));
    }
}

#[test]
fn a_recipient_reads_the_senders_request() {
    let mut page = with_a_crash("08");
    let id = page.session().run.timeline.borrow().clock().world().next_command(0);
    let call = CommandCall { command: 0, arguments: vec![Argument::Number(7)] };
    page.intervene(Intervention::Do(Choice::Command { id, node: NodeId(2), call }));

    let words = received(&page).link_summary().unwrap().words.clone();
    assert!(words.contains("Node 1 crashes. Node 2 is asked"), "{words}");
}

#[test]
fn after_a_reload_undo_takes_back_the_last_move_and_redo_makes_it_again() {
    let mut first = with_a_crash("08");
    crash(&mut first, 2);
    let mut page = reloaded(&first);
    let crashes = |page: &Page| {
        let timeline = page.session().run.timeline.borrow();
        let is_crash = |entry: &&Entry| matches!(entry.what, Intervention::Do(Choice::Crash(_)));
        timeline.branch().journal.iter().filter(is_crash).count()
    };

    let counts = [Action::Undo, Action::Undo, Action::Redo, Action::Redo].map(|action| {
        page.act(action);
        crashes(&page)
    });
    assert_eq!(counts, [1, 0, 1, 2]);
    assert_eq!(received(&first).undo_offer(), None);
}
