//! What each safeguard costs: in words, and as customers felt it in this run.

use super::params;
use engine::sim::Switch;

/// Each clause completes "The price: …".
const PRICES: [(Switch, &str); 13] = [
    (params::ATOMIC_COMMIT, "writes take longer, and fail or block while one node is down"),
    (params::CAUSAL_DELIVERY, "the queue must keep early events until the others arrive"),
    (params::FENCING_TOKENS, "a refused holder has to start over"),
    (params::HEALTH_CHECKS, "constant pings, and failed requests until two are missed"),
    (params::HYBRID_CLOCKS, "every session has to carry a timestamp"),
    (params::IDEMPOTENCY_KEYS, "the replica has to store the result of every write"),
    (params::LEAST_REQUESTS, "the gateway has to track every open request"),
    (params::MERGE_CARTS, "removing an item would need more than a union"),
    (params::OUTBOX, "events may arrive late, or twice"),
    (params::RATE_LIMIT, "an account that asks too often gets errors"),
    (params::READ_YOUR_WRITES, "a read waits until its replica has caught up"),
    (params::STOCK_PRIMARY, "no sale without a path to replica 4"),
    (params::TWO_COPIES, "writes take longer, and fail while one replica is unreachable"),
];

/// The answers that customers got under one choice of safeguards.
#[derive(Clone, Copy, PartialEq, Hash, Debug, Default)]
pub struct Waits {
    pub answers: u32,
    /// Errors and timeouts among them.
    pub failures: u32,
    pub waited_us: i64,
}

impl Waits {
    pub fn add(&mut self, waited_us: i64, is_failure: bool) {
        self.answers += 1;
        self.failures += u32::from(is_failure);
        self.waited_us += waited_us.max(0);
    }
}

pub fn chosen(safeguards: u32) -> impl Iterator<Item = (Switch, &'static str)> {
    PRICES.into_iter().filter(move |(switch, _)| safeguards & 1 << switch.index() != 0)
}

/// The prices of the safeguards with these bits.
pub fn of(safeguards: u32) -> String {
    chosen(safeguards).map(|(_, price)| price).collect::<Vec<_>>().join("; ")
}
