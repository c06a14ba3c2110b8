//! The table of a review: each figure's median over the seeds, with its spread.

use crate::words::thousands;
use engine::check::statistics::percentile;
use scenario::customers::duration;
use scenario::review::{Got, Reviewed};

/// A figure of one setup.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Figure {
    /// The median over the seeds.
    pub median: String,
    /// From the 5th to the 95th percentile; empty if those read the same.
    pub spread: String,
    /// Whether it is worse than the other setup's, beyond what the seeds explain.
    pub is_worse: bool,
}

/// One figure of both setups.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    /// What is counted or timed.
    pub name: String,
    /// In the reader's setup, and in the other.
    pub figures: [Figure; 2],
}

/// The rows, the failures first.
pub fn rows(reviewed: &Reviewed) -> Vec<Row> {
    let row = |name: &str, value: &dyn Fn(&Got) -> Option<u64>, in_words: fn(u64) -> String| {
        let values = reviewed.sides.each_ref().map(|side| {
            let mut values = Vec::from_iter(side.runs.iter().filter_map(value));
            values.sort_unstable();
            values
        });
        let [own, other] = &values;
        Row {
            name: name.to_owned(),
            figures: [figure(own, other, in_words), figure(other, own, in_words)],
        }
    };
    let any = |value: fn(&Got) -> u32| {
        reviewed.sides.iter().flat_map(|side| &side.runs).any(|got| value(got) > 0)
    };

    let per_mille =
        |got: &Got| (u64::from(got.failed) * 1_000).div_ceil(got.requests.max(1).into());
    let mut rows = vec![
        row("Requests that failed", &|got| Some(per_mille(got)), percent),
        row("Wrong answers", &|got| Some(got.wrong.into()), number),
    ];
    if any(|got| got.lost) {
        rows.push(row("Lost writes among them", &|got| Some(got.lost.into()), number));
    }
    if any(|got| got.oldest_ms) {
        rows.push(row("Oldest stale read", &|got| Some(u64::from(got.oldest_ms) * 1_000), length));
    }

    for (index, place) in reviewed.sides[0].places.iter().enumerate() {
        let role = if reviewed.leaders_place == Some(index) { " (had the leader)" } else { "" };
        let outage_us = |got: &Got| got.outages_us.get(index).copied();
        rows.push(row(&format!("Longest outage, {place}{role}"), &outage_us, length));
    }

    let mut waits = [
        row("Median wait, if answered", &|got| got.median_us, duration),
        row("99th percentile, if answered", &|got| got.p99_us, duration),
    ];
    // A setup that fails its slowest requests would look like the faster one.
    if rows[0].figures.iter().any(|failed| failed.is_worse) {
        waits.iter_mut().flat_map(|row| &mut row.figures).for_each(|wait| wait.is_worse = false);
    }
    rows.extend(waits);
    rows
}

/// How the figures came about, as sentences.
pub fn method(reviewed: &Reviewed) -> String {
    let mut requests =
        Vec::from_iter(reviewed.sides[0].runs.iter().map(|got| u64::from(got.requests)));
    requests.sort_unstable();
    let requests = thousands(percentile(&requests, 50).unwrap_or(0));
    let span = duration(reviewed.until_us - reviewed.from_us);
    let start = if reviewed.from_us == 0 { "the start" } else { "the first fault" };

    let mut words = format!(
        "Medians of {} seeds, with the 5th to 95th percentile. Each counts about {requests} requests, in the {span} from {start} on. \
         A request fails if it is refused or unanswered. A wrong answer is a stale read, or a lost write. \
         An outage lasts while all reads, or all writes, fail.",
        reviewed.seeds()
    );
    if reviewed.leaders_place.is_some() {
        words.push_str(" In each seed, faults and names follow the leader, wherever it is.");
    }
    words
}

/// `values` and `others` are sorted.
fn figure(values: &[u64], others: &[u64], in_words: fn(u64) -> String) -> Figure {
    let at = |percent| percentile(values, percent).map(in_words);
    let (Some(low), Some(median), Some(high)) = (at(5), at(50), at(95)) else {
        return Figure { median: "\u{2013}".to_owned(), ..Figure::default() };
    };
    // Three quarters of its seeds are worse than three quarters of the other's, and by a tenth.
    let is_worse = percentile(values, 25)
        .zip(percentile(others, 75))
        .is_some_and(|(own, other)| own > other + other / 10);
    let spread = if low == high { String::new() } else { format!("{low} to {high}") };
    Figure { median, spread, is_worse }
}

fn percent(per_mille: u64) -> String {
    match per_mille {
        0 => "none".to_owned(),
        1..100 => format!("{}.{}%", per_mille / 10, per_mille % 10),
        _ => format!("{}%", (per_mille + 5) / 10),
    }
}

fn number(count: u64) -> String {
    if count == 0 { "none".to_owned() } else { thousands(count) }
}

fn length(time_us: u64) -> String {
    if time_us == 0 { "none".to_owned() } else { duration(time_us) }
}
