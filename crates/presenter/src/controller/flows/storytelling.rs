//! A lesson's story: the reader's ways from station to station, and how it ends.

use super::opening::OldRun;
use crate::action::{PhoneSheet, SPEED_AUTO, Walking};
use crate::controller::open_run::OpenRun;
use crate::controller::replay::Replay;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Effect, Place};
use lessons::progress::StoryProgress;
use lessons::story::{Step, Trail, Way};
use scenario::{Bookmark, Scenario};

/// What a story shows at present.
pub struct StoryStep<'a> {
    /// The step that it is at or approaching.
    pub step: &'a Step,
    /// How many marks of its progress lie behind the reader.
    pub number: usize,
    /// Whether the run has come to the step's end, where its sentence is true.
    pub has_arrived: bool,
    /// Whether its run doesn't go on from where the step before has left off.
    pub starts_again: bool,
    /// The words of the bet, the move, or the choice by which the reader has come here.
    pub taken: Option<String>,
    /// What the reader is told of their answer, and whether that was right.
    pub verdict: Option<(&'static str, bool)>,
    /// Its sentence.
    pub say: &'a str,
    /// The ways on, each with its written position. At the story's end there is none.
    pub ways: Vec<(usize, &'a Way)>,
}

impl Controller {
    /// Whether a story has the window.
    pub fn is_in_story(&self) -> bool {
        self.session.tour().is_some() && !self.is_outage()
    }

    /// The ways that the reader has taken in the story.
    pub fn trail(&self) -> &Trail {
        &self.trail
    }

    /// What the story shows; `None` unless it has the window.
    pub fn story_step(&self) -> Option<StoryStep<'_>> {
        let walk = self.session.tour().filter(|_| self.is_in_story())?;
        let story = &self.views.story;
        let step = story.steps.get(walk.index)?;
        let last = self.trail.last_way(story);
        let chosen = last.filter(|(.., is_chosen)| *is_chosen);
        let reply = last.map(|(_, way, _)| &way.reply).filter(|reply| !reply.is_empty());

        let station = self.lesson.tour.get(walk.index)?;
        let only_looks_back = step.continues.is_some() && station.from_us == station.at_us;

        Some(StoryStep {
            step,
            number: self.trail.steps().map(|index| story.steps[index].number).max()?,
            has_arrived: walk.has_arrived(self.session.run.now_us()),
            starts_again: self.trail.steps().nth_back(1) != step.continues && !only_looks_back,
            taken: chosen.and_then(|(before, way, _)| before.echo(way)),
            verdict: chosen.and_then(|(before, way, _)| before.verdict(way).zip(way.is_right)),
            say: reply.unwrap_or(&walk.stop()?.say),
            ways: self.trail.offered(story),
        })
    }

    /// Opens the story where the reader has left it, on this page or in an earlier visit.
    pub(super) fn resume_story(&mut self) -> Done {
        let is_new = self.trail.text().is_empty() && !self.is_presenting();
        let trail = if is_new { &self.progress.story.trail } else { self.trail.text() };
        self.open_story(&String::from(trail))
    }

    /// Opens it at the end of the trail with this text. Only its first step plays by itself.
    pub(super) fn open_story(&mut self, trail: &str) -> Done {
        self.session.view_state.speed = SPEED_AUTO;
        let trail = Trail::of(&self.views.story, trail);
        let plays = trail.text().is_empty();
        self.go_along(trail, plays)
    }

    pub(super) fn walk_story(&mut self, walking: Walking) -> Done {
        let story = &self.views.story;
        let has_arrived = self.story_step().is_some_and(|shown| shown.has_arrived);
        let (trail, plays) = match walking {
            Walking::Next if !has_arrived => (Some(self.trail.clone()), false),
            Walking::Next => (self.trail.onward(story), true),
            Walking::Take(way) => (self.trail.after(story, way).filter(|_| has_arrived), true),
            Walking::Back => (self.trail.back(), false),
            Walking::Close => return self.close_story(),
            Walking::Leave => {
                self.note_leaving();
                return self.take_over();
            }
        };
        trail.map_or(Ok(()), |trail| self.go_along(trail, plays))
    }

    fn go_along(&mut self, trail: Trail, plays: bool) -> Done {
        self.trail = trail;
        self.effects.push(Effect::Focus("story-say".to_owned()));
        self.visit_station(self.trail.at(), plays)?;
        // Its runs are short, and the picture must not jump back to a run's beginning meanwhile.
        self.finish_replay()
    }

    /// Notes how far the reader has got.
    pub(crate) fn credit_story(&mut self) {
        let Some(tour) = self.session.tour().filter(|_| self.is_in_story()) else { return };
        let reached = StoryProgress { done: tour.is_at_end(), trail: self.trail.text().to_owned() };
        if self.progress.story.absorb(&reached) {
            self.effects.push(Effect::Save);
        }
    }

    /// The reader goes back to the text by the story's own way out.
    pub(crate) fn close_story(&mut self) -> Done {
        self.effects.extend([Effect::ForgetAddress, Effect::Focus("main".to_owned())]);
        self.return_to_text()
    }

    /// Puts back the run of the part of the text that lies behind the story.
    pub(super) fn return_to_text(&mut self) -> Done {
        self.note_leaving();
        self.session.view_state.phone_sheet = PhoneSheet::Collapsed;
        match self.env.reading.clone() {
            Some(reading) => self.show_part(reading.text_part)?,
            None => self.visit(&self.first_place(), None)?,
        }
        self.note_addressed();
        Ok(())
    }

    /// Gives the reader the story's run as it stands, with the moves so far as their own.
    pub(super) fn hand_over_story(&mut self) -> Done {
        let timeline = self.session.run.timeline.borrow();
        let played = self.session.run.scenario.as_ref();
        let at = timeline.at();
        let name = self.session.run.source.name.clone().unwrap_or_default();
        let with_settings = |own: Scenario| {
            let moment = Bookmark { fingerprint: None, ..own.moment };
            Scenario { params: played.params.clone(), moment, ..own }
        };
        let run = OpenRun::named(&self.lesson, self.topic, &name, &with_settings)?;

        let so_far = Scenario { journal: timeline.journal().to_vec(), ..played.clone() };
        *run.timeline.borrow_mut() = so_far.timeline().map_err(|why| why.to_string())?;
        drop(timeline);
        let mut replay = Replay::to(run.scenario.moment.at.min(at));
        replay.end_at(0, at);
        let run = OpenRun { replay: Some(replay), ..run.opened_by(OpenedBy::LessonLink) };

        self.effects.extend([Effect::ForgetAddress, Effect::Focus("play".to_owned())]);
        self.session.expand_sheet();
        self.open(self.session_at(Place::Scenario(name), run), OldRun::Dropped)?;
        self.finish_replay()
    }
}
