//! Who claims the seat, how a claim stands in the log, and what a buyer is told.

use crate::leader_election::raft::Op;
use engine::sim::{ArgumentKind, Commands, Outcome, Request};

const NAMES: [&str; 2] = ["Ann", "Bob"];
const BUYER: &str = "buyer";

/// As a command, it is that buyer's claim.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Buyer {
    Ann,
    Bob,
}

impl Buyer {
    pub const ALL: [Buyer; 2] = [Buyer::Ann, Buyer::Bob];

    pub fn index(self) -> usize {
        self as usize
    }
    pub fn name(self) -> &'static str {
        NAMES[self.index()]
    }
    /// Whose claim an entry of the log is. Raft takes it for a write of the buyer's number.
    pub fn of_op(op: Op) -> Option<Buyer> {
        let Op::Write(number) = op else { return None };
        Buyer::ALL.get(number as usize).copied()
    }
    fn named(name: &str) -> Result<Buyer, String> {
        let found = Buyer::ALL.into_iter().find(|buyer| buyer.name() == name.trim());
        found.ok_or_else(|| "Type Ann or Bob.".to_owned())
    }
}

impl Commands for Buyer {
    const OPTIONS: &'static [(&'static str, &'static [&'static str])] = &[(BUYER, &NAMES)];
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "claim",
        "Claim the seat",
        "A buyer asks for the seat, and gets it unless the other buyer has it.",
        |given| Buyer::named(given.text(0)),
    )
    .taking(&[(BUYER, ArgumentKind::Text { default: NAMES[0] })])];

    fn in_words(&self) -> Option<String> {
        Some(format!("give {} the seat", self.name()))
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Answer {
    Granted,
    /// The other buyer has the seat.
    Refused,
    /// The claim was not taken, so the buyer may ask elsewhere.
    NotLeader,
}

impl Answer {
    pub fn outcome(self) -> Outcome {
        match self {
            Answer::Granted => Outcome::Done(1),
            Answer::Refused => Outcome::Done(0),
            Answer::NotLeader => Outcome::Refused("not the leader"),
        }
    }
}
