//! The meters of an experiment: the algorithm's gauges, with the thresholds that the goal sets for them.

use crate::controller::Controller;
use crate::units::{Unit, UnitKind};
use crate::words::thousands;
use engine::sim::Timeline;
use engine::sim::scene::Gauge;
use scenario::goal::{Condition, occurrences};

/// Where on its bar a meter's highest threshold stands, so that a value can be seen to pass it.
const THRESHOLD_AT: f64 = 0.7;

/// A number that decides a goal.
#[derive(Clone, PartialEq, Debug)]
pub struct Meter {
    /// What it measures.
    pub label: &'static str,
    unit: Unit,
    /// `None` until there is something to measure.
    value: Option<f64>,
    least: Option<f64>,
    most: Option<f64>,
}

/// The meters of the experiment under way. A node's own view has none, since no node knows them.
pub fn of(state: &Controller) -> Vec<Meter> {
    let Some((experiment, attempt)) =
        state.experiment().filter(|_| state.session().local_view().is_none())
    else {
        return Vec::new();
    };
    let goal = attempt.goal(experiment);
    let timeline = state.session().run.timeline.borrow();
    let world = timeline.clock().world();

    let meter = |gauge: Gauge| {
        let mut conditions = goal.steps.iter().map(|step| Condition::of(step)).enumerate();
        let (index, condition) = conditions.find(|(_, step)| step.name() == gauge.fact)?;
        let (least, most) = condition.bounds(gauge.key);
        let least = least.or(gauge.needs);
        if least.is_none() && most.is_none() {
            return None;
        }

        // A count that was complete stays so, even if the goal's next step starts it over.
        let completed = gauge.needs.filter(|_| index < attempt.standing.events.len());
        let value = completed
            .or(gauge.value)
            .or_else(|| last_reported(&gauge, &timeline, state.session().run.opened_us()));
        Some(Meter { label: gauge.label, unit: Unit::labeled(gauge.unit), value, least, most })
    };
    world.algorithm().gauges(world).into_iter().filter_map(meter).collect()
}

/// The value with which a gauge's fact last came true, to one decimal.
fn last_reported(gauge: &Gauge, timeline: &Timeline, since_us: u64) -> Option<f64> {
    let last = occurrences(gauge.fact, timeline, since_us).pop()?;
    let number = last.bindings.value(gauge.key)?.trim_end_matches(gauge.unit).replace(',', "");
    let (whole, fraction) = number.split_once('.').unwrap_or((&number, ""));
    let tenths: u32 = format!("{whole}{fraction:0<1.1}").parse().ok()?;
    Some(f64::from(tenths) / 10.0)
}

impl Meter {
    /// Whether its value is one that the goal allows.
    pub fn is_within(&self) -> bool {
        self.value.is_some_and(|value| self.least.is_none_or(|least| value >= least))
            && !self.is_over()
    }

    /// Whether its value is greater than the goal allows.
    pub fn is_over(&self) -> bool {
        self.value.zip(self.most).is_some_and(|(value, most)| value > most)
    }

    /// How full its bar is, from 0 to 1.
    pub fn share(&self) -> f64 {
        self.place(self.value.unwrap_or(0.0))
    }

    /// Where its thresholds stand on the bar, from 0 to 1.
    pub fn marks(&self) -> impl Iterator<Item = f64> {
        self.least.into_iter().chain(self.most).map(|bound| self.place(bound))
    }

    /// Its value in words: "320 ms".
    pub fn says(&self) -> String {
        self.value.map_or_else(|| "none yet".to_owned(), |value| in_digits(value) + self.unit.label)
    }

    /// What the goal asks of it: "at most 500 ms".
    pub fn asks(&self) -> String {
        let bounds = match (self.least.map(in_digits), self.most.map(in_digits)) {
            (Some(least), Some(most)) => format!("{least} to {most}"),
            (Some(least), None) => format!("needs {least}"),
            (None, most) => format!("at most {}", most.unwrap_or_default()),
        };
        bounds + self.unit.label
    }

    fn place(&self, value: f64) -> f64 {
        let end = self.most.or(self.least).unwrap_or(0.0).max(1.0) / THRESHOLD_AT;
        let end = if self.unit.kind == UnitKind::Percent { end.min(100.0) } else { end };
        (value / end).clamp(0.0, 1.0)
    }
}

fn in_digits(value: f64) -> String {
    let tenths = (value * 10.0).round() as u64;
    match tenths % 10 {
        0 => thousands(tenths / 10),
        tenth => format!("{}.{tenth}", thousands(tenths / 10)),
    }
}
