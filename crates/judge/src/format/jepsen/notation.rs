//! Jepsen's events as EDN maps, and as the columns of `history.txt` and of its log.

use super::clients::{Clients, is_nemesis};
use super::event::{Event, has_result};
use crate::Value;
use crate::format::builder::{Builder, lowercase};
use crate::format::context::Fault;
use crate::format::edn::{self, Reader};
use crate::format::{Format, expected};
use crate::history::abbreviate;

pub fn read_maps<'a>(
    builder: &mut Builder<'_>,
    body: &'a str,
    clients: &mut Clients<'a>,
) -> Result<(), String> {
    let first_line = builder.line;
    let mut reader = Reader::new(body);
    let closing = [*b"[]", *b"()"]
        .into_iter()
        .find(|[opening, _]| reader.eat(*opening))
        .map(|[_, closing]| closing);
    loop {
        let has_more = match closing {
            Some(closing) => reader.has_more(closing),
            None => reader.skip_tags().map(|()| reader.peek().is_some()),
        };
        builder.line = first_line + reader.line_breaks;
        if !has_more? {
            return reader.finish();
        }
        builder.advance_to(reader.rest);
        clients.add(read_map(&mut reader, builder.line)?)?;
    }
}

fn read_map<'a>(reader: &mut Reader<'a>, line: usize) -> Result<Event<'a>, String> {
    if !reader.eat(b'{') {
        return Err(expected(
            "an event such as {:process 0, :type :invoke, :f :read}",
            reader.rest,
        ));
    }
    let mut event = Event::on_line(line);
    while reader.has_more(b'}')? {
        match &*lowercase(reader.keyword()?) {
            "process" => event.process = reader.value()?,
            "type" => event.kind = lowercase(reader.keyword()?),
            "f" => event.function = lowercase(reader.keyword()?),
            "key" => event.key = Some(reader.value()?),
            "value" => {
                (event.has_value, event.is_map) = (true, reader.peek() == Some(b'{'));
                event.value = reader.value()?;
            }
            "final?" => event.is_final = reader.keyword()? == "true",
            name => event.add_extra(name, reader.keyword()?),
        }
    }
    Ok(event)
}

/// Splits a line into a logger's prefix, the process, and the rest from the event's type on.
pub fn split_columns(line: &str) -> Option<(&str, &str, &str)> {
    let is_type = |position: &usize| {
        line[..*position].ends_with([' ', '\t'])
            && matches!(
                &*lowercase(Reader::new(&line[*position..]).token()),
                ":invoke" | ":ok" | ":fail" | ":info"
            )
    };
    let (before, rest) =
        line.split_at(line.match_indices(':').map(|(position, _)| position).find(is_type)?);
    let (prefix, process) = before.trim().rsplit_once([' ', '\t']).unwrap_or(("", before.trim()));
    (process.starts_with(':') || process.parse::<u64>().is_ok()).then_some((prefix, process, rest))
}

pub fn read_columns<'a>(
    builder: &mut Builder<'_>,
    body: &'a str,
    clients: &mut Clients<'a>,
) -> Result<(), String> {
    let is_log = builder.format == Format::PorcupineLog;
    // The error message of a :fail or an :info can take several lines.
    let mut is_in_message = false;
    for line in body.lines() {
        builder.advance_to(line);
        match split_columns(line).filter(|(prefix, ..)| !is_log || prefix.contains("jepsen.")) {
            Some((_, process, rest)) if process.starts_with(':') => {
                is_in_message = true;
                if is_nemesis(process) {
                    let words: Vec<&str> = rest.split_whitespace().skip(1).collect();
                    let says = abbreviate(&words.join(" "), 64);
                    clients.faults.push(Fault { line: builder.line, says, time: None });
                }
                clients.skip(&process[1..], rest.starts_with(":invoke"));
            }
            Some((_, process, rest)) => {
                let (mut reader, mut event) = (Reader::new(rest), Event::on_line(builder.line));
                event.process = edn::parse(process)?;
                event.kind = lowercase(reader.keyword()?);
                event.function = lowercase(reader.keyword()?);
                is_in_message = matches!(&*event.kind, "fail" | "info");
                let needs_value = event.kind == "ok" && has_result(&event.function);
                event.has_value = needs_value || !is_in_message && reader.peek().is_some();
                event.is_map = reader.peek() == Some(b'{');
                event.value = if event.has_value { reader.value()? } else { Value::Nil };
                clients.add(event)?;
            }
            None if Reader::new(line).peek().is_none() => {}
            None if is_log || is_in_message => clients.skipped_lines += 1,
            None => return Err(expected("an event such as “0 :invoke :write 1”", line)),
        }
        builder.line += 1;
    }
    Ok(())
}
