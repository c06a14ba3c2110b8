//! Reads and writes histories. A file's format is detected from its content.
//!
//! In every format, the first lines may declare `type: queue` and `initial: 0`, as comments where
//! the format has no other place for them.

mod builder;
mod catalog;
mod csv;
mod edn;
mod jepsen;
mod jepsen_writer;
pub mod lines;

use crate::History;
use builder::Builder;
pub use catalog::Format;
use serde::{Deserialize, Serialize};

/// The size of the largest file that is read.
pub const BYTES_MAX: usize = 64 << 20;

/// What was understood of a file.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Parsed {
    /// The format that the file appears to have.
    pub format: Format,
    /// After an error, the operations before it.
    pub history: History,
    /// The line on which each operation starts, counting from 1.
    pub lines: Vec<usize>,
    /// If not, the data type is a guess from the operations.
    pub is_type_declared: bool,
    /// What was assumed or skipped, in sentences.
    pub notes: Vec<String>,
    /// The first mistake in the file.
    pub error: Option<ParseError>,
}

/// A mistake in a file.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ParseError {
    /// Counting from 1.
    pub line: usize,
    /// What was expected, and what was found instead.
    pub says: String,
}

impl std::fmt::Display for ParseError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Line {}: {}", self.line, self.says)
    }
}

impl std::error::Error for ParseError {}

/// Reads a history in any format.
pub fn read(text: &str) -> Parsed {
    read_with_progress(text, &mut |_| {})
}

/// Like [`read`], and reports how much of the text has been read whenever that percentage grows.
pub fn read_with_progress(text: &str, on_progress: &mut dyn FnMut(usize)) -> Parsed {
    Builder::read(text, on_progress, &|builder, body| {
        builder.format = detect(body);
        match builder.format {
            Format::Faultline => lines::read(builder, body),
            Format::Csv => csv::read(builder, body),
            _ => jepsen::read(builder, body),
        }
    })
}

/// Writes a history. Jepsen's formats number the processes, and keep only the order of the times.
pub fn write(history: &History, format: Format) -> String {
    match format {
        Format::Faultline => lines::print(history),
        Format::Csv => csv::write(history),
        _ => jepsen_writer::write(history, format),
    }
}

/// Goes by the first line after the header. Only a log can start with unrelated lines.
fn detect(body: &str) -> Format {
    let first = body.lines().next().unwrap_or_default().trim();
    let is_logged = |line: &str| line.contains("jepsen.") && jepsen::split_columns(line).is_some();
    if first.starts_with(['{', '#']) {
        Format::JepsenEdn
    } else if jepsen::split_columns(first).is_some_and(|(prefix, ..)| prefix.is_empty()) {
        Format::JepsenText
    } else if first
        .strip_prefix(['[', '('])
        .is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
    {
        Format::Knossos
    } else if first.contains(',') && !first.contains([':', '@']) {
        Format::Csv
    } else if body.lines().any(is_logged) {
        Format::PorcupineLog
    } else {
        Format::Faultline
    }
}

/// The sentence for a mistake.
fn expected(what: &str, found: &str) -> String {
    match found.trim().lines().next() {
        Some(found) => {
            format!("expected {what}, found “{}”.", crate::history::abbreviate(found, 40))
        }
        None => format!("expected {what}, found nothing."),
    }
}
