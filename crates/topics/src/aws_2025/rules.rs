//! What the Planner, the Enactors, Route 53, and the client do. An Enactor's rules return its next step.

use super::params::{
    CHECK_AGAIN, Command, KEEP, LOOKUP_EVERY, PLAN_EVERY, REFUSE_OLDER, SPARE_LIVE,
};
use super::{CLIENT, Cx, Message, PLANNER, Plan, ROUTE_53, Record, Stable, Step, Timer};
use engine::sim::{NodeId, Outcome};

/// From a passed check to the write.
const WORK_US: u64 = 200_000;
/// From a confirmed write to the cleanup.
const CLEANUP_US: u64 = 600_000;
/// How long an Enactor rests, or waits for a reply, before it fetches the newest plan. On the usual
/// network, a round then takes two seconds.
pub const REST_US: u64 = 900_000;
/// Enactor n first fetches a plan n times this long after its start, so that the two take turns.
const STAGGER_US: u64 = 1_050_000;

/// Sets the Planner's or the client's timer.
pub fn wait_for_next(cx: &mut Cx<'_>) {
    let (timer, every_us) = match cx.me() {
        PLANNER => (Timer::Plan, cx.us(PLAN_EVERY)),
        CLIENT => (Timer::Lookup, cx.us(LOOKUP_EVERY)),
        _ => return,
    };
    if every_us > 0 {
        cx.set_timer(timer, every_us);
    }
}

pub fn make_plan(newest: &mut Plan, cx: &mut Cx<'_>) {
    cx.rule("make a plan");
    *newest += 1;
    wait_for_next(cx);
}

pub fn start_enactor(cx: &mut Cx<'_>) -> Step {
    cx.set_timer(Timer::Step, u64::from(cx.me().0) * STAGGER_US);
    Step::Idle
}

pub fn take_next_step(step: Step, cx: &mut Cx<'_>) -> Step {
    match step {
        Step::Working(plan) => finish_work(plan, cx),
        Step::Cleaning(plan) => clean_up(plan, cx),
        _ => fetch(cx),
    }
}

/// Ignores a reply that the Enactor is not waiting for.
pub fn handle_reply(step: Step, reply: Message, cx: &mut Cx<'_>) -> Step {
    match (step, reply) {
        (Step::Fetching, Message::Newest(plan)) => {
            send(ROUTE_53, Message::Check(plan), cx);
            Step::Checking(plan)
        }
        (Step::Checking(own) | Step::CheckingAgain(own), Message::Live { plan, live })
            if plan == own =>
        {
            compare(step, plan, live, cx)
        }
        (Step::Writing(own), Message::Applied(plan)) if plan == own => {
            cx.set_timer(Timer::Step, CLEANUP_US);
            Step::Cleaning(plan)
        }
        (Step::Writing(own), Message::TooOld(plan)) if plan == own => Step::Idle,
        (Step::Writing(own), Message::Failed(plan)) if plan == own => Step::Failed(plan),
        _ => step,
    }
}

/// Sends an Enactor's message. Unless a reply leads further, the Enactor starts over after a rest.
fn send(to: NodeId, message: Message, cx: &mut Cx<'_>) {
    cx.send(to, message);
    cx.set_timer(Timer::Step, REST_US);
}

fn fetch(cx: &mut Cx<'_>) -> Step {
    cx.rule("fetch the newest plan");
    send(PLANNER, Message::Fetch, cx);
    Step::Fetching
}

/// `live` was true when Route 53 answered. Nothing keeps it true until the write arrives.
fn compare(step: Step, plan: Plan, live: Plan, cx: &mut Cx<'_>) -> Step {
    cx.rule("check the plan");
    if plan <= live {
        cx.say(|| format!("Plan {live} is live, so I drop plan {plan}."));
        Step::Idle
    } else if step == Step::CheckingAgain(plan) {
        write(plan, cx)
    } else {
        cx.set_timer(Timer::Step, WORK_US);
        Step::Working(plan)
    }
}

fn finish_work(plan: Plan, cx: &mut Cx<'_>) -> Step {
    cx.rule("finish the work");
    if !cx.on(CHECK_AGAIN) {
        return write(plan, cx);
    }
    send(ROUTE_53, Message::Check(plan), cx);
    Step::CheckingAgain(plan)
}

fn write(plan: Plan, cx: &mut Cx<'_>) -> Step {
    send(ROUTE_53, Message::Apply(plan), cx);
    Step::Writing(plan)
}

/// Assumes that a plan far behind the one just applied is not in use.
fn clean_up(applied: Plan, cx: &mut Cx<'_>) -> Step {
    cx.rule("clean up");
    let keep = Plan::try_from(cx.params().number(KEEP)).unwrap_or_default();
    send(ROUTE_53, Message::Clean(applied.saturating_sub(keep)), cx);
    Step::Idle
}

/// One transaction, which replaces the live plan and so fails without one. That is this model's guess
/// at why no Enactor could repair the empty record.
pub fn apply(record: &mut Record, plan: Plan, enactor: NodeId, cx: &mut Cx<'_>) {
    cx.rule("replace the live plan");
    if record.resolve().is_none() {
        cx.say(|| format!("I can't replace plan {}: it is missing.", record.live));
        return cx.send(enactor, Message::Failed(plan));
    }
    if cx.on(REFUSE_OLDER) && plan <= record.live {
        return cx.send(enactor, Message::TooOld(plan));
    }
    record.stored.insert(plan);
    record.live = plan;
    cx.send(enactor, Message::Applied(plan));
}

pub fn delete_old_plans(record: &mut Record, before: Plan, cx: &mut Cx<'_>) {
    cx.rule("delete old plans");
    let spared = cx.on(SPARE_LIVE).then_some(record.live);
    record.stored.retain(|plan| *plan >= before || Some(*plan) == spared);
}

pub fn look_up(cx: &mut Cx<'_>) {
    cx.send(ROUTE_53, Message::Lookup);
    wait_for_next(cx);
}

pub fn answer(record: &Record, client: NodeId, cx: &mut Cx<'_>) {
    cx.rule("answer a lookup");
    cx.send(client, Message::Answer(record.resolve()));
}

pub fn handle_command(disk: &mut Stable, command: Command, cx: &mut Cx<'_>) -> Outcome {
    match (command, cx.me()) {
        (Command::MakePlan, PLANNER) => {
            make_plan(&mut disk.newest, cx);
            Outcome::Done(disk.newest.into())
        }
        (Command::MakePlan, _) => Outcome::Refused("Only the Planner makes plans."),
        (Command::Point(plan), ROUTE_53) => point_by_hand(&mut disk.record, plan, cx),
        (Command::Point(_), _) => Outcome::Refused("Only Route 53 has the record."),
    }
}

/// Unlike an Enactor's write, this does not need the plan that it replaces.
fn point_by_hand(record: &mut Record, plan: Plan, cx: &mut Cx<'_>) -> Outcome {
    cx.rule("edit the record by hand");
    if !record.stored.contains(&plan) {
        return Outcome::Refused("Route 53 does not have that plan.");
    }
    if cx.on(REFUSE_OLDER) && plan < record.live {
        return Outcome::Refused("That plan is older than the live one.");
    }
    record.live = plan;
    Outcome::Done(plan.into())
}
