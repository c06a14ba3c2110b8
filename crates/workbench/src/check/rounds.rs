//! Schedules in rounds. In each, one node reaches one group of nodes while all other messages are held
//! back, and between them timers fire, clients ask, and nodes crash. The runs that break consensus
//! algorithms are a dozen such moves, but hundreds of single steps, where a random walk seldom gets.
//!
//! Runs go on from earlier ones. The hunt keeps one run for each [situation] that it has seen, and
//! prefers those that it has seldom gone on from.

use super::dice::Dice;
use super::meter::Meter;
use super::searches;
use super::verdict::Failure;
use crate::limits::NODES_MAX;
use crate::task::IN_ORDER;
use crate::{Script, Task, script};
use engine::check::shrink::Shrink;
use engine::sim::erased::{Answers, Effects};
use engine::sim::hash::stable_hash;
use engine::sim::script::{Recorded, play};
use engine::sim::sorted::sort_by_key;
use engine::sim::{Choice, CommandCall, MessageId, NodeId, TimerId, World};
use python::Value;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

const REQUESTS_MAX: usize = 8;
const STEPS_MAX: u64 = 400;
/// Runs that are kept to go on from.
const KEPT_MAX: usize = 4_000;
const SHRINK_CALLS: u64 = 100_000;

/// How a hunt plays. No one style finds every kind of bug, so the hunts of a check take turns.
#[derive(Clone, Copy)]
pub struct Style {
    /// Whether it tells runs apart only by the nodes' disks, and goes on from long runs as readily as
    /// from short ones.
    is_deep: bool,
    /// How often, in percent, a node crashes after its own round, and after that of another.
    crashes: (u64, u64),
    /// How often a group is sure to have the node itself, and a round begins with a timeout or a request.
    own_percent: u64,
    wake_percent: u64,
    /// How often an answer arrives twice, and a group has one node less.
    copy_percent: u64,
    /// Whether a run has one request of the first kind, and then only the last kind, which reads. They
    /// have the suggested arguments, so that they meet, and are kept for rounds that can answer them.
    reads_back: bool,
}

const SHALLOW: Style = Style {
    is_deep: false,
    crashes: (0, 0),
    own_percent: 65,
    wake_percent: 20,
    copy_percent: 0,
    reads_back: false,
};
/// For scripts that count answers, and not the nodes that gave them.
pub const COPYING: Style = Style { copy_percent: 40, ..SHALLOW };
/// For tasks where nodes that disagree show only in what a later client reads.
pub const READING: Style = Style { reads_back: true, ..STYLES[2] };
pub const STYLES: [Style; 4] = [
    Style { crashes: (3, 3), ..SHALLOW },
    Style { is_deep: true, crashes: (3, 3), own_percent: 75, wake_percent: 40, ..SHALLOW },
    Style { crashes: (0, 40), own_percent: 75, ..SHALLOW },
    Style { crashes: (30, 0), own_percent: 45, ..SHALLOW },
];

/// Which messages of a link arrive.
#[derive(Clone, Copy)]
enum Pick {
    /// Those of the sender's last step that sent any.
    Newest,
    /// The same, while a copy of each stays on its way.
    NewestCopied,
    All,
    /// One, by its place among them.
    One(u8),
    /// A copy of one.
    Copy(u8),
}

/// A move names no message, so it keeps its sense when moves before it are left out.
#[derive(Clone)]
enum Move {
    Ask(NodeId, CommandCall),
    /// One of the node's timers, by its place among them.
    Fire(NodeId, u8),
    /// A crash, and the restart.
    Crash(NodeId),
    Pass(NodeId, NodeId, Pick),
}

#[derive(Clone)]
struct Game {
    world: World,
    moves: Vec<Move>,
    /// The node that had the last round.
    leading: NodeId,
    /// For each node, the kind of what it last sent to several nodes, and whether it has crashed since.
    phases: [Option<(u16, bool)>; NODES_MAX as usize],
}

struct Table<'a> {
    task: &'a Task,
    effects: Effects,
    /// The steps that were taken, if they are wanted.
    steps: Option<Vec<Recorded>>,
}

impl Table<'_> {
    fn apply(&mut self, game: &mut Game, choice: Choice) {
        let world = &mut game.world;
        if world.check(0).is_none() && world.apply(&choice, &mut self.effects).is_ok() {
            if let [_, .., last] = self.effects.sent() {
                game.phases[last.from.index()] =
                    world.flight(*last).map(|one| (world.algorithm().kind(&*one.payload), false));
            }
            let answers = || self.effects.asked().iter().map(|(_, answer)| *answer).collect();
            if let Some(steps) = &mut self.steps {
                steps.push(Recorded { choice, answers: answers() });
            }
        }
    }

    /// Makes a move, and returns whether anything happened.
    fn make(&mut self, game: &mut Game, one: Move) -> bool {
        let (world, before) = (&game.world, game.world.steps());
        match one {
            Move::Ask(node, ref call) => {
                let choice =
                    Choice::Command { id: world.next_command(node.0), node, call: call.clone() };
                self.apply(game, choice);
            }
            Move::Fire(node, place) => {
                let timers = || world.slot(node).into_iter().flat_map(|slot| slot.timers());
                let timer = timers().nth(usize::from(place) % timers().count().max(1));
                if let Some(id) = timer.map(|timer| TimerId {
                    node,
                    code: timer.code,
                    generation: timer.generation,
                }) {
                    self.apply(game, Choice::Fire(id));
                }
            }
            Move::Crash(node) => {
                self.apply(game, Choice::Crash(node));
                self.apply(game, Choice::Restart(node));
                game.phases[node.index()]
                    .iter_mut()
                    .for_each(|(_, has_crashed)| *has_crashed = true);
            }
            Move::Pass(from, to, pick) => self.pass(game, from, to, pick),
        }
        let has_happened = game.world.steps() > before;
        game.moves.extend(has_happened.then_some(one));
        has_happened
    }

    fn pass(&mut self, game: &mut Game, from: NodeId, to: NodeId, pick: Pick) {
        let link =
            game.world.in_flight_unordered().filter(|one| (one.id.from, one.id.to) == (from, to));
        let mut waiting: Vec<(u64, MessageId)> = link.map(|one| (one.cause, one.id)).collect();
        sort_by_key(&mut waiting, |one| *one);
        let Some(&(newest, _)) = waiting.last() else { return };
        let chosen = match pick {
            Pick::All => 0..waiting.len(),
            Pick::Newest | Pick::NewestCopied => {
                waiting.partition_point(|(cause, _)| *cause < newest)..waiting.len()
            }
            Pick::One(place) | Pick::Copy(place) => {
                let place = usize::from(place) % waiting.len();
                place..place + 1
            }
        };
        let first = if self.task.assumes(IN_ORDER.name) { 0 } else { chosen.start };
        for &(_, id) in &waiting[first..chosen.end] {
            if let Pick::Copy(_) | Pick::NewestCopied = pick {
                self.apply(game, Choice::Duplicate(id));
            }
            self.apply(game, Choice::Deliver(id));
        }
    }
}

/// What tells runs apart for the hunt: how the nodes' durable attributes compare with each other, how
/// many requests are answered, and what modes and phases the nodes are in. It leaves out which node is which.
fn situation(game: &Game, style: Style) -> u64 {
    let nodes: Vec<_> = script::nodes(&game.world).collect();
    let of_node = |node: &&python::Node| {
        let mut ranks: Vec<u8> = Vec::new();
        for (attribute, value) in node.disk.iter() {
            let others = || nodes.iter().filter_map(|other| other.disk.get(attribute));
            ranks.push(others().filter(|other| *other < value).count() as u8);
            if let Value::List(items) = value {
                let lists = || others().filter_map(Value::items);
                ranks.push(lists().filter(|other| other.len() < items.len()).count() as u8);
                ranks.push(lists().filter(|other| items.starts_with(other)).count() as u8);
            }
        }
        if style.is_deep {
            return stable_hash(&ranks);
        }
        let is_mode = |(_, value): &(usize, &Value)| {
            matches!(value, Value::None | Value::Bool(_) | Value::Text(_) | Value::Member(_))
        };
        let modes: Vec<_> = node
            .memory
            .iter()
            .filter(is_mode)
            .map(|(attribute, value)| (attribute as u8, value))
            .collect();
        let phase = game.phases[usize::from(node.id)];
        stable_hash(&(
            ranks,
            modes,
            phase.map(|(kind, has_crashed)| {
                (kind, has_crashed && style.crashes.0 > style.crashes.1)
            }),
        ))
    };
    nodes.iter().map(of_node).fold(answers(&game.world).min(2) as u64, u64::wrapping_add)
}

fn answers(world: &World) -> usize {
    world.operations().iter().filter(|one| one.done.is_some()).count()
}

fn is_waited_for(world: &World, node: NodeId) -> bool {
    world.operations().iter().any(|one| one.node == node && one.done.is_none())
}

struct Hunt<'a> {
    table: Table<'a>,
    dice: Dice,
    style: Style,
}

impl Hunt<'_> {
    /// A bare majority most of the time, with or without the node itself.
    fn group(&mut self, node: NodeId, nodes: u16) -> Vec<NodeId> {
        let mut all: Vec<NodeId> = (0..nodes).map(NodeId).collect();
        self.dice.shuffle(&mut all);
        if self.dice.percent(self.style.own_percent) {
            sort_by_key(&mut all, |one| *one != node);
        }
        // Among an even number, half is the likeliest thing to be taken for a majority.
        let (majority, percent) = (nodes / 2 + 1, if nodes.is_multiple_of(2) { 40 } else { 80 });
        all.truncate(
            if self.dice.percent(percent) {
                majority
            } else {
                self.dice.one_of([nodes / 2, nodes / 2, nodes]).max(1)
            }
            .into(),
        );
        all
    }

    fn copies(&mut self) -> bool {
        self.style.copy_percent > 0 && self.dice.percent(self.style.copy_percent)
    }

    fn pick(&mut self) -> Pick {
        match self.dice.below(100) {
            0..85 => Pick::Newest,
            85..90 => Pick::All,
            90..94 if self.table.task.hunt.duplicates > 0 => Pick::Copy(self.dice.below(256) as u8),
            _ => Pick::One(self.dice.below(256) as u8),
        }
    }

    fn ask(&mut self, game: &mut Game, node: NodeId) -> bool {
        if game.world.operations().len() >= REQUESTS_MAX {
            return false;
        }
        let task = self.table.task;
        let call = match (self.style.reads_back, game.world.operations().len()) {
            (false, _) => self.dice.any_call(task, 0),
            (true, 0) => self.dice.call(task, 0, 100),
            (true, _) => self.dice.call(task, task.requests.len() - 1, 100),
        };
        self.table.make(game, Move::Ask(node, call))
    }

    /// Gives a node something to do: a request, or a timeout.
    fn wake(&mut self, game: &mut Game, node: NodeId) {
        let asks = self.dice.percent(if is_waited_for(&game.world, node) { 10 } else { 50 })
            && !self.style.reads_back;
        let is_awake = (asks && self.ask(game, node)) || self.time_out(game, node);
        if !is_awake {
            self.ask(game, node);
        }
    }

    /// Fires timers of a node until one sends something. Returns whether one did.
    fn time_out(&mut self, game: &mut Game, node: NodeId) -> bool {
        let (first, timers) = (
            self.dice.below(60) as u8,
            game.world.slot(node).map_or(0, |slot| slot.timers().count()),
        );
        (first..).take(timers).any(|place| {
            self.table.make(game, Move::Fire(node, place)) && !self.table.effects.sent().is_empty()
        })
    }

    /// The node's messages reach the group, and mostly their answers come back. Returns whether there were any.
    fn exchange(&mut self, game: &mut Game, node: NodeId, group: &[NodeId]) -> bool {
        let (pick, mut has_reached, mut answering) = (self.pick(), false, Vec::new());
        for &peer in group {
            if self.table.make(game, Move::Pass(node, peer, pick)) {
                has_reached = true;
                // What the node sends to others in reply to itself belongs to the next exchange.
                let sent = self.table.effects.sent();
                let has_answered =
                    !sent.is_empty() && (peer != node || sent.iter().all(|id| id.to == node));
                answering.extend(has_answered.then_some(peer));
            }
        }
        if self.dice.percent(88) {
            // Its own answer goes first, or what the others' answers make it send would hide that.
            sort_by_key(&mut answering, |peer| *peer != node);
            for peer in answering {
                if self.copies() {
                    self.table.make(game, Move::Pass(peer, node, Pick::NewestCopied));
                }
                self.table.make(game, Move::Pass(peer, node, Pick::Newest));
            }
        }
        has_reached
    }

    fn round(&mut self, game: &mut Game) {
        let nodes = game.world.nodes();
        let node = if self.dice.percent(20) { game.leading } else { self.dice.node(nodes) };
        let group = self.group(node, nodes);
        game.leading = node;
        if self.dice.percent(self.style.wake_percent) {
            self.wake(game, node);
        }
        // A long round ends with an answer: what that rests on may be all that has happened.
        let is_long = self.dice.percent(25);
        let before = answers(&game.world);
        if is_long && !is_waited_for(&game.world, node) {
            self.ask(game, node);
        }
        for _ in 0..if is_long { 12 } else { self.dice.one_of([1, 1, 1, 2, 2, 3]) } {
            if answers(&game.world) > before {
                break;
            }
            let group = &group[..group.len() - usize::from(group.len() > 1 && self.copies())];
            if !self.exchange(game, node, group) {
                self.wake(game, node);
                self.exchange(game, node, group);
            }
        }
        // What a node has just learned is what it must not forget.
        for &one in group.iter().filter(|one| **one != node).chain([&node]) {
            if self.table.task.hunt.crashes > 0
                && self.dice.percent(if one == node {
                    self.style.crashes.0
                } else {
                    self.style.crashes.1
                })
            {
                self.table.make(game, Move::Crash(one));
            }
        }
        // Others may have to talk among themselves, or hear of something long past.
        if self.dice.percent(15) {
            for _ in 0..=self.dice.below(4) {
                let (from, to, pick) = (self.dice.node(nodes), self.dice.node(nodes), self.pick());
                self.table.make(game, Move::Pass(from, to, pick));
            }
        }
    }
}

/// Plays rounds on this many nodes while the meter has room. Returns their number, or what they break.
pub fn hunt(
    script: &Script,
    meter: &Meter<'_>,
    nodes: u16,
    style: Style,
    seed: u64,
    rounds_max: u64,
) -> Result<u64, Box<Failure>> {
    let Ok(world) = searches::start(script, nodes) else { return Ok(0) };
    let table = |steps| Table {
        task: script.task(),
        effects: Effects::answering(Answers::Drawn { seed }),
        steps,
    };
    // How many runs are drawn to go on from the best, and how many rounds follow.
    let (drawn, length) = if style.is_deep { (2, 5) } else { (8, 3) };
    let start = Game { world, moves: Vec::new(), leading: NodeId(0), phases: Default::default() };
    let mut hunt = Hunt { table: table(None), dice: Dice::new(seed), style };
    // Each run that is kept, with how often it was gone on from.
    let (mut kept, mut places, mut rounds) = (vec![(start.clone(), 0)], BTreeMap::new(), 0);
    while rounds < rounds_max && meter.has_room() {
        let drawn = (0..drawn).map(|_| hunt.dice.below(kept.len() as u64) as usize);
        let place = drawn
            .min_by_key(|place| {
                4 * kept[*place].1 + if style.is_deep { 0 } else { kept[*place].0.moves.len() }
            })
            .filter(|_| !hunt.dice.percent(5))
            .unwrap_or(0);
        kept[place].1 += 1;
        let mut game = kept[place].0.clone();
        for _ in 0..if place == 0 { 2 * length } else { length } {
            rounds += 1;
            hunt.round(&mut game);
            if game.world.check(0).is_some() {
                match shown(script, &start, game.moves, &|| table(Some(Vec::new()))) {
                    Some(failure) => return Err(Box::new(failure)),
                    None => break,
                }
            }
            if game.world.steps() > STEPS_MAX {
                break;
            }
            match places.entry(situation(&game, style)) {
                Entry::Vacant(new) if kept.len() < KEPT_MAX => {
                    new.insert(kept.len());
                    kept.push((game.clone(), 0));
                }
                Entry::Occupied(known) => {
                    let (old, _) = &mut kept[*known.get()];
                    if game.moves.len() <= old.moves.len() + 2 {
                        *old = game.clone();
                    }
                }
                Entry::Vacant(_) => {}
            }
        }
    }
    Ok(rounds)
}

/// The failure that these moves lead to, with as few moves, and then as few steps, as it takes.
fn shown<'a>(
    script: &Script,
    start: &Game,
    moves: Vec<Move>,
    table: &dyn Fn() -> Table<'a>,
) -> Option<Failure> {
    let replay = |moves: &[Move]| {
        let (mut game, mut table) = (start.clone(), table());
        moves.iter().for_each(|one| _ = table.make(&mut game, one.clone()));
        Some((game.world.check(0)?.0, game.moves, table.steps?))
    };
    let (broken, moves, mut steps) = replay(&moves)?;
    let (meter, mut shrink) = (Meter::new(script, SHRINK_CALLS), Shrink::new(moves, |_| false));
    while let Some(moves) = shrink.candidate().filter(|_| meter.has_room()) {
        let again = replay(&moves).filter(|(again, ..)| *again == broken);
        shrink.tell(again.map(|(_, moves, fewer)| {
            steps = fewer;
            moves
        }));
    }
    let (meter, mut shrink) = (Meter::new(script, SHRINK_CALLS), Shrink::new(steps, |_| false));
    while let Some(steps) = shrink.candidate().filter(|_| meter.has_room()) {
        let played = play(&mut start.world.clone(), &steps, true);
        let shows =
            played.skipped == 0 && played.broken.is_some_and(|(_, again, _)| again == broken);
        shrink.tell(shows.then(|| steps[..played.applied as usize].to_vec()));
    }
    searches::failure(script, start.world.nodes(), shrink.best(), false)
}
