//! Tells the events of clients from those of the nemesis and its like.
//!
//! In Jepsen, only numbered processes are clients. A file without any was not written by Jepsen, and
//! there the named processes are.

use super::audit::Audit;
use super::event::Event;
use super::pairing::Pairing;
use crate::Value;
use crate::format::builder::Builder;
use crate::format::context::Fault;
use crate::format::edn;
use crate::history::abbreviate;
use crate::suspicion::Change;
use english::thousands;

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
    /// A skipped process that invokes operations, as a client does.
    skipped_caller: Option<String>,
    audit: Audit,
    /// Whether an event did not pair up in the order of the lines.
    is_unpaired: bool,
    pub faults: Vec<Fault>,
    /// The clients' events, if they have to be sorted by time before they are paired.
    unsorted: Option<Vec<Event<'a>>>,
}

pub fn is_nemesis(name: &str) -> bool {
    name.trim_start_matches(':').eq_ignore_ascii_case("nemesis")
}

impl<'a> Clients<'a> {
    pub fn new(sorts_by_time: bool) -> Self {
        Clients { unsorted: sorts_by_time.then(Vec::new), ..Clients::default() }
    }

    fn accept(&mut self, mut event: Event<'a>) -> Result<(), String> {
        self.audit.add(&mut event);
        match &mut self.unsorted {
            None => return self.pairing.add(event).inspect_err(|_| self.is_unpaired = true),
            Some(_) if event.time.is_none() => {
                return Err("this event has no :time to order it by. Use --order lines.".to_owned());
            }
            Some(events) => events.push(event),
        }
        Ok(())
    }

    pub fn add(&mut self, mut event: Event<'a>) -> Result<(), String> {
        if let Ok(number) = event.process.text().parse() {
            event.process = Value::Int(number);
        }
        if matches!(event.process, Value::Int(_) | Value::Nil) {
            self.has_numbers = true;
            for earlier in std::mem::take(&mut self.named) {
                self.skip(&edn::name(&earlier.process), earlier.kind == "invoke");
            }
            return self.accept(event);
        }
        let name = edn::name(&event.process);
        if is_nemesis(&name) {
            let says = format!(":{} {}", event.function, event.value.brief());
            self.faults.push(Fault { line: event.line, says, time: event.time });
        }
        if self.has_numbers || is_nemesis(&name) {
            self.skip(&name, event.kind == "invoke");
        } else {
            self.named.push(event);
        }
        Ok(())
    }

    /// Counts an event of a process that is no client.
    pub fn skip(&mut self, process: &str, is_call: bool) {
        self.skipped_events += 1;
        let name = abbreviate(process, 40);
        if is_call && !is_nemesis(process) {
            self.skipped_caller.get_or_insert_with(|| name.clone());
        }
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
                thousands(self.skipped_events)
            ));
        }
        if self.skipped_lines > 0 {
            let count = thousands(self.skipped_lines);
            builder.notes.push(format!("Lines skipped because they are not events: {count}."));
        }
        let result = std::mem::take(&mut self.named).into_iter().try_for_each(|event| {
            let line = event.line;
            self.accept(event).inspect_err(|_| builder.line = line)
        });
        let mut events = self.unsorted.unwrap_or_default();
        events.sort_by_key(|event| event.time);
        let sorted = events.into_iter().try_for_each(|event| {
            let line = event.line;
            self.pairing.add(event).inspect_err(|_| builder.line = line)
        });
        if let Some(name) = self.skipped_caller {
            let says = format!(
                "The process “{name}” invokes operations, but was skipped. If it is a client, \
                 give it a number. If not, remove its events."
            );
            builder.suspect(says, Change::UNKNOWN);
        }
        builder.is_unpaired = self.is_unpaired && builder.option(|one| one.order).is_none();
        builder.context.faults = self.faults;
        self.audit.report(builder);
        (self.pairing, result.and(sorted))
    }
}
