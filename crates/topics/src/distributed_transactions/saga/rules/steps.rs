//! What a bank does in a saga, with or without an orchestrator: its step, and the compensation. Each is one local
//! transaction, and changes nothing if it comes again.

use crate::distributed_transactions::saga::params::{ONCE, REFUSES, TOMBSTONE};
use crate::distributed_transactions::saga::{Cx, Id, Step, StepState, This};

/// What came of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Result {
    Done,
    Refused,
}

/// The bank does its step, Tᵢ, unless it has done or undone it already.
pub fn act(node: &mut This<'_>, id: Id, change: i32, cx: &mut Cx<'_>) -> Result {
    cx.rule("do a step");
    let known = node.stable.steps.get(&id).copied();
    match known {
        Some(Step { state: StepState::Done, .. }) if cx.on(ONCE) => {
            cx.say(|| format!("I have done my step of {id} already."));
            return Result::Done;
        }
        Some(Step { state: StepState::Undone | StepState::Refused, .. }) => {
            cx.say(|| format!("Too late: my step of {id} must not be done any more."));
            return Result::Refused;
        }
        _ => {}
    }
    let is_frozen = cx.params().choice(REFUSES) == cx.me().index();
    let net = known.map_or(0, |step| step.net);
    if is_frozen || node.stable.balance + change < 0 {
        node.stable.steps.insert(id, Step { state: StepState::Refused, net });
        cx.say(|| {
            let why = if is_frozen { "the account is frozen" } else { "the balance is too low" };
            format!("I refuse my step of {id}: {why}.")
        });
        return Result::Refused;
    }
    node.stable.balance += change;
    node.stable.steps.insert(id, Step { state: StepState::Done, net: net + change });
    cx.say(|| {
        let verb = if change < 0 { "pay" } else { "receive" };
        format!("I {verb} ${}, and commit that as my step of {id}.", change.abs())
    });
    Result::Done
}

/// The bank undoes its step: Cᵢ. Says whether it could. What others have done since stays done, so the
/// money may be gone.
pub fn undo(node: &mut This<'_>, id: Id, cx: &mut Cx<'_>) -> bool {
    cx.rule("undo a step");
    let Some(step) = node.stable.steps.get(&id).copied() else {
        if cx.on(TOMBSTONE) {
            node.stable.steps.insert(id, Step { state: StepState::Undone, net: 0 });
            cx.say(|| format!("I have not done my step of {id}. Now I never will."));
        }
        return true;
    };
    if step.state != StepState::Done {
        return true;
    }
    if node.stable.balance < step.net {
        cx.say(|| format!("I can't take back the {} of {id}: the money is gone.", step.net));
        return false;
    }
    node.stable.balance -= step.net;
    node.stable.steps.insert(id, Step { state: StepState::Undone, net: 0 });
    cx.say(|| format!("I have undone my step of {id}."));
    true
}
