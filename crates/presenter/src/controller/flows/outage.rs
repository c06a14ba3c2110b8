//! An outage's story and fixes, which are stations of its tour.

use crate::action::Exploring;
use crate::controller::permissions::Kind;
use lessons::goal::deed;
use lessons::outage::{BET, Beat};
use lessons::views::Verdict;

use crate::controller::{Controller, Done, Effect};

impl Controller {
    /// What the page adds to each station of its tour; nothing unless it is an outage.
    pub fn beats(&self) -> &[Beat] {
        &self.views.beats
    }

    /// What the outage adds to the station that the tour is at or approaching.
    pub fn beat(&self) -> Option<&Beat> {
        self.views.beats.get(self.session.tour()?.index)
    }

    /// The same, once the run has arrived there.
    pub fn beat_reached(&self) -> Option<&Beat> {
        let is_there = self.session.tour()?.has_arrived(self.session.run.now_us());
        self.beat().filter(|_| is_there && self.session.run.replay.is_none())
    }

    /// The question and the options of the story's bet, where it is asked. A reader who has seen
    /// more knows the answer.
    pub fn story_bet(&self) -> Option<&(String, Vec<String>)> {
        let bet = self.beat_reached()?.bet.as_ref()?;
        let mut later = self.views.beats.iter().skip(self.last_station + 1);
        let is_known = later.any(|beat| self.progress.reached.contains_key(&beat.id));
        (!is_known && !self.progress.bets.contains_key(BET)).then_some(bet)
    }

    /// A fix that is known to be beatable is never green, for as long as the reader keeps its settings.
    pub(crate) fn qualified(&self, verdict: Verdict) -> Verdict {
        let mut beatable = self.beats().iter().flat_map(|beat| &beat.beatable);
        let has_fix = beatable.any(|name| self.session.run.is_scenario(name));
        let is_changed = || {
            self.session.run.timeline.borrow().journal().iter().any(|entry| {
                deed(&entry.what) == "param" && !self.session.run.scenario.journal.contains(entry)
            })
        };
        match verdict {
            Verdict::Holds(words) if has_fix && !is_changed() => Verdict::Beatable(words),
            verdict => verdict,
        }
    }

    pub(crate) fn bet_on_story(&mut self, option: u8) -> Done {
        if self.story_bet().is_none() {
            return Ok(());
        }
        self.progress.bets.insert(BET.to_owned(), option);
        self.effects.push(Effect::Save);
        self.begin_tour_at(self.last_station + 1)
    }

    /// Plays the station of this name, or starts the search of this attack.
    pub(crate) fn play_beat(&mut self, id: &str) -> Done {
        self.admit(Kind::Open)?;
        if let Some(index) = self.views.beats.iter().position(|beat| beat.id == id) {
            return self.begin_tour_at(index);
        }
        match self.lesson.experiment(id).filter(|experiment| experiment.search.is_some()) {
            Some(_) => self.explore(Exploring::Goal(id.to_owned())),
            None => Ok(()),
        }
    }

    pub(crate) fn credit_beat(&mut self) {
        let Some(id) = self.beat_reached().map(|beat| beat.id.clone()) else { return };
        if self.progress.reached.insert(id, true).is_none() {
            self.effects.push(Effect::Save);
        }
    }
}
