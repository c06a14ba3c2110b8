//! Keeps a value with several names one value: finds the [aliases](crate::aliases) when a call ends,
//! and joins their copies when the next one needs them. No fuel pays for the walk or the joining,
//! which only visit what the call has paid to copy.

use super::Machine;
use super::heap::{Heap, Live, add};
use crate::aliases::{Alias, Place, Root};
use crate::classes::RowKind;
use crate::mistake::Outcome;

/// One way to reach a container.
#[derive(Clone, Copy)]
enum Visit {
    Root(Root),
    /// The index of the visit to the container that holds it, and its position there.
    Item(usize, usize),
}

/// A walk through all that outlives a call. The heap keeps its room from call to call.
#[derive(Default)]
pub struct Walk {
    roots: Vec<(Root, Live)>,
    visits: Vec<Visit>,
    /// For each sequence, and each table, the index of the first visit.
    first: [Vec<Option<usize>>; 2],
    /// The later visits to changeable containers, each with the first.
    repeats: Vec<[usize; 2]>,
}

impl Walk {
    fn place(&self, mut visit: usize) -> Place {
        let mut path = Vec::new();
        loop {
            match self.visits[visit] {
                Visit::Root(root) => {
                    path.reverse();
                    return Place { root, path };
                }
                Visit::Item(parent, position) => {
                    path.push(position);
                    visit = parent;
                }
            }
        }
    }
}

impl Machine<'_> {
    /// The aliases within the attributes that the call has touched, or within the `constant` that it
    /// has made, sorted. All of those must have been frozen, which refuses cycles and deep nesting.
    pub(super) fn find_aliases(&mut self, constant: Option<(Root, Live)>) -> Vec<Alias> {
        let mut walk = std::mem::take(&mut self.heap.walk);
        walk.roots.clear();
        let attributes = self.touched.iter().map(|touched| (touched.root(), touched.value));
        for (root, value) in attributes.chain(constant) {
            if value.container().is_some() {
                let turn = walk.roots.partition_point(|(other, _)| *other < root);
                walk.roots.insert(turn, (root, value));
            }
        }
        let aliases = if walk.roots.is_empty() { Vec::new() } else { self.walk_roots(&mut walk) };
        self.heap.walk = walk;
        aliases
    }

    fn walk_roots(&self, walk: &mut Walk) -> Vec<Alias> {
        walk.visits.clear();
        for (first, count) in walk.first.iter_mut().zip(self.heap.ends()) {
            first.clear();
            first.resize(count, None);
        }

        for (index, read) in self.heap.constants_read.iter().enumerate() {
            if let Some((value, _)) = read {
                self.visit(walk, value, Visit::Root(Root::Constant(index)));
            }
        }
        // The program has the aliases among its constants.
        walk.repeats.clear();
        for turn in 0..walk.roots.len() {
            let (root, value) = walk.roots[turn];
            self.visit(walk, &value, Visit::Root(root));
        }

        let alias = |[later, first]: &[usize; 2]| Alias {
            place: walk.place(*later),
            home: walk.place(*first),
        };
        walk.repeats.iter().map(alias).collect()
    }

    fn visit(&self, walk: &mut Walk, value: &Live, visit: Visit) {
        let Some((is_table, at)) = value.container() else { return };
        let index = add(&mut walk.visits, visit);
        // No program can tell whether two tuples are one, so only what they hold counts.
        if self.can_change(value) {
            let first = *walk.first[usize::from(is_table)][at].get_or_insert(index);
            if first != index {
                return walk.repeats.push([index, first]);
            }
        }

        let mut visit_item = |position, item: &Live| {
            if item.container().is_some() {
                self.visit(walk, item, Visit::Item(index, position));
            }
        };
        if is_table {
            let entries = self.heap.tables[at].entries.iter();
            entries.enumerate().for_each(|(position, (_, item))| visit_item(position, item));
        } else {
            let items = self.heap.sequences[at].iter();
            items.enumerate().for_each(|(position, item)| visit_item(position, item));
        }
    }

    /// Whether the container itself can change, whatever is within it.
    fn can_change(&self, container: &Live) -> bool {
        match container {
            Live::Object(class, _) => !self.heap.classes[*class].is_frozen,
            _ => !matches!(container, Live::Tuple(_) | Live::Row(RowKind::Bytes, _)),
        }
    }

    /// Puts the value of each home in place of its copy. The roots of the places, and the attributes
    /// of the homes, must have just been thawed.
    pub(super) fn join(&mut self, aliases: &[Alias]) -> Outcome<()> {
        for Alias { place, home } in aliases {
            if let Root::Constant(index) = home.root
                && self.heap.constant_read(index).is_none()
            {
                self.descend()?;
                self.thaw_constant(index)?;
                self.depth -= 1;
            }
            let value = self.held_at(home).copied();
            match value.zip(self.held_at(place)) {
                Some((value, slot)) => *slot = value,
                None => return self.fail("This node was made by another program."),
            }
        }
        Ok(())
    }

    fn held_at(&mut self, Place { root, path }: &Place) -> Option<&mut Live> {
        let Heap { sequences, tables, constants_read, .. } = &mut self.heap;
        let of_root = match *root {
            Root::Constant(index) => &mut constants_read.get_mut(index)?.as_mut()?.0,
            _ => &mut self.touched.iter_mut().find(|touched| touched.root() == *root)?.value,
        };
        let Some((last, before)) = path.split_last() else { return Some(of_root) };

        let mut holder = *of_root;
        for position in before {
            holder = match holder.container()? {
                (true, at) => tables[at].entries.get(*position)?.1,
                (false, at) => *sequences[at].get(*position)?,
            };
        }
        match holder.container()? {
            (true, at) => Some(&mut tables[at].entries.get_mut(*last)?.1),
            (false, at) => sequences[at].get_mut(*last),
        }
    }
}
