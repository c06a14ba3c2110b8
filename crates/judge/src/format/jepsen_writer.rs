//! Writes a history as Jepsen's events, for other checkers to read.

use super::{Format, builder};
use crate::graph::events;
use crate::interner::entry;
use crate::{Action, DataType, History, MicroOp, Operation, Outcome, Value};

struct Writer<'a> {
    history: &'a History,
    format: Format,
    /// Whether values are `[key value]` pairs.
    is_keyed: bool,
    text: String,
    index: usize,
}

pub fn write(history: &History, format: Format) -> String {
    let operations = &history.operations;
    let is_keyed = format == Format::Maelstrom
        || operations.iter().any(|operation| operation.key != operations[0].key);
    let mut writer =
        Writer { history, format, is_keyed, text: builder::header(history, "; ", None), index: 0 };
    let setup = setup_writes(history);
    if !setup.is_empty() {
        writer.text += &format!("; setup writes: {}\n", setup.len());
    }
    if format == Format::Knossos {
        writer.text += "[\n";
    }
    for operation in &setup {
        writer.event(operation, 0, "invoke", 0);
        writer.event(operation, 0, "ok", 0);
    }

    // A Jepsen process has one operation open at a time. A process that calls another while one is
    // open continues under a new number, as Jepsen's clients do after a crash.
    let mut is_busy =
        vec![false; operations.iter().map(|operation| operation.process + 1).max().unwrap_or(0)];
    let mut current: Vec<usize> = (0..is_busy.len()).collect();
    let mut numbers = vec![0; operations.len()];
    // But a reentrant mutex must recognize its holder, so there a timeout ends the operation.
    let keeps_numbers = history.data_type == DataType::ReentrantMutex;
    let mut time = 0;
    for event in events(history, &(0..operations.len()).collect::<Vec<_>>()) {
        let operation = &operations[event.node];
        if !event.is_return {
            let number = &mut current[operation.process];
            if is_busy[*number] {
                *number = is_busy.len();
            }
            numbers[event.node] = *number;
        }
        *entry(&mut is_busy, numbers[event.node]) = !event.is_return;
        time = operation.returned().filter(|_| event.is_return).unwrap_or(operation.called);
        let kind = if event.is_return { completion(operation.outcome) } else { "invoke" };
        writer.event(operation, numbers[event.node], kind, time);
        if keeps_numbers && operation.outcome == Outcome::Unknown {
            writer.event(operation, numbers[event.node], "info", time);
            is_busy[numbers[event.node]] = false;
        }
    }
    for (operation, number) in operations.iter().zip(numbers) {
        if !keeps_numbers && operation.outcome == Outcome::Unknown {
            writer.event(operation, number, "info", time);
        }
    }
    writer.text + if format == Format::Knossos { "]\n" } else { "" }
}

/// A write of the initial value to each register in use, unless that value is nil.
fn setup_writes(history: &History) -> Vec<Operation> {
    if !history.data_type.has_registers() || history.initial == Value::Nil {
        return Vec::new();
    }
    let mut is_used: Vec<bool> = Vec::new();
    for operation in &history.operations {
        let keys = operation.action.micro_ops().iter().map(|micro_op| micro_op.key);
        keys.chain([operation.key]).for_each(|key| *entry(&mut is_used, key) = true);
    }
    let write = |key: usize| {
        let mut action = Action::Write(history.initial.clone());
        if history.data_type != DataType::Register {
            action = Action::Transaction(vec![MicroOp { key, action }]);
        }
        Operation { process: 0, key, action, called: 0, outcome: Outcome::Ok(0) }
    };
    (0..is_used.len()).filter(|key| is_used[*key]).map(write).collect()
}

impl Writer<'_> {
    fn event(&mut self, operation: &Operation, process: usize, kind: &str, time: u64) {
        let (verb, index) = (operation.action.verb(), self.index);
        let mut value = value(self.history, &operation.action, kind == "ok");
        if self.is_keyed && verb != "txn" {
            value = format!("[{} {value}]", key(self.history, operation.key));
        }
        if self.format == Format::PorcupineLog {
            self.text += "INFO  jepsen.util - ";
        }
        self.text += &match self.format {
            Format::JepsenText | Format::PorcupineLog => {
                format!("{process}\t:{kind}\t:{verb}\t{value}\n")
            }
            _ => format!(
                "{{:index {index}, :time {time}, :process {process}, :type :{kind}, :f :{verb}, \
                 :value {value}}}\n"
            ),
        };
        self.index += 1;
    }
}

/// The `:type` of the event that completes an operation.
pub fn completion(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Ok(_) => "ok",
        Outcome::Failed(_) => "fail",
        Outcome::Unknown => "info",
    }
}

/// An action's `:value`, with its results or with nil in their place.
pub fn value(history: &History, action: &Action, with_results: bool) -> String {
    match action {
        Action::Cas(old, new) => format!("[{old} {new}]"),
        Action::Transaction(micro_ops) => {
            let part = |MicroOp { key: index, action }: &MicroOp| {
                let verb = match action {
                    Action::Read(_) if history.data_type.is_transactional() => "r",
                    Action::Write(_) if history.data_type.is_transactional() => "w",
                    _ => action.verb(),
                };
                format!(
                    "[:{verb} {} {}]",
                    key(history, *index),
                    value(history, action, with_results)
                )
            };
            format!("[{}]", micro_ops.iter().map(part).collect::<Vec<_>>().join(" "))
        }
        Action::Read(Value::List(elements))
            if with_results && history.data_type == DataType::Set =>
        {
            format!("#{{{}}}", elements.iter().map(Value::to_string).collect::<Vec<_>>().join(" "))
        }
        _ => action
            .value()
            .filter(|_| with_results || !action.has_result())
            .unwrap_or(&Value::Nil)
            .to_string(),
    }
}

fn key(history: &History, key: usize) -> Value {
    let name = history.key_name(key);
    let number = name.parse().ok().map(Value::Int).filter(|number| number.to_string() == name);
    number.unwrap_or_else(|| Value::Text(name.to_owned()))
}
