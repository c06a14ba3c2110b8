//! The users' requests as an observer counts them, against which their own meter is checked.

use crate::circuit_breaker::service_chain::message::{Command, Message, Timer};
use crate::circuit_breaker::service_chain::{Chain, USERS};
use engine::sim::{Broken, Choice, Commands as _, Timers as _, Transition};

/// What has happened to the users since they last started.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Audit {
    /// Requests that they were asked to send.
    asked: u32,
    /// Those that they count as successful.
    good: u32,
    /// Whether they counted a success without an answer that says so.
    is_unearned: bool,
}

impl Audit {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Chain>) {
        if seen.actor() != Some(USERS) {
            return;
        }
        let Some(users) = seen.memory(USERS) else { return *self = Audit::default() };
        let asked = match seen.step().choice {
            Choice::Fire(id) => u32::from(id.code == Timer::Request.code()),
            Choice::Command { call, .. } => match Command::parse(call) {
                Ok(Command::Ask(requests)) => requests,
                _ => 0,
            },
            _ => 0,
        };
        let is_done = matches!(seen.delivered(), Some((_, Message::Done(_))));
        self.note(asked, is_done, users.meter.total.good);
    }

    fn note(&mut self, asked: u32, is_done: bool, good: u32) {
        self.asked += asked;
        self.is_unearned |= good > self.good + u32::from(is_done);
        self.good = good;
    }

    /// Whether the requests that have ended and those under way are all that were asked for.
    pub fn check(&self, ended: u32, waiting: u32) -> Result<(), Broken> {
        let says = if self.is_unearned {
            "A request counts as successful, but no service said that it was.".to_owned()
        } else if self.asked != ended + waiting {
            format!("Of {} requests {ended} have ended, and {waiting} are under way.", self.asked)
        } else {
            return Ok(());
        };
        Err(Broken { nodes: vec![USERS], says })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_that_vanishes_or_succeeds_without_an_answer_is_noticed() {
        let mut audit = Audit::default();
        audit.note(2, false, 0);
        audit.note(0, true, 1);
        assert!(audit.check(1, 1).is_ok() && audit.check(1, 0).is_err());
        audit.note(0, false, 2);
        assert!(audit.check(2, 0).is_err());
    }
}
