//! Gives out the parts of a check, and makes one verdict of their findings.

use super::faults::Course;
use super::plan::{self, Finding, Kind, LAPS};
use super::{Pass, Progress, Verdict};
use crate::Task;
use engine::sim::sorted::sort_by_key;

/// The account of a check. Its verdict is that of the first part, in a fixed order, that finds a
/// failure, so it doesn't depend on who does which part, or when.
pub struct Tally {
    parts: Vec<(Kind, u8)>,
    found: Vec<Option<Finding>>,
    /// A pass to which no finding has been added.
    empty: Pass,
    /// The parts that are still to be given out, in that order.
    waiting: std::vec::IntoIter<usize>,
}

impl Tally {
    /// For a full check.
    pub fn new(task: &Task) -> Self {
        Tally::of_laps(task, LAPS)
    }

    pub(super) fn of_laps(task: &Task, laps: u8) -> Self {
        let parts = plan::parts(task, laps.clamp(1, LAPS));
        let mut waiting: Vec<usize> = (0..parts.len()).collect();
        // The last lap ends with its short parts. A long one would leave all other cores idle.
        sort_by_key(&mut waiting, |part| match parts[*part] {
            (_, lap) if lap < LAPS - 1 => 0,
            (Kind::Rounds(_), _) => 1,
            (Kind::Hunt | Kind::Timed(Course::Many), _) => 3,
            _ => 2,
        });
        Tally {
            found: vec![None; parts.len()],
            empty: Pass::of(task),
            parts,
            waiting: waiting.into_iter(),
        }
    }

    /// The number of a part for a [`Checker`](super::Checker), unless no further one can matter.
    pub fn next_part(&mut self) -> Option<usize> {
        let failed =
            self.found.iter().position(|found| found.as_ref().and_then(Finding::failure).is_some());
        self.waiting.find(|part| failed.is_none_or(|failed| *part < failed))
    }

    /// Takes in a finding, and returns the verdict once there is one.
    pub fn record(&mut self, finding: Finding) -> Option<Verdict> {
        let slot = self.found.get_mut(finding.part)?;
        *slot = Some(finding);

        let mut pass = self.empty.clone();
        for ((kind, _), finding) in self.parts.iter().zip(&self.found) {
            let finding = finding.as_ref()?;
            if let Some(failure) = finding.failure() {
                return Some(Verdict::Failed(failure.clone()));
            }
            pass.add(*kind, &finding.found);
        }
        Some(Verdict::Passed(pass))
    }

    /// How far the check is.
    pub fn progress(&self) -> Progress {
        let open = self.parts.iter().zip(&self.found).find(|(_, found)| found.is_none());
        let done = self.found.iter().flatten().count();
        Progress {
            stage: open.map_or(3, |((kind, _), _)| kind.stage()),
            percent: (100 * done / self.parts.len()) as u8,
        }
    }
}
