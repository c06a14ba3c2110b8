//! A counter whose reads are judged by sums of adds, not by an order.

use super::{Log, how_common, satisfied, untested};
use crate::graph::Event;
use crate::{Operation, Outcome, Value, Verdict, Violation};
use english::count;

/// The most separate ranges of possible sums that are kept.
const RANGES_MAX: usize = 1 << 16;

/// From the first number to the second, both included.
pub type Range = (i128, i128);

/// Jepsen's promise: every read counts the adds that returned before it.
pub fn check_bounds(log: &Log<'_>) -> Verdict {
    match out_of_bounds(log, false) {
        Some(violation) => Verdict::Violated(violation),
        None => {
            let reads = count(log.results().count() as u64, "read");
            satisfied(format!("No read is out of bounds: {reads} checked."))
        }
    }
}

/// Maelstrom's promise: reads may lag, but the final ones count every acknowledged add.
pub fn check_final_reads(log: &Log<'_>) -> Verdict {
    if let Some(violation) = out_of_bounds(log, true) {
        return Verdict::Violated(violation);
    }
    let reads = log.final_reads();
    if reads.is_empty() {
        return untested("No process ends with a read after the last add");
    }
    let (mut sum, mut open) = (i128::from(number(&log.history.initial)), Vec::new());
    for add in (0..log.operations.len()).map(|node| log.operation(node)) {
        match add.outcome {
            _ if add.action.has_result() => {}
            Outcome::Ok(_) => sum += i128::from(amount(add)),
            Outcome::Unknown => open.push(i128::from(amount(add))),
            Outcome::Failed(_) => {}
        }
    }
    let excess = |read: &usize| i128::from(amount(log.operation(*read))) - sum;
    let mut wrong: Vec<usize> = reads.iter().copied().filter(|read| excess(read) != 0).collect();
    let (sums, is_exact) = subset_sums(if wrong.is_empty() { &[] } else { &open });
    let is_unsure = !is_exact && !wrong.is_empty();
    wrong.retain(|read| !sums.iter().any(|(low, high)| (*low..=*high).contains(&excess(read))));
    let mut expected = format!("the acknowledged adds bring the counter to {sum}");
    if !open.is_empty() {
        expected += &format!(", with {} still open", count(open.len() as u64, "add"));
    }
    match wrong.last() {
        Some(&read) => {
            let common = how_common(wrong.len(), reads.len(), "final read");
            let choice =
                if open.is_empty() { "" } else { " No choice of open adds closes the gap." };
            let says =
                format!("A final read is {}, but {expected}.{choice}{common}", log.quote(read));
            Verdict::Violated(log.violation(&wrong, says))
        }
        None if is_unsure => Verdict::Undecided(
            "Not decided because the adds that timed out have too many different sums.".to_owned(),
        ),
        None => {
            let reads = count(reads.len() as u64, "final read");
            satisfied(format!("No add is missing from {reads}: {expected}."))
        }
    }
}

/// Calls `visit` with each read and what the adds that were called before it returned allow. Unless
/// it `may_lag`, it must also count those that returned before it was called.
pub fn for_each_bound(log: &Log<'_>, may_lag: bool, visit: &mut dyn FnMut(usize, Range)) {
    let initial = i128::from(number(&log.history.initial));
    // What the adds so far do to the lower and the upper bound.
    let (mut called, mut returned): (Range, Range) = ((initial, initial), (0, 0));
    let mut returned_before = vec![returned; log.operations.len()];
    for &Event { node, is_return } in &log.events {
        let operation = log.operation(node);
        let value = i128::from(amount(operation));
        match (operation.action.has_result(), is_return) {
            _ if operation.is_failed() => {}
            (false, false) => called = (called.0 + value.min(0), called.1 + value.max(0)),
            (false, true) if may_lag => {}
            (false, true) => returned = (returned.0 + value.max(0), returned.1 + value.min(0)),
            (true, false) => returned_before[node] = returned,
            (true, true) => {
                let before = returned_before[node];
                visit(node, (called.0 + before.0, called.1 + before.1));
            }
        }
    }
}

/// The first read that is too high or too low for [its bounds](for_each_bound).
pub fn out_of_bounds(log: &Log<'_>, may_lag: bool) -> Option<Violation> {
    let (mut first, mut wrong, mut reads) = (None, 0, 0);
    for_each_bound(log, may_lag, &mut |node, (low, high)| {
        let value = i128::from(amount(log.operation(node)));
        reads += 1;
        if !(low..=high).contains(&value) {
            first = first.or(Some((node, value < low, value.clamp(low, high))));
            wrong += 1;
        }
    });
    let (read, is_low, bound) = first?;
    let (side, limit) = if is_low { ("low", "least") } else { ("high", "most") };
    let says = format!(
        "{} is too {side}: after the adds up to then, the counter held at {limit} {}.{}",
        log.quote(read),
        bound.clamp(i64::MIN.into(), i64::MAX.into()) as i64,
        how_common(wrong, reads, "read")
    );
    Some(log.violation(&[read], says))
}

/// The sums of all subsets as ascending ranges, and whether that is exact. If there are too many
/// ranges, the gaps between them are filled.
fn subset_sums(amounts: &[i128]) -> (Vec<Range>, bool) {
    let (mut sums, mut is_exact) = (vec![(0, 0)], true);
    for amount in amounts {
        let mut merged: Vec<Range> = Vec::new();
        let mut without = sums.iter().copied().peekable();
        let mut with = sums.iter().map(|(low, high)| (low + amount, high + amount)).peekable();
        while let Some((low, high)) = without
            .next_if(|range| with.peek().is_none_or(|other| range <= other))
            .or_else(|| with.next())
        {
            match merged.last_mut() {
                Some(last) if low <= last.1 + 1 => last.1 = last.1.max(high),
                _ => merged.push((low, high)),
            }
        }
        if merged.len() > RANGES_MAX {
            (merged, is_exact) = (vec![(merged[0].0, merged[merged.len() - 1].1)], false);
        }
        sums = merged;
    }
    (sums, is_exact)
}

/// What an operation added or read.
pub fn amount(operation: &Operation) -> i64 {
    operation.action.value().map_or(0, number)
}

/// A counter that was never set holds 0.
pub fn number(value: &Value) -> i64 {
    if let Value::Int(number) = value { *number } else { 0 }
}
