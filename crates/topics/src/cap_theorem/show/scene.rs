//! Each replica's copy, or the answers that it gathers while a request waits for them.

use crate::cap_theorem::ReplicatedRegister;
use crate::cap_theorem::params::{Asks, TIMEOUT_IS_UNKNOWN, quorums};
use crate::cap_theorem::spec::facts;
use crate::cap_theorem::spec::observed::Observed;
use crate::cap_theorem::spec::requests::Requests;
use crate::cap_theorem::state::{Message, Timer};
use crate::common::history_lanes::history_lanes;
use crate::common::quorum_register::Message::{State, Store, Stored};
use crate::common::quorum_register::Register;
use crate::common::reach::{can_ask, running};
use crate::common::scene::{
    arrived, asking, color_messages, dress_nodes, hue, recent, sent, tally, whose,
};
use engine::sim::scene::{
    Fill, Headline, Knob, Lanes, Look, Piece, Pin, Region, Scene, Seat, Seats, Slots, Staging,
};
use engine::sim::{
    Argument, Choice, Cluster, History, MessageId, NodeId, Operation, Outcome, Timers, Tone, Trace,
    list,
};
use std::cmp::Ordering;

type Nodes<'a> = Cluster<'a, ReplicatedRegister>;

/// The button's first value, which the lesson's text names. Scenarios set up with lower ones.
const FIRST_OFFERED: i64 = 7;

pub fn staging(nodes: u16) -> Staging {
    let staging = Staging::default().has_headline(true).has_knobs(true);
    if nodes <= 2 {
        staging.seats(Seats::Inside(140, 64)).grows(true).strip(170_u16)
    } else if nodes == 3 {
        staging.seats(Seats::Inside(140, 54)).grows(true)
    } else {
        staging.seats(Seats::Outside(200, 54))
    }
}

pub fn scene(cluster: &Nodes<'_>, observed: &Observed, trace: &Trace) -> Scene {
    let mut scene = Scene::default();
    for node in cluster.ids() {
        let lost = observed.losses.last.filter(|lost| lost.stamp.1 == node.0);
        let drawing = answers(cluster, node, trace).unwrap_or_else(|| copy(cluster, node, lost));
        scene.put(Seat::Node(node), drawing);
        scene.harms.extend(wronged(cluster, &observed.requests, node).map(|words| (node, words)));
    }
    scene.headline = Some(without_quorum(cluster).unwrap_or_else(|| of_copies(cluster, observed)));
    scene.regions.extend(served(cluster));
    dress_nodes(&mut scene, cluster, |_, _, _| Look::default().tone(Tone::Neutral));
    color_messages(&mut scene, cluster, |message| Some(hue(carried(message)?.unsigned_abs())));

    let told = clients(cluster, &observed.requests, trace);
    scene.strip = Some(("What the clients asked, and were told".to_owned(), told.into()));

    let given = cluster.operations().iter().flat_map(|asked| asked.call.arguments.iter());
    let writes = given.filter(|value| matches!(value, Argument::Number(FIRST_OFFERED..))).count();
    let (value, last) = (FIRST_OFFERED + (writes % 90) as i64, NodeId(cluster.nodes() - 1));
    let write =
        |node| asking(format!("Write {value} at node {node}"), node, "write").numbers([value]);
    let writers = cluster.ids().take(if cluster.nodes() == 2 { 2 } else { 1 });
    let read = asking(format!("Read at node {last}"), last, "read");
    scene.knobs.extend(writers.map(write).chain([read]).map(Knob::Press));
    scene
}

/// The running replicas that would have to keep a client waiting.
fn without_quorum(cluster: &Nodes<'_>) -> Option<Headline> {
    if Asks::of(cluster.params()) != Asks::Quorum {
        return None;
    }

    let nodes = cluster.nodes();
    let (reads, writes) = quorums(cluster.params(), nodes);
    let is_short = |node: &NodeId| {
        !can_ask(cluster.world(), node.0..node.0 + 1, &(0..nodes), reads.max(writes))
    };
    let who = match Vec::from_iter(running(cluster.world(), 0..nodes).filter(is_short))[..] {
        [] => return None,
        [node] => format!("Node {node} can't"),
        ref all if all.len() == usize::from(nodes) => "No node can".to_owned(),
        ref some => format!("{} of {nodes} nodes can't", some.len()),
    };
    let kind = match writes.cmp(&reads) {
        Ordering::Greater => "write ",
        Ordering::Less => "read ",
        Ordering::Equal => "",
    };
    Some(Headline::harm(format!("{who} reach a {kind}quorum")))
}

/// Whether the copies agree, and whether a write was lost on the way there.
fn of_copies(cluster: &Nodes<'_>, observed: &Observed) -> Headline {
    let held = |node| cluster.disk(node).map_or(&[][..], |disk| &disk.copy.values[..]);
    let all = cluster.ids().flat_map(held);
    let newest = all.max_by_key(|register| register.stamp).copied().unwrap_or_default();
    let has_newest = |node: &NodeId| {
        held(*node).is_empty() && newest == Register::default() || held(*node).contains(&newest)
    };
    let (holders, behind): (Vec<NodeId>, Vec<NodeId>) = cluster.ids().partition(has_newest);

    // With quorums, a copy that is behind does no harm.
    let is_left_behind = |node: &&NodeId| {
        let brings = |(id, message): (MessageId, &Message)| {
            id.to == **node && carried(message).is_some() && !cluster.world().is_cut(id.from, id.to)
        };
        Asks::of(cluster.params()) == Asks::Nobody && !cluster.messages().any(brings)
    };
    if let Some(stale) = behind.iter().find(is_left_behind) {
        let old = held(*stale).last().map_or(0, |register| register.value);
        if old != newest.value {
            // In the order of the nodes that show them.
            let is_old_first = Some(stale) < holders.first();
            let [one, other] = if is_old_first { [old, newest.value] } else { [newest.value, old] };
            return Headline::harm(format!("The copies disagree: x = {one} and x = {other}"));
        }
    }
    if let Some(lost) = observed.losses.last {
        return Headline::harm(match observed.losses.count {
            1 => format!("The confirmed write x = {} is lost", lost.value),
            count => format!("{count} confirmed writes are lost"),
        });
    }

    let nodes = cluster.nodes();
    if !behind.is_empty() {
        let value = newest.value;
        let count = holders.len();
        return Headline::calm(format!("The write x = {value} is on {count} of {nodes} copies"));
    }
    let who = if nodes == 2 { "Both copies".to_owned() } else { format!("All {nodes} copies") };
    let fullest = cluster.ids().max_by_key(|node| held(*node).len()).unwrap_or(NodeId(0));
    let siblings = held(fullest);
    Headline::calm(match siblings.len() {
        count @ 2.. if cluster.ids().any(|node| held(node).len() < count) => {
            format!("A conflict: node {fullest} keeps {count} values of x")
        }
        0 | 1 => format!("{who} hold x = {}", newest.value),
        2 => format!("{who} keep {}", list(siblings.iter().map(|kept| kept.value), "")),
        count => format!("{who} keep {count} values of x"),
    })
}

/// The replicas that still serve their clients, once others don't.
fn served(cluster: &Nodes<'_>) -> Option<Region> {
    let (answering, silent) = facts::clients(cluster)?;
    let is_divided = !answering.is_empty() && !silent.is_empty();
    is_divided.then(|| Region::default().nodes(answering).label("their clients got answers"))
}

/// The value that a message carries, or the last of them.
fn carried(message: &Message) -> Option<i64> {
    match message {
        Message::Quorum(State { register, .. } | Store { register, .. }) => Some(register.value),
        Message::Push(copy) => copy.values.last().map(|register| register.value),
        _ => None,
    }
}

/// The requests at each replica, on one lane. A stale read says so if it was made during a partition.
fn clients(cluster: &Nodes<'_>, requests: &Requests, trace: &Trace) -> Lanes {
    let all = cluster.ids().flat_map(|node| requests.at(node));
    let mut calls = Vec::from_iter(all.map(|(call, _)| *call));
    calls.sort_by_key(|call| call.called);

    let processes = cluster.ids().map(|node| format!("at node {node}")).collect();
    let history = History { processes, keys: vec!["x".to_owned()], calls };
    let mut lanes = history_lanes(&history, |read| requests.newer_than(read).is_some());
    for Pin { piece, .. } in &mut lanes.pins {
        let called_us = requests.called_us(piece.id).filter(|_| piece.fill == Fill::Harm);
        if called_us.is_some_and(|time_us| was_split(time_us, trace)) {
            piece.under += ": cut off";
        }
    }
    lanes
}

/// Whether the network was partitioned at that time, also if it was healed in the same instant.
fn was_split(time_us: u64, trace: &Trace) -> bool {
    let mut states = recent(trace).filter_map(|event| match event.choice()? {
        Choice::Partition(_) if event.time_us <= time_us => Some(true),
        Choice::Heal | Choice::Mend { .. } if event.time_us < time_us => Some(false),
        _ => None,
    });
    states.next().unwrap_or(false)
}

fn copy(cluster: &Nodes<'_>, node: NodeId, lost: Option<Register>) -> Slots {
    let held = cluster.disk(node).map_or(&[][..], |disk| &disk.copy.values);
    let piece = |Register { stamp: (number, by), value }: Register| {
        let id = (u64::from(number) << 16) + u64::from(by);
        Piece::new(id, format!("x = {value}"), hue(value.unsigned_abs()))
            .under(format!("version {number}"))
    };
    let mut pieces = Vec::from_iter(lost.map(|lost| piece(lost).fill(Fill::Struck)));
    pieces.extend(held.iter().copied().map(piece));
    pieces.extend(held.is_empty().then(|| piece(Register::default())));

    let is_tie = lost.is_some_and(|lost| held.iter().any(|kept| kept.stamp.0 == lost.stamp.0));
    Slots::default().pieces(pieces).label(if is_tie { "tie: higher ID wins" } else { "" })
}

/// Who has answered in a replica's open round, or in the one that its client gave up on.
fn answers(cluster: &Nodes<'_>, node: NodeId, trace: &Trace) -> Option<Slots> {
    let (mut answered, is_storing) = match cluster.memory(node)?.rounds.first() {
        Some(round) => (round.answered.clone(), round.is_storing),
        None if Asks::of(cluster.params()) == Asks::Quorum && has_given_up(cluster, node) => {
            last_round(cluster, node, trace)?
        }
        None => return None,
    };
    answered.sort();
    answered.dedup();

    let (reads, writes) = quorums(cluster.params(), cluster.nodes());
    let (needs, verb) = if is_storing { (writes, "stored") } else { (reads, "replied") };
    // A large number would be taken for the value, which stood here a moment ago.
    let vote = |from: NodeId| {
        Piece::new(from.0, "✓", Tone::Leader).under(whose(from, node, cluster.names()))
    };
    Some(tally(answered.into_iter().map(vote), cluster.nodes(), needs.into(), verb).is_round(false))
}

/// Who answered in a replica's last round before it ended, and whether it had come to storing.
fn last_round(cluster: &Nodes<'_>, node: NodeId, trace: &Trace) -> Option<(Vec<NodeId>, bool)> {
    let last = cluster.disk(node)?.rounds;
    let patience = (node, Timer::Patience(last).code());
    let end = recent(trace).find(
        |event| matches!(event.choice(), Some(Choice::Fire(id)) if (id.node, id.code) == patience),
    )?;
    let is_storing = sent(cluster, trace).any(|(flight, message)| {
        flight.id.from == node
            && matches!(message, Message::Quorum(Store { round, .. }) if *round == last)
    });

    let is_answer = |message: &Message| match message {
        Message::Quorum(State { round, .. }) => !is_storing && *round == last,
        Message::Quorum(Stored { round }) => *round == last,
        _ => false,
    };
    let answers = arrived::<ReplicatedRegister>(trace).filter(|(event, flight, message)| {
        flight.id.to == node && event.step < end.step && is_answer(message)
    });
    Some((answers.map(|(_, flight, _)| flight.id.from).chain([node]).collect(), is_storing))
}

fn has_failed(operation: &Operation) -> bool {
    matches!(operation.done, Some((_, Outcome::Refused(_))))
}

/// Whether a replica's own client gave up on its last request. Without one, the reader's counts.
fn has_given_up(cluster: &Nodes<'_>, node: NodeId) -> bool {
    match cluster.memory(node).and_then(|memory| memory.client.was_answered) {
        Some(was_answered) => !was_answered,
        None => {
            cluster.operations().iter().rfind(|asked| asked.node == node).is_some_and(has_failed)
        }
    }
}

/// What has lately gone wrong for a replica's clients.
fn wronged(cluster: &Nodes<'_>, requests: &Requests, node: NodeId) -> Option<String> {
    if has_given_up(cluster, node) {
        return Some("its client gave up".to_owned());
    }

    let (last, _) = requests.at(node).last()?;
    let value = last.read()?;
    if let Some(newer) = requests.newer_than(last) {
        // Once the copy has caught up, only the history shows the stale read.
        let held = &cluster.disk(node)?.copy.values;
        if !held.is_empty() && held.iter().all(|kept| kept.value != value) {
            return None;
        }
        // Readers take the higher number for the newer one, unless they are told.
        return Some(if newer < value {
            format!("read {value}, but {newer} is newer")
        } else {
            format!("read {value}, should be {newer}")
        });
    }

    let write = cluster
        .operations()
        .iter()
        .rfind(|asked| asked.call.arguments == [Argument::Number(value)])?;
    (has_failed(write) && !cluster.params().on(TIMEOUT_IS_UNKNOWN))
        .then(|| format!("read {value}, a “failed” write"))
}
