//! Faultline's own format, with one operation per line.
//!
//! ```text
//! type: register                   # optional; otherwise guessed from the operations
//! initial: nil                     # optional; otherwise registers start at 0
//! A: write x 1 @ 0..20             # process A: called at 0, returned at 20
//! B: cas x 1 2 @ 10..?             # it may take effect at any later time, or never
//! C: write x 3 @ 15..25 failed     # it certainly had no effect
//! A: read x ? @ 30..?              # a read without a result
//! ```
//!
//! A transaction is `A: txn read x [1 2], append y 3 @ 0..9`. A value is a whole number, `nil`, a
//! quoted string, or a list in brackets. Times are whole numbers in any unit.

use super::builder::{self, Builder};
use super::edn::{Reader, split_unquoted};
use super::{Options, ParseError, expected};
use crate::history::{is_plain_name, quote_name};
use crate::{Action, History, MicroOp, Operation, Outcome, Value};

/// Reads a history in this format, without linking the other readers.
pub fn parse(text: &str) -> Result<History, ParseError> {
    let parsed = Builder::read(text, &Options::default(), &mut |_| {}, &read).parsed;
    parsed.error.map_or(Ok(parsed.history), Err)
}

/// Writes a history. [`parse`] restores it, except for processes and keys without an operation.
pub fn print(history: &History) -> String {
    let mut text = builder::header(history, "", Some(&Value::Int(0)));
    for operation in &history.operations {
        let process = quote_name(history.process_name(operation.process));
        let action =
            history.spell(operation.key, &operation.action, operation.is_ok(), Value::to_string);
        let end = match operation.outcome {
            Outcome::Ok(time) => time.to_string(),
            Outcome::Failed(time) => format!("{time} failed"),
            Outcome::Unknown => "?".to_owned(),
        };
        text += &format!("{process}: {action} @ {}..{end}\n", operation.called);
    }
    text
}

pub(super) fn read(builder: &mut Builder<'_>, body: &str) -> Result<(), String> {
    for line in body.lines() {
        builder.advance_to(line);
        let line = split_unquoted(line, b'#').map_or(line, |(code, _)| code).trim();
        if !line.is_empty() {
            read_operation(builder, line)?;
        }
        builder.line += 1;
    }
    Ok(())
}

fn read_operation(builder: &mut Builder<'_>, line: &str) -> Result<(), String> {
    let missing = |what: &str| {
        format!("expected an operation such as “A: write x 1 @ 0..20”, found no {what}.")
    };
    let (process, rest) =
        split_unquoted(line, b':').ok_or_else(|| missing("colon after the process"))?;
    let (what, times) = split_unquoted(rest, b'@').ok_or_else(|| missing("@ before the times"))?;
    let (called, outcome) = read_times(times)?;

    let mut reader = Reader::new(process);
    let name = read_name(&mut reader)?;
    reader.finish().map_err(|_| expected("a name without spaces", process))?;

    let mut reader = Reader::new(what);
    let MicroOp { key, action } = match &*builder::lowercase(reader.token()) {
        "txn" => {
            let mut micro_ops = Vec::new();
            while reader.peek().is_some() {
                micro_ops.push(read_action(builder, reader.token(), &mut reader, outcome)?);
            }
            MicroOp { key: 0, action: Action::Transaction(micro_ops) }
        }
        verb => read_action(builder, verb, &mut reader, outcome)?,
    };
    reader.finish()?;
    let process = builder.process(&name);
    builder.time = called.to_string();
    builder.push(Operation { process, key, action, called, outcome })
}

fn read_times(text: &str) -> Result<(u64, Outcome), String> {
    let halves =
        text.split_once('.').and_then(|(called, rest)| Some((called, rest.strip_prefix('.')?)));
    let (called, end) = halves.ok_or_else(|| expected("times such as 0..20 or 40..?", text))?;
    let outcome = match builder::lowercase(end).strip_suffix("failed") {
        Some(time) => Outcome::Failed(builder::time(time)?),
        None if end.trim() == "?" => Outcome::Unknown,
        None => Outcome::Ok(builder::time(end)?),
    };
    Ok((builder::time(called)?, outcome))
}

fn read_action(
    builder: &mut Builder<'_>,
    verb: &str,
    reader: &mut Reader<'_>,
    outcome: Outcome,
) -> Result<MicroOp, String> {
    let is_ok = matches!(outcome, Outcome::Ok(_));
    let key = read_name(reader)?;
    let action = if verb.eq_ignore_ascii_case("cas") {
        Action::Cas(read_value(reader)?, read_value(reader)?)
    } else {
        let blank = builder::action(verb, Value::Nil, is_ok)?;
        if blank.value().is_none()
            || builder::is_delete(&builder::lowercase(verb))
            || blank.has_result() && !is_ok && reader.eat(b'?')
        {
            blank
        } else if blank.has_result() && outcome == Outcome::Unknown {
            return Err(expected(
                "? as the result of an operation that has not returned",
                reader.rest,
            ));
        } else {
            builder::action(verb, read_value(reader)?, is_ok)?
        }
    };
    Ok(MicroOp { key: builder.key(&key), action })
}

fn read_name(reader: &mut Reader<'_>) -> Result<String, String> {
    if reader.peek() == Some(b'"') {
        return Ok(reader.value()?.text().to_owned());
    }
    let found = reader.rest;
    let name = Some(reader.token()).filter(|name| is_plain_name(name));
    name.map(str::to_owned).ok_or_else(|| expected("a name of letters and digits", found))
}

/// Unlike in EDN, a bare word is not a value: it is more likely a typo.
fn read_value(reader: &mut Reader<'_>) -> Result<Value, String> {
    let (first, found) = (reader.peek(), reader.rest);
    match reader.value()? {
        Value::Text(word) if first != Some(b'"') && word.eq_ignore_ascii_case("nil") => {
            Ok(Value::Nil)
        }
        Value::Text(_) if first != Some(b'"') => {
            Err(expected("a whole number, nil, a quoted string, or a list", found))
        }
        value => Ok(value),
    }
}
