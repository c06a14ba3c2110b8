//! The list of algorithms by their usual names: choosing one, and telling which one runs.

use super::opening::OldRun;
use crate::action::PhoneSheet;
use crate::controller::permissions::Kind;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Effect, Place, Session, TextPart};
use lessons::preset::Preset;

impl Controller {
    /// Whether a lesson's text stands beside the playground.
    pub fn has_text(&self) -> bool {
        !self.views.is_sandbox && !self.lesson.scenarios.is_empty()
    }

    /// The entries of the list.
    pub fn presets(&self) -> Vec<Preset> {
        self.views.listed(self.topic)
    }

    /// The entry that names the run best; `None` if its settings are those of no entry.
    pub fn preset(&self) -> Option<Preset> {
        let fit = |preset: &Preset| (preset.settings.len(), self.session.began_as(preset));
        // Of equals, the first counts.
        self.presets().into_iter().rev().filter(|preset| self.session.runs(preset)).max_by_key(fit)
    }

    /// A choice from the list, which the page's address and text follow.
    pub(crate) fn choose_preset(&mut self, id: &str) -> Done {
        self.open_preset(id)?;
        self.note_addressed();
        self.effects.push(Effect::ShowPreset(id.to_owned()));
        Ok(())
    }

    /// Opens the preset with this id, or else the algorithm. Other ids open nothing.
    pub(crate) fn open_preset(&mut self, id: &str) -> Done {
        let preset = self.views.presets.iter().find(|preset| preset.id == id);
        let place = match (preset.and_then(|preset| preset.scenario.clone()), self.topic.by_id(id))
        {
            (Some(name), _) => Place::Scenario(name),
            (None, Some((algorithm, _))) => Place::Algorithm(algorithm),
            (None, None) => return Ok(()),
        };

        self.admit(Kind::Open)?;
        self.addressed.is_preset = true;
        self.session.expand_sheet();
        if let Some(kept) = self.places.of_preset(&place) {
            return self.visit(&place, kept.text_part.clone().as_ref());
        }
        let mut next = self.original(&place)?;
        next.run.source.opened_by = OpenedBy::Page;
        self.open(next, OldRun::Kept)
    }

    /// Back from a preset's address to the page's own, and so to the run that it opened with.
    pub(crate) fn leave_preset(&mut self) -> Done {
        if self.has_text() {
            self.session.view_state.phone_sheet = PhoneSheet::Collapsed;
        }
        self.visit(&self.first_place(), Some(&TextPart::Opening))
    }
}

impl Session {
    /// Whether a preset's name is true of the run, with its present settings.
    pub fn runs(&self, preset: &Preset) -> bool {
        let timeline = self.run.timeline.borrow();
        preset.describes(self.run.scenario.algorithm, timeline.clock().world().params())
    }

    pub(crate) fn began_as(&self, preset: &Preset) -> bool {
        let origin = self.run.source.origin.as_ref();
        origin.is_some_and(|origin| preset.scenario.as_ref() == Some(&origin.scenario))
    }
}
