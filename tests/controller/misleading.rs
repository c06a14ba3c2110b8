//! Runs of which the page once said something false or misleading.

use crate::acts::{ask, crash, heal, partition, restart, set};
use crate::asking::{check, make, role_of};
use crate::coaching::{attempt, begin, go, play_until, shortfall};
use crate::guidance::follow;
use crate::page::Page;
use faultline::sim::{Choice, Intervention};
use presenter::action::Action;
use presenter::controller::Input;
use presenter::controller::promise::Verdict;

/// Plays until the goal is reached, or the page says why it isn't.
fn outcome(page: &mut Page) -> Result<(), String> {
    assert!(play_until(page, |page| attempt(page).is_reached() || shortfall(page).is_some()));
    shortfall(page).map_or(Ok(()), |says| Err(says.to_owned()))
}

fn is_over(page: &Page) -> bool {
    attempt(page).state.miss().is_some_and(|miss| miss.is_over)
}

fn caption(page: &Page) -> String {
    page.session().run.said.as_ref().map_or_else(String::new, |said| said.say.clone())
}

/// Goes through the next milliseconds of the run event by event, and returns the captions.
fn captions(page: &mut Page, ms: u64) -> String {
    let end_us = page.session().run.now_us() + 1_000 * ms;
    let mut all = vec![caption(page)];
    while page
        .session()
        .run
        .timeline
        .borrow_mut()
        .next_us()
        .is_some_and(|next_us| next_us <= end_us)
    {
        page.act(Action::Step);
        all.push(caption(page));
    }
    all.dedup();
    all.join("\n")
}

/// All that the picture has to draw, with its labels.
fn picture(page: &Page) -> String {
    let run = page.session().run.timeline.borrow();
    let world = run.clock().world();
    format!("{:?}", world.algorithm().scene(world, &run.record().trace, run.now_us()))
}

#[test]
fn a_crash_before_the_followers_have_caught_up_is_a_miss_once_the_writes_are_lost() {
    let mut page = go("04", "keep-the-writes", &vec![(0, set("wait_for", 2)), (0, crash(0))]);
    outcome(&mut page).unwrap_err();
    assert!(is_over(&page) && !page.is_why_on_picture());
}

#[test]
#[ignore = "slow: watches long runs"]
fn the_right_moves_with_a_wrong_value_play_out_to_a_verdict_and_another_value_still_wins() {
    let mut page = go("04", "keep-the-writes", &vec![(0, set("wait_for", 2)), (500, crash(0))]);
    page.play(60_000.0);
    assert!(
        shortfall(&page).is_some() && !page.session().view_state.playing,
        "{:?}",
        attempt(&page).state
    );

    make(&mut page, set("wait_for", 1), 0);
    outcome(&mut page).unwrap();
}

#[test]
fn a_leader_of_two_is_not_said_to_have_had_a_majority() {
    let writes = [(0, ask(0, "write 7")), (0, ask(2, "write 8"))];
    let mut page = go("08", "two-writes", &[&writes[..], &[(200, crash(2)), (0, heal())]].concat());
    let said = captions(&mut page, 1_000);
    assert!(said.contains("node 0 step down") && !said.contains("its majority"), "{said}");
}

#[test]
fn a_leader_with_one_follower_is_not_said_to_have_had_a_majority_in_free_play() {
    // Nodes 0 and 1 are cut off, the new leader crashes, and the partition heals.
    let link = "#s=Bee6icMIAAUBAAAH-5M3AAAEAAAAAAEAAAABAAEAAwcAjo0NAAAMBQAAAQEBAAEABAABAAABAAKOmT0AAAQAAgIAAQACz9wIAAAFAvLk1gQAAA38mukFAQEApPz5rY25sIBfAAA";
    let mut page = Page::of("08");
    page.tell(Input::Address(link.to_owned()));
    let healed_us = page.session().run.scenario.journal.last().unwrap().at.time_us;
    page.act(Action::SeekTime(healed_us));

    let said = captions(&mut page, 1_000);
    assert!(said.contains("node 0 step down") && !said.contains("its majority"), "{said}");
}

#[test]
fn lost_orders_are_not_put_down_to_too_few_generals() {
    let mut page = go("17", "one-lie", &vec![(0, partition(&[0, 1, 1]))]);
    assert!(play_until(&mut page, |page| matches!(page.verdict(), Some(Verdict::Harm(..)))));
    let Some(Verdict::Harm(_, why)) = page.verdict() else { panic!("the harm stays") };
    assert!(why.contains("lost") && !why.contains("too few"), "{why}");
}

#[test]
fn two_payments_that_count_twice_are_both_accounted_for() {
    let pay = || ask(1, "transfer 2 40");
    let mut page =
        go("15", "out-of-nowhere", &vec![(0, ask(0, "snapshot")), (100, pay()), (5, pay())]);
    outcome(&mut page).unwrap();
    assert!(picture(&page).contains("80 from node 1 counts twice"));
    check(&mut page, Action::Why, &["Each such payment", "380 instead of 300"]);
}

#[test]
fn a_master_that_restarts_and_keeps_quiet_does_not_meet_the_printed_goal() {
    let mut page = go("09", "clock-jump", &vec![(0, crash(2)), (0, restart(2))]);
    outcome(&mut page).unwrap_err();
    assert!(attempt(&page).coaching.aim.contains("key expire"));
}

#[test]
fn a_bet_that_beer_settles_names_no_eggs() {
    let moves = vec![(0, ask(1, "add beer")), (10, ask(0, "remove milk")), (10, heal())];
    let mut page = go("04", "basket", &moves);
    outcome(&mut page).unwrap();
    let (experiment, attempt) = page.experiment().unwrap();
    let right = &experiment.bet.as_ref().unwrap().options[usize::from(attempt.settled.unwrap())];
    assert!(right.text.contains("milk") && !right.text.to_lowercase().contains("eggs"));
    check(&mut page, Action::Why, &["adds an item", "takes an item out", "union"]);
}

#[test]
fn a_commander_who_is_cut_off_is_the_reason_for_the_harm() {
    let mut page = begin("17", "one-lie");
    page.act(Action::Pause);
    page.intervene(page.due().unwrap());
    make(&mut page, partition(&[0, 1, 1]), 0);

    outcome(&mut page).unwrap_err();
    let verdict = page.verdict();
    assert!(matches!(verdict, Some(Verdict::Harm(_, why)) if why.contains("lost")), "{verdict:?}");
}

#[test]
fn lieutenants_who_agree_are_not_said_to_differ_while_a_third_is_down() {
    let mut page = begin("17", "outvote");
    page.act(Action::Pause);
    (0..2).for_each(|_| page.intervene(page.due().unwrap()));
    make(&mut page, crash(3), 0);

    assert!(play_until(&mut page, |page| caption(page).contains("decides")));
    let lacks = outcome(&mut page).unwrap_err();
    assert!(!lacks.contains("differ") && !lacks.contains("disagree"), "{lacks}");
}

#[test]
fn a_restart_does_not_take_the_place_of_the_key_and_the_lost_receipt() {
    let mut page = go("12", "charge-once", &vec![(0, set("keys", 1))]);
    while page.due().is_none() {
        page.play(5_000.0);
    }
    page.act(Action::Pause);
    page.intervene(Intervention::Do(Choice::Drop(page.in_flight()[0])));
    make(&mut page, crash(0), 0);
    make(&mut page, restart(0), 0);

    outcome(&mut page).unwrap();
    let phrases = ["“Charge each key once” is now set to on", "is dropped", "the same key"];
    check(&mut page, Action::Why, &phrases);
}

#[test]
fn gateways_that_fail_closed_are_not_said_to_have_no_limit() {
    let moves = vec![(0, crash(0)), (1_500, set("without_store", 1))];
    let said = captions(&mut go("18", "open-or-closed", &moves), 1_000);
    let (_, later) = said.split_once("refused the request").unwrap();
    assert!(!later.contains("limit was gone"), "{said}");
}

#[test]
fn a_safeguard_that_is_turned_on_and_off_again_is_no_cause() {
    let keys = |value| (100, set("idempotency_keys", value));
    let mut page = go("24", "never-shipped", &vec![keys(1), keys(0), (100, set("outbox", 1))]);
    outcome(&mut page).unwrap();
    let said = check(&mut page, Action::Why, &["outbox” is now set to on"]);
    assert!(!said.contains("Check idempotency keys"), "{said}");
}

#[test]
fn a_run_that_one_more_move_would_win_is_no_miss() {
    let moves = vec![(0, partition(&[0, 1, 0])), (0, ask(0, "delete x"))];
    let mut page = go("14", "away-too-long", &moves);
    assert!(play_until(&mut page, |page| page.due() == Some(Intervention::Do(Choice::Heal))));
    assert!(!is_over(&page));

    make(&mut page, heal(), 0);
    outcome(&mut page).unwrap();
    check(&mut page, Action::Why, &["A partition cuts node 1 off", "tombstones expire"]);
}

#[test]
fn the_moves_of_a_solution_in_another_order_are_no_miss() {
    let mut page = go("17", "two-traitors", &vec![(0, ask(3, "tell 2 retreat"))]);
    page.watch(5_000.0, |_| false);
    assert!(!is_over(&page) && page.due().is_some());

    make(&mut page, ask(0, "tell 2 retreat"), 0);
    outcome(&mut page).unwrap();
}

#[test]
fn the_setting_that_wins_is_told() {
    let mut page = go("17", "how-many-votes", &vec![(0, set("quorum", 3))]);
    outcome(&mut page).unwrap();
    check(&mut page, Action::Why, &["Quorum"]);
}

#[test]
fn a_setting_that_has_spoiled_the_run_can_be_taken_back() {
    let mut page = go("17", "how-many-votes", &vec![(0, set("quorum", 4))]);
    outcome(&mut page).unwrap_err();
    page.act(Action::Undo);
    make(&mut page, set("quorum", 3), 0);
    outcome(&mut page).unwrap();
}

#[test]
fn a_wrong_setting_leaves_time_for_the_move_that_it_was_to_prepare() {
    let mut page = go("16", "count-once", &vec![(0, set("causal", 1))]);
    page.watch(5_000.0, |_| false);
    assert!(!page.session().view_state.playing && !is_over(&page) && !page.in_flight().is_empty());
}

#[test]
fn a_move_after_the_goal_does_not_stand_in_for_one_before_it() {
    let mut page = begin("10", "wait-it-out");
    follow(&mut page, Page::intervene).unwrap();
    let before = check(&mut page, Action::Why, &["All nodes keep 2"]);
    make(&mut page, ask(1, "write 2"), 500);
    assert_eq!(check(&mut page, Action::Why, &[]), before);
}

#[test]
fn the_first_window_has_no_old_one_before_it() {
    let page = go("18", "twice", &vec![(0, ask(1, "send 10")), (60, ask(1, "send 1"))]);
    let drawn = picture(&page);
    assert!(drawn.contains("this window: 10") && !drawn.contains("old window"));
}

#[test]
fn a_server_that_turns_customers_away_is_not_said_to_be_always_busy() {
    let mut page = go("21", "room", &vec![(0, set("room", 1))]);
    assert!(play_until(&mut page, |page| picture(page).contains("turned away")));
    assert!(!picture(&page).contains("spare capacity"));
}

#[test]
fn a_move_that_the_goal_names_is_no_accident() {
    let mut page = begin("06", "pay-once");
    follow(&mut page, Page::intervene).unwrap();
    check(&mut page, Action::Why, &["at most once” is now set to on", "answer is lost"]);
}

#[test]
fn a_caption_about_a_state_is_marked_as_earlier_when_that_state_ends() {
    let page = Page::of("08");
    let mut lesson = (**page.lesson()).clone();
    lesson.captions.retain(|caption| caption.when == "split-vote");
    let mut page = Page::with(lesson, (**page.views()).clone());
    page.act(Action::OpenNamed(page.lesson().experiment("split-vote").unwrap().solution.clone()));

    let said = captions(&mut page, 2_000);
    assert!(said.contains("Split vote"), "{said}");
    assert!(page.session().run.said.as_ref().unwrap().is_outdated());
}

#[test]
fn a_role_that_is_no_noun_is_told_in_english() {
    let mut page = begin("01", "minority");
    follow(&mut page, Page::intervene).unwrap();
    check(&mut page, role_of(0), &["has the role “can't answer”"]);
}

#[test]
fn a_flow_that_fails_after_a_crash_is_led_back_to_the_requests_that_are_lost() {
    let mut page = go("25", "stampede", &vec![(0, crash(0)), (2_000, restart(0))]);
    outcome(&mut page).unwrap();
    let phrases = ["The cache crashes", "never reaches the cache: the cache is down"];
    let said = check(&mut page, Action::Why, &phrases);
    assert!(said.contains("sends its own query"), "{said}");
}

#[test]
fn what_an_author_or_a_fact_tells_in_other_words_is_told_once() {
    let mut page = begin("09", "clock-jump");
    follow(&mut page, Page::intervene).unwrap();
    let said = check(&mut page, Action::Why, &[]);
    assert_eq!(said.matches("jumps").count(), 1, "{said}");

    let mut page = begin("08", "crash");
    follow(&mut page, Page::intervene).unwrap();
    let said = check(&mut page, role_of(1), &["I have a majority"]);
    assert!(!said.contains("has a majority"), "{said}");
}
