//! Pairs invocations with their completions, and makes operations of them.

use super::TICK;
use super::audit::is_dismissed;
use super::event::{Event, Field, has_result, is_transaction};
use crate::format::builder::{Builder, DEFAULT_KEY, needs_argument};
use crate::format::csv::spell_time;
use crate::format::extras::Extra;
use crate::format::harmless::is_harmless;
use crate::format::success::is_confirmation;
use crate::format::{Format, edn, expected};
use crate::interner::{Interner, entry};
use crate::suspicion::Change;
use crate::workloads::Workload;
use crate::{Action, Operation, Outcome, Value};
use english::thousands;

/// Bounds the work on an event with very many fields.
const FIELDS_COMPARED: usize = 100;

/// An invocation, and what its completion added.
struct Invocation<'a> {
    event: Event<'a>,
    called: u64,
    outcome: Outcome,
    /// Why its reply may mean that it failed.
    refusal: Option<String>,
}

#[derive(Default)]
pub struct Pairing<'a> {
    invocations: Vec<Invocation<'a>>,
    processes: Interner,
    /// Each process's open invocation.
    open: Vec<Option<usize>>,
    /// When each process last completed a transaction. Empty unless the history has no invocations.
    completed: Vec<u64>,
    time: u64,
    /// Whether the value of some invocation is not a `[key value]` pair.
    has_plain_value: bool,
    /// How many `:info` events complete nothing.
    remarks: u64,
    /// What is wrong with the first `:ok` event that contradicts its invocation.
    contradiction: Option<String>,
}

impl<'a> Pairing<'a> {
    pub fn add(&mut self, mut event: Event<'a>) -> Result<(), String> {
        event.normalize_transaction();
        self.time += TICK;
        let process = self.processes.intern(&event.process);
        let outcome = match &*event.kind {
            "ok" => Outcome::Ok(self.time),
            "fail" => Outcome::Failed(self.time),
            "info" => Outcome::Unknown,
            "invoke" => return self.invoke(event, process),
            other => return Err(unexpected(":invoke, :ok, :fail, or :info as the :type", other)),
        };
        // Elle accepts completions alone. Each began sometime after its process's previous one.
        let has_invocations = !self.invocations.is_empty() && self.completed.is_empty();
        if !has_invocations && is_transaction(&event.value) {
            let called = std::mem::replace(entry(&mut self.completed, process), self.time);
            self.has_plain_value = true;
            self.invocations.push(Invocation { event, called, outcome, refusal: None });
            return Ok(());
        }
        match entry(&mut self.open, process).take().map(|index| &mut self.invocations[index]) {
            Some(invocation) => {
                if let Some(says) = invocation.complete(event, outcome)? {
                    self.contradiction.get_or_insert(says);
                }
            }
            None if outcome == Outcome::Unknown => self.remarks += 1,
            None => return Err(unexpected("an :invoke by this process first", &event.kind)),
        }
        Ok(())
    }

    fn invoke(&mut self, event: Event<'a>, process: usize) -> Result<(), String> {
        if !self.completed.is_empty() {
            return Err(unexpected("an :invoke for every transaction or for none", &event.kind));
        }
        if let Some(earlier) = entry(&mut self.open, process).replace(self.invocations.len()) {
            let line = self.invocations[earlier].event.line;
            return Err(if event.process == Value::Nil {
                format!(
                    "this operation overlaps the one from line {line}, so each needs a :process."
                )
            } else {
                let what = format!("the completion of this process's operation from line {line}");
                unexpected(&what, &event.kind)
            });
        }
        self.has_plain_value |= !event.has_keyed_value();
        let called = self.time;
        self.invocations.push(Invocation {
            event,
            called,
            outcome: Outcome::Unknown,
            refusal: None,
        });
        Ok(())
    }

    fn any(&self, test: impl Fn(&Invocation<'_>) -> bool) -> bool {
        self.invocations.iter().any(test)
    }

    pub fn has_multi_register_read(&self) -> bool {
        self.any(|one| one.event.has_multi_register_read())
    }

    pub fn build(self, builder: &mut Builder<'_>) -> Result<(), String> {
        let mut is_keyed = !self.has_plain_value && !self.invocations.is_empty();
        if is_keyed
            && self.any(|one| one.event.function == "add")
            && self.any(|one| one.event.value.elements().len() > 2)
        {
            is_keyed = false;
            let says = "A read returns no [key value] pair, so pairs are taken for the elements of one set.";
            builder.notes.push(says.to_owned());
        }
        if is_keyed && builder.format == Format::JepsenEdn {
            builder.format = Format::Maelstrom;
        }
        if is_keyed && self.any(|one| one.event.is_flat_cas()) {
            builder.notes.push("A :cas with three values is read as [key old new].".to_owned());
        }
        self.note_assumptions(builder);
        builder.extras.has_keys = is_keyed || self.any(|invocation| invocation.event.key.is_some());
        builder.extras.has_outcomes = true;
        builder.has_calls = self.invocations.len() > builder.setup_writes;
        builder.has_final_reads = self.any(|one| one.event.is_final);
        if self.has_only_balances() && builder.option(|options| options.data_type).is_none() {
            builder.implied_workload = Some(Workload::BANK);
        }
        for invocation in self.invocations.into_iter().skip(builder.setup_writes) {
            builder.line = invocation.event.line;
            invocation.build(builder, is_keyed)?;
        }
        Ok(())
    }

    /// Whether there are only reads, and they return maps of numbers.
    fn has_only_balances(&self) -> bool {
        let is_number = |entry: &[Value]| matches!(entry, [_, Value::Int(_)]);
        !self.any(|one| one.event.function != "read")
            && self
                .any(|one| one.event.is_map && one.event.value.elements().chunks(2).all(is_number))
    }

    fn note_assumptions(&self, builder: &mut Builder<'_>) {
        let reads = self.invocations.iter().filter(|one| has_result(&one.event.function));
        let blank = reads.filter(|one| one.is_ok() && !one.event.has_value).count() as u64;
        for (count, what) in [
            (self.remarks, "Events of type :info that complete no operation, skipped"),
            (blank, "Reads that succeeded without a :value, read as nil"),
        ] {
            builder.notes.extend((count > 0).then(|| format!("{what}: {}.", thousands(count))));
        }
        if let Some(says) = &self.contradiction {
            builder.suspect(says.clone(), Change::UNKNOWN);
        }
        if self.any(|one| one.event.process == Value::Nil) {
            builder
                .notes
                .push("Events without a :process count as those of one client.".to_owned());
        }
        if !self.completed.is_empty() {
            builder.notes.push(
                "The file has no invocations, so each transaction is assumed to start when its \
                 process's previous one ends."
                    .to_owned(),
            );
        }
    }
}

impl Invocation<'_> {
    fn is_ok(&self) -> bool {
        matches!(self.outcome, Outcome::Ok(_))
    }

    /// As in Knossos, the value of an `:ok` event counts. Returns how the two disagree, if they do.
    fn complete(
        &mut self,
        mut completion: Event<'_>,
        outcome: Outcome,
    ) -> Result<Option<String>, String> {
        let function = &self.event.function;
        if completion.function != *function {
            let what = format!(":{function}, as invoked on line {}", self.event.line);
            return Err(unexpected(&what, &completion.function));
        }
        self.outcome = outcome;
        if !self.is_ok() {
            return Ok(None);
        }

        for field in std::mem::take(&mut completion.extras) {
            let is_same = |other: &Field| other.name == field.name && other.text == field.text;
            if !self.event.extras.iter().take(FIELDS_COMPARED).any(is_same) {
                self.event.extras.push(Field { is_late: true, ..field });
            }
        }

        let line = completion.line;
        let disagreement = || {
            format!(
                "The :ok event on line {line} has another key or argument than its :invoke, and \
                 only one of them can count. Make them agree."
            )
        };
        let has_other_key = completion.key.is_some() && completion.key != self.event.key;
        let is_result = has_result(function) || is_transaction(&completion.value);
        if !is_result && !self.is_repeated_by(&completion) {
            self.refusal = self.doubt_reply(&completion);
            return Ok(has_other_key.then(disagreement));
        }

        let (asked, told) = (&self.event.value, &completion.value);
        let is_replaced = if is_transaction(asked) {
            !keeps_transaction(asked.elements(), told.elements())
        } else if is_result {
            is_pair(asked) && is_pair(told) && !fills_in(&asked.elements()[0], &told.elements()[0])
        } else {
            !fills_in(asked, told)
        };
        let Event { value, has_value, is_map, .. } = completion;
        (self.event.value, self.event.has_value, self.event.is_map) = (value, has_value, is_map);
        Ok((is_replaced || has_other_key).then(disagreement))
    }

    /// Whether the value of an update's completion has the shape of its argument. If not, it is a reply.
    fn is_repeated_by(&self, completion: &Event<'_>) -> bool {
        if self.event.is_flat_cas() {
            return completion.is_flat_cas();
        }
        completion.value != Value::Nil
            && (is_pair(&completion.value) || !is_pair(&self.event.value))
            && !is_transaction(&self.event.value)
    }

    /// Why the reply in an update's `:ok` event may mean that the update failed.
    fn doubt_reply(&self, completion: &Event<'_>) -> Option<String> {
        let reply = &completion.value;
        // A number is a revision or a count of rows, but a compare-and-set may return what it found.
        let is_count = matches!(reply, Value::Int(1..)) && self.event.function != "cas";
        if is_count || is_confirmation(reply, &self.event.value) {
            return None;
        }

        Some(format!(
            "The event on line {} is :ok, but it answers {}. If the :{} had no effect, make its \
             :type :fail. If it had, repeat the :value of its :invoke.",
            completion.line,
            reply.brief(),
            self.event.function
        ))
    }

    fn build(self, builder: &mut Builder<'_>, is_keyed: bool) -> Result<(), String> {
        let is_ok = self.is_ok();
        let Invocation { event, called, outcome, refusal } = self;
        if let Some(says) = refusal {
            builder.doubt_success(says);
        }
        for Field { name, text, is_late } in &event.extras {
            if !is_dismissed(builder, name) {
                let extra = Extra { name, text, is_familiar: is_harmless(name), is_late: *is_late };
                builder.extras.record(builder.history.operations.len(), &extra);
            }
        }
        builder.time = event.time.map(spell_time).unwrap_or_default();
        let function = &*event.function;
        if !event.has_value && needs_argument(function) && !matches!(outcome, Outcome::Failed(_)) {
            return Err(format!(
                "this :{function} has no :value. If another field holds it, rename that field."
            ));
        }
        let (key, value) = match event.value {
            value if !is_keyed => (event.key, value),
            Value::List(mut pair) if pair.len() == 2 => (Some(pair.remove(0)), pair.remove(0)),
            Value::List(mut flat) if function == "cas" && flat.len() == 3 => {
                (Some(flat.remove(0)), Value::List(flat))
            }
            other => {
                return Err(expected(
                    "a [key value] pair as this operation's result",
                    &other.brief(),
                ));
            }
        };
        let key = key.as_ref().map_or(DEFAULT_KEY.to_owned(), edn::name);
        let process = if event.process == Value::Nil {
            "client".to_owned()
        } else {
            edn::name(&event.process)
        };
        if function == "drain" {
            let (process, key) = (builder.process(&process), builder.key(&key));
            for element in drained(&value, outcome)? {
                let action = Action::Dequeue(element.clone());
                builder.push(Operation { process, key, action, called, outcome })?;
            }
            return Ok(());
        }
        let verb = if is_transaction(&value) { "txn" } else { function };
        let (key, action) = builder.keyed_action(verb, &key, value, is_ok)?;
        let process = builder.process(&process);
        builder.push(Operation { process, key, action, called, outcome })
    }
}

fn is_pair(value: &Value) -> bool {
    value.elements().len() == 2
}

/// Whether a completion's value differs from its invocation's only where that has nil.
fn fills_in(asked: &Value, told: &Value) -> bool {
    match (asked, told) {
        (Value::List(asked), Value::List(told)) => {
            asked.len() == told.len() && asked.iter().zip(told).all(|(a, b)| fills_in(a, b))
        }
        _ => *asked == Value::Nil || asked == told,
    }
}

/// Whether a completed transaction has the parts that were invoked, whatever its reads returned.
fn keeps_transaction(asked: &[Value], told: &[Value]) -> bool {
    let is_kept = |(asked, told): (&Value, &Value)| match (asked.elements(), told.elements()) {
        ([verb, key, _], [same, other, _]) if has_result(verb.text()) => {
            verb == same && key == other
        }
        _ => fills_in(asked, told),
    };
    asked.len() == told.len() && asked.iter().zip(told).all(is_kept)
}

/// The elements that a `:drain` took from its queue.
fn drained(result: &Value, outcome: Outcome) -> Result<&[Value], String> {
    match (outcome, result) {
        (Outcome::Ok(_), Value::List(_) | Value::Nil) => Ok(result.elements()),
        (Outcome::Ok(_), _) => Err(expected("a list of the drained elements", &result.brief())),
        (Outcome::Failed(_), _) => Ok(&[]),
        (Outcome::Unknown, _) => Err(
            "this :drain has no result, so it may have removed anything. End the file before it."
                .to_owned(),
        ),
    }
}

/// The sentence for a keyword that is out of place.
fn unexpected(what: &str, keyword: &str) -> String {
    let colon = if keyword.is_empty() { "" } else { ":" };
    expected(what, &format!("{colon}{keyword}"))
}
