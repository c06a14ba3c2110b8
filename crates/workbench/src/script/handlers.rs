//! Finds a script's handlers by their names, and checks them against the task and against its calls.

use super::api::{self, Verb};
use super::{Extra, announced, intern};
use crate::limits::{KINDS_MAX, MISTAKES_MAX};
use crate::task::Request;
use crate::{API, Task};
use engine::sim::sorted::sort_by_key;
use python::{At, HostCall, Mistake, Program, Signature, Value, did_you_mean};

const STARTS: [&str; 2] = ["on_first_start", "on_start"];

/// Functions by their index in the program.
#[derive(Default)]
pub struct Handlers {
    /// `on_first_start` and `on_start`.
    pub starts: [Option<usize>; 2],
    pub messages: Vec<Handler>,
    pub timers: Vec<Handler>,
    /// In the order of the task's requests.
    pub requests: Vec<usize>,
}

pub struct Handler {
    /// Its name without the prefix.
    pub name: &'static str,
    pub function: usize,
    pub signature: Signature,
}

/// The place of the handler with this name. The error is a sentence.
fn find(all: &[Handler], prefix: &str, name: &str) -> Result<u16, String> {
    let found = (0..).zip(all).find(|(_, handler)| handler.name == name);
    found.map(|(place, _)| place).ok_or_else(|| {
        let name: String = name.chars().take(python::limits::NAME_CHARS_MAX).collect();
        let hint = did_you_mean(&name, all.iter().map(|handler| handler.name));
        format!("There is no function `{prefix}{name}` to handle this.{hint}")
    })
}

fn expect(signature: &Signature, fits: bool, wanted: &str) -> Result<(), Mistake> {
    let hint = did_you_mean(&signature.name, STARTS);
    let says = || format!("This function must begin as `def {wanted}:`.{hint}");
    if fits { Ok(()) } else { Err(Mistake::new(signature.at, says())) }
}

impl Handlers {
    /// The error has all that does not fit, in the order of the source.
    pub fn find(program: &Program, task: &Task) -> Result<Self, Vec<Mistake>> {
        let (mut handlers, mut mistakes) = (Handlers::default(), Vec::new());
        for (function, signature) in program.functions().enumerate() {
            mistakes.extend(handlers.add(function, signature, task).err());
        }
        for request in task.handled_requests() {
            mistakes.extend(handlers.add_request(program, request).err());
        }
        let calls = program.host_calls().iter().filter(|call| !call.unpacks);
        mistakes.extend(
            calls.filter_map(|call| Some(Mistake::new(call.at, handlers.check(call, task).err()?))),
        );
        // That a function is missing has no line, and often follows from a misspelled one.
        sort_by_key(&mut mistakes, |mistake| (mistake.at == At::START, mistake.at.line));
        mistakes.truncate(MISTAKES_MAX);
        if mistakes.is_empty() { Ok(handlers) } else { Err(mistakes) }
    }

    fn add_request(&mut self, program: &Program, request: &Request) -> Result<(), Mistake> {
        let (name, wanted) = (format!("request_{}", request.spec.name), request.signature());
        let found = program.functions().enumerate().find(|(_, one)| one.name == name);
        let missing = || Mistake::new(At::START, format!("This task needs `def {wanted}:`."));
        let (function, signature) = found.ok_or_else(missing)?;
        let count = 2 + request.spec.arguments.len() + usize::from(request.is_labeled);
        self.requests.push(function);
        expect(signature, signature.admits(count, &[]).is_ok(), &wanted)
    }

    fn add(&mut self, function: usize, signature: &Signature, task: &Task) -> Result<(), Mistake> {
        let name = signature.name.as_str();
        let takes_node_alone =
            || expect(signature, signature.admits(1, &[]).is_ok(), &format!("{name}(node)"));
        let (all, kind, fits) = if let Some(start) = STARTS.iter().position(|start| *start == name)
        {
            self.starts[start] = Some(function);
            return takes_node_alone();
        } else if let Some(kind) = name.strip_prefix("on_") {
            let wanted = format!("{name}(node, sender, …)");
            (&mut self.messages, kind, expect(signature, signature.parameters.len() >= 2, &wanted))
        } else if let Some(kind) = name.strip_prefix("timer_") {
            (&mut self.timers, kind, takes_node_alone())
        } else {
            let known = || task.handled_requests().map(|request| request.spec.name);
            let Some(kind) =
                name.strip_prefix("request_").filter(|kind| known().all(|own| own != *kind))
            else {
                return Ok(());
            };
            let says = format!(
                "Names that begin with `request_` are for clients' requests, and this task has no `{kind}`.{}",
                did_you_mean(kind, known())
            );
            return Err(Mistake::new(signature.at, says));
        };
        if all.len() >= KINDS_MAX {
            let says = format!("A script has at most {KINDS_MAX} handlers of this sort.");
            return Err(Mistake::new(signature.at, says));
        }
        all.push(Handler { name: intern(kind), function, signature: signature.clone() });
        fits
    }

    /// Checks a call of the API as far as its literals allow.
    fn check(&self, call: &HostCall, task: &Task) -> Result<(), String> {
        let names: Vec<&str> = call.names.iter().map(|name| &**name).collect();
        if let Some(extra) = Extra::at(task, call.function) {
            return extra.check(task, call.literals.len(), names.len());
        }
        if let Some(kind) = call.function.checked_sub(API.len()) {
            return announced::check(task, kind, call.literals.len(), &names);
        }
        let text = |index: usize| call.literals.get(index)?.as_ref().and_then(Value::as_text);
        match api::verb(call.function, call.literals.len(), !names.is_empty())? {
            Verb::Send if let Some(kind) = text(1) => self.message(kind, &names).map(drop),
            Verb::SendAll if let Some(kind) = text(0) => self.message(kind, &names).map(drop),
            Verb::SetTimer | Verb::CancelTimer if let Some(name) = text(0) => {
                self.timer(name).map(drop)
            }
            _ => Ok(()),
        }
    }

    /// The kind of a message with these fields. The error is a sentence.
    pub fn message(&self, kind: &str, fields: &[&str]) -> Result<u16, String> {
        let place = find(&self.messages, "on_", kind)?;
        self.messages[usize::from(place)].signature.admits(2, fields).map(|()| place)
    }

    /// The code of a timer. The error is a sentence.
    pub fn timer(&self, name: &str) -> Result<u32, String> {
        find(&self.timers, "timer_", name).map(u32::from)
    }
}
