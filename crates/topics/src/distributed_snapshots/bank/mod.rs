//! A bank whose accounts are at different nodes, and four ways to add them up while money moves.
//!
//! ```text
//!   Markers   Chandy and Lamport, 1985   record, then send a marker on every channel; a channel's
//!                                        state is what arrives between one's own recording and its marker
//!   Colors    Lai and Yang, 1987         every transfer says whether its sender has recorded; needs no order
//!   AskAll    no algorithm               ask all nodes what they have
//!   ByHand    the reader                 each node records when it is told to, and tells nobody
//! ```
//!
//! All state is on disk: the papers assume nodes that don't fail, so a crash is only a pause here.

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, Outcome, ParamSpec, Protocol, Timers,
};
use params::Command;
use spec::cut::Cut;

type Cx<'a> = Context<'a, Bank>;
type This<'a> = Node<'a, Bank>;

/// The protocol.
pub struct Bank;

/// What is in each account at the start.
pub const OPENING_BALANCE: u32 = 100;

/// What survives a crash: all that a node has.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Account {
    /// The money in it.
    pub balance: u32,
    /// The number of the last snapshot that the node has recorded its state for; 0 is none.
    pub latest: u32,
    /// Its part of the last snapshots, by number.
    pub recordings: Vec<Recording>,
    /// Transfers to each node so far.
    pub sent: Vec<u32>,
    /// Transfers from each node so far.
    pub received: Vec<u32>,
}

/// A node's part of a snapshot.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Recording {
    /// Of which snapshot.
    pub number: u32,
    /// What was in the account.
    pub balance: u32,
    /// The incoming channels, by sender. The node's own place is closed and empty.
    pub channels: Vec<Channel>,
}

/// The state of a channel: the money that was in flight.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Channel {
    /// Whether more may come.
    pub is_open: bool,
    /// What came so far.
    pub amount: u32,
    /// Transfers that were sent before the cut and have arrived, before it or after it.
    pub received: u32,
    /// Transfers that were sent before the cut, once the sender has said so (Lai–Yang).
    pub due: Option<u32>,
}

impl Recording {
    /// Whether some channel may still hold more.
    pub fn is_open(&self) -> bool {
        self.channels.iter().any(|channel| channel.is_open)
    }
    /// The money in its channels.
    pub fn under_way(&self) -> u32 {
        self.channels.iter().map(|channel| channel.amount).sum()
    }
}

impl Account {
    /// The node's part of that snapshot.
    pub fn recording(&self, number: u32) -> Option<&Recording> {
        self.recordings.iter().find(|recording| recording.number == number)
    }
}

/// Money in flight.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Transfer {
    /// How much.
    pub amount: u32,
    /// How often it is still to be passed on.
    pub hops: u8,
    /// The sender's last snapshot when it was sent: its color, in the words of Lai and Yang. Their
    /// algorithm reads it; the others leave it to the page.
    pub color: u32,
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Money in flight to another account.
    #[request("$", Neutral)]
    #[says((Transfer { amount, hops: 0, color }) => "{amount}, sent {}", side(*color))]
    #[says(
        (Transfer { amount, hops, color }) => "{amount}, to be passed on {hops} times, sent {}",
        side(*color)
    )]
    #[label((transfer) => "Pay {}", transfer.amount)]
    Transfer(Transfer),
    /// All that was sent before it on this channel belongs to the snapshot, and nothing that comes
    /// after it.
    #[request("M", Candidate)]
    #[says((number) => "Marker of snapshot {number}")]
    Marker(u32),
    /// How many transfers the sender had sent on this channel when it recorded its state.
    #[request("#", Candidate)]
    #[says("Snapshot {number}: I had sent you {sent} transfers")]
    #[label("I sent {sent}")]
    Count { number: u32, sent: u32 },
    /// What is in your account? The answer is whatever is there when this arrives.
    #[request("?", Pending)]
    #[says((number) => "Snapshot {number}: what do you have?")]
    #[label("Your balance?")]
    Request(u32),
}

fn side(color: u32) -> String {
    if color == 0 { "before any snapshot".to_owned() } else { format!("after snapshot {color}") }
}

/// What a node waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Wait {
    /// The next transfer of its own accord.
    #[timer("payment", "pay somebody now")]
    Pay,
    /// The moment to send its markers, if they don't leave immediately.
    #[timer("markers", "send the markers now")]
    Markers,
}

impl Protocol for Bank {
    type Stable = Account;
    type Volatile = ();
    type Message = Message;
    type Timer = Wait;
    type Command = Command;
    type Ghost = Cut;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 4;

    fn blank_disk(env: &Env<'_>) -> Account {
        let none = vec![0; usize::from(env.nodes)];
        Account {
            balance: OPENING_BALANCE,
            latest: 0,
            recordings: Vec::new(),
            sent: none.clone(),
            received: none,
        }
    }
    fn wiped_disk(env: &Env<'_>) -> Account {
        Account { balance: 0, ..Self::blank_disk(env) }
    }
    fn on_start(_: &mut Account, cx: &mut Cx<'_>) {
        rules::wait_for_payment(cx);
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Transfer(transfer) => rules::receive(node, from, transfer, cx),
            Message::Marker(number) => rules::handle_marker(node, from, number, cx),
            Message::Count { number, sent } => rules::handle_count(node, from, number, sent, cx),
            Message::Request(number) => rules::handle_request(node, number, cx),
        }
    }
    fn wanted_timers(_: &Account, (): &(), cx: &mut Cx<'_>) {
        rules::wait_for_payment(cx);
    }
    fn on_timer(node: &mut This<'_>, timer: Wait, cx: &mut Cx<'_>) {
        match timer {
            Wait::Pay => rules::pay_somebody(node, cx),
            Wait::Markers => rules::send_markers(node, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        let outcome = match *command {
            Command::Snapshot => {
                rules::record(node, true, cx);
                Outcome::Done(node.stable.latest.into())
            }
            Command::Transfer { to, amount } => rules::transfer(node, to, amount, 0, cx),
            Command::Relay { to, hops } => rules::transfer(node, to, 10, hops, cx),
        };
        cx.reply(id, outcome);
    }
}
