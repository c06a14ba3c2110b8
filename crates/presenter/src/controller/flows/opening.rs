//! Opening a run, in the view that the lesson has for it.

use crate::action::{Action, Exploring, Look, Sight, Tab};
use crate::controller::director::{Director, Rest};
use crate::controller::experiment::Cause;
use crate::controller::open_run::OpenRun;
use crate::controller::player::{Impulse, Player};
use engine::sim::{NodeId, Position};
use lessons::outage::PLAY;
use lessons::views::View;
use lessons::{goal, preset};
use scenario::link::{self, Source};
use scenario::{Bookmark, Scenario};
use std::rc::Rc;

use crate::controller::{Controller, Done, Effect, OnceOpen, Worker};

impl Controller {
    /// Opens what an address asks for. Following a link does not count as working on the lesson.
    pub(crate) fn follow_address(&mut self, fragment: &str) -> Done {
        let before = Rc::clone(&self.run.scenario);
        self.open_address(fragment)?;
        if !Rc::ptr_eq(&before, &self.run.scenario) {
            self.note_addressed();
        }
        Ok(())
    }

    fn open_address(&mut self, fragment: &str) -> Done {
        let was_preset = std::mem::take(&mut self.is_preset_addressed);
        if let Some(link) = fragment.strip_prefix("#s=") {
            self.admit(&Action::OpenText(String::new(), Source::Link))?;
            // A link of the lesson's text leads to one of its own runs, which has a title and a note.
            match self.lesson.scenarios.iter().find(|data| data.link == link) {
                Some(own) => {
                    self.open_named(&own.id.clone())?;
                    // On an outage's page, every link plays.
                    if self.beats().is_empty() || self.is_still { Ok(()) } else { self.play() }
                }
                None => match self.pictured(link) {
                    Some((name, moment)) => {
                        self.raise_dock();
                        let run = self.named(&name, &|own| Scenario { moment, ..own })?;
                        self.open(OpenRun { is_chosen: true, ..run })
                    }
                    None => self.open_text(fragment, Source::Link),
                },
            }
        } else if let Some(id) = fragment.strip_prefix(preset::ADDRESS) {
            self.open_preset(id)
        } else if fragment.is_empty() && was_preset {
            self.leave_preset()
        } else if let Some(id) = fragment.strip_prefix(PLAY) {
            self.play_beat(id)
        } else if let Some(link) = fragment.strip_prefix("#watch=") {
            self.admit(&Action::OpenText(String::new(), Source::Link))?;
            self.open_to_watch(link)
        } else if fragment == "#tour" {
            self.admit(&Action::Tour)?;
            self.begin_tour_at(self.last_station)
        } else {
            Ok(())
        }
    }

    /// Opens an exercise's run once its scene is set, and plays it up to the link's moment.
    fn open_to_watch(&mut self, text: &str) -> Done {
        let (scenario, sent) = link::decode_with(text, std::slice::from_ref(self.topic))
            .map_err(|error| error.sentence(Source::Link))?;
        let end_us = scenario.moment.at.time_us;
        let moment = Bookmark { at: Position { time_us: 1, after: 0 }, fingerprint: None };
        let run = OpenRun::new(Scenario { moment, ..scenario }, "Your exercise", "")?;

        self.raise_dock();
        self.put(OpenRun { sent: Rc::new(sent), ..run });
        self.show_run();
        self.once_open.plays_until_us = (!self.is_still).then_some(end_us);
        self.replay()
    }

    /// The lesson's run and its moment, if the link is that of a picture in the text.
    fn pictured(&self, text: &str) -> Option<(String, Bookmark)> {
        let topics = std::slice::from_ref(self.topic);
        let (run, sent) = link::decode_with(text, topics).ok()?;
        let moment = run.moment;
        if moment.fingerprint.is_some() || sent != Default::default() {
            return None;
        }
        let is_it = |own: Scenario| Scenario { moment, ..own } == run;
        let mut all = self.lesson.scenarios.iter();
        let own = all.find(|data| link::decode(&data.link, topics).is_ok_and(is_it))?;
        Some((own.id.clone(), moment))
    }

    pub(crate) fn named(
        &self,
        name: &str,
        change: &dyn Fn(Scenario) -> Scenario,
    ) -> Result<OpenRun, String> {
        OpenRun::named(&self.lesson, self.topic, name, change)
    }

    pub(crate) fn open_named(&mut self, name: &str) -> Done {
        self.raise_dock();
        let run = self.named(name, &|scenario| scenario)?;
        self.open(OpenRun { is_chosen: true, ..run })
    }

    /// Opens a run in the view that the lesson has for it.
    pub(crate) fn open(&mut self, run: OpenRun) -> Done {
        self.put(run);
        self.show_run();
        self.replay()
    }

    /// Opens a variant of the run, and keeps the open tab and the comparison.
    pub(crate) fn open_variant(&mut self, mut run: OpenRun) -> Done {
        if run.scenario.algorithm != self.run.scenario.algorithm {
            return self.open(run);
        }
        let compares = self.comparison.difference();
        run.first = Rc::clone(&self.run.first);
        self.put(run);
        self.once_open.compares = compares;
        self.replay()
    }

    pub(crate) fn reset(&mut self) -> Done {
        if let Some(hosted) = self.hosted.clone().filter(|hosted| hosted.terms.is_some()) {
            return self.host(hosted);
        }
        self.end_why();
        match self
            .experiment()
            .map(|(experiment, attempt)| (experiment.id.clone(), attempt.is_shown))
        {
            Some((id, false)) if self.comparison.difference().is_none() => self.set_up(&id, None),
            Some((id, true)) => self.play_solution(&id),
            _ => self.open_variant(self.run_with_own_settings()?),
        }
    }

    /// Replaces the run, and drops what belonged to the old one.
    pub(crate) fn put(&mut self, run: OpenRun) {
        self.effects.push(Effect::Stop(Worker::Search));
        self.explore = Rc::new(self.explore.unanswered());
        self.comparison.end();
        if run.scenario.algorithm != self.run.scenario.algorithm {
            // Another algorithm has other properties.
            self.effects.push(Effect::Stop(Worker::Count));
            (self.explore, self.comparison) = Default::default();
        }
        let Look { speed, tab, dock, .. } = self.look;
        self.look = Look { speed, tab, dock, ..Look::default() };
        self.run = run;
        self.eyes = None;
        self.director = Director::default();
        self.player = Player::default();
        (self.notice, self.attempt, self.story, self.once_open) = Default::default();
        self.deciding = None;
        self.waiting_passage = None;
    }

    pub(crate) fn show_run(&mut self) {
        let views = Rc::clone(&self.views);
        self.show(views.of_run(self.run.scenario.algorithm, self.run.name.as_deref()));
    }

    pub(crate) fn show(&mut self, view: Option<&View>) {
        let usual = View::default();
        let view = view.unwrap_or(&usual);
        self.showing.adopt(view, &self.run.exhibits);
        self.look.sight = Sight::Idea;
        self.look_through(view.eyes.map(NodeId));
        // In the lab, a tool stays open from run to run.
        if !self.showing.is_lab || matches!(self.look.tab, Tab::Exhibit(_) | Tab::Steps) {
            self.look.tab = self.showing.close();
        }
        self.run.first = view.actions.as_slice().into();
    }

    /// How many steps of a run that has just opened only set its scene. All of a link's run is the
    /// sender's story, and so are the first moves of a solution.
    fn scene_steps(&self) -> u64 {
        if self.run.name.is_none() && self.hosted.is_none() {
            return 0;
        }
        let timeline = self.run.timeline.borrow();
        let first_move = goal::deeds(&timeline).nth(self.given_deeds());
        first_move.map_or(timeline.step_count(), |(step, _)| step)
    }

    /// Replays a slice of the run being opened.
    pub(crate) fn replay(&mut self) -> Done {
        self.notice = self.run.replay(self.stopwatch).or(self.notice.take());
        if self.run.opening.is_some() {
            return Ok(());
        }
        let OnceOpen { searches, compares, plays_until_us, shows_section, resumes } =
            std::mem::take(&mut self.once_open);
        if let Some(resuming) = resumes {
            return self.resume_next_branch(resuming);
        }
        if shows_section {
            self.show_section();
        }

        let plays = self.player.note_open();
        // A picture that waits for the reader has buttons, which must not take the nodes for crashed.
        let first = self.lesson.scenarios.first().map(|first| &first.id);
        let is_first = first.is_some() && first == self.run.name.as_ref() && self.attempt.is_none();
        if is_first || self.hosted.is_some() || self.is_free_play() && !self.run.is_sent && !plays {
            self.start_nodes()?;
        }

        self.director = Director::after(self.scene_steps());
        if self.attempt.as_ref().is_some_and(|attempt| attempt.is_race()) {
            self.player.pause();
        }
        self.changed(Cause::Deed);
        self.run.recap = self.sum_up();

        let is_reached = self.attempt.as_ref().is_some_and(|attempt| attempt.is_reached());
        if plays && !(self.player.is_solution() && is_reached) {
            self.player.start(Impulse::Play);
        }
        if let Some(end_us) = plays_until_us {
            self.player.start(Impulse::Deed(Rest::Never, end_us));
        }
        if searches {
            self.explore(Exploring::Start)?;
        }
        compares.map_or(Ok(()), |difference| self.begin_comparison(difference))
    }
}
