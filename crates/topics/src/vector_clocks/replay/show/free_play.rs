//! What a fault does to a replayed log: the vectors count only the messages that arrive.

use crate::common::absence::absent;
use crate::common::reach::running;
use crate::vector_clocks::replay::Replay;
use crate::vector_clocks::replay::spec::Ghost;
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Cluster, list};

type After<'a> = Aftermath<'a, Replay>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if after.up().next().is_none() {
        return Some(
            "Every host is down, so no event is logged, and every vector stands still.".to_owned(),
        );
    }

    let lost = after.lost().map(|(id, _)| id);
    match after.fault() {
        Fault::Drop(_) => missed(after),
        Fault::Crash(node) if lost?.to == node => missed(after),
        Fault::Cut if after.world().is_cut(lost?.from, lost?.to) => missed(after),
        Fault::Restart(node) => Some(format!(
            "Node {node} kept its vector on disk, and continues from {}. Nothing that it missed \
             is replayed.",
            after.disk(node)?.vector
        )),
        Fault::Heal if after.up().count() == 1 => missed(after),
        Fault::Heal => after.delivered().map(|(id, _)| {
            format!(
                "Node {}'s vector reaches node {}, with all that its sender knew. Lost messages \
                 aren't replayed.",
                id.from, id.to
            )
        }),
        _ => None,
    }
}

/// One more event, which every other host hears of.
pub fn next_work(cluster: &Cluster<'_, Replay>, _: &Ghost) -> Work {
    let host = running(cluster.world(), 0..cluster.nodes()).next().unwrap_or_default();
    Work::Requests(vec![Ask::new(50, host, "log").text("ping").text(list(cluster.ids(), ""))])
}

fn missed(after: &After<'_>) -> Option<String> {
    let (id, message) = after.lost()?;
    let who = match absent(after.world(), id.from, [id.to]) {
        Some(absence) => format!("{absence} and"),
        None => format!("Node {}", id.to),
    };
    Some(format!(
        "{who} misses event {} of node {}, so the run loses that happens-before link.",
        message.event, id.from
    ))
}
