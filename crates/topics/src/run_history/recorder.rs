//! Collects a run's operations, and assigns them to processes.

use super::FinalRead;
use engine::sim::{NodeId, Status, World};
use judge::{Action, History, Operation, Outcome, Value};

/// The key of an algorithm that stores only one object.
pub const KEY: &str = "x";

/// A client, and a number for one of its operations.
type CallId = (u32, u32);

/// Who called an operation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Caller {
    /// Writes the initial values.
    Setup,
    Command(u16),
    Background(u32),
    FinalReader(NodeId),
}

struct Call {
    caller: Caller,
    /// Set while a background operation is open.
    id: Option<CallId>,
    key: String,
    operation: Operation,
}

/// The operations found so far, with times in nanoseconds.
#[derive(Default)]
pub struct Recorder {
    pub(super) now_us: u64,
    last_tick_ns: u64,
    calls: Vec<Call>,
}

pub(super) fn called_ns(time_us: u64) -> u64 {
    time_us * 1_000
}

/// A command's place within a microsecond is not recorded, so it must overlap the others in it.
pub(super) fn returned_ns(time_us: u64) -> u64 {
    called_ns(time_us) + 999
}

impl Recorder {
    /// The time of the next call or return in a replay, which knows their exact order.
    fn tick(&mut self) -> u64 {
        self.last_tick_ns = self.last_tick_ns.max(called_ns(self.now_us)) + 1;
        self.last_tick_ns
    }

    /// Starts an operation. Its outcome stays unknown unless it is completed.
    pub fn call(&mut self, id: CallId, key: &str, action: Action) {
        let called = self.tick();
        self.add(Caller::Background(id.0), key, action, called, Outcome::Unknown);
        self.calls.last_mut().into_iter().for_each(|call| call.id = Some(id));
    }

    /// Marks an open operation as successful. Only a read keeps the `result`.
    pub fn complete(&mut self, id: CallId, result: Value) {
        let returned = self.tick();
        let Some(call) = self.calls.iter_mut().rfind(|call| call.id == Some(id)) else { return };
        (call.id, call.operation.outcome) = (None, Outcome::Ok(returned));
        if let Action::Read(value) = &mut call.operation.action {
            *value = result;
        }
    }

    pub(super) fn add(
        &mut self,
        caller: Caller,
        key: &str,
        action: Action,
        called: u64,
        outcome: Outcome,
    ) {
        let operation = Operation { process: 0, key: 0, action, called, outcome };
        self.calls.push(Call { caller, id: None, key: key.to_owned(), operation });
    }

    /// Gives a key its initial value, unless it already has one.
    pub(super) fn set_up(&mut self, key: &str, action: Action) {
        if !self.calls.iter().any(|call| call.caller == Caller::Setup && call.key == key) {
            self.add(Caller::Setup, key, action, 0, Outcome::Ok(0));
        }
    }

    /// In the order of their first use.
    fn keys(&self) -> Vec<String> {
        let mut keys = Vec::new();
        for Call { key, .. } in &self.calls {
            if !keys.contains(key) {
                keys.push(key.clone());
            }
        }
        keys
    }

    /// Reads each key at each running node, after everything that has returned.
    pub(super) fn add_final_reads(&mut self, world: &World, read: FinalRead) {
        for (called, key) in (returned_ns(world.now_us()) + 1..).zip(self.keys()) {
            for node in (0..world.nodes()).map(NodeId) {
                if let (Status::Up, Some(value)) = (world.status(node), read(world, node, &key)) {
                    let outcome = Outcome::Ok(called + 1);
                    self.add(Caller::FinalReader(node), &key, Action::Read(value), called, outcome);
                }
            }
        }
    }

    /// Puts the operations in an empty history. A process has only one open at a time, so a client
    /// that does not wait for replies becomes several processes.
    pub(super) fn fill(self, mut history: History) -> History {
        history.keys = self.keys();
        // Each process's caller, and when its last operation returned.
        let mut processes: Vec<(Caller, u64)> = Vec::new();
        for Call { caller, key, operation, .. } in self.calls {
            let is_idle =
                |&(owner, until): &(Caller, u64)| owner == caller && until <= operation.called;
            let process = processes.iter().position(is_idle).unwrap_or_else(|| {
                history.processes.push(processes.len().to_string());
                processes.push((caller, 0));
                processes.len() - 1
            });
            processes[process].1 = operation.returned().unwrap_or(u64::MAX);
            let key = history.keys.iter().position(|name| *name == key).unwrap_or(0);
            history.operations.push(Operation { process, key, ..operation });
        }
        history
    }
}
