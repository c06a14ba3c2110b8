//! A service coordinates a change that spans several nodes, with or without two-phase commit (Gray,
//! "Notes on Data Base Operating Systems", 1978).
//!
//! A purchase by gift card changes two nodes: replica 4 keeps the cards, and replica 5 the stock.
//! Any other write changes both replicas, and the queue if it has an event and there is no outbox.

use super::replica::Record;
use super::service::{ATTEMPTS_MAX, call_number, home};
use crate::the_order_that_got_lost::message::{
    Action, Answer, Event, Message, Request, RequestId, Response, Version,
};
use crate::the_order_that_got_lost::params::ATOMIC_COMMIT;
use crate::the_order_that_got_lost::{
    Account, Cx, GATEWAY, REPLICAS, RETRY_US, STEPS, Timer, WAREHOUSE, other_replica, recent,
};
use engine::sim::NodeId;
use engine::sim::sorted::SortedMap;

#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Step {
    /// Do your part of a purchase right away, if you can.
    Apply,
    Prepare(Work),
    /// The answer to `Apply` or `Prepare`.
    Vote(bool),
    /// The yes to [`Work::Write`], with what the other nodes have to prepare.
    Staged(Record, Option<Event>),
    /// Whether to commit.
    Decision(bool),
    Done,
}

/// A node's part of a change.
#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Work {
    /// Spend the card, or take the book.
    Purchase,
    Write(Request),
    Copy(Record),
    Enqueue(Event),
}

/// A service's log of changes. It keeps finished ones, so that none is decided twice.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Checkouts(SortedMap<Account, [Option<Transaction>; STEPS]>);

#[derive(Clone, PartialEq, Hash, Debug)]
struct Transaction {
    request: Request,
    /// The nodes that were asked to prepare, and so need the decision.
    participants: Vec<NodeId>,
    /// What has been sent and not answered.
    open: Vec<(NodeId, Step)>,
    attempts: u8,
    /// What the customer's session has to cover afterward.
    version: Version,
    outcome: Option<Answer>,
}

impl Checkouts {
    pub fn begin(&mut self, request: &Request, cx: &mut Cx<'_>) {
        cx.rule("coordinate a change");
        let steps = recent(&mut self.0, request.id.account);
        let entry = steps.and_then(|steps| steps.get_mut(request.id.step as usize));
        let Some(entry @ None) = entry else { return };
        let open = if request.action == Action::PayByGiftCard {
            let step =
                if cx.on(ATOMIC_COMMIT) { Step::Prepare(Work::Purchase) } else { Step::Apply };
            REPLICAS.map(|replica| (replica, step.clone())).into()
        } else {
            vec![(home(request, cx), Step::Prepare(Work::Write(*request)))]
        };
        let transaction = Transaction {
            request: *request,
            participants: Vec::new(),
            open: Vec::new(),
            attempts: 0,
            version: request.session,
            outcome: None,
        };
        entry.insert(transaction).enter(open, cx);
    }

    /// Continues every unfinished change after a restart.
    pub fn recover(&mut self, cx: &mut Cx<'_>) {
        for transaction in self.0.values_mut().flatten().flatten() {
            transaction.ask(cx);
        }
    }

    pub fn retry(&mut self, call: u32, cx: &mut Cx<'_>) {
        let id = RequestId { account: call / STEPS as u32, step: call % STEPS as u32 };
        if let Some(transaction) = self.find(id) {
            transaction.ask(cx);
        }
    }

    pub fn receive(&mut self, from: NodeId, id: RequestId, answer: &Step, cx: &mut Cx<'_>) {
        if let Some(transaction) = self.find(id) {
            transaction.receive(from, answer, cx);
        }
    }

    fn find(&mut self, id: RequestId) -> Option<&mut Transaction> {
        self.0.get_mut(&id.account)?.get_mut(id.step as usize)?.as_mut()
    }
}

impl Transaction {
    fn receive(&mut self, from: NodeId, answer: &Step, cx: &mut Cx<'_>) {
        cx.rule("coordinate a change");
        let is_awaited = self.open.iter().any(|(node, _)| *node == from);
        if !is_awaited || self.outcome.is_some() != (*answer == Step::Done) {
            return;
        }
        self.open.retain(|(node, _)| *node != from);
        match answer {
            Step::Vote(false) => self.decide(Answer::SoldOut, cx),
            Step::Staged(record, event) => {
                self.version = record.version();
                let copy = (other_replica(from), Step::Prepare(Work::Copy(record.clone())));
                let event = event.map(|event| (WAREHOUSE, Step::Prepare(Work::Enqueue(event))));
                self.enter([copy].into_iter().chain(event).collect(), cx);
            }
            _ if !self.open.is_empty() => {}
            Step::Done => self.finish(cx),
            _ => self.decide(Answer::Ok, cx),
        }
    }

    fn enter(&mut self, open: Vec<(NodeId, Step)>, cx: &mut Cx<'_>) {
        let preparing = open.iter().filter(|(_, step)| matches!(step, Step::Prepare(_)));
        self.participants.extend(preparing.map(|(node, _)| *node));
        self.open = open;
        self.attempts = 0;
        self.ask(cx);
    }

    /// Only a decision is repeated without limit: a prepared node waits for it.
    fn ask(&mut self, cx: &mut Cx<'_>) {
        if self.open.is_empty() {
            return;
        }
        cx.rule("coordinate a change");
        if self.outcome.is_none() {
            if self.attempts == ATTEMPTS_MAX {
                return self.decide(Answer::Error, cx);
            }
            self.attempts += 1;
        }
        for (node, step) in &self.open {
            cx.send(*node, Message::Checkout(self.request.id, step.clone()));
        }
        cx.set_timer(Timer::Retry(call_number(self.request.id)), RETRY_US);
    }

    /// The customer hears of an abort at once, and of a commit when every node has it.
    fn decide(&mut self, answer: Answer, cx: &mut Cx<'_>) {
        let commits = answer == Answer::Ok;
        self.outcome = Some(answer.clone());
        let decisions = self.participants.iter().map(|node| (*node, Step::Decision(commits)));
        self.enter(decisions.collect(), cx);
        if !commits {
            cx.send(GATEWAY, self.request.respond(answer));
        }
        if self.open.is_empty() {
            self.finish(cx);
        }
    }

    fn finish(&self, cx: &mut Cx<'_>) {
        cx.cancel_timer(Timer::Retry(call_number(self.request.id)));
        if self.outcome == Some(Answer::Ok) {
            let id = self.request.id;
            let response = Response { id, answer: Answer::Ok, version: self.version };
            cx.send(GATEWAY, Message::Response(response));
        }
    }
}
