//! The lessons do what their text says: every run plays, and every goal can be reached.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

mod blocks;
mod capstone;
#[path = "../kit/copy.rs"]
mod copy;
mod cores;
mod cures;
mod evidence;
mod files;
mod folder;
mod guessing;
mod listings;
mod mistakes;
mod numbers;
#[path = "../kit/parallel.rs"]
mod parallel;
mod practice;
mod presets;
mod puzzles;
mod reviews;
mod stories;
mod thread;
mod worked_runs;

use faultline::lessons::goal::Progress;
use faultline::lessons::objective::Objective;
use faultline::lessons::source::shape::Shape;
use faultline::lessons::source::tour::Found;
use faultline::lessons::source::{Lesson, rules};
use faultline::lessons::{Bet, Caption, Experiment, SearchGoal, path, source};
use faultline::scenario::{Scenario, link};
use faultline::sim::{Bindings, Position, Timeline};
use faultline::topics::{TOPICS, topic};
use judge::History;
use judge::format::lines::{parse, print};
use parallel::all;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::OnceLock;

/// Events that a run of a lesson may take.
const EVENTS_MAX: u32 = 1_000_000;
/// How long a solution may take to reach its goal, after its opening moment.
const SOLUTION_US_MAX: u64 = 200_000_000;
/// How finely the moment is found at which a goal is reached.
const STEP_US: u64 = 10_000;

/// The lessons of the path, and the page beside it, read once. `FAULTLINE_LESSONS="13 14"` checks
/// those alone.
fn read_all() -> &'static (Vec<Lesson>, Vec<Shape>) {
    static LESSONS: OnceLock<(Vec<Lesson>, Vec<Shape>)> = OnceLock::new();
    LESSONS.get_or_init(|| {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
        let mut slugs = [source::folders(&root).unwrap(), source::inner_folders(&root)].concat();
        let only = std::env::var("FAULTLINE_LESSONS").unwrap_or_default();
        let is_asked = |slug: &str| only.split_whitespace().any(|number| slug.starts_with(number));
        slugs.retain(|slug| only.is_empty() || is_asked(slug));
        assert!(!slugs.is_empty() || is_asked(path::FALLACIES.slug), "no lesson is {only}");
        assert!(!slugs.iter().any(|slug| slug == path::FALLACIES.slug));
        slugs.push(path::FALLACIES.slug.to_owned());
        let read = |slug: &String| source::read_shaped(&root, slug);
        all(&slugs, |slug| read(slug).unwrap_or_else(|mistakes| panic!("{mistakes}")))
            .into_iter()
            .unzip()
    })
}

fn lessons() -> &'static [Lesson] {
    &read_all().0
}

fn shaped() -> impl Iterator<Item = (&'static Lesson, &'static Shape)> {
    lessons().iter().zip(&read_all().1)
}

/// Whether the tests are to write their records, as they are under `cargo xtask bless`.
fn is_recording() -> bool {
    std::env::var("FAULTLINE_GOLDEN").is_ok_and(|what| what == "write")
}

/// Whether it is a lesson: the other pages need no questions.
fn is_on_path(lesson: &Lesson) -> bool {
    path::lessons().any(|stop| stop.slug == lesson.data.slug)
}

/// The run at the moment at which the page opens it.
fn opened(scenario: &Scenario) -> Timeline {
    let mut timeline = scenario.timeline().unwrap();
    timeline.seek_at(scenario.moment.at).unwrap();
    timeline
}

#[test]
fn every_scenario_opens_where_its_link_says() {
    for lesson in lessons() {
        for data in &lesson.data.scenarios {
            let scenario = link::decode(&data.link, TOPICS).unwrap();
            assert_eq!(scenario, lesson.scenarios[&data.id], "{}", data.id);
            assert!(
                data.link.len() <= link::LINK_CHARS_COMFORTABLE,
                "{} has a link of {} characters",
                data.id,
                data.link.len()
            );
            let timeline = opened(&scenario);
            let (_, fingerprint) = scenario.moment.fingerprint.unwrap();
            assert_eq!(timeline.clock().events_fingerprint(), fingerprint, "{}", data.id);
        }
    }
}

/// What came of a scenario that was played to its last step and ten seconds further.
struct Replayed {
    id: &'static str,
    captions: &'static [Caption],
    /// Steps that it has, and those that were done.
    steps: (usize, usize),
    fired: Vec<(&'static str, Bindings)>,
}

/// Ten seconds after a scenario's last step.
fn end_us(scenario: &Scenario) -> u64 {
    scenario.journal.last().map_or(0, |entry| entry.at.time_us) + 10_000_000
}

/// Every scenario, played once.
fn replayed() -> &'static [Replayed] {
    static REPLAYED: OnceLock<Vec<Replayed>> = OnceLock::new();
    REPLAYED.get_or_init(|| {
        let of = |lesson: &'static Lesson| lesson.scenarios.iter().map(move |one| (lesson, one));
        all(&lessons().iter().flat_map(of).collect::<Vec<_>>(), |(lesson, (id, scenario))| {
            let mut timeline = scenario.timeline().unwrap();
            timeline.play_to(end_us(scenario), EVENTS_MAX).unwrap();
            assert!(timeline.now_us() >= end_us(scenario), "{id} has too many events");
            let done = timeline.journal().len() - timeline.skipped() as usize;
            let facts = timeline.setup().algorithm.facts();
            let fired = timeline.record().fired.iter();
            let fired = fired.map(|one| (facts[usize::from(one.fact)].name, one.bindings.clone()));
            Replayed {
                id,
                captions: &lesson.data.captions,
                steps: (scenario.journal.len(), done),
                fired: fired.collect(),
            }
        })
    })
}

#[test]
fn every_step_of_every_scenario_can_be_done() {
    for Replayed { id, steps: (all, done), .. } in replayed() {
        assert_eq!(done, all, "{id}");
    }
}

#[test]
fn every_caption_that_a_run_calls_for_can_be_filled_in() {
    for Replayed { id, captions, fired, .. } in replayed() {
        for (name, bindings) in fired {
            let mut captions = captions.iter().filter(|caption| caption.when == *name).peekable();
            assert!(
                captions.peek().is_none()
                    || captions.any(|caption| caption.filled(bindings).is_some()),
                "{id}: no caption for {name} fits {bindings:?}"
            );
        }
    }
}

/// What came of an experiment's solution.
struct Solved {
    experiment: &'static Experiment,
    progress: Progress,
    /// When the solution meets the objective.
    outcome_us: Option<u64>,
    /// When its run opens.
    since_us: u64,
    /// Whether the run that nobody touches reaches the goal too, by then.
    is_reached_anyway: bool,
    /// How many answers of the bet are right.
    right_answers: Option<usize>,
}

/// Every solution, played once: from its opening moment until the goal is reached, and on until the
/// bet is settled.
fn solved() -> &'static [Solved] {
    static SOLVED: OnceLock<Vec<Solved>> = OnceLock::new();
    SOLVED.get_or_init(|| {
        let of = |lesson: &'static Lesson| {
            let by_a_run = |one: &&Experiment| one.search.is_none() && one.history.is_none();
            lesson.data.experiments.iter().filter(by_a_run).map(move |one| (lesson, one))
        };
        all(&lessons().iter().flat_map(of).collect::<Vec<_>>(), |(lesson, experiment)| {
            solve(lesson, experiment)
        })
    })
}

fn solve(lesson: &Lesson, experiment: &'static Experiment) -> Solved {
    let mut timeline = opened(&lesson.scenarios[&experiment.solution]);
    let since_us = timeline.now_us();
    let progress = loop {
        let progress = experiment.goal.progress(&timeline, since_us);
        if progress.reached_us.is_some() || timeline.now_us() > since_us + SOLUTION_US_MAX {
            break progress;
        }
        let next_us = timeline.now_us() + STEP_US;
        timeline.play_to(next_us, EVENTS_MAX).unwrap();
    };
    let mut untouched = opened(&lesson.scenarios[&experiment.scenario]);
    assert_eq!(untouched.now_us(), since_us, "{}", experiment.id);
    untouched.play_to(timeline.now_us(), EVENTS_MAX).unwrap();
    let objective = objective(lesson, experiment);
    let is_reached_anyway = objective.standing(&untouched, since_us).reached_us.is_some();
    let outcome_us = objective.standing(&timeline, since_us).reached_us;
    let right_answers = experiment.bet.as_ref().map(|bet| {
        timeline.play_to(since_us + bet.settles_us, EVENTS_MAX).unwrap();
        answers(bet, &timeline, since_us).len()
    });
    Solved { experiment, progress, outcome_us, since_us, is_reached_anyway, right_answers }
}

fn objective(lesson: &Lesson, experiment: &Experiment) -> Objective {
    let (_, shape) = shaped().find(|(one, _)| one.data.slug == lesson.data.slug).unwrap();
    let mut all = lesson.data.experiments.iter().zip(&shape.coaching);
    let (_, coaching) = all.find(|(one, _)| one.id == experiment.id).unwrap();
    Objective::of(experiment, coaching)
}

#[test]
fn every_solution_reaches_its_outcome_with_its_last_step() {
    let differs = |one: &&Solved| one.outcome_us != one.progress.reached_us;
    let says =
        |one: &Solved| format!("{}: {:?}, {:?}", one.experiment.id, one.outcome_us, one.progress);
    let wrong: Vec<String> = solved().iter().filter(differs).map(says).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn every_solution_reaches_its_goal_and_the_untouched_run_does_not() {
    for lesson in lessons() {
        assert!(lesson.data.experiments.len() >= 5 || !is_on_path(lesson));
    }
    for Solved { experiment, progress, is_reached_anyway, .. } in solved() {
        assert!(
            progress.reached_us.is_some(),
            "{}: the solution came to {} of {:?}",
            experiment.id,
            progress.done,
            experiment.goal.steps
        );
        assert!(!is_reached_anyway, "{}", experiment.id);
    }
}

#[test]
fn an_experiment_that_would_keep_the_reader_waiting_says_how_long_it_lasts() {
    /// Half a minute at the usual speed.
    const WAIT_US_MAX: u64 = 1_500_000;
    let unpaced = solved().iter().filter(|solved| solved.experiment.lasts_us.is_none());
    let slow: Vec<String> = unpaced
        .filter_map(|Solved { experiment, progress, since_us, .. }| {
            let takes_us = progress.reached_us? - since_us;
            (takes_us > WAIT_US_MAX)
                .then(|| format!("{}: {} ms", experiment.title, takes_us / 1_000))
        })
        .collect();
    assert!(slow.is_empty(), "these need `lasts`:\n{}", slow.join("\n"));
}

#[test]
fn every_setting_that_a_goal_needs_changed_is_in_its_card() {
    for lesson in lessons() {
        for Experiment { id, scenario, goal, controls, network, .. } in &lesson.data.experiments {
            assert!(
                !network.is_empty() || !goal.steps.iter().any(|step| step == "do:network"),
                "{id}"
            );
            assert!(
                !controls.is_empty() || !goal.steps.iter().any(|step| step == "do:param"),
                "{id}"
            );
            let start = opened(&lesson.scenarios[scenario]);
            let specs = start.setup().algorithm.params();
            let mut rest = goal.clone();
            rest.params.retain(|(name, _)| {
                controls.iter().all(|index| specs[usize::from(*index)].name != name)
            });
            assert_eq!(rest.wrong_param(&start), None, "{id}");
        }
    }
}

#[test]
fn every_rule_that_the_code_names_has_a_text_and_every_text_its_code() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut written = BTreeSet::new();
    for lesson in lessons() {
        let owner = path::owners().find(|stop| stop.number == lesson.data.number).unwrap();
        for entry in topic(owner.number).unwrap().algorithms {
            let rules = rules::read_rules(root, owner.slug, entry);
            let rules = rules.unwrap_or_else(|mistakes| panic!("{mistakes}"));
            let rules = rules.unwrap_or_else(|| panic!("{} has no rules", entry.id));
            written.extend(rules.all().map(|rule| rule.name.clone()));
        }
    }
    let named = rules::named_in_code(root).unwrap();
    let missing: Vec<&String> = named.difference(&written).collect();
    // The rules of lessons that are not there have theirs with them.
    let is_whole =
        TOPICS.iter().all(|topic| lessons().iter().any(|one| one.data.number == topic.number));
    assert!(missing.is_empty() || !is_whole, "no algorithm's rules have a text for {missing:?}");
}

#[test]
fn every_station_of_a_tour_is_reached_on_the_way_that_the_page_plays() {
    for lesson in lessons() {
        for Found { station, goal } in lesson.tour.iter().filter(|it| it.station.link.is_empty()) {
            let data = lesson.data.scenarios.iter().find(|data| data.id == station.scenario);
            let scenario = link::decode(&data.unwrap().link, TOPICS).unwrap();
            let mut timeline = scenario.timeline().unwrap();
            let began = Position { time_us: station.from_us, after: u32::MAX };
            timeline.seek_at(began).unwrap();
            // What happened when its way began was said before.
            let since_us = station.from_us + u64::from(station.from_us > 0);
            let is_reached = |timeline: &Timeline| {
                goal.steps.is_empty() || goal.progress(timeline, since_us).reached_us.is_some()
            };
            assert!(
                goal.steps.is_empty() || !is_reached(&timeline),
                "nothing leads to “{}”",
                station.say
            );
            assert!(timeline.play_to(station.at_us, EVENTS_MAX).unwrap());
            assert!(is_reached(&timeline), "this is not true yet: “{}”", station.say);
        }
    }
}

#[test]
fn every_bet_has_exactly_one_right_answer_when_its_solution_is_played() {
    for Solved { experiment, right_answers, .. } in solved() {
        assert!(right_answers.is_none_or(|count| count == 1), "{}", experiment.id);
    }
}

#[test]
fn every_lesson_ends_with_three_to_five_questions_each_with_a_run_that_shows_why() {
    for (lesson, shape) in shaped().filter(|(lesson, _)| is_on_path(lesson)) {
        let questions = &lesson.data.questions;
        assert!(
            // Deep dives may ask more.
            questions.len() >= 3 && shape.outline(lesson).questions.len() <= 5,
            "{} has {} questions",
            lesson.data.slug,
            questions.len()
        );
        for question in questions {
            assert!(
                !question.scenario.is_empty(),
                "{}: nothing shows why of {}",
                lesson.data.slug,
                question.id
            );
        }
    }
}

#[test]
fn every_history_of_an_experiment_reaches_its_goal_and_the_runs_own_does_not() {
    for lesson in lessons() {
        for experiment in &lesson.data.experiments {
            let Some(goal) = &experiment.history else { continue };
            let run = faultline::topics::exhibited_history(&opened(
                &lesson.scenarios[&experiment.scenario],
            ))
            .unwrap();
            let solution = parse(&goal.solution).unwrap();
            assert!(
                goal.is_reached_by(&solution, &run),
                "{}: the run's own history is\n{}",
                experiment.id,
                print(&run)
            );
            assert!(!goal.is_reached_by(&run, &run), "{}", experiment.id);
            // Neither is one in which more is changed than may be.
            let more =
                History { operations: solution.operations[1..].to_vec(), ..solution.clone() };
            assert!(!goal.is_reached_by(&more, &run), "{}", experiment.id);
        }
    }
}

/// The experiments whose goal is a search: name, goal, and where it starts.
fn searches() -> Vec<(&'static str, &'static SearchGoal, &'static Scenario)> {
    let of = |lesson: &'static Lesson| {
        lesson.data.experiments.iter().filter_map(|one| {
            Some((one.id.as_str(), one.search.as_ref()?, &lesson.scenarios[&one.scenario]))
        })
    };
    lessons().iter().flat_map(of).collect()
}

#[test]
#[ignore = "slow: a long search"]
fn every_search_of_an_experiment_misses_its_goal_without_its_params() {
    let mut searches = searches();
    searches.retain(|(_, goal, scenario)| {
        goal.params.iter().any(|(index, value)| scenario.params.value(*index) != *value)
    });
    all(&searches, |(id, goal, scenario)| {
        let untouched = SearchGoal { params: Vec::new(), ..(*goal).clone() };
        let missed = source::search_for(&untouched, scenario).err();
        assert!(missed.is_some_and(|why| why.contains("misses its goal")), "{id} needs no `with`");
    });
}

/// Answers that come true first, or the open one if none does in time.
fn answers(bet: &Bet, timeline: &Timeline, since_us: u64) -> Vec<usize> {
    let when = |index: usize| bet.options[index].when.progress(timeline, since_us).reached_us;
    let (open, closed): (Vec<usize>, Vec<usize>) =
        (0..bet.options.len()).partition(|index| bet.options[*index].when.is_empty());
    let deadline_us = since_us + bet.settles_us;
    match closed
        .iter()
        .filter_map(|index| when(*index))
        .filter(|time_us| *time_us <= deadline_us)
        .min()
    {
        Some(first_us) => {
            closed.into_iter().filter(|index| when(*index) == Some(first_us)).collect()
        }
        None => open,
    }
}

#[test]
fn every_setting_of_a_demonstration_is_the_same_run_under_another_rule() {
    for lesson in lessons() {
        for demo in &lesson.demos {
            let runs: Vec<Scenario> = demo
                .settings
                .iter()
                .map(|setting| link::decode(&setting.link, TOPICS).unwrap())
                .collect();
            assert!(runs.len() >= 2, "{}", demo.id);
            for run in &runs {
                let of = |run: &Scenario| {
                    (run.topic.number, run.algorithm, run.nodes, run.seed, run.network)
                };
                assert_eq!(of(run), of(&runs[0]), "{}", demo.id);
                assert_eq!(run.moment.at.time_us, 0, "{}", demo.id);
            }
        }
    }
}
