//! The timed runs that a task's file writes itself.

use super::faults::Ending;
use super::meter::Meter;
use super::player::{Player, Subject};
use crate::Run;
use engine::check::adversary::Timed;

/// Plays the steps of the run with this number. After them, all that is promised must get done.
pub fn run(subject: &Subject, meter: &Meter<'_>, number: u64, steps: Vec<Timed>) -> Ending {
    let example = subject.script.example();
    let run = Run { seed: example.seed + number, ..example };
    let Some(mut player) = Player::new(subject, meter, &run, false) else { return Ending::Spent };

    let played = steps.into_iter().try_for_each(|(time_us, what)| player.act(time_us, what));
    Ending::of(player, played)
}
