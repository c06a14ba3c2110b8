//! Reads what one step of a script does.

use super::settings::{changes, params};
use super::targets::{links, messages, partition, who};
use super::{Action, Script, Where, name_of};
use crate::source::fields::{Fields, Value};
use crate::source::mistake::{Mistake, Mistakes, unknown};
use crate::source::units;
use engine::sim::{Argument, ArgumentKind, CommandCall};
use scenario::deed::{DEEDS, Deed, Form};
use topics::Entry;

/// The one action among these fields.
pub fn read(
    script: &Script,
    fields: &mut Fields<'_>,
    mistakes: &mut Mistakes,
) -> Result<Action, Mistake> {
    let found: Vec<(&Deed, Value<'_>)> =
        DEEDS.iter().filter_map(|deed| Some((deed, fields.take(name_of(deed))?))).collect();
    let known = || DEEDS.iter().map(name_of).collect::<Vec<_>>();
    let mut found = found.into_iter();
    match (found.next(), found.next()) {
        (Some((deed, value)), None) => of_deed(script, deed, value, mistakes),
        (Some((first, _)), Some((second, value))) => Err(value.mistake(format!(
            "a step does one thing, but this one has `{}` and `{}`. Write two steps.",
            name_of(first),
            name_of(second)
        ))),
        (None, _) => Err(match fields.take_rest().first() {
            Some((key, value)) => {
                value.mistake(format!("in a step, {}", unknown("action", key, &known())))
            }
            None => fields.mistake(format!(
                "this step does nothing. It needs one of: {}.",
                known().join(", ")
            )),
        }),
    }
}

fn of_deed(
    script: &Script,
    deed: &Deed,
    value: Value<'_>,
    mistakes: &mut Mistakes,
) -> Result<Action, Mistake> {
    match (deed.form, deed.name) {
        (Form::Node(make), _) => {
            let Some(number) = value.as_text().and_then(|text| text.strip_suffix('%')) else {
                return Ok(Action::Node(make, who(script, &value)?));
            };
            let percent = number.parse().ok().filter(|percent| (1..=100).contains(percent));
            percent
                .map(|percent| Action::Sample(make, percent))
                .ok_or_else(|| value.mistake("expected a share from \"1%\" to \"100%\"."))
        }
        (Form::Link(make), _) => Ok(Action::Links(make, links(script, value)?)),
        (Form::Message(make), _) => Ok(Action::Messages(make, messages(script, value)?)),
        (Form::Cluster(make), name) => match value.as_bool() {
            Some(true) => Ok(Action::Cluster(make)),
            _ => Err(value.mistake(format!("expected `{name} = true`."))),
        },
        (Form::Custom(_), name) => custom(script, name, value, mistakes),
    }
}

/// An action that has further arguments besides its target.
fn custom(
    script: &Script,
    name: &str,
    value: Value<'_>,
    mistakes: &mut Mistakes,
) -> Result<Action, Mistake> {
    match name {
        "manual" => value
            .as_bool()
            .map(Action::Manual)
            .ok_or_else(|| value.mistake("expected `manual = true` or `manual = false`.")),
        "partition" => partition(script, &value),
        "delay" => {
            let mut fields = value.table("delay")?;
            let of = messages(script, fields.need("message", "\"0>2 RequestVote\"")?)?;
            let by_us = fields.need("by", "\"50 ms\"")?.duration_us()?;
            fields.finish(mistakes);
            Ok(Action::Delay(of, by_us))
        }
        "timeout" if value.is_table() => {
            let mut fields = value.table("timeout")?;
            let node = who(script, &fields.need("node", "2")?)?;
            let timer = fields.text("timer")?;
            fields.finish(mistakes);
            Ok(Action::Timeout(node, timer))
        }
        "timeout" => Ok(Action::Timeout(who(script, &value)?, None)),
        "command" => command(script, value, mistakes),
        "clock" => {
            let mut fields = value.table("clock")?;
            let node = who(script, &fields.need("node", "2")?)?;
            let action = match (fields.take("jump"), fields.take("drift")) {
                (Some(jump), None) => Action::ClockJump(
                    node,
                    jump.parsed("a duration like \"-500 ms\"", units::signed_us)?,
                ),
                (None, Some(drift)) => {
                    let ppm =
                        |text: &str| units::rate_ppm(text).and_then(|ppm| i32::try_from(ppm).ok());
                    Action::ClockDrift(
                        node,
                        drift.parsed("a rate like \"10%\" or \"-200 ppm\"", ppm)?,
                    )
                }
                _ => {
                    return Err(fields.mistake(
                        "a clock step needs either `jump = \"-500 ms\"` or `drift = \"10%\"`.",
                    ));
                }
            };
            fields.finish(mistakes);
            Ok(action)
        }
        "param" => {
            let table = value.table("set")?;
            Ok(Action::Params(params(script.entry, table, mistakes)))
        }
        _ => {
            let mut fields = value.table("network")?;
            let scope = match fields.take("on") {
                None => Where::Everywhere,
                Some(value) if value.as_text().is_some_and(|text| text.contains('>')) => {
                    Where::Links(links(script, value)?)
                }
                Some(value) => Where::Node(who(script, &value)?),
            };
            if let Some(true) = fields.take("reset").and_then(|value| value.as_bool()) {
                fields.finish(mistakes);
                return Ok(Action::Network(scope, None));
            }
            Ok(Action::Network(scope, Some(changes(fields, mistakes)?)))
        }
    }
}

fn command(script: &Script, value: Value<'_>, mistakes: &mut Mistakes) -> Result<Action, Mistake> {
    let mut fields = value.table("command")?;
    let node = who(script, &fields.need("node", "0")?)?;
    let client = fields.take("client").map_or(Ok(0), |value| value.number("a client's number"))?;
    let call = call(script.entry, &mut fields)?;
    fields.finish(mistakes);
    Ok(Action::Command { client, node, call })
}

/// What a client asks: `name`, and the arguments by their names. Takes them out of `fields`.
pub fn call(entry: &Entry, fields: &mut Fields<'_>) -> Result<CommandCall, Mistake> {
    let name = fields.need("name", "\"write\"")?;
    let wanted = name.parsed("a command's name", |text| Some(text.to_owned()))?;
    let specs = entry.algorithm.commands();
    let Some((index, spec)) = (0u16..).zip(&specs).find(|(_, spec)| spec.name == wanted) else {
        let known: Vec<&str> = specs.iter().map(|spec| spec.name).collect();
        return Err(name.mistake(unknown("command", &wanted, &known)));
    };
    let mut arguments = Vec::new();
    for (argument, kind) in spec.arguments {
        arguments.push(match (fields.take(argument), *kind) {
            (None, ArgumentKind::Number { default, .. }) => Argument::Number(default),
            (None, ArgumentKind::Text { default }) => Argument::Text(default.to_owned()),
            (Some(value), ArgumentKind::Number { min, max, .. }) => {
                let number = value.as_number().filter(|number| (min..=max).contains(number));
                Argument::Number(number.ok_or_else(|| {
                    value.mistake(format!("expected a number from {min} to {max}."))
                })?)
            }
            (Some(value), ArgumentKind::Text { .. }) => Argument::Text(value.text()?),
        });
    }
    let call = CommandCall { command: index, arguments };
    entry.algorithm.parse(&call).map_err(|why| fields.mistake(why))?;
    Ok(call)
}
