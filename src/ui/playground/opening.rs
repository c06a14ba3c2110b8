//! Opens a run by replaying it in slices, which keeps the page responsive, then checks its
//! fingerprint.

use crate::scenario::link::Source;
use crate::scenario::{Bookmark, Scenario};
use crate::sim::{Error, Timeline};
use crate::ui::action::Action;
use crate::ui::files;
use crate::ui::page;
use gloo::events::{EventListener, EventListenerOptions};
use yew::Callback;

/// Events replayed in one frame.
const EVENTS_PER_SLICE: u32 = 10_000;

/// A replay under way to the moment that a scenario names.
pub struct Opening {
    moment: Bookmark,
    /// The topic's current version, for comparing fingerprints.
    version: u16,
}

impl Opening {
    /// The replay that a scenario asks for; none if it opens at its beginning.
    pub fn new(scenario: &Scenario) -> Option<Self> {
        let at = scenario.moment.at;
        // Things can be done before any time has passed.
        (at.time_us > 0 || scenario.journal.first().is_some_and(|first| first.at < at))
            .then(|| Opening { moment: scenario.moment, version: scenario.topic.version() })
    }

    /// Replays a slice; says whether it got there.
    pub fn go_on(&mut self, timeline: &mut Timeline) -> Result<bool, Error> {
        let before_us = self.moment.at.time_us.saturating_sub(1);
        if !timeline.play_to(before_us, EVENTS_PER_SLICE)? {
            return Ok(false);
        }
        timeline.seek_at(self.moment.at)?;
        Ok(true)
    }

    /// How far it has got.
    pub fn percent(&self, timeline: &Timeline) -> u64 {
        timeline.now_us() * 100 / self.moment.at.time_us.max(1)
    }

    /// A warning if the replay does not match the original run.
    pub fn verdict(&self, timeline: &Timeline) -> Option<String> {
        let (version, fingerprint) = self.moment.fingerprint?;
        if timeline.skipped() > 0 {
            return Some(format!(
                "{} of this run's actions could not be replayed. The rest are unchanged.",
                timeline.skipped()
            ));
        }
        if fingerprint == timeline.clock().fingerprint() {
            return None;
        }
        Some(if version == self.version {
            "This run does not end as it did when it was shared. The actions are the same, but the sender may have seen a different result.".to_owned()
        } else {
            "This run was recorded with an older version of the site, and it goes differently now. You see the same actions replayed.".to_owned()
        })
    }
}

/// Lets files be dropped on the page: a scenario file opens in the playground.
pub fn file_listeners(act: Callback<Action>) -> Vec<EventListener> {
    let Some(document) = page::document() else { return Vec::new() };
    let options = EventListenerOptions::enable_prevent_default();
    let over = EventListener::new_with_options(&document, "dragover", options, |event| {
        if files::dropped(event).is_some() {
            event.prevent_default();
        }
    });
    let drop = EventListener::new_with_options(&document, "drop", options, move |event| {
        let Some(file) = files::dropped(event).and_then(|dropped| dropped.item(0)) else { return };
        event.prevent_default();
        let act = act.clone();
        wasm_bindgen_futures::spawn_local(async move {
            act.emit(match files::read(&file).await {
                Ok(text) => Action::OpenText(text, Source::File),
                Err(why) => Action::Notice(Some(why.to_owned())),
            });
        });
    });
    vec![over, drop]
}
