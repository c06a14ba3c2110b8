//! One thing that can happen next. A world changes in no other way.

use super::customers::{Leg, Visit};
use super::hash::{fold, stable_hash};
use super::{CommandId, MessageId, NodeId, TimerId};
use serde::{Deserialize, Serialize};
use std::hash::{Hash, Hasher};

/// One thing that can happen next.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Choice {
    /// A message in flight arrives.
    Deliver(MessageId),
    /// A message in flight is lost.
    Drop(MessageId),
    /// The network makes a copy of a message in flight.
    Duplicate(MessageId),
    /// An armed timer fires.
    Fire(TimerId),
    /// A client asks a node for something.
    Command {
        /// The operation's id.
        id: CommandId,
        /// The node that is asked.
        node: NodeId,
        /// What is asked.
        call: CommandCall,
    },
    /// A node stops; its volatile state is gone, its timers too.
    Crash(NodeId),
    /// A node that is down starts from its disk.
    Restart(NodeId),
    /// The disk of a node that is down is wiped.
    Wipe(NodeId),
    /// A node freezes, as in a long garbage collection: messages and timers pile up.
    Pause(NodeId),
    /// A paused node resumes.
    Resume(NodeId),
    /// One direction of a link no longer lets messages through.
    Cut {
        /// Sender side.
        from: NodeId,
        /// Receiver side.
        to: NodeId,
    },
    /// One direction of a link lets messages through again.
    Mend {
        /// Sender side.
        from: NodeId,
        /// Receiver side.
        to: NodeId,
    },
    /// Only nodes of the same group hear each other; the group of each node in order.
    Partition(Vec<u8>),
    /// All cuts and partitions are undone.
    Heal,
    /// A node's clock jumps by this many microseconds.
    ClockJump {
        /// The node whose clock jumps.
        node: NodeId,
        /// How far, in microseconds; negative is back.
        by_us: i64,
    },
    /// A node's clock runs fast or slow from now on.
    ClockDrift {
        /// The node whose clock drifts.
        node: NodeId,
        /// Parts per million; +100,000 is ten percent fast.
        ppm: i32,
    },
    /// A param takes another value.
    Param {
        /// Index into the algorithm's params.
        index: u16,
        /// The value.
        value: i64,
    },
    /// A node that may lie changes what one of its messages in flight says
    /// ([`Protocol::tampered`](super::Protocol::tampered)).
    Tamper(MessageId),
    /// A step of a customer's request. Only the clock makes these.
    Customer(Visit),
}

impl Choice {
    /// The node at which it happens, if there is one.
    pub fn actor(&self) -> Option<NodeId> {
        match self {
            Choice::Deliver(id) => Some(id.to),
            Choice::Drop(_) | Choice::Duplicate(_) | Choice::Tamper(_) => None,
            Choice::Fire(id) => Some(id.node),
            Choice::Customer(Visit { leg: Leg::Reaches(node), .. }) => Some(*node),
            Choice::Customer(_) => None,
            Choice::Command { node, .. }
            | Choice::ClockJump { node, .. }
            | Choice::ClockDrift { node, .. } => Some(*node),
            Choice::Crash(node)
            | Choice::Restart(node)
            | Choice::Wipe(node)
            | Choice::Pause(node)
            | Choice::Resume(node) => Some(*node),
            Choice::Cut { .. }
            | Choice::Mend { .. }
            | Choice::Partition(_)
            | Choice::Heal
            | Choice::Param { .. } => None,
        }
    }

    /// A stable hash. The choices that make up almost all of a run are hashed as a word or two, the
    /// others by their derived hash.
    pub(super) fn digest(&self) -> u64 {
        let message = |tag: u64, id: &MessageId| fold(fold(tag, u64::from(id.copy)), id.word());
        match self {
            Choice::Deliver(id) => message(1, id),
            Choice::Drop(id) => message(2, id),
            Choice::Duplicate(id) => message(3, id),
            Choice::Fire(TimerId { node, code, generation }) => {
                fold(fold(4, u64::from(node.0)), (u64::from(*code) << 32) | u64::from(*generation))
            }
            Choice::Customer(visit) => fold(5, visit.digest()),
            other => stable_hash(other),
        }
    }

    /// Whether this is a fault: something that a reader or a fault schedule does to the cluster.
    pub fn is_fault(&self) -> bool {
        !matches!(
            self,
            Choice::Deliver(_)
                | Choice::Fire(_)
                | Choice::Command { .. }
                | Choice::Param { .. }
                | Choice::Customer(_)
        )
    }
}

/// What a command's argument may be.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ArgumentKind {
    /// A number.
    Number {
        /// Smallest.
        min: i64,
        /// Largest.
        max: i64,
        /// Suggested.
        default: i64,
    },
    /// A short text.
    Text {
        /// Suggested.
        default: &'static str,
    },
}

/// A command as the page offers it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CommandSpec {
    /// Stable name, used in lesson files: `write`.
    pub name: &'static str,
    /// What the page calls it: "Append a command".
    pub label: &'static str,
    /// One sentence on what happens.
    pub help: &'static str,
    /// Name and kind of each argument.
    pub arguments: &'static [(&'static str, ArgumentKind)],
}

impl CommandSpec {
    /// Validates the arguments. The error describes the expected ones.
    pub fn check(&self, arguments: &[Argument]) -> Result<(), String> {
        let fits =
            |(argument, (_, kind)): (&Argument, &(&str, ArgumentKind))| match (argument, kind) {
                (Argument::Number(number), ArgumentKind::Number { min, max, .. }) => {
                    (min..=max).contains(&number)
                }
                (Argument::Text(_), ArgumentKind::Text { .. }) => true,
                _ => false,
            };
        if arguments.len() == self.arguments.len() && arguments.iter().zip(self.arguments).all(fits)
        {
            return Ok(());
        }
        let takes = self.arguments.iter().map(|(name, kind)| match kind {
            ArgumentKind::Number { min, max, .. } => {
                format!("{name}, a number from {min} to {max}")
            }
            ArgumentKind::Text { .. } => format!("{name}, a text"),
        });
        let takes: Vec<String> = takes.collect();
        let takes = if takes.is_empty() { "no arguments".to_owned() } else { takes.join("; ") };
        Err(format!("\u{201c}{}\u{201d} takes {takes}.", self.name))
    }
}

/// A command as an algorithm declares it: what the page offers, and how a call becomes it.
///
/// ```
/// use engine::sim::{ArgumentKind, Request};
///
/// enum Command { Write(u16) }
/// const VALUE: ArgumentKind = ArgumentKind::Number { min: 0, max: 999, default: 1 };
/// let write: Request<Command> =
///     Request::new("write", "Write x", "Stores the value.", |given| Ok(Command::Write(given.number(0))))
///         .taking(&[("value", VALUE)]);
/// assert_eq!(write.spec.arguments.len(), 1);
/// ```
pub struct Request<C> {
    /// What the page offers.
    pub spec: CommandSpec,
    /// Builds the command from validated arguments. The error is a sentence.
    pub make: fn(Arguments<'_>) -> Result<C, String>,
}

/// The arguments of a call, checked against what the command takes.
#[derive(Clone, Copy, Debug)]
pub struct Arguments<'a>(&'a [Argument]);

impl<'a> Arguments<'a> {
    /// Argument `index`, which is a number that fits its declared range and so fits `T`.
    pub fn number<T: TryFrom<i64> + Default>(self, index: usize) -> T {
        let number = match self.0.get(index) {
            Some(Argument::Number(number)) => T::try_from(*number).ok(),
            _ => None,
        };
        debug_assert!(number.is_some(), "argument {index} is no number that fits");
        number.unwrap_or_default()
    }
    /// Argument `index`, which is a text.
    pub fn text(self, index: usize) -> &'a str {
        match self.0.get(index) {
            Some(Argument::Text(text)) => text,
            _ => {
                debug_assert!(false, "argument {index} is no text");
                ""
            }
        }
    }
}

impl<C> Request<C> {
    /// Declares a command with no arguments.
    pub const fn new(
        name: &'static str,
        label: &'static str,
        help: &'static str,
        make: fn(Arguments<'_>) -> Result<C, String>,
    ) -> Self {
        Request { spec: CommandSpec { name, label, help, arguments: &[] }, make }
    }
    /// Declares the command's arguments.
    pub const fn taking(self, arguments: &'static [(&'static str, ArgumentKind)]) -> Self {
        Request { spec: CommandSpec { arguments, ..self.spec }, make: self.make }
    }
    /// Parses a call. The error describes the expected arguments.
    pub fn parse(&self, call: &CommandCall) -> Result<C, String> {
        self.spec.check(&call.arguments)?;
        (self.make)(Arguments(&call.arguments))
    }
}

/// An argument's value.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Argument {
    /// A number.
    Number(i64),
    /// A text.
    Text(String),
}

impl std::fmt::Display for Argument {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Argument::Number(number) => write!(f, "{number}"),
            Argument::Text(text) => f.write_str(text),
        }
    }
}

/// A call of a command: its index in the algorithm's order, and its arguments.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct CommandCall {
    /// Index into the algorithm's commands.
    pub command: u16,
    /// The arguments in order.
    pub arguments: Vec<Argument>,
}

impl CommandCall {
    /// Argument `index` as a number.
    pub fn number(&self, index: usize) -> Option<i64> {
        match self.arguments.get(index)? {
            Argument::Number(n) => Some(*n),
            Argument::Text(_) => None,
        }
    }
    /// Argument `index` as a text.
    pub fn text(&self, index: usize) -> Option<&str> {
        match self.arguments.get(index)? {
            Argument::Number(_) => None,
            Argument::Text(text) => Some(text),
        }
    }
}

/// How a client's operation ended. One that never ends is of unknown outcome: it may or may not
/// take effect.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// Done, with a value: what a read saw, the index of an entry.
    Done(i64),
    /// Refused, and certain to have no effect; the sentence says why.
    Refused(&'static str),
}

/// Ignores a refusal's text, so that rewording it does not change a run's fingerprint.
impl Hash for Outcome {
    fn hash<H: Hasher>(&self, state: &mut H) {
        std::mem::discriminant(self).hash(state);
        if let Outcome::Done(value) = self {
            value.hash(state);
        }
    }
}

/// A client's operation, for the history that consistency checkers read.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Operation {
    /// The client and its sequence number.
    pub id: CommandId,
    /// The node that was asked.
    pub node: NodeId,
    /// What was asked.
    pub call: CommandCall,
    /// When, in virtual microseconds.
    pub invoked_us: u64,
    /// When it was answered and how; `None` while it is open.
    pub done: Option<(u64, Outcome)>,
}
