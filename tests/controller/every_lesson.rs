//! What holds in every lesson: something moves at once, and solutions and tours pause where they should.

use crate::page::{Page, slugs, views};
use crate::parallel::all;
use faultline::lessons::Experiment;
use faultline::lessons::outage::PLAY;
use faultline::sim::NodeId;
use presenter::action::{Action, Walking};
use presenter::controller::{Input, bet};

/// The longest that a reader watches an experiment, in real milliseconds.
pub const PATIENCE_MS: f64 = 60_000.0;

/// Checks each lesson, and fails with all complaints.
pub fn in_each_lesson(check: impl Fn(&str) -> Vec<String> + Sync) {
    in_each_folder(slugs(), check);
}

/// The same for these folders.
pub fn in_each_folder(slugs: Vec<&str>, check: impl Fn(&str) -> Vec<String> + Sync) {
    // Reading a lesson is parallel itself, and must not wait inside a task of the same pool.
    std::thread::scope(|scope| {
        for slug in &slugs {
            scope.spawn(|| _ = views(slug));
        }
    });
    let named = |slug: &&str| {
        check(slug).into_iter().map(|says| format!("{slug}: {says}")).collect::<Vec<_>>()
    };
    let complaints = all(&slugs, named).concat();
    assert!(complaints.is_empty(), "\n{}", complaints.join("\n"));
}

pub fn in_each_experiment(check: impl Fn(&mut Page, &Experiment) -> Result<(), String> + Sync) {
    in_each_lesson(|slug| {
        let lesson = Page::of(slug).lesson().clone();
        let with_goal = lesson.experiments.iter().filter(|experiment| !experiment.goal.is_empty());
        let complaint = |experiment: &Experiment| {
            check(&mut Page::of(slug), experiment)
                .err()
                .map(|says| format!("{}: {says}", experiment.id))
        };
        with_goal.filter_map(complaint).collect()
    });
}

#[test]
fn a_message_moves_within_a_second_of_play() {
    in_each_lesson(|slug| {
        let mut page = Page::of(slug);
        let by_hand = page.session().run.timeline.borrow().clock().is_manual();
        // In a race, and in a flow whose messages are not drawn, the reader watches a timer instead.
        let panels = &page.session().panels;
        let shows_timers = panels.races || panels.flows && !page.session().draws_messages();
        let opened_us = page.session().run.now_us();
        page.act(Action::Play);
        if shows_timers {
            page.watch(300.0, |_| false);
            if page.session().run.now_us() > opened_us && counts_down(&page) {
                return Vec::new();
            }
        }
        page.watch(1_000.0, |page| !page.in_flight().is_empty());
        // One that is gone after a frame or two was not seen.
        let seen_ms = page.watch(200.0, |page| page.in_flight().is_empty());
        let reduces_motion = seen_ms < 200.0 && !by_hand;
        reduces_motion.then(|| "nothing moves in its opening run".to_owned()).into_iter().collect()
    });
}

/// Whether some node shows a timer that is running.
fn counts_down(page: &Page) -> bool {
    let timeline = page.session().run.timeline.borrow();
    let world = timeline.clock().world();
    (0..world.nodes()).map(NodeId).any(|node| {
        let shown = world.algorithm().view(world, node).countdown;
        world.slot(node).unwrap().timers().any(|timer| Some(timer.code) == shown)
    })
}

fn reviewed(page: &Page, experiment: &Experiment) -> Option<u8> {
    bet::in_solution(experiment.bet.as_ref()?, &page.session().run.scenario)
}

/// A solution that was played has paused at its goal, and the bet is settled there.
pub fn pauses_at_goal(page: &Page, experiment: &Experiment) -> Result<(), String> {
    let attempt = page.session().attempt().unwrap();
    match attempt.reached.reached_us {
        None => {
            Err("the solution does not reach the goal within a minute: give it `lasts`".to_owned())
        }
        Some(_)
            if attempt.rest_us() < Some(page.session().run.now_us())
                || page.session().view_state.playing =>
        {
            Err("it plays past the goal".to_owned())
        }
        Some(at_us) if experiment.bet.is_some() && attempt.settled.is_none() => {
            Err(format!("the goal is reached at {at_us} µs, before the run has decided the bet"))
        }
        Some(_) if attempt.settled != reviewed(page, experiment) => {
            Err("the review page would give its bet another answer".to_owned())
        }
        Some(_) if page.progress().reached.contains_key(&experiment.id) => {
            Err("it gives credit".to_owned())
        }
        Some(_) => Ok(()),
    }
}

#[test]
fn a_tour_pauses_at_each_station_within_seconds() {
    in_each_lesson(|slug| {
        let mut page = Page::of(slug);
        // `legible/stories.rs` has the steps of a story with people, which are in no one order.
        if !views(slug).story.people.is_empty() {
            return Vec::new();
        }
        let (lesson, beats) = (page.lesson().clone(), page.beats().to_vec());
        let visit = |(index, station): (usize, &faultline::lessons::Station)| {
            if page.story_bet().is_some() {
                page.act(Action::Walk(Walking::Next));
            }
            match beats.get(index).filter(|_| page.session().tour().is_some() && !page.can_go_on())
            {
                Some(beat) => page.tell(Input::Address(format!("{PLAY}{}", beat.id))),
                None => {
                    page.act(if index == 0 { Action::Tour } else { Action::Walk(Walking::Next) })
                }
            }
            page.watch(20_000.0, |_| false);
            let is_there = !page.session().view_state.playing
                && page.session().run.now_us() == station.at_us
                && page.session().tour().unwrap().index == index;
            (!is_there).then(|| format!("station {} is not reached", index + 1))
        };
        lesson.tour.iter().enumerate().filter_map(visit).collect()
    });
}
