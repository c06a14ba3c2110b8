//! Scenario files: a run as an author writes it. Knows the catalogue of topics; not the lesson's
//! text.
//!
//! An author says "crash the leader at 1.2 s" or "time node 2 out"; a run knows node 0 and the
//! third arming of a timer. So a script becomes a [`Scenario`] by being played: each step is looked
//! up in the world as it is at that moment.
//!
//! - [`read`]: from TOML to a [`Script`], with the help of `action`, `places`, `settings`, and `targets`.
//! - `play`: from a script to a scenario.
//! - `write`: what was done to a run, as the action of a step.

mod action;
mod names;
mod places;
mod play;
mod read;
mod settings;
mod targets;
mod write;

use super::fields::Value;
use super::mistake::{Mistake, unknown};
use crate::mention::Roster;
pub use action::call;
use engine::sim::{
    Choice, CommandCall, Conditions, DisplayNames, Intervention, MessageId, NodeId, Params,
    Timeline,
};
pub(super) use play::node;
pub use read::read_all;
pub(super) use read::{amended, continued, followed_by, read_inline};
use scenario::deed::Deed;
use scenario::{Bookmark, Scenario};
pub use settings::params;
use std::sync::OnceLock;
use topics::{Entry, Topic};
pub(super) use write::param;
pub use write::{action, file};

/// Events that playing a script may take.
const EVENTS_MAX: u32 = 1_000_000;

/// A run as an author wrote it.
#[derive(Clone)]
pub struct Script {
    /// Name of its file without the ending.
    pub id: String,
    /// What the page calls it.
    pub title: String,
    /// What it is for.
    pub note: String,
    /// Index of its algorithm.
    pub algorithm: u8,
    /// The catalogue's entry for it.
    pub entry: &'static Entry,
    /// The script that this one goes on from.
    pub from: Option<String>,
    file: String,
    topic: &'static Topic,
    nodes: u16,
    seed: u64,
    params: Params,
    network: Conditions,
    steps: Vec<Step>,
    open_us: u64,
    names: DisplayNames,
    played: Played,
}

/// What a script came to with its own seed, once it has been played.
#[derive(Default)]
struct Played(OnceLock<Result<Scenario, Mistake>>);

impl Clone for Played {
    /// A script is copied to be changed, so the copy is played again.
    fn clone(&self) -> Self {
        Played::default()
    }
}

#[derive(Clone)]
struct Step {
    file: String,
    line: u32,
    at_us: u64,
    action: Action,
}

/// A node as an author names it: by number, or by the role that it alone has at that moment.
#[derive(Clone)]
pub(super) enum Who {
    Number(u16),
    Role(String),
    /// Every node: only in the name of a link.
    Any,
}

#[derive(Clone)]
enum Which {
    Position(u32, u8),
    Kind(u16),
}

#[derive(Clone)]
struct MessageName {
    words: String,
    from: Who,
    to: Who,
    which: Which,
}

#[derive(Clone)]
enum Group {
    Named(Vec<Who>),
    Rest,
}

#[derive(Clone)]
enum Where {
    Everywhere,
    Node(Who),
    Links(Vec<(Who, Who)>),
}

/// Changes to conditions; what is not said stays.
#[derive(Clone, Default)]
struct Changes {
    latency: Option<engine::sim::Latency>,
    loss_ppm: Option<u32>,
    duplicate_ppm: Option<u32>,
    reorder_ppm: Option<u32>,
    bytes_per_s: Option<u32>,
    fifo: Option<bool>,
}

impl Changes {
    fn apply(&self, to: Conditions) -> Conditions {
        Conditions {
            latency: self.latency.unwrap_or(to.latency),
            loss_ppm: self.loss_ppm.unwrap_or(to.loss_ppm),
            duplicate_ppm: self.duplicate_ppm.unwrap_or(to.duplicate_ppm),
            reorder_ppm: self.reorder_ppm.unwrap_or(to.reorder_ppm),
            bytes_per_s: self.bytes_per_s.unwrap_or(to.bytes_per_s),
            fifo: self.fifo.unwrap_or(to.fifo),
        }
    }
}

/// What a step does. Most are of a form that a row of [`DEEDS`](scenario::deed::DEEDS) names.
#[derive(Clone)]
enum Action {
    Node(fn(NodeId) -> Choice, Who),
    /// On this many percent of the nodes.
    Sample(fn(NodeId) -> Choice, u8),
    Links(fn(NodeId, NodeId) -> Choice, Vec<(Who, Who)>),
    Partition(Vec<Group>),
    Cluster(fn() -> Choice),
    Messages(fn(MessageId) -> Intervention, Vec<MessageName>),
    Delay(Vec<MessageName>, u64),
    Timeout(Who, Option<String>),
    Command {
        client: u16,
        node: Who,
        call: CommandCall,
    },
    ClockJump(Who, i64),
    ClockDrift(Who, i32),
    Params(Vec<(u16, i64)>),
    Network(Where, Option<Changes>),
    Manual(bool),
}

/// What a lesson's scenarios call a deed: as goals do, but params are `set`.
fn name_of(deed: &Deed) -> &'static str {
    if deed.name == "param" { "set" } else { deed.name }
}

impl Script {
    /// The seed that the author chose.
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The number of its topic.
    pub(super) fn topic(&self) -> u8 {
        self.topic.number
    }

    /// The params that it starts with.
    pub(super) fn params(&self) -> &Params {
        &self.params
    }

    /// How many nodes it has.
    pub fn nodes(&self) -> u16 {
        self.nodes
    }

    /// What the page calls its nodes and values. Its scenario and its link know nothing of them.
    pub fn names(&self) -> DisplayNames {
        self.names
    }

    /// Its nodes, as the text calls them. `None` if it can't be played.
    pub fn roster(&self) -> Option<Roster> {
        let mut timeline = self.setup(self.seed).ok()?.timeline().ok()?;
        timeline.show_names(self.names);
        Some(Roster::of(timeline.clock().world()))
    }

    /// What it starts from, without its steps.
    fn setup(&self, seed: u64) -> Result<Scenario, String> {
        let mut scenario =
            Scenario::new(self.topic, self.algorithm, seed).map_err(|why| why.to_string())?;
        scenario.nodes = self.nodes;
        scenario.params = self.params.clone();
        scenario.network = self.network;
        Ok(scenario)
    }

    /// Where the page opens it, in virtual microseconds.
    pub fn open_us(&self) -> u64 {
        self.open_us
    }

    /// The node that an author means at a moment of its run.
    pub fn node(&self, value: &Value<'_>, timeline: &Timeline) -> Result<NodeId, Mistake> {
        let who = targets::who(self, value)?;
        play::node(timeline.clock().world(), &who).map_err(|says| value.mistake(says))
    }

    /// The message in flight that an author means at a moment of its run.
    pub(super) fn message(
        &self,
        value: Value<'_>,
        timeline: &Timeline,
    ) -> Result<MessageId, Mistake> {
        let place = value.mistake("");
        let found = play::named(timeline, &targets::messages(self, value)?);
        let first = found.and_then(|all| all.first().copied().ok_or_else(String::new));
        first.map_err(|says| Mistake { says, ..place })
    }

    /// The scenario that it is, with another seed than its own if one is given. Plays it to find
    /// what its steps mean: with its own seed, only the first time.
    pub fn play(&self, seed: u64) -> Result<Scenario, Mistake> {
        let play = || self.open(seed).map(|(scenario, _)| scenario);
        if seed == self.seed { self.played.0.get_or_init(play).clone() } else { play() }
    }

    /// The same, and its run where the page opens it.
    pub fn open(&self, seed: u64) -> Result<(Scenario, Timeline), Mistake> {
        let whole = |says: String| Mistake { file: self.file.clone(), line: 0, says };
        let mut scenario = self.setup(seed).map_err(whole)?;
        let mut timeline = scenario.timeline().map_err(|why| whole(why.to_string()))?;
        for step in &self.steps {
            let fail = |says: String| Mistake { file: step.file.clone(), line: step.line, says };
            let arrived = timeline
                .play_to(step.at_us, EVENTS_MAX)
                .map_err(|error| fail(error.to_string()))?;
            if !arrived {
                return Err(fail(format!(
                    "the run takes more than {EVENTS_MAX} events to get here."
                )));
            }
            for what in play::interventions(&step.action, &timeline).map_err(fail)? {
                timeline.intervene(what).map_err(|error| fail(error.to_string()))?;
            }
        }
        scenario.journal = timeline.branch().journal.clone();
        scenario.validate().map_err(|why| whole(why.to_string()))?;
        timeline.seek_time(self.open_us).map_err(|error| whole(error.to_string()))?;
        scenario.moment = Bookmark::of(timeline.clock());
        Ok((scenario, timeline))
    }

    /// Whether it leaves the run to the reader where it opens: anything that it did later would be
    /// undone by the reader's first deed.
    pub fn ends_where_it_opens(&self) -> bool {
        self.steps.iter().all(|step| step.at_us <= self.open_us)
    }

    /// The params that it sets after the steps of `start`, which it goes on from.
    pub fn params_set_after(&self, start: &Script) -> Vec<(u16, i64)> {
        let steps = self.steps.iter().skip(start.steps.len());
        let sets = steps.filter_map(|step| match &step.action {
            Action::Params(params) => Some(params),
            _ => None,
        });
        sets.flatten().copied().collect()
    }

    /// Whether it changes the network's conditions after the steps of `start`.
    pub fn sets_network_after(&self, start: &Script) -> bool {
        self.steps
            .iter()
            .skip(start.steps.len())
            .any(|step| matches!(step.action, Action::Network(..)))
    }

    /// Whether a run of this script is one of `other` to which something was done after its opening
    /// moment.
    pub fn goes_on_from(&self, other: &Script) -> bool {
        let same = self.algorithm == other.algorithm
            && self.nodes == other.nodes
            && self.seed == other.seed
            && self.params == other.params
            && self.network == other.network
            && self.open_us == other.open_us;
        let place = |step: &Step| (step.file.clone(), step.line);
        let prefix =
            self.steps.iter().map(place).take(other.steps.len()).eq(other.steps.iter().map(place));
        same && prefix
            && self.steps.iter().skip(other.steps.len()).all(|step| step.at_us >= other.open_us)
    }
}

/// The place of an exhibit among those that a run shows at its present moment, by its title.
pub fn exhibit(title: &Value<'_>, timeline: &Timeline) -> Result<u8, Mistake> {
    let name = title.parsed("the title of an exhibit", |text| Some(text.to_owned()))?;
    let world = timeline.clock().world();
    let exhibits = world.algorithm().exhibits(world, &timeline.record().trace);
    let titles: Vec<&str> = exhibits.iter().map(|exhibit| exhibit.title()).collect();
    let place = titles.iter().position(|known| *known == name);
    place
        .and_then(|place| u8::try_from(place).ok())
        .ok_or_else(|| title.mistake(unknown("exhibit", &name, &titles)))
}
