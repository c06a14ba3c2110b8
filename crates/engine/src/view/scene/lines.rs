//! People who wait in line.

use super::Piece;
use crate::sim::NodeId;
use crate::view::Tone;

described! {
    /// Lines that lead to their desks. It takes the whole picture.
    Lines {
        /// The nodes that people come from, each with a few words.
        sources: Vec<(NodeId, String)>,
        /// Each desk with its own line.
        lines: Vec<Line>,
        /// The one line that all desks serve, if they do, from its head.
        shared: Option<Vec<Piece>>,
        /// The last few who were sent away, and a few words on how many were.
        turned_away: (Vec<Piece>, String),
        /// What the colors mean.
        legend: Vec<(Tone, String)>,
    }
}

described! {
    /// A desk and its line.
    Line {
        /// The node that serves.
        node: NodeId,
        /// A few words on how it works: "70% speed".
        note: String,
        /// Who is at the desk.
        served: Option<Piece>,
        /// Who waits, from the head of the line.
        waiting: Vec<Piece>,
        /// How many may wait; `None` for any number.
        room: Option<usize>,
    }
}
