//! What an observer sees who knows the contents of every file: wrong answers, and how many files
//! were read.

use crate::bloom_filters::lsm::params::{KEYS, bits_asked};
use crate::bloom_filters::lsm::{Lookup, Lsm, Memory, STORE, Stable, Volatile};
use engine::sim::{Cluster, NodeId};

/// Lookups of absent keys under one setting.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Sample {
    /// Bits per key; 0 without filters.
    pub bits_per_key: u64,
    /// Lookups.
    pub lookups: u64,
    /// Files read for them.
    pub reads: u64,
}

impl Sample {
    /// The share of the reads that the filters of this many files have saved; `None` without lookups.
    pub fn saved_percent(&self, files: u16) -> Option<u64> {
        let unfiltered = self.lookups * u64::from(files);
        (100 * unfiltered.saturating_sub(self.reads)).checked_div(unfiltered)
    }

    /// Files read for one of them, on average.
    pub fn reads_each(&self) -> f64 {
        self.reads as f64 / self.lookups.max(1) as f64
    }
}

/// Counts, and the first lookup that got a wrong answer.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Seen {
    /// Lookups that ended.
    pub lookups: u32,
    /// Files read for them.
    pub reads: u32,
    /// Files that would have been read without filters.
    pub reads_without: u32,
    /// Reads that did not find the key.
    pub wasted: u32,
    /// Lookups of absent keys by setting, in the order in which the settings were first used.
    pub samples: Vec<Sample>,
    /// The first wrong answer: the key, the newest file that has it, and the file whose value was
    /// given.
    pub wrong: Option<(u32, NodeId, Option<NodeId>)>,
    /// Whether the last step ended a lookup.
    pub ended: bool,
    /// Lookups that the store has ended since it started.
    known: u32,
}

/// The newest file that has a key.
fn newest(cluster: &Cluster<'_, Lsm>, key: u32) -> Option<NodeId> {
    let has = |file: &NodeId| matches!(cluster.disk(*file), Some(Stable::File(keys)) if keys.binary_search(&key).is_ok());
    (1..cluster.nodes()).map(NodeId).find(has)
}

/// The store's memory, while it is up.
pub fn memory<'a>(cluster: &Cluster<'a, Lsm>) -> Option<&'a Memory> {
    match cluster.memory(STORE)? {
        Volatile::Store(memory) => Some(memory),
        Volatile::File => None,
    }
}

/// The store's last lookup.
pub fn last<'a>(cluster: &Cluster<'a, Lsm>) -> Option<&'a Lookup> {
    memory(cluster)?.last.as_ref()
}

/// The memory that the filters take at their present size, in bytes.
pub fn filter_bytes(cluster: &Cluster<'_, Lsm>) -> u64 {
    let keys = cluster.ids().map(|file| match cluster.disk(file) {
        Some(Stable::File(keys)) => keys.len() as u64,
        _ => 0,
    });
    (keys.sum::<u64>() * bits_asked(cluster.params())).div_ceil(8)
}

/// Whether no file may have a key.
pub fn is_absent(cluster: &Cluster<'_, Lsm>, key: u32) -> bool {
    key >= cluster.params().count(KEYS)
}

impl Seen {
    /// Takes in what a step has ended.
    pub fn observe(&mut self, cluster: &Cluster<'_, Lsm>) {
        let ended = memory(cluster).map_or(0, |memory| memory.ended);
        self.ended = ended > self.known;
        self.known = ended;
        let Some(lookup) = last(cluster).filter(|_| self.ended) else { return };
        let newest = newest(cluster, lookup.key);
        let reads = lookup.reads();
        self.lookups += 1;
        self.reads += reads;
        self.reads_without +=
            newest.map_or(u32::from(cluster.nodes().saturating_sub(1)), |file| file.0.into());
        self.wasted += reads - u32::from(lookup.found().is_some());
        if let Some(newest) = newest.filter(|newest| lookup.found() != Some(*newest)) {
            self.wrong.get_or_insert((lookup.key, newest, lookup.found()));
        }
        // The filters were turned on midway, so it is typical of neither setting.
        let is_mixed = lookup.bits_per_key == 0 && reads as usize != lookup.path.len();
        if is_absent(cluster, lookup.key) && newest.is_none() && !is_mixed {
            self.count(lookup.bits_per_key, reads);
        }
    }

    fn count(&mut self, bits_per_key: u64, reads: u32) {
        let reads = u64::from(reads);
        match self.samples.iter_mut().find(|sample| sample.bits_per_key == bits_per_key) {
            Some(sample) => {
                sample.lookups += 1;
                sample.reads += reads;
            }
            None => self.samples.push(Sample { bits_per_key, lookups: 1, reads }),
        }
    }
}
