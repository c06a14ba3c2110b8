//! Who commits, who aborts, and who must wait after a crash. The lesson's two-phase commit runs until
//! it has the given logs, and then recovers.

use crate::blank::{Blank, Claim};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::keyed::{Keys, Line, Rows, is_node_name, missing};
use crate::picture::{Cell, Picture, Table};
use crate::run::{HOP_MS, Run, node};
use crate::words::joined;
use crate::{Exercise, Family, Notation, Result, Topics, answers};
use engine::sim::{Choice, Tone};

pub static FAMILY: Family = Family {
    id: "recovery",
    title: "Recovery in two-phase commit",
    about: "Read the logs after a crash, and say who commits, who aborts, and who must wait.",
    lessons: &["06-distributed-transactions"],
    topics: &[6],
    levels: 3,
    revision: 2,
    notation: Some(Notation {
        example: "Coordinator (down): commit\nBank A: yes\nBank B (cut off): yes\nBank C: commit",
        help: "The first line is the Coordinator, (down) or (restarted). Then come 2 to 5 banks, named like A, P1, or Bank east, which may be (down) or (cut off). Each line has the last record in that node’s log: empty, yes, commit, or abort. INIT, READY, and PREPARED work too.",
        questions: &[("one", "The first uncertain bank"), ("all", "Every uncertain bank")],
        solve: |text, topics| answers::of(&FAMILY, text, topics),
        ambiguities: |_| Vec::new(),
    }),
    generate,
    pose,
};

const CONVENTIONS: &str = "Presumed abort: a node with no record answers abort. No message is left in flight. A bank whose last record is yes is uncertain, and asks every node that it can reach.";
const COORDINATOR: usize = 0;
const PATIENCE_MS: u64 = 100;
const CHOICES: [&str; 3] = ["commit", "abort", "wait"];
const COORDINATOR_LINE: &str = "Coordinator (down): commit";
const BANK_LINE: &str = "Bank A: yes";

static KEYS: Keys = Keys {
    fixed: &[],
    rows: Some(Rows {
        example: BANK_LINE,
        is_name: |name| is_coordinator(name) || is_node_name(name),
        notes: &["down", "restarted", "cut off"],
    }),
};

fn is_coordinator(name: &str) -> bool {
    matches!(name.to_lowercase().as_str(), "coordinator" | "tc" | "tm")
}

fn generate(level: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    let text = dice.until(|dice| {
        let text = draw(level, dice);
        let rows = read(&text)?;
        let waits = |bank: &Line<'_>| witness(&rows, bank).is_none();
        let uncertain = || rows.iter().filter(|row| is_uncertain(row));
        let is_split = uncertain().any(waits) && !uncertain().all(waits);
        Ok((level < 3 || is_split || dice.percent(20)).then_some(text))
    })?;
    Ok((if level == 1 { "one" } else { "all" }, text))
}

fn draw(level: u8, dice: &mut Dice) -> String {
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
    format!("Coordinator ({note}): {decision}\n{}", joined(rows, "\n"))
}

/// A row for each node, with the last record in its log. The coordinator's comes first.
fn read(text: &str) -> Result<Vec<Line<'_>>> {
    let mut rows = KEYS.read(text)?.rows();
    for row in &mut rows {
        row.value = match row.value.to_lowercase().as_str() {
            "none" | "nothing" | "init" => "empty",
            "ready" | "prepared" => "yes",
            "committed" => "commit",
            "aborted" | "no" => "abort",
            _ => row.one_of(row.value, &["empty", "yes", "commit", "abort"])?,
        };
    }

    let (first, banks) = rows.split_first().ok_or_else(|| missing(COORDINATOR_LINE))?;
    let first = Line { example: COORDINATOR_LINE, ..*first };
    let is_named = is_coordinator(first.name) || first.name.eq_ignore_ascii_case("C");
    if !is_named || !matches!(first.note, "down" | "restarted") {
        return Err(first.error("begin with the coordinator, which is (down) or (restarted)."));
    }
    first.one_of(first.value, &["empty", "commit", "abort"])?;

    for (index, bank) in banks.iter().enumerate() {
        let flaw = match (first.value, bank.value) {
            _ if index == 5 => "give at most 5 banks.",
            _ if is_coordinator(bank.name) => "the first line is the coordinator already.",
            _ if bank.note == "restarted" => "a bank that is up again needs no note.",
            ("commit", "empty" | "abort") => {
                "the coordinator has logged commit, so every bank has voted yes, and none aborts."
            }
            ("empty" | "abort", "commit") => {
                "no bank commits unless the coordinator has logged commit."
            }
            _ => continue,
        };
        return Err(bank.error(flaw));
    }
    if banks.len() < 2 {
        return Err(format!("Give at least 2 banks, each with a line such as “{BANK_LINE}”."));
    }
    Ok(rows)
}

/// In the lesson's run, only one bank can vote no, and the coordinator logs no abort. Any other abort
/// is played as an empty log, which gives the same answers under presumed abort.
fn playable<'a>(rows: &[Line<'a>]) -> Vec<Line<'a>> {
    let refuser = (1..rows.len()).find(|bank| rows[*bank].value == "abort");
    let played = |(index, row): (usize, &Line<'a>)| {
        if row.value == "abort" && Some(index) != refuser { row.part("empty") } else { *row }
    };
    rows.iter().enumerate().map(played).collect()
}

/// Loses the messages that the logs show no trace of, and crashes the coordinator.
fn crash(rows: &[Line<'_>], topics: Topics<'_>) -> Result<Run> {
    let refuses = rows.iter().position(|row| row.value == "abort").unwrap_or(0);
    let params = [("refuses", refuses as i64), ("patience_ms", PATIENCE_MS as i64)];
    let mut run = Run::new(topics, "two-phase-commit", rows.len(), &params)?;
    let reach_all_but = |run: &mut Run, record: &str| {
        for bank in (1..rows.len()).filter(|bank| rows[*bank].value == record) {
            run.choose(Choice::Drop(run.newest(COORDINATOR, bank)?))?;
        }
        run.wait_ms(HOP_MS)
    };

    reach_all_but(&mut run, "empty")?;
    if rows[COORDINATOR].value == "commit" {
        run.wait_ms(HOP_MS)?;
        reach_all_but(&mut run, "yes")?;
    }
    run.choose(Choice::Crash(node(COORDINATOR)))?;
    run.wait_ms(2 * HOP_MS)?;

    for (index, row) in rows.iter().enumerate() {
        if run.field(index, "log")?.rsplit(' ').next() != Some(row.value) {
            return Err(row.error(format!("the lesson’s run can’t leave “{}” here.", row.value)));
        }
    }
    Ok(run)
}

fn recover(run: &mut Run, rows: &[Line<'_>]) -> Result {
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

fn is_cut_off(row: &Line<'_>) -> bool {
    row.note == "cut off"
}

fn outcome(run: &Run, bank: usize) -> &'static str {
    match bank {
        _ if run.has_role(bank, "committed") => "commit",
        _ if run.has_role(bank, "aborted") => "abort",
        _ => "wait",
    }
}

fn is_uncertain(row: &Line<'_>) -> bool {
    row.value == "yes" && row.note != "down"
}

/// The first node that can tell an uncertain bank the outcome.
fn witness(rows: &[Line<'_>], bank: &Line<'_>) -> Option<usize> {
    rows.iter().position(|row| {
        row.note != "down" && is_cut_off(row) == is_cut_off(bank) && row.value != "yes"
    })
}

/// What an uncertain bank finds out.
fn reason(rows: &[Line<'_>], bank: &Line<'_>) -> String {
    let name = bank.name;
    let Some(witness) = witness(rows, bank) else {
        return format!(
            "{name} has voted yes, so it can’t decide alone. No node that it can reach knows the outcome, and it can’t read the log of one that is down or out of reach."
        );
    };

    let other = if witness == COORDINATOR { "the coordinator" } else { rows[witness].name };
    let news = match rows[witness].value {
        "commit" => "has logged the commit. That decision is final",
        "abort" => "has aborted. So nobody can have committed",
        _ if witness == COORDINATOR => "has no record. That means abort, whatever the votes were",
        _ => "has not voted. So nobody can have committed, and both abort",
    };
    format!("{name} can reach {other}, which {news}.")
}

/// What becomes of a bank once all nodes are up and connected.
fn ask_for_ending(mut run: Run, rows: &[Line<'_>], bank: usize) -> Result<Blank> {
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
        _ if rows[COORDINATOR].value == "abort" => {
            "The coordinator has logged abort, and every bank now learns it."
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
    let played = playable(&rows);
    let mut run = crash(&played, topics)?;
    recover(&mut run, &rows)?;

    let first = rows
        .iter()
        .position(is_uncertain)
        .ok_or_else(|| format!("No running bank is uncertain. Add one such as “{BANK_LINE}”."))?;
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

    let is_exact = rows.iter().zip(&played).all(|(row, played)| row.value == played.value);
    let note =
        if is_exact { "" } else { "Some abort records are empty logs here. Both mean abort." };
    let watch = Some(run.watch(note)?);
    if question == "all" {
        exercise.ask(ask_for_ending(run, &rows, first)?);
    }
    Ok(Exercise { pictures: vec![Picture::Table(table)], watch, ..exercise })
}

fn given(row: &Line<'_>) -> Vec<Cell> {
    let name = if row.note.is_empty() {
        row.name.to_owned()
    } else {
        format!("{} ({})", row.name, row.note)
    };
    let record = match row.value {
        "empty" => Cell::text("none"),
        "commit" => Cell::piece(row.value, Tone::Series(0)),
        "abort" => Cell::piece(row.value, Tone::Series(3)),
        _ => Cell::piece(row.value, Tone::Leader),
    };
    vec![Cell::text(name), record]
}
