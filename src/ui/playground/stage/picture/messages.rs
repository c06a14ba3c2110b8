//! The messages of a picture: those in flight, and those lost a moment ago.

use super::motion::{Going, Motion, start};
use super::pile::{PILE_MAX, is_waiting, pile};
use super::{Key, Picture};
use crate::sim::{Choice, Event, Flight, Items, MessageId, Tone, World};
use crate::ui::action::Selected;
use crate::ui::playground::stage::geometry::Track;
use crate::ui::tone::{shape_name, tone_name};
use std::rc::Rc;
use yew::AttrValue;

/// More messages than this are not drawn; the list says how many there are.
const MESSAGES_DRAWN_MAX: usize = 400;
/// Lost messages that are drawn on one way between two nodes: the last ones. At high speed many are
/// lost within the afterglow.
const LOST_MAX: usize = 3;

/// The static part of a message's mark.
#[derive(Clone, PartialEq, Debug)]
pub struct MarkPicture {
    /// The message's id.
    pub id: MessageId,
    /// `data-shape`.
    pub shape: &'static str,
    /// `data-tone`.
    pub tone: &'static str,
    /// Whether it is an answer.
    pub reply: bool,
    /// What it is called for short.
    pub short: &'static str,
    /// Its display state.
    pub going: Going,
    /// Its direction in degrees, and how far out its nose sits.
    pub nose: (i16, f32),
    /// Whether the reader points at it.
    pub selected: bool,
    /// Whether the keyboard reaches it by Tab; the others by arrow keys.
    pub tab_stop: bool,
    /// The small things that it carries.
    pub items: Rc<[Items]>,
    /// A one-sentence description.
    pub words: AttrValue,
}

/// A message: its mark, its motion, and the flight it stands for.
#[derive(Clone)]
pub struct MessagePicture {
    /// The static part.
    pub mark: Rc<MarkPicture>,
    /// How it moves.
    pub motion: Motion,
    pub(super) flight: Flight,
}

impl MessagePicture {
    /// When it arrives, in virtual microseconds; `None` while it is held or waits.
    pub fn arrives_us(&self) -> Option<u64> {
        (self.motion.going == Going::Flying).then_some(self.flight.ends_us)
    }
}

pub(super) fn paint_messages(
    key: &Key,
    world: &World,
    before: Option<&Picture>,
) -> (Vec<MessagePicture>, usize) {
    let mut piles = vec![0usize; key.arranged.places.len()];
    let mut in_flight = 0;
    let mut messages = Vec::new();
    for flight in world.in_flight() {
        in_flight += 1;
        if messages.len() < MESSAGES_DRAWN_MAX {
            let old = before
                .and_then(|before| before.message(flight.id))
                .filter(|old| old.mark.going != Going::Dropped);
            messages.push(paint_message(key, world, flight, old, before, &mut piles));
        }
    }
    (messages, in_flight)
}

fn paint_message(
    key: &Key,
    world: &World,
    flight: &Flight,
    old: Option<&MessagePicture>,
    before: Option<&Picture>,
    piles: &mut [usize],
) -> MessagePicture {
    let id = flight.id;
    let track = key.arranged.frame.track(key.arranged.place(id.from), key.arranged.place(id.to));
    let going = match () {
        () if flight.ends_us == u64::MAX => Going::Held,
        () if is_waiting(world, flight) => Going::Waiting,
        () => Going::Flying,
    };
    let old =
        old.filter(|old| old.flight.sent_us == flight.sent_us && old.flight.cause == flight.cause);
    let same_flight = old.filter(|old| {
        old.flight.ends_us == flight.ends_us && world.now_us() >= old.motion.since_us
    });
    let mut motion = match same_flight {
        Some(old) => Motion { track, going, rests: None, ..old.motion },
        None => {
            // A copy sets out from where its original is, and a message whose flight was changed
            // goes on from where it was.
            let original = before
                .filter(|_| id.copy > 0)
                .and_then(|before| before.message(MessageId { copy: 0, ..id }));
            let was = old.or(original).map(|old| old.motion.progress(world.now_us()));
            let motion = start(flight, track, going, was, world.now_us());
            Motion { fades: motion.fades || old.is_some_and(|old| old.motion.fades), ..motion }
        }
    };
    if let (Going::Waiting, Some(pile_size)) = (going, piles.get_mut(id.to.index())) {
        motion.rests = Some(pile(key, id.to, (*pile_size).min(PILE_MAX - 1)));
        *pile_size += 1;
    }
    let same_content = old.filter(|old| {
        std::ptr::addr_eq(Rc::as_ptr(&old.flight.payload), Rc::as_ptr(&flight.payload))
    });
    let content = same_content.map_or_else(
        || content(world, flight),
        |old| (Rc::clone(&old.mark.items), old.mark.words.clone()),
    );
    let mark = mark(key, world, flight, going, track, content);
    // A mark that has not changed is kept, so that its element is left alone.
    let mark = same_content
        .map(|old| &old.mark)
        .filter(|old| **old == mark)
        .map_or_else(|| mark.clone(), Rc::clone);
    MessagePicture { mark, motion, flight: flight.clone() }
}

fn mark(
    key: &Key,
    world: &World,
    flight: &Flight,
    going: Going,
    track: Track,
    (items, words): (Rc<[Items]>, AttrValue),
) -> Rc<MarkPicture> {
    let algorithm = world.algorithm();
    let kind = algorithm.kinds().get(usize::from(algorithm.kind(&*flight.payload)));
    let (tone, reply) = kind.map_or((Tone::Neutral, false), |kind| (kind.tone, kind.reply));
    Rc::new(MarkPicture {
        id: flight.id,
        shape: shape_name(tone, reply),
        tone: tone_name(tone),
        reply,
        short: kind.map_or("", |kind| kind.short),
        going,
        nose: (track.angle, track.nose()),
        selected: key.selected == Some(Selected::Message(flight.id)),
        tab_stop: false,
        items,
        words,
    })
}

/// What a message carries, and all of it in words.
fn content(world: &World, flight: &Flight) -> (Rc<[Items]>, AttrValue) {
    let MessageId { from, to, .. } = flight.id;
    let copy = if flight.id.copy > 0 { ", a copy" } else { "" };
    let (names, says) = (world.names(), world.algorithm().describe(&*flight.payload));
    let words = format!("Message from {} to {}{copy}: {says}", names.short(from), names.short(to));
    (world.algorithm().carries(&*flight.payload).into(), words.into())
}

/// Positions of messages in the order in which they arrive.
pub(super) fn arrivals(messages: &[MessagePicture]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..messages.len()).collect();
    order.sort_by_key(|at| messages.get(*at).map(|message| message.flight.ends_us));
    order
}

/// What was lost a moment ago, where it was lost.
pub(super) fn paint_lost(
    key: &Key,
    world: &World,
    glow: &[&Rc<Event>],
    before: Option<&Picture>,
    messages: &mut Vec<MessagePicture>,
) {
    let flying = messages.len();
    for event in glow.iter().rev() {
        let (Some(Choice::Drop(id)), Some(flight)) = (event.choice(), &event.message) else {
            continue;
        };
        let same_way = |message: &&MessagePicture| {
            (message.flight.id.from, message.flight.id.to) == (id.from, id.to)
        };
        let on_way = messages.iter().skip(flying).filter(same_way).count();
        if on_way >= LOST_MAX
            || messages.len() >= MESSAGES_DRAWN_MAX
            || messages.iter().any(|message| message.flight.id == *id)
        {
            continue;
        }
        let track =
            key.arranged.frame.track(key.arranged.place(id.from), key.arranged.place(id.to));
        let was = before
            .and_then(|before| before.message(*id))
            .map(|old| old.motion.progress(event.time_us));
        let at = was.unwrap_or_else(|| {
            start(flight, track, Going::Flying, None, event.time_us).progress(event.time_us)
        });
        let motion = Motion {
            from: at,
            to: at,
            ..start(flight, track, Going::Dropped, None, event.time_us)
        };
        let mark = mark(key, world, flight, Going::Dropped, track, content(world, flight));
        messages.push(MessagePicture { mark, motion, flight: flight.clone() });
    }
}
