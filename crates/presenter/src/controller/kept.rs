//! What a browser's tab remembers of the reader's work, beyond what a link holds.
//!
//! A reload may bring a new version of the site. So runs are stored as links, a field that is
//! missing has its default, and a field keeps its stored name.

use super::experiment::TrySummary;
use super::search::Explore;
use super::{Place, TextPart};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// What is on the stage at one address.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Kept {
    /// The open run, if it has work of the reader's.
    pub open: Option<KeptRun>,
    /// Where it belongs; `None` if the address says all that there is to say.
    pub(super) place: Option<Place>,
    /// The text of the trail, while a story has the window.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) story: Option<String>,
    /// Whether the reader has switched the clients' extra requests off.
    pub(super) are_clients_silent: bool,

    /// Only read, like the next two: the run that an earlier release has put aside.
    #[serde(skip_serializing)]
    pub(super) aside: Option<Aside>,
    #[serde(skip_serializing)]
    pub(super) tries: Vec<KeptRun>,
    #[serde(skip_serializing)]
    pub(super) note: String,
}

impl Kept {
    /// What the page's address should have from `#` on; `None` if the reader has not changed the run.
    pub fn fragment(&self) -> Option<String> {
        if let Some(trail) = self.story.as_ref().filter(|trail| !trail.is_empty()) {
            return Some(format!("{}={trail}", lessons::story::ADDRESS));
        }
        let changed = self.open.as_ref().filter(|run| run.needs_link)?;
        Some(format!("#s={}", changed.link))
    }
}

#[derive(Clone, PartialEq, Debug, Deserialize)]
pub(super) struct Aside {
    /// "Text" or "Setting".
    pub replaced_by: String,
    pub kept: Option<KeptRun>,
}

/// A run. Fields without a comment are those of [`OpenRun`](super::open_run::OpenRun).
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct KeptRun {
    /// The link to the present moment, with the run's origin and its comparison.
    pub(super) link: String,
    /// The link of what Reset goes back to, with the extras that the run came with.
    pub(super) start: String,
    /// The link of the lesson's scenario that it began as, in the version that kept it.
    #[serde(rename = "written")]
    pub(super) base: Option<String>,
    /// All of its branches, the oldest first.
    pub(super) branches: Vec<KeptBranch>,
    /// The id of the branch that it is on.
    pub(super) branch: u32,
    /// Higher for a run that the reader has worked on later; 0 while they are at it.
    pub(super) order: u32,
    /// Where in the text the reader has made it; `None` without a text, or from an earlier release.
    pub(super) text_part: Option<TextPart>,
    /// The id of the reader's experiment.
    pub(super) experiment: Option<String>,
    /// What that experiment's card shows.
    pub(super) summary: TrySummary,
    /// The id of the open tool.
    pub(super) tool: Option<String>,
    /// The label of the speed that the reader has chosen.
    pub(super) speed: Option<String>,
    /// What the Explorer is asked, as text.
    pub(super) search: String,
    /// That query with its result. No link holds a result, so it ends with the page.
    #[serde(skip)]
    pub(super) searched: Option<Rc<Explore>>,
    /// The reader's copy of its history, in the line format.
    pub(super) history: Option<String>,
    /// The note in the Share panel, as it was typed.
    pub(super) typed_note: String,
    pub(super) name: Option<String>,
    pub(super) title: String,
    pub(super) note: String,
    /// These three store an [`OpenedBy`](super::source::OpenedBy), and at most one is set.
    pub(super) is_sent: bool,
    pub(super) is_chosen: bool,
    pub(super) is_of_section: bool,
    /// Whether only its own link leads to it.
    #[serde(rename = "is_changed")]
    pub(super) needs_link: bool,
    /// Whether the reader has only watched it: a received run, or a try without a move.
    pub(super) is_unchanged: bool,
    /// Whether the reader has stopped time.
    pub(super) is_paused: bool,
    /// Whether its experiment still waits for a bet.
    pub(super) is_bet_open: bool,
}

impl KeptRun {
    /// Where it belongs, if the release that has stored it knew no places.
    pub(super) fn likely_place(&self) -> Place {
        match (&self.experiment, &self.name) {
            (Some(id), _) => Place::Card(id.clone()),
            (None, Some(name)) => Place::Scenario(name.clone()),
            (None, None) => Place::Elsewhere,
        }
    }
}

/// One way in which a run went.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct KeptBranch {
    /// The link of its journal, which opens at the last instant that was played.
    pub link: String,
    /// How many steps were played.
    pub steps: u64,
    /// The branch from which it forked, and the step at which it did.
    pub parent: Option<(u32, u64)>,
    /// The indices in its journal of the work that the page has added.
    pub added: Vec<usize>,
}
