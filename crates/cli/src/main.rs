//! The `faultline` command. It adds files, flags, a clock, and exit statuses to the libraries `judge`,
//! `workbench`, and `submissions`.

// Empty in WebAssembly, for which the wasm tests build every package.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

mod arguments;
mod check;
mod convert;
mod export;
mod grade;
mod input;
mod json;
mod link;
mod output;
mod promise;
mod roster;
mod run_log;
mod submission;
mod task;
mod text;

use arguments::{Arguments, Command};
use clap::Parser as _;
use judge::Verdict;
use output::Output;
use std::process::ExitCode;

/// What became of a file. Across files, a later variant outranks an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Status {
    Satisfied,
    Undecided,
    Violated,
    /// Clap ends with the same code on bad usage.
    Unreadable,
}

impl Status {
    fn of(verdict: &Verdict) -> Self {
        match verdict {
            Verdict::Satisfied(_) => Status::Satisfied,
            Verdict::Undecided(_) => Status::Undecided,
            Verdict::Violated(_) | Verdict::NotYet(_) => Status::Violated,
        }
    }

    fn code(self) -> u8 {
        match self {
            Status::Satisfied => 0,
            Status::Violated => 1,
            Status::Unreadable => 2,
            Status::Undecided => 3,
        }
    }

    fn name(self) -> &'static str {
        match self {
            Status::Satisfied => "satisfied",
            Status::Violated => "violated",
            Status::Unreadable => "unreadable",
            Status::Undecided => "undecided",
        }
    }
}

fn main() -> ExitCode {
    let output = Output::new();
    let status = match Arguments::parse().command {
        Command::Judge(arguments) => check::run(&arguments, &output),
        Command::Convert(arguments) => convert::run(&arguments, &output),
        Command::Grade(arguments) => grade::run(&arguments, &output),
        Command::Task(arguments) => task::share(&arguments, &output),
        Command::Export(arguments) => export::run(&arguments, &output),
    };
    if output.has_failed() { Status::Unreadable } else { status }.code().into()
}
