//! Going on with a run that `keeping` has written down: at its place, after a reload, or after Back.
//!
//! The run opens as it once began, and its replay goes on through the reader's branches. So Reset,
//! goals, and captions tell script from moves as before.

use super::opening::OldRun;
use crate::action::{SPEEDS, Tab};
use crate::controller::kept::{Aside, Kept, KeptRun};
use crate::controller::open_run::OpenRun;
use crate::controller::replay::{Replay, notice};
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Effect, Place, Places, Session, TextPart};
use scenario::Scenario;
use scenario::link::{self, Source};
use scenario::search::Search;
use std::rc::Rc;

const CHANGED: &str = "The site has been updated, and your experiment has changed. This is your \
                       run so far. To reach the goal, start the experiment again.";
const UNREADABLE: &str = "Your run could not be brought back, so this is a new one.";

impl Controller {
    /// Takes over the runs that the reader has left on this page.
    pub(crate) fn restore(&mut self, places: Places) {
        for (_, run) in places.iter() {
            self.bets.recall(run);
        }
        self.places = places;
    }

    /// Shows what was on the stage at an address. If that was nothing special, its `fragment` says.
    pub(crate) fn resume(&mut self, mut kept: Kept, fragment: &str) -> Done {
        if let Some(trail) = &kept.story {
            return self.open_story(trail);
        }
        self.has_extra_requests = !kept.are_clients_silent;
        self.migrate(&mut kept);
        let Some(place) = kept.place else { return self.follow_address(fragment) };

        self.addressed.place = None;
        let Some(mut open) = kept.open else { return self.visit(&place, None) };
        self.keep_at_place()?;
        // The reader may have gone on at this place since they were at this address.
        let later = self.places.take(&place, open.text_part.as_ref());
        match later.filter(|later| later.link != open.link) {
            Some(later) if later.experiment.is_some() => open = later,
            Some(later) if !later.is_unchanged => self.places.put(place.before(), later),
            _ => {}
        }
        if open.tool.is_none() && link::difference(&open.link).is_some() {
            open.tool = Some(Tab::Compare.id());
        }
        let next = self.resumed_session(place, open)?;
        self.open(next, OldRun::Dropped)
    }

    /// Gives places to the runs of a release that knew none.
    fn migrate(&mut self, kept: &mut Kept) {
        if let Some(open) = kept.open.as_mut().filter(|_| kept.place.is_none()) {
            open.typed_note.clone_from(&kept.note);
            kept.place = Some(open.likely_place());
        }
        for run in kept.tries.drain(..) {
            self.places.put(run.likely_place(), run);
        }
        if let Some(Aside { replaced_by, kept: Some(run) }) = kept.aside.take() {
            let replaced = kept.place.as_ref().filter(|_| replaced_by == "Setting");
            self.places.put(replaced.map_or(run.likely_place(), Place::before), run);
        }
    }

    /// Takes the run that waits at a place, unless the place's own is the same.
    pub(super) fn kept_session(
        &mut self,
        place: &Place,
        text_part: Option<&TextPart>,
    ) -> Result<Option<Session>, String> {
        let is_link = matches!(place, Place::Link(_));
        let kept = self.places.take(place, text_part).filter(|run| !(is_link && run.is_unchanged));
        let place = if let Place::Before(place) = place { place } else { place };
        kept.map(|run| self.resumed_session(place.clone(), run)).transpose()
    }

    fn resumed_session(&mut self, place: Place, kept: KeptRun) -> Result<Session, String> {
        let run = self.resumed_run(&kept).ok_or(UNREADABLE)?;
        // Only a run that still counts as one of the lesson's scenarios earns a goal.
        let index = kept.experiment.as_deref().and_then(|id| self.experiment_index(id));
        let mut next = match index.filter(|index| self.opens(*index, &run, &kept.summary)) {
            Some(index) => self.experiment_session(index, run, kept.summary.is_solution, None),
            None => self.session_as_at_origin(place, run),
        };
        self.bets.recall(&kept);

        if let Some(searched) = &kept.searched {
            next.explore = Rc::clone(searched);
        } else if let Some(search) = Search::from_text(&kept.search) {
            Rc::make_mut(&mut next.explore).search = search;
        }
        if let Some(tab) = kept.tool.as_deref().and_then(Tab::from_id) {
            next.show_tool(tab);
        }
        let speed = SPEEDS.iter().position(|(.., label)| kept.speed.as_deref() == Some(label));
        next.view_state.speed = speed.map_or(next.view_state.speed, |index| index as u8);
        Rc::make_mut(&mut next.teach).note.clone_from(&kept.typed_note);
        next.order = kept.order;
        next.made_at.clone_from(&kept.text_part);
        next.once_open.compares = link::difference(&kept.link);
        next.once_open.resumes = Some(Box::new(kept));
        Ok(next)
    }

    fn resumed_run(&self, kept: &KeptRun) -> Option<OpenRun> {
        let mut run = OpenRun::shared(self.topic, &kept.start, Source::Link).ok()?;
        run.title = kept.title.as_str().into();
        run.note = kept.note.as_str().into();
        run.source.origin = link::origin(&kept.link);
        run.source.opened_by = match () {
            () if kept.is_sent => OpenedBy::SharedLink,
            () if kept.is_chosen => OpenedBy::LessonLink,
            () if kept.is_of_section => OpenedBy::Section,
            () => OpenedBy::Page,
        };

        // If an update has changed the scenario, the run is no longer the lesson's.
        if let Some(origin) = &run.source.origin
            && let Some(base) =
                self.as_page_gives(&origin.scenario, run.scenario.params.customers().is_some())
            && kept.base.as_deref().and_then(|text| self.decode(text)).as_ref() == Some(&base)
        {
            run.source.name.clone_from(&kept.name);
            run.source.base = Some(Rc::new(base));
        }

        let mut replay = Replay::to(run.scenario.moment.at);
        for (id, branch) in kept.branches.iter().enumerate() {
            let scenario = self.decode(&branch.link)?;
            let added = branch.added.iter().filter_map(|index| scenario.journal.get(*index));
            run.added_by_page.extend(added.cloned());
            if id == 0 {
                *run.timeline.borrow_mut() = scenario.timeline().ok()?;
            }
            replay.add_branch(branch, scenario);
        }
        replay.end_at(kept.branch, self.decode(&kept.link)?.moment.at);
        Some(OpenRun { replay: Some(replay), ..run })
    }

    pub(super) fn decode(&self, text: &str) -> Option<Scenario> {
        link::decode(text, std::slice::from_ref(self.topic)).ok()
    }

    /// Brings back what the replay alone does not, once it has ended.
    pub(super) fn finish_resuming(&mut self, kept: KeptRun) -> Done {
        let present = self.decode(&kept.link).ok_or(UNREADABLE)?;
        self.notice = notice(&present, &self.session.run.timeline.borrow());
        self.effects.extend(kept.history.map(Effect::ReadHistory));
        if kept.is_paused {
            self.session.player.pause();
        } else {
            self.session.player.unpause();
        }

        match self.session.overlay.attempt_mut() {
            Some(attempt) => attempt.recall(&kept.summary),
            None if kept.experiment.is_some() => return Err(CHANGED.to_owned()),
            None => {}
        }
        Ok(())
    }

    /// Gives up on a run that takes too long to replay.
    pub(crate) fn stop_replay(&mut self) -> Done {
        self.effects.extend([Effect::ForgetAddress, Effect::Focus("play".to_owned())]);
        self.open(self.original(&self.first_place())?, OldRun::Dropped)?;
        self.note_addressed();
        Ok(())
    }
}
