//! What is left of messages that never arrived: a cross for each of the few that matter, and a count on
//! the crash or the cut that lost them. They go when their fault is repaired.

use super::cuts::Cuts;
use super::messages::{MarkPicture, barrier, is_shown, mark};
use super::motion::Motion;
use super::tolls::{Cause, Toll, lost_by, tolls};
use super::{Key, Picture, Tag};
use crate::stage::geometry::{Area, Point};
use crate::stage::room::{Room, Size};
use crate::stage::routes::Routes;
use engine::sim::scene::Scene;
use engine::sim::sorted::sort_by_key;
use engine::sim::{Choice, Event, Flight, Timeline};
use lessons::story::Part;
use std::rc::Rc;

/// How many marks there are at most.
const MARKS_MAX: usize = 2;
/// How many faults show their counts at most.
const COUNTS_MAX: usize = 4;
/// More counts than this are only numbers, since their words would be a heap.
const WORDY_MAX: usize = 2;
/// The class of the words about a loss.
const COUNT: &str = "loss-count";
/// For how many events a loss shows: if the reader dropped the message, and if the network lost it.
const DROPPED_EVENTS: usize = 16;
const LOST_EVENTS: usize = 40;
/// Farther from their place, the words about a loss would seem to be about something else.
const STEM_MAX: f32 = 56.0;
/// How far the sign of a crash reaches from its card's corner.
const SIGN: f32 = 12.0;
/// The size of a cross.
pub(super) const CROSS: Size = (16.0, 16.0);
/// The width beyond which the words about a loss wrap.
const WORDS_WIDTH: f32 = 140.0;

/// A message that never arrived.
#[derive(Clone, PartialEq, Debug)]
pub struct LossPicture {
    /// The step at which it ended.
    pub step: u64,
    /// The message.
    pub mark: MarkPicture,
    /// Whether the reader dropped it.
    pub by_hand: bool,
    /// Where on its wire it ended.
    pub end: Point,
    /// How far it had come.
    pub progress: f32,
}

/// The crosses, and the words for each drop and each fault.
pub(super) fn paint_losses(
    key: &Key,
    timeline: &Timeline,
    scene: &Scene,
    routes: Option<&Routes>,
    cuts: &Cuts<'_>,
    before: Option<&Picture>,
    room: &mut Room,
) -> (Vec<LossPicture>, Vec<Tag>) {
    // There, each loss is a red arrow that stays.
    if let Some(Routes::Rounds(_)) = routes {
        return Default::default();
    }

    let world = timeline.clock().world();
    let trace = &timeline.record().trace;
    let mut tolls = tolls(timeline);
    tolls.retain(|toll| match toll.cause {
        // That a crashed node hears nothing is no news, and would draw the eye from a harm.
        Cause::Crash(_) => scene.harms.is_empty(),
        Cause::Network => toll.last_step + LOST_EVENTS as u64 >= timeline.step_count(),
        Cause::Partition | Cause::Link(..) => true,
    });

    let toll_of = |event: &Event, flight: &Flight| {
        let cause = Cause::of(event, flight, timeline)?;
        tolls.iter().position(|toll| toll.cause == cause)
    };
    let from_us = key.run.trimming.as_ref().map_or(0, |trimming| trimming.from_us);
    let recent =
        || trace.events().rev().map(|event| &**event).take_while(|event| event.time_us >= from_us);
    let dropped = recent().take(DROPPED_EVENTS).filter(|event| event.by_hand);
    let lost = recent().take(LOST_EVENTS).filter(|event| !event.by_hand);

    let mut marks: Vec<LossPicture> = Vec::new();
    let mut named = vec![None; tolls.len()];
    for event in dropped.chain(lost) {
        let Some(flight) = lost_by(event).filter(|_| marks.len() < MARKS_MAX) else { continue };
        let is_asked_for = trace.event(flight.cause).is_some_and(|cause| cause.by_hand);
        let toll = toll_of(event, flight).filter(|_| !event.by_hand);
        let matters = match toll {
            Some(toll) => is_asked_for || tolls[toll].count <= MARKS_MAX as u64,
            None => event.by_hand && !is_replaced(event, flight, timeline),
        };
        if !matters || !is_shown(key, world, flight) {
            continue;
        }

        // A table knows the way of a message only while it flies.
        let known = before
            .filter(|_| key.arranged.has_rows())
            .and_then(|before| last_seen(before, key, flight));
        let mark = known.unwrap_or_else(|| mark(key, routes, world, flight));
        let progress = progress_at_loss(key, event, flight, &mark, cuts, before);
        // A label and a dot of the same progress are not in the same place. The cross lies behind neither.
        let end = mark.wire.at(mark.on_wire(progress, true).max(mark.on_wire(progress, false)));
        // Two crosses in one place are a scribble, and the count speaks for both.
        if toll.is_some() && marks.iter().any(|other| other.end.distance(end) < 1.5 * CROSS.0) {
            continue;
        }
        if let Some(toll) = toll.filter(|toll| is_asked_for || tolls[*toll].count == 1) {
            named[toll].get_or_insert(marks.len());
        }
        marks.push(LossPicture { step: event.step, mark, by_hand: event.by_hand, end, progress });
    }

    // Words keep off the crosses, and off the points that others are tied to. Live messages pass over both.
    let pieces = room.pieces.len();
    let on_links = tolls.iter().filter(|it| !matches!(it.cause, Cause::Crash(_)));
    let feet = on_links.map(|toll| middle(key, toll)).chain(marks.iter().map(|loss| loss.end));
    // A sign or a timer may come to any card's upper corners.
    let cards = key.arranged.nodes().map(|node| key.arranged.body(node));
    let feet =
        feet.chain(cards.flat_map(|card| [card.left, card.right].map(|x| Point::new(x, card.top))));
    room.pieces.extend(feet.map(|foot| Area::around(foot, CROSS.0, CROSS.1)));
    let drops = marks.iter().filter(|loss| loss.by_hand);
    let mut tags = Vec::from_iter(drops.filter_map(|loss| dropped_tag(loss, room)));

    // By their links, so that a new loss moves no count.
    let mut turns = Vec::from_iter(0..tolls.len());
    sort_by_key(&mut turns, |turn| tolls[*turn].link);
    for turn in turns.into_iter().take(COUNTS_MAX).filter(|_| key.run.draws(Part::Losses)) {
        let loss = named[turn].map(|at| &marks[at]);
        tags.extend(count(key, &tolls[turn], loss, tolls.len() <= WORDY_MAX, room));
    }
    room.pieces.truncate(pieces);
    (marks, tags)
}

/// A message as an earlier picture of the same layout has shown it, in flight or lost.
fn last_seen(before: &Picture, key: &Key, flight: &Flight) -> Option<MarkPicture> {
    let flying = before.message(flight.id).map(|message| &*message.mark);
    let mut marks = before.losses.iter().map(|loss| &loss.mark).chain(flying);
    let is_same_run = Rc::ptr_eq(&before.key.run.scenario, &key.run.scenario);
    let is_same = is_same_run && before.key.arranged.places == key.arranged.places;
    marks.find(|mark| is_same && mark.id == flight.id).cloned()
}

/// The name of a dropped message, beside its cross. The wire stays free for live ones.
pub(super) fn dropped_tag(loss: &LossPicture, room: &mut Room) -> Option<Tag> {
    beside(loss.end, &format!("“{}” dropped", loss.mark.label), room)
}

/// What a fault has lost, on its card or its crack. `named` is the loss that matters most.
fn count(
    key: &Key,
    toll: &Toll,
    named: Option<&LossPicture>,
    is_wordy: bool,
    room: &mut Room,
) -> Option<Tag> {
    let label = named.map(|loss| &loss.mark.label).filter(|_| toll.is_whole || toll.count == 1);
    let fullest = label.map(|label| match toll.count {
        1 => format!("“{label}” lost"),
        count => format!("“{label}” and {} more lost", count - 1),
    });
    let shortest = toll.is_whole.then(|| format!("{} lost", toll.count));
    let wordings = [fullest, Some(toll.in_words()), shortest];
    let wordings = if is_wordy || !toll.is_whole { &wordings[..] } else { &wordings[2..] };

    let arranged = &key.arranged;
    let middle = middle(key, toll);
    if let Cause::Crash(node) = toll.cause {
        let card = arranged.body(node);
        room.take(Area::around(Point::new(card.left, card.top), 2.0 * SIGN, 2.0 * SIGN));
    }
    let on_fault = wordings.iter().flatten().find_map(|words| match toll.cause {
        Cause::Crash(node) => {
            let body = arranged.taken(arranged.place(node));
            let tag = Tag::new(COUNT, words, WORDS_WIDTH, |size| {
                room.take_at_edge(body, size, 0.5)
                    .or_else(|| room.take_at_edge(body, size, SIGN + 0.5))
            })?;
            Some(Tag { foot: Some(body.nearest(tag.area.middle())), ..tag })
        }
        Cause::Partition => {
            Tag::new(COUNT, words, WORDS_WIDTH, |size| room.take_on_crack(middle, size))
        }
        Cause::Link(..) | Cause::Network => None,
    });
    let point = named.map_or(middle, |loss| loss.end);
    on_fault.or_else(|| wordings.iter().flatten().find_map(|words| beside(point, words, room)))
}

/// The middle of the link on which a fault has lost messages.
fn middle(key: &Key, toll: &Toll) -> Point {
    key.arranged.way(toll.link.0, toll.link.1).at(0.5)
}

/// Words that are tied to a point of a wire.
fn beside(point: Point, words: &str, room: &mut Room) -> Option<Tag> {
    let tag = Tag::new(COUNT, words, WORDS_WIDTH, |size| room.take_off_wire(point, size))?;
    // No other words are to lie on its stem.
    let ends = [point, tag.area.nearest(point)].map(|end| Area::around(end, 2.0, 2.0));
    room.pieces.push(ends[0].joined(&ends[1]));
    (tag.area.distance(point) <= STEM_MAX).then_some(Tag { foot: Some(point), ..tag })
}

/// What fades in a picture without losses. Those of another run, or of another layout, just go.
pub(super) fn faded(before: &Picture, key: &Key) -> Option<Rc<(Vec<LossPicture>, Vec<Tag>)>> {
    let is_same_run = Rc::ptr_eq(&before.key.run.scenario, &key.run.scenario);
    if !is_same_run || before.key.arranged.places != key.arranged.places {
        return None;
    }
    if before.losses.is_empty() && before.lost.is_empty() {
        return before.faded.clone();
    }
    Some(Rc::new((before.losses.clone(), before.lost.clone())))
}

/// How far a message had come when it was lost. The picture `before` knows best, since the trace does
/// not tell where a message was when it was held or delayed.
fn progress_at_loss(
    key: &Key,
    event: &Event,
    flight: &Flight,
    mark: &MarkPicture,
    cuts: &Cuts<'_>,
    before: Option<&Picture>,
) -> f32 {
    let mut marked = before.iter().flat_map(|before| &before.losses);
    if let Some(loss) = marked.find(|loss| (loss.step, &loss.mark) == (event.step, mark)) {
        return loss.progress;
    }

    let old = before.and_then(|before| before.message(flight.id));
    let old = old.filter(|old| old.flight.ends_us == flight.ends_us).map(|old| old.motion);
    let motion = old.filter(|old| !old.is_from_sender()).unwrap_or_else(|| Motion::of(flight));

    let mut changes = cuts.changes(flight.id.from, flight.id.to);
    changes.retain(|(time_us, _)| *time_us <= event.time_us);
    motion.through(&changes, flight, &|| barrier(&key.arranged, mark)).progress(event.time_us)
}

/// Whether a later message with the same label is on the same way, or has come it. The mark would then
/// seem to be about that one.
fn is_replaced(drop: &Event, dropped: &Flight, timeline: &Timeline) -> bool {
    let algorithm = timeline.setup().algorithm;
    let looks = |flight: &Flight| (flight.id.from, flight.id.to, algorithm.label(&*flight.payload));

    let since = timeline.record().trace.events().rev().take_while(|event| event.step > drop.step);
    let deliveries = since.filter(|event| matches!(event.choice(), Some(Choice::Deliver(_))));
    let later = timeline.clock().world().in_flight().filter(|flight| flight.cause > drop.step);
    let mut others = deliveries.filter_map(|event| event.message.as_ref()).chain(later);
    others.any(|flight| looks(flight) == looks(dropped))
}
