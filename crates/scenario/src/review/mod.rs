//! A design review: what the customers get in two setups under the same faults, over many seeds.
//!
//! - `trial`: one run. `roles`: whom its faults hit.

mod roles;
mod trial;

use crate::Scenario;
use crate::compare::Difference;
use engine::sim::account::Strip;
use engine::sim::customers::Place;
use engine::sim::timeline::Entry;
use engine::sim::{Clock, Error, Setup};
use serde::{Deserialize, Serialize};
use trial::{Pattern, Trial};

/// A review plays the seeds from 1 to this.
pub const SEEDS: usize = 100;

/// What the customers got in one run, from its first fault on.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Got {
    /// The requests that are over.
    pub requests: u32,
    /// Those that were refused or unanswered.
    pub failed: u32,
    /// The stale reads and the lost writes.
    pub wrong: u32,
    /// The lost writes alone.
    pub lost: u32,
    /// The greatest age of a stale read.
    pub oldest_ms: u32,
    /// The longest outage at each place, in the order of the reader's run.
    pub outages_us: Vec<u64>,
    /// The median wait for an answer, if there was any.
    pub median_us: Option<u64>,
    /// The 99th percentile.
    pub p99_us: Option<u64>,
}

/// One of the two setups.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Side {
    /// The names of its places.
    pub places: Vec<String>,
    /// What its customers got with the reader's own seed.
    pub strip: Strip,
    /// By how much the faults came later in that run, because it had no leader yet.
    pub delay_us: u64,
    /// What they got with each seed so far.
    pub runs: Vec<Got>,
}

/// A review as far as it has come.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Reviewed {
    /// The reader's setup, and the other.
    pub sides: [Side; 2],
    /// When the first fault comes in the reader's run, in virtual microseconds; 0 if it has none.
    pub from_us: u64,
    /// Up to when that run is watched.
    pub until_us: u64,
    /// The index of the leader's place at the first fault, if there is a leader.
    pub leaders_place: Option<usize>,
}

impl Reviewed {
    /// How many seeds have been played.
    pub fn seeds(&self) -> usize {
        self.sides[1].runs.len()
    }
}

/// A review under way. Errors are sentences for the reader.
pub struct Review {
    pattern: Pattern,
    setups: [(Setup, Vec<Entry>); 2],
    reviewed: Reviewed,
}

impl Review {
    /// Plays both setups with the scenario's own seed.
    pub fn new(scenario: &Scenario, difference: Difference) -> Result<Self, String> {
        if scenario.params.customers().is_none() {
            return Err("A review needs customers. Turn them on in Settings.".to_owned());
        }
        let other = difference.other(scenario, &scenario.journal).map_err(|why| why.to_string())?;
        let unchecked = |scenario: &Scenario| {
            let setup = scenario.setup().map_err(|why| why.to_string())?;
            Ok::<_, String>((Setup { checked: false, ..setup }, scenario.journal.clone()))
        };
        let setups = [unchecked(scenario)?, unchecked(&other.scenario)?];
        let pattern = Pattern::of(scenario, &setups[0].0).map_err(|why| why.to_string())?;

        let side = |(setup, journal): &(Setup, Vec<Entry>)| {
            let Trial { strip, delay_us, .. } = pattern.play(setup, journal)?;
            let places = places(setup)?.into_iter().map(|place| place.name).collect();
            Ok(Side { places, strip, delay_us, runs: Vec::new() })
        };
        let text = |why: Error| why.to_string();
        let sides = [side(&setups[0]).map_err(text)?, side(&setups[1]).map_err(text)?];

        let own_places = places(&setups[0].0).map_err(text)?;
        let leader = pattern.leader_at(pattern.from_us);
        let leaders_place =
            leader.and_then(|node| own_places.iter().position(|place| place.nodes.contains(&node)));
        let Pattern { from_us, until_us, .. } = pattern;
        Ok(Review {
            pattern,
            setups,
            reviewed: Reviewed { sides, from_us, until_us, leaders_place },
        })
    }

    /// Plays both setups with the next seed, unless all are done. Returns all so far.
    pub fn go_on(&mut self) -> Result<&Reviewed, String> {
        let seed = self.reviewed.seeds() + 1;
        if seed <= SEEDS {
            for ((setup, journal), side) in self.setups.iter_mut().zip(&mut self.reviewed.sides) {
                setup.seed = seed as u64;
                side.runs
                    .push(self.pattern.play(setup, journal).map_err(|why| why.to_string())?.got);
            }
        }
        Ok(&self.reviewed)
    }

    /// Plays all seeds.
    pub fn finish(mut self) -> Result<Reviewed, String> {
        while self.go_on()?.seeds() < SEEDS {}
        Ok(self.reviewed)
    }
}

fn places(setup: &Setup) -> Result<Vec<Place>, Error> {
    Ok(Clock::new(setup)?.world().places())
}
