//! "Why?": the stops of the reader's own run, from the cause to the harm.

use super::moment::{Moment, filled, lit};
use super::open_run::OpenRun;
use super::walkthrough::{Stop, Subject, Walkthrough};
use crate::action::Lit;
use engine::sim::{Timeline, capital};
use judge::Model;
use lessons::coaching::{Coaching, Rule};
use lessons::goal::{Condition, Goal, deeds, occurrences};
use scenario::compare::Difference;
use scenario::deed::{Deed, Target};

/// The replay of a run that reached `goal` at `reached_us`; `None` if it has none of the stops.
pub fn of_run(
    coaching: &Coaching,
    goal: &Goal,
    run: &OpenRun,
    reached_us: u64,
) -> Option<Walkthrough> {
    let timeline = run.timeline.borrow();
    let mut stops = stops(coaching, &timeline, reached_us);
    let (moment, lit) = stops.last().map(|harm| (harm.moment, harm.lit))?;
    if stops.len() == 1 {
        stops.splice(..0, last_deed(&timeline, moment));
    }
    let other = coaching.rule.as_ref().and_then(|rule| {
        let other = with_rule(rule, goal, run, moment.time_us)?;
        let moment = Moment::now(&other.timeline.borrow());
        stops.push(Stop::new(moment, rule.say.clone(), lit));
        Some(Box::new(other))
    });
    Some(Walkthrough {
        subject: Subject::Why { left: Moment::now(&timeline), other },
        stops,
        index: 0,
    })
}

/// The replay of an edited history: the run stays at `now`, and each stop explains a model.
pub fn of_history(coaching: &Coaching, now: Moment) -> Walkthrough {
    let stops = coaching.why.iter().map(|stop| Stop {
        model: Model::by_name(&stop.caption.when),
        ..Stop::new(now, stop.caption.say.clone(), Lit::default())
    });
    Walkthrough {
        subject: Subject::Why { left: now, other: None },
        stops: stops.collect(),
        index: 0,
    }
}

/// Goes back from the goal, and takes for each stop the last event that fits it. A stop that the
/// reader's way has not passed is left out.
fn stops(coaching: &Coaching, timeline: &Timeline, reached_us: u64) -> Vec<Stop> {
    let (mut stops, mut end) = (Vec::new(), (reached_us, u64::MAX));
    for stop in coaching.why.iter().rev() {
        let events = occurrences(&stop.caption.when, timeline, 0);
        let Some(event) = events.iter().rfind(|event| (event.time_us, event.step) <= end) else {
            continue;
        };
        let Some(say) = filled(&stop.caption.say, event, timeline) else { continue };
        let mut moment = Moment::after(event);
        moment.time_us = end.0.min(moment.time_us + Condition::of(&stop.caption.when).later_us());
        end = (event.time_us, event.step);
        stops.insert(
            0,
            Stop { role: stop.role.clone(), ..Stop::new(moment, say, lit(event, &stop.look)) },
        );
    }
    stops
}

/// Stands in for the cause, on a way that the author has not foreseen.
fn last_deed(timeline: &Timeline, harm: Moment) -> Option<Stop> {
    let (step, entry) = deeds(timeline).filter(|(step, _)| *step < harm.steps).last()?;
    let names = timeline.clock().world().names();
    let words = Deed::of(&entry.what)?.words;
    let (say, lit) = match Target::of(&entry.what) {
        Target::Node(node) => {
            let say = format!("{}: you {words}.", capital(&names.full(node)));
            (say, Lit::of([node.0].into_iter()))
        }
        _ => (format!("You {words}."), Lit::default()),
    };
    Some(Stop::new(Moment { time_us: entry.at.time_us, steps: step + 1 }, say, lit))
}

/// The same run at `time_us`, with the rule on throughout. `None` if it reaches the goal too.
fn with_rule(rule: &Rule, goal: &Goal, run: &OpenRun, time_us: u64) -> Option<OpenRun> {
    let on = Difference::Param { index: rule.param, value: 1 };
    let other = on.other(&run.scenario, run.timeline.borrow().journal()).ok()?;
    let mut other = OpenRun::at_beginning(other.scenario).ok()?;
    other.title = "Your run, with the rule on".into();
    other.change(|timeline| timeline.seek_time(time_us)).ok()?;
    let harm = Goal { steps: goal.steps.clone(), params: Vec::new() };
    let is_harmed = harm.progress(&other.timeline.borrow(), run.opened_us()).reached_us.is_some();
    (!is_harmed).then_some(other)
}
