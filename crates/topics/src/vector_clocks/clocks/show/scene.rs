//! A lane of time for each node, with the stamps on its events.

use crate::common::scene::{asking, meaning, recent, sent};
use crate::common::text::several;
use crate::vector_clocks::clocks::params::SHOW_VECTORS;
use crate::vector_clocks::clocks::spec::past::{Happened, Name, Past};
use crate::vector_clocks::clocks::{Clocks, Message};
use crate::vector_clocks::vector::Relation;
use engine::sim::scene::{Band, Fill, Grip, Headline, Knob, Lanes, Piece, Pin, Scene, Seat, Stop};
use engine::sim::sorted::SortedMap;
use engine::sim::{Choice, Cluster, NodeId, Tone, Trace, list};

/// How many stamps of three numbers fit on a lane.
const COLUMNS: u32 = 7;
/// How many nodes have a button.
const BUTTONS: usize = 3;
/// The longest stamp that a headline has room for.
const STAMP_CHARS_MAX: usize = 9;

pub fn scene(cluster: &Cluster<'_, Clocks>, past: &Past, trace: &Trace) -> Scene {
    let shows_vectors = cluster.params().on(SHOW_VECTORS);
    let lost = lost_sendings(trace);
    // An event stands one column to the right of the last of its causes.
    let (mut columns, mut ends) =
        (SortedMap::<u64, u32>::default(), SortedMap::<NodeId, u32>::default());
    let (mut pins, mut lanes) = (Vec::new(), Lanes::default().is_causal(true));
    let faults = faults(cluster, past, trace);
    let cut = faults.iter().find(|(fault, _)| matches!(fault, Choice::Partition(_)));
    let counts = cut.map_or(&[][..], |(_, counts)| counts);
    let is_before_cut =
        |name: Name| counts.get(name.node.index()).is_some_and(|count| name.k <= *count);
    let mut events = past.in_causal_order(cluster.nodes());
    events.sort_by_key(|(name, ..)| !is_before_cut(*name));

    // The time for which a node was down takes a column of its lane, after its last event.
    let mut outages = Vec::from_iter(
        cluster
            .ids()
            .filter(|node| was_down_after(Name { node: *node, k: 0 }, &faults))
            .map(|node| (node, 0)),
    );
    for (node, column) in &outages {
        ends.insert(*node, *column);
    }

    // What happened after a partition stands to the right of all that happened before it.
    let mut first_after_cut = 0;
    for (name, event, senders) in events {
        let piece = match shows_vectors {
            true if lost.contains(&name) => vector_stamp(cluster, name, event).under("sent, lost"),
            true => vector_stamp(cluster, name, event),
            false if lost.contains(&name) => {
                Piece::new(id(name), event.lamport, Tone::Bad).under("sent, lost")
            }
            false => lamport_stamp(past, name, event, senders),
        };
        let piece = piece.name(format!("event {name}"));
        let causes = senders.iter().filter_map(|sender| columns.get(&id(*sender)));
        let mut column = causes.chain(ends.get(&name.node)).max().map_or(0, |column| column + 1);
        if !is_before_cut(name) {
            column = column.max(first_after_cut);
        }

        // An arrow that skips a lane crosses it between two columns, or it would look like a relay.
        let far = senders.iter().find(|sender| sender.node.0.abs_diff(name.node.0) == 2);
        let start = far.and_then(|sender| columns.get(&id(*sender)));
        column += u32::from(start.is_some_and(|start| start % 2 == column % 2));
        if is_before_cut(name) && column >= first_after_cut {
            first_after_cut = column + 1;
            lanes.before_cut = Some(piece.id);
        }
        lanes.ties.extend(senders.iter().map(|sender| (id(*sender), piece.id, piece.tone)));
        columns.insert(piece.id, column);
        let was_down = was_down_after(name, &faults);
        outages.extend(was_down.then_some((name.node, column + 1)));
        ends.insert(name.node, column + u32::from(was_down));
        pins.push((column, Pin::default().lane(name.node.index()).piece(piece)));
    }
    for (flight, message) in sent(cluster, trace) {
        lanes.departures.push((flight.id, id(Name { node: flight.id.from, k: message.event })));
    }
    let shown = (COLUMNS * 4 / (u32::from(cluster.nodes().max(3)) + 1)).max(3);
    let first = ends.values().map(|column| column + 1).max().unwrap_or(0).saturating_sub(shown);
    let place =
        |column: u32| Some((f64::from(column.checked_sub(first)?) + 0.5) / f64::from(shown));
    lanes
        .pins
        .extend(pins.iter().filter_map(|(column, pin)| Some(pin.clone().at(place(*column)?))));
    let half = 0.46 / f64::from(shown);
    lanes.bands.extend(outages.into_iter().filter_map(|(node, column)| {
        let middle = place(column)?;
        let band = Band::default().lane(node.index()).ends((middle - half, middle + half));
        Some(band.tone(Tone::Bad).label("crashed"))
    }));
    let is_asked =
        recent(trace).any(|event| matches!(event.choice(), Some(Choice::Command { .. })));
    let lit = match is_asked || !faults.is_empty() {
        true => recent(trace).find_map(|event| past.last(event.actor?)).map(|(name, _)| id(name)),
        false => landmark(&pins, first, shown),
    };
    // Only vectors tell an event's past from its future.
    for pin in lanes.pins.iter_mut().filter(|pin| shows_vectors && Some(pin.piece.id) == lit) {
        pin.piece.fill = Fill::Lit;
    }
    lanes.names.extend(cluster.ids().map(|node| cluster.names().title(node)));
    lanes.grips.extend(cluster.ids().map(|node| grip(cluster, node)));
    let mut scene = Scene::default();
    scene.headline = Some(match shows_vectors {
        true => vector_headline(cluster, past, lit),
        false => lamport_headline(cluster, past),
    });
    scene.put(Seat::Board, lanes);
    scene.knobs.extend(cluster.ids().take(BUTTONS).map(|node| button(cluster, node)));
    scene.legend = legend(shows_vectors);
    scene
}

/// How many events are concurrent with the one that is `lit`. Colors tell its past and its future.
fn vector_headline(cluster: &Cluster<'_, Clocks>, past: &Past, lit: Option<u64>) -> Headline {
    let Some((name, lit)) = past.events().find(|(name, _)| Some(id(*name)) == lit) else {
        return Headline::calm("No event has happened yet");
    };
    if past.events().any(|(_, event)| event.vector.compare(&lit.vector) != event.relation(lit)) {
        return Headline::harm("The vectors misjudge what came before what");
    }

    let concurrent = past.events().filter(|(_, event)| event.relation(lit) == Relation::Concurrent);
    let stamp = vector_stamp(cluster, name, lit).text;
    let subject = if stamp.len() <= STAMP_CHARS_MAX { &stamp } else { "The bold one" };
    Headline::calm(match concurrent.count() {
        0 => format!("{subject} is concurrent with no event"),
        count => format!("{subject} is concurrent with {}", several(count, "event")),
    })
}

/// What the clocks read, unless they have broken their promise.
fn lamport_headline(cluster: &Cluster<'_, Clocks>, past: &Past) -> Headline {
    if past.clock_condition().is_err() {
        return Headline::harm("An effect is stamped no later than its cause");
    }
    let down = cluster.ids().find(|node| cluster.memory(*node).is_none());
    if let Some(node) = down.filter(|_| cluster.world().now_us() > 0) {
        let clock = cluster.disk(node).map_or(0, |disk| disk.lamport);
        let name = cluster.names().title(node);
        return Headline::calm(format!("{name} is down, and its clock stays at {clock}"));
    }
    let clocks = cluster.ids().filter_map(|node| Some(cluster.disk(node)?.lamport));
    Headline::calm(format!("The clocks read {}", list(clocks, "")))
}

fn id(name: Name) -> u64 {
    (u64::from(name.k) << 16) + u64::from(name.node.0)
}

fn vector_stamp(cluster: &Cluster<'_, Clocks>, name: Name, event: &Happened) -> Piece {
    let counts = Vec::from_iter(cluster.ids().map(|node| event.vector.get(node).to_string()));
    Piece::new(id(name), format!("[{}]", counts.join(",")), Tone::Follower)
        .under(format!("Lamport {}", event.lamport))
}

/// A timestamp above the sum that led to it. Where a broken rule or a wipe gave another, it stands alone.
fn lamport_stamp(past: &Past, name: Name, event: &Happened, senders: &[Name]) -> Piece {
    let own = past.get(Name { k: name.k - 1, ..name }).map_or(0, |before| before.lamport);
    let heard = senders.first().and_then(|sender| past.get(*sender)).map(|sent| sent.lamport);
    let tone = if event.lamport > own + 1 { Tone::Candidate } else { Tone::Follower };
    let piece = Piece::new(id(name), event.lamport, tone);
    match heard {
        _ if event.lamport != own.max(heard.unwrap_or(0)) + 1 => piece,
        Some(heard) => piece.under(format!("max({own},{heard})+1")),
        None => piece.under("+1"),
    }
}

/// The events whose messages have lately been lost.
fn lost_sendings(trace: &Trace) -> Vec<Name> {
    let drops = recent(trace).filter(|event| matches!(event.choice(), Some(Choice::Drop(_))));
    let sendings = drops.filter_map(|event| {
        let flight = event.message.as_ref()?;
        Some(Name { node: flight.id.from, k: flight.payload.downcast_ref::<Message>()?.event })
    });
    sendings.collect()
}

fn legend(shows_vectors: bool) -> Vec<Piece> {
    if !shows_vectors {
        return vec![
            meaning(Tone::Follower, Fill::Solid, "the clock ticks"),
            meaning(Tone::Candidate, Fill::Solid, "a message makes it jump"),
        ];
    }
    vec![
        meaning(Tone::Follower, Fill::Lit, "an event"),
        meaning(Tone::Leader, Fill::Solid, "before it"),
        meaning(Tone::Good, Fill::Solid, "after it"),
        meaning(Tone::Pending, Fill::Solid, "concurrent"),
    ]
}

/// The event that is lit while the nodes act by themselves. It stays lit as its future grows, until
/// it leaves the lanes. After a request or a fault, the latest is lit instead.
fn landmark(pins: &[(u32, Pin)], first: u32, shown: u32) -> Option<u64> {
    let stride = shown - 1;
    let column = first.saturating_sub(1).next_multiple_of(stride) + 1;
    let reached = pins.iter().filter(|(at, _)| *at <= column);
    reached.min_by_key(|(at, pin)| (column - at, pin.lane)).map(|(_, pin)| pin.piece.id)
}

/// A partition or a crash, and how many events each node had then.
type Fault<'a> = (&'a Choice, Vec<u32>);

/// The recent partitions and crashes, the latest first.
fn faults<'a>(cluster: &Cluster<'_, Clocks>, past: &Past, trace: &'a Trace) -> Vec<Fault<'a>> {
    let mut counts =
        Vec::from_iter(cluster.ids().map(|node| past.last(node).map_or(0, |(name, _)| name.k)));
    let mut faults = Vec::new();
    for step in recent(trace) {
        if let Some(fault @ (Choice::Partition(_) | Choice::Crash(_))) = step.choice() {
            faults.push((fault, counts.clone()));
        }
        // Every event applies a rule of the clocks, and no other step does.
        let actor = step.actor.filter(|_| !step.rules.is_empty());
        if let Some(count) = actor.and_then(|node| counts.get_mut(node.index())) {
            *count = count.saturating_sub(1);
        }
    }
    faults
}

/// Whether a node crashed between this event and its next.
fn was_down_after(name: Name, faults: &[Fault<'_>]) -> bool {
    faults.iter().any(|(fault, counts)| {
        **fault == Choice::Crash(name.node) && counts.get(name.node.index()) == Some(&name.k)
    })
}

/// Lamport timestamps surprise where nodes don't talk, and vectors where they do.
fn button(cluster: &Cluster<'_, Clocks>, node: NodeId) -> Knob {
    if !cluster.params().on(SHOW_VECTORS) {
        return Knob::Press(asking(format!("Event at node {node}"), node, "event"));
    }
    let next = (node.0 + 1) % cluster.nodes();
    let [from, to] = [node, NodeId(next)].map(|end| cluster.names().short(end));
    Knob::Press(asking(format!("{from} sends to {to}"), node, "send").numbers([next.into()]))
}

/// Let go on its own lane, it makes an event. On another, it sends a message.
fn grip(cluster: &Cluster<'_, Clocks>, node: NodeId) -> Grip {
    let stop = |to: NodeId| {
        let press = match to == node {
            true => asking("something happens", node, "event"),
            false => asking(format!("sends to node {to}"), node, "send").numbers([to.0.into()]),
        };
        Stop::default().place(to.0).says(press.label.clone()).knob(Knob::Press(press))
    };
    Grip::default()
        .label(format!("The next event of node {node}"))
        .at(node.index())
        .stops(Vec::from_iter(cluster.ids().map(stop)))
}
