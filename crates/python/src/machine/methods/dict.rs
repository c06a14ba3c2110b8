//! The methods of dicts.

use crate::machine::Machine;
use crate::machine::calls::{ANY_NAME, Arguments, Builtin};
use crate::machine::heap::{Live, Table, View};
use crate::mistake::Outcome;
use crate::syntax::Exception;

pub static METHODS: &[Builtin] = &[
    Builtin::new("get", 1..=2, |m, a| Ok(look_up(m, a)?.unwrap_or_else(|| *a.get(1)))).reading(),
    Builtin::new("items", 0..=0, |_, a| Ok(Live::View(View::Items, a.own()))).reading(),
    Builtin::new("keys", 0..=0, |_, a| Ok(Live::View(View::Keys, a.own()))).reading(),
    Builtin::new("values", 0..=0, |_, a| Ok(Live::View(View::Values, a.own()))).reading(),
    Builtin::new("pop", 1..=2, pop),
    Builtin::new("popitem", 0..=0, popitem),
    Builtin::new("setdefault", 1..=2, setdefault),
    Builtin::new("update", 0..=1, update).with(&[ANY_NAME]),
    Builtin::new("clear", 0..=0, super::set::clear),
    Builtin::new("copy", 0..=0, |m, a| m.table(m.heap.tables[a.own()].clone()).map(Live::Dict))
        .reading(),
];

impl Machine<'_> {
    /// Puts the entries of a dict, or the pairs of an iterable, into a dict.
    pub(in crate::machine) fn put_all(&mut self, dict: usize, source: &Live) -> Outcome<()> {
        let pairs =
            if let Live::Dict(at) = source { &Live::View(View::Items, *at) } else { source };
        self.each(pairs, &mut |m, pair| {
            let pair = m.unpack(&pair, 2)?;
            m.set_item(&Live::Dict(dict), &pair[0], pair[1])
        })
    }

    pub(in crate::machine) fn put_named(
        &mut self,
        dict: &Live,
        arguments: &Arguments<'_>,
    ) -> Outcome<()> {
        arguments.named.iter().try_for_each(|(name, value)| {
            let name = self.kept(name.clone());
            self.set_item(dict, &name, *value)
        })
    }
}

/// `dict.fromkeys`.
pub fn fromkeys(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let dict = Live::Dict(m.table(Table::default())?);
    m.each(a.get(0), &mut |m, key| m.set_item(&dict, &key, *a.get(1))).map(|()| dict)
}

fn look_up(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Option<Live>> {
    let key = m.key(a.get(0))?;
    Ok(m.find(a.own(), &key).ok().map(|place| m.heap.tables[a.own()].value(place)))
}

fn pop(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    match (look_up(m, a)?, a.positional.get(1)) {
        (None, Some(default)) => Ok(*default),
        _ => m.take_item(a.receiver(), a.get(0)),
    }
}

/// Removes the newest entry.
fn popitem(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let table = &m.heap.tables[a.own()];
    let Some(last) = table.entries.len().checked_sub(1) else {
        return m.raise(Exception::KEY, "This dict is empty.");
    };
    let (key, value) = m.remove_at(a.own(), table.order.place(last))?;
    m.thaw(&key).and_then(|key| m.tuple(vec![key, value]))
}

fn setdefault(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    match look_up(m, a)? {
        Some(value) => Ok(value),
        None => m.set_item(a.receiver(), a.get(0), *a.get(1)).map(|()| *a.get(1)),
    }
}

fn update(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    a.positional.iter().try_for_each(|source| m.put_all(a.own(), source))?;
    m.put_named(a.receiver(), a).map(|()| Live::None)
}
