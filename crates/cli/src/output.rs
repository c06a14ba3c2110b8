//! Standard output, standard error, and the line of progress that shares a terminal with them.

use std::cell::Cell;
use std::io::{self, IsTerminal as _, Write as _};

/// Back to the start of the line, and erase it.
const ERASE_LINE: &str = "\r\x1b[K";

pub struct Output {
    is_terminal: bool,
    shows_progress: Cell<bool>,
    has_failed: Cell<bool>,
}

impl Output {
    pub fn new() -> Self {
        let is_dumb = std::env::var_os("TERM").is_some_and(|name| name == "dumb");
        let is_terminal = io::stderr().is_terminal() && !is_dumb;
        Output { is_terminal, shows_progress: Cell::new(false), has_failed: Cell::new(false) }
    }

    /// Whether results were lost. A reader that closes its pipe has seen all that it wanted.
    pub fn has_failed(&self) -> bool {
        self.has_failed.get()
    }

    /// Writes to standard output as it stands.
    pub fn write(&self, text: &str) {
        self.erase_progress();
        let mut stdout = io::stdout().lock();
        if let Err(error) = stdout.write_all(text.as_bytes()).and_then(|()| stdout.flush())
            && error.kind() != io::ErrorKind::BrokenPipe
            && !self.has_failed.replace(true)
        {
            self.warn(&format!("Standard output cannot be written: {error}."));
        }
    }

    pub fn line(&self, line: &str) {
        self.write(&printable(line));
    }

    /// Writes a line to standard error.
    pub fn warn(&self, line: &str) {
        self.erase_progress();
        to_stderr(&printable(line));
    }

    /// Replaces the line of progress, if there is a terminal to see it.
    pub fn progress(&self, words: &str) {
        if self.is_terminal {
            self.shows_progress.set(true);
            to_stderr(&format!("{ERASE_LINE}{words}"));
        }
    }

    fn erase_progress(&self) {
        if self.shows_progress.replace(false) {
            to_stderr(ERASE_LINE);
        }
    }
}

fn to_stderr(text: &str) {
    // There is nowhere left to report that this failed.
    let _ = io::stderr().write_all(text.as_bytes());
}

/// With a line break at its end. Names from a file must not steer the terminal or begin a new line.
fn printable(line: &str) -> String {
    let line = judge::escape_marks(line);
    line.chars().map(|c| if c.is_control() { ' ' } else { c }).chain(['\n']).collect()
}
