//! The clock's part in requests: it makes the customers' steps, and keeps the account after every step.

use super::Clock;
use crate::sim::account::{Moment, Reply};
use crate::sim::erased::OwnRequest;
use crate::sim::{Choice, Error, NodeId, Outcome, Record};
use std::rc::Rc;

impl Clock {
    /// Starts the account's totals and outages again, so that they count from now on.
    pub fn count_from_now(&mut self) {
        let now_us = self.world.now_us();
        if let Some(account) = &mut self.world.account {
            Rc::make_mut(account).count_from(now_us);
        }
    }

    /// When a customer's next step is due. In a run by hand, they wait too.
    #[inline(always)]
    pub(super) fn customers_next_us(&mut self) -> Option<u64> {
        let crowd = self.crowd.as_mut()?;
        if self.agenda.is_manual() { None } else { crowd.next_us(self.world.now_us()) }
    }

    /// Makes the customers' step that is due now.
    pub(super) fn step_customers(&mut self, record: Option<&mut Record>) -> Result<(), Error> {
        let Some(crowd) = &mut self.crowd else { return Ok(()) };
        let Some(mut account) = self.world.account.take() else { return Ok(()) };
        let visit = crowd.step(&self.world, &self.agenda.network, Rc::make_mut(&mut account));
        self.world.account = Some(account);

        visit
            .map_or(Ok(()), |visit| self.apply(&Choice::Customer(visit), None, None, false, record))
    }

    /// Takes in the requests and answers of the step that was just performed.
    #[inline(always)]
    pub(super) fn keep_account(&mut self, choice: &Choice) {
        let Some(account) = &self.world.account else { return };
        let has_news = matches!(choice, Choice::Command { .. })
            || !self.effects.replies.is_empty()
            || !self.effects.own_requests.is_empty();
        if has_news || account.is_guarding() {
            self.note_requests(choice);
        }
    }

    fn note_requests(&mut self, choice: &Choice) {
        let Some(node) = choice.actor() else { return };
        let Some(mut shared) = self.world.account.take() else { return };
        let account = Rc::make_mut(&mut shared);
        let world = &self.world;
        let store = world.algorithm().store();
        let at = Moment { step: world.steps() - 1, time_us: world.now_us() };

        if let Choice::Command { id, call, .. } = choice {
            account.begin(*id, None, store.map(|store| (store.uses)(world, node, call)), at);
        }
        for own in &self.effects.own_requests {
            match *own {
                OwnRequest::Begins(id, what) => account.begin(id, None, Some(what), at),
                OwnRequest::Ends(id, reply) => _ = account.end(id, reply, at, world),
            }
        }
        for reply @ (id, outcome) in &self.effects.replies {
            if !self.effects.answered.contains(id) {
                if let Some(crowd) = &mut self.crowd {
                    crowd.carry(reply, node, world, &self.agenda.network);
                }
                continue;
            }
            let reply = match (outcome, store) {
                (Outcome::Refused(_), _) => Reply::Refused,
                (Outcome::Done(answer), None) => Reply::Done { answer: *answer, seen: None },
                (Outcome::Done(answer), Some(store)) => {
                    Reply::of(store, world, node, account.is_write(*id), *answer)
                }
            };
            account.end_command(*id, reply, at, world);
        }

        account.audit(world, at);
        self.world.account = Some(shared);
    }

    pub(super) fn unpark_customers(&mut self, node: NodeId) {
        if let Some(crowd) = &mut self.crowd {
            crowd.unpark(node, self.world.now_us());
        }
    }
}
