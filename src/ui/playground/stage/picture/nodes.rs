//! The nodes of a picture: what each shows, and its description.

use super::Key;
use super::pile::{PILE_MAX, pile, piled};
use crate::sim::view::NodeView;
use crate::sim::{Choice, Event, Items, NodeId, Role, Status, Timeline, World, capital};
use crate::ui::action::Selected;
use crate::ui::playground::stage::arrangement::Label;
use crate::ui::playground::stage::geometry::{Point, degrees};
use crate::ui::tone::{sign_name, status_name, tone_name};
use std::fmt::Write as _;
use std::rc::Rc;
use yew::AttrValue;

/// Up to this many nodes the keyboard reaches each by Tab.
const TAB_STOPS_MAX: u16 = 14;

/// A node.
#[derive(Clone, PartialEq, Debug)]
pub struct NodePicture {
    /// The node's id.
    pub id: NodeId,
    /// Its middle.
    pub at: Point,
    /// Radius of its disc.
    pub radius: f32,
    /// Where its words stand; `None` if there is no room for them.
    pub label: Option<Label>,
    /// What stands on its disc.
    pub name: AttrValue,
    /// Whether it has the outline of a client.
    pub is_client: bool,
    /// `data-role`.
    pub role: &'static str,
    /// `data-state`.
    pub state: &'static str,
    /// Sign of its badge.
    pub sign: &'static str,
    /// Letter on its badge.
    pub glyph: &'static str,
    /// What it is, in a word or two.
    pub note: AttrValue,
    /// What the algorithm says under it.
    pub badge: AttrValue,
    /// The small things that it holds.
    pub items: Rc<[Items]>,
    /// Whether a timer is drawn around it.
    pub has_ring: bool,
    /// What is on its disk; `None` if the algorithm keeps nothing there.
    pub disk: Option<Disk>,
    /// The direction of the node that it points at, in degrees.
    pub points: Option<i16>,
    /// Messages that wait at it while it is frozen, and where their count stands.
    pub waiting: Option<(usize, Point)>,
    /// Whether the reader points at it.
    pub selected: bool,
    /// Whether a violated invariant names it.
    pub witness: bool,
    /// Whether it has crashed a moment ago.
    pub just_crashed: bool,
    /// Whether the keyboard reaches it by Tab; the others by arrow keys.
    pub tab_stop: bool,
    /// A one-sentence description.
    pub words: AttrValue,
}

/// What a node's disk holds.
#[derive(Clone, PartialEq, Debug)]
pub struct Disk {
    /// How much, from 0 to 8.
    pub level: u8,
    /// The contents as text.
    pub words: AttrValue,
}

/// When a node's ring was set and when it runs out.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Ring {
    /// When it was armed, in virtual microseconds.
    pub set_us: u64,
    /// When it fires.
    pub due_us: u64,
}

impl Ring {
    /// What is left of it, in thousandths.
    pub fn left(&self, now_us: u64) -> u32 {
        let whole = self.due_us.saturating_sub(self.set_us).max(1);
        let left = self.due_us.saturating_sub(now_us).min(whole);
        // An unscheduled timer is due at `u64::MAX`, so multiplying by 1,000 would overflow 64
        // bits.
        u32::try_from(u128::from(left) * 1_000 / u128::from(whole)).unwrap_or(0)
    }
}

pub(super) fn paint_nodes(
    key: &Key,
    timeline: &Timeline,
    glow: &[&Rc<Event>],
) -> (Vec<Rc<NodePicture>>, Vec<Option<Ring>>) {
    let world = timeline.clock().world();
    let witnesses: Vec<NodeId> = timeline
        .violations()
        .iter()
        .flat_map(|violation| violation.broken.nodes.iter().copied())
        .collect();
    (0..world.nodes())
        .map(NodeId)
        .map(|id| {
            let (node, ring) = paint_node(key, world, id);
            let just_crashed = glow.iter().any(|event| event.choice() == Some(&Choice::Crash(id)));
            (Rc::new(NodePicture { witness: witnesses.contains(&id), just_crashed, ..node }), ring)
        })
        .unzip()
}

fn paint_node(key: &Key, world: &World, id: NodeId) -> (NodePicture, Option<Ring>) {
    let (arranged, status) = (&*key.arranged, world.status(id));
    let (frame, names, at) = (arranged.frame, arranged.names, arranged.place(id));
    let role = world.algorithm().role(world, id).unwrap_or_default();
    // A disc too small for labels shows only its color.
    let view =
        if frame.has_signs() { world.algorithm().view(world, id) } else { NodeView::default() };
    let armed = view
        .countdown
        .filter(|_| frame.has_signs() && status != Status::Down)
        .and_then(|code| world.slot(id)?.timers().find(|timer| timer.code == code));
    let ring = armed.map(|timer| Ring { set_us: timer.set_us, due_us: timer.due_us });
    let note = note(world, id, &role);
    let idle = is_yet_to_start(world, id);
    let piled = if status == Status::Paused { piled(world, id).count() } else { 0 };
    let items = if frame.has_signs() && frame.has_items {
        world.algorithm().holds(world, id)
    } else {
        Vec::new()
    };
    let mut words = format!("{}, {note}", capital(&names.full(id)));
    if !view.badge.is_empty() {
        let _ = write!(words, ", {}", view.badge);
    }
    for items in &items {
        let _ = write!(words, ", {items}");
    }
    if piled > 0 {
        let _ = write!(words, ", {piled} unread");
    }
    let node = NodePicture {
        id,
        at,
        radius: frame.radius,
        label: arranged.labels.get(id.index()).copied().flatten(),
        name: names.short(id).into(),
        is_client: names.is_client(id),
        role: tone_name(role.tone),
        state: if idle { "idle" } else { status_name(status) },
        sign: if idle { "neutral" } else { sign_name(role.tone, status) },
        glyph: match status {
            Status::Down if idle => "–",
            Status::Up => role.glyph,
            Status::Paused => "P",
            Status::Down => "×",
        },
        note: note.into(),
        items: items.into(),
        has_ring: ring.is_some(),
        disk: disk(&view),
        points: view
            .points_at
            .filter(|to| *to != id && frame.has_signs())
            .map(|to| degrees(at.direction(key.arranged.place(to)))),
        badge: view.badge.into(),
        waiting: (piled > 0).then(|| (piled, pile(key, id, piled.min(PILE_MAX) + 3))),
        selected: key.selected == Some(Selected::Node(id)),
        witness: false,
        just_crashed: false,
        tab_stop: id.0 == 0 || frame.nodes <= TAB_STOPS_MAX,
        words: words.into(),
    };
    (node, ring)
}

/// What a node is, in a word or two.
pub fn note(world: &World, id: NodeId, role: &Role) -> String {
    match world.status(id) {
        Status::Up => role.label.to_string(),
        Status::Paused => "paused".to_owned(),
        Status::Down if is_yet_to_start(world, id) => "about to start".to_owned(),
        Status::Down => "crashed".to_owned(),
    }
}

/// Whether a node is down only because the run begins: all of them start in the first instant.
pub fn is_yet_to_start(world: &World, id: NodeId) -> bool {
    world.status(id) == Status::Down
        && world.now_us() == 0
        && world.steps() < u64::from(world.nodes())
}

fn disk(view: &NodeView) -> Option<Disk> {
    /// The number of characters that fills the disk icon.
    const LETTERS_FULL: usize = 40;
    let mut words = String::new();
    let mut letters = 0;
    for field in view.fields.iter().filter(|field| field.stable) {
        letters += field.value.len();
        let _ = write!(
            words,
            "{}{} {}",
            if words.is_empty() { "On disk: " } else { ", " },
            field.name,
            field.value
        );
    }
    let level = u8::try_from(1 + letters * 7 / LETTERS_FULL).unwrap_or(8).min(8);
    (!words.is_empty()).then(|| Disk { level, words: words.into() })
}
