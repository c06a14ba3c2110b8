//! The rules of replication with several leaders.

use super::basket::{Basket, Items, shown};
use super::params::{Change, VECTORS};
use super::{Cx, Replica};
use crate::common::versions::{Versions, join};
use engine::sim::{NodeId, Params};

impl Replica {
    /// What a client at this node sees.
    pub fn shown(&self, node: NodeId, params: &Params) -> Items {
        shown(&self.versions, node, params)
    }

    /// A client changes what it sees. The result has seen all versions that are here, so it replaces
    /// them. Returns how many items there are.
    pub fn write(&mut self, change: &Change, cx: &mut Cx<'_>) -> usize {
        cx.rule("change the basket");
        let (me, mut items) = (cx.me(), self.shown(cx.me(), cx.params()));
        match change {
            Change::Add(item) => items.insert(item.clone()),
            Change::Remove(item) => items.remove(item),
        };
        let mut vector = self.versions.seen();
        join(&mut vector, &vec![0; cx.nodes().into()]);
        let number = self.heard.get(me.index()).copied().unwrap_or(0) + 1;
        for counts in [&mut vector, &mut self.heard] {
            if let Some(count) = counts.get_mut(me.index()) {
                *count = number;
            }
        }
        let (count, stamp) = (items.len(), (cx.clock_us() / 1_000, me.0, number));
        self.keep(&Versions::one(Basket { items, stamp }, vector), cx);
        count
    }

    /// Another leader's basket.
    pub fn take_in(&mut self, other: &Replica, from: NodeId, cx: &mut Cx<'_>) {
        self.keep(&other.versions, cx);
        join(&mut self.heard, &other.heard);
        let count = self.versions.all().len();
        if count > 1 {
            cx.say(|| format!("With what node {from} has, there are {count} versions, and none has seen another."));
        }
    }

    /// A version that another one has seen is gone, and those that haven't seen each other stay side by
    /// side. Without version vectors the last writer wins, by its own clock.
    fn keep(&mut self, others: &Versions<Basket>, cx: &mut Cx<'_>) {
        cx.rule("keep what nobody has seen");
        let latest = |versions: &Versions<Basket>| versions.values().map(|one| one.stamp).max();
        if cx.on(VECTORS) {
            self.versions.merge(others);
        } else if latest(others) > latest(&self.versions) {
            self.versions.clone_from(others);
        }
    }
}
