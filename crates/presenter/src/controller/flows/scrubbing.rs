//! Keeps the scrubber's scale in step with the run.

use crate::controller::{Controller, Session};
use crate::scrubber::Scale;

impl Controller {
    /// The scrubber's scale. In a node's view it tells nothing of what has happened.
    pub fn scale(&self) -> Scale {
        if let Some(puzzle) = self.puzzle() {
            return Scale::even(puzzle.rules.begins_us, puzzle.rules.until_us);
        }
        if self.session.has_customers() {
            return Scale::even(0, self.strip_span_us());
        }
        match self.session.run.scale.played_us().filter(|_| self.session.local_viewer.is_some()) {
            Some(played_us) => Scale::default().grown(played_us, [], None),
            None => self.session.run.scale.clone(),
        }
    }

    /// With customers, the time that the scrubber and the strip span, in virtual microseconds.
    pub fn strip_span_us(&self) -> u64 {
        let timeline = self.session.run.timeline.borrow();
        let last_us = timeline.branch().journal.last().map_or(0, |entry| entry.at.time_us);
        crate::customers::marks::span_us(timeline.end().1.max(last_us))
    }

    /// Whether a thumb that is dragged past the end goes on to the next key moment. It does in an
    /// untouched run that has more to come, so that the reader can look for a moment to break it.
    pub fn scrubs_ahead(&self) -> bool {
        let session = &self.session;
        if !self.is_led_by_text() || session.local_viewer.is_some() || session.is_over() {
            return false;
        }
        let Ok(mut timeline) = session.run.timeline.try_borrow_mut() else { return false };
        timeline.step_count() >= timeline.end().0 && timeline.next_us().is_some()
    }

    pub(crate) fn grow_scale(&mut self) {
        if self.session.run.replay.is_some() || self.puzzle().is_some() {
            return;
        }
        let timeline = self.session.run.timeline.borrow();
        let (_, end_us) = timeline.end();
        let played_us = self.session.scale_start_us()..=end_us;
        // After a rewind, the director chooses key moments again, which must not shake the thumb.
        if timeline.now_us() < end_us
            && self.session.run.scale.played_us().as_ref() == Some(&played_us)
        {
            return;
        }

        let mut moments_us =
            Vec::from_iter(self.session.key_moments().iter().map(|key| key.time_us()));
        let mut heading_us = self.session.director.heading_us(&timeline);
        if let Some(tour) = self.session.tour() {
            let name = self.session.run.source.name.as_ref();
            let stations =
                self.lesson.tour.iter().filter(|station| Some(&station.scenario) == name);
            moments_us = stations.map(|station| station.at_us).collect();
            moments_us.sort_unstable();
            heading_us = tour.stop().map(|stop| stop.time_us());
        }
        self.session.run.scale = self.session.run.scale.grown(played_us, moments_us, heading_us);
    }
}

impl Session {
    /// What only sets the scene is left out, until the reader goes back into it.
    fn scale_start_us(&self) -> u64 {
        let start_us = match (self.run.scale.played_us(), &self.run.source.base) {
            (Some(played_us), _) => *played_us.start(),
            (None, Some(base)) => base.moment.at.time_us,
            (None, None) => 0,
        };
        if self.run.now_us() < start_us { 0 } else { start_us }
    }
}
