//! Transfers between accounts, which must neither create nor destroy money.

use super::{Log, how_common, satisfied, untested};
use crate::format::edn;
use crate::history::abbreviate;
use crate::{Action, Operation, Value, Verdict, escape_marks};
use english::count;

/// An account, and its balance if it has one.
type Balance<'a> = (&'a Value, Option<i64>);

/// What a read shows, unless its result has another shape.
pub fn balances(result: &Value) -> Option<Vec<Balance<'_>>> {
    let elements = result.elements();
    let pairs: Vec<&[Value]> = match result {
        Value::Int(_) | Value::Text(_) => return None,
        _ if elements.iter().all(|pair| pair.elements().len() == 2) => {
            elements.iter().map(Value::elements).collect()
        }
        _ => elements.chunks(2).collect(),
    };
    let balances = pairs.into_iter().map(|pair| match pair {
        [account, Value::Int(balance)] => Some((account, Some(*balance))),
        [account, Value::Nil] => Some((account, None)),
        _ => None,
    });
    balances.collect()
}

/// `transfer 5 from 0 to 1`, or `read {0: 55, 1: 45}`. `None` if its value has another shape.
pub fn label(operation: &Operation) -> Option<String> {
    let label = match &operation.action {
        Action::Read(_) if !operation.is_ok() => "read ?".to_owned(),
        Action::Read(result) => {
            let show = |(account, balance): Balance<'_>| {
                format!("{}: {}", edn::name(account), balance.map_or(Value::Nil, Value::Int))
            };
            let accounts: Vec<String> = balances(result)?.into_iter().map(show).collect();
            format!("read {{{}}}", accounts.join(", "))
        }
        action => {
            let (fields, _) = action.value()?.elements().as_chunks();
            let field = |name: &str| {
                let [_, value] = fields.iter().find(|[other, _]| other.text() == name)?;
                Some(edn::name(value))
            };
            format!("transfer {} from {} to {}", field("amount")?, field("from")?, field("to")?)
        }
    };
    Some(abbreviate(&escape_marks(&label), 56))
}

/// A read with its process, in quotation marks.
fn quote(log: &Log<'_>, read: usize) -> String {
    let process = escape_marks(log.history.process_name(log.operation(read).process));
    label(log.operation(read))
        .map_or_else(|| log.quote(read), |label| format!("“{process}: {label}”"))
}

pub fn check(log: &Log<'_>, total: Option<i64>, allows_negative: bool) -> Verdict {
    let shown = |read: usize| log.operation(read).action.value().and_then(balances);
    let sum = |balances: &[Balance<'_>]| -> i128 {
        balances.iter().filter_map(|(_, balance)| balance.map(i128::from)).sum()
    };
    // The total, and the read that it was taken from.
    let expected = total.map(|total| (i128::from(total), None)).or_else(|| {
        log.results().find_map(|read| {
            Some((sum(&shown(read).filter(|balances| !balances.is_empty())?), Some(read)))
        })
    });
    let Some((total, source)) = expected else { return untested("No read shows an account") };
    // What is wrong with a read, and another read that proves it.
    let fault = |read: usize| {
        let balances = shown(read)?;
        if let Some((account, _)) = balances.iter().find(|(_, balance)| balance.is_none()) {
            return Some((format!("no balance for account {}", account.brief()), None));
        }
        if sum(&balances) != total {
            let other = source.map_or("the bank holds".to_owned(), |first| {
                format!("{} shows", quote(log, first))
            });
            return Some((format!("a total of {}, but {other} {total}", sum(&balances)), source));
        }
        let (account, balance) =
            balances.iter().find(|(_, balance)| !allows_negative && *balance < Some(0))?;
        Some((format!("account {} overdrawn, at {}", account.brief(), (*balance)?), None))
    };
    let reads = log.results().count();
    let mut faults = log.results().filter_map(|read| Some((read, fault(read)?)));
    if let Some((read, (what, other))) = faults.next() {
        let common = how_common(1 + faults.count(), reads, "read");
        let says = format!("{} shows {what}.{common}", quote(log, read));
        return Verdict::Violated(log.violation(&[read, other.unwrap_or(read)], says));
    }
    let assumed = if source.is_some() { " The total was taken from the first read." } else { "" };
    satisfied(format!(
        "Every read totals {total}: {} checked.{assumed}",
        count(reads as u64, "read")
    ))
}
