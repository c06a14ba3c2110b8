//! The search for a legal order of operations that respects a graph.
//!
//! This is the backtracking search of Wing and Gong ("Testing and Verifying Concurrent Objects",
//! 1993) with the cache and the just-in-time order of Lowe ("Testing for Linearizability", 2017),
//! for any partial order. It keeps its own stack, so a long history needs no deep recursion.

use super::cache::Cache;
use super::machine::{Instruction, Machine, Opcode, Program, is_read_only};
use crate::budget::{Budget, Limit};
use crate::graph::{Graph, sort_by_key};
use crate::interner::fingerprint;

/// The deadline of an operation that never returned.
pub const NEVER: usize = u32::MAX as usize;
/// The most untried moves that a search keeps.
const MOVES_MAX: usize = 1 << 24;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// It must take effect.
    Required,
    /// It takes effect at its place in the graph, or is skipped there.
    Skippable,
    /// It may take effect, and only other optional operations wait for it.
    Optional,
}

/// An operation to be placed.
#[derive(Clone, Copy)]
pub struct Item<'a> {
    /// Empty if the operation only passes on the order of the graph.
    pub code: &'a [Instruction],
    pub role: Role,
    /// The rank of its return. Earlier deadlines are tried first.
    pub deadline: usize,
}

const BARRIER: Item<'_> = Item { code: &[], role: Role::Skippable, deadline: 0 };

/// How a search treats optional operations.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Strategy {
    /// Tries them as soon as the most urgent operation needs them.
    Eager,
    /// Tries them after everything else.
    Sparing,
    /// Lets each take effect any number of times. Far fewer configurations differ then, and if
    /// there is still no order, there is none at all. An order that it finds proves nothing.
    Unlimited,
}

/// What the operations that are not placed yet do with one value.
#[derive(Clone, Copy, Default)]
struct Usage {
    providers: i32,
    readers: i32,
    required_readers: i32,
}

/// What it takes to undo a move.
struct Frame {
    node: usize,
    position: usize,
    has_effect: bool,
    checkpoint: usize,
    /// Where this move's untried alternatives start in `Search::moves`.
    alternatives: usize,
}

pub struct Search<'a> {
    items: &'a [Item<'a>],
    graph: &'a Graph,
    strategy: Strategy,
    machine: Machine<'a>,
    cache: Cache,
    /// Each optional item's bit in the cache.
    bits: Vec<usize>,
    /// Of the machine's state and the placed nodes, except the optional ones.
    fingerprint: u128,
    /// How many predecessors each node still waits for.
    waiting: Vec<usize>,
    /// The nodes that wait for none.
    ready: Vec<usize>,
    usage: Vec<Usage>,
    /// For each value, the earliest deadline of a ready operation that is blocked without it.
    awaited: Vec<Option<u32>>,
    awaited_values: Vec<usize>,
    /// Untried moves: twice a position in `ready`, plus one to skip the operation.
    moves: Vec<usize>,
    frames: Vec<Frame>,
    placed: usize,
    /// The last item of the longest order so far.
    pub frontier: usize,
}

impl<'a> Search<'a> {
    /// The graph must have no cycle.
    pub fn new(
        program: &'a Program,
        items: &'a [Item<'a>],
        graph: &'a Graph,
        strategy: Strategy,
    ) -> Self {
        let waiting = graph.in_degrees(graph.edge_count());
        let (mut bits, mut optional_count) = (Vec::new(), 0);
        for item in items {
            bits.push(optional_count);
            optional_count +=
                usize::from(item.role == Role::Optional && strategy != Strategy::Unlimited);
        }
        let mut search = Search {
            items,
            graph,
            strategy,
            machine: Machine::new(program),
            cache: Cache::new(optional_count),
            bits,
            fingerprint: 0,
            ready: (0..waiting.len()).filter(|node| waiting[*node] == 0).collect(),
            waiting,
            usage: vec![Usage::default(); program.id_count()],
            awaited: vec![None; program.id_count()],
            awaited_values: Vec::new(),
            moves: Vec::new(),
            frames: Vec::new(),
            placed: 0,
            frontier: 0,
        };
        items.iter().for_each(|item| search.count_usage(*item, 1));
        search
    }

    /// The items that take effect, in a legal order, if there is one.
    pub fn run(&mut self, budget: &mut Budget<'_>) -> Result<Option<Vec<usize>>, Limit> {
        let required = self.items.iter().filter(|item| item.role == Role::Required).count();
        let mut longest = 0;
        while self.placed < required {
            budget.spend(1 + std::mem::take(&mut self.machine.work))?;
            let mut alternatives = self.moves.len();
            if alternatives > MOVES_MAX {
                return Err(Limit::Memory);
            }
            self.push_moves();
            while self.moves.len() == alternatives {
                let Some(frame) = self.frames.pop() else { return Ok(None) };
                self.undo(&frame);
                alternatives = frame.alternatives;
            }
            let Some(next) = self.moves.pop() else { return Ok(None) };
            let node = self.place(next / 2, next % 2 == 1, alternatives);
            if self.placed > longest {
                (longest, self.frontier) = (self.placed, node);
                budget.reach(longest);
            }
        }
        Ok(Some(
            self.frames.iter().filter(|frame| frame.has_effect).map(|frame| frame.node).collect(),
        ))
    }

    fn item(&self, node: usize) -> Item<'a> {
        self.items.get(node).copied().unwrap_or(BARRIER)
    }

    /// Pushes the moves that are worth trying from here, the most promising last.
    fn push_moves(&mut self) {
        for value in self.awaited_values.drain(..) {
            self.awaited[value] = None;
        }
        let start = self.moves.len();
        for position in (0..self.ready.len()).rev() {
            let item = self.item(self.ready[position]);
            match self.machine.obstacle(item.code) {
                Some(obstacle) => self.note_awaited(obstacle, item.deadline),
                None if item.role != Role::Optional && self.is_harmless(item) => {
                    self.moves.truncate(start);
                    self.moves.push(2 * position);
                    return;
                }
                None if self.destroys_needed_value(item) => {}
                None => self.moves.push(2 * position),
            }
            if item.role == Role::Skippable {
                self.moves.push(2 * position + 1);
            }
        }
        if self.moves.len() == start || !self.cache.visit(self.fingerprint, &mut self.machine.work)
        {
            self.moves.truncate(start);
            return;
        }
        let mut moves = self.moves.split_off(start);
        let item = |next: usize| self.item(self.ready[next / 2]);
        moves.retain(|next| !self.can_wait(item(*next)));
        sort_by_key(&mut moves, &|next| self.urgency(item(next)));
        self.moves.extend(moves.iter().rev());
    }

    fn note_awaited(&mut self, obstacle: &Instruction, deadline: usize) {
        let Some(value) = obstacle.needs() else { return };
        self.awaited[value] = Some(self.awaited[value].unwrap_or(u32::MAX).min(deadline as u32));
        self.awaited_values.push(value);
    }

    /// Whether placing a legal operation right now rules out no order: it is a read, or it replaces
    /// a value that nobody will read with another that nobody will read.
    fn is_harmless(&self, item: Item<'_>) -> bool {
        match *item.code {
            [Instruction { cell, opcode: Opcode::Write(value) }] => {
                self.usage[value].readers == 0 && self.usage[self.machine.value(cell)].readers == 0
            }
            _ => is_read_only(item.code),
        }
    }

    /// Whether it overwrites a value that must still be read, and that nobody writes again.
    fn destroys_needed_value(&self, item: Item<'_>) -> bool {
        item.code.iter().filter(|step| matches!(step.opcode, Opcode::Write(_))).any(|write| {
            let value = self.machine.value(write.cell);
            let Usage { providers, required_readers, .. } = self.usage[value];
            let is_own_read =
                |step: &&Instruction| item.role == Role::Required && step.needs() == Some(value);
            providers == 0
                && required_readers > 0
                && required_readers as usize > item.code.iter().filter(is_own_read).count()
        })
    }

    /// An optional write, compare-and-set, or insertion can always be put off until just before the
    /// operation that sees it.
    fn can_wait(&self, item: Item<'_>) -> bool {
        let last = match item.code {
            [last] => last,
            [first, last] if first.cell == last.cell => last,
            _ => return false,
        };
        item.role == Role::Optional
            && !matches!(last.opcode, Opcode::Push(_))
            && last.provides().is_some_and(|value| self.awaited[value].is_none())
    }

    /// Just in time: first the operation that returns next, or one that it is blocked on.
    fn urgency(&self, item: Item<'_>) -> u128 {
        let awaited = item.code.iter().filter_map(|step| self.awaited[step.provides()?]);
        let deadline = awaited.fold(item.deadline as u32, u32::min);
        let is_last_resort = item.role == Role::Optional && self.strategy != Strategy::Eager;
        u128::from(is_last_resort) << 64 | u128::from(deadline) << 32 | item.deadline as u128
    }

    fn count_usage(&mut self, item: Item<'_>, change: i32) {
        for step in item.code {
            if let Some(value) = step.provides() {
                self.usage[value].providers += change;
            }
            if let Some(value) = step.needs() {
                self.usage[value].readers += change;
                self.usage[value].required_readers +=
                    change * i32::from(item.role == Role::Required);
            }
        }
    }

    fn is_reusable(&self, node: usize) -> bool {
        self.strategy == Strategy::Unlimited && self.item(node).role == Role::Optional
    }

    /// Adds a node to the placed ones (`change` is 1), or removes it (-1).
    fn count_placed(&mut self, node: usize, change: i32) {
        let item = self.item(node);
        self.count_usage(item, -change);
        match item.role {
            Role::Optional => self.cache.toggle(self.bits[node]),
            Role::Required | Role::Skippable => self.fingerprint ^= fingerprint(node),
        }
        if item.role == Role::Required {
            self.placed = self.placed.wrapping_add_signed(change as isize);
        }
    }

    fn place(&mut self, position: usize, is_skipped: bool, alternatives: usize) -> usize {
        let node = self.ready[position];
        let code = if is_skipped { &[] } else { self.item(node).code };
        let checkpoint = self.machine.checkpoint();
        self.machine.run(code);
        self.fingerprint ^= self.machine.fingerprint_since(checkpoint);
        self.frames.push(Frame {
            node,
            position,
            has_effect: !code.is_empty(),
            checkpoint,
            alternatives,
        });
        if !self.is_reusable(node) {
            self.count_placed(node, 1);
            self.ready.swap_remove(position);
            for (_, successor) in self.graph.edges_from(node) {
                self.machine.work += 1;
                self.waiting[successor] -= 1;
                if self.waiting[successor] == 0 {
                    self.ready.push(successor);
                }
            }
        }
        node
    }

    /// Restores `ready` in its exact order, since untried moves refer to positions in it.
    fn undo(&mut self, frame: &Frame) {
        self.fingerprint ^= self.machine.fingerprint_since(frame.checkpoint);
        self.machine.roll_back(frame.checkpoint);
        if self.is_reusable(frame.node) {
            return;
        }
        self.count_placed(frame.node, -1);
        for (_, successor) in self.graph.edges_from(frame.node) {
            if self.waiting[successor] == 0 {
                self.ready.pop();
            }
            self.waiting[successor] += 1;
        }
        let last = self.ready.len();
        self.ready.push(frame.node);
        self.ready.swap(frame.position, last);
    }
}
