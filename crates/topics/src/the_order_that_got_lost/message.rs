//! What the nodes of the shop send each other.

use super::rules::replica::Record;
use super::rules::{checkout, coupons};
use super::{Account, CRAWLER};
use crate::clock_synchronization::timestamps::hybrid::Hybrid;
use engine::sim::{MessageKind, Messages, Tone, capital};

#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Message {
    Request(Request),
    Response(Response),
    Replicate(Account, Record),
    Event(Event),
    Ack(Event),
    Ping,
    Pong,
    Checkout(RequestId, checkout::Step),
    Coupon(RequestId, coupons::Step),
    /// One replica has a write. The service passes the response on once the other has the record.
    Written(Response, Record),
    Copy(RequestId, Record),
    Copied(RequestId),
}

/// Identifies a request and all of its retries, so it doubles as the idempotency key.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RequestId {
    pub account: Account,
    /// Counts the account's requests from 0.
    pub step: u32,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Request {
    pub id: RequestId,
    pub action: Action,
    /// Covers everything that the customer has seen, like a session cookie.
    pub session: Version,
}

#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Response {
    pub id: RequestId,
    pub answer: Answer,
    pub version: Version,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Action {
    Order,
    Cancel,
    BuyLastCopy,
    SetAddress(&'static str),
    ShowAddress,
    AddToCart(&'static str),
    ShowCart,
    Browse,
    Preorder,
    PayByGiftCard,
    RedeemCoupon,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Answer {
    Ok,
    Value(String),
    SoldOut,
    Error,
    /// Never sent: the customer stopped waiting.
    Timeout,
}

/// Which writes a record includes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Version {
    /// A version vector, by zone.
    pub writes: [u32; 2],
    /// The highest timestamp among the writes. The replica's number breaks ties.
    pub stamp: (Hybrid, u16),
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Event {
    Placed(Account),
    /// Depends on the same account's `Placed`.
    Canceled(Account),
}

impl Version {
    pub fn merge(&mut self, other: &Version) {
        self.writes = [0, 1].map(|zone| self.writes[zone].max(other.writes[zone]));
        self.stamp = self.stamp.max(other.stamp);
    }
}

impl Request {
    /// A response that does not involve the store.
    pub fn respond(&self, answer: Answer) -> Message {
        Message::Response(Response { id: self.id, answer, version: self.session })
    }
}

impl Action {
    pub fn is_write(self) -> bool {
        !matches!(self, Action::ShowAddress | Action::ShowCart | Action::Browse)
    }
}

impl Answer {
    pub fn is_failure(&self) -> bool {
        matches!(self, Answer::Error | Answer::Timeout)
    }
    pub fn text(&self) -> &str {
        match self {
            Answer::Ok => "ok",
            Answer::Value(value) => value,
            Answer::SoldOut => "sold out",
            Answer::Error => "error",
            Answer::Timeout => "timeout",
        }
    }
}

fn owner(account: Account) -> String {
    if account == CRAWLER { "the crawler".to_owned() } else { format!("customer {account}") }
}

const WRITE: MessageKind =
    MessageKind::request("Write", "W", Tone::Candidate, "A request that changes an account.");
const READ: MessageKind = MessageKind::request(
    "Read",
    "R",
    Tone::Follower,
    "A request for a page, an address, or a cart.",
);
const RESPONSE: MessageKind =
    MessageKind::reply("Response", "OK", Tone::Good, "The answer to a request.");
const ERROR: MessageKind =
    MessageKind::reply("Error", "ERR", Tone::Bad, "The shop can't serve the request.");
const REPLICATE: MessageKind =
    MessageKind::request("Replicate", "REP", Tone::Pending, "A replica's copy of an account.");
const PLACED: MessageKind =
    MessageKind::request("Placed", "ORD", Tone::Leader, "Tells the warehouse to pack an order.");
const CANCELED: MessageKind =
    MessageKind::request("Canceled", "CAN", Tone::Leader, "Tells the warehouse to drop an order.");
const ACK: MessageKind = MessageKind::reply("Ack", "ACK", Tone::Leader, "The queue has the event.");
const PING: MessageKind = MessageKind::request("Ping", "?", Tone::Neutral, "A health check.");
const PONG: MessageKind = MessageKind::reply("Pong", "!", Tone::Neutral, "The service is up.");
const PREPARE: MessageKind = MessageKind::request(
    "Prepare",
    "PRE",
    Tone::Pending,
    "Asks a node whether it can do its part of a change.",
);
const VOTE: MessageKind =
    MessageKind::reply("Vote", "V", Tone::Pending, "Whether a node can do its part of a change.");
const DECISION: MessageKind = MessageKind::request(
    "Decision",
    "DEC",
    Tone::Leader,
    "Tells a node to commit or abort a change.",
);
const ACQUIRE: MessageKind =
    MessageKind::request("Acquire", "ACQ", Tone::Pending, "Asks for an account's lock.");
const GRANT: MessageKind =
    MessageKind::reply("Grant", "GR", Tone::Leader, "A numbered lease on an account, for 200 ms.");
const RELEASE: MessageKind =
    MessageKind::request("Release", "REL", Tone::Neutral, "Gives a lease back.");

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[
        WRITE, READ, RESPONSE, ERROR, REPLICATE, PLACED, CANCELED, ACK, PING, PONG, PREPARE, VOTE,
        DECISION, ACQUIRE, GRANT, RELEASE,
    ];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Request(request) if request.action.is_write() => &WRITE,
            Message::Request(_) => &READ,
            Message::Response(response) if response.answer.is_failure() => &ERROR,
            Message::Response(_) | Message::Written(..) | Message::Copied(_) => &RESPONSE,
            Message::Replicate(..) | Message::Copy(..) => &REPLICATE,
            Message::Event(Event::Placed(_)) => &PLACED,
            Message::Event(Event::Canceled(_)) => &CANCELED,
            Message::Ack(_) => &ACK,
            Message::Ping => &PING,
            Message::Pong => &PONG,
            Message::Checkout(_, step) => match step {
                checkout::Step::Apply => &WRITE,
                checkout::Step::Prepare(_) => &PREPARE,
                checkout::Step::Vote(_) | checkout::Step::Staged(..) => &VOTE,
                checkout::Step::Decision(_) => &DECISION,
                checkout::Step::Done => &RESPONSE,
            },
            Message::Coupon(_, step) => match step {
                coupons::Step::Acquire => &ACQUIRE,
                coupons::Step::Granted(_) => &GRANT,
                coupons::Step::Read(_) => &READ,
                coupons::Step::Write(..) => &WRITE,
                coupons::Step::Value(..) | coupons::Step::Written(_) => &RESPONSE,
                coupons::Step::Fenced(_) => &ERROR,
                coupons::Step::Release(_) => &RELEASE,
            },
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Request(Request { id, action, .. }) => {
                let (verb, object) = match *action {
                    Action::Order => ("places", "an order"),
                    Action::Cancel => ("cancels", "the order"),
                    Action::BuyLastCopy => ("buys", "the last copy"),
                    Action::SetAddress(address) => ("sets the address to", address),
                    Action::ShowAddress => ("checks", "the address"),
                    Action::AddToCart(item) => ("adds a", item),
                    Action::ShowCart => ("checks", "the cart"),
                    Action::Browse => ("opens", "a page"),
                    Action::Preorder => ("places", "a pre-order"),
                    Action::PayByGiftCard => ("pays", "by gift card"),
                    Action::RedeemCoupon => ("redeems", "a coupon"),
                };
                format!("{} {verb} {object}", capital(&owner(id.account)))
            }
            Message::Response(Response { id, answer, .. }) => {
                format!("To {}: {}", owner(id.account), answer.text())
            }
            Message::Replicate(account, record)
            | Message::Copy(RequestId { account, .. }, record) => {
                format!("Account {account}: {}, stamped {} ms", record.text(), record.stamp_ms())
            }
            Message::Event(Event::Placed(account)) => format!("Order {account} was placed"),
            Message::Event(Event::Canceled(account)) => format!("Order {account} was canceled"),
            Message::Checkout(id, _)
            | Message::Coupon(id, _)
            | Message::Written(Response { id, .. }, _)
            | Message::Copied(id) => {
                format!("Account {}: {}", id.account, self.label())
            }
            Message::Ack(_) | Message::Ping | Message::Pong => self.kind().name.to_owned(),
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Request(Request { action, .. }) => match action {
                Action::Order => "Order".to_owned(),
                Action::Cancel => "Cancel".to_owned(),
                Action::BuyLastCopy => "Buy last copy".to_owned(),
                Action::SetAddress(address) => format!("Send to {address}"),
                Action::ShowAddress => "Address?".to_owned(),
                Action::AddToCart(item) => format!("Add {item}"),
                Action::ShowCart => "Cart?".to_owned(),
                Action::Browse => "Page".to_owned(),
                Action::Preorder => "Pre-order".to_owned(),
                Action::PayByGiftCard => "Pay by card".to_owned(),
                Action::RedeemCoupon => "Coupon".to_owned(),
            },
            Self::Response(Response { answer, .. }) => capital(answer.text()),
            Self::Replicate(account, _) | Self::Copy(RequestId { account, .. }, _) => {
                format!("Copy #{account}")
            }
            Self::Written(..) => "Written".to_owned(),
            Self::Copied(_) => "Copied".to_owned(),
            Self::Event(Event::Placed(account)) => format!("Placed #{account}"),
            Self::Event(Event::Canceled(account)) => format!("Canceled #{account}"),
            Self::Checkout(_, step) => match step {
                checkout::Step::Apply => "Buy",
                checkout::Step::Prepare(_) => "Prepare",
                checkout::Step::Vote(true) | checkout::Step::Staged(..) => "Yes",
                checkout::Step::Vote(false) => "No",
                checkout::Step::Decision(true) => "Commit",
                checkout::Step::Decision(false) => "Abort",
                checkout::Step::Done => "Done",
            }
            .to_owned(),
            Self::Coupon(_, step) => match step {
                coupons::Step::Acquire => "Lock?".to_owned(),
                coupons::Step::Granted(token) => format!("Lease {token}"),
                coupons::Step::Read(_) => "Balance?".to_owned(),
                coupons::Step::Value(_, balance) => balance.text(),
                coupons::Step::Write(token, balance) => {
                    format!("Set {}, lease {token}", balance.text())
                }
                coupons::Step::Written(_) => "Ok".to_owned(),
                coupons::Step::Fenced(token) => format!("Lease {token} refused"),
                coupons::Step::Release(token) => format!("Release {token}"),
            },
            Self::Ack(_) | Self::Ping | Self::Pong => self.kind().name.to_owned(),
        }
    }
}
