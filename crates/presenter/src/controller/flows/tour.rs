//! Leading the tour, and handing its run to the reader.

use crate::action::{Look, SPEED_AUTO, Selected, Touring};
use crate::controller::tour::Tour;
use engine::sim::{NodeId, Position};
use scenario::{Bookmark, Scenario};
use std::rc::Rc;

use crate::controller::{Controller, Done, Effect, RUN_MS};

/// The longest that the page plays on the way to a station, in real milliseconds: twice the time that
/// it takes to read the station's sentence.
const WAY_MS: f64 = 7_000.0;

impl Controller {
    pub(crate) fn tour(&mut self, touring: Touring) -> Done {
        let (at, is_at_end) = (self.tour.index, self.is_tour_at_end());
        match touring {
            Touring::Begin => self.begin_tour_at(at),
            Touring::Next if self.story_bet().is_some() && !self.tour.asks => {
                self.tour.asks = true;
                self.effects.push(Effect::Focus("story-bet".to_owned()));
                Ok(())
            }
            Touring::Next if !is_at_end => self.visit(at + 1, true),
            Touring::Back if self.can_go_back() => self.visit(at - 1, false),
            Touring::Next | Touring::Back => Ok(()),
            Touring::TakeOver => {
                self.tour.index = if is_at_end { 0 } else { at };
                self.take_over()
            }
        }
    }

    /// Whether no station follows.
    pub fn is_tour_at_end(&self) -> bool {
        self.tour.is_at_end(&self.lesson) || self.beat().is_some_and(|beat| beat.onward.is_some())
    }

    pub(super) fn begin_tour_at(&mut self, index: usize) -> Done {
        self.raise_dock();
        self.look.speed = SPEED_AUTO;
        self.effects.push(Effect::Focus("tour-next".to_owned()));
        self.visit(index, true)
    }

    /// Goes to a station, playing up to it if `shows_way` and jumping there otherwise.
    fn visit(&mut self, index: usize, shows_way: bool) -> Done {
        let (lesson, views) = (Rc::clone(&self.lesson), Rc::clone(&self.views));
        let Some(station) = lesson.tour.get(index) else { return Ok(()) };
        let plays = shows_way && station.from_us < station.at_us && !self.is_still;
        let time_us = if plays { station.from_us } else { station.at_us };
        if !self.tour.goes_on_to(&lesson, self.run.now_us(), station, time_us) {
            let moment = Bookmark { at: Position { time_us, after: u32::MAX }, fingerprint: None };
            self.put(self.named(&station.scenario, &|scenario| Scenario { moment, ..scenario })?);
        }
        self.tour = Tour { index, leads: true, asks: false };
        self.show(views.stations.get(index));
        // A fix plays the whole story again.
        let is_fix = self.beat().is_some_and(|beat| !beat.verdict.is_empty());
        let way_ms = if is_fix { RUN_MS } else { WAY_MS };
        self.playback.cover(station.at_us - station.from_us, way_ms);
        self.look.selected = station.node.map(|node| Selected::Node(NodeId(node)));
        self.once_open.plays = plays;
        self.replay()
    }

    /// Hands the run to the reader, if the page leads. What a tour's scenario had yet to do is
    /// dropped, so that from here on only the reader intervenes.
    pub(crate) fn take_over(&mut self) -> Done {
        self.end_why();
        self.end_decision();
        if !std::mem::take(&mut self.tour.leads) {
            return Ok(());
        }
        let look = Look { playing: false, ..self.look };
        if let Some(run) = self.run.without_future() {
            self.put(run?);
        }
        self.look = look;
        self.show_run();
        self.replay()
    }
}
