//! Checkpoints of a stream processor: Carbone and others, "Lightweight Asynchronous Snapshots for
//! Distributed Dataflows", 2015, and Flink's unaligned checkpoints.
//!
//! ```text
//!   0 source ─┐ records, with a barrier among them
//!             ├─▶ 2 counter ──▶ its state at the barrier ─▶ 3 coordinator
//!   1 source ─┘
//! ```
//!
//! The sources read from logs that last, so a source's state is its offset. After a crash everybody
//! returns to the last complete checkpoint, and the sources send again what came after it. Each
//! such recovery is an attempt with a number; what belongs to an earlier one is ignored. A gap in a
//! stream counts as a crash, as a broken connection does, and so does a checkpoint that times out.

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::{
    Context, Env, Messages, Never, Node, NodeId, ParamSpec, Params, Protocol, Timers, list,
};
use spec::taken;

type Cx<'a> = Context<'a, Stream>;
type This<'a> = Node<'a, Stream>;

/// The protocol.
pub struct Stream;

/// The node that counts the records.
pub const COUNTER: NodeId = NodeId(2);
/// The node that asks for checkpoints and keeps them.
pub const COORDINATOR: NodeId = NodeId(3);
/// The nodes that read the two logs.
pub const SOURCES: [NodeId; 2] = [NodeId(0), NodeId(1)];

/// A number for each source.
pub type BySource = [u32; 2];

/// What the counter adds to a checkpoint.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct State {
    /// Records counted.
    pub counted: BySource,
    /// Records that were in flight when that was recorded. Aligned barriers leave none.
    pub under_way: BySource,
}

/// What everybody returns to after a crash.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Checkpoint {
    /// From 1; 0 is the beginning.
    pub number: u32,
    /// The next record of each source.
    pub offsets: BySource,
    /// The counter's part.
    pub state: State,
}

/// What survives a crash: the coordinator's storage. A source keeps only the attempt.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Storage {
    /// The last checkpoint that is complete.
    pub complete: Checkpoint,
    /// The latest part that each node has sent, of whichever checkpoint.
    pub latest: Checkpoint,
    /// The number of the last checkpoint that was asked for.
    pub number: u32,
    /// The present attempt, from 1.
    pub attempt: u32,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Memory {
    Source(Source),
    Counter(Counter),
    Coordinator(Coordinator),
}

/// A source at work.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Source {
    /// 0 if it has restarted and doesn't know yet where to go on.
    pub attempt: u32,
    /// The next record that it sends.
    pub offset: u32,
    /// The last checkpoint that it has sent a barrier for in this attempt.
    pub barrier: u32,
}

/// The counter at work.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Counter {
    /// 0 if it has restarted and has no state yet.
    pub attempt: u32,
    /// Records counted.
    pub counted: BySource,
    /// The next record that should come from each source.
    pub next: BySource,
    /// The last barrier that has come from each source in this attempt.
    pub barriers: BySource,
    /// The last checkpoint that it has recorded its state for in this attempt.
    pub done: u32,
    /// Records behind a barrier, held back until the other barrier comes.
    pub held: BySource,
    /// Unaligned: its state when the first barrier came, and what was in flight then.
    pub recorded: Option<State>,
}

impl Counter {
    /// Whether the source is ahead: its barrier has come, and the other one hasn't.
    pub fn is_ahead(&self, source: usize) -> bool {
        self.barriers.get(source).is_some_and(|barrier| *barrier > self.done)
    }
    /// Whether it has one barrier of a checkpoint and waits for the other.
    pub fn is_between(&self) -> bool {
        (0..SOURCES.len()).any(|source| self.is_ahead(source))
    }
}

/// The coordinator at work.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Coordinator {
    /// The checkpoint that it waits for, and which parts have come: both offsets and the state.
    pub open: Option<(Checkpoint, [bool; 3])>,
    /// Whether it waits for the counter to return to a checkpoint.
    pub is_restoring: bool,
}

/// A node's part of a checkpoint.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Part {
    /// A source goes on here.
    Offset(u32),
    /// The counter has counted this.
    State(State),
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// One thing to count.
    #[request("r", Neutral)]
    #[says("Record {offset}")]
    #[label("Record {offset}")]
    Record { attempt: u32, offset: u32 },
    /// The coordinator wants a checkpoint: put a barrier into your stream.
    #[request("T", Leader)]
    #[says("Please start checkpoint {number}")]
    #[label("Checkpoint {number}")]
    Trigger { attempt: u32, number: u32 },
    /// Records sent before it belong to the checkpoint, later ones don't.
    ///
    /// The offset is that of the next record.
    #[request("B", Candidate)]
    #[says("Barrier of checkpoint {number}")]
    #[label("Barrier {number}")]
    Barrier { attempt: u32, number: u32, offset: u32 },
    /// The sender's part of the checkpoint.
    #[reply("A", Good)]
    #[says("Checkpoint {number}: {}", words(*part))]
    #[label("Saved {number}")]
    Ack { number: u32, part: Part },
    /// The sender has restarted, and has lost its state.
    #[request("!", Bad)]
    #[says("I have restarted. Where do I go on?")]
    #[label("I restarted")]
    Recover,
    /// Go back to this checkpoint.
    #[request("R", Pending)]
    #[says("Go back to checkpoint {}", checkpoint.number)]
    #[label("Restore {}", checkpoint.number)]
    Restore { attempt: u32, checkpoint: Checkpoint },
    /// The counter is ready for the records.
    #[reply("OK", Pending)]
    #[says("I am ready for your records")]
    #[label("Ready")]
    Restored(u32),
}

fn words(part: Part) -> String {
    match part {
        Part::Offset(offset) => format!("my next record is {offset}"),
        Part::State(State { counted, under_way: [0, 0] }) => {
            format!("{} counted", list(counted, "0"))
        }
        Part::State(State { counted, under_way }) => {
            format!("{} counted, {} in flight", list(counted, "0"), list(under_way, "0"))
        }
    }
}

/// What a node waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Wait {
    /// A source's next record.
    #[timer("next record", "send a record now")]
    Emit,
    /// The coordinator's next checkpoint.
    #[timer("checkpoint", "take a checkpoint now")]
    Checkpoint,
    /// The end of the coordinator's patience with a checkpoint or a recovery.
    #[timer("checkpoint timeout", "give up now")]
    Timeout,
}

/// How long the coordinator waits for a checkpoint or a recovery, in microseconds.
const TIMEOUT_US: u64 = 5_000_000;

/// Which source that is.
pub fn source(node: NodeId) -> Option<usize> {
    SOURCES.iter().position(|source| *source == node)
}

fn start(attempt: u32, cx: &mut Cx<'_>) -> Memory {
    match cx.me() {
        COORDINATOR => {
            rules::wait_for_checkpoint(cx);
            Memory::Coordinator(Coordinator::default())
        }
        COUNTER => Memory::Counter(Counter { attempt, ..Counter::default() }),
        _ => {
            rules::wait_for_record(cx);
            Memory::Source(Source { attempt, offset: 0, barrier: 0 })
        }
    }
}

impl Protocol for Stream {
    type Stable = Storage;
    type Volatile = Memory;
    type Message = Message;
    type Timer = Wait;
    type Command = Never;
    type Ghost = taken::Taken;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 4;

    fn overtakes(message: &Message, params: &Params) -> bool {
        matches!(message, Message::Barrier { .. }) && !params::is_aligned(params)
    }

    fn blank_disk(_: &Env<'_>) -> Storage {
        let start = Checkpoint::default();
        Storage { complete: start, latest: start, number: 0, attempt: 1 }
    }
    fn on_start(storage: &mut Storage, cx: &mut Cx<'_>) -> Memory {
        start(storage.attempt, cx)
    }
    fn on_restart(storage: &mut Storage, cx: &mut Cx<'_>) -> Memory {
        let mut memory = start(0, cx);
        match &mut memory {
            Memory::Coordinator(coordinator) => rules::recover(storage, coordinator, cx),
            Memory::Source(_) | Memory::Counter(_) => cx.send(COORDINATOR, Message::Recover),
        }
        memory
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match &mut *node.volatile {
            Memory::Source(source) => match *message {
                Message::Trigger { attempt, number } if attempt == source.attempt => {
                    rules::send_barrier(source, number, cx);
                }
                // By the disk, so that a restarted source can't join the same attempt twice.
                Message::Restore { attempt, checkpoint } if attempt > node.stable.attempt => {
                    node.stable.attempt = attempt;
                    rules::go_back(source, attempt, &checkpoint, cx);
                }
                _ => {}
            },
            Memory::Counter(counter) => match (*message, source(from)) {
                (Message::Record { attempt, offset }, Some(from)) if attempt == counter.attempt => {
                    rules::take_record(counter, from, offset, cx);
                }
                (Message::Barrier { attempt, number, offset }, Some(from))
                    if attempt == counter.attempt =>
                {
                    rules::take_barrier(counter, from, number, offset, cx);
                }
                (Message::Restore { attempt, checkpoint }, _) if attempt > counter.attempt => {
                    rules::load(counter, attempt, &checkpoint, cx);
                }
                _ => {}
            },
            Memory::Coordinator(coordinator) => match *message {
                Message::Ack { number, part } => {
                    rules::collect(node.stable, coordinator, (from, number, part), cx);
                }
                Message::Recover => rules::recover(node.stable, coordinator, cx),
                Message::Restored(attempt) => {
                    rules::rewind_sources(node.stable, coordinator, attempt, cx);
                }
                _ => {}
            },
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Wait, cx: &mut Cx<'_>) {
        match &mut *node.volatile {
            Memory::Source(source) => rules::send_record(source, cx),
            Memory::Coordinator(coordinator) if timer == Wait::Timeout => {
                rules::give_up(node.stable, coordinator, cx);
            }
            Memory::Coordinator(coordinator) => rules::trigger(node.stable, coordinator, cx),
            Memory::Counter(_) => {}
        }
    }
}
