//! What nodes announce to a task's promises. No node can read it, and no crash erases it.

use crate::Task;
use crate::history::shown;
use python::{Named, Value};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The index among the task's announcements, and the arguments.
pub type Announcement = (u8, Vec<Value>);

/// All that one node has announced, each once, in the order of the first time.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Announced(Rc<Vec<Rc<Entry>>>);

#[derive(PartialEq, Debug)]
struct Entry {
    announcement: Announcement,
    /// With sorted dicts, so that it is equal to what Python finds equal.
    compared: Announcement,
    /// As a promise sees it: a dict of its name, its node, and its arguments.
    record: Value,
}

/// Without announcements, a node has the fingerprint that links to its runs have stored.
impl Hash for Announced {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.iter().for_each(|one| one.announcement.hash(state));
    }
}

impl Announced {
    pub fn count(&self) -> usize {
        self.0.len()
    }

    pub fn cells(&self) -> usize {
        self.0
            .iter()
            .map(|one| 1 + one.announcement.1.iter().map(Value::cells).sum::<usize>())
            .sum()
    }

    pub fn add(&mut self, task: &Task, node: u16, announcement: Announcement) {
        let compared =
            (announcement.0, announcement.1.iter().map(Value::with_sorted_dicts).collect());
        if self.0.iter().all(|known| known.compared != compared) {
            let (name, parameters) = &task.announcements()[usize::from(announcement.0)];
            let own = [("name", Value::text(name)), ("node", Value::Int(node.into()))];
            let arguments = parameters.iter().copied().zip(announcement.1.iter().cloned());
            let record = Value::record(arguments.chain(own));
            Rc::make_mut(&mut self.0).push(Rc::new(Entry { announcement, compared, record }));
        }
    }

    /// Each as a promise sees it.
    pub fn records(&self) -> impl Iterator<Item = Value> {
        self.0.iter().map(|one| one.record.clone())
    }
}

/// "committed(3, 7)".
pub fn describe(task: &Task, (kind, values): &Announcement) -> String {
    let values: Vec<String> = values.iter().map(shown).collect();
    format!("{}({})", task.announcements()[usize::from(*kind)].0, values.join(", "))
}

/// Whether a call with this many positional arguments and these names fits. The error is a sentence.
pub fn check(task: &Task, kind: usize, positional: usize, names: &[&str]) -> Result<(), String> {
    let (name, parameters) = &task.announcements()[kind];
    let fits =
        |rest: &[&str]| rest.len() == names.len() && rest.iter().all(|own| names.contains(own));
    match parameters.get(positional..).is_some_and(fits) {
        true => Ok(()),
        false => Err(format!("Call this as `{name}({})`.", parameters.join(", "))),
    }
}

/// The announcement that a call makes. The error is a sentence.
pub fn of_call(
    task: &Task,
    kind: usize,
    mut values: Vec<Value>,
    named: &[Named],
) -> Result<Announcement, String> {
    check(task, kind, values.len(), &Vec::from_iter(named.iter().map(|(name, _)| &**name)))?;
    let rest = task.announcements()[kind].1[values.len()..].iter();
    values.extend(
        rest.filter_map(|own| named.iter().find(|(name, _)| **name == **own))
            .map(|(_, value)| value.clone()),
    );
    Ok((kind as u8, values))
}
