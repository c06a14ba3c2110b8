//! JSON with one object per operation. Its fields are a table's columns, so it is read as that table.

use super::header;
use crate::format::builder::Builder;
use crate::format::edn::Reader;
use crate::format::jepsen::json::{self, Object};

const FIELDS_MAX: usize = 100;

/// Whether the first object has the time of its call, which one of Jepsen's events has not.
pub fn is_objects(body: &str) -> bool {
    let mut reader = Reader::new(body);
    reader.eat(b'[');
    reader.peek();
    let mut objects = serde_json::Deserializer::from_str(reader.rest).into_iter::<Object<'_>>();
    let Some(Ok(first)) = objects.next() else { return false };
    first.get("type").is_none_or(|kind| !kind.get().contains("invoke"))
        && first.keys().any(|name| header::is_named(name, "called"))
}

pub fn read(builder: &mut Builder<'_>, body: &str) -> Result<(), String> {
    let (mut names, mut lines) = (Vec::<String>::new(), vec![builder.line]);
    let first_line = builder.line;
    json::for_each_object(builder, body, &mut |object, line| {
        for name in object.into_keys() {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        lines.push(line);
        if names.len() > FIELDS_MAX {
            return Err(format!("the objects have more than {FIELDS_MAX} different fields."));
        }
        Ok(())
    })?;
    let mut table = csv::Writer::from_writer(Vec::new());
    // Writing rows of one length to memory does not fail.
    let _ = table.write_record(names.iter().map(|name| name.replace(['{', '@', '\n', '\r'], "")));
    let is_value: Vec<bool> = names.iter().map(|name| header::is_named(name, "value")).collect();
    builder.line = first_line;
    json::for_each_object(builder, body, &mut |object, _| {
        let cell = |(name, is_value): (&String, &bool)| {
            object.get(name).map_or(String::new(), |raw| cell(raw.get(), *is_value))
        };
        let _ = table.write_record(names.iter().zip(&is_value).map(cell));
        Ok(())
    })?;
    let text = String::from_utf8(table.into_inner().unwrap_or_default()).unwrap_or_default();
    builder.line = 0;
    let result = super::read(builder, &text);
    builder.renumber(&lines);
    result
}

/// On one line. A value keeps its quotes, so that a string stays a string.
fn cell(json: &str, is_value: bool) -> String {
    match serde_json::from_str::<String>(json) {
        Ok(text) if !is_value && !text.contains(['\n', '\r']) => text,
        _ if !is_value && json == "null" => String::new(),
        _ => json.replace(['\n', '\r'], " "),
    }
}
