//! Reads Jepsen's histories, in which an invocation and its completion are separate events.
//! Knossos, Elle, Maelstrom, and Porcupine's test data all use them.

use super::builder::{Builder, DEFAULT_KEY, guess_type};
use super::edn::{self, Reader};
use super::{Format, expected};
use crate::budget::with_commas;
use crate::interner::{Interner, entry};
use crate::{Action, DataType, Operation, Outcome, Value};

/// The time between two events, which leaves room to drag an operation between them.
const TICK: u64 = 10;

#[derive(Default)]
struct Event<'a> {
    process: Value,
    /// The `:type` and `:f` keywords, without their colons.
    kind: &'a str,
    function: &'a str,
    key: Option<Value>,
    value: Value,
}

/// An invocation, and what its completion added.
struct Invocation<'a> {
    event: Event<'a>,
    line: usize,
    called: u64,
    outcome: Outcome,
}

/// Pairs invocations with their completions.
#[derive(Default)]
struct Pairing<'a> {
    invocations: Vec<Invocation<'a>>,
    processes: Interner,
    /// Each process's open invocation.
    open: Vec<Option<usize>>,
    /// When each process last completed a transaction. Empty unless the history has no invocations.
    completed: Vec<u64>,
    time: u64,
    /// Whether the value of some invocation is not a `[key value]` pair.
    has_plain_value: bool,
    skipped: u64,
}

pub fn read(builder: &mut Builder<'_>, body: &str) -> Result<(), String> {
    let mut pairing = Pairing::default();
    let result = match builder.format {
        Format::JepsenText | Format::PorcupineLog => read_columns(builder, body, &mut pairing),
        _ => read_maps(builder, body, &mut pairing),
    };
    let is_multi_register =
        pairing.invocations.iter().any(|invocation| invocation.event.has_multi_register_read());
    let last_line = builder.line;
    let built = pairing.build(builder).map(|()| builder.line = last_line);
    if builder.format == Format::Knossos
        && builder.initial.is_none()
        && match guess_type(&builder.history) {
            DataType::Register => true,
            DataType::RegisterTransactions => is_multi_register,
            _ => false,
        }
    {
        ignore_nil_reads(builder);
    }
    builder.guess_initial();
    built.and(result)
}

fn read_maps<'a>(
    builder: &mut Builder<'_>,
    body: &'a str,
    pairing: &mut Pairing<'a>,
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
        pairing.add(read_map(&mut reader)?, builder.line)?;
    }
}

fn read_map<'a>(reader: &mut Reader<'a>) -> Result<Event<'a>, String> {
    if !reader.eat(b'{') {
        return Err(expected(
            "an event such as {:process 0, :type :invoke, :f :read}",
            reader.rest,
        ));
    }
    reader.is_json = reader.peek() == Some(b'"');
    // Elle's histories may leave out the function.
    let mut event = Event { function: "txn", ..Event::default() };
    while reader.has_more(b'}')? {
        match reader.keyword()? {
            "process" => event.process = reader.value()?,
            "type" => event.kind = reader.keyword()?,
            "f" => event.function = reader.keyword()?,
            "key" => event.key = Some(reader.value()?),
            "value" => event.value = reader.value()?,
            _ => drop(reader.value()?),
        }
    }
    Ok(event)
}

/// Splits a line into a logger's prefix, the process, and the rest from the event's type on.
pub fn split_columns(line: &str) -> Option<(&str, &str, &str)> {
    let is_type = |position: &usize| {
        line[..*position].ends_with([' ', '\t'])
            && matches!(
                Reader::new(&line[*position..]).token(),
                ":invoke" | ":ok" | ":fail" | ":info"
            )
    };
    let (before, rest) =
        line.split_at(line.match_indices(':').map(|(position, _)| position).find(is_type)?);
    let (prefix, process) = before.trim().rsplit_once([' ', '\t']).unwrap_or(("", before.trim()));
    (process == ":nemesis" || process.parse::<u64>().is_ok()).then_some((prefix, process, rest))
}

fn read_columns<'a>(
    builder: &mut Builder<'_>,
    body: &'a str,
    pairing: &mut Pairing<'a>,
) -> Result<(), String> {
    let is_log = builder.format == Format::PorcupineLog;
    // The error message of a :fail or an :info can take several lines.
    let mut is_in_message = false;
    for line in body.lines() {
        builder.advance_to(line);
        match split_columns(line).filter(|(prefix, ..)| !is_log || prefix.contains("jepsen.")) {
            Some((_, ":nemesis", _)) => {
                is_in_message = true;
                pairing.skipped += 1;
            }
            Some((_, process, rest)) => {
                let mut reader = Reader::new(rest);
                let (kind, function) = (reader.keyword()?, reader.keyword()?);
                is_in_message = matches!(kind, "fail" | "info");
                let needs_value = kind == "ok" && has_result(function);
                let has_value = needs_value || !is_in_message && reader.peek().is_some();
                let value = if has_value { reader.value()? } else { Value::Nil };
                pairing.add(
                    Event { process: edn::parse(process)?, kind, function, key: None, value },
                    builder.line,
                )?;
            }
            None if Reader::new(line).peek().is_none() => {}
            None if is_log || is_in_message => pairing.skipped += 1,
            None => return Err(expected("an event such as “0 :invoke :write 1”", line)),
        }
        builder.line += 1;
    }
    Ok(())
}

impl<'a> Pairing<'a> {
    fn add(&mut self, mut event: Event<'a>, line: usize) -> Result<(), String> {
        if event.process.text() == "nemesis" {
            self.skipped += 1;
            return Ok(());
        }
        if event.process == Value::Nil {
            return Err(expected("a :process in this event", ""));
        }
        event.normalize_transaction();
        self.time += TICK;
        let process = self.processes.intern(&event.process);
        let open = entry(&mut self.open, process);
        let outcome = match event.kind {
            "ok" => Outcome::Ok(self.time),
            "fail" => Outcome::Failed(self.time),
            "info" => Outcome::Unknown,
            "invoke" if !self.completed.is_empty() => {
                return Err(unexpected("an :invoke for every transaction or for none", event.kind));
            }
            "invoke" => {
                if let Some(earlier) = open.replace(self.invocations.len()) {
                    let what = format!(
                        "the completion of this process's operation from line {}",
                        self.invocations[earlier].line
                    );
                    return Err(unexpected(&what, event.kind));
                }
                self.has_plain_value |= !event.has_keyed_value();
                self.invocations.push(Invocation {
                    event,
                    line,
                    called: self.time,
                    outcome: Outcome::Unknown,
                });
                return Ok(());
            }
            other => return Err(unexpected(":invoke, :ok, :fail, or :info as the :type", other)),
        };
        // Elle accepts completions alone. Each began sometime after its process's previous one.
        let has_invocations = !self.invocations.is_empty() && self.completed.is_empty();
        if !has_invocations && is_transaction(&event.value) {
            let called = std::mem::replace(entry(&mut self.completed, process), self.time);
            self.has_plain_value = true;
            self.invocations.push(Invocation { event, line, called, outcome });
            return Ok(());
        }
        match open.take().map(|index| &mut self.invocations[index]) {
            Some(invocation) => return invocation.complete(event, outcome),
            None if outcome == Outcome::Unknown => self.skipped += 1,
            None => return Err(unexpected("an :invoke by this process first", event.kind)),
        }
        Ok(())
    }

    fn build(self, builder: &mut Builder<'_>) -> Result<(), String> {
        let is_keyed = !self.has_plain_value && !self.invocations.is_empty();
        if is_keyed && builder.format == Format::JepsenEdn {
            builder.format = Format::Maelstrom;
        }
        if self.skipped > 0 {
            builder.notes.push(format!(
                "Nemesis events and other entries skipped: {}.",
                with_commas(self.skipped)
            ));
        }
        if !self.completed.is_empty() {
            builder.notes.push(
                "The file has no invocations, so each transaction is assumed to start when its \
                 process's previous one ends."
                    .to_owned(),
            );
        }
        for Invocation { event, line, called, outcome } in
            self.invocations.into_iter().skip(builder.setup_writes)
        {
            builder.line = line;
            let (key, value) = match event.value {
                value if !is_keyed => (event.key, value),
                Value::List(mut pair) if pair.len() == 2 => (Some(pair.remove(0)), pair.remove(0)),
                other => {
                    return Err(expected(
                        "a [key value] pair as this operation's result",
                        &other.brief(),
                    ));
                }
            };
            let key = key.as_ref().map_or(DEFAULT_KEY.to_owned(), edn::name);
            if event.function == "drain" {
                let (process, key) =
                    (builder.process(&edn::name(&event.process)), builder.key(&key));
                for element in drained(&value, outcome)? {
                    let action = Action::Dequeue(element.clone());
                    builder.push(Operation { process, key, action, called, outcome })?;
                }
                continue;
            }
            let verb = if is_transaction(&value) { "txn" } else { event.function };
            let (key, action) =
                builder.keyed_action(verb, &key, value, matches!(outcome, Outcome::Ok(_)))?;
            let process = builder.process(&edn::name(&event.process));
            builder.push(Operation { process, key, action, called, outcome })?;
        }
        Ok(())
    }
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

fn has_result(function: &str) -> bool {
    matches!(function, "read" | "r" | "get" | "dequeue" | "drain" | "txn")
}

/// Goes by the value, since some workloads call their transactions `:read` and `:write`.
fn is_transaction(value: &Value) -> bool {
    let is_micro_op = |part: &Value| match part.elements() {
        [verb, _, _] => matches!(verb.text(), "r" | "w" | "read" | "write" | "append"),
        _ => false,
    };
    !value.elements().is_empty() && value.elements().iter().all(is_micro_op)
}

impl Event<'_> {
    /// Gives independent groups of transactions separate keys: `[7 [[:r :x 1]]]` reads `7/x`.
    fn normalize_transaction(&mut self) {
        let [Value::Int(group), transaction] = self.value.elements() else { return };
        if !is_transaction(transaction) {
            return;
        }
        let rename = |part: &Value| {
            let mut fields = part.elements().to_vec();
            fields[1] = Value::Text(format!("{group}/{}", edn::name(&fields[1])));
            Value::List(fields)
        };
        self.value = Value::List(transaction.elements().iter().map(rename).collect());
    }

    /// Knossos spells a read in a transaction `:read`, and Elle spells it `:r`.
    fn has_multi_register_read(&self) -> bool {
        self.value
            .elements()
            .iter()
            .any(|part| matches!(part.elements(), [verb, _, _] if verb.text() == "read"))
    }

    fn has_keyed_value(&self) -> bool {
        match (self.function, self.value.elements()) {
            ("txn", _) => false,
            _ if is_transaction(&self.value) => false,
            ("cas", [_, values]) => values.elements().len() == 2,
            (_, elements) => elements.len() == 2 && self.key.is_none(),
        }
    }
}

impl Invocation<'_> {
    fn complete(&mut self, completion: Event<'_>, outcome: Outcome) -> Result<(), String> {
        let function = self.event.function;
        if completion.function != function {
            return Err(unexpected(
                &format!(":{function}, as invoked on line {}", self.line),
                completion.function,
            ));
        }
        self.outcome = outcome;
        let has_result = has_result(function) || is_transaction(&completion.value);
        if matches!(outcome, Outcome::Ok(_)) && (has_result || self.event.value == Value::Nil) {
            self.event.value = completion.value;
        }
        Ok(())
    }
}

/// In Knossos' register models, a read of nil matches any value.
fn ignore_nil_reads(builder: &mut Builder<'_>) {
    let mut count = 0;
    for operation in builder.history.operations.iter_mut().filter(|operation| operation.is_ok()) {
        if let Action::Transaction(micro_ops) = &mut operation.action {
            let before = micro_ops.len();
            micro_ops.retain(|micro_op| micro_op.action != Action::Read(Value::Nil));
            count += (before - micro_ops.len()) as u64;
        } else if operation.action == Action::Read(Value::Nil) {
            operation.outcome = Outcome::Unknown;
            count += 1;
        }
    }
    if count > 0 {
        builder.notes.push(format!(
            "Reads of nil ignored, as in Knossos: {}. To check them too, add the first line \
             “; initial: nil”.",
            with_commas(count)
        ));
    }
}
