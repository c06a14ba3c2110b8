//! What retries cost, in formulas. Knows no run.

/// Calls that a service may get for each request if `callers` services in a row each try `attempts`
/// times, and every call fails.
pub fn amplification(attempts: u32, callers: u32) -> u64 {
    u64::from(attempts).saturating_pow(callers)
}

/// How often a caller tries on average, if each try fails with this probability and it tries at most
/// `attempts` times: 1 + p + p² + …
pub fn tries(failing: f64, attempts: u32) -> f64 {
    (0..attempts).fold((0.0, 1.0), |(sum, term), _| (sum + term, term * failing)).0
}

/// The load up to which a service recovers from any outage, if all calls of an outage are tried
/// `attempts` times: a part of its capacity. Source: Bronson et al., "Metastable Failures in
/// Distributed Systems", 2021, which calls it the hidden capacity.
pub fn hidden_capacity(capacity: f64, attempts: u32) -> f64 {
    capacity / f64::from(attempts.max(1))
}

/// The share of failing calls from which on a token bucket runs dry, if a success brings `ratio` tokens
/// and a failure takes one. Source: gRFC A6, "gRPC Retry Design", 2017.
pub fn throttled_from(ratio: f64) -> f64 {
    ratio / (1.0 + ratio)
}
