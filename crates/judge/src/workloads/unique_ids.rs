//! A generator that must never hand out an ID twice.

use super::{Log, satisfied, untested};
use crate::interner::Interner;
use crate::{Value, Verdict};
use english::count;

pub fn check(log: &Log<'_>) -> Verdict {
    let mut ids = Interner::default();
    // The first node to get each ID.
    let mut owners = Vec::new();
    let (mut clash, mut repeats) = (None, 0);
    for node in log.results() {
        let id = log.operation(node).action.value().unwrap_or(&Value::Nil);
        match owners.get(ids.intern(id)) {
            Some(&owner) => (clash, repeats) = (clash.or(Some((owner, node, id))), repeats + 1),
            None => owners.push(node),
        }
    }
    let requests = count((owners.len() + repeats) as u64, "request");
    let Some((first, second, id)) = clash else {
        return match owners.len() {
            0 => untested("No request got an ID"),
            _ => satisfied(format!("No ID is repeated: {requests} checked.")),
        };
    };
    let process = |node: usize| log.history.process_name(log.operation(node).process);
    let mut says = match (process(first), process(second)) {
        (one, other) if one == other => format!("Process {one} got the ID {} twice.", id.brief()),
        (one, other) => format!("Processes {one} and {other} both got the ID {}.", id.brief()),
    };
    if repeats > 1 {
        says +=
            &format!(" In all, {requests} got only {}.", count(owners.len() as u64, "distinct ID"));
    }
    Verdict::Violated(log.violation(&[first, second], says))
}
