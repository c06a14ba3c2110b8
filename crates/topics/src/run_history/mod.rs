//! Turns a run into a history for the judge. An algorithm only declares its [`Workload`], so most
//! of this code is loaded with the judge and not with a lesson.

mod commands;
mod customers;
mod recorder;

pub use commands::Object;
pub use recorder::{KEY, Recorder};

use engine::sim::erased::PartsOf;
use engine::sim::{
    self, Access, Call, Choice, Event, Exhibit, NodeId, Params, Protocol, Timeline, World,
};
use judge::{Action, DataType, History, Operation, Outcome, Value};

/// The most events that an export replays, since it does so on the page's thread.
const REPLAY_EVENTS_MAX: u64 = 100_000;

/// Where a run's history comes from.
#[derive(Clone, Copy)]
pub enum Workload {
    /// The algorithm records it for its history exhibit.
    Exhibited,
    /// The current round of transactions, once it has ended.
    Transactions(fn(&World) -> Option<History>),
    /// It is reconstructed from the run.
    Clients(&'static Clients),
}

// Hooks return an `Option` only so that they can leave early with `?`.
type StartHook = fn(&World, NodeId, &mut Recorder) -> Option<()>;
type EventHook = fn(&Change<'_>, &mut Recorder) -> Option<()>;
/// Reads a key at a node.
type FinalRead = fn(&World, NodeId, &str) -> Option<Value>;

/// How to find what an algorithm's clients did. Nodes keep nothing for this purpose, so it costs
/// a run or a search nothing.
pub struct Clients {
    /// Tells the reader how the run appears in the file.
    pub description: &'static str,
    /// What the commands operate on.
    pub object: Object,
    /// Records the operations that are under way at a node when the run starts.
    pub on_start: Option<StartHook>,
    /// Records the operations that an event starts or completes, other than those of `object`.
    pub on_event: Option<EventHook>,
    /// What a running node would answer now. As in a Jepsen test, final reads reveal lost writes.
    pub final_read: Option<FinalRead>,
}

/// One event of a replay.
pub struct Change<'a> {
    /// The node at which it happened.
    pub node: NodeId,
    event: &'a Event,
    before: &'a World,
    after: &'a World,
}

impl Change<'_> {
    /// The node's state before and after the event.
    pub fn parts<P: Protocol>(&self) -> Option<(&PartsOf<P>, &PartsOf<P>)> {
        self.before.parts::<P>(self.node).zip(self.after.parts::<P>(self.node))
    }

    /// The node's memory before and after the event, unless it was down at either time.
    pub fn memory<P: Protocol>(&self) -> Option<(&P::Volatile, &P::Volatile)> {
        let (before, after) = self.parts::<P>()?;
        before.volatile.as_ref().zip(after.volatile.as_ref())
    }

    /// The message that the event delivered.
    pub fn delivered<P: Protocol>(&self) -> Option<&P::Message> {
        let Choice::Deliver(_) = self.event.choice()? else { return None };
        self.event.message.as_ref()?.payload.downcast_ref()
    }
}

impl Workload {
    /// Tells the reader how the run appears in the file.
    pub fn description(self, params: &Params) -> &'static str {
        match self {
            _ if params.customers().is_some() => customers::DESCRIPTION,
            Workload::Exhibited => "The clients' reads and writes.",
            Workload::Transactions(_) => {
                "This round's transactions, with each write as an append to a list, plus a final read."
            }
            Workload::Clients(clients) => clients.description,
        }
    }

    /// The history up to the run's current moment. The error is a sentence.
    pub fn history(self, timeline: &Timeline) -> Result<History, String> {
        let history = match self {
            _ if timeline.setup().params.customers().is_some() => customers::history(timeline)?,
            Workload::Exhibited => exhibited_history(timeline).unwrap_or_default(),
            Workload::Transactions(round) => round(timeline.clock().world())
                .ok_or("Play until this round's transactions have ended, then pause.")?,
            Workload::Clients(clients) => clients.history(timeline)?,
        };
        if history.operations.is_empty() {
            return Err(
                "None of these operations has happened yet. Send one, or play further.".to_owned()
            );
        }
        Ok(history)
    }
}

fn check_length(timeline: &Timeline) -> Result<(), String> {
    if timeline.step_count() > REPLAY_EVENTS_MAX {
        return Err("This run is too long to export. Rewind to an earlier moment.".to_owned());
    }
    Ok(())
}

impl Clients {
    /// Clients that only append letters to a log.
    pub const APPENDING: Self = Clients::new(
        Object::Log,
        "The clients' appends. They never read, so a checker can't find a violation.",
    );

    /// Clients whose operations are all commands.
    pub const fn new(object: Object, description: &'static str) -> Self {
        Clients { description, object, on_start: None, on_event: None, final_read: None }
    }

    fn history(&self, timeline: &Timeline) -> Result<History, String> {
        if self.on_event.is_some() {
            check_length(timeline)?;
        }
        let world = timeline.clock().world();
        let mut recorder = Recorder::default();
        self.replay(timeline, &mut recorder).map_err(|error| error.to_string())?;
        let empty = self.object.record(timeline, &mut recorder);
        if let Some(read) = self.final_read {
            recorder.add_final_reads(world, read);
        }
        Ok(recorder.fill(empty))
    }

    fn replay(&self, timeline: &Timeline, recorder: &mut Recorder) -> Result<(), sim::Error> {
        let mut replay = Timeline::new(timeline.setup().clone(), timeline.journal().to_vec())?;
        if let Some(on_start) = self.on_start {
            for node in (0..timeline.setup().nodes).map(NodeId) {
                on_start(replay.clock().world(), node, recorder);
            }
        }
        let Some(on_event) = self.on_event else { return Ok(()) };
        for _ in replay.step_count()..timeline.step_count() {
            let before = &replay.clock().world().clone();
            replay.step()?;
            let Some(event) = replay.record().trace.last() else { continue };
            let Some(node) = event.actor else { continue };
            recorder.now_us = event.time_us;
            on_event(&Change { node, event, before, after: replay.clock().world() }, recorder);
        }
        Ok(())
    }
}

/// The result of reading a set of strings.
pub fn string_set<'a>(elements: impl Iterator<Item = &'a str>) -> Value {
    Value::List(elements.map(|element| Value::Text(element.to_owned())).collect())
}

/// The history that a run's algorithm shows at its present moment, if it shows one.
pub fn exhibited_history(timeline: &Timeline) -> Option<History> {
    let world = timeline.clock().world();
    world.algorithm().exhibits(world, &timeline.record().trace).into_iter().find_map(|exhibit| {
        match exhibit {
            Exhibit::History(view) => Some(for_judge(&view.history)),
            _ => None,
        }
    })
}

/// A run's compact record of register calls as a general history, with the same indices.
pub fn for_judge(history: &sim::History) -> History {
    let operation = |call: &Call| {
        let (action, returned) = match call.access {
            Access::Write(value) => (Action::Write(Value::Int(value)), call.returned),
            Access::Read(Some(value)) => (Action::Read(Value::Int(value)), call.returned),
            Access::Read(None) => (Action::Read(Value::Nil), None),
        };
        Operation {
            process: call.process.into(),
            key: call.key.into(),
            action,
            called: call.called,
            outcome: returned.map_or(Outcome::Unknown, Outcome::Ok),
        }
    };
    History {
        data_type: DataType::Register,
        initial: Value::Int(0),
        processes: history.processes.clone(),
        keys: history.keys.clone(),
        operations: history.calls.iter().map(operation).collect(),
    }
}
