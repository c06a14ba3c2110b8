//! The lesson's guided tour: a few moments of its runs, each with a sentence.

use lessons::{LessonData, Station};

/// Where the reader is on the tour.
#[derive(Default)]
pub struct Tour {
    /// The index of the station that the tour is at or approaching, or at which it was left.
    pub index: usize,
    /// Whether the tour is active.
    pub leads: bool,
    /// Whether the station's bet stands in place of its sentence.
    pub asks: bool,
}

impl Tour {
    /// The station that the tour is at or approaching; `None` if the tour is inactive.
    pub fn station<'a>(&self, lesson: &'a LessonData) -> Option<&'a Station> {
        lesson.tour.get(self.index).filter(|_| self.leads)
    }

    /// Whether a run at this moment has arrived at the station.
    pub fn has_arrived(&self, lesson: &LessonData, now_us: u64) -> bool {
        self.station(lesson).is_some_and(|station| now_us >= station.at_us)
    }

    /// Whether no station follows.
    pub fn is_at_end(&self, lesson: &LessonData) -> bool {
        self.index + 1 >= lesson.tour.len()
    }

    /// Whether a run at this moment is where the way to `next` begins, at `begin_us`.
    pub fn goes_on_to(
        &self,
        lesson: &LessonData,
        now_us: u64,
        next: &Station,
        begin_us: u64,
    ) -> bool {
        self.station(lesson).is_some_and(|last| {
            now_us >= last.at_us && (&last.scenario, last.at_us) == (&next.scenario, begin_us)
        })
    }
}
