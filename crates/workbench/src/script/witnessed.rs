//! The crashes and the messages of a run, for the promises of a task's file.
//!
//! Each is kept only if a promise takes it, since it makes a search tell more states apart.

use super::Handle;
use crate::file::Given;
use engine::sim::{Choice, NodeId, Step, World};
use python::Value;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// Both lists are in the order of events, and have no item twice.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Witnessed {
    pub crashes: Rc<Vec<Value>>,
    pub messages: Rc<Vec<Value>>,
}

/// While both are empty, a run has the fingerprint that links to it have stored.
impl Hash for Witnessed {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.crashes.iter().chain(self.messages.iter()).for_each(|one| one.hash(state));
    }
}

impl Witnessed {
    pub fn observe(&mut self, handle: &Handle, world: &World, step: &Step<'_>) {
        let Some(file) = handle.task.file else { return };
        let asked = || ("asked", Value::Int(world.operations().len() as i64));
        let number = |node: NodeId| Value::Int(node.0.into());

        match (step.choice, step.message) {
            (Choice::Crash(node), _) if file.taken.contains(&Given::Crashes) => {
                add(&mut self.crashes, Value::record([asked(), ("node", number(*node))]));
            }
            (Choice::Deliver(id), Some(flight)) if file.taken.contains(&Given::Messages) => {
                let kind = &handle.kinds[usize::from(world.algorithm().kind(&*flight.payload))];
                let fields = [
                    asked(),
                    ("kind", Value::text(kind.name)),
                    ("node", number(id.to)),
                    ("sender", number(id.from)),
                ];
                add(&mut self.messages, Value::record(fields));
            }
            _ => {}
        }
    }
}

fn add(list: &mut Rc<Vec<Value>>, new: Value) {
    // A repeat is near the end.
    if list.iter().rev().all(|known| *known != new) {
        Rc::make_mut(list).push(new);
    }
}
