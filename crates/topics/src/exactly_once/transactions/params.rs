//! What the reader may set.

use engine::sim::{Duration, Number, ParamSpec, Protects, Switch};

pub const ONCE: &str = "transferred-once";
pub const ALL_OR_NOTHING: &str = "all-or-nothing";
pub const NOTHING_ABORTED: &str = "nothing-aborted";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "transfers",
        "Transfers",
        1..=200,
        "",
        "How many transfers there are to carry out.",
    )
    .with_default(100),
    ParamSpec::number(
        "batch",
        "Transfers in a transaction",
        1..=20,
        "",
        "How many transfers a worker commits together. Readers see none until then.",
    ),
    ParamSpec::number(
        "work_ms",
        "Work on a transfer",
        0..=500,
        "ms",
        "How long a worker takes for each transfer before it writes.",
    )
    .with_step(10),
    ParamSpec::number(
        "retry_ms",
        "Patience",
        50..=5_000,
        "ms",
        "How long a worker waits for an answer before it sends again.",
    )
    .with_step(50)
    .with_default(150),
    ParamSpec::number(
        "session_ms",
        "Session timeout",
        100..=10_000,
        "ms",
        "A worker that is silent for this long loses its work to the next one, and its open transaction is aborted.",
    )
    .with_step(100)
    .with_default(400),
    ParamSpec::rule(
        "sequences",
        "Number the records",
        Protects::Invariant(ONCE),
        "The broker appends a record only if it doesn't have one with that sequence number. Without this rule a retry is another record.",
    ),
    ParamSpec::rule(
        "no_gaps",
        "Refuse gaps",
        Protects::Invariant(ALL_OR_NOTHING),
        "A record that arrives before its predecessor is refused and resent. Without this rule \
         the predecessor looks like a duplicate when it arrives, and is lost.",
    ),
    ParamSpec::rule(
        "fence",
        "Refuse old epochs",
        Protects::Invariant(ONCE),
        "The broker refuses what comes from an earlier epoch. Without this rule a worker that was replaced goes on writing.",
    ),
    ParamSpec::rule(
        "offset_inside",
        "Commit the offset in the transaction",
        Protects::Invariant(ONCE),
        "The output and the read offset are committed together. Without this rule the offset is \
         committed separately, and a worker that takes over in between does the work again.",
    ),
    ParamSpec::rule(
        "epoch_each",
        "A new epoch for each transaction",
        Protects::Invariant(ALL_OR_NOTHING),
        "A message of an earlier transaction can't end a later one. Without this rule, which Kafka has had since 4.0, a late commit may \
         commit half of the next transaction.",
    ),
    ParamSpec::rule(
        "read_committed",
        "Read only what is committed",
        Protects::Invariant(NOTHING_ABORTED),
        "Readers wait for the end of a transaction, and skip what was aborted. Without this rule they see every record at once.",
    ),
];

pub const TRANSFERS: Number = Number::named(PARAMS, "transfers");
pub const BATCH: Number = Number::named(PARAMS, "batch");
pub const WORK: Duration = Duration::named(PARAMS, "work_ms");
pub const RETRY: Duration = Duration::named(PARAMS, "retry_ms");
pub const SESSION: Duration = Duration::named(PARAMS, "session_ms");
pub const SEQUENCES: Switch = Switch::named(PARAMS, "sequences");
pub const NO_GAPS: Switch = Switch::named(PARAMS, "no_gaps");
pub const FENCE: Switch = Switch::named(PARAMS, "fence");
pub const OFFSET_INSIDE: Switch = Switch::named(PARAMS, "offset_inside");
pub const EPOCH_EACH: Switch = Switch::named(PARAMS, "epoch_each");
pub const READ_COMMITTED: Switch = Switch::named(PARAMS, "read_committed");
