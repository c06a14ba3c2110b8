//! What the clients' events hold that their operations do not: unknown fields, and times.

use super::event::Event;
use crate::format::builder::Builder;
use crate::history::abbreviate;
use std::collections::BTreeMap;

const FIELDS_MAX: usize = 20;

#[derive(Default)]
pub struct Audit {
    /// The unknown fields of operations that took effect, or may have.
    unknown: Vec<String>,
    /// Those of operations that failed, which no checker looks at.
    unknown_on_failures: Vec<String>,
    /// Those of each process's invocation, until its outcome is known.
    unknown_on_open: BTreeMap<String, Vec<String>>,
    /// The fields in which an `:ok` event reports an error, each with its first line.
    errors_on_successes: BTreeMap<String, usize>,
    /// The latest time so far of a completion, and of an invocation.
    latest: [Option<i128>; 2],
    /// The first line on which times and lines disagree about a call and a return.
    disorder: Option<usize>,
}

impl Audit {
    pub fn add(&mut self, event: &mut Event<'_>) {
        self.sort_unknown_fields(event);
        if event.kind == "ok" {
            for name in event.errors.drain(..) {
                self.errors_on_successes.entry(name).or_insert(event.line);
            }
        }

        if event.time.is_some() && event.kind != "info" {
            let side = usize::from(event.kind == "invoke");
            if event.time < self.latest[1 - side] {
                self.disorder.get_or_insert(event.line);
            }
            self.latest[side] = self.latest[side].max(event.time);
        }
    }

    fn sort_unknown_fields(&mut self, event: &mut Event<'_>) {
        if event.unknown.is_empty() && self.unknown_on_open.is_empty() {
            return;
        }

        let process = event.process.to_string();
        let mut names = self.unknown_on_open.remove(&process).unwrap_or_default();
        add_new(&mut names, &std::mem::take(&mut event.unknown));
        match &*event.kind {
            "invoke" if !names.is_empty() => {
                self.unknown_on_open.insert(process, names);
            }
            "fail" => add_new(&mut self.unknown_on_failures, &names),
            _ => add_new(&mut self.unknown, &names),
        }
    }

    pub fn report(&self, builder: &mut Builder<'_>) {
        builder.disorder = self.disorder.filter(|_| builder.option(|one| one.order).is_none());
        self.report_unknown_fields(builder);

        let error = self.errors_on_successes.iter().find(|(name, _)| !is_dismissed(builder, name));
        if let Some((name, line)) = error {
            builder.raise_doubt(format!(
                "The event on line {line} is :ok, but it has an error in “{name}”. Make its :type \
                 :fail or :info. If it did succeed, add the first line “; ignore column: {name}” \
                 (--ignore-column)."
            ));
        }
    }

    fn report_unknown_fields(&self, builder: &mut Builder<'_>) {
        let mut unknown = self.unknown.clone();
        for names in self.unknown_on_open.values() {
            add_new(&mut unknown, names);
        }

        let doubtful = names_to_report(builder, &unknown);
        if !doubtful.is_empty() {
            builder.raise_doubt(format!(
                "Fields ignored: “{}”. If one holds a key, a value, an outcome, or a time, rename \
                 it. If not, add the first line “; ignore column: {}” (--ignore-column).",
                doubtful.join("”, “"),
                doubtful.join(", ")
            ));
        }

        let mut harmless = names_to_report(builder, &self.unknown_on_failures);
        harmless.retain(|name| !doubtful.contains(name));
        if !harmless.is_empty() {
            let names = harmless.join("”, “");
            builder
                .notes
                .push(format!("Fields that only failed operations have, ignored: “{names}”."));
        }
    }
}

fn add_new(list: &mut Vec<String>, names: &[String]) {
    for name in names {
        if list.len() < FIELDS_MAX && !list.contains(name) {
            list.push(name.clone());
        }
    }
}

fn names_to_report(builder: &Builder<'_>, names: &[String]) -> Vec<String> {
    let kept = names.iter().filter(|name| !is_dismissed(builder, name));
    kept.map(|name| abbreviate(name, 40)).collect()
}

pub fn is_dismissed(builder: &Builder<'_>, name: &str) -> bool {
    builder
        .dismissed_columns()
        .any(|other| other.trim_start_matches(':').eq_ignore_ascii_case(name))
}
