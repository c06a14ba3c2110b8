//! A history as plain data: what clients asked, when, and what they were told.

use crate::DataType;
use crate::text::{escape_marks, is_direction_mark};
use serde::{Deserialize, Serialize};
use std::fmt::{self, Display, Write as _};

/// What is written, read, added, or queued.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Value {
    /// No value: an unset register, an empty queue, or a read that never returned.
    #[default]
    Nil,
    /// A whole number.
    Int(i64),
    /// A string. Keywords, symbols, and other numbers of EDN are read as text too.
    Text(String),
    /// A list, or the elements of a set in any order.
    List(Vec<Value>),
}

impl Value {
    /// The elements of a list. Any other value has none.
    pub fn elements(&self) -> &[Value] {
        match self {
            Value::List(elements) => elements,
            _ => &[],
        }
    }

    /// The characters of a text. Any other value has none.
    pub fn text(&self) -> &str {
        match self {
            Value::Text(text) => text,
            _ => "",
        }
    }

    /// The value for use in a sentence: the middle of a long one is left out.
    pub fn brief(&self) -> String {
        abbreviate(&self.to_string(), 48)
    }
}

/// Replaces the middle of a text that has more than `max` characters with an ellipsis.
pub(crate) fn abbreviate(text: &str, max: usize) -> String {
    let count = text.chars().count();
    if count <= max {
        return text.to_owned();
    }
    text.chars().take(max / 2).chain(['…']).chain(text.chars().skip(count - max / 2)).collect()
}

/// Whether the line format can have this name without quotes.
pub(crate) fn is_plain_name(name: &str) -> bool {
    let is_plain = |c: char| c.is_alphanumeric() || matches!(c, '-' | '_' | '.' | '/');
    !name.is_empty() && name.chars().all(is_plain)
}

/// The name of a process or key, in quotes if it needs them.
pub(crate) fn quote_name(name: &str) -> String {
    if is_plain_name(name) { name.to_owned() } else { Value::Text(name.to_owned()).to_string() }
}

/// Writes the value as EDN, on one line.
impl Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Nil => f.write_str("nil"),
            Value::Int(number) => write!(f, "{number}"),
            Value::Text(text) => {
                f.write_char('"')?;
                for c in text.chars() {
                    match c {
                        '"' | '\\' => write!(f, "\\{c}")?,
                        '\0'..' ' | '\u{85}' | '\u{2028}' | '\u{2029}' => {
                            write!(f, "\\u{:04x}", u32::from(c))?;
                        }
                        _ if is_direction_mark(c) => write!(f, "\\u{:04x}", u32::from(c))?,
                        _ => f.write_char(c)?,
                    }
                }
                f.write_char('"')
            }
            Value::List(elements) => {
                f.write_char('[')?;
                for (index, element) in elements.iter().enumerate() {
                    write!(f, "{}{element}", if index == 0 { "" } else { " " })?;
                }
                f.write_char(']')
            }
        }
    }
}

/// What an operation does, with its argument or its result.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Action {
    /// Returns the whole state. The value counts only if the outcome is [`Outcome::Ok`].
    Read(Value),
    /// Replaces the whole state.
    Write(Value),
    /// Compare-and-set: finds the first value, and replaces it with the second.
    Cas(Value, Value),
    /// Adds a number to a counter, or an element to a set.
    Add(Value),
    /// Removes an element from a set, if it is there.
    Remove(Value),
    /// Puts an element in a queue.
    Enqueue(Value),
    /// Takes this element from a queue. `Nil` means that the queue was empty.
    Dequeue(Value),
    /// Takes a lock or a permit.
    Acquire,
    /// Gives a lock or a permit back.
    Release,
    /// Appends an element to a list, or text to a string.
    Append(Value),
    /// Reads, writes, and appends, in this order, each with a key of its own.
    Transaction(Vec<MicroOp>),
}

impl Action {
    /// Its name in histories: `read`, `cas`, `txn`.
    pub fn verb(&self) -> &'static str {
        match self {
            Action::Read(_) => "read",
            Action::Write(_) => "write",
            Action::Cas(..) => "cas",
            Action::Add(_) => "add",
            Action::Remove(_) => "remove",
            Action::Enqueue(_) => "enqueue",
            Action::Dequeue(_) => "dequeue",
            Action::Acquire => "acquire",
            Action::Release => "release",
            Action::Append(_) => "append",
            Action::Transaction(_) => "txn",
        }
    }

    /// Its argument or result; for a compare-and-set, the new value.
    pub fn value(&self) -> Option<&Value> {
        match self {
            Action::Read(value)
            | Action::Write(value)
            | Action::Cas(_, value)
            | Action::Add(value)
            | Action::Remove(value)
            | Action::Enqueue(value)
            | Action::Dequeue(value)
            | Action::Append(value) => Some(value),
            Action::Acquire | Action::Release | Action::Transaction(_) => None,
        }
    }

    /// Whether its value is a result, which is known only once the operation succeeds.
    pub fn has_result(&self) -> bool {
        matches!(self, Action::Read(_) | Action::Dequeue(_))
    }

    /// The parts of a transaction. Any other action has none.
    pub fn micro_ops(&self) -> &[MicroOp] {
        match self {
            Action::Transaction(micro_ops) => micro_ops,
            _ => &[],
        }
    }
}

/// One read, write, or append inside a transaction.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct MicroOp {
    /// An index into [`History::keys`].
    pub key: usize,
    /// [`Action::Read`], [`Action::Write`], or [`Action::Append`].
    pub action: Action,
}

/// How an operation ended. Jepsen calls these `:ok`, `:fail`, and `:info`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Outcome {
    /// It took effect, and returned at this time.
    Ok(u64),
    /// It certainly had no effect, and returned at this time.
    Failed(u64),
    /// It may take effect at any time after its call, or never.
    Unknown,
}

/// One operation of a client, from its call to its return.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Operation {
    /// An index into [`History::processes`].
    pub process: usize,
    /// An index into [`History::keys`]; 0 for a transaction.
    pub key: usize,
    /// What it does.
    pub action: Action,
    /// When it was called, in any unit: only the order of times matters.
    pub called: u64,
    /// How and when it ended.
    pub outcome: Outcome,
}

impl Operation {
    /// When it returned, whether it succeeded or failed.
    pub fn returned(&self) -> Option<u64> {
        match self.outcome {
            Outcome::Ok(time) | Outcome::Failed(time) => Some(time),
            Outcome::Unknown => None,
        }
    }

    /// Whether it certainly took effect.
    pub fn is_ok(&self) -> bool {
        matches!(self.outcome, Outcome::Ok(_))
    }

    /// Whether it certainly had no effect.
    pub fn is_failed(&self) -> bool {
        matches!(self.outcome, Outcome::Failed(_))
    }
}

/// What clients asked of some objects, all of one type.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct History {
    /// What each key holds.
    pub data_type: DataType,
    /// What a register or a counter holds at first. All other types start out empty.
    pub initial: Value,
    /// Names of the processes, also known as clients or sessions.
    pub processes: Vec<String>,
    /// Names of the objects.
    pub keys: Vec<String>,
    /// In any order. Verdicts refer to operations by their index in this list.
    pub operations: Vec<Operation>,
}

impl History {
    /// Whether operation `a` returned before `b` was called, or at the same time. Operations that
    /// take no time and share a timestamp are in the order of the list.
    pub fn precedes(&self, a: usize, b: usize) -> bool {
        let (Some(first), Some(second)) = (self.operations.get(a), self.operations.get(b)) else {
            return false;
        };
        let before = |x: &Operation, y: &Operation| x.returned().is_some_and(|end| end <= y.called);
        a != b && before(first, second) && (a < b || !before(second, first))
    }

    /// The name of a process; empty if there is no such process.
    pub fn process_name(&self, process: usize) -> &str {
        self.processes.get(process).map_or("", String::as_str)
    }

    /// The name of a key; empty if there is no such key.
    pub fn key_name(&self, key: usize) -> &str {
        self.keys.get(key).map_or("", String::as_str)
    }

    /// An operation with its process: `B: read x 1`. Long values are abbreviated.
    pub fn words(&self, index: usize) -> String {
        let Some(operation) = self.operations.get(index) else { return String::new() };
        format!("{}: {}", escape_marks(self.process_name(operation.process)), self.label(index))
    }

    /// An operation without its process: `read x 1`, or `txn read x 1, write y 2`.
    pub fn label(&self, index: usize) -> String {
        let Some(operation) = self.operations.get(index) else { return String::new() };
        self.spell(operation.key, &operation.action, operation.is_ok(), Value::brief)
    }

    /// An action as the line format has it, with `show` for its values.
    pub(crate) fn spell(
        &self,
        key: usize,
        action: &Action,
        is_ok: bool,
        show: fn(&Value) -> String,
    ) -> String {
        let (verb, key) = (action.verb(), quote_name(self.key_name(key)));
        match (action, action.value()) {
            (Action::Transaction(micro_ops), _) => {
                let mut text = verb.to_owned();
                for (index, micro_op) in micro_ops.iter().enumerate() {
                    text += if index == 0 { " " } else { ", " };
                    text += &self.spell(micro_op.key, &micro_op.action, is_ok, show);
                }
                text
            }
            (Action::Cas(old, new), _) => format!("{verb} {key} {} {}", show(old), show(new)),
            _ if action.has_result() && !is_ok => format!("{verb} {key} ?"),
            (_, Some(value)) => format!("{verb} {key} {}", show(value)),
            (_, None) => format!("{verb} {key}"),
        }
    }

    /// A history of only these operations, in this order.
    pub fn excerpt(&self, indices: &[usize]) -> History {
        History {
            data_type: self.data_type,
            initial: self.initial.clone(),
            processes: self.processes.clone(),
            keys: self.keys.clone(),
            operations: indices.iter().filter_map(|i| self.operations.get(*i).cloned()).collect(),
        }
    }
}
