//! What the reader may set, and what a client may ask.

use engine::sim::{ArgumentKind, Commands, Duration, Number, ParamSpec, Protects, Request, Switch};

/// Nobody pays twice.
pub const CHARGED_ONCE: &str = "charged-once";
/// Nobody is forgotten.
pub const RECEIPT_IS_TRUE: &str = "receipt-is-true";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "every_ms",
        "Time between orders",
        0..=5_000,
        "ms",
        "How often a shop places an order by itself, unless one is still open. 0: it orders only when you ask it to.",
    )
    .with_step(100)
    .with_default(1_000),
    ParamSpec::number(
        "tries",
        "Tries",
        0..=20,
        "",
        "The most times a shop sends a request. 1 is at-most-once delivery. 0 is unlimited, which is at-least-once.",
    ),
    ParamSpec::number(
        "wait_ms",
        "Patience",
        50..=5_000,
        "ms",
        "How long a shop waits for an answer before it tries again.",
    )
    .with_step(50)
    .with_default(300),
    ParamSpec::number(
        "work_ms",
        "Work on a charge",
        0..=2_000,
        "ms",
        "How long the service takes from reading a request to committing the charge.",
    )
    .with_step(10)
    .with_default(40),
    ParamSpec::number(
        "window_s",
        "Window",
        1..=600,
        "s",
        "How long keys are kept if they expire.",
    )
    .with_default(5),
    ParamSpec::rule(
        "keys",
        "Charge each key once",
        Protects::Invariant(CHARGED_ONCE),
        "The service looks up the key of each request and repeats the stored answer if it knows the key. Without this rule every request \
         that arrives is a charge.",
    ),
    ParamSpec::rule(
        "one_transaction",
        "Commit charge and key together",
        Protects::Invariant(CHARGED_ONCE),
        "The charge and its key are written in one transaction. Without this rule the key is written a moment later, and a crash in \
         between loses it.",
    ),
    ParamSpec::rule(
        "keys_on_disk",
        "Keep keys in the database",
        Protects::Invariant(CHARGED_ONCE),
        "The keys survive a crash of the service. Without this rule they are in its memory.",
    ),
    ParamSpec::rule(
        "one_handler",
        "One handler for each key",
        Protects::Invariant(CHARGED_ONCE),
        "A request whose key is being worked on is refused with “ask again later”. Without this rule two handlers can both find that the \
         key is new.",
    ),
    ParamSpec::rule(
        "outlast_retries",
        "Keep keys longer than anyone retries",
        Protects::Invariant(CHARGED_ONCE),
        "Keys are never deleted here. Without this rule each of them expires after the window, and a retry that comes later is a new \
         request.",
    ),
    ParamSpec::rule(
        "key_before_sending",
        "Store the key before sending",
        Protects::Invariant(CHARGED_ONCE),
        "A shop writes an order and its key to disk before the first request. Without this rule a shop that crashes makes a new key for \
         the same order.",
    ),
    ParamSpec::rule(
        "compare_payload",
        "Compare the request with the first one",
        Protects::Invariant(RECEIPT_IS_TRUE),
        "A known key with another amount is refused. Without this rule the shop gets a receipt for the new amount, though the old one was charged.",
    ),
    ParamSpec::rule(
        "answer_last",
        "Commit before answering",
        Protects::Invariant(RECEIPT_IS_TRUE),
        "The receipt is sent after the commit. Without this rule it is sent as soon as the work begins, and a crash makes it a lie.",
    ),
];

pub const EVERY: Duration = Duration::named(PARAMS, "every_ms");
pub const TRIES: Number = Number::named(PARAMS, "tries");
pub const WAIT: Duration = Duration::named(PARAMS, "wait_ms");
pub const WORK: Duration = Duration::named(PARAMS, "work_ms");
pub const WINDOW: Duration = Duration::named(PARAMS, "window_s");
pub const KEYS: Switch = Switch::named(PARAMS, "keys");
pub const ONE_TRANSACTION: Switch = Switch::named(PARAMS, "one_transaction");
pub const KEYS_ON_DISK: Switch = Switch::named(PARAMS, "keys_on_disk");
pub const ONE_HANDLER: Switch = Switch::named(PARAMS, "one_handler");
pub const OUTLAST_RETRIES: Switch = Switch::named(PARAMS, "outlast_retries");
pub const KEY_BEFORE_SENDING: Switch = Switch::named(PARAMS, "key_before_sending");
pub const COMPARE_PAYLOAD: Switch = Switch::named(PARAMS, "compare_payload");
pub const ANSWER_LAST: Switch = Switch::named(PARAMS, "answer_last");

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
}
