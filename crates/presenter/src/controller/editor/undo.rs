//! Undo and Redo in free play.

use crate::action::Editing;
use crate::controller::authors::is_same;
use crate::controller::experiment::Cause;
use crate::controller::open_run::OpenRun;
use crate::controller::{Controller, Done, error_text};
use crate::director::Director;
use crate::moment::Moment;
use crate::narrator::Sentence;
use crate::scrubber::Scale;
use engine::sim::DisplayNames;
use engine::sim::timeline::{Branch, Entry};

/// The most versions that are kept. Beyond them, as after a reload, Undo takes moves out of the journal.
const STEPS_MAX: usize = 100;

/// A run as the reader has had it.
pub struct Version {
    branches: Vec<Branch>,
    branch: u32,
    moment: Moment,
    added_by_page: Vec<Entry>,
    said: Option<Sentence>,
    /// The names that `said` has.
    names: DisplayNames,
}

impl Version {
    pub fn of(run: &OpenRun) -> Self {
        let timeline = run.timeline.borrow();
        Version {
            branches: timeline.branches().to_vec(),
            branch: timeline.branch().id,
            moment: Moment::now(&timeline),
            added_by_page: run.added_by_page.clone(),
            said: run.said.clone(),
            names: timeline.display_names(),
        }
    }
}

impl OpenRun {
    fn is_given(&self, entry: &Entry) -> bool {
        self.scenario.journal.iter().any(|given| is_same(given, entry))
    }

    fn is_made_here(&self, entry: &Entry) -> bool {
        !self.is_given(entry) && !self.added_by_page.iter().any(|added| is_same(added, entry))
    }
}

/// The versions to which Undo and Redo lead. The next of each is its last.
#[derive(Default)]
pub struct Versions {
    earlier: Vec<Version>,
    undone: Vec<Version>,
}

impl Versions {
    /// Notes what the run was before a move or an edit.
    pub fn note(&mut self, before: Version) {
        if self.earlier.len() == STEPS_MAX {
            self.earlier.remove(0);
        }
        self.earlier.push(before);
        self.undone.clear();
    }
}

/// Which of the two buttons have something to do.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct UndoOffer {
    /// Whether Undo has.
    pub can_undo: bool,
    /// Whether Redo has.
    pub can_redo: bool,
}

impl Controller {
    /// `None` until the reader has made a move in free play.
    pub fn undo_offer(&self) -> Option<UndoOffer> {
        let Versions { earlier, undone } = &self.session.versions;
        let can_undo = !earlier.is_empty() || self.last_move_us().is_some();
        let offer = UndoOffer { can_undo, can_redo: !undone.is_empty() };
        let is_shown = (offer.can_undo || offer.can_redo) && self.session.local_viewer.is_none();
        (is_shown && self.is_free_play()).then_some(offer)
    }

    /// Undoes the last move or edit, or with `is_redo` makes it again. A selected chip stays selected,
    /// and its bar keeps its scale.
    pub(crate) fn change_version(&mut self, is_redo: bool) -> Done {
        let selected = self.session.slide.as_ref().map(|slide| slide.chip().what.clone());
        let pin = self.session.slide.as_ref().and_then(|slide| slide.pin);
        self.put_down_chip()?;

        let last_move_us = self.last_move_us().filter(|_| !is_redo);
        let Versions { earlier, undone } = &mut self.session.versions;
        let (from, to) = if is_redo { (undone, earlier) } else { (earlier, undone) };
        if let Some(version) = from.pop() {
            to.push(Version::of(&self.session.run));
            self.note_move(false);
            self.go_to_version(version)?;
        } else if let Some(time_us) = last_move_us {
            to.push(Version::of(&self.session.run));
            self.note_move(false);
            self.take_back_from(time_us)?;
        }

        let chip = self.chips().into_iter().rfind(|chip| Some(&chip.what) == selected.as_ref());
        chip.map_or(Ok(()), |chip| self.edit(Editing::Select(chip.gesture)))?;
        pin.map_or(Ok(()), |(time_us, share)| self.edit(Editing::Pin(time_us, share)))
    }

    /// When the reader made their last move. A sender's moves are part of the run's scenario.
    fn last_move_us(&self) -> Option<u64> {
        let run = &self.session.run;
        let timeline = run.timeline.borrow();
        let last = timeline.branch().journal.iter().rfind(|entry| run.is_made_here(entry))?;
        Some(last.at.time_us)
    }

    /// Goes back to this time, and removes the moves and the extra requests from there on.
    fn take_back_from(&mut self, time_us: u64) -> Done {
        let run = &mut self.session.run;
        let mut journal = run.timeline.borrow().branch().journal.clone();
        journal.retain(|entry| entry.at.time_us < time_us || run.is_given(entry));
        if !journal.iter().any(|entry| run.is_made_here(entry)) {
            journal.clone_from(&run.scenario.journal);
        }
        run.added_by_page.retain(|entry| journal.contains(entry));
        run.change(|timeline| timeline.rewrite(journal)).map_err(error_text)?;

        self.tell_anew();
        self.seek(|timeline| timeline.seek_time(time_us))
    }

    pub(super) fn go_to_version(&mut self, version: Version) -> Done {
        let Version { branches, branch, moment, added_by_page, said, names } = version;
        self.session.run.added_by_page = added_by_page;
        let restored = self.session.run.change(|run| run.restore_branches(branches, branch));
        restored.map_err(error_text)?;

        // Key moments are chosen at the run's end.
        self.tell_anew();
        self.seek(|timeline| moment.seek(timeline))?;
        if names == self.session.run.timeline.borrow().display_names() {
            self.session.run.said = said;
        } else {
            self.say_again(said);
        }
        Ok(())
    }

    /// Forgets how the run was told, since it has another past now.
    pub(super) fn tell_anew(&mut self) {
        self.session.director = Director::after(self.scene_steps(true));
        self.session.run.scale = Scale::default();
        self.session.player.stop();
        self.changed(Cause::Seek);
    }
}
