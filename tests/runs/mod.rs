//! Runs with random faults, one for each algorithm and seed, and the line that each leaves in
//! tests/golden/fingerprints.txt. The same code runs natively and in the browser.

use faultline::check::schedule::{self, Shape};
use faultline::sim::{Clock, Customers, Params, Regions, Setup, placed};
use faultline::topics::{Entry, TOPICS};

/// Seeds of each algorithm.
pub const SEEDS: u64 = 100;
/// How long each run goes on: faults for five seconds, then a while to recover.
const UNTIL_US: u64 = 8_000_000;

/// What the table says: every line of every algorithm.
pub fn golden() -> impl Iterator<Item = &'static str> {
    include_str!("../golden/fingerprints.txt").lines().skip(1).filter(|line| !line.is_empty())
}

/// All algorithms of the catalogue.
pub fn algorithms() -> impl Iterator<Item = &'static Entry> {
    TOPICS.iter().flat_map(|topic| topic.algorithms)
}

/// What the run of a seed starts from.
pub fn setup(entry: &Entry, seed: u64) -> Setup {
    let params = Params::defaults(entry.algorithm.params());
    Setup {
        algorithm: entry.algorithm,
        nodes: entry.nodes.1,
        seed,
        params,
        network: entry.network,
        checked: true,
    }
}

/// Plays the run of a seed and says in a line where it ended: algorithm, seed, steps, fingerprint.
pub fn line(entry: &Entry, seed: u64) -> String {
    let ended = play(&setup(entry, seed));
    format!("{} {seed} {} {:016x}", entry.id, ended.world().steps(), ended.fingerprint())
}

/// The lines of tests/golden/customers.txt, as they are written down.
pub fn golden_with_customers() -> Vec<&'static str> {
    include_str!("../golden/customers.txt")
        .lines()
        .skip(1)
        .filter(|line| !line.is_empty())
        .collect()
}

/// The same lines, played now: for each store, a run without regions and one with them.
pub fn lines_with_customers() -> Vec<String> {
    let stores = algorithms().filter(|entry| entry.algorithm.store().is_some());
    let line = |entry: &Entry, seed| {
        let mut setup = setup(entry, seed);
        let sizes = Regions::even(placed(entry.algorithm, setup.nodes), 2);
        setup.params.set_customers(Some(Customers::default()));
        setup.params.set_regions((seed == 1).then(|| Regions::of(&sizes)));

        let ended = play(&setup);
        let totals = ended.world().account().expect("a clock keeps one").totals();
        let counts = [totals.answered(), totals.failed(), totals.stale, totals.lost];
        format!("{} {seed} {counts:?} {:016x}", entry.id, ended.events_fingerprint())
    };
    stores.flat_map(|entry| [0, 1].map(|seed| line(entry, seed))).collect()
}

fn play(setup: &Setup) -> Clock {
    let commands = setup.algorithm.commands();
    let journal = schedule::random_schedule(setup.seed, setup.nodes, &commands, &Shape::default());
    schedule::play(setup, &journal, UNTIL_US).expect("no limit is reached").clock
}
