//! `defaultdict` and `Counter`.

use super::Machine;
use super::builtins::builtin;
use super::calls::{ANY_NAME, Arguments, Builtin, Target};
use super::heap::{Live, Table, View};
use crate::Value;
use crate::classes::{MAKERS, Missing};
use crate::mistake::Outcome;
use crate::sort::sorted;
use crate::syntax::Binary;

/// What a `Counter` has beside, or in place of, the methods of a dict.
pub static COUNTER_METHODS: &[Builtin] = &[
    Builtin::new("most_common", 0..=1, most_common).reading(),
    Builtin::new("total", 0..=0, |m, a| {
        let counts = m.counts(a.own())?;
        m.narrow(counts.into_iter().map(i128::from).sum())
    })
    .reading(),
    Builtin::new("update", 0..=1, |m, a| m.count_all(a.own(), Binary::Add, a)).with(&[ANY_NAME]),
    Builtin::new("subtract", 0..=1, |m, a| m.count_all(a.own(), Binary::Subtract, a))
        .with(&[ANY_NAME]),
];

/// The first argument is an empty dict, which `resolve` has made of what makes its defaults.
pub fn defaultdict(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let dict @ Live::Dict(at) = *a.get(0) else {
        return m.fail("`defaultdict` needs a type, such as `list`.");
    };
    a.positional[1..].iter().try_for_each(|source| m.put_all(at, source))?;
    m.put_named(&dict, a).map(|()| dict)
}

pub fn counter(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let table = m.table(Table { missing: Missing::IsZero, ..Table::default() })?;
    m.count_all(table, Binary::Add, a).map(|_| Live::Dict(table))
}

fn most_common(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let wanted = if matches!(a.get(0), Live::None) { i64::MAX } else { m.integer(a.get(0))? };
    let counts = m.counts(a.own())?;
    let items = m.collect(&Live::View(View::Items, a.own()))?;
    let counts = m.heap.tables[a.own()].places().map(|place| counts[place]);
    let pairs = Vec::from_iter(counts.zip(items));
    let pairs = sorted(&pairs, &|(a, _), (b, _)| b.cmp(a));
    m.list((0..wanted).zip(pairs).map(|(_, (_, pair))| pair).collect())
}

impl<'p> Machine<'p> {
    pub(super) fn is_counter(&self, table: usize) -> bool {
        self.heap.tables[table].missing == Missing::IsZero
    }

    #[inline(never)]
    pub(super) fn make_default(&mut self, missing: Missing) -> Outcome<Live> {
        let program = self.program;
        match missing {
            Missing::Calls(maker) if let Some(maker) = builtin(MAKERS[usize::from(maker)]) => {
                self.invoke(Target::Builtin(maker, None), &mut Arguments::default())
            }
            Missing::Evaluates(index)
                if let Some((body, slots)) = program.factories.get(index as usize) =>
            {
                self.pay(1 + slots)?;
                self.descend()?;
                let (at, caller) = (self.at, std::mem::replace(&mut self.frame, self.slots.len()));
                self.slots.resize(self.frame + slots, None);
                let value = self.eval(body)?;
                self.slots.truncate(self.frame);
                (self.at, self.frame, self.depth) = (at, caller, self.depth - 1);
                Ok(value)
            }
            Missing::IsZero => Ok(Live::Int(0)),
            _ => self.fail("Nothing makes a default here."),
        }
    }

    /// `dict[key]`, for a dict with defaults.
    #[inline(never)]
    pub(super) fn item_or_default(&mut self, table: usize, key: &Live) -> Outcome<Live> {
        let key = self.key(key)?;
        if let Ok(place) = self.find(table, &key) {
            return Ok(self.heap.tables[table].value(place));
        }
        let value = self.make_default(self.heap.tables[table].missing)?;
        if !self.is_counter(table) {
            self.check_changeable(&Live::Dict(table))?;
            self.insert(table, key, value)?;
        }
        Ok(value)
    }

    fn counts(&mut self, table: usize) -> Outcome<Vec<i64>> {
        self.pay(self.heap.tables[table].entries.len())?;
        self.heap.tables[table].entries.iter().map(|(_, count)| self.count(count)).collect()
    }

    fn count(&self, value: &Live) -> Outcome<i64> {
        match value {
            Live::Int(count) => Ok(*count),
            _ => self
                .fail(format!("A `Counter` counts with integers here, not with {}.", value.noun())),
        }
    }

    /// Adds or subtracts the counts of a dict, or one for each item of anything else.
    fn count_all(&mut self, table: usize, operator: Binary, a: &Arguments<'_>) -> Outcome<Live> {
        let change = |m: &mut Self, key: &Live, by: &Live| {
            let old = m.item_or_default(table, key)?;
            let new = m.arithmetic(operator, m.count(&old)?, m.count(by)?)?;
            m.set_item(&Live::Dict(table), key, new)
        };
        match a.get(0) {
            Live::None => {}
            Live::Dict(other) => self.each(&Live::View(View::Items, *other), &mut |m, pair| {
                m.unpack(&pair, 2).and_then(|pair| change(m, &pair[0], &pair[1]))
            })?,
            items => self.each(items, &mut |m, item| change(m, &item, &Live::Int(1)))?,
        }
        a.named.iter().try_for_each(|(name, by)| {
            let name = self.kept(name.clone());
            change(self, &name, by)
        })?;
        Ok(Live::None)
    }

    /// Each key of either counter, with its two counts. Those of the first counter come first.
    fn paired(&mut self, a: usize, b: usize) -> Outcome<Vec<(Value, i64, i64)>> {
        self.pay_for_keys(a)?;
        self.pay_for_keys(b)?;
        let counts = [self.counts(a)?, self.counts(b)?];
        let count = |side: usize, key: &_| {
            self.find([a, b][side], key).map_or(0, |place| counts[side][place])
        };
        let keys = |table: usize| {
            let table = &self.heap.tables[table];
            table.places().map(|place| &table.entries[place].0)
        };
        let all = keys(a).chain(keys(b).filter(|key| self.find(a, key).is_err()));
        Ok(all.map(|key| (key.clone(), count(0, key), count(1, key))).collect())
    }

    #[inline(never)]
    pub(super) fn counters_equal(&mut self, a: usize, b: usize) -> Outcome<bool> {
        Ok(self.paired(a, b)?.iter().all(|(_, a, b)| a == b))
    }

    /// `+`, `-`, `|`, or `&`. Only positive counts stay.
    #[inline(never)]
    pub(super) fn combined_counters(
        &mut self,
        operator: Binary,
        a: usize,
        b: usize,
    ) -> Outcome<Live> {
        let table = self.table(Table { missing: Missing::IsZero, ..Table::default() })?;
        for (key, a, b) in self.paired(a, b)? {
            let count = match operator {
                Binary::Or => Live::Int(a.max(b)),
                Binary::And => Live::Int(a.min(b)),
                _ => self.arithmetic(operator, a, b)?,
            };
            if count.number() > Some(0) {
                self.insert(table, key, count)?;
            }
        }
        Ok(Live::Dict(table))
    }
}
