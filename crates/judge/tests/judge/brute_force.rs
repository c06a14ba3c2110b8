//! A second checker, written from the definitions alone. It tries every order.

use judge::{Action, DataType, History, Model, Operation, Outcome, Value};

/// One copy of the data: for each key, everything that was put there and is still there.
#[derive(Clone)]
pub struct Store {
    data_type: DataType,
    pub keys: Vec<Vec<Value>>,
}

impl Store {
    pub fn new(history: &History) -> Self {
        Store { data_type: history.data_type, keys: vec![Vec::new(); history.keys.len()] }
    }

    pub fn read(&self, key: usize) -> Value {
        let contents = &self.keys[key];
        match self.data_type {
            DataType::Set | DataType::List | DataType::ListTransactions => {
                Value::List(contents.clone())
            }
            DataType::KeyValue => Value::Text(contents.iter().map(Value::text).collect()),
            _ => contents.last().cloned().unwrap_or(Value::Int(0)),
        }
    }

    /// Returns whether the action is legal. Its result counts only if it `is_known`.
    pub fn apply(&mut self, process: usize, key: usize, action: &Action, is_known: bool) -> bool {
        let number = |value: &Value| if let Value::Int(number) = value { *number } else { 0 };
        let (data_type, holder) = (self.data_type, Value::Int(process as i64));
        match action {
            Action::Transaction(parts) => {
                return parts
                    .iter()
                    .all(|part| self.apply(process, part.key, &part.action, is_known));
            }
            Action::Read(value) => return !is_known || self.read(key) == *value,
            Action::Cas(old, _) if self.read(key) != *old => return false,
            Action::Write(value) | Action::Cas(_, value) => self.keys[key] = vec![value.clone()],
            Action::Add(value) if data_type == DataType::Counter => {
                self.keys[key] = vec![Value::Int(number(&self.read(key)) + number(value))]
            }
            Action::Add(value) => {
                if let Err(position) = self.keys[key].binary_search_by_key(&number(value), number) {
                    self.keys[key].insert(position, value.clone());
                }
            }
            Action::Remove(value) => self.keys[key].retain(|other| other != value),
            Action::Enqueue(value) | Action::Append(value) => self.keys[key].push(value.clone()),
            Action::Dequeue(Value::Nil) => return self.keys[key].is_empty(),
            Action::Dequeue(value) => {
                match self.keys[key].iter().position(|other| other == value) {
                    Some(position) if position == 0 || data_type == DataType::Bag => {
                        drop(self.keys[key].remove(position))
                    }
                    _ => return false,
                }
            }
            _ if data_type == DataType::ReentrantMutex
                && self.keys[key].iter().any(|other| *other != holder) =>
            {
                return false;
            }
            Action::Release => return self.keys[key].pop().is_some(),
            Action::Acquire => match (data_type, self.keys[key].len()) {
                (DataType::Mutex, 1) | (DataType::Semaphore(2), 2) => return false,
                _ => self.keys[key].push(holder),
            },
        }
        true
    }

    /// Every state that an operation can lead to in a view.
    fn successors(&self, operation: &Operation, viewer: Option<usize>) -> Vec<Store> {
        let is_known = operation.is_ok() && viewer.is_none_or(|viewer| viewer == operation.process);
        let actions = match &operation.action {
            Action::Dequeue(_) if !is_known => {
                self.keys[operation.key].iter().cloned().map(Action::Dequeue).collect()
            }
            Action::Cas(_, new) if viewer.is_some() && !is_known => {
                vec![Action::Write(new.clone())]
            }
            action => vec![action.clone()],
        };
        let after = |action: &Action| {
            let mut store = self.clone();
            store.apply(operation.process, operation.key, action, is_known).then_some(store)
        };
        actions.iter().filter_map(after).collect()
    }
}

fn seen(operation: &Operation) -> Option<(usize, &Value)> {
    match &operation.action {
        Action::Read(value) | Action::Cas(value, _) if operation.is_ok() => {
            Some((operation.key, value))
        }
        _ => None,
    }
}

fn written(operation: &Operation) -> Option<(usize, &Value)> {
    match &operation.action {
        Action::Write(value) | Action::Cas(_, value) if !operation.is_failed() => {
            Some((operation.key, value))
        }
        _ => None,
    }
}

/// Whether the model puts `a` before `b` in the viewer's order.
fn is_ordered(history: &History, model: Model, viewer: Option<usize>, a: usize, b: usize) -> bool {
    use Model::*;
    let (first, second) = (&history.operations[a], &history.operations[b]);
    let is_own = viewer == Some(first.process);
    let writes = written(first).and(written(second)).is_some();
    let versions = writes && first.key == second.key;
    let own_reads = is_own && seen(first).and(seen(second)).is_some();
    let own_future = is_own && seen(first).is_some() && seen(first) == written(second);
    history.precedes(a, b)
        && match model {
            Linearizable | StrictSerializable | StrongSnapshotIsolation => true,
            _ if first.process != second.process => false,
            Sequential
            | Causal
            | Pram
            | StrongSessionSerializable
            | StrongSessionSnapshotIsolation => true,
            ReadYourWrites => {
                is_own && written(first).and(seen(second)).is_some() || versions || own_future
            }
            MonotonicReads => own_reads || versions || own_future,
            MonotonicWrites => own_reads || writes || own_future,
            WritesFollowReads => own_reads || seen(first).and(written(second)).is_some(),
            _ => false,
        }
}

pub fn is_witness(history: &History, model: Model, view: &judge::View) -> bool {
    let mut stores = vec![Store::new(history)];
    for (position, index) in view.order.iter().enumerate() {
        let operation = &history.operations[*index];
        let is_misplaced = |later: &usize| {
            later == index || is_ordered(history, model, view.process, *later, *index)
        };
        if operation.is_failed() || view.order[position + 1..].iter().any(is_misplaced) {
            return false;
        }
        stores =
            stores.iter().flat_map(|store| store.successors(operation, view.process)).collect();
    }
    let belongs = |operation: &Operation| {
        operation.is_ok()
            && view.key.is_none_or(|key| key == operation.key)
            && view
                .process
                .is_none_or(|viewer| viewer == operation.process || written(operation).is_some())
    };
    let mut operations = history.operations.iter().enumerate();
    !stores.is_empty()
        && operations.all(|(index, operation)| !belongs(operation) || view.order.contains(&index))
}

pub fn allows(history: &History, model: Model) -> bool {
    if model == Model::Eventual {
        return has_converged(history);
    }
    let mut subsets = vec![Vec::new()];
    for (index, operation) in history.operations.iter().enumerate() {
        let with: Vec<_> =
            subsets.iter().map(|subset: &Vec<usize>| [&subset[..], &[index]].concat()).collect();
        match operation.outcome {
            Outcome::Ok(_) => subsets = with,
            Outcome::Unknown => subsets.extend(with),
            Outcome::Failed(_) => {}
        }
    }
    let store = Store::new(history);
    subsets.iter().any(|kept| {
        let has_view = |viewer, reads_from: &[(usize, usize)]| {
            let before =
                |a, b| is_ordered(history, model, viewer, a, b) || reads_from.contains(&(a, b));
            has_order(history, viewer, &before, kept, &store)
        };
        let has_views = |reads_from: &[(usize, usize)]| {
            (0..history.processes.len()).all(|viewer| has_view(Some(viewer), reads_from))
        };
        match model {
            Model::Causal | Model::WritesFollowReads => {
                matchings(history, kept).iter().any(|matching| has_views(matching))
            }
            _ if model.implies(Model::Sequential) || model.implies(Model::RepeatableRead) => {
                has_view(None, &[])
            }
            _ if history.data_type.is_transactional() => {
                has_commit_order(history, model, kept, &[], std::slice::from_ref(&store))
            }
            _ => has_views(&[]),
        }
    })
}

fn without(all: &[usize], one: usize) -> Vec<usize> {
    all.iter().copied().filter(|other| *other != one).collect()
}

fn has_order(
    history: &History,
    viewer: Option<usize>,
    before: &dyn Fn(usize, usize) -> bool,
    left: &[usize],
    store: &Store,
) -> bool {
    left.is_empty()
        || left.iter().filter(|next| !left.iter().any(|other| before(*other, **next))).any(|next| {
            let stores = store.successors(&history.operations[*next], viewer);
            stores
                .iter()
                .any(|store| has_order(history, viewer, before, &without(left, *next), store))
        })
}

/// Every way to pair reads with writes of their values.
fn matchings(history: &History, kept: &[usize]) -> Vec<Vec<(usize, usize)>> {
    let mut matchings = vec![Vec::new()];
    for &read in kept {
        let Some(value) = seen(&history.operations[read]) else { continue };
        let mut longer = if *value.1 == history.initial { matchings.clone() } else { Vec::new() };
        for &write in
            kept.iter().filter(|write| written(&history.operations[**write]) == Some(value))
        {
            longer.extend(
                matchings.iter().map(|matching| [&matching[..], &[(write, read)]].concat()),
            );
        }
        matchings = longer;
    }
    matchings
}

/// Snapshot isolation and read committed, by the states that a transaction may read from (Crooks et
/// al., "Seeing is Believing", 2017). `states[i]` is the state before `done[i]` committed.
fn has_commit_order(
    history: &History,
    model: Model,
    left: &[usize],
    done: &[usize],
    states: &[Store],
) -> bool {
    let parts = |index: usize| history.operations[index].action.micro_ops();
    let write_keys = |index: usize| {
        parts(index).iter().filter(|part| !part.action.has_result()).map(|part| part.key)
    };
    let can_commit = |next: usize| {
        let operation = &history.operations[next];
        if model == Model::ReadCommitted {
            return parts(next).iter().enumerate().all(|(position, part)| {
                let earlier = &parts(next)[..position];
                let has_written =
                    earlier.iter().any(|other| other.key == part.key && !other.action.has_result());
                states[if has_written { done.len() } else { 0 }..].iter().cloned().any(
                    |mut store| {
                        store.apply(0, 0, &Action::Transaction(earlier.to_vec()), false)
                            && store.apply(0, part.key, &part.action, operation.is_ok())
                    },
                )
            });
        }
        let must_see = |other: &usize| is_ordered(history, model, None, *other, next);
        let conflicts =
            |other: &usize| write_keys(*other).any(|key| write_keys(next).any(|own| own == key));
        let oldest = done
            .iter()
            .rposition(|other| must_see(other) || conflicts(other))
            .map_or(0, |position| position + 1);
        !left.iter().any(must_see)
            && states[oldest..]
                .iter()
                .any(|snapshot| !snapshot.successors(operation, None).is_empty())
    };
    left.is_empty()
        || left.iter().copied().filter(|next| can_commit(*next)).any(|next| {
            let mut store = states[done.len()].clone();
            store.apply(0, 0, &history.operations[next].action, false);
            has_commit_order(
                history,
                model,
                &without(left, next),
                &[done, &[next]].concat(),
                &[states, &[store]].concat(),
            )
        })
}

fn has_converged(history: &History) -> bool {
    let operations = &history.operations;
    let was_written = |value: (usize, &Value)| {
        *value.1 == history.initial || operations.iter().any(|write| written(write) == Some(value))
    };
    let agrees = |key: usize| {
        let of_key = || (0..operations.len()).filter(|index| operations[*index].key == key);
        let is_late = |read: &usize| {
            of_key().all(|write| {
                written(&operations[write]).is_none() || history.precedes(write, *read)
            })
        };
        let last_read = |process: usize| {
            let reads = of_key()
                .filter(is_late)
                .map(|read| &operations[read])
                .filter(|read| read.is_ok() && read.process == process);
            seen(reads.max_by_key(|read| read.called)?)
        };
        let values: Vec<_> = (0..history.processes.len()).filter_map(last_read).collect();
        values.iter().all(|value| *value == values[0])
    };
    operations.iter().filter_map(seen).all(was_written) && (0..history.keys.len()).all(agrees)
}
