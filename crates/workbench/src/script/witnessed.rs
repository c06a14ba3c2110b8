//! The crashes, the messages, and the readings of clocks in a run, for promises in Python.
//!
//! Each is kept only if a promise takes it, since it makes a search tell more states apart.

use super::Handle;
use crate::file::Given;
use engine::sim::{Choice, NodeId, Step, World};
use python::Value;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The lists are in the order of events. No crash or message is listed twice.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Witnessed {
    pub crashes: Rc<Vec<Value>>,
    pub messages: Rc<Vec<Value>>,
    /// For each request, what its node's clock showed.
    pub clocks_ms: Rc<Vec<i64>>,
}

/// While all are empty, a run has the fingerprint that links to it have stored.
impl Hash for Witnessed {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.crashes.iter().chain(self.messages.iter()).for_each(|one| one.hash(state));
        self.clocks_ms.iter().for_each(|reading| reading.hash(state));
    }
}

impl Witnessed {
    pub fn observe(&mut self, handle: &Handle, world: &World, step: &Step<'_>) {
        if handle.task.has_clock() {
            for operation in world.operations().iter().skip(self.clocks_ms.len()) {
                Rc::make_mut(&mut self.clocks_ms)
                    .push(world.clock_us(operation.node).div_euclid(1_000));
            }
        }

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
