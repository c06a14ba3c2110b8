//! Compares the verdicts on events whose times contradict the order of their lines.

use crate::Verdict;

/// What the two orders of a file with an [open order](super::Reading::is_order_open) say.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct OrderComparison {
    /// Both verdicts, and how to choose an order, in sentences.
    pub says: String,
    /// If so, neither verdict may be claimed.
    pub differs: bool,
}

impl OrderComparison {
    /// Takes the verdicts on one promise. `by_times` is `None` if the file cannot be read that way.
    pub fn new(by_lines: &Verdict, by_times: Option<&Verdict>) -> Self {
        let (by_lines, by_times) = (name(by_lines), by_times.map_or("unreadable", name));
        let says = format!(
            "The events' times contradict the order of the lines. The history is {by_lines} by its \
             lines, and {by_times} by its times. To choose, add the first line “; order: lines” or \
             “; order: times” (--order lines, --order times)."
        );
        OrderComparison { says, differs: by_lines != by_times }
    }
}

fn name(verdict: &Verdict) -> &'static str {
    match verdict {
        Verdict::Satisfied(_) => "satisfied",
        Verdict::Undecided(_) => "undecided",
        Verdict::Violated(_) | Verdict::NotYet(_) => "violated",
    }
}
