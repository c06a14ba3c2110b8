//! The safeguards, the workload, and the one command.

use engine::sim::{Commands, Params, Request, Tuning, params};

// The page says beside each switch what it guards against. Anything more specific than these two
// facts would give the answers away.
pub const WRONG_RESULT: &str = "wrong-result";
pub const LEFT_UNSERVED: &str = "left-unserved";

// Links name params by index. Each run of safeguards is sorted by name, so that their order says
// nothing about the incidents.
params! {
    /// The queue holds an event back until the event that it depends on has arrived.
    pub CAUSAL_DELIVERY = causal_delivery("Deliver events in causal order"):
        rule against WRONG_RESULT;

    /// The gateway pings both services and skips one that has missed two pings.
    pub HEALTH_CHECKS = health_checks("Route around silent services"): rule against LEFT_UNSERVED;

    /// A write gets a higher timestamp than any write that its customer has seen.
    pub HYBRID_CLOCKS = hybrid_clocks("Stamp writes with hybrid clocks"): rule against WRONG_RESULT;

    /// A replica answers a repeated write with the stored result of the first attempt.
    pub IDEMPOTENCY_KEYS = idempotency_keys("Check idempotency keys"): rule against WRONG_RESULT;

    /// The gateway picks the service with fewer open requests instead of alternating.
    pub LEAST_REQUESTS = least_requests("Pick the less busy service"): rule against LEFT_UNSERVED;

    /// Replicas take the union of two versions of a cart instead of the newer one.
    pub MERGE_CARTS = merge_carts("Merge carts as sets"): rule against WRONG_RESULT;

    /// A replica commits each event with its write and resends it until it is acknowledged.
    pub OUTBOX = outbox("Publish through an outbox"): rule against WRONG_RESULT;

    /// The gateway gives each account a token bucket of 4 requests per second.
    pub RATE_LIMIT = rate_limit("Limit each account's rate"): rule against LEFT_UNSERVED;

    /// A replica answers a read only after it has received that customer's writes.
    pub READ_YOUR_WRITES = read_your_writes("Read your writes"): rule against WRONG_RESULT;

    /// Only replica 4 sells limited stock. A service that can't reach it returns an error.
    pub STOCK_PRIMARY = stock_primary("Keep stock on one primary"): rule against WRONG_RESULT;

    /// The requests that make up a visit.
    pub ERRAND = errand("What customers do"): choice [
        "order",
        "order and cancel",
        "buy the last copy",
        "change their address",
        "fill a cart",
        "browse",
        "a bit of everything",
        "pre-order",
        "pay by gift card",
        "redeem two coupons",
    ], default "a bit of everything";

    /// At 0, customers come only when you send them.
    pub EVERY = every_ms("Time between customers"): 0..=2_000 ms, step 50, default 500;

    /// How fast a price crawler requests pages.
    pub CRAWL_RATE = crawler("Crawler traffic"): 0..=50 "pages/s";

    /// Service 2 always takes 80 ms.
    pub RENDER = render_ms("Page time on service 3"): 20..=1_000 ms, default 80;

    /// A write takes effect on both replicas and in the queue, or nowhere. So does a purchase by
    /// gift card.
    pub ATOMIC_COMMIT = atomic_commit("Use two-phase commit"): rule against WRONG_RESULT;

    /// Replica 4 refuses a lease's holder once it has heard from a later one.
    pub FENCING_TOKENS = fencing_tokens("Check fencing tokens"): rule against WRONG_RESULT;

    /// A service confirms a write only once both replicas have it. Gift cards and balances aren't
    /// replicated.
    pub TWO_COPIES = two_copies("Wait for two copies"): rule against WRONG_RESULT;

    /// The disk is replaced by a blank one this long after its first use. At 0, it lasts forever.
    pub DISK_LIFE = disk_life_ms("Life of replica 4's disk"): 0..=2_000 ms, step 100, default 0;

    /// Once for each coupon, service 3 stalls between reading the balance and writing it.
    pub PAUSE = pause_ms("Pause on service 3"): 0..=300 ms, step 50, default 0;
}

pub(super) const TUNING: Tuning = Tuning::new(&["errand", "every_ms", "crawler", "render_ms"])
    .with_live(&["errand", "every_ms", "crawler", "render_ms", "pause_ms"]);

pub fn has_all_safeguards(params: &Params) -> bool {
    (0..).zip(PARAMS).all(|(index, spec)| spec.protects().is_none() || params.value(index) != 0)
}

/// The safeguards that are on, one bit for each, by the index of its param.
pub fn safeguards(params: &Params) -> u32 {
    let rules = (0..).zip(PARAMS).filter(|(_, spec)| spec.protects().is_some());
    rules.map(|(index, _)| u32::from(params.value(index) != 0) << index).sum()
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct NewCustomer;

impl Commands for NewCustomer {
    const COMMANDS: &'static [Request<Self>] =
        &[Request::new("visit", "Send a customer", "One more customer visits the shop.", |_| {
            Ok(NewCustomer)
        })];

    fn in_words(&self) -> Option<String> {
        Some("bring in one more customer".to_owned())
    }
}
