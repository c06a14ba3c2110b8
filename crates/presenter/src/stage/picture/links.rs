//! The links of a picture: which are drawn, and what is unusual about each.

use super::{Key, MessagePicture};
use crate::action::Selected;
use crate::stage::geometry::Point;
use engine::sim::scene::Scene;
use engine::sim::{Conditions, Latency, MessageId, NodeId, Timeline, World};
use lessons::story::Part;
use std::rc::Rc;

/// Up to this many links, as among four nodes, all of them stay in sight.
const LINKS_IN_SIGHT_MAX: usize = 6;

/// A link.
#[derive(Clone, PartialEq, Debug)]
pub struct LinkPicture {
    /// The smaller node.
    pub a: NodeId,
    /// The other node.
    pub b: NodeId,
    /// Both ends of what is drawn of it.
    pub line: (Point, Point),
    /// How far to the right of the straight line its middle lies.
    pub bow: f32,
    /// `data-state`.
    pub state: &'static str,
    /// Whether it is drawn broken: cut by itself, and not by a partition, which has a line of its
    /// own.
    pub cracked: bool,
    /// What is unusual about it, short.
    pub note: Rc<str>,
    /// Whether it recedes: it is one of many, and nothing happens on it.
    pub is_idle: bool,
    /// Whether it stands out: a message is on it that is not routine.
    pub is_busy: bool,
    /// Whether the reader has selected it.
    pub selected: bool,
    /// Whether the reader should click it next.
    pub targeted: bool,
    /// Whether the page is talking about other nodes.
    pub dimmed: bool,
}

impl LinkPicture {
    /// The place after a fraction of its length.
    pub fn at(&self, along: f32) -> Point {
        self.line.0.toward(self.line.1, along).plus(self.bow * 4.0 * along * (1.0 - along), 0.0)
    }
}

pub(super) fn paint_links(
    key: &Key,
    timeline: &Timeline,
    scene: &Scene,
    messages: &[MessagePicture],
) -> Vec<LinkPicture> {
    let world = timeline.clock().world();
    // Among lanes the links are arcs, and a straight wire crosses the drawing instead.
    let riders =
        messages.iter().filter(|message| !key.arranged.has_lanes() || message.mark.wire.bow != 0.0);
    let is_in_use = |a, b| riders.clone().any(|message| link(message.mark.id) == (a, b));
    let is_drawn = |(a, b): &&(NodeId, NodeId)| {
        let is_unusual = |from, to| {
            is_special(key, timeline, from, to)
                || (world.is_cut(from, to) && !is_parted(world, from, to))
        };
        let is_hidden = || scene.idle_links.contains(&(*a, *b)) && !is_in_use(*a, *b);
        (key.arranged.draws_all_links() && !is_hidden())
            || is_unusual(*a, *b)
            || is_unusual(*b, *a)
            || key.singles_out(Selected::Link(*a, *b))
    };
    let links = key.arranged.links.iter().chain(&key.arranged.staging.spare_links).filter(is_drawn);
    let mut links = Vec::from_iter(links.map(|(a, b)| paint_link(key, timeline, *a, *b)));
    for drawn in &mut links {
        let mut ids = riders.clone().map(|message| message.mark.id);
        drawn.is_busy = ids.any(|id| link(id) == (drawn.a, drawn.b) && !key.run.is_routine(id));
    }

    // The links of a ring, a star, or a chain are its shape. Only a web hides what happens in it.
    let is_web = key.arranged.links.len() > LINKS_IN_SIGHT_MAX.max(key.arranged.places.len());
    if is_web || key.arranged.has_lanes() {
        for link in &mut links {
            let LinkPicture { a, b, .. } = *link;
            let is_aimed_at = [Selected::Link(a, b), Selected::Node(a), Selected::Node(b)]
                .into_iter()
                .any(|thing| key.singles_out(thing));
            link.is_idle =
                !(is_aimed_at || link.cracked || !link.note.is_empty() || is_in_use(a, b));
        }
    }
    links
}

/// The link of a message, the smaller node first.
pub(super) fn link(id: MessageId) -> (NodeId, NodeId) {
    (id.from.min(id.to), id.from.max(id.to))
}

fn paint_link(key: &Key, timeline: &Timeline, a: NodeId, b: NodeId) -> LinkPicture {
    let (world, network) = (timeline.clock().world(), timeline.clock().network());
    let (names, line) = (key.arranged.names, key.arranged.line(a, b));
    let parted = is_parted(world, a, b);
    let [there, back] =
        [(a, b), (b, a)].map(|(from, to)| world.is_cut(from, to) && !key.run.has_eyes());
    let special =
        [(a, b), (b, a)].into_iter().find(|(from, to)| is_special(key, timeline, *from, *to));
    let (state, note) = match (there, back, special) {
        (true, true, _) => ("cut", String::new()),
        (true, false, _) => ("cut-one", format!("{} cut", names.way(a, b))),
        (false, true, _) => ("cut-one", format!("{} cut", names.way(b, a))),
        (false, false, Some((from, to))) => {
            let conditions = network.conditions(from, to);
            let split = network.conditions(to, from) == conditions;
            let words = conditions_in_short(conditions);
            let state = if conditions.loss_ppm > 0 { "lossy" } else { "slow" };
            (state, if split { words } else { format!("{}: {words}", names.way(from, to)) })
        }
        (false, false, None) => ("up", String::new()),
    };
    LinkPicture {
        a,
        b,
        line,
        bow: key.arranged.bow(a, b),
        state,
        cracked: (there || back) && !parted,
        note: note.into(),
        is_idle: false,
        is_busy: false,
        selected: key.selected == Some(Selected::Link(a, b)),
        dimmed: key.highlight.dims_between(a, b),
        targeted: key.targeted == Some(Selected::Link(a, b)),
    }
}

/// Whether a link has conditions of its own that the reader may see.
fn is_special(key: &Key, timeline: &Timeline, from: NodeId, to: NodeId) -> bool {
    timeline.clock().network().is_special(from, to)
        && key.run.draws(Part::Links)
        && !key.run.hides_link(from, to)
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
        Latency::Uniform(low_us, high_us) if low_us == high_us => format!("{} ms", low_us / 1_000),
        Latency::Uniform(low_us, high_us) => format!("{}–{} ms", low_us / 1_000, high_us / 1_000),
        Latency::Exponential(least_us, mean_us) => {
            format!("about {} ms", (least_us + mean_us) / 1_000)
        }
    }
}
