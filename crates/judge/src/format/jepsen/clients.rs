//! Tells the events of clients from those of the nemesis and its like.
//!
//! In Jepsen, only numbered processes are clients. A file without any was not written by Jepsen, and
//! there the named processes are.

use super::event::Event;
use super::pairing::Pairing;
use crate::Value;
use crate::budget::with_commas;
use crate::format::builder::Builder;
use crate::format::edn;
use crate::history::abbreviate;

/// How many of the skipped processes a note names.
const NAMES_MAX: usize = 5;

#[derive(Default)]
pub struct Clients<'a> {
    pairing: Pairing<'a>,
    has_numbers: bool,
    /// The events of named processes, for as long as no numbered one has appeared.
    named: Vec<Event<'a>>,
    skipped_events: u64,
    skipped_processes: Vec<String>,
    pub skipped_lines: u64,
}

impl<'a> Clients<'a> {
    pub fn add(&mut self, mut event: Event<'a>) -> Result<(), String> {
        if let Ok(number) = event.process.text().parse() {
            event.process = Value::Int(number);
        }
        if matches!(event.process, Value::Int(_) | Value::Nil) {
            self.has_numbers = true;
            for earlier in std::mem::take(&mut self.named) {
                self.skip(&edn::name(&earlier.process));
            }
            return self.pairing.add(event);
        }
        let name = edn::name(&event.process);
        if self.has_numbers || name.trim_start_matches(':').eq_ignore_ascii_case("nemesis") {
            self.skip(&name);
        } else {
            self.named.push(event);
        }
        Ok(())
    }

    /// Counts an event of a process that is no client.
    pub fn skip(&mut self, process: &str) {
        self.skipped_events += 1;
        let name = abbreviate(process, 40);
        if self.skipped_processes.len() < NAMES_MAX && !self.skipped_processes.contains(&name) {
            self.skipped_processes.push(name);
        }
    }

    /// The clients' events, and the first mistake among those of named processes.
    pub fn finish(mut self, builder: &mut Builder<'_>) -> (Pairing<'a>, Result<(), String>) {
        if self.skipped_events > 0 {
            builder.notes.push(format!(
                "Events skipped because their process ({}) is not a numbered client: {}.",
                self.skipped_processes.join(", "),
                with_commas(self.skipped_events)
            ));
        }
        if self.skipped_lines > 0 {
            let count = with_commas(self.skipped_lines);
            builder.notes.push(format!("Lines skipped because they are not events: {count}."));
        }
        let result = self.named.into_iter().try_for_each(|event| {
            let line = event.line;
            self.pairing.add(event).inspect_err(|_| builder.line = line)
        });
        (self.pairing, result)
    }
}
