//! What nodes were ever given and have ever decided. A wiped disk takes none of it.

use crate::flp_impossibility::consensus::{Bit, Consensus};
use engine::sim::{Broken, NodeId, Transition};

/// For each of the two values: whether it was an input, and who has decided it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Past([Fate; 2]);

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct Fate {
    is_input: bool,
    /// The lowest-numbered node that has decided it, so that the order of deciding makes no new state.
    decider: Option<NodeId>,
}

impl Past {
    /// Takes a step in.
    pub fn observe<P: Consensus>(&mut self, seen: &Transition<'_, P>) {
        let Some((node, disk)) = seen.actor().and_then(|node| Some((node, seen.disk(node)?)))
        else {
            return;
        };
        if seen.started().is_some() {
            self.fate(P::input(disk)).is_input = true;
        }
        if let Some((value, _)) = P::decided(disk) {
            let decider = self.fate(value).decider.get_or_insert(node);
            *decider = node.min(*decider);
        }
    }

    fn fate(&mut self, value: Bit) -> &mut Fate {
        let [zero, one] = &mut self.0;
        if value == 0 { zero } else { one }
    }

    /// A node that has decided 0, and one that has decided 1.
    pub fn disagreement(&self) -> Option<(NodeId, NodeId)> {
        let [zero, one] = self.0;
        zero.decider.zip(one.decider)
    }

    /// No two decisions differ.
    pub fn agreement(&self) -> Result<(), Broken> {
        let Some((one, other)) = self.disagreement() else { return Ok(()) };
        let says = format!("Node {one} decided 0, and node {other} decided 1.");
        Err(Broken { nodes: vec![one, other], says })
    }

    /// Every decision was an input.
    pub fn validity(&self) -> Result<(), Broken> {
        for (value, fate) in self.0.iter().enumerate() {
            if let Some(node) = fate.decider.filter(|_| !fate.is_input) {
                let says = format!("Node {node} decided {value}, which was nobody's input.");
                return Err(Broken { nodes: vec![node], says });
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_decision_that_was_no_input_is_invalid() {
        let mut past = Past::default();
        past.fate(0).is_input = true;
        past.fate(1).decider = Some(NodeId(2));
        assert_eq!(
            past.validity().unwrap_err().says,
            "Node 2 decided 1, which was nobody's input."
        );
        past.fate(1).is_input = true;
        assert_eq!(past.validity(), Ok(()));
    }
}
