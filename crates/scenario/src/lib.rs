//! A run as data: its setup, its interventions, and the reader's position. Depends on `sim` and the
//! catalogue of topics.
//!
//! A scenario holds inputs, never state. Opening one replays it, and
//! [`Scenario::goes_differently`] says whether the replay departs from the original.

pub mod base64;
pub mod causality;
pub mod challenge;
pub mod compare;
pub mod customers;
pub mod deed;
pub mod export;
pub mod goal;
pub mod link;
pub mod measure;
pub mod names;
pub mod review;
pub mod sample;
pub mod search;
pub mod thousand;
pub mod words;

use engine::sim::timeline::Entry;
use engine::sim::{
    Argument, Choice, Clock, Conditions, Error, ImportedRun, Intervention, ParamSpec, Params,
    Position, Scope, Setup, Timeline, limits,
};
use std::fmt;
use topics::Topic;

/// A run as data: the validated form of a scenario file, a link, or a counterexample.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Scenario {
    /// The lesson.
    pub topic: &'static Topic,
    /// Index into the topic's algorithms.
    pub algorithm: u8,
    /// Size of the membership.
    pub nodes: u16,
    /// The seed for all random draws.
    pub seed: u64,
    /// Values of all params at the start.
    pub params: Params,
    /// The network at the start.
    pub network: Conditions,
    /// The interventions, in time order.
    pub journal: Vec<Entry>,
    /// The reader's position; defaults to the start.
    pub moment: Bookmark,
}

/// A position in a run, with the run's fingerprint there.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Bookmark {
    /// The position.
    pub at: Position,
    /// The run's fingerprint there: [`Bookmark::EVENTS`] and [`Clock::events_fingerprint`], or the
    /// topic's version and [`Clock::fingerprint`].
    pub fingerprint: Option<(u16, u64)>,
}

impl Bookmark {
    /// Marks a fingerprint of events, which needs no version. No topic has this one.
    pub const EVENTS: u16 = 0;

    /// The present position of a run, with the fingerprint of its events.
    pub fn of(clock: &Clock) -> Self {
        let at = Position { time_us: clock.world().now_us(), after: clock.at_this_instant() };
        Bookmark { at, fingerprint: Some((Self::EVENTS, clock.events_fingerprint())) }
    }

    /// Whether it has a fingerprint of events.
    pub fn is_of_events(&self) -> bool {
        matches!(self.fingerprint, Some((Self::EVENTS, _)))
    }
}

/// Why something is not a scenario: a sentence for its author.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Invalid {
    /// It belongs to this lesson, which is not available here.
    Topic(u8),
    /// The lesson has no such algorithm.
    Algorithm(u8),
    /// The algorithm does not run with this many nodes.
    Nodes {
        /// Given.
        given: u16,
        /// Fewest.
        min: u16,
        /// Most.
        max: u16,
    },
    /// A param that does not exist or cannot have that value.
    Param(String),
    /// The network's numbers make no sense.
    Network(String),
    /// The bookmark is beyond the maximum length of a run.
    Bookmark,
    /// More interventions than a run may have.
    TooMany,
    /// The intervention with this 1-based number is invalid.
    Entry(u32, String),
    /// The note or the challenge is invalid.
    Extras(String),
}

impl fmt::Display for Invalid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Invalid::Topic(topics::eight_fallacies::NUMBER) => {
                f.write_str("It is a demonstration of the eight fallacies. Open it in the sandbox.")
            }
            Invalid::Topic(topics::FIRST_UNNUMBERED..) => f.write_str(
                "It belongs to an outage, a deep dive, or a design puzzle. Open that page and try it there.",
            ),
            Invalid::Topic(number) => write!(
                f,
                "It belongs to lesson {number}. Open that lesson's page and try it there."
            ),
            Invalid::Algorithm(index) => {
                write!(f, "It names algorithm number {index}, which this lesson does not have.")
            }
            Invalid::Nodes { given, min, max } => {
                write!(f, "It asks for {given} nodes; this algorithm runs with {min} to {max}.")
            }
            Invalid::Param(why) | Invalid::Network(why) | Invalid::Extras(why) => f.write_str(why),
            Invalid::Bookmark => {
                write!(
                    f,
                    "It opens at a moment after the end: a run is at most {} s long.",
                    limits::TIME_US_MAX / 1_000_000
                )
            }
            Invalid::TooMany => {
                write!(f, "It does more than {} things to the run.", limits::INTERVENTIONS_MAX)
            }
            Invalid::Entry(number, why) => {
                write!(f, "Action {number} of its run makes no sense: {why}")
            }
        }
    }
}

impl std::error::Error for Invalid {}

impl Scenario {
    /// The untouched run of an algorithm: defaults for everything.
    pub fn new(topic: &'static Topic, algorithm: u8, seed: u64) -> Result<Self, Invalid> {
        let entry =
            topic.algorithms.get(usize::from(algorithm)).ok_or(Invalid::Algorithm(algorithm))?;
        Ok(Scenario {
            topic,
            algorithm,
            nodes: entry.nodes.1,
            seed,
            params: Params::defaults(entry.algorithm.params()),
            network: entry.network,
            journal: Vec::new(),
            moment: Bookmark::default(),
        })
    }

    /// The catalogue's entry for the algorithm.
    pub fn entry(&self) -> Result<&'static topics::Entry, Invalid> {
        self.topic
            .algorithms
            .get(usize::from(self.algorithm))
            .ok_or(Invalid::Algorithm(self.algorithm))
    }

    /// Checks all that can be checked without playing. Every scenario that comes from outside
    /// passes here.
    pub fn validate(&self) -> Result<(), Invalid> {
        let entry = self.entry()?;
        let (min, _, max) = entry.nodes;
        if self.nodes < min || self.nodes > max {
            return Err(Invalid::Nodes { given: self.nodes, min, max });
        }
        let specs = entry.algorithm.params();
        for (spec, value) in specs.iter().zip(self.params.values()) {
            check_param(spec, *value)?;
        }
        if self.params.values().len() != specs.len() {
            return Err(Invalid::Param(
                "It sets a param that this algorithm does not have.".to_owned(),
            ));
        }
        let places = self.params.validate_places(entry.algorithm, self.nodes);
        places.map_err(|error| Invalid::Param(error.to_string()))?;
        self.network.validate().map_err(|error| Invalid::Network(error.to_string()))?;
        if self.moment.at.time_us > limits::TIME_US_MAX {
            return Err(Invalid::Bookmark);
        }
        if self.journal.len() > limits::INTERVENTIONS_MAX {
            return Err(Invalid::TooMany);
        }
        let mut last = Position::default();
        for (index, item) in self.journal.iter().enumerate() {
            let number = u32::try_from(index + 1).unwrap_or(u32::MAX);
            let fail = |why: String| Err(Invalid::Entry(number, why));
            if item.at < last {
                return fail("it is earlier than the previous action.".to_owned());
            }
            if item.at.time_us > limits::TIME_US_MAX {
                return fail(format!(
                    "a run is at most {} s long.",
                    limits::TIME_US_MAX / 1_000_000
                ));
            }
            if let Err(error) = self.check_intervention(entry, &item.what) {
                return fail(error);
            }
            last = item.at;
        }
        Ok(())
    }

    /// Validates an intervention as far as possible without playing the run.
    fn check_intervention(&self, entry: &topics::Entry, what: &Intervention) -> Result<(), String> {
        let in_range = |node: engine::sim::NodeId| {
            if node.0 < self.nodes { Ok(()) } else { Err(Error::NoNode(node).to_string()) }
        };
        match what {
            Intervention::Do(choice) | Intervention::Scripted(choice, _) => {
                choice.actor().map_or(Ok(()), in_range)?;
                match choice {
                    Choice::Partition(groups) if groups.len() != usize::from(self.nodes) => {
                        Err(Error::Groups { nodes: self.nodes, groups: groups.len() }.to_string())
                    }
                    Choice::Cut { from, to } | Choice::Mend { from, to } => {
                        in_range(*from).and(in_range(*to))
                    }
                    Choice::Command { call, .. } => {
                        let is_long = |argument: &Argument| matches!(argument, Argument::Text(text) if text.len() > limits::TEXT_ARGUMENT_BYTES_MAX);
                        if call.arguments.iter().any(is_long) {
                            return Err(format!(
                                "a text in a command is at most {} bytes long.",
                                limits::TEXT_ARGUMENT_BYTES_MAX
                            ));
                        }
                        entry.algorithm.parse(call)
                    }
                    Choice::Customer(_) => Err("customers ask by themselves.".to_owned()),
                    Choice::Param { index, value } => {
                        match entry.algorithm.params().get(usize::from(*index)) {
                            Some(spec) => {
                                check_param(spec, *value).map_err(|error| error.to_string())
                            }
                            None => Err(format!("there is no setting number {index}.")),
                        }
                    }
                    _ => Ok(()),
                }
            }
            Intervention::Network { scope, conditions } => {
                match scope {
                    Scope::Everywhere => {}
                    Scope::Node(node) => in_range(*node)?,
                    Scope::Link(from, to) => in_range(*from).and(in_range(*to))?,
                }
                conditions
                    .map_or(Ok(()), |conditions| conditions.validate())
                    .map_err(|error| error.to_string())
            }
            Intervention::Delay { .. }
            | Intervention::Hold(_)
            | Intervention::Release(_)
            | Intervention::Manual(_) => Ok(()),
        }
    }

    /// What the engine starts from.
    pub fn setup(&self) -> Result<Setup, Invalid> {
        Ok(Setup {
            algorithm: self.entry()?.algorithm,
            nodes: self.nodes,
            seed: self.seed,
            params: self.params.clone(),
            network: self.network,
            checked: true,
        })
    }

    /// The run, at its beginning.
    pub fn timeline(&self) -> Result<Timeline, Invalid> {
        self.validate()?;
        Timeline::new(self.setup()?, self.journal.clone())
            .map_err(|error| Invalid::Param(error.to_string()))
    }

    /// The params at the moment where it opens.
    pub fn opening_params(&self) -> Params {
        let mut params = self.params.clone();
        for entry in self.journal.iter().filter(|entry| entry.at <= self.moment.at) {
            if let Intervention::Do(Choice::Param { index, value }) = entry.what {
                params.set(index, value);
            }
        }
        params
    }

    /// An imported run of this scenario's algorithm, opened at its end.
    pub fn with_import(&self, run: ImportedRun) -> Scenario {
        let moment = Bookmark { at: Position { time_us: run.end_us, after: 0 }, fingerprint: None };
        Scenario { nodes: run.nodes, journal: run.journal, moment, ..self.clone() }
    }

    /// This scenario with the journal of `timeline`'s active branch, bookmarked at the current
    /// position: what a link or a saved run holds.
    pub fn share(&self, timeline: &Timeline) -> Scenario {
        Scenario {
            journal: timeline.branch().journal.clone(),
            moment: Bookmark::of(timeline.clock()),
            ..self.clone()
        }
    }

    /// Like [`share`](Self::share), but with the fingerprint of link formats 1 to 4, which also
    /// covers the state.
    pub fn capture(&self, timeline: &Timeline) -> Scenario {
        let fingerprint = Some((self.topic.version(), timeline.clock().fingerprint()));
        Scenario { moment: Bookmark { at: timeline.at(), fingerprint }, ..self.share(timeline) }
    }

    /// Whether `replayed`, this run at its bookmark, has other events than when it was shared.
    ///
    /// A fingerprint of the state also differs after a mere change of a field or an observer, so
    /// it counts only if the algorithm's events were revised since.
    pub fn goes_differently(&self, replayed: &Clock) -> bool {
        match self.moment.fingerprint {
            None => false,
            Some((Bookmark::EVENTS, then)) => then != replayed.events_fingerprint(),
            Some((version, then)) => {
                let is_revised = self.entry().is_ok_and(|entry| version < entry.events_version());
                is_revised && then != replayed.fingerprint()
            }
        }
    }
}

fn check_param(spec: &ParamSpec, value: i64) -> Result<(), Invalid> {
    if spec.admits(value) {
        return Ok(());
    }
    Err(Invalid::Param(format!("{value} is not a value of \u{201c}{}\u{201d}.", spec.label)))
}
