//! Judges a run by the promises of a task's file. Each runs only when what it takes has changed.

use super::Loaded;
use super::observer::{records, states};
use super::witnessed::Witnessed;
use crate::TaskFile;
use crate::file::{Finding, Given};
use crate::history::Exchange;
use crate::limits::{CALL_FUEL, TASK_FUEL_MAX};
use crate::task::{Judge, Owed};
use engine::sim::{World, capital};
use python::Value;
use std::cell::LazyCell;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The fuel of a task's functions that takes about as long as a call of a handler.
const FUEL_PER_CALL: u64 = 600;

/// What is kept from one judging to the next.
#[derive(Clone, Debug, Default)]
pub struct OfFile {
    pub witnessed: Witnessed,
    /// How much has been judged.
    seen: Counts,
    /// What was still to be done then.
    owed: Option<Arc<str>>,
    /// The fuel that the file's functions have used in this run.
    fuel: u64,
}

#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct Counts {
    /// Requests and their endings.
    history: usize,
    announced: usize,
    crashes: usize,
    messages: usize,
    /// Of the largest state of a node, if a promise takes that.
    bits: usize,
}

/// The other fields follow from the rest of the world, or like fuel do not tell one state from another.
impl PartialEq for OfFile {
    fn eq(&self, other: &Self) -> bool {
        self.witnessed == other.witnessed
    }
}

impl Hash for OfFile {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.witnessed.hash(state);
    }
}

impl OfFile {
    fn counts(&self, file: &TaskFile, world: &World) -> Counts {
        let measured = states(world).filter(|_| file.taken.contains(&Given::Bits));
        Counts {
            history: world.operations().iter().map(|one| 1 + usize::from(one.done.is_some())).sum(),
            announced: states(world).map(|state| state.announced.count()).sum(),
            crashes: self.witnessed.crashes.len(),
            messages: self.witnessed.messages.len(),
            bits: measured.map(|state| state.node.bits()).max().unwrap_or(0),
        }
    }

    pub fn is_behind(&self, file: &TaskFile, world: &World) -> bool {
        self.seen != self.counts(file, world)
    }

    pub fn owed(&self) -> Option<&str> {
        self.owed.as_deref()
    }

    /// Adds the invariants that have broken since the last time, each with a sentence.
    pub fn judge(
        &mut self,
        loaded: &Loaded,
        file: &TaskFile,
        world: &World,
        history: &[Exchange<'_>],
        broken: &mut Vec<(usize, Arc<str>)>,
    ) {
        let task = loaded.task;
        let before = self.seen;
        self.seen = self.counts(file, world);
        let is_broken = |broken: &[(usize, _)], index| broken.iter().any(|(own, _)| *own == index);
        let itself = task.invariants.len() - 1;
        if is_broken(broken, itself) {
            return;
        }
        let history = LazyCell::new(|| records(history, true));
        let announced = LazyCell::new(|| {
            Value::List(states(world).flat_map(|one| one.announced.records()).collect())
        });
        let value = |given| match given {
            Given::History => history.clone(),
            Given::Announced => announced.clone(),
            Given::Crashes => Value::List(self.witnessed.crashes[..].into()),
            Given::Messages => Value::List(self.witnessed.messages[..].into()),
            Given::Bits => Value::Int(self.seen.bits as i64),
            Given::Nodes => Value::Int(world.nodes().into()),
        };
        let is_new = |given| match given {
            Given::History => before.history != self.seen.history,
            Given::Announced => before.announced != self.seen.announced,
            Given::Crashes => before.crashes != self.seen.crashes,
            Given::Messages => before.messages != self.seen.messages,
            Given::Bits => before.bits != self.seen.bits,
            Given::Nodes => false,
        };
        let invariants =
            task.invariants.iter().enumerate().filter_map(|(index, one)| match one.judge {
                Judge::File(function) if !is_broken(broken, index) => Some((Some(index), function)),
                _ => None,
            });
        let progress = task.progress.and_then(|progress| match progress.owed {
            Owed::File(function) => Some((None, function)),
            Owed::Task(_) => None,
        });
        let due = invariants.chain(progress).filter(|(_, function)| {
            before == Counts::default() || file.takes(*function).any(is_new)
        });
        for (invariant, function) in due.collect::<Vec<_>>() {
            let (finding, fuel) = file.judge(function, &value);
            // The task's work is not the script's: it takes runs away, and never makes that too slow.
            loaded.spend(CALL_FUEL + fuel);
            loaded.count_calls(1 + fuel / FUEL_PER_CALL, 0);
            self.fuel += CALL_FUEL + fuel;
            match (finding, invariant) {
                (Finding::Mistake(says), _) => return broken.push((itself, says.into())),
                _ if self.fuel > TASK_FUEL_MAX => {
                    let says = format!(
                        "The task's functions have taken the {TASK_FUEL_MAX} steps that they may take in one run."
                    );
                    return broken.push((itself, says.into()));
                }
                (Finding::Broken(says), Some(index)) => {
                    broken.push((index, (capital(&says) + ".").into()))
                }
                (Finding::Broken(says), None) => self.owed = Some(says.into()),
                (Finding::Kept, Some(_)) => {}
                (Finding::Kept, None) => self.owed = None,
            }
        }
    }
}
