//! Writing down the reader's work, for its place, the page's address, and a reload. `resuming` reads
//! it again.

use crate::action::{SPEEDS, Tab};
use crate::controller::kept::{Kept, KeptBranch, KeptRun};
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Places, Session};
use engine::sim::Position;
use engine::sim::timeline::Branch;
use judge::format::lines;
use scenario::link::{self, LINK_CHARS_MAX};
use scenario::{Bookmark, Invalid, Scenario};
use std::rc::Rc;

const TOO_LONG: &str = "This run is too long for a link, so a reload or another run would lose it. \
                        To save its events, choose Share, and then Download.";

impl Controller {
    /// What is on the stage. The error says why the run cannot be kept.
    pub fn keep(&self) -> Result<Kept, String> {
        if self.is_in_story() {
            return Ok(Kept { story: Some(self.trail.text().to_owned()), ..Kept::default() });
        }
        let open = (self.has_work() || self.needs_link()).then(|| self.keep_run()).transpose()?;
        let place = &self.session.place;
        let is_unaddressed = place.has_original() && self.addressed.place.as_ref() != Some(place);
        Ok(Kept {
            place: (open.is_some() || is_unaddressed).then(|| place.clone()),
            open,
            are_clients_silent: !self.has_extra_requests,
            ..Kept::default()
        })
    }

    /// All of the reader's runs on this page, with the one that is on the stage.
    pub fn keep_places(&self) -> Places {
        let mut places = self.places.clone();
        if let Some(Ok(run)) = self.has_work().then(|| self.keep_run()) {
            places.put(self.session.place.clone(), KeptRun { tool: None, ..run });
        }
        places
    }

    pub(super) fn keep_run(&self) -> Result<KeptRun, String> {
        let session = &self.session;
        if let Some(kept) = &session.once_open.resumes {
            return Ok((**kept).clone());
        }

        let run = &session.run;
        let typed = session.teach.plain_note();
        let note = if typed.is_empty() { run.extras.note.clone() } else { typed };
        let base = run.source.base.as_ref().map(|base| readable(link::encode(base)));
        let timeline = run.timeline.borrow();
        let branches = timeline.branches().iter().map(|branch| session.keep_branch(branch));
        let tried = self.experiment();
        let has_result = session.explore.asked.is_some() && !session.explore.is_running();

        Ok(KeptRun {
            link: readable(run.handle().link(note, session.comparison.difference()))?,
            start: readable(link::encode_with(&run.scenario, &run.extras))?,
            base: base.transpose()?,
            branches: branches.collect::<Result<_, _>>()?,
            branch: timeline.branch().id,
            order: session.order,
            text_part: session.text_part(),
            experiment: tried.map(|(experiment, _)| experiment.id.clone()),
            summary: tried.map(|(card, attempt)| attempt.summary(card)).unwrap_or_default(),
            // Settings and Share hold no result, and would cover the run.
            tool: session.open_tool().filter(|tab| tab.group().is_some()).map(Tab::id),
            speed: SPEEDS.get(usize::from(session.view_state.speed)).map(|speed| speed.2.into()),
            search: session.explore.search.to_text(),
            searched: has_result.then(|| Rc::clone(&session.explore)),
            history: run.edited.as_ref().map(|copy| lines::print(&copy.history)),
            typed_note: session.teach.note.clone(),
            name: run.source.name.clone(),
            title: run.title.to_string(),
            note: run.note.to_string(),
            is_sent: run.source.is_shared(),
            is_chosen: run.source.opened_by == OpenedBy::LessonLink,
            is_of_section: run.source.is_section(),
            needs_link: self.needs_link(),
            is_unchanged: !self.is_changed(),
            is_paused: session.player.is_paused(),
            is_bet_open: self.is_bet_open(),
        })
    }
}

impl Session {
    /// Whether the reader's work can be written down now. A replay has yet to reach it, and a copy
    /// or a preview stands in its place.
    pub fn can_keep(&self) -> bool {
        self.run.replay.is_none() && !self.shows_copy() && !self.shows_rule() && !self.is_sliding()
    }

    fn keep_branch(&self, branch: &Branch) -> Result<KeptBranch, String> {
        let (steps, time_us) = branch.end;
        let scenario = Scenario {
            journal: branch.journal.clone(),
            moment: Bookmark { at: Position { time_us, after: 0 }, fingerprint: None },
            ..(*self.run.scenario).clone()
        };
        let is_added = |index: &usize| self.run.added_by_page.contains(&branch.journal[*index]);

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
