//! What the reader may set, and what a client may ask.

use engine::sim::tuning::SIZE;
use engine::sim::{ArgumentKind, Commands, Params, Request, Tuning, params};

/// The posts of one author are read in the order in which they were written.
pub const FIFO_ORDER: &str = "fifo-order";
/// Every post is read after all that its author had read.
pub const CAUSAL_ORDER: &str = "causal-order";
/// All nodes read in one order.
pub const TOTAL_ORDER: &str = "total-order";

/// In which order posts are read.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Order {
    AtOnce,
    Fifo,
    Causal,
    Sequencer,
    Acknowledgements,
}

impl Order {
    /// In the order of the choices.
    const ALL: [Order; 5] =
        [Order::AtOnce, Order::Fifo, Order::Causal, Order::Sequencer, Order::Acknowledgements];

    /// Whether it promises that an author's posts stay in order.
    pub fn is_fifo(self) -> bool {
        matches!(self, Order::Fifo | Order::Causal | Order::Acknowledgements)
    }
    /// Whether it promises that a post comes after what its author had read.
    pub fn is_causal(self) -> bool {
        matches!(self, Order::Causal | Order::Acknowledgements)
    }
    /// Whether it promises that all nodes read in one order.
    pub fn is_total(self) -> bool {
        matches!(self, Order::Sequencer | Order::Acknowledgements)
    }
}

params! {
    /// When a node may read a post that has arrived.
    ORDER = order("Order of posts"):
        choice ["at once", "FIFO", "causal", "total, by a sequencer", "total, by acknowledgements"],
        default "causal";

    /// Node 1 writes “I do.” as soon as it has read a post that ends with a question mark.
    pub ANSWERS = answers("Node 1 answers questions"): toggle, default on;

    /// A node reads a post only after all earlier posts by the same author. Without this rule two
    /// posts by one author may swap places.
    pub AUTHORS_ORDER = authors_order("Wait for the author's earlier posts"):
        rule protects FIFO_ORDER;

    /// A node reads a post only after everything that its author had read before writing it.
    /// Without this rule an answer may come before its question.
    pub WAIT_FOR_CAUSES = wait_for_causes("Wait for what the author had read"):
        rule protects CAUSAL_ORDER;

    /// A node reads the posts in the order of their numbers. Without this rule it reads them as
    /// they arrive, and others may read them in another order.
    pub FOLLOW_NUMBERS = follow_numbers("Follow the sequencer's numbers"):
        rule protects TOTAL_ORDER;

    /// A node reads the post with the lowest Lamport stamp only when every other node has sent it a
    /// higher stamp. Without this rule a post with a lower stamp may still be on its way.
    pub HEAR_FROM_ALL = hear_from_all("Wait until all have acknowledged"):
        rule protects TOTAL_ORDER;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "order"]).with_live(&["answers"]);

/// The order that the reader has chosen.
pub fn order(params: &Params) -> Order {
    Order::ALL.get(params.choice(ORDER)).copied().unwrap_or(Order::AtOnce)
}

/// The longest post, in characters: it has to fit into a table.
const TEXT_MAX: usize = 24;

/// What a client asks: write this to the group.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Write(pub String);

impl Commands for Write {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "post",
        "Write a post",
        "The node sends this to all. If it ends with a question mark, node 1 answers it.",
        |given| match given.text(0).trim() {
            text if (1..=TEXT_MAX).contains(&text.chars().count()) => Ok(Write(text.to_owned())),
            _ => Err(format!("Type a post of 1 to {TEXT_MAX} characters.")),
        },
    )
    .taking(&[("text", ArgumentKind::Text { default: "Who has the keys?" })])];

    fn in_words(&self) -> Option<String> {
        Some(format!("post “{}”", self.0))
    }
}
