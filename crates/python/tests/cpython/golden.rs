//! Reads what `generate.py` writes, and compares the interpreter with it. It needs only the package
//! `python`, so a test for any target can take it in with `#[path]`.
//!
//! A record is a line `==== origin classes ending`, a program, a line `>>>>`, and what it printed.
//! The ending is `ran`, `failed`, or, for a syntax error, `invalid`. Running a program means to call
//! `main(node)` and then `again(node, request, request)`, where they exist, and then each
//! function `then_…(node)` in turn. The node crashes before each `then_restart…`.

use python::{Call, Mistake, NoHost, Node, Program, Value};

/// The programs that are checked in.
pub const GOLDEN: &str = include_str!("golden.txt");

/// How many of them end in which way. Refusing more than these is a loss.
pub const GOLDEN_COUNTS: Counts =
    Counts { same: 2694, refused: 126, both_refuse: 1671, different: 0 };

/// A program, and what CPython made of it.
pub struct Case<'a> {
    pub header: &'a str,
    pub source: &'a str,
    pub printed: &'a str,
}

/// How the interpreter compares with CPython on one program.
pub enum Verdict {
    Same,
    /// Only CPython ran it.
    Refused(Mistake),
    BothRefuse,
    /// What the interpreter did instead.
    Different(String),
}

/// The number of programs with each verdict.
#[derive(Default, PartialEq, Debug)]
pub struct Counts {
    pub same: usize,
    pub refused: usize,
    pub both_refuse: usize,
    pub different: usize,
}

/// The records of a file.
pub fn cases(file: &str) -> impl Iterator<Item = Case<'_>> {
    file.split("==== ").filter_map(|record| {
        let (header, rest) = record.split_once('\n')?;
        let (source, printed) = rest.split_once("\n>>>>\n")?;
        Some(Case { header, source, printed })
    })
}

/// Runs every program of a file.
pub fn counts(file: &str) -> Counts {
    let mut counts = Counts::default();
    for case in cases(file) {
        *match case.verdict() {
            Verdict::Same => &mut counts.same,
            Verdict::Refused(_) => &mut counts.refused,
            Verdict::BothRefuse => &mut counts.both_refuse,
            Verdict::Different(_) => &mut counts.different,
        } += 1;
    }
    counts
}

impl Case<'_> {
    /// Even a program that stops must print only what CPython does until then.
    pub fn verdict(&self) -> Verdict {
        let mut printed = String::new();
        let outcome = match Program::load(self.source, &[]) {
            Ok(_) if self.header.ends_with("invalid") => {
                return Verdict::Different("Loads.".into());
            }
            loaded => loaded.and_then(|program| run(&program, &mut printed)),
        };
        match (outcome, self.header.ends_with("ran")) {
            (Ok(()), true) if printed == self.printed => Verdict::Same,
            (Err(why), true) if self.printed.starts_with(&printed) => Verdict::Refused(why),
            (Err(_), false) if self.printed.starts_with(&printed) => Verdict::BothRefuse,
            (outcome, _) => Verdict::Different(format!("{printed}{outcome:?}")),
        }
    }
}

fn run(program: &Program, printed: &mut String) -> Result<(), Mistake> {
    let (mut node, requests) = (Node::new(1, 3), [1, 2].map(Value::Request));
    let functions = Vec::from_iter(program.functions().map(|own| own.name.as_str()));
    let later = functions.iter().copied().filter(|name| name.starts_with("then_"));
    for name in ["main", "again"].into_iter().chain(later) {
        let Some(function) = functions.iter().position(|own| *own == name) else { continue };
        if name.starts_with("then_restart") {
            node.crash();
        }
        let positional = if name == "again" { &requests[..] } else { &[] };
        let call = Call { positional, is_traced: true, ..Call::of(function) };
        let ran = program.call(call, Some(&mut node), &mut NoHost);
        printed.extend(ran.printed.iter().flat_map(|line| [line, "\n"]));
        ran.outcome?;
    }
    Ok(())
}
