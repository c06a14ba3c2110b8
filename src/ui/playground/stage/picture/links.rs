//! The links of a picture: which are drawn, and what is unusual about each.

use super::Key;
use crate::sim::{Conditions, Latency, NodeId, Timeline, World};
use crate::ui::action::Selected;
use crate::ui::playground::stage::geometry::Point;
use yew::AttrValue;

/// A link.
#[derive(Clone, PartialEq, Debug)]
pub struct LinkPicture {
    /// The smaller node.
    pub a: NodeId,
    /// The other node.
    pub b: NodeId,
    /// Both ends of what is drawn of it.
    pub line: (Point, Point),
    /// `data-state`.
    pub state: &'static str,
    /// Whether it is drawn broken: cut by itself, and not by a partition, which has a line of its
    /// own.
    pub cracked: bool,
    /// What is unusual about it, short.
    pub note: AttrValue,
    /// Whether the reader points at it.
    pub selected: bool,
}

pub(super) fn paint_links(key: &Key, timeline: &Timeline) -> Vec<LinkPicture> {
    let arranged = &*key.arranged;
    let is_drawn = |link: &LinkPicture| {
        arranged.draws_all_links() || link.cracked || !link.note.is_empty() || link.selected
    };
    let links = arranged.links.iter().map(|(a, b)| paint_link(key, timeline, *a, *b));
    links.filter(is_drawn).collect()
}

fn paint_link(key: &Key, timeline: &Timeline, a: NodeId, b: NodeId) -> LinkPicture {
    let (world, network) = (timeline.clock().world(), timeline.clock().network());
    let (names, frame) = (key.arranged.names, key.arranged.frame);
    let line = frame.line(key.arranged.place(a), key.arranged.place(b));
    let parted = is_parted(world, a, b);
    let (there, back) = (world.is_cut(a, b), world.is_cut(b, a));
    let special = [(a, b), (b, a)].into_iter().find(|(from, to)| network.is_special(*from, *to));
    let (state, note) = match (there, back, special) {
        (true, true, _) => ("cut", String::new()),
        (true, false, _) => ("cut-one", format!("{} cut", names.way(a, b))),
        (false, true, _) => ("cut-one", format!("{} cut", names.way(b, a))),
        (false, false, Some((from, to))) => {
            let conditions = network.conditions(from, to);
            let split = network.conditions(to, from) == conditions;
            let words = conditions_in_short(conditions);
            let state = if conditions.loss_ppm > 0 { "lossy" } else { "slow" };
            (state, if split { words } else { format!("{} {words}", names.way(from, to)) })
        }
        (false, false, None) => ("up", String::new()),
    };
    LinkPicture {
        a,
        b,
        line,
        state,
        cracked: (there || back) && !parted,
        note: note.into(),
        selected: key.selected == Some(Selected::Link(a, b)),
    }
}

/// Whether a partition stands between two nodes.
pub fn is_parted(world: &World, a: NodeId, b: NodeId) -> bool {
    world.groups().get(a.index()) != world.groups().get(b.index())
}

/// What a link's conditions do to a message, short: the worst of them.
pub fn conditions_in_short(conditions: &Conditions) -> String {
    if conditions.loss_ppm > 0 {
        return format!("loses {}%", conditions.loss_ppm / 10_000);
    }
    if conditions.bytes_per_s > 0 {
        return format!("{} bytes/s", conditions.bytes_per_s);
    }
    match conditions.latency {
        Latency::Fixed(us) => format!("{} ms", us / 1_000),
        Latency::Uniform(low_us, high_us) => format!("{}–{} ms", low_us / 1_000, high_us / 1_000),
        Latency::Exponential(least_us, mean_us) => {
            format!("about {} ms", (least_us + mean_us) / 1_000)
        }
    }
}
