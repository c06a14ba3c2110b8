//! The store as the value that each server would answer with, above what the clients were told.

use crate::common::scene::{asking, hue, latest, put_some, sent};
use crate::common::text::whole_ms;
use crate::leader_election::raft::log::Term;
use crate::leader_election::raft::show::scene::node_look;
use crate::raft_store::message::Message;
use crate::raft_store::params::{LEASE, Reads};
use crate::raft_store::request::{Command, KEYS, VALUE_MAX};
use crate::raft_store::rules::server::{ServerDisk, ServerMemory};
use crate::raft_store::spec::history::{Call, Calls};
use crate::raft_store::{Disk, Memory, Store, servers};
use engine::sim::scene::{Board, Fill, Knob, Level, Piece, Scene, Seat, Seats, Slots, Staging};
use engine::sim::{Cluster, NodeId, Params, Tone, Trace};

/// How many of the latest calls are drawn.
const CALLS_MAX: usize = 4;

pub fn staging(params: &Params) -> Staging {
    let height = if Reads::of(params) == Reads::Lease { 60 } else { 30 };
    Staging::default().seats(Seats::Inside(104, height)).board(Board::Below(56)).has_knobs(true)
}

pub fn scene(cluster: &Cluster<'_, Store>, calls: &Calls, trace: &Trace, now_us: u64) -> Scene {
    let mut scene = Scene::default();
    let has_leases = Reads::of(cluster.params()) == Reads::Lease;
    scene.flows = has_leases;
    let key = calls.all.last().map_or(0, |call| call.request.command.key);
    let servers = servers(cluster.nodes());
    for node in (0..servers).map(NodeId) {
        let disk = cluster.disk(node).and_then(Disk::server);
        let memory = cluster.memory(node).and_then(Memory::server);
        let Some((disk, memory)) = disk.zip(memory) else { continue };
        scene.put(Seat::Node(node), stored(disk, memory, key));
        let is_replaced = leaders_term(cluster) > Some(disk.raft.current_term);
        scene.node_looks.push((node, node_look(&memory.raft, is_replaced, false)));
        if has_leases {
            put_some(&mut scene, node, lease(cluster, trace, node, memory, now_us));
        }
    }
    if !calls.all.is_empty() {
        scene.put(Seat::Board, told(cluster, calls));
    }
    let written = calls.all.iter().rev().find_map(|call| call.request.command.writes);
    let next = written.unwrap_or(0) % VALUE_MAX + 1;
    for client in (servers..cluster.nodes()).map(NodeId) {
        scene.harms.extend(wronged(calls, client).map(|words| (client, words)));
        let name = cluster.names().short(client);
        let write = asking(format!("{name} writes {next}"), client, "write").numbers([next.into()]);
        let read = asking(format!("{name} reads"), client, "read");
        scene.knobs.extend([Knob::Press(write), Knob::Press(read)]);
    }
    scene
}

/// The latest term that has a running leader.
fn leaders_term(cluster: &Cluster<'_, Store>) -> Option<Term> {
    let servers = cluster.up().filter_map(|(_, disk, memory)| disk.server().zip(memory.server()));
    let leaders = servers.filter(|(_, memory)| memory.raft.is_leader());
    leaders.map(|(disk, _)| disk.raft.current_term).max()
}

/// What is wrong with the last answer that a client got.
fn wronged(calls: &Calls, client: NodeId) -> Option<String> {
    let at = calls
        .all
        .iter()
        .rposition(|call| call.request.client == client && call.answer.is_some())?;
    let read = calls.is_stale(at).then_some(calls.all[at])?;
    let value = read.answer?.value;
    Some(match calls.overwritten_by(read).or(calls.missed_by(read)) {
        Some(newer) => format!("read {value}, should be {newer}"),
        None => format!("read {value}"),
    })
}

/// A server's value of this key, and beside it a request that it has logged but not applied:
/// the latest write, or else a read.
fn stored(disk: &ServerDisk, memory: &ServerMemory, key: usize) -> Slots {
    let value = memory.machine.digit(key);
    let applied = Piece::new(0_u8, format!("{} = {value}", KEYS[key]), color(value));
    let log = &disk.raft.log;
    let unapplied = memory.raft.last_applied + 1..=log.last_index();
    let logged = unapplied.filter_map(|index| Command::decode(log.entry(index)?.op));
    let logged = logged.max_by_key(|command| command.writes.is_some());
    let logged = logged.map(|command| match command.writes {
        Some(value) => Piece::new(1_u8, format!("{} ← {value}", command.key_name()), color(value)),
        None => Piece::new(1_u8, command.words(), Tone::Neutral),
    });
    let pieces =
        [applied].into_iter().chain(logged.map(|piece| piece.under("pending").fill(Fill::Outline)));
    Slots::default().pieces(Vec::from_iter(pieces)).is_stretched(true)
}

/// A leader's lease by its own clock, as a bar that drains.
fn lease(
    cluster: &Cluster<'_, Store>,
    trace: &Trace,
    node: NodeId,
    memory: &ServerMemory,
    now_us: u64,
) -> Option<Level> {
    let clock = &cluster.world().slot(node)?.clock;
    // An observer sees the monotonic clock only in the leader's questions.
    let clock_us = sent(cluster, trace).find_map(|(flight, message)| match message {
        Message::Confirm(round) if flight.id.from == node => {
            let since_us = clock.local_us(now_us.saturating_sub(flight.sent_us));
            Some(round.lease_from_us? + since_us.cast_signed())
        }
        _ => None,
    })?;
    let left_us = memory.reader.lease_left_us(cluster.params(), clock_us);
    let share = left_us as f64 / cluster.params().us(LEASE) as f64;
    let level = Level::default().label("lease").says(whole_ms(left_us)).tone(Tone::Good);
    memory.raft.is_leader().then(|| level.share(share))
}

fn told(cluster: &Cluster<'_, Store>, calls: &Calls) -> Slots {
    let names = cluster.names();
    let shown = calls.all.iter().enumerate().skip(calls.all.len().saturating_sub(CALLS_MAX));
    let pieces = shown.map(|(at, call)| {
        let piece =
            piece(calls, at, format!("{} {}", names.short(call.request.client), words(call)));
        match call.answer {
            Some(answer) => piece.under(format!("at {}", names.full(answer.server))),
            None => piece,
        }
    });
    latest(pieces, CALLS_MAX).label("The clients' requests, in order")
}

/// "writes x = 2" while the call is open, and "wrote x = 2" once it is answered.
fn words(call: &Call) -> String {
    let key = call.request.command.key_name();
    match (call.request.command.writes, call.answer) {
        (Some(value), None) => format!("writes {key} = {value}"),
        (Some(value), Some(_)) => format!("wrote {key} = {value}"),
        (None, None) => format!("reads {key}"),
        (None, Some(answer)) => format!("read {key} = {}", answer.value),
    }
}

/// The call at this position, with this text.
fn piece(calls: &Calls, at: usize, text: String) -> Piece {
    let Call { request, answer, .. } = calls.all[at];
    let value = answer.map(|answer| answer.value).or(request.command.writes);
    Piece::new(at as u64, text, value.map_or(Tone::Neutral, color))
        .filled_if(answer.is_some(), Fill::Outline)
        .filled_if(!calls.is_stale(at), Fill::Harm)
}

/// A value's color, wherever it appears. It keeps 1 and 2 apart from the followers' and the leader's.
fn color(value: u8) -> Tone {
    hue(value + 2)
}
