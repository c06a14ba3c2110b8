//! What the Explorer finds, from a world on.

use super::acts::{Act, call};
use super::played::{Inspect as _, Played};
use super::{Run, param};
use faultline::check::explorer::hunt::{Hunt, Patience, Phase};
use faultline::check::explorer::{
    Budget, Client, Explorer, Goal, Limits, Network, Progress, Property, Pruning, Query, Request,
    Verdict, started,
};
use faultline::sim::script::Recorded;
use faultline::sim::{Algorithm, NodeId, World};

/// A search for a run that breaks an invariant, unless it is told what to look for.
#[derive(Clone)]
pub struct Search {
    pub world: World,
    pub query: Query,
}

/// What came of a search.
#[derive(Debug)]
pub struct Found {
    /// The invariant that breaks or the fact that comes true, and a run to it.
    pub run: Option<(&'static str, Vec<Recorded>)>,
    pub verdict: Verdict,
    pub progress: Progress,
}

impl Run {
    /// A search that begins when all nodes have started. It has no time, so what the run does at
    /// some moment is not part of it.
    pub fn search(&self) -> Search {
        assert!(self.deeds().is_empty(), "a search from the start knows no moments");
        let setup = &self.setup;
        Search::new(started(setup.algorithm, setup.nodes, setup.params.clone(), 0).unwrap())
    }
}

impl Played {
    /// A search that begins now.
    pub fn search(&self) -> Search {
        Search::new(self.world().clone())
    }
}

fn place(what: &str, name: &str, names: impl IntoIterator<Item = &'static str>) -> u16 {
    let place = names.into_iter().position(|other| other == name);
    u16::try_from(place.unwrap_or_else(|| panic!("no {what} {name}"))).unwrap()
}

fn facts(algorithm: &dyn Algorithm) -> impl Iterator<Item = &'static str> {
    algorithm.facts().into_iter().map(|info| info.name)
}

fn invariants(algorithm: &dyn Algorithm) -> impl Iterator<Item = &'static str> {
    algorithm.invariants().into_iter().map(|info| info.name)
}

impl Search {
    fn new(world: World) -> Self {
        let query = Query {
            budget: Budget { fires: Some(0), ..Budget::default() },
            clients_wait: true,
            ..Query::invariants(world.algorithm())
        };
        Search { world, query }
    }
    /// One more client, which asks for this, one after the other.
    pub fn client(mut self, requests: &[Act]) -> Self {
        let request = |act: &Act| {
            let Act::Ask(node, words) = act else { panic!("{act:?} is no request") };
            let call = call(self.world.algorithm(), words);
            Request { node: (*node != ANY).then_some(NodeId(*node)), call }
        };
        let requests = requests.iter().map(request).collect();
        let id = u16::try_from(self.query.clients.len()).unwrap();
        self.query.clients.push(Client { id, requests });
        self
    }
    /// So many timers may end.
    pub fn fires(self, fires: u8) -> Self {
        self.budget(|budget| budget.fires = Some(fires))
    }
    pub fn crashes(self, crashes: u8) -> Self {
        self.budget(|budget| budget.crashes = crashes)
    }
    pub fn duplicates(self, duplicates: u8) -> Self {
        self.budget(|budget| budget.duplicates = duplicates)
    }
    pub fn budget(mut self, change: impl FnOnce(&mut Budget)) -> Self {
        change(&mut self.query.budget);
        self
    }
    /// The messages of a link arrive in the order of sending.
    pub fn in_order(mut self) -> Self {
        self.query.network = Network::Fifo;
        self
    }
    /// What comes too late now comes too late forever, so it need not be told apart.
    /// [`go`](Self::go) checks that.
    pub fn late_is_gone(mut self) -> Self {
        self.query.pruning = Pruning::Late;
        self
    }
    pub fn states(mut self, states_max: u64) -> Self {
        self.query.limits = Limits { states_max, memory_bytes_max: 4 << 30, ..self.query.limits };
        self
    }
    /// Looks at one invariant only.
    pub fn invariant(mut self, name: &str) -> Self {
        let place = place("invariant", name, invariants(self.world.algorithm()));
        self.query.properties = vec![Property::Always(place)];
        self
    }
    /// Looks for a run in which a fact comes true.
    pub fn reach(mut self, fact: &str) -> Self {
        let place = place("fact", fact, facts(self.world.algorithm()));
        self.query.properties = vec![Property::Sometimes(Goal::Fact(place))];
        self
    }
    /// Sets a param where the search begins.
    pub fn set(mut self, name: &str, value: i64) -> Self {
        let (index, _) = param(self.world.algorithm(), name);
        self.world
            .apply(&faultline::sim::Choice::Param { index, value }, &mut Default::default())
            .unwrap();
        self
    }

    fn name(&self, property: usize) -> &'static str {
        let algorithm = self.world.algorithm();
        match self.query.properties[property] {
            Property::Always(index) => invariants(algorithm).nth(index.into()).unwrap(),
            Property::Sometimes(Goal::Fact(index)) => facts(algorithm).nth(index.into()).unwrap(),
            _ => "state",
        }
    }

    /// Visits every state, the nearest first, so a run that is found is a shortest one.
    pub fn go(&self) -> Found {
        let mut explorer = Explorer::new(&self.world, &self.query).unwrap();
        let progress = explorer.finish();
        let property = explorer.witnessed().next();
        let run = property
            .map(|property| (self.name(property), explorer.witness(property).unwrap().unwrap()));
        let found = Found { run, verdict: explorer.verdict(), progress };
        println!("{:?} {:?} {:?}", found.steps(), found.verdict, found.progress);
        if found.verdict == Verdict::Exhausted && self.query.pruning == Pruning::Late {
            let faults = super::reductions::faults(&self.world, &self.query);
            assert!(faults.is_empty(), "a forced reduction is wrong: {faults:#?}");
        }
        found
    }

    /// Tries random runs until one shows it, and shrinks that one.
    pub fn walk(&self, walks_max: u32, seed: u64) -> Found {
        let patience = Patience { walks_max, ..Patience::default() };
        let mut hunt = Hunt::new(&self.world, &self.query, seed, patience).unwrap();
        while matches!(hunt.run(10_000).phase, Phase::Walk | Phase::Shrink) {}
        let run = hunt.script().map(|script| (self.name(0), script.unwrap()));
        println!("{:?}", hunt.chase());
        let verdict = if run.is_some() { Verdict::Found } else { Verdict::Open };
        Found { run, verdict, progress: Progress::default() }
    }
}

/// The node of a request that may go to any.
pub const ANY: u16 = u16::MAX;

impl Found {
    /// What was found, and in how many steps.
    pub fn steps(&self) -> Option<(&'static str, usize)> {
        self.run.as_ref().map(|(name, script)| (*name, script.len()))
    }
    pub fn name(&self) -> Option<&'static str> {
        self.run.as_ref().map(|(name, _)| *name)
    }
    /// Holds that all was visited and nothing found; how many distinct states there were.
    #[track_caller]
    pub fn is_exhausted(&self) -> u64 {
        assert_eq!(
            (self.steps(), &self.verdict),
            (None, &Verdict::Exhausted),
            "{:?}",
            self.progress
        );
        self.progress.distinct
    }
}
