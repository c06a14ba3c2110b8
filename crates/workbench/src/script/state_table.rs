//! The table State: a column for each node, and a row for each attribute and each index of a log.

use super::show::{IN_INSPECTOR, IN_TABLE};
use super::{Loaded, observer};
use engine::sim::{Cell, Ledger, LedgerRow, Tone, World};
use python::Value;
use std::ops::Range;

/// The indexes of one log that get a row each.
const ROWS_MAX: usize = 48;
/// Characters of an entry of a log.
const ENTRY_CHARS_MAX: usize = 60;

/// An attribute as each node has it.
type Values<'a> = [Option<&'a Value>];

pub fn of(loaded: &Loaded, world: &World) -> Ledger {
    let nodes = Vec::from_iter(observer::nodes(world));
    let mut logs = Vec::new();
    let mut others = Vec::new();

    for (prefix, is_disk) in [("disk.", true), ("", false)] {
        for (attribute, name) in loaded.attributes.iter().enumerate() {
            let stores = nodes.iter().map(|node| if is_disk { &node.disk } else { &node.memory });
            let values = Vec::from_iter(stores.map(|store| store.get(attribute)));
            let label = [prefix, name].concat();

            // In memory, most lists and dicts are a node's own notes, which are meant to differ.
            let may_be_log = is_disk || name.contains("log");
            if let Some(log) = may_be_log.then(|| Log::of(&label, &values)).flatten() {
                logs.extend(log.rows());
            } else if values.iter().any(Option::is_some) {
                others.push(LedgerRow::new(label).cells(values.into_iter().map(whole)));
            }
        }
    }

    Ledger::new("State", "The attributes of each node. Only those on the disk survive a crash.")
        .columns(nodes.iter().map(|node| format!("node {}", node.id)))
        .rows(logs)
        .rows(others)
}

fn whole(value: Option<&Value>) -> Cell {
    match value {
        Some(Value::Member(member)) => Cell::new(member.name()),
        Some(value) => Cell::new(value.brief(IN_TABLE)).hint(value.brief(IN_INSPECTOR)),
        None => Cell::new("not set").tentative(),
    }
}

/// A list, or a dict by numbers, on all nodes.
struct Log<'a> {
    name: &'a str,
    /// Each index that some node has, in order, with every node's entry.
    indexes: Vec<(i64, Vec<Option<&'a Value>>)>,
}

impl<'a> Log<'a> {
    fn of(name: &'a str, values: &Values<'a>) -> Option<Self> {
        let mut indexes: Vec<(i64, Vec<Option<&Value>>)> = Vec::new();
        for (node, value) in values.iter().enumerate() {
            for (index, entry) in value.map_or(Some(Vec::new()), numbered)? {
                let place = indexes.partition_point(|(known, _)| *known < index);
                if indexes.get(place).is_none_or(|(known, _)| *known != index) {
                    indexes.insert(place, (index, vec![None; values.len()]));
                }
                indexes[place].1[node] = Some(entry);
            }
        }
        (!indexes.is_empty()).then_some(Log { name, indexes })
    }

    /// The rows begin just before the first difference, so that it is in sight.
    fn rows(&self) -> Vec<LedgerRow> {
        let count = self.indexes.len();
        let difference = self.indexes.iter().position(|(_, entries)| differ(entries));
        let start = match difference {
            Some(0..=2) => 0,
            Some(place) => place - 1,
            None => count.saturating_sub(ROWS_MAX),
        };
        let end = count.min(start + ROWS_MAX);

        let each = (start..end).map(|place| self.row(place, difference == Some(place)));
        self.folded(0..start).into_iter().chain(each).chain(self.folded(end..count)).collect()
    }

    fn row(&self, place: usize, is_first_difference: bool) -> LedgerRow {
        let (index, entries) = &self.indexes[place];
        let tone = if is_first_difference { Tone::Bad } else { Tone::Neutral };
        let mark = if is_first_difference { " first difference" } else { "" };
        let cell = |entry: &Value| {
            let text = without_names(entry).brief(ENTRY_CHARS_MAX);
            Cell::new(text).hint(entry.brief(IN_INSPECTOR)).tone(tone)
        };
        LedgerRow::new(format!("{}[{index}]{mark}", self.name))
            .cells(entries.iter().map(|entry| entry.map(cell).unwrap_or_default()))
    }

    /// One row that counts each node's entries at these places.
    fn folded(&self, places: Range<usize>) -> Option<LedgerRow> {
        let rows = &self.indexes[places];
        let (first, nodes) = rows.first()?;
        let (last, _) = rows.last()?;
        let cell = |node: usize| match rows.iter().filter(|(_, all)| all[node].is_some()).count() {
            0 => Cell::default(),
            1 => Cell::new("1 entry"),
            count => Cell::new(format!("{count} entries")),
        };
        let label = format!("{}[{first}…{last}]", self.name);
        Some(LedgerRow::new(label).cells((0..nodes.len()).map(cell)))
    }
}

fn numbered(log: &Value) -> Option<Vec<(i64, &Value)>> {
    match log {
        Value::List(entries) => Some((0..).zip(entries.iter()).collect()),
        _ => log.entries()?.iter().map(|(key, entry)| Some((key.as_int()?, entry))).collect(),
    }
}

/// A node that has no entry there is only behind.
fn differ(entries: &Values<'_>) -> bool {
    let mut present = entries.iter().flatten().map(|entry| entry.with_sorted_dicts());
    let first = present.next();
    present.any(|entry| Some(entry) != first)
}

/// The names of fields are the same in every entry, and would crowd out what differs.
fn without_names(value: &Value) -> Value {
    match value {
        Value::Object(object) => Value::Tuple(object.fields().iter().map(without_names).collect()),
        Value::Tuple(items) => Value::Tuple(items.iter().map(without_names).collect()),
        Value::Dict(fields)
            if fields.len() > 1 && fields.iter().all(|(key, _)| key.as_text().is_some()) =>
        {
            Value::Tuple(fields.iter().map(|(_, field)| without_names(field)).collect())
        }
        _ => value.clone(),
    }
}
