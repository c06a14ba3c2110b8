//! What the reader may set.

use super::NODES_MAX;
use crate::common::fit::{is_among, refuse_if};
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{NodeId, Params, Tuning, params};
use std::ops::Range;

/// A measurement is as good as it says.
pub const ERROR_BOUNDED: &str = "error-bounded";
/// A synchronized clock is as good as it says.
pub const TRUE_TIME_INSIDE: &str = "true-time-inside";
/// Time does not run backward.
pub const MONOTONIC: &str = "monotonic";

params! {
    /// NTP asks several time servers, Cristian's algorithm asks one. Berkeley has no time server:
    /// node 0 asks everybody and averages.
    pub METHOD = method("Method"): choice ["NTP", "Cristian", "Berkeley"];

    /// How many nodes, from node 0 on, have a reference clock that clients can ask. For NTP only.
    pub SERVERS = servers("Time servers"): 1..=5, default 3;

    /// How often a node asks for the time. NTP does so every 64 to 1,024 s.
    pub POLL = poll_ms("Poll interval"): 100..=64_000 ms, default 1_000;

    /// NTP keeps the last eight exchanges with each server and trusts the one with the smallest
    /// delay.
    FILTER = filter("Which exchange counts"):
        choice ["the fastest of 8", "the mean of 8", "the last"];

    /// How much faster or slower a clock may run while it is corrected. 500 ppm is half a
    /// millisecond per second.
    SLEW = slew("Fastest slew"): choice ["83,333 ppm, as chrony", "500 ppm, as ntpd"];

    /// How much a node expects its own oscillator to drift. Its reported error grows at this rate
    /// between polls. NTP's 15 ppm is for what remains after it has corrected the steady drift.
    pub DRIFT = drift_ppm("Assumed drift"): 15..=1_000 ppm;

    /// Clocks that differ by more than this from the largest group don't count in the average. For
    /// Berkeley only.
    pub APART = apart_ms("Outlier limit (γ)"): 10..=1_000 ms, default 200;

    /// An answer is old when it arrives. The client assumes that the way back took half of the
    /// round trip. Without this rule it takes the answer as it is.
    pub HALF_DELAY = half_delay("Allow for the way back"): rule protects ERROR_BOUNDED;

    /// An answer repeats the timestamp of its request, and counts once. Without this rule a late
    /// answer passes for the latest one.
    pub MATCH_ANSWERS = match_answers("Match answers to requests"): rule protects ERROR_BOUNDED;

    /// A client believes only servers that agree with more than half of those it can reach. Without
    /// this rule it takes the mean of all servers.
    pub OUTVOTE = outvote("Outvote false servers"): rule protects TRUE_TIME_INSIDE;

    /// A clock that is wrong runs a little faster or slower until it is right. Without this rule it
    /// is set at once, even to an earlier time.
    pub SLEW_ONLY = slew_only("Never set the clock back"): rule protects MONOTONIC;

    /// Servers without a reference clock. They ask the time servers, and clients ask them. For NTP
    /// only.
    pub SECONDARIES = secondaries("Stratum 2 servers"): 0..=3;

    /// The time in each answer is off by a random amount, up to this. Servers include it in the
    /// error that they report.
    pub JITTER = jitter_ms("Clock jitter"): 0..=20 ms;

    /// Each answer says how wrong the server itself may be. Without this rule a client treats every
    /// server as a perfect clock.
    pub ROOT_DISTANCE = root_distance("Add the server's own error"): rule protects TRUE_TIME_INSIDE;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "servers", "poll_ms", "jitter_ms"])
    .with_live(&["poll_ms", "jitter_ms", "apart_ms"])
    .with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let params = &mut settings.params;
    refuse_if(
        changed == Changed::Param(APART.index()) && method(params) != Method::Berkeley,
        "Only Berkeley averages clocks. Choose that method first.",
    )?;
    let is_about_servers = is_among(changed, &[SERVERS.index(), SECONDARIES.index()]);
    if method(params) != Method::Ntp {
        return refuse_if(
            is_about_servers,
            "Only NTP asks several servers. Choose that method first.",
        );
    }

    if is_about_servers {
        let with_client = (params.count(SERVERS) + params.count(SECONDARIES) + 1) as u16;
        refuse_if(
            with_client > NODES_MAX,
            &format!("There is room for {} servers in both strata together.", NODES_MAX - 1),
        )?;
        settings.nodes = settings.nodes.max(with_client);
    } else {
        params.set(SERVERS.index(), servers(params, settings.nodes).into());
        params.set(SECONDARIES.index(), secondaries(params, settings.nodes).len() as i64);
    }
    Ok(())
}

/// Who asks whom, and what becomes of the answers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Method {
    Ntp,
    Cristian,
    Berkeley,
}

pub fn method(params: &Params) -> Method {
    match params.choice(METHOD) {
        0 => Method::Ntp,
        1 => Method::Cristian,
        _ => Method::Berkeley,
    }
}

/// Which of the last exchanges with a server counts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Filter {
    Fastest,
    Mean,
    Last,
}

pub fn filter(params: &Params) -> Filter {
    match params.choice(FILTER) {
        0 => Filter::Fastest,
        1 => Filter::Mean,
        _ => Filter::Last,
    }
}

/// How many nodes, from node 0 on, have a reference clock. At least one node is left as a client.
pub fn servers(params: &Params, nodes: u16) -> u16 {
    let most = nodes.saturating_sub(1).max(1);
    match method(params) {
        Method::Ntp => u16::try_from(params.count(SERVERS)).unwrap_or(1).min(most),
        Method::Cristian => 1,
        Method::Berkeley => 0,
    }
}

/// The stratum 2 servers, which come after the time servers. At least one node is left as a client.
pub fn secondaries(params: &Params, nodes: u16) -> Range<u16> {
    let first = servers(params, nodes);
    let wanted = if method(params) == Method::Ntp { params.count(SECONDARIES) } else { 0 };
    first..first + u16::try_from(wanted).unwrap_or(0).min(nodes.saturating_sub(first + 1))
}

/// The servers one stratum above a node; none for a time server.
pub fn upstream(params: &Params, nodes: u16, node: NodeId) -> Range<u16> {
    let secondaries = secondaries(params, nodes);
    if node.0 < secondaries.start {
        0..0
    } else if secondaries.is_empty() || secondaries.contains(&node.0) {
        0..secondaries.start
    } else {
        secondaries
    }
}

/// How fast a clock is corrected, in parts per million.
pub fn slew_ppm(params: &Params) -> u32 {
    if params.choice(SLEW) == 0 { 83_333 } else { 500 }
}

/// How far an oscillator may have drifted in `passed_us`.
pub fn drifted_us(params: &Params, passed_us: i64) -> i64 {
    passed_us.abs() * params.number(DRIFT) / 1_000_000 + 1
}

/// Whether an oscillator keeps to what nodes assume of it.
pub fn is_as_assumed(params: &Params, drift_ppm: i32) -> bool {
    i64::from(drift_ppm).abs() <= params.number(DRIFT)
}
