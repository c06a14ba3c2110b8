//! Holds the Explorer's reductions to searches and walks that leave nothing out.

use faultline::check::explorer::{
    Explorer, Goal, Limits, Network, Property, Pruning, Query, Reduction, Stop, Test,
};
use faultline::sim::erased::{Answers, Effects};
use faultline::sim::hash::stable_hash;
use faultline::sim::{Choice, CommandId, Flight, MessageId, NodeId, Status, TimerId, World};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Where the unreduced search stops.
const STATES_MAX: u64 = 600;
const WALK_STEPS_MAX: u64 = 100;

/// Walks for each model. More with `FAULTLINE_SCHEDULES=100000`, which makes ten times as many.
fn walks() -> u64 {
    let schedules = std::env::var("FAULTLINE_SCHEDULES").ok().and_then(|count| count.parse().ok());
    (schedules.unwrap_or(10_000u64) / 400).max(1)
}

/// What the reductions of a search get wrong, in sentences.
pub fn faults(start: &World, query: &Query) -> Vec<String> {
    let mut faults: Vec<String> = missed(start, query).into_iter().collect();
    if query.reductions(start).contains(&Reduction::LateMessages) {
        let mut by_kind = BTreeMap::new();
        for seed in 0..walks() {
            by_kind.extend(Walk::new(start, query, seed).revived());
        }
        faults.extend(by_kind.into_values());
    }
    faults
}

/// All of a state but its messages, and the first invariant that it breaks.
fn outline(world: &World) -> u64 {
    let nodes: Vec<u64> = (0..world.nodes()).map(|node| state(world, NodeId(node))).collect();
    let broken = world.check(0).map(|(index, _)| index);
    stable_hash(&(nodes, ghost(world), world.operations(), broken))
}

fn state(world: &World, node: NodeId) -> u64 {
    world.slot(node).unwrap().fingerprint()
}

fn ghost(world: &World) -> Option<u64> {
    world.ghost_part().map(|ghost| ghost.fingerprint())
}

/// A search that shows the outline of each state to `note`.
fn watched(start: &World, query: Query, note: impl Fn(u64) + 'static) -> Explorer {
    let note = Test::new("never", move |world| {
        note(outline(world));
        false
    });
    let properties = vec![Property::Sometimes(Goal::State(note))];
    Explorer::new(start, &Query { properties, stop: Stop::Never, ..query }).unwrap()
}

/// Says so if the first states of an unreduced search include one that the reduced search misses.
fn missed(start: &World, query: &Query) -> Option<String> {
    let outlines = Rc::new(RefCell::new(BTreeSet::new()));
    let limits = Limits { states_max: STATES_MAX, ..Limits::default() };
    let unreduced = Query { pruning: Pruning::Nothing, limits, ..query.clone() };
    let all = Rc::clone(&outlines);
    let steps =
        watched(start, unreduced, move |one| _ = all.borrow_mut().insert(one)).finish().depth;

    let limits = Limits { depth_max: steps + 1, ..Limits::default() };
    let left = Rc::clone(&outlines);
    let mut reduced = watched(start, Query { limits, ..query.clone() }, move |one| {
        _ = left.borrow_mut().remove(&one)
    });
    while !outlines.borrow().is_empty() && !reduced.run(100).is_over {}
    let count = outlines.borrow().len();
    (count > 0).then(|| format!("{count} states within {steps} steps are missed"))
}

/// A random run in which the messages that a search would discard stay in flight, and are tried
/// again after every step. It gets far deeper than an unreduced search.
struct Walk<'a> {
    world: World,
    query: &'a Query,
    seed: u64,
    done: Vec<Choice>,
    discarded: Vec<MessageId>,
}

impl<'a> Walk<'a> {
    fn new(start: &World, query: &'a Query, seed: u64) -> Self {
        Walk { world: start.clone(), query, seed, done: Vec::new(), discarded: Vec::new() }
    }

    /// The first kind of message that has an effect after it was discarded, and a sentence about it.
    fn revived(mut self) -> Option<(u16, String)> {
        let mut effects = Effects::answering(Answers::Drawn { seed: self.seed });
        for step in 0..WALK_STEPS_MAX {
            let choice = self.draw(step)?;
            self.world.apply(&choice, &mut effects).ok()?;
            let touches = |id: &MessageId| {
                effects.sent().contains(id)
                    || choice.actor().is_some_and(|at| [id.from, id.to].contains(&at))
            };
            let touched: Vec<Flight> =
                self.world.in_flight().filter(|flight| touches(&flight.id)).cloned().collect();
            self.done.push(choice);
            for flight in touched {
                if !self.discarded.contains(&flight.id) {
                    if !self.is_stale(&self.world, &flight, true) {
                        continue;
                    }
                    self.discarded.push(flight.id);
                }
                if let Some(effect) = effect(&self.world, flight.id, true) {
                    let algorithm = self.world.algorithm();
                    let kind = algorithm.kind(&*flight.payload);
                    let name = algorithm.kinds()[usize::from(kind)].name;
                    return Some((
                        kind,
                        format!("a discarded {name} {effect}, in walk {}", self.seed),
                    ));
                }
            }
        }
        None
    }

    /// Whether a search would discard this message now.
    fn is_stale(&self, world: &World, flight: &Flight, may_answer: bool) -> bool {
        let sender = world.slot(flight.id.from).unwrap().part();
        if world.algorithm().may_matter_later(&*flight.payload, sender, world.params()) {
            return false;
        }
        let Some((after, effects)) = delivered(world, flight.id) else { return false };
        let is_stale_reply = |id: &MessageId| {
            may_answer
                && id.to == flight.id.from
                && self.is_stale(&after, after.flight(*id).unwrap(), false)
        };
        state(&after, flight.id.to) == state(world, flight.id.to)
            && !effects.requested().replies
            && effects.asked().iter().all(|(range, _)| *range <= 1)
            && effects.sent().iter().all(is_stale_reply)
    }

    /// The next step. Some walks seldom deliver, so that timers and requests overtake messages, and
    /// some starve one node.
    fn draw(&self, step: u64) -> Option<Choice> {
        let luck = |what: u8, below: usize| stable_hash(&(self.seed, step, what)) as usize % below;
        let (mut deliveries, others) = (self.deliveries(), self.others());
        let starved = NodeId((self.seed / 4 % (2 * u64::from(self.world.nodes()))) as u16);
        if deliveries.iter().any(|choice| choice.actor() != Some(starved)) && luck(0, 8) > 0 {
            deliveries.retain(|choice| choice.actor() != Some(starved));
        }
        let is_other = deliveries.is_empty() || luck(1, 2 << (self.seed % 4)) == 0;
        let among = if is_other && !others.is_empty() { others } else { deliveries };
        among.get(luck(2, among.len().max(1))).cloned()
    }

    fn kept(&self) -> impl Iterator<Item = MessageId> {
        self.world.in_flight().map(|flight| flight.id).filter(|id| !self.discarded.contains(id))
    }

    fn deliveries(&self) -> Vec<Choice> {
        let mut ids: Vec<MessageId> = self.kept().collect();
        if self.query.network == Network::Fifo {
            ids.dedup_by_key(|id| (id.from, id.to));
        }
        let choices = ids.into_iter().map(Choice::Deliver);
        choices.filter(|choice| self.world.enabled(choice).is_ok()).collect()
    }

    /// The timeouts, requests, and faults that the budget still allows. Losses, partitions, and
    /// pauses need no step, since no message has to arrive.
    fn others(&self) -> Vec<Choice> {
        let budget = self.query.budget;
        let count = |is: &dyn Fn(&Choice) -> bool| self.done.iter().filter(|one| is(one)).count();
        let nodes = || (0..self.world.nodes()).map(NodeId);
        let mut all: Vec<Choice> = nodes().map(Choice::Restart).collect();
        if count(&|one| matches!(one, Choice::Crash(_))) < budget.crashes.into() {
            all.extend(nodes().map(Choice::Crash));
        }
        if count(&|one| matches!(one, Choice::Duplicate(_))) < budget.duplicates.into() {
            all.extend(self.kept().map(Choice::Duplicate));
        }
        if count(&|one| matches!(one, Choice::ClockJump { .. })) < budget.jumps.into() {
            all.extend(nodes().map(|node| Choice::ClockJump { node, by_us: budget.jump_us }));
        }
        if count(&|one| matches!(one, Choice::Fire(_))) < budget.fires.unwrap_or(u8::MAX).into() {
            for node in nodes() {
                all.extend(self.world.slot(node).unwrap().timers().map(|timer| {
                    Choice::Fire(TimerId { node, code: timer.code, generation: timer.generation })
                }));
            }
        }
        for client in &self.query.clients {
            let is_own = |id: CommandId| id.client == client.id;
            let asked = count(&|one| matches!(one, Choice::Command { id, .. } if is_own(*id)));
            let mut operations = self.world.operations().iter();
            let waits = self.query.clients_wait
                && asked > 0
                && operations.any(|one| is_own(one.id) && one.done.is_none());
            let Some(request) = client.requests.get(asked).filter(|_| !waits) else { continue };
            let id = self.world.next_command(client.id);
            let targets = nodes().filter(|node| request.node.is_none_or(|only| only == *node));
            all.extend(targets.map(|node| Choice::Command {
                id,
                node,
                call: request.call.clone(),
            }));
        }
        all.retain(|choice| self.world.enabled(choice).is_ok());
        all
    }
}

fn delivered(world: &World, id: MessageId) -> Option<(World, Effects)> {
    let mut after = world.clone();
    let mut effects = Effects::default();
    after.apply(&Choice::Deliver(id), &mut effects).ok()?;
    Some((after, effects))
}

/// What a message, or the reply to it, would change if it arrived now.
fn effect(world: &World, id: MessageId, may_answer: bool) -> Option<&'static str> {
    if world.status(id.to) != Status::Up {
        return None;
    }
    let (after, effects) = delivered(world, id)?;
    if state(&after, id.to) != state(world, id.to) || effects.requested().replies {
        return Some(if may_answer {
            "changes a node"
        } else {
            "draws a reply that changes a node"
        });
    }
    if ghost(&after) != ghost(world) {
        return Some("changes the ghost");
    }
    effects.sent().iter().find_map(|sent| {
        if may_answer && sent.to == id.from {
            effect(&after, *sent, false)
        } else {
            Some("is passed on")
        }
    })
}
