//! What the playground shows of a run: its picture, its panels, its promise, and the actions that its
//! menus mark. Authors choose these in a lesson's `views.toml`.

mod verdict;

use crate::coaching::Coaching;
use crate::frame::Frame;
use crate::outage::Beat;
use crate::preset::{Preset, Shelf};
use crate::progress::Outline;
use crate::story::Story;
use engine::sim::DisplayNames;
use serde::{Deserialize, Serialize};
use topics::Topic;
pub use verdict::{Failure, Verdict, breach_moments, breaches, failure, is_allowed, verdict};

/// The panels that are no exhibits and that a lesson may show, as authors name them.
pub const TOOLS: &[&str] =
    &["Timeline", "Rules", "Invariants", "Events", "Inspector", "Cost", "Settings"];

/// The most tabs that a view has.
pub const TABS_MAX: usize = 3;

/// Something to look at besides the stage.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Panel {
    /// An exhibit, by its place among the algorithm's.
    Exhibit(u8),
    /// One of [`TOOLS`].
    Tool(String),
}

/// The promise that stands on the picture.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Promise {
    /// The condition that breaks it: `broken:` with an invariant, or a fact.
    pub broken_by: String,
    /// What it promises: "Nobody is charged twice".
    pub holds: String,
    /// What has happened once it is broken: "A customer was charged twice".
    pub broken: String,
    /// The params, by index, after whose change it is judged again. Only for a fact.
    pub again_after: Vec<u16>,
    /// The invariant whose assumptions it shares. Only for a fact.
    pub invariant: Option<String>,
    /// The fact, by index, after which a breach is told as past.
    pub over_at: Option<usize>,
    /// The algorithm's invariants that only some of its settings promise.
    pub stronger: Vec<Stronger>,
}

/// An invariant that the weaker models of an algorithm are free to miss.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Stronger {
    /// The invariant's name.
    pub invariant: String,
    /// What a sentence calls it: "linearizability".
    pub name: String,
    /// Those models, each as the params, by index, with the values that choose it.
    pub than: Vec<Vec<(u16, i64)>>,
}

/// A setting that the lesson teaches as a way to keep a promise.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Cure {
    /// What a button would say: "Wait for a copy".
    pub label: String,
    /// The param's index.
    pub index: u16,
    /// The value that it needs.
    pub value: i64,
}

/// The one move worth making next, which a run offers once it has played to its end.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Again {
    /// The scenario that makes the offer.
    pub after: String,
    /// What its button says: "Again, with keys".
    pub label: String,
    /// The scenario that the button plays.
    pub scenario: String,
    /// If the run never ends: when its story is over, in virtual microseconds.
    pub at_us: Option<u64>,
}

/// What is shown of one run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct View {
    /// The large picture; the stage if `None`.
    pub picture: Option<Panel>,
    /// The panel under it, for evidence that the picture does not show.
    pub below: Option<Panel>,
    /// The panels that come first among the tools.
    pub tabs: Vec<Panel>,
    /// The deeds and commands that menus mark, by name.
    pub actions: Vec<String>,
    /// The main promise; the algorithm's first invariant if `None`.
    pub promise: Option<Promise>,
    /// Whether a history is judged by all consistency models.
    pub models: bool,
    /// Whether slow and lossy links look like any other, for the reader to find.
    pub hides_network: bool,
    /// Whether the picture or the panel under it answers the experiment's bet. Until that is placed, only the stage is shown.
    pub answers_bet: bool,
    /// How much of the run is worth watching, in virtual microseconds. The automatic speed winds
    /// through its routine in twelve seconds.
    pub lasts_us: Option<u64>,
    /// Whether the run is a steady flow, which goes on after an action.
    pub flows: bool,
    /// The node through whose eyes the run is shown at first.
    #[serde(default)]
    pub eyes: Option<u16>,
    /// How long free play goes on after the answer to a fault or a repair, in virtual microseconds.
    #[serde(default)]
    pub lingers_us: u64,
    /// Whether the run opens with a race between timers, which free play then doesn't skip.
    #[serde(default)]
    pub races: bool,
    /// What "Beside the fix" may offer, in the order in which it is tried.
    pub cures: Vec<Cure>,
}

impl Default for View {
    fn default() -> Self {
        let tool = |name: &str| Panel::Tool(name.to_owned());
        View {
            picture: None,
            below: None,
            tabs: vec![Panel::Exhibit(0), tool("Timeline"), tool("Rules")],
            actions: Vec::new(),
            promise: None,
            models: false,
            hides_network: false,
            answers_bet: false,
            lasts_us: None,
            flows: false,
            eyes: None,
            lingers_us: 0,
            races: false,
            cures: Vec::new(),
        }
    }
}

/// The views of a lesson. Each is complete: nothing is inherited on the page.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Views {
    /// By the index of the algorithm.
    pub algorithms: Vec<View>,
    /// By name, for the scenarios whose view is not their algorithm's.
    pub scenarios: Vec<(String, View)>,
    /// In the order of the experiments.
    pub experiments: Vec<View>,
    /// How the page accompanies each experiment, in the same order.
    pub coaching: Vec<Coaching>,
    /// In the order of the tour's stations.
    pub stations: Vec<View>,
    /// For an outage, what it adds to each station, in the same order.
    pub beats: Vec<Beat>,
    /// For a lesson, what its story adds to them.
    pub story: Story,
    /// What belongs to the lesson's core, if it has one.
    #[serde(default)]
    pub core: Option<Outline>,
    /// The algorithms that the lesson's sections name, in their order.
    #[serde(default)]
    pub presets: Vec<Preset>,
    /// Whether the page has the lesson's runs without its text.
    #[serde(default)]
    pub is_sandbox: bool,
    /// In the sandbox, the algorithms of every lesson.
    #[serde(default)]
    pub shelves: Vec<Shelf>,
    /// What its runs offer at their ends.
    #[serde(default)]
    pub offers: Vec<Again>,
    /// By name, for the scenarios that have display names.
    #[serde(default)]
    pub names: Vec<(String, DisplayNames)>,
    /// In the order of the captions: what the picture marks, where the author has named it.
    #[serde(default)]
    pub looks: Vec<Option<Vec<String>>>,
    /// Where the stage rests for each passage, and for the questions that name a moment.
    #[serde(default)]
    pub frames: Vec<Frame>,
}

impl Views {
    /// The frame with this id.
    pub fn frame(&self, id: &str) -> Option<&Frame> {
        self.frames.iter().find(|frame| frame.id == id)
    }

    /// The view of a run of an algorithm, which may be one of the lesson's scenarios.
    pub fn of_run(&self, algorithm: u8, scenario: Option<&str>) -> Option<&View> {
        let own = self.scenarios.iter().find(|(name, _)| Some(name.as_str()) == scenario);
        own.map(|(_, view)| view).or(self.algorithms.get(usize::from(algorithm)))
    }

    /// What a scenario offers at its end.
    pub fn offer_after(&self, scenario: &str) -> Option<&Again> {
        self.offers.iter().find(|offer| offer.after == scenario)
    }

    /// Whether another scenario offers this one at its end.
    pub fn is_offered(&self, scenario: &str) -> bool {
        self.offers.iter().any(|offer| offer.scenario == scenario)
    }

    /// The display names of a run that began as this scenario.
    pub fn names_of(&self, scenario: Option<&str>) -> DisplayNames {
        let own = self.names.iter().find(|(name, _)| Some(name.as_str()) == scenario);
        own.map_or(DisplayNames::NONE, |(_, names)| *names)
    }

    /// The playground's list: the presets, and then each of the topic's algorithms that has none.
    pub fn listed(&self, topic: &Topic) -> Vec<Preset> {
        let all = (0..).zip(topic.algorithms).map(|(index, entry)| Preset::bare(index, entry));
        let is_unlisted =
            |bare: &Preset| self.presets.iter().all(|preset| preset.algorithm != bare.algorithm);
        self.presets.iter().cloned().chain(all.filter(is_unlisted)).collect()
    }

    /// Only the views of the algorithms and their presets, for a page without the lesson's text.
    pub fn without_lesson(&self) -> Views {
        let mut scenarios = self.scenarios.clone();
        scenarios.retain(|(name, _)| {
            self.presets.iter().any(|preset| preset.scenario.as_ref() == Some(name))
        });
        Views {
            algorithms: self.algorithms.clone(),
            scenarios,
            presets: self.presets.clone(),
            is_sandbox: true,
            names: self.names.clone(),
            looks: self.looks.clone(),
            ..Views::default()
        }
    }
}
