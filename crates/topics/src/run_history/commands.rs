//! Translates clients' commands and their replies into the judge's operations.

use super::recorder::{Caller, KEY, Recorder, called_ns, returned_ns};
use crate::common::letter::Letter;
use engine::sim::{self, NodeId, Number, Timeline, World};
use judge::{Action, DataType, History, Outcome, Value};

/// What an algorithm's commands mean. Commands with other names are left out.
#[derive(Clone, Copy)]
pub enum Object {
    /// Commands are left out, because a replay finds all operations. The number is the initial value.
    Replayed(DataType, Option<i64>),
    /// `write number`, and `read`, which returns a negative number before the first write.
    Register,
    /// `write letter`, and `read`, which returns 1 for A, and 0 before the first write.
    LetterRegister,
    /// `propose letter`, which returns the chosen one: 0 for A.
    Consensus,
    /// `write key value` and `read key`.
    Table {
        /// How many keys exist at the start. Each holds its own number.
        preloaded: Number,
        /// The refusal that a read of a missing key gets.
        missing: &'static str,
    },
    /// `write name value` and `delete name`.
    Directory,
    /// `write` adds an entry to a log, and `read` returns the log's length.
    LogLength,
    /// `append letter`.
    Log,
    /// `add item` and `remove item`, ignoring case.
    Basket,
    /// A counter, a set, and a register, each under the name of its type. A history has one data
    /// type, so only the one that was updated last is exported.
    Crdts,
    /// `pay amount`, `withdraw amount`, and `read`. Each node but the first has an account, whose
    /// key is the node's number.
    Accounts {
        /// The balance that each starts with.
        opening: i32,
        /// What a payment of an amount adds to an account, given the number of nodes.
        change: fn(NodeId, i32, u16) -> i32,
    },
}

fn name(world: &World, operation: &sim::Operation) -> &'static str {
    let commands = world.algorithm().commands();
    commands.get(usize::from(operation.call.command)).map_or("", |spec| spec.name)
}

fn crdt(command: &str) -> Option<DataType> {
    match command {
        "increment" | "decrement" => Some(DataType::Counter),
        "add" | "remove" => Some(DataType::Set),
        "set" => Some(DataType::Register),
        _ => None,
    }
}

impl Object {
    /// Records the run's commands, and returns an empty history of their data type.
    pub(super) fn record(self, timeline: &Timeline, recorder: &mut Recorder) -> History {
        let world = timeline.clock().world();
        let (data_type, initial) = match self {
            Object::Replayed(data_type, initial) => (data_type, initial),
            Object::Register | Object::Consensus | Object::Table { .. } | Object::Directory => {
                (DataType::Register, None)
            }
            Object::LetterRegister => (DataType::Register, Some(0)),
            Object::LogLength | Object::Accounts { .. } => (DataType::Counter, Some(0)),
            Object::Log => (DataType::List, None),
            Object::Basket => (DataType::Set, None),
            Object::Crdts => {
                let last = world.operations().iter().rev().find_map(|one| crdt(name(world, one)));
                (last.unwrap_or_default(), (last == Some(DataType::Counter)).then_some(0))
            }
        };
        if let Object::Accounts { opening, .. } = self {
            for bank in 1..world.nodes() {
                recorder.set_up(&bank.to_string(), Action::Add(Value::Int(opening.into())));
            }
        }
        for operation in world.operations() {
            if let (Object::Table { preloaded, .. }, "read" | "write", Some(key)) =
                (self, name(world, operation), operation.call.number(0))
                && key < timeline.setup().params.number(preloaded)
            {
                recorder.set_up(&key.to_string(), Action::Write(Value::Int(key)));
            }
            self.translate(world, data_type, operation, &mut |key, action| {
                let (caller, outcome) =
                    (Caller::Command(operation.id.client), self.outcome(operation, &action));
                recorder.add(caller, key, action, called_ns(operation.invoked_us), outcome);
            });
        }
        History { data_type, initial: initial.map_or(Value::Nil, Value::Int), ..History::default() }
    }

    /// Calls `emit` with the key and the action of each operation that a command stands for.
    fn translate(
        self,
        world: &World,
        data_type: DataType,
        operation: &sim::Operation,
        emit: &mut dyn FnMut(&str, Action),
    ) -> Option<()> {
        use Action::{Add, Append, Cas, Read, Remove, Write};
        use Value::{Int, Nil, Text};
        let call = &operation.call;
        let result = match (&operation.done, self) {
            (Some((_, sim::Outcome::Done(..0))), Object::Register) => None,
            (Some((_, sim::Outcome::Done(result))), _) => Some(*result),
            _ => None,
        };
        let read = Read(result.map_or(Nil, Int));
        let (number, text) = (call.number(0), call.text(0).unwrap_or_default());
        let letter = Letter::typed(text).ok().map(Value::from);
        let account = operation.node.to_string();
        match (self, name(world, operation)) {
            (Object::Register | Object::LetterRegister | Object::LogLength, "read") => {
                emit(KEY, read)
            }
            (Object::Register, "write") => emit(KEY, Write(Int(number?))),
            (Object::LetterRegister, "write") => emit(KEY, Write(letter?)),
            (Object::Consensus, "propose") => {
                emit(KEY, Cas(Nil, letter?));
                emit(KEY, Read(Int(result? + 1)));
            }
            (Object::Table { .. }, "read") => emit(&number?.to_string(), read),
            (Object::Table { .. }, "write") => {
                emit(&number?.to_string(), Write(Int(call.number(1)?)))
            }
            (Object::Directory, "write") => emit(text, Write(Int(call.number(1)?))),
            (Object::Directory, "delete") if result.is_some() => emit(text, Write(Nil)),
            (Object::LogLength, "write") => emit(KEY, Add(Int(1))),
            (Object::Log, "append") => emit(KEY, Append(Text(text.to_ascii_uppercase()))),
            (Object::Basket, "add") => emit(KEY, Add(Text(text.trim().to_lowercase()))),
            (Object::Basket, "remove") => emit(KEY, Remove(Text(text.trim().to_lowercase()))),
            (Object::Crdts, command) if crdt(command) == Some(data_type) => {
                let action = match command {
                    "increment" => Add(Int(number?)),
                    "decrement" => Add(Int(-number?)),
                    "add" => Add(Text(text.to_owned())),
                    "remove" => Remove(Text(text.to_owned())),
                    _ => Write(Text(text.to_owned())),
                };
                emit(data_type.name(), action);
            }
            (Object::Accounts { change, .. }, "pay") => {
                for bank in (1..world.nodes()).map(NodeId) {
                    let amount = change(bank, i32::try_from(number?).ok()?, world.nodes());
                    emit(&bank.to_string(), Add(Int(amount.into())));
                }
            }
            (Object::Accounts { .. }, _) if operation.node == NodeId(0) => {}
            (Object::Accounts { .. }, "read") => emit(&account, read),
            (Object::Accounts { .. }, "withdraw") => emit(&account, Add(Int(-number?))),
            _ => {}
        }
        Some(())
    }

    fn outcome(self, operation: &sim::Operation, action: &Action) -> Outcome {
        let Some((time_us, reply)) = &operation.done else { return Outcome::Unknown };
        let returned = returned_ns(*time_us);
        match (reply, self) {
            // A proposer learns which value was chosen, but not whose proposal it was.
            (_, Object::Consensus) if matches!(action, Action::Cas(..)) => Outcome::Unknown,
            (sim::Outcome::Done(_), _) => Outcome::Ok(returned),
            (sim::Outcome::Refused(why), Object::Table { missing, .. }) if *why == missing => {
                Outcome::Ok(returned)
            }
            // A key's previous owner may have applied the write that its new owner refuses.
            (_, Object::Table { .. }) => Outcome::Unknown,
            _ => Outcome::Failed(returned),
        }
    }
}
