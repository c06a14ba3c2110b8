//! The messages in flight: what each says, and the path that it takes.

use super::cuts::Cuts;
use super::motion::{Fate, Going, LOST_AT, Motion};
use super::spot::{DOT, Spot};
use super::{Key, Picture, look_of};
use crate::action::Selected;
use crate::stage::arrangement::Arrangement;
use crate::stage::card::shortened;
use crate::stage::geometry::{Area, Point, Track, between};
use crate::stage::routes::Routes;
use crate::stage::row;
use crate::tone::tone_name;
use engine::sim::scene::{Look, Scene, Symbol};
use engine::sim::{Flight, Items, MessageId, Status, Tone, World};
use lessons::story::Part;
use lessons::typeset::text_width;
use std::borrow::Cow;
use std::rc::Rc;

/// More messages than this are not drawn; the list says how many there are.
const MESSAGES_DRAWN_MAX: usize = 400;
/// The room that a message leaves at both ends of its wire, for its tail and its nose.
const NOSE: f32 = 9.0;
/// The least share of its wire that a message travels, however short that is.
const TRAVEL_MIN: f32 = 0.3;
/// The least length of a word that can stand for a whole label.
const WORD_MIN: usize = 4;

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
    /// The part of its width that the count of its burst takes.
    pub counted: f32,
}

impl Pill {
    /// Places for the things that it carries.
    pub const PLACES: usize = 2;

    /// The pill for a label and the things beside it.
    pub fn new(label: &str, text: f32, items: &[Items]) -> Self {
        let carried = row::length(items, Self::PLACES) as f32 * row::PITCH;
        let width = text_width(label, text) + carried + text + 4.0;
        Pill { width, height: (text * 1.75).round(), text, carried, counted: 0.0 }
    }
    /// Its width and its height.
    pub fn size(&self) -> (f32, f32) {
        (self.width, self.height)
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
    /// What stands for it where it has no label.
    pub symbol: Symbol,
    /// What the scene has changed of its tone and its symbol.
    pub look: Look,
    /// Whether the drawing that it crosses says what it is, so that it needs no label.
    pub is_explained: bool,
    /// Its word and its point.
    pub label: Rc<str>,
    /// The small things that it carries, unless the label names them.
    pub items: Vec<Items>,
    /// Its full size.
    pub pill: Pill,
    /// What it rides on, from the edge of its sender to that of its recipient.
    pub wire: Track,
    /// The fractions of the wire between which its label is clear of both.
    pub(super) label_span: (f32, f32),
    /// A one-sentence description.
    pub words: Rc<str>,
}

impl MarkPicture {
    /// The fraction of its wire at which it is with this progress. A dot gets nearer to the ends.
    pub fn on_wire(&self, progress: f32, is_dot: bool) -> f32 {
        let (first, last) = self.label_span;
        let inset = (DOT / 2.0 + NOSE) / self.wire.length().max(1.0);
        let (first, last) =
            if is_dot { (first.min(inset), last.max(1.0 - inset)) } else { (first, last) };
        first + (last - first) * progress
    }

    /// The unit vector of its direction after a fraction of its wire.
    pub fn heading(&self, on_wire: f32) -> Point {
        let Track { start, end, way, bow } = self.wire;
        if bow == 0.0 {
            return way;
        }
        start.direction(end.plus(bow * (4.0 - 8.0 * on_wire), 0.0))
    }

    /// The measures of the label of this many messages like it: "Append ×4".
    pub fn pill_of(&self, count: usize) -> Pill {
        let Some(digits) = count.checked_ilog10().filter(|_| count > 1) else { return self.pill };
        let counted = (1.4 + 0.55 * digits as f32) * self.pill.text + 5.0;
        Pill { width: self.pill.width + counted, counted, ..self.pill }
    }

    /// The message as a spot names it.
    pub fn named_at(&self, spot: &Spot) -> Cow<'_, Self> {
        if !spot.is_brief {
            return Cow::Borrowed(self);
        }
        // A shorter first word, as in "It is 12:00", says nothing by itself.
        let first = self.label.split([' ', ',']).next().filter(|word| word.len() >= WORD_MIN);
        let label: Rc<str> = first.unwrap_or(&self.label).into();
        let pill = Pill::new(&label, self.pill.text, &[]);
        Cow::Owned(MarkPicture { label, pill, items: Vec::new(), ..self.clone() })
    }

    /// The same message on a wire between two things.
    pub(super) fn wired(self, wire: Track, ends: [Area; 2]) -> Self {
        let clear = wire.clear_of(ends.map(|end| end.grown(NOSE, NOSE)), self.pill.size());
        let first = wire.fraction_at(clear.start);
        let last = wire.fraction_at(clear.end);
        let label_span = match () {
            // The ends of an arc are too near to the cards for a label.
            () if wire.bow != 0.0 => (0.2, 0.8),
            () if last - first < TRAVEL_MIN => (0.5 - TRAVEL_MIN / 2.0, 0.5 + TRAVEL_MIN / 2.0),
            () => (first, last),
        };
        MarkPicture { wire, label_span, ..self }
    }

    fn dressed(self, look: Look) -> Self {
        let tone = look.tone.map_or(self.tone, tone_name);
        MarkPicture { tone, symbol: look.symbol.unwrap_or(self.symbol), look, ..self }
    }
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
    /// When it arrives, in virtual microseconds; `None` while it is stopped, is held, or waits.
    pub fn arrives_us(&self) -> Option<u64> {
        (self.motion.going == Going::Flying).then_some(self.flight.ends_us)
    }
}

/// Whether a message is due, and waits for its node to resume or for a repair.
pub(super) fn is_waiting(world: &World, flight: &Flight) -> bool {
    let is_stuck = world.status(flight.id.to) == Status::Paused || world.awaits_repair(flight);
    flight.ends_us <= world.now_us() && is_stuck
}

/// Whether the picture has this message. A story may leave some out.
pub(super) fn is_shown(key: &Key, world: &World, flight: &Flight) -> bool {
    key.run.trimming.as_ref().is_none_or(|trimming| trimming.message(flight, world).is_some())
}

pub(super) fn paint_messages(
    key: &Key,
    routes: Option<&Routes>,
    scene: &Scene,
    world: &World,
    cuts: &Cuts<'_>,
    before: Option<&Picture>,
) -> (Vec<MessagePicture>, usize) {
    // Of too many, an even sample is drawn. The first ones would all be of one sender.
    let is_shown = |flight: &&Flight| is_shown(key, world, flight);
    let in_flight = world.in_flight_unordered().filter(is_shown).count();
    let stride = in_flight.div_ceil(MESSAGES_DRAWN_MAX).next_power_of_two();
    let is_drawn = |flight: &&Flight| {
        let id = flight.id;
        (id.k as usize + id.from.index() + id.to.index()).is_multiple_of(stride)
            || key.singles_out(Selected::Message(id))
    };

    let drawn = world.in_flight().filter(is_shown).filter(is_drawn).take(MESSAGES_DRAWN_MAX);
    let messages = drawn.map(|flight| {
        let look = look_of(&scene.message_looks, &flight.id);
        paint_message(key, routes, world, cuts, flight, look, before)
    });
    (messages.collect(), in_flight)
}

fn paint_message(
    key: &Key,
    routes: Option<&Routes>,
    world: &World,
    cuts: &Cuts<'_>,
    flight: &Flight,
    look: Look,
    before: Option<&Picture>,
) -> MessagePicture {
    let (id, now_us) = (flight.id, world.now_us());
    let going = match () {
        () if flight.ends_us == u64::MAX => Going::Held,
        () if is_waiting(world, flight) => Going::Waiting,
        () => Going::Flying,
    };
    let old = before
        .and_then(|before| before.message(id))
        .filter(|old| old.flight.sent_us == flight.sent_us && old.flight.cause == flight.cause);
    // A mark that has not changed is kept, so that its element is left alone.
    let unchanged = old.filter(|old| {
        std::ptr::addr_eq(Rc::as_ptr(&old.flight.payload), Rc::as_ptr(&flight.payload))
            && old.mark.look == look
            && routes.is_none()
            && key.run.trimming.is_none()
            && before.is_some_and(|before| before.key.arranged == key.arranged)
    });
    let mark = unchanged.map_or_else(
        || Rc::new(mark(key, routes, world, flight).dressed(look)),
        |old| Rc::clone(&old.mark),
    );

    // A copy sets out from where its original is.
    let original = || before.filter(|_| id.copy > 0)?.message(MessageId { copy: 0, ..id });
    // Until something has disturbed a message, it aims at the crack as that runs now.
    let is_rearranged =
        before.is_some_and(|before| !Rc::ptr_eq(&before.key.arranged, &key.arranged));
    let known = old.or_else(original).map(|old| old.motion).filter(|old| {
        now_us >= old.since_us
            && !(is_rearranged && old.is_from_sender() && old.ends_us() == flight.ends_us)
    });

    let is_cut = world.is_cut(id.from, id.to);
    let fate = Fate { going, ends_us: flight.ends_us, is_cut, is_lost: flight.will_be_lost };
    let barrier = || barrier(&key.arranged, &mark);
    let motion = known
        .unwrap_or_else(|| Motion::of(flight))
        .through(&cuts.changes(id.from, id.to), flight, &barrier)
        .meeting(fate, now_us, flight, &barrier);
    MessagePicture { mark, motion, has_element: true, flight: flight.clone() }
}

/// How far a message gets on a link that is cut. It stops with its nose at the crack.
pub(super) fn barrier(arranged: &Arrangement, mark: &MarkPicture) -> f32 {
    let Some(crack) = arranged.crack_on(&mark.wire) else { return LOST_AT };
    let crack = crack - (DOT / 2.0 + NOSE) / mark.wire.length().max(1.0);
    let reaches = |is_dot: bool| {
        let first = mark.on_wire(0.0, is_dot);
        (crack - first) / (mark.on_wire(1.0, is_dot) - first)
    };
    reaches(true).min(reaches(false)).clamp(0.0, 1.0)
}

pub(super) fn mark(
    key: &Key,
    routes: Option<&Routes>,
    world: &World,
    flight: &Flight,
) -> MarkPicture {
    let arranged = &*key.arranged;
    let (algorithm, names, payload) = (world.algorithm(), arranged.names, &*flight.payload);
    let MessageId { from, to, copy, .. } = flight.id;
    let kind = algorithm.kinds().get(usize::from(algorithm.kind(payload)));
    let (tone, reply) = kind.map_or((Tone::Neutral, false), |kind| (kind.tone, kind.reply));
    let text = match arranged.places.len() {
        0..=3 if key.run.trimming.is_some() && arranged.stage.right < 600.0 => 14.0,
        _ if arranged.stage.right < 480.0 => 12.0,
        0..=3 if arranged.stage.right >= 600.0 => 15.0,
        _ => 13.0,
    };
    let usual = names.within(&algorithm.label(payload));
    let own = key.run.trimming.as_ref().and_then(|trimming| trimming.message(flight, world));
    let own = own.map(|(label, _)| label).filter(|label| *label != usual);
    let has_items = own.is_none() && key.run.draws(Part::Seats);
    let mut items = if has_items { algorithm.carries(payload) } else { Vec::new() };
    let label = shortened(&own.unwrap_or(usual), text, 16.0 * text);
    // A label of several words has made its point, and a blank token makes none.
    items.retain(|items| {
        items.shown.iter().any(|item| !item.sign.is_empty()) && !label.contains(' ')
    });
    let pill = Pill::new(&label, text, &items);
    let (wire, ends) = way(arranged, routes, flight.id, reply);
    let symbol = match tone {
        Tone::Good if reply => Symbol::Tick,
        Tone::Bad if reply => Symbol::Cross,
        _ => Symbol::Envelope,
    };
    let copy = if copy > 0 { ", a copy" } else { "" };
    let says = names.within(&algorithm.describe(payload));
    let words = format!("Message from {} to {}{copy}: {says}", names.short(from), names.short(to));
    MarkPicture {
        id: flight.id,
        tone: tone_name(tone),
        reply,
        symbol,
        look: Look::default(),
        is_explained: routes.is_some_and(|routes| routes.names(flight.id)),
        label: label.into(),
        items,
        pill,
        wire,
        label_span: (0.0, 1.0),
        words: words.into(),
    }
    .wired(wire, ends)
}

/// What a message rides on, and what stands at both ends of that.
fn way(
    arranged: &Arrangement,
    routes: Option<&Routes>,
    id: MessageId,
    is_reply: bool,
) -> (Track, [Area; 2]) {
    let Some([from, to]) = routes.and_then(|routes| routes.ends(id, is_reply)) else {
        return (arranged.way(id.from, id.to), arranged.ends(id.from, id.to));
    };
    (Track::along(between((from.middle(), to.middle()), &from, &to)), [from, to])
}
