//! The lesson's guided tour: a few moments of its runs, each with a sentence. The reader can go
//! forward, go back, or take over. Any action on the run also takes over.

use super::{Playground, panels};
use crate::lessons::Station;
use crate::scenario::{Bookmark, link};
use crate::sim::{NodeId, Position};
use crate::ui::action::{Action, Dock, SPEEDS, Selected, Tab};
use crate::ui::markup::emits;
use crate::ui::page;
use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use std::slice;
use yew::prelude::*;

/// The longest that the page plays on the way to a station, in real microseconds: twice the time that
/// it takes to read the station's sentence.
const WAY_US: u64 = 7_000_000;
/// The id of the button that advances the tour.
const NEXT: &str = "tour-next";

/// What a reader asks of the tour.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Touring {
    /// Begin it, or go on where the reader took over.
    Begin,
    /// To the next station.
    Next,
    /// To the one before.
    Back,
    /// Leave the tour and hand the run to the reader.
    TakeOver,
}

/// Where the reader is on the tour.
#[derive(Default)]
pub struct Tour {
    /// The index of the station that the tour is at or approaching.
    station: usize,
    /// The key listener, while the tour is active.
    keys: Option<EventListener>,
    /// Focuses the next button once it has rendered.
    focus: Option<AnimationFrame>,
    /// Whether the tour is active.
    pub leads: bool,
}

impl Tour {
    /// Leaves the tour, which can later resume from this station.
    pub fn leave(&mut self) {
        (self.leads, self.keys) = (false, None);
    }
}

impl Playground {
    /// Does what the reader asks of the tour.
    pub(super) fn tour(&mut self, touring: Touring) {
        let at = self.tour.station;
        match touring {
            Touring::Begin => {
                self.visit(at, true);
                self.expand_dock();
                self.tour.focus = Some(request_animation_frame(|_| panels::focus(NEXT)));
            }
            Touring::Next if at + 1 < self.lesson.tour.len() => self.visit(at + 1, true),
            Touring::Back if at > 0 => self.visit(at - 1, false),
            Touring::Next | Touring::Back => {}
            Touring::TakeOver => {
                self.take_over();
                if at + 1 == self.lesson.tour.len() {
                    self.tour.station = 0;
                }
            }
        }
    }

    /// The station that the tour is at or approaching; `None` if the tour is inactive.
    pub(super) fn station(&self) -> Option<&Station> {
        self.lesson.tour.get(self.tour.station).filter(|_| self.tour.leads)
    }

    /// Whether the run is at the current station, so that playing advances to the next one.
    pub(super) fn is_at_station(&self) -> bool {
        let now_us = self.run.as_ref().map(|run| run.timeline.borrow().now_us());
        self.station().is_some_and(|station| now_us >= Some(station.at_us))
    }

    /// Plays to the next station or, after the last one, plays freely.
    pub(super) fn go_on_from_station(&mut self) {
        if self.tour.station + 1 < self.lesson.tour.len() {
            return self.tour(Touring::Next);
        }
        self.tour(Touring::TakeOver);
        self.look.playing = self.opening.is_none();
    }

    /// Goes to a station, playing up to it if `shows_way` and jumping there otherwise.
    fn visit(&mut self, index: usize, shows_way: bool) {
        let Some(station) = self.lesson.tour.get(index).cloned() else { return };
        let plays = shows_way && station.from_us < station.at_us && !page::reduced_motion();
        let begin_us = if plays { station.from_us } else { station.at_us };
        let goes_on = self.is_at_station()
            && self
                .station()
                .is_some_and(|last| (&last.scenario, last.at_us) == (&station.scenario, begin_us));
        if !goes_on {
            self.open_at(&station.scenario, begin_us);
        }
        (self.tour.station, self.tour.leads) = (index, true);
        self.tour.keys = keys(&self.act);
        self.attempt = None;
        self.pace(station.at_us - station.from_us, WAY_US);
        self.look.selected = station.node.map(|node| Selected::Node(NodeId(node)));
        if let Some(place) = station.shows {
            self.look.tab = Tab::Exhibit(place);
        }
        self.look.playing = plays;
    }

    /// Picks the slowest speed that plays `way_us` of the run in `real_us` or less.
    pub(super) fn pace(&mut self, way_us: u64, real_us: u64) {
        let suits = |(times, per, _): &(u32, u32, &str)| {
            way_us * u64::from(*per) <= real_us * u64::from(*times)
        };
        self.look.speed = SPEEDS
            .iter()
            .position(suits)
            .and_then(|at| u8::try_from(at).ok())
            .unwrap_or(self.look.speed);
    }

    /// Opens a run of the lesson at a moment, with all that happens then.
    fn open_at(&mut self, id: &str, time_us: u64) {
        let Some(data) = self.lesson.scenarios.iter().find(|data| data.id == id) else { return };
        let (title, note) = (data.title.clone().into(), data.note.clone().into());
        match link::decode(&data.link, slice::from_ref(self.topic)) {
            Ok(mut scenario) => {
                let at = Position { time_us, after: u32::MAX };
                scenario.moment = Bookmark { at, fingerprint: None };
                self.open(scenario, title, note);
            }
            Err(error) => self.notice = Some(error.to_string().into()),
        }
    }

    /// Ends the tour, if it leads, and hands the run to the reader. What its scenario had yet to do is
    /// dropped, so that from here on only the reader intervenes.
    pub(super) fn take_over(&mut self) {
        if !self.tour.leads {
            return;
        }
        self.tour.leave();
        self.look.playing = false;
        let Some(run) = &self.run else { return };
        let timeline = run.timeline.borrow();
        let told = timeline.journal().len();
        if told == timeline.branch().journal.len() {
            return;
        }
        let mut scenario = run.scenario.capture(&timeline);
        scenario.journal.truncate(told);
        drop(timeline);
        let (title, note, look) = (run.title.clone(), run.note.clone(), self.look);
        self.open(scenario, title, note);
        self.look = look;
    }
}

/// Listens for the next and back keys, including the Page Down and Page Up that presenter remotes
/// send.
fn keys(act: &Callback<Action>) -> Option<EventListener> {
    let act = act.clone();
    Some(EventListener::new(&page::window()?.into(), "keydown", move |event| {
        let touring = match page::key_in_playground(event).as_deref() {
            Some("ArrowRight" | "PageDown") => Touring::Next,
            Some("ArrowLeft" | "PageUp") => Touring::Back,
            _ => return,
        };
        act.emit(Action::Tour(touring));
    }))
}

/// The station's text and navigation, which replace the caption; `None` if the tour is inactive.
pub fn strip(playground: &Playground) -> Option<Html> {
    let station = playground.station()?;
    let (act, lesson) = (&playground.act, &playground.lesson);
    let (at, count) = (playground.tour.station + 1, lesson.tour.len());
    let ask = |touring| emits(act, Action::Tour(touring));
    Some(html! {
        <section class="caption tour" key="tour" aria-label="Two-minute tour">
            <p class="tour-at num">{ format!("{at} of {count}") }</p>
            <p class="tour-say" role="status">{ &station.say }</p>
            <div class="tour-acts">
                <button class="btn" type="button" aria-disabled={(at == 1).then_some("true")} onclick={ask(Touring::Back)}>{ "Back" }</button>
                if let Some(first) = lesson.experiments.first().filter(|_| at == count) {
                    // The experiment is in the text, so on a phone the playground collapses to reveal it.
                    <a class="btn btn-main tour-on" id={NEXT} href={format!("#experiment-{}", first.id)} onclick={emits(act, Action::Dock(Dock::Bar))}>
                        { "To the first experiment" }
                    </a>
                } else {
                    <button class="btn btn-main" type="button" id={NEXT} onclick={ask(Touring::Next)}>{ "Next" }</button>
                }
                <button class="btn btn-quiet" type="button" onclick={ask(Touring::TakeOver)}>{ "Take over" }</button>
            </div>
        </section>
    })
}
