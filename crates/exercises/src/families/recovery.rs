//! Who commits, who aborts, and who must wait after a crash. The lesson's two-phase commit runs until
//! it has the given logs, and then recovers.

use crate::blank::{Blank, Claim};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::notation::{self, Row};
use crate::picture::{Cell, Picture, Table};
use crate::run::{HOP_MS, Run, node};
use crate::words::joined;
use crate::{Exercise, Family, Result, Topics};
use engine::sim::{Choice, Tone};

pub static FAMILY: Family = Family {
    id: "recovery",
    title: "Recovery in two-phase commit",
    about: "Read the logs after a crash, and say who commits, who aborts, and who must wait.",
    lessons: &["06-distributed-transactions"],
    topics: &[6],
    levels: 3,
    revision: 1,
    notation: None,
    generate,
    pose,
};

const CONVENTIONS: &str = "Presumed abort. No message is left in flight. An uncertain bank asks every node that it can reach.";
const COORDINATOR: usize = 0;
const PATIENCE_MS: u64 = 100;
const CHOICES: [&str; 3] = ["commit", "abort", "wait"];

fn generate(level: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    let banks = usize::from(level) + 2;
    let decision = dice.one_of(&["commit", "empty"]);
    let telling = match decision {
        "commit" => ["commit", "commit", "yes"],
        _ => ["abort", "empty", "yes"],
    };
    let notes: &[&str] = if level == 3 { &["", " (cut off)", " (down)"] } else { &["", " (down)"] };

    let mut states = vec![("", "yes"), (dice.one_of(notes), dice.one_of(&telling))];
    if level == 3 {
        states.push((" (cut off)", "yes"));
    }
    while states.len() < banks {
        states.push((dice.one_of(notes), dice.one_of(&["yes", "yes", "yes", telling[1]])));
    }

    let rows = ('A'..).zip(dice.shuffled(states));
    let rows = rows.map(|(name, (note, record))| format!("Bank {name}{note}: {record}"));
    let note = dice.one_of(&["down", "down", "down", "restarted"]);
    let text = format!("Coordinator ({note}): {decision}\n{}", joined(rows, "\n"));
    Ok((if level == 1 { "one" } else { "all" }, text))
}

/// A row for each node, with the last record in its log. The coordinator's comes first.
fn read(text: &str) -> Result<Vec<Row<'_>>> {
    let rows = notation::rows(text)?;
    if !(3..=6).contains(&rows.len()) {
        return Err("Give the coordinator and 2 to 5 banks.".to_owned());
    }
    for (index, row) in rows.iter().enumerate() {
        let notes: &[&str] =
            if index == COORDINATOR { &["down", "restarted"] } else { &["", "down", "cut off"] };
        if !notes.contains(&row.note) {
            return Err(row.error(format!("{} can’t be “{}”.", row.name, row.note)));
        }
    }
    Ok(rows)
}

/// Loses the messages that the logs show no trace of, and crashes the coordinator.
fn crash(rows: &[Row<'_>], topics: Topics<'_>) -> Result<Run> {
    let refuses = rows.iter().position(|row| row.text == "abort").unwrap_or(0);
    let params = [("refuses", refuses as i64), ("patience_ms", PATIENCE_MS as i64)];
    let mut run = Run::new(topics, "two-phase-commit", rows.len(), &params)?;
    let reach_all_but = |run: &mut Run, record: &str| {
        for bank in (1..rows.len()).filter(|bank| rows[*bank].text == record) {
            run.choose(Choice::Drop(run.newest(COORDINATOR, bank)?))?;
        }
        run.wait_ms(HOP_MS)
    };

    reach_all_but(&mut run, "empty")?;
    if rows[COORDINATOR].text == "commit" {
        run.wait_ms(HOP_MS)?;
        reach_all_but(&mut run, "yes")?;
    }
    run.choose(Choice::Crash(node(COORDINATOR)))?;
    run.wait_ms(2 * HOP_MS)?;

    for (index, row) in rows.iter().enumerate() {
        if run.field(index, "log")?.rsplit(' ').next() != Some(row.text) {
            return Err(row.error(format!("the lesson’s run can’t leave “{}” here.", row.text)));
        }
    }
    Ok(run)
}

fn recover(run: &mut Run, rows: &[Row<'_>]) -> Result {
    for bank in (1..rows.len()).filter(|bank| rows[*bank].note == "down") {
        run.choose(Choice::Crash(node(bank)))?;
    }
    if rows.iter().any(is_cut_off) {
        run.choose(Choice::Partition(rows.iter().map(is_cut_off).map(u8::from).collect()))?;
    }
    if rows[COORDINATOR].note == "restarted" {
        run.choose(Choice::Restart(node(COORDINATOR)))?;
    }
    run.wait_ms(PATIENCE_MS + 2 * HOP_MS)
}

fn is_cut_off(row: &Row<'_>) -> bool {
    row.note == "cut off"
}

fn outcome(run: &Run, bank: usize) -> &'static str {
    match bank {
        _ if run.has_role(bank, "committed") => "commit",
        _ if run.has_role(bank, "aborted") => "abort",
        _ => "wait",
    }
}

/// What an uncertain bank finds out.
fn reason(rows: &[Row<'_>], bank: &Row<'_>) -> String {
    let name = bank.name;
    let knows = |row: &Row<'_>| {
        row.note != "down" && is_cut_off(row) == is_cut_off(bank) && row.text != "yes"
    };
    let Some(witness) = rows.iter().position(knows) else {
        return format!(
            "{name} has voted yes, so it can’t decide alone. No node that it can reach knows the outcome, and it can’t read the log of one that is down or out of reach."
        );
    };

    let other = if witness == COORDINATOR { "the coordinator" } else { rows[witness].name };
    let news = match rows[witness].text {
        "commit" => "has logged the commit. That decision is final",
        "abort" => "has aborted. So nobody can have committed",
        _ if witness == COORDINATOR => "has no record. That means abort, whatever the votes were",
        _ => "has not voted. So nobody can have committed, and both abort",
    };
    format!("{name} can reach {other}, which {news}.")
}

/// What becomes of a bank once all nodes are up and connected.
fn ask_for_ending(mut run: Run, rows: &[Row<'_>], bank: usize) -> Result<Blank> {
    run.choose(Choice::Heal)?;
    for down in (0..rows.len()).filter(|index| rows[*index].note == "down") {
        run.choose(Choice::Restart(node(down)))?;
    }
    run.wait_ms(PATIENCE_MS + 2 * HOP_MS)?;

    let right = outcome(&run, bank);
    let why = match right {
        "commit" => {
            "The commit record in the coordinator’s log is the decision, and every bank now learns it."
        }
        _ => {
            "The coordinator crashed before it logged a commit. Without a record it answers abort, whatever the votes were."
        }
    };
    let watch = Some(run.watch("")?);
    let claim = |choice| Claim { watch: watch.clone(), ..Claim::new(choice, choice == right, why) };
    Ok(Blank::one(
        "Later, all nodes are back. What is the outcome?",
        ["commit", "abort"].map(claim).into(),
    ))
}

fn pose(question: &str, text: &str, topics: Topics<'_>) -> Result<Exercise> {
    let rows = read(text)?;
    let mut run = crash(&rows, topics)?;
    recover(&mut run, &rows)?;

    let is_uncertain = |row: &Row<'_>| row.text == "yes" && row.note != "down";
    let first = rows.iter().position(is_uncertain).ok_or("No running bank is uncertain.")?;
    let whom = match question {
        "one" => rows[first].name,
        "all" => "each uncertain bank",
        _ => return Err(unknown(question)),
    };
    let task = format!(
        "The coordinator crashed during a transfer. Nodes that are down stay down for now. What does {whom} do after asking around?"
    );
    let sides = if rows.iter().any(is_cut_off) {
        " Banks that are cut off reach only each other."
    } else {
        ""
    };
    let mut exercise = Exercise::new(task, format!("{CONVENTIONS}{sides}"));

    let mut table =
        Table { head: ["", "Last record", ""].map(String::from).into(), rows: Vec::new() };
    for (index, row) in rows.iter().enumerate() {
        let mut cells = given(row);
        if index == first || (question == "all" && is_uncertain(row)) {
            let claim =
                |choice| Claim::new(choice, choice == outcome(&run, index), reason(&rows, row));
            cells.push(Cell::Blank(exercise.ask(Blank::one(row.name, CHOICES.map(claim).into()))));
        }
        table.rows.push(cells);
    }

    let watch = Some(run.watch("")?);
    if question == "all" {
        exercise.ask(ask_for_ending(run, &rows, first)?);
    }
    Ok(Exercise { pictures: vec![Picture::Table(table)], watch, ..exercise })
}

fn given(row: &Row<'_>) -> Vec<Cell> {
    let name = if row.note.is_empty() {
        row.name.to_owned()
    } else {
        format!("{} ({})", row.name, row.note)
    };
    let record = match row.text {
        "empty" => Cell::text("none"),
        "commit" => Cell::piece(row.text, Tone::Series(0)),
        "abort" => Cell::piece(row.text, Tone::Series(3)),
        _ => Cell::piece(row.text, Tone::Leader),
    };
    vec![Cell::text(name), record]
}
