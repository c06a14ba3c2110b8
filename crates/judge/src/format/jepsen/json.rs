//! Jepsen's events as JSON objects: in one array, as elle-cli takes them, or one after another.
//!
//! `serde_json` parses one event at a time, so that each has its line, and those before a mistake
//! are kept. Numbers are taken as they are written, since an id may have more digits than a float.

use super::clients::Clients;
use super::event::Event;
use crate::Value;
use crate::format::builder::Builder;
use crate::format::edn::{self, DEPTH_MAX, Reader};
use crate::format::expected;
use serde_json::value::RawValue;
use std::collections::BTreeMap;

pub type Object<'a> = BTreeMap<String, &'a RawValue>;

/// Whether the first event begins with a quoted name and a colon.
pub fn is_json(body: &str) -> bool {
    let mut reader = Reader::new(body);
    reader.eat(b'[');
    reader.eat(b'{') && reader.peek() == Some(b'"') && reader.value().is_ok() && reader.eat(b':')
}

pub fn read(
    builder: &mut Builder<'_>,
    body: &str,
    clients: &mut Clients<'_>,
) -> Result<(), String> {
    for_each_object(builder, body, &mut |object, line| clients.add(event(object, line)?))
}

/// Calls `visit` with each object and its line.
pub fn for_each_object(
    builder: &mut Builder<'_>,
    body: &str,
    visit: &mut dyn FnMut(Object<'_>, usize) -> Result<(), String>,
) -> Result<(), String> {
    // Between events, EDN's rules are JSON's, and also allow the comments that declare options.
    let mut reader = Reader::new(body);
    let (first_line, is_array) = (builder.line, reader.eat(b'['));
    loop {
        let has_more = if is_array { reader.has_more(b']') } else { Ok(reader.peek().is_some()) };
        builder.line = first_line + reader.line_breaks;
        if !has_more? {
            let result = reader.finish();
            builder.line = first_line + reader.line_breaks;
            return result;
        }
        builder.advance_to(reader.rest);
        let mut objects = serde_json::Deserializer::from_str(reader.rest).into_iter::<Object<'_>>();
        let object = objects.next().transpose().map_err(|error| {
            builder.line += if error.is_eof() { 0 } else { error.line().saturating_sub(1) };
            mistake(&error, reader.rest)
        })?;
        visit(object.unwrap_or_default(), builder.line)?;
        let (text, rest) = reader.rest.split_at(objects.byte_offset());
        reader.line_breaks += text.matches('\n').count();
        reader.rest = rest;
    }
}

fn mistake(error: &serde_json::Error, text: &str) -> String {
    if error.is_eof() {
        return "the file ends in the middle of this event. Remove the event, or copy the whole file."
            .to_owned();
    }
    if error.is_data() {
        return expected(r#"an event such as {"process": 0, "type": "invoke", "f": "read"}"#, text);
    }
    let says = error.to_string();
    format!("this is not valid JSON: {}.", says.split(" at line ").next().unwrap_or_default())
}

fn event(object: Object<'_>, line: usize) -> Result<Event<'static>, String> {
    let word = |text: &str| text.trim().trim_start_matches(':').to_ascii_lowercase();
    let mut event = Event::on_line(line);
    for (name, raw) in object {
        edn::check_size(raw.get().len())?;
        let value = || value(raw, 0).map_err(|what| expected(what, raw.get()));
        match word(&name).as_str() {
            "process" => event.process = value()?,
            "type" => event.kind = word(value()?.text()).into(),
            "f" => event.function = word(value()?.text()).into(),
            "key" => event.key = Some(value()?).filter(|key| *key != Value::Nil),
            "value" => {
                (event.has_value, event.is_map) = (true, raw.get().starts_with('{'));
                event.value = value()?;
            }
            "final?" => event.is_final = raw.get() == "true",
            name => event.add_extra(name, raw.get().trim_matches('"')),
        }
    }
    Ok(event)
}

/// Reads a text that holds exactly one value.
pub fn parse(text: &str) -> Option<Value> {
    value(serde_json::from_str(text).ok()?, 0).ok()
}

/// An object becomes a sorted list of names and values, as a map of EDN does. The error is what was
/// expected instead.
fn value(raw: &RawValue, depth: usize) -> Result<Value, &'static str> {
    let text = raw.get();
    let invalid = |_| "a JSON value";
    Ok(match text.as_bytes() {
        _ if depth == DEPTH_MAX => return Err(edn::SHALLOWER),
        [b'n', ..] => Value::Nil,
        [b'"', ..] => Value::Text(serde_json::from_str(text).map_err(invalid)?),
        [b'[', ..] => {
            let elements: Vec<&RawValue> = serde_json::from_str(text).map_err(invalid)?;
            Value::List(elements.iter().map(|one| value(one, depth + 1)).collect::<Result<_, _>>()?)
        }
        [b'{', ..] => {
            let mut forms = Vec::new();
            for (name, raw) in serde_json::from_str::<Object<'_>>(text).map_err(invalid)? {
                let number = name.parse().ok().filter(|number: &i64| number.to_string() == name);
                forms
                    .extend([number.map_or(Value::Text(name), Value::Int), value(raw, depth + 1)?]);
            }
            edn::sorted(&forms, 2)
        }
        _ => whole_number(text).map_or_else(|| Value::Text(text.to_owned()), Value::Int),
    })
}

/// JSON has one kind of number, so `1.0` and `1e3` are whole.
pub fn whole_number(text: &str) -> Option<i64> {
    let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let fraction = fraction.trim_end_matches('0');
    let power = exponent.parse::<usize>().ok()?.checked_sub(fraction.len())?;
    let number: i64 = [whole, fraction].concat().parse().ok()?;
    number.checked_mul(10_i64.checked_pow(power.try_into().ok()?)?)
}
