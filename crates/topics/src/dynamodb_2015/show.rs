//! What the fleet shows: its cast, roles, views, facts, and the count of answers.

use super::params::{PAUSED, STORM};
use super::promises::{self, Answers, STORM_ANSWERS, servers_out};
use super::{METADATA, Message, Renewal, Stable, Timer, Volatile, scene, work_us};
use crate::common::text::whole_ms;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Bindings, Cast, Cell, Cluster, Exhibit, Fact, Figure, Invariant, Layout,
    Ledger, LedgerRow, Liveness, NodeId, NodeView, Observation, Observe, Params, Role, Tone, Trace,
    Transition, Tuning,
};

type Seen<'a> = Observation<'a, Renewal>;

impl Observe for Renewal {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = promises::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FACTS: &'static [Fact<Self>] = FACTS;

    fn observe(answers: &mut Answers, seen: &Transition<'_, Self>) {
        promises::observe(answers, seen);
    }
    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::star(METADATA, nodes)
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("metadata service", Figure::Coordinator).titled("Metadata"),
            Actor::lettered("server", Figure::Database),
        ];
        Cast::new(CAST)
    }
    fn role(disk: &Stable, memory: &Volatile) -> Role {
        match memory {
            _ if is_resizing(disk, memory) => Role::member("growing", "+", Tone::Pending),
            Volatile { is_metadata: true, line, .. } if line.is_empty() => {
                Role::member("idle", "M", Tone::Neutral)
            }
            _ if disk.order.is_some() => Role::member("too busy", "M", Tone::Candidate),
            Volatile { is_metadata: true, .. } => Role::member("working", "M", Tone::Candidate),
            Volatile { is_serving: true, .. } => Role::member("serving", "S", Tone::Good),
            _ => Role::member("out of service", "!", Tone::Bad),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let (Some(disk), Some(memory)) = (cluster.disk(node), cluster.memory(node)) else {
            return NodeView::default();
        };
        if node == METADATA {
            let work = whole_ms(work_us(disk, cluster.params()));
            return NodeView::new(format!("{work} each"))
                .disk("work", work, "How long it works on one answer.")
                .memory("line", memory.line.len(), "The requests that it holds.");
        }
        let badge = match (memory.is_serving, memory.is_waiting) {
            (_, true) if cluster.params().on(PAUSED) => "held back",
            (true, true) => "asking",
            (true, false) => "confirmed",
            (false, true) => "asking again",
            (false, false) => "backing off",
        };
        NodeView::new(badge)
            .disk("request", disk.request, "The number of its latest request.")
            .countdown(Timer::Timeout)
    }
    fn staging(_: u16, _: &Params) -> Staging {
        scene::staging()
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Answers, _: &Trace, _: u64) -> Scene {
        scene::scene(cluster)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, answers: &Answers, _: &Trace) -> Vec<Exhibit> {
        let rows = [
            LedgerRow::new("answers in time").cell(Cell::new(answers.in_time)),
            LedgerRow::new("late answers").cell(Cell::new(answers.late)),
            LedgerRow::new("servers out of service").cell(Cell::new(servers_out(cluster))),
        ];
        let caption =
            "A late answer takes as much work as any other, and its server throws it away.";
        vec![Ledger::new("Answers", caption).columns(["count"]).rows(rows).into()]
    }
}

const FACTS: &[Fact<Renewal>] = &[
    Fact::detail("dropped-out", "Node {node} has no answer in time, and stops serving.", |seen| {
        turned(seen, false).map(Bindings::node)
    }),
    Fact::detail("returned", "Node {node} has its answer in time, and serves again.", |seen| {
        turned(seen, true).map(Bindings::node)
    }),
    Fact::milestone("all-out", "No storage server is serving.", |seen| {
        let server = turned(seen, false)?;
        (servers_out(seen) == usize::from(seen.nodes() - 1)).then(|| Bindings::node(server))
    }),
    Fact::milestone("all-back", "Every storage server is serving again.", |seen| {
        turned(seen, true).filter(|_| servers_out(seen) == 0).map(Bindings::node)
    }),
    Fact::milestone(STORM, "No fault is left, yet every answer comes too late.", |seen| {
        let is_answer = matches!(seen.delivered()?, (_, Message::Membership(_)));
        (is_answer && seen.ghost().late_in_a_row == STORM_ANSWERS).then(|| Bindings::node(METADATA))
    }),
    Fact::detail("line-emptied", "With requests paused, the queue has emptied.", |seen| {
        let is_empty = seen.changed(|_, memory| &memory.line)?.is_empty();
        let is_idle = is_empty && seen.disk(METADATA)?.order.is_none();
        (is_idle && seen.params().on(PAUSED)).then(|| Bindings::node(METADATA))
    }),
    Fact::detail("too-busy", "The metadata service is too busy to add capacity.", |seen| {
        service_became(seen, |disk, memory| disk.order.is_some() && !memory.line.is_empty())
    }),
    Fact::detail("adding-capacity", "The metadata service begins to add capacity.", |seen| {
        service_became(seen, is_resizing)
    }),
    Fact::milestone("capacity-added", "The metadata service is now four times as fast.", |seen| {
        seen.changed(|disk, _| &disk.has_added_capacity)?.then(|| Bindings::node(METADATA))
    }),
];

fn is_resizing(disk: &Stable, memory: &Volatile) -> bool {
    disk.order.is_some() && memory.line.is_empty()
}

/// The service, if this step has made `is_so` true of it.
fn service_became(seen: &Seen<'_>, is_so: fn(&Stable, &Volatile) -> bool) -> Option<Bindings> {
    let acted = seen.acted()?;
    let [was, is] = [&acted.before, &acted.after]
        .map(|node| node.volatile.as_ref().is_some_and(|memory| is_so(&node.stable, memory)));
    (is && !was).then(|| Bindings::node(METADATA))
}

/// The server that has just begun or stopped serving.
fn turned(seen: &Seen<'_>, to_serving: bool) -> Option<NodeId> {
    seen.changed(|_, memory| &memory.is_serving).filter(|is| **is == to_serving)?;
    seen.actor()
}
