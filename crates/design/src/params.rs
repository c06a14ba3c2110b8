//! A run's params. They hold the system, its load, and the whole design, so an ordinary link does too.

use crate::handler::{Handler, STEPS_MAX};
use crate::step::Step;
use engine::sim::{ParamSpec, Params, params};

/// The most handlers that a system has.
const HANDLERS_MAX: usize = 3;
const STEP: ParamSpec = ParamSpec::number("step", "A step", 0..=1 << 40, "", "A step's code.");
const STEPS: &[ParamSpec] = &[STEP; HANDLERS_MAX * STEPS_MAX];

params! {
    ..STEPS;

    /// The nodes, the handlers, and the promise.
    pub SYSTEM = system("System"):
        choice ["prices", "catalog", "posts", "tickets", "payments", "parcels"];

    /// A miss gives one request the right to refill the key, for 3 s. A delete or a new value takes
    /// it away, and the cache ignores a refill without it.
    pub LEASES = leases("Leases"): toggle;

    /// The cache drops each value 5 s after it was set.
    pub LIFETIME = lifetime("A lifetime"): toggle;

    /// How many reads the crowd sends. Without a crowd, the database needs no time.
    pub RATE = rate("Reads per second"): 0..=100;

    /// How long the crowd keeps reading.
    pub RUSH = rush_s("Length of the rush"): 0..=60 s;

    /// How many different items the crowd reads.
    pub ITEMS = items("Items"): 1..=64;

    /// They run at read committed, PostgreSQL's default, where only a write locks its row. With this
    /// off, they are serializable.
    pub READ_COMMITTED = read_committed("Plain transactions"): toggle;

    /// Users ask until they have an answer, and the audit demands that they get one.
    pub INSISTENT = insistent("Users insist"): toggle;
}

fn places(handler: usize) -> impl Iterator<Item = u16> {
    (0..STEPS.len() as u16).skip(handler * STEPS_MAX).take(STEPS_MAX)
}

/// The handler with this index.
pub fn handler(params: &Params, index: usize) -> Handler {
    Handler { steps: places(index).map_while(|place| Step::of_code(params.value(place))).collect() }
}

/// Writes a handler into params that have none at this index.
pub fn set_handler(params: &mut Params, index: usize, handler: &Handler) {
    for (place, step) in places(index).zip(&handler.steps) {
        params.set(place, step.code());
    }
}

/// Whether the run has a crowd.
pub fn is_rush(params: &Params) -> bool {
    params.count(RATE) > 0
}
