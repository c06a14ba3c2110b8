//! What many scenes are made of: rows of pieces, timers that run out, past messages, and buttons.

use engine::sim::scene::{Drawing, Fill, Knob, Look, Piece, Press, Scene, Seat, Slots};
use engine::sim::{
    Choice, Cluster, Event, Flight, MessageId, Names, NodeId, Protocol, Status, TimerId, Timers,
    Tone, Trace,
};

/// How many events a scene looks back.
const EVENTS_MAX: usize = 600;

/// The color of a number, for the whole run.
pub fn hue(number: impl Into<u64>) -> Tone {
    Tone::Series((number.into() % 10).to_le_bytes()[0])
}

/// Gives each message in flight a look.
pub fn dress_messages<P: Protocol>(
    scene: &mut Scene,
    cluster: &Cluster<'_, P>,
    look: impl Fn(MessageId, &P::Message) -> Look,
) {
    scene.message_looks.extend(cluster.messages().map(|(id, message)| (id, look(id, message))));
}

/// Gives each message in flight the color of the value that it carries. One that carries none is gray.
pub fn color_messages<P: Protocol>(
    scene: &mut Scene,
    cluster: &Cluster<'_, P>,
    tone: impl Fn(&P::Message) -> Option<Tone>,
) {
    dress_messages(scene, cluster, |_, message| {
        Look::default().tone(tone(message).unwrap_or_default())
    });
}

/// Gives each node that is up a look.
pub fn dress_nodes<P: Protocol>(
    scene: &mut Scene,
    cluster: &Cluster<'_, P>,
    look: impl Fn(NodeId, &P::Stable, &P::Volatile) -> Look,
) {
    let looks = cluster.up().map(|(node, disk, memory)| (node, look(node, disk, memory)));
    scene.node_looks.extend(looks);
}

/// One piece.
pub fn single(piece: Piece) -> Slots {
    Slots::default().pieces([piece])
}

/// The last few pieces, without free places.
pub fn latest(pieces: impl IntoIterator<Item = Piece>, most: usize) -> Slots {
    let mut pieces = Vec::from_iter(pieces);
    pieces.drain(..pieces.len().saturating_sub(most));
    Slots::default().pieces(pieces)
}

/// Exactly `count` slots: the last pieces, and free places behind them.
pub fn places(pieces: impl IntoIterator<Item = Piece>, count: usize) -> Slots {
    let mut pieces = latest(pieces, count).pieces;
    let free = (pieces.len()..count).map(|at| Piece::default().id(u64::MAX - at as u64));
    pieces.extend(free.map(|piece| piece.fill(Fill::Empty)));
    Slots::default().pieces(pieces)
}

/// Votes that gather toward a threshold.
pub fn tally(votes: impl IntoIterator<Item = Piece>, of: u16, needs: usize, noun: &str) -> Slots {
    let votes = Vec::from_iter(votes);
    let label = format!("{} of {of} {noun} (needs {needs})", votes.len());
    places(votes, of.into()).needs(needs).is_round(true).label(label)
}

/// Adds a node's drawing, if it has one.
pub fn put_some(scene: &mut Scene, node: NodeId, drawing: Option<impl Into<Drawing>>) {
    scene.drawings.extend(drawing.map(|drawing| (Seat::Node(node), drawing.into())));
}

/// Adds a node's slots, unless they have no pieces.
pub fn put_filled(scene: &mut Scene, node: NodeId, slots: Slots) {
    put_some(scene, node, Some(slots).filter(|slots| !slots.pieces.is_empty()));
}

/// Drawings side by side, each with its share of the width.
pub fn row<const N: usize>(parts: [(u8, Drawing); N]) -> Drawing {
    Drawing::Row(parts.into())
}

/// An entry of a legend.
pub fn meaning(tone: Tone, fill: Fill, words: &str) -> Piece {
    Piece::new(0_u8, words, tone).fill(fill)
}

/// What a node's clock shows at a moment of true time.
pub fn clock_at<P: Protocol>(cluster: &Cluster<'_, P>, node: NodeId, at_us: u64) -> i64 {
    let world = cluster.world();
    world.clock_us(node) + at_us.cast_signed() - world.now_us().cast_signed()
}

/// How long a timer still runs, in microseconds and as a share of its whole time.
pub fn time_left<P: Protocol>(
    cluster: &Cluster<'_, P>,
    node: NodeId,
    timer: P::Timer,
    now_us: u64,
) -> Option<(i64, f64)> {
    let span_us = timer_span(cluster, node, timer)?;
    let left_us = span_us.end.saturating_sub(now_us);
    let whole_us = span_us.end.saturating_sub(span_us.start).max(1);
    Some((left_us.cast_signed(), left_us as f64 / whole_us as f64))
}

/// When a running timer was set and when it is due, in virtual microseconds.
pub fn timer_span<P: Protocol>(
    cluster: &Cluster<'_, P>,
    node: NodeId,
    timer: P::Timer,
) -> Option<std::ops::Range<u64>> {
    let mut timers = cluster.world().slot(node)?.timers();
    let slot = timers.find(|slot| slot.armed && slot.code == timer.code())?;
    Some(slot.set_us..slot.due_us)
}

/// The last events, the latest first.
pub fn recent(trace: &Trace) -> impl Iterator<Item = &Event> {
    trace.events().rev().take(EVENTS_MAX).map(|event| &**event)
}

/// How long a timer had run when it last fired, if that was lately.
pub fn ran_for_us(trace: &Trace, node: NodeId, timer: impl Timers) -> Option<i64> {
    let fired = recent(trace).find(|event| {
        matches!(event.choice(), Some(Choice::Fire(id)) if (id.node, id.code) == (node, timer.code()))
    })?;
    Some((fired.time_us - trace.event(fired.cause?)?.time_us).cast_signed())
}

/// The messages that have arrived lately, the latest first.
pub fn arrived<P: Protocol>(trace: &Trace) -> impl Iterator<Item = (&Event, &Flight, &P::Message)> {
    recent(trace).filter(|event| matches!(event.choice(), Some(Choice::Deliver(_)))).filter_map(
        |event| {
            let flight = event.message.as_ref()?;
            Some((event, flight, flight.payload.downcast_ref()?))
        },
    )
}

/// The messages that were sent lately, whatever became of them.
pub fn sent<'a, P: Protocol>(
    cluster: &Cluster<'a, P>,
    trace: &'a Trace,
) -> impl Iterator<Item = (&'a Flight, &'a P::Message)> + use<'a, P> {
    let ended = recent(trace).filter_map(|event| event.message.as_ref());
    let all = cluster.world().in_flight_unordered().chain(ended);
    all.filter_map(|flight| Some((flight, flight.payload.downcast_ref()?)))
}

/// A request to a node, with the default arguments.
pub fn asking(label: impl Into<String>, node: NodeId, command: &'static str) -> Press {
    Press::default().label(label).node(node).command(command)
}

/// What lets a node's timer run out now, if it can.
pub(crate) fn firing<P: Protocol>(
    cluster: &Cluster<'_, P>,
    node: NodeId,
    timer: P::Timer,
) -> Option<Choice> {
    let world = cluster.world();
    let slot = world.slot(node)?.timers().find(|slot| slot.armed && slot.code == timer.code())?;
    let fire = Choice::Fire(TimerId { node, code: slot.code, generation: slot.generation });
    world.enabled(&fire).is_ok().then_some(fire)
}

/// A button that crashes a node, or restarts it.
pub fn crashing<P: Protocol>(cluster: &Cluster<'_, P>, node: NodeId) -> Knob {
    let name = cluster.names().full(node);
    match cluster.status(node) {
        Status::Down => Knob::Deed(format!("Restart {name}"), Choice::Restart(node)),
        _ => Knob::Deed(format!("Crash {name}"), Choice::Crash(node)),
    }
}

/// A button that pauses a node, or lets it run again.
pub fn pausing<P: Protocol>(cluster: &Cluster<'_, P>, node: NodeId) -> Knob {
    let name = cluster.names().full(node);
    match cluster.status(node) {
        Status::Down => crashing(cluster, node),
        Status::Paused => Knob::Deed(format!("Resume {name}"), Choice::Resume(node)),
        Status::Up => Knob::Deed(format!("Pause {name}"), Choice::Pause(node)),
    }
}

/// What stands under a vote in the tally of `counter`: "own", or "from 2".
pub fn whose(voter: NodeId, counter: NodeId, names: Names) -> String {
    if voter == counter { "own".to_owned() } else { format!("from {}", names.short(voter)) }
}

/// A node in a small circle: its letter or number, or the initials of the name that it was given.
pub fn initials(names: Names, node: NodeId) -> String {
    let name = names.short(node);
    if name.chars().count() <= 2 {
        return name;
    }
    let mut letters = name.split([' ', '-']).filter_map(|word| word.chars().next());
    let first = letters.next();
    first.into_iter().chain(letters.find(|letter| !letter.is_lowercase())).collect()
}
