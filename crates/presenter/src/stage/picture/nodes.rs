//! The nodes of a picture: what each shows, and its description.

use super::messages::is_waiting;
use super::{Key, look_of};
use crate::action::Selected;
use crate::stage::card::{Card, shortened};
use crate::stage::geometry::{Point, degrees};
use crate::stage::repair::is_repaired_since;
use crate::stage::trimming::Trimming;
use crate::tone::{status_name, tone_name};
use engine::sim::scene::{Drawing, Scene, Seat, Seats, Symbol};
use engine::sim::{
    Figure, Items, NodeId, NodeView, Role, RoleKind, Status, Timeline, Tone, World, capital,
};
use lessons::story::Part;
use lessons::typeset::text_width;
use std::fmt::Write as _;
use std::rc::Rc;

/// What stands at the corner of a node's card, so that color is never the only sign.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Sign {
    /// A crown.
    Leader,
    /// An exclamation mark.
    Trouble,
    /// Two bars.
    Paused,
    /// A cross.
    Down,
    /// What the scene has chosen.
    Symbol(Symbol),
}

/// A node.
#[derive(Clone, PartialEq, Debug)]
pub struct NodePicture {
    /// The node's id.
    pub id: NodeId,
    /// Its middle.
    pub at: Point,
    /// Its size.
    pub card: Card,
    /// Its name, as far as it fits.
    pub name: String,
    /// The picture of its kind, if it fits beside the name.
    pub figure: Option<Figure>,
    /// `data-role`.
    pub role: &'static str,
    /// `data-state`.
    pub state: &'static str,
    /// The sign at its corner.
    pub sign: Option<Sign>,
    /// Its state, line by line.
    pub lines: Vec<String>,
    /// The small things that it holds.
    pub items: Vec<Items>,
    /// Whether a timer is drawn at its corner.
    pub has_ring: bool,
    /// Where its link to the node that it points at leaves it, seen from its middle, and the direction
    /// in degrees.
    pub points: Option<(Point, i16)>,
    /// Whether the reader has selected it.
    pub selected: bool,
    /// Whether the reader should click it next.
    pub targeted: bool,
    /// Whether the page is talking about other nodes.
    pub dimmed: bool,
    /// Whether a violated invariant names it, until a repair. Not if the scene tags a harm itself.
    pub witness: bool,
    /// Whether the keyboard reaches it by Tab; the others by arrow keys.
    pub tab_stop: bool,
    /// A one-sentence description.
    pub words: Rc<str>,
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
    scene: &Scene,
) -> (Vec<Rc<NodePicture>>, Vec<Option<Ring>>) {
    let world = timeline.clock().world();
    key.arranged
        .nodes()
        .map(|id| {
            let (node, ring) = paint_node(key, world, id, scene);
            let violations = timeline.violations().iter();
            let violations = violations.filter(|one| !timeline.was_never_promised(one));
            let mut own = violations.filter(|violation| violation.broken.nodes.contains(&id));
            let witness = scene.harms.is_empty()
                && key.run.draws(Part::Harms)
                && own.any(|violation| !is_repaired_since(violation.step, timeline));
            let node = NodePicture { witness, ..node };
            match &key.run.trimming {
                Some(trimming) => (Rc::new(trimmed(node, trimming, world)), ring),
                None => (Rc::new(node), ring),
            }
        })
        .unzip()
}

/// A node in a story. Whatever else is left out, it says that it has crashed or is paused.
fn trimmed(mut node: NodePicture, trimming: &Trimming, world: &World) -> NodePicture {
    if trimming.trim.has_phones {
        node.figure = node.figure.and(Some(Figure::Phone));
    }

    let plain = tone_name(Tone::Neutral);
    if trimming.hides(node.id) {
        return NodePicture {
            role: plain,
            state: "unknown",
            sign: None,
            lines: Vec::new(),
            items: Vec::new(),
            points: None,
            words: node.name.as_str().into(),
            ..node
        };
    }
    if trimming.has(Part::Roles) && trimming.has(Part::Badges) {
        let lines = node.lines.iter().map(|line| trimming.trim.label(line).0).collect();
        return NodePicture { lines, ..node };
    }

    let algorithm = world.algorithm();
    let is_up = world.status(node.id) == Status::Up;
    let has_role = trimming.has(Part::Roles) || !is_up;
    let labeled = |is_shown, text: String| {
        if is_shown { trimming.trim.label(&text).0 } else { String::new() }
    };
    let role = algorithm.role(world, node.id).unwrap_or_default();
    let role = labeled(has_role, note(world, node.id, &role));
    let badge = labeled(trimming.has(Part::Badges), algorithm.view(world, node.id).badge);
    NodePicture {
        role: if has_role { node.role } else { plain },
        sign: node.sign.filter(|_| has_role),
        lines: node.card.state(&role, &badge, true),
        items: if trimming.has(Part::Seats) { node.items.clone() } else { Vec::new() },
        points: None,
        ..node
    }
}

fn paint_node(key: &Key, world: &World, id: NodeId, scene: &Scene) -> (NodePicture, Option<Ring>) {
    let (arranged, status, algorithm) = (&*key.arranged, world.status(id), world.algorithm());
    let is_drawn = scene.at(Seat::Node(id)).next().is_some();
    let card = if is_drawn { arranged.card } else { arranged.card.without_drawings() };
    let (names, at) = (arranged.names, arranged.place(id));
    let role = algorithm.role(world, id).unwrap_or_default();
    let look = look_of(&scene.node_looks, &id);
    // No color hides that something is wrong.
    let tone = look.tone.filter(|_| role.tone != Tone::Bad).unwrap_or(role.tone);
    let view = if card.has_name() { algorithm.view(world, id) } else { NodeView::default() };
    let armed = view
        .countdown
        .filter(|_| status != Status::Down && !look.hides_timer && key.run.draws(Part::Timers))
        .and_then(|code| world.slot(id)?.timers().find(|timer| timer.code == code));
    let ring = armed.map(|timer| Ring { set_us: timer.set_us, due_us: timer.due_us });
    let idle = is_yet_to_start(world, id);
    let observed = look.role.filter(|_| status == Status::Up && role.tone != Tone::Bad);
    let mut note = observed.map_or_else(|| note(world, id, &role), str::to_owned);
    if status == Status::Paused {
        let waits =
            world.in_flight().filter(|flight| flight.id.to == id && is_waiting(world, flight));
        if let unread @ 1.. = waits.count() {
            let _ = write!(note, " ({unread} unread)");
        }
    }
    let items = if card.overhang > 0.0 { algorithm.holds(world, id) } else { Vec::new() };
    let mut words = format!("{}, {note}", capital(&names.full(id)));
    if !view.badge.is_empty() {
        let _ = write!(words, ", {}", view.badge);
    }
    for items in &items {
        let _ = write!(words, ", {items}");
    }
    let name = if card.has_name() { names.title(id) } else { names.short(id) };
    let repeats_name = name.split(' ').any(|word| word.eq_ignore_ascii_case(&note));
    // "busy" adds nothing to "6 busy".
    let repeats_badge =
        view.badge.trim_start_matches(|sign: char| sign.is_ascii_digit()).trim() == note;
    let is_plain = matches!(role.tone, Tone::Neutral | Tone::Follower | Tone::Series(_));
    let role_first = status != Status::Up || !is_plain;
    let beside = if card.is_upright() { 0.0 } else { card.figure + 5.0 };
    let has_figure =
        card.figure > 0.0 && text_width(&name, card.title) + beside <= card.width - 6.0;
    let is_replaced = is_drawn && scene.replaces_badges;
    let is_repeated =
        arranged.seat(id).is_some() && (is_replaced || is_shown(&view.badge, scene, id));
    let node = NodePicture {
        id,
        at,
        card,
        name: shortened(&name, card.title, card.width - 2.0),
        figure: has_figure.then(|| names.figure(id)),
        role: tone_name(tone),
        state: if idle { "idle" } else { status_name(status) },
        sign: match status {
            Status::Down => (!idle).then_some(Sign::Down),
            Status::Up if tone == Tone::Bad => Some(Sign::Trouble),
            _ if let Some(symbol) = look.symbol => Some(Sign::Symbol(symbol)),
            Status::Paused if role.kind == RoleKind::Leader => Some(Sign::Leader),
            Status::Paused => Some(Sign::Paused),
            Status::Up if look.tone == Some(Tone::Leader) => Some(Sign::Leader),
            Status::Up => (role.kind == RoleKind::Leader).then_some(Sign::Leader),
        },
        lines: card.state(
            if repeats_name || repeats_badge { "" } else { &note },
            if is_repeated { "" } else { &view.badge },
            role_first,
        ),
        items,
        has_ring: ring.is_some(),
        points: view.points_at.filter(|to| *to != id && arranged.staging.seats == Seats::None).map(
            |to| {
                let (edge, _) = arranged.line(id, to);
                (edge.plus(-at.x, -at.y), degrees(at.direction(arranged.place(to))))
            },
        ),
        selected: key.selected == Some(Selected::Node(id)),
        targeted: key.targeted == Some(Selected::Node(id)),
        dimmed: key.highlight.dims(id),
        witness: false,
        tab_stop: id.0 == 0,
        words: words.into(),
    };
    (node, ring)
}

/// Whether one text of a node's drawings says what its badge says: most of the words, and every
/// number and name.
fn is_shown(badge: &str, scene: &Scene, node: NodeId) -> bool {
    let is_fact =
        |word: &&str| word.contains(|sign: char| sign.is_ascii_digit() || sign.is_uppercase());
    let says_it = |text: String| {
        let (said, missing): (Vec<_>, Vec<_>) =
            words(badge).partition(|word| words(&text).any(|other| other == *word));
        said.len() > missing.len() && !missing.iter().any(is_fact)
    };
    scene.at(Seat::Node(node)).flat_map(texts).any(says_it)
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// What is written in a drawing, as one text for each of its parts.
fn texts(drawing: &Drawing) -> Vec<String> {
    match drawing {
        Drawing::Slots(slots) => {
            let pieces = slots.pieces.iter().flat_map(|piece| [piece.text.as_str(), &piece.under]);
            vec![Vec::from_iter(pieces.chain([slots.label.as_str()])).join(" ")]
        }
        Drawing::Level(level) => vec![format!("{} {}", level.label, level.says)],
        Drawing::Pile(pile) => vec![pile.label.clone()],
        Drawing::Dial(dial) => vec![dial.label.clone()],
        Drawing::Row(parts) => parts.iter().flat_map(|(_, part)| texts(part)).collect(),
        Drawing::Ballots(_)
        | Drawing::Bins(_)
        | Drawing::Bits(_)
        | Drawing::Lanes(_)
        | Drawing::Lines(_)
        | Drawing::Log(_)
        | Drawing::Plot(_)
        | Drawing::Ribbons(_)
        | Drawing::Ring(_)
        | Drawing::Rounds(_)
        | Drawing::Sheet(_)
        | Drawing::Switch(_)
        | Drawing::Table(_)
        | Drawing::Tape(_)
        | Drawing::Windows(_)
        | Drawing::Blank => Vec::new(),
    }
}

/// What a node is, in a word or two.
pub fn note(world: &World, id: NodeId, role: &Role) -> String {
    match world.status(id) {
        Status::Up => role.label.to_string(),
        Status::Paused => "paused".to_owned(),
        Status::Down if is_yet_to_start(world, id) => "starting".to_owned(),
        Status::Down => "crashed".to_owned(),
    }
}

/// Whether a node is down only because the run begins: all of them start in the first instant.
pub fn is_yet_to_start(world: &World, id: NodeId) -> bool {
    world.status(id) == Status::Down
        && world.now_us() == 0
        && world.steps() < u64::from(world.nodes())
}
