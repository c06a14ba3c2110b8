//! How the kinds of messages and timers are named and drawn.

use super::Tone;

/// A kind of message, declared once by the algorithm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MessageKind {
    /// "RequestVote", as the paper writes it.
    pub name: &'static str,
    /// Two or three letters for the moving mark: "RV".
    pub short: &'static str,
    /// Color by meaning.
    pub tone: Tone,
    /// An answer is drawn hollow, a request filled.
    pub reply: bool,
    /// One sentence on what it is for.
    pub help: &'static str,
}

impl MessageKind {
    /// A request or a notification.
    pub const fn request(
        name: &'static str,
        short: &'static str,
        tone: Tone,
        help: &'static str,
    ) -> Self {
        MessageKind { name, short, tone, reply: false, help }
    }
    /// A reply.
    pub const fn reply(
        name: &'static str,
        short: &'static str,
        tone: Tone,
        help: &'static str,
    ) -> Self {
        MessageKind { name, short, tone, reply: true, help }
    }
}

/// A kind of timer, declared once by the algorithm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerInfo {
    /// "election timeout".
    pub name: &'static str,
    /// What the reader's command to fire it now is called: "time out now".
    pub action: &'static str,
}
