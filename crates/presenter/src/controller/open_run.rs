//! The run that the playground has open.

use super::LinkSummary;
use super::extra_work::{Clients, ExtraWork};
use super::replay::{Replay, Stopwatch, notice};
use super::source::{OpenedBy, RunSource};
use crate::narrator::Sentence;
use crate::run::Run;
use crate::scrubber::Scale;
use crate::stage::trimming::Trimming;
use engine::check::explorer::replay::PACE_US;
use engine::sim::timeline::Entry;
use engine::sim::{Error, Exhibit, Intervention, Position, Timeline};
use lessons::history::Edited;
use lessons::puzzle::Rules;
use lessons::views::Views;
use lessons::{LessonData, ScenarioData};
use scenario::Scenario;
use scenario::challenge::Extras;
use scenario::link::{self, Origin, Source};
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;
use std::slice;
use topics::Topic;

/// Seed of the runs that no scenario names.
pub(super) const SEED_USUAL: u64 = 1;

/// An open run. Errors of the functions that make one are sentences for the reader.
pub struct OpenRun {
    /// What it started from.
    pub scenario: Rc<Scenario>,
    /// Where it came from.
    pub source: RunSource,
    /// Whether it has ever left the moment at which it opened.
    pub has_moved: bool,
    /// The line on what its sender did.
    pub link_summary: Option<LinkSummary>,
    /// The work that the page has added to it in free play.
    pub added_by_page: Vec<Entry>,
    /// What the title bar calls it.
    pub title: Rc<str>,
    /// What the caption says before anything has happened.
    pub note: Rc<str>,
    /// The run itself. Views read it between changes.
    pub timeline: Rc<RefCell<Timeline>>,
    /// A revision counter, so that handles to the run can detect changes.
    pub edits: u64,
    /// The reader's copy of its history.
    pub edited: Option<Edited>,
    /// The extras that came with a shared run.
    pub extras: Rc<Extras>,
    /// The caption of the present moment.
    pub said: Option<Sentence>,
    /// The titles of the algorithm's exhibits.
    pub exhibits: Rc<[&'static str]>,
    /// The deeds and commands that menus offer first.
    pub first: Rc<[String]>,
    /// Whether the reader is to find out what the scenario did to the network.
    pub hides_network: bool,
    /// The rules of the puzzle that it is.
    pub rules: Option<Rc<Rules>>,
    /// What a story shows of it.
    pub trimming: Option<Rc<Trimming>>,
    /// The replay up to the moment at which the run opens, while it is under way.
    pub replay: Option<Replay>,
    /// That moment, once the replay has got there.
    pub opened_at: Option<Position>,
    /// How many steps lie before it.
    pub(super) opened_steps: u64,
    /// Where its moments stand on the scrubber.
    pub(crate) scale: Scale,
    /// The script under its sender's setup, which takes a rehearsal to find.
    pub(crate) senders_script: OnceCell<Vec<Entry>>,
}

/// One of a lesson's scenarios, by its name.
pub fn lesson_scenario<'a>(
    lesson: &'a LessonData,
    topic: &'static Topic,
    name: &str,
) -> Result<(&'a ScenarioData, Scenario), String> {
    let data = lesson.scenarios.iter().find(|data| data.id == name);
    let data = data.ok_or_else(|| format!("This lesson has no run called {name}."))?;
    let scenario = link::decode(&data.link, slice::from_ref(topic));
    Ok((data, scenario.map_err(|error| error.to_string())?))
}

impl OpenRun {
    /// A run that stays at its beginning, wherever its scenario opens.
    pub fn at_beginning(scenario: Scenario) -> Result<Self, String> {
        let timeline = scenario.timeline().map_err(|error| error.to_string())?;
        // Some exhibits appear only once the nodes have started.
        let mut started = timeline.fork();
        started.seek_step(scenario.nodes.into()).map_err(|error| error.to_string())?;
        let world = started.clock().world();
        let exhibits = world.algorithm().exhibits(world, &started.record().trace);
        let origin = scenario.journal.is_empty().then(Origin::default);
        Ok(OpenRun {
            source: RunSource { origin, ..RunSource::default() },
            scenario: Rc::new(scenario),
            has_moved: false,
            link_summary: None,
            added_by_page: Vec::new(),
            title: "".into(),
            note: "".into(),
            timeline: Rc::new(RefCell::new(timeline)),
            edits: 0,
            edited: None,
            extras: Rc::default(),
            said: None,
            exhibits: exhibits.iter().map(Exhibit::title).collect(),
            first: Rc::default(),
            hides_network: false,
            rules: None,
            trimming: None,
            replay: None,
            opened_steps: 0,
            opened_at: None,
            scale: Scale::default(),
            senders_script: OnceCell::new(),
        })
    }

    /// Gives it the display names of the scenario that it began as, and the reader's, before it is
    /// replayed.
    pub(super) fn show_names(&mut self, views: &Views) {
        let mut timeline = self.timeline.borrow_mut();
        let given = views.names_of(self.source.base_name());
        let names = self.extras.names.over(given, timeline.clock().world());
        timeline.show_names(names);
    }

    /// Another run at its beginning, with the display names of this one.
    pub(super) fn sibling(&self, scenario: Scenario) -> Result<Self, String> {
        let run = Self::at_beginning(scenario)?;
        run.timeline.borrow_mut().show_names(self.timeline.borrow().display_names());
        Ok(run)
    }

    /// A run that is about to be replayed up to its scenario's moment.
    pub fn new(scenario: Scenario, title: &str, note: &str) -> Result<Self, String> {
        let replay = Replay::of(&scenario);
        Ok(OpenRun {
            title: title.into(),
            note: note.into(),
            replay,
            ..Self::at_beginning(scenario)?
        })
    }

    /// One of the lesson's scenarios, with a change.
    pub fn named(
        lesson: &LessonData,
        topic: &'static Topic,
        name: &str,
        change: &dyn Fn(Scenario) -> Scenario,
    ) -> Result<Self, String> {
        let (data, scenario) = lesson_scenario(lesson, topic, name)?;
        let source = RunSource {
            opened_by: OpenedBy::Page,
            name: Some(name.to_owned()),
            origin: Some(Origin::of_scenario(name)),
            base: Some(Rc::new(scenario.clone())),
        };
        Ok(OpenRun { source, ..Self::new(change(scenario), &data.title, &data.note)? })
    }

    /// The same run, as something other than the page opens it.
    pub(super) fn opened_by(mut self, opened_by: OpenedBy) -> Self {
        self.source.opened_by = opened_by;
        self
    }

    /// What a page opens with: its [`opening`], or else its first algorithm.
    pub fn first(
        lesson: &LessonData,
        views: &Views,
        topic: &'static Topic,
    ) -> Result<Self, String> {
        match opening(lesson, views) {
            Some(first) => Self::named(lesson, topic, &first.id, &|scenario| scenario),
            None => Self::of_algorithm(topic, 0),
        }
    }

    /// The run in a link or a file.
    pub fn shared(topic: &'static Topic, text: &str, source: Source) -> Result<Self, String> {
        let (scenario, extras) = link::decode_with(text, slice::from_ref(topic))
            .map_err(|error| error.sentence(source))?;
        let note = "This run was sent to you. Watch it, play on, or break it yourself.";
        let mut run = Self::new(scenario, "A run that was sent to you", note)?;
        run.extras = Rc::new(extras);
        run.source.origin = link::origin(text);
        Ok(run.opened_by(OpenedBy::SharedLink))
    }

    /// An algorithm with everything at its default. It has no title: its name is shown already.
    pub fn of_algorithm(topic: &'static Topic, algorithm: u8) -> Result<Self, String> {
        let scenario =
            Scenario::new(topic, algorithm, SEED_USUAL).map_err(|error| error.to_string())?;
        let note = scenario.entry().map_or("", |entry| entry.summary);
        Self::new(scenario, "", note)
    }

    /// The same run with another journal or moment.
    fn restarted(&self, scenario: Scenario) -> Result<Self, String> {
        Ok(OpenRun {
            source: self.source.after_reset(),
            has_moved: self.has_moved,
            extras: Rc::clone(&self.extras),
            ..Self::new(scenario, &self.title, &self.note)?
        })
    }

    /// The scenario again, with its own interventions and without the reader's.
    pub fn reset(&self) -> Result<Self, String> {
        self.restarted(match &self.extras.challenge {
            Some(challenge) => challenge.start(&self.scenario),
            None => (*self.scenario).clone(),
        })
    }

    /// The run as it stands, without what its journal has yet to do; `None` if that is nothing.
    pub fn without_future(&self) -> Option<Result<Self, String>> {
        let timeline = self.timeline.borrow();
        let done = timeline.journal().len();
        (done < timeline.branch().journal.len()).then(|| {
            let mut scenario = self.scenario.share(&timeline);
            scenario.journal.truncate(done);
            self.restarted(scenario)
        })
    }

    /// A handle for views.
    pub fn handle(&self) -> Run {
        let mut run =
            Run::new(&self.timeline, &self.scenario, self.edits, self.edited.clone(), &self.extras);
        (run.first, run.hides_network) = (Rc::clone(&self.first), self.hides_network);
        run.rules.clone_from(&self.rules);
        run.trimming.clone_from(&self.trimming);
        run.origin = self.source.origin.clone().map(Box::new);
        run
    }

    /// The present moment, in virtual microseconds.
    pub fn now_us(&self) -> u64 {
        self.timeline.borrow().now_us()
    }

    /// The moment at which it was opened: what a scenario did before is not the reader's doing.
    pub fn opened_us(&self) -> u64 {
        self.scenario.moment.at.time_us
    }

    /// Changes the run in a way that handles notice.
    pub fn change<T>(&mut self, change: impl FnOnce(&mut Timeline) -> T) -> T {
        self.edits += 1;
        change(&mut self.timeline.borrow_mut())
    }

    /// Makes each control that the reader has edited show its actual value again.
    pub(super) fn revert_controls(&mut self) {
        self.edits += 1;
    }

    /// Switches to the reader's copy of its history, or back to the original.
    pub(super) fn edit_history(&mut self, history: Option<Edited>) {
        self.edits += 1;
        self.edited = history;
    }

    /// Replays a slice of the way to its opening moment. Returns a warning if the replay has ended
    /// and went wrong.
    pub fn replay_slice(&mut self, stopwatch: Stopwatch) -> Option<String> {
        let mut replay = self.replay.take()?;
        match self.change(|timeline| replay.go_on(timeline, stopwatch)) {
            Ok(true) => {
                let (at, steps) = replay.opened?;
                self.opened_at = Some(at);
                self.opened_steps = steps;
                notice(&self.scenario, &self.timeline.borrow()).or_else(|| self.moves_left_out())
            }
            Ok(false) => {
                self.replay = Some(replay);
                None
            }
            Err(error) => Some(error.to_string()),
        }
    }

    /// Makes moves up to the first that is refused, and returns those that were made. If the run
    /// `drops_script`, they make no branch. After them, `script` is all that the journal has yet to do.
    pub fn intervene(
        &mut self,
        mut moves: Vec<Intervention>,
        drops_script: bool,
        script: Vec<Entry>,
    ) -> (Vec<Intervention>, Result<(), Error>) {
        let is_accepted =
            |what| self.timeline.borrow().clock().clone().intervene(what, None).is_ok();
        if drops_script && moves.first().is_some_and(is_accepted) {
            self.change(Timeline::forget_script);
        }
        self.space_out();

        let mut done = 0;
        let mut result = self.change(|timeline| {
            moves
                .iter()
                .try_for_each(|what| timeline.intervene(what.clone()).inspect(|()| done += 1))
        });
        if done > 0 && !script.is_empty() {
            result = self.change(|timeline| timeline.schedule(script)).and(result);
        }
        moves.truncate(done);
        (moves, result)
    }

    /// Adds the work that the latest fault needs for its answer. Returns when the run should rest, in
    /// virtual microseconds: just after the answer, so that the next move has an instant of its own.
    pub fn head_for_answer(&mut self, clients: Clients) -> Result<Option<u64>, Error> {
        let extra_work = ExtraWork::after_fault(&self.timeline.borrow(), clients)?;
        self.add(extra_work.entries)?;
        Ok(extra_work.answer_us.map(|time_us| time_us + 1))
    }

    /// Advances time in manual mode, where the reader's steps would otherwise share one instant.
    pub fn space_out(&self) {
        let mut timeline = self.timeline.borrow_mut();
        let is_at_end = timeline.step_count() >= timeline.end().0
            && timeline.journal().len() == timeline.branch().journal.len();
        if timeline.clock().is_manual() && is_at_end {
            let next_us = timeline.now_us().saturating_add(PACE_US);
            // No event is due, so this cannot fail.
            let _ = timeline.play_to(next_us, 1);
        }
    }

    /// Adds work of the page's own to its script.
    pub fn add(&mut self, entries: Vec<Entry>) -> Result<(), Error> {
        self.change(|timeline| timeline.schedule(entries.clone()))?;
        self.added_by_page.extend(entries);
        Ok(())
    }

    /// Keeps `has_moved` up to date.
    pub fn note_motion(&mut self) {
        let now = self.timeline.borrow().at();
        self.has_moved |= self.replay.is_none() && now != self.opened_at.unwrap_or_default();
    }

    /// How many of its first interventions don't end a caption, or its note if it has no caption. A
    /// lesson's set-up doesn't, nor does a fault that the reader is to find. A link's interventions do, as they
    /// did for its sender.
    pub fn given_entries(&self, has_caption: bool, hides_faults: bool) -> usize {
        let journal = &self.scenario.journal;
        if hides_faults {
            journal.len()
        } else if self.source.name.is_none() && has_caption {
            0
        } else {
            journal.partition_point(|entry| entry.at.time_us <= self.opened_us())
        }
    }

    /// Removes one of the extras that came with the run.
    pub fn dismiss(&mut self, what: impl FnOnce(&mut Extras)) {
        self.edits += 1;
        what(Rc::make_mut(&mut self.extras));
    }
}

/// A page's first run. A sandbox may also hold runs that only another page's links lead to.
pub(super) fn opening<'a>(lesson: &'a LessonData, views: &Views) -> Option<&'a ScenarioData> {
    let is_listed = |id| views.presets.iter().any(|preset| preset.scenario.as_ref() == Some(id));
    lesson.scenarios.first().filter(|run| !views.is_sandbox || is_listed(&run.id))
}
