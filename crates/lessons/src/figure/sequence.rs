//! A reader's run up to its present, as a space-time diagram that fits a slide. No author chooses its
//! span and its lanes, so a long run is thinned out, and a line under the diagram says how.

use super::canvas::{self, Canvas, LINE};
use super::span::{Moment, Span, Wanted, Words, time};
use super::thinning::{self, times_us};
use super::{Figure, MARGIN, SLIDE, spacetime};
use crate::goal::deeds;
use engine::sim::{Choice, Intervention, NodeId, Timeline};
use scenario::words::count;
use std::fmt::Write as _;

/// No slide has room for more messages and notes.
const ITEMS_MAX: usize = 96;
const LANES_MAX: usize = 8;
/// How many steps the diagram looks at, and how many of them may follow the latest fault.
const STEPS_MAX: u64 = 4_000;
const STEPS_AFTER_FAULT_MAX: u64 = 3_000;
/// The least distance between lanes, at which most labels fit between two, and the greatest.
const PITCH: (f64, f64) = (115.0, 240.0);
/// The room of the diagram, above two lines of remarks.
const ROOM: (f64, f64) = (SLIDE.0 - 2.0 * MARGIN, SLIDE.1 - 2.0 * MARGIN - 2.0 * LINE - 4.0);
/// The space between two columns.
const GUTTER: f64 = 24.0;
const EMPTY: &str = "No message has been sent yet. Press Play, and then save the diagram.";

/// The diagram of a run. The error is a sentence.
pub fn draw(run: &Timeline) -> Result<Figure, String> {
    let fault = deeds(run).filter(|(_, entry)| is_fault(&entry.what)).last();
    let end =
        fault.map_or(u64::MAX, |(step, _)| step + STEPS_AFTER_FAULT_MAX).min(run.step_count());
    let time_after = |step: u64| Some(run.after(step)?.world().now_us());
    let from_us = end.checked_sub(STEPS_MAX).and_then(time_after).unwrap_or(0);
    let to_us = time_after(end).unwrap_or(run.now_us());
    let kinds = run.setup().algorithm.kinds().iter().map(|kind| kind.name).collect();
    let wanted = Wanted {
        span_us: (from_us, to_us),
        lanes: lanes(run),
        kinds,
        words: Words::Short,
        state: Vec::new(),
        timers: Vec::new(),
        marks: [true; 2],
        requests: true,
    };
    let whole = span_of(run, &wanted)?;
    if whole.moments.is_empty() {
        return Err(EMPTY.to_owned());
    }

    let fault_us = fault.map(|(_, entry)| entry.at.time_us);
    let mut span = whole.clone();
    if columns(&span).is_none() {
        thinning::drop_repeats(&mut span);
    }
    if let Some(fault_us) = fault_us.filter(|_| columns(&span).is_none()) {
        thinning::drop_routine(&mut span, fault_us);
    }
    let (span, columns) = fitted(span, fault_us);

    let (mut elements, unplaced) = side_by_side(&columns);
    let thinned = whole.part(span.span_us).messages.len() - span.messages.len();
    let hidden = usize::from(run.setup().nodes) - span.lanes.len();
    let mut footer = Canvas::new(ROOM.0);
    let lines = canvas::wrap(&remark(run, &span, [thinned, hidden, unplaced]), ROOM.0);
    for (number, line) in (1..).zip(lines) {
        footer.text("time", (ROOM.0 / 2.0, ROOM.1 + f64::from(number) * LINE), &line);
    }
    elements += &footer.elements();
    Ok(Figure { elements })
}

/// The width of each of so many columns.
fn column_width(span: &Span, columns: usize) -> f64 {
    let room = (ROOM.0 + GUTTER) / columns as f64 - GUTTER;
    room.min(PITCH.1 * (span.lanes.len() as f64 + 0.2))
}

/// A span as one column, or as two of which the second goes on from the first. `None` if it is too long.
fn columns(span: &Span) -> Option<Vec<Span>> {
    let times_us = times_us(span);
    let fits =
        |part: &Span, columns| spacetime::least_height(part, column_width(span, columns)) <= ROOM.1;
    if times_us.len() > ITEMS_MAX {
        return None;
    }
    if fits(span, 1) {
        return Some(vec![span.clone()]);
    }
    if column_width(span, 2) < PITCH.0 * span.lanes.len() as f64 {
        return None;
    }

    let (from_us, to_us) = span.span_us;
    let middle_us = times_us[times_us.len() / 2].checked_sub(1).filter(|us| *us >= from_us)?;
    let halves = [(from_us, middle_us), (middle_us + 1, to_us)].map(|ends| span.part(ends));
    halves.iter().all(|half| fits(half, 2)).then(|| halves.into())
}

/// The longest part around the fault that fits, and its columns.
fn fitted(span: Span, fault_us: Option<u64>) -> (Span, Vec<Span>) {
    let times_us = times_us(&span);
    let mut items = times_us.len().min(ITEMS_MAX);
    loop {
        let part = span.part(thinning::around(fault_us, &times_us, items, span.span_us));
        match columns(&part) {
            Some(columns) => return (part, columns),
            // A single instant can't be divided.
            None if items <= 1 => return (part.clone(), vec![part]),
            None => items -= items.div_ceil(12),
        }
    }
}

/// The columns in the middle of the slide, and the number of texts that found no place in them.
fn side_by_side(columns: &[Span]) -> (String, usize) {
    let mut elements = String::new();
    let mut unplaced = 0;
    for (index, column) in columns.iter().enumerate() {
        let width = column_width(column, columns.len());
        let (canvas, crowded) = spacetime::draw_within(column, (width, ROOM.1));
        let all = columns.len() as f64 * (width + GUTTER) - GUTTER;
        let left = (ROOM.0 - all) / 2.0 + index as f64 * (width + GUTTER);
        let scale = (ROOM.1 / canvas.height).min(1.0);
        let _ = write!(
            elements,
            "<g transform=\"translate({left:.0} 0) scale({scale:.2})\">{}</g>",
            canvas.elements()
        );
        unplaced += crowded;
    }
    (elements, unplaced)
}

/// All nodes, or in a large cluster those that something was last done to, and some that have
/// lately exchanged a message.
fn lanes(run: &Timeline) -> Vec<NodeId> {
    let touched = run.journal().iter().rev().filter_map(|entry| match &entry.what {
        Intervention::Do(choice) => choice.actor(),
        _ => None,
    });
    let messages = run.record().trace.events().rev().filter_map(|event| event.message.as_ref());
    let talking = run
        .clock()
        .world()
        .in_flight()
        .chain(messages)
        .flat_map(|flight| [flight.id.from, flight.id.to]);
    let nodes = || (0..run.setup().nodes).map(NodeId);
    let mut chosen = Vec::new();
    for node in touched.take(LANES_MAX / 3).chain(talking).chain(nodes()) {
        if chosen.len() < LANES_MAX && !chosen.contains(&node) {
            chosen.push(node);
        }
    }
    nodes().filter(|node| chosen.contains(node)).collect()
}

fn span_of(run: &Timeline, wanted: &Wanted) -> Result<Span, String> {
    let mut replay = run.clone();
    let rewound = replay.rewrite(run.journal().to_vec()).and_then(|()| {
        match wanted.span_us.0.checked_sub(1) {
            Some(before_us) => replay.seek_time(before_us),
            None => replay.seek_step(0),
        }
    });
    rewound.map_err(|why| why.to_string())?;
    let mut span = Span::of(&mut replay, wanted)?;
    let is_partition = |moment: &&mut Moment| {
        moment.cuts.is_some() && moment.notes.iter().any(|(_, note)| note.starts_with("partition"))
    };
    for moment in span.moments.iter_mut().filter(is_partition) {
        let partition = run.journal().iter().rev().find_map(|entry| match &entry.what {
            Intervention::Do(Choice::Partition(groups)) if entry.at.time_us == moment.time_us => {
                Some(groups)
            }
            _ => None,
        });
        if let Some(groups) = partition {
            moment.notes = vec![("bad", partition_in_words(groups, run, &wanted.lanes))];
        }
    }
    Ok(span)
}

/// The groups by the names on their lanes. An author's figure has bare numbers, between which a space will do.
fn partition_in_words(groups: &[u8], run: &Timeline, lanes: &[NodeId]) -> String {
    let names = run.clock().world().names();
    let members = |group: u8| {
        let members = lanes.iter().filter(|node| groups.get(node.index()) == Some(&group));
        Vec::from_iter(members.map(|node| names.short(*node))).join(", ")
    };
    let sides = (0..=u8::MAX).map(members).filter(|side| !side.is_empty());
    format!("partition: {}", Vec::from_iter(sides).join(" | "))
}

fn is_fault(what: &Intervention) -> bool {
    match what {
        Intervention::Do(choice) => choice.is_fault(),
        other => matches!(other, Intervention::Hold(_) | Intervention::Delay { .. }),
    }
}

/// Says what the diagram leaves out; empty if that is nothing.
fn remark(run: &Timeline, span: &Span, left_out: [usize; 3]) -> String {
    let (from_us, to_us) = span.span_us;
    let mut sentences = Vec::new();
    if from_us > 0 || to_us < run.now_us() {
        let [from, to, whole] = [from_us, to_us, run.now_us()].map(time);
        sentences.push(format!("From {from} to {to} of a run of {whole}."));
    }

    let counts = left_out.into_iter().zip(["routine message", "node", "label"]);
    let counts = counts.filter(|(number, _)| *number > 0);
    let counts = Vec::from_iter(counts.map(|(number, noun)| count(number as u64, noun)));
    if !counts.is_empty() {
        sentences.push(format!("Left out: {}.", counts.join(", ")));
    }
    sentences.join(" ")
}
