//! What the stage shows, as data rebuilt once per event. Holds positions and text, but no DOM
//! elements or pointer state.

mod links;
mod messages;
mod motion;
mod nodes;
mod pile;

pub use links::{LinkPicture, conditions_in_short, is_parted};
pub use messages::{MarkPicture, MessagePicture};
pub use motion::Going;
pub use nodes::{Disk, NodePicture, Ring, is_yet_to_start, note};

use super::arrangement::Arrangement;
use crate::sim::{Choice, Event, Intervention, MessageId, Timeline};
use crate::ui::action::Selected;
use crate::ui::run::Run;
use links::paint_links;
use messages::{arrivals, paint_lost, paint_messages};
use nodes::paint_nodes;
use std::rc::Rc;

/// How long a lost message or a crash shows, in real milliseconds.
const AFTERGLOW_MS: u64 = 700;
/// Events looked at, at most, for what has just happened.
const AFTERGLOW_EVENTS_MAX: usize = 300;

/// Everything on the stage.
pub struct Picture {
    /// What it was made from: the run at its last event.
    pub key: Key,
    /// The nodes, by id.
    pub nodes: Vec<Rc<NodePicture>>,
    /// The timer that is drawn around each of them.
    pub rings: Vec<Option<Ring>>,
    /// The links that are drawn one by one.
    pub links: Vec<LinkPicture>,
    /// The messages, by id; lost ones last.
    pub messages: Vec<MessagePicture>,
    /// Messages in flight in the order in which they arrive: positions in `messages`. Held ones
    /// last.
    pub arrivals: Vec<usize>,
    /// How many messages are in flight, drawn or not.
    pub in_flight: usize,
    /// The group of each node; empty when there is no partition.
    pub groups: Vec<u8>,
}

/// A picture's cache key.
#[derive(Clone, PartialEq)]
pub struct Key {
    /// The run up to its last event.
    pub run: Run,
    /// How the nodes stand.
    pub arranged: Rc<Arrangement>,
    /// What the reader points at.
    pub selected: Option<Selected>,
    /// Step of the oldest event that still shows.
    glow_from: Option<u64>,
}

impl Key {
    /// The key for the current state. `speed` is virtual time per real time.
    pub fn new(
        run: &Run,
        timeline: &Timeline,
        arranged: &Rc<Arrangement>,
        selected: Option<Selected>,
        speed: (u32, u32),
    ) -> Self {
        let glow_from = glowing(timeline, speed).last().map(|event| event.step);
        Key { run: run.at_step(), arranged: Rc::clone(arranged), selected, glow_from }
    }
}

/// Losses and crashes of the last moment, the newest first.
fn glowing(timeline: &Timeline, (times, per): (u32, u32)) -> impl Iterator<Item = &Rc<Event>> {
    let glow_us = AFTERGLOW_MS * 1_000 * u64::from(times) / u64::from(per.max(1));
    let from_us = timeline.now_us().saturating_sub(glow_us);
    timeline
        .record()
        .trace
        .events()
        .rev()
        .take(AFTERGLOW_EVENTS_MAX)
        .take_while(move |event| event.time_us >= from_us)
        .filter(|event| matches!(event.what, Intervention::Do(Choice::Drop(_) | Choice::Crash(_))))
}

/// Builds the picture. `before` is the previous one, which supplies unchanged parts and message
/// positions.
pub fn paint(key: Key, timeline: &Timeline, before: Option<&Picture>) -> Picture {
    let world = timeline.clock().world();
    let glow: Vec<&Rc<Event>> = match key.glow_from {
        Some(from) => {
            timeline.record().trace.events().rev().take_while(|event| event.step >= from).collect()
        }
        None => Vec::new(),
    };
    let (nodes, rings) = paint_nodes(&key, timeline, &glow);
    let links = paint_links(&key, timeline);
    // A picture of another cluster says nothing about this one.
    let before = before.filter(|before| before.nodes.len() == nodes.len());
    let (mut messages, in_flight) = paint_messages(&key, world, before);
    let arrivals = arrivals(&messages);
    if let Some(first) = arrivals.first().and_then(|at| messages.get_mut(*at)) {
        Rc::make_mut(&mut first.mark).tab_stop = true;
    }
    paint_lost(&key, world, &glow, before, &mut messages);
    Picture {
        groups: world.groups().to_vec(),
        key,
        nodes,
        rings,
        links,
        messages,
        arrivals,
        in_flight,
    }
}

impl Picture {
    /// Whether anything is cut.
    pub fn is_cut(&self) -> bool {
        self.groups.iter().any(|group| Some(group) != self.groups.first())
            || self.links.iter().any(|link| link.state.starts_with("cut"))
    }

    /// A message, lost ones included.
    pub fn message(&self, id: MessageId) -> Option<&MessagePicture> {
        let (flying, lost) = self.messages.split_at_checked(self.arrivals.len())?;
        match flying.binary_search_by_key(&id, |message| message.flight.id) {
            Ok(at) => flying.get(at),
            Err(_) => lost.iter().find(|message| message.flight.id == id),
        }
    }

    /// Messages in flight in the order in which they arrive; held ones last.
    pub fn arriving(&self) -> impl Iterator<Item = &MessagePicture> {
        self.arrivals.iter().filter_map(|at| self.messages.get(*at))
    }
}
