//! What the reader may set, and what an operator may do.

use super::Plan;
use super::spec::HAS_ADDRESS;
use engine::sim::{ArgumentKind, Commands, Request, Tuning, params};

params! {
    /// How often the Planner makes a plan. 0: only when you ask it to.
    pub PLAN_EVERY = plan_ms("Time between plans"): 0..=5_000 ms, step 1_000, default 1_000;

    /// How often the client looks the name up. 0: never.
    pub LOOKUP_EVERY = lookup_ms("Time between lookups"): 0..=5_000 ms, step 50, default 1_000;

    /// A cleanup deletes the plans that are more than this many behind the one just applied.
    pub KEEP = keep("Old plans to keep"): 0..=9, default 2;

    /// An Enactor repeats its check right before it writes.
    pub CHECK_AGAIN = check_again("Check again before writing"): toggle;

    /// Route 53 compares the plans in the same step as it writes. Without this rule an old plan can
    /// go live, and only “Never delete the live plan” keeps a cleanup from deleting it.
    pub REFUSE_OLDER = refuse_older("Write only newer plans"): rule protects HAS_ADDRESS;

    /// Route 53 skips the live plan in the same step as it deletes. Without this rule a cleanup
    /// deletes an old plan that has gone live, which only “Write only newer plans” prevents.
    pub SPARE_LIVE = spare_live("Never delete the live plan"): rule protects HAS_ADDRESS;
}

pub(super) const TUNING: Tuning = Tuning::new(&["plan_ms", "lookup_ms", "keep"]).with_live(&[
    "plan_ms",
    "lookup_ms",
    "keep",
    "check_again",
]);

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    MakePlan,
    Point(Plan),
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new("plan", "Make a new plan", "The Planner makes its next plan now.", |_| {
            Ok(Command::MakePlan)
        }),
        Request::new(
            "point",
            "Point the name to a plan",
            "Edits the record in Route 53, without an Enactor.",
            |given| Ok(Command::Point(given.number(0))),
        )
        .taking(&[("plan", ArgumentKind::Number { min: 1, max: 9_999, default: 1 })]),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match *self {
            Command::MakePlan => "make a new plan".to_owned(),
            Command::Point(plan) => format!("point the name to plan {plan}"),
        })
    }
}
