//! Fast ways to decide the linearizability of a long history of one counter or set.
//!
//! A shortcut may give up, and the general search then takes over. It never guesses: an order that
//! it returns is legal by construction.

mod counter;
mod set;

use crate::budget::SHORT_MAX;
use crate::workloads::{Log, counter::out_of_bounds};
use crate::{Budget, DataType, History, Model, Violation};

/// Operations are named by their index in the history.
pub enum Shortcut {
    Order(Vec<usize>),
    Violated(Violation),
    /// No verdict. These operations, in ascending order, are worth a first look.
    Suspects(Vec<usize>),
}

const NONE: Shortcut = Shortcut::Suspects(Vec::new());

/// The operations must belong to one key, and none of them may have failed.
pub fn take(
    history: &History,
    model: Model,
    operations: &[usize],
    budget: &mut Budget<'_>,
) -> Shortcut {
    let is_counter = history.data_type == DataType::Counter;
    if model != Model::Linearizable
        || operations.len() <= SHORT_MAX
        || !is_counter && history.data_type != DataType::Set
    {
        return NONE;
    }
    let log = Log::new(history, operations);
    if !is_counter {
        budget.allot(2, u64::MAX);
        return set::sort(&log, budget).unwrap_or(NONE);
    }
    // The bounds do not wrap around, but the counters of the general search do.
    let is_modest = |node: usize| i32::try_from(counter::amount(&log, node)).is_ok();
    let may_wrap = !(0..operations.len()).all(|node| log.has_result(node) || is_modest(node))
        || i32::try_from(counter::initial(&log)).is_err();
    match out_of_bounds(&log, false).filter(|_| !may_wrap) {
        Some(violation) => Shortcut::Violated(violation),
        None => counter::search(&log, budget).map_or(NONE, Shortcut::Order),
    }
}
