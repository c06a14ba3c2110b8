//! An algorithm's idea, drawn on the stage: general drawings, described as plain data.
//!
//! A [`Staging`] says how much room the drawings need, and stays the same while a run plays. A
//! [`Scene`] says what they show at one moment. Neither knows a place on a screen.
//!
//! ```
//! use engine::sim::scene::{Fill, Piece, Scene, Seat, Slots};
//! use engine::sim::{NodeId, Tone};
//!
//! let vote = |voter: u16| Piece::new(voter, voter, Tone::Candidate).filled_if(voter < 2, Fill::Empty);
//! let votes = Slots::default().label("2 of 5, needs 3").pieces(Vec::from_iter((0..5).map(vote)));
//! let mut scene = Scene::default();
//! scene.put(Seat::Node(NodeId(0)), votes.needs(3_usize));
//! assert_eq!(scene.drawings.len(), 1);
//! ```

/// Declares a struct that starts from its default, and has a method to set each field.
macro_rules! described {
    ($(#[$about:meta])* $name:ident { $($(#[$doc:meta])* $field:ident: $type:ty,)* }) => {
        $(#[$about])*
        #[derive(Clone, PartialEq, Debug, Default)]
        pub struct $name {
            $($(#[$doc])* pub $field: $type,)*
        }

        impl $name {
            $(
                $(#[$doc])*
                #[must_use]
                pub fn $field(mut self, $field: impl Into<$type>) -> Self {
                    self.$field = $field.into();
                    self
                }
            )*
        }
    };
}

mod amounts;
mod arrow;
mod ballots;
mod bits;
mod clocks;
mod gauge;
mod headline;
mod knob;
mod lines;
mod look;
mod piece;
mod plot;
mod ribbons;
mod ring;
mod rounds;
mod slots;
mod tape;
mod windows;

pub use amounts::{Level, Pile, Sheet, Switch};
pub use arrow::Arrow;
pub use ballots::{Ballots, Letter, Voter};
pub use bits::{BitKey, Bits};
pub use clocks::{Band, Dial, Lanes, Pin};
pub use gauge::Gauge;
pub use headline::Headline;
pub use knob::{Grip, Knob, Press, Slider, Stop, Typing};
pub use lines::{Line, Lines};
pub use look::{Look, Symbol};
pub use piece::{Fill, Piece};
pub use plot::{Marker, Outage, Plot, Stroke};
pub use ribbons::{Ribbon, Ribbons};
pub use ring::{Bin, Bins, Ring};
pub use rounds::{Passage, Round, Rounds, Transit};
pub use slots::{Log, Slots, Table};
pub use tape::{Bracket, Tape};
pub use windows::{Window, Windows};

use super::{Documents, Tone};
use crate::sim::{MessageId, NodeId};

described! {
    /// The room that an algorithm's drawings need. A stage that lacks it shows plain nodes.
    #[non_exhaustive]
    Staging {
        /// Where the nodes stand, if a drawing depends on that.
        plan: Plan,
        /// The room at each node.
        seats: Seats,
        /// The room for drawings of the whole cluster.
        board: Board,
        /// Whether a line at the top is kept for [`Scene::headline`].
        has_headline: bool,
        /// Whether the scene has knobs or a legend, which stand in a row below it.
        has_knobs: bool,
        /// Whether a [`Board::Whole`] draws each message, so that the run must leave time to follow it.
        draws_messages: bool,
        /// Whether the cards of a few nodes grow with the stage, with their drawings inside.
        grows: bool,
        /// The height that [`Scene::strip`] asks for; 0 if there is none.
        strip: u16,
        /// Whether a row for [`Seat::Clients`] stands above those of [`Board::Across`].
        has_clients: bool,
        /// The height above the lanes of [`Board::Across`] for the words that head their columns.
        heading: u16,
        /// Links that few runs use, the smaller node first. The nodes stand as if they weren't there.
        spare_links: Vec<(NodeId, NodeId)>,
    }
}

/// Where the nodes stand. Those of a fixed plan stay there in a partition.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub enum Plan {
    /// Wherever their [`Layout`](super::Layout) has the most room.
    #[default]
    Free,
    /// In one row by their numbers, each at the head of its column of a [`Board::Under`].
    Row,
    /// On a circle, each at this place from 0 to 1, clockwise from the top. The places rise.
    Circle(Vec<f64>),
    /// In boxes. The engine gives a store this plan while it has regions or customers.
    Places(Places),
}

/// The boxes of a [`Plan::Places`].
#[derive(Clone, PartialEq, Debug)]
pub struct Places {
    /// The nodes in each box. Those after the last of them are not drawn.
    pub groups: Vec<Vec<NodeId>>,
    /// Whether the boxes are regions, and need room for their names.
    pub are_regions: bool,
    /// Whether they need room for a customer.
    pub has_customers: bool,
}

/// Where a node's drawings are.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub enum Seats {
    /// It has none.
    #[default]
    None,
    /// In its card, in about this width and height of CSS pixels.
    Inside(u16, u16),
    /// In one long row. With [`Board::Across`], each node stands at the start of its lane. Without it,
    /// the row hangs outside the node's card.
    Rows,
    /// Above or below its card, away from the links, in up to this width and about this height. Where
    /// a link would cross them there, they are in the card.
    Outside(u16, u16),
}

/// Where the drawings of the whole cluster are.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub enum Board {
    /// There are none.
    #[default]
    None,
    /// Below the nodes, about this high.
    Below(u16),
    /// They take the whole picture, and the network is one click away.
    Whole,
    /// To the right of the nodes, about this wide.
    Right(u16),
    /// Across all [`Seats::Rows`], so that a lane begins at its node.
    Across,
    /// Below the nodes, which keep this height. The drawings take the rest.
    Under(u16),
}

/// Where a drawing sits.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Seat {
    /// At a node, where [`Seats`] says.
    Node(NodeId),
    /// On the [`Board`].
    Board,
    /// Behind the nodes of a [`Plan::Circle`], for the [`Ring`] that they stand on.
    Floor,
    /// In the middle of the link between two nodes.
    Link(NodeId, NodeId),
    /// In a row above the nodes' rows, for a [`Log`] of what clients were told. Its note heads them
    /// all, and every log then has a piece in each of its columns.
    Clients,
}

/// What rides on a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cargo {
    /// This many coins.
    Coins(usize),
    /// A flag.
    Flag,
    /// A tag that gives it away as a lie.
    Lie,
}

macro_rules! drawings {
    (on every page: $($common:ident)*; declared: $($declared:ident)*;) => {
        drawings!(@enum $($common)* $($declared)*);

        /// The kinds of [`Drawing`] whose code loads only with the topics that declare them. Every
        /// page can draw the others.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum DrawingKind {
            $(
                #[doc = concat!("[`", stringify!($declared), "`].")]
                $declared,
            )*
        }

        impl DrawingKind {
            /// Every kind, in the order of the variants.
            pub const ALL: &[DrawingKind] = &[$(DrawingKind::$declared),*];
        }

        impl Drawing {
            /// What a topic must declare to draw this. `None` for a row, whose parts have their own.
            pub fn kind(&self) -> Option<DrawingKind> {
                match self {
                    $(Drawing::$declared(_) => Some(DrawingKind::$declared),)*
                    $(Drawing::$common(_))|* | Drawing::Row(_) | Drawing::Blank => None,
                }
            }
        }
    };
    (@enum $($kind:ident)*) => {
        /// One of the general drawings.
        #[derive(Clone, PartialEq, Debug)]
        pub enum Drawing {
            $(
                #[doc = concat!("[`", stringify!($kind), "`].")]
                $kind($kind),
            )*
            /// Several side by side, each with its share of the width.
            Row(Vec<(u8, Drawing)>),
            /// Room that is kept free.
            Blank,
        }

        $(
            impl From<$kind> for Drawing {
                fn from(drawing: $kind) -> Self {
                    Drawing::$kind(drawing)
                }
            }
        )*
    };
}

drawings! {
    on every page: Lanes Level Log Slots Switch Table;
    declared: Ballots Bins Bits Dial Lines Pile Plot Ribbons Ring Rounds Sheet Tape Windows;
}

impl Drawing {
    /// The parts of a row, and of the rows in it, from the left. Any other drawing is its only part.
    pub fn parts(&self) -> Vec<&Drawing> {
        let Drawing::Row(row) = self else { return vec![self] };
        let mut parts = Vec::new();
        for (_, part) in row {
            parts.append(&mut part.parts());
        }
        parts
    }
}

described! {
    /// Nodes that belong together, such as a majority.
    Region {
        /// Its nodes.
        nodes: Vec<NodeId>,
        /// Its color.
        tone: Tone,
        /// What they share, in a few words.
        label: String,
    }
}

/// What the drawings show at one moment.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Scene {
    /// What is at stake. It needs [`Staging::has_headline`].
    pub headline: Option<Headline>,
    /// The drawings. Those of one seat stand below each other.
    pub drawings: Vec<(Seat, Drawing)>,
    /// A heading and a drawing that explain the rest, such as a history. They stand at the bottom of the
    /// stage, and the cards shrink for them. A very low stage leaves them out.
    pub strip: Option<(String, Drawing)>,
    /// Texts that the reader types into. Each covers the drawings of its node.
    pub documents: Option<Documents>,
    /// What points from node to node. The first labels get the room.
    pub arrows: Vec<Arrow>,
    /// What is drawn around nodes.
    pub regions: Vec<Region>,
    /// The links that are not in use, the smaller node first. They are drawn only in an unusual state.
    pub idle_links: Vec<(NodeId, NodeId)>,
    /// What has gone wrong at a node, in at most six words: "read 1, should be 7".
    pub harms: Vec<(NodeId, String)>,
    /// What rides on messages in flight.
    pub cargo: Vec<(MessageId, Cargo)>,
    /// The nodes that don't look as their roles say.
    pub node_looks: Vec<(NodeId, Look)>,
    /// The messages in flight that don't look as their kinds say.
    pub message_looks: Vec<(MessageId, Look)>,
    /// What the looks of pieces mean here: a sample of each, with its meaning as its text.
    pub legend: Vec<Piece>,
    /// What the reader can do on the picture.
    pub knobs: Vec<Knob>,
    /// Whether it changes between two events, as a clock does. It is then drawn in every frame.
    pub flows: bool,
    /// Whether the drawings at nodes take the place of their badges, which are only as new as the last event.
    pub replaces_badges: bool,
}

impl Scene {
    /// Adds a drawing.
    pub fn put(&mut self, seat: Seat, drawing: impl Into<Drawing>) {
        self.drawings.push((seat, drawing.into()));
    }
    /// The drawings of one seat, from the top.
    pub fn at(&self, seat: Seat) -> impl Iterator<Item = &Drawing> {
        self.drawings.iter().filter(move |(other, _)| *other == seat).map(|(_, drawing)| drawing)
    }
}
