//! What clients asked and were told. A task's promises see nothing else.

use engine::sim::{Argument, CommandCall, CommandId};
use python::Value;

/// Characters of a value in a sentence.
const SHOWN_CHARS_MAX: usize = 60;

/// A request, and its answer if it has one. A history lists them in the order of asking.
pub struct Exchange<'a> {
    /// Its place in the history.
    pub place: usize,
    pub id: CommandId,
    pub node: u16,
    pub name: &'static str,
    pub call: &'a CommandCall,
    pub asked_us: u64,
    pub ended_us: Option<u64>,
    /// What its node's clock showed when it was asked, if the task has a clock.
    pub clock_ms: Option<i64>,
    /// `None` while it is open, and if it was refused.
    pub answer: Option<Value>,
    /// How many requests had been asked when it was answered or refused.
    pub ended: Option<usize>,
}

impl Exchange<'_> {
    pub fn argument(&self, index: usize) -> i64 {
        self.call.number(index).unwrap_or(0)
    }

    /// Whether it was answered before the other was asked.
    pub fn precedes(&self, other: &Exchange<'_>) -> bool {
        self.answer.is_some() && self.ended.is_some_and(|ended| ended <= other.place)
    }

    /// "write(3)".
    pub fn question(&self) -> String {
        let arguments: Vec<String> = self.call.arguments.iter().map(Argument::to_string).collect();
        format!("{}({})", self.name, arguments.join(", "))
    }

    /// "node 1 answered read() with 3".
    pub fn told(&self) -> String {
        let answer = self.answer.as_ref().map_or_else(String::new, shown);
        format!("node {} answered {} with {answer}", self.node, self.question())
    }
}

/// What tells a request from all others: "B2" is the second of client 1.
pub fn label(id: CommandId) -> Value {
    let letter = u8::try_from(id.client).ok().filter(|client| *client < 26);
    let client =
        letter.map_or_else(|| format!("{}.", id.client), |place| char::from(b'A' + place).into());
    Value::text(&format!("{client}{}", u64::from(id.k) + 1))
}

pub fn shown(value: &Value) -> String {
    value.brief(SHOWN_CHARS_MAX)
}

/// The requests of one kind.
pub fn named<'h, 'a>(
    history: &'h [Exchange<'a>],
    name: &'static str,
) -> impl Iterator<Item = &'h Exchange<'a>> + Clone {
    history.iter().filter(move |one| one.name == name)
}

/// The requests that have an answer, with it.
pub fn answered<'h, 'a>(
    history: &'h [Exchange<'a>],
) -> impl Iterator<Item = (&'h Exchange<'a>, &'h Value)> + Clone {
    history.iter().filter_map(|one| Some((one, one.answer.as_ref()?)))
}

/// The first two answered requests, in the order of asking, that conflict.
pub fn conflict<'h, 'a>(
    history: &'h [Exchange<'a>],
    conflicts: impl Fn(&Exchange<'a>, &Exchange<'a>) -> bool,
) -> Option<[&'h Exchange<'a>; 2]> {
    answered(history).find_map(|(later, _)| {
        let (earlier, _) =
            answered(&history[..later.place]).find(|(earlier, _)| conflicts(earlier, later))?;
        Some([earlier, later])
    })
}

/// "node 0 answered … with 1, and node 1 answered … with 1", or "node 0 answered … with 1 twice".
pub fn both_told([first, second]: [&Exchange<'_>; 2]) -> String {
    let told = first.told();
    if (first.node, first.call, &first.answer) == (second.node, second.call, &second.answer) {
        return format!("{told} twice");
    }
    format!("{told}, and {}", second.told())
}
