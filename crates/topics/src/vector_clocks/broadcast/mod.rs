//! Posts to a group, read by all, in an order that the reader chooses.
//!
//! ```text
//!   at once            read when it arrives
//!   FIFO               a node's posts in the order in which it wrote them
//!   causal             and every post after all that its author had read: Birman, Schiper & Stephenson,
//!                      "Lightweight Causal and Atomic Group Multicast", 1991
//!   sequencer          all posts in one order: node 0 numbers them
//!   acknowledgements   all posts in the order of their Lamport stamps, each once nothing earlier can
//!                      come anymore (Lamport 1978)
//! ```
//!
//! To receive a post is not yet to read it: what is not due is held back. Nothing is sent again, so what
//! the network loses is missing for good.

mod params;
mod rules;
mod show;
mod spec;

use super::inbox::Inbox;
use super::vector::Vector;
use engine::sim::{
    CommandId, Context, Env, MessageKind, Messages, Never, Node, NodeId, Outcome, ParamSpec,
    Protocol, Tone,
};
pub use params::{Order, Write};
use spec::causes::Causes;

type Cx<'a> = Context<'a, Broadcast>;
type This<'a> = Node<'a, Broadcast>;

/// The protocol.
pub struct Broadcast;

/// A post: the k-th of its author, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PostId {
    pub author: NodeId,
    pub k: u32,
}

/// What somebody wrote, with all that any of the orders goes by.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Post {
    pub id: PostId,
    pub text: String,
    /// How many posts of each node the author had read, this one included.
    pub vector: Vector,
    /// The author's Lamport clock.
    pub time: u32,
    /// Its place in the sequencer's order, from 1; 0 if it has none.
    pub number: u32,
}

/// What a node has. All of it survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Stable {
    /// How the posts of this group are ordered.
    pub order: Order,
    /// Posts written here.
    pub written: u32,
    /// What the node has read, in order.
    pub read: Vec<Post>,
    /// How many posts of each node that are.
    pub counts: Vector,
    /// What has arrived and is not due, by author and number.
    pub held: Vec<Post>,
    /// The Lamport clock.
    pub clock: u32,
    /// The latest Lamport stamp that came from each other node.
    pub heard: Vector,
    /// Messages of the order by acknowledgements that this node has sent to all.
    pub sent: u32,
    /// Those that came from others too early.
    pub inbox: Inbox<Timed>,
}

/// A message of the order by acknowledgements: a post, or only a stamp.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Timed {
    pub time: u32,
    pub post: Option<Post>,
}

/// What nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// A post, to all.
    Post(Post),
    /// A post, to the sequencer.
    Submit(Post),
    /// A post, or an acknowledgement, to all. The number says in which order the sender sent them.
    Timed { number: u32, timed: Timed },
}

impl Message {
    /// The post that it carries.
    pub fn post(&self) -> Option<&Post> {
        match self {
            Message::Post(post) | Message::Submit(post) => Some(post),
            Message::Timed { timed, .. } => timed.post.as_ref(),
        }
    }
}

const POST: MessageKind =
    MessageKind::request("Post", "P", Tone::Leader, "What somebody wrote to the group.");
const SUBMIT: MessageKind = MessageKind::request(
    "Submit",
    "S",
    Tone::Candidate,
    "A post on its way to the sequencer, which will number it.",
);
const ACKNOWLEDGEMENT: MessageKind = MessageKind::reply(
    "Acknowledgement",
    "ack",
    Tone::Follower,
    "A Lamport stamp: from now on the sender's stamps are higher.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[POST, SUBMIT, ACKNOWLEDGEMENT];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Submit(_) => &SUBMIT,
            _ if self.post().is_some() => &POST,
            _ => &ACKNOWLEDGEMENT,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Post(post) if post.number > 0 => {
                format!("Number {}: {}", post.number, post.text)
            }
            Message::Post(post) => format!("{}, {}", post.text, post.vector),
            Message::Submit(post) => format!("{}, to be numbered", post.text),
            Message::Timed { timed, .. } => match &timed.post {
                Some(post) => format!("{}, time {}", post.text, timed.time),
                None => format!("Acknowledgement, time {}", timed.time),
            },
        }
    }
    fn label(&self) -> String {
        let text = match self {
            Message::Submit(post) => &post.text,
            _ => self.post().map_or("Got it", |post| &post.text),
        };
        match text.char_indices().nth(17) {
            Some((cut, _)) if text.chars().count() > 18 => format!("{}…", text[..cut].trim_end()),
            _ => text.to_owned(),
        }
    }
}

impl Protocol for Broadcast {
    type Stable = Stable;
    type Volatile = ();
    type Message = Message;
    type Timer = Never;
    type Command = Write;
    type Ghost = Causes;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(env: &Env<'_>) -> Stable {
        Stable {
            order: params::order(env.params),
            written: 0,
            read: Vec::new(),
            counts: Vector::zero(env.nodes),
            held: Vec::new(),
            clock: 0,
            heard: Vector::zero(env.nodes),
            sent: 0,
            inbox: Inbox::default(),
        }
    }
    fn on_start(_: &mut Stable, _: &mut Cx<'_>) {}
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Post(post) => rules::receive(node.stable, post, cx),
            Message::Submit(post) => rules::number(node.stable, post, cx),
            Message::Timed { number, timed } => {
                rules::receive_timed(node.stable, from, *number, timed, cx);
            }
        }
    }
    fn on_timer(_: &mut This<'_>, timer: Never, _: &mut Cx<'_>) {
        match timer {}
    }
    fn on_command(node: &mut This<'_>, id: CommandId, Write(text): &Write, cx: &mut Cx<'_>) {
        rules::write(node.stable, text, cx);
        cx.reply(id, Outcome::Done(node.stable.written.into()));
    }
}
