//! The functions through which a handler acts on the cluster.

use super::Loaded;
use super::announced::{self, Announcement};
use super::extras::{self, Extra};
use crate::history::shown;
use crate::limits::{MESSAGE_CELLS_MAX, SENDS_MAX, TIMER_MS_MAX, WAYS_MAX};
use engine::sim::CommandId;
use python::{Host, Named, Value};
use std::ops::RangeInclusive;
use std::rc::Rc;

/// A function of the API.
#[derive(Clone)]
pub struct Function {
    /// Its name.
    pub name: &'static str,
    /// How it is called.
    pub usage: &'static str,
    /// What it does.
    pub help: &'static str,
    verb: Verb,
    arity: RangeInclusive<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Verb {
    Send,
    SendAll,
    Reply,
    Refuse,
    SetTimer,
    CancelTimer,
    Choose,
}

/// What a script can call beside Python's own functions.
pub const API: [Function; 7] = [
    Function {
        name: "send",
        usage: "send(to, \"kind\", field=value)",
        help: "Sends a message to the node with this number. There it runs on_kind(node, sender, field).",
        verb: Verb::Send,
        arity: 2..=2,
    },
    Function {
        name: "send_all",
        usage: "send_all(\"kind\", field=value)",
        help: "Sends a message to every node, this one included.",
        verb: Verb::SendAll,
        arity: 1..=1,
    },
    Function {
        name: "reply",
        usage: "reply(request, value)",
        help: "Answers a request that this node got, now or later. Only the first answer counts.",
        verb: Verb::Reply,
        arity: 1..=2,
    },
    Function {
        name: "refuse",
        usage: "refuse(request)",
        help: "Says no to a request, where the task allows that.",
        verb: Verb::Refuse,
        arity: 1..=1,
    },
    Function {
        name: "set_timer",
        usage: "set_timer(\"name\", ms)",
        help: "Runs timer_name(node) once, after this long. Setting it again restarts it. A second number makes the time random between the two.",
        verb: Verb::SetTimer,
        arity: 2..=3,
    },
    Function {
        name: "cancel_timer",
        usage: "cancel_timer(\"name\")",
        help: "Stops a timer. A crash stops all of a node's timers.",
        verb: Verb::CancelTimer,
        arity: 1..=1,
    },
    Function {
        name: "choose",
        usage: "choose(n)",
        help: "A random number from 0 to n - 1. Check tries each of them.",
        verb: Verb::Choose,
        arity: 1..=1,
    },
];

/// What a call with these arguments does. The error is a sentence.
pub fn verb(function: usize, positional: usize, has_names: bool) -> Result<Verb, String> {
    let Function { usage, verb, arity, .. } = &API[function];
    let takes_names = matches!(verb, Verb::Send | Verb::SendAll);
    match arity.contains(&positional) && (takes_names || !has_names) {
        true => Ok(*verb),
        false => Err(format!("Call this as `{usage}`.")),
    }
}

/// What nodes send each other.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Message {
    pub kind: u16,
    pub fields: Vec<Named>,
}

impl Message {
    pub fn cells(&self) -> usize {
        self.fields.iter().map(|(_, value)| value.cells()).sum()
    }
}

/// What a handler has asked for. It takes effect only if the handler returns.
#[derive(Default)]
pub struct Wishes {
    pub sends: Vec<(u16, Rc<Message>)>,
    /// A timer, and its shortest and longest duration in microseconds unless it is canceled.
    pub timers: Vec<(u32, Option<(u64, u64)>)>,
    /// `None` refuses.
    pub answers: Vec<(CommandId, Option<Value>)>,
    pub announcements: Vec<Announcement>,
    /// Whether it has asked for more than the limits allow.
    pub is_too_large: bool,
}

/// A request as a script sees it.
pub fn request(node: u16, id: CommandId) -> Value {
    Value::Request((u64::from(node) << 48) | (u64::from(id.client) << 32) | u64::from(id.k))
}

/// The API of one call of a handler.
pub struct Api<'a> {
    pub loaded: &'a Loaded,
    pub me: u16,
    pub nodes: u16,
    pub clock_ms: i64,
    pub choose: &'a mut dyn FnMut(u32) -> u32,
    /// The ways in which the call's choices so far could have gone.
    pub ways: u64,
    pub wishes: Wishes,
}

fn within(value: &Value, what: &str, range: RangeInclusive<i64>) -> Result<u64, String> {
    let number = value.as_int().filter(|number| range.contains(number));
    number.map(i64::unsigned_abs).ok_or_else(|| {
        let hint =
            if let Value::Float(_) = value { " It must be whole: use `int(…)`." } else { "" };
        format!(
            "{what} is a number from {} to {}, not {}.{hint}",
            range.start(),
            range.end(),
            shown(value)
        )
    })
}

fn name(value: &Value) -> Result<&str, String> {
    value.as_text().ok_or_else(|| format!("This needs a name in quotes, not {}.", shown(value)))
}

impl Api<'_> {
    fn check_size(&mut self, cells: usize) -> Result<(), String> {
        self.wishes.is_too_large = cells > MESSAGE_CELLS_MAX;
        let says = || {
            format!(
                "A message or an answer holds at most {MESSAGE_CELLS_MAX} values. Send a long list in parts, such as 20 entries at a time."
            )
        };
        if self.wishes.is_too_large { Err(says()) } else { Ok(()) }
    }

    fn send(
        &mut self,
        to: RangeInclusive<u16>,
        kind: &Value,
        fields: Vec<Named>,
    ) -> Result<(), String> {
        let names: Vec<&str> = fields.iter().map(|(name, _)| &**name).collect();
        let kind = self.loaded.handlers.message(name(kind)?, &names)?;
        let message = Rc::new(Message { kind, fields });
        self.check_size(message.cells())?;
        self.wishes.sends.extend(to.map(|to| (to, Rc::clone(&message))));
        self.wishes.is_too_large = self.wishes.sends.len() > SENDS_MAX;
        match self.wishes.is_too_large {
            true => Err(format!("One handler sends at most {SENDS_MAX} messages.")),
            false => Ok(()),
        }
    }

    fn answer(&mut self, request: &Value, answer: Option<&Value>) -> Result<(), String> {
        let Value::Request(number) = *request else {
            return Err(format!("This needs a request, not {}.", shown(request)));
        };
        let (node, id) =
            ((number >> 48) as u16, CommandId { client: (number >> 32) as u16, k: number as u32 });
        if node != self.me {
            return Err(format!(
                "Only node {node} can answer this request, since it was asked. Send the answer there."
            ));
        }
        self.check_size(answer.map_or(0, Value::cells))?;
        if answer.is_some_and(|answer| answer.holds(&|part| matches!(part, Value::Request(_)))) {
            return Err("A request can't be part of an answer.".to_owned());
        }
        if answer.is_none() && !self.loaded.task.requests.iter().any(|kind| (kind.may_refuse)(node))
        {
            return Err(format!("In this task, node {node} may not refuse a request."));
        }
        let answer = answer.map(Value::without_tuple_names);
        // A promise in Python can go through a dict. One in Rust only compares, which ignores order.
        let task = self.loaded.task;
        let keeps_order = task.file.is_some() || task.is_blank();
        let answer = if keeps_order { answer } else { answer.map(|own| own.with_sorted_dicts()) };
        self.wishes.answers.push((id, answer));
        Ok(())
    }

    fn set_timer(&mut self, timer: &Value, least: &Value, most: &Value) -> Result<(), String> {
        let code = self.loaded.handlers.timer(name(timer)?)?;
        // A backoff without a cap is no mistake.
        let capped = |time: &Value| {
            time.as_int().map_or_else(|| time.clone(), |ms| Value::Int(ms.min(TIMER_MS_MAX)))
        };
        let least_ms = within(&capped(least), "The time in milliseconds", 1..=TIMER_MS_MAX)?;
        let most_ms =
            within(&capped(most), "The longest time", least_ms.cast_signed()..=TIMER_MS_MAX)?;
        self.wishes.timers.push((code, Some((least_ms * 1_000, most_ms * 1_000))));
        Ok(())
    }

    fn choose(&mut self, among: &Value) -> Result<Value, String> {
        let among = within(among, "What `choose` takes", 1..=WAYS_MAX.cast_signed())?;
        self.ways *= among;
        if self.ways > WAYS_MAX {
            return Err(format!(
                "The choices of one handler may go at most {WAYS_MAX} ways, since Check tries each."
            ));
        }
        // One way is no choice, and the engine need not hear of it.
        Ok(Value::Int(if among > 1 { (self.choose)(among as u32).into() } else { 0 }))
    }
}

impl Host for Api<'_> {
    fn call(
        &mut self,
        function: usize,
        given: Vec<Value>,
        named: Vec<Named>,
    ) -> Result<Value, String> {
        if let Some(extra) = Extra::at(self.loaded.task, function) {
            extra.check(self.loaded.task, given.len(), named.len())?;
            return match extra {
                Extra::Now => Ok(Value::Int(self.clock_ms)),
                Extra::Hash => extras::hash(&given[0]),
            };
        }
        if let Some(kind) = function.checked_sub(API.len()) {
            self.wishes.announcements.push(announced::of_call(
                self.loaded.task,
                kind,
                given.iter().map(Value::without_tuple_names).collect(),
                &named,
            )?);
            return Ok(Value::None);
        }
        let get = |index: usize| given.get(index).unwrap_or(&Value::None);
        match verb(function, given.len(), !named.is_empty())? {
            Verb::Send => {
                let to =
                    within(get(0), "The node to send to", 0..=i64::from(self.nodes) - 1)? as u16;
                self.send(to..=to, get(1), named)
            }
            Verb::SendAll => self.send(0..=self.nodes - 1, get(0), named),
            Verb::Reply => self.answer(get(0), Some(get(1))),
            Verb::Refuse => self.answer(get(0), None),
            Verb::SetTimer => self.set_timer(get(0), get(1), get(given.len() - 1)),
            Verb::CancelTimer => {
                let code = self.loaded.handlers.timer(name(get(0))?);
                code.map(|code| self.wishes.timers.push((code, None)))
            }
            Verb::Choose => return self.choose(get(0)),
        }
        .map(|()| Value::None)
    }
}
