//! Interleaved transactions, their conflicts, and their notation: `r1(X) w2(X) c1 a2`.

use crate::notation::{self, Scanner};
use crate::picture::{Cell, Event, Lanes, Picture};
use crate::{Result, graph};
use std::collections::BTreeSet;
use std::fmt;

const TRANSACTIONS_MAX: usize = 6;
const ACCESSES_MAX: usize = 30;
const ITEM_CHARS_MAX: usize = 12;

/// The reads and writes of the transactions that don't abort.
#[derive(Clone)]
pub struct Schedule {
    /// Their numbers, ascending. A transaction goes by its index here.
    numbers: Vec<u32>,
    pub accesses: Vec<Access>,
}

#[derive(Clone, PartialEq)]
pub struct Access {
    pub number: u32,
    pub is_write: bool,
    pub item: String,
}

impl Access {
    pub fn conflicts_with(&self, other: &Access) -> bool {
        self.number != other.number && self.item == other.item && (self.is_write || other.is_write)
    }
}

impl fmt::Display for Access {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}({})", if self.is_write { 'w' } else { 'r' }, self.number, self.item)
    }
}

enum Action {
    Access(Access),
    Begin,
    Commit,
    Abort,
}

impl Schedule {
    pub fn read(text: &str) -> Result<Self> {
        let mut accesses: Vec<Access> = Vec::new();
        let mut ended = Vec::new();
        for (line, words) in notation::lines(text) {
            let mut scanner = Scanner(words);
            // The schedule's own name: `S1 = …`
            if accesses.is_empty() && scanner.eat(&["schedule", "s", "h"]) {
                scanner.skip("0123456789 :=");
            }

            while let Some(item) = scanner.next_item() {
                let (number, action) = read_action(&mut scanner).ok_or_else(|| {
                    format!("Line {line}: “{item}” is no operation. Write r1(X), w1(X), c1, or a1.")
                })?;
                if ended.contains(&number) {
                    return Err(format!("Line {line}: “{item}” comes after the end of T{number}."));
                }
                ended.extend(matches!(action, Action::Commit | Action::Abort).then_some(number));
                match action {
                    Action::Access(access) => accesses.push(access),
                    Action::Abort => accesses.retain(|access| access.number != number),
                    Action::Begin | Action::Commit => {}
                }
            }
        }

        let numbers = BTreeSet::from_iter(accesses.iter().map(|access| access.number));
        if !(1..=TRANSACTIONS_MAX).contains(&numbers.len()) || accesses.len() > ACCESSES_MAX {
            return Err(format!(
                "Give 1 to {ACCESSES_MAX} reads and writes, of at most {TRANSACTIONS_MAX} transactions."
            ));
        }
        Ok(Schedule { numbers: numbers.into_iter().collect(), accesses })
    }

    pub fn transactions(&self) -> std::ops::Range<usize> {
        0..self.numbers.len()
    }

    pub fn name(&self, transaction: usize) -> String {
        format!("T{}", self.numbers[transaction])
    }

    /// Every ordered pair of transactions.
    pub fn pairs(&self) -> impl Iterator<Item = (usize, usize)> {
        let all =
            self.transactions().flat_map(|from| self.transactions().map(move |to| (from, to)));
        all.filter(|(from, to)| from != to)
    }

    /// The first conflict that puts one transaction before another.
    pub fn conflict(&self, from: usize, to: usize) -> Option<[&Access; 2]> {
        let all = self.accesses.iter().enumerate();
        all.filter(|(_, first)| first.number == self.numbers[from]).find_map(|(index, first)| {
            let mut later =
                self.accesses[index..].iter().filter(|one| one.number == self.numbers[to]);
            Some([first, later.find(|second| first.conflicts_with(second))?])
        })
    }

    pub fn arrows(&self) -> Vec<(usize, usize)> {
        self.pairs().filter(|(from, to)| self.conflict(*from, *to).is_some()).collect()
    }

    /// A shortest cycle, with its first transaction at both ends.
    pub fn cycle(&self) -> Option<Vec<usize>> {
        let arrows = self.arrows();
        self.transactions()
            .filter_map(|start| graph::path(&arrows, start, start))
            .min_by_key(Vec::len)
    }

    /// A transaction that must come before `next`, but is not among those that are `done`.
    pub fn awaited(&self, done: &[usize], next: usize) -> Option<usize> {
        self.transactions()
            .find(|other| !done.contains(other) && self.conflict(*other, next).is_some())
    }

    pub fn serial_order(&self) -> Option<Vec<usize>> {
        let mut order = Vec::new();
        for _ in self.transactions() {
            let is_ready =
                |next: &usize| !order.contains(next) && self.awaited(&order, *next).is_none();
            order.push(self.transactions().find(is_ready)?);
        }
        Some(order)
    }

    pub fn picture(&self, cell: impl Fn(usize, &Access) -> Cell) -> Picture {
        let event = |(column, access): (usize, &Access)| {
            let lane = self.numbers.partition_point(|number| *number < access.number);
            Event { lane, column, span: 1, cell: cell(column, access), note: String::new() }
        };
        Picture::Lanes(Lanes {
            names: self.transactions().map(|transaction| self.name(transaction)).collect(),
            events: self.accesses.iter().enumerate().map(event).collect(),
            ..Lanes::default()
        })
    }
}

/// `r1(X)`, `R_1[x]`, `r1x`, `w1(X,5)`, or `T1: read(X)`.
fn read_action(scanner: &mut Scanner<'_>) -> Option<(u32, Action)> {
    let named_first = if scanner.eat(&["t"]) { Some(scanner.number()?) } else { None };
    scanner.skip(": ");
    let verb = scanner.take(char::is_alphabetic).to_lowercase();
    scanner.skip("_");
    let number = named_first.or_else(|| scanner.number())?;

    let is_write = match verb.as_str() {
        "r" | "read" => false,
        "w" | "write" => true,
        "b" | "begin" => return Some((number, Action::Begin)),
        "c" | "commit" => return Some((number, Action::Commit)),
        "a" | "abort" => return Some((number, Action::Abort)),
        _ => return None,
    };

    let opening = scanner.take(|sign| "([ ".contains(sign));
    let item = scanner.take(|sign| sign.is_alphanumeric() || sign == '_').to_uppercase();
    if !opening.is_empty() {
        scanner.skip(",=-0123456789 ");
        scanner.eat(&[")", "]"]).then_some(())?;
    }
    let is_item = (1..=ITEM_CHARS_MAX).contains(&item.chars().count());
    is_item.then_some((number, Action::Access(Access { number, is_write, item })))
}
