//! What mutual exclusion shows: messages in words, invariants, facts, node views, queues and turns.

use super::grants::Grants;
use super::params::MUTUAL_EXCLUSION;
use super::promises;
use super::scene::awaited;
use super::{Message, Mutex, Stable, Timer, Volatile, What, free_play};
use crate::common::roles;
use crate::vector_clocks::stamp::Stamp;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Acted, Assumption, Bindings, Broken, Cell, Cluster, EventMark, Exhibit, Fact, Invariant,
    Ledger, LedgerRow, Liveness, MessageKind, Messages, NodeId, NodeView, Observation, Observe,
    Params, Role, RoleKind, Room, Status, Tone, Trace, Transition, Tuning, list,
};

const REQUEST: MessageKind =
    MessageKind::request("Request", "R", Tone::Candidate, "Its sender wants the resource.");
const ACKNOWLEDGEMENT: MessageKind = MessageKind::reply(
    "Acknowledgement",
    "ack",
    Tone::Candidate,
    "The request is queued, and the sender's clock is past it.",
);
const RELEASE: MessageKind =
    MessageKind::request("Release", "L", Tone::Good, "Its sender no longer needs the resource.");

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[REQUEST, ACKNOWLEDGEMENT, RELEASE];

    fn kind(&self) -> &'static MessageKind {
        match self.dated.what {
            What::Request => &REQUEST,
            What::Acknowledgement => &ACKNOWLEDGEMENT,
            What::Release => &RELEASE,
        }
    }
    fn describe(&self) -> String {
        format!("{}, stamp {}", self.kind().name, self.dated.time)
    }
    fn label(&self) -> String {
        match self.dated.what {
            What::Request => format!("Request, time {}", self.dated.time),
            What::Acknowledgement => "Got it".to_owned(),
            What::Release => "Release".to_owned(),
        }
    }
}

impl Observe for Mutex {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: MUTUAL_EXCLUSION,
            sentence: "At most one node has the resource.",
            check: |cluster, _| mutual_exclusion(cluster),
        },
        Invariant {
            name: "granted-in-order",
            sentence: "Requests are granted in the order of their stamps.",
            check: |_, grants| grants.in_order(),
        },
    ];
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const FACTS: &'static [Fact<Self>] = FACTS;

    fn observe(grants: &mut Grants, seen: &Transition<'_, Self>) {
        grants.observe(seen);
    }
    fn is_vital(_: &Cluster<'_, Self>, _: NodeId) -> bool {
        // Every node must answer a request.
        true
    }
    fn role(disk: &Stable, _: &Volatile) -> Role {
        if disk.is_inside {
            Role::leader("has the resource", "●")
        } else {
            Role::member("outside", "P", Tone::Follower)
        }
    }
    const ROOM: Room = Room::WideDiagram;
    const MARKS: &'static str = "Each event is marked with its Lamport stamp.";
    fn mark(seen: &Observation<'_, Self>) -> Option<EventMark> {
        seen.changed(|disk, _| disk.clock).map(EventMark::new)
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        let request = disk.request(node);
        let badge = match request {
            Some(stamp) if !disk.is_inside => format!("asked at {}", stamp.time),
            _ => format!("clock {}", disk.clock),
        };
        let view = NodeView::new(badge)
            .disk("C", disk.clock, "The Lamport clock.")
            .disk("request", list(request, "none"), "The stamp of its own request.")
            .disk("queue", list(&disk.queue, "empty"), "All requests that it knows of, in order.")
            .disk("heard", &disk.heard, "The latest stamp from each node.")
            .disk("too early", disk.inbox.waiting(), "Messages that wait for an earlier one.");
        view.countdown(if disk.is_inside { Timer::Leave } else { Timer::Again })
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Outside(240, 56)).has_knobs(true)
    }

    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster)
    }

    fn exhibits(cluster: &Cluster<'_, Self>, _: &Grants, trace: &Trace) -> Vec<Exhibit> {
        let caption = "When each node had the resource. No two bars may overlap.";
        let turns = roles::intervals(cluster.world(), trace, "Turns", caption, |role| {
            role.kind == RoleKind::Leader
        });
        vec![queues(cluster).into(), Exhibit::Intervals(turns)]
    }
}

fn mutual_exclusion(cluster: &Cluster<'_, Mutex>) -> Result<(), Broken> {
    let is_inside = |id: &NodeId| cluster.disk(*id).is_some_and(|disk| disk.is_inside);
    let nodes: Vec<NodeId> = cluster.ids().filter(is_inside).collect();
    match nodes.as_slice() {
        [one, other, ..] => {
            let says = format!("Nodes {one} and {other} both have the resource.");
            Err(Broken { nodes, says })
        }
        _ => Ok(()),
    }
}

const FACTS: &[Fact<Mutex>] = &[
    Fact::detail("requested", "Node {node} asks for the resource, with stamp {stamp}.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let stamp = after.stable.request(node)?;
        let is_new = before.stable.request(node) != Some(stamp);
        is_new.then(|| Bindings::node(node).with("stamp", stamp))
    }),
    Fact::holds_for(
        2,
        "two-inside",
        "Nodes {node} and {other} both have the resource.",
        |disk: &Stable, _| disk.is_inside,
    ),
    Fact::milestone(
        "entered",
        "Node {node} takes the resource: request {stamp} is first.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let has_entered = after.stable.is_inside && !before.stable.is_inside;
            let stamp = after.stable.request(node).filter(|_| has_entered)?;
            Some(Bindings::node(node).with("stamp", stamp))
        },
    ),
    Fact::milestone(
        "waits-in-vain",
        "Node {node} waits for node {other}, which is down.",
        |seen| {
            seen.ids().find_map(|node| {
                let disk = seen.disk(node).filter(|_| seen.status(node) == Status::Up)?;
                let is_down = |other: &NodeId| seen.status(*other) == Status::Down;
                let other = awaited(seen, node, disk).into_iter().find(is_down)?;
                Some(Bindings::nodes([node, other]).with("node", node).with("other", other))
            })
        },
    ),
];

/// A row for each node: the requests that it knows of.
fn queues(cluster: &Cluster<'_, Mutex>) -> Ledger {
    let row = |node: NodeId| {
        let row = LedgerRow::new(format!("node {node}"));
        let Some(disk) = cluster.disk(node) else { return row };
        let cell = |stamp: &Stamp| {
            let tone = Tone::Series(u8::try_from(stamp.node.0).unwrap_or(0));
            let hint = format!("request of node {}, made at its time {}", stamp.node, stamp.time);
            Cell::new(stamp).tone(tone).hint(hint)
        };
        let note = if disk.is_inside {
            "has the resource".to_owned()
        } else {
            format!("heard {}", disk.heard)
        };
        row.note(note).cells(disk.queue.iter().map(cell))
    };
    Ledger::new(
        "Queues",
        "The requests that each node knows of, earliest first: 3.1 was made by node 1 when its \
         clock showed 3. After them is the latest stamp that came from each node.",
    )
    .rows(cluster.ids().map(row))
}
