//! The messages in flight: what each says, and the path that it takes.

use super::motion::{Going, Motion, start};
use super::spots::DOT;
use super::{Key, Picture};
use crate::stage::arrangement::Arrangement;
use crate::stage::card::{shortened, text_width};
use crate::stage::geometry::{Area, Point, Track, degrees};
use crate::stage::row;
use crate::tone::tone_name;
use engine::sim::{Flight, Items, MessageId, Status, Tone, World};
use std::rc::Rc;

/// More messages than this are not drawn; the list says how many there are.
const MESSAGES_DRAWN_MAX: usize = 400;
/// The least way that a message must be able to travel at its full size.
const TRAVEL_MIN: f32 = 6.0;

/// The measures of a message at its full size, in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pill {
    /// Width.
    pub width: f32,
    /// Height.
    pub height: f32,
    /// Font size of its label.
    pub text: f32,
    /// The part of its width that the things it carries take.
    pub carried: f32,
}

impl Pill {
    /// The part of its width that the arrow takes.
    pub const ARROW: f32 = 12.0;
    /// Places for the things that it carries.
    pub const PLACES: usize = 2;

    /// The pill for a label and the things beside it.
    pub fn new(label: &str, text: f32, items: &[Items]) -> Self {
        let carried = row::length(items, Self::PLACES) as f32 * row::PITCH;
        let width = text_width(label, text) + carried + Self::ARROW + text + 2.0;
        Pill { width, height: (text * 1.7).round(), text, carried }
    }
    /// What it covers at that place.
    pub fn around(&self, at: Point) -> Area {
        Area::around(at, self.width, self.height)
    }
}

/// What does not change while a message flies.
#[derive(Clone, PartialEq, Debug)]
pub struct MarkPicture {
    /// The message's id.
    pub id: MessageId,
    /// `data-tone`.
    pub tone: &'static str,
    /// Whether it is an answer.
    pub reply: bool,
    /// Its word and its point.
    pub label: Rc<str>,
    /// The small things that it carries, unless the label names them.
    pub items: Vec<Items>,
    /// Its full size.
    pub pill: Pill,
    /// Whether there is room for that size between its sender and its recipient.
    pub fits: bool,
    /// Its path.
    pub track: Track,
    /// Its direction in degrees.
    pub angle: i16,
    /// A one-sentence description.
    pub words: Rc<str>,
}

/// A message: its mark, its motion, and the flight it stands for.
#[derive(Clone)]
pub struct MessagePicture {
    /// The static part.
    pub mark: Rc<MarkPicture>,
    /// How it moves.
    pub motion: Motion,
    /// Whether it is drawn by itself, and not as part of the swarm.
    pub has_element: bool,
    pub(super) flight: Flight,
}

impl MessagePicture {
    /// When it arrives, in virtual microseconds; `None` while it is held or waits.
    pub fn arrives_us(&self) -> Option<u64> {
        (self.motion.going == Going::Flying).then_some(self.flight.ends_us)
    }
}

/// Whether a message is due, and waits for its node to resume or for a repair.
pub(super) fn is_waiting(world: &World, flight: &Flight) -> bool {
    let is_stuck = world.status(flight.id.to) == Status::Paused || world.awaits_repair(flight);
    flight.ends_us <= world.now_us() && is_stuck
}

pub(super) fn paint_messages(
    key: &Key,
    world: &World,
    before: Option<&Picture>,
) -> (Vec<MessagePicture>, usize) {
    let mut flights = world.in_flight();
    let drawn = flights.by_ref().take(MESSAGES_DRAWN_MAX);
    let messages: Vec<_> = drawn.map(|flight| paint_message(key, world, flight, before)).collect();
    let in_flight = messages.len() + flights.count();
    (messages, in_flight)
}

fn paint_message(
    key: &Key,
    world: &World,
    flight: &Flight,
    before: Option<&Picture>,
) -> MessagePicture {
    let (id, now_us) = (flight.id, world.now_us());
    let going = match () {
        () if flight.ends_us == u64::MAX => Going::Held,
        () if is_waiting(world, flight) => Going::Waiting,
        () => Going::Flying,
    };
    let fate = (going, flight.will_be_lost || world.is_lost_to_cut(flight));
    let old = before
        .and_then(|before| before.message(id))
        .filter(|old| old.flight.sent_us == flight.sent_us && old.flight.cause == flight.cause);
    // A mark that has not changed is kept, so that its element is left alone.
    let unchanged = old.filter(|old| {
        std::ptr::addr_eq(Rc::as_ptr(&old.flight.payload), Rc::as_ptr(&flight.payload))
            && before.is_some_and(|before| before.key.arranged == key.arranged)
    });
    let mark = unchanged
        .map_or_else(|| Rc::new(mark(&key.arranged, world, flight)), |old| Rc::clone(&old.mark));
    let old = old.filter(|old| now_us >= old.motion.since_us);
    let motion = match old.map(|old| old.motion) {
        Some(old) if (old.ends_us, (old.going, old.is_doomed)) == (flight.ends_us, fate) => {
            Motion { track: mark.track, ..old }
        }
        _ => {
            // A copy sets out from where its original is, and a message whose fate was changed
            // goes on from where it was.
            let original = before
                .filter(|_| id.copy > 0)
                .and_then(|before| before.message(MessageId { copy: 0, ..id }));
            let was = old.or(original).map(|old| old.motion.progress(now_us));
            start(flight, mark.track, fate, was, now_us)
        }
    };
    MessagePicture { mark, motion, has_element: true, flight: flight.clone() }
}

pub(super) fn mark(arranged: &Arrangement, world: &World, flight: &Flight) -> MarkPicture {
    let (algorithm, names, payload) = (world.algorithm(), arranged.names, &*flight.payload);
    let MessageId { from, to, copy, .. } = flight.id;
    let kind = algorithm.kinds().get(usize::from(algorithm.kind(payload)));
    let (tone, reply) = kind.map_or((Tone::Neutral, false), |kind| (kind.tone, kind.reply));
    let text = match arranged.places.len() {
        _ if arranged.stage.right < 480.0 => 12.0,
        0..=3 if arranged.stage.right >= 600.0 => 15.0,
        _ => 13.0,
    };
    let label = shortened(&names.within(&algorithm.label(payload)), text, 10.0 * text);
    let mut items = algorithm.carries(payload);
    // A label of several words has made its point.
    items.retain(|items| items.count > 0 && !label.contains(' '));
    let pill = Pill::new(&label, text, &items);
    let track = arranged.track(from, to, (pill.width, pill.height));
    let fits = track.length() >= TRAVEL_MIN && arranged.card.has_name();
    let copy = if copy > 0 { ", a copy" } else { "" };
    let says = names.within(&algorithm.describe(payload));
    let words = format!("Message from {} to {}{copy}: {says}", names.short(from), names.short(to));
    MarkPicture {
        id: flight.id,
        tone: tone_name(tone),
        reply,
        label: label.into(),
        items,
        pill,
        fits,
        track: if fits { track } else { arranged.track(from, to, (DOT, DOT)) },
        angle: degrees(track.way),
        words: words.into(),
    }
}
