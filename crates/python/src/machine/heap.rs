//! Values while a call runs. Containers are indices into a heap that is dropped whole, so cycles
//! and deep nesting cost nothing to free.

use super::Machine;
use super::cursors::Cursor;
use super::exceptions::Raised;
use crate::classes::{Class, Missing};
use crate::limits::{TEXT_BYTES_MAX, VALUE_DEPTH_MAX};
use crate::mistake::Outcome;
use crate::value::BYTES_PER_CELL;
use crate::{Defaulting, Float, Member, Object, Value};
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

/// Items that an insertion or a removal shifts for one unit of fuel.
pub const SHIFTS_PER_FUEL: usize = 32;

#[derive(Clone)]
pub enum Live {
    None,
    Bool(bool),
    Int(i64),
    Text(Arc<str>),
    Request(u64),
    Tuple(usize),
    List(usize),
    Set(usize),
    Dict(usize),
    View(View, usize),
    Range(usize),
    Cursor(usize),
    Node,
    Disk,
    Float(Float),
    Member(Arc<Member>),
    /// Its fields are a sequence.
    Object(Arc<Class>, usize),
    Exception(Rc<Raised>),
}

/// What a loop over a dict yields.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum View {
    Keys,
    Values,
    Items,
}

/// A set or a dict.
#[derive(Clone, Default)]
pub struct Table {
    /// Sorted by [`Value::key_order`].
    pub keys: Vec<Value>,
    /// All `None` in a set.
    pub values: Vec<Live>,
    /// Counts changes of the keys, which a loop over them must notice.
    pub version: u32,
    pub missing: Missing,
}

/// A range, or what is left of one.
#[derive(Clone, Copy)]
pub struct Span {
    pub start: i128,
    pub step: i128,
    pub length: i128,
}

impl Span {
    pub fn new(start: i128, stop: i128, step: i128) -> Self {
        Span { start, step, length: ((stop - start + step - step.signum()) / step).max(0) }
    }
}

#[derive(Default)]
pub struct Heap<'p> {
    pub sequences: Vec<Vec<Live>>,
    pub tables: Vec<Table>,
    pub ranges: Vec<Span>,
    pub cursors: Vec<Cursor<'p>>,
    /// The lists whose `sort` is running.
    pub sorting: Vec<usize>,
    /// The sequences, and the tables, that are copies of constants, in rising order.
    pub constant: [Vec<Range<usize>>; 2],
}

/// Adds an item, and returns its index.
pub fn add<T>(all: &mut Vec<T>, item: T) -> usize {
    all.push(item);
    all.len() - 1
}

impl Live {
    /// Its type, for a sentence.
    pub fn noun(&self) -> &'static str {
        match self {
            Live::None => "`None`",
            Live::Bool(_) => "a bool",
            Live::Int(_) => "an integer",
            Live::Text(_) => "a string",
            Live::Request(_) => "a request",
            Live::Tuple(_) => "a tuple",
            Live::List(_) => "a list",
            Live::Set(_) => "a set",
            Live::Dict(_) => "a dict",
            Live::View(..) => "a view of a dict",
            Live::Range(_) => "a range",
            Live::Cursor(_) => "an iterator",
            Live::Node => "the node",
            Live::Disk => "the disk",
            Live::Float(_) => "a float",
            Live::Member(_) => "a member of an enum",
            Live::Object(..) => "an instance of a dataclass",
            Live::Exception(_) => "an exception",
        }
    }

    pub fn number(&self) -> Option<i64> {
        match self {
            Live::Bool(is) => Some(i64::from(*is)),
            Live::Int(number) => Some(*number),
            _ => None,
        }
    }

    /// Whether it is `None` or a number, which have no items and no length.
    pub fn is_scalar(&self) -> bool {
        matches!(self, Live::None | Live::Bool(_) | Live::Int(_) | Live::Float(_))
    }

    /// A length or a position. Fuel keeps them small.
    pub fn count(count: usize) -> Self {
        Live::Int(count as i64)
    }
}

impl Machine<'_> {
    pub(super) fn list(&mut self, items: Vec<Live>) -> Outcome<Live> {
        self.sequence(items).map(Live::List)
    }

    pub(super) fn tuple(&mut self, items: Vec<Live>) -> Outcome<Live> {
        self.sequence(items).map(Live::Tuple)
    }

    pub(super) fn sequence(&mut self, items: Vec<Live>) -> Outcome<usize> {
        self.pay(1 + items.len())?;
        Ok(add(&mut self.heap.sequences, items))
    }

    pub(super) fn table(&mut self, table: Table) -> Outcome<usize> {
        self.pay(1 + table.keys.len())?;
        Ok(add(&mut self.heap.tables, table))
    }

    /// Refuses a string of this many bytes if it is too long, and otherwise pays for it.
    pub(super) fn afford_text(&mut self, bytes: usize) -> Outcome<()> {
        if bytes > TEXT_BYTES_MAX {
            self.is_too_large = true;
            return self.fail(format!("A string has at most {TEXT_BYTES_MAX} bytes."));
        }
        self.read_text(bytes)
    }

    pub(super) fn read_text(&mut self, bytes: usize) -> Outcome<()> {
        self.pay(1 + bytes / BYTES_PER_CELL)
    }

    pub(super) fn text(&mut self, text: &str) -> Outcome<Live> {
        self.afford_text(text.len())?;
        Ok(Live::Text(text.into()))
    }

    pub(super) fn integer(&self, value: &Live) -> Outcome<i64> {
        match value.number() {
            Some(number) => Ok(number),
            None => self.fail(format!("This needs an integer, not {}.", value.noun())),
        }
    }

    pub(super) fn string(&mut self, value: &Live) -> Outcome<Arc<str>> {
        match value {
            Live::Text(text) => self.read_text(text.len()).map(|()| text.clone()),
            _ => self.fail(format!("This needs a string, not {}.", value.noun())),
        }
    }

    pub(super) fn truth(&self, value: &Live) -> bool {
        match value {
            Live::None => false,
            Live::Bool(is) => *is,
            Live::Int(number) => *number != 0,
            Live::Text(text) => !text.is_empty(),
            Live::Tuple(at) | Live::List(at) => !self.heap.sequences[*at].is_empty(),
            Live::Set(at) | Live::Dict(at) | Live::View(_, at) => {
                !self.heap.tables[*at].keys.is_empty()
            }
            Live::Range(at) => self.heap.ranges[*at].length > 0,
            Live::Float(number) => number.get() != 0.0,
            _ => true,
        }
    }

    /// A copy that the call may change.
    pub(super) fn thaw(&mut self, value: &Value) -> Outcome<Live> {
        let all = |machine: &mut Self, items: &[Value]| -> Outcome<Vec<Live>> {
            items.iter().map(|item| machine.thaw(item)).collect()
        };
        Ok(match value {
            Value::None => Live::None,
            Value::Bool(is) => Live::Bool(*is),
            Value::Int(number) => Live::Int(*number),
            Value::Text(text) => Live::Text(text.clone()),
            Value::Request(number) => Live::Request(*number),
            Value::Tuple(items) => all(self, items).and_then(|items| self.tuple(items))?,
            Value::List(items) => all(self, items).and_then(|items| self.list(items))?,
            Value::Set(keys) => {
                let values = vec![Live::None; keys.len()];
                Live::Set(self.table(Table { keys: keys.to_vec(), values, ..Table::default() })?)
            }
            Value::Dict(entries) => self.thaw_dict(entries, Missing::Raises)?,
            Value::Defaulting(dict) => self.thaw_dict(&dict.entries, dict.missing)?,
            Value::Float(number) => Live::Float(*number),
            Value::Member(member) => Live::Member(member.clone()),
            Value::Object(object) => {
                let fields = all(self, &object.fields).and_then(|fields| self.sequence(fields))?;
                Live::Object(object.class.clone(), fields)
            }
        })
    }

    fn thaw_dict(&mut self, entries: &[(Value, Value)], missing: Missing) -> Outcome<Live> {
        let keys = entries.iter().map(|(key, _)| key.clone()).collect();
        let values = entries.iter().map(|(_, value)| self.thaw(value)).collect::<Outcome<_>>()?;
        self.table(Table { keys, values, version: 0, missing }).map(Live::Dict)
    }

    /// A copy of a constant, which the call may not change.
    pub(super) fn thaw_constant(&mut self, value: &Value) -> Outcome<Live> {
        let ends = |heap: &Heap<'_>| [heap.sequences.len(), heap.tables.len()];
        let (before, value) = (ends(&self.heap), self.thaw(value)?);
        for (kind, end) in ends(&self.heap).into_iter().enumerate() {
            self.heap.constant[kind].extend((before[kind] < end).then_some(before[kind]..end));
        }
        Ok(value)
    }

    /// Refuses to change a constant, or a list that is being sorted.
    pub(super) fn check_changeable(&self, subject: &Live) -> Outcome<()> {
        let (ranges, at) = match subject {
            Live::List(at) | Live::Object(_, at) => (&self.heap.constant[0], at),
            Live::Set(at) | Live::Dict(at) => (&self.heap.constant[1], at),
            _ => return Ok(()),
        };
        if ranges
            .get(ranges.partition_point(|range| range.end <= *at))
            .is_some_and(|range| range.contains(at))
        {
            return self.fail(format!(
                "This is {} from the top level, which must never change. Keep a copy in `node`.",
                subject.noun()
            ));
        }
        self.check_not_sorting(subject)
    }

    /// A copy that can be stored or sent.
    pub(super) fn freeze(&mut self, value: &Live) -> Outcome<Value> {
        self.frozen(value, false, 0)
    }

    /// A copy that can be a key of a dict, or an item of a set.
    pub(super) fn key(&mut self, value: &Live) -> Outcome<Value> {
        self.frozen(value, true, 0)
    }

    pub(super) fn check_depth(&mut self, depth: u32) -> Outcome<()> {
        if depth > VALUE_DEPTH_MAX {
            return self.fail(format!(
                "This value contains itself, or nests more than {VALUE_DEPTH_MAX} deep."
            ));
        }
        self.pay(1)
    }

    fn frozen(&mut self, value: &Live, is_key: bool, depth: u32) -> Outcome<Value> {
        self.check_depth(depth)?;
        Ok(match *value {
            Live::None => Value::None,
            Live::Bool(is) => Value::Bool(is),
            Live::Int(number) => Value::Int(number),
            Live::Text(_) => Value::Text(self.string(value)?),
            Live::Request(number) => Value::Request(number),
            Live::Tuple(at) => Value::Tuple(self.frozen_items(at, is_key, depth)?),
            Live::Member(ref member) => {
                self.pay(member.value.cells())?;
                Value::Member(member.clone())
            }
            Live::Object(ref class, at) if class.is_frozen || !is_key => {
                let fields = self.frozen_items(at, is_key, depth)?;
                Value::Object(Arc::new(Object { class: class.clone(), fields }))
            }
            Live::Float(_) if is_key => {
                return self.fail("A float can't be in a set, or be a key of a dict, here.");
            }
            Live::Float(number) => Value::Float(number),
            Live::Object(..) => {
                return self.fail("Sets and the keys of dicts hold only what can't change. Write `@dataclass(frozen=True)`.");
            }
            Live::Exception(_) => {
                return self
                    .fail("An exception can only be shown, with `str`, `print`, or an f-string.");
            }
            _ if is_key => {
                return self.fail(format!(
                    "Sets and the keys of dicts hold only what can't change, not {}. Use a tuple.",
                    value.noun()
                ));
            }
            Live::List(at) => Value::List(self.frozen_items(at, false, depth)?),
            Live::Set(at) => {
                self.pay_for_keys(at)?;
                Value::Set(self.heap.tables[at].keys.as_slice().into())
            }
            Live::Dict(at) => {
                self.pay_for_keys(at)?;
                let Table { keys, values, missing, .. } = self.heap.tables[at].clone();
                let entry = |(key, value)| Ok((key, self.frozen(value, false, depth + 1)?));
                let entries = keys.into_iter().zip(&values).map(entry).collect::<Outcome<_>>()?;
                match missing {
                    Missing::Raises => Value::Dict(entries),
                    _ => Value::Defaulting(Arc::new(Defaulting { missing, entries })),
                }
            }
            Live::Node | Live::Disk => {
                return self.fail("The node and its disk can't be stored, sent, or printed whole.");
            }
            Live::View(..) | Live::Range(_) | Live::Cursor(_) => {
                return self.fail(format!(
                    "This is {}, which can't be stored, sent, or printed. Wrap it in `list(…)`.",
                    value.noun()
                ));
            }
        })
    }

    fn frozen_items(&mut self, at: usize, is_key: bool, depth: u32) -> Outcome<Arc<[Value]>> {
        let mut items = Vec::with_capacity(self.heap.sequences[at].len());
        while let Some(item) = self.heap.sequences[at].get(items.len()).cloned() {
            items.push(self.frozen(&item, is_key, depth + 1)?);
        }
        Ok(items.into())
    }

    /// Pays for looking at every key of a table.
    pub(super) fn pay_for_keys(&mut self, table: usize) -> Outcome<()> {
        (0..self.heap.tables[table].keys.len())
            .try_for_each(|index| self.pay(self.heap.tables[table].keys[index].cells()))
    }

    /// Where a key is in a table, or else where it belongs.
    pub(super) fn find(&self, table: usize, key: &Value) -> Result<usize, usize> {
        self.heap.tables[table].keys.binary_search_by(|own| own.key_order(key))
    }

    /// Sets the value of a key. As in Python, an equal key that is there already stays.
    pub(super) fn insert(&mut self, table: usize, key: Value, value: Live) -> Outcome<()> {
        let found = self.find(table, &key);
        let table = &mut self.heap.tables[table];
        match found {
            Ok(place) => {
                table.values[place] = value;
                Ok(())
            }
            Err(place) => {
                let shifted = table.keys.len() - place;
                table.keys.insert(place, key);
                table.values.insert(place, value);
                table.version += 1;
                self.pay(1 + shifted / SHIFTS_PER_FUEL)
            }
        }
    }

    pub(super) fn remove_at(&mut self, table: usize, place: usize) -> Outcome<(Value, Live)> {
        self.pay(1 + (self.heap.tables[table].keys.len() - place) / SHIFTS_PER_FUEL)?;
        let table = &mut self.heap.tables[table];
        table.version += 1;
        Ok((table.keys.remove(place), table.values.remove(place)))
    }

    /// `str(value)`, or `repr(value)`.
    pub(super) fn show(&mut self, value: &Live, is_repr: bool) -> Outcome<Arc<str>> {
        let frozen = match value {
            Live::Text(_) if !is_repr => return self.string(value),
            Live::Exception(raised) if !is_repr => return self.show_exception(raised),
            _ => self.freeze(value)?,
        };
        let is_unlike_python = |part: &Value| match part {
            Value::Defaulting(dict) => match dict.missing {
                Missing::IsZero => dict.entries.iter().any(|(_, count)| count.as_int().is_none()),
                missing => matches!(missing, Missing::Evaluates(_)),
            },
            _ => false,
        };
        if frozen.holds(&is_unlike_python) {
            return self.fail("To show this `defaultdict` or `Counter`, wrap it in `dict(…)`.");
        }
        let shown = match frozen {
            Value::Member(_) if !is_repr => format!("{frozen:#}"),
            _ => frozen.to_string(),
        };
        self.afford_text(shown.len())?;
        // Which other characters `repr` escapes depends on CPython's version of Unicode.
        let is_known =
            |c| matches!(c, '\0'..='\u{2ff}' | '\u{2010}'..='\u{2027}' | '\u{2190}'..='\u{22ff}');
        match shown.chars().find(|letter| !is_known(*letter)) {
            Some(letter) => {
                self.fail(format!("`{letter}` can be shown only in a string by itself."))
            }
            None => Ok(shown.into()),
        }
    }
}
