//! Practical Byzantine Fault Tolerance: Castro and Liskov, OSDI 1999, §4.
//!
//! ```text
//!   a request      ─▶ primary
//!   pre-prepare    primary ─▶ backups    "request r has number n"
//!   prepare        backups ─▶ all        "that is what the primary told me"     quorum: no other r has n in this view
//!   commit         all ─▶ all            "a quorum told me so"                  quorum: no other r has n in any view
//!   execute        in the order of n
//! ```
//!
//! A quorum is 2f + 1 of 3f + 1 replicas. When a request takes too long, the replicas change to a view
//! with the next primary, which has to carry over whatever may be executed already.
//!
//! One replica may lie. No keys are used here: a claim says whether its signatures would fit. A letter
//! is its own timestamp, so a client that asks again gets the same answer.

mod log;
mod params;
mod rules {
    pub mod lies;
    pub mod normal;
    pub mod view_change;
}
mod show;
mod spec;

use crate::common::letter::Letter;
use engine::sim::sorted::SortedMap;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Params, Protocol, Timers, list,
};
use log::{Certificate, Entry, Request, Slot, View};
pub use params::Append;
use rules::{lies, normal, view_change};

type Cx<'a> = Context<'a, Pbft>;
type This<'a> = Node<'a, Pbft>;

/// The protocol.
pub struct Pbft;

/// What a replica keeps. The paper assumes that it forgets nothing: one that does counts as faulty.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// v: its primary is node v mod n.
    pub view: View,
    /// Whether it has left the view before and waits for the primary of this one.
    pub is_changing: bool,
    /// Whether it is the primary of its view, and that has begun.
    pub is_primary: bool,
    /// What is known of each slot above the stable checkpoint, in each view.
    pub log: SortedMap<(Slot, View), Entry>,
    /// Slots up to this one are executed.
    pub executed: Slot,
    /// What the executed requests have written.
    pub text: Vec<Letter>,
    /// Requests of clients that are not executed yet, in order of arrival.
    pub pending: Vec<Letter>,
    /// The last stable checkpoint, which is the low-water mark h.
    pub checkpoint: Slot,
    /// The text there.
    pub checkpoint_text: Vec<Letter>,
    /// Checkpoints that others, or the node itself, have reached since.
    pub checkpoints: Vec<(Slot, NodeId, Vec<Letter>)>,
    /// View changes of others and of its own, for views that have not begun, by node.
    pub changes: Vec<(NodeId, Change)>,
    /// How the last view began that it has entered, for those that come later.
    pub opening: Option<Opening>,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Volatile {
    /// Clients that wait for an answer, with the letter that each asked for.
    pub clients: Vec<(Letter, CommandId)>,
    /// Whether the timer of a request runs.
    pub is_waiting: bool,
    /// The request that it runs for, unless it only runs for an open slot.
    pub timed: Option<Letter>,
    /// View changes since the last request was executed. Each doubles the patience.
    pub attempts: u32,
}

/// "I leave the view, and this is what I know to be prepared."
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Change {
    /// The view that should begin.
    pub view: View,
    /// The last stable checkpoint.
    pub checkpoint: Slot,
    /// The text there. The paper sends proof of its digest, and the state when it is asked for.
    pub text: Vec<Letter>,
    /// P: for each slot above, the last certificate.
    pub prepared: Vec<Certificate>,
}

/// How a view begins.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Opening {
    /// Which.
    pub view: View,
    /// V: a quorum of view changes.
    pub changes: Vec<(NodeId, Change)>,
    /// O: what follows from them, proposed again.
    pub proposals: Vec<(Slot, Request)>,
}

/// What a vote is about.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Proposal {
    /// v.
    pub view: View,
    /// n.
    pub slot: Slot,
    /// What the paper sends as a digest.
    pub request: Request,
}

/// What replicas send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// A client wants a letter appended.
    #[request("R", Neutral)]
    #[says((letter) => "Request: append {letter}")]
    #[label((letter) => "Append {letter}")]
    Request(Letter),
    /// The primary gives a request its number.
    #[request("PP", Leader, name = "Pre-Prepare")]
    #[says((proposal) => "Pre-Prepare: {}", proposal.in_words())]
    #[label((proposal) => "Pre-prepare {}", proposal.request)]
    PrePrepare(Proposal),
    /// A backup tells the others what the primary told it.
    #[request("P", Candidate)]
    #[says((proposal) => "Prepare: {}", proposal.in_words())]
    #[label((proposal) => "Prepare {}", proposal.request)]
    Prepare(Proposal),
    /// A replica knows that a quorum was told the same.
    #[request("C", Good)]
    #[says((proposal) => "Commit: {}", proposal.in_words())]
    #[label((proposal) => "Commit {}", proposal.request)]
    Commit(Proposal),
    /// The state of a replica after this many requests.
    #[request("CP", Neutral)]
    #[says((slot, state) => "Checkpoint: after slot {slot} the text is {}", text(state))]
    #[label((slot, _) => "Checkpoint {slot}")]
    Checkpoint(Slot, Vec<Letter>),
    /// A replica wants the next primary, and shows what it has prepared.
    #[request("VC", Bad, name = "View-Change")]
    #[says(
        (change) => "View-Change to view {}, prepared: {}",
        change.view,
        change.prepared_in_words()
    )]
    #[label((change) => "Change to view {}", change.view)]
    ViewChange(Change),
    /// The next primary begins its view, and carries over what may be executed already.
    #[request("NV", Leader, name = "New-View")]
    #[says((opening) => "New-View {}, carried over: {}", opening.view, opening.carried_in_words())]
    #[label((opening) => "New view {}", opening.view)]
    NewView(Opening),
}

impl Proposal {
    fn in_words(&self) -> String {
        format!("slot {} holds {}, view {}", self.slot, self.request, self.view)
    }
}

impl Change {
    fn prepared_in_words(&self) -> String {
        let each = self.prepared.iter().map(|one| format!("{} in slot {}", one.request, one.slot));
        list(each, "nothing")
    }
}

impl Opening {
    fn carried_in_words(&self) -> String {
        let each = self.proposals.iter().map(|(slot, request)| format!("{request} in slot {slot}"));
        list(each, "nothing")
    }
}

/// What replicas wait for: that a request is executed, or that a view begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
#[timer("patience", "distrust the primary now")]
pub struct Patience;

/// The primary of a view: "p = v mod |R|" (§4).
pub fn primary(view: View, replicas: u16) -> NodeId {
    NodeId(u16::try_from(view % u32::from(replicas.max(1))).unwrap_or(0))
}

impl Protocol for Pbft {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Patience;
    type Command = Append;
    type Ghost = spec::Ghost;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 6;

    /// Views only rise, and within one a slot only goes from stage to stage.
    fn late_is_gone(_: &Params) -> bool {
        true
    }

    fn tampered(message: &Message, sender: &Env<'_>) -> Option<Message> {
        lies::tampered(message).filter(|_| params::is_liar(sender.params, sender.me))
    }
    /// A repeated request or View-Change draws the New-View of a later view.
    fn may_matter_later(message: &Message, _: Option<&Self::Volatile>, _: &Params) -> bool {
        matches!(message, Message::Request(_) | Message::ViewChange(_))
    }

    fn blank_disk(env: &Env<'_>) -> Stable {
        Stable { is_primary: env.me == primary(0, env.nodes), ..Stable::default() }
    }
    fn on_start(_: &mut Stable, _: &mut Cx<'_>) -> Volatile {
        Volatile::default()
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let mut volatile = Volatile::default();
        if stable.is_changing {
            cx.set_timer(Patience, cx.us(params::PATIENCE));
        }
        normal::mind_the_time(&mut Node { stable, volatile: &mut volatile }, cx);
        volatile
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        if lies::is_deaf(node.stable, cx) {
            return;
        }
        match message {
            Message::Request(letter) => {
                view_change::help_to_catch_up(node.stable, from, *letter, cx);
                normal::handle_request(node, *letter, cx);
            }
            Message::PrePrepare(proposal) => normal::handle_pre_prepare(node, from, *proposal, cx),
            Message::Prepare(proposal) => normal::handle_prepare(node, from, *proposal, cx),
            Message::Commit(proposal) => normal::handle_commit(node, from, *proposal, cx),
            Message::Checkpoint(slot, text) => {
                normal::handle_checkpoint(node, from, *slot, text, cx)
            }
            Message::ViewChange(change) => view_change::handle_change(node, from, change, cx),
            Message::NewView(opening) => view_change::handle_new_view(node, opening, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, Patience: Patience, cx: &mut Cx<'_>) {
        view_change::lose_patience(node, cx);
    }
    fn on_command(node: &mut This<'_>, id: CommandId, Append(letter): &Append, cx: &mut Cx<'_>) {
        if lies::says_nothing(cx) {
            return;
        }
        if !lies::tells_two_stories(node.stable, cx) {
            node.volatile.clients.push((*letter, id));
        }
        if !node.stable.is_primary {
            cx.broadcast(Message::Request(*letter));
        }
        normal::handle_request(node, *letter, cx);
    }
}

fn text(letters: &[Letter]) -> String {
    let letters: String = letters.iter().map(Letter::to_string).collect();
    format!("\u{201c}{letters}\u{201d}")
}
