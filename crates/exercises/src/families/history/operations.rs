//! Clients' reads and writes, and their notation: `P1: W(x)1 R(y)0`, with times such as `@0-5` or without.

use crate::Result;
use crate::notation::{self, Row, Scanner};
use crate::picture::{Cell, Event, Lanes, Picture};
use judge::{History, Model};
use std::fmt;

const CLIENTS_MAX: usize = 6;
const OPERATIONS_MAX: usize = 16;
const WORD_CHARS_MAX: usize = 8;
/// What every key holds at first.
pub const INITIAL: &str = "0";
/// The result of the read that is asked about.
pub const UNKNOWN: &str = "?";

#[derive(Clone)]
pub struct Operations {
    pub clients: Vec<String>,
    /// Client by client.
    pub all: Vec<Operation>,
    pub is_timed: bool,
}

#[derive(Clone)]
pub struct Operation {
    pub client: usize,
    pub is_write: bool,
    pub key: String,
    pub value: String,
    /// When it is called, and when it returns.
    times: Option<[u32; 2]>,
}

impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}({}){}", if self.is_write { 'W' } else { 'R' }, self.key, self.value)
    }
}

impl Operations {
    pub fn read(text: &str) -> Result<Self> {
        // In `R(x):1`, the colon begins no row.
        let text = text.replace("):", ")");
        let rows = notation::rows(&text)?;
        let mut all = Vec::new();
        for (client, row) in rows.iter().enumerate() {
            all.extend(read_row(client, row)?);
        }

        if rows.len() > CLIENTS_MAX || !(2..=OPERATIONS_MAX).contains(&all.len()) {
            return Err(format!(
                "Give 2 to {OPERATIONS_MAX} operations, of at most {CLIENTS_MAX} clients."
            ));
        }
        let is_timed = all.iter().any(|one| one.times.is_some());
        if let Some(one) = all.iter().find(|one| is_timed && one.times.is_none()) {
            return Err(rows[one.client]
                .error(format!("{one} has no times. Give them for all operations, or for none.")));
        }
        Ok(Operations {
            clients: rows.iter().map(|row| row.name.to_owned()).collect(),
            all,
            is_timed,
        })
    }

    /// The strongest model that can be judged.
    pub fn model(&self) -> Model {
        if self.is_timed { Model::Linearizable } else { Model::Sequential }
    }

    /// "A’s W(x)1"
    pub fn name(&self, index: usize) -> String {
        format!("{}’s {}", self.clients[self.all[index].client], self.all[index])
    }

    /// The first and the last column of an operation. With times, every call and return has a column of
    /// its own, and at one moment returns come first.
    pub fn columns(&self, index: usize) -> [usize; 2] {
        let Operation { client, times, .. } = self.all[index];
        let Some(times) = times else {
            return [self.all[..index].iter().filter(|other| other.client == client).count(); 2];
        };

        let ends = |[call, end]: [u32; 2], index| [(call, 1, index), (end, 0, index)];
        let timed =
            self.all.iter().enumerate().filter_map(|(index, one)| Some(ends(one.times?, index)));
        ends(times, index).map(|own| timed.clone().flatten().filter(|other| *other < own).count())
    }

    /// In the judge's own format. Without times, the clients go in step.
    pub fn for_judge(&self) -> Result<History> {
        let mut text = "type: register\n".to_owned();
        for (index, Operation { client, is_write, key, value, .. }) in self.all.iter().enumerate() {
            let verb = if *is_write { "write" } else { "read" };
            let value = match value.parse::<u32>() {
                Ok(_) => value.clone(),
                Err(_) if value == UNKNOWN => {
                    return Err(format!(
                        "Give {} its result. Only “What a read may return” takes a question mark, and only one.",
                        self.name(index)
                    ));
                }
                Err(_) => format!("{value:?}"),
            };
            let [first, last] = self.columns(index);
            let client = &self.clients[*client];
            text += &format!(
                "{client:?}: {verb} {key:?} {value} @ {}..{}\n",
                10 * first,
                10 * last + 8
            );
        }
        judge::format::lines::parse(&text).map_err(|error| error.to_string())
    }

    pub fn picture(&self, cell: impl Fn(usize) -> Cell) -> Picture {
        let event = |(index, one): (usize, &Operation)| {
            let [column, last] = self.columns(index);
            Event {
                lane: one.client,
                column,
                span: last - column + 1,
                cell: cell(index),
                note: String::new(),
            }
        };
        let events = self.all.iter().enumerate().map(event).collect();
        Picture::Lanes(Lanes { names: self.clients.clone(), events, ..Lanes::default() })
    }
}

fn read_row(client: usize, row: &Row<'_>) -> Result<Vec<Operation>> {
    let mut scanner = Scanner(row.text);
    let mut all = Vec::new();
    let mut idle_since = 0;
    while let Some(item) = scanner.next_item() {
        let one = read_operation(client, &mut scanner).ok_or_else(|| {
            row.error(format!(
                "“{item}” is no operation. Write W(x)1 or R(x)1, with times as W(x)1@0-5."
            ))
        })?;

        if let Some([call, end]) = one.times {
            if end <= call {
                return Err(row.error(format!("{one} must return later than it is called.")));
            }
            if call < idle_since {
                return Err(row.error(format!(
                    "{one} is called before the client’s last operation returns."
                )));
            }
            idle_since = end;
        }
        all.push(one);
    }
    Ok(all)
}

/// `W(x)1`, `Wx1`, `w1(x,1)`, `write(x=1)`, or `R(x) -> a`.
fn read_operation(client: usize, scanner: &mut Scanner<'_>) -> Option<Operation> {
    let is_write = scanner.eat(&["write", "put", "set", "w"]);
    if !is_write && !scanner.eat(&["read", "get", "r"]) {
        return None;
    }
    scanner.skip("_0123456789 ");

    let is_in_key = if scanner.skip("([ ") { char::is_alphanumeric } else { char::is_alphabetic };
    let key = scanner.take(is_in_key).to_lowercase();
    scanner.skip(")],= ");
    scanner.eat(&["->", "<-", "→", "←", ">"]);
    scanner.skip("( ");
    let value = match scanner.number() {
        Some(number) => number.to_string(),
        None if scanner.eat(&["nil", "null", "⊥"]) => INITIAL.to_owned(),
        None if !is_write && scanner.eat(&[UNKNOWN]) => UNKNOWN.to_owned(),
        None => scanner.take(char::is_alphanumeric).to_lowercase(),
    };
    let is_word = |word: &str| (1..=WORD_CHARS_MAX).contains(&word.chars().count());
    if !is_word(&key) || !is_word(&value) || scanner.0.starts_with('(') {
        return None;
    }

    scanner.skip(")] ");
    let mut times = None;
    if scanner.skip("@[ ") {
        let call = scanner.number()?;
        scanner.skip("-., ");
        times = Some([call, scanner.number()?]);
        scanner.skip("]");
    }
    Some(Operation { client, is_write, key, value, times })
}
