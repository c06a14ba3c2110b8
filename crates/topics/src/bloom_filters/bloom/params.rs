//! What the reader may set, and what follows from it for the filters.

use crate::bloom_filters::filter::{KINDS, Kind, Rules, Shape};
use crate::bloom_filters::hashing::Hashing;
use crate::bloom_filters::sizing::{BITS_MAX, HASHES_MAX};
use engine::sim::tuning::{Changed, Settings, Tuning};
use engine::sim::{Params, params};

/// The options of the param `keys`, except the last.
const KEYS: [u64; 7] = [6, 100, 1_000, 10_000, 15_000, 100_000, 1_000_000];
/// The options of the param `target`.
const TARGETS: [f64; 5] = [0.1, 0.03, 0.01, 0.001, 0.000_1];
/// Keys in all filters together: a filter has to be rebuilt in a moment.
const INSERTED_MAX: u64 = 1_200_000;

const BITS_MIN: u32 = 8;

const DENIED: &str = "no-false-negative";

params! {
    /// How many keys a filter is made for. Its memory is this number times the bits per key.
    PLANNED = keys("Planned keys"):
        choice ["6", "100", "1,000", "10,000", "15,000", "100,000", "1,000,000", "custom"],
        default "10,000";

    /// Memory for each planned key. A filter has 16 Mbit at most.
    BITS_PER_KEY = bits_per_key("Bits per key"): 1..=32 bits, default 10;

    /// How many cells a key sets, and how many must be set for a yes. A cuckoo filter ignores it.
    pub HASHES = hashes("Hash functions (k)"): 1..=(HASHES_MAX as i64), default 7;

    /// Set bits and functions yourself, or have them computed so that node 1's filter meets the
    /// target, as far as 16 Mbit allow. A computed k is the best one for each kind of filter.
    SIZE_BY = size_by("Size by"): choice ["bits and functions", "target", "bits, with the best k"];

    /// The false positive rate to aim at: how many absent keys may get a “probably present”.
    TARGET = target("Target"): choice ["10%", "3%", "1%", "0.1%", "0.01%"], default "1%";

    /// In percent of the planned keys; above 100% a filter is overfilled. All filters together hold
    /// 1.2 million keys at most.
    INSERTED = inserted("Keys inserted"): 0..=500 "%", default 100;

    /// Further nodes get the next kinds in this list. All filters get the same amount of memory.
    KIND = kind("Filter at node 1"): choice ["Bloom", "counting", "blocked", "cuckoo"];

    /// On: once all keys are in, each batch of new keys replaces the oldest, so the set keeps its
    /// size.
    pub EXPIRE = expire("Delete old keys as new ones come"): toggle;

    /// The client asks for each absent key once. The more answers, the narrower the confidence interval.
    pub ASKED = asked("Absent keys asked for at a time"): 1..=5_000, default 1_000;

    /// Another seed gives other functions of the same kind: different false positives, and in a
    /// large filter about as many.
    HASH_SEED = hash_seed("Seed of the hash functions"): 0..=99;

    /// Several keys may share a bit. Without this rule deleting a key from a Bloom or a blocked
    /// filter clears its bits, and the filter denies other keys.
    BITS_STAY = bits_stay("A bit that is set stays set"): rule protects DENIED;

    /// Without this rule a filter also deletes keys that were never inserted: a counting filter
    /// takes counts from other keys, a cuckoo filter another key's fingerprint.
    pub DELETE_MEMBERS = delete_members("Delete only what is there"): rule protects DENIED;

    /// A four-bit counter stops at 15. With this rule it stays there forever. Without it the
    /// counter wraps around to 0, and the filter denies keys.
    COUNTERS_STICK = counters_stick("A full counter stays full"): rule protects DENIED;

    /// A cuckoo filter gives up after 500 moves and reports that it is full. Without this rule the
    /// last fingerprint that was moved is lost, whichever key it belongs to.
    UNDO_KICKS = undo_kicks("Undo an insertion that finds no room"): rule protects DENIED;

    /// Without this rule a filter keeps the cells that the old functions set, but looks keys up by
    /// the new ones.
    pub REBUILD = rebuild("Rebuild when the functions change"): rule protects DENIED;

    /// Filters are in memory, keys are on disk. Without this rule a filter starts out empty beside
    /// a disk full of keys.
    pub REBUILD_ON_RESTART = rebuild_on_restart("Rebuild after a crash"): rule protects DENIED;

    /// How many keys to plan for, if “Planned keys” is custom. With 0 the filter starts empty.
    CUSTOM_KEYS = custom_keys("Keys (n)"): 0..=1_000_000, default 17;

    /// Derives all k functions from two hashes. That saves time, but small filters get more false
    /// positives.
    DOUBLE_HASHING = double_hashing("Double hashing"): toggle;

    /// The memory of a filter. While it is 0, the size follows from the planned keys.
    pub BITS = bits("Bits (m)"): 0..=(BITS_MAX as i64);
}

/// Other functions are live, because the rule `rebuild` is about them.
pub(super) const TUNING: Tuning = Tuning::new(&["keys", "bits_per_key", "hashes", "inserted"])
    .counting("filter", "filters", 1)
    .with_live(&["hashes", "target", "expire", "asked", "hash_seed", "double_hashing"])
    .with_fit(fit);

/// Of the ways to give a size, the one that was just used counts.
fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let Changed::Param(index) = changed else { return Ok(()) };
    let params = &mut settings.params;
    if index == BITS.index() && params.count(BITS) < BITS_MIN {
        return Err(format!("A filter has at least {BITS_MIN} bits."));
    }

    if index == CUSTOM_KEYS.index() {
        params.set(PLANNED.index(), KEYS.len() as i64);
    } else if index == HASHES.index() {
        params.set(SIZE_BY.index(), 0);
    }

    let gives_size = [PLANNED.index(), BITS_PER_KEY.index(), SIZE_BY.index()].contains(&index);
    let moves_target = params.choice(SIZE_BY) == 1
        && [TARGET.index(), CUSTOM_KEYS.index(), KIND.index()].contains(&index);
    if params.count(BITS) > 0 && (gives_size || moves_target) {
        // The old m would override the size that these settings give.
        params.set(BITS.index(), 0);
        params.set(BITS.index(), memory_bits(params).into());
    }

    // One question at a time suits a filter that is drawn bit by bit, but measures no rate.
    let sizes = [BITS.index(), BITS_PER_KEY.index(), PLANNED.index(), CUSTOM_KEYS.index()];
    if sizes.contains(&index) && shape(params, 1).cells > CELLS_MAX && params.count(ASKED) == 1 {
        params.set(ASKED.index(), PARAMS[usize::from(ASKED.index())].default);
    }
    Ok(())
}

/// How many keys a filter is made for.
pub fn planned(params: &Params) -> u64 {
    given_keys(params).max(1)
}

fn given_keys(params: &Params) -> u64 {
    KEYS.get(params.choice(PLANNED)).copied().unwrap_or_else(|| params.count(CUSTOM_KEYS).into())
}

/// How many keys are inserted into each filter of a run with this many nodes.
pub fn inserted(params: &Params, nodes: u16) -> u64 {
    let most = INSERTED_MAX / u64::from(nodes.saturating_sub(1).max(1));
    match given_keys(params) * u64::from(params.count(INSERTED)) {
        0 => 0,
        hundredths => (hundredths / 100).clamp(1, most),
    }
}

/// The false positive rate to aim at.
pub fn target(params: &Params) -> f64 {
    TARGETS.get(params.choice(TARGET)).copied().unwrap_or(0.01)
}

pub fn memory_bits(params: &Params) -> u32 {
    let bits = match params.choice(SIZE_BY) {
        _ if params.count(BITS) > 0 => params.count(BITS).into(),
        1 => kind(params, 1).bits_for(planned(params), target(params)),
        _ => planned(params) * u64::from(params.count(BITS_PER_KEY)),
    };
    u32::try_from(bits).unwrap_or(BITS_MAX).clamp(BITS_MIN, BITS_MAX)
}

pub fn hashing(params: &Params, shape: Shape) -> Hashing {
    let k = match params.choice(SIZE_BY) {
        0 => params.count(HASHES),
        _ => shape.best_k(planned(params) as f64),
    };
    Hashing {
        k: k.clamp(1, HASHES_MAX),
        seed: params.count(HASH_SEED).into(),
        is_double: params.on(DOUBLE_HASHING),
    }
}

/// The filter of a node other than the client.
pub fn shape(params: &Params, node: u16) -> Shape {
    Shape::of(kind(params, node), memory_bits(params), planned(params))
}

fn kind(params: &Params, node: u16) -> Kind {
    let at = params.choice(KIND) + usize::from(node.saturating_sub(1));
    KINDS.get(at % KINDS.len()).copied().unwrap_or(Kind::Bloom)
}

pub fn rules(params: &Params) -> Rules {
    Rules {
        bits_stay: params.on(BITS_STAY),
        counters_stick: params.on(COUNTERS_STICK),
        undo_kicks: params.on(UNDO_KICKS),
    }
}

/// With more cells than this, lines to them can't be told apart.
pub const CELLS_MAX: u32 = 64;
