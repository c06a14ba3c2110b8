//! Shows a step to ghosts and facts. They see the whole world, so nothing here is memoized.

use super::{Action, Edge, Space};
use crate::check::explorer::state::Row;
use crate::sim::{Choice, Flight, Step, World};

impl Space {
    /// Updates the ghost for a step and stores the result in `child`, less its stale messages.
    pub fn observe(&mut self, row: &[u32], edge: Edge, child: &mut Row) {
        let Some(before) = self
            .parts
            .ghosts
            .get(self.layout.ghost_of(row))
            .and_then(|ghost_state| ghost_state.ghost.clone())
        else {
            return;
        };
        let mut ghost = self.draft.take().unwrap_or_else(|| (*before).clone());
        ghost.copy_from(&**before);
        self.scene.show(child, &self.parts, false);
        self.with_step(row, edge, child, |world, step| {
            world.algorithm().observe(&mut *ghost, world, step)
        });
        // Most steps leave the ghost unchanged, and comparing is faster than hashing.
        if !ghost.equals(&**before) {
            let ghost_state = self.parts.ghost_state_like(&*ghost);
            self.layout.put(child, self.layout.ghost_state(), ghost_state);
        }
        self.draft = Some(ghost);
        self.forget_late(child);
    }

    /// Whether the algorithm's fact of that index is true with a step.
    pub fn fact(&mut self, fact: u16, row: &[u32], edge: Edge, child: &[u32]) -> bool {
        self.tell(row, edge, child, |world, step| {
            world.algorithm().fact(usize::from(fact), world, step, None).is_some()
        })
        .unwrap_or(false)
    }

    /// Calls the callback with a step and the resulting world.
    pub fn tell<R>(
        &mut self,
        row: &[u32],
        edge: Edge,
        child: &[u32],
        tell: impl FnOnce(&World, &Step<'_>) -> R,
    ) -> Option<R> {
        self.scene.show(child, &self.parts, true);
        self.with_step(row, edge, child, tell)
    }

    /// Calls the callback with the step that led from `row` to the scene's current state.
    fn with_step<R>(
        &self,
        row: &[u32],
        edge: Edge,
        child: &[u32],
        tell: impl FnOnce(&World, &Step<'_>) -> R,
    ) -> Option<R> {
        let choice = self.choice(row, edge.step)?;
        let message: Option<Flight> = match (edge.step, &choice) {
            (
                Action::Deliver(number) | Action::Drop(number, _) | Action::Duplicate(number),
                Choice::Deliver(id) | Choice::Drop(id) | Choice::Duplicate(id),
            ) => self
                .parts
                .messages
                .get(number as usize)
                .map(|message| Flight { id: *id, ..message.flight(0, 0) }),
            _ => None,
        };
        let sends = self.outcome_of(edge).map_or(&[][..], |outcome| self.sends_of(outcome));
        // Among equal messages, treat the last ones as newly sent.
        let name = |(index, number): (usize, &u32)| {
            let later = sends.iter().skip(index + 1).filter(|other| *other == number).count();
            let messages = self.layout.messages_of(child).iter().enumerate().rev();
            let (position, _) = messages.filter(|(_, other)| *other == number).nth(later)?;
            self.scene.message_id(child, position, &self.parts)
        };
        let sent: Vec<_> = sends.iter().enumerate().filter_map(name).collect();
        let before = edge.step.node(&self.parts).and_then(|node| {
            self.parts.node_states.get(self.layout.at(row, node.index()) as usize)
        });
        let world = self.scene.world();
        let step = Step {
            number: world.steps(),
            time_us: world.now_us(),
            choice: &choice,
            message: message.as_ref(),
            sent: &sent,
            before: before.map(|node_state| &*node_state.slot),
        };
        Some(tell(world, &step))
    }
}
