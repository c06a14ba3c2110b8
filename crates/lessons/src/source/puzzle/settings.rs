//! What the reader of a `save` puzzle may set, and what that costs.

use crate::puzzle::{Cost, Rules, Setting};
use crate::source::fields::Fields;
use crate::source::mistake::{Mistake, Mistakes, unknown};
use engine::sim::{ParamKind, ParamSpec};
use scenario::Scenario;

const COSTS: [(&str, Cost); 4] = [
    ("prices", Cost::Prices),
    ("time", Cost::Time),
    ("messages", Cost::Messages),
    ("bytes", Cost::Bytes),
];
/// The most combinations of settings that a sweep plays.
const COMBINATIONS_MAX: usize = 1_000;

/// Takes `settings`, `cost`, and `unit` out of `fields`, and puts them into `rules`.
pub fn read(
    rules: &mut Rules,
    fields: &mut Fields<'_>,
    start: &Scenario,
    mistakes: &mut Mistakes,
) -> Result<(), Mistake> {
    rules.unit = fields.need_text("unit", "\"servers\"")?;
    if let Some(value) = fields.take("cost") {
        let named =
            |text: &str| COSTS.iter().find(|(name, _)| *name == text).map(|(_, cost)| *cost);
        rules.cost = value.parsed("\"prices\", \"time\", \"messages\", or \"bytes\"", named)?;
    }
    let specs = start.entry().map_or(&[][..], |entry| entry.algorithm.params());
    let mut table = fields.need("settings", "{ servers = { price = 1 } }")?.table("[settings]")?;
    for (name, value) in table.take_rest() {
        let Some((index, spec)) = (0u16..).zip(specs).find(|(_, spec)| spec.name == name) else {
            let known: Vec<&str> = specs.iter().map(|spec| spec.name).collect();
            return Err(value.mistake(unknown("param", &name, &known)));
        };
        let mut offer = value.table("a setting")?;
        let setting = Setting { index, values: values(spec, start, &mut offer)? };
        let given = start.params.value(index);
        if setting.price(given).is_none() {
            return Err(offer.mistake(format!(
                "the run starts with `{name}` at {given}, which is not among these values."
            )));
        }
        offer.finish(mistakes);
        rules.settings.push(setting);
    }
    rules.settings.sort_by_key(|setting| setting.index);
    match rules.settings.iter().fold(1, |count, setting| setting.values.len().saturating_mul(count))
    {
        2..=COMBINATIONS_MAX => Ok(()),
        count => Err(table.mistake(format!(
            "settings have 2 to {COMBINATIONS_MAX} combinations; these have {count}."
        ))),
    }
}

/// The least value, the greatest, and the step that `usual-ranges.txt` has for a param.
fn usual_range(start: &Scenario, param: &str) -> Option<(i64, i64, i64)> {
    let key = format!("{} {} {param} ", start.topic.number, start.entry().ok()?.id);
    let line = include_str!("usual-ranges.txt").lines().find_map(|line| line.strip_prefix(&key))?;
    let mut numbers = line.split(' ').filter_map(|number| number.parse().ok());
    Some((numbers.next()?, numbers.next()?, numbers.next()?))
}

fn values(
    spec: &ParamSpec,
    start: &Scenario,
    offer: &mut Fields<'_>,
) -> Result<Vec<(i64, u64)>, Mistake> {
    let (min, max, step) = match spec.kind {
        ParamKind::Range { min, max, step, .. } => {
            usual_range(start, spec.name).unwrap_or((min, max, step))
        }
        ParamKind::Toggle | ParamKind::Rule(_) => (0, 1, 1),
        ParamKind::Choice(options) => (0, i64::try_from(options.len()).unwrap_or(0) - 1, 1),
    };
    let mut number =
        |key, usual| offer.take(key).map_or(Ok(usual), |value| value.number::<i64>("a number"));
    let (from, to, step, price) =
        (number("from", min)?, number("to", max)?, number("step", step)?, number("price", 0)?);
    let step = usize::try_from(step).unwrap_or(0).max(1);
    let values: Vec<i64> = (from..=to).step_by(step).take(COMBINATIONS_MAX + 1).collect();
    if let Some(value) = values.iter().find(|value| !spec.admits(**value)) {
        return Err(offer.mistake(format!("{value} is not a value of `{}`.", spec.name)));
    }
    let Some(list) = offer.take("prices") else {
        return Ok(values
            .iter()
            .map(|value| (*value, value.saturating_mul(price).unsigned_abs()))
            .collect());
    };
    let miscounted = list.mistake(format!("expected {} prices, one for each value.", values.len()));
    let prices = list.list("a list of prices")?;
    if prices.len() != values.len() {
        return Err(miscounted);
    }
    values
        .into_iter()
        .zip(prices)
        .map(|(value, price)| Ok((value, price.number("a price")?)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_usual_range_is_of_a_param_that_takes_all_its_values() {
        let mut found = 0;
        for topic in topics::TOPICS {
            for (index, entry) in (0..).zip(topic.algorithms) {
                let start = Scenario::new(topic, index, 1).unwrap();
                for spec in entry.algorithm.params() {
                    let Some((from, to, step)) = usual_range(&start, spec.name) else { continue };
                    let mut values = (from..=to).step_by(step.try_into().unwrap());
                    assert!(values.all(|value| spec.admits(value)), "{} {}", entry.id, spec.name);
                    found += 1;
                }
            }
        }

        let lines = include_str!("usual-ranges.txt").lines();
        assert_eq!(found, lines.filter(|line| !line.starts_with('#')).count());
    }
}
