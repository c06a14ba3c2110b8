//! A puzzle's desk and its playground, wired as the page wires them.

use crate::page::{Page, offers, root, slugs};
use crate::parallel::all;
use faultline::class::Outcome;
use faultline::lessons::LessonData;
use faultline::lessons::progress::Progress;
use faultline::lessons::puzzle::{Ending, Kind};
use faultline::lessons::source::puzzle::{self, pars};
use faultline::lessons::views::Views;
use faultline::scenario::{Scenario, link};
use faultline::sim::scene::Knob;
use faultline::sim::{Choice, Intervention, NodeId};
use faultline::topics::TOPICS;
use faultline::ui::pages::puzzle::desk::{Desk, Input, Player};
use presenter::action::{Action, Exploring, PointerTool, Question, Selected, Tab};
use presenter::controller::{self, Effect};
use presenter::scrubber::POSITIONS;
use presenter::stage::{knobs, menu};
use std::rc::Rc;

const BREAK: &str = "15-distributed-snapshots";
const SAVE: &str = "18-rate-limiting";
const FIND: &str = "01-cap-theorem";
/// Long enough to play any puzzle to its end, in milliseconds.
const PLAY_MS: f64 = 300_000.0;

struct Table {
    desk: Desk,
    page: Page,
}

impl Table {
    fn of(slug: &str) -> Option<Table> {
        let written = puzzle::read(&root(), slug, &[]).unwrap()?;
        let pars = pars::read(&root(), slug, &written).unwrap();
        let puzzle = pars::puzzle(&written, &pars).unwrap();
        let topic = written.variants[0].start.topic;
        let lesson = puzzle.lesson(&LessonData { number: topic.number, ..LessonData::default() });
        let desk = Desk::new(Rc::new(puzzle), topic, Progress::default()).unwrap();
        let mut table = Table { desk, page: Page::with(lesson, Views::default()) };
        table.settle();
        Some(table)
    }

    /// Lets each side hear of the other.
    fn settle(&mut self) {
        for effect in std::mem::take(&mut self.page.effects) {
            if let Effect::Choose(index, value) = effect {
                self.desk.handle(Input::Set(index, value));
            }
        }
        if !self.page.external().is_some_and(|run| Rc::ptr_eq(run, &self.desk.external)) {
            self.page.tell(controller::Input::External(Rc::clone(&self.desk.external)));
        }
        self.desk.handle(Input::Stepped(self.page.session().run.handle()));
    }

    fn tell(&mut self, input: Input) {
        self.desk.handle(input);
        self.settle();
    }

    fn open(&mut self, fragment: impl ToString) {
        self.tell(Input::Address(fragment.to_string()));
    }

    fn act(&mut self, action: Action) {
        self.page.act(action);
        self.settle();
    }

    /// Presses Play, unless the attempt has ended. A run in which nothing is left to happen waits once.
    fn play_out(&mut self) {
        for _ in 0..2 {
            if self.desk.standing.ending.is_none() {
                self.page.play(PLAY_MS);
                self.settle();
            }
        }
        assert!(self.desk.standing.ending.is_some(), "{} does not end", self.desk.puzzle.id);
    }

    fn solution(&self) -> Scenario {
        link::decode(&self.desk.variant().solution, TOPICS).unwrap()
    }

    /// Makes the moves of the shipped solution as the reader's own.
    fn solve(&mut self) {
        self.act(Action::Notice(None));
        let (solution, rules) = (self.solution(), self.desk.variant().rules.clone());
        for setting in &rules.settings {
            let (index, value) = (setting.index, solution.params.value(setting.index));
            self.act(Action::Do(Intervention::Do(Choice::Param { index, value })));
        }
        let given = self.desk.external.scenario.journal.len();
        for entry in &solution.journal[given..] {
            self.act(Action::SeekTime(entry.at.time_us));
            self.act(Action::Do(entry.what.clone()));
            assert_eq!(self.page.notice(), None);
        }
        self.play_out();
    }

    fn is_refused(&mut self, action: Action) -> bool {
        self.act(Action::Notice(None));
        self.act(action);
        self.page.notice().is_some()
    }
}

#[test]
fn why_is_locked_until_the_puzzle_is_solved() {
    let mut table = Table::of(BREAK).unwrap();
    let question = Action::Ask(Question::Role(NodeId(0)));
    for action in [question.clone(), Action::Why] {
        table.act(action);
        assert!(
            table.page.session().why().is_none() && table.page.notice().unwrap().contains("locked")
        );
    }

    table.tell(Input::Solution);
    table.play_out();
    table.act(question);
    assert!(table.page.session().why().is_some());
}

#[test]
fn an_attempt_that_is_kept_across_a_reload_still_earns_its_score() {
    for slug in [BREAK, SAVE, FIND] {
        let mut before = Table::of(slug).unwrap();
        before.solve();

        let mut after = Table::of(slug).unwrap();
        assert_eq!(after.desk.attempt(&after.page.session().run.handle()), None);
        let attempt = before.desk.attempt(&before.page.session().run.handle()).unwrap();
        after.tell(Input::Resume(attempt.to_string()));
        assert_eq!(after.page.steps(), before.page.steps(), "{slug}");
        after.play_out();
        after.tell(Input::Accuse(after.desk.variant().rules.culprit));
        assert_eq!(after.desk.record().score, Some(after.desk.variant().par), "{slug}");
        assert_eq!(after.desk.proof(), before.desk.proof());

        after.act(Action::Reset);
        let start = link::decode(&after.desk.variant().start, TOPICS).unwrap();
        assert_eq!(
            after.page.session().run.timeline.borrow().branch().journal,
            start.journal,
            "{slug}"
        );
    }
}

#[test]
#[ignore = "slow: plays every puzzle"]
fn a_reader_who_makes_the_moves_of_the_solution_scores_par_and_their_link_plays_them() {
    all(&slugs(), |slug| {
        let Some(mut table) = Table::of(slug) else { return };
        for number in [1, 2, 12] {
            table.open(format!("#v={number}"));
            table.solve();
            table.tell(Input::Accuse(table.desk.variant().rules.culprit));
            let (ending, at) = (table.desk.standing.ending, format!("{slug}, variant {number}"));
            assert_eq!(table.desk.record().score, Some(table.desk.variant().par), "{at}");
            assert!(!table.page.session().view_state.playing, "{at}");

            let offer = offers(slug).last().unwrap();
            let judged = |index: usize| {
                offer.criteria[index]
                    .judge(table.page.topic(), &table.desk.record().run, "")
                    .outcome
            };
            assert_eq!(judged(number - 1), Outcome::Credit, "{at}");
            assert_ne!(
                judged(number % 12),
                Outcome::Credit,
                "{at}: it solves the next variant too"
            );

            let (_, link) = table.desk.links().unwrap();
            table.desk.progress = Progress::default();
            table.open(link);
            assert_eq!((table.desk.player, &table.desk.notice), (Player::Sender, &None), "{at}");
            table.play_out();
            assert_eq!(table.desk.standing.ending, ending, "{at}");
            assert_eq!(table.desk.record().score, None, "{at}: it is not the reader's run");
        }
    });
}

#[test]
fn time_stops_at_its_limit_and_rewinding_takes_an_action_back() {
    let mut table = Table::of(BREAK).unwrap();
    let (until_us, first) = (table.desk.variant().rules.until_us, table.solution());
    let first = first.journal[table.desk.external.scenario.journal.len()].what.clone();
    table.act(Action::Do(first.clone()));
    assert_eq!(table.desk.standing.actions, 1);
    table.act(Action::StepBack);
    assert_eq!(table.desk.standing.actions, 0);
    table.play_out();
    assert_eq!(table.desk.standing.ending, Some(Ending::Missed { time_us: until_us }));
    assert!(table.is_refused(Action::Play) && table.is_refused(Action::Do(first)));
    table.act(Action::SeekTime(until_us * 2));
    assert_eq!((table.page.session().run.now_us(), table.desk.record().score), (until_us, None));
    table.act(Action::Reset);
    assert_eq!(table.desk.standing, Default::default());
}

#[test]
fn only_the_puzzles_tools_are_offered_or_carried_out() {
    let mut table = Table::of(BREAK).unwrap();
    let (run, about) = (table.page.session().run.handle(), Selected::Node(NodeId(0)));
    let mut content = menu::content(&run.timeline(), about, 0).unwrap();
    menu::lock(&mut content, &run, Some(about));
    let mut names: Vec<&str> = content.entries.iter().map(|entry| entry.name).collect();
    names.retain(|name| !name.is_empty() && *name != "place");
    names.sort_unstable();
    assert_eq!(names, ["snapshot", "transfer"]);
    let sent = table.page.in_flight()[0];
    for action in [
        Action::Do(Intervention::Do(Choice::Crash(NodeId(0)))),
        Action::PointerTool(PointerTool::Crash),
        // It belongs to the same tool of a challenge as a delay.
        Action::Do(Intervention::Hold(sent)),
        Action::Do(Intervention::Do(Choice::Param { index: 0, value: 0 })),
        Action::Explore(Exploring::Start),
        Action::Tab(Tab::Explore),
        Action::Tab(Tab::Settings),
        Action::Lab(true),
        Action::LeaveChallenge,
    ] {
        assert!(table.is_refused(action.clone()), "{action:?}");
    }
    assert_eq!(table.desk.standing.actions, 0);
    assert!(!table.is_refused(Action::Tab(Tab::Rules)));
}

#[test]
fn a_setting_starts_the_run_again_and_a_costly_success_earns_nothing() {
    let mut table = Table::of(SAVE).unwrap();
    table.play_out();
    assert!(matches!(table.desk.standing.ending, Some(Ending::Harmed { .. })));
    assert_eq!(table.page.session().run.now_us(), table.desk.standing.ending.unwrap().time_us());
    for setting in table.desk.variant().rules.settings.clone() {
        table.tell(Input::Set(setting.index, i64::MAX));
        let highest = setting.values.last().unwrap().0;
        assert_eq!(table.page.session().run.scenario.params.value(setting.index), highest);
    }
    assert_eq!(table.desk.standing.ending, None);
    table.act(Action::Reset);
    table.play_out();
    assert!(table.desk.standing.ending.unwrap().spent().unwrap() > table.desk.variant().limit);
    assert_eq!((table.desk.success(), table.desk.record().score), (None, None));
}

#[test]
fn a_flaw_is_hidden_and_can_be_named_only_once_a_run_shows_it() {
    let mut table = Table::of(FIND).unwrap();
    let rules = table.desk.variant().rules.clone();
    assert_eq!((rules.kind, table.page.verdict()), (Kind::Find, None));
    assert!(
        table.is_refused(Action::Tab(Tab::Rules)) && table.is_refused(Action::Tab(Tab::Invariants))
    );
    let exhibits = (0..table.page.session().run.exhibits.len() as u8).map(Tab::Exhibit);
    let offered = exhibits.filter(|tab| table.page.puzzle().unwrap().offers(*tab));
    assert_eq!(
        offered.map(|tab| tab.title(&table.page.session().run.exhibits)).collect::<Vec<_>>(),
        [Some("History")]
    );
    table.tell(Input::Accuse(rules.culprit));
    assert_eq!(table.desk.record(), Default::default());
    table.solve();
    let said = table.page.session().run.said.clone().unwrap();
    assert_eq!(
        (said.record.is_harm(), &*said.say),
        (true, "The system has just broken a promise.")
    );
    let innocent = (rules.culprit + 1) % rules.suspects.len();
    for suspect in [innocent, innocent, rules.culprit] {
        assert_eq!(table.desk.record().score, None);
        table.tell(Input::Accuse(suspect));
    }
    assert_eq!(table.desk.record().score, Some(2));
    let (setting, _) = table.desk.links().unwrap();
    assert_eq!(setting.to_string(), "#v=1&says=2");
}

#[test]
fn after_the_solution_no_score_counts() {
    let mut table = Table::of(BREAK).unwrap();
    (0..3).for_each(|_| table.tell(Input::Hint));
    assert!(table.desk.record().hints == 2 && !table.desk.is_known());
    table.tell(Input::Solution);
    assert!(table.page.session().view_state.playing && table.desk.is_known());
    table.play_out();
    assert_eq!(table.desk.success(), Some(table.desk.variant().par));
    table.tell(Input::Again);
    table.solve();
    assert_eq!((table.desk.player, table.desk.record().score), (Player::Reader, None));
    assert_eq!(table.desk.next_variant(), Some(1));
}

#[test]
fn a_link_that_does_not_fit_says_so_and_leaves_the_puzzle_to_play() {
    let mut table = Table::of(BREAK).unwrap();
    let mut cheat = table.solution();
    cheat.journal.last_mut().unwrap().what = Intervention::Do(Choice::Crash(NodeId(0)));
    let of_first = table.desk.variant().solution.clone();
    for (fragment, says) in [
        ("#v=13".to_owned(), "variants 1 to 12. This is variant 1."),
        (format!("#v=1&s={}", link::encode(&cheat).unwrap()), "does not keep to"),
        (format!("#v=2&s={of_first}"), "does not keep to"),
        (format!("#v=1&s={}", &of_first[..20]), "link"),
    ] {
        table.open(&fragment);
        assert!(table.desk.notice.as_ref().unwrap().contains(says), "{:?}", table.desk.notice);
        assert_eq!(table.desk.player, Player::Reader);
    }
    table.open("#v=3&says=4");
    assert_eq!((table.desk.index, table.desk.claim, &table.desk.notice), (2, Some(4), &None));
}

#[test]
fn an_assigned_variant_opens_first_hides_its_solution_and_counts_even_if_that_was_seen() {
    let mut table = Table::of(SAVE).unwrap();
    table.open("#v=5");
    table.tell(Input::Solution);
    table.desk.assigned = Some(4);
    table.open("#v=2");
    table.tell(Input::Solution);
    assert_eq!(table.desk.player, Player::Reader);
    table.open("");
    assert!(table.desk.index == 4 && table.desk.hides_solution());
    table.solve();
    assert!(table.desk.record().score.is_some() && !table.desk.hides_solution());
}

#[test]
fn an_action_plays_until_its_own_messages_are_under_way_and_play_stops_short_of_the_deadline() {
    let mut table = Table::of(BREAK).unwrap();
    let given = table.desk.external.scenario.journal.len();
    let opened_us = table.page.session().run.now_us();
    let mut moves = table.solution().journal.into_iter().skip(given).map(|entry| entry.what);
    let request = moves.find(|what| matches!(what, Intervention::Do(Choice::Command { .. })));
    table.act(Action::Do(request.unwrap()));
    let sent = table.page.in_flight();
    table.page.watch(PLAY_MS, |_| false);
    assert!(table.page.session().run.now_us() > opened_us && !sent.is_empty());
    assert_eq!(table.page.in_flight(), sent);

    table.page.play(PLAY_MS);
    table.settle();
    assert!(table.page.in_flight().is_empty() && table.desk.standing.ending.is_none());
}

#[test]
fn a_button_that_would_lose_the_puzzle_is_not_shown() {
    let run = Table::of("06-distributed-transactions").unwrap().page.session().run.handle();
    let is_shown = |choice| knobs::is_offered(&Knob::Deed(String::new(), choice), &run);
    assert!(is_shown(Choice::Crash(NodeId(0))) && !is_shown(Choice::Restart(NodeId(0))));
}

#[test]
fn next_stops_where_the_write_arrives_and_never_lets_the_time_run_out() {
    let mut table = Table::of("04-replication").unwrap();
    for id in table.page.in_flight().into_iter().filter(|id| id.to != NodeId(2)) {
        table.act(Action::Do(Intervention::Do(Choice::Drop(id))));
    }
    table.act(Action::NextMoment);
    let first_us = table.page.session().run.now_us();
    assert_eq!(Vec::from_iter(table.page.in_flight().iter().map(|id| id.from)), [NodeId(2)]);

    table.act(Action::NextMoment);
    table.act(Action::PreviousMoment);
    assert_eq!(table.page.session().run.now_us(), first_us);
    assert!((0..5).any(|_| table.is_refused(Action::NextMoment)));
    assert_eq!(table.desk.standing.ending, None);

    table.play_out();
    assert_eq!(table.desk.shortfall(), "No read returned X.");
    (0..9).for_each(|_| table.act(Action::PreviousMoment));
    assert_eq!(table.desk.standing, Default::default());
}

#[test]
fn play_leaves_time_to_act_while_the_holder_of_the_lock_works() {
    let mut table = Table::of("09-distributed-locking").unwrap();
    table.act(Action::Play);
    table.page.watch(PLAY_MS, |page| page.session().run.now_us() >= 1_720_000);
    let work_ms = table.page.watch(PLAY_MS, |page| page.session().run.now_us() >= 2_620_000);
    let checked_ms = table.page.watch(PLAY_MS, |page| page.session().run.now_us() >= 2_640_000);
    assert!(work_ms >= 2_500.0 && checked_ms >= 600.0, "{work_ms}, {checked_ms}");

    table.page.watch(PLAY_MS, |_| false);
    table.settle();
    assert_eq!(table.desk.standing.ending, None);
}

#[test]
fn the_slider_spans_the_puzzle_before_and_after_it_is_played() {
    let mut table = Table::of(BREAK).unwrap();
    let rules = table.desk.variant().rules.clone();
    for _ in 0..2 {
        let ends_us = [0.0, POSITIONS].map(|position| table.page.scale().time_us(position));
        assert_eq!(ends_us, [rules.begins_us, rules.until_us]);
        table.play_out();
    }
}

#[test]
#[ignore = "slow: reads every puzzle"]
fn every_puzzle_has_words_for_a_miss_and_for_a_wrong_suspect() {
    all(&slugs(), |slug| {
        let Some(table) = Table::of(slug) else { return };
        for variant in &table.desk.puzzle.variants {
            assert_eq!(variant.texts.missed.len(), variant.rules.goal.steps.len(), "{slug}");
            assert!(variant.texts.signs.iter().all(|sign| !sign.is_empty()), "{slug}");
        }
    });
}
