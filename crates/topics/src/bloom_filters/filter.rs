//! The filters: Bloom (1970), counting (Fan, Cao, Almeida and Broder 2000), blocked (Putze, Sanders
//! and Singler 2007) and cuckoo (Fan, Andersen, Kaminsky and Mitzenmacher 2014). Knows no nodes.
//!
//! The cells of a filter follow from the changes made to it, in order. That short list is its
//! state, which is copied and hashed. The cells themselves are computed once and shared by all
//! copies, so that a run with a filter of 16 Mbit can be rewound within bounded memory.

use super::hashing::{Hashing, below, hash};
use super::sizing::{self, BITS_MAX, BLOCK_BITS, BUCKET, LOAD_MAX};
use engine::sim::Packed;
use std::cell::RefCell;
use std::hash::Hasher;
use std::rc::Rc;

/// Fingerprints that an insertion moves before it gives up (Fan et al. 2014, §6: 500).
const KICKS_MAX: u32 = 500;
/// Bits of a counter (Fan et al. 2000, §5.2: four suffice).
const COUNTER_BITS: u32 = 4;
/// Bits of a fingerprint.
const FINGERPRINT_BITS: (u32, u32) = (4, 24);
/// The factor between two sizes that are tried for a target.
const GROWTH: f64 = 1.02;
/// Seeds of further functions of a cuckoo filter: for the fingerprint, for its other bucket, for
/// which fingerprint to move.
const FINGERPRINT_SEED: u64 = 0x0001_F16E;
const OTHER_SEED: u64 = 0x0002_F16E;
const VICTIM_SEED: u64 = 0x0003_F16E;

/// What a filter is.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Kind {
    /// A cell is a bit; a key has k cells.
    Bloom,
    /// A cell is a counter of four bits, so that keys can be deleted.
    Counting,
    /// A Bloom filter in each block of 512 bits, and a key in one block: one cache miss instead of
    /// k.
    Blocked,
    /// A key has a fingerprint, in one of two buckets.
    Cuckoo,
}

/// All kinds, in the order of their indices.
pub const KINDS: [Kind; 4] = [Kind::Bloom, Kind::Counting, Kind::Blocked, Kind::Cuckoo];

impl Kind {
    /// As the page calls it.
    pub fn name(self) -> &'static str {
        match self {
            Kind::Bloom => "Bloom",
            Kind::Counting => "counting",
            Kind::Blocked => "blocked",
            Kind::Cuckoo => "cuckoo",
        }
    }
    /// Whether keys can be deleted.
    pub fn deletes(self) -> bool {
        matches!(self, Kind::Counting | Kind::Cuckoo)
    }
    /// The bits with which a filter of this kind has this false positive rate, by its own formula.
    /// That may be more than [`BITS_MAX`].
    pub(super) fn bits_for(self, keys: u64, rate: f64) -> u64 {
        let plain = sizing::bits_for(keys as f64, rate) as u64;
        match self {
            Kind::Bloom => plain,
            Kind::Counting => plain * u64::from(COUNTER_BITS),
            Kind::Blocked => blocked_bits_for(keys as f64, rate),
            Kind::Cuckoo => cuckoo_bits_for(keys, rate),
        }
    }
}

/// The formula has no inverse, so a plain filter's size grows until it is enough. Keeping that
/// filter's k saves a search at each size, and the best k errs no more.
fn blocked_bits_for(keys: f64, rate: f64) -> u64 {
    let block = f64::from(BLOCK_BITS);
    let in_blocks = |bits: f64| if bits < block { bits } else { libm::ceil(bits / block) * block };
    let plain = sizing::bits_for(keys, rate);
    let k = f64::from(sizing::best_k(keys, plain));

    let mut bits = in_blocks(plain);
    while sizing::blocked(keys, bits, k, block.min(bits)) > rate {
        bits = in_blocks(libm::ceil(bits * GROWTH));
    }
    bits as u64
}

/// The keys decide the number of slots, and the rate the length of a fingerprint.
fn cuckoo_bits_for(keys: u64, rate: f64) -> u64 {
    let slots = Shape::of(Kind::Cuckoo, BITS_MAX, keys).cells;
    let (shortest, longest) = FINGERPRINT_BITS;
    let is_enough = |bits: &u32| sizing::cuckoo(keys as f64, slots.into(), *bits) <= rate;
    u64::from(slots) * u64::from((shortest..longest).find(is_enough).unwrap_or(longest))
}

/// Kind and size of a filter.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Shape {
    /// What it is.
    pub kind: Kind,
    /// Number of cells.
    pub cells: u32,
    /// Bits of a cell.
    pub bits: u32,
}

impl Shape {
    /// A filter of this kind for this many keys, in at most this much memory. A cuckoo filter has as
    /// many buckets as the keys need, rounded up to a power of two (a key's second bucket is found
    /// by an exclusive or), and fingerprints as long as the memory then allows.
    pub fn of(kind: Kind, memory_bits: u32, keys: u64) -> Self {
        let memory = memory_bits.clamp(8, BITS_MAX);
        let (cells, bits) = match kind {
            Kind::Bloom => (memory, 1),
            Kind::Counting => (memory / COUNTER_BITS, COUNTER_BITS),
            Kind::Blocked if memory < BLOCK_BITS => (memory, 1),
            Kind::Blocked => (memory / BLOCK_BITS * BLOCK_BITS, 1),
            Kind::Cuckoo => {
                let needed = libm::ceil(keys as f64 / (f64::from(BUCKET) * LOAD_MAX))
                    .clamp(1.0, f64::from(BITS_MAX / 16)) as u32;
                let slots = needed.next_power_of_two() * BUCKET;
                (slots, (memory / slots).clamp(FINGERPRINT_BITS.0, FINGERPRINT_BITS.1))
            }
        };
        Shape { kind, cells, bits }
    }
    /// How many cells a key's cells are among: all, or those of a block.
    pub fn block(self) -> u32 {
        if self.kind == Kind::Blocked { self.cells.min(BLOCK_BITS) } else { self.cells }
    }
    /// The false positive rate with this many keys and functions, by the formula for its kind.
    pub fn expected_rate(self, keys: f64, k: u32) -> f64 {
        let (m, k) = (f64::from(self.cells), f64::from(k));
        match self.kind {
            Kind::Bloom | Kind::Counting => sizing::bloom(keys, m, k),
            Kind::Blocked => sizing::blocked(keys, m, k, f64::from(self.block())),
            Kind::Cuckoo => sizing::cuckoo(keys, m, self.bits),
        }
    }
    /// The number of functions that minimizes that rate.
    pub fn best_k(self, keys: f64) -> u32 {
        sizing::k_minimizing(|k| self.expected_rate(keys, k))
    }
    /// All cells together, in bits.
    pub fn memory_bits(self) -> u64 {
        u64::from(self.cells) * u64::from(self.bits)
    }
}

/// Rules that the reader may turn off.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Rules {
    /// A bit that is set is never cleared.
    pub bits_stay: bool,
    /// A counter that has reached its largest value stays there.
    pub counters_stick: bool,
    /// An insertion that finds no room is undone. Without this rule the last fingerprint that was
    /// moved is lost, as in the paper's algorithm 1.
    pub undo_kicks: bool,
}

/// A change: the keys `from .. from + count` are inserted or deleted, one after the other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Change {
    insert: bool,
    from: u64,
    count: u64,
    hashing: Hashing,
    rules: Rules,
}

/// The cells, and the changes that led to them.
#[derive(Debug, Default)]
struct Computed {
    shape: Option<Shape>,
    changes: Vec<Change>,
    cells: Packed,
}

/// A filter.
#[derive(Clone, Debug)]
pub struct Filter {
    shape: Shape,
    changes: Vec<Change>,
    computed: Rc<RefCell<Computed>>,
}

impl PartialEq for Filter {
    fn eq(&self, other: &Self) -> bool {
        self.shape == other.shape && self.changes == other.changes
    }
}

impl std::hash::Hash for Filter {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.shape.hash(state);
        self.changes.hash(state);
    }
}

impl Filter {
    /// An empty one.
    pub fn new(shape: Shape) -> Self {
        Filter { shape, changes: Vec::new(), computed: Rc::default() }
    }
    /// Its shape.
    pub fn shape(&self) -> Shape {
        self.shape
    }

    /// Inserts keys in order. Says how many found room.
    pub fn insert(&mut self, from: u64, count: u64, hashing: Hashing, rules: Rules) -> u64 {
        self.compute();
        let change = Change { insert: true, from, count, hashing, rules };
        let done = match self.computed.try_borrow_mut() {
            Ok(mut computed) => apply(&mut computed.cells, self.shape, change),
            Err(_) => 0,
        };
        self.note(Change { count: done, ..change });
        done
    }

    /// Deletes keys, whether or not they were inserted.
    pub fn remove(&mut self, from: u64, count: u64, hashing: Hashing, rules: Rules) {
        if self.shape.kind.deletes() || !rules.bits_stay {
            self.note(Change { insert: false, from, count, hashing, rules });
            self.compute();
        }
    }

    /// How many of the keys `from .. from + count` may be in it, the first that may, and the first
    /// that is not.
    pub fn count(
        &self,
        from: u64,
        count: u64,
        hashing: Hashing,
    ) -> (u64, Option<u64>, Option<u64>) {
        let (cells, shape) = (self.cells(), self.shape);
        let (mut yes, mut first_yes, mut first_no) = (0, None, None);
        for key in from..from.saturating_add(count) {
            if contains(&cells, shape, key, hashing) {
                yes += 1;
                first_yes = first_yes.or(Some(key));
            } else {
                first_no = first_no.or(Some(key));
            }
        }
        (yes, first_yes, first_no)
    }

    /// The false positive rate that follows from the cells in use, given `k` independent functions.
    pub fn rate_from_fill(&self, k: u32) -> f64 {
        let (cells, shape, block) = (self.cells(), self.shape, self.shape.block());
        if shape.kind == Kind::Cuckoo {
            return shape.expected_rate(cells.filled(0, shape.cells).into(), k);
        }
        let blocks = shape.cells / block;
        let fill =
            |at: u32| f64::from(cells.filled(at * block, (at + 1) * block)) / f64::from(block);
        (0..blocks).map(|at| libm::pow(fill(at), k.into())).sum::<f64>() / f64::from(blocks)
    }

    /// The cells.
    pub fn cells(&self) -> Packed {
        self.compute();
        self.computed.try_borrow().map(|computed| computed.cells.clone()).unwrap_or_default()
    }

    /// Adds a change to the list, or to the last one if it continues that.
    fn note(&mut self, change: Change) {
        let continues = |last: &Change| {
            Change { from: last.from, count: last.count, ..change } == *last
                && last.from + last.count == change.from
        };
        let mut known = [Some(&mut self.changes), None];
        let mut computed = self.computed.try_borrow_mut().ok();
        // An insertion has already changed the cells.
        if let (true, Some(computed)) = (change.insert, &mut computed) {
            known[1] = Some(&mut computed.changes);
        }
        for changes in known.into_iter().flatten().filter(|_| change.count > 0) {
            match changes.last_mut() {
                Some(last) if continues(last) => last.count += change.count,
                _ => changes.push(change),
            }
        }
    }

    /// Brings the shared cells to the changes of this copy: on from where they are, or from
    /// scratch.
    fn compute(&self) {
        let Ok(mut computed) = self.computed.try_borrow_mut() else { return };
        if computed.shape == Some(self.shape) && computed.changes == self.changes {
            return;
        }
        if computed.shape != Some(self.shape) || !leads_to(&computed.changes, &self.changes) {
            *computed = Computed {
                shape: Some(self.shape),
                changes: Vec::new(),
                cells: Packed::new(self.shape.bits, self.shape.cells),
            };
        }
        let last = computed.changes.len().saturating_sub(1);
        for (index, change) in self.changes.iter().enumerate().skip(last) {
            let done = computed.changes.get(index).map_or(0, |known| known.count);
            let rest = Change { from: change.from + done, count: change.count - done, ..*change };
            apply(&mut computed.cells, self.shape, rest);
        }
        computed.changes.clone_from(&self.changes);
    }
}

/// Whether `changes` continue where `known` ends.
fn leads_to(known: &[Change], changes: &[Change]) -> bool {
    let Some((last, before)) = known.split_last() else { return true };
    let Some(same) = changes.get(before.len()) else { return false };
    changes.starts_with(before)
        && Change { count: last.count, ..*same } == *last
        && last.count <= same.count
}

/// Makes a change to the cells. Says for how many keys it succeeded.
fn apply(cells: &mut Packed, shape: Shape, change: Change) -> u64 {
    for (done, key) in (change.from..change.from + change.count).enumerate() {
        let fits = match (shape.kind, change.insert) {
            (Kind::Cuckoo, true) => insert_cuckoo(cells, shape, key, change),
            (Kind::Cuckoo, false) => {
                remove_cuckoo(cells, shape, key, change.hashing);
                true
            }
            (_, true) => {
                cells_of(shape, key, change.hashing)
                    .for_each(|cell| raise(cells, cell, change.rules));
                true
            }
            (_, false) => {
                cells_of(shape, key, change.hashing)
                    .for_each(|cell| lower(cells, cell, change.rules));
                true
            }
        };
        if !fits {
            return done as u64;
        }
    }
    change.count
}

/// The cells of a key in a filter of the Bloom family, in the order of the functions.
pub fn cells_of(shape: Shape, key: u64, hashing: Hashing) -> impl Iterator<Item = u32> {
    let block = shape.block();
    let blocks = shape.cells / block.max(1);
    // The block is chosen by a function of its own.
    let first = if blocks > 1 { below(hash(key, !hashing.seed), blocks) * block } else { 0 };
    hashing.cells(key, block).map(move |cell| first + cell)
}

fn raise(cells: &mut Packed, cell: u32, rules: Rules) {
    let value = cells.get(cell);
    match value == cells.max() {
        true if cells.bits() == 1 || rules.counters_stick => {}
        // The counter wraps around.
        true => cells.set(cell, 0),
        false => cells.set(cell, value + 1),
    }
}

fn lower(cells: &mut Packed, cell: u32, rules: Rules) {
    let value = cells.get(cell);
    let is_stuck = cells.bits() > 1 && value == cells.max() && rules.counters_stick;
    if value > 0 && !is_stuck {
        cells.set(cell, value - 1);
    }
}

fn contains(cells: &Packed, shape: Shape, key: u64, hashing: Hashing) -> bool {
    match shape.kind {
        Kind::Cuckoo => {
            let (print, buckets) = buckets_of(shape, key, hashing);
            buckets.into_iter().any(|bucket| slots(bucket).any(|slot| cells.get(slot) == print))
        }
        _ => cells_of(shape, key, hashing).all(|cell| cells.get(cell) != 0),
    }
}

/// The fingerprint of a key, which is never 0, and its two buckets: h(x) and h(x) ⊕ h(fingerprint).
pub fn buckets_of(shape: Shape, key: u64, hashing: Hashing) -> (u64, [u32; 2]) {
    let count = (shape.cells / BUCKET).max(1);
    let print = 1 + hash(key, hashing.seed ^ FINGERPRINT_SEED) % ((1 << shape.bits) - 1);
    let first = below(hash(key, hashing.seed), count);
    (print, [first, other(first, print, count)])
}

/// The other bucket of a fingerprint; `count` is a power of two.
fn other(bucket: u32, print: u64, count: u32) -> u32 {
    bucket ^ below(hash(print, OTHER_SEED), count)
}

/// The cells of a bucket.
pub fn slots(bucket: u32) -> std::ops::Range<u32> {
    bucket * BUCKET..(bucket + 1) * BUCKET
}

/// Algorithm 1 of Fan et al. 2014. If it fails, the moves are undone.
fn insert_cuckoo(cells: &mut Packed, shape: Shape, key: u64, change: Change) -> bool {
    let count = (shape.cells / BUCKET).max(1);
    let (mut print, buckets) = buckets_of(shape, key, change.hashing);
    for bucket in buckets {
        if put(cells, bucket, print) {
            return true;
        }
    }
    let mut bucket = buckets.get((hash(key, VICTIM_SEED) & 1) as usize).copied().unwrap_or(0);
    let mut moved: Vec<(u32, u64)> = Vec::new();
    for kick in 0..KICKS_MAX {
        let victim = below(hash(print ^ (u64::from(kick) << 32), VICTIM_SEED), BUCKET);
        let slot = bucket * BUCKET + victim;
        let evicted = cells.get(slot);
        cells.set(slot, print);
        moved.push((slot, evicted));
        print = evicted;
        bucket = other(bucket, print, count);
        if put(cells, bucket, print) {
            return true;
        }
    }
    if change.rules.undo_kicks {
        moved.into_iter().rev().for_each(|(slot, evicted)| cells.set(slot, evicted));
    }
    !change.rules.undo_kicks
}

/// Puts a fingerprint into an empty cell of a bucket, if there is one.
fn put(cells: &mut Packed, bucket: u32, print: u64) -> bool {
    let empty = slots(bucket).find(|slot| cells.get(*slot) == 0);
    empty.inspect(|slot| cells.set(*slot, print)).is_some()
}

/// Algorithm 3: removes one copy of the fingerprint, whichever key it belongs to.
fn remove_cuckoo(cells: &mut Packed, shape: Shape, key: u64, hashing: Hashing) {
    let (print, buckets) = buckets_of(shape, key, hashing);
    let found = buckets.into_iter().flat_map(slots).find(|slot| cells.get(*slot) == print);
    if let Some(slot) = found {
        cells.set(slot, 0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ALL_RULES: Rules = Rules { bits_stay: true, counters_stick: true, undo_kicks: true };
    const HASHING: Hashing = Hashing::independent(7, 3);
    /// Keys that are never inserted.
    const ABSENT: u64 = 1 << 40;

    fn filled(kind: Kind, memory_bits: u32, keys: u64) -> Filter {
        let mut filter = Filter::new(Shape::of(kind, memory_bits, keys));
        assert_eq!(filter.insert(0, keys, HASHING, ALL_RULES), keys, "{kind:?}");
        filter
    }

    #[test]
    fn every_kind_finds_all_that_was_inserted_and_errs_as_often_as_theory_says() {
        const ASKED: u64 = 200_000;
        for kind in KINDS {
            let filter = filled(kind, 120_000, 10_000);
            assert_eq!(filter.count(0, 10_000, HASHING).0, 10_000, "{kind:?}");
            let theory = filter.shape().expected_rate(10_000.0, HASHING.k);
            let measured = filter.count(ABSENT, ASKED, HASHING).0 as f64 / ASKED as f64;
            println!("{kind:?}: {measured} measured, {theory} by theory");
            let from_fill = filter.rate_from_fill(HASHING.k);
            assert!(
                (measured - from_fill).abs() < 3.0 * (from_fill / ASKED as f64).sqrt(),
                "{kind:?}"
            );
            assert!(
                (measured - theory).abs() < 0.12 * theory + 0.0003,
                "{kind:?}: {measured} measured, {theory} by theory"
            );
        }
    }

    /// The lesson quotes both rates.
    #[test]
    fn six_keys_sized_for_one_percent_get_close_to_it_except_with_double_hashing() {
        let per_mille = |is_double| {
            let wrong = (0..100).map(|seed| {
                let hashing = Hashing { k: 7, seed, is_double };
                let mut filter = Filter::new(Shape::of(Kind::Bloom, 58, 6));
                filter.insert(0, 6, hashing, ALL_RULES);
                filter.count(ABSENT, 10_000, hashing).0
            });
            (wrong.sum::<u64>() + 500) / 1_000
        };
        assert_eq!([per_mille(false), per_mille(true)], [11, 30]);
    }

    #[test]
    fn what_was_taken_out_is_gone_and_what_was_not_is_still_there() {
        for kind in [Kind::Counting, Kind::Cuckoo] {
            let mut filter = filled(kind, 200_000, 10_000);
            filter.remove(0, 5_000, HASHING, ALL_RULES);
            assert_eq!(filter.count(5_000, 5_000, HASHING).0, 5_000, "{kind:?}");
            assert!(filter.count(0, 5_000, HASHING).0 < 500, "{kind:?}");
            filter.remove(5_000, 5_000, HASHING, ALL_RULES);
            assert_eq!(filter.cells().filled(0, u32::MAX), 0, "{kind:?}");
        }
    }

    #[test]
    fn each_rule_switched_off_loses_keys_that_are_there() {
        let lost =
            |filter: &Filter, from: u64, count: u64| count - filter.count(from, count, HASHING).0;
        let mut cleared = filled(Kind::Bloom, 10_000, 1_000);
        cleared.remove(0, 1, HASHING, ALL_RULES);
        assert_eq!(lost(&cleared, 0, 1_000), 0);
        cleared.remove(0, 1, HASHING, Rules { bits_stay: false, ..ALL_RULES });
        assert!(lost(&cleared, 1, 999) > 0);

        let overfilled = |rules| {
            let mut filter = Filter::new(Shape::of(Kind::Counting, 4_000, 1_000));
            filter.insert(0, 4_000, HASHING, rules);
            lost(&filter, 0, 4_000)
        };
        assert_eq!(overfilled(ALL_RULES), 0);
        assert!(overfilled(Rules { counters_stick: false, ..ALL_RULES }) > 0);

        let crammed = |rules| {
            let mut filter = Filter::new(Shape::of(Kind::Cuckoo, 12_000, 970));
            let done = filter.insert(0, 1_200, HASHING, rules);
            (done, lost(&filter, 0, done))
        };
        let (done, missing) = crammed(ALL_RULES);
        assert!((970..=1_024).contains(&done) && missing == 0, "{done} {missing}");
        let (done, missing) = crammed(Rules { undo_kicks: false, ..ALL_RULES });
        assert!(done == 1_200 && missing > 0, "{done} {missing}");
    }

    #[test]
    fn taking_out_what_was_never_put_in_loses_keys_of_others() {
        for kind in [Kind::Counting, Kind::Cuckoo] {
            let mut filter = filled(kind, 40_000, 4_000);
            let (_, wrong, _) = filter.count(ABSENT, 10_000, HASHING);
            filter.remove(wrong.unwrap(), 1, HASHING, ALL_RULES);
            filter.remove(wrong.unwrap(), 1, HASHING, ALL_RULES);
            assert!(filter.count(0, 4_000, HASHING).0 < 4_000, "{kind:?}");
        }
    }

    #[test]
    fn an_earlier_copy_has_its_own_cells_again_whatever_was_done_to_later_ones() {
        for kind in KINDS {
            let mut later = filled(kind, 16_000, 1_000);
            let earlier = later.clone();
            let cells = earlier.cells();
            later.insert(1_000, 200, HASHING, ALL_RULES);
            later.remove(0, 10, HASHING, ALL_RULES);
            later.insert(1_200, 20, Hashing { k: 3, ..HASHING }, ALL_RULES);
            let after = later.cells();
            assert_eq!(earlier.cells(), cells, "{kind:?}");
            assert_eq!(later.cells(), after, "{kind:?}");
            let mut again = earlier.clone();
            assert_eq!(again, earlier);
            again.insert(1_000, 150, HASHING, ALL_RULES);
            again.insert(1_150, 50, HASHING, ALL_RULES);
            assert_eq!(again.changes.len(), 1, "ranges that continue one another are one change");
        }
    }
}
