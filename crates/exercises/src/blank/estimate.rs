//! A number that is right within a factor, and the slips that lead to other numbers.

use super::{Blank, Dimension, Flaw, Form};
use english::thousands;
use std::ops::RangeInclusive;

/// Room for `1.2 million`.
const FIELD_WIDTH: usize = 10;
/// How far a reader's rounding moves an answer: a day of 100,000 s, and then two digits.
pub const ROUNDING: f64 = 1.22;

/// Slips in the number of zeros, which any step but an availability can have.
const THOUSANDS: &[(f64, &str)] =
    &[(1e3, "a thousand"), (1e6, "a million"), (1e9, "a billion"), (1e12, "a trillion")];
/// These are named only if no slip fits, since a factor of 8 or 12 is as close.
const TENS: &[(f64, &str)] = &[(1e1, "ten"), (1e2, "a hundred")];

/// One step of an estimate.
pub struct Estimate {
    label: &'static str,
    dimension: Dimension,
    value: f64,
    /// How to get it, in words alone.
    rule: &'static str,
    /// The same, with this instance's numbers.
    working: String,
    /// What each known mistake leads to, and what to say of it.
    slips: Vec<(f64, String)>,
    limit: Option<Limit>,
}

/// What a count must keep to, however close it is.
struct Limit {
    allowed: RangeInclusive<f64>,
    /// What goes wrong beyond it.
    says: String,
}

impl Limit {
    /// A typed `1.1k` is 1,100, whatever its last bits.
    fn allows(&self, count: f64) -> bool {
        (self.allowed.start() - 1e-6..=self.allowed.end() + 1e-6).contains(&count)
    }
}

/// The factor between two numbers, in either direction.
fn apart(one: f64, other: f64) -> f64 {
    (one / other).max(other / one)
}

/// The answers that are off by these factors.
fn miscounted(value: f64, factors: &[(f64, &str)]) -> Vec<(f64, String)> {
    let mut slips = Vec::new();
    for (factor, words) in factors {
        for (wrong, side) in [(value * factor, "high"), (value / factor, "low")] {
            let says = format!("That is about {words} times too {side}.");
            slips.push((wrong, says + " Count the zeros, and check the units."));
        }
    }
    slips
}

impl Estimate {
    /// `value` is above zero, and `rule` is a sentence.
    pub fn new(
        label: &'static str,
        dimension: Dimension,
        value: f64,
        rule: &'static str,
        working: String,
    ) -> Self {
        let has_zeros = dimension != Dimension::Availability;
        let slips = if has_zeros { miscounted(value, THOUSANDS) } else { Vec::new() };
        Estimate { label, dimension, value, rule, working, slips, limit: None }
    }

    pub fn value(&self) -> f64 {
        self.value
    }

    /// Adds a mistake by the answer that it leads to.
    pub fn slip(mut self, value: f64, says: &str) -> Self {
        self.slips.push((value, says.to_owned()));
        self
    }

    /// Adds a mistake that multiplies the right answer. Forgetting the only copy or year is none.
    pub fn off_by(self, factor: f64, says: &str) -> Self {
        let value = self.value * factor;
        if factor == 1.0 { self } else { self.slip(value, says) }
    }

    /// Refuses a count that is close but not `allowed`. The right answer is whole, and is allowed.
    pub fn limited(self, allowed: RangeInclusive<f64>, says: String) -> Self {
        Estimate { limit: Some(Limit { allowed, says }), ..self }
    }

    /// Whether a slip, even after rounding, can pass neither for right nor for another slip.
    pub fn has_distinct_slips(&self, factor: f64) -> bool {
        self.slips.iter().enumerate().all(|(index, (slip, _))| {
            let is_far = |(other, _): &(f64, String)| apart(*slip, *other) > ROUNDING * ROUNDING;
            apart(*slip, self.value) > factor * ROUNDING && self.slips[..index].iter().all(is_far)
        })
    }

    /// A field that takes any answer within `factor` of the right one, up to its limit.
    pub fn blank(self, factor: f64) -> Blank {
        let Estimate { label, dimension, value, rule, .. } = self;
        // Rounded to three digits, the key itself could be beyond the limit.
        let [key, result] = match self.limit {
            Some(_) => [thousands(value as u64), thousands(value as u64)],
            None => [dimension.digits(value), dimension.write(value)],
        };
        let worked = format!("{rule} Here, {} gives {result}.", self.working);
        let form = Form::Fill { width: FIELD_WIDTH, unit: dimension.field().0 };
        let judge = move |answer: &str| {
            let answer = dimension.read(answer).map_err(Flaw::Unreadable)?;
            // An answer at the very edge is right, whatever its last bits.
            if apart(answer, value) > factor + 1e-9 {
                return Err(Flaw::Wrong(None, self.diagnose(answer, factor)));
            }
            match &self.limit {
                Some(limit) if !limit.allows(answer) => {
                    Err(Flaw::Wrong(None, format!("{} {rule}", limit.says)))
                }
                _ => Ok(()),
            }
        };
        Blank::new(label, form, key, judge).because(worked)
    }

    /// The slip that a wrong answer is nearest to, or else its direction and the rule.
    fn diagnose(&self, answer: f64, factor: f64) -> String {
        let nearest = |slips: &[(f64, String)]| {
            let near = slips.iter().filter(|(slip, _)| apart(answer, *slip) <= factor);
            let by_distance = |one: &&(f64, String), other: &&(f64, String)| {
                apart(answer, one.0).total_cmp(&apart(answer, other.0))
            };
            near.min_by(by_distance).map(|(_, says)| says.clone())
        };
        if let Some(says) = nearest(&self.slips) {
            return says;
        }

        let direction = match (self.dimension, answer > self.value) {
            (Dimension::Availability, true) => "That has too much downtime.".to_owned(),
            (Dimension::Availability, false) => "That has too little downtime.".to_owned(),
            (_, is_high) => nearest(&miscounted(self.value, TENS)).unwrap_or_else(|| {
                format!("That is too {}.", if is_high { "high" } else { "low" })
            }),
        };
        format!("{direction} {}", self.rule)
    }
}
