//! Whether a user who keeps asking gets an answer, whatever a fault has left half done.

use super::timed::Player;
use super::{NoPass, Phase, insistent};
use crate::brief::Spec;
use crate::design::Design;
use crate::serving::DEADLINE_US;
use crate::system::{Part, System};
use engine::sim::sorted::sort_by_key;
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Clock, Intervention, Position};
use scenario::Scenario;
use scenario::words::count;

/// A design that polls has too many pairs of faults to try them all.
const PAIRS_MAX: u64 = 10_000;

/// A lost message, or a crash with its restart.
type Fault = Vec<Entry>;

/// Plays the good day with each single fault, then with each pair, and says how many that were.
pub fn after_faults(spec: &Spec, design: &Design) -> Result<String, NoPass> {
    let day = insistent(spec.good_day(design));
    let mut singles = Vec::new();
    for fault in play(&day)? {
        let run = with(&day, fault);
        singles.push((play(&run)?, run));
    }

    let mut pairs = singles
        .iter()
        .flat_map(|(faults, run)| faults.iter().map(move |fault| with(run, fault.clone())));
    let mut played = 0;
    for run in pairs.by_ref().take(PAIRS_MAX as usize) {
        play(&run)?;
        played += 1;
    }

    let which = if pairs.next().is_none() { "all" } else { "only the first" };
    let pairs = count(played, "pair");
    Ok(format!(
        "A lost message or a crash at each step of a good day, and {which} {pairs} of them. A user who kept asking got an answer."
    ))
}

fn with(run: &Scenario, fault: Fault) -> Scenario {
    let mut run = run.clone();
    run.journal.extend(fault);
    sort_by_key(&mut run.journal, |entry| entry.at);
    run
}

/// Fails if somebody has no answer by the deadline. Returns the faults that could follow the run's own.
fn play(run: &Scenario) -> Result<Vec<Fault>, NoPass> {
    let is_fault =
        |entry: &&Entry| matches!(&entry.what, Intervention::Do(choice) if choice.is_fault());
    let last_fault_us = run.journal.iter().rfind(is_fault).map_or(0, |entry| entry.at.time_us);
    let end_us = run.journal.last().map_or(0, |entry| entry.at.time_us) + DEADLINE_US + 1;

    let mut player = Player::new(Phase::Retry, run)?;
    let mut faults = Vec::new();
    while player.step(end_us)? {
        if player.clock.world().now_us() > last_fault_us {
            faults.extend(possible_now(&player.clock));
        }
    }
    player.require_answers()?;
    Ok(faults)
}

/// What the last event has sent may be lost, and its node may crash, unless that is a user.
fn possible_now(clock: &Clock) -> impl Iterator<Item = Fault> {
    let entry = move |later: u32, choice| Entry {
        at: Position { time_us: clock.world().now_us(), after: clock.at_this_instant() + later },
        what: Intervention::Do(choice),
    };
    let node = clock.actor();
    let may_crash = System::of(clock.world().params()).part(node) != Part::User;
    let crash =
        may_crash.then(|| vec![entry(0, Choice::Crash(node)), entry(1, Choice::Restart(node))]);
    clock.sent().map(move |flight| vec![entry(0, Choice::Drop(flight.id))]).chain(crash)
}
