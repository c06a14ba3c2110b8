//! A run that came as a link: its sender's verdict, what was done to it, and what came of that.

use super::free_play::is_request;
use crate::action::Tab;
use crate::controller::deed_words::together_in_words;
use crate::controller::director::Rest;
use crate::controller::open_run::{OpenRun, lesson_scenario};
use crate::controller::player::Impulse;
use crate::controller::promise::Verdict;
use crate::controller::setup::{is_setting, start_alike};
use crate::controller::{Controller, Done, Effect};
use engine::sim::Position;
use lessons::goal;
use lessons::views::Promise;
use scenario::Scenario;
use scenario::link::{self, Source};
use scenario::words::count;
use std::rc::Rc;

/// A recap names so many moves, and counts the others.
const MOVES_MAX: usize = 2;

/// One line on a run that was sent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recap {
    /// The setup as it ended, if the sender has set anything: "5 nodes, 30% loss".
    pub setup: Option<String>,
    /// Whose moves they are, if the link says so.
    pub lead: &'static str,
    /// The moves, and what came of them.
    pub words: String,
    /// Every move, if `words` only counts some of them.
    pub all_moves: Option<Vec<String>>,
}

impl Controller {
    pub(crate) fn open_text(&mut self, text: &str, source: Source) -> Done {
        let mut run = OpenRun::shared(self.topic, text, source)?;
        let named = run.origin.as_ref().and_then(|origin| self.written_for(&origin.scenario, &run));
        run.written = named.map(Rc::new);

        self.raise_dock();
        self.put(run);
        self.show_as_at_origin();
        self.once_open.shows_section = self.run.origin.is_some();

        if let Some(difference) = link::difference(text) {
            self.once_open.compares = Some(difference);
            self.look.tab = self.showing.open(Tab::Compare);
        }
        self.replay()
    }

    /// Shows the run in the view of the scenario that it began as, with the promise that it had there.
    pub(super) fn show_as_at_origin(&mut self) {
        let views = Rc::clone(&self.views);
        let origin = self.run.origin.as_ref().filter(|_| self.run.written.is_some());
        let name = origin.map(|origin| origin.scenario.as_str());

        self.show(views.of_run(self.run.scenario.algorithm, name));
        self.look_through(None);
        self.showing.promise = self.senders_promise(&self.run).or(self.showing.promise.take());
    }

    /// Takes the text to the section on the run's algorithm.
    pub(super) fn show_section(&mut self) {
        let algorithm = self.run.scenario.algorithm;
        let related = || self.presets().into_iter().find(|preset| preset.algorithm == algorithm);
        let preset = self.preset().or_else(related);
        self.effects.extend(preset.map(|preset| Effect::ShowSection(preset.id)));
    }

    /// The lesson's scenario of this name, if it has the run's algorithm. A link may name anything.
    fn written_for(&self, name: &str, run: &OpenRun) -> Option<Scenario> {
        let (_, written) = lesson_scenario(&self.lesson, self.topic, name).ok()?;
        (written.algorithm == run.scenario.algorithm).then_some(written)
    }

    fn starts_as(&self, name: &str, run: &OpenRun) -> bool {
        self.written_for(name, run).is_some_and(|written| start_alike(&written, &run.scenario))
    }

    /// The promise that stood on the sender's picture. A link that names no scenario gets that of the
    /// first one that starts as it does.
    fn senders_promise(&self, run: &OpenRun) -> Option<Promise> {
        let algorithm = run.scenario.algorithm;
        let Some(origin) = &run.origin else {
            let mut all = self.lesson.scenarios.iter();
            let alike = all.find(|data| self.starts_as(&data.id, run))?;
            return self.views.of_run(algorithm, Some(&alike.id))?.promise.clone();
        };

        self.written_for(&origin.scenario, run)?;
        let experiment = self.lesson.experiments.iter().position(|experiment| {
            experiment.id == origin.experiment
                && [&experiment.scenario, &experiment.solution].contains(&&origin.scenario)
        });
        let view = match experiment {
            Some(index) => self.views.experiments.get(index),
            None => self.views.of_run(algorithm, Some(&origin.scenario)),
        };
        view?.promise.clone()
    }

    /// The line on a run that was sent, until the reader makes it their own.
    pub fn recap(&self) -> Option<&Recap> {
        self.run.recap.as_ref().filter(|_| self.is_free_play() && self.run.is_as_opened())
    }

    /// Sums up a run that has just been replayed to its link's moment.
    pub(crate) fn sum_up(&self) -> Option<Recap> {
        let timeline = self.run.timeline.borrow();
        if !self.run.is_sent {
            return None;
        }

        let setup = self.senders_setup();
        if timeline.now_us() == 0 && timeline.journal().is_empty() && setup.is_none() {
            return None;
        }

        // The page makes deliveries too, and an unknown script may have any number of requests.
        let mut own = self.run.readers_moves();
        own.retain(|entry| goal::deed(&entry.what) != "deliver");
        own.retain(|entry| self.run.knows_its_script() || !is_request(&entry.what));
        // The setup has the last value of each setting.
        own.retain(|entry| setup.is_none() || !is_setting(&entry.what));
        let deeds = Vec::from_iter(goal::deeds(&timeline).filter(|(_, entry)| own.contains(entry)));
        let moves = Vec::from_iter(deeds.chunk_by(|(_, a), (_, b)| a.at.time_us == b.at.time_us));

        let mut all_moves = Vec::new();
        for together in &moves {
            let together = together.iter().map(|(step, entry)| (*step, entry.what.clone()));
            all_moves.extend(together_in_words(&Vec::from_iter(together), &timeline));
        }

        let mut sentences = Vec::from_iter(all_moves.iter().take(MOVES_MAX).cloned());
        if moves.len() > MOVES_MAX {
            sentences
                .push(format!("Then {}.", count((moves.len() - MOVES_MAX) as u64, "more move")));
        }
        let last_fault = deeds.iter().rfind(|(_, entry)| !is_request(&entry.what));
        sentences.extend(self.outcome(last_fault.map(|(step, _)| *step)));

        // Older links don't tell the page's requests from the sender's.
        let has_requests = own.iter().any(|entry| is_request(&entry.what));
        let is_attributed = !moves.is_empty() && !has_requests && self.run.knows_its_script();
        let lead = if is_attributed { "The sender\u{2019}s moves:" } else { "In this run:" };
        let all_moves = (moves.len() > MOVES_MAX).then_some(all_moves);
        let has_news = setup.is_some() || !sentences.is_empty();
        has_news.then(|| Recap { setup, lead, words: sentences.join(" "), all_moves })
    }

    /// Without a known script, there is no telling what the sender has set.
    fn senders_setup(&self) -> Option<String> {
        let has_set = self.run.knows_its_script() && self.run.has_own_settings();
        has_set.then(|| self.setup_in_words().join(", ")).filter(|words| !words.is_empty())
    }

    /// A broken promise, or else the answer to the move of that step, or else how the promise stands.
    fn outcome(&self, last_step: Option<u64>) -> Option<String> {
        let timeline = self.run.timeline.borrow();
        let answer =
            timeline.consequences().last().filter(|last| Some(last.fault_step) == last_step);
        match (self.verdict(), answer) {
            (Some(Verdict::Broken(words) | Verdict::Harm(words, _)), _) => Some(words + "."),
            (_, Some(answer)) => Some(answer.says.clone()),
            (verdict, None) => verdict.map(|verdict| verdict.why()),
        }
    }

    /// Rewinds to where the sender began, and plays up to the link's moment.
    pub(crate) fn watch_from_start(&mut self) -> Done {
        let end = self.run.scenario.moment.at;
        let opening = self
            .run
            .written
            .as_ref()
            .map(|written| OpenRun::scripted(written, &self.run.scenario).moment.at);
        let opening = opening.filter(|at| at.time_us < end.time_us).unwrap_or_default();
        let start = self.run.own_moves().iter().map(|entry| entry.at).fold(opening, Position::min);

        self.travel(|timeline| timeline.seek_at(start))?;
        self.player.unpause();
        self.player.start(Impulse::Deed(Rest::AtLimit, end.time_us));
        Ok(())
    }
}
