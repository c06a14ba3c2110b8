//! Looks for an order of a counter's operations that needs few of the adds that timed out.
//!
//! Almost any read can be explained by some of those *spare* adds. A depth-first search spends them
//! on its own wrong guesses, and notices only much later. This search is best-first: a path gains a
//! point for each return that it gets past, and pays a penalty for each spare add. So it spends one
//! only after the recent past has been tried without it.
//!
//! Adds commute, so a move places a whole set of them: just enough to satisfy a read.

use crate::Budget;
use crate::graph::sort_by_key;
use crate::interner::{Interner, entry};
use crate::workloads::{Log, counter};
use std::collections::BinaryHeap;

/// A set of the operations that are under way, with one bit for each.
type Slots = u128;

/// The most sets of adds that are tried from one state.
const SUBSETS_MAX: usize = 1 << 10;
/// The most of those sets that lead to the same value.
const WAYS_MAX: usize = 8;
/// After each this many states with the same moment and cost, the rest pay a penalty.
const CROWD_MAX: usize = 32;
/// The most states, beyond a few for each operation: about 250 MB.
const STATES_MAX: usize = 1 << 21;
/// How many of the latest spare adds are tried as the first of a pair.
const RECENT_MAX: usize = 4;
/// The penalty, in lifetimes of an operation. A high one suits rare timeouts and amounts that
/// seldom repeat; a low one suits frequent timeouts. They are tried in this order.
const PENALTIES: [usize; 3] = [2, 8, 0];
/// After this many steps without getting any further, a search gives up.
const STALL_MAX: u64 = 20_000_000;
/// A move takes no spare add, one, two, or as many as it needs.
const EFFORT_MAX: usize = 3;

pub fn amount(log: &Log<'_>, node: usize) -> i64 {
    counter::amount(log.operation(node))
}

pub fn initial(log: &Log<'_>) -> i64 {
    counter::number(&log.history.initial)
}

/// An operation that returned.
#[derive(Clone, Copy)]
struct Open {
    node: usize,
    slot: Slots,
    amount: i64,
    is_read: bool,
}

/// The moment just before a return.
struct Moment {
    /// Where its operations start in `Search::open`.
    start: usize,
    /// How many spare adds have been called.
    spares: usize,
    /// If the counter only grows: the most that spare adds can contribute without overshooting a
    /// read that is called later.
    room: i64,
}

#[derive(Clone, Copy)]
struct State {
    placed: Slots,
    value: i64,
    /// What spare adds contribute to the value.
    extra: i64,
    moment: u32,
    parent: u32,
    /// The latest entry in `Search::spent`, and the number of spare adds on this path.
    spent: u32,
    cost: u32,
}

struct Search<'a> {
    log: &'a Log<'a>,
    moments: Vec<Moment>,
    /// For each moment, the operations under way, as positions in `returned`, in ascending order.
    open: Vec<u32>,
    /// In the order of their returns.
    returned: Vec<Open>,
    /// Nodes, in the order of their calls.
    spares: Vec<usize>,
    /// Positions in `spares`, by amount.
    spares_by_amount: Vec<usize>,
    /// A position in `spares`, and the same path's previous entry. Entry 0 stands for none.
    spent: Vec<(usize, u32)>,
    states: Vec<State>,
    /// A priority, a state, and the effort that its next moves may take.
    agenda: BinaryHeap<(i64, u32, u8)>,
    penalty: i64,
    only_grows: bool,
}

/// A legal order, as indices into the history. `None` proves nothing.
pub fn search(log: &Log<'_>, budget: &mut Budget<'_>) -> Option<Vec<usize>> {
    PENALTIES.into_iter().find_map(|lifetimes| run(Search::new(log, lifetimes)?, budget))
}

fn run(mut search: Search<'_>, budget: &mut Budget<'_>) -> Option<Vec<usize>> {
    let mut furthest = None;
    let mut visited = Interner::default();
    let (mut crowds, mut crowd_sizes): (_, Vec<usize>) = (Interner::default(), Vec::new());
    while let Some((priority, index, effort)) = search.agenda.pop() {
        let state = search.settle(search.states[index as usize], &mut |_| {});
        if state.moment as usize == search.returned.len() {
            return Some(search.order(index));
        }
        if search.states.len() > STATES_MAX + 8 * search.returned.len() {
            return None;
        }
        if Some(state.moment) > furthest {
            furthest = Some(state.moment);
            budget.reach(state.moment as usize);
            budget.allot(4, STALL_MAX);
        }
        budget.spend(8).ok()?;
        let key = (state.moment, state.placed, state.value);
        if effort == 0 {
            if visited.get(key).is_some() {
                continue;
            }
            let crowd = entry(&mut crowd_sizes, crowds.intern((state.moment, state.cost)));
            let deserved = search.priority(state) - search.penalty * (*crowd / CROWD_MAX) as i64;
            if deserved < priority {
                search.agenda.push((deserved, index, 0));
                continue;
            }
            *crowd += 1;
            visited.intern(key);
        }
        budget.spend(search.expand(State { parent: index, ..state }, effort)).ok()?;
    }
    None
}

impl<'a> Search<'a> {
    /// Gives up if more operations overlap than there are slots.
    fn new(log: &'a Log<'a>, lifetimes: usize) -> Option<Self> {
        let mut positions = vec![0; log.operations.len()];
        let mut returned = Vec::new();
        for node in log.events.iter().filter(|event| event.is_return).map(|event| event.node) {
            positions[node] = returned.len();
            let (amount, is_read) = (amount(log, node), log.has_result(node));
            returned.push(Open { node, slot: 0, amount, is_read });
        }
        let (mut moments, mut open, mut spares) = (Vec::<Moment>::new(), Vec::new(), Vec::new());
        let (mut current, mut taken): (Vec<u32>, Slots) = (Vec::new(), 0);
        let only_grows = (0..positions.len()).all(|node| amount(log, node) >= 0);
        let mut acknowledged = initial(log);
        for event in &log.events {
            let (operation, position) = (log.operation(event.node), positions[event.node]);
            if event.is_return {
                moments.push(Moment { start: open.len(), spares: spares.len(), room: i64::MAX });
                if !returned[position].is_read {
                    acknowledged = acknowledged.wrapping_add(returned[position].amount);
                }
                open.extend(&current);
                current.remove(0);
                taken ^= returned[position].slot;
            } else if operation.is_ok() {
                returned[position].slot = Slots::checked_shl(1, taken.trailing_ones())?;
                taken ^= returned[position].slot;
                let earlier = current.partition_point(|other| (*other as usize) < position);
                current.insert(earlier, position as u32);
                if let Some(moment) =
                    moments.last_mut().filter(|_| only_grows && returned[position].is_read)
                {
                    moment.room =
                        moment.room.min(returned[position].amount.wrapping_sub(acknowledged));
                }
            } else if !operation.action.has_result() && amount(log, event.node) != 0 {
                spares.push(event.node);
            }
        }
        moments.push(Moment { start: open.len(), spares: spares.len(), room: i64::MAX });
        for later in (1..moments.len()).rev() {
            moments[later - 1].room = moments[later - 1].room.min(moments[later].room);
        }
        let mut spares_by_amount: Vec<usize> = (0..spares.len()).collect();
        sort_by_key(&mut spares_by_amount, &|spare| {
            amount(log, spares[spare]).abs_diff(i64::MIN).into()
        });
        let start = State {
            placed: 0,
            value: initial(log),
            extra: 0,
            moment: 0,
            parent: 0,
            spent: 0,
            cost: 0,
        };
        Some(Search {
            penalty: (4 + lifetimes * (open.len() / moments.len())) as i64,
            only_grows,
            log,
            moments,
            open,
            returned,
            spares,
            spares_by_amount,
            spent: vec![(0, 0)],
            states: vec![start],
            agenda: BinaryHeap::from([(0, 0, 0)]),
        })
    }

    /// The operations under way that are not placed yet, the next to return first.
    fn waiting(&self, state: State) -> impl Iterator<Item = Open> {
        let moment = state.moment as usize;
        let open = &self.open[self.moments[moment].start..self.moments[moment + 1].start];
        let open = open.iter().map(|position| self.returned[*position as usize]);
        open.filter(move |operation| state.placed & operation.slot == 0)
    }

    /// Places every read that fits, and moves on to the first return that needs a decision.
    fn settle(&self, mut state: State, on_read: &mut dyn FnMut(usize)) -> State {
        while let Some(next) = self.returned.get(state.moment as usize) {
            for read in
                self.waiting(state).filter(|open| open.is_read && open.amount == state.value)
            {
                state.placed |= read.slot;
                on_read(read.node);
            }
            if state.placed & next.slot == 0 {
                break;
            }
            (state.placed, state.moment) = (state.placed ^ next.slot, state.moment + 1);
        }
        state
    }

    /// Puts the moves from a settled state on the agenda, the most promising last. Returns its work.
    fn expand(&mut self, state: State, effort: u8) -> usize {
        let next = self.returned[state.moment as usize];
        let (reads, mut adds): (Vec<Open>, Vec<Open>) =
            self.waiting(state).partition(|open| open.is_read);
        // A counter that only grows must not pass a read.
        let lowest = reads.iter().map(|read| read.amount).min();
        let ceiling = lowest.filter(|_| self.only_grows).unwrap_or(i64::MAX);
        if state.value > ceiling {
            return 0;
        }
        if !next.is_read {
            adds.remove(0);
            let value = state.value.wrapping_add(next.amount);
            if effort == 0 && value <= ceiling {
                self.push(State { placed: state.placed | next.slot, value, ..state }, &[]);
            }
        }
        if reads.is_empty() {
            return 0;
        }
        let subsets = subsets(state.value, &adds, ceiling);
        let spares = if effort == 0 { Default::default() } else { self.unspent(state) };
        for &(slots, sum) in subsets.iter().rev() {
            for read in reads.iter().rev().filter(|read| read.amount <= ceiling) {
                let after = State { placed: state.placed | slots, value: read.amount, ..state };
                match (read.amount.wrapping_sub(sum), effort) {
                    (0, 0) => self.push(after, &[]),
                    (0, _) | (_, 0) => {}
                    (gap, _) => spares.fill(gap, effort, &mut |fill| self.push(after, fill)),
                }
            }
        }
        if usize::from(effort) < EFFORT_MAX && self.moments[state.moment as usize].spares > 0 {
            let priority = self.priority(state) - self.penalty * i64::from(effort + 1);
            self.agenda.push((priority, state.parent, effort + 1));
        }
        let scanned = if effort == 0 { 0 } else { self.spares.len() };
        scanned + subsets.len() * reads.len() * (1 + 4 * usize::from(effort))
    }

    fn priority(&self, state: State) -> i64 {
        i64::from(state.moment) - self.penalty * i64::from(state.cost)
    }

    fn push(&mut self, mut state: State, spares: &[Spare]) {
        state.extra = spares.iter().fold(state.extra, |sum, (amount, _)| sum.wrapping_add(*amount));
        if state.extra > self.moments[state.moment as usize].room {
            return;
        }
        for (_, spare) in spares {
            self.spent.push((*spare, state.spent));
            (state.spent, state.cost) = (self.spent.len() as u32 - 1, state.cost + 1);
        }
        self.agenda.push((self.priority(state), self.states.len() as u32, 0));
        self.states.push(state);
    }

    /// The spare adds that a path has spent, the latest first.
    fn spent_by(&self, state: State) -> impl Iterator<Item = usize> {
        let entries = std::iter::successors(Some(self.spent[state.spent as usize]), |entry| {
            Some(self.spent[entry.1 as usize])
        });
        entries.take(state.cost as usize).map(|(spare, _)| spare)
    }

    fn unspent(&self, state: State) -> Unspent {
        let mut is_free = vec![true; self.moments[state.moment as usize].spares];
        self.spent_by(state).for_each(|spare| is_free[spare] = false);
        let free = |spare: usize| {
            is_free.get(spare)?.then(|| (amount(self.log, self.spares[spare]), spare))
        };
        Unspent {
            latest_first: (0..is_free.len()).rev().filter_map(free).collect(),
            by_amount: self.spares_by_amount.iter().copied().filter_map(free).collect(),
        }
    }

    /// Replays the path to a state.
    fn order(&self, last: u32) -> Vec<usize> {
        let mut path = vec![self.states[last as usize]];
        let mut index = last;
        while index > 0 {
            index = self.states[index as usize].parent;
            path.push(self.states[index as usize]);
        }
        let (mut nodes, mut before) = (Vec::new(), self.states[0]);
        for &state in path.iter().rev() {
            let spares = self.spent_by(state).take((state.cost - before.cost) as usize);
            nodes.extend(spares.map(|spare| self.spares[spare]));
            if state.placed != before.placed {
                let adds = self.waiting(before).filter(|add| state.placed & add.slot != 0);
                nodes.extend(adds.map(|add| add.node));
            }
            before = self.settle(state, &mut |read| nodes.push(read));
        }
        nodes.into_iter().map(|node| self.log.operations[node]).collect()
    }
}

/// Sets of adds, with the value that each leads to. Of equal adds, the earlier to return goes first.
fn subsets(value: i64, adds: &[Open], ceiling: i64) -> Vec<(Slots, i64)> {
    let (mut subsets, mut ways) = (vec![(0, value)], [0_u8; SUBSETS_MAX]);
    for (position, add) in adds.iter().enumerate() {
        let equal = adds[..position].iter().rfind(|other| other.amount == add.amount);
        for index in 0..subsets.len().min(SUBSETS_MAX.saturating_sub(subsets.len())) {
            let (slots, sum) = (subsets[index].0, subsets[index].1.wrapping_add(add.amount));
            if sum > ceiling || equal.is_some_and(|equal| slots & equal.slot == 0) {
                continue;
            }
            // Sums that share a counter only lose some ways.
            let ways = &mut ways[sum as usize % SUBSETS_MAX];
            if usize::from(*ways) < WAYS_MAX {
                *ways += 1;
                subsets.push((slots | add.slot, sum));
            }
        }
    }
    subsets
}

/// An amount, and a position in `Search::spares`.
type Spare = (i64, usize);

/// The spare adds that a state can still spend.
#[derive(Default)]
struct Unspent {
    latest_first: Vec<Spare>,
    by_amount: Vec<Spare>,
}

impl Unspent {
    /// Reports some ways to make up an amount.
    fn fill(&self, mut gap: i64, effort: u8, found: &mut dyn FnMut(&[Spare])) {
        let exactly = |amount: i64, taken: &[Spare]| {
            let end = self.by_amount.partition_point(|spare| spare.0 <= amount);
            let equal = self.by_amount[..end].iter().rev().take_while(|spare| spare.0 == amount);
            equal.copied().find(|spare| !taken.contains(spare))
        };
        match effort {
            1 => exactly(gap, &[]).into_iter().for_each(|only| found(&[only])),
            2 => {
                for &first in self.latest_first.iter().take(RECENT_MAX) {
                    if let Some(second) = exactly(gap.wrapping_sub(first.0), &[first]) {
                        found(&[first, second]);
                    }
                }
            }
            _ => {
                let mut taken = Vec::new();
                for &spare in &self.latest_first {
                    if let Some(last) = exactly(gap, &taken) {
                        taken.push(last);
                        return found(&taken);
                    }
                    if (gap.min(0)..=gap.max(0)).contains(&spare.0) {
                        gap -= spare.0;
                        taken.push(spare);
                    }
                }
            }
        }
    }
}
