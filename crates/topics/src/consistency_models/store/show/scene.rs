//! Each replica's copy, the majority that answers for all, and what each client was told.

use super::bars::{Scale, WAIT_US_MAX, bars};
use super::copies;
use super::free_play::next_value;
use super::headline::headline;
use super::past::Past;
use crate::common::quorum_register::Disk;
use crate::common::scene::{asking, color_messages, dress_nodes, hue, meaning, sent};
use crate::consistency_models::store::params::{MAJORITY, STICKY_SESSIONS, StoreKind};
use crate::consistency_models::store::spec::history::Observed;
use crate::consistency_models::store::state::{Copies, Message, Stable, Volatile};
use crate::consistency_models::store::{CLIENTS, KEYS, REPLICAS, Store, key_name};
use engine::sim::scene::{
    Board, Fill, Headline, Knob, Lanes, Look, Piece, Region, Scene, Seat, Seats, Slots, Staging,
};
use engine::sim::{
    Access, Argument, Call, Choice, Cluster, CommandCall, Flight, History, Layout, NodeId, Params,
    Shape, Status, Tone, Trace,
};
use judge::Model;

/// Up to this many clients get buttons, and every node then has a lane of time.
const FEW_CLIENTS: u16 = 2;

fn has_few_clients(nodes: u16) -> bool {
    nodes <= REPLICAS + FEW_CLIENTS
}

/// Each pair of a replica and a client.
fn client_links(nodes: u16) -> impl Iterator<Item = (NodeId, NodeId)> {
    let of = |client| (0..REPLICAS).map(move |replica| (NodeId(replica), NodeId(client)));
    (REPLICAS..nodes).flat_map(of)
}

fn is_home((replica, client): &(NodeId, NodeId)) -> bool {
    client.0 % REPLICAS == replica.0
}

fn may_move(params: &Params) -> bool {
    !params.on(STICKY_SESSIONS)
        || matches!(StoreKind::of(params), StoreKind::Quorum | StoreKind::Sessions)
}

/// Whether clients move in the usual course of a run.
fn has_sessions(params: &Params) -> bool {
    StoreKind::of(params) == StoreKind::Sessions
}

pub fn staging(nodes: u16, params: &Params) -> Staging {
    let mut staging = Staging::default().has_headline(true).has_knobs(true);
    // With more clients than replicas, such cards would leave a phone no room for messages.
    if nodes <= 2 * REPLICAS {
        staging.seats = Seats::Inside(78, 36);
    }
    if may_move(params) && !has_sessions(params) {
        staging.spare_links = client_links(nodes).filter(|link| !is_home(link)).collect();
    }
    if has_few_clients(nodes) { staging.seats(Seats::Rows).board(Board::Across) } else { staging }
}

/// Up to three clients stand at the ends, with the replicas between them. More stand opposite the replicas.
/// One that may not move has no link to the other replicas.
pub fn layout(nodes: u16, params: &Params) -> Layout {
    let mut layout = Layout::columns([REPLICAS..nodes, 0..REPLICAS]);
    if has_few_clients(nodes) && has_sessions(params) {
        let columns = [REPLICAS..nodes, 0..FEW_CLIENTS, FEW_CLIENTS..REPLICAS];
        layout.shape = Shape::Columns(columns.map(|ids| ids.map(NodeId).collect()).into());
    } else if has_few_clients(nodes) {
        let chain = [REPLICAS, 0, 2, 1, REPLICAS + 1].into_iter().filter(|node| *node < nodes);
        layout.shape = Shape::Columns(chain.map(|node| vec![NodeId(node)]).collect());
    } else if nodes == 2 * REPLICAS && !has_sessions(params) {
        // In one line, the middle replica would stand on the link between the other two.
        let columns = [REPLICAS..nodes - 1, 0..2, 2..REPLICAS, nodes - 1..nodes];
        layout.shape = Shape::Columns(columns.map(|ids| ids.map(NodeId).collect()).into());
    }

    if !may_move(params) {
        let own = |client| (NodeId(client), NodeId(client % REPLICAS));
        layout.linked = Some((REPLICAS..nodes).map(own).collect());
    }
    layout.with_talk_among(0..REPLICAS)
}

pub fn scene(
    cluster: &Cluster<'_, Store>,
    observed: &Observed,
    trace: &Trace,
    now_us: u64,
) -> Scene {
    let mut scene = Scene::default();
    let history = observed.history(cluster);
    let calls = &history.calls;
    let operations = cluster.operations();
    let has_lanes = has_few_clients(cluster.nodes());
    if has_lanes {
        let lanes = lanes(cluster, &history, trace, now_us);
        scene.legend = legend(cluster, &lanes);
        scene.put(Seat::Board, lanes);
        let mut open = operations.iter().filter(|operation| operation.done.is_none());
        scene.flows = open.any(|operation| now_us < operation.invoked_us + WAIT_US_MAX);
    }

    for node in cluster.ids() {
        match cluster.disk(node) {
            Some(Stable::Replica(_)) if has_lanes => {}
            Some(Stable::Replica(copies)) => scene.put(Seat::Node(node), values(copies, calls)),
            Some(Stable::Client(session)) => {
                let others = (0..REPLICAS).map(NodeId).filter(|other| *other != session.replica);
                scene.idle_links.extend(others.map(|replica| (replica, node)));
            }
            None => {}
        }
    }

    let has_only_x = calls.iter().all(|call| call.key == 0);
    dress_nodes(&mut scene, cluster, |_, disk, _| match disk {
        Stable::Replica(copies) if has_only_x => {
            Look::default().tone(hue(copies.register(0).value.unsigned_abs()))
        }
        Stable::Replica(_) => Look::default().tone(Tone::Neutral),
        Stable::Client(_) => Look::default(),
    });
    color_messages(&mut scene, cluster, |message| Some(hue(carried(message)?.unsigned_abs())));

    scene.headline = Some(stale_read(cluster, calls).unwrap_or_else(|| headline(cluster)));
    if !has_lanes && cluster.params().on(MAJORITY) {
        scene.regions = majorities(cluster, trace);
    }
    scene.knobs = story_buttons(cluster).unwrap_or_else(|| buttons(cluster, calls));
    scene
}

fn lanes(cluster: &Cluster<'_, Store>, history: &History, trace: &Trace, now_us: u64) -> Lanes {
    let pasts =
        Vec::from_iter((0..REPLICAS).map(|replica| Past::of(cluster, NodeId(replica), trace)));
    let absences = pasts.iter().flat_map(|past| &past.absences);
    let mut landmarks_us = Vec::from_iter(absences.map(|(since_us, _)| *since_us));
    // A quorum's copies change while a client waits. Others change later, when the scale stands still.
    if StoreKind::of(cluster.params()) != StoreKind::Quorum {
        landmarks_us.extend(pasts.iter().flat_map(|past| &past.held).map(|held| held.since_us));
    }

    let scale = Scale::of(history, cluster.operations(), &landmarks_us, now_us);
    let mut bars = bars(history, &scale, |read| stale(read, &history.calls).is_some());
    if allows_stale_reads(cluster) {
        // The read still says "stale", and stands out.
        for pin in bars.pins.iter_mut().filter(|pin| pin.piece.fill == Fill::Harm) {
            pin.piece.fill = Fill::Lit;
        }
    }
    copies::with_copies(cluster, bars, &pasts, &scale, trace)
}

/// What the dots on the lanes mean.
fn legend(cluster: &Cluster<'_, Store>, lanes: &Lanes) -> Vec<Piece> {
    let has_quorums =
        StoreKind::of(cluster.params()) == StoreKind::Quorum && cluster.params().on(MAJORITY);
    let tied = if has_quorums { "an answer’s majority" } else { "who answered" };
    let mut of_replicas = lanes.pins.iter().filter(|pin| pin.lane < REPLICAS.into());
    let has_misses = of_replicas.any(|pin| pin.piece.fill == Fill::Harm);

    let miss = has_misses.then(|| meaning(Tone::Bad, Fill::Harm, "missed a newer value"));
    [meaning(Tone::Good, Fill::Lit, tied)].into_iter().chain(miss).collect()
}

/// The value that a message carries, or the last of them.
fn carried(message: &Message) -> Option<i64> {
    match message {
        Message::Write { value, .. } | Message::Value { value, .. } => Some(*value),
        Message::State { register, .. } | Message::Store { register, .. } => Some(register.value),
        Message::Submit(write) | Message::Update(write) => Some(write.value),
        Message::Updates(writes) => writes.last().map(|write| write.value),
        _ => None,
    }
}

/// A replica's registers, each in the color of its value, and the first update that it holds back.
/// Most runs have only x.
fn values(copies: &Copies, calls: &[Call]) -> Slots {
    let value = |id: u8, key: u8, value: i64| {
        Piece::new(id, format!("{} = {value}", key_name(key)), hue(value.unsigned_abs()))
    };
    let registers = (0..).zip(copies.registers);
    let in_use = registers
        .filter(|(key, _)| *key == 0 || calls.iter().any(|call| call.key == u16::from(*key)));
    let mut held = Vec::from_iter(in_use);
    // Beside a write, a register that nobody has written is no news.
    if !copies.waiting.is_empty() || held.iter().any(|(_, register)| register.value != 0) {
        held.retain(|(_, register)| register.value != 0);
    }
    let held = held.into_iter().map(|(key, register)| value(key, key, register.value));

    let waiting = copies.waiting.first().map(|write| value(u8::MAX, write.key, write.value));
    let waiting = waiting.map(|piece| piece.fill(Fill::Outline));
    Slots::default().pieces(Vec::from_iter(held.chain(waiting))).is_stretched(true)
}

/// The majority of the last write, and that of a read after it: they share a replica.
fn majorities(cluster: &Cluster<'_, Store>, trace: &Trace) -> Vec<Region> {
    let last = |is_wanted: fn(&Message) -> bool| {
        let answers = sent(cluster, trace).filter(|(_, message)| is_wanted(message));
        answers.map(|(flight, _)| flight).max_by_key(|flight| flight.cause)
    };
    let write = last(|message| matches!(message, Message::Wrote { .. }));
    let read = last(|message| matches!(message, Message::Value { .. }))
        .filter(|read| write.is_none_or(|write| write.cause < read.cause));

    let stored = write.and_then(|answer| majority(cluster, trace, answer, "write"));
    let asked = gathering(cluster).or_else(|| majority(cluster, trace, read?, "read"));
    stored.into_iter().chain(asked).collect()
}

/// A replica that waits for a second one, which makes a majority of the three.
fn gathering(cluster: &Cluster<'_, Store>) -> Option<Region> {
    let round = cluster.up().find_map(|(_, _, memory)| match memory {
        Volatile::Replica(work) => work.rounds.iter().rfind(|round| {
            let (client, request) = round.client;
            matches!(cluster.memory(client), Some(Volatile::Client(Some((_, open)))) if *open == request)
        }),
        Volatile::Client(_) => None,
    })?;
    let alone = Region::default().nodes(round.answered.clone()).tone(Tone::Neutral);
    let verb = if round.is_storing { "stored" } else { "replied" };
    Some(alone.label(format!("1 of 3 {verb} (needs 2)")))
}

/// The two replicas that an answer rests on, while they are in touch and hold its value.
fn majority(
    cluster: &Cluster<'_, Store>,
    trace: &Trace,
    answer: &Flight,
    operation: &str,
) -> Option<Region> {
    let deciding = trace.event(answer.cause)?.message.as_ref()?;
    let Some(Message::Stored { round }) = deciding.payload.downcast_ref() else { return None };

    let nodes = [deciding.id.to, deciding.id.from];
    let (key, value) = sent(cluster, trace).find_map(|(flight, message)| match message {
        Message::Store { round: its, key, register }
            if its == round && flight.id.from == nodes[0] =>
        {
            Some((*key, register.value))
        }
        _ => None,
    })?;

    let holds = |node: NodeId| {
        cluster.status(node) != Status::Down
            && matches!(cluster.disk(node), Some(Stable::Replica(copies))
                if copies.register(key).value == value)
    };
    let is_intact = nodes.into_iter().all(holds) && !cluster.world().is_cut(nodes[0], nodes[1]);
    let band = Region::default().nodes(nodes).tone(hue(value.unsigned_abs()));
    is_intact.then(|| band.label(format!("the {operation}'s majority")))
}

/// Clients write and read. Where the point is the session, only the first writes, and they move.
fn buttons(cluster: &Cluster<'_, Store>, calls: &[Call]) -> Vec<Knob> {
    let has_sessions = has_sessions(cluster.params());
    let is_written = calls.iter().any(|call| matches!(call.access, Access::Write(_)));

    let mut presses = Vec::new();
    let clients = cluster.ids().skip(REPLICAS.into()).zip(CLIENTS);
    for (client, name) in clients.take(FEW_CLIENTS.into()) {
        let Some(Stable::Client(session)) = cluster.disk(client) else { continue };
        let may_write = !is_written || !has_few_clients(cluster.nodes());
        if !has_sessions || (may_write && client.0 == REPLICAS) {
            presses.push(asking(format!("{name} writes x"), client, "write").writes_anew(true));
        }
        presses.push(asking(format!("{name} reads x"), client, "read"));
        if has_sessions {
            let other = NodeId((session.replica.0 == 0).into());
            let label = format!("{name} moves to {}", cluster.names().short(other));
            presses.push(asking(label, client, "move").numbers([other.0.into()]));
        }
    }

    // The fourth client shares the first one's replica, so it can see a write that is still under way.
    let fourth = cluster.ids().nth(usize::from(2 * REPLICAS));
    presses.extend(fourth.map(|client| asking("D reads x", client, "read")));
    presses.into_iter().map(Knob::Press).collect()
}

/// With three clients on the causal store: A asks in x, B answers in y, and C reads both.
fn story_buttons(cluster: &Cluster<'_, Store>) -> Option<Vec<Knob>> {
    let clients = Vec::from_iter(cluster.ids().skip(REPLICAS.into()));
    let (StoreKind::Causal, &[asker, answerer, reader]) =
        (StoreKind::of(cluster.params()), &clients[..])
    else {
        return None;
    };

    // A `Press` can't name a register, so these buttons carry their whole request.
    let on_y = |label: &str, node, name, value: Option<i64>| {
        let world = cluster.world();
        let (command, _) =
            (0..).zip(world.algorithm().commands()).find(|(_, spec)| spec.name == name)?;
        let arguments =
            [Argument::Text(KEYS[1].to_owned())].into_iter().chain(value.map(Argument::Number));
        let call = CommandCall { command, arguments: arguments.collect() };
        Some(Knob::Deed(
            label.to_owned(),
            Choice::Command { id: world.next_command(0), node, call },
        ))
    };
    Some(vec![
        Knob::Press(asking("A writes x", asker, "write").writes_anew(true)),
        Knob::Press(asking("B reads x", answerer, "read")),
        on_y("B writes y", answerer, "write", Some(next_value(cluster)))?,
        on_y("C reads y", reader, "read", None)?,
        Knob::Press(asking("C reads x", reader, "read")),
    ])
}

/// The headline while some client's last answer is stale.
fn stale_read(cluster: &Cluster<'_, Store>, calls: &[Call]) -> Option<Headline> {
    cluster.ids().find_map(|node| {
        let last = calls.iter().rfind(|call| call.process + REPLICAS == node.0)?;
        let says = format!("{} has {}", cluster.names().title(node), stale(last, calls)?);
        Some(if allows_stale_reads(cluster) { Headline::calm(says) } else { Headline::harm(says) })
    })
}

/// Only linearizability rules out every stale read.
fn allows_stale_reads(cluster: &Cluster<'_, Store>) -> bool {
    !StoreKind::of(cluster.params()).promises(Model::Linearizable)
}

/// Says so if a read returned a value that some client had already seen replaced.
fn stale(read: &Call, calls: &[Call]) -> Option<String> {
    let value = read.read()?;
    let precedes = |one: &Call, other: &Call| one.returned.is_some_and(|end| end < other.called);
    let of_key = || calls.iter().filter(|call| call.key == read.key);
    let sources = || of_key().filter(|call| call.access == Access::Write(value));

    let is_newer = |call: &Call| match call.access {
        Access::Write(_) => sources().all(|source| precedes(source, call)),
        Access::Read(other) => other != Some(value) && sources().next().is_none(),
    };
    let key = KEYS.get(usize::from(read.key))?;
    of_key()
        .any(|call| precedes(call, read) && is_newer(call))
        .then(|| format!("read the old {key} = {value}"))
}
