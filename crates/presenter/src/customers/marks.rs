//! The strip as marks on an even axis of time.

use engine::sim::account::{Cell, Strip};

/// How many marks fill a row.
pub const MARKS: usize = 80;
/// The time that a young run's axis spans, in microseconds. It doubles whenever the run needs more.
const SPAN_US_MIN: u64 = 40_000_000;

/// The span of an axis that reaches this time. A mark then covers whole cells of a strip.
pub fn span_us(reach_us: u64) -> u64 {
    SPAN_US_MIN * reach_us.div_ceil(SPAN_US_MIN).max(1).next_power_of_two()
}

/// A row of marks for each place. They span `span_us` from the time `from_us` on.
pub fn rows(strip: &Strip, from_us: u64, span_us: u64) -> Vec<Vec<Cell>> {
    let of_row = |cells: &Vec<Cell>| {
        let mut marks = vec![Cell::default(); MARKS];
        for (index, cell) in (0_u64..).zip(cells) {
            let since_us = (index * strip.cell_us).checked_sub(from_us);
            let place = since_us.map(|since_us| (since_us * MARKS as u64 / span_us) as usize);
            if let Some(mark) = place.and_then(|place| marks.get_mut(place)) {
                *mark = mark.and(cell);
            }
        }
        marks
    };
    strip.rows.iter().map(of_row).collect()
}

/// One row for all places.
pub fn merged(rows: &[Vec<Cell>]) -> Vec<Cell> {
    (0..MARKS)
        .map(|index| rows.iter().fold(Cell::default(), |all, row| all.and(&row[index])))
        .collect()
}

/// The step of the request that a press at this share of a row leads to. A finger is wider than a mark,
/// so it gets the worst of the nearest three.
pub fn pressed(row: &[Cell], share: f64) -> Option<u64> {
    let index = ((share * MARKS as f64) as usize).min(MARKS - 1);
    let near = [index + 1, index.saturating_sub(1), index].into_iter();
    let (_, ended) =
        near.filter_map(|index| row.get(index)?.worst).max_by_key(|(grade, _)| *grade)?;
    Some(ended.step)
}

/// For the keyboard: the first mark's request after this step that differs from the mark before it, or
/// else the first of all.
pub fn next_change(row: &[Cell], steps: u64) -> Option<u64> {
    let marked = Vec::from_iter(row.iter().filter_map(|mark| mark.worst));
    let stretches = marked.chunk_by(|(grade, _), (next, _)| grade == next);
    let mut changes = stretches.map(|stretch| stretch[0].1.step);
    changes.clone().find(|step| *step >= steps).or(changes.next())
}
