//! What the reader may set, and what a client may ask.

use engine::sim::tuning::SIZE;
use engine::sim::{Commands, Request, Tuning, params};

/// At most one node has the resource.
pub const MUTUAL_EXCLUSION: &str = "mutual-exclusion";

params! {
    /// How long a node keeps the resource.
    pub WORK = work_ms("Work"): 10..=5_000 ms, default 100;

    /// Each node asks for the resource again and again. You can tell any of them to ask at any
    /// time.
    pub ASKS = asks("Nodes ask on their own"): toggle, default on;

    /// How long a node goes without the resource, on average, if it asks on its own.
    pub PAUSE = pause_ms("Pause between requests"): 10..=5_000 ms, default 400;

    /// Messages are numbered, and one that overtook another waits for it. Without this rule an
    /// acknowledgement can overtake the request that its sender made earlier.
    pub IN_ORDER = in_order("Handle messages in the order of sending"):
        rule protects MUTUAL_EXCLUSION;

    /// A node takes the resource only when every other node has sent it a higher stamp than that of
    /// its request. Without this rule it knows nothing of requests that are still on their way.
    pub HEAR_FROM_ALL = hear_from_all("Wait for a later stamp from every node"):
        rule protects MUTUAL_EXCLUSION;

    /// Of two requests with the same stamp, the lower node's comes first. Without this rule both
    /// nodes think that they are first.
    pub BREAK_TIES = break_ties("Break ties by node"): rule protects MUTUAL_EXCLUSION;
}

pub(super) const TUNING: Tuning =
    Tuning::new(&[SIZE, "work_ms", "pause_ms"]).with_live(&["work_ms", "asks", "pause_ms"]);

/// What a client asks: work once with the resource.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Enter;

impl Commands for Enter {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "enter",
        "Ask for the resource",
        "The node asks all others, works with the resource when its turn comes, and then answers.",
        |_| Ok(Enter),
    )];

    fn in_words(&self) -> Option<String> {
        Some("take a turn with the resource".to_owned())
    }
}
