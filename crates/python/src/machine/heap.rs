//! Values while a call runs. Containers are indices into a heap that is emptied whole, so cycles
//! and deep nesting cost nothing to free.

use super::Machine;
use super::exceptions::Raised;
use super::sharing::Walk;
use super::spare::Spare;
use crate::classes::{Class, Kind, Missing, RowKind};
use crate::entries::Order;
use crate::limits::TEXT_BYTES_MAX;
use crate::mistake::Outcome;
use crate::value::BYTES_PER_CELL;
use crate::{Float, Member, Symbol, Value};
use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

/// Items that an insertion or a removal shifts for one unit of fuel.
pub const SHIFTS_PER_FUEL: usize = 32;
/// Places of a dict's [`Order`] that it renumbers for one. They are an eighth of the size of an entry.
const PLACES_PER_FUEL: usize = 8 * SHIFTS_PER_FUEL;

/// Each `usize` is an index into the [`Heap`], or into the machine's cursors.
#[derive(Clone, Copy)]
pub enum Live {
    None,
    Bool(bool),
    Int(i64),
    Text(usize),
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
    Member(usize),
    /// Its class, and the sequence of its fields.
    Object(usize, usize),
    Exception(usize),
    /// Its kind, and the sequence of its items.
    Row(RowKind, usize),
    Symbol(Symbol),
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
    /// Sorted by [`Value::key_order`]. In a set, each value is `None`.
    pub entries: Vec<(Value, Live)>,
    /// The order of a dict's entries. A set's is always empty.
    pub order: Order,
    /// Counts changes of the keys, which a loop over them must notice.
    pub version: u32,
    pub missing: Missing,
}

impl Table {
    pub fn set_of(keys: &[Value]) -> Self {
        Table {
            entries: keys.iter().map(|key| (key.clone(), Live::None)).collect(),
            ..Table::default()
        }
    }

    pub fn keys(&self) -> impl Iterator<Item = &Value> {
        self.entries.iter().map(|(key, _)| key)
    }

    pub fn value(&self, place: usize) -> Live {
        self.entries[place].1
    }

    /// The places of the entries, in the order of a loop.
    pub fn places(&self) -> impl Iterator<Item = usize> {
        (0..self.entries.len()).map(|turn| self.order.place(turn))
    }

    /// What an insertion or a removal at this place costs.
    fn shifting_fuel(&self, place: usize) -> usize {
        1 + (self.entries.len() - place) / SHIFTS_PER_FUEL + self.order.size() / PLACES_PER_FUEL
    }
}

/// A range, or what is left of one.
#[derive(Clone, Copy)]
pub struct Span {
    pub start: i128,
    pub stop: i128,
    pub step: i128,
    pub length: i128,
}

impl Span {
    pub fn new(start: i128, stop: i128, step: i128) -> Self {
        Span { start, stop, step, length: ((stop - start + step - step.signum()) / step).max(0) }
    }
}

#[derive(Default)]
pub struct Heap {
    pub sequences: Vec<Vec<Live>>,
    pub tables: Vec<Table>,
    pub texts: Vec<Arc<str>>,
    pub members: Vec<Arc<Member>>,
    pub classes: Vec<Arc<Class>>,
    pub exceptions: Vec<Rc<Raised>>,
    pub ranges: Vec<Span>,
    /// The sequences that are named tuples, in rising order, and their classes.
    pub named_tuples: Vec<(usize, Arc<Class>)>,
    /// The lists whose `sort` is running.
    pub sorting: Vec<usize>,
    /// The sequences, and the tables, that are copies of constants, in rising order.
    pub constant: [Vec<Range<usize>>; 2],
    /// Those copies by the index of their constant, each with the fuel that it took.
    pub constants_read: Vec<Option<(Live, u32)>>,
    /// How often each sequence has changed as a deque. It reaches up to the last that a loop is over.
    pub deque_changes: Vec<u32>,
    /// The containers whose `repr` is being put together.
    pub showing: Vec<(bool, usize)>,
    pub walk: Walk,
    pub spare_items: Spare<Live>,
    pub spare_entries: Spare<(Value, Live)>,
}

thread_local! {
    /// The heap of the last call, emptied.
    static LEFT: Cell<Heap> = Cell::default();
}

impl Heap {
    /// An empty heap, with the room that the last call has needed.
    pub fn reused() -> Self {
        LEFT.take()
    }

    /// How many sequences it has, and how many tables.
    pub fn ends(&self) -> [usize; 2] {
        [self.sequences.len(), self.tables.len()]
    }

    /// The copy of the constant with this index, and its fuel, if the call has made one.
    pub fn constant_read(&self, index: usize) -> Option<(Live, u32)> {
        *self.constants_read.get(index)?
    }

    /// Empties it, and leaves its room to the next call.
    pub fn leave(&mut self) {
        let Heap {
            sequences,
            tables,
            texts,
            members,
            classes,
            exceptions,
            ranges,
            named_tuples,
            sorting,
            constant,
            constants_read,
            deque_changes,
            showing,
            walk: _,
            spare_items,
            spare_entries,
        } = self;
        while let Some(items) = sequences.pop() {
            spare_items.give(items);
        }
        while let Some(table) = tables.pop() {
            spare_entries.give(table.entries);
        }
        texts.clear();
        members.clear();
        classes.clear();
        exceptions.clear();
        ranges.clear();
        named_tuples.clear();
        sorting.clear();
        constant.iter_mut().for_each(Vec::clear);
        constants_read.clear();
        deque_changes.clear();
        showing.clear();
        LEFT.set(std::mem::take(self));
    }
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
            Live::Object(..) => "an object",
            Live::Row(RowKind::Deque(_), _) => "a deque",
            Live::Row(RowKind::Bytes, _) => "a string of bytes",
            Live::Row(RowKind::ByteArray, _) => "a bytearray",
            Live::Symbol(symbol) => symbol.noun(),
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

    /// Whether its items are in a table or a sequence, and the index of that.
    pub fn container(&self) -> Option<(bool, usize)> {
        match *self {
            Live::Set(at) | Live::Dict(at) => Some((true, at)),
            Live::Tuple(at) | Live::List(at) | Live::Row(_, at) | Live::Object(_, at) => {
                Some((false, at))
            }
            _ => None,
        }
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
        self.pay(1 + table.entries.len())?;
        Ok(add(&mut self.heap.tables, table))
    }

    /// Refuses a string of this many bytes if it is too long, and otherwise pays for it.
    pub(super) fn afford_text(&mut self, bytes: usize) -> Outcome<()> {
        if bytes > TEXT_BYTES_MAX && !self.is_printing {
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
        Ok(self.kept(text.into()))
    }

    /// A string that is paid for.
    pub(super) fn kept(&mut self, text: Arc<str>) -> Live {
        Live::Text(add(&mut self.heap.texts, text))
    }

    /// An instance whose `fields` are the newest sequence.
    pub(super) fn object(&mut self, class: &Arc<Class>, fields: usize) -> Live {
        if class.kind == Kind::NamedTuple {
            self.heap.named_tuples.push((fields, class.clone()));
            return Live::Tuple(fields);
        }
        Live::Object(add(&mut self.heap.classes, class.clone()), fields)
    }

    /// The class and the sequence of an instance, which may be a named tuple.
    pub(super) fn instance(&self, value: &Live) -> Option<(&Arc<Class>, usize)> {
        match *value {
            Live::Object(class, at) => Some((&self.heap.classes[class], at)),
            Live::Tuple(at) => {
                let named = &self.heap.named_tuples;
                let place = named.binary_search_by_key(&at, |(own, _)| *own).ok()?;
                Some((&named[place].1, at))
            }
            _ => None,
        }
    }

    /// The integer or the string that a member of an enum also is.
    pub(super) fn mixed_value(&self, value: &Live) -> Option<Value> {
        let Live::Member(at) = value else { return None };
        self.heap.members[*at].mixed_value().cloned()
    }

    pub(super) fn integer(&self, value: &Live) -> Outcome<i64> {
        match value.number() {
            Some(number) => Ok(number),
            None => self.fail(format!("This needs an integer, not {}.", value.noun())),
        }
    }

    pub(super) fn string(&mut self, value: &Live) -> Outcome<Arc<str>> {
        match value {
            Live::Text(at) => {
                self.read_text(self.heap.texts[*at].len())?;
                Ok(self.heap.texts[*at].clone())
            }
            _ => self.fail(format!("This needs a string, not {}.", value.noun())),
        }
    }

    pub(super) fn truth(&mut self, value: &Live) -> Outcome<bool> {
        Ok(match value {
            Live::None => false,
            Live::Bool(is) => *is,
            Live::Int(number) => *number != 0,
            Live::Text(at) => !self.heap.texts[*at].is_empty(),
            Live::Tuple(at) | Live::List(at) | Live::Row(_, at) => {
                !self.heap.sequences[*at].is_empty()
            }
            Live::Set(at) | Live::Dict(at) | Live::View(_, at) => {
                !self.heap.tables[*at].entries.is_empty()
            }
            Live::Range(at) => self.heap.ranges[*at].length > 0,
            Live::Float(number) => number.get() != 0.0,
            Live::Member(_) if let Some(own) = self.mixed_value(value) => {
                own != Value::Int(0) && own.as_text() != Some("")
            }
            Live::Object(..) => self.own_truth(value)?,
            _ => true,
        })
    }

    /// Refuses to change a constant, or a list that is being sorted.
    pub(super) fn check_changeable(&self, subject: &Live) -> Outcome<()> {
        let (ranges, at) = match subject {
            Live::List(at) | Live::Object(_, at) | Live::Row(_, at) => (&self.heap.constant[0], at),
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

    /// Pays for looking at every key of a table.
    pub(super) fn pay_for_keys(&mut self, table: usize) -> Outcome<()> {
        (0..self.heap.tables[table].entries.len())
            .try_for_each(|index| self.pay(self.heap.tables[table].entries[index].0.cells()))
    }

    /// Where a key is in a table, or else where it belongs.
    pub(super) fn find(&self, table: usize, key: &Value) -> Result<usize, usize> {
        self.heap.tables[table].entries.binary_search_by(|(own, _)| own.key_order(key))
    }

    /// Sets the value of a key of a dict. As in Python, an equal key that is there already stays,
    /// and keeps its turn.
    pub(super) fn insert(&mut self, dict: usize, key: Value, value: Live) -> Outcome<()> {
        let found = self.find(dict, &key);
        let Table { entries, order, .. } = &mut self.heap.tables[dict];
        match found {
            Ok(place) => {
                entries[place].1 = value;
                Ok(())
            }
            Err(place) => {
                order.insert(place, entries.len());
                self.insert_at(dict, place, (key, value))
            }
        }
    }

    /// Adds an entry, and leaves the table's order to the caller.
    pub(super) fn insert_at(
        &mut self,
        table: usize,
        place: usize,
        entry: (Value, Live),
    ) -> Outcome<()> {
        let cost = self.heap.tables[table].shifting_fuel(place);
        let table = &mut self.heap.tables[table];
        table.entries.insert(place, entry);
        table.version += 1;
        self.pay(cost)
    }

    pub(super) fn remove_at(&mut self, table: usize, place: usize) -> Outcome<(Value, Live)> {
        self.pay(self.heap.tables[table].shifting_fuel(place))?;
        let table = &mut self.heap.tables[table];
        table.version += 1;
        table.order.remove(place);
        Ok(table.entries.remove(place))
    }
}
