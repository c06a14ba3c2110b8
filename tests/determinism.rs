//! The same scenario makes the same run: now, later, on every machine. The browser checks the same
//! table in `tests/web.rs`.
//!
//! A line of the table changes when the engine, the draws, an algorithm, or its observers do. If that
//! was meant: `cargo xtask bless LESSON`.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

#[path = "runs/events.rs"]
mod events;
#[path = "kit/parallel.rs"]
mod parallel;
mod runs;

use faultline::check::schedule::{self, Shape};
use faultline::sim::{
    Broken, Cluster, Conditions, Context, Env, Erased, Exhibit, Fact, Invariant, MessageKind,
    Messages, Never, Node, NodeId, NodeView, Observe, ParamSpec, Params, Protocol, Role, Setup,
    Timeline, TimerInfo, Timers, Tone, Trace,
};
use std::sync::atomic::{AtomicU64, Ordering};

const HEADER: &str = "# algorithm, seed, steps, fingerprint: runs with random faults. tests/determinism.rs says how to rewrite them.\n";

/// Rewrites a golden table if that is asked for, and says whether it did. Blank lines keep the
/// algorithms apart, so that Git merges changes to neighbors.
fn rewrite(file: &str, header: &str, algorithms: &[Vec<String>]) -> bool {
    let is_asked = std::env::var("FAULTLINE_GOLDEN").is_ok_and(|what| what == "write");
    if is_asked {
        let blocks: Vec<String> = algorithms.iter().map(|lines| lines.join("\n")).collect();
        let path = format!("{}/tests/golden/{file}", env!("CARGO_MANIFEST_DIR"));
        std::fs::write(path, format!("{header}{}\n", blocks.join("\n\n"))).expect("it is writable");
    }
    is_asked
}

#[test]
fn runs_with_random_faults_end_at_the_fingerprints_written_down() {
    let algorithms: Vec<_> = runs::algorithms().collect();
    let table: Vec<Vec<String>> = parallel::all(&algorithms, |entry| {
        (0..runs::SEEDS).map(|seed| runs::line(entry, seed)).collect()
    });
    if rewrite("fingerprints.txt", HEADER, &table) {
        return;
    }
    for (now, then) in table.iter().flatten().zip(runs::golden()) {
        assert_eq!(now, then, "a run has changed: if that is meant, run cargo xtask bless LESSON");
    }
    assert_eq!(
        table.iter().flatten().count(),
        runs::golden().count(),
        "there are other algorithms than in the table: run cargo xtask bless LESSON"
    );
}

#[test]
fn customers_get_what_is_written_down() {
    const HEADER: &str = "# store, seed, [answered, failed, stale, lost], fingerprint of events. tests/determinism.rs says how to rewrite them.\n";
    let lines = runs::lines_with_customers();
    if !rewrite("customers.txt", HEADER, std::slice::from_ref(&lines)) {
        assert_eq!(lines, runs::golden_with_customers(), "links with customers would change too");
    }
}

#[test]
fn runs_of_different_seeds_and_algorithms_end_at_different_fingerprints() {
    let mut fingerprints: Vec<&str> =
        runs::golden().filter_map(|line| line.rsplit(' ').next()).collect();
    let count = fingerprints.len();
    fingerprints.sort_unstable();
    fingerprints.dedup();
    assert_eq!(fingerprints.len(), count);
}

#[test]
fn writing_a_run_down_and_rewinding_it_do_not_change_it() {
    for entry in runs::algorithms() {
        for seed in 0..5 {
            let setup = runs::setup(entry, seed);
            let journal = schedule::random_schedule(
                seed,
                setup.nodes,
                &entry.algorithm.commands(),
                &Shape::default(),
            );
            let mut timeline = Timeline::new(setup.clone(), journal.clone()).expect("a valid run");
            timeline.play_to(3_000_000, u32::MAX).expect("plays");
            let written = timeline.clock().fingerprint();
            timeline.seek_time(1_234_567).expect("seeks");
            timeline.seek_time(3_000_000).expect("seeks");
            assert_eq!(timeline.clock().fingerprint(), written, "{} {seed}, rewound", entry.id);
            let plain = schedule::play(&setup, &journal, 3_000_000).expect("plays");
            if plain.broken.is_none() {
                assert_eq!(
                    plain.clock.fingerprint(),
                    written,
                    "{} {seed}, not written down",
                    entry.id
                );
            }
        }
    }
}

/// An algorithm with a leak: its nodes send what a counter outside of the world shows.
struct Leaky;

static OUTSIDE: AtomicU64 = AtomicU64::new(0);
static LEAKY: Erased<Leaky> = Erased::new();

#[derive(Clone, Copy, Debug)]
struct Tick;

impl Timers for Tick {
    const PLAIN: &'static [(Self, TimerInfo)] =
        &[(Tick, TimerInfo { name: "tick", action: "tick now" })];

    fn code(self) -> u32 {
        0
    }
}

/// What the counter shows.
#[derive(Clone, PartialEq, Hash, Debug)]
struct Count(u64);

const COUNT: MessageKind = MessageKind::request("Count", "C", Tone::Neutral, "The counter.");

impl Messages for Count {
    const KINDS: &'static [MessageKind] = &[COUNT];

    fn kind(&self) -> &'static MessageKind {
        &COUNT
    }
    fn describe(&self) -> String {
        self.0.to_string()
    }
}

impl Protocol for Leaky {
    type Stable = ();
    type Volatile = u64;
    type Message = Count;
    type Timer = Tick;
    type Command = Never;
    type Ghost = ();

    const PARAMS: &'static [ParamSpec] = &[];

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Context<'_, Self>) -> u64 {
        cx.set_timer(Tick, 1_000);
        0
    }
    fn on_message(
        node: &mut Node<'_, Self>,
        _: NodeId,
        Count(count): &Count,
        _: &mut Context<'_, Self>,
    ) {
        *node.volatile = *count;
    }
    fn on_timer(_: &mut Node<'_, Self>, _: Tick, cx: &mut Context<'_, Self>) {
        cx.broadcast(Count(OUTSIDE.fetch_add(1, Ordering::Relaxed)));
        cx.set_timer(Tick, 1_000);
    }
}

impl Observe for Leaky {
    const INVARIANTS: &'static [Invariant<Self>] =
        &[Invariant { name: "true", sentence: "True.", check: |_, ()| Ok::<(), Broken>(()) }];
    const FACTS: &'static [Fact<Self>] = &[];

    fn role((): &(), _: &u64) -> Role {
        Role::default()
    }
    fn view(_: &Cluster<'_, Self>, _: NodeId) -> NodeView {
        NodeView::default()
    }
    fn exhibits(_: &Cluster<'_, Self>, (): &(), _: &Trace) -> Vec<Exhibit> {
        Vec::new()
    }
}

#[test]
fn an_algorithm_that_looks_outside_of_its_world_is_caught() {
    let run = || {
        let setup = Setup {
            algorithm: &LEAKY,
            nodes: 3,
            seed: 1,
            params: Params::default(),
            network: Conditions::default(),
            checked: true,
        };
        schedule::play(&setup, &[], 200_000).expect("plays").clock
    };
    let (first, second) = (run(), run());
    assert_eq!(first.world().steps(), second.world().steps(), "only what messages say differs");
    assert_ne!(first.fingerprint(), second.fingerprint());
    assert_eq!(first.events_fingerprint(), second.events_fingerprint(), "no event differs");
}
