//! The time axis of the lanes: evenly spaced stops, at which operations begin and end.
//!
//! Only the order of times matters to a model, and an excerpt of a real history may have
//! microseconds next to minutes. So the axis is to scale only if the times are small and round.

use super::case::Case;
use crate::ui::browser::page;
use judge::Operation;

/// The time between two stops of an axis that is to scale.
pub const STEP: u64 = 5;
/// Free stops on either side, to drag into.
const MARGIN: u64 = 2;
/// The longest gap between two times that is drawn to scale.
const GAP_MAX: u64 = 100;
/// With more operations than this, labels are abbreviated: on the judge's page, and in a lesson.
const SPELLED_OUT_MAX: usize = 12;
const SPELLED_OUT_NARROW_MAX: usize = 8;
/// In such a window, a lesson's lanes have no room for even four labels that are spelled out.
const SMALL_WINDOW: &str = "(max-width: 44rem)";
/// The average width of a label's characters.
const CHARACTER_PX: usize = 6;
/// The least and the most room for a stop. Between them, the labels decide.
const STOP_PX: (usize, usize) = (6, 80);

#[derive(Default)]
pub struct Axis {
    /// Ascending.
    stops: Vec<u64>,
    stop_px: usize,
    /// Whether labels have `r` and `w` for read and write.
    is_compact: bool,
}

fn times<'a>(case: &'a Case, shown: &'a [usize]) -> impl Iterator<Item = u64> + 'a {
    let operations = shown.iter().filter_map(|index| case.operation(*index));
    operations.flat_map(|one| [one.called, one.returned().unwrap_or(one.called)])
}

impl Axis {
    pub fn new(case: &Case, shown: &[usize], is_narrow: bool) -> Self {
        let most = if is_narrow { SPELLED_OUT_NARROW_MAX } else { SPELLED_OUT_MAX };
        let is_cramped = is_narrow && page::matches_media(SMALL_WINDOW);
        let is_compact =
            is_cramped || shown.len() > most || case.history.data_type.is_transactional();
        let mut axis = Axis { stops: Vec::new(), stop_px: STOP_PX.0, is_compact };
        times(case, shown).for_each(|time| axis.insert(time));
        let used = axis.stops.clone();
        let gaps = || used.iter().copied().zip(used.iter().copied().skip(1));
        let is_to_scale = gaps().all(|(from, to)| (to - from) % STEP == 0 && to - from <= GAP_MAX);
        for (from, to) in gaps() {
            if is_to_scale {
                (1..(to - from) / STEP).for_each(|step| axis.insert(from + step * STEP));
            } else {
                axis.insert(from.midpoint(to));
            }
        }
        for step in 1..=MARGIN {
            axis.insert(used.first().map_or(0, |first| first.saturating_sub(step * STEP)));
            axis.insert(used.last().map_or(0, |last| last.saturating_add(step * STEP)));
        }
        for index in shown {
            let Some((from, to)) = case.operation(*index).map(|one| axis.span(one)) else {
                continue;
            };
            let label_px = axis.full_label(case, *index).chars().count() * CHARACTER_PX;
            axis.stop_px = label_px.div_ceil((to - from).max(1)).clamp(axis.stop_px, STOP_PX.1);
        }
        axis
    }

    fn insert(&mut self, time: u64) {
        if let Err(at) = self.stops.binary_search(&time) {
            self.stops.insert(at, time);
        }
    }

    /// Whether all these operations are on stops, with room to move further.
    pub fn fits(&self, case: &Case, shown: &[usize]) -> bool {
        times(case, shown).all(|time| {
            self.stops
                .binary_search(&time)
                .is_ok_and(|at| at < self.last() && (at > 0 || time == 0))
        })
    }

    /// The last stop, which is also the axis's length.
    pub fn last(&self) -> usize {
        self.stops.len().max(2) - 1
    }

    pub fn width_px(&self) -> usize {
        self.last() * self.stop_px
    }

    pub fn time(&self, stop: usize) -> u64 {
        self.stops.get(stop).or(self.stops.last()).copied().unwrap_or_default()
    }

    /// The stops of a call and its return. An operation that never returns runs to the end.
    pub fn span(&self, operation: &Operation) -> (usize, usize) {
        let stop = |time: u64| self.stops.partition_point(|stop| *stop < time).min(self.last());
        let from = stop(operation.called);
        (from, operation.returned().map_or(self.last(), stop).max(from))
    }

    fn full_label(&self, case: &Case, index: usize) -> String {
        let label = case.label(index);
        let shorten = |word| match word {
            "read" if self.is_compact => "r",
            "write" if self.is_compact => "w",
            word => word,
        };
        label.split(' ').map(shorten).collect::<Vec<_>>().join(" ")
    }

    /// As much of an operation's label as its bar can ever hold.
    pub fn label(&self, case: &Case, index: usize) -> String {
        let (from, to) = case.operation(index).map_or((0, 0), |one| self.span(one));
        let mut label = self.full_label(case, index);
        let room = (to - from).max(1) * STOP_PX.1 / CHARACTER_PX;
        if let Some((end, _)) = label.char_indices().nth(room) {
            label.truncate(end);
            label.push('…');
        }
        label
    }
}
