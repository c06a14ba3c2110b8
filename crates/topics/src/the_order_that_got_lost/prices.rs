//! What each safeguard costs: in words, and as customers felt it in this run.

use super::CUSTOMERS;
use super::audit::Nodes;
use super::params::{self, PARAMS};
use crate::common::text::whole_ms;
use engine::sim::{Cell, Ledger, LedgerRow, Switch, capital};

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
    answers: u32,
    /// Errors and timeouts among them.
    failures: u32,
    waited_us: i64,
}

impl Waits {
    pub fn add(&mut self, waited_us: i64, is_failure: bool) {
        self.answers += 1;
        self.failures += u32::from(is_failure);
        self.waited_us += waited_us.max(0);
    }
}

fn chosen(safeguards: u32) -> impl Iterator<Item = (Switch, &'static str)> {
    PRICES.into_iter().filter(move |(switch, _)| safeguards & 1 << switch.index() != 0)
}

/// The prices of the safeguards with these bits.
pub fn of(safeguards: u32) -> String {
    chosen(safeguards).map(|(_, price)| price).collect::<Vec<_>>().join("; ")
}

/// A row for each choice of safeguards that customers have met.
pub fn table(nodes: &Nodes<'_>) -> Ledger {
    let row = |(safeguards, waits): (&u32, &Waits)| {
        let label = |(switch, _): (Switch, _)| PARAMS[usize::from(switch.index())].label;
        let row = match chosen(*safeguards).map(label).collect::<Vec<_>>().as_slice() {
            [] => LedgerRow::new("No safeguard"),
            few @ ([_] | [_, _]) => LedgerRow::new(few.join(" + ")).note(capital(&of(*safeguards))),
            many => LedgerRow::new(format!("{} safeguards", many.len())),
        };
        row.cell(Cell::new(whole_ms(waits.waited_us / i64::from(waits.answers.max(1)))))
            .cell(Cell::new(format!("{} of {}", waits.failures, waits.answers)))
    };
    let waits = nodes.disk(CUSTOMERS).into_iter().flat_map(|disk| disk.customers.waits.iter());
    Ledger::new(
        "Prices",
        "For each choice of safeguards so far: the mean wait for an answer, and how many requests ended in an error or a timeout.",
    )
    .columns(["wait", "failed"])
    .rows(waits.map(row))
}
