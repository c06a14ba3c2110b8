//! The node's attributes during a call.

use super::Machine;
use super::heap::Live;
use super::sharing::Root;
use crate::Node;
use crate::limits::STATE_CELLS_MAX;
use crate::mistake::{At, Outcome};
use crate::syntax::{Attribute, Exception, Field};

/// An attribute that the call has read or set.
#[derive(Clone, Copy)]
pub struct Touched {
    is_disk: bool,
    attribute: usize,
    pub value: Live,
    /// Where it was last set or first read, which is where a mistake in storing it is reported.
    at: At,
}

impl Touched {
    pub fn root(&self) -> Root {
        if self.is_disk { Root::Disk(self.attribute) } else { Root::Memory(self.attribute) }
    }
}

impl Machine<'_> {
    fn touched(&mut self, is_disk: bool, attribute: usize) -> Option<&mut Touched> {
        self.touched.iter_mut().find(|one| one.attribute == attribute && one.is_disk == is_disk)
    }

    /// Whether the node or its disk has this attribute now.
    pub(super) fn is_stored(&mut self, is_disk: bool, field: Field) -> bool {
        let Field::Stored(index) = field else { return !is_disk };
        self.touched(is_disk, index).is_some()
            || self.node.is_some_and(|node| node.store(is_disk).get(index).is_some())
    }

    pub(super) fn attribute(&mut self, subject: &Live, attribute: &Attribute) -> Outcome<Live> {
        let (is_disk, name) = (matches!(subject, Live::Disk), &attribute.name);
        if !matches!(subject, Live::Node | Live::Disk) {
            return self.field(subject, name);
        }
        let (node, index) = match (self.node.filter(|_| !is_disk), self.node, attribute.field) {
            (Some(node), _, Field::Id) => return Ok(Live::Int(node.id.into())),
            (Some(node), _, Field::Count) => return Ok(Live::Int(node.count.into())),
            (Some(_), _, Field::Disk) => return Ok(Live::Disk),
            (_, Some(node), Field::Stored(index)) => (node, index),
            _ => {
                return self.fail(format!("The disk has no `{name}`. Did you mean `node.{name}`?"));
            }
        };
        if let Some(touched) = self.touched(is_disk, index) {
            return Ok(touched.value);
        }
        if let Some(stored) = node.store(is_disk).get(index) {
            let value = self.thaw(stored)?;
            self.touched.push(Touched { is_disk, attribute: index, value, at: self.at });
            return Ok(value);
        }
        let [own, other] = if is_disk { ["node.disk", "node"] } else { ["node", "node.disk"] };
        let is_elsewhere =
            node.store(!is_disk).get(index).is_some() || self.touched(!is_disk, index).is_some();
        self.raise(Exception::ATTRIBUTE, match (is_elsewhere, is_disk) {
            (true, _) => format!("`{own}.{name}` is not set. Did you mean `{other}.{name}`?"),
            (false, true) => format!("`{own}.{name}` is not set yet. Set it in `on_first_start`."),
            (false, false) => format!(
                "`{own}.{name}` is not set. Set it in `on_start`, which also runs after a crash."
            ),
        })
    }

    pub(super) fn set_attribute(
        &mut self,
        subject: &Live,
        attribute: &Attribute,
        value: Live,
    ) -> Outcome<()> {
        let (is_disk, at) = (matches!(subject, Live::Disk), self.at);
        if !matches!(subject, Live::Node | Live::Disk) {
            return self.set_field(subject, &attribute.name, value);
        }
        let Field::Stored(attribute) = attribute.field else {
            return self.fail(format!("`node.{}` can't be changed.", attribute.name));
        };
        let new = Touched { is_disk, attribute, value, at };
        match self.touched(is_disk, attribute) {
            Some(touched) => *touched = new,
            None => self.touched.push(new),
        }
        Ok(())
    }

    /// The node with all that the call has changed; `None` if that is nothing.
    pub(super) fn node_after(&mut self) -> Outcome<Option<Node>> {
        let Some(before) = self.node else { return Ok(None) };
        let (mut after, mut largest) = (None, (0, self.at));
        for index in 0..self.touched.len() {
            let Touched { is_disk, attribute, value, at } = self.touched[index];
            let fuel = self.fuel;
            self.at = at;
            match before.store(is_disk).get(attribute) {
                Some(stored) if self.is_unchanged(&value, stored) => self.pay(stored.cells())?,
                _ => {
                    let node = after.get_or_insert_with(|| before.clone());
                    let store = if is_disk { &mut node.disk } else { &mut node.memory };
                    store.put(attribute, self.freeze_to_keep(&value)?);
                }
            }
            if fuel - self.fuel > largest.0 {
                largest = (fuel - self.fuel, at);
            }
        }
        if after.as_ref().is_some_and(|node| node.cells() > STATE_CELLS_MAX) {
            (self.at, self.is_too_large) = (largest.1, true);
            return self.fail(format!(
                "A node can keep at most {STATE_CELLS_MAX} values, and this makes more."
            ));
        }
        Ok(after)
    }
}
