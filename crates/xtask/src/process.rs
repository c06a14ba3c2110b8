//! Runs other programs. A failure names the command and how it ended, and never guesses why.

use crate::Result;
use std::io;
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

pub trait Run {
    /// Lets the program write to the terminal.
    fn run(&mut self) -> Result;
    /// Returns what the program printed. If it fails, the error has what it complained of.
    fn read(&mut self) -> Result<String>;
}

impl Run for Command {
    fn run(&mut self) -> Result {
        let status =
            self.stdin(Stdio::null()).status().map_err(|error| not_started(self, &error))?;
        if status.success() { Ok(()) } else { Err(format!("{}: see above.", failed(self, status))) }
    }

    fn read(&mut self) -> Result<String> {
        let output = self.output().map_err(|error| not_started(self, &error))?;
        if !output.status.success() {
            let complaint = String::from_utf8_lossy(&output.stderr);
            return Err(format!("{}: {}", failed(self, output.status), complaint.trim()));
        }
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    }
}

/// The command takes this process's place, so that a signal to this process stops it.
pub fn hand_over(command: &mut Command) -> Result {
    #[cfg(unix)]
    let error = std::os::unix::process::CommandExt::exec(command);
    #[cfg(not(unix))]
    let error = match command.status() {
        Ok(status) => std::process::exit(status.code().unwrap_or(1)),
        Err(error) => error,
    };
    Err(not_started(command, &error))
}

pub fn not_started(command: &Command, error: &io::Error) -> String {
    format!("{} cannot be started: {error}.", command.get_program().display())
}

pub fn failed(command: &Command, status: ExitStatus) -> String {
    /// Enough to tell which command it was.
    const WORDS_MAX: usize = 10;
    let program = Path::new(command.get_program()).file_stem().unwrap_or_default();
    let words = std::iter::once(program).chain(command.get_args());
    let mut words: Vec<_> = words.map(|word| word.to_string_lossy()).collect();
    if words.len() > WORDS_MAX {
        words.truncate(WORDS_MAX);
        words.push("…".into());
    }
    format!("`{}` failed ({status})", words.join(" "))
}

/// Says what is being done, and again every minute, since a compiler can be silent for longer.
pub fn with_progress<T>(doing: &str, work: impl FnOnce() -> T) -> T {
    println!("{doing}.");
    let (working, done) = mpsc::channel::<()>();
    std::thread::scope(|scope| {
        scope.spawn(move || {
            let mut minutes = 0;
            while done.recv_timeout(Duration::from_secs(60)) == Err(RecvTimeoutError::Timeout) {
                minutes += 1;
                println!("{doing}: {minutes} min so far.");
            }
        });
        let _working = working;
        work()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_has_the_command_and_its_own_complaint() {
        let why = Command::new(env!("CARGO")).arg("--no-such-flag").read().unwrap_err();
        assert!(why.starts_with("`cargo --no-such-flag` failed ("), "{why}");
        assert!(why.contains("unexpected argument"), "{why}");
    }

    #[test]
    fn a_program_that_is_not_there_is_named() {
        let why = Command::new("no-such-program").run().unwrap_err();
        assert!(why.starts_with("no-such-program cannot be started: "), "{why}");
    }
}
