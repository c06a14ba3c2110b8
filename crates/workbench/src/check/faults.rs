//! The timed runs: requests and the faults that the task allows, then a repair, after which all that
//! is promised must get done.

use super::LARGE;
use super::dice::Dice;
use super::meter::Meter;
use super::player::{FEW_REQUESTS, Flawed, Player, Stop, Subject};
use crate::task::{ANSWERED, IN_ORDER, NO_COPIES, NO_LOSS};
use crate::{Run, Task};
use engine::check::adversary::Timed;
use engine::sim::Intervention::{self, Do};
use engine::sim::{Choice, CommandCall, CommandId, MessageId, NodeId, Status};

/// How long after its sending a message is hit: before any arrives.
const HIT_US: u64 = 10_000;
const HITS_MAX: u32 = 120;
/// Requests that follow an answer at once, in one run.
const PROMPT_MAX: u64 = 6;
const DELAY: u64 = 3;
/// How long the last request of a run is waited for.
const ANSWER_US: u64 = 2_000_000;
/// How long nodes get to learn of a new leader before old messages of the last one arrive.
const CATCH_UP_US: u64 = 400_000;
/// A message that is held back arrives up to this much later still.
const LATER_MS: u64 = 1_000;
/// How long the faults of a short run last at most, in milliseconds.
const SPANS_MS: [u64; 3] = [200, 700, 2_000];
/// How long a long fault lasts, in seconds.
const LONG_S: [u64; 8] = [4, 8, 8, 20, 20, 45, 100, 300];
/// The events, and the waiting messages, at which a long fault or a long series of requests ends
/// early. A script with frequent timers has then tried as often as others do in minutes.
const BUSY: (u64, usize) = (20_000, 4_000);

/// A kind of timed run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Course {
    /// A few requests and many faults, within seconds.
    Short,
    /// The same on the cluster of the medals.
    Large,
    /// A fault of up to minutes, and requests and messages that come again after it.
    Long,
    /// Hundreds of requests.
    Many,
    /// One fault after another at the node that leads, or one at a node that has just answered.
    Series,
}

/// How a run has ended.
pub enum Ending {
    Kept,
    /// It reached a limit, and so shows nothing.
    Spent,
    Flawed(Box<Flawed>),
}

impl Ending {
    /// Lets a run settle, unless it has stopped already.
    pub fn of(mut player: Player<'_>, played: Result<(), Stop>) -> Self {
        match played.and_then(|()| player.settle()) {
            Ok(()) => Ending::Kept,
            Err(stop) => {
                player.flawed(stop).map_or(Ending::Spent, |flawed| Ending::Flawed(Box::new(flawed)))
            }
        }
    }
}

/// Plays the run with this number. The first short one is the task's example, without faults.
pub fn run(subject: &Subject, meter: &Meter<'_>, course: Course, number: u64) -> Ending {
    let (task, example) = (subject.script.task(), subject.script.example());
    // No two runs share a seed.
    let mut dice =
        Dice::new(if course == Course::Series { !number } else { number << 2 | course as u64 });
    let nodes = match course {
        Course::Large => LARGE,
        // A failure is easiest to follow at the usual size.
        Course::Short if number < 30 => example.nodes,
        Course::Series => task.sizes().cycle().nth(number as usize).unwrap_or(example.nodes),
        _ => dice.size(task),
    };
    let is_lazy = course == Course::Many && task.requests_max > FEW_REQUESTS as u64;
    let run = Run { seed: example.seed + number, nodes, ..example };
    let Some(mut player) = Player::new(subject, meter, &run, is_lazy) else { return Ending::Spent };
    player.excuses_amounts = matches!(course, Course::Large | Course::Many);
    let mut chaos = Chaos { task, player, dice, plan: Vec::new() };
    let played = chaos.wait(0).and_then(|_| match course {
        Course::Short if number == 0 => run
            .journal
            .into_iter()
            .try_for_each(|entry| chaos.player.act(entry.at.time_us, entry.what)),
        Course::Short | Course::Large => chaos.short(),
        // The first ones are brief, since that makes a failure easier to watch.
        Course::Long => chaos.long(if number < 20 { 8 } else { u64::MAX }),
        Course::Many => chaos.many(),
        Course::Series if number % 4 == 3 => chaos.last_word(),
        Course::Series => chaos.series(),
    });
    Ending::of(chaos.player, played)
}

fn asking(node: NodeId, call: CommandCall) -> Intervention {
    Do(Choice::Command { id: CommandId { client: node.0, k: 0 }, node, call })
}

struct Chaos<'a> {
    task: &'static Task,
    player: Player<'a>,
    dice: Dice,
    /// What is still to be done, the latest first.
    plan: Vec<Timed>,
}

impl Chaos<'_> {
    fn node(&mut self) -> NodeId {
        self.dice.node(self.player.clock.world().nodes())
    }

    fn put(&mut self, time_us: u64, what: Intervention) {
        let place = self.plan.partition_point(|(later_us, _)| *later_us > time_us);
        self.plan.insert(place, (time_us, what));
    }

    /// A moment within this many milliseconds from now.
    fn within(&mut self, span_ms: u64) -> u64 {
        self.player.now_us() + (1 + self.dice.below(span_ms)) * 1_000
    }

    fn plan_requests(&mut self, count: u64, span_ms: u64) {
        for _ in 0..count {
            let (time_us, node, call) =
                (self.within(span_ms), self.node(), self.dice.any_call(self.task, 25));
            self.put(time_us, asking(node, call));
        }
    }

    /// The first kind of request at every node, soon, and mostly with the same arguments.
    fn plan_all_asking(&mut self) {
        let usual_percent = self.dice.one_of([0, 90, 100]);
        for node in self.player.nodes() {
            let (time_us, call) = (self.within(60), self.dice.call(self.task, 0, usual_percent));
            self.put(time_us, asking(node, call));
        }
    }

    fn short(&mut self) -> Result<(), Stop> {
        let (span_ms, count) = (self.dice.one_of(SPANS_MS), 2 + self.dice.below(9));
        if self.player.clock.world().nodes() < LARGE && self.dice.percent(15) {
            self.plan_all_asking();
        }
        self.plan_requests(count, span_ms);
        for _ in 0..self.dice.below(4) {
            self.plan_fault(span_ms);
        }
        let percent = self.dice.one_of([0, 10, 30, 60, 100]);
        self.disturb(span_ms * 1_000 + 600_000, percent)?;
        self.finish()
    }

    fn long(&mut self, seconds_max: u64) -> Result<(), Stop> {
        let (span_ms, count) = (self.dice.one_of([60, 200, 600]), self.dice.below(4));
        if self.dice.percent(40) {
            self.plan_all_asking()
        } else {
            self.plan_requests(1 + count, span_ms)
        }
        let lasts_us = self.dice.one_of(LONG_S).min(seconds_max) * 1_000_000;
        // The fault begins in the middle of the work, and some messages are kept until after it.
        let begins_us = self.within(span_ms + 150);
        let late_percent = self.dice.one_of([0, 0, 15, 50]);
        while self.follow(begins_us)? {
            let sent: Vec<MessageId> = self.player.clock.sent().map(|flight| flight.id).collect();
            for id in sent {
                if self.plan.len() < 20 && self.dice.percent(late_percent) {
                    self.hold_back(id, lasts_us);
                }
            }
        }
        for _ in 0..self.dice.one_of([0, 1, 1, 1, 1, 2]) {
            let (begin, end) = self.fault();
            self.put(begins_us, Do(begin));
            self.put(begins_us + lasts_us, Do(end));
        }
        let count = self.dice.below(3);
        self.plan_requests(count, 1_000);
        let is_calm = self.wait(begins_us + lasts_us - HIT_US)?;
        if self.dice.percent(50) {
            self.ask_all()?;
        }
        self.plan.clear();
        self.repair()?;
        if is_calm {
            self.wait(self.player.now_us() + 1_500_000)?;
        }
        self.player.settle()?;
        self.ask_as_before()?;
        self.player.settle()?;
        self.ask_all()
    }

    fn many(&mut self) -> Result<(), Stop> {
        let (count, gap_ms) = (self.task.requests_max, self.dice.one_of([1, 20, 200]));
        let (favorite, favorite_percent) = (self.node(), self.dice.one_of([0, 90]));
        for _ in 0..self.dice.below(4) {
            self.plan_fault(count * gap_ms / 2);
        }
        for asked in 0..count {
            let node = if self.dice.percent(favorite_percent) { favorite } else { self.node() };
            let call = if self.dice.percent(70) {
                self.dice.call(self.task, 0, 0)
            } else {
                self.dice.any_call(self.task, 0)
            };
            let time_us = self.within(gap_ms);
            self.put(time_us, asking(node, call));
            // Clients slow down while their requests pile up.
            let recent = self.player.clock.world().operations().iter().rev().take(8);
            let is_behind = recent.filter(|one| one.done.is_none()).count() > 3;
            if !self.wait(time_us + if is_behind { 300_000 } else { 0 })? {
                break;
            }
            if asked % 100 == 50 {
                self.player.catch_up()?;
            }
        }
        self.finish()
    }

    fn series(&mut self) -> Result<(), Stop> {
        let (span_ms, mut leading) = (self.dice.one_of([700, 1_200]), self.node());
        for turn in 0..self.dice.one_of([2, 2, 3, 4]) {
            let (ends_us, other) = (self.player.now_us() + 1_000 * span_ms, self.node());
            self.depose(leading, turn == 0);
            for node in [leading, leading, other] {
                let (time_us, call) = (self.within(span_ms / 4), self.dice.any_call(self.task, 25));
                self.put(time_us, asking(node, call));
            }
            // The node that most often sends to several is taken to lead next.
            let mut counts = vec![0; self.player.nodes().count()];
            while self.follow(ends_us)? && self.player.clock.world().steps() <= BUSY.0 {
                let sent: Vec<MessageId> =
                    self.player.clock.sent().map(|flight| flight.id).collect();
                if let [_, id, ..] = sent[..] {
                    counts[id.from.index()] += 1;
                }
                for id in sent {
                    if id.from == leading && self.plan.len() < 20 && self.dice.percent(30) {
                        self.hold_back(id, ends_us + CATCH_UP_US - self.player.now_us());
                    }
                }
            }
            let count = |one: &NodeId| counts[one.index()];
            leading = self.player.nodes().max_by_key(count).unwrap_or(leading);
        }
        self.repair()?;
        self.wait(self.player.now_us() + CATCH_UP_US + LATER_MS * 1_000)?;
        self.finish()
    }

    /// Cuts a node off, mostly along with as many others as make no majority, or lets it crash.
    fn depose(&mut self, node: NodeId, is_first: bool) {
        let (now_us, nodes) = (self.player.now_us(), self.player.clock.world().nodes());
        if self.task.assumes(NO_LOSS.name) || (!is_first && self.dice.percent(25)) {
            self.put(now_us, Do(Choice::Crash(node)));
            return self.put(now_us + HIT_US, Do(Choice::Restart(node)));
        }
        let count = self.dice.one_of([1, nodes / 2, nodes / 2, nodes / 2]).max(1);
        let turned = nodes - node.0 + self.dice.node(count).0;
        let groups = (0..nodes).map(|one| ((one + turned) % nodes < count).into()).collect();
        self.put(now_us, Do(Choice::Partition(groups)));
    }

    /// A node answers one more request, and fails before it can tell anyone else. No later request
    /// helps the others to find out.
    fn last_word(&mut self) -> Result<(), Stop> {
        self.ask_all()?;
        self.player.settle()?;
        let (node, place) = (self.node(), self.player.clock.world().operations().len());
        let (request, until_us) =
            (asking(node, self.dice.call(self.task, 0, 0)), self.within(1) + ANSWER_US);
        self.player.act(self.player.now_us() + HIT_US, request)?;
        let is_open = |chaos: &Self| {
            chaos.player.clock.world().operations().get(place).is_some_and(|one| one.done.is_none())
        };
        while is_open(self) && self.follow(until_us)? {}
        let sent: Vec<MessageId> = self.player.clock.sent().map(|flight| flight.id).collect();
        sent.into_iter().for_each(|id| self.hit(id, 0));
        let now_us = self.player.now_us();
        self.put(now_us + HIT_US, Do(Choice::Crash(node)));
        self.wait(now_us + 2 * HIT_US)?;
        self.finish()
    }

    fn finish(&mut self) -> Result<(), Stop> {
        self.repair()?;
        self.player.settle()?;
        self.ask_all()
    }

    /// The beginning and the end of a fault.
    fn fault(&mut self) -> (Choice, Choice) {
        let (node, other) = (self.node(), self.node());
        let may_cut = !self.task.assumes(NO_LOSS.name);
        let apart = |is_out: &mut dyn FnMut(NodeId) -> bool,
                     nodes: &mut dyn Iterator<Item = NodeId>| {
            (Choice::Partition(nodes.map(|one| u8::from(is_out(one))).collect()), Choice::Heal)
        };
        let nodes = &mut self.player.nodes();
        match self.dice.below(8) {
            0 => (Choice::Pause(node), Choice::Resume(node)),
            1 | 2 if may_cut => apart(&mut |one| one == node, nodes),
            3 if may_cut => apart(&mut |_| self.dice.percent(50), nodes),
            4 if may_cut && node != other => {
                (Choice::Cut { from: node, to: other }, Choice::Mend { from: node, to: other })
            }
            _ if self.keeps_promises(&Do(Choice::Crash(node))) && self.dice.percent(85) => {
                (Choice::Crash(node), Choice::Restart(node))
            }
            _ if may_cut => apart(&mut |one| one == node, nodes),
            _ => (Choice::Pause(node), Choice::Resume(node)),
        }
    }

    fn plan_fault(&mut self, span_ms: u64) {
        let ((begin, end), begins_us) = (self.fault(), self.within(span_ms));
        let ends_us = begins_us + (1 + self.dice.below(span_ms)) * 1_000;
        self.put(begins_us, Do(begin));
        self.put(ends_us, Do(end));
    }

    /// Plays the next event or step of the plan, if one is due by then. Returns whether a node may have acted.
    fn follow(&mut self, until_us: u64) -> Result<bool, Stop> {
        loop {
            let due_us = self.plan.last().map_or(u64::MAX, |(time_us, _)| *time_us);
            if self.player.step(until_us.min(due_us))? {
                return Ok(true);
            }
            let Some((time_us, what)) = self.plan.pop_if(|_| due_us <= until_us) else {
                return Ok(false);
            };
            let (is_choice, steps) = (
                matches!(&what, Do(choice) if !matches!(choice, Choice::Duplicate(_))),
                self.player.clock.world().steps(),
            );
            if self.keeps_promises(&what) {
                self.player.act(time_us, what)?;
            }
            if is_choice && self.player.clock.world().steps() > steps {
                return Ok(true);
            }
        }
    }

    /// Follows the plan until then, unless the run gets too busy. Returns whether it got there.
    fn wait(&mut self, until_us: u64) -> Result<bool, Stop> {
        while self.follow(until_us)? {
            let world = self.player.clock.world();
            if world.steps() > BUSY.0
                || (world.steps().is_multiple_of(256)
                    && world.in_flight_unordered().count() > BUSY.1)
            {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Follows the plan, and hits this share of the messages.
    fn disturb(&mut self, until_us: u64, percent: u64) -> Result<(), Stop> {
        let (mut hits, favorite) = (0, self.dice.below(4));
        // The directions that are slow throughout, a byte for each sender: any, or all from one node.
        let slow_links = match self.dice.below(4) {
            0 => self.dice.below(u64::MAX),
            1 => 0xff << (8 * (self.node().0 % 8)),
            _ => 0,
        };
        let is_slow = |id: MessageId| {
            id.from != id.to && (slow_links >> (8 * (id.from.0 % 8) + id.to.0 % 8)) & 1 == 1
        };
        let (mut answers, mut prompt) = (0, self.dice.below(2) * PROMPT_MAX);
        while self.follow(until_us)? && self.player.clock.world().steps() <= BUSY.0 {
            // What a node has acknowledged too soon shows only to a client who asks right away.
            let operations = self.player.clock.world().operations();
            let answered = operations.iter().filter(|one| one.done.is_some()).count();
            if std::mem::replace(&mut answers, answered) < answered && prompt > 0 {
                prompt -= 1;
                let node = self.node();
                let request = self.reading(node);
                self.put(self.player.now_us() + HIT_US, request);
            }
            let sent: Vec<MessageId> = self.player.clock.sent().map(|flight| flight.id).collect();
            for id in sent {
                if hits < HITS_MAX && (is_slow(id) || self.dice.percent(percent)) {
                    hits += 1;
                    let kind = if self.dice.percent(50) { favorite } else { self.dice.below(4) };
                    self.hit(id, if is_slow(id) { DELAY } else { kind });
                }
            }
        }
        Ok(())
    }

    /// Loses, copies, or delays a message, by a `kind` up to [`DELAY`].
    fn hit(&mut self, id: MessageId, kind: u64) {
        let what = match kind {
            0 | 1 if !self.task.assumes(NO_LOSS.name) => Do(Choice::Drop(id)),
            2 if !self.task.assumes(NO_COPIES.name) => Do(Choice::Duplicate(id)),
            _ if self.task.assumes(IN_ORDER.name) => return,
            _ => Intervention::Delay { message: id, by_us: (1 + self.dice.below(8)) * 100_000 },
        };
        self.put(self.player.now_us() + HIT_US, what);
    }

    /// Lets a copy of a message, or else the message itself, arrive a little more than this much later.
    fn hold_back(&mut self, id: MessageId, by_us: u64) {
        if self.task.assumes(IN_ORDER.name) {
            return;
        }
        let (now_us, copies) = (self.player.now_us(), !self.task.assumes(NO_COPIES.name));
        let message = MessageId { copy: copies.into(), ..id };
        if copies {
            self.put(now_us + HIT_US / 2, Do(Choice::Duplicate(id)));
        }
        let by_us = by_us + 1_000 * self.dice.below(LATER_MS);
        self.put(now_us + HIT_US, Intervention::Delay { message, by_us });
    }

    /// Whether answers would still be promised after this.
    fn keeps_promises(&self, what: &Intervention) -> bool {
        if !matches!(what, Do(Choice::Crash(_) | Choice::Pause(_))) {
            return true;
        }
        let mut trial = self.player.clock.clone();
        trial.intervene(what, None).is_ok()
            && trial.lapses().iter().all(|lapse| lapse.promise != ANSWERED)
    }

    /// Ends all faults. Where a majority is enough, one node may stay down.
    fn repair(&mut self) -> Result<(), Stop> {
        let (now_us, world) = (self.player.now_us(), self.player.clock.world());
        let mut may_stay_down = self.task.needs_only_majority && self.dice.percent(50);
        if self.player.nodes().any(|from| self.player.nodes().any(|to| world.is_cut(from, to))) {
            self.player.act(now_us, Do(Choice::Heal))?;
        }
        for node in self.player.nodes() {
            match self.player.clock.world().status(node) {
                Status::Down if std::mem::take(&mut may_stay_down) => {}
                Status::Down => self.player.act(now_us, Do(Choice::Restart(node)))?,
                Status::Paused => self.player.act(now_us, Do(Choice::Resume(node)))?,
                Status::Up => {}
            }
        }
        Ok(())
    }

    /// The task's last kind of request, which is the one that reads.
    fn reading(&mut self, node: NodeId) -> Intervention {
        asking(node, self.dice.call(self.task, self.task.requests.len() - 1, 25))
    }

    fn ask_all(&mut self) -> Result<(), Stop> {
        for node in self.player.nodes() {
            let request = self.reading(node);
            self.player.act(self.player.now_us() + HIT_US, request)?;
        }
        Ok(())
    }

    /// Clients ask for the first things again, at any node.
    fn ask_as_before(&mut self) -> Result<(), Stop> {
        let first = self.player.clock.world().operations().iter().take(2);
        for call in first.map(|one| one.call.clone()).collect::<Vec<_>>() {
            let request = asking(self.node(), call);
            self.player.act(self.player.now_us() + HIT_US, request)?;
        }
        Ok(())
    }
}
