//! What the reader may set, and what an operator may ask.

use engine::sim::tuning::SIZE;
use engine::sim::{Commands, Request, Tuning, params};

/// The fact that the service has long been working for nobody.
pub const STORM: &str = "storm";

params! {
    /// How long the metadata service works on one answer, before any capacity is added.
    pub WORK = work_ms("Work for one answer"): 25..=300 ms, default 150;

    /// How long a storage server waits for an answer before it stops serving and asks again.
    pub TIMEOUT = timeout_ms("Timeout"): 100..=3_000 ms, default 250;

    /// How long after an answer a storage server asks again.
    pub RENEW = renew_ms("Time between renewals"): 600..=5_000 ms, default 1_200;

    /// After a timeout, a server waits for a random time that doubles with each try, up to 4 s.
    /// Without this rule it asks again at once, and the retries can keep the service overloaded.
    pub BACKOFF = backoff("Back off before a retry"): rule against STORM;

    /// The service doesn't begin work on a request that has been in line for a whole timeout.
    pub SKIP_EXPIRED = skip_expired("Skip expired requests"): toggle;

    /// No storage server sends a request, so none can renew its membership.
    pub PAUSED = requests_paused("Pause requests"): toggle;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "work_ms", "timeout_ms", "renew_ms"])
    .counting("storage server", "storage servers", 1)
    .with_live(&["work_ms", "timeout_ms", "renew_ms", "skip_expired", "requests_paused"]);

/// What an operator asks of the metadata service.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    AddCapacity,
}

pub const ADD_CAPACITY: &str = "add-capacity";

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        ADD_CAPACITY,
        "Add capacity",
        "Asks the metadata service to take on more machines, which make it four times as fast.",
        |_| Ok(Command::AddCapacity),
    )];

    fn in_words(&self) -> Option<String> {
        Some("add capacity".to_owned())
    }
}
