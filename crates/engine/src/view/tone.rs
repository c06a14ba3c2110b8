//! Color by meaning.

/// A semantic color. The page pairs each with a shape or glyph, so color is never the only cue.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Tone {
    /// Nothing special.
    #[default]
    Neutral,
    /// Leader, primary, coordinator, lock holder.
    Leader,
    /// Asking to become one; a proposal under way.
    Candidate,
    /// Follower, replica, acceptor at rest.
    Follower,
    /// Settled: committed, decided, acknowledged.
    Good,
    /// Waiting, uncertain, not yet committed.
    Pending,
    /// Wrong, rejected, lost.
    Bad,
    /// One of several groups (terms, values, partitions) that are told apart by number.
    Series(u8),
}
