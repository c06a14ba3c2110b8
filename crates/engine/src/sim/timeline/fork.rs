//! A copy of a run to try things on, and the display names that every copy keeps.

use super::{Branch, Entry, Timeline};
use crate::sim::{DisplayNames, Error};

impl Timeline {
    /// The run up to the present, without its future and its other branches. The copy is for playing
    /// on: rewinding it replays from the beginning.
    pub fn fork(&self) -> Timeline {
        let mut record = self.record.clone();
        record.truncate(self.step_count());
        let branch = Branch {
            id: 0,
            parent: None,
            journal: self.journal().to_vec(),
            end: (self.step_count(), self.now_us()),
        };
        Timeline {
            setup: self.setup.clone(),
            clock: self.clock.clone(),
            pulse: self.pulse.clone(),
            follower: self.follower.clone(),
            record,
            done: self.done,
            branches: vec![branch],
            active: 0,
            snapshots: self.snapshots.first().cloned().into_iter().collect(),
            spacing: self.spacing,
            skipped: self.skipped,
            rewrites: 0,
            final_account: None,
        }
    }

    /// As [`fork`](Self::fork), but the copy goes on to do what the journal has yet to do.
    pub fn fork_with_script(&self) -> Timeline {
        let mut copy = self.fork();
        copy.branches[0].journal.clone_from(&self.branch().journal);
        copy
    }

    /// A run at its beginning, with the same setup and display names, and this journal.
    pub fn with_journal(&self, journal: Vec<Entry>) -> Result<Timeline, Error> {
        let mut run = Timeline::new(self.setup.clone(), journal)?;
        run.show_names(self.display_names());
        Ok(run)
    }

    /// Gives the run display names. Call it before the run plays: what is recorded keeps its words.
    pub fn show_names(&mut self, names: DisplayNames) {
        self.clock.show_names(names);
        self.snapshots.iter_mut().for_each(|snapshot| snapshot.clock.show_names(names));
    }

    /// Changes the display names in mid-run. It plays its past again, so that its record has the new words.
    pub fn rename(&mut self, names: DisplayNames) -> Result<(), Error> {
        let at = self.at();
        let skipped = self.skipped;
        self.show_names(names);
        self.snapshots.truncate(1);
        self.switch(self.branch().id)?;
        self.seek_at(at)?;
        self.skipped = skipped;
        Ok(())
    }

    /// The names that it was given.
    pub fn display_names(&self) -> DisplayNames {
        self.clock.world().display_names
    }

    /// Ends the active branch here, and drops what its journal has yet to do.
    pub fn forget_script(&mut self) {
        self.forget_future();
        self.branches[self.active].journal.truncate(self.done);
    }
}
