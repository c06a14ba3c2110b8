//! Conflicts among interleaved transactions, and a serial order or a cycle.

mod layout;
mod spelling;
mod steps;

use crate::blank::{Blank, Claim, Order};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::picture::Cell;
use crate::words::joined;
use crate::{Exercise, Family, Notation, Result, Topics};
use engine::sim::Tone;
use serde_json::{Value, json};
use steps::{Access, Schedule};

pub static FAMILY: Family = Family {
    id: "schedule",
    title: "Schedules",
    about: "Find the conflicts among transactions, and give a serial order or a cycle.",
    lessons: &["23-transaction-isolation"],
    topics: &[],
    levels: 3,
    revision: 1,
    notation: Some(Notation {
        example: "r1(X) w2(X) w1(X) c1 c2",
        help: "The operations in the order of time, or a table with a column for each transaction. r1(X) is T1’s read of X. Commits are optional, and a transaction that aborts (a1) is left out. Up to 6 transactions and 30 reads and writes.",
        questions: &[("order", "A serial order or a cycle"), ("arrows", "The precedence graph")],
        solve,
        ambiguities: |_| Vec::new(),
    }),
    generate,
    pose,
};

const CONVENTIONS: &str = "r1(X) is T1’s read of X, and w1(X) its write. Each item has one copy. Operations of two transactions conflict if swapping them could change a result.";

fn generate(level: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    let (question, transactions, size, items): (_, usize, _, &[&str]) = match level {
        1 => ("conflicts", 3, 6, &["X", "X", "Y"]),
        2 => ("arrows", 3, 6, &["X", "Y"]),
        _ => ("order", dice.one_of(&[3, 4]), 8, &["X", "Y", "Z"]),
    };
    let cycle_length = dice.one_of(&[0, 0, 0, 2, 3]);

    let text = dice.until(|dice| {
        let numbers = dice.shuffled((1..=transactions as u32).cycle().take(size));
        let access = |number| Access {
            transaction: format!("T{number}"),
            is_write: dice.percent(45),
            item: dice.one_of(items).to_owned(),
        };
        let accesses: Vec<Access> = numbers.into_iter().map(access).collect();
        if (0..size).any(|index| accesses[..index].contains(&accesses[index])) {
            return Ok(None);
        }

        let text = joined(accesses, " ");
        let schedule = Schedule::read(&text)?;
        let is_wanted =
            level < 3 || schedule.cycle().map_or(0, |cycle| cycle.len() - 1) == cycle_length;
        Ok((is_wanted && schedule.arrows().len() >= transactions - 1).then_some(text))
    })?;
    Ok((question, text))
}

fn pose(question: &str, text: &str, _: Topics<'_>) -> Result<Exercise> {
    let schedule = Schedule::read(text)?;
    if schedule.transactions().len() < 2 {
        return Err("Give at least two transactions that don’t abort.".to_owned());
    }

    let blanks = match question {
        "conflicts" => return Ok(ask_for_conflicts(&schedule)),
        "arrows" => vec![arrows(&schedule)],
        "order" => order_or_cycle(&schedule),
        _ => return Err(unknown(question)),
    };
    let tone = |access: &Access| if access.is_write { Tone::Follower } else { Tone::Neutral };
    let pictures = vec![schedule.picture(|_, access| Cell::piece(access, tone(access)))];
    let exercise = Exercise::new(&blanks[0].label, CONVENTIONS);
    Ok(Exercise { pictures, blanks, ..exercise })
}

/// Asks about the operation in the middle.
fn ask_for_conflicts(schedule: &Schedule) -> Exercise {
    let middle = schedule.accesses.len() / 2;
    let subject = &schedule.accesses[middle];
    let claim = |other: &Access| {
        let why = match other.conflicts_with(subject) {
            true => "conflict: two transactions use the same item, and at least one writes it",
            false if other.transaction == subject.transaction => {
                "don’t conflict: they belong to the same transaction"
            }
            false if other.item != subject.item => "don’t conflict: they use different items",
            false => "don’t conflict: both only read, so their order changes nothing",
        };
        Claim::new(other, other.conflicts_with(subject), format!("{other} and {subject} {why}."))
    };
    let mut claims: Vec<Claim> = schedule.accesses.iter().map(claim).collect();
    claims.remove(middle);

    let mut exercise =
        Exercise::new(format!("Which operations conflict with {subject}?"), CONVENTIONS);
    let blank = exercise.ask(Blank::many(&exercise.task, claims));
    exercise.pictures.push(schedule.picture(|index, access| match index == middle {
        true => Cell::piece(access, Tone::Leader),
        false => Cell::Option(blank, index - usize::from(index > middle)),
    }));
    exercise
}

/// Why there is an arrow, or why not.
fn reason(schedule: &Schedule, from: usize, to: usize) -> String {
    let conflict = schedule.conflict(from, to);
    let [from, to] = [from, to].map(|transaction| schedule.name(transaction));
    match conflict {
        Some([first, second]) => {
            format!("{first} conflicts with the later {second}, so {from} must come before {to}.")
        }
        None => format!(
            "No operation of {from} conflicts with a later one of {to}. That takes the same item, and a write."
        ),
    }
}

fn chain(schedule: &Schedule, transactions: &[usize]) -> String {
    joined(transactions.iter().map(|transaction| schedule.name(*transaction)), " → ")
}

fn arrows(schedule: &Schedule) -> Blank {
    let claim = |(from, to)| {
        let is_arrow = schedule.conflict(from, to).is_some();
        Claim::new(chain(schedule, &[from, to]), is_arrow, reason(schedule, from, to))
    };
    let task = "Each conflict is an arrow, from the earlier operation’s transaction to the later one’s. Which arrows are there?";
    Blank::many(task, schedule.pairs().map(claim).collect())
}

fn order_or_cycle(schedule: &Schedule) -> Vec<Blank> {
    let cycle = schedule.cycle();
    let is_serializable = cycle.is_none();
    let arrows = schedule.arrows().into_iter().map(|(from, to)| chain(schedule, &[from, to]));
    let why = format!(
        "The conflicts give these arrows: {}. They form {} cycle.",
        engine::sim::list(arrows, "none"),
        if is_serializable { "no" } else { "a" }
    );

    let placed = |next: usize| {
        (
            next,
            format!(
                "{} can go next: no arrow leads to it from a transaction that is left.",
                schedule.name(next)
            ),
        )
    };
    let solution = match cycle {
        Some(cycle) => {
            cycle.array_windows().map(|[from, to]| (*from, reason(schedule, *from, *to))).collect()
        }
        None => schedule.serial_order().into_iter().flatten().map(placed).collect(),
    };
    let options = schedule.transactions().map(|transaction| schedule.name(transaction)).collect();
    let order = Order { options, solution, takes_all: false, nothing: None };

    let judged = schedule.clone();
    let find_mistake = if is_serializable { mistake_in_order } else { mistake_in_cycle };
    let label =
        "If so, give a serial order. If not, give a cycle, with each of its transactions once.";
    vec![
        Blank::yes_or_no("Is this schedule conflict-serializable?", is_serializable, &why),
        Blank::order(label, order, move |picked| find_mistake(&judged, picked)),
    ]
}

fn mistake_in_order(schedule: &Schedule, picked: &[usize]) -> Option<(Option<usize>, String)> {
    for (place, next) in picked.iter().enumerate() {
        if let Some(awaited) = schedule.awaited(&picked[..place], *next) {
            return Some((Some(*next), reason(schedule, awaited, *next)));
        }
    }
    let missing = schedule.transactions().find(|one| !picked.contains(one))?;
    Some((
        Some(missing),
        format!(
            "A serial order has every transaction, and yours lacks {}.",
            schedule.name(missing)
        ),
    ))
}

fn mistake_in_cycle(schedule: &Schedule, picked: &[usize]) -> Option<(Option<usize>, String)> {
    if let [only] = picked {
        return Some((Some(*only), "A cycle has at least two transactions.".to_owned()));
    }
    let mut links = picked.iter().zip(picked.iter().cycle().skip(1));
    let (from, to) = links.find(|(from, to)| schedule.conflict(**from, **to).is_none())?;
    let says = format!(
        "Your cycle needs {}. {}",
        chain(schedule, &[*from, *to]),
        reason(schedule, *from, *to)
    );
    Some((Some(if *to == picked[0] { *from } else { *to }), says))
}

fn solve(text: &str, _: Topics<'_>) -> Result<Value> {
    let schedule = Schedule::read(text)?;
    let names = |all: Vec<usize>| Vec::from_iter(all.into_iter().map(|one| schedule.name(one)));
    Ok(json!({
        "serializable": schedule.cycle().is_none(),
        "order": schedule.serial_order().map(names),
        "cycle": schedule.cycle().map(names),
    }))
}
