//! What each saga has really done to the accounts, and how it ended. No node's records are trusted.

use crate::distributed_transactions::atomic::{account, banks, change};
use crate::distributed_transactions::saga::message::Message;
use crate::distributed_transactions::saga::{Id, Phase, STARTER, Saga};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{Broken, Choice, NodeId, Transition};

/// The ghost of sagas.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Past {
    /// Balances that clients were told while a saga was under way: the saga, and the bank.
    pub early_reads: SortedSet<(Id, NodeId)>,
    /// For each saga that is over: its amount if it is done, and 0 if it is undone.
    pub ended: SortedMap<Id, i32>,
    /// How much each bank's balance changed when messages of each saga arrived.
    moved: SortedMap<(Id, NodeId), i32>,
    /// How far each balance is from where it began.
    gains: SortedMap<NodeId, i32>,
}

/// Adds to an entry. A zero leaves none, so that equal pasts are equal.
fn add<K: Ord + Copy>(sums: &mut SortedMap<K, i32>, key: K, by: i32) {
    let sum = sums.remove(&key).unwrap_or(0) + by;
    if sum != 0 {
        sums.insert(key, sum);
    }
}

impl Past {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Saga>) {
        let Some((node, disk)) = seen.actor().and_then(|node| Some((node, seen.disk(node)?)))
        else {
            return;
        };
        if node == STARTER {
            for (id, progress) in disk.sagas.iter().filter(|(_, one)| one.phase.is_over()) {
                let amount = if progress.phase == Phase::Done { progress.amount } else { 0 };
                self.ended.insert(*id, amount);
            }
            return;
        }
        let by = disk.balance - account::START - self.gains.get(&node).copied().unwrap_or(0);
        add(&mut self.gains, node, by);
        if let Some((
            _,
            Message::Do { id, .. }
            | Message::Undo(id)
            | Message::Next { id, .. }
            | Message::Back(id),
        )) = seen.delivered()
        {
            add(&mut self.moved, (*id, node), by);
        } else if matches!(seen.step().choice, Choice::Wipe(_)) {
            self.moved.retain(|(_, bank), _| *bank != node);
        }
    }

    /// What is executed is T₁ to Tₙ, or T₁ to Tⱼ and then Cⱼ to C₁. So a saga that is over has happened
    /// at all banks, or has left nothing behind.
    pub fn all_or_nothing(&self, nodes: u16) -> Result<(), Broken> {
        for (id, amount) in &self.ended {
            for bank in banks(nodes) {
                let wanted = change(bank, *amount, nodes);
                let net = self.moved.get(&(*id, bank)).copied().unwrap_or(0);
                if net != wanted {
                    let outcome = if *amount == 0 { "undone" } else { "done" };
                    let says = format!(
                        "{id} is {outcome}, and has changed the account at node {bank} by {net}, not by {wanted}."
                    );
                    return Err(Broken { nodes: vec![bank], says });
                }
            }
        }
        Ok(())
    }
}
