//! "Why?": the stops of the reader's own run, from the cause to the harm.

use super::moment::{Moment, filled, lit};
use super::open_run::OpenRun;
use crate::action::Lit;
use engine::sim::{NodeId, Timeline, World, capital};
use judge::Model;
use lessons::coaching::{Coaching, Rule};
use lessons::goal::{Condition, Goal, deeds, occurrences};
use scenario::compare::Difference;
use scenario::deed::{Deed, Target};

/// A stop, as it is in this run.
pub struct Stop {
    /// Where the run holds.
    pub moment: Moment,
    /// One sentence.
    pub say: String,
    /// The nodes that stay lit.
    pub lit: Lit,
    /// The role whose nodes stay lit instead, by its label; empty for none.
    pub role: String,
    /// The model that it explains, in an edited history.
    pub model: Option<Model>,
}

impl Stop {
    fn new(moment: Moment, say: String, lit: Lit) -> Self {
        Stop { moment, say, lit, role: String::new(), model: None }
    }

    /// The nodes that stay lit on the way to it. Those of a role change as the run plays.
    pub fn lit_in(&self, world: &World) -> Lit {
        if self.role.is_empty() {
            return self.lit;
        }
        let role = |node: &u16| world.algorithm().role(world, NodeId(*node));
        Lit::of(
            (0..world.nodes()).filter(|node| role(node).is_some_and(|its| its.label == self.role)),
        )
    }
}

/// A replay under way.
pub struct Why {
    /// Its stops, in order.
    pub stops: Vec<Stop>,
    /// The index of the stop that it is at or approaching.
    pub index: usize,
    /// Where the reader was before it began.
    pub left: Moment,
    /// If the last stop is in the same run with a rule on: whichever of the two runs is not shown.
    pub other: Option<OpenRun>,
}

impl Why {
    /// The replay of a run that reached `goal` at `reached_us`; `None` if it has none of the stops.
    pub fn of(coaching: &Coaching, goal: &Goal, run: &OpenRun, reached_us: u64) -> Option<Why> {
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
            Some(other)
        });
        Some(Why { stops, index: 0, left: Moment::now(&timeline), other })
    }

    /// The replay of an edited history: the run stays at `now`, and each stop explains a model.
    pub fn of_history(coaching: &Coaching, now: Moment) -> Why {
        let stops = coaching.why.iter().map(|stop| Stop {
            model: Model::by_name(&stop.caption.when),
            ..Stop::new(now, stop.caption.say.clone(), Lit::default())
        });
        Why { stops: stops.collect(), index: 0, left: now, other: None }
    }

    /// The stop that it is at or approaching.
    pub fn stop(&self) -> Option<&Stop> {
        self.stops.get(self.index)
    }

    /// Whether no stop follows.
    pub fn is_at_end(&self) -> bool {
        self.index + 1 >= self.stops.len()
    }

    /// Whether the run with the rule on is shown.
    pub fn shows_rule(&self) -> bool {
        self.other.is_some() && self.is_at_end()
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
