//! What gateways and the store say to each other, in types and in words.

use engine::sim::{MessageKind, Messages, Tone};

/// `number` is the gateway's count of its requests, and comes back with the answer. `begins` says that the
/// request is the first of a window.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// `at_us` is the gateway's clock.
    Hit {
        number: u32,
        at_us: i64,
    },
    Verdict {
        number: u32,
        passes: bool,
        begins: bool,
    },
    Get {
        number: u32,
    },
    Value {
        number: u32,
        count: u32,
        version: u32,
    },
    /// The new count, if the version is still that one.
    Set {
        number: u32,
        count: u32,
        version: u32,
    },
    Stored {
        number: u32,
        done: bool,
        begins: bool,
    },
    Expire,
    /// What the gateway let through since its last report, in the window of that number.
    Report {
        window: i64,
        added: u32,
    },
    /// What all gateways let through in it.
    Total {
        window: i64,
        total: u32,
    },
}

const HIT: MessageKind = MessageKind::request(
    "Hit",
    "HIT",
    Tone::Candidate,
    "Count this request, and say whether it is within the limit.",
);
const VERDICT: MessageKind =
    MessageKind::reply("Verdict", "V", Tone::Good, "Whether the request is within the limit.");
const GET: MessageKind =
    MessageKind::request("Get", "GET", Tone::Candidate, "What does the counter say?");
const VALUE: MessageKind =
    MessageKind::reply("Value", "VAL", Tone::Follower, "The count, and the counter's version.");
const SET: MessageKind =
    MessageKind::request("Set", "SET", Tone::Leader, "The gateway has counted one more.");
const STORED: MessageKind =
    MessageKind::reply("Stored", "ST", Tone::Good, "Whether the store has taken the new count.");
const EXPIRE: MessageKind = MessageKind::request(
    "Expire",
    "EXP",
    Tone::Pending,
    "Delete the counter at the end of the window.",
);
const REPORT: MessageKind = MessageKind::request(
    "Report",
    "REP",
    Tone::Follower,
    "How many requests the gateway let through since its last report.",
);
const TOTAL: MessageKind = MessageKind::reply(
    "Total",
    "TOT",
    Tone::Follower,
    "How many requests all gateways let through.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] =
        &[HIT, VERDICT, GET, VALUE, SET, STORED, EXPIRE, REPORT, TOTAL];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Hit { .. } => &HIT,
            Message::Verdict { .. } => &VERDICT,
            Message::Get { .. } => &GET,
            Message::Value { .. } => &VALUE,
            Message::Set { .. } => &SET,
            Message::Stored { .. } => &STORED,
            Message::Expire => &EXPIRE,
            Message::Report { .. } => &REPORT,
            Message::Total { .. } => &TOTAL,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Hit { number, .. } => format!("Hit: count request {number}"),
            Message::Verdict { number, passes: true, .. } => {
                format!("Verdict: request {number} is within the limit")
            }
            Message::Verdict { number, .. } => {
                format!("Verdict: request {number} is over the limit")
            }
            Message::Get { number } => format!("Get the count, for request {number}"),
            Message::Value { count, .. } => format!("Value: {count}"),
            Message::Set { count, .. } => format!("Set the count to {count}"),
            Message::Stored { done: true, .. } => "Stored".to_owned(),
            Message::Stored { .. } => "Not stored: the count has changed".to_owned(),
            Message::Expire => "Expire at the end of the window".to_owned(),
            Message::Report { added, .. } => format!("Report: {added} more went through here"),
            Message::Total { total, .. } => format!("Total: {total} went through everywhere"),
        }
    }
}
