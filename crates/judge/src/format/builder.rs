//! What the formats share: the header, names, verbs, and the guess at a data type.

use super::{BYTES_MAX, Format, ParseError, Parsed, edn, expected};
use crate::interner::Interner;
use crate::{Action, DataType, History, MicroOp, Operation, Outcome, Value};

/// The key of operations that name none.
pub const DEFAULT_KEY: &str = "x";

/// Reads what follows the header. An error is about [`Builder::line`].
type BodyReader = dyn Fn(&mut Builder<'_>, &str) -> Result<(), String>;

pub struct Builder<'a> {
    pub format: Format,
    /// The line being read.
    pub line: usize,
    pub initial: Option<Value>,
    /// Other checkers start registers at nil, so an export begins with writes of the initial value.
    /// It declares their number, and this reader skips them.
    pub setup_writes: usize,
    pub notes: Vec<String>,
    pub history: History,
    data_type: Option<DataType>,
    lines: Vec<usize>,
    processes: Interner,
    keys: Interner,
    text: &'a str,
    /// What `on_progress` was last told.
    percent: usize,
    on_progress: &'a mut dyn FnMut(usize),
}

impl Builder<'_> {
    pub fn read(text: &str, on_progress: &mut dyn FnMut(usize), read_body: &BodyReader) -> Parsed {
        let mut builder = Builder {
            format: Format::Faultline,
            line: 1,
            initial: None,
            setup_writes: 0,
            notes: Vec::new(),
            history: History::default(),
            data_type: None,
            lines: Vec::new(),
            processes: Interner::default(),
            keys: Interner::default(),
            text,
            percent: 0,
            on_progress,
        };
        let result = builder.read_header(text).and_then(|body| read_body(&mut builder, body));
        let error = result.err().map(|says| ParseError { line: builder.line, says });
        builder.finish(error)
    }

    /// Reads the comments and declarations at the top, and returns the rest.
    fn read_header<'t>(&mut self, text: &'t str) -> Result<&'t str, String> {
        if text.len() > BYTES_MAX {
            return Err(
                "the file is larger than 64 MB. Split it by key, or cut it short.".to_owned()
            );
        }
        let mut rest = text.trim_start_matches('\u{feff}');
        while let Some(whole) = rest.split_inclusive('\n').next() {
            let line = whole.trim();
            let is_record = line.split(' ').next().is_some_and(|tag| tag.contains('{'));
            let is_comment = line.starts_with(';') || line.starts_with('#') && !is_record;
            if is_comment {
                // A comment that only resembles a declaration is still a comment.
                let _ = self.declare(&line[1..]);
            } else if !line.is_empty() && !self.declare(line)? {
                break;
            }
            rest = &rest[whole.len()..];
            self.line += 1;
        }
        Ok(rest)
    }

    /// Returns whether the line is a declaration.
    fn declare(&mut self, line: &str) -> Result<bool, String> {
        let line = edn::split_unquoted(line, b'#').map_or(line, |(code, _)| code).trim();
        if edn::split_unquoted(line, b'@').is_some() {
            return Ok(false);
        }
        match line.split_once(':') {
            Some(("initial", value)) => self.initial = Some(edn::parse(value)?),
            Some(("setup writes", count)) => {
                self.setup_writes = count.trim().parse().map_err(|_| expected("a number", count))?
            }
            Some(("type", name)) => {
                let names: Vec<&str> =
                    DataType::ALL.iter().map(|data_type| data_type.name()).collect();
                let unknown = || expected(&format!("a data type ({})", names.join(", ")), name);
                self.data_type = Some(DataType::by_name(name.trim()).ok_or_else(unknown)?);
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Reports that everything before `part`, a slice of the text, has been read.
    pub fn advance_to(&mut self, part: &str) {
        let offset = part.as_ptr().addr().saturating_sub(self.text.as_ptr().addr());
        let percent = offset / (self.text.len() / 100 + 1);
        if percent > self.percent {
            self.percent = percent;
            (self.on_progress)(percent);
        }
    }

    pub fn process(&mut self, name: &str) -> usize {
        intern_name(&mut self.processes, &mut self.history.processes, name)
    }

    pub fn key(&mut self, name: &str) -> usize {
        intern_name(&mut self.keys, &mut self.history.keys, name)
    }

    /// The key and the action for one of Jepsen's functions and its value.
    pub fn keyed_action(
        &mut self,
        verb: &str,
        key: &str,
        value: Value,
        is_ok: bool,
    ) -> Result<(usize, Action), String> {
        if verb != "txn" {
            let action = action(verb, value, is_ok)?;
            return Ok((self.key(key), action));
        }
        let mistake = |found: &Value| {
            expected("a transaction such as [[:r 1 nil] [:append 1 5]]", &found.brief())
        };
        let Value::List(parts) = value else { return Err(mistake(&value)) };
        let mut micro_ops = Vec::with_capacity(parts.len());
        for mut part in parts {
            let Value::List(fields) = &mut part else { return Err(mistake(&part)) };
            let [verb, key, value] = &mut fields[..] else { return Err(mistake(&part)) };
            let action = action(verb.text(), std::mem::take(value), is_ok)?;
            micro_ops.push(MicroOp { key: self.key(&edn::name(key)), action });
        }
        Ok((0, Action::Transaction(micro_ops)))
    }

    pub fn push(&mut self, operation: Operation) -> Result<(), String> {
        if operation.returned().is_some_and(|returned| returned < operation.called) {
            return Err("the operation returns before it is called. Swap the two times.".to_owned());
        }
        self.history.operations.push(operation);
        self.lines.push(self.line);
        Ok(())
    }

    /// Starts registers at nil, as Jepsen does, unless the file declares or suggests otherwise.
    pub fn guess_initial(&mut self) {
        if self.initial.is_some() {
            return;
        }
        let is_zero = guess_type(&self.history).has_registers() && starts_at_zero(&self.history);
        if is_zero {
            self.notes.push(
                "Registers are assumed to start at 0, since 0 is read before it is written. If \
                 they start empty, add the first line “; initial: nil”."
                    .to_owned(),
            );
        }
        self.initial = Some(if is_zero { Value::Int(0) } else { Value::Nil });
    }

    fn finish(self, error: Option<ParseError>) -> Parsed {
        let Builder { format, mut history, mut lines, notes, .. } = self;
        history.initial = self.initial.unwrap_or(Value::Int(0));
        let data_type = self.data_type.unwrap_or_else(|| guess_type(&history));
        history.data_type = data_type;
        let mismatch = data_type.first_unsupported(&history).zip(data_type.mismatch(&history));
        let mismatch = mismatch.map(|(index, says)| {
            let line = lines[index];
            history.operations.truncate(index);
            lines.truncate(index);
            ParseError { line, says }
        });
        Parsed {
            format,
            history,
            lines,
            is_type_declared: self.data_type.is_some(),
            notes,
            error: mismatch.or(error),
        }
    }
}

fn intern_name(ids: &mut Interner, names: &mut Vec<String>, name: &str) -> usize {
    let id = ids.intern(name);
    if id == names.len() {
        names.push(name.to_owned());
    }
    id
}

/// The first data type that fits, or else the one that fits for longest.
pub fn guess_type(history: &History) -> DataType {
    let unfit = |data_type: &DataType| data_type.first_unsupported(history).map(std::cmp::Reverse);
    DataType::ALL.iter().copied().min_by_key(unfit).unwrap_or_default()
}

/// Whether no read returns nil, and some key is seen to hold 0 before a write of 0 to it is called.
fn starts_at_zero(history: &History) -> bool {
    let mut times = vec![(u64::MAX, u64::MAX); history.keys.len()];
    for operation in &history.operations {
        let parts = operation.action.micro_ops().iter().map(|part| (part.key, &part.action));
        for (key, action) in parts.chain([(operation.key, &operation.action)]) {
            let Some((seen, written)) = times.get_mut(key) else { continue };
            match (action, operation.outcome) {
                (Action::Read(Value::Nil), Outcome::Ok(_)) => return false,
                (
                    Action::Read(Value::Int(0)) | Action::Cas(Value::Int(0), _),
                    Outcome::Ok(time),
                ) => *seen = time.min(*seen),
                (Action::Write(Value::Int(0)) | Action::Cas(_, Value::Int(0)), _) => {
                    *written = operation.called.min(*written)
                }
                _ => {}
            }
        }
    }
    times.iter().any(|(seen, written)| seen < written)
}

/// The action for a verb, or for one of its usual synonyms.
pub fn action(verb: &str, value: Value, is_ok: bool) -> Result<Action, String> {
    let result = |value| if is_ok { value } else { Value::Nil };
    Ok(match verb {
        "read" | "r" | "get" => Action::Read(result(value)),
        "write" | "w" | "put" => Action::Write(value),
        "cas" => match value.elements() {
            [old, new] => Action::Cas(old.clone(), new.clone()),
            _ => return Err(expected("an old and a new value such as [1 2]", &value.brief())),
        },
        "add" | "broadcast" => Action::Add(value),
        "remove" => Action::Remove(value),
        "enqueue" => Action::Enqueue(value),
        "dequeue" => Action::Dequeue(result(value)),
        "acquire" | "lock" => Action::Acquire,
        "release" | "unlock" => Action::Release,
        "append" => Action::Append(value),
        _ => {
            let verbs =
                "read, write, cas, add, remove, enqueue, dequeue, acquire, release, append, or txn";
            return Err(expected(verbs, verb));
        }
    })
}

pub fn time(text: &str) -> Result<u64, String> {
    text.trim().parse().map_err(|_| expected("a time, as a whole number from 0 up", text))
}

/// Declares the data type and the initial value, unless a reader would assume them anyway.
pub fn header(history: &History, prefix: &str, assumed_initial: Option<&Value>) -> String {
    let mut text = match history.data_type {
        DataType::Semaphore(permits) => format!("{prefix}type: semaphore {permits}\n"),
        data_type if data_type == guess_type(history) => String::new(),
        data_type => format!("{prefix}type: {}\n", data_type.name()),
    };
    if assumed_initial != Some(&history.initial) {
        text += &format!("{prefix}initial: {}\n", history.initial);
    }
    text
}
