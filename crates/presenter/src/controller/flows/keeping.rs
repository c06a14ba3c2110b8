//! Writing down the reader's work, for the page's address and for a reload. `resuming` reads it again.

use crate::action::{SPEEDS, Tab};
use crate::controller::Controller;
use crate::controller::kept::{Kept, KeptBranch, KeptRun};
use engine::sim::Position;
use engine::sim::timeline::Branch;
use judge::format::lines;
use scenario::link::{self, LINK_CHARS_MAX};
use scenario::{Bookmark, Invalid, Scenario};
use std::rc::Rc;

const TOO_LONG: &str = "This run is too long for a link, so a reload would lose it. \
                        To save its events, choose Share, and then Download.";

impl Controller {
    /// Whether the reader's work can be written down now. A replay has yet to reach it, and a copy
    /// stands in its place.
    pub fn can_keep(&self) -> bool {
        self.run.opening.is_none() && !self.is_trying() && !self.shows_rule()
    }

    /// The reader's work. The error says why the run cannot be kept.
    pub fn keep(&self) -> Result<Kept, String> {
        Ok(Kept {
            open: self.keep_run()?,
            aside: self.aside.clone().filter(|aside| aside.kept.is_some()),
            note: self.teach.note.clone(),
            are_clients_silent: !self.asks_again,
        })
    }

    /// Notes that the page's address opens the run as it is now.
    pub(crate) fn note_addressed(&mut self) {
        let difference = self.comparison.difference().or(self.once_open.compares);
        self.addressed = (Rc::clone(&self.run.scenario), difference);
    }

    /// Whether neither the address that the reader came by nor the lesson's text leads to this run.
    fn is_changed(&self) -> bool {
        let (scenario, difference) = &self.addressed;
        let has_other_start = if self.run.scenario == *scenario {
            self.comparison.difference() != *difference
        } else {
            let is_set_up = self.attempt.is_none() && self.run.has_own_setup();
            is_set_up || self.run.name.is_none() || self.comparison.difference().is_some()
        };
        let has_note = !self.teach.note.is_empty() && self.tour().is_none();
        has_other_start || has_note || !self.run.is_as_opened()
    }

    /// The open run; `None` if it has nothing of the reader's.
    pub(crate) fn keep_run(&self) -> Result<Option<KeptRun>, String> {
        let run = &self.run;
        // A solution comes back as a run without a name, in which nothing earns credit.
        let is_own = self.attempt.as_ref().is_none_or(|attempt| !attempt.is_shown);
        let experiment = self.begun_attempt().and(self.experiment()).filter(|_| is_own);
        let history = run.edited.as_deref().filter(|_| is_own);
        let is_changed = self.is_changed();
        if !is_changed && experiment.is_none() && history.is_none() {
            return Ok(None);
        }

        let typed = self.teach.plain_note();
        let note = if typed.is_empty() { run.sent.note.clone() } else { typed };
        let written = run.written.as_ref().map(|written| readable(link::encode(written)));
        let timeline = run.timeline.borrow();
        let branches = timeline.branches().iter().map(|branch| self.keep_branch(branch));

        Ok(Some(KeptRun {
            link: readable(run.handle().link(note, self.comparison.difference()))?,
            start: readable(link::encode_with(&run.scenario, &run.sent))?,
            written: written.transpose()?,
            branches: branches.collect::<Result<_, _>>()?,
            branch: timeline.branch().id,
            experiment: experiment.map(|(experiment, _)| experiment.id.clone()),
            // Settings and Share hold no result, and would cover the run.
            tool: self.open_tool().filter(|tab| tab.group().is_some()).map(Tab::id),
            speed: SPEEDS.get(usize::from(self.look.speed)).map(|(.., label)| (*label).to_owned()),
            search: self.explore.search.to_text(),
            history: history.map(lines::print),
            name: run.name.clone().filter(|_| is_own),
            title: run.title.to_string(),
            note: run.note.to_string(),
            is_sent: run.is_sent,
            is_chosen: run.is_chosen,
            is_of_section: run.is_of_section,
            is_changed,
            is_paused: self.player.is_paused(),
            is_bet_open: self.is_bet_open(),
        }))
    }

    fn keep_branch(&self, branch: &Branch) -> Result<KeptBranch, String> {
        let (steps, time_us) = branch.end;
        let scenario = Scenario {
            journal: branch.journal.clone(),
            moment: Bookmark { at: Position { time_us, after: 0 }, fingerprint: None },
            ..(*self.run.scenario).clone()
        };
        let is_added = |place: &usize| self.run.added.contains(&branch.journal[*place]);

        Ok(KeptBranch {
            link: readable(link::encode(&scenario))?,
            steps,
            parent: branch.parent,
            added: (0..branch.journal.len()).filter(is_added).collect(),
        })
    }
}

/// A link, unless the decoder would refuse it.
fn readable(encoded: Result<String, Invalid>) -> Result<String, String> {
    let text = encoded.map_err(|why| format!("A reload would lose this run. {why}"))?;
    if "#s=".len() + text.len() > LINK_CHARS_MAX {
        return Err(TOO_LONG.to_owned());
    }
    Ok(text)
}
