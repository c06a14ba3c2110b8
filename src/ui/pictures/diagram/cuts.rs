//! Cuts across the lanes, made by the run or drawn by the reader, and the messages that cross them.

use super::known::Known;
use super::overlay::{Verdict, disc};
use super::projection::TOP_PX;
use super::{DrawnCut, Pointing};
use crate::scenario::causality::{Crossings, crossings};
use crate::sim::sorted::SortedMap;
use crate::sim::{Cuts, Event, Flight, NodeId, Timeline, capital};
use crate::ui::widgets::svg::{Path, layer, path, px, text};
use presenter::time::format_time;
use std::rc::Rc;
use yew::prelude::*;

/// How far a cut reaches beyond its first and last lane.
const CUT_END_PX: f64 = 5.0;
/// How far above the first lane its name is.
const CUT_NAME_PX: f64 = 24.0;

/// The first event after a cut on each node; `None` where the node has yet to record its state.
type Frontier<'a> = SortedMap<NodeId, Option<&'a Event>>;

/// Where a cut crosses a lane, in pixels of the scale.
struct Place {
    node: NodeId,
    x: f64,
    y: f64,
    /// The node has yet to record its state.
    is_open: bool,
}

impl Pointing {
    /// Draws the cuts that the run has made. Returns words for a screen reader if the keyboard is at an
    /// event on one of them.
    pub(super) fn run_cuts(
        &self,
        timeline: &Timeline,
        known: &Known,
        drawn: &mut Vec<Html>,
    ) -> String {
        let cuts = timeline.setup().algorithm.cuts();
        let mut spoken = String::new();
        if cuts == Cuts::None || self.interact.cut.is_some() {
            return spoken;
        }
        for (name, frontier) in epochs(timeline, known) {
            let line = self.places(&|node| Some(frontier.get(&node)?.map(|event| event.time_us)));
            if line.iter().all(|place| place.x < self.window.left_px()) {
                continue;
            }
            let mut title = name;
            if cuts == Cuts::Judged {
                let mut crossings = crossed(timeline, known, &|node| {
                    Some(frontier.get(&node)?.map_or(u64::MAX, |event| event.step))
                });
                let has_recorded = |node| matches!(frontier.get(&node), Some(Some(_)));
                crossings
                    .in_flight
                    .retain(|flight| has_recorded(flight.id.from) && has_recorded(flight.id.to));
                self.draw_crossings(&crossings, drawn);
                if !crossings.backward.is_empty() {
                    title.push_str(": inconsistent");
                }
            }
            if frontier.values().flatten().any(|event| Some(event.step) == self.interact.focus) {
                spoken = format!("On the cut of {title}. ");
            }
            drawn.push(view_cut(&line, title, self.window.left_px()));
        }
        spoken
    }

    /// Draws and judges the reader's cut.
    pub(super) fn drawn_cut(
        &self,
        cut: &DrawnCut,
        timeline: &Timeline,
        known: &Known,
        drawn: &mut Vec<Html>,
    ) -> Verdict {
        // After a rewind, the cut stays within the past.
        let line = self
            .places(&|node| Some(Some(self.window.now_us.min(*cut.times_us.get(node.index())?))));
        let first_after = |time_us: &u64| {
            past(timeline, known)
                .find(|event| event.time_us >= *time_us)
                .map_or(u64::MAX, |event| event.step)
        };
        let steps: Vec<u64> = cut.times_us.iter().map(first_after).collect();
        let crossings = crossed(timeline, known, &|node| steps.get(node.index()).copied());
        self.draw_crossings(&crossings, drawn);
        let title = if crossings.backward.is_empty() { "consistent" } else { "inconsistent" };
        let grips = line.iter().map(|place| {
            disc(
                if place.node == cut.node { "cut-grip current" } else { "cut-grip" },
                (place.x, place.y),
                "",
            )
        });
        let line = view_cut(&line, title.to_owned(), self.window.left_px());
        drawn.push(layer("drawn-cut", [line].into_iter().chain(grips)));

        let names = timeline.clock().world().names();
        if let Some(flight) = crossings.backward.first() {
            let (from, to) = (names.full(flight.id.from), capital(&names.full(flight.id.to)));
            let sent = format_time(flight.sent_us);
            let reason = format!(
                "{to} has received a message that {from} only sends after the cut, at {sent}."
            );
            return Verdict { answer: "Inconsistent.", reason };
        }
        let reason = match crossings.in_flight.as_slice() {
            [] => "No messages are in flight.".to_owned(),
            [flight] => {
                format!("1 message is in flight: {}.", names.way(flight.id.from, flight.id.to))
            }
            flights => format!("{} messages are in flight.", flights.len()),
        };
        Verdict { answer: "Consistent.", reason }
    }

    /// Where a cut crosses the lanes, from the top. On a lane where it is still open, that is the present.
    fn places(&self, time_us: &dyn Fn(NodeId) -> Option<Option<u64>>) -> Vec<Place> {
        let lanes = &self.scene.lanes;
        let place = |node: &NodeId| {
            let (time_us, y) = (time_us(*node)?, lanes.y(*node)?);
            let x = self.window.scale.px_from_time_us(time_us.unwrap_or(self.window.now_us));
            Some(Place { node: *node, x, y, is_open: time_us.is_none() })
        };
        lanes.shown().iter().filter_map(place).collect()
    }

    fn draw_crossings(&self, crossings: &Crossings<'_>, drawn: &mut Vec<Html>) {
        for (class, flights) in
            [("cut-in-flight", &crossings.in_flight), ("cut-backward", &crossings.backward)]
        {
            let arrow =
                |flight: &&Flight| self.scene.arrows().find(|arrow| arrow.message == flight.id);
            let arrows = flights.iter().filter_map(arrow).map(|arrow| arrow.view(true));
            drawn.push(layer(class, arrows));
        }
    }
}

fn past<'a>(
    timeline: &Timeline,
    known: &'a Known,
) -> impl Iterator<Item = &'a Rc<Event>> + use<'a> {
    let present = timeline.step_count();
    known.from(0).take_while(move |event| event.step < present)
}

/// The cuts that the epochs of a run make, with their names.
fn epochs<'a>(timeline: &Timeline, known: &'a Known) -> Vec<(String, Frontier<'a>)> {
    let mut reached: SortedMap<NodeId, u64> = SortedMap::new();
    let mut cuts: SortedMap<u64, (&'static str, Frontier<'a>)> = SortedMap::new();
    for event in past(timeline, known) {
        let (Some(node), Some((name, epoch))) = (event.actor, event.epoch) else { continue };
        if reached.insert(node, epoch).is_some_and(|before| before < epoch) {
            let (_, frontier) = cuts.get_or_insert_with(epoch, || (name, Frontier::new()));
            frontier.insert(node, Some(&**event));
        }
    }
    // The latest cut may still grow.
    if let Some((newest, (_, frontier))) = cuts.iter_mut().next_back() {
        for (node, _) in reached.iter().filter(|(_, epoch)| *epoch < newest) {
            frontier.get_or_insert_with(*node, || None);
        }
    }
    cuts.into_iter()
        .map(|(epoch, (name, frontier))| (format!("{name} {epoch}"), frontier))
        .collect()
}

fn crossed<'a>(
    timeline: &'a Timeline,
    known: &'a Known,
    cut_step: &dyn Fn(NodeId) -> Option<u64>,
) -> Crossings<'a> {
    crossings(past(timeline, known), timeline.clock().world().in_flight(), cut_step)
}

/// A cut: dashed where it has yet to pass. Its name stays in the window, which begins at `left`.
fn view_cut(places: &[Place], name: String, left: f64) -> Html {
    let (Some(first), Some(last)) = (places.first(), places.last()) else { return Html::default() };
    let (mut line, mut open) = (Path::new(), Path::new());
    for (place, dy) in [(first, -CUT_END_PX), (last, CUT_END_PX)] {
        let part = if place.is_open { &mut open } else { &mut line };
        part.append((place.x, place.y), (place.x, place.y + dy));
    }
    for pair in places.windows(2) {
        let [a, b] = pair else { continue };
        let part = if a.is_open || b.is_open { &mut open } else { &mut line };
        part.append((a.x, a.y), (b.x, b.y));
    }
    let name = text(
        "cut-name",
        px(first.x.max(left)),
        px((first.y - CUT_NAME_PX).max(TOP_PX - 4.0)),
        name,
    );
    [path("epoch-cut", line.data()), path("epoch-cut open", open.data()), name]
        .into_iter()
        .collect()
}
