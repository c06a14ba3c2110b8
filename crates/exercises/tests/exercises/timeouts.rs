//! `timeouts`, against all delays and losses.

use crate::kit::{Answers, Sweep, given};
use exercises::{Exercise, Instance};

/// `start` says when the timer starts, for a heartbeat that leaves at 0 and has that delay.
fn answer(instance: &Instance, _: &Exercise, start: fn(i64) -> i64) -> Answers {
    let [period, fastest, slowest, losses] =
        ["period", "fastest", "slowest", "losses"].map(|name| given(instance, name)[0]);
    let delays = || (fastest..=slowest).step_by(10);
    let arrivals =
        (1..=losses + 1).flat_map(|beat| delays().map(move |delay| beat * period + delay));
    let timeout =
        arrivals.flat_map(|next| delays().map(move |delay| next - start(delay))).max().unwrap();
    let detection = delays().map(|delay| start(delay) + timeout).max().unwrap();
    vec![timeout.to_string(), detection.to_string()]
}

#[test]
fn it_agrees_with_a_solver_of_its_own_and_cannot_be_guessed() {
    Sweep {
        family: "timeouts",
        solver: |one, it| answer(one, it, |delay| delay),
        check_run: None,
        misconceptions: &[("the timer starts when a heartbeat leaves", |one, it| {
            answer(one, it, |_| 0)
        })],
    }
    .run();
}
