//! An account, its lock, and those who wait for it. Knows no protocol.

use super::Tx;
use engine::sim::CommandId;

/// What every account holds at first.
pub const START: i32 = 100;

/// A bank's account.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Account {
    pub balance: i32,
    /// The transfer that has it locked.
    pub holder: Option<Tx>,
    /// Those who wait for it, in order of arrival.
    pub queue: Vec<Waiting>,
}

/// Who waits for an account.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Waiting {
    Transfer(Tx),
    /// A client that asks for the balance.
    Reader(CommandId),
}

impl Default for Account {
    fn default() -> Self {
        Account { balance: START, holder: None, queue: Vec::new() }
    }
}

impl Account {
    /// Locks the account for a transfer, or lets it wait. Says whether it is locked.
    pub fn lock(&mut self, tx: Tx) -> bool {
        if self.holder.is_none() {
            self.holder = Some(tx);
            return true;
        }
        self.queue.push(Waiting::Transfer(tx));
        false
    }
    /// A transfer no longer needs the account.
    pub fn release(&mut self, tx: Tx) {
        self.queue.retain(|waiting| *waiting != Waiting::Transfer(tx));
        if self.holder == Some(tx) {
            self.holder = None;
        }
    }
    /// The next in the queue whose turn it is.
    pub fn next(&mut self) -> Option<Waiting> {
        (self.holder.is_none() && !self.queue.is_empty()).then(|| self.queue.remove(0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_is_locked_for_one_transfer_and_then_for_the_next_in_line() {
        let mut account = Account::default();
        assert!(account.lock(Tx(1)));
        assert!(!account.lock(Tx(2)));
        assert!(!account.lock(Tx(3)));
        assert_eq!(account.next(), None);
        account.release(Tx(2));
        account.release(Tx(1));
        assert_eq!(account.next(), Some(Waiting::Transfer(Tx(3))));
        assert_eq!(account.next(), None);
    }
}
