//! What the stage shows, as data rebuilt once per event. Holds positions and text, but no DOM
//! elements or pointer state.

mod arrows;
mod board;
mod bursts;
mod calls;
mod cuts;
mod links;
mod losses;
mod messages;
mod motion;
mod nodes;
pub mod spoken;
mod spot;
mod spots;
mod tags;
mod tolls;

pub use bursts::Burst;
pub use calls::CallPicture;
pub use links::{LinkPicture, conditions_in_short, is_parted};
pub use losses::LossPicture;
pub use messages::{MarkPicture, MessagePicture, Pill};
pub use motion::Going;
pub use nodes::{NodePicture, Ring, Sign, is_yet_to_start, note};
pub use spot::{DOT, Spot};
pub use tags::Tag;

use super::arrangement::Arrangement;
use super::room::Room;
use super::routes::Routes;
use crate::action::{Highlight, Selected};
use crate::run::Run;
use engine::sim::scene::{Cargo, Drawing, Look, Scene, Staging};
use engine::sim::sorted::sort_by_key;
use engine::sim::{MessageId, Timeline};
use lessons::story::Part;
use std::rc::Rc;

/// With more messages than this in flight, most of them are drawn together, as a swarm of dots.
const ELEMENTS_MAX: usize = 48;
/// How many messages of a swarm the keyboard reaches: those that arrive next. The list has the rest.
const SWARM_STOPS: usize = 3;

/// Everything on the stage.
#[derive(Clone)]
pub struct Picture {
    /// What it was made from: the run at its last event.
    pub key: Key,
    /// What the algorithm's drawings showed when it was made.
    pub scene: Rc<Scene>,
    /// The nodes, by id.
    pub nodes: Vec<Rc<NodePicture>>,
    /// The timer that is drawn at each of them.
    pub rings: Vec<Option<Ring>>,
    /// The links that are drawn one by one.
    pub links: Vec<LinkPicture>,
    /// The messages in flight, by id.
    pub messages: Vec<MessagePicture>,
    /// Positions in `messages`, in the order in which they arrive. Held ones last.
    pub arrivals: Vec<usize>,
    /// The messages that are named, the most important first.
    pub bursts: Vec<Burst>,
    /// The tones of the messages that have no element of their own.
    pub swarm: Vec<&'static str>,
    /// How many messages are in flight, drawn or not.
    pub in_flight: usize,
    /// Whether every message waits for the reader, so that none is held back in particular.
    pub is_manual: bool,
    /// The last few messages that never arrived.
    pub losses: Vec<LossPicture>,
    /// What each fault has lost, in words at its place.
    pub lost: Vec<Tag>,
    /// The marks and the words that were shown last, once there are none. They fade away.
    pub faded: Option<Rc<(Vec<LossPicture>, Vec<Tag>)>>,
    /// The count of the largest pile of messages that wait at a node.
    pub pile: Option<Tag>,
    /// The setting that the reader has changed last.
    pub setting: Option<Tag>,
    /// What clients have asked, and what they were told.
    pub calls: Vec<CallPicture>,
    /// The group of each node; empty when there is no partition.
    pub groups: Vec<u8>,
    /// The tags of `scene`.
    tags: Vec<Tag>,
    /// What all that stands still leaves for messages.
    room: Room,
}

/// A picture's cache key.
#[derive(Clone, PartialEq)]
pub struct Key {
    /// The run up to its last event.
    pub run: Run,
    /// How the nodes stand.
    pub arranged: Rc<Arrangement>,
    /// What the reader has selected.
    pub selected: Option<Selected>,
    /// What the reader should click next.
    pub targeted: Option<Selected>,
    /// The nodes that stand out.
    pub highlight: Highlight,
    /// The message under the pointer.
    pub pointed: Option<Selected>,
}

impl Key {
    /// Whether the reader's attention is on a thing, or should be.
    pub fn singles_out(&self, thing: Selected) -> bool {
        [self.selected, self.targeted, self.pointed].contains(&Some(thing))
    }
}

/// Builds the picture. `before` is the previous one, which supplies unchanged parts and message
/// positions.
pub fn paint(key: Key, timeline: &Timeline, before: Option<&Picture>) -> Picture {
    let world = timeline.clock().world();
    let scene = Rc::new(shown_scene(&key.run, &key.arranged));
    let (nodes, rings) = nodes::paint_nodes(&key, timeline, &scene);
    // A picture of another cluster says nothing about this one.
    let before = before.filter(|before| before.nodes.len() == nodes.len());
    let routes = Routes::across(&key.arranged, &scene);
    let cuts = cuts::Cuts::of(timeline);
    let (mut messages, in_flight) =
        messages::paint_messages(&key, routes.as_ref(), &scene, world, &cuts, before);
    let mut arrivals: Vec<usize> = (0..messages.len()).collect();
    sort_by_key(&mut arrivals, |at| messages.get(*at).map(|message| message.flight.ends_us));
    let mut swarm = Vec::new();
    for (turn, at) in arrivals.iter().enumerate() {
        let Some(message) = messages.get_mut(*at) else { continue };
        message.has_element = in_flight <= ELEMENTS_MAX
            || key
                .run
                .featured
                .as_ref()
                .is_some_and(|featured| featured.contains(&message.mark.id))
            || turn < SWARM_STOPS
            || key.singles_out(Selected::Message(message.mark.id));
        if !message.has_element && !swarm.contains(&message.mark.tone) {
            swarm.push(message.mark.tone);
        }
    }
    swarm.sort_unstable();

    let links = links::paint_links(&key, timeline, &scene, &messages);
    let mut room = Room::new(&key.arranged, &scene);
    let tags = tags::place_tags(&key.arranged, &scene, &links, &mut room);
    let has_callers = key.run.draws(Part::Callers);
    let calls =
        if has_callers { calls::paint_calls(&key, timeline, &mut room) } else { Vec::new() };
    let (losses, lost) =
        losses::paint_losses(&key, timeline, &scene, routes.as_ref(), &cuts, before, &mut room);
    let is_clear = losses.is_empty() && lost.is_empty();
    let faded = before.filter(|_| is_clear).and_then(|before| losses::faded(before, &key));
    let is_whole = key.run.trimming.is_none();
    let pile = is_whole.then(|| tags::pile(&key.arranged, world, &mut room)).flatten();
    let setting = is_whole.then(|| tags::setting(&key, timeline, &mut room)).flatten();

    let mut picture = Picture {
        bursts: Vec::new(),
        is_manual: timeline.clock().is_manual(),
        groups: if key.run.has_eyes() { Vec::new() } else { key.arranged.shown_groups(world) },
        links,
        losses,
        lost,
        faded,
        pile,
        setting,
        calls,
        tags,
        room,
        key,
        scene,
        nodes,
        rings,
        messages,
        arrivals,
        swarm,
        in_flight,
    };
    picture.bursts = picture.find_bursts(before);
    picture
}

/// What the algorithm's drawings show at the present moment, if the stage has made room for any.
pub fn scene(arranged: &Arrangement, timeline: &Timeline) -> Scene {
    let world = timeline.clock().world();
    if arranged.staging == Staging::default() {
        return Scene::default();
    }
    world.algorithm().scene(world, &timeline.record().trace, timeline.now_us())
}

/// That scene as a run's page shows it: trimmed for a story, and with the caption's subjects marked.
pub fn shown_scene(run: &Run, arranged: &Arrangement) -> Scene {
    let timeline = run.timeline();
    let whole = scene(arranged, &timeline);
    match &run.trimming {
        Some(trimming) => trimming.scene(whole, timeline.clock().world()),
        None => run.subjects.marked(whole),
    }
}

/// The look that a scene gives a node or a message.
fn look_of<Id: PartialEq>(looks: &[(Id, Look)], id: &Id) -> Look {
    looks.iter().find(|(other, _)| other == id).map(|(_, look)| look.clone()).unwrap_or_default()
}

/// Whether a drawing has nodes that can be pressed, and messages can be drawn between.
pub fn has_nodes(drawing: &Drawing) -> bool {
    match drawing {
        Drawing::Row(parts) => parts.iter().any(|(_, part)| has_nodes(part)),
        Drawing::Bits(bits) => bits.nodes.is_some(),
        Drawing::Ballots(_) | Drawing::Bins(_) | Drawing::Lines(_) => true,
        Drawing::Dial(_)
        | Drawing::Lanes(_)
        | Drawing::Level(_)
        | Drawing::Log(_)
        | Drawing::Pile(_)
        | Drawing::Plot(_)
        | Drawing::Ribbons(_)
        | Drawing::Ring(_)
        | Drawing::Rounds(_)
        | Drawing::Sheet(_)
        | Drawing::Slots(_)
        | Drawing::Switch(_)
        | Drawing::Table(_)
        | Drawing::Tape(_)
        | Drawing::Windows(_)
        | Drawing::Blank => false,
    }
}

impl Picture {
    /// The tags of its own scene, or of a later one.
    pub fn tags(&self, scene: &Scene) -> Vec<Tag> {
        if std::ptr::eq(scene, &*self.scene) {
            return self.tags.clone();
        }
        let arranged = &*self.key.arranged;
        tags::place_tags(arranged, scene, &self.links, &mut Room::new(arranged, scene))
    }

    /// The position of a message in `messages`.
    pub fn position(&self, id: MessageId) -> Option<usize> {
        self.messages.binary_search_by_key(&id, |message| message.flight.id).ok()
    }

    /// A message in flight.
    pub fn message(&self, id: MessageId) -> Option<&MessagePicture> {
        self.messages.get(self.position(id)?)
    }

    /// The messages that travel along the columns of a table, where no link runs.
    pub fn in_columns(&self) -> impl Iterator<Item = &MarkPicture> {
        let drawn = self.messages.iter().filter(|message| message.has_element);
        drawn.map(|message| &*message.mark).filter(|mark| self.is_in_column(mark))
    }

    fn is_in_column(&self, mark: &MarkPicture) -> bool {
        self.key.arranged.has_rows() && mark.wire.bow == 0.0
    }

    /// What rides on a message.
    pub fn cargo(&self, id: MessageId) -> Option<Cargo> {
        self.scene.cargo.iter().find(|(other, _)| *other == id).map(|(_, cargo)| *cargo)
    }

    /// The same picture with a message resting after this fraction of its wire. The next picture lets it
    /// go on from there.
    pub fn with_message_at(&self, id: MessageId, on_wire: f32) -> Picture {
        let mut picture = self.clone();
        if let Some(message) = self.position(id).and_then(|at| picture.messages.get_mut(at)) {
            let (first, last) = message.mark.label_span;
            let progress = (on_wire - first) / (last - first).max(0.01);
            // At exactly 0, it would count as not having set out.
            message.motion.rest_at(progress.clamp(0.001, 1.0));
        }
        picture
    }

    /// Messages in flight in the order in which they arrive; held ones last.
    pub fn arriving(&self) -> impl Iterator<Item = &MessagePicture> {
        self.arrivals.iter().filter_map(|at| self.messages.get(*at))
    }
}
