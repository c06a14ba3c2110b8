//! When a bet is decided, and how.

use crate::Bet;
use crate::goal::{Condition, occurrences};
use engine::sim::Timeline;
use scenario::Scenario;

/// Events that are played ahead at most, to see whether an option can still come true.
const EVENTS_AHEAD_MAX: u32 = 50_000;
/// How much of a solution is played before its bet is looked at again, in virtual microseconds.
const LOOK_EVERY_US: u64 = 1_000_000;

/// The right answer of a bet, once the run has decided: the option that came true first, or the one
/// without a condition when the time is up. That time counts from `acted_us`, so a slow reader doesn't
/// change the answer.
pub fn settle(bet: &Bet, timeline: &Timeline, since_us: u64, acted_us: u64) -> Option<u8> {
    let options = (0u8..).zip(&bet.options);
    let first = options
        .clone()
        .filter(|(_, option)| !option.when.is_empty())
        .filter_map(|(index, option)| {
            Some((option.when.progress(timeline, since_us).reached_us?, index))
        })
        .min();
    let deadline_us = acted_us.saturating_add(bet.settles_us);
    match first {
        Some((time_us, index)) if time_us <= deadline_us => Some(index),
        _ if timeline.now_us() >= deadline_us => {
            options.clone().find(|(_, option)| option.when.is_empty()).map(|(index, _)| index)
        }
        _ => None,
    }
}

/// The option without a condition, if playing on would make none of the others true in time.
pub fn settle_early(bet: &Bet, timeline: &Timeline, since_us: u64, acted_us: u64) -> Option<u8> {
    let mut ahead = timeline.fork();
    ahead.play_to(acted_us.saturating_add(bet.settles_us), EVENTS_AHEAD_MAX).ok()?;
    let is_open = |index: &u8| {
        bet.options.get(usize::from(*index)).is_some_and(|option| option.when.is_empty())
    };
    settle(bet, &ahead, since_us, acted_us).filter(is_open)
}

/// Whether every option that waits for something begins with a deed that was not done. Such a run is not
/// the one that the bet asks about.
pub fn lacks_its_move(bet: &Bet, timeline: &Timeline, since_us: u64) -> bool {
    let mut firsts = bet.options.iter().filter_map(|option| option.when.steps.first());
    firsts.all(|first| {
        Condition::of(first).deed().is_some() && occurrences(first, timeline, since_us).is_empty()
    })
}

/// The right answer in the run of the experiment's solution.
pub fn in_solution(bet: &Bet, solution: &Scenario) -> Option<u8> {
    let (mut timeline, since_us) = (solution.timeline().ok()?, solution.moment.at.time_us);
    let acted_us = solution.journal.last().map_or(0, |entry| entry.at.time_us).max(since_us);
    loop {
        if let Some(right) = settle(bet, &timeline, since_us, acted_us) {
            return Some(right);
        }
        let (now_us, end_us) = (timeline.now_us(), acted_us.saturating_add(bet.settles_us));
        (now_us < end_us).then_some(())?;
        timeline.seek_time(end_us.min(now_us.max(since_us) + LOOK_EVERY_US)).ok()?;
    }
}
