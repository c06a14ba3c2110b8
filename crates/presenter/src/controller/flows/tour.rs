//! The stations of a story or an outage: moments of runs, each with a sentence.

use super::opening::OldRun;
use crate::action::{SPEED_AUTO, Selected};
use crate::controller::open_run::OpenRun;
use crate::controller::walkthrough::Walkthrough;
use crate::controller::{Controller, Done, Effect, Overlay, Place};
use crate::moment::Moment;
use crate::narrator::Sentence;
use crate::stage::trimming::Trimming;
use engine::sim::{NodeId, Position};
use lessons::Station;
use scenario::{Bookmark, Scenario};
use std::rc::Rc;

impl Controller {
    /// Begins the story or the outage, or goes on where the reader has left it.
    pub(crate) fn begin_tour(&mut self) -> Done {
        if self.is_outage() { self.begin_tour_at(self.last_station) } else { self.resume_story() }
    }

    pub(crate) fn begin_tour_at(&mut self, index: usize) -> Done {
        self.session.expand_sheet();
        self.session.view_state.speed = SPEED_AUTO;
        self.effects.push(Effect::Focus("tour-next".to_owned()));
        self.visit_station(index, true)
    }

    pub(crate) fn visit_station(&mut self, index: usize, shows_way: bool) -> Done {
        let Some(station) = self.lesson.tour.get(index) else { return Ok(()) };
        let plays = shows_way && station.from_us < station.at_us && !self.env.reduces_motion;
        let time_us = if plays { station.from_us } else { station.at_us };

        let is_in_tour = self.session.tour().is_some();
        let present = self.session.tour().and_then(|tour| self.lesson.tour.get(tour.index));
        let is_in_run = present
            .is_some_and(|it| (&it.scenario, &it.link) == (&station.scenario, &station.link));
        let mut stops: Vec<Sentence> = self.lesson.tour.iter().map(stop_at).collect();
        if is_in_tour && !is_in_run {
            stops[index].lead = "Another run.";
        }

        let mut next = None;
        if !is_in_run || self.session.run.now_us() != time_us {
            let run = self.run_of(station, Position { time_us, after: u32::MAX })?;
            next = Some(self.session.followed_by(Place::Elsewhere, run));
        }
        let session = next.as_mut().unwrap_or(&mut self.session);
        session.overlay = Overlay::Tour { walk: Walkthrough { stops, index }, asks: false };
        session.show(self.views.stations.get(index));
        session.view_state.selected = station.node.map(|node| Selected::Node(NodeId(node)));
        session.run.trimming = self.views.story.steps.get(index).map(|step| {
            let trim = self.views.story.pictures[step.picture].clone();
            Rc::new(Trimming { trim, eyes: step.eyes, from_us: station.from_us })
        });
        session.player.stop();
        if plays {
            session.player.start_once_open();
        }

        self.last_station = index;
        match next {
            Some(next) => self.open(next, OldRun::Kept),
            None => self.replay(),
        }
    }

    fn run_of(&self, station: &Station, at: Position) -> Result<OpenRun, String> {
        let Some(changed) = self.decode(&station.link) else {
            return self.named_at(&station.scenario, at);
        };
        let moment = Bookmark { at, fingerprint: None };
        let instead = |_| Scenario { moment, ..changed.clone() };
        OpenRun::named(&self.lesson, self.topic, &station.scenario, &instead)
    }
}

fn stop_at(station: &Station) -> Sentence {
    // A station is a time, after all events of that instant.
    Sentence::remark(Moment { time_us: station.at_us, steps: 0 }, station.say.clone())
}
