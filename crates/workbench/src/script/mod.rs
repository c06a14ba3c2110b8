//! A loaded script.
//!
//! The engine holds algorithms as `&'static`. So each script leaks a small [`Handle`], which refers
//! to the program weakly: dropping the [`Script`] frees all but a few hundred bytes.

mod algorithm;
mod announced;
mod api;
mod blank;
mod extras;
mod handlers;
mod node;
mod observer;
mod of_file;
mod show;
mod state_table;
mod witnessed;

use crate::task::Judge;
use crate::{Mistake, Run, Task};
pub use api::{API, Function};
pub(crate) use blank::{assumptions, budgets};
use engine::sim::{Algorithm, Liveness, MessageKind};
pub use extras::Extra;
use handlers::Handlers;
pub use node::{Change, Handled, handled};
pub use observer::owed;
pub(crate) use observer::{
    allowed, is_too_large, judge_history, message_hash, mistake, nodes, reads, records, results,
};
use python::{Program, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

/// A script that fits its task. Runs of it work for as long as it, or a clone of it, lives.
#[derive(Clone)]
pub struct Script {
    loaded: Arc<Loaded>,
    handle: &'static Handle,
}

/// How much of the judging a run leaves to its driver, which can do it less often.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Judging {
    /// None.
    AfterEachStep,
    /// Whether progress is made.
    WithoutProgress,
    /// That, and the task's invariants.
    OnlyErrors,
}

struct Loaded {
    source: String,
    program: Program,
    task: &'static Task,
    handlers: Handlers,
    /// The program's attributes, as the engine's views need them.
    attributes: Vec<&'static str>,
    /// The engine's answers are numbers. Any other answer is kept here, under its hash.
    answers: Mutex<BTreeMap<i64, Value>>,
    /// The fuel that all its runs have used.
    fuel: AtomicU64,
    /// The calls of handlers in all its runs, and the fuel of their own work.
    calls: AtomicU64,
    work: AtomicU64,
}

/// A script as an algorithm.
#[derive(Clone)]
struct Handle {
    loaded: Weak<Loaded>,
    task: &'static Task,
    kinds: &'static [MessageKind],
    liveness: &'static [Liveness],
    judging: Judging,
}

impl Script {
    /// Loads `source`, and checks that its handlers fit the task and each other. The error is its
    /// first mistake.
    pub fn load(task: &'static Task, source: &str) -> Result<Self, Mistake> {
        Script::load_or_list(task, source).map_err(|mut all| all.swap_remove(0))
    }

    /// The same, but the error has all mistakes that were found. It is never empty.
    pub fn load_or_list(task: &'static Task, source: &str) -> Result<Self, Vec<Mistake>> {
        let program = program(source, task.announcements().iter().map(|(name, _)| *name))?;
        let task = match task.requests.is_empty() {
            true => blank::declared(task, &program).map_err(|mistake| vec![mistake])?,
            false => task,
        };
        let handlers = Handlers::find(&program, task)?;
        let kinds = show::kinds(&handlers).leak();
        let attributes = program.attributes().iter().map(|name| intern(name)).collect();
        let (answers, fuel, calls, work) = Default::default();
        let loaded = Arc::new(Loaded {
            source: source.to_owned(),
            program,
            task,
            handlers,
            attributes,
            answers,
            fuel,
            calls,
            work,
        });
        let liveness = observer::liveness(task, Judging::AfterEachStep).leak();
        let handle = Handle {
            loaded: Arc::downgrade(&loaded),
            task,
            kinds,
            liveness,
            judging: Judging::AfterEachStep,
        };
        Ok(Script { loaded, handle: Box::leak(Box::new(handle)) })
    }

    /// Its task. On the blank page, that has the requests and invariants that the script declares.
    pub fn task(&self) -> &'static Task {
        self.loaded.task
    }

    /// The script as the engine runs it.
    pub fn algorithm(&self) -> &'static dyn Algorithm {
        self.handle
    }

    /// The sentences of its task's invariants, and of its promises of progress. What goes without saying
    /// is left out: that there is no error, and that requests which are due at once get answers.
    pub fn promises(&self) -> (Vec<&'static str>, Vec<&'static str>) {
        let task = self.task();
        let always = task.invariants.iter().filter(|one| !matches!(one.judge, Judge::FileItself));
        let eventually = self.handle.liveness.iter().skip(task.answers_at_once().into());
        (always.map(|one| one.sentence).collect(), eventually.map(|one| one.sentence).collect())
    }

    /// The run that the page opens with.
    pub fn example(&self) -> Run {
        Run::example(self.task())
    }

    /// The same script with counts of its own, for another thread.
    pub(crate) fn twin(&self) -> Self {
        Script::load(self.task(), &self.loaded.source).unwrap_or_else(|_| self.clone())
    }

    /// The algorithm with less judging. Its runs are the same.
    pub(crate) fn judged(&self, judging: Judging) -> &'static dyn Algorithm {
        let liveness = observer::liveness(self.task(), judging).leak();
        Box::leak(Box::new(Handle { liveness, judging, ..self.handle.clone() }))
    }

    /// The same algorithm without its promises of progress.
    pub(crate) fn without_progress(&self) -> &'static dyn Algorithm {
        Box::leak(Box::new(Handle { liveness: &[], ..self.handle.clone() }))
    }

    /// Frees the answers of its runs, all of which must have ended.
    pub(crate) fn forget_answers(&self) {
        locked(&self.loaded.answers).clear();
    }

    /// The calls of handlers in all its runs so far, and the fuel of their own work.
    pub(crate) fn calls_and_work(&self) -> (u64, u64) {
        (self.loaded.calls.load(Ordering::Relaxed), self.loaded.work.load(Ordering::Relaxed))
    }

    /// The fuel that all its runs have used so far.
    pub(crate) fn fuel(&self) -> u64 {
        self.loaded.fuel.load(Ordering::Relaxed)
    }
}

impl Loaded {
    /// The number that stands for an answer.
    fn number_of(&self, answer: Value) -> i64 {
        answer.as_int().unwrap_or_else(|| {
            let number = engine::sim::hash::stable_hash(&answer).cast_signed();
            locked(&self.answers).entry(number).or_insert(answer);
            number
        })
    }

    fn answer(&self, number: i64) -> Value {
        locked(&self.answers).get(&number).cloned().unwrap_or(Value::Int(number))
    }

    fn count_calls(&self, calls: u64, fuel: u32) {
        self.calls.fetch_add(calls, Ordering::Relaxed);
        self.work.fetch_add(fuel.into(), Ordering::Relaxed);
    }

    fn spend(&self, fuel: u64) {
        self.fuel.fetch_add(fuel, Ordering::Relaxed);
    }
}

/// Loads a script that may announce these.
pub(crate) fn program(
    source: &str,
    announcements: impl Iterator<Item = &'static str>,
) -> Result<Program, Vec<Mistake>> {
    let mut host = Vec::from_iter(API.iter().map(|function| function.name));
    host.extend(announcements);
    host.extend(Extra::ALL.iter().map(|extra| extra.name()));
    Program::load_yielding(source, &host, API.len())
}

pub(crate) fn locked<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A name that lives forever. Each is kept once, however often a script is loaded.
pub(crate) fn intern(name: &str) -> &'static str {
    static NAMES: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    let mut names = locked(&NAMES);
    let known = names.get(name).copied().unwrap_or_else(|| name.to_owned().leak());
    names.insert(known);
    known
}
