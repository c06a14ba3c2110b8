//! What the store promises: invariants, liveness, assumptions, and facts.

pub mod seen;

use super::params::FILTERS;
use super::{Lsm, Message, NO_SUCH_KEY, STORE};
use crate::common::absence::absent;
use engine::sim::{Assumption, Bindings, Broken, Fact, Invariant, Liveness, Observation};
use seen::{Sample, is_absent, last, memory};

/// The reads are announced each time that this many absent keys have been looked up under one
/// setting.
const COUNTED: u64 = 500;

pub const INVARIANTS: &[Invariant<Lsm>] = &[
    Invariant {
        name: "no-false-negative",
        sentence: "If a file has a key, a lookup finds it.",
        check: |_, ghost| match ghost.wrong {
            Some((key, file, None)) => Err(Broken {
                nodes: vec![STORE, file],
                says: format!("The store said that there is no key {key}. It is in file {file}."),
            }),
            _ => Ok(()),
        },
    },
    Invariant {
        name: "newest-value",
        sentence: "A lookup returns the value of the newest file that has the key.",
        check: |_, ghost| match ghost.wrong {
            Some((key, newest, Some(other))) => Err(Broken {
                nodes: vec![newest, other],
                says: format!(
                    "The value of key {key} came from file {other}, although file {newest} has a newer one."
                ),
            }),
            _ => Ok(()),
        },
    },
];

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks("Chang et al. 2006, section 4: SSTables are persistent")
        .except(|_, node| node == STORE)
        .only(&["no-false-negative", "newest-value"])];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "lookups-end",
    "The store loads all filters, and a lookup that has waited for a second ends.",
    |_, _| 4_000_000,
    |world| {
        memory(&world.cluster()).is_none_or(|memory| {
            let waited_us = |began_us: i64| began_us.abs_diff(world.monotonic_us(STORE));
            memory.filters.iter().all(Option::is_some)
                && memory.open.first().is_none_or(|open| waited_us(open.began_us) < 1_000_000)
        })
    },
)
.rightly_refusing(&[NO_SUCH_KEY])
.behind_when(|world| {
    let files = memory(&world.cluster())?.open.iter().filter_map(|lookup| lookup.path.last());
    absent(world, STORE, files.map(|(file, _)| *file))
        .map(|_| "a lookup needs a file that can't answer")
})];

pub const FACTS: &[Fact<Lsm>] = &[
    Fact::detail(
        "nothing-read",
        "Key {key} is in no file, and the store knew without reading one.",
        |seen| {
            let lookup = last(seen).filter(|lookup| {
                seen.ghost().ended && lookup.reads() == 0 && seen.ghost().wrong.is_none()
            })?;
            Some(Bindings::default().with("key", lookup.key))
        },
    ),
    Fact::milestone(
        "read-for-nothing",
        "The store read file {node} for key {key} in vain.",
        |seen| {
            let (id, Message::Value(_, key, false)) = seen.delivered()? else { return None };
            seen.params().on(FILTERS).then(|| Bindings::node(id.from).with("key", key))
        },
    ),
    Fact::detail("found", "Key {key} was in file {node}; files read: {reads}.", |seen| {
        let lookup = last(seen).filter(|_| seen.ghost().ended)?;
        let about = Bindings::node(lookup.found()?);
        Some(about.with("key", lookup.key).with("reads", lookup.reads()))
    }),
    Fact::milestone(
        "filters-loaded",
        "The store has loaded the filters of all {files} files.",
        |seen| {
            let filters = &memory(seen)?.filters;
            let is_complete = filters.iter().all(Option::is_some);
            is_complete.then(|| Bindings::default().with("files", filters.len()))
        },
    ),
    Fact::milestone(
        "reads-counted",
        "{lookups} lookups of absent keys have read {reads} files.",
        reads_counted,
    ),
    Fact::milestone(
        "denied",
        "The store says that there is no key {key}, which is in file {node}.",
        |seen| match seen.ghost().wrong? {
            (key, node, None) => Some(Bindings::node(node).with("key", key)),
            _ => None,
        },
    ),
    Fact::milestone(
        "stale-value",
        "The value of key {key} comes from file {other}, but file {node} has a newer one.",
        |seen| {
            let (key, node, Some(other)) = seen.ghost().wrong? else { return None };
            let about = Bindings::nodes([node, other]).with("node", node).with("other", other);
            Some(about.with("key", key))
        },
    ),
    Fact::detail(
        "reads-saved",
        "With {bits} bits per key, the filters save {percent}% of the reads for absent keys.",
        reads_saved,
    ),
];

/// The sample that has reached a round number of lookups in this step.
fn counted(seen: &Observation<'_, Lsm>) -> Option<Sample> {
    let lookup = last(seen).filter(|lookup| seen.ghost().ended && is_absent(seen, lookup.key))?;
    seen.ghost()
        .samples
        .iter()
        .copied()
        .find(|sample| sample.bits_per_key == lookup.bits_per_key && sample.lookups % COUNTED == 0)
}

fn reads_counted(seen: &Observation<'_, Lsm>) -> Option<Bindings> {
    let sample = counted(seen)?;
    Some(Bindings::default().with("lookups", sample.lookups).with("reads", sample.reads))
}

fn reads_saved(seen: &Observation<'_, Lsm>) -> Option<Bindings> {
    let sample = counted(seen).filter(|sample| sample.bits_per_key > 0)?;
    let percent = sample.saved_percent(seen.nodes() - 1)?;
    Some(Bindings::default().with("bits", sample.bits_per_key).with("percent", percent))
}
