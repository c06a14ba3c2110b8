//! The card in view is the experiment, keeps its own try, and has one kind of help.

use crate::coaching::{attempt, begin, play_until};
use crate::keeping::reloaded;
use crate::page::{Page, passage, slugs};
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::{Action, Setting};
use presenter::controller::{Effect, Help, Input, TextPart, UsedPart};
use presenter::run::Run;

const FIRST: &str = "crash";
const OTHER: &str = "two-leaders";
const RUN: &str = "crash-the-leader";

fn card(id: &str) -> Input {
    Input::InView(TextPart::Card(id.to_owned()), UsedPart::Left)
}

fn section() -> Input {
    Input::InView(TextPart::Section(passage(RUN)), UsedPart::Left)
}

fn crash(node: u16) -> Intervention {
    Intervention::Do(Choice::Crash(NodeId(node)))
}

fn moves(page: &Page) -> Vec<Intervention> {
    let timeline = page.session().run.timeline.borrow();
    attempt(page).moves(&timeline).iter().map(|entry| entry.what.clone()).collect()
}

/// Lesson 8, after a wrong move on each of two cards, and scrolled on from there.
fn with_two_tries() -> Page {
    let mut page = Page::of("08");
    for (id, node) in [(FIRST, 1), (OTHER, 2)] {
        page.tell(card(id));
        page.intervene(crash(node));
    }
    page.tell(section());
    page
}

#[test]
fn the_first_move_counts_without_a_bet_or_a_press_on_the_card() {
    let mut page = Page::of("08");
    assert!(page.experiment().is_none());
    page.tell(card(FIRST));
    assert!(page.session().view_state.click_target.is_some() && page.try_of(0).is_none());

    page.intervene(page.due().unwrap());
    assert!(play_until(&mut page, |page| attempt(page).is_reached()));
    assert!(page.progress().reached.contains_key(FIRST) && page.progress().bets.is_empty());
}

#[test]
fn the_stage_moves_on_from_an_unfinished_try_only_once_its_card_has_left() {
    let mut page = begin("08", OTHER);
    page.tell(Input::InView(TextPart::Section(passage(RUN)), UsedPart::InView));
    assert!(page.experiment().is_some());

    page.tell(section());
    assert_eq!(page.followed_run(), Some(RUN));
}

#[test]
fn each_card_keeps_its_own_try_also_through_a_reload() {
    for mut page in [with_two_tries(), reloaded(&with_two_tries())] {
        for (id, node) in [(FIRST, 1), (OTHER, 2), (FIRST, 1)] {
            page.tell(card(id));
            assert_eq!(moves(&page), [crash(node)], "{id}");
        }
    }
}

#[test]
fn starting_over_forgets_only_that_cards_try() {
    let mut page = with_two_tries();
    page.act(Action::SetUp(FIRST.to_owned()));
    page.tell(card(OTHER));
    assert_eq!(moves(&page), [crash(2)]);
    page.tell(card(FIRST));
    assert_eq!(moves(&page), []);
}

#[test]
fn tries_do_not_push_the_readers_own_run_out() {
    let mut page = Page::of("08");
    page.intervene(crash(0));
    let own = page.session().run.readers_moves();

    page.act(Action::Bet(FIRST.to_owned(), 0));
    assert!(page.effects.contains(&Effect::Save), "the bet is stored");
    page.intervene(crash(1));
    page.tell(section());
    page.tell(Input::InView(TextPart::Opening, UsedPart::Left));
    assert_eq!(page.session().run.readers_moves(), own);
}

#[test]
fn a_cards_switches_show_what_its_experiment_opens_with() {
    let mut checked = 0;
    for slug in slugs() {
        let mut page = Page::of(slug);
        let lesson = page.lesson().clone();
        let cards = lesson.experiments.iter().enumerate();
        for (index, experiment) in cards.filter(|(_, experiment)| experiment.has_settings()) {
            let values = |run: Run| {
                let timeline = run.timeline();
                let clock = timeline.clock();
                let params = experiment.controls.iter();
                let links = experiment.network.iter();
                (
                    Vec::from_iter(params.map(|param| clock.world().params().value(*param))),
                    Vec::from_iter(links.map(|(scope, _)| *clock.network().at(*scope))),
                )
            };
            let shown = values(page.settings_of(index).unwrap());
            page.act(Action::OpenCard(experiment.id.clone()));
            assert_eq!(shown, values(page.session().run.handle()), "{slug} {}", experiment.id);
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn a_switch_on_another_card_brings_up_its_experiment_and_is_its_first_move() {
    let mut page = Page::of("08");
    let id = "forget-vote";
    let index = page.lesson().experiment(id).unwrap().controls[0];

    let switch_off = Action::Set(Setting::Param(index, 0));
    page.act(Action::OnCard(id.to_owned(), Box::new(switch_off)));
    assert_eq!(page.experiment().unwrap().0.id, id);
    assert_eq!(moves(&page), [Intervention::Do(Choice::Param { index, value: 0 })]);
}

#[test]
fn help_grows_from_a_hint_to_the_move_to_the_solution_which_earns_nothing() {
    let mut page = begin("08", OTHER);
    assert_eq!(page.next_help(), Some(Help::Hint));
    page.act(Action::Hint);
    assert_eq!(page.notice(), Some(&*attempt(&page).coaching.hint));

    page.act(Action::Reset);
    assert_eq!(page.next_help(), Some(Help::NextMove));
    page.act(Action::ShowMe);
    assert_eq!(page.next_help(), Some(Help::Solution));

    page.act(Action::Solution(OTHER.to_owned()));
    assert!(play_until(&mut page, |page| attempt(page).is_reached()));
    assert!(page.progress().reached.is_empty());
}

#[test]
fn a_move_that_comes_too_late_gets_no_tick_and_undo_gives_the_chance_back() {
    let mut page = begin("06", "block");
    let in_time = page.due().unwrap();
    page.act(Action::PauseAt(page.session().run.now_us() + 500_000));
    page.act(Action::PauseAt(page.session().run.now_us() + 500_000));
    page.intervene(in_time.clone());
    assert!(play_until(&mut page, |page| attempt(page).is_over()));
    assert_eq!((attempt(&page).reached.done, attempt(&page).ticked), (1, 0));

    page.act(Action::Undo);
    assert_eq!(page.due(), Some(in_time.clone()));
    page.intervene(in_time);
    assert_eq!(attempt(&page).ticked, 1);
}
