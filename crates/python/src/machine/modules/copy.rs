//! The module `copy`.

use crate::machine::Machine;
use crate::machine::calls::Builtin;
use crate::machine::heap::Live;
use crate::mistake::Outcome;
use std::collections::BTreeMap;

pub static FUNCTIONS: &[Builtin] = &[
    Builtin::new("copy", 1..=1, |m, a| m.copied(a.get(0))),
    Builtin::new("deepcopy", 1..=1, |m, a| m.deep_copy(a.get(0), &mut BTreeMap::new(), 0)),
];

impl Machine<'_> {
    /// A new container with the same items.
    pub(in crate::machine) fn copied(&mut self, value: &Live) -> Outcome<Live> {
        let items = |m: &mut Self, at: usize| m.sequence(m.heap.sequences[at].clone());
        let table = |m: &mut Self, at: usize| m.table(m.heap.tables[at].clone());
        match *value {
            _ if let Some((class, at)) = self.instance(value) => {
                let class = class.clone();
                items(self, at).map(|fields| self.object(&class, fields))
            }
            Live::Tuple(at) => items(self, at).map(Live::Tuple),
            Live::List(at) => items(self, at).map(Live::List),
            Live::Row(kind, at) => items(self, at).map(|at| Live::Row(kind, at)),
            Live::Set(at) => table(self, at).map(Live::Set),
            Live::Dict(at) => table(self, at).map(Live::Dict),
            Live::Node | Live::Disk | Live::View(..) | Live::Cursor(_) | Live::Exception(_) => {
                self.fail(format!("This is {}, which can't be copied.", value.noun()))
            }
            _ => Ok(*value),
        }
    }

    /// What is reached twice is copied once: `made` has the copy of each sequence and table.
    pub(super) fn deep_copy(
        &mut self,
        value: &Live,
        made: &mut BTreeMap<(bool, usize), Live>,
        depth: u32,
    ) -> Outcome<Live> {
        self.check_depth(depth)?;
        let Some(original) = value.container() else { return self.copied(value) };
        if let Some(copy) = made.get(&original) {
            return Ok(*copy);
        }
        let copy = self.copied(value)?;
        made.insert(original, copy);
        match copy.container() {
            Some((true, table)) => {
                for place in 0..self.heap.tables[table].entries.len() {
                    let item = self.heap.tables[table].value(place);
                    self.heap.tables[table].entries[place].1 =
                        self.deep_copy(&item, made, depth + 1)?;
                }
            }
            Some((false, sequence)) => {
                for place in 0..self.heap.sequences[sequence].len() {
                    let item = self.heap.sequences[sequence][place];
                    self.heap.sequences[sequence][place] =
                        self.deep_copy(&item, made, depth + 1)?;
                }
            }
            None => {}
        }
        Ok(copy)
    }
}
