//! What the stored value shows: what must hold of their timestamps and which write was lost.

use super::params::{self, CAUSAL_ORDER, EPSILON, EXTERNAL_ORDER, OFFSET, Source};
use super::promises;
use super::{Passed, Replicate, Stable, Stamp, Timestamps, Volatile, Write, free_play};
use crate::clock_synchronization::readings::{Reading, ahead, signed, signed_ms, within_ms};
use crate::common::text::clock_ms;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Board, Scene, Seats, Staging};
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Acted, Actor, Assumption, Bindings, Broken, Cast, Cell, Choice, Cluster, CommandId, EventMark,
    Exhibit, Fact, Figure, Invariant, Ledger, LedgerRow, Liveness, NodeId, NodeView, Observation,
    Observe, Outcome, Params, Role, Tone, Trace, Transition, Tuning, list,
};

/// What happened in true order, which no node knows.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Past {
    /// Writes in the order in which clients asked for them, the last ones.
    pub(super) writes: Vec<Asked>,
    /// The acknowledged write with the highest timestamp.
    acknowledged: Option<Write>,
    /// For each node the write with the highest timestamp that it has made or received, refused or not.
    known: SortedMap<NodeId, Write>,
    /// Requests that have no answer yet, the oldest first.
    open: Vec<Open>,
    /// A write that was acknowledged, and one that was asked for later and has a lower timestamp.
    overtaken: Option<(Write, Write)>,
    /// A write that its node knew, and one that it made later and that has no higher timestamp.
    inverted: Option<(Write, Write)>,
}

/// A write, and what had been acknowledged when a client asked for it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Asked {
    pub write: Write,
    after: Option<Write>,
}

impl Asked {
    /// The earlier write that wins over it.
    pub fn loses_to(&self) -> Option<Write> {
        self.after.filter(|after| after.stamp > self.write.stamp)
    }
}

/// A client's request, and the writes that must get lower timestamps than it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Open {
    id: CommandId,
    node: NodeId,
    /// The highest that any client had been told of.
    after: Option<Write>,
    /// The highest that its node knew.
    cause: Option<Write>,
}

/// The most writes that the table shows: the last ones.
const WRITES_MAX: usize = 12;

fn highest(one: Option<Write>, other: Option<Write>) -> Option<Write> {
    one.into_iter().chain(other).max_by_key(|write| write.stamp)
}

impl Past {
    fn learn(&mut self, node: NodeId, write: Write) {
        let known = self.known.get_or_insert_with(node, || write);
        if write.stamp > known.stamp {
            *known = write;
        }
    }

    /// Notes a request. The timestamp that its node reports goes only into the table.
    fn ask(&mut self, id: CommandId, node: NodeId, reported: Option<Write>) {
        let after = self.acknowledged;
        self.open.push(Open { id, node, after, cause: self.known.get(&node).copied() });
        if self.writes.len() >= WRITES_MAX {
            self.writes.remove(0);
        }
        self.writes.extend(reported.map(|write| Asked { write, after }));
    }

    /// Judges the requests that this step answered, by the timestamps that it sent to the others.
    fn read_answers(&mut self, seen: &Transition<'_, Timestamps>) {
        let Some((first, _)) = seen.sent().next() else { return };
        for (_, Replicate(write)) in seen.sent().filter(|(id, _)| id.to == first.to) {
            let is_answered = |open: &Open| {
                let operation = seen.operations().iter().rfind(|one| one.id == open.id);
                let done = operation.and_then(|one| one.done.as_ref());
                done.is_some_and(|(_, outcome)| *outcome == Outcome::Done(write.value.into()))
            };
            let Some(at) = self.open.iter().position(is_answered) else { continue };
            let Open { node, after, cause, .. } = self.open.remove(at);
            let above = |earlier: Option<Write>| {
                earlier.filter(|one| one.stamp >= write.stamp).map(|one| (one, *write))
            };
            self.overtaken = above(after.filter(|one| one.stamp != write.stamp)).or(self.overtaken);
            self.inverted = above(cause).or(self.inverted);
            self.acknowledged = highest(self.acknowledged, Some(*write));
            self.learn(node, *write);
        }
    }
}

fn order(wrong: Option<(Write, Write)>, because: &str) -> Result<(), Broken> {
    let Some((first, second)) = wrong else { return Ok(()) };
    Err(Broken {
        nodes: vec![first.stamp.node, second.stamp.node],
        says: format!(
            "{} was written after {}{because}, and has the timestamp {} against {}.",
            second.value, first.value, second.stamp, first.stamp
        ),
    })
}

impl Observe for Timestamps {
    const TUNING: Tuning = params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: EXTERNAL_ORDER,
            sentence: "A write that is asked for after another was acknowledged has a higher timestamp.",
            check: |_, past| order(past.overtaken, " was acknowledged"),
        },
        Invariant {
            name: CAUSAL_ORDER,
            sentence: "A write has a higher timestamp than any its node had seen.",
            check: |_, past| order(past.inverted, " was known to its node"),
        },
    ];
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const FACTS: &'static [Fact<Self>] = FACTS;

    fn observe(past: &mut Past, seen: &Transition<'_, Self>) {
        match *seen.step().choice {
            Choice::Command { id, node, .. } => {
                past.ask(id, node, seen.memory(node).and_then(|memory| memory.begun));
            }
            Choice::Crash(node) => past.open.retain(|open| open.node != node),
            _ => {}
        }
        if let Some((id, Replicate(write))) = seen.delivered() {
            past.learn(id.to, *write);
        }
        past.read_answers(seen);
    }

    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::numbered("node", Figure::Database)];
        Cast::new(CAST)
    }
    fn role(_: &Stable, memory: &Volatile) -> Role {
        if memory.waiting.is_empty() {
            Role::member("ready", "R", Tone::Follower)
        } else {
            Role::member("waits", "W", Tone::Pending)
        }
    }
    const MARKS: &'static str = "Each write is marked with its timestamp.";
    fn mark(seen: &Observation<'_, Self>) -> Option<EventMark> {
        let write = seen.changed(|_, memory| memory.begun)??;
        Some(EventMark::new(format!("write {}", write.value)).below(write.stamp))
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        let value = disk.latest.map(|write| write.value);
        let held = list(value.map(|value| format!("x = {value}")), "");
        let badge = match reading(cluster, node).ahead_us {
            0 => held,
            by_us => ahead(by_us),
        };
        let view = NodeView::new(badge)
            .disk(
                "value",
                list(value, "nothing"),
                "Of all writes that it knows, the one with the highest timestamp.",
            )
            .disk(
                "timestamp",
                list(disk.latest.map(|write| write.stamp), "none"),
                "That timestamp.",
            );
        let Some(memory) = cluster.memory(node) else { return view };
        let waiting = memory.waiting.iter().map(|(_, write)| write.value);
        let view = view.memory(
            "clock",
            clock_ms(cluster.world().clock_us(node)),
            "What its own clock shows.",
        );
        match params::source(cluster.params()) {
            Source::WallClock => view,
            Source::TrueTime => view
                .memory(
                    "waiting",
                    list(waiting, "nothing"),
                    "Writes whose time may not have come yet.",
                )
                .countdown(Passed),
            Source::Hybrid => {
                let clock = disk.clock;
                view.disk(
                    "l",
                    clock_ms(clock.l_us),
                    "The highest physical time that it has heard of.",
                )
                .disk("c", clock.c, "How many events have had that time.")
            }
        }
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Inside(160, 60)).board(Board::Below(70)).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, past: &Past, trace: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, past, trace)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, past: &Past, _: &Trace) -> Vec<Exhibit> {
        vec![writes(past).into(), clocks(cluster).into()]
    }
}

const FACTS: &[Fact<Timestamps>] = &[
    Fact::milestone("write-done", "{value} is acknowledged, with the timestamp {stamp}.", |seen| {
        let Acted { before, after, .. } = seen.acted()?;
        let done = after.volatile.as_ref()?.acknowledged;
        let is_new = before.volatile.as_ref()?.acknowledged != done;
        done.filter(|_| is_new).map(about)
    }),
    Fact::detail("commit-waits", "Node {node} waits until {stamp} has certainly passed.", |seen| {
        let Acted { before, after, .. } = seen.acted()?;
        let (was, is) = (before.volatile.as_ref()?, after.volatile.as_ref()?);
        is.begun.filter(|_| is.waiting.len() > was.waiting.len()).map(about)
    }),
    Fact::milestone("all-agree", "All running nodes hold {value}.", |seen| {
        let mut held = seen.up().map(|(_, disk, _)| disk.latest);
        // Not while a write is under way, so that it comes true again after one that changes nothing.
        let is_quiet = seen.world().in_flight_unordered().next().is_none()
            && seen.up().all(|(.., memory)| memory.waiting.is_empty());
        let first = held.next().filter(|_| is_quiet)??;
        held.all(|other| other == Some(first))
            .then(|| Bindings::default().with("value", first.value))
    }),
    Fact::milestone(
        "clock-poisoned",
        "Node {node} takes over a timestamp that is far ahead of its own clock.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            seen.delivered()?;
            let limit_us = seen.world().clock_us(node) + signed(seen.params().us(OFFSET));
            let is_new = before.stable.clock.l_us <= limit_us && after.stable.clock.l_us > limit_us;
            is_new.then(|| Bindings::node(node))
        },
    ),
    Fact::milestone(
        "write-refused",
        "Node {node} refuses {value}: its timestamp is too far in the future.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let (was, is) = (before.volatile.as_ref()?, after.volatile.as_ref()?);
            let (_, Replicate(write)) = seen.delivered()?;
            (is.refused > was.refused).then(|| Bindings::node(node).with("value", write.value))
        },
    ),
    Fact::milestone(
        "later-write-lost",
        "{value} was written after {other_value} was acknowledged, and is lost: its timestamp is lower.",
        |seen| {
            let (first, second) = seen.ghost().overtaken?;
            Some(about(second).with("other_value", first.value))
        },
    ),
];

fn about(write: Write) -> Bindings {
    Bindings::node(write.stamp.node).with("value", write.value).with("stamp", write.stamp)
}

/// A row for each write, in the order in which clients asked.
fn writes(past: &Past) -> Ledger {
    let row = |asked: &Asked| {
        let Asked { write, after } = *asked;
        let (fate, tone) = match asked.loses_to() {
            Some(winner) => (format!("loses to {}", winner.value), Tone::Bad),
            None => ("in order".to_owned(), Tone::Good),
        };
        LedgerRow::new(format!("{} at node {}", write.value, write.stamp.node))
            .cell(Cell::new(write.stamp).hint("the timestamp that its node gave it"))
            .cell(
                Cell::new(list(after.map(|after| after.value), "nothing"))
                    .hint("what had been acknowledged when a client asked for this"),
            )
            .cell(Cell::new(fate).tone(tone))
    };
    Ledger::new(
        "Writes",
        "From top to bottom in the order in which clients asked. Timestamps should rise with every write that comes after another was done.",
    )
    .columns(["timestamp", "came after", "so it is"])
    .rows(past.writes.iter().map(row))
}

/// How far a node's clock is ahead of the true time, and how far off the node says that it can be.
pub fn reading(cluster: &Cluster<'_, Timestamps>, node: NodeId) -> Reading {
    let has_bound = params::source(cluster.params()) == Source::TrueTime;
    Reading {
        ahead_us: cluster.world().clock_us(node) - signed(cluster.world().now_us()),
        claim_us: has_bound.then(|| signed(cluster.params().us(EPSILON))),
    }
}

/// A row for each node: its clock beside the true time.
fn clocks(cluster: &Cluster<'_, Timestamps>) -> Ledger {
    let source = params::source(cluster.params());
    let row = |node: NodeId| {
        let reading = reading(cluster, node);
        let tone = if reading.is_honest() { Tone::Good } else { Tone::Bad };
        let row = LedgerRow::new(format!("node {node}"))
            .cell(Cell::new(clock_ms(cluster.world().clock_us(node))))
            .cell(Cell::new(signed_ms(reading.ahead_us)).tone(tone).hint("only you can see this"));
        match source {
            Source::WallClock => row,
            Source::TrueTime => {
                row.cell(Cell::new(within_ms(reading.claim_us)).hint("ε, as the node assumes it"))
            }
            Source::Hybrid => {
                let time = cluster.disk(node).map(|disk| Stamp { time: disk.clock, node });
                row.cell(Cell::new(list(time, "none")).hint("the last that it gave or heard of"))
            }
        }
    };
    let columns: &[&str] = match source {
        Source::WallClock => &["shows", "ahead by"],
        Source::TrueTime => &["shows", "ahead by", "is within"],
        Source::Hybrid => &["shows", "ahead by", "hybrid clock"],
    };
    Ledger::new("Clocks", "What each clock shows, and how far that is from the true time.")
        .columns(columns)
        .rows(cluster.ids().map(row))
}
