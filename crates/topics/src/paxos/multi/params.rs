//! What the reader may set, and what a client may ask.

use crate::common::letter::Letter;
use crate::paxos::rules;
use engine::sim::{
    ArgumentKind, Choices, Commands, Duration, Number, ParamSpec, Protects, Request, Switch,
};

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "patience_ms",
        "Patience",
        10..=20_000,
        "ms",
        "A node that hears from no leader for this long, or up to twice as long, stands for election.",
    )
    .with_step(10)
    .with_default(400),
    ParamSpec::number("heartbeat_ms", "Heartbeat", 10..=5_000, "ms", "How often the leader says that it still leads.")
        .with_step(10)
        .with_default(100),
    ParamSpec::number(
        "window",
        "Window",
        1..=50,
        "commands",
        "How many commands a leader may propose before the oldest of them is chosen. The paper calls it α.",
    )
    .with_default(10),
    ParamSpec::choice(
        "start",
        "Logs at the start",
        &["empty", "the paper's example"],
        "Empty, or the example of section 3: node 0 knows slots 1 to 134, 138, and 139, and node 2 led until now.",
    ),
    rules::PHASE_1,
    rules::PHASE_2,
    rules::KEEP_PROMISES,
    rules::ADOPT_ACCEPTED,
    rules::PERSIST,
    ParamSpec::rule(
        "fill_gaps",
        "Fill gaps with no-ops",
        Protects::Against("stuck"),
        "A new leader proposes a no-op in every slot that nobody reports a value for. Without \
         this rule a gap stays, and nothing after it is ever executed.",
    ),
];

pub const PATIENCE: Duration = Duration::named(PARAMS, "patience_ms");
pub const HEARTBEAT: Duration = Duration::named(PARAMS, "heartbeat_ms");
pub const WINDOW: Number = Number::named(PARAMS, "window");
pub const START: Choices = Choices::named(PARAMS, "start");
pub const PHASE_1: Choices = Choices::named(PARAMS, "phase_1");
pub const PHASE_2: Choices = Choices::named(PARAMS, "phase_2");
pub const KEEP_PROMISES: Switch = Switch::named(PARAMS, "keep_promises");
pub const ADOPT_ACCEPTED: Switch = Switch::named(PARAMS, "adopt_accepted");
pub const PERSIST: Switch = Switch::named(PARAMS, "persist");
pub const FILL_GAPS: Switch = Switch::named(PARAMS, "fill_gaps");

/// What a client asks: append this letter to the text.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Append(pub Letter);

impl Commands for Append {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "append",
        "Append a letter",
        "Asks the leader to append this letter to the text that all nodes keep. It answers with the slot once that is executed.",
        |given| Letter::typed(given.text(0)).map(Append),
    )
    .taking(&[("letter", ArgumentKind::Text { default: "G" })])];
}
