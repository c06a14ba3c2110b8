//! Iteration. As in Python, it is lazy, and a loop over a list sees what is appended meanwhile.

use super::Machine;
use super::generators::Suspended;
use super::heap::{Live, Table, View, add};
use crate::classes::RowKind;
use crate::mistake::Outcome;
use crate::syntax::{Comprehension, Exception, Expr, Shape};
use std::ops::Range;

/// A position in something that is being iterated. The numbers are indices into the heap.
#[derive(Default)]
pub enum Cursor<'p> {
    #[default]
    Done,
    Forward {
        sequence: usize,
        next: usize,
    },
    Backward {
        sequence: usize,
        left: usize,
    },
    Table {
        table: usize,
        view: View,
        /// The turns that are left.
        left: Range<usize>,
        version: u32,
        is_backward: bool,
    },
    /// What is left of the range.
    Range(usize),
    /// A string, and the bytes that were read of it.
    Text(usize, usize),
    Enumerate {
        inner: usize,
        start: i64,
        count: u32,
    },
    Zip(Vec<usize>),
    /// With a cursor for each clause that has been entered.
    Generator(&'p Comprehension, Vec<usize>),
    Suspended(Box<Suspended<'p>>),
    /// A deque, how often it had changed when the loop began, and the positions that are left.
    Deque {
        sequence: usize,
        changes: u32,
        left: Range<usize>,
        is_backward: bool,
    },
}

impl<'p> Machine<'p> {
    pub(super) fn new_cursor(&mut self, cursor: Cursor<'p>) -> Outcome<usize> {
        self.pay(1)?;
        Ok(add(&mut self.cursors, cursor))
    }

    pub(super) fn table_cursor(&self, table: usize, view: View, is_backward: bool) -> Cursor<'p> {
        let Table { entries, version, .. } = &self.heap.tables[table];
        Cursor::Table { table, view, left: 0..entries.len(), version: *version, is_backward }
    }

    /// `iter(value)`.
    pub(super) fn cursor(&mut self, value: &Live) -> Outcome<usize> {
        let cursor = match *value {
            Live::Cursor(at) => return Ok(at),
            Live::Row(RowKind::Deque(_), sequence) => self.deque_cursor(sequence, false),
            Live::Tuple(sequence) | Live::List(sequence) | Live::Row(_, sequence) => {
                Cursor::Forward { sequence, next: 0 }
            }
            Live::Object(..) => return self.own_cursor(value),
            Live::Set(table) | Live::Dict(table) => self.table_cursor(table, View::Keys, false),
            Live::View(view, table) => self.table_cursor(table, view, false),
            Live::Range(at) => {
                let span = self.heap.ranges[at];
                Cursor::Range(add(&mut self.heap.ranges, span))
            }
            Live::Text(text) => Cursor::Text(text, 0),
            Live::Int(_) => {
                return self
                    .raise(Exception::TYPE, "An integer has no items. Did you mean `range(…)`?");
            }
            _ => {
                return self.mistyped(
                    value.is_scalar(),
                    format!("This is {}, which has no items.", value.noun()),
                );
            }
        };
        self.new_cursor(cursor)
    }

    pub(super) fn cursor_of(&mut self, expr: &'p Expr) -> Outcome<usize> {
        let value = self.eval(expr)?;
        self.at = expr.at;
        self.cursor(&value)
    }

    pub(super) fn generator(&mut self, comprehension: &'p Comprehension) -> Outcome<Live> {
        let first = comprehension.clauses.first().map(|clause| self.cursor_of(&clause.iterable));
        let entered = Vec::from_iter(first.transpose()?);
        let slots = &comprehension.slots;
        self.pay(slots.len())?;
        self.slots[self.frame + slots.start..self.frame + slots.end].fill(None);
        self.new_cursor(Cursor::Generator(comprehension, entered)).map(Live::Cursor)
    }

    pub(super) fn next(&mut self, at: usize) -> Outcome<Option<Live>> {
        self.descend()?;
        // The commonest kind runs no code of the program, so it can stay in its place.
        if let Cursor::Forward { sequence, next } = &mut self.cursors[at]
            && let Some(item) = self.heap.sequences[*sequence].get(*next)
        {
            *next += 1;
            self.depth -= 1;
            return Ok(Some(*item));
        }
        if let Cursor::Deque { .. } = self.cursors[at] {
            self.depth -= 1;
            return self.next_of_deque(at);
        }
        let mut cursor = std::mem::take(&mut self.cursors[at]);
        let item = self.advance(&mut cursor)?;
        // As in CPython, a `zip` that has ended reads its first iterators again when it is asked.
        if item.is_some() || matches!(cursor, Cursor::Zip(_) | Cursor::Enumerate { .. }) {
            self.cursors[at] = cursor;
        }
        self.depth -= 1;
        Ok(item)
    }

    fn advance(&mut self, cursor: &mut Cursor<'p>) -> Outcome<Option<Live>> {
        match cursor {
            Cursor::Done | Cursor::Forward { .. } | Cursor::Deque { .. } => Ok(None),
            Cursor::Backward { left: 0, .. } => Ok(None),
            Cursor::Backward { sequence, left } => {
                *left -= 1;
                Ok(self.heap.sequences[*sequence].get(*left).cloned())
            }
            Cursor::Table { table, view, left, version, is_backward } => {
                if self.heap.tables[*table].version != *version {
                    return self.fail(
                        "This set or dict gained or lost an item during the loop. Loop over a copy: `list(…)`.",
                    );
                }
                match if *is_backward { left.next_back() } else { left.next() } {
                    Some(turn) => self.entry(*table, *view, turn).map(Some),
                    None => Ok(None),
                }
            }
            Cursor::Range(left) if self.heap.ranges[*left].length == 0 => Ok(None),
            Cursor::Range(left) => {
                let number = self.narrow(self.heap.ranges[*left].start)?;
                let span = &mut self.heap.ranges[*left];
                (span.start, span.length) = (span.start + span.step, span.length - 1);
                Ok(Some(number))
            }
            Cursor::Text(text, read) => {
                let Some(letter) = self.heap.texts[*text][*read..].chars().next() else {
                    return Ok(None);
                };
                *read += letter.len_utf8();
                self.text(letter.encode_utf8(&mut [0; 4])).map(Some)
            }
            Cursor::Enumerate { inner, start, count } => {
                let Some(item) = self.next(*inner)? else { return Ok(None) };
                let number = i128::from(*start) + i128::from(*count);
                *count += 1;
                self.tuple(vec![self.narrow(number)?, item]).map(Some)
            }
            Cursor::Zip(inner) => {
                let items = inner.iter().map(|cursor| self.next(*cursor));
                let items = items.collect::<Outcome<Option<Vec<Live>>>>()?;
                items.map(|items| self.tuple(items)).transpose()
            }
            // In a generator, CPython makes another exception of a `StopIteration`.
            Cursor::Suspended(call) => {
                self.resume(call).inspect_err(|_| self.seal(Exception::STOP))
            }
            Cursor::Generator(comprehension, entered) => {
                self.generate(comprehension, entered).inspect_err(|_| self.seal(Exception::STOP))
            }
        }
    }

    fn entry(&mut self, table: usize, view: View, turn: usize) -> Outcome<Live> {
        let Table { entries, order, .. } = &self.heap.tables[table];
        let (key, value) = entries[order.place(turn)].clone();
        match view {
            View::Keys => self.thaw(&key),
            View::Values => Ok(value),
            View::Items => self.thaw(&key).and_then(|key| self.tuple(vec![key, value])),
        }
    }

    fn generate(
        &mut self,
        comprehension: &'p Comprehension,
        entered: &mut Vec<usize>,
    ) -> Outcome<Option<Live>> {
        'items: while let Some(&cursor) = entered.last() {
            let clause = &comprehension.clauses[entered.len() - 1];
            self.at = clause.iterable.at;
            let Some(item) = self.next(cursor)? else {
                entered.pop();
                continue;
            };
            self.assign(&clause.target, item)?;
            for condition in &clause.conditions {
                if !self.test(condition)? {
                    continue 'items;
                }
            }
            match comprehension.clauses.get(entered.len()) {
                Some(inner) => entered.push(self.cursor_of(&inner.iterable)?),
                None => return self.eval(&comprehension.element).map(Some),
            }
        }
        Ok(None)
    }

    /// Visits the items of an iterable one by one.
    pub(super) fn each(
        &mut self,
        iterable: &Live,
        visit: &mut dyn FnMut(&mut Self, Live) -> Outcome<()>,
    ) -> Outcome<()> {
        let cursor = self.cursor(iterable)?;
        while let Some(item) = self.next(cursor)? {
            visit(self, item)?;
        }
        Ok(())
    }

    /// Whether an item passes the test. The items after it are not made.
    pub(super) fn any(
        &mut self,
        iterable: &Live,
        test: &dyn Fn(&mut Self, &Live) -> Outcome<bool>,
    ) -> Outcome<bool> {
        let cursor = self.cursor(iterable)?;
        while let Some(item) = self.next(cursor)? {
            if test(self, &item)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    pub(super) fn collect(&mut self, iterable: &Live) -> Outcome<Vec<Live>> {
        let mut items = self.heap.spare_items.take();
        self.each(iterable, &mut |_, item| {
            items.push(item);
            Ok(())
        })?;
        Ok(items)
    }

    /// `tuple(iterable)`, `list(…)`, `set(…)`, or `dict(…)`.
    pub(super) fn collect_as(&mut self, shape: Shape, iterable: &Live) -> Outcome<Live> {
        match shape {
            Shape::Tuple => self.collect(iterable).and_then(|items| self.tuple(items)),
            Shape::List => self.collect(iterable).and_then(|items| self.list(items)),
            Shape::Set => {
                let set = self.table(Table::default())?;
                self.add_all(set, iterable).map(|()| Live::Set(set))
            }
            Shape::Dict => {
                let dict = self.table(Table::default())?;
                self.put_all(dict, iterable).map(|()| Live::Dict(dict))
            }
        }
    }

    /// Exactly this many items.
    pub(super) fn unpack(&mut self, iterable: &Live, count: usize) -> Outcome<Vec<Live>> {
        if iterable.is_scalar() {
            return self.raise(
                Exception::TYPE,
                format!("This needs {count} values, but gets {}.", iterable.noun()),
            );
        }
        let (cursor, mut items) = (self.cursor(iterable)?, self.heap.spare_items.take());
        while items.len() <= count
            && let Some(item) = self.next(cursor)?
        {
            items.push(item);
        }
        match items.len() {
            found if found == count => Ok(items),
            found if found < count => self
                .raise(Exception::VALUE, format!("This needs {count} values, but gets {found}.")),
            _ => self.raise(Exception::VALUE, format!("This needs {count} values, but gets more.")),
        }
    }

    /// Puts items from the place `star` on into one list, so that `count` are left.
    pub(super) fn gather(
        &mut self,
        items: &mut Vec<Live>,
        star: usize,
        count: usize,
    ) -> Outcome<()> {
        let Some(gathered) = (items.len() + 1).checked_sub(count) else {
            return self.raise(
                Exception::VALUE,
                format!("This needs at least {} values, but gets {}.", count - 1, items.len()),
            );
        };
        let list = self.list(items.drain(star..star + gathered).collect())?;
        items.insert(star, list);
        Ok(())
    }
}
