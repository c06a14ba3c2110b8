//! What a handler asks for, and the answers to its questions.

use super::Payload;
use crate::sim::account::Reply;
use crate::sim::customers::Use;
use crate::sim::protocol::Data;
use crate::sim::{CommandId, Event, Flight, MessageId, NodeId, Outcome, TimerId, limits, rng};
use std::any::Any;
use std::rc::Rc;

/// The source of answers to a handler's questions, that is, its random choices.
#[derive(Clone, Debug)]
pub enum Answers {
    /// Drawn from the seed by (node, count of its questions so far).
    Drawn {
        /// The run's seed.
        seed: u64,
    },
    /// Read back in order; 0 once they run out, so that a search can try the next.
    Given(Vec<u32>),
}

impl Default for Answers {
    fn default() -> Self {
        Answers::Given(Vec::new())
    }
}

/// A request to arm (`Some`) or disarm (`None`) a timer of the acting node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerRequest {
    /// The protocol's number for it.
    pub code: u32,
    /// Shortest and longest duration by the node's clock, in microseconds.
    pub between_us: Option<(u64, u64)>,
}

/// Whether a handler asked for anything: messages, timers (to arm or disarm), answers to clients.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Requested {
    /// It sent something.
    pub messages: bool,
    /// It armed or disarmed a timer, even if that had no effect.
    pub timers: bool,
    /// It answered a client, even one that had its answer.
    pub replies: bool,
}

/// What an algorithm tells the account of a client that it runs itself.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) enum OwnRequest {
    Begins(CommandId, Use),
    Ends(CommandId, Reply),
}

/// The maximum number of message allocations kept for reuse.
const SPARE_MAX: usize = 64;

/// The effects that one handler requested. The buffer is reused throughout a run.
#[derive(Default)]
pub struct Effects {
    /// Messages to send, in order; `None` once the world has them.
    pub(in crate::sim) sends: Vec<(NodeId, Option<Rc<dyn Payload>>)>,
    /// Allocations of delivered messages, kept for reuse.
    pub(in crate::sim) spare: Vec<Rc<dyn Payload>>,
    /// Timers to arm and disarm, in order.
    pub(in crate::sim) timers: Vec<TimerRequest>,
    /// Answers to clients.
    pub(in crate::sim) replies: Vec<(CommandId, Outcome)>,
    /// The requests of the algorithm's own clients that began or ended, in order.
    pub(in crate::sim) own_requests: Vec<OwnRequest>,
    /// Explanations for the event log.
    pub(in crate::sim) said: Vec<String>,
    /// The rules that were applied, in order.
    pub(in crate::sim) rules: Vec<&'static str>,
    /// Whether to record explanations and rules.
    pub(in crate::sim) listening: bool,
    /// Whether to record rules even if explanations are not.
    pub(in crate::sim) notes_rules: bool,
    /// Source of answers to [`choose`](Effects::choose).
    pub(in crate::sim) answers: Answers,
    /// The acting node and how many questions it asked before this handler.
    pub(in crate::sim) asking: (NodeId, u32),
    /// By how much the acting node's clock has jumped in all, in microseconds.
    pub(in crate::sim) jumped_us: i64,
    /// Questions asked in this handler: (size of the range, answer).
    pub(in crate::sim) asked: Vec<(u32, u32)>,
    /// Filled by the world: what was sent.
    pub(in crate::sim) sent: Vec<MessageId>,
    /// Filled by the world: what was armed, with its range of durations.
    pub(in crate::sim) armed: Vec<(TimerId, (u64, u64))>,
    /// Filled by the world: operations answered.
    pub(in crate::sim) answered: Vec<CommandId>,
    /// Filled by the world: what the handler asked for.
    pub(in crate::sim) requested: Requested,
    /// Filled by the world: some messages found no room in the network.
    pub(in crate::sim) overflow: bool,
    /// Filled by the world: the message that arrived, was lost, or was copied.
    pub(in crate::sim) message: Option<Flight>,
    /// Filled by the world: the step that led to this one, that is the sending of the message or
    /// the arming of the timer.
    pub(in crate::sim) cause: Option<u64>,
}

impl Effects {
    pub(in crate::sim) fn clear(&mut self) {
        self.sends.clear();
        self.timers.clear();
        self.replies.clear();
        self.own_requests.clear();
        self.said.clear();
        self.rules.clear();
        self.asked.clear();
        self.sent.clear();
        self.armed.clear();
        self.answered.clear();
        self.requested = Requested::default();
        self.overflow = false;
        self.cause = None;
        if let Some(flight) = self.message.take() {
            self.keep_spare(flight.payload);
        }
    }
    /// Takes over the memory of an event that has left the trace.
    pub(in crate::sim) fn reuse(&mut self, event: Event) {
        (self.said, self.rules) = (event.said, event.rules);
        self.said.clear();
        self.rules.clear();
        if let Some(flight) = event.message {
            self.keep_spare(flight.payload);
        }
    }
    #[inline(always)]
    fn keep_spare(&mut self, payload: Rc<dyn Payload>) {
        if Rc::strong_count(&payload) == 1 && self.spare.len() < SPARE_MAX {
            self.spare.push(payload);
        }
    }
    /// Type-erases a message, reusing a spare allocation if possible.
    pub(in crate::sim) fn payload<M: Data>(&mut self, message: M) -> Rc<dyn Payload> {
        if let Some(mut spare) = self.spare.pop()
            && let Some(place) =
                Rc::get_mut(&mut spare).and_then(|payload| <dyn Any>::downcast_mut::<M>(payload))
        {
            *place = message;
            return spare;
        }
        Rc::new(message)
    }
    /// Sends a message.
    pub fn send(&mut self, to: NodeId, payload: Rc<dyn Payload>) {
        self.sends.push((to, Some(payload)));
    }
    /// Arms a timer for a duration in this range, by the node's clock.
    pub fn set_timer(&mut self, code: u32, low_us: u64, high_us: u64) {
        self.timers.push(TimerRequest { code, between_us: Some((low_us, high_us)) });
    }
    /// Disarms a timer.
    pub fn cancel_timer(&mut self, code: u32) {
        self.timers.push(TimerRequest { code, between_us: None });
    }
    /// Answers the next question, either by applying `of` to a random draw or from the given list.
    fn answer(&self, of: impl FnOnce(u64) -> u32) -> u32 {
        let position = self.asked.len();
        match &self.answers {
            Answers::Drawn { seed } => {
                let (node, before) = self.asking;
                let count = before.wrapping_add(limits::narrow(position));
                of(rng::for_choice(*seed, node, count))
            }
            Answers::Given(answers) => answers.get(position).copied().unwrap_or(0),
        }
    }
    /// A number in `0 .. n`, answered by the driver.
    pub fn choose(&mut self, n: u32) -> u32 {
        let drawn = self.answer(|bits| rng::below(bits, u64::from(n.max(1))) as u32);
        let answer = drawn.min(n.saturating_sub(1));
        self.asked.push((n, answer));
        answer
    }
    pub(in crate::sim) fn random_u32(&mut self) -> u32 {
        let answer = self.answer(|bits| (bits >> 32) as u32);
        // Record an empty range, so that a search tries no other answer.
        self.asked.push((0, answer));
        answer
    }
    /// Answers a client.
    pub fn reply(&mut self, id: CommandId, outcome: Outcome) {
        self.replies.push((id, outcome));
    }
    /// Adds an explanation to the event log, if the run is being recorded.
    pub fn say(&mut self, sentence: impl FnOnce() -> String) {
        if self.listening {
            self.said.push(sentence());
        }
    }
    pub(in crate::sim) fn rule(&mut self, name: &'static str) {
        if (self.listening | self.notes_rules) && !self.rules.contains(&name) {
            self.rules.push(name);
        }
    }
}

impl Effects {
    /// A buffer whose handlers' questions are answered from `answers`.
    pub fn answering(answers: Answers) -> Self {
        Effects { answers, ..Effects::default() }
    }
    /// Whether the run is being recorded.
    pub fn is_listening(&self) -> bool {
        self.listening
    }
    /// Messages that the step sent.
    pub fn sent(&self) -> &[MessageId] {
        &self.sent
    }
    /// Timers that the step armed, with the range of durations by the node's clock.
    pub fn armed(&self) -> &[(TimerId, (u64, u64))] {
        &self.armed
    }
    /// Operations that the step answered.
    pub fn answered(&self) -> &[CommandId] {
        &self.answered
    }
    /// What the step's handler asked for, whether or not it changed anything.
    pub fn requested(&self) -> Requested {
        self.requested
    }
    /// The message that the step delivered, lost or copied.
    pub fn message(&self) -> Option<&Flight> {
        self.message.as_ref()
    }
    /// Questions that the step's handler asked: size of the range, and the answer.
    pub fn asked(&self) -> &[(u32, u32)] {
        &self.asked
    }
}
