//! A set that only grows, and whose replicas may lag.
//!
//! An element is *confirmed* once its add has returned or a read has returned it. The last reads
//! must hold every element that was confirmed before they were called.

use super::{Log, how_common, satisfied, untested};
use crate::graph::Event;
use crate::interner::{Interner, entry};
use crate::{Action, Value, Verdict, Violation};
use english::count;

#[derive(Clone, Copy, Default)]
struct Element {
    /// Its position among the confirmed elements.
    rank: Option<usize>,
    /// The latest read that returned it.
    reader: Option<usize>,
}

/// What is known of the set at one point of the log.
#[derive(Default)]
struct Knowledge<'a> {
    /// The elements that somebody has begun to add.
    ids: Interner,
    elements: Vec<Element>,
    /// Each confirmed element's id, its value, and the node that confirmed it.
    confirmed: Vec<(usize, &'a Value, usize)>,
}

impl<'a> Knowledge<'a> {
    /// Returns the element's id, unless nobody has begun to add it.
    fn confirm(&mut self, value: &'a Value, node: usize) -> Option<usize> {
        let id = self.ids.get(value)?;
        let element = entry(&mut self.elements, id);
        if element.rank.is_none() {
            element.rank = Some(self.confirmed.len());
            self.confirmed.push((id, value, node));
        }
        Some(id)
    }

    /// How many of the first `due` confirmed elements a read lacks, or an element from nowhere.
    fn read(&mut self, result: &'a Value, node: usize, due: usize) -> Result<usize, &'a Value> {
        let mut missing = due;
        for value in result.elements() {
            let id = self.confirm(value, node).ok_or(value)?;
            let element = &mut self.elements[id];
            let is_new = element.reader.replace(node) != Some(node);
            missing -= usize::from(is_new && element.rank < Some(due));
        }
        Ok(missing)
    }

    /// The oldest confirmed element that the latest read lacks.
    fn lag(&self, log: &Log<'_>, read: usize, missing: usize) -> Option<Violation> {
        let &(_, value, proof) =
            self.confirmed.iter().find(|(id, ..)| self.elements[*id].reader != Some(read))?;
        let mut says = format!(
            "The final read {} is missing {}, although {} had returned before it was called.",
            log.quote(read),
            value.brief(),
            log.quote(proof)
        );
        if missing > 1 {
            says +=
                &format!(" It is also missing {}.", count((missing - 1) as u64, "other element"));
        }
        Some(log.violation(&[proof, read], says))
    }
}

pub fn check(log: &Log<'_>) -> Verdict {
    // If adds go on until the end, there is no final read, and the latest read stands in.
    let latest = log.events.iter().rfind(|event| !event.is_return && log.has_result(event.node));
    let mut is_last = vec![false; log.operations.len()];
    for node in log.final_reads().into_iter().chain(latest.map(|event| event.node)) {
        is_last[node] = true;
    }
    let mut knowledge = Knowledge::default();
    let mut due = vec![0; log.operations.len()];
    let (mut lag, mut lagging, mut stale) = (None, 0, 0);
    for &Event { node, is_return } in &log.events {
        match (&log.operation(node).action, is_return) {
            _ if log.operation(node).is_failed() => {}
            (Action::Add(value), false) => _ = knowledge.ids.intern(value),
            (Action::Add(value), true) => _ = knowledge.confirm(value, node),
            (Action::Read(result), true) => match knowledge.read(result, node, due[node]) {
                Err(value) => return Verdict::Violated(from_nowhere(log, node, value)),
                Ok(0) => {}
                Ok(missing) if is_last[node] => {
                    lag = lag.or_else(|| knowledge.lag(log, node, missing));
                    lagging += 1;
                }
                Ok(_) => stale += 1,
            },
            _ => due[node] = knowledge.confirmed.len(),
        }
    }
    let last_reads = is_last.iter().filter(|is_last| **is_last).count();
    if let Some(mut violation) = lag {
        violation.says += &how_common(lagging, last_reads, "final read");
        return Verdict::Violated(violation);
    }
    let checked = latest.map_or(0, |event| due[event.node]);
    if checked == 0 {
        return untested("No add was acknowledged before the last read");
    }
    let (elements, reads) =
        (count(checked as u64, "element"), count(last_reads as u64, "final read"));
    let mut says = format!("Nothing is missing: {elements} checked against {reads}.");
    if stale > 0 {
        says += &format!(" {} lagged behind.", count(stale as u64, "earlier read"));
    }
    if let unread @ 1.. = knowledge.confirmed.len() - checked {
        says += &format!(" {} came too late to be checked.", count(unread as u64, "element"));
    }
    satisfied(says)
}

/// The violation of a read that returned an element before any add of it that could succeed.
fn from_nowhere(log: &Log<'_>, read: usize, value: &Value) -> Violation {
    let is_add =
        |node: &usize| matches!(&log.operation(*node).action, Action::Add(v) if v == value);
    let add = (0..log.operations.len()).find(is_add);
    let reason = match add {
        None => "nobody added it".to_owned(),
        Some(add) if log.operation(add).is_failed() => format!("{} failed", log.quote(add)),
        Some(add) => format!("{} was called only afterward", log.quote(add)),
    };
    let says = format!("{} holds {}, but {reason}.", log.quote(read), value.brief());
    log.violation(&[read, add.unwrap_or(read)], says)
}
