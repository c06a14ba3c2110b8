//! The runs that follow a script: the good day, which sets the price, and the rush.

use super::{Failure, NoPass, Phase, fail, insistent};
use crate::audit::{self, SERVED_PERCENT_MIN};
use crate::brief::{APART_US, Rush, Spec};
use crate::design::Design;
use crate::machine::message::Message;
use crate::serving::{self, DEADLINE_US};
use engine::sim::{Clock, timeline};
use scenario::Scenario;

/// How many rushes are played.
const SEEDS: u64 = 20;
/// How many are played at each other load.
const OTHER_SEEDS: u64 = 3;
/// How long after its last request a good day's work must have ended.
const EVENING_US: u64 = 10_000_000;
/// A design that makes more calls than this, on a good day or in any other run, goes round in a loop.
const DAY_CALLS_MAX: u64 = 500;
const CALLS_MAX: u64 = 20_000;

/// A run that is played without a record.
pub struct Player<'a> {
    phase: Phase,
    run: &'a Scenario,
    pub clock: Clock,
    /// How much of the journal is done.
    done: usize,
    calls: u64,
}

impl<'a> Player<'a> {
    pub fn new(phase: Phase, run: &'a Scenario) -> Result<Self, NoPass> {
        Ok(Player { phase, run, clock: Clock::new(&run.setup()?)?, done: 0, calls: 0 })
    }

    /// Plays the next event, if one is due. Fails if an invariant breaks, or the calls get out of hand.
    pub fn step(&mut self, until_us: u64) -> Result<bool, NoPass> {
        let journal = &self.run.journal;
        if !timeline::step(&mut self.clock, journal, &mut self.done, &mut 0, until_us, None)? {
            self.clock.advance(until_us);
            return Ok(false);
        }

        // A plain transaction takes several calls, and counts once like any other.
        let counts = |message: &&Message| {
            let Message::Call(call) = message else { return false };
            !call.job.handler(&self.run.params).is_joined(call.job.at.into())
        };
        let sent = self.clock.sent().filter_map(|flight| flight.payload.downcast_ref());
        self.calls += sent.filter(counts).count() as u64;

        let calls_max = if self.phase == Phase::GoodDay { DAY_CALLS_MAX } else { CALLS_MAX };
        self.require(self.clock.world().check(0).is_none() && self.calls <= calls_max)?;
        Ok(true)
    }

    fn play_to(&mut self, until_us: u64) -> Result<(), NoPass> {
        while self.step(until_us)? {}
        Ok(())
    }

    pub fn require_answers(&self) -> Result<(), NoPass> {
        self.require(serving::insisting(&self.clock.world().cluster()).is_none())
    }

    fn require(&self, holds: bool) -> Result<(), NoPass> {
        if holds { Ok(()) } else { fail(self.phase, self.run, self.clock.world().now_us()) }
    }
}

/// The round trips of a good day. Each request must be served before the next one is made.
pub fn price(spec: &Spec, design: &Design) -> Result<u64, NoPass> {
    let run = spec.good_day(design);
    let mut player = Player::new(Phase::GoodDay, &run)?;
    for request in &run.journal {
        player.play_to(request.at.time_us + APART_US - 1)?;
        player.require(audit::unserved(&player.clock.world().cluster()).is_none())?;
    }

    player.play_to(player.clock.world().now_us() + EVENING_US)?;
    player.require(audit::owed(player.clock.world()).is_none())?;
    Ok(player.calls)
}

/// Plays the rush with each seed, and says what was asked of it.
pub fn rushes(spec: &Spec, rush: &Rush, design: &Design) -> Result<String, NoPass> {
    let Rush { rate, seconds, .. } = rush;
    for run in (0..SEEDS).filter_map(|seed| spec.rush(design, seed)) {
        keeps_up(rush, &run)?;
    }

    Ok(format!(
        "{SEEDS} rushes of {rate} reads a second, each {seconds} s long. In their last seconds, at least {SERVED_PERCENT_MIN}% were served within 1 s, and the database kept up."
    ))
}

/// Plays a rush to its end.
fn keeps_up<'a>(rush: &Rush, run: &'a Scenario) -> Result<Player<'a>, NoPass> {
    let mut player = Player::new(Phase::Rush, run)?;
    player.play_to(u64::from(rush.seconds) * 1_000_000)?;
    player.require(audit::overload(&player.clock.world().cluster()).is_none())?;
    Ok(player)
}

/// Demands a value for every read of a rush without a timeout, unless the brief allows shedding.
pub fn whole_crowds(spec: &Spec, rush: &Rush, design: &Design) -> Result<Option<String>, NoPass> {
    if spec.system.may_shed() {
        return Ok(None);
    }

    for run in (0..SEEDS).filter_map(|seed| spec.rush(design, seed)).map(insistent) {
        let mut player = keeps_up(rush, &run)?;
        player.play_to(player.clock.world().now_us() + DEADLINE_US)?;
        player.require_answers()?;
    }
    Ok(Some(
        "While no step had timed out, nobody in those rushes was dropped or turned away."
            .to_owned(),
    ))
}

/// Plays the rush at each of the brief's other loads.
pub fn other_loads(spec: &Spec, rush: &Rush, design: &Design) -> Result<Option<String>, NoPass> {
    let mut tried = Vec::new();
    for &(rate, items) in &rush.other_loads {
        for run in (0..OTHER_SEEDS).filter_map(|seed| spec.rush_at(design, seed, (rate, items))) {
            let Err(mut why) = keeps_up(rush, &run) else { continue };
            if let NoPass::Failed(Failure { says, .. }) = &mut why {
                *says = format!("This one reads {items} items, {rate} times a second. {says}");
            }
            return Err(why);
        }
        tried.push(format!("{rate} a second of {items} items"));
    }

    let sentence = format!("{OTHER_SEEDS} rushes at each other load: {}.", tried.join(", "));
    Ok((!tried.is_empty()).then_some(sentence))
}
