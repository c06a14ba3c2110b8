//! Which picture and which panels are on screen.

use crate::action::Tab;
use lessons::views::{Panel, Promise, View};

/// The lesson's view of the run, and what the reader has opened beside it.
#[derive(Clone, PartialEq, Default)]
pub struct Panels {
    /// The lesson's picture; the stage if `None`.
    subject: Option<Tab>,
    /// The evidence under the picture.
    below: Option<Tab>,
    /// The panels that come first among the tools.
    pub first: Vec<Tab>,
    /// The panel that the reader has opened.
    tool: Option<Tab>,
    /// Whether the reader has asked for the stage in place of the lesson's picture.
    is_swapped: bool,
    /// Whether the picture or the panel under it would answer the experiment's bet.
    answers_bet: bool,
    /// Whether they wait for that bet, with the stage in their place.
    pub is_waiting: bool,
    /// The main promise.
    pub promise: Option<Promise>,
    /// Whether a history is judged by all consistency models.
    pub has_models: bool,
    /// Whether slow and lossy links look like any other.
    pub hides_network: bool,
    /// How much of the run is worth watching, in virtual microseconds, if the view says so.
    pub lasts_us: Option<u64>,
    /// How long free play goes on after a fault's answer, in virtual microseconds.
    pub lingers_us: u64,
    /// Whether the run is a steady flow, such as a queue.
    pub flows: bool,
    /// Whether the run opens with a race between timers.
    pub races: bool,
    /// Whether everything is shown at once.
    pub is_lab: bool,
    /// Whether a presentation has taken the lab's place, and gives it back at its end.
    pub has_left_lab: bool,
    /// Whether the reader has given the open tool the full height.
    pub is_tool_tall: bool,
    /// Whether the list of tools is open.
    pub is_listing: bool,
}

fn tab(panel: &Panel, exhibits: &[&'static str]) -> Option<Tab> {
    match panel {
        Panel::Exhibit(index) => {
            Some(Tab::Exhibit(*index)).filter(|tab| tab.title(exhibits).is_some())
        }
        Panel::Tool(name) => {
            Tab::TOOLS.iter().find(|(.., title)| title == name).map(|(tab, ..)| *tab)
        }
    }
}

impl Panels {
    /// Takes on a view of an algorithm with these exhibits.
    pub fn adopt(&mut self, view: &View, exhibits: &[&'static str]) {
        self.subject = view.picture.as_ref().and_then(|panel| tab(panel, exhibits));
        self.below = view.below.as_ref().and_then(|panel| tab(panel, exhibits));
        self.first = view.tabs.iter().filter_map(|panel| tab(panel, exhibits)).collect();
        (self.is_swapped, self.has_models) = (false, view.models);
        self.hides_network = view.hides_network;
        self.lasts_us = view.lasts_us;
        self.lingers_us = view.lingers_us;
        self.races = view.races;
        self.flows = view.flows;
        (self.answers_bet, self.is_waiting) = (view.answers_bet, false);
        self.promise.clone_from(&view.promise);
    }

    /// Takes away the view's own pictures, and its pace.
    pub fn show_stage_alone(&mut self) {
        self.subject = None;
        self.below = None;
        self.first.clear();
        self.lasts_us = None;
    }

    /// Holds back a view that answers the bet for as long as that `is_open`.
    pub fn wait_for_bet(&mut self, is_open: bool) {
        let is_waiting = self.answers_bet && is_open;
        if std::mem::replace(&mut self.is_waiting, is_waiting) != is_waiting {
            self.tool = None;
        }
    }

    /// The large picture; the stage if `None`.
    pub fn picture(&self) -> Option<Tab> {
        self.subject().filter(|_| !self.is_swapped)
    }

    /// The picture that the stage can be swapped with.
    pub fn subject(&self) -> Option<Tab> {
        self.subject.filter(|_| !self.is_lab && !self.is_waiting)
    }

    /// The panel that the reader has opened, outside the lab.
    pub fn tool(&self) -> Option<Tab> {
        self.tool.filter(|_| !self.is_lab)
    }

    /// The panel under the picture. It keeps its room while it waits for a bet.
    pub fn below(&self) -> Option<Tab> {
        self.below.filter(|_| !self.is_lab)
    }

    /// Puts a panel under the picture, in place of the lesson's.
    pub fn put_below(&mut self, tab: Tab) {
        self.below = Some(tab);
    }

    /// Makes the Explorer the picture.
    pub fn show_search(&mut self) {
        self.subject = Some(Tab::Explore);
        self.below = None;
    }

    /// Clears the way for a run that a search has found, and returns the lab's tab.
    pub fn show_found(&mut self) -> Tab {
        self.is_swapped |= self.subject == Some(Tab::Explore);
        self.close()
    }

    /// Whether a panel is the picture, or stands under it.
    pub fn has_place_for(&self, tab: Tab) -> bool {
        [self.picture(), self.below()].contains(&Some(tab))
    }

    /// Opens a panel as a tool, and returns it.
    pub fn open(&mut self, tab: Tab) -> Tab {
        self.tool = Some(tab);
        tab
    }

    /// Closes what the reader has opened, and returns the tab that the lab then shows.
    pub fn close(&mut self) -> Tab {
        self.tool = None;
        self.subject.or(self.below).or(self.first.first().copied()).unwrap_or(Tab::Exhibit(0))
    }

    /// Swaps the stage and the lesson's picture, and returns the lab's tab.
    pub fn swap(&mut self) -> Tab {
        self.is_swapped = !self.is_swapped;
        self.close()
    }
}
