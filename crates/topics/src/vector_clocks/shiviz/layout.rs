//! Finds the events of a log without a regular expression. Every line must belong to an event.

use super::{Log, Record, first_execution, is_pattern, read_clock};

pub fn parse(log: &str) -> Result<Log<'_>, String> {
    let mut remarks = Vec::new();
    let lines = (1..).zip(log.lines().map(str::trim)).filter(|(_, line)| !line.is_empty());
    if lines.clone().next().is_some_and(|(_, line)| is_pattern(line)) {
        remarks.push("its regular expression was not used".to_owned());
    }
    let lines: Vec<(usize, &str)> = lines.skip_while(|(_, line)| is_pattern(line)).collect();
    let executions = lines.split(|(_, line)| execution_name(line).is_some());
    let mut executions = executions.filter(|lines| !lines.is_empty());
    let first = executions.next().unwrap_or_default();
    let name = lines.first().and_then(|(_, line)| execution_name(line));
    remarks.extend(first_execution(name.unwrap_or_default(), 1 + executions.count()));
    Ok(Log { records: records(first)?, remarks })
}

/// ShiViz's examples begin each execution with a line such as `=== Base execution ===`.
fn execution_name(line: &str) -> Option<&str> {
    line.strip_prefix("=== ")?.strip_suffix(" ===")
}

fn records<'a>(lines: &[(usize, &'a str)]) -> Result<Vec<Record<'a>>, String> {
    // A text may end in braces too, but only a clock counts its own host.
    let is_text = |line: &&(usize, &str)| {
        !parse_line(**line).is_ok_and(|one| one.clock.iter().any(|(host, _)| *host == one.host))
    };
    let has_text_first = lines.first().filter(is_text).is_some();
    let mut lines = lines.iter().peekable();
    let mut records = Vec::new();
    while let Some(line) = lines.next() {
        let has_bare_clock =
            |next: &&(usize, &str)| parse_line(**next).is_ok_and(|one| one.text.is_empty());
        if has_text_first
            && is_text(&line)
            && let Some(next) = lines.next_if(has_bare_clock)
        {
            records.push(Record { text: line.1, ..parse_line(*next)? });
            continue;
        }
        let mut record = parse_line(*line)?;
        if !has_text_first && record.text.is_empty() {
            record.text = lines.next_if(is_text).map_or("", |(_, text)| text);
        }
        records.push(record);
    }
    Ok(records)
}

fn parse_line((line, content): (usize, &str)) -> Result<Record<'_>, String> {
    let parts = content.strip_suffix('}').and_then(|content| content.rsplit_once('{'));
    let Some((head, entries)) = parts.filter(|(head, _)| !head.is_empty()) else {
        return Err(format!(
            "Line {line}: expected a host and its clock, such as api {{\"api\":1}}. For another layout, put ShiViz's regular expression on the first line."
        ));
    };
    let (host, text) = head.split_once(char::is_whitespace).unwrap_or((head, ""));
    Ok(Record { line, host, text: text.trim(), clock: read_clock(line, entries)? })
}
