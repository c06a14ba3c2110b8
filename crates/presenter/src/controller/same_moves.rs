//! The reader's moves again, in a run that starts from other numbers or rules.

use super::authors::{Author, Authored};
use super::open_run::OpenRun;
use super::setup::{command_of, is_setting, note_for};
use super::setup_words::{moment, within_sentence};
use crate::narrator::intervention_words::as_sentence;
use engine::sim::timeline::{Entry, step};
use engine::sim::{Clock, Timeline};
use scenario::compare::Difference;
use scenario::words::count;
use scenario::{Bookmark, Scenario};
use std::rc::Rc;

/// So many of the moves that didn't carry over are named.
const NAMED_MAX: usize = 2;

impl OpenRun {
    /// Whether the reader has done more than set it up.
    pub(super) fn has_moves_to_replay(&self) -> bool {
        self.readers_moves().iter().any(|entry| !is_setup(entry))
    }

    /// The run that Compare would put beside this one, with all of these differences, at the same
    /// moment. `None` if they give a node another part, so that a move would hit somebody else.
    pub(super) fn with_same_moves(
        &self,
        differences: &[Difference],
    ) -> Result<Option<Self>, String> {
        let timeline = self.timeline.borrow();
        let mut other =
            Scenario { journal: timeline.branch().journal.clone(), ..(*self.scenario).clone() };
        for difference in differences {
            let next = difference.other(&other, &other.journal).map_err(|why| why.to_string())?;
            other = next.scenario;
        }

        let names = other.timeline().map_err(|why| why.to_string())?.clock().world().names();
        if names.with_display(timeline.display_names()) != timeline.clock().world().names() {
            return Ok(None);
        }

        let clean = Self::scripted(&self.as_given(), &other);
        other.journal = self.with_requests_of(&clean.journal, &other.journal);
        other.moment = Bookmark { at: timeline.at(), fingerprint: None };
        Ok(Some(OpenRun {
            scenario: Rc::new(clean),
            source: self.source.after_new_setup(),
            added_by_page: self.added_by_page.clone(),
            ..Self::new(other, "", note_for(&self.scenario))?
        }))
    }

    /// A journal whose scripted requests are those of another script. In a cluster of the reader's
    /// size they wait for the nodes to get ready, which takes another time with other numbers.
    fn with_requests_of(&self, script: &[Entry], journal: &[Entry]) -> Vec<Entry> {
        let mut requests = script.iter().filter(|step| command_of(step).is_some());
        let mut entries: Vec<Entry> = Vec::new();
        for Authored { entry, author } in self.authored(journal) {
            let is_scripted = author == Author::Script && command_of(entry).is_some();
            let other = is_scripted.then(|| requests.next()).flatten();
            let entry = other.filter(|other| other.at.time_us != entry.at.time_us).unwrap_or(entry);
            let place = entries.partition_point(|earlier| earlier.at <= entry.at);
            entries.insert(place, entry.clone());
        }
        entries
    }

    /// Names the reader's moves that could not be made when their time came, if there are any.
    pub(super) fn moves_left_out(&self) -> Option<String> {
        let own = self.readers_moves();
        if own.is_empty() || self.source.is_shared() {
            return None;
        }
        let timeline = self.timeline.borrow();
        let mut left_out = skipped(&timeline);
        left_out.retain(|entry| own.contains(entry));

        // Such a move has no step, and so no message to take a label from.
        let in_words = |entry: &Entry| {
            let words = within_sentence(&as_sentence(&entry.what, u64::MAX, &timeline)?);
            Some(format!("{} ({})", words.trim_end_matches('.'), moment(entry.at.time_us)))
        };
        let mut named = Vec::from_iter(left_out.iter().filter_map(in_words).take(NAMED_MAX));
        if left_out.len() > NAMED_MAX {
            named.push(format!("and {} more", left_out.len() - NAMED_MAX));
        }

        let moves = count(left_out.len() as u64, "move");
        (!left_out.is_empty())
            .then(|| format!("{moves} didn\u{2019}t carry over: {}.", named.join("; ")))
    }
}

/// Whether an entry is a setting that was made before any time had passed.
pub(super) fn is_setup(entry: &Entry) -> bool {
    entry.at.time_us == 0 && is_setting(&entry.what)
}

/// The entries so far that could not be applied. A timeline only counts them, so this plays it again.
pub(super) fn skipped(timeline: &Timeline) -> Vec<Entry> {
    let mut entries = Vec::new();
    if timeline.skipped() == 0 {
        return entries;
    }
    let Ok(mut clock) = Clock::new(timeline.setup()) else { return entries };

    let journal = timeline.journal();
    let mut done = 0;
    while done < journal.len() {
        // One step skips what it has to, and then applies at most one entry.
        let first = done;
        let mut skips = 0;
        let stepped = step(&mut clock, journal, &mut done, &mut skips, timeline.now_us(), None);
        entries.extend(journal[first..].iter().take(skips as usize).cloned());
        if stepped != Ok(true) {
            break;
        }
    }
    entries
}
