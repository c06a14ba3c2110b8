//! What the reader may set, and what the reader may ask of a node.

use engine::sim::tuning::SIZE;
use engine::sim::{Commands, Request, Tuning, params};

pub const REQUESTS_GET_TURNS: &str = "requests-get-turns";
pub const DAMAGE_BELIEVED: &str = "damage-believed";
/// The time between requests under the usual load.
pub const USUAL_MS: i64 = 500;

params! {
    /// How often a customer's request arrives at each server.
    pub ARRIVAL = request_ms("Time between requests"): 200..=2_000 ms, default USUAL_MS;

    /// How long a server needs for one job: a request, or gossip.
    pub TURN = turn_ms("Length of a turn"): 100..=400 ms, default 200;

    /// Servers talk to each other. While this is off they send and accept no reports, and serve no
    /// requests, since each request begins with gossip.
    pub GOSSIP = gossip("Gossip"): toggle, default on;

    /// A server rejects a report whose checksum is wrong. Without this rule it believes a damaged
    /// report.
    pub CHECKSUMS = checksums("Verify checksums"): rule against DAMAGE_BELIEVED;

    /// A server never spends two turns in a row on gossip alone. Without this rule a report that
    /// stays fresh takes all of its time.
    pub LIMIT = limit("Limit gossip to every other turn"): rule protects REQUESTS_GET_TURNS;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "request_ms", "turn_ms"])
    .counting("server", "servers", 1)
    .with_live(&["request_ms", "turn_ms", "gossip"]);

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    Report,
    FlipBit,
    Clear,
    ClearAll,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "report",
            "Write a new report",
            "The server writes a report, dated by its own clock.",
            |_| Ok(Command::Report),
        ),
        Request::new(
            "flip-bit",
            "Flip a bit",
            "The next report that the server sends gets a wrong bit in its date.",
            |_| Ok(Command::FlipBit),
        ),
        Request::new("clear", "Clear this server", "The server forgets its report.", |_| {
            Ok(Command::Clear)
        }),
        Request::new(
            "clear-all",
            "Clear all servers",
            "Every server is told to forget its report.",
            |_| Ok(Command::ClearAll),
        ),
    ];

    fn in_words(&self) -> Option<String> {
        let words = match self {
            Command::Report => "write a new report",
            Command::FlipBit => "flip a bit in its next report",
            Command::Clear => "forget its report",
            Command::ClearAll => "clear every server's report",
        };
        Some(words.to_owned())
    }
}
