//! `deque`, and what it shares with `bytes` and `bytearray`. All three keep their items as a list does.

use super::Machine;
use super::calls::{Arguments, Builtin};
use super::cursors::Cursor;
use super::heap::{Live, SHIFTS_PER_FUEL};
use super::methods::list;
use crate::classes::RowKind;
use crate::mistake::Outcome;
use crate::syntax::Exception;

/// A `bytearray` has this many of the first methods too.
pub const OF_BYTEARRAYS: usize = 6;

pub static METHODS: &[Builtin] = &[
    Builtin::new("append", 1..=1, |m, a| m.push(a.receiver(), *a.get(0), End::Right)),
    Builtin::new("clear", 0..=0, clear),
    Builtin::new("copy", 0..=0, |m, a| m.copied(a.receiver())).reading(),
    Builtin::new("extend", 1..=1, |m, a| m.push_all(a.receiver(), a.get(0), End::Right)),
    Builtin::new("pop", 0..=0, |m, a| m.take_item(a.receiver(), &Live::Int(-1))),
    Builtin::new("reverse", 0..=0, list::reverse),
    Builtin::new("count", 1..=1, list::count).reading(),
    Builtin::new("remove", 1..=1, |m, a| {
        let position = Live::count(index(m, a)?);
        m.take_item(a.receiver(), &position).map(|_| Live::None)
    }),
    Builtin::new("appendleft", 1..=1, |m, a| m.push(a.receiver(), *a.get(0), End::Left)),
    Builtin::new("extendleft", 1..=1, |m, a| m.push_all(a.receiver(), a.get(0), End::Left)),
    Builtin::new("index", 1..=3, |m, a| index(m, a).map(Live::count)).reading(),
    Builtin::new("insert", 2..=2, insert),
    Builtin::new("popleft", 0..=0, |m, a| m.take_item(a.receiver(), &Live::Int(0))),
    Builtin::new("rotate", 0..=1, rotate),
];

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum End {
    Left,
    Right,
}

impl<'p> Machine<'p> {
    pub(super) fn row(&mut self, kind: RowKind, items: Vec<Live>) -> Outcome<Live> {
        self.sequence(items).map(|at| Live::Row(kind, at))
    }

    /// The item as a row of this kind keeps it.
    pub(super) fn row_item(&self, kind: RowKind, item: Live) -> Outcome<Live> {
        match kind {
            RowKind::Deque(_) => Ok(item),
            _ => match self.integer(&item)? {
                byte @ 0..=255 => Ok(Live::Int(byte)),
                other => {
                    self.raise(Exception::VALUE, format!("A byte is from 0 to 255, not {other}."))
                }
            },
        }
    }

    /// Unlike a list, a deque must not change during a loop, except by `reverse` and `deque[i] = item`.
    pub(super) fn deque_cursor(&mut self, sequence: usize, is_backward: bool) -> Cursor<'p> {
        let left = 0..self.heap.sequences[sequence].len();
        Cursor::Deque { sequence, changes: self.changes(sequence), left, is_backward }
    }

    /// A number that rises with each change of this deque from now on.
    fn changes(&mut self, sequence: usize) -> u32 {
        let counts = &mut self.heap.deque_changes;
        counts.resize(counts.len().max(sequence + 1), 0);
        counts[sequence]
    }

    /// Tells the loops over a deque that it has changed.
    pub(super) fn note_change(&mut self, sequence: usize) {
        if let Some(count) = self.heap.deque_changes.get_mut(sequence) {
            *count += 1;
        }
    }

    /// As in CPython, only a forward loop notices a change after its last item.
    pub(super) fn next_of_deque(&mut self, cursor: usize) -> Outcome<Option<Live>> {
        let Cursor::Deque { sequence, changes, left, is_backward } = &mut self.cursors[cursor]
        else {
            return Ok(None);
        };
        let position = if *is_backward { left.next_back() } else { left.next() };
        let has_changed = self.heap.deque_changes[*sequence] != *changes;
        if has_changed && (position.is_some() || !*is_backward) {
            *left = 0..0;
            let says = "This deque has changed during the loop. Loop over a copy: `list(…)`.";
            return self.raise(Exception::RUNTIME, says);
        }
        Ok(position.and_then(|position| self.heap.sequences[*sequence].get(position).copied()))
    }

    /// Adds an item. A deque that is full drops one at its other end.
    fn push(&mut self, row: &Live, item: Live, end: End) -> Outcome<Live> {
        let Live::Row(kind, at) = *row else { return Ok(Live::None) };
        let item = self.row_item(kind, item)?;
        let items = &mut self.heap.sequences[at];
        items.insert(if end == End::Left { 0 } else { items.len() }, item);
        let is_over = matches!(kind, RowKind::Deque(Some(most)) if items.len() > most as usize);
        if is_over {
            items.remove(if end == End::Left { items.len() - 1 } else { 0 });
        }
        let shifted = if is_over || end == End::Left { items.len() } else { 0 };
        self.note_change(at);
        self.pay(1 + shifted / SHIFTS_PER_FUEL).map(|()| Live::None)
    }

    pub(super) fn push_all(&mut self, row: &Live, iterable: &Live, end: End) -> Outcome<Live> {
        // A deque takes each item as it comes, so a generator sees those before it.
        if let Live::Row(RowKind::Deque(most), _) = *row
            && row.container() != iterable.container()
        {
            self.each(iterable, &mut |m, item| match most {
                Some(0) => Ok(()),
                _ => m.push(row, item, end).map(drop),
            })?;
            return Ok(Live::None);
        }

        // After an exception, CPython may have added some of the items.
        let items = self.collect(iterable).inspect_err(|_| self.seal(Exception::ANY))?;
        for item in items {
            self.push(row, item, end).inspect_err(|_| self.seal(Exception::ANY))?;
        }
        Ok(Live::None)
    }
}

pub fn deque(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    if ["iterable", "maxlen"].iter().take(a.positional.len()).any(|name| a.named(name).is_some()) {
        return m.fail("An argument of `deque` is given twice.");
    }
    let most = match a.either(1, "maxlen") {
        None | Some(Live::None) => None,
        Some(most) => match m.integer(most)? {
            ..0 => return m.raise(Exception::VALUE, "`maxlen` is negative."),
            most => Some(u32::try_from(most).or_else(|_| m.fail("`maxlen` is too large."))?),
        },
    };
    let deque = m.row(RowKind::Deque(most), Vec::new())?;
    if let Some(items) = a.either(0, "iterable") {
        m.push_all(&deque, items, End::Right)?;
    }
    Ok(deque)
}

fn clear(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    // A loop doesn't mind if there is nothing to clear.
    if !m.heap.sequences[a.own()].is_empty() {
        m.note_change(a.own());
    }
    list::change(m, a, 1, &Vec::clear)
}

fn index(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<usize> {
    let before = m.changes(a.own());
    let position = list::index(m, a);
    if m.changes(a.own()) != before {
        m.seal(Exception::ANY);
        return m.fail("An `__eq__` has changed this deque during the search.");
    }
    position
}

fn insert(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    match *a.receiver() {
        Live::Row(RowKind::Deque(Some(most)), at)
            if m.heap.sequences[at].len() == most as usize =>
        {
            m.raise(Exception::INDEX, "This deque is full.")
        }
        _ => list::insert(m, a).inspect(|_| m.note_change(a.own())),
    }
}

fn rotate(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let places = m.integer(a.positional.first().unwrap_or(&Live::Int(1)))?;
    let length = m.heap.sequences[a.own()].len();
    // A loop minds any rotation of several items, even by no places.
    if length > 1 {
        m.note_change(a.own());
    }
    let places = places.checked_rem_euclid(length as i64).unwrap_or(0) as usize;
    list::change(m, a, 1 + length / SHIFTS_PER_FUEL, &|items| items.rotate_right(places))
}
