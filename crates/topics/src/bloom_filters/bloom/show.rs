//! What the filters show: the invariant, facts, node views, the cells, curves of false positives,
//! tables of sizes.

use super::message::Message;
use super::names::{label, name};
use super::params;
use super::state::{Store, Volatile};
use super::{Bloom, CLIENT, Sample, Seen, Timer};
use crate::bloom_filters::filter::{Kind, Shape, buckets_of, cells_of, slots};
use crate::bloom_filters::hashing::Hashing;
use crate::bloom_filters::keys::Keys;
use crate::bloom_filters::sizing::{self, BLOCK_BITS, BUCKET, CELLS_FEW};
use crate::common::text::percent;
use engine::sim::series::number;
use engine::sim::{
    Bindings, Cell, Cells, Cluster, Curve, Drawn, Exhibit, Fact, Guide, GuideKind, Invariant,
    Layout, Ledger, LedgerRow, NodeId, NodeView, Observation, Observe, Params, Point, Probe, Role,
    Room, Scale, Series, Tone, Trace, Transition, list, yes_no,
};
use std::ops::Range;

/// How many keys the table of inserted keys lists.
const KEYS_LISTED: usize = 24;
/// Points of a theory curve.
const POINTS: u32 = 48;
/// The chart over k goes at least this far. Further out, high rates would flatten the minimum.
const HASHES_DRAWN: u32 = 16;
/// The lower end of an interval is drawn no lower than this: the axis is logarithmic.
const PERCENT_MIN: f64 = 0.0001;

impl Observe for Bloom {
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: "no-false-negative",
        sentence: "A filter never says \u{201c}no\u{201d} to a key that is on disk.",
        check: |_, ghost| ghost.check(),
    }];
    const FACTS: &'static [Fact<Self>] = &[
        Fact::milestone(
            "all-inserted",
            "Node {node} holds all {keys} keys; {fill}% of its cells are in use.",
            all_inserted,
        ),
        Fact::milestone(
            "under-target",
            "Node {node} has a false positive rate below {target}, with 95% confidence.",
            |seen| compared(seen, |(_, high), target| high < target),
        ),
        Fact::milestone(
            "over-target",
            "Node {node} has a false positive rate above {target}, with 95% confidence.",
            |seen| compared(seen, |(low, _), target| low > target),
        ),
        Fact::milestone(
            "false-positive",
            "Node {node} says \u{201c}perhaps\u{201d} to key {key}, which is not there.",
            |seen| single(seen.ghost(), true, false),
        ),
        Fact::detail(
            "found",
            "Node {node} says \u{201c}perhaps\u{201d} to key {key}, and it is there.",
            |seen| single(seen.ghost(), true, true),
        ),
        Fact::detail(
            "surely-not",
            "Node {node} says \u{201c}no\u{201d} to key {key}: it is certainly not there.",
            |seen| single(seen.ghost(), false, false),
        ),
        Fact::milestone(
            "false-negative",
            "Node {node} denies key {key}, which is on its disk.",
            |seen| {
                let (node, key) = seen.ghost().denied?;
                Some(Bindings::node(node).with("key", label(key)))
            },
        ),
        Fact::detail("deleted", "Node {node} deletes {what}.", deleted),
        Fact::milestone(
            "filter-full",
            "The filter of node {node} is full at {keys} keys and accepts no more.",
            |seen| {
                let (node, _, keys) = stores(seen).find(|(_, store, _)| store.full)?;
                Some(Bindings::node(node).with("keys", keys))
            },
        ),
        Fact::milestone(
            "rebuilt",
            "Node {node} switches to a filter of {bits} bits and {k} functions.",
            rebuilt,
        ),
    ];

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([0..1, 1..nodes])
    }
    fn clients(_: u16) -> Range<u16> {
        0..1
    }
    fn observe(ghost: &mut Seen, seen: &Transition<'_, Self>) {
        ghost.observe(seen);
    }
    fn role(_: &Keys, node: &Volatile) -> Role {
        let Volatile::Store(store) = node else {
            return Role::client("client", "C", Tone::Neutral);
        };
        let shape = store.filter.shape();
        let glyph = match shape.kind {
            Kind::Bloom => "B",
            Kind::Counting => "#",
            Kind::Blocked => "L",
            Kind::Cuckoo => "K",
        };
        Role::member(shape.kind.name(), glyph, tone(shape))
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let keys = cluster.disk(id).map_or(0, Keys::len);
        let on_disk = |view: NodeView| {
            view.disk(
                "keys",
                keys,
                "Keys on disk. The filter can be rebuilt from them, but not the reverse.",
            )
        };
        match cluster.memory(id) {
            None if id == CLIENT => NodeView::default(),
            None => on_disk(NodeView::default()),
            Some(Volatile::Client(client)) => {
                NodeView::new(format!("{} sent", number(client.next as f64)))
                    .memory("next", client.next, "The next key to insert.")
                    .memory(
                        "waiting for",
                        client.waiting.len(),
                        "Stores that have not confirmed the last batch.",
                    )
                    .memory("rounds", client.round, "Rounds of questions so far.")
                    .countdown(Timer::Tick)
            }
            Some(Volatile::Store(store)) => {
                let shape = store.filter.shape();
                on_disk(NodeView::new(format!("{}% in use", percent_in_use(store))))
                    .memory("cells", shape.cells, "Cells of the filter.")
                    .memory(
                        "bits of a cell",
                        shape.bits,
                        "1 for a bit, 4 for a counter, more for a fingerprint.",
                    )
                    .memory("k", store.hashing.k, "Hash functions that it uses for lookups.")
                    .memory("full", yes_no(store.full), "Whether a key did not fit.")
            }
        }
    }
    const ROOM: Room = Room::Most;
    fn exhibits(cluster: &Cluster<'_, Self>, ghost: &Seen, _: &Trace) -> Vec<Exhibit> {
        let mut exhibits: Vec<Exhibit> =
            stores(cluster).map(|(_, store, keys)| Exhibit::Cells(cells(store, keys))).collect();
        exhibits.extend(inserted(cluster).map(Exhibit::from));
        exhibits.push(Exhibit::Series(by_keys(cluster, ghost)));
        exhibits.push(beside_theory(cluster, ghost).into());
        if let Some((node, store, keys)) =
            stores(cluster).find(|(_, store, _)| store.filter.shape().kind != Kind::Cuckoo)
        {
            exhibits.push(Exhibit::Series(by_functions(node, store, keys, ghost)));
        }
        exhibits.push(sizes(cluster.params()).into());
        exhibits
    }
}

fn store<'a>(cluster: &Cluster<'a, Bloom>, id: NodeId) -> Option<&'a Store> {
    match cluster.memory(id)? {
        Volatile::Store(store) => Some(store),
        Volatile::Client(_) => None,
    }
}

/// The stores that are up, with how many keys are on disk.
fn stores<'a>(cluster: &Cluster<'a, Bloom>) -> impl Iterator<Item = (NodeId, &'a Store, u64)> {
    let cluster = *cluster;
    cluster.ids().filter_map(move |id| Some((id, store(&cluster, id)?, cluster.disk(id)?.len())))
}

fn all_inserted(seen: &Observation<'_, Bloom>) -> Option<Bindings> {
    let (id, Message::Insert(..)) = seen.delivered()? else { return None };
    let (before, keys) = (seen.acted()?.before.stable.len(), seen.disk(id.to)?.len());
    let total = params::inserted(seen.params(), seen.nodes());
    let fill = percent_in_use(store(seen, id.to)?);
    (keys >= total && before < total)
        .then(|| Bindings::node(id.to).with("keys", keys).with("fill", fill))
}

/// A filter that holds at least the planned keys, and whose measured interval lies entirely on that
/// side of the target.
fn compared(
    seen: &Observation<'_, Bloom>,
    is_beyond: fn((f64, f64), f64) -> bool,
) -> Option<Bindings> {
    let (target, planned) = (params::target(seen.params()), params::planned(seen.params()));
    let (node, ..) = stores(seen).find(|(node, store, keys)| {
        let now = (store.filter.shape(), store.hashing, *keys);
        let sample = seen
            .ghost()
            .last(*node)
            .filter(|sample| (sample.shape, sample.hashing, sample.keys) == now);
        *keys >= planned && sample.is_some_and(|sample| is_beyond(sample.interval(), target))
    })?;
    Some(Bindings::node(node).with("target", percent(target)))
}

fn single(ghost: &Seen, says: bool, is_there: bool) -> Option<Bindings> {
    let (node, key, said, there) = ghost.single?;
    (said == says && there == is_there).then(|| Bindings::node(node).with("key", label(key)))
}

fn deleted(seen: &Observation<'_, Bloom>) -> Option<Bindings> {
    let (id, message) = seen.delivered()?;
    store(seen, id.to)?;
    let what = match message {
        Message::Delete((key, 1), _) => name(*key),
        Message::Delete((_, count), _) => format!("{count} keys"),
        Message::DeleteWrong(_) => "its last false positive".to_owned(),
        _ => return None,
    };
    Some(Bindings::node(id.to).with("what", what))
}

fn rebuilt(seen: &Observation<'_, Bloom>) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (Some(Volatile::Store(before)), Some(Volatile::Store(now))) =
        (&acted.before.volatile, &acted.after.volatile)
    else {
        return None;
    };
    let (shape, hashing) = (now.filter.shape(), now.hashing);
    let is_other = (before.filter.shape(), before.hashing) != (shape, hashing);
    let about = Bindings::node(acted.node).with("bits", shape.memory_bits()).with("k", hashing.k);
    is_other.then_some(about)
}

fn percent_in_use(store: &Store) -> u64 {
    let cells = store.filter.cells();
    u64::from(cells.filled(0, cells.len())) * 100 / u64::from(cells.len().max(1))
}

/// Why a Bloom filter with this many cells may not match the formula.
fn caveat(cells: f64, hashing: Hashing) -> &'static str {
    match (cells < f64::from(CELLS_FEW), hashing.is_double) {
        (false, _) => "",
        (true, false) => "varies with the seed",
        (true, true) => "double hashing raises the rate",
    }
}

/// The cells of a filter, and those that the last key looked at.
fn cells(store: &Store, keys: u64) -> Cells {
    let (shape, values) = (store.filter.shape(), store.filter.cells());
    let used = values.filled(0, values.len());
    let (title, caption, unit, group) = match shape.kind {
        Kind::Bloom => (
            "Bits",
            "The bits of the Bloom filter. Inserting a key sets k of them; looking it up checks the same k.",
            "bit",
            None,
        ),
        Kind::Counting => (
            "Counters",
            "The counters of the counting filter. Inserting a key adds one to k of them; deleting it subtracts one again.",
            "counter",
            None,
        ),
        Kind::Blocked => (
            "Blocks",
            "The bits of the blocked filter. All k bits of a key are in one block, which is a line of the processor's cache.",
            "bit",
            Some(("block", BLOCK_BITS.min(shape.cells))),
        ),
        Kind::Cuckoo => (
            "Buckets",
            "The buckets of the cuckoo filter, four fingerprints each; 0 is an empty slot. A key's fingerprint is in one of two buckets.",
            "slot",
            Some(("bucket", BUCKET)),
        ),
    };
    let of_cuckoo = |key: u64| {
        let (print, buckets) = buckets_of(shape, key, store.hashing);
        let is_print = move |slot: &u32| values.get(*slot) == print;
        let values = store.filter.cells();
        (0u32..).zip(buckets).map(move |(index, bucket)| Probe {
            cell: slots(bucket).find(|slot| values.get(*slot) == print).unwrap_or(bucket * BUCKET),
            label: format!("b{}", index + 1),
            tone: if slots(bucket).any(|slot| is_print(&slot)) {
                Tone::Good
            } else {
                Tone::Neutral
            },
            says: format!(
                "bucket {bucket} is one of the two of {}, whose fingerprint is {print}",
                name(key)
            ),
        })
    };
    let of_others = |key: u64| {
        (1u32..).zip(cells_of(shape, key, store.hashing)).map(move |(index, cell)| Probe {
            cell,
            label: format!("h{index}"),
            tone: Tone::Good,
            says: format!("h{index} of {}", name(key)),
        })
    };
    let probes = match store.shown {
        None => Vec::new(),
        Some(key) if shape.kind == Kind::Cuckoo => of_cuckoo(key).collect(),
        Some(key) => of_others(key).collect(),
    };
    let shown = store.shown.map_or(String::new(), |key| {
        let says = if store.count(key, 1).0 == 1 { "perhaps there" } else { "certainly not there" };
        format!(" Marked: {}, which is {says}.", name(key))
    });
    let says = format!(
        "{} keys; {} of {} {unit}s in use, which is {}%.{shown}",
        number(keys as f64),
        number(used.into()),
        number(shape.cells.into()),
        used * 100 / shape.cells.max(1)
    );
    Cells { title, caption, says, unit, group, values: store.filter.cells(), probes }
}

/// The keys of the first store, each with its cells. Of many, the last ones: words sort last.
fn inserted(cluster: &Cluster<'_, Bloom>) -> Option<Ledger> {
    let (node, store, count) = stores(cluster).next()?;
    let (shape, hashing) = (store.filter.shape(), store.hashing);
    let is_cuckoo = shape.kind == Kind::Cuckoo;
    let row = |key: u64| {
        let cells = if is_cuckoo {
            list(buckets_of(shape, key, hashing).1, "")
        } else {
            list(cells_of(shape, key, hashing), "")
        };
        let answer = match store.count(key, 1) {
            (1, ..) => Cell::new("perhaps"),
            _ => Cell::new("no").tone(Tone::Bad).hint("a false negative"),
        };
        LedgerRow::new(name(key)).cells([Cell::new(cells), answer])
    };
    let keys = cluster.disk(node)?.ranges().iter().flat_map(|(from, to)| *from..*to);
    let mut rows: Vec<LedgerRow> = keys.rev().take(KEYS_LISTED).map(row).collect();
    let others = count - rows.len() as u64;
    rows.extend((others > 0).then(|| LedgerRow::new(format!("{} more", number(others as f64)))));
    let ledger = Ledger::new(
        "Keys",
        "The keys on the first store's disk, and where they hash to. The filter itself stores no keys.",
    );
    Some(
        ledger
            .columns([if is_cuckoo { "buckets" } else { "cells" }, "the filter says"])
            .rows(rows.into_iter().rev()),
    )
}

fn point(x: f64, sample: &Sample) -> Point {
    let (low, high) = sample.interval();
    let percent = |share: f64| (100.0 * share).max(PERCENT_MIN);
    Point { x, y: 100.0 * sample.measured(), band: Some((percent(low), percent(high))) }
}

fn tone(shape: Shape) -> Tone {
    Tone::Series(match shape.kind {
        Kind::Bloom => 0,
        Kind::Counting => 1,
        Kind::Blocked => 2,
        Kind::Cuckoo => 3,
    })
}

/// False positives as the filter fills.
fn by_keys(cluster: &Cluster<'_, Bloom>, ghost: &Seen) -> Series {
    let params = cluster.params();
    let planned = params::planned(params) as f64;
    let mut curves = Vec::new();
    for (node, store, keys) in stores(cluster) {
        let (shape, k) = (store.filter.shape(), store.hashing.k);
        let upto = (planned.max(keys as f64)) * 1.1;
        let at = |index: u32| upto * f64::from(index) / f64::from(POINTS);
        curves.push(Curve {
            label: format!("{}, theory", shape.kind.name()),
            drawn: Drawn::Theory,
            tone: tone(shape),
            points: (1..=POINTS)
                .map(|index| Point::new(at(index), 100.0 * shape.expected_rate(at(index), k)))
                .collect(),
        });
        let samples = ghost.samples.iter().filter(|sample| {
            (sample.node, sample.shape, sample.hashing) == (node, shape, store.hashing)
        });
        let mut points: Vec<Point> =
            samples.map(|sample| point(sample.keys as f64, sample)).collect();
        points.sort_by(|a, b| a.x.total_cmp(&b.x));
        curves.push(Curve {
            label: format!("{}, measured", shape.kind.name()),
            drawn: Drawn::Points,
            tone: tone(shape),
            points,
        });
    }
    Series {
        title: "False positives",
        caption: "The false positive rate as the filter fills. Bars: 95% confidence, however often you look.",
        says: String::new(),
        across: Scale {
            label: "keys in the filter",
            least: Some((0.0, planned)),
            ..Scale::default()
        },
        upwards: Scale {
            label: "false positives",
            unit: "%",
            least: Some((0.0, 1.0)),
            ..Scale::default()
        },
        curves,
        guides: vec![
            Guide {
                label: "target".to_owned(),
                at: 100.0 * params::target(params),
                kind: GuideKind::Level,
            },
            Guide { label: "planned".to_owned(), at: planned, kind: GuideKind::Place },
        ],
    }
}

/// False positives by the number of hash functions.
fn by_functions(node: NodeId, store: &Store, keys: u64, ghost: &Seen) -> Series {
    let shape = store.filter.shape();
    let best = shape.best_k(keys as f64);
    let points = (1..=HASHES_DRAWN.max(best).max(store.hashing.k))
        .map(|k| Point::new(f64::from(k), 100.0 * shape.expected_rate(keys as f64, k)));
    let samples = ghost
        .samples
        .iter()
        .filter(|sample| (sample.node, sample.shape, sample.keys) == (node, shape, keys));
    let mut measured: Vec<Point> =
        samples.map(|sample| point(f64::from(sample.hashing.k), sample)).collect();
    measured.sort_by(|a, b| a.x.total_cmp(&b.x));
    Series {
        title: "How many functions",
        caption: "The same keys in the same memory, with more or fewer hash functions. Change k in the settings to measure another point.",
        says: format!(
            "For {} keys in {} cells, k = {best} gives the fewest false positives.",
            number(keys as f64),
            number(shape.cells.into())
        ),
        across: Scale { label: "hash functions, k", ..Scale::default() },
        upwards: Scale {
            label: "false positives",
            unit: "%",
            least: Some((0.0, 1.0)),
            ..Scale::default()
        },
        curves: vec![
            Curve {
                label: "theory".to_owned(),
                drawn: Drawn::Theory,
                tone: tone(shape),
                points: points.collect(),
            },
            Curve {
                label: "measured".to_owned(),
                drawn: Drawn::Points,
                tone: tone(shape),
                points: measured,
            },
        ],
        guides: vec![Guide {
            label: "now".to_owned(),
            at: f64::from(store.hashing.k),
            kind: GuideKind::Now,
        }],
    }
}

/// A row for each filter: what it is, what theory says, what was measured.
fn beside_theory(cluster: &Cluster<'_, Bloom>, ghost: &Seen) -> Ledger {
    let target = params::target(cluster.params());
    let row = |(node, store, keys): (NodeId, &Store, u64)| {
        let (shape, k) = (store.filter.shape(), store.hashing.k);
        let bits_per_key = number(shape.memory_bits() as f64 / keys.max(1) as f64);
        let theory = percent(shape.expected_rate(keys as f64, k));
        let cells = if store.hashing.is_double { shape.block() } else { shape.cells };
        let note =
            if shape.kind == Kind::Cuckoo { "" } else { caveat(cells.into(), store.hashing) };
        let row = LedgerRow::new(shape.kind.name())
            .note(note)
            .cell(Cell::new(keys).hint("keys on disk"))
            .cell(Cell::new(bits_per_key).hint("bits for each of them"))
            .cell(Cell::new(theory).hint("false positive rate of an average filter"))
            .cell(
                Cell::new(percent(store.filter.rate_from_fill(k)))
                    .hint("predicted from the cells in use"),
            );
        let is_present = |sample: &&Sample| {
            (sample.shape, sample.hashing, sample.keys) == (shape, store.hashing, keys)
        };
        let Some(sample) = ghost.last(node).filter(is_present) else { return row };
        let (low, high) = sample.interval();
        let verdict = match (high < target, low > target) {
            (true, _) => Cell::new("below").tone(Tone::Good),
            (_, true) => Cell::new("above").tone(Tone::Bad),
            _ => Cell::new("not sure yet").tone(Tone::Pending),
        };
        let interval = format!("{} to {}", percent(low), percent(high));
        let counts = format!("{} of {}", sample.wrong, sample.asked);
        row.cell(Cell::new(percent(sample.measured())).hint("measured false positive rate"))
            .cell(Cell::new(interval).hint("95% confidence, however often you look"))
            .cell(Cell::new(counts).hint("false positives, of the absent keys asked for"))
            .cell(verdict.hint("compared with the target"))
    };
    Ledger::new(
        "Measured",
        "False positive rates: by the formula for an average filter, from this filter's own fill (the share of cells in use), and as measured.",
    )
    .columns([
        "keys",
        "bits per key",
        "formula",
        "from fill",
        "measured",
        "95% interval",
        "wrong",
        "target",
    ])
    .rows(stores(cluster).map(row))
}

/// Sizes of a Bloom filter, solved both ways.
fn sizes(params: &Params) -> Ledger {
    let (n, p) = (params::planned(params) as f64, params::target(params));
    let needed = sizing::bits_for(n, p);
    let memory = f64::from(params::memory_bits(params));
    let shape = Shape::of(Kind::Bloom, params::memory_bits(params), params::planned(params));
    let hashing = params::hashing(params, shape);
    let k = hashing.k;
    let row = |label: &str, n: f64, m: f64, k: u32| {
        LedgerRow::new(label)
            .note(caveat(m, hashing))
            .cell(Cell::new(number(n)).hint("keys"))
            .cell(Cell::new(number(m)).hint("bits in all"))
            .cell(Cell::new(number(m / n)).hint("bits per key"))
            .cell(Cell::new(k).hint("hash functions"))
            .cell(
                Cell::new(percent(sizing::bloom(n, m, f64::from(k))))
                    .hint("false positive rate by theory"),
            )
    };
    Ledger::new(
        "Sizes",
        "A Bloom filter solved both ways: from keys and target to memory, and from memory to what it can promise.",
    )
    .columns(["keys n", "bits m", "bits per key", "functions k", "false positives p"])
    .rows([
        row("for the target", n, needed, sizing::best_k(n, needed)),
        row("in this memory, at best", n, memory, sizing::best_k(n, memory)),
        row("as it is set", n, memory, k),
        row("with twice the keys", 2.0 * n, memory, k),
    ])
}
