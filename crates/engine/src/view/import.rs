//! An exhibit that turns a text of the reader's, such as a log, into a run of the algorithm.

use crate::sim::timeline::Entry;

/// A form for pasting a text or choosing a file.
#[derive(Clone, Debug)]
pub struct Import {
    /// Heading.
    pub title: &'static str,
    /// Explains the format.
    pub caption: &'static str,
    /// What the form holds at first.
    pub example: &'static str,
    /// Parses a text. The error is a sentence that names the line.
    pub parse: fn(&str) -> Result<ImportedRun, String>,
}

/// Function pointers cannot be compared reliably, and titles are unique.
impl PartialEq for Import {
    fn eq(&self, other: &Self) -> bool {
        self.title == other.title
    }
}

/// The run that a text describes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ImportedRun {
    /// How much was read: "9 events on 3 hosts".
    pub summary: String,
    /// Size of the membership.
    pub nodes: u16,
    /// Every step of the run.
    pub journal: Vec<Entry>,
    /// A moment after the last step, in virtual microseconds.
    pub end_us: u64,
}
