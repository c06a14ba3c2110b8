//! Reads an algorithm's params, and the conditions of its network.

use super::Changes;
use crate::source::fields::{Fields, Value};
use crate::source::mistake::{Mistake, Mistakes, unknown};
use crate::source::units;
use engine::sim::{ParamKind, ParamSpec};
use topics::Entry;

/// Values of params by their names, each as its spec has it.
pub fn params(entry: &Entry, mut table: Fields<'_>, mistakes: &mut Mistakes) -> Vec<(u16, i64)> {
    let specs = entry.algorithm.params();
    let mut read = Vec::new();
    for (name, value) in table.take_rest() {
        match (0u16..).zip(specs).find(|(_, spec)| spec.name == name) {
            Some((index, spec)) => {
                read.extend(mistakes.keep(param(spec, &value)).map(|value| (index, value)))
            }
            None => {
                let known: Vec<&str> = specs.iter().map(|spec| spec.name).collect();
                mistakes.add(value.mistake(unknown("param", &name, &known)));
            }
        }
    }
    read
}

/// A param's value as authors write it: a number, true or false, or the words of one of its
/// options.
fn param(spec: &ParamSpec, value: &Value<'_>) -> Result<i64, Mistake> {
    let (number, expected) = match spec.kind {
        ParamKind::Range { min, max, step, unit } => {
            let steps = if step > 1 { format!(" in steps of {step}") } else { String::new() };
            let expected = format!("a number from {min} to {max}{steps} {unit}");
            (value.as_number(), expected.trim_end().to_owned())
        }
        ParamKind::Toggle | ParamKind::Rule(_) => {
            (value.as_bool().map(i64::from), "true or false".to_owned())
        }
        ParamKind::Choice(options) => {
            let position =
                value.as_text().and_then(|text| options.iter().position(|option| *option == text));
            (
                position.and_then(|position| i64::try_from(position).ok()),
                format!("one of \"{}\"", options.join("\", \"")),
            )
        }
    };
    let words = value.words();
    number
        .filter(|number| spec.admits(*number))
        .ok_or_else(|| value.mistake(format!("`{}` expects {expected}, found {words}.", spec.name)))
}

pub fn changes(mut fields: Fields<'_>, mistakes: &mut Mistakes) -> Result<Changes, Mistake> {
    let mut rate = |key| -> Result<Option<u32>, Mistake> {
        let ppm = |text: &str| {
            units::rate_ppm(text)
                .and_then(|ppm| u32::try_from(ppm).ok())
                .filter(|ppm| *ppm <= 1_000_000)
        };
        fields
            .take(key)
            .map(|value| value.parsed("a rate like \"2%\", from 0 to 100%", ppm))
            .transpose()
    };
    let (loss_ppm, duplicate_ppm, reorder_ppm) =
        (rate("loss")?, rate("duplicate")?, rate("reorder")?);
    let latency = "a latency like \"30 ms\", \"20..40 ms\" or \"exp 5+20 ms\"";
    let changes = Changes {
        latency: fields
            .take("latency")
            .map(|value| value.parsed(latency, units::latency))
            .transpose()?,
        loss_ppm,
        duplicate_ppm,
        reorder_ppm,
        bytes_per_s: fields
            .take("bytes_per_s")
            .map(|value| value.number("bytes per second; 0 is unlimited"))
            .transpose()?,
        fifo: fields
            .take("fifo")
            .map(|value| value.as_bool().ok_or_else(|| value.mistake("expected true or false.")))
            .transpose()?,
    };
    fields.finish(mistakes);
    Ok(changes)
}
