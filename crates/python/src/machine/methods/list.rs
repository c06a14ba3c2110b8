//! The methods of lists and tuples.

use crate::machine::Machine;
use crate::machine::calls::{Arguments, Builtin};
use crate::machine::heap::{Live, SHIFTS_PER_FUEL};
use crate::mistake::Outcome;
use crate::syntax::Exception;

/// Tuples have this many of the first methods too.
pub const OF_TUPLES: usize = 2;

pub static METHODS: &[Builtin] = &[
    Builtin::new("count", 1..=1, count).reading(),
    Builtin::new("index", 1..=3, |m, a| index(m, a).map(Live::count)).reading(),
    Builtin::new("append", 1..=1, |m, a| change(m, a, 1, &|items| items.push(*a.get(0)))),
    Builtin::new("clear", 0..=0, |m, a| change(m, a, 1, &Vec::clear)),
    Builtin::new("copy", 0..=0, |m, a| m.list(m.heap.sequences[a.own()].clone())).reading(),
    Builtin::new("extend", 1..=1, |m, a| m.extend(a.own(), a.get(0)).map(|()| Live::None)),
    Builtin::new("insert", 2..=2, insert),
    Builtin::new("pop", 0..=1, |m, a| {
        m.take_item(a.receiver(), a.positional.first().unwrap_or(&Live::Int(-1)))
    }),
    Builtin::new("remove", 1..=1, remove),
    Builtin::new("reverse", 0..=0, reverse),
    Builtin::new("sort", 0..=0, sort).with(&["key", "reverse"]),
];

impl Machine<'_> {
    /// Which changes from within `key=` CPython notices depends on how it allocates, so none is allowed.
    pub(in crate::machine) fn check_not_sorting(&self, subject: &Live) -> Outcome<()> {
        match subject {
            Live::List(list) if self.heap.sorting.contains(list) => {
                self.fail("`key=` can't use the list that is being sorted. Use `sorted(…)`.")
            }
            _ => Ok(()),
        }
    }

    /// The sequence of a list that a function is about to change.
    pub(in crate::machine) fn changeable_list(&self, list: &Live) -> Outcome<usize> {
        match list {
            Live::List(at) => self.check_changeable(list).map(|()| *at),
            _ => self.fail(format!("This needs a list, not {}.", list.noun())),
        }
    }

    pub(in crate::machine) fn extend(&mut self, list: usize, iterable: &Live) -> Outcome<()> {
        // A list is extended by what it holds now, even if it is the same list.
        if let Live::List(other) = iterable {
            let items = self.heap.sequences[*other].clone();
            self.pay(items.len())?;
            self.heap.sequences[list].extend(items);
            return Ok(());
        }
        self.each(iterable, &mut |m, item| {
            m.heap.sequences[list].push(item);
            Ok(())
        })
    }
}

pub fn change(
    m: &mut Machine<'_>,
    a: &Arguments<'_>,
    cost: usize,
    how: &dyn Fn(&mut Vec<Live>),
) -> Outcome<Live> {
    m.pay(cost)?;
    how(&mut m.heap.sequences[a.own()]);
    Ok(Live::None)
}

pub fn reverse(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    change(m, a, m.heap.sequences[a.own()].len(), &|items| items.reverse())
}

pub fn count(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let mut count = 0;
    m.each(a.receiver(), &mut |m, item| {
        count += usize::from(m.equal(&item, a.get(0), 0)?);
        Ok(())
    })?;
    Ok(Live::count(count))
}

/// The integer that a value is, or that a tuple begins with.
fn leading_number(m: &Machine<'_>, value: &Live) -> Option<i64> {
    match value {
        Live::Tuple(at) => m.heap.sequences[*at].first()?.number(),
        _ => value.number(),
    }
}

/// An index as a position from 0 to `length`.
fn clamped(m: &Machine<'_>, index: &Live, length: usize) -> Outcome<usize> {
    let index = m.integer(index)?;
    Ok(if index < 0 { index + length as i64 } else { index }.clamp(0, length as i64) as usize)
}

pub fn index(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<usize> {
    let sought = leading_number(m, a.get(0));
    let length = m.heap.sequences[a.own()].len();
    let bound = |index| a.positional.get(index).map(|bound| clamped(m, bound, length)).transpose();
    for position in bound(1)?.unwrap_or(0)..bound(2)?.unwrap_or(usize::MAX) {
        let Some(item) = m.heap.sequences[a.own()].get(position).copied() else { break };
        // Telling numbers apart is as cheap as shifting them, so a ring can remove its points one by one.
        if sought.zip(leading_number(m, &item)).is_some_and(|(sought, own)| sought != own) {
            m.pay(usize::from(position % SHIFTS_PER_FUEL == 0))?;
        } else if m.equal(&item, a.get(0), 0)? {
            return Ok(position);
        }
    }
    m.raise(Exception::VALUE, "This item is not in there. Test with `in` first.")
}

pub fn insert(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let length = m.heap.sequences[a.own()].len();
    let position = clamped(m, a.get(0), length)?;
    change(m, a, 1 + length / SHIFTS_PER_FUEL, &|items| items.insert(position, *a.get(1)))
}

fn remove(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let position = Live::count(index(m, a)?);
    m.take_item(a.receiver(), &position).map(|_| Live::None)
}

fn sort<'p>(m: &mut Machine<'p>, a: &Arguments<'p>) -> Outcome<Live> {
    // As in CPython, the list looks empty to `key=`.
    let items = std::mem::take(&mut m.heap.sequences[a.own()]);
    m.heap.sorting.push(a.own());
    // After an exception, CPython leaves the list partly sorted.
    m.heap.sequences[a.own()] = m.sort(items, a).inspect_err(|_| m.seal(Exception::ANY))?;
    m.heap.sorting.pop();
    Ok(Live::None)
}
