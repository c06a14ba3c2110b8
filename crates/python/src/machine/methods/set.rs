//! The methods of sets.

use crate::machine::Machine;
use crate::machine::calls::{Arguments, Builtin};
use crate::machine::heap::{Live, Table};
use crate::mistake::Outcome;
use crate::syntax::{Binary, Exception};

pub static METHODS: &[Builtin] = &[
    Builtin::new("add", 1..=1, |m, a| m.add(a.own(), a.get(0)).map(|()| Live::None)),
    Builtin::new("discard", 1..=1, discard),
    Builtin::new("remove", 1..=1, remove),
    Builtin::new("pop", 0..=0, pop),
    Builtin::new("update", 1..=1, |m, a| m.add_all(a.own(), a.get(0)).map(|()| Live::None)),
    Builtin::new("clear", 0..=0, clear),
    Builtin::new("copy", 0..=0, |m, a| m.table(m.heap.tables[a.own()].clone()).map(Live::Set))
        .reading(),
    Builtin::new("union", 1..=1, |m, a| combine(m, Binary::Or, a).map(Live::Set)).reading(),
    Builtin::new("intersection", 1..=1, |m, a| combine(m, Binary::And, a).map(Live::Set)).reading(),
    Builtin::new("difference", 1..=1, |m, a| combine(m, Binary::Subtract, a).map(Live::Set))
        .reading(),
    Builtin::new("difference_update", 1..=1, difference_update),
    Builtin::new("issubset", 1..=1, |m, a| {
        other(m, a).and_then(|b| m.is_subset(a.own(), b)).map(Live::Bool)
    })
    .reading(),
    Builtin::new("issuperset", 1..=1, |m, a| {
        other(m, a).and_then(|b| m.is_subset(b, a.own())).map(Live::Bool)
    })
    .reading(),
];

impl Machine<'_> {
    fn add(&mut self, set: usize, item: &Live) -> Outcome<()> {
        let key = self.key(item)?;
        match self.find(set, &key) {
            Ok(_) => Ok(()),
            Err(place) => self.insert_at(set, place, (key, Live::None)),
        }
    }

    pub(in crate::machine) fn add_all(&mut self, set: usize, iterable: &Live) -> Outcome<()> {
        self.each(iterable, &mut |m, item| m.add(set, &item))
    }
}

/// The argument as a set.
fn other(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<usize> {
    // CPython may stop reading early, which only an iterator would show.
    if matches!(a.get(0), Live::Cursor(_)) {
        return m.fail("Wrap this iterator in `set(…)`.");
    }
    let set = m.table(Table::default())?;
    m.add_all(set, a.get(0)).map(|()| set)
}

fn combine(m: &mut Machine<'_>, operator: Binary, a: &Arguments<'_>) -> Outcome<usize> {
    let other = other(m, a)?;
    m.combined(operator, a.own(), other).and_then(|table| m.table(table))
}

fn difference_update(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let rest = combine(m, Binary::Subtract, a)?;
    m.replace_set(a.own(), rest);
    Ok(Live::None)
}

fn discard(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let key = m.key(a.get(0))?;
    if let Ok(place) = m.find(a.own(), &key) {
        m.remove_at(a.own(), place)?;
    }
    Ok(Live::None)
}

fn remove(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let place = m.place_of(a.own(), a.get(0))?;
    m.remove_at(a.own(), place).map(|_| Live::None)
}

/// Removes the first item in sorted order.
fn pop(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    if !m.truth(a.receiver())? {
        return m.raise(Exception::KEY, "This set is empty.");
    }
    m.remove_at(a.own(), 0).and_then(|(key, _)| m.thaw(&key))
}

pub fn clear(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let table = &mut m.heap.tables[a.own()];
    *table = Table { version: table.version + 1, missing: table.missing, ..Table::default() };
    Ok(Live::None)
}
