//! What the reader may set, and what a client may ask.

use engine::sim::{Choices, Commands, Duration, ParamSpec, Params, Protects, Request, Switch};

pub const CHARGED_ONCE: &str = "charged-once";
pub const NOBODY_FORGOTTEN: &str = "nobody-forgotten";
pub const MAILED_ONCE: &str = "mailed-once";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "every_ms",
        "Time between orders",
        0..=5_000,
        "ms",
        "How often somebody orders. 0: only when you ask for it.",
    )
    .with_step(100)
    .with_default(1_000),
    ParamSpec::number(
        "commit_ms",
        "Longest step of a transaction",
        0..=2_000,
        "ms",
        "Each step of a transaction takes a random time, at most this long. So a transaction that began later may commit first.",
    )
    .with_step(10)
    .with_default(60),
    ParamSpec::number(
        "retry_ms",
        "Patience",
        50..=5_000,
        "ms",
        "How long relay, topic, and billing service wait for an answer before they send again.",
    )
    .with_step(50)
    .with_default(200),
    ParamSpec::choice(
        "mail",
        "Mail to the customer",
        &["before the commit", "after the commit", "none"],
        "When the billing service emails the customer. The mail service is outside any transaction.",
    ),
    ParamSpec::toggle(
        "publish_first",
        "Publish before the commit",
        "Matters only without “Commit order and event together”: the shop publishes the event first and commits the order afterward.",
    ),
    ParamSpec::rule(
        "one_transaction",
        "Commit order and event together",
        Protects::Invariant(NOBODY_FORGOTTEN),
        "The event is a row in the database of the order. Without this rule the shop commits the order and then publishes the event \
         itself, and a crash in between loses the event.",
    ),
    ParamSpec::rule(
        "sent_flag",
        "Find events by their sent flag",
        Protects::Invariant(NOBODY_FORGOTTEN),
        "The relay publishes every event that is not marked as sent. Without this rule it asks for numbers above the last one, and misses \
         an event that commits late.",
    ),
    ParamSpec::rule(
        "mark_after_ack",
        "Mark as sent after the answer",
        Protects::Invariant(NOBODY_FORGOTTEN),
        "An event is marked as sent once the topic has confirmed it. Without this rule it is marked when it is sent, and may never arrive.",
    ),
    ParamSpec::rule(
        "inbox",
        "Keep an inbox",
        Protects::Invariant(CHARGED_ONCE),
        "The billing service stores the number of each event in the transaction of its charge, and skips events that it knows. Without \
         this rule an event that comes twice is charged twice.",
    ),
    ParamSpec::rule(
        "pass_key_on",
        "Pass the key on",
        Protects::Invariant(MAILED_ONCE),
        "The mail service gets the order number as an idempotency key. Without this rule each request is a new email.",
    ),
];

pub const EVERY: Duration = Duration::named(PARAMS, "every_ms");
pub const COMMIT: Duration = Duration::named(PARAMS, "commit_ms");
pub const RETRY: Duration = Duration::named(PARAMS, "retry_ms");
const WHEN_TO_MAIL: Choices = Choices::named(PARAMS, "mail");
pub const PUBLISH_FIRST: Switch = Switch::named(PARAMS, "publish_first");
pub const ONE_TRANSACTION: Switch = Switch::named(PARAMS, "one_transaction");
pub const SENT_FLAG: Switch = Switch::named(PARAMS, "sent_flag");
pub const MARK_AFTER_ACK: Switch = Switch::named(PARAMS, "mark_after_ack");
pub const INBOX: Switch = Switch::named(PARAMS, "inbox");
pub const PASS_KEY_ON: Switch = Switch::named(PARAMS, "pass_key_on");

/// When the billing service has the customer written to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mailing {
    BeforeCommit,
    AfterCommit,
    Never,
}

impl Mailing {
    /// What the reader has chosen.
    pub fn of(params: &Params) -> Self {
        match params.choice(WHEN_TO_MAIL) {
            0 => Mailing::BeforeCommit,
            1 => Mailing::AfterCommit,
            _ => Mailing::Never,
        }
    }
}

/// What a client asks of the shop.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct PlaceOrder;

impl Commands for PlaceOrder {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "order",
        "Place an order",
        "The shop answers once the order is committed. The charge comes later.",
        |_| Ok(PlaceOrder),
    )];
}
