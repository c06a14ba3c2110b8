//! Histories as comma-separated values, quoted as in RFC 4180.

use super::builder::{self, Builder, DEFAULT_KEY};
use super::{edn, expected, jepsen_writer};
use crate::{History, Operation, Outcome, Value};

const COLUMNS: [&str; 7] = ["process", "action", "key", "value", "called", "returned", "outcome"];
const OPTIONAL_COLUMNS: [&str; 3] = ["key", "value", "outcome"];

pub fn read(builder: &mut Builder<'_>, body: &str) -> Result<(), String> {
    let result = read_rows(builder, body);
    builder.guess_initial();
    result
}

fn read_rows(builder: &mut Builder<'_>, body: &str) -> Result<(), String> {
    let (header, mut rest) = split_row(body)?;
    let positions = COLUMNS
        .map(|column| header.iter().position(|name| name.trim().eq_ignore_ascii_case(column)));
    for (column, position) in COLUMNS.iter().zip(positions) {
        if position.is_none() && !OPTIONAL_COLUMNS.contains(column) {
            return Err(expected(&format!("a header row with the column “{column}”"), body));
        }
    }
    builder.line += 1;
    while !rest.is_empty() {
        builder.advance_to(rest);
        let (fields, after) = split_row(rest)?;
        let row = &rest[..rest.len() - after.len()];
        if fields.len() == header.len() {
            read_operation(
                builder,
                positions.map(|position| position.map(|position| fields[position].trim())),
            )?;
        } else if !row.trim().is_empty() {
            return Err(expected(&format!("{} fields, as in the header", header.len()), row));
        }
        builder.line += row.lines().count();
        rest = after;
    }
    Ok(())
}

fn read_operation(builder: &mut Builder<'_>, fields: [Option<&str>; 7]) -> Result<(), String> {
    let [process, verb, _, value, called, returned, outcome] =
        fields.map(Option::unwrap_or_default);
    let [_, _, key, ..] = fields;
    let outcome = match (outcome, returned) {
        ("info" | "unknown", _) | ("", "" | "?") => Outcome::Unknown,
        ("ok" | "", _) => Outcome::Ok(builder::time(returned)?),
        ("fail" | "failed", _) => Outcome::Failed(builder::time(returned)?),
        _ => return Err(expected("ok, fail, or info as the outcome", outcome)),
    };
    let value = if value.is_empty() { Value::Nil } else { edn::parse(value)? };
    let is_ok = matches!(outcome, Outcome::Ok(_));
    let (key, action) = builder.keyed_action(verb, key.unwrap_or(DEFAULT_KEY), value, is_ok)?;
    let (called, process) = (builder::time(called)?, builder.process(process));
    builder.push(Operation { process, key, action, called, outcome })
}

/// The fields of the first row, and the text after it.
fn split_row(text: &str) -> Result<(Vec<String>, &str), String> {
    let (mut fields, mut field) = (Vec::new(), String::new());
    let mut chars = text.chars();
    let mut is_quoted = false;
    while let Some(c) = chars.next() {
        match (c, is_quoted) {
            ('"', true) if chars.as_str().starts_with('"') => field.extend(chars.next()),
            ('"', _) => is_quoted = !is_quoted,
            (',', false) => fields.push(std::mem::take(&mut field)),
            ('\n', false) => break,
            _ => field.push(c),
        }
    }
    fields.push(field);
    if is_quoted {
        Err(expected("a field with a closing quote", text))
    } else {
        Ok((fields, chars.as_str()))
    }
}

pub fn write(history: &History) -> String {
    let mut text = builder::header(history, "# ", None) + &COLUMNS.join(",") + "\n";
    for operation in &history.operations {
        let verb = operation.action.verb();
        let fields = [
            history.process_name(operation.process),
            verb,
            if verb == "txn" { "" } else { history.key_name(operation.key) },
            &jepsen_writer::value(history, &operation.action, operation.is_ok()),
            &operation.called.to_string(),
            &operation.returned().map(|time| time.to_string()).unwrap_or_default(),
            jepsen_writer::completion(operation.outcome),
        ];
        text += &fields.map(quote).join(",");
        text.push('\n');
    }
    text
}

fn quote(field: &str) -> String {
    if field.contains([',', '"', '\n', '\r']) {
        format!("\"{}\"", field.replace('"', "\"\""))
    } else {
        field.to_owned()
    }
}
