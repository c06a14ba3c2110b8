//! The numbers of two compared runs, up to the present moment.

use crate::customers::words::wrong_answers;
use crate::time::format_time;
use crate::words;
use engine::sim::Timeline;
use engine::sim::account::Account;
use lessons::views::{Promise, is_allowed};
use scenario::measure::figures;

/// A table with more columns is a log or a grid, and not a list of figures.
const FIGURE_COLUMNS_MAX: usize = 4;
/// Stands for a number that one run's algorithm does not have.
const ABSENT: &str = "\u{2013}";

/// One number of both runs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    /// What is counted or timed.
    pub name: String,
    /// Its value in the reader's run, and in the other.
    pub values: [String; 2],
}

impl Row {
    /// Whether the runs differ in it.
    pub fn differs(&self) -> bool {
        self.values[0] != self.values[1]
    }
}

/// Names, each with its value in one run. `None` is something that has not happened.
type Readings = Vec<(String, Option<String>)>;

/// Broken invariants, what requests got, the algorithm's own figures, facts, and costs. The rows that differ come first.
pub fn rows(main: Option<&Promise>, here: &Timeline, there: &Timeline) -> Vec<Row> {
    let runs = [here, there];
    let mut rows = paired(&runs.map(|run| violations(main, run)), "holds");
    rows.extend(paired(&runs.map(requests), "none"));
    rows.extend(paired(&runs.map(own_figures), ABSENT).into_iter().filter(Row::differs));
    rows.extend(paired(&runs.map(facts), "not so far"));
    rows.extend(paired(&runs.map(costs), ABSENT));

    let (mut differing, same): (Vec<_>, Vec<_>) = rows.into_iter().partition(Row::differs);
    differing.extend(same);
    differing
}

/// Messages and bytes sent so far.
pub fn cost(run: &Timeline) -> (u64, u64) {
    let tallies = run.clock().tallies().iter();
    tallies.fold((0, 0), |(messages, bytes), tally| (messages + tally.sent, bytes + tally.bytes))
}

/// A row for each name that has a value in either run.
fn paired(sides: &[Readings; 2], otherwise: &str) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for (name, value) in sides.iter().flatten() {
        if value.is_none() || rows.iter().any(|row| row.name == *name) {
            continue;
        }

        let value_in = |side: &Readings| match side.iter().find(|(known, _)| known == name) {
            Some((_, value)) => value.as_deref().unwrap_or(otherwise).to_owned(),
            None => ABSENT.to_owned(),
        };
        rows.push(Row { name: name.clone(), values: sides.each_ref().map(value_in) });
    }
    rows
}

fn violations(main: Option<&Promise>, run: &Timeline) -> Readings {
    let mut readings = Vec::new();
    for (index, invariant) in (0u16..).zip(run.setup().algorithm.invariants()) {
        let violation = run.violations().iter().find(|violation| violation.invariant == index);
        let when = violation.map(|first| {
            let time = format_time(first.time_us);
            if is_allowed(main, first, run) {
                format!("missed at {time}, as allowed")
            } else {
                format!("broken at {time}")
            }
        });
        readings.push((words::title(invariant.name), when));
    }
    readings
}

/// What went wrong with the requests to a store.
fn requests(run: &Timeline) -> Readings {
    let world = run.clock().world();
    let Some(totals) = world.algorithm().store().and(world.account()).map(Account::totals) else {
        return Vec::new();
    };
    let unserved = totals.asked - totals.answered().min(totals.asked);
    let wrong = wrong_answers(totals).join(", ");
    vec![
        ("Wrong answers".to_owned(), (!wrong.is_empty()).then_some(wrong)),
        (
            "Refused or unanswered".to_owned(),
            (unserved > 0).then(|| format!("{unserved} of {}", totals.asked)),
        ),
    ]
}

/// The numbers in the algorithm's first table, apart from those of single nodes.
fn own_figures(run: &Timeline) -> Readings {
    let Some(table) = figures(run) else { return Vec::new() };
    let of_system =
        table.rows.iter().filter(|row| row.node.is_none() && row.cells.len() <= FIGURE_COLUMNS_MAX);

    let mut readings = Vec::new();
    for row in of_system {
        for (column, cell) in row.cells.iter().enumerate() {
            let name = match table.columns.get(column).filter(|_| row.cells.len() > 1) {
                Some(heading) => format!("{}, {heading}", row.label),
                None => row.label.clone(),
            };
            let is_number = cell.text.starts_with(|sign: char| sign.is_ascii_digit());
            readings.push((name, is_number.then(|| cell.text.clone())));
        }
    }
    readings
}

fn facts(run: &Timeline) -> Readings {
    let mut readings = Vec::new();
    for (index, fact) in (0u16..).zip(run.setup().algorithm.facts()) {
        let mut times = run.fired().iter().filter(|fired| fired.fact == index);
        let first = times.next().map(|fired| format_time(fired.time_us));
        let when = first.map(|first| match times.count() as u64 {
            0 => format!("at {first}"),
            later => format!("{}, first at {first}", words::count(later + 1, "time")),
        });
        readings.push((words::title(fact.name), when));
    }
    readings
}

fn costs(run: &Timeline) -> Readings {
    let (messages, bytes) = cost(run);
    vec![
        ("Messages".to_owned(), Some(words::thousands(messages))),
        ("Bytes".to_owned(), Some(words::thousands(bytes))),
    ]
}
