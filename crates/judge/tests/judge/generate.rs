//! Random histories, recorded from a store that may be made to misbehave.

use crate::brute_force::Store;
use judge::{Action, DataType, History, MicroOp, Operation, Outcome, Value};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

pub struct Dice(Pcg64Mcg);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Dice(Pcg64Mcg::seed_from_u64(seed))
    }

    pub fn below(&mut self, bound: usize) -> usize {
        self.0.random_range(0..bound)
    }

    fn percent(&mut self, chance: usize) -> bool {
        self.below(100) < chance
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Workload {
    pub data_type: DataType,
    pub operations: usize,
    pub processes: usize,
    pub keys: usize,
    /// How many different values are written; `None` makes each one unique.
    pub values: Option<usize>,
    pub unknown_percent: usize,
    /// How often an operation runs on an old copy of the store. At 0, histories are linearizable.
    pub stale_percent: usize,
}

/// Finer points of the clients and the store.
#[derive(Clone, Copy, Debug)]
pub struct Habits {
    /// The lowest value that is written or added. It may be negative.
    pub lowest: i64,
    /// How often a client that is about to read chooses again.
    pub skipped_read_percent: usize,
    /// How often an operation with an unknown outcome never takes effect.
    pub lost_percent: usize,
    /// Otherwise it takes effect up to this many operations late.
    pub delay_max: usize,
}

impl Default for Habits {
    fn default() -> Self {
        Habits { lowest: 0, skipped_read_percent: 0, lost_percent: 50, delay_max: 0 }
    }
}

impl Workload {
    /// Small enough for brute force, and often wrong.
    pub fn small(data_type: DataType, seed: u64) -> Self {
        let mut dice = Dice::new(!seed);
        Workload {
            data_type,
            operations: 4 + dice.below(4),
            processes: 2 + dice.below(2),
            keys: 1 + dice.below(2),
            values: dice.percent(50).then_some(3),
            unknown_percent: [0, 15, 50][dice.below(3)],
            stale_percent: 50,
        }
    }

    pub fn record(self, seed: u64) -> History {
        self.record_with(Habits::default(), seed)
    }

    pub fn record_with(self, habits: Habits, seed: u64) -> History {
        let names =
            |prefix: &str, count| (0..count).map(|index| format!("{prefix}{index}")).collect();
        let mut history = History {
            data_type: self.data_type,
            initial: Value::Int(0),
            processes: names("p", self.processes),
            keys: names("k", self.keys),
            operations: Vec::new(),
        };
        let mut client = Client { workload: self, habits, dice: Dice::new(seed), written: 0 };
        let mut store = Store::new(&history);
        let mut copies = Vec::new();
        // Operations that are yet to take effect, and how many others go first.
        let mut delayed: Vec<(usize, usize, usize, Action)> = Vec::new();
        for (_, process, called, returned) in client.schedule() {
            let now = history.operations.len();
            for (_, process, key, action) in delayed.extract_if(.., |(due, ..)| *due <= now) {
                store.apply(process, key, &action, false);
            }
            if self.stale_percent > 0 {
                copies.push(store.clone());
            }
            let key = client.dice.below(self.keys);
            let is_unknown = client.dice.percent(self.unknown_percent);
            let age = client.dice.below(copies.len().clamp(1, 6));
            let mut stale = client
                .dice
                .percent(self.stale_percent)
                .then(|| copies[copies.len() - 1 - age].clone());
            let mut action = client.choose();
            let is_lost = is_unknown && client.dice.percent(habits.lost_percent);
            let is_delayed = is_unknown && !is_lost && habits.delay_max > 0;
            if is_delayed {
                let due = now + client.dice.below(habits.delay_max);
                delayed.push((due, process, key, action.clone()));
            }
            let is_ok = !is_lost
                && !is_delayed
                && perform(
                    stale.as_mut().unwrap_or(&mut store),
                    process,
                    key,
                    &mut action,
                    !is_unknown,
                );
            if stale.is_some() && is_ok {
                store.apply(process, key, &action, false);
            }
            let outcome = match is_ok && !client.dice.percent(self.stale_percent / 10) {
                _ if is_unknown => Outcome::Unknown,
                true => Outcome::Ok(returned),
                false => Outcome::Failed(returned),
            };
            let key = if action.verb() == "txn" { 0 } else { key };
            history.operations.push(Operation { process, key, action, called, outcome });
        }
        history.operations.sort_by_key(|operation| operation.called);
        history
    }
}

/// Runs an action, fills in its result if that `is_known`, and returns whether it succeeded.
fn perform(
    store: &mut Store,
    process: usize,
    key: usize,
    action: &mut Action,
    is_known: bool,
) -> bool {
    let performed = match action {
        Action::Transaction(parts) => {
            return parts
                .iter_mut()
                .all(|part| perform(store, process, part.key, &mut part.action, is_known));
        }
        Action::Read(_) => Action::Read(store.read(key)),
        Action::Dequeue(_) => Action::Dequeue(store.keys[key].first().cloned().unwrap_or_default()),
        _ => action.clone(),
    };
    let is_ok = store.apply(process, key, &performed, false);
    if is_known {
        *action = performed;
    }
    is_ok
}

struct Client {
    workload: Workload,
    habits: Habits,
    dice: Dice,
    written: usize,
}

impl Client {
    /// When each operation takes effect, its process, its call, and its return.
    fn schedule(&mut self) -> Vec<(usize, usize, u64, u64)> {
        let mut free = vec![0; self.workload.processes];
        let mut schedule = Vec::new();
        for _ in 0..self.workload.operations {
            let process = (0..free.len()).min_by_key(|process| free[*process]).unwrap();
            let called = free[process] + self.dice.below(20);
            let effect = called + 1 + self.dice.below(12);
            free[process] = effect + 1 + self.dice.below(12);
            schedule.push((effect, process, called as u64, free[process] as u64));
        }
        schedule.sort_unstable();
        schedule
    }

    fn number(&mut self) -> i64 {
        self.written += 1;
        self.workload.values.map_or(self.written, |count| self.dice.below(count)) as i64
            + self.habits.lowest
    }

    fn choose(&mut self) -> Action {
        use DataType::*;
        let number = self.number();
        let value = Value::Int(number);
        let skipped = self.habits.skipped_read_percent;
        let repeats = self.workload.values.is_some();
        match (self.workload.data_type, self.dice.below(6)) {
            (MultiRegister | RegisterTransactions | ListTransactions, roll) => {
                Action::Transaction((0..=roll % 4).map(|_| self.micro_op()).collect())
            }
            (Mutex | ReentrantMutex | Semaphore(_), 0..3) => Action::Acquire,
            (Mutex | ReentrantMutex | Semaphore(_), _) => Action::Release,
            (Queue | Bag, 0..3) => Action::Enqueue(value),
            (Queue | Bag, _) => Action::Dequeue(Value::Nil),
            (Register, 0 | 3) if repeats => Action::Cas(Value::Int(self.number()), value),
            (_, 0..3) if skipped > 0 && self.dice.percent(skipped) => self.choose(),
            (_, 0..3) => Action::Read(Value::Nil),
            (Register, _) => Action::Write(value),
            (Set, 3) if repeats => Action::Remove(value),
            (Set | Counter, _) => Action::Add(value),
            (KeyValue, 3) => Action::Write(Value::Text(number.to_string())),
            (KeyValue, _) => Action::Append(Value::Text(number.to_string())),
            (List, _) => Action::Append(value),
        }
    }

    fn micro_op(&mut self) -> MicroOp {
        let action = match self.workload.data_type {
            _ if self.dice.percent(50) => Action::Read(Value::Nil),
            DataType::ListTransactions => Action::Append(Value::Int(self.number())),
            _ => Action::Write(Value::Int(self.number())),
        };
        MicroOp { key: self.dice.below(self.workload.keys), action }
    }
}
