//! A moment at which something came true in a run, with the nodes that it is about.

use crate::action::Lit;
use engine::sim::{Error, Timeline};
use lessons::Caption;
use lessons::goal::Occurrence;

/// A place in a run that the page can return to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Moment {
    /// In virtual microseconds.
    pub time_us: u64,
    /// The number of the run's steps by then, which tells apart the events of one instant.
    pub steps: u64,
}

impl Moment {
    /// The present moment.
    pub fn now(timeline: &Timeline) -> Self {
        Moment { time_us: timeline.now_us(), steps: timeline.step_count() }
    }

    /// Right after an event.
    pub fn after(event: &Occurrence) -> Self {
        Moment { time_us: event.time_us, steps: event.step + 1 }
    }

    /// Takes the run there.
    pub fn seek(self, timeline: &mut Timeline) -> Result<(), Error> {
        timeline.seek_step(self.steps)?;
        if timeline.now_us() < self.time_us { timeline.seek_time(self.time_us) } else { Ok(()) }
    }
}

/// A sentence with an event's values in its braces; `None` if the event lacks one.
pub fn filled(say: &str, event: &Occurrence, timeline: &Timeline) -> Option<String> {
    let text = Caption { say: say.to_owned(), ..Caption::default() }.filled(&event.bindings)?;
    Some(timeline.clock().world().names().within(&text))
}

/// The nodes that an event is about, and `more`.
pub fn lit(event: &Occurrence, more: &[u16]) -> Lit {
    Lit::of(event.bindings.nodes.iter().map(|node| node.0).chain(more.iter().copied()))
}
