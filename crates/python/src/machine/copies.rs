//! Copies values at rest into the heap, and back out of it.

use super::Machine;
use super::heap::{Live, Table, add};
use crate::aliases::{self, Root};
use crate::classes::{Kind, Missing, RowKind};
use crate::limits::VALUE_DEPTH_MAX;
use crate::mistake::Outcome;
use crate::{Defaulting, Entries, Object, Row, Symbol, Value};
use std::sync::Arc;

/// What a copy is for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Key,
    /// To send.
    Outside,
    /// For the node's state, or for a constant.
    Keeping,
}

impl Machine<'_> {
    /// A copy that the call may change.
    pub(super) fn thaw(&mut self, value: &Value) -> Outcome<Live> {
        Ok(match value {
            Value::None => Live::None,
            Value::Bool(is) => Live::Bool(*is),
            Value::Int(number) => Live::Int(*number),
            Value::Text(text) | Value::Verbatim(text) => self.kept(text.clone()),
            Value::Request(number) => Live::Request(*number),
            Value::Tuple(items) => Live::Tuple(self.thaw_items(items)?),
            Value::List(items) => Live::List(self.thaw_items(items)?),
            Value::Set(keys) => Live::Set(self.table(Table::set_of(keys))?),
            Value::Dict(entries) => self.thaw_dict(entries, Missing::Raises)?,
            Value::Defaulting(dict) => self.thaw_dict(&dict.entries, dict.missing)?,
            Value::Float(number) => Live::Float(*number),
            Value::Member(member) => Live::Member(add(&mut self.heap.members, member.clone())),
            Value::Object(object) => {
                let fields = self.thaw_items(&object.fields)?;
                self.object(&object.class, fields)
            }
            Value::Row(row) => Live::Row(row.kind, self.thaw_items(&row.items)?),
            Value::Symbol(Symbol::Node) => Live::Node,
            Value::Symbol(Symbol::Disk) => Live::Disk,
            Value::Symbol(symbol) => Live::Symbol(*symbol),
        })
    }

    fn thaw_items(&mut self, items: &[Value]) -> Outcome<usize> {
        let mut thawed = self.heap.spare_items.take();
        for item in items {
            thawed.push(self.thaw(item)?);
        }
        self.sequence(thawed)
    }

    fn thaw_dict(&mut self, entries: &Entries, missing: Missing) -> Outcome<Live> {
        let mut thawed = self.heap.spare_entries.take();
        for (key, value) in entries.iter() {
            thawed.push((key.clone(), self.thaw(value)?));
        }
        let order = entries.order().clone();
        self.table(Table { entries: thawed, order, version: 0, missing }).map(Live::Dict)
    }

    /// The call's one copy of the constant with this index, which it may not change. Each read costs
    /// the same.
    pub(super) fn thaw_constant(&mut self, index: usize) -> Outcome<Live> {
        if let Some((value, fuel)) = self.heap.constant_read(index) {
            return self.pay(fuel as usize).map(|()| value);
        }
        let program = self.program;
        let before = self.heap.ends();
        let fuel = self.fuel;
        let value = self.thaw(&program.constants[index].2)?;
        if value.container().is_none() {
            return Ok(value);
        }

        for (kind, end) in self.heap.ends().into_iter().enumerate() {
            self.heap.constant[kind].extend((before[kind] < end).then_some(before[kind]..end));
        }
        let read = &mut self.heap.constants_read;
        read.resize(read.len().max(index + 1), None);
        read[index] = Some((value, fuel - self.fuel));
        self.join(aliases::within(&program.aliases, Root::Constant(index)))?;
        Ok(self.heap.constant_read(index).map_or(value, |(joined, _)| joined))
    }

    /// Whether it is still what thawing `stored` has made. It may say no to a value that is.
    pub(super) fn is_unchanged(&self, value: &Live, stored: &Value) -> bool {
        match (value, stored) {
            (Live::None, Value::None) => true,
            (Live::Bool(a), Value::Bool(b)) => a == b,
            (Live::Int(a), Value::Int(b)) => a == b,
            (Live::Request(a), Value::Request(b)) => a == b,
            (Live::Text(a), Value::Text(b)) => Arc::ptr_eq(&self.heap.texts[*a], b),
            (Live::Tuple(at), Value::Tuple(items)) | (Live::List(at), Value::List(items)) => {
                self.instance(value).is_none() && self.are_unchanged(*at, items)
            }
            (Live::Row(kind, at), Value::Row(row)) => {
                *kind == row.kind && self.are_unchanged(*at, &row.items)
            }
            (Live::Symbol(a), Value::Symbol(b)) => a == b,
            (_, Value::Object(object)) if object.class.kind != Kind::Dataclass => {
                self.instance(value).is_some_and(|(class, at)| {
                    *class == object.class && self.are_unchanged(at, &object.fields)
                })
            }
            (Live::Set(at), Value::Set(keys)) => self.heap.tables[*at].keys().eq(&**keys),
            (Live::Dict(at), Value::Dict(entries)) => {
                let Table { entries: own, order, missing, .. } = &self.heap.tables[*at];
                let mut pairs = own.iter().zip(&**entries);
                *missing == Missing::Raises
                    && own.len() == entries.len()
                    && order == entries.order()
                    && pairs.all(|((key, own), entry)| {
                        *key == entry.0 && self.is_unchanged(own, &entry.1)
                    })
            }
            _ => false,
        }
    }

    fn are_unchanged(&self, sequence: usize, stored: &[Value]) -> bool {
        let own = &self.heap.sequences[sequence];
        own.len() == stored.len()
            && own.iter().zip(stored).all(|(own, item)| self.is_unchanged(own, item))
    }

    /// A copy that can be stored. It may refer to functions, and to the node.
    pub(super) fn freeze_to_keep(&mut self, value: &Live) -> Outcome<Value> {
        self.frozen(value, Purpose::Keeping, 0)
    }

    /// A copy that can be sent.
    pub(super) fn freeze(&mut self, value: &Live) -> Outcome<Value> {
        self.frozen(value, Purpose::Outside, 0)
    }

    /// A copy that can be a key of a dict, or an item of a set.
    pub(super) fn key(&mut self, value: &Live) -> Outcome<Value> {
        self.frozen(value, Purpose::Key, 0)
    }

    pub(super) fn check_depth(&mut self, depth: u32) -> Outcome<()> {
        if depth > VALUE_DEPTH_MAX {
            return self.fail(format!(
                "This value contains itself, or nests more than {VALUE_DEPTH_MAX} deep."
            ));
        }
        self.pay(1)
    }

    fn frozen(&mut self, value: &Live, purpose: Purpose, depth: u32) -> Outcome<Value> {
        self.check_depth(depth)?;
        let is_key = purpose == Purpose::Key;
        Ok(match *value {
            Live::None => Value::None,
            Live::Bool(is) => Value::Bool(is),
            Live::Int(number) => Value::Int(number),
            Live::Text(_) => Value::Text(self.string(value)?),
            Live::Request(number) => Value::Request(number),
            Live::Tuple(_) | Live::Object(..)
                if let Some((class, at)) = self.instance(value)
                    && (!is_key || (class.is_frozen && !class.has_own_equality)) =>
            {
                let class = class.clone();
                let fields = self.frozen_items(at, purpose, depth)?;
                Value::Object(Arc::new(Object { class, fields }))
            }
            Live::Tuple(at) => Value::Tuple(self.frozen_items(at, purpose, depth)?),
            Live::Member(at) => {
                let member = self.heap.members[at].clone();
                self.pay(member.value.cells())?;
                Value::Member(member)
            }
            Live::Row(kind, at) if kind == RowKind::Bytes || !is_key => {
                Value::Row(Arc::new(Row { kind, items: self.frozen_items(at, purpose, depth)? }))
            }
            Live::Float(_) if is_key => {
                return self.fail("A float can't be in a set, or be a key of a dict, here.");
            }
            Live::Float(number) => Value::Float(number),
            Live::Object(..) => {
                return self.fail("Sets and the keys of dicts hold only what can't change. Use a tuple, or `@dataclass(frozen=True)` without `__eq__` and `__hash__`.");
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
            Live::List(at) => Value::List(self.frozen_items(at, purpose, depth)?),
            Live::Set(at) => {
                self.pay_for_keys(at)?;
                Value::Set(self.heap.tables[at].keys().cloned().collect())
            }
            Live::Dict(at) => {
                self.pay_for_keys(at)?;
                let Table { entries, order, missing, .. } = self.heap.tables[at].clone();
                let entry = |(key, value)| Ok((key, self.frozen(&value, purpose, depth + 1)?));
                let entries = entries.into_iter().map(entry).collect::<Outcome<_>>()?;
                let entries = Entries::new(entries, order);
                match missing {
                    Missing::Raises => Value::Dict(entries),
                    _ => Value::Defaulting(Arc::new(Defaulting { missing, entries })),
                }
            }
            Live::Node if purpose == Purpose::Keeping => Value::Symbol(Symbol::Node),
            Live::Disk if purpose == Purpose::Keeping => Value::Symbol(Symbol::Disk),
            Live::Symbol(symbol) if purpose == Purpose::Keeping || symbol == Symbol::Unset => {
                Value::Symbol(symbol)
            }
            Live::Node | Live::Disk | Live::Symbol(_) | Live::Row(..) => {
                return self.fail(format!("This is {}, which can't be sent.", value.noun()));
            }
            Live::View(..) | Live::Range(_) | Live::Cursor(_) => {
                return self.fail(format!(
                    "This is {}, which can't be stored or sent. Wrap it in `list(…)`.",
                    value.noun()
                ));
            }
        })
    }

    fn frozen_items(&mut self, at: usize, purpose: Purpose, depth: u32) -> Outcome<Arc<[Value]>> {
        let mut items = Vec::with_capacity(self.heap.sequences[at].len());
        while let Some(item) = self.heap.sequences[at].get(items.len()).cloned() {
            items.push(self.frozen(&item, purpose, depth + 1)?);
        }
        Ok(items.into())
    }
}
