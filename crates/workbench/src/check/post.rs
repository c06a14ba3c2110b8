//! A run without time in which every message waits until it is asked for, and how such a run is shrunk.
//!
//! Its moves name a message by the move that sent it. So they keep their sense when others are left out.

use super::meter::Meter;
use super::searches;
use super::verdict::Failure;
use crate::run::SEED;
use crate::task::IN_ORDER;
use crate::{Script, Task, script};
use engine::check::shrink::Shrink;
use engine::sim::erased::{Answers, Effects};
use engine::sim::script::Recorded;
use engine::sim::{Choice, CommandCall, MessageId, NodeId, TimerId, World};
use std::collections::BTreeSet;

/// A run ends here, so that it fits into a link.
const STEPS_MAX: usize = 1_500;
const SHRINK_CALLS: u64 = 150_000;

/// A message that waits.
#[derive(Clone, Copy)]
pub struct Letter {
    pub id: MessageId,
    pub kind: u16,
    /// The number of the move that sent it.
    pub cause: usize,
    /// How many more that move sent on the same link after it.
    pub followers: usize,
    /// Whether it goes back to the sender of the message that caused it.
    pub is_reply: bool,
}

#[derive(Clone)]
pub enum Move {
    Ask(NodeId, CommandCall),
    /// The node's timer with this code.
    Fire(NodeId, u32),
    /// A crash, and the restart.
    Crash(NodeId),
    Deliver(Letter),
    /// A copy arrives, and the message goes on waiting.
    DeliverCopy(Letter),
}

pub struct Post {
    pub world: World,
    start: World,
    task: &'static Task,
    effects: Effects,
    /// What waits on each link, the oldest first.
    links: Vec<Vec<Letter>>,
    /// The moves that had an effect, each with its number.
    moves: Vec<(usize, Move)>,
    steps: Vec<Recorded>,
    /// The number of the last move.
    number: usize,
    /// Hashes of the messages that were [noted](Post::note).
    noted: BTreeSet<u64>,
}

impl Post {
    pub fn new(task: &'static Task, start: &World) -> Self {
        let mut post = Post {
            world: start.clone(),
            start: start.clone(),
            task,
            effects: Effects::answering(Answers::Drawn { seed: SEED }),
            links: vec![Vec::new(); usize::from(start.nodes()).pow(2)],
            moves: Vec::new(),
            steps: Vec::new(),
            number: 0,
            noted: BTreeSet::new(),
        };
        post.sort_in(&Vec::from_iter(start.in_flight().map(|flight| flight.id)), None);
        post
    }

    /// The number that the next move gets.
    pub fn now(&self) -> usize {
        self.number + 1
    }

    /// Whether no further move has an effect.
    fn is_over(&self) -> bool {
        self.steps.len() >= STEPS_MAX || script::mistake(&self.world).is_some()
    }

    /// What waits on a link, and was sent by the move `since` or a later one.
    pub fn waiting(&self, from: NodeId, to: NodeId, since: usize) -> &[Letter] {
        let all = &self.links[self.link(from, to)];
        &all[all.partition_point(|letter| letter.cause < since)..]
    }

    /// Notes what a message says, and returns whether none that was noted before says the same.
    pub fn note(&mut self, letter: &Letter) -> bool {
        self.noted.insert(script::message_hash(&self.world, letter.id))
    }

    pub fn make(&mut self, one: Move) {
        self.make_as(self.now(), one);
    }

    /// The index of an invariant that the run breaks. Bursts of requests can take a right script to a
    /// limit on amounts, so that breaks nothing.
    pub fn broken(&self) -> Option<usize> {
        let error = self.world.check(0).filter(|_| !script::is_too_large(&self.world));
        let error = error.map(|(index, _)| index);
        error.or_else(|| script::judge_history(&self.world).map(|(index, _)| index))
    }

    /// The run with as few moves as still break this invariant.
    pub fn shrunk(mut self, script: &Script, broken: usize) -> Self {
        let meter = Meter::new(script, SHRINK_CALLS);
        let mut shrink = Shrink::new(self.moves.clone(), |_| false);

        while let Some(moves) = shrink.candidate().filter(|_| meter.has_room()) {
            let mut again = Post::new(self.task, &self.start);
            for (number, one) in moves {
                again.make_as(number, one);
            }

            let shows = again.broken() == Some(broken);
            shrink.tell(shows.then(|| again.moves.clone()));
            if shows {
                self = again;
            }
        }
        self
    }

    /// What the run breaks when it is played again and judged after each step.
    pub fn failure(&self, script: &Script) -> Option<Failure> {
        searches::failure(script, self.world.nodes(), &self.steps, false)
    }

    fn link(&self, from: NodeId, to: NodeId) -> usize {
        from.index() * usize::from(self.world.nodes()) + to.index()
    }

    fn make_as(&mut self, number: usize, one: Move) {
        let before = self.steps.len();
        self.number = number;

        match one {
            Move::Ask(node, ref call) => {
                let id = self.world.next_command(node.0);
                self.apply(Choice::Command { id, node, call: call.clone() });
            }
            Move::Fire(node, code) => {
                let slot = self.world.slot(node);
                let timer = slot.and_then(|slot| slot.timers().find(|timer| timer.code == code));
                if let Some(generation) = timer.map(|timer| timer.generation) {
                    self.apply(Choice::Fire(TimerId { node, code, generation }));
                }
            }
            Move::Crash(node) => {
                self.apply(Choice::Crash(node));
                self.apply(Choice::Restart(node));
            }
            Move::Deliver(letter) => self.deliver(letter, false),
            Move::DeliverCopy(letter) => self.deliver(letter, true),
        }

        if self.steps.len() > before {
            self.moves.push((number, one));
        }
    }

    /// If the move that sent the message was left out, the last earlier one of its kind stands in.
    fn deliver(&mut self, wanted: Letter, is_copy: bool) {
        let link = self.link(wanted.id.from, wanted.id.to);
        let fits = |letter: &Letter| {
            let is_it = letter.cause == wanted.cause && letter.followers == wanted.followers;
            letter.kind == wanted.kind && (is_it || letter.cause < wanted.cause)
        };
        let Some(place) = self.links[link].iter().rposition(fits) else { return };

        let is_in_order = self.task.assumes(IN_ORDER.name);
        if is_copy && !is_in_order {
            self.apply(Choice::Duplicate(self.links[link][place].id));
            if let Some(&copy) = self.effects.sent().first().filter(|id| id.copy > 0) {
                self.apply(Choice::Deliver(copy));
            }
            return;
        }

        let first = if is_in_order { 0 } else { place };
        let arriving: Vec<Letter> = self.links[link].drain(first..=place).collect();
        for letter in arriving {
            self.apply(Choice::Deliver(letter.id));
        }
    }

    fn apply(&mut self, choice: Choice) {
        if self.is_over() || self.world.apply(&choice, &mut self.effects).is_err() {
            return;
        }
        if !matches!(choice, Choice::Duplicate(_)) {
            let sent = self.effects.sent().to_vec();
            let asker = if let Choice::Deliver(id) = choice { Some(id.from) } else { None };
            self.sort_in(&sent, asker);
        }
        let answers = self.effects.asked().iter().map(|(_, answer)| *answer).collect();
        self.steps.push(Recorded { choice, answers });
    }

    fn sort_in(&mut self, sent: &[MessageId], asker: Option<NodeId>) {
        for &id in sent {
            let Some(flight) = self.world.flight(id) else { continue };
            let kind = self.world.algorithm().kind(&*flight.payload);
            let last = sent.iter().rfind(|other| other.from == id.from && other.to == id.to);
            let followers = last.map_or(0, |last| last.k.abs_diff(id.k) as usize);
            let is_reply = asker == Some(id.to);

            let link = self.link(id.from, id.to);
            self.links[link].push(Letter { id, kind, cause: self.number, followers, is_reply });
        }
    }
}
