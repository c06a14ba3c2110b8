//! What gateways and the store say to each other, in types and in words.

use engine::sim::Messages;

/// `number` is the gateway's count of its requests, and comes back with the answer. `begins` says that the
/// request is the first of a window.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Count this request, and say whether it is within the limit.
    ///
    /// `at_us` is the gateway's clock.
    #[request("HIT", Candidate)]
    #[says("Hit: count request {number}")]
    #[label("Count one")]
    Hit { number: u32, at_us: i64 },
    /// Whether the request is within the limit.
    #[reply("V", Good)]
    #[says({ number, passes: true, .. } => "Verdict: request {number} is within the limit")]
    #[says("Verdict: request {number} is over the limit")]
    #[label({ passes: true, .. } => "Within limit")]
    #[label("Over limit")]
    Verdict { number: u32, passes: bool, begins: bool },
    /// What does the counter say?
    #[request("GET", Candidate)]
    #[says("Get the count, for request {number}")]
    #[label("Count?")]
    Get { number: u32 },
    /// The count, and the counter's version.
    #[reply("VAL", Follower)]
    #[says("Value: {count}")]
    #[label("Count is {count}")]
    Value { number: u32, count: u32, version: u32 },
    /// The gateway has counted one more.
    ///
    /// The new count, if the version is still that one.
    #[request("SET", Leader)]
    #[says("Set the count to {count}")]
    #[label("Set count {count}")]
    Set { number: u32, count: u32, version: u32 },
    /// Whether the store has taken the new count.
    #[reply("ST", Good)]
    #[says({ done: true, .. } => "Stored")]
    #[says("Not stored: the count has changed")]
    #[label({ done: false, .. } => "Not stored")]
    Stored { number: u32, done: bool, begins: bool },
    /// Delete the counter at the end of the window.
    #[request("EXP", Pending)]
    #[says("Expire at the end of the window")]
    Expire,
    /// How many requests the gateway let through since its last report.
    ///
    /// `window` is when the window began, in microseconds.
    #[request("REP", Follower)]
    #[says("Report: {added} more went through here")]
    #[label("{added} more")]
    Report { window: i64, added: u32 },
    /// How many requests all gateways let through.
    #[reply("TOT", Follower)]
    #[says("Total: {total} went through everywhere")]
    #[label("Total {total}")]
    Total { window: i64, total: u32 },
}
