//! Counts the tests that have run, from the summaries that Rust's and Node's runners print.

use crate::Result;
use crate::process::{failed, not_started};
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

#[derive(Debug, Default, PartialEq)]
pub struct Tally {
    pub passed: u32,
    pub failed: u32,
}

impl Tally {
    /// Runs a test runner, passes on what it prints, and adds its tests.
    pub fn run(&mut self, runner: &mut Command) -> Result {
        runner.env_remove("FORCE_COLOR").stdin(Stdio::null()).stdout(Stdio::piped());
        let mut child = runner.spawn().map_err(|error| not_started(runner, &error))?;
        let output = child.stdout.take().ok_or("The tests' output cannot be read.")?;
        for line in BufReader::new(output).split(b'\n').map_while(std::io::Result::ok) {
            let line = String::from_utf8_lossy(&line);
            println!("{line}");
            self.count(&line);
        }

        let status = child.wait().map_err(|error| not_started(runner, &error))?;
        if status.success() {
            Ok(())
        } else {
            Err(format!("{}: see above.", failed(runner, status)))
        }
    }

    fn count(&mut self, line: &str) {
        let number = |word: &str| word.parse::<u32>().unwrap_or_default();
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            ["test", "result:", _, passed, "passed;", failed, "failed;", ..] => {
                self.passed += number(passed);
                self.failed += number(failed);
            }
            ["ℹ", "pass", passed] => self.passed += number(passed),
            ["ℹ", "fail", failed] => self.failed += number(failed),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_summaries_of_both_runners_add_up() {
        let output = "running 12 tests
            test result: ok. 10 passed; 0 failed; 2 ignored
            test result: FAILED. 5 passed; 1 failed; 0 ignored
            ℹ tests 109
            ℹ pass 100
            ℹ fail 2
            ℹ skipped 7";
        let mut tally = Tally::default();
        output.lines().for_each(|line| tally.count(line));
        assert_eq!(tally, Tally { passed: 115, failed: 3 });
    }

    #[test]
    fn a_runner_that_fails_before_its_summary_is_a_failure() {
        let mut runner = Command::new(env!("CARGO"));
        let outcome = Tally::default().run(runner.arg("--no-such-flag").stderr(Stdio::null()));
        assert!(outcome.is_err_and(|why| why.starts_with("`cargo --no-such-flag` failed")));
    }
}
