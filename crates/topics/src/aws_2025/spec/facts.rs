//! The moments of a run that stations, captions, and goals refer to.

use crate::aws_2025::params::Command;
use crate::aws_2025::{DnsPlans, Message, ROUTE_53, Record, Step, Volatile};
use engine::sim::{Bindings, Choice, Commands, Fact, Observation};

type Seen<'a> = Observation<'a, DnsPlans>;

pub const FACTS: &[Fact<DnsPlans>] = &[
    Fact::detail("check-passed", "Node {node} finds plan {plan} newer than plan {live}.", |seen| {
        checked(seen, |step| step != Step::Idle)
    }),
    Fact::detail("plan-dropped", "Node {node} drops plan {plan}: plan {live} is live.", |seen| {
        checked(seen, |step| step == Step::Idle)
    }),
    Fact::detail("newer-plan-live", "Plan {plan} replaces plan {was}.", |seen| {
        changed(seen, |was, is| was.resolve().is_some() && is.live > was.live)
    }),
    Fact::milestone("older-plan-live", "Plan {plan} replaces the newer plan {was}.", |seen| {
        changed(seen, |was, is| is.live < was.live)
    }),
    Fact::milestone("emptied", "The live plan, {plan}, is deleted.", |seen| {
        changed(seen, |was, is| was.resolve().is_some() && is.resolve().is_none())
    }),
    Fact::milestone("repaired", "The name has addresses again, those of plan {plan}.", |seen| {
        changed(seen, |was, is| was.resolve().is_none() && is.resolve().is_some())
    }),
    Fact::milestone("live-plan-spared", "A cleanup skips plan {plan}, which is live.", |seen| {
        let (id, Message::Clean(before)) = seen.delivered()? else { return None };
        let plan = seen.disk(id.to)?.record.resolve().filter(|live| live < before)?;
        Some(Bindings::node(id.to).with("plan", plan))
    }),
    Fact::milestone("write-refused", "Plan {plan} of node {node} is refused as too old.", |seen| {
        let (id, Message::TooOld(plan)) = seen.sent().next()? else { return None };
        Some(Bindings::node(id.to).with("plan", plan))
    }),
    Fact::detail("write-failed", "Node {node} fails to apply plan {plan}.", |seen| {
        let (id, Message::Failed(plan)) = seen.delivered()? else { return None };
        Some(Bindings::node(id.to).with("plan", plan))
    }),
    Fact::detail("address-found", "The client gets the addresses of plan {plan}.", |seen| {
        let (id, Message::Answer(Some(plan))) = seen.delivered()? else { return None };
        Some(Bindings::node(id.to).with("plan", plan))
    }),
    Fact::detail("no-address", "The client gets no address.", |seen| {
        let (id, Message::Answer(None)) = seen.delivered()? else { return None };
        Some(Bindings::node(id.to))
    }),
    Fact::detail("write-sent", "Node {node} sends its write of plan {plan}.", |seen| {
        let (id, Message::Apply(plan)) = seen.sent().next()? else { return None };
        Some(Bindings::node(id.from).with("plan", plan))
    }),
    Fact::detail(
        "write-given-up",
        "Node {node} stops waiting for its write of plan {plan}.",
        |seen| {
            let (id, Message::Fetch) = seen.sent().next()? else { return None };
            let Volatile::Enactor(Step::Writing(plan)) = seen.acted()?.before.volatile? else {
                return None;
            };
            Some(Bindings::node(id.from).with("plan", plan))
        },
    ),
    Fact::detail("plan-ordered", "The Planner makes plan {plan} on request.", |seen| {
        let Choice::Command { .. } = seen.step().choice else { return None };
        let acted = seen.acted()?;
        let plan = acted.after.stable.newest;
        (plan != acted.before.stable.newest).then(|| Bindings::node(acted.node).with("plan", plan))
    }),
    Fact::detail(
        "edit-refused",
        "Route 53 refuses an edit: it does not have plan {plan}.",
        |seen| {
            let Choice::Command { call, .. } = seen.step().choice else { return None };
            let Ok(Command::Point(plan)) = Command::parse(call) else { return None };
            let is_missing =
                seen.actor()? == ROUTE_53 && !seen.disk(ROUTE_53)?.record.stored.contains(&plan);
            is_missing.then(|| Bindings::node(ROUTE_53).with("plan", plan))
        },
    ),
];

/// In this step an Enactor acted on the answer to its check, and came to such a step.
fn checked(seen: &Seen<'_>, is_wanted: fn(Step) -> bool) -> Option<Bindings> {
    let (id, Message::Live { plan, live }) = seen.delivered()? else { return None };
    let acted = seen.acted()?;
    let Some(Volatile::Enactor(step)) = acted.after.volatile else { return None };
    (acted.before.volatile != acted.after.volatile && is_wanted(step))
        .then(|| Bindings::node(id.to).with("plan", plan).with("live", live))
}

/// In this step the record changed in such a way.
fn changed(seen: &Seen<'_>, is_wanted: fn(&Record, &Record) -> bool) -> Option<Bindings> {
    let acted = seen.acted()?;
    let was = &acted.before.stable.record;
    let is = &acted.after.stable.record;
    is_wanted(was, is)
        .then(|| Bindings::node(acted.node).with("plan", is.live).with("was", was.live))
}
