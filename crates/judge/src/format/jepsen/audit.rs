//! What the clients' events hold that their operations do not: unknown fields, and times.

use super::event::Event;
use crate::format::builder::Builder;
use crate::history::abbreviate;

const FIELDS_MAX: usize = 20;

#[derive(Default)]
pub struct Audit {
    unknown: Vec<String>,
    /// The latest time so far of a completion, and of an invocation.
    latest: [Option<i128>; 2],
    /// The first line on which times and lines disagree about a call and a return.
    disorder: Option<usize>,
}

impl Audit {
    pub fn add(&mut self, event: &mut Event<'_>) {
        for name in std::mem::take(&mut event.unknown) {
            if self.unknown.len() < FIELDS_MAX && !self.unknown.contains(&name) {
                self.unknown.push(name);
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

    pub fn report(&self, builder: &mut Builder<'_>) {
        builder.disorder = self.disorder.filter(|_| builder.option(|one| one.order).is_none());
        let ignored =
            builder.chosen.ignored_columns.iter().chain(&builder.declared.ignored_columns);
        let is_dismissed = |name: &str| {
            ignored.clone().any(|other| other.trim_start_matches(':').eq_ignore_ascii_case(name))
        };
        let unknown = self.unknown.iter().filter(|name| !is_dismissed(name));
        let names: Vec<String> = unknown.map(|name| abbreviate(name, 40)).collect();
        if let Some(first) = names.first() {
            builder.raise_doubt(format!(
                "Fields ignored: “{}”. If one holds a key, a value, an outcome, or a time, rename \
                 it. If not, add the first line “; ignore column: {first}” (--ignore-column).",
                names.join("”, “")
            ));
        }
    }
}
