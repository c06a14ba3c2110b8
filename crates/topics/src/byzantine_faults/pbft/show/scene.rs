//! The certificate that each replica is filling, or its wait for the primary. Below them, the three
//! phases, or the last view change.

use super::tone;
use crate::byzantine_faults::pbft::log::{Entry, Request, Slot, Stage, View};
use crate::byzantine_faults::pbft::params::{QUORUM, is_liar, quorum};
use crate::byzantine_faults::pbft::{Message, Patience, Pbft, Stable, primary};
use crate::byzantine_faults::theory::tolerated;
use crate::common::scene::{asking, color_messages, dress_nodes, places, ran_for_us, time_left};
use crate::common::text::{seconds, whole_ms};
use engine::sim::scene::{Fill, Knob, Level, Look, Piece, Scene, Seat, Slider, Slots};
use engine::sim::{Cluster, NodeId, Tone, Trace};

type Nodes<'a> = Cluster<'a, Pbft>;

pub fn scene(cluster: &Nodes<'_>, trace: &Trace, now_us: u64) -> Scene {
    let mut scene = Scene::default();
    let needs = quorum(cluster.params(), cluster.nodes());

    for (node, disk) in correct(cluster) {
        let seat = Seat::Node(node);
        let latest = disk.log.iter().rfind(|((_, view), _)| *view == disk.view);
        let latest =
            latest.filter(|((slot, _), _)| *slot > disk.executed || disk.pending.is_empty());
        if let Some((slot, entry, rival)) = dispute(cluster, disk) {
            scene.put(seat, certificate(entry, needs));
            scene.harms.push((node, format!("slot {slot} is {rival} elsewhere")));
        } else if disk.is_changing {
            scene.put(seat, view_changes(disk, needs));
        } else if let Some((_, entry)) = latest {
            scene.put(seat, certificate(entry, needs));
        } else if let Some((left_us, share)) = time_left(cluster, node, Patience, now_us) {
            let level = Level::default().label("timeout in").says(whole_ms(left_us));
            scene.put(seat, level.share(share));
            scene.flows = true;
        } else {
            let label = format!("quorum: {needs} of {}", cluster.nodes());
            scene.put(seat, places([], needs).is_round(true).needs(needs).label(label));
        }
    }
    scene.put(Seat::Board, views(cluster, trace).unwrap_or_else(|| phases(cluster, needs)));

    dress_nodes(&mut scene, cluster, |_, _, _| Look::default().tone(Tone::Neutral));
    color_messages(&mut scene, cluster, |message| match message {
        Message::Request(letter) => Some(Tone::Series(letter.place())),
        Message::PrePrepare(proposal) | Message::Prepare(proposal) | Message::Commit(proposal) => {
            Some(tone(proposal.request))
        }
        _ => None,
    });
    scene.knobs = knobs(cluster, needs);
    scene
}

/// Buttons that make a request, or a slider if the size of the quorum is set by hand.
fn knobs(cluster: &Nodes<'_>, needs: usize) -> Vec<Knob> {
    let replicas = cluster.nodes();
    if cluster.params().choice(QUORUM) > 0 {
        let slider = Slider::default().label("Quorum").param(QUORUM.index());
        let slider = slider.range((1, replicas.into(), 1)).says(format!("{needs} of {replicas}"));
        return vec![Knob::Slider(slider)];
    }

    let appending = |node: u16| {
        let press = asking(format!("Append at replica {node}"), NodeId(node), "append");
        Knob::Press(press.writes_anew(true))
    };
    [0, 1].map(appending).into()
}

/// The replicas that don't lie. A liar's log says nothing about what it tells the others.
fn correct<'a>(cluster: &Nodes<'a>) -> impl Iterator<Item = (NodeId, &'a Stable)> {
    let honest = cluster.ids().filter(|node| !is_liar(cluster.params(), *node));
    honest.filter_map(|node| Some((node, cluster.disk(node)?)))
}

fn committed(disk: &Stable) -> impl Iterator<Item = (Slot, &Entry)> {
    let entries = disk.log.iter().map(|((slot, _), entry)| (*slot, entry));
    entries.filter(|(_, entry)| entry.stage == Stage::Committed)
}

/// An entry that this replica has committed, and what another has committed in the same slot instead.
fn dispute<'a>(cluster: &Nodes<'_>, disk: &'a Stable) -> Option<(Slot, &'a Entry, Request)> {
    committed(disk).find_map(|(slot, entry)| {
        let mut all = correct(cluster).flat_map(|(_, other)| committed(other));
        let (_, rival) = all.find(|(at, other)| *at == slot && other.request != entry.request)?;
        Some((slot, entry, rival.request?))
    })
}

/// The votes of the phase that an entry is in. Those for another request stand beyond the threshold.
fn certificate(entry: &Entry, needs: usize) -> Slots {
    let is_prepared = matches!(entry.stage, Stage::Prepared | Stage::Committed);
    let (votes, noun) = if is_prepared && !entry.commits.is_empty() {
        (&entry.commits, "commits")
    } else {
        (&entry.prepares, "prepares")
    };
    let pieces = votes.iter().map(|(from, request)| {
        Piece::new(from.0, request, tone(*request))
            .filled_if(Some(*request) == entry.request, Fill::Outline)
    });
    let (matching, others): (Vec<_>, Vec<_>) = pieces.partition(|piece| piece.fill == Fill::Solid);

    let count = matching.len();
    let label = match entry.request {
        Some(request) if entry.stage == Stage::Committed && count < needs => {
            format!("committed {request} early")
        }
        Some(request) if entry.stage == Stage::Committed => format!("committed {request}"),
        Some(request) => format!("{request}: {count} of {needs} {noun}"),
        None => "no proposal yet".to_owned(),
    };
    let mut slots = places(matching, count.max(needs));
    slots.pieces.extend(others);
    slots.is_round(true).needs(needs).label(label)
}

/// Who has asked for the view that this replica waits for.
fn view_changes(disk: &Stable, needs: usize) -> Slots {
    let changes = disk.changes.iter().filter(|(_, change)| change.view == disk.view);
    let votes = Vec::from_iter(changes.map(|(from, _)| Piece::new(from.0, from, Tone::Candidate)));
    let count = votes.len();
    let label = format!("view {}: {count} of {needs}", disk.view);
    places(votes, count.max(needs)).is_round(true).needs(needs).label(label)
}

/// The latest proposal, and how far it has come at any backup.
fn latest_proposal(cluster: &Nodes<'_>) -> Option<(View, Slot, Stage)> {
    let disks = cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?)));
    let proposals = disks.flat_map(|(node, disk)| {
        disk.log.iter().map(move |((slot, view), entry)| {
            let is_only_sent =
                node == primary(*view, cluster.nodes()) && entry.stage == Stage::PrePrepared;
            (*view, *slot, if is_only_sent { Stage::Rumored } else { entry.stage })
        })
    });
    // A replica that is behind still holds slots that the others have discarded.
    let settled = correct(cluster).map(|(_, disk)| disk.checkpoint).max().unwrap_or(0);
    proposals.filter(|(_, slot, _)| *slot > settled).max()
}

/// The three phases of the latest proposal. The one that is under way is lit.
fn phases(cluster: &Nodes<'_>, needs: usize) -> Slots {
    let latest = latest_proposal(cluster);
    let phase = |name: &str, during: Stage, tone: Tone| {
        let fill = match latest {
            Some((.., stage)) if stage > during => Fill::Solid,
            Some((.., stage)) if stage == during => Fill::Lit,
            _ => Fill::Outline,
        };
        Piece::new(during as u8, name, tone).fill(fill)
    };

    let slot = latest.map_or("next slot".to_owned(), |(_, slot, _)| format!("slot {slot}"));
    let quorum = format!("needs {needs} of {}", cluster.nodes());
    Slots::default().pieces([
        phase("pre-prepare", Stage::Rumored, Tone::Leader).under(slot),
        phase("prepare", Stage::PrePrepared, Tone::Candidate).under(&quorum),
        phase("commit", Stage::Prepared, Tone::Good).under(&quorum),
    ])
}

/// The newest view, and how the one before it ended. `None` while there are phases to show instead.
fn views(cluster: &Nodes<'_>, trace: &Trace) -> Option<Slots> {
    // A replica that times out alone doesn't end a view.
    let mut views = Vec::from_iter(correct(cluster).map(|(_, disk)| disk.view));
    views.sort_unstable();
    let newest = views.into_iter().nth_back(tolerated(cluster.nodes()).into())?;
    if latest_proposal(cluster)
        .is_some_and(|(view, _, stage)| view == newest && stage < Stage::Committed)
    {
        return None;
    }

    let has_begun = correct(cluster).any(|(_, disk)| disk.view == newest && !disk.is_changing);
    let before = newest.checked_sub(1)?;
    let piece = |view, tone| {
        Piece::new(view, format!("primary: replica {}", primary(view, cluster.nodes())), tone)
    };

    let ending = match correct(cluster).find_map(|(node, _)| ran_for_us(trace, node, Patience)) {
        Some(us) => format!("view {before}; latest timeout: {}", seconds(us)),
        None => format!("view {before} timed out"),
    };
    let next = piece(newest, Tone::Leader).under(format!("view {newest}"));
    let ended = piece(before, Tone::Bad).under(ending);
    Some(Slots::default().pieces([ended, next.filled_if(has_begun, Fill::Outline)]))
}
