//! The page of a "Design it" puzzle: drafts, scores, the replay of a failure, and grades.

use crate::page::{Page, root};
use design::check::{REVISION, check};
use design::{Brief, Edit, Op, Setting, TOPIC, Then, source};
use faultline::class::{Catalog, Checklist, Gradebook, Outcome, hand_in, offers};
use faultline::lessons::progress::Progress;
use faultline::lessons::puzzle::Record;
use faultline::lessons::work::Work;
use faultline::sim::{Choice, Intervention, NodeId, Status};
use faultline::ui::pages::designs::studio::{Checking, Input, News, Studio};
use faultline::ui::pages::designs::{grade, page};
use faultline::ui::pages::start::install_drawers;
use presenter::action::Action;
use presenter::controller::{self, Controller};
use std::rc::Rc;

pub fn studios() -> impl Iterator<Item = Studio> {
    let open = |brief: Brief| Studio::new(Rc::new(brief), Default::default(), Default::default());
    source::read_all(&root()).unwrap().into_iter().map(open)
}

fn tickets() -> Studio {
    studios().find(|studio| studio.brief.id == "design-last-ticket").unwrap()
}

/// Presses Check, and does what the worker does.
pub fn run_check(studio: &mut Studio) {
    studio.handle(Input::Check);
    let verdict = check(&studio.brief.spec, &studio.design, |_| {});
    studio.handle(Input::Heard(News::Verdict(verdict)));
}

/// The playground, with the studio's run in it.
pub fn playground(studio: &Studio) -> Page {
    install_drawers(&TOPIC);
    let (_, props) = page::at_first(&studio.brief);
    let mut page = Page::around(Controller::new(props.lesson, props.views, &TOPIC).unwrap());
    page.tell(controller::Input::External(Rc::clone(&studio.external)));
    page
}

fn mend(studio: &mut Studio) {
    studio.handle(Input::Toggle(Setting::ReadCommitted));
    studio.handle(Input::Edit(0, Edit::Set(1, studio.brief.solution.handlers[0].steps[1])));
}

#[test]
#[ignore = "slow: searches several designs"]
fn each_failure_plays_to_the_harm_that_the_check_named_and_has_a_why() {
    for mut studio in studios() {
        run_check(&mut studio);
        let Checking::Done(Err(why)) = &studio.checking else { panic!("{}", studio.brief.id) };
        let mut page = playground(&studio);
        page.watch(90_000.0, |_| false);

        let last = page.session().story().unwrap().lines.last().unwrap();
        assert_eq!(page.session().run.now_us(), last.time_us(), "{}", studio.brief.id);
        assert!(!last.means.is_empty() && why.sentences().ends_with(&last.means), "{last:?}");
        assert_eq!(page.verdict().unwrap().state(), "broken");

        page.act(Action::Why);
        assert!(page.session().why().unwrap().stops.len() >= 2);
    }
}

#[test]
fn a_good_day_plays_all_its_requests_and_stays_green() {
    for mut studio in studios() {
        studio.handle(Input::PlayGoodDay);
        let mut page = playground(&studio);
        page.watch(90_000.0, |page| page.verdict().unwrap().state() != "holds");

        let timeline = page.session().run.timeline.borrow();
        let answered =
            timeline.clock().world().operations().iter().filter(|one| one.done.is_some());
        assert_eq!(answered.count(), studio.brief.spec.good_day.len(), "{}", studio.brief.id);
        assert!(!page.session().view_state.playing, "{}: {:?}", studio.brief.id, page.verdict());
    }
}

#[test]
#[ignore = "slow: searches several designs"]
fn a_link_earns_no_score_and_costs_no_draft() {
    let mut studio = tickets();
    studio.handle(Input::Edit(0, Edit::Remove(2)));
    let own = studio.link();

    studio.handle(Input::Address(format!("#s={}", studio.brief.spec.link(&studio.brief.solution))));
    run_check(&mut studio);
    assert!(matches!(studio.checking, Checking::Done(Ok(_))));
    assert_eq!((studio.record.score, &studio.draft.source), (None, &Some(own.clone())));

    studio.handle(Input::Edit(0, Edit::Swap(0)));
    assert_eq!(
        (&studio.draft.source, &studio.draft.earlier),
        (&Some(studio.link()), &vec![own.clone()])
    );
    assert!(!studio.can_undo());

    studio.handle(Input::Resume(own.clone()));
    assert!(studio.link() == own && studio.counts());
}

#[test]
#[ignore = "slow: searches several designs"]
fn a_pass_scores_unless_the_solution_was_seen() {
    for (presses, score) in [(2, Some(3)), (3, None)] {
        let mut studio = tickets();
        (0..presses).for_each(|_| studio.handle(Input::Help));
        studio.handle(Input::ShowDraft);
        mend(&mut studio);
        run_check(&mut studio);
        assert_eq!(studio.record.score, score);
    }
}

#[test]
fn a_verdict_that_comes_after_an_edit_is_ignored() {
    let mut studio = tickets();
    mend(&mut studio);
    studio.handle(Input::Check);
    let pass = check(&studio.brief.spec, &studio.design, |_| {});

    studio.handle(Input::Undo);
    studio.handle(Input::Heard(News::Verdict(pass)));
    assert_eq!((studio.checking, studio.record.score), (Checking::Idle, None));
}

#[test]
fn the_grader_checks_the_design_that_is_handed_in() {
    let brief = tickets().brief;
    let offer = offers::of_brief(&brief);
    let links = [brief.spec.link(&brief.solution), brief.spec.link(&brief.start), "cut".to_owned()];
    let marks = links.map(|link| grade(offer.criteria[0].brief().unwrap(), &link, None).outcome);
    assert_eq!(marks, [Outcome::Credit, Outcome::Failed, Outcome::NeedsLook]);
}

/// What the teacher's page makes of a student's stored record.
fn handed_in(brief: &Brief, record: &Record) -> Outcome {
    let mut catalog = Catalog::default();
    catalog.offers.push(offers::of_brief(brief));
    let assignment = crate::assignments::assignment(&[&brief.slug()]);
    let stored = serde_json::to_string(record).unwrap();
    let mut progress = Progress::default();
    let kept = progress.puzzles.get_or_insert_with(Record::key(&brief.id, 0), Record::default);
    kept.absorb(&serde_json::from_str(&stored).unwrap());

    let mut list = Checklist::new(&catalog, Work::new(assignment.encode())).unwrap();
    list.rename("Ann Lee").unwrap();
    list.gather(|_| progress.clone(), |_| Default::default());
    let mut inbox = submissions::Inbox::default();
    inbox.add("ann.json", hand_in::write(&list.work).as_bytes()).unwrap();

    let (_, replay) = Gradebook::new(&catalog, assignment, &inbox.files).replays().remove(0);
    grade(replay.criterion.brief().unwrap(), &replay.run, replay.revision).outcome
}

#[test]
#[ignore = "slow: searches several designs"]
fn older_work_that_fails_only_a_new_rule_keeps_its_score_and_waits_for_the_teacher() {
    let brief = studios().find(|studio| studio.brief.id == "design-pay-once").unwrap().brief;
    let mut silent = brief.solution.clone();
    silent.handlers[0].steps[0].otherwise = Then::Stop;
    let silent = brief.spec.link(&silent);

    let mut older = Record::default();
    older.improve(3, silent.clone());
    assert_eq!(handed_in(&brief, &older), Outcome::NeedsLook);

    older.improve_at(REVISION, 5, brief.spec.link(&brief.solution));
    assert_eq!((handed_in(&brief, &older), older.score), (Outcome::Credit, Some(3)));

    let mut newer = Record::default();
    newer.improve_at(REVISION, 3, silent);
    assert_eq!(handed_in(&brief, &newer), Outcome::Failed);
}

#[test]
fn a_pass_records_its_revision_and_plays_the_last_failure_to_a_good_end() {
    let mut studio = tickets();
    run_check(&mut studio);
    mend(&mut studio);
    run_check(&mut studio);
    assert_eq!(studio.record.to_hand_in(), Some((&*studio.link(), Some(REVISION))));

    let mut page = playground(&studio);
    page.watch(90_000.0, |_| false);
    assert_eq!(
        (page.verdict().unwrap().state(), page.session().view_state.playing),
        ("holds", false)
    );
    let timeline = page.session().run.timeline.borrow();
    assert_eq!(
        timeline.clock().world().operations().iter().filter(|one| one.done.is_some()).count(),
        3
    );
}

#[test]
fn why_shows_both_reads_and_both_writes_of_a_lost_update() {
    let mut studio = tickets();
    run_check(&mut studio);
    let mut page = playground(&studio);
    page.act(Action::Why);

    let stops = &page.session().why().unwrap().stops;
    let count = |words| stops.iter().filter(|stop| stop.say.contains(words)).count();
    assert_eq!(["returns stock 1", "stores stock 0"].map(count), [2, 2]);
}

#[test]
fn why_names_an_acknowledgment_that_comes_before_the_work_and_no_users_request() {
    let mut studio = studios().find(|studio| studio.brief.id == "design-parcel").unwrap();
    studio.design = studio.brief.solution.clone();
    let relay = &mut studio.design.handlers[1].steps;
    relay.swap(0, 1);
    assert_eq!(relay[0].op, Op::Acknowledge);
    run_check(&mut studio);

    let early = ["step 1", "acknowledges it, with step 2 still to do", "crashes"];
    let said = crate::asking::check(&mut playground(&studio), Action::Why, &early);
    assert!(!said.contains("“ask”"), "{said}");
}

/// The sentences of the run that breaks a studio's design.
fn story(mut studio: Studio) -> Vec<String> {
    run_check(&mut studio);
    playground(&studio)
        .session()
        .story()
        .unwrap()
        .lines
        .iter()
        .map(|line| line.say.clone())
        .collect()
}

#[test]
fn each_step_of_a_transaction_is_told_with_its_own_value() {
    let mut studio = tickets();
    mend(&mut studio);
    let mut read = studio.design.handlers[0].steps[0];
    read.joined = true;
    studio.handle(Input::Edit(0, Edit::Add(read)));

    let told = &story(studio)[1];
    let numbers: String = told.split("stock ").skip(1).map(|rest| &rest[..1]).collect();
    assert_eq!(numbers, "211", "{told}");
}

#[test]
fn a_loop_is_told_three_times_only() {
    let mut studio = tickets();
    studio.design.handlers[0].steps[0].found = Then::StartOver;
    assert_eq!(story(studio).iter().filter(|line| line.contains("start over")).count(), 3);
}

#[test]
fn a_move_after_the_end_of_a_failing_run_ends_its_story() {
    let mut studio = tickets();
    run_check(&mut studio);
    let mut page = playground(&studio);
    page.watch(90_000.0, |_| false);

    page.intervene(Intervention::Do(Choice::Crash(NodeId(2))));
    assert!(page.session().story().is_none() && page.session().walkthrough().is_none());
}

#[test]
fn a_design_opens_with_its_nodes_running() {
    for studio in studios() {
        let page = playground(&studio);
        let status = page.session().run.timeline.borrow().clock().world().status(NodeId(1));
        assert_eq!(status, Status::Up, "{}", studio.brief.id);
    }
}
