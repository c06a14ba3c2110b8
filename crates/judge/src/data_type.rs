//! The types of object that a history can be about.

use crate::{Action, History, Model, Value};
use serde::{Deserialize, Serialize};

/// What each key of a history holds. Knossos and Porcupine call this the model.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum DataType {
    /// Read, write, and compare-and-set.
    #[default]
    Register,
    /// Add a number, which may be negative, and read the sum.
    Counter,
    /// Add, remove, and read all elements.
    Set,
    /// Enqueue, and dequeue the oldest element.
    Queue,
    /// Enqueue, and dequeue any element.
    Bag,
    /// Acquire and release. As in Knossos, any process may release it.
    Mutex,
    /// Its holder may acquire it again, and only its holder may release it.
    ReentrantMutex,
    /// Acquire and release one of this many permits.
    Semaphore(u32),
    /// Read, write, and append to a string.
    KeyValue,
    /// Append an element, and read the whole list.
    List,
    /// Elle's read-write register workload.
    RegisterTransactions,
    /// Elle's list-append workload.
    ListTransactions,
    /// Reads and writes of several registers as one atomic operation, as in Knossos.
    MultiRegister,
}

impl DataType {
    /// A file that declares no type gets the first of these that fits.
    pub const ALL: &[DataType] = &[
        DataType::Register,
        DataType::Counter,
        DataType::Set,
        DataType::Queue,
        DataType::Bag,
        DataType::Mutex,
        DataType::ReentrantMutex,
        DataType::Semaphore(2),
        DataType::KeyValue,
        DataType::List,
        DataType::RegisterTransactions,
        DataType::ListTransactions,
        DataType::MultiRegister,
    ];

    /// Its stable name in a `type:` line.
    pub fn name(self) -> &'static str {
        match self {
            DataType::Register => "register",
            DataType::Counter => "counter",
            DataType::Set => "set",
            DataType::Queue => "queue",
            DataType::Bag => "bag",
            DataType::Mutex => "mutex",
            DataType::ReentrantMutex => "reentrant-mutex",
            DataType::Semaphore(_) => "semaphore",
            DataType::KeyValue => "key-value",
            DataType::List => "list",
            DataType::RegisterTransactions => "rw-register",
            DataType::ListTransactions => "list-append",
            DataType::MultiRegister => "multi-register",
        }
    }

    /// What the page calls it.
    pub fn label(self) -> &'static str {
        match self {
            DataType::Register => "Register",
            DataType::Counter => "Counter",
            DataType::Set => "Set",
            DataType::Queue => "FIFO queue",
            DataType::Bag => "Unordered queue (bag)",
            DataType::Mutex => "Mutex",
            DataType::ReentrantMutex => "Reentrant mutex",
            DataType::Semaphore(_) => "Semaphore",
            DataType::KeyValue => "Key-value store with append",
            DataType::List => "List",
            DataType::RegisterTransactions => "Transactions on registers",
            DataType::ListTransactions => "Transactions on lists",
            DataType::MultiRegister => "Multi-register",
        }
    }

    /// The inverse of [`DataType::name`]. A semaphore has two permits unless a number follows.
    pub fn by_name(name: &str) -> Option<Self> {
        match name.strip_prefix("semaphore ") {
            Some(permits) => permits.parse().ok().map(DataType::Semaphore),
            None => Self::ALL.iter().copied().find(|data_type| data_type.name() == name),
        }
    }

    /// Whether it is checked against isolation levels.
    pub fn is_transactional(self) -> bool {
        matches!(self, DataType::ListTransactions | DataType::RegisterTransactions)
    }

    /// Whether each key holds one value that a write replaces.
    pub(crate) fn has_registers(self) -> bool {
        matches!(
            self,
            DataType::Register | DataType::MultiRegister | DataType::RegisterTransactions
        )
    }

    /// The models that apply to it, each before those that it implies.
    pub fn models(self) -> &'static [Model] {
        match self {
            DataType::Register => Model::CONSISTENCY,
            _ if self.is_transactional() => Model::ISOLATION,
            _ => &[Model::Linearizable, Model::Sequential],
        }
    }

    /// Whether it supports every operation of the history.
    pub fn fits(self, history: &History) -> bool {
        self.first_unsupported(history).is_none()
    }

    pub(crate) fn first_unsupported(self, history: &History) -> Option<usize> {
        history.operations.iter().position(|operation| !self.supports(&operation.action))
    }

    /// Says which operation does not fit, if there is one.
    pub(crate) fn mismatch(self, history: &History) -> Option<String> {
        let words = history.words(self.first_unsupported(history)?);
        Some(format!(
            "“{words}” does not fit the data type “{}”. Choose another type, or remove the operation.",
            self.name()
        ))
    }

    fn supports(self, action: &Action) -> bool {
        use {Action::*, DataType::*};
        match (self, action) {
            (MultiRegister | RegisterTransactions, Transaction(micro_ops)) => {
                micro_ops.iter().all(|micro_op| matches!(micro_op.action, Read(_) | Write(_)))
            }
            (ListTransactions, Transaction(micro_ops)) => {
                micro_ops.iter().all(|micro_op| List.supports(&micro_op.action))
            }
            (Queue | Bag, Enqueue(value)) => *value != Value::Nil,
            (Register, Read(_) | Write(_) | Cas(..))
            | (Counter, Add(Value::Int(_)) | Read(Value::Int(_) | Value::Nil))
            | (Set | List, Read(Value::List(_) | Value::Nil))
            | (Set, Add(_) | Remove(_))
            | (List, Append(_))
            | (Queue | Bag, Dequeue(_))
            | (Mutex | ReentrantMutex | Semaphore(_), Acquire | Release)
            | (KeyValue, Read(Value::Text(_) | Value::Nil))
            | (KeyValue, Write(Value::Text(_)) | Append(Value::Text(_))) => true,
            _ => false,
        }
    }
}
