//! What the reader may set whatever the protocol, and what a client may ask.

use crate::common::letter::Letter;
use engine::sim::tuning::{Changed, Settings};
use engine::sim::{self, ArgumentKind, Choices, Commands, params};

/// The invariant that all atomic commit is about.
pub const AGREEMENT: &str = "agreement";
/// How much the transfer at the beginning of a run moves to each payee.
pub const AMOUNT: i32 = 10;

// The params of every protocol begin with these.
params! {
    /// The coordinator starts a transfer of 10 as soon as it runs.
    pub AT_ONCE = at_once("Begin with a transfer"): toggle, default on;

    /// This bank's account is frozen, so it votes no on every transfer.
    pub REFUSES = refuses("Who votes no"):
        choice ["none", "node 1", "node 2", "node 3", "node 4", "node 5"];

    /// A node that waits this long for a vote, a decision, or an acknowledgment does something
    /// about it.
    pub PATIENCE = patience_ms("Timeout"): 50..=10_000 ms, default 300;

    /// Votes and commits are on disk before anybody hears of them. Without this rule a crash loses
    /// them, and the node breaks its word.
    pub FORCE = force("Write to disk before answering"): rule protects AGREEMENT;

    /// A vote that doesn't arrive counts as no. Without this rule it counts as yes.
    pub ALL_VOTES = all_votes("Commit only if all have voted yes"): rule protects "all-voted-yes";

    /// Others wait for an account that is part of a transfer. Without this rule a bank unlocks it
    /// after voting, and may promise the same money twice.
    pub HOLD_LOCKS = hold_locks("Hold locks until the outcome is known"):
        rule protects "no-overdraft";
}

/// What the commit protocols ask of their settings.
pub fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    check_frozen_bank(settings, changed, REFUSES)
}

/// Refuses settings in which the bank with the frozen account takes no part.
pub fn check_frozen_bank(
    settings: &Settings,
    changed: Changed,
    frozen: Choices,
) -> Result<(), String> {
    let place = settings.params.choice(frozen);
    if place < usize::from(settings.nodes) {
        return Ok(());
    }

    let bank = Letter::nth(place as u32 - 1);
    Err(if changed == Changed::Size {
        format!("Bank {bank} has the frozen account. Choose another bank, or none, first.")
    } else {
        format!("There is no bank {bank}. Raise the participants to {place} first.")
    })
}

/// What clients ask, of this lesson's atomic commits and sagas alike.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Request {
    /// Move this much from the account at node 1 to each other account.
    Pay(i32),
    /// What is the balance?
    Read,
}

/// The command that asks for a transfer.
pub const PAY: sim::Request<Request> = sim::Request::new(
    "pay",
    "Transfer money",
    "Moves this much from the account at node 1 to each other account. Ask node 0.",
    |given| Ok(Request::Pay(given.number(0))),
)
.taking(&[("amount", ArgumentKind::Number { min: 1, max: 100, default: 10 })]);
/// The command that asks for a balance.
pub const READ: sim::Request<Request> = sim::Request::new(
    "read",
    "Ask for the balance",
    "The bank answers with the balance of its account, as soon as the account is not locked.",
    |_| Ok(Request::Read),
);

impl Commands for Request {
    const COMMANDS: &'static [sim::Request<Self>] = &[PAY, READ];

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::Pay(amount) => format!("transfer ${amount}"),
            Self::Read => "report its balance".to_owned(),
        })
    }
}
