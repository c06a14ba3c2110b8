//! The script in a Jupyter notebook.

use crate::content::{WORK_BYTES_MAX, has_function};
use crate::statements::{self, Statement};
use serde::de::{SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use std::collections::BTreeMap;
use std::fmt;

/// All other fields are skipped, so that outputs and other JSON take no memory.
#[derive(Deserialize)]
struct Notebook {
    cells: Vec<Cell>,
}

#[derive(Deserialize)]
struct Cell {
    cell_type: String,
    #[serde(default, deserialize_with = "joined")]
    source: String,
}

fn joined<'de, D: Deserializer<'de>>(source: D) -> Result<String, D::Error> {
    source.deserialize_any(Joined)
}

struct Joined;

impl<'de> Visitor<'de> for Joined {
    type Value = String;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a text, or a list of its lines")
    }

    fn visit_str<E>(self, text: &str) -> Result<String, E> {
        Ok(text.to_owned())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut lines: A) -> Result<String, A::Error> {
        std::iter::from_fn(|| lines.next_element::<String>().transpose()).collect()
    }
}

/// What the code cells define, in order and without what only tries it out. `None` unless this is a
/// notebook with a function.
pub fn script(text: &str) -> Option<String> {
    let notebook: Notebook = serde_json::from_str(text).ok()?;
    let code = notebook.cells.iter().filter(|cell| cell.cell_type == "code");
    let cells: Vec<String> = code.map(|cell| without_commands(&cell.source)).collect();

    let whole = cells.concat();
    // One that is too long is refused as it is.
    let script = if whole.len() > WORK_BYTES_MAX { whole } else { needed(&cells) };
    has_function(&script).then_some(script)
}

fn without_commands(cell: &str) -> String {
    let lines = cell.lines().filter(|line| !line.starts_with(['%', '!']));
    lines.flat_map(|line| [line, "\n"]).collect()
}

fn is_handler(statement: &Statement<'_>) -> bool {
    statement.defined().is_some_and(|name| name.starts_with("on_") || name.starts_with("request_"))
}

/// Whether it belongs to the script even if nothing uses it.
fn stands_alone(statement: &Statement<'_>) -> bool {
    let is_constant = |name: &&str| !name.contains(char::is_lowercase);
    match statement.defined() {
        Some(name) => statement.text.starts_with("def ") && !name.starts_with("test"),
        None if statement.is_action() => false,
        None => {
            statement.text.starts_with("from __future__")
                || statement.binds().iter().any(is_constant)
        }
    }
}

/// The functions and constants of all cells that are no try-outs, and whatever those use.
fn needed(cells: &[String]) -> String {
    let mut all = Vec::new();
    let mut wanted = Vec::new();
    let mut binders: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for cell in cells.iter().map(|cell| statements::split(cell)) {
        let is_try_out = cell.iter().any(Statement::is_action) && !cell.iter().any(is_handler);
        for statement in cell {
            if !is_try_out && stands_alone(&statement) {
                wanted.push(all.len());
            }
            for name in statement.binds() {
                binders.entry(name).or_default().push(all.len());
            }
            all.push(statement);
        }
    }

    let mut kept = BTreeMap::new();
    while let Some(index) = wanted.pop() {
        if kept.insert(index, all[index].text.as_str()).is_none() {
            for name in all[index].uses().chain(all[index].binds()) {
                wanted.extend(binders.remove(name).unwrap_or_default());
            }
        }
    }
    kept.into_values().collect()
}
