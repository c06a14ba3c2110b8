//! One of Jepsen's events, in whatever notation it was written.

use crate::Value;
use crate::format::csv::{Time, parse_time};
use crate::format::edn;
use crate::format::harmless::is_harmless;
use crate::format::success::reports_error;
use std::borrow::Cow;

pub struct Event<'a> {
    pub line: usize,
    pub process: Value,
    /// The `:type` and `:f` keywords, in lowercase and without their colons.
    pub kind: Cow<'a, str>,
    pub function: Cow<'a, str>,
    pub key: Option<Value>,
    pub value: Value,
    /// Whether there is a `:value` at all, even nil.
    pub has_value: bool,
    /// Whether the value was written as a map.
    pub is_map: bool,
    /// Maelstrom marks the reads that it makes once the system has settled.
    pub is_final: bool,
    pub time: Option<Time>,
    /// The names of the fields that were dropped although they might matter.
    pub unknown: Vec<String>,
    /// The names of the known fields that report an error.
    pub errors: Vec<String>,
    /// The fields of both kinds, for other readings of the file.
    pub extras: Vec<Field>,
}

/// A field that is no part of its operation.
pub struct Field {
    pub name: String,
    pub text: String,
    /// Whether only the completion has it.
    pub is_late: bool,
}

pub fn has_result(function: &str) -> bool {
    matches!(function, "read" | "r" | "get" | "dequeue" | "drain" | "txn" | "generate")
}

/// Goes by the value, since some workloads call their transactions `:read` and `:write`.
pub fn is_transaction(value: &Value) -> bool {
    let is_micro_op = |part: &Value| match part.elements() {
        [verb, _, _] => matches!(verb.text(), "r" | "w" | "read" | "write" | "append"),
        _ => false,
    };
    !value.elements().is_empty() && value.elements().iter().all(is_micro_op)
}

impl Event<'_> {
    pub fn on_line(line: usize) -> Self {
        Event {
            line,
            process: Value::Nil,
            kind: "".into(),
            // Elle's histories may leave out the function.
            function: "txn".into(),
            key: None,
            value: Value::Nil,
            has_value: false,
            is_map: false,
            is_final: false,
            time: None,
            unknown: Vec::new(),
            errors: Vec::new(),
            extras: Vec::new(),
        }
    }

    /// Takes a field that is no part of the operation.
    pub fn add_extra(&mut self, name: &str, text: &str) {
        if matches!(name, "time" | "timestamp" | "ts")
            && let Some(time) = parse_time(text)
        {
            self.time = self.time.filter(|_| name != "time").or(Some(time));
            return;
        }
        if !is_harmless(name) && !matches!(text, "nil" | "null") {
            self.unknown.push(name.to_owned());
        } else if reports_error(name, text) {
            self.errors.push(name.to_owned());
        } else {
            return;
        }
        self.extras.push(Field { name: name.to_owned(), text: text.to_owned(), is_late: false });
    }

    /// Gives independent groups of transactions separate keys: `[7 [[:r :x 1]]]` reads `7/x`.
    pub fn normalize_transaction(&mut self) {
        let [group, transaction] = self.value.elements() else { return };
        if !is_transaction(transaction) {
            return;
        }
        let group = edn::name(group);
        let rename = |part: &Value| {
            let mut fields = part.elements().to_vec();
            fields[1] = Value::Text(format!("{group}/{}", edn::name(&fields[1])));
            Value::List(fields)
        };
        self.value = Value::List(transaction.elements().iter().map(rename).collect());
    }

    /// Knossos spells a read in a transaction `:read`, and Elle spells it `:r`.
    pub fn has_multi_register_read(&self) -> bool {
        self.value
            .elements()
            .iter()
            .any(|part| matches!(part.elements(), [verb, _, _] if verb.text() == "read"))
    }

    /// Whether this is a compare-and-set that is written `[key old new]`.
    pub fn is_flat_cas(&self) -> bool {
        self.function == "cas" && self.value.elements().len() == 3 && self.key.is_none()
    }

    pub fn has_keyed_value(&self) -> bool {
        match (&*self.function, self.value.elements()) {
            ("txn", _) => false,
            _ if is_transaction(&self.value) => false,
            _ if self.is_flat_cas() => true,
            ("cas", [_, values]) => values.elements().len() == 2,
            (_, elements) => elements.len() == 2 && self.key.is_none(),
        }
    }
}
