//! Copies values at rest into the heap, and back out of it.

use super::Machine;
use super::heap::{Heap, Live, Table, add};
use crate::classes::Missing;
use crate::limits::VALUE_DEPTH_MAX;
use crate::mistake::Outcome;
use crate::{Defaulting, Object, Value};
use std::sync::Arc;

impl Machine<'_> {
    /// A copy that the call may change.
    pub(super) fn thaw(&mut self, value: &Value) -> Outcome<Live> {
        Ok(match value {
            Value::None => Live::None,
            Value::Bool(is) => Live::Bool(*is),
            Value::Int(number) => Live::Int(*number),
            Value::Text(text) => self.kept(text.clone()),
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
        })
    }

    fn thaw_items(&mut self, items: &[Value]) -> Outcome<usize> {
        let mut thawed = self.heap.spare_items.take();
        for item in items {
            thawed.push(self.thaw(item)?);
        }
        self.sequence(thawed)
    }

    fn thaw_dict(&mut self, entries: &[(Value, Value)], missing: Missing) -> Outcome<Live> {
        let mut thawed = self.heap.spare_entries.take();
        for (key, value) in entries {
            thawed.push((key.clone(), self.thaw(value)?));
        }
        self.table(Table { entries: thawed, version: 0, missing }).map(Live::Dict)
    }

    /// A copy of a constant, which the call may not change.
    pub(super) fn thaw_constant(&mut self, value: &Value) -> Outcome<Live> {
        let ends = |heap: &Heap| [heap.sequences.len(), heap.tables.len()];
        let (before, value) = (ends(&self.heap), self.thaw(value)?);
        for (kind, end) in ends(&self.heap).into_iter().enumerate() {
            self.heap.constant[kind].extend((before[kind] < end).then_some(before[kind]..end));
        }
        Ok(value)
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
                let own = &self.heap.sequences[*at];
                own.len() == items.len()
                    && own.iter().zip(&**items).all(|(own, item)| self.is_unchanged(own, item))
            }
            (Live::Set(at), Value::Set(keys)) => self.heap.tables[*at].keys().eq(&**keys),
            (Live::Dict(at), Value::Dict(entries)) => {
                let Table { entries: own, missing, .. } = &self.heap.tables[*at];
                let mut pairs = own.iter().zip(&**entries);
                *missing == Missing::Raises
                    && own.len() == entries.len()
                    && pairs.all(|((key, own), entry)| {
                        *key == entry.0 && self.is_unchanged(own, &entry.1)
                    })
            }
            _ => false,
        }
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
            Live::Member(at) => {
                let member = self.heap.members[at].clone();
                self.pay(member.value.cells())?;
                Value::Member(member)
            }
            Live::Object(class, at) if self.heap.classes[class].is_frozen || !is_key => {
                let fields = self.frozen_items(at, is_key, depth)?;
                Value::Object(Arc::new(Object { class: self.heap.classes[class].clone(), fields }))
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
                Value::Set(self.heap.tables[at].keys().cloned().collect())
            }
            Live::Dict(at) => {
                self.pay_for_keys(at)?;
                let Table { entries, missing, .. } = self.heap.tables[at].clone();
                let entry = |(key, value)| Ok((key, self.frozen(&value, false, depth + 1)?));
                let entries = entries.into_iter().map(entry).collect::<Outcome<_>>()?;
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
}
