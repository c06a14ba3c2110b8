//! The same run with another journal. Its snapshots serve up to where the two journals part.

use super::{Branch, Entry, Timeline};
use crate::sim::{Error, limits};

impl Timeline {
    /// A key for whatever remembers this run's events. While it stays the same, the run only grows at
    /// its end. The branch's id alone won't do, since a rewritten branch keeps it.
    pub fn edition(&self) -> (u32, u32) {
        (self.branch().id, self.rewrites)
    }

    /// Gives the active branch another journal. The run then ends at a moment before the first entry
    /// that differs, and is ready to play on. On error, nothing changes.
    pub fn rewrite(&mut self, journal: Vec<Entry>) -> Result<(), Error> {
        if journal.len() > limits::INTERVENTIONS_MAX {
            return Err(Error::limit("interventions", limits::INTERVENTIONS_MAX));
        }
        self.rewind_for(&journal);
        self.branches[self.active].journal = journal;
        self.forget_future();
        self.predict();
        Ok(())
    }

    /// Replaces all branches by those that the run once had, and goes to the end of the one with this id.
    pub fn restore_branches(&mut self, branches: Vec<Branch>, id: u32) -> Result<(), Error> {
        let index = index_of(&branches, id)?;
        self.rewind_for(&branches[index].journal);
        self.branches = branches;
        self.play_branch(index)
    }

    /// Switches to the end of another branch.
    pub fn switch(&mut self, id: u32) -> Result<(), Error> {
        self.restore_branches(self.branches.clone(), id)
    }

    /// Goes to the latest snapshot that a run with this journal has too, and drops the later ones.
    fn rewind_for(&mut self, there: &[Entry]) {
        self.rewrites = self.rewrites.wrapping_add(1);
        self.final_account = None;
        let here = &self.branch().journal;
        let common = here.iter().zip(there).take_while(|(own, other)| own == other).count();
        // A snapshot in which a differing entry was overdue but not done would be of the wrong
        // journal.
        let differing = here.get(common).into_iter().chain(there.get(common));
        let fork_us = differing.map(|entry| entry.at.time_us).min();
        self.snapshots.retain(|snapshot| {
            let world = snapshot.clock.world();
            let is_earlier = fork_us.is_none_or(|fork_us| world.now_us() < fork_us);
            snapshot.done <= common && (is_earlier || world.steps() == 0)
        });

        let kept = self.snapshots.last().map_or(0, |snapshot| snapshot.clock.world().steps());
        self.record.truncate(kept);
        if let Some(snapshot) = self.snapshots.last() {
            self.clock = snapshot.clock.clone();
            self.pulse = snapshot.pulse.clone();
            self.follower = snapshot.follower.clone();
            self.done = snapshot.done;
        }
    }

    fn play_branch(&mut self, index: usize) -> Result<(), Error> {
        self.active = index;
        let (end_steps, end_us) = self.branches[index].end;
        while self.step_count() < end_steps && self.step()? {}
        self.clock.advance(end_us);
        self.note_end();
        Ok(())
    }
}

fn index_of(branches: &[Branch], id: u32) -> Result<usize, Error> {
    let index = branches.iter().position(|branch| branch.id == id);
    index.ok_or_else(|| Error::Range(format!("There is no branch {id} of this run.")))
}
