//! The node's attributes during a call.

use super::Machine;
use super::heap::{Live, SHIFTS_PER_FUEL};
use crate::Node;
use crate::aliases::{self, Alias, Aliases, Root};
use crate::limits::STATE_CELLS_MAX;
use crate::mistake::{At, Outcome};
use crate::sort::sorted;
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
        Root::of_attribute(self.is_disk, self.attribute)
    }
}

impl Machine<'_> {
    fn touched(&mut self, is_disk: bool, attribute: usize) -> Option<&mut Touched> {
        self.touched.iter_mut().find(|one| one.attribute == attribute && one.is_disk == is_disk)
    }

    fn is_touched(&self, root: Root) -> bool {
        self.touched.iter().any(|touched| touched.root() == root)
    }

    /// Copies a stored attribute into the heap, unless it is there.
    fn thaw_attribute(&mut self, node: &Node, root: Root) -> Outcome<()> {
        let (Root::Disk(attribute) | Root::Memory(attribute)) = root else { return Ok(()) };
        let is_disk = matches!(root, Root::Disk(_));
        if let Some(stored) = node.store(is_disk).get(attribute).filter(|_| !self.is_touched(root))
        {
            let value = self.thaw(stored)?;
            self.touched.push(Touched { is_disk, attribute, value, at: self.at });
        }
        Ok(())
    }

    /// Thaws an attribute together with all others that a change to it may show in.
    fn touch(&mut self, node: &Node, root: Root) -> Outcome<()> {
        let first = self.touched.len();
        self.thaw_attribute(node, root)?;
        let all = node.aliases.all();
        if all.is_empty() {
            return Ok(());
        }

        let mut next = first;
        while let Some(root) = self.touched.get(next).map(Touched::root) {
            self.pay(all.len() / SHIFTS_PER_FUEL)?;
            for Alias { place, home } in all {
                if place.root == root {
                    self.thaw_attribute(node, home.root)?;
                } else if home.root == root {
                    self.thaw_attribute(node, place.root)?;
                }
            }
            next += 1;
        }
        (first..next)
            .try_for_each(|index| self.join(aliases::within(all, self.touched[index].root())))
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
        self.touch(node, Root::of_attribute(is_disk, index))?;
        if let Some(touched) = self.touched(is_disk, index) {
            return Ok(touched.value);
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
        // The old value may be the home of others, which then need another.
        let root = Root::of_attribute(is_disk, attribute);
        if let Some(node) = self.node.filter(|_| !self.is_touched(root)) {
            self.pay(node.aliases.all().len() / SHIFTS_PER_FUEL)?;
            if node.aliases.all().iter().any(|alias| alias.home.root == root) {
                self.touch(node, root)?;
            }
        }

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

        if let Some(aliases) = self.new_aliases(before.aliases.all())? {
            after.get_or_insert_with(|| before.clone()).aliases = aliases;
        }
        Ok(after)
    }

    /// `None` if the call has left the aliases as they were. An attribute that it has not touched
    /// shares nothing with those that it has, apart from constants.
    fn new_aliases(&mut self, old: &[Alias]) -> Outcome<Option<Aliases>> {
        let mut all = self.find_aliases(None);
        let is_same = |root| aliases::within(&all, root) == aliases::within(old, root);
        if self.touched.iter().map(Touched::root).all(is_same) {
            return Ok(None);
        }

        all.extend(old.iter().filter(|alias| !self.is_touched(alias.place.root)).cloned());
        // Fuel bounds the memory of a search, so it pays for what is stored.
        let size = |alias: &Alias| 1 + (alias.place.path.len() + alias.home.path.len()) / 2;
        self.pay(all.iter().map(size).sum())?;
        Ok(Some(Aliases::new(sorted(&all, &|a, b| a.place.cmp(&b.place)))))
    }
}
