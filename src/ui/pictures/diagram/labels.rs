//! The words in the diagram, wherever they fit: an algorithm's marks, each with a dot at its event,
//! then requests and their answers, then the labels of messages, then the names of timers.

use super::arrows::{Arrow, State};
use super::lanes::Lanes;
use super::projection::Scale;
use crate::scenario::export::returns_value;
use crate::sim::sorted::sort_by_key;
use crate::sim::{Algorithm, Choice, Event, Flight, NodeId, Outcome, World, capital};
use crate::ui::widgets::part::part;
use crate::ui::widgets::svg::{Path, path, px, text};
use std::rc::Rc;
use yew::prelude::*;

/// Two rows above a lane and two below it: the baseline, and how far apart lanes must be for that row.
const ROWS_PX: [[(f64, f64); 2]; 2] =
    [[(-10.0, 20.0), (-22.0, 48.0)], [(15.0, 33.0), (27.0, 60.0)]];
/// Longer texts are cut off.
const CHARS_MAX: usize = 20;
/// Between neighboring texts.
const GAP_PX: f64 = 6.0;
/// The height of a text.
const LINE_PX: f64 = 11.0;
/// From the middle of a text's height to its baseline.
const MIDDLE_PX: f64 = 4.0;
/// A message's label is not repeated within this distance.
const REPEAT_PX: f64 = 110.0;
/// With more requests or messages than this, words would hide the picture.
const WORDS_MAX: usize = 120;
/// Texts come and go at the edges in steps of this width, and are drawn again only then.
const EDGE_STEP_PX: f64 = 8.0;

#[derive(PartialEq)]
struct Label {
    /// The middle of the baseline, in pixels of the scale.
    at: (f64, f64),
    /// Half its width.
    half: f64,
    text: AttrValue,
    class: &'static str,
    /// Where the arrow that it names passes it. A short line joins the two.
    arrow_x: Option<f64>,
}

/// The marks of a scene.
#[derive(PartialEq)]
pub struct Labels {
    /// Path data: a line of length zero for each event.
    pub dots: AttrValue,
    places: Vec<(NodeId, f64)>,
    labels: Vec<Label>,
    /// Where the run starts.
    start: f64,
}

impl Labels {
    /// Puts each text into the first row that has room for it, or leaves it out.
    pub fn new<'a>(
        events: impl Iterator<Item = &'a Rc<Event>>,
        lanes: &Lanes,
        scale: Scale,
        is_lit: impl Fn(u64) -> bool,
    ) -> Self {
        let mut row_ends = vec![[[f64::MIN; 2]; 2]; usize::from(lanes.nodes)];
        let (mut dots, mut places, mut labels) = (Path::new(), Vec::new(), Vec::new());
        for event in events {
            let (Some(node), Some(mark)) = (event.actor, &event.mark) else { continue };
            let (Some(y), Some(ends)) = (lanes.y(node), row_ends.get_mut(node.index())) else {
                continue;
            };
            let x = scale.px_from_time_us(event.time_us);
            dots.append((x, y), (x, y));
            places.push((node, x));
            let class = if is_lit(event.step) { "event-label" } else { "event-label dim" };
            for ((full, ends), rows) in
                [&mark.above, &mark.below].into_iter().zip(ends).zip(ROWS_PX)
            {
                let text = truncate(full);
                let half = width_px(&text) / 2.0;
                // The start of the run must not cut a text off.
                let x = x.max(scale.px_from_time_us(0) + half);
                // A text that repeats its neighbor is not worth a second row.
                let is_near = |old: &&Label| old.at.0 > x - 2.0 * half - GAP_PX;
                let is_same = |old: &Label| old.at.1 == y + rows[0].0 && old.text == text;
                if labels.iter().rev().take_while(is_near).any(is_same) {
                    continue;
                }
                let row = ends
                    .iter_mut()
                    .zip(rows)
                    .find(|(end, (_, pitch))| **end <= x - half && lanes.pitch >= *pitch);
                if let Some((end, (dy, _))) = row.filter(|_| !text.is_empty()) {
                    *end = x + half + GAP_PX;
                    labels.push(Label {
                        at: (x, y + dy),
                        half,
                        text: text.into(),
                        class,
                        arrow_x: None,
                    });
                }
            }
        }
        Labels { dots: dots.data(), places, labels, start: scale.px_from_time_us(0) }
    }

    /// Writes what clients asked beside the lane of the node that they asked, and what they were told.
    pub fn add_requests(&mut self, world: &World, lanes: &Lanes, scale: Scale) {
        let (operations, commands) = (world.operations(), world.algorithm().commands());
        let first = operations.partition_point(|it| it.invoked_us + scale.span_us < scale.base_us);
        for operation in operations.iter().skip(first).take(WORDS_MAX) {
            let spec = commands.get(usize::from(operation.call.command));
            let (Some(y), Some(spec)) = (lanes.y(operation.node), spec) else { continue };
            let mut asked = capital(&spec.name.replace('-', " "));
            if let [only] = operation.call.arguments.as_slice() {
                asked = format!("{asked} {only}");
            }
            let mut add = |time_us: u64, text: &str| {
                let x = scale.px_from_time_us(time_us);
                self.add(
                    &truncate(text),
                    "request-label",
                    &[(x, y - 7.0, 1.0), (x, y + 15.0, 1.0)],
                );
            };
            let Some((done_us, outcome)) = &operation.done else {
                add(operation.invoked_us, &asked);
                continue;
            };
            let told = match outcome {
                Outcome::Done(number) if let Some(value) = world.algorithm().answer(*number) => {
                    format!("got {value}")
                }
                Outcome::Done(value) if returns_value(spec, &commands) => format!("got {value}"),
                // Not "done": what a request has begun, such as a snapshot, may go on.
                Outcome::Done(_) => "ok".to_owned(),
                Outcome::Refused(_) => "refused".to_owned(),
            };
            if ((done_us - operation.invoked_us) as f64) < width_px(&asked) * scale.us_per_px {
                add(operation.invoked_us, &format!("{asked}: {told}"));
            } else {
                add(operation.invoked_us, &asked);
                add(*done_us, &told);
            }
        }
    }

    /// Writes each message's label beside its arrow, in the first gap between lanes that it crosses:
    /// a request's on the left if there is room, an answer's on the right, unless only the other side is
    /// clear of arrows.
    pub fn add_messages(
        &mut self,
        messages: &mut dyn Iterator<Item = (Arrow, &Flight)>,
        algorithm: &dyn Algorithm,
        lanes: &Lanes,
        is_lit: impl Fn(u64) -> bool,
    ) {
        let mut messages: Vec<_> = messages.take(WORDS_MAX + 1).collect();
        if messages.len() > WORDS_MAX || lanes.pitch < LINE_PX + 2.0 {
            return;
        }
        // In order of sending, so that a label stays where it is when its message arrives.
        sort_by_key(&mut messages, |(arrow, _)| (arrow.cause, arrow.message));
        for &(Arrow { from, to, reply, state, cause, .. }, flight) in &messages {
            let share = (lanes.pitch / 2.0 / (to.1 - from.1).abs()).min(1.0);
            let (x, y) =
                (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share + MIDDLE_PX);
            let text = algorithm.label(&*flight.payload);
            if state != State::Dropped && self.has_near(&text, x) {
                continue;
            }
            let (class, side) = match state {
                State::Dropped => ("arrow-label lost", 1.0),
                _ if !is_lit(cause) => ("arrow-label dim", if reply { 1.0 } else { -1.0 }),
                _ => ("arrow-label", if reply { 1.0 } else { -1.0 }),
            };
            let reach = width_px(&text) + GAP_PX;
            let is_crossed = |side: f64| {
                messages.iter().any(|(Arrow { from, to, .. }, _)| {
                    let share = (y - MIDDLE_PX - from.1) / (to.1 - from.1);
                    let aside = (from.0 + (to.0 - from.0) * share - x) * side;
                    (0.0..=1.0).contains(&share) && (1.0..reach).contains(&aside)
                })
            };
            let side = if is_crossed(side) && !is_crossed(-side) { -side } else { side };
            let count = self.labels.len();
            self.add(&text, class, &[(x, y, side), (x, y, -side)]);
            if let Some(label) = self.labels.get_mut(count) {
                label.arrow_x = Some(x);
            }
        }
    }

    /// Names the timers that fired, above their spikes.
    pub fn add_timers(
        &mut self,
        events: &[&Rc<Event>],
        algorithm: &dyn Algorithm,
        lanes: &Lanes,
        scale: Scale,
    ) {
        for event in events.iter().take(WORDS_MAX).filter(|event| event.mark.is_none()) {
            let Some(Choice::Fire(id)) = event.choice() else { continue };
            let (Some(y), Some(timer)) = (lanes.y(id.node), algorithm.timer(id.code)) else {
                continue;
            };
            let x = scale.px_from_time_us(event.time_us);
            if lanes.pitch >= 2.0 * LINE_PX && !self.has_near(timer.name, x) {
                self.add(timer.name, "arrow-label dim", &[(x, y - 7.0, -1.0)]);
            }
        }
    }

    fn has_near(&self, text: &str, x: f64) -> bool {
        self.labels.iter().any(|old| old.text == text && (old.at.0 - x).abs() < REPEAT_PX)
    }

    /// Puts a text beside the first of these places that has room: on its right (1) or left (-1).
    fn add(&mut self, text: &str, class: &'static str, places: &[(f64, f64, f64)]) {
        let half = width_px(text) / 2.0;
        let is_free = |(x, y): &(f64, f64)| {
            let is_clear = |old: &Label| {
                (old.at.0 - x).abs() >= old.half + half + GAP_PX || (old.at.1 - y).abs() >= LINE_PX
            };
            x - half >= self.start && self.labels.iter().all(is_clear)
        };
        let mut middles = places.iter().map(|(x, y, side)| (x + side * (half + GAP_PX), *y));
        if let Some(at) = middles.find(is_free) {
            self.labels.push(Label {
                at,
                half,
                text: text.to_owned().into(),
                class,
                arrow_x: None,
            });
        }
    }

    /// Where a node's dots are, from left to right.
    pub fn on_lane(&self, node: NodeId) -> impl Iterator<Item = f64> {
        self.places.iter().filter(move |(other, _)| *other == node).map(|(_, x)| *x)
    }
}

/// The texts that lie wholly between two edges. They are drawn last, so that no line runs through
/// them.
pub fn between(labels: &Rc<Labels>, left: f64, right: f64) -> Html {
    let on_step = |x: f64| (x / EDGE_STEP_PX).floor() * EDGE_STEP_PX;
    part((Rc::clone(labels), -on_step(-left), on_step(right)), texts)
}

fn texts((labels, left, right): &(Rc<Labels>, f64, f64)) -> Html {
    let is_whole = |it: &&Label| it.at.0 - it.half > left - 0.5 && it.at.0 + it.half <= *right;
    let view =
        |label: &Label| text(label.class, px(label.at.0), px(label.at.1), label.text.clone());
    let mut ties = Path::new();
    for Label { at, arrow_x, .. } in labels.labels.iter().filter(is_whole) {
        if let Some(x) = *arrow_x {
            let y = at.1 - MIDDLE_PX;
            ties.append((x, y), (x + (GAP_PX - 1.0).copysign(at.0 - x), y));
        }
    }
    labels
        .labels
        .iter()
        .filter(is_whole)
        .map(view)
        .chain([path("label-ties", ties.data())])
        .collect()
}

/// An estimate: measuring would force a layout.
pub fn width_px(text: &str) -> f64 {
    text.chars().map(|c| if c.is_ascii_punctuation() || c == ' ' { 3.2 } else { 6.2 }).sum()
}

fn truncate(text: &str) -> String {
    let mut short: String = text.chars().take(CHARS_MAX).collect();
    if short.len() < text.len() {
        short.pop();
        short.push('…');
    }
    short
}
