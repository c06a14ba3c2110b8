//! Judges a script's promises from what its clients asked and were told.

use super::api::Message;
use super::node::{State, state};
use super::of_file::OfFile;
use super::{Handle, Judging, Loaded};
use crate::file::Finding;
use crate::history::Exchange;
use crate::limits::CALL_FUEL;
use crate::task::{ANSWERED, Due, Judge, Owed, Task, WITHIN_US};
use engine::sim::hash::stable_hash;
use engine::sim::{
    Broken, Choice, Liveness, MessageId, NodeId, Outcome, Status, Step, World, capital,
};
use python::{Call, Mistake, NoHost, Value};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

const PAIR_FUEL: u64 = 8;

/// What the engine's list of operations leaves out.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    /// The requests that have ended, by their place, each with how many had been asked by then.
    ended: Vec<(usize, usize)>,
    /// The places of requests that were open when their node crashed.
    excused: Vec<usize>,
    /// The invariants that are broken, and how.
    broken: Vec<(usize, Arc<str>)>,
    proof: Proof,
    of_file: OfFile,
}

/// What is told of a broken [`Judge::Proven`], by its index. It follows from the history.
#[derive(Clone, PartialEq, Debug, Default)]
struct Proof(Option<(usize, Arc<str>)>);

impl Hash for Proof {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

pub fn ghost(world: &World) -> Option<&Ghost> {
    world.ghost_part()?.downcast_ref()
}

fn loaded(world: &World) -> Option<Arc<Loaded>> {
    state(world, NodeId(0))?.notes.handle.loaded.upgrade()
}

pub fn states(world: &World) -> impl Iterator<Item = &State> {
    (0..world.nodes()).filter_map(|node| state(world, NodeId(node)))
}

/// What each node holds.
pub fn nodes(world: &World) -> impl Iterator<Item = &python::Node> {
    states(world).map(|state| &state.node)
}

/// How many answers and announcements there have been.
pub fn results(world: &World) -> usize {
    let answers = world.operations().iter().filter(|one| one.done.is_some()).count();
    answers + states(world).map(|state| state.announced.count()).sum::<usize>()
}

/// A hash of what a message on its way says.
pub fn message_hash(world: &World, id: MessageId) -> u64 {
    stable_hash(&world.flight(id).and_then(|flight| flight.payload.downcast_ref::<Message>()))
}

/// A node that an error has stopped, and the error.
pub fn mistake(world: &World) -> Option<(u16, &Mistake)> {
    states(world).find_map(|state| Some((state.node.id, state.mistake.as_deref()?)))
}

/// Whether a limit on amounts has stopped a node.
pub fn is_too_large(world: &World) -> bool {
    states(world).any(|state| state.mistake.is_some() && state.notes.is_too_large)
}

/// What the function `allowed` of the task's file makes of the history. `None` if there is none.
pub fn allowed(world: &World) -> Option<Finding> {
    let loaded = loaded(world)?;
    let function = loaded.task.workload?.allowed?;
    let history = ghost(world)?.history(&loaded, world);
    let (finding, _) = loaded.task.file?.judge(function, &|_| records(&history, true));
    Some(finding)
}

/// The first invariant that the history breaks as it stands, and how.
pub fn judge_history(world: &World) -> Option<(usize, Arc<str>)> {
    let mut ghost = ghost(world)?.clone();
    ghost.judge(&*loaded(world)?, world);
    ghost.first_broken(&|_| true).cloned()
}

impl Ghost {
    pub fn observe(&mut self, handle: &Handle, world: &World, step: &Step<'_>) {
        let operations = world.operations();
        // A search has no time and judges no progress, so it is spared these distinctions.
        if let (Choice::Crash(node), 1..) = (step.choice, step.time_us) {
            let open = operations
                .iter()
                .enumerate()
                .filter(|(_, one)| one.node == *node && one.done.is_none());
            self.excused.extend(open.map(|(place, _)| place));
        }
        self.of_file.witnessed.observe(handle, world, step);
        let ended = || operations.iter().enumerate().filter(|(_, one)| one.done.is_some());
        let has_news = handle.task.file.is_some_and(|file| self.of_file.is_behind(file, world));
        if ended().count() == self.ended.len() && !has_news {
            return;
        }
        for (place, _) in ended() {
            if let Err(index) = self.ended.binary_search_by_key(&place, |(own, _)| *own) {
                self.ended.insert(index, (place, operations.len()));
            }
        }
        if let Some(loaded) =
            handle.loaded.upgrade().filter(|_| handle.judging != Judging::OnlyErrors)
        {
            self.judge(&loaded, world);
        }
    }

    fn first_broken(&self, asks: &dyn Fn(usize) -> bool) -> Option<&(usize, Arc<str>)> {
        let first = self.broken.iter().find(|(index, _)| asks(*index))?;
        self.proof.0.as_ref().filter(|(index, _)| *index == first.0).or(Some(first))
    }

    fn judge(&mut self, loaded: &Loaded, world: &World) {
        let history = self.history(loaded, world);
        if let Some(file) = loaded.task.file {
            return self.of_file.judge(loaded, file, world, &history, &mut self.broken);
        }
        // Judges compare requests in pairs, and long histories must not make a check slow.
        let fuel = PAIR_FUEL * (history.len() as u64).pow(2);
        loaded.spend(fuel);
        loaded.count_calls(fuel / CALL_FUEL, 0);
        for (index, invariant) in loaded.task.invariants.iter().enumerate() {
            if self.broken.iter().any(|(known, _)| *known == index) {
                continue;
            }
            let says = match invariant.judge {
                Judge::Task(judge) => judge(&history).map(|says| capital(&says) + "."),
                Judge::Proven(judge, prove) => {
                    let says = judge(&history).map(|says| capital(&says) + ".");
                    if says.is_some() {
                        self.proof.0 = prove(&history).map(|proof| (index, (proof + ".").into()));
                    }
                    says
                }
                Judge::Script(function) => loaded.judge(function, &history),
                Judge::File(_) | Judge::FileItself => None,
            };
            self.broken.extend(says.map(|says| (index, says.into())));
        }
    }

    pub fn history<'a>(&self, loaded: &Loaded, world: &'a World) -> Vec<Exchange<'a>> {
        let exchange = |(place, operation): (usize, &'a engine::sim::Operation)| Exchange {
            place,
            id: operation.id,
            node: operation.node.0,
            name: loaded.task.requests[usize::from(operation.call.command)].spec.name,
            call: &operation.call,
            asked_us: operation.invoked_us,
            ended_us: operation.done.as_ref().map(|(time_us, _)| *time_us),
            clock_ms: self.of_file.witnessed.clocks_ms.get(place).copied(),
            answer: match operation.done {
                Some((_, Outcome::Done(number))) => Some(loaded.answer(number)),
                _ => None,
            },
            ended: self
                .ended
                .binary_search_by_key(&place, |(own, _)| *own)
                .ok()
                .map(|index| self.ended[index].1),
        };
        world.operations().iter().enumerate().map(exchange).collect()
    }
}

/// The first broken invariant among those that `asks` accepts. The last is that there is no error.
pub fn check(task: &Task, world: &World, asks: &dyn Fn(usize) -> bool) -> Option<(usize, Broken)> {
    let last = task.invariants.len();
    let error = mistake(world).filter(|_| asks(last)).map(|(node, mistake)| {
        let says = format!("Node {node} stops at line {}. {}", mistake.at.line, mistake.says);
        (last, Broken { nodes: vec![NodeId(node)], says })
    });
    error.or_else(|| {
        let (index, says) = ghost(world)?.first_broken(asks)?;
        Some((*index, Broken { nodes: Vec::new(), says: says.to_string() }))
    })
}

/// The history as a promise in Python sees it. Only a task's file gets the `place` of each request.
pub fn records(history: &[Exchange<'_>], has_places: bool) -> Value {
    let count = |count: usize| Value::Int(count as i64);
    let ms = |time_us: u64| Value::Int((time_us / 1_000).cast_signed());
    // In sorted order.
    let keys = [
        "answer",
        "answered",
        "arguments",
        "asked_ms",
        "clock_ms",
        "ended",
        "ended_ms",
        "node",
        "place",
        "request",
    ]
    .map(Value::text);
    let record = |one: &Exchange<'_>| {
        let numbers = (0..one.call.arguments.len()).map(|index| Value::Int(one.argument(index)));
        let has_times = one.clock_ms.is_some();
        let values = [
            Some(one.answer.clone().unwrap_or_default()),
            Some(Value::Bool(one.answer.is_some())),
            Some(Value::Tuple(numbers.collect())),
            has_times.then(|| ms(one.asked_us)),
            one.clock_ms.map(Value::Int),
            Some(one.ended.map_or(Value::None, count)),
            has_times.then(|| one.ended_us.map_or(Value::None, ms)),
            Some(Value::Int(one.node.into())),
            has_places.then(|| count(one.place)),
            Some(Value::text(one.name)),
        ];
        let mut entries = Vec::with_capacity(keys.len());
        entries.extend(
            keys.iter()
                .zip(values)
                .filter_map(|(key, value)| value.map(|value| (key.clone(), value))),
        );
        Value::Dict(entries.into_iter().collect())
    };
    Value::List(history.iter().map(record).collect())
}

impl Loaded {
    /// Runs an invariant of the blank page.
    fn judge(&self, function: usize, history: &[Exchange<'_>]) -> Option<String> {
        let given = [records(history, false)];
        let ran =
            self.program.call(Call { positional: &given, ..Call::of(function) }, None, &mut NoHost);
        self.spend(CALL_FUEL + u64::from(ran.fuel));
        self.count_calls(1, ran.fuel);
        let name = &self.program.functions().nth(function)?.name;
        match ran.outcome {
            Ok(None | Some(true)) => None,
            Ok(Some(false)) => Some(format!("`{name}` returned something false.")),
            Err(mistake) => {
                Some(format!("`{name}` stops at line {}. {}", mistake.at.line, mistake.says))
            }
        }
    }
}

/// The task's promises of progress: answers first, then its own if it has one.
pub fn liveness(task: &Task, judging: Judging) -> Vec<Liveness> {
    // Even a promise that is not judged must be there, so that the engine tells when it lapses.
    let is_done: [fn(&World) -> bool; 2] = match judging {
        Judging::AfterEachStep => {
            [|world| owed(world, 0).is_none(), |world| owed(world, 1).is_none()]
        }
        _ => [|_| true; 2],
    };
    let sentence = match task.requests.iter().any(|request| request.due == Due::IfLatest) {
        true => "A node answers the latest request that it got, unless it crashes.",
        false => "A node answers every request that it gets, unless it crashes.",
    };
    let answers = Liveness::new(ANSWERED, sentence, |_, _| WITHIN_US, is_done[0]);
    let answers = if task.needs_only_majority {
        answers.despite_down(|_, nodes| (nodes - 1) / 2)
    } else {
        answers
    };
    let own = task
        .progress
        .map(|own| Liveness::new(own.name, own.sentence, |_, _| WITHIN_US, is_done[1]));
    [answers].into_iter().chain(own).collect()
}

/// What a script has yet to do for its promise of progress with this index, as a sentence.
pub fn owed(world: &World, promise: usize) -> Option<String> {
    let (loaded, ghost) = (loaded(world)?, ghost(world)?);
    let history = ghost.history(&loaded, world);
    let says = match promise {
        0 => {
            let is_due = |one: &&Exchange<'_>| {
                let is_replaced =
                    || history[one.place + 1..].iter().any(|later| later.node == one.node);
                let is_optional =
                    loaded.task.requests[usize::from(one.call.command)].due == Due::IfLatest;
                one.ended.is_none()
                    && !ghost.excused.contains(&one.place)
                    && !(is_optional && is_replaced())
            };
            let open = history.iter().find(is_due)?;
            format!("node {} has not answered {}", open.node, open.question())
        }
        _ => match loaded.task.progress?.owed {
            Owed::Task(owed) => owed(&history, &reads(world))?,
            Owed::File(_) => ghost.of_file.owed()?.to_owned(),
        },
    };
    Some(capital(&says) + ".")
}

/// What each running node would answer to `read`, if the task has such a request that is answered at once.
pub fn reads(world: &World) -> Vec<(u16, Value)> {
    let Some(loaded) = loaded(world) else { return Vec::new() };
    let is_read =
        |request: &crate::task::Request| request.spec.name == "read" && request.due == Due::AtOnce;
    let Some(read) = loaded.task.requests.iter().position(is_read) else { return Vec::new() };
    let running = states(world).filter(|state| world.status(NodeId(state.node.id)) != Status::Down);
    running
        .map(|state| (state.node.id, state.would_answer(&loaded, read).unwrap_or_default()))
        .collect()
}
