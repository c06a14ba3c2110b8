//! Looking through one node's eyes. Time may pass meanwhile, and whatever else the reader asks for
//! shows everything again.

use crate::action::Action;
use crate::controller::decision::Phase;
use crate::controller::{Controller, Done, Effect, told};
use crate::outlook::{Outlook, Senses};
use engine::sim::NodeId;

/// How far Next goes if nothing happens at the node, in virtual microseconds.
const WAIT_US: u64 = 1_000_000;

/// The node through whose eyes the reader looks.
pub(crate) struct Eyes {
    senses: Senses,
    outlook: Outlook,
}

impl Controller {
    /// What the node sees. While there is one, the playground shows nothing else of the run.
    pub fn eyes(&self) -> Option<&Outlook> {
        self.eyes.as_ref().map(|eyes| &eyes.outlook)
    }

    /// Whether the sentence of the tour or of the decision was written for this node's view.
    pub fn speaks_for_node(&self) -> bool {
        let node = match (self.tour(), self.decision()) {
            (Some(tour), _) => {
                self.views.stations.get(tour.index).and_then(|view| view.eyes).map(NodeId)
            }
            (None, Some(decision)) if decision.phase == Phase::Asked => decision.node,
            _ => None,
        };
        self.eyes.as_ref().is_some_and(|eyes| Some(eyes.senses.node) == node)
    }

    /// Without a node, or with one that the run lacks, everything is shown.
    pub(crate) fn look_through(&mut self, node: Option<NodeId>) {
        let timeline = self.run.timeline.borrow();
        let senses = node.and_then(|node| Senses::new(node, &timeline).ok());
        self.eyes = senses.zip(self.run.scenario.entry().ok()).map(|(senses, entry)| Eyes {
            outlook: Outlook::new(&senses, entry, &timeline, None),
            senses,
        });
    }

    /// The reader has asked for a node's view, or for everything.
    pub(crate) fn switch_eyes(&mut self, node: Option<NodeId>) {
        self.look.menu = None;
        self.look_through(node);
        let focus = if self.eyes.is_some() { "show-everything" } else { "play" };
        self.effects.push(Effect::Focus(focus.to_owned()));
    }

    pub(crate) fn follow_eyes(&mut self) -> Done {
        let asked = self.decision().filter(|decision| decision.phase == Phase::Asked);
        let arriving = asked.and_then(|decision| decision.message);
        let Some(eyes) = &mut self.eyes else { return Ok(()) };

        let timeline = self.run.timeline.borrow();
        eyes.senses.follow(&timeline).map_err(told)?;
        let entry = self.run.scenario.entry().map_err(|invalid| invalid.to_string())?;
        eyes.outlook = Outlook::new(&eyes.senses, entry, &timeline, arriving);
        Ok(())
    }

    /// What an action means in a node's view: steps go from one of its own events to the next. An
    /// action that needs the whole run ends the view.
    pub(crate) fn adapt_to_eyes(&mut self, action: Action) -> Result<Action, String> {
        let is_led = self.walkthrough().is_some() || self.decision().is_some();
        let stays =
            action.is_aside() || (action.is_about_time() && (!is_led || self.speaks_for_node()));
        let steps = self.run.timeline.borrow().step_count();
        let Some(eyes) = &mut self.eyes else { return Ok(action) };

        Ok(match action {
            Action::Escape => Action::Eyes(None),
            Action::Step | Action::NextMoment if !is_led => {
                match eyes.senses.next(steps).map_err(told)? {
                    Some(steps) => Action::SeekStep(steps),
                    None => Action::SeekTime(self.run.now_us() + WAIT_US),
                }
            }
            Action::StepBack | Action::PreviousMoment if !is_led => {
                Action::SeekStep(eyes.senses.previous(steps))
            }
            action if stays => action,
            action => {
                self.eyes = None;
                action
            }
        })
    }
}
