//! What each customer got over time, in a fixed amount of memory: when the cells run out, each two
//! neighbors become one.

use super::{Grade, Moment};
use serde::{Deserialize, Serialize};

/// The most cells in a row.
const CELLS_MAX: usize = 256;
/// How much time a cell covers at first, in microseconds.
const CELL_US_MIN: u64 = 125_000;

/// The requests of one customer that began in one stretch of time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Cell {
    by_grade: [u32; Grade::ALL.len()],
    /// The worst grade among them, and the step at which the first with that grade ended.
    pub worst: Option<(Grade, Moment)>,
}

impl Cell {
    /// How many came to this.
    pub fn of(&self, grade: Grade) -> u32 {
        self.by_grade[grade as usize]
    }

    /// The requests of both cells.
    pub fn and(mut self, other: &Cell) -> Cell {
        for (own, more) in self.by_grade.iter_mut().zip(other.by_grade) {
            *own += more;
        }
        if let Some((grade, ended)) = other.worst {
            self.note(grade, ended);
        }
        self
    }

    fn note(&mut self, grade: Grade, ended: Moment) {
        if self.worst.is_none_or(|(worst, _)| worst < grade) {
            self.worst = Some((grade, ended));
        }
    }
}

/// A row of cells for each place, from time 0 on.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Strip {
    /// How much time each cell covers, in microseconds.
    pub cell_us: u64,
    /// The rows. Each ends with its last request that is over.
    pub rows: Vec<Vec<Cell>>,
}

impl Strip {
    pub(super) const EMPTY: Strip = Strip { cell_us: CELL_US_MIN, rows: Vec::new() };

    pub(super) fn new(places: usize) -> Self {
        Strip { cell_us: CELL_US_MIN, rows: vec![Vec::new(); places] }
    }

    pub(super) fn count(&mut self, place: usize, began_us: u64, grade: Grade, ended: Moment) {
        let cell = self.cell(place, began_us);
        cell.by_grade[grade as usize] += 1;
        cell.note(grade, ended);
    }

    /// Turns a write that was counted with this grade into a wrong one.
    pub(super) fn lose(&mut self, place: usize, began_us: u64, grade: Grade, ended: Moment) {
        self.cell(place, began_us).by_grade[grade as usize] -= 1;
        self.count(place, began_us, Grade::Wrong, ended);
    }

    fn cell(&mut self, place: usize, time_us: u64) -> &mut Cell {
        while time_us / self.cell_us >= CELLS_MAX as u64 {
            self.cell_us *= 2;
            for row in &mut self.rows {
                let joined = |pair: &[Cell]| pair.iter().fold(Cell::default(), Cell::and);
                *row = row.chunks(2).map(joined).collect();
            }
        }
        let index = (time_us / self.cell_us) as usize;
        let row = &mut self.rows[place];
        if row.len() <= index {
            row.resize(index + 1, Cell::default());
        }
        &mut row[index]
    }
}
