//! What the reader may set, and what a client may ask.

use engine::sim::tuning::SIZE;
use engine::sim::{ArgumentKind, Commands, Request, Tuning, params};

/// Nobody pays twice.
pub const CHARGED_ONCE: &str = "charged-once";
/// Nobody is forgotten.
pub const RECEIPT_IS_TRUE: &str = "receipt-is-true";

params! {
    /// How often a shop places an order by itself, unless one is still open. 0: it orders only when
    /// you ask it to.
    pub EVERY = every_ms("Time between orders"): 0..=5_000 ms, step 50, default 1_000;

    /// The most times a shop sends a request. 1 is at-most-once delivery. 0 is unlimited, which is
    /// at-least-once.
    pub TRIES = tries("Tries"): 0..=20;

    /// How long a shop waits for an answer before it tries again.
    pub WAIT = wait_ms("Timeout"): 50..=5_000 ms, default 300;

    /// How long the service takes from reading a request to committing the charge.
    pub WORK = work_ms("Work on a charge"): 0..=2_000 ms, default 40;

    /// How long keys are kept if they expire.
    pub WINDOW = window_s("Window"): 1..=600 s, default 5;

    /// The service looks up the key of each request and repeats the stored answer if it knows the
    /// key. Without this rule every request that arrives is a charge.
    pub KEYS = keys("Charge each key once"): rule protects CHARGED_ONCE;

    /// The charge and its key are written in one transaction. Without this rule the key is written
    /// a moment later, and a crash in between loses it.
    pub ONE_TRANSACTION = one_transaction("Commit charge and key together"):
        rule protects CHARGED_ONCE;

    /// The keys survive a crash of the service. Without this rule they are in its memory.
    pub KEYS_ON_DISK = keys_on_disk("Keep keys in the database"): rule protects CHARGED_ONCE;

    /// A request whose key is being worked on is refused with “ask again later”. Without this rule
    /// two handlers can both find that the key is new.
    pub ONE_HANDLER = one_handler("One handler for each key"): rule protects CHARGED_ONCE;

    /// Keys are never deleted here. Without this rule each of them expires after the window, and a
    /// retry that comes later is a new request.
    pub OUTLAST_RETRIES = outlast_retries("Keep keys longer than anyone retries"):
        rule protects CHARGED_ONCE;

    /// A shop writes an order and its key to disk before the first request. Without this rule a
    /// shop that crashes makes a new key for the same order.
    pub KEY_BEFORE_SENDING = key_before_sending("Store the key before sending"):
        rule protects CHARGED_ONCE;

    /// A known key with another amount is refused. Without this rule the shop gets a receipt for
    /// the new amount, though the old one was charged.
    pub COMPARE_PAYLOAD = compare_payload("Compare the request with the first one"):
        rule protects RECEIPT_IS_TRUE;

    /// The receipt is sent after the commit. Without this rule it is sent as soon as the work
    /// begins, and a crash can leave a receipt without a charge.
    pub ANSWER_LAST = answer_last("Commit before answering"): rule protects RECEIPT_IS_TRUE;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "every_ms", "wait_ms", "tries", "work_ms"])
    .counting("shop", "shops", 1)
    .with_live(&["every_ms", "wait_ms", "work_ms"]);

/// What a client asks of a shop.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Buy something for this amount.
    Buy(u32),
    /// Ask for another amount under the same key.
    Change(u32),
}

const AMOUNT: ArgumentKind = ArgumentKind::Number { min: 1, max: 999, default: 20 };

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "buy",
            "Buy something",
            "The shop requests a charge. It answers once it has the receipt.",
            |given| Ok(Command::Buy(given.number(0))),
        )
        .taking(&[("amount", AMOUNT)]),
        Request::new(
            "change",
            "Change the amount",
            "The shop asks for another amount under the key that it has already used.",
            |given| Ok(Command::Change(given.number(0))),
        )
        .taking(&[("amount", AMOUNT)]),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::Buy(amount) => format!("place an order for ${amount}"),
            Self::Change(amount) => format!("change the open order to ${amount}"),
        })
    }
}
