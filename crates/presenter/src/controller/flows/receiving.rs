//! A run that came as a link: its sender's verdict, what was done to it, and what came of that.

use super::free_play::is_request;
use super::opening::OldRun;
use crate::action::Tab;
use crate::controller::move_list::MoveList;
use crate::controller::open_run::{OpenRun, lesson_scenario};
use crate::controller::player::Trigger;
use crate::controller::promise::Verdict;
use crate::controller::same_moves::{is_setup, skipped};
use crate::controller::setup::{is_setting, param_of, start_alike};
use crate::controller::{Controller, Done, Effect, Place, Session};
use crate::director::Rest;
use engine::sim::Position;
use lessons::goal;
use lessons::views::{Promise, breach_moments};
use scenario::Scenario;
use scenario::link::{self, Source};
use std::rc::Rc;

/// One line on a run that was sent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LinkSummary {
    /// The setup that it began with, if the sender has set anything: "5 nodes, 30% loss".
    pub setup: Option<String>,
    /// Whose moves they are, if the link says so.
    pub lead: &'static str,
    /// The moves, and what came of them.
    pub words: String,
    /// Every move, if `words` only counts some of them.
    pub all_moves: Option<Vec<String>>,
    win: Option<Win>,
}

impl LinkSummary {
    /// Its words, without a last sentence that this caption has too.
    pub fn words_beside(&self, caption: &str) -> &str {
        self.words.strip_suffix(caption).unwrap_or(&self.words).trim_end()
    }
}

/// A sender's way to the goal of an experiment. The times are in virtual microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Win {
    /// When they last changed a setting.
    set_us: Option<u64>,
    reached_us: u64,
}

impl Controller {
    /// Opens a link or a file, or what the reader has made of it before.
    pub(crate) fn open_text(&mut self, text: &str, source: Source) -> Done {
        let text = text.rsplit_once("#s=").map_or(text, |(_, link)| link);
        let mut next = match self.kept_session(&Place::Link(text.to_owned()), None)? {
            Some(kept) => kept,
            None => self.received_session(text, source)?,
        };
        next.expand_sheet();
        next.once_open.shows_origin = true;
        self.open(next, OldRun::Kept)
    }

    pub(super) fn received_session(&self, text: &str, source: Source) -> Result<Session, String> {
        let mut run = OpenRun::shared(self.topic, text, source)?;
        let origin = run.source.origin.as_ref();
        let base = origin.and_then(|origin| self.base_scenario(&origin.scenario, &run));
        run.source.base = base.map(Rc::new);

        let mut next = self.session_as_at_origin(Place::Link(text.to_owned()), run);
        if let Some(difference) = link::difference(text) {
            next.show_tool(Tab::Compare);
            match next.has_customers() {
                true => next.once_open.reviews = Some(difference),
                false => next.once_open.compares = Some(difference),
            }
        }
        Ok(next)
    }

    /// A session in the view of the card or the scenario that the run began as, with the promise that it had there.
    pub(super) fn session_as_at_origin(&self, place: Place, run: OpenRun) -> Session {
        let promise = self.senders_promise(&run);
        let of_card = self.senders_card(&run).and_then(|index| self.views.experiments.get(index));
        let view = of_card.or(self.views.of_run(run.scenario.algorithm, run.source.base_name()));
        let mut next = self.session.followed_by(place, run);
        next.show(view);
        next.view_from(None);
        next.panels.promise = promise.or(next.panels.promise.take());
        next
    }

    /// Takes the text to where the link was sent from, or else to the section on its algorithm.
    pub(super) fn show_origin(&mut self) {
        let Some(origin) = &self.session.run.source.origin else { return };
        let algorithm = self.session.run.scenario.algorithm;
        let related = || self.presets().into_iter().find(|preset| preset.algorithm == algorithm);
        let section = self.preset().or_else(related).map(|preset| format!("a={}", preset.id));
        let names = [&origin.paragraph, &origin.passage, &origin.anchor];
        let names = names.into_iter().filter(|name| !name.is_empty()).cloned();
        self.effects.push(Effect::ShowOrigin(names.chain(section).collect()));
    }

    /// The lesson's scenario of this name, if it has the run's algorithm. A link may name anything.
    fn base_scenario(&self, name: &str, run: &OpenRun) -> Option<Scenario> {
        let base = self.as_page_gives(name, run.scenario.params.customers().is_some())?;
        (base.algorithm == run.scenario.algorithm).then_some(base)
    }

    /// A scenario of the lesson. With customers, the sandbox gives it without its script.
    pub(super) fn as_page_gives(&self, name: &str, has_customers: bool) -> Option<Scenario> {
        Some(match has_customers {
            true => Rc::unwrap_or_clone(self.named(name).ok()?.scenario),
            false => lesson_scenario(&self.lesson, self.topic, name).ok()?.1,
        })
    }

    fn starts_as(&self, name: &str, run: &OpenRun) -> bool {
        self.base_scenario(name, run).is_some_and(|base| start_alike(&base, &run.scenario))
    }

    /// The promise that stood on the sender's picture. A link that names no scenario gets that of the
    /// first one that starts as it does.
    fn senders_promise(&self, run: &OpenRun) -> Option<Promise> {
        let algorithm = run.scenario.algorithm;
        let Some(origin) = &run.source.origin else {
            let mut all = self.lesson.scenarios.iter();
            let alike = all.find(|data| self.starts_as(&data.id, run))?;
            return self.views.of_run(algorithm, Some(&alike.id))?.promise.clone();
        };

        self.base_scenario(&origin.scenario, run)?;
        let view = match self.senders_card(run) {
            Some(index) => self.views.experiments.get(index),
            None => self.views.of_run(algorithm, Some(&origin.scenario)),
        };
        view?.promise.clone()
    }

    /// The index of the experiment that the sender had open, if their run began as its scenario or solution.
    pub(crate) fn senders_card(&self, run: &OpenRun) -> Option<usize> {
        let name = run.source.base_name()?;
        let index = self.experiment_index(&run.source.origin.as_ref()?.experiment)?;
        let experiment = &self.lesson.experiments[index];
        (experiment.scenario == name || experiment.solution == name).then_some(index)
    }

    /// How the sender has reached their card's goal, in a run that has just been replayed.
    fn senders_win(&self) -> Option<Win> {
        let index = self.senders_card(&self.session.run)?;
        let experiment = &self.lesson.experiments[index];
        let (_, start) = lesson_scenario(&self.lesson, self.topic, &experiment.scenario).ok()?;
        let timeline = self.session.run.timeline.borrow();
        let objective = &self.cards[index].objective;

        let reached_us =
            objective.standing_with(None, &timeline, start.moment.at.time_us).reached_us?;
        let mut moves = timeline.journal().iter().skip(start.journal.len());
        let set_us =
            moves.rfind(|entry| param_of(&entry.what).is_some()).map(|entry| entry.at.time_us);
        Some(Win { set_us, reached_us })
    }

    /// When the sender reached the goal, as long as the run is theirs and has got so far.
    pub(crate) fn senders_win_us(&self) -> Option<u64> {
        let run = &self.session.run;
        let reached_us = run.link_summary.as_ref()?.win?.reached_us;
        (run.now_us() >= reached_us && !run.has_new_moves()).then_some(reached_us)
    }

    /// The same, after the time at which they changed their last setting.
    pub(crate) fn senders_repair(&self) -> Option<(u64, u64)> {
        self.session.run.link_summary.as_ref()?.win?.set_us.zip(self.senders_win_us())
    }

    /// The line on a run that was sent, until the reader makes it their own.
    pub fn link_summary(&self) -> Option<&LinkSummary> {
        let run = &self.session.run;
        run.link_summary.as_ref().filter(|_| self.is_free_play() && !run.has_new_moves())
    }

    /// Sums up a run that has just been replayed to its link's moment.
    pub(crate) fn summarize_link(&self) -> Option<LinkSummary> {
        let timeline = self.session.run.timeline.borrow();
        if !self.session.run.source.is_shared() {
            return None;
        }

        let setup = self.senders_setup();
        // The page makes deliveries too, and an unknown script may have any number of requests.
        let mut own = self.session.run.readers_moves();
        own.retain(|entry| goal::deed(&entry.what) != "deliver");
        own.retain(|entry| self.session.run.source.has_known_script() || !is_request(&entry.what));
        own.retain(|entry| setup.is_none() || !is_setup(entry));
        let never_made = skipped(&timeline);
        own.retain(|entry| !never_made.contains(entry));
        let entries =
            Vec::from_iter(goal::deeds(&timeline).filter(|(_, entry)| own.contains(entry)));
        let mut new_moves = own.clone();
        let mut sentences = self.session.run.script_edits(&mut new_moves);
        let has_edits = !sentences.is_empty();
        if timeline.now_us() == 0 && timeline.journal().is_empty() && setup.is_none() && !has_edits
        {
            return None;
        }

        let mut listed = entries.clone();
        listed.retain(|(_, entry)| new_moves.contains(entry));
        let moves = MoveList::of(&listed, &timeline);
        sentences.extend(moves.in_short());
        let last_fault =
            entries.iter().rfind(|(_, entry)| !is_request(&entry.what) && !is_setting(&entry.what));
        let last_move_us = entries.last().map_or(0, |(_, entry)| entry.at.time_us);
        let win = self.senders_win();
        let first_breach =
            breach_moments(self.main_promise(), &timeline).first().map(|(step, _)| *step);
        let is_breach_older =
            first_breach.zip(entries.first()).is_some_and(|(breach, (step, _))| breach < *step);
        sentences.extend(match (is_breach_older, win) {
            (true, Some(_)) => Some("That reaches the experiment\u{2019}s goal.".to_owned()),
            _ => self.outcome(last_fault.map(|(step, _)| *step), last_move_us, is_breach_older),
        });

        // Links without an anchor may be too old to tell the page's requests from the sender's.
        let source = &self.session.run.source;
        let is_sure = source.origin.as_ref().is_some_and(|origin| !origin.anchor.is_empty())
            || !own.iter().any(|entry| is_request(&entry.what));
        let is_attributed =
            (has_edits || !moves.is_empty()) && is_sure && source.has_known_script();
        let lead = if is_attributed { "The sender\u{2019}s moves:" } else { "In this run:" };
        let all_moves = moves.in_full();
        let has_news = setup.is_some() || !sentences.is_empty();
        has_news.then(|| LinkSummary { setup, lead, words: sentences.join(" "), all_moves, win })
    }

    /// Without a known script, there is no telling what the sender has set.
    fn senders_setup(&self) -> Option<String> {
        let parts = self.start_in_words().filter(|_| self.session.run.source.has_known_script())?;
        (!parts.is_empty()).then(|| parts.join(", "))
    }

    /// A broken promise, or else the answer to the fault of that step, or else how the promise stands.
    /// An answer from before the last move may no longer be true, and a breach that `is_older` than the
    /// first is no outcome of the moves.
    fn outcome(
        &self,
        fault_step: Option<u64>,
        last_move_us: u64,
        is_older: bool,
    ) -> Option<String> {
        let timeline = self.session.run.timeline.borrow();
        let last = timeline.consequences().last();
        let answer =
            last.filter(|last| Some(last.fault_step) == fault_step && last.time_us >= last_move_us);
        match (self.verdict(), answer) {
            (Some(Verdict::Broken(words) | Verdict::Harm(words, _)), _) if !is_older => {
                Some(words + ".")
            }
            (_, Some(answer)) => Some(answer.says.clone()),
            (Some(Verdict::Broken(words) | Verdict::Harm(words, _)), None) => {
                Some(format!("Before the first move: {words}."))
            }
            (verdict, None) => verdict.map(|verdict| verdict.why()),
        }
    }

    /// Rewinds to where the sender began, and plays up to the link's moment.
    pub(crate) fn watch_from_start(&mut self) -> Done {
        let run = &self.session.run;
        let end = run.scenario.moment.at;
        let scripted = run.source.base.as_ref().map(|base| OpenRun::scripted(base, &run.scenario));
        let opening = scripted.map(|own| own.moment.at).filter(|at| at.time_us < end.time_us);
        let moves = run.readers_moves().into_iter().map(|entry| entry.at);
        let start = moves.fold(opening.unwrap_or_default(), Position::min);

        self.seek(|timeline| timeline.seek_at(start))?;
        self.session.player.unpause();
        self.session.player.start(Trigger::Move(Rest::AtLimit, end.time_us));
        Ok(())
    }
}
