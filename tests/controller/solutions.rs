//! Every experiment is played to its goal by its solution, and by a reader who obeys the guide.
//! Playing takes most of the time, so a new check of either run belongs in one of these two passes.

use crate::checked::Checked;
use crate::coaching::{attempt, play_until};
use crate::every_lesson::{PATIENCE_MS, in_each_experiment, pauses_at_goal};
use crate::guidance::{follow, same_answer_as_the_solution, set_up};
use crate::in_motion::{self, Seen};
use crate::wrong_moves::{none_of, steps_name_their_nodes, wrong_move};
use crate::{assignments, meters, received, why, wins};
use presenter::action::Action;
use std::sync::Mutex;

/// Fails with the name and the complaint of each check that has failed.
fn all_of(checks: &[(&str, Result<(), String>)]) -> Result<(), String> {
    let complaints = checks
        .iter()
        .filter_map(|(name, result)| Some(format!("{name}: {}", result.as_ref().err()?)));
    none_of(&Vec::from_iter(complaints))
}

#[test]
fn every_solution_plays_to_its_goal_and_shows_what_it_has_achieved() {
    let with_meters = Checked::default();
    let with_nodes = Checked::default();
    let lasting_shares = Mutex::new(Vec::new());

    in_each_experiment(|page, experiment| {
        page.act(Action::Solution(experiment.id.clone()));
        let seen = Seen::of(page, 2.0 * PATIENCE_MS);
        seen.print(page, &experiment.id);
        lasting_shares.lock().unwrap().extend(seen.lasting_share());

        all_of(&[
            ("goal", pauses_at_goal(page, experiment)),
            ("motion", in_motion::shows_the_way(page, &seen)),
            ("meters", meters::are_within_thresholds(page, &with_meters)),
            ("steps", steps_name_their_nodes(page, experiment, &with_nodes)),
            ("assignment", assignments::records_nothing(page, experiment)),
            ("link", received::agrees_with_its_recipient(page)),
            ("sentence", wins::is_told(page).map(drop)),
        ])
    });

    with_meters.assert_some();
    with_nodes.assert_some();
    let shares = lasting_shares.into_inner().unwrap();
    assert!(shares.iter().sum::<f64>() >= 0.95 * shares.len() as f64, "motion: {shares:?}");
}

#[test]
#[ignore = "slow: tries wrong moves at each step of every experiment"]
fn a_reader_who_obeys_earns_credit_and_gets_what_the_explanation_says() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        // Where the page does not guide click by click, the solution stands in for the reader.
        if !set_up(page, experiment) {
            page.act(Action::Solution(experiment.id.clone()));
            play_until(page, |page| attempt(page).is_reached());
            return all_of(&[
                ("credit", assignments::would_earn_credit(page, experiment)),
                ("why", why::finds_every_stop(page, experiment)),
            ]);
        }

        let before_any_move = assignments::records_nothing(page, experiment);
        let mut wrong_moves = Vec::new();
        follow(page, |page, what| {
            checked.note();
            let since_us = page.session().run.opened_us();
            wrong_moves.extend(wrong_move(
                experiment,
                &page.session().run.timeline.borrow(),
                since_us,
                &what,
            ));
            page.intervene(what);
        })?;

        all_of(&[
            ("assignment", before_any_move),
            ("wrong moves", none_of(&wrong_moves)),
            ("credit", assignments::earns_credit(page, experiment)),
            ("why", why::finds_every_stop(page, experiment)),
            // Last, since it leaves the reader's run.
            ("bet", same_answer_as_the_solution(page, experiment)),
        ])
    });
    checked.assert_some();
}
