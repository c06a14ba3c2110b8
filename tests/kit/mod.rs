//! Runs and searches of the lessons' algorithms, told by the names that lesson files use.
//!
//! ```text
//!   run("ring").nodes(5).set("initiators", "nobody")      what a run starts from
//!       .at(100, crash(2)).at(500, ask(0, "start-election"))   what is done to it, and when
//!       .play_s(10)                                        played, with everything written down
//!       .happens("token-lost").never("leader-elected");
//! ```
//!
//! - [`acts`]: what can be done to a run.
//! - [`played`]: a run at a moment: what is to be seen of it, and how it goes on by hand.
//! - [`search`]: what the Explorer finds from there.

// Each test binary uses a part of it.
#![allow(dead_code, unused_imports)]

pub mod acts;
pub mod played;
pub mod reductions;
pub mod search;
pub mod seeds;

pub use acts::*;
pub use played::{Inspect, Played};
pub use search::{ANY, Found, Search};

use faultline::check::schedule::{self, Shape, random_schedule};
use faultline::scenario::Scenario;
use faultline::sim::timeline::{self, Entry as Deed};
use faultline::sim::{
    Clock, Conditions, Customers, ParamKind, ParamSpec, Params, Position, Regions, Setup, Timeline,
    placed,
};
use faultline::topics::{Entry, TOPICS, Topic};

/// What a run starts from, and what is done to it.
#[derive(Clone)]
pub struct Run {
    id: &'static str,
    pub setup: Setup,
    deeds: Vec<Deed>,
    /// Requests of clients so far.
    asked: u32,
    /// Invariants that may break, since what they rest on is not given.
    excused: Vec<&'static str>,
}

/// An algorithm of the catalogue.
pub fn entry(id: &str) -> &'static Entry {
    let mut all = TOPICS.iter().flat_map(|topic| topic.algorithms);
    all.find(|entry| entry.id == id).unwrap_or_else(|| panic!("no algorithm {id}"))
}

/// A run of an algorithm as the catalogue has it: its usual number of nodes, its network, its
/// defaults; seed 1.
pub fn run(id: &str) -> Run {
    let entry = entry(id);
    let setup = Setup {
        algorithm: entry.algorithm,
        nodes: entry.nodes.1,
        seed: 1,
        params: Params::defaults(entry.algorithm.params()),
        network: entry.network,
        checked: true,
    };
    Run { id: entry.id, setup, deeds: Vec::new(), asked: 0, excused: Vec::new() }
}

/// A value of a param: a number, on or off, or one of several by how its name begins.
pub trait Value {
    fn of(self, spec: &ParamSpec) -> i64;
}
impl Value for i64 {
    fn of(self, _: &ParamSpec) -> i64 {
        self
    }
}
impl Value for bool {
    fn of(self, _: &ParamSpec) -> i64 {
        i64::from(self)
    }
}
impl Value for &str {
    fn of(self, spec: &ParamSpec) -> i64 {
        let ParamKind::Choice(options) = spec.kind else { panic!("{} is no choice", spec.name) };
        let exact = options.iter().position(|option| *option == self);
        let begun = || options.iter().position(|option| option.starts_with(self));
        let index = exact.or_else(begun).unwrap_or_else(|| panic!("{}: no {self}", spec.name));
        i64::try_from(index).unwrap()
    }
}

impl Run {
    pub fn nodes(mut self, nodes: u16) -> Self {
        self.setup.nodes = nodes;
        self
    }
    pub fn seed(mut self, seed: u64) -> Self {
        self.setup.seed = seed;
        self
    }
    pub fn network(mut self, network: Conditions) -> Self {
        self.setup.network = network;
        self
    }
    pub fn set(mut self, name: &str, value: impl Value) -> Self {
        let (index, spec) = param(self.setup.algorithm, name);
        let value = value.of(spec);
        assert!(spec.admits(value), "{name} does not admit {value}");
        self.setup.params.set(index, value);
        self
    }
    /// Several params at once.
    pub fn with(self, values: &[(&str, i64)]) -> Self {
        values.iter().fold(self, |run, (name, value)| run.set(name, *value))
    }
    /// Turns rules off.
    pub fn without(self, rules: &[&str]) -> Self {
        rules.iter().fold(self, |run, rule| run.set(rule, false))
    }
    /// Regions of these sizes, in a cluster that has just their nodes and the algorithm's clients.
    pub fn regions(mut self, sizes: &[u16]) -> Self {
        let algorithm = self.setup.algorithm;
        let clients = self.setup.nodes - placed(algorithm, self.setup.nodes);
        self.setup.nodes = sizes.iter().sum::<u16>() + clients;
        self.setup.params.set_regions(Some(Regions::of(sizes)));
        self
    }
    /// Customers with the usual timeout.
    pub fn customers(mut self, per_s: u16, read_percent: u8) -> Self {
        let customers = Customers { per_s, read_percent, ..Customers::default() };
        self.setup.params.set_customers(Some(customers));
        self
    }
    /// Neither invariants nor facts are watched.
    pub fn unwatched(mut self) -> Self {
        self.setup.checked = false;
        self
    }
    /// An invariant may break: what it rests on is not given.
    pub fn excuse(mut self, invariant: &'static str) -> Self {
        self.excused.push(invariant);
        self
    }

    /// Something happens at a moment, in milliseconds.
    pub fn at(mut self, ms: u64, act: impl Into<Act>) -> Self {
        let what = act.into().on(self.setup.algorithm, &mut self.asked);
        self.deeds.push(Deed { at: Position { time_us: ms * 1_000, after: 0 }, what });
        self
    }
    pub fn all(self, acts: impl IntoIterator<Item = (u64, Act)>) -> Self {
        acts.into_iter().fold(self, |run, (ms, act)| run.at(ms, act))
    }
    /// A random schedule of faults, and of commands of all kinds.
    pub fn faults(mut self, seed: u64, shape: &Shape) -> Self {
        let commands = self.setup.algorithm.commands();
        self.deeds.extend(random_schedule(seed, self.setup.nodes, &commands, shape));
        self
    }
    /// Everything that is done, in order.
    pub fn deeds(&self) -> Vec<Deed> {
        let mut deeds = self.deeds.clone();
        deeds.sort_by_key(|deed| deed.at);
        deeds
    }

    /// The same as the page has it.
    pub fn scenario(&self) -> Scenario {
        let of = |topic: &'static Topic| Some((topic, topic.by_id(self.id)?.0));
        let (topic, algorithm) = TOPICS.iter().find_map(of).unwrap();
        let mut scenario = Scenario::new(topic, algorithm, self.setup.seed).unwrap();
        (scenario.nodes, scenario.params) = (self.setup.nodes, self.setup.params.clone());
        (scenario.network, scenario.journal) = (self.setup.network, self.deeds());
        scenario
    }

    pub fn play_ms(&self, ms: u64) -> Played {
        let mut timeline = Timeline::new(self.setup.clone(), self.deeds()).unwrap();
        timeline.seek_time(ms * 1_000).unwrap();
        Played(timeline)
    }
    pub fn play_s(&self, s: u64) -> Played {
        self.play_ms(s * 1_000)
    }

    /// Plays without writing anything down, up to the first invariant that breaks.
    pub fn end_ms(&self, ms: u64) -> End {
        let (deeds, until_us) = (self.deeds(), ms * 1_000);
        if self.excused.is_empty() {
            let ended = schedule::play(&self.setup, &deeds, until_us).unwrap();
            return End::new(ended.clock, ended.broken);
        }
        let invariants = self.setup.algorithm.invariants();
        let counts: Vec<_> =
            invariants.iter().map(|one| !self.excused.contains(&one.name)).collect();
        let mut clock = Clock::new(&self.setup).unwrap();
        let (mut done, mut skipped) = (0, 0);
        while timeline::step(&mut clock, &deeds, &mut done, &mut skipped, until_us, None).unwrap() {
            if let Some(broken) = clock.world().check_those(&|index| counts[index]) {
                return End::new(clock, Some(broken));
            }
        }
        clock.advance(until_us);
        End::new(clock, None)
    }
    pub fn end_s(&self, s: u64) -> End {
        self.end_ms(s * 1_000)
    }
}

/// How a run ended of which nothing was written down.
pub struct End {
    pub clock: Clock,
    /// The first invariant that broke.
    pub broken: Option<&'static str>,
    /// And how.
    pub says: String,
}

impl End {
    fn new(clock: Clock, broken: Option<(usize, faultline::sim::Broken)>) -> Self {
        let invariants = clock.world().algorithm().invariants();
        let (broken, says) = match broken {
            Some((index, broken)) => (Some(invariants[index].name), broken.says),
            None => (None, String::new()),
        };
        End { clock, broken, says }
    }
}

/// Holds that the runs of these seeds, or of their [share](seeds::share), break nothing.
#[track_caller]
pub fn hold(seeds: impl IntoIterator<Item = u64>, ms: u64, run: impl Fn(u64) -> Run) {
    let mut seeds: Vec<u64> = seeds.into_iter().collect();
    seeds.truncate(seeds::share(seeds.len() as u64) as usize);
    ends(seeds, ms, run, |_| ());
}

/// The same, and what each run came to.
#[track_caller]
pub fn ends<T>(
    seeds: impl IntoIterator<Item = u64>,
    ms: u64,
    run: impl Fn(u64) -> Run,
    see: impl Fn(&Clock) -> T,
) -> Vec<T> {
    let mut all = Vec::new();
    for seed in seeds {
        let run = run(seed);
        let end = run.end_ms(ms);
        let context = format!("seed {seed}, {} nodes, {:?}", run.setup.nodes, run.setup.params);
        assert_eq!(end.broken, None, "{context}: {}", end.says);
        all.push(see(&end.clock));
    }
    all
}

/// How many runs it takes, from seed 0 on, until that invariant is the first to break.
#[track_caller]
pub fn runs_until(invariant: &str, most: u64, ms: u64, run: impl Fn(u64) -> Run) -> u64 {
    let found = (0..most).find(|seed| run(*seed).end_ms(ms).broken == Some(invariant));
    let runs = found.unwrap_or_else(|| panic!("{invariant} holds in {most} runs")) + 1;
    println!("{invariant} breaks after {runs} runs");
    runs
}
