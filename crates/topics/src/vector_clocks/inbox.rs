//! Messages in the order of sending, over a network that lets them overtake each other.

use engine::sim::NodeId;
use engine::sim::sorted::SortedMap;

/// What has arrived from each sender, and may not be handled yet. Lamport assumes that messages arrive
/// in the order of sending, and says that message numbers do instead of that assumption (1978).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Inbox<M> {
    /// The number of the message that comes next from each sender, from 0.
    next: SortedMap<NodeId, u32>,
    /// Messages that arrived too early, by sender and number.
    early: SortedMap<(NodeId, u32), M>,
}

impl<M> Default for Inbox<M> {
    fn default() -> Self {
        Inbox { next: SortedMap::new(), early: SortedMap::new() }
    }
}

impl<M> Inbox<M> {
    /// Takes a message in, and returns those whose turn it is now. A message that arrives again is
    /// gone.
    pub fn take(&mut self, from: NodeId, number: u32, message: M) -> Vec<M> {
        let next = self.next.get_or_insert_with(from, || 0);
        if number >= *next {
            self.early.insert((from, number), message);
        }
        let mut turn = Vec::new();
        while let Some(message) = self.early.remove(&(from, *next)) {
            *next += 1;
            turn.push(message);
        }
        turn
    }
    /// Notes that a message was handled out of turn.
    pub fn skip_to(&mut self, from: NodeId, number: u32) {
        let next = self.next.get_or_insert_with(from, || 0);
        *next = (*next).max(number + 1);
    }
    /// How many messages wait for an earlier one.
    pub fn waiting(&self) -> usize {
        self.early.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_come_out_once_and_in_the_order_of_sending() {
        let (mut inbox, [a, b]) = (Inbox::default(), [0, 1].map(NodeId));
        assert_eq!(inbox.take(a, 1, "second"), [""; 0]);
        assert_eq!(inbox.take(b, 0, "other"), ["other"]);
        assert_eq!(inbox.waiting(), 1);
        assert_eq!(inbox.take(a, 0, "first"), ["first", "second"]);
        assert_eq!(inbox.take(a, 0, "first"), [""; 0]);
        inbox.skip_to(a, 4);
        assert_eq!(inbox.take(a, 5, "sixth"), ["sixth"]);
    }
}
