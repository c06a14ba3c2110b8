//! Finds the events of a log by a regular expression, as ShiViz does: its own, or that of a common
//! logger. Lines that do not match are skipped and counted.

use super::{Log, Record, first_execution, is_pattern, read_clock, to_run};
use crate::common::text::several;
use engine::sim::ImportedRun;
use regex_lite::{Regex, RegexBuilder};

/// Tried in this order on a log that has no expression and none of the plain layouts.
const COMMON: [&str; 5] = [
    // The trace of TLA+'s model checker.
    r#"State \d+: <(?<event>\w*) .*>\n/\\ Host = (?<host>.*)\n/\\ Clock = "(?<clock>.*)""#,
    // GoVector with timestamps.
    r"\d+ (?<host>\S+) (?<clock>{.*})\n(?<event>.*)",
    // One line with the text last, as Akka logs it.
    r"(?:.*[ /\[])?(?<host>[\w.:-]+)\]? (?<clock>{[^{}\n]*}) +(?<event>\S.*)",
    // Two lines, among other output.
    r"(?<event>.*)\n(?<host>\S+) (?<clock>{.*})",
    r"(?<host>\S+) (?<clock>{.*})\n(?<event>.*)",
];
const COMMON_DELIMITER: &str = "=== (?<trace>.*) ===";
/// Bounds the time that a hostile expression can take, which is its size times the log's.
const COMPILED_BYTES_MAX: usize = 100_000;

/// A part of the log, and the number of its first line.
#[derive(Clone, Copy)]
struct Part<'a> {
    line: usize,
    text: &'a str,
}

impl<'a> Part<'a> {
    fn from(self, offset: usize) -> Part<'a> {
        let (before, text) = self.text.split_at(offset);
        Part { line: self.line + before.matches('\n').count(), text }
    }

    fn first_line(self) -> &'a str {
        self.text.lines().next().unwrap_or_default().trim()
    }

    fn after_first_line(self) -> Part<'a> {
        self.from(self.text.find('\n').map_or(self.text.len(), |end| end + 1))
    }

    fn trim_start(self) -> Part<'a> {
        self.from(self.text.len() - self.text.trim_start().len())
    }
}

pub fn import(log: &str) -> Option<Result<ImportedRun, String>> {
    let log = log.replace("\r\n", "\n");
    let whole = Part { line: 1, text: &log };
    let start = whole.trim_start();
    if is_pattern(start.first_line()) {
        return with_own_pattern(start).transpose();
    }
    let delimiter = compile(COMMON_DELIMITER, true, 1).ok()?;
    let (execution, remark) = first_of(whole, &delimiter);
    let has_clock_first = execution.trim_start().first_line().ends_with('}');
    let patterns = COMMON.iter().filter(|one| !(has_clock_first && one.starts_with("(?<event>")));
    let mut runs = patterns.filter_map(|pattern| {
        let mut log = find(execution, &compile(pattern, true, 1).ok()?).ok()?;
        log.remarks.splice(..0, remark.clone());
        to_run(log).ok()
    });
    runs.next().map(Ok)
}

/// `None` if the expression matches nothing.
fn with_own_pattern(start: Part<'_>) -> Result<Option<ImportedRun>, String> {
    // With a blank first line, ShiViz takes its default, and the second line is still the delimiter.
    let is_delimiter =
        !start.first_line().contains("(?<clock>") && start.first_line().contains("(?<trace>");
    let (pattern, second) = if is_delimiter {
        (COMMON[3], start)
    } else {
        (start.first_line(), start.after_first_line())
    };
    let whole_lines = compile(pattern, true, start.line)?;
    for group in ["host", "clock"] {
        if !whole_lines.capture_names().any(|name| name == Some(group)) {
            let line = start.line;
            return Err(format!(
                "Line {line}: the regular expression needs a group (?<{group}>…)."
            ));
        }
    }
    let anywhere = compile(pattern, false, start.line)?;
    // ShiViz always takes the second line for a delimiter, but an event there is plainly an event.
    let is_event = !second.first_line().contains("(?<")
        && anywhere
            .find(second.text)
            .is_some_and(|found| found.start() < second.first_line().len());
    let (execution, remark) = match second.first_line() {
        delimiter if delimiter.is_empty() || is_event => (second, None),
        delimiter => first_of(second.after_first_line(), &compile(delimiter, true, second.line)?),
    };
    // ShiViz matches whole lines in a file, but anywhere in a log that is pasted.
    let mut log = find(execution, &whole_lines)?;
    if !log.remarks.is_empty()
        && let Ok(other) = find(execution, &anywhere)
        && other.records.len() > log.records.len()
    {
        log = other;
    }
    if log.records.is_empty() {
        return Ok(None);
    }
    let skipped = log.remarks.first().map(|remark| format!(" The loader {remark}."));
    log.remarks.splice(..0, remark);
    to_run(log).map(Some).map_err(|error| error + &skipped.unwrap_or_default())
}

/// The first execution that is not blank, and a remark if there are more.
fn first_of<'a>(log: Part<'a>, delimiter: &Regex) -> (Part<'a>, Option<String>) {
    let mut executions = Vec::new();
    let (mut start, mut name) = (0, "");
    for captures in delimiter.captures_iter(log.text) {
        let Some(found) = captures.get(0) else { continue };
        executions.push((start..found.start(), name));
        (start, name) = (found.end(), captures.name("trace").map_or("", |name| name.as_str()));
    }
    executions.push((start..log.text.len(), name));
    executions.retain(|(range, _)| !log.text[range.clone()].trim().is_empty());
    let (range, name) = executions.first().cloned().unwrap_or_default();
    let first = Part { text: &log.text[..range.end], ..log }.from(range.start);
    (first, first_execution(name, executions.len()))
}

fn find<'a>(execution: Part<'a>, pattern: &Regex) -> Result<Log<'a>, String> {
    let (mut records, mut skipped) = (Vec::new(), Vec::new());
    // What shares a line with an event does not count.
    let mut skip = |gap: Part<'_>, follows_event: bool, ends_line: bool| {
        let lines = (gap.line..).zip(gap.text.split_inclusive('\n')).skip(follows_event.into());
        let lines = lines.filter(|(_, text)| ends_line || text.ends_with('\n'));
        skipped.extend(lines.filter(|(_, text)| !text.trim().is_empty()).map(|(line, _)| line));
    };
    let is_inside_line = |end: usize| end > 0 && !execution.text[..end].ends_with('\n');
    let (mut rest, mut end) = (execution, 0);
    for captures in pattern.captures_iter(execution.text) {
        let [Some(all), Some(host), Some(clock)] =
            [captures.get(0), captures.name("host"), captures.name("clock")]
        else {
            continue;
        };
        skip(Part { text: &execution.text[end..all.start()], ..rest }, is_inside_line(end), false);
        let line = rest.from(clock.start() - end).line;
        let entries = clock.as_str().trim().trim_start_matches('{').trim_end_matches('}');
        let text = captures.name("event").map_or("", |text| text.as_str().trim());
        records.push(Record {
            line,
            host: host.as_str().trim(),
            text,
            clock: read_clock(line, entries)?,
        });
        (rest, end) = (rest.from(all.end() - end), all.end());
    }
    skip(rest, is_inside_line(end), true);
    let remark = skipped.first().map(|first| {
        let lines = several(skipped.len(), "line");
        format!("skipped {lines} outside any event, starting with line {first}")
    });
    Ok(Log { records, remarks: remark.into_iter().collect() })
}

fn compile(pattern: &str, is_whole_lines: bool, line: usize) -> Result<Regex, String> {
    let mut pattern = from_javascript(pattern);
    if is_whole_lines {
        pattern = format!(r"^(?:{pattern})[ \t]*$");
    }
    let built = RegexBuilder::new(&pattern).multi_line(true).size_limit(COMPILED_BYTES_MAX).build();
    built.map_err(|error| format!("Line {line}: this regular expression cannot be used: {error}."))
}

/// Escapes what JavaScript takes literally: a brace that counts nothing, and a bracket in a class.
fn from_javascript(pattern: &str) -> String {
    let (mut result, mut is_in_class) = (String::new(), false);
    let mut chars = pattern.chars();
    while let Some(c) = chars.next() {
        let counts = || {
            let (count, _) = chars.as_str().split_once('}').unwrap_or_default();
            count.starts_with(|c: char| c.is_ascii_digit())
                && count.chars().all(|c| c.is_ascii_digit() || c == ',')
        };
        match c {
            '\\' => match chars.next() {
                Some(plain @ ('<' | '>')) => result.push(plain),
                escaped => result.extend(['\\'].into_iter().chain(escaped)),
            },
            '[' | '&' | '~' if is_in_class => result.extend(['\\', c]),
            '{' if !counts() => result.extend(['\\', c]),
            _ => {
                is_in_class = c == '[' || is_in_class && c != ']';
                result.push(c);
            }
        }
    }
    result
}
