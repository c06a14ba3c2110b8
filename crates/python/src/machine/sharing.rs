//! Finds the changeable values that a call leaves in two places. Storing the node makes copies of
//! them, which CPython would not. No fuel pays for this: it only visits what the call has copied.

use super::Machine;
use super::heap::Live;
use crate::classes::{Kind, RowKind};
use crate::{Sharing, limits::SHARINGS_MAX};

/// Characters of a key in the name of a place.
const KEY_CHARS_MAX: usize = 30;

/// A name through which values outlive a call. The lower one is the better home for a value.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Root {
    Constant(usize),
    Disk(usize),
    Memory(usize),
}

/// A container, and one way to reach it.
#[derive(Clone, Copy)]
struct Place {
    value: Live,
    root: Root,
    /// The index of the place that holds it, and its position there.
    parent: Option<(usize, usize)>,
}

/// What a search has reached. The heap keeps its room from call to call.
#[derive(Default)]
pub struct Reached {
    places: Vec<Place>,
    /// For each sequence, and each table, the index of its first place.
    first: [Vec<Option<usize>>; 2],
}

impl Machine<'_> {
    /// One sharing for each pair of roots that has any, at the end of the function with this name.
    pub(super) fn find_sharings(&mut self, function: &str) -> Vec<Sharing> {
        let mut reached = std::mem::take(&mut self.heap.reached);
        let pairs = self.shared_pairs(&mut reached);
        let sharings = pairs.into_iter().map(|pair| self.sharing(function, &reached.places, pair));
        let sharings = sharings.collect();
        self.heap.reached = reached;
        sharings
    }

    /// Searches breadth first, so that places have their shortest names.
    fn shared_pairs(&self, Reached { places, first }: &mut Reached) -> Vec<[Place; 2]> {
        let reach = |places: &mut Vec<Place>, value: Live, root, parent| {
            if value.container().is_some() {
                places.push(Place { value, root, parent });
            }
        };
        let mut pairs: Vec<[Place; 2]> = Vec::new();
        places.clear();
        self.touched.iter().for_each(|own| reach(places, own.value, own.root(), None));
        if places.is_empty() {
            return pairs;
        }
        for (constant, value) in &self.heap.constants_read {
            reach(places, *value, Root::Constant(*constant), None);
        }
        for (first, count) in first.iter_mut().zip(self.heap.ends()) {
            first.clear();
            first.resize(count, None);
        }

        for index in 0.. {
            let Some(&place) = places.get(index).filter(|_| pairs.len() < SHARINGS_MAX) else {
                break;
            };
            let Some((is_table, at)) = place.value.container() else { continue };
            let earlier = *first[usize::from(is_table)][at].get_or_insert(index);
            if earlier != index && self.can_change(&place.value) {
                let mut pair = [places[earlier], place];
                // What has a key can be found by it, so the other place needs only that key.
                let rank = |own: &Place| {
                    let is_memory = matches!(own.root, Root::Memory(_));
                    (is_memory, is_memory && keyed_by(places, own).is_none(), own.root)
                };
                if rank(&pair[1]) < rank(&pair[0]) {
                    pair.reverse();
                }
                let roots = |pair: &[Place; 2]| pair.map(|own| own.root);
                if pairs.iter().all(|known| roots(known) != roots(&pair)) {
                    pairs.push(pair);
                }
            } else if is_table {
                for (position, (_, item)) in self.heap.tables[at].entries.iter().enumerate() {
                    reach(places, *item, place.root, Some((index, position)));
                }
            } else {
                for (position, item) in self.heap.sequences[at].iter().enumerate() {
                    reach(places, *item, place.root, Some((index, position)));
                }
            }
        }
        pairs
    }

    /// Whether the container itself can change, whatever is within it.
    fn can_change(&self, container: &Live) -> bool {
        match container {
            Live::Object(class, _) => !self.heap.classes[*class].is_frozen,
            _ => !matches!(container, Live::Tuple(_) | Live::Row(RowKind::Bytes, _)),
        }
    }

    fn equals_only_itself(&self, value: &Live) -> bool {
        self.class_of(value).is_some_and(|class| {
            let mut classes = self.program.lineage(class).map(|own| &own.class);
            classes.all(|class| class.kind == Kind::Plain && !class.has_own_equality)
        })
    }

    fn root_name(&self, root: Root) -> String {
        match root {
            Root::Constant(index) => self.program.constants[index].0.clone(),
            Root::Disk(index) => format!("node.disk.{}", self.program.attributes[index]),
            Root::Memory(index) => format!("node.{}", self.program.attributes[index]),
        }
    }

    /// `node.calls[3].acks`.
    fn place_name(&self, places: &[Place], place: &Place) -> String {
        let Some((parent, position)) = place.parent else { return self.root_name(place.root) };
        let name = self.place_name(places, &places[parent]);
        match places[parent].value {
            ref holder if let Some((class, _)) = self.instance(holder) => {
                format!("{name}.{}", class.fields[position])
            }
            Live::Dict(at) => {
                format!("{name}[{}]", self.heap.tables[at].entries[position].0.brief(KEY_CHARS_MAX))
            }
            _ => format!("{name}[{position}]"),
        }
    }

    /// What to call a changeable value, and an expression that makes a new one.
    fn noun_and_maker(&self, value: &Live) -> (String, String) {
        let noun = value.noun().trim_start_matches("a ");
        match self.instance(value) {
            Some((class, _)) => (format!("`{}`", class.name), format!("{}(…)", class.name)),
            None => (noun.to_owned(), format!("{noun}(…)")),
        }
    }

    #[cold]
    fn sharing(&self, function: &str, places: &[Place], pair: [Place; 2]) -> Sharing {
        let [home, other] = pair.map(|place| self.place_name(places, &place));
        let [home_parent, other_parent] = pair.map(|place| place.parent.map(|(index, _)| index));
        let (noun, maker) = self.noun_and_maker(&pair[0].value);
        let copy = format!("For a separate one, store `copy.deepcopy({home})`.");
        let unequal = if self.equals_only_itself(&pair[0].value) {
            ", and `==` finds them unequal"
        } else {
            ""
        };
        let is_constant = matches!(pair[0].root, Root::Constant(_));

        let advice = match keyed_by(places, &pair[0]).filter(|_| !is_constant) {
            Some(holder) if home_parent == other_parent => {
                let each = match holder.value {
                    Live::Dict(_) => format!("{{key: {maker} for key in keys}}"),
                    _ => format!("[{maker} for _ in range(n)]"),
                };
                format!(
                    "For separate ones, make each on its own, as in `{each}`. To share one, keep it in one attribute of `node`."
                )
            }
            Some(holder) => {
                let key = if matches!(holder.value, Live::Dict(_)) { "key" } else { "index" };
                let holder = self.place_name(places, holder);
                format!(
                    "To share it, store only its {key} in `{other}`, and write `{holder}[{other}]`. {copy}"
                )
            }
            None => {
                let is_field =
                    other_parent.is_some_and(|at| matches!(places[at].value, Live::Object(..)));
                let pass = if is_field { ", or pass it to the methods that need it" } else { "" };
                format!("To share it, drop `{other}` and write `{home}` instead{pass}. {copy}")
            }
        };
        Sharing {
            names: pair.map(|place| self.root_name(place.root)),
            says: format!(
                "`{function}` left one {noun} in both `{home}` and `{other}`. Unlike in Python, they became copies when it ended, so a change to one doesn't show in the other{unequal}. {advice}"
            ),
        }
    }
}

/// The list, deque, or dict of which the place is an item.
fn keyed_by<'a>(places: &'a [Place], place: &Place) -> Option<&'a Place> {
    let holder = &places[place.parent?.0];
    matches!(holder.value, Live::List(_) | Live::Row(..) | Live::Dict(_)).then_some(holder)
}
