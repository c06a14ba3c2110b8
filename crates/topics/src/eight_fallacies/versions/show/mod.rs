//! What the mixed cluster shows: roles, node views, and exhibits.

mod free_play;

use super::spec::{self, Totals};
use super::{Stable, Versions, Volatile, params};
use crate::eight_fallacies::{figure, figures, trouble};
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::{
    Cluster, Exhibit, Fact, Invariant, Liveness, NodeId, NodeView, Observe, Role, Tone, Trace,
    Transition, Tuning, list,
};

impl Observe for Versions {
    const TUNING: Tuning = params::TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

    fn observe(totals: &mut Totals, seen: &Transition<'_, Self>) {
        spec::observe(totals, seen);
    }
    fn role(_: &Stable, node: &Volatile) -> Role {
        if node.is_new {
            Role::member("new version", "N", Tone::Candidate)
        } else {
            Role::member("old version", "O", Tone::Follower)
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(id) else { return NodeView::default() };
        let node = cluster.memory(id);
        let last = node.and_then(|node| node.last);
        let view =
            NodeView::new(last.map_or_else(String::new, |(_, total)| format!("read {total}")))
                .disk("sent", disk.sales, "Sales that it has sent.");
        let Some(node) = node else { return view };
        view.memory(
            "last read",
            list(last.map(|(number, total)| format!("sale {number}: {total}")), "none"),
            "The last sale that it read, and its total.",
        )
        .memory("refused", node.refused, "Sales that it did not read.")
    }
    fn exhibits(_: &Cluster<'_, Self>, totals: &Totals, _: &Trace) -> Vec<Exhibit> {
        figures([
            figure("sales read", totals.read, "by either version"),
            trouble("read wrongly", totals.wrong.count, "with a total the writer did not mean"),
            trouble("refused", totals.refused.count, "because the reader did not know a field"),
        ])
    }
}
