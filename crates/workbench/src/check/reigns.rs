//! Schedules in which leaders take turns, and come back.
//!
//! In a reign, a node wins a majority, does some of its work or none, and is cut off. Clients go on
//! asking it, it reaches too few others, and replies of long ago arrive. The next majority is mostly
//! made of the nodes that have heard the least, so that whatever rests on too few copies is lost.

use super::dice::Dice;
use super::leader::{Habits, Leader};
use super::meter::Meter;
use super::post::{Letter, Move, Post};
use super::temper::{Temper, Work};
use super::verdict::Failure;
use crate::run::SEED;
use crate::script::Judging;
use crate::task::Judge;
use crate::{Script, Task, script};
use engine::check::explorer;
use engine::sim::sorted::sort_by_key;
use engine::sim::{Argument, ArgumentKind, CommandCall, NodeId, Params};

/// The replies of one kind, on one link, that arrive late at a time.
const LATE_MAX: usize = 3;

/// Plays runs on this many nodes while the meter has room. Returns their number, or what one breaks.
pub fn hunt(
    script: &Script,
    meter: &Meter<'_>,
    nodes: u16,
    temper: &Temper,
    lap: u64,
    shrinks: bool,
) -> Result<u64, Box<Failure>> {
    let task = script.task();
    let algorithm = script.judged(Judging::OnlyErrors);
    let Ok(start) = explorer::started(algorithm, nodes, Params::defaults(&[]), SEED) else {
        return Ok(0);
    };
    let habits = Habits::learn(Post::new(task, &start), Dice::new(SEED).call(task, 0, 100));
    // A task's own promises need not be able to judge so many requests.
    let is_of_script = |index: &usize| {
        task.invariants.get(*index).is_none_or(|one| !matches!(one.judge, Judge::FileItself))
    };

    let mut runs = 0;
    for seed in (lap * temper.runs..(lap + 1) * temper.runs).take_while(|_| meter.has_room()) {
        let mut post = Post::new(task, &start);
        let heard = Vec::from_iter((0..nodes).map(NodeId));
        let dice = Dice::new(seed);
        Succession {
            task,
            temper,
            habits: &habits,
            dice,
            nodes: nodes.into(),
            heard,
            straggler: None,
            may_write: true,
        }
        .play(&mut post);
        runs += 1;

        let Some(broken) = post.broken().filter(is_of_script) else { continue };
        if shrinks {
            post = post.shrunk(script, broken);
        }
        if let Some(failure) = post.failure(script).filter(|failure| !failure.is_of_task()) {
            return Err(Box::new(failure));
        }
    }
    Ok(runs)
}

/// The choices of one run.
struct Succession<'a> {
    task: &'static Task,
    temper: &'a Temper,
    habits: &'a Habits,
    dice: Dice,
    nodes: usize,
    /// A candidate that has too few votes, and no part in any reign.
    straggler: Option<NodeId>,
    /// All other nodes, in the order in which they last had a part in a leader's work.
    heard: Vec<NodeId>,
    /// Whether clients may change, in this reign, what is read. A later write hides a lost one.
    may_write: bool,
}

impl<'a> Succession<'a> {
    fn play(&mut self, post: &mut Post) {
        let only_writer = self.dice.one_of(self.temper.writers);
        let reigns = self.dice.one_of([3, 3, 3, 4, 5]).max(only_writer.unwrap_or(0) + 1);
        let mut last = None;
        let mut before_last = None;
        self.dice.shuffle(&mut self.heard);

        for reign in 0..=reigns {
            self.may_write = only_writer.is_none_or(|only| only == reign);
            let returning = before_last.filter(|_| self.dice.percent(self.temper.rivalry_percent));
            let majority = self.majority(returning);
            if reign == 0 && self.temper.has_straggler {
                self.split_vote(post, &majority);
            }

            // A node whose log is behind can't win, but one of its voters can.
            for &node in &majority {
                let voters = Vec::from_iter(majority.iter().copied().filter(|one| *one != node));
                let mut leader = self.leader(post, node);
                if !self.elect(&mut leader, &voters, last) {
                    continue;
                }
                if self.straggler_wins(&mut leader, &majority) {
                    let everyone = self.others(node);
                    return self.read_back(&mut leader, &everyone);
                }
                if reign == reigns {
                    return self.read_back(&mut leader, &voters);
                }

                self.rule(&mut leader, &voters, reign);
                if last != Some(node) {
                    before_last = last.replace(node);
                }
                break;
            }

            if let Some(node) =
                before_last.filter(|_| self.dice.percent(self.temper.unaware_percent))
            {
                let mut unaware = self.leader(post, node);
                unaware.ask(if self.dice.percent(80) { self.read() } else { self.write() });
                self.leak(&mut unaware, &majority);
            }
            self.mishaps(post);
        }
    }

    fn leader<'p>(&mut self, post: &'p mut Post, node: NodeId) -> Leader<'p>
    where
        'a: 'p,
    {
        let mut leader = Leader::new(post, self.habits, node);
        leader.copies_replies =
            self.task.hunt.duplicates > 0 && self.dice.percent(self.temper.leak_percent / 2);
        leader.loses_nothing = self.dice.percent(30);
        leader
    }

    /// A bare majority, with the node that campaigns first at its head.
    fn majority(&mut self, first: Option<NodeId>) -> Vec<NodeId> {
        let mut all = self.heard.clone();
        if !self.dice.percent(self.temper.rivalry_percent) {
            self.dice.shuffle(&mut all);
        }
        sort_by_key(&mut all, |one| Some(*one) != first);
        all.truncate(self.nodes / 2 + 1);
        all
    }

    /// All other nodes, in any order.
    fn others(&mut self, node: NodeId) -> Vec<NodeId> {
        let mut others = self.outside(&[node]);
        self.dice.shuffle(&mut others);
        others
    }

    fn outside(&self, group: &[NodeId]) -> Vec<NodeId> {
        self.heard.iter().copied().filter(|one| !group.contains(one)).collect()
    }

    fn note_heard(&mut self, leader: NodeId, group: &[NodeId]) {
        self.heard.retain(|one| *one != leader && !group.contains(one));
        self.heard.extend(group);
        self.heard.push(leader);
    }

    /// A request of the last kind. If there are others, it has the suggested arguments.
    fn read(&mut self) -> CommandCall {
        let last = self.task.requests.len() - 1;
        self.dice.call(self.task, last, if last == 0 { 0 } else { 100 })
    }

    /// A request that changes what is read, if this reign may do that.
    fn write(&mut self) -> CommandCall {
        self.change(self.may_write)
    }

    /// A request of another kind than the last. An argument that both take is a key: it is the one that
    /// is read, or another. Without a key, only a read leaves alone what is read.
    fn change(&mut self, is_read_later: bool) -> CommandCall {
        let requests = self.task.requests;
        let last = requests.len() - 1;
        let keys = requests[last].spec.arguments;
        if last == 0 || (keys.is_empty() && !is_read_later) {
            return self.read();
        }

        let is_first_kind = !is_read_later || self.dice.percent(80);
        let kind = if is_first_kind { 0 } else { self.dice.below(last as u64) as usize };
        let mut call = self.dice.call(self.task, kind, 0);
        for (argument, own) in call.arguments.iter_mut().zip(requests[kind].spec.arguments) {
            if let (_, ArgumentKind::Number { default, max, .. }) = *own
                && keys.contains(own)
            {
                *argument = Argument::Number(if is_read_later { default } else { max });
            }
        }
        call
    }

    fn elect(&mut self, leader: &mut Leader<'_>, voters: &[NodeId], last: Option<NodeId>) -> bool {
        // The last leader's campaign tells it of that term, and of nothing that was written in it.
        let missed = last.map(|last| leader.waiting(last, leader.node, 0)).unwrap_or_default();
        let news = missed.into_iter().rfind(|letter| self.habits.is_canvassing(letter));
        if let Some(letter) = news.filter(|_| self.dice.percent(self.temper.rivalry_percent)) {
            leader.hear(letter);
        }

        let began = leader.post.now();
        if self.dice.percent(self.temper.mishap_percent)
            && leader.time_out()
            && !leader.is_deciding()
        {
            self.hear_old_replies(leader, began);
            if leader.is_deciding() {
                return true;
            }
        }
        leader.campaign(voters, &self.write())
    }

    /// A node outside the majority campaigns too, and reaches only the others that are outside it.
    fn split_vote(&mut self, post: &mut Post, majority: &[NodeId]) {
        let mut minority = self.outside(majority);
        let Some(node) = minority.pop() else { return };
        self.heard.retain(|one| *one != node);
        self.straggler = Some(node);

        let mut straggler = self.leader(post, node);
        if !straggler.time_out() {
            straggler.ask(self.write());
        }
        straggler.exchange(&minority);
    }

    /// The straggler's old requests for votes arrive, just after a leader has won. If it wins too, it
    /// gets a burst, and takes part again.
    fn straggler_wins(&mut self, leader: &mut Leader<'_>, majority: &[NodeId]) -> bool {
        let Some(node) = self.straggler else { return false };
        if self.dice.percent(70) {
            leader.tell(&self.outside(majority));
        }
        self.mishaps(leader.post);

        let mut straggler = self.leader(leader.post, node);
        let arrival = if self.task.hunt.duplicates > 0 { Move::DeliverCopy } else { Move::Deliver };
        for &peer in &self.heard {
            let began = straggler.post.now();
            let mut old = straggler.waiting(node, peer, 0).into_iter();
            if let Some(letter) = old.rfind(|letter| self.habits.is_canvassing(letter)) {
                straggler.post.make(arrival(letter));
            }
            straggler.hear_from(peer, began);
        }
        if !straggler.is_deciding() {
            return false;
        }

        self.may_write = true;
        self.burst(&mut straggler, 2);
        self.heard.push(node);
        true
    }

    fn rule(&mut self, leader: &mut Leader<'_>, voters: &[NodeId], reign: u8) {
        let is_with_everyone = self.dice.percent(self.temper.everyone_percent);
        let mut group = if is_with_everyone { self.others(leader.node) } else { voters.to_vec() };

        let work = if reign < 2 { self.temper.early_work } else { self.temper.later_work };
        match self.dice.one_of(work) {
            Work::Nothing => group.clear(),
            Work::Little => {
                for _ in 0..=self.dice.below(3) {
                    leader.exchange(&group);
                }
            }
            Work::FirstResult => {
                let before = script::results(&leader.post.world);
                leader.work(&group, &|leader| script::results(&leader.post.world) > before);
            }
            Work::Requests => {
                leader.serve(&group, self.write());
                for _ in 0..self.dice.one_of([0, 0, 1, 1, 3]) {
                    leader.serve(&group, self.read());
                }
            }
        }
        self.note_heard(leader.node, &group);

        let burst = match reign {
            0 => self.dice.one_of(self.temper.first_bursts),
            _ => self.dice.one_of(self.temper.later_bursts),
        };
        self.burst(leader, burst);
        self.leak(leader, &[]);
    }

    /// An open write explains any read of its value, so only the two ends of a burst are read later.
    fn burst(&mut self, leader: &mut Leader<'_>, count: usize) {
        for place in 0..count {
            let is_end = place == 0 || place + 1 == count;
            leader.ask(self.change(is_end && self.may_write));
        }
        if self.dice.percent(self.temper.unaware_percent / 2) {
            leader.ask(self.read());
        }
    }

    /// A leader that is cut off reaches too few nodes, or gets no reply in time. Then old replies arrive.
    /// It reaches none of those that are `informed` of its successor.
    fn leak(&mut self, leader: &mut Leader<'_>, informed: &[NodeId]) {
        let began = leader.post.now();

        if self.dice.percent(self.temper.leak_percent) {
            let too_few = (self.nodes / 2).saturating_sub(1);
            let mut group = self.others(leader.node);
            group.retain(|one| !informed.contains(one));
            group.truncate(too_few.max(1));

            leader.beat();
            if too_few > 0 && self.dice.percent(70) {
                for _ in 0..self.dice.one_of([1, 3, 3]) {
                    leader.exchange(&group);
                }
                leader.beat();
            }
            leader.tell(&group);
            if informed.is_empty() {
                self.note_heard(leader.node, &group);
            }
        }

        if self.dice.percent(self.temper.leak_percent) {
            self.hear_old_replies(leader, began);
        }
    }

    /// Replies from before the move `until` arrive, and where the task allows it, may do so again.
    fn hear_old_replies(&mut self, leader: &mut Leader<'_>, until: usize) {
        leader.copies_replies = self.task.hunt.duplicates > 0;

        for peer in self.others(leader.node) {
            let mut old = leader.waiting(peer, leader.node, 0);
            old.retain(|one| one.cause < until && one.is_reply && !self.habits.is_of_leader(one));
            self.dice.shuffle(&mut old);

            let mut late: Vec<Letter> = Vec::new();
            for letter in old {
                if late.iter().filter(|one| one.kind == letter.kind).count() < LATE_MAX {
                    late.push(letter);
                }
            }
            // The oldest go first: a later one may tell the node that it was deposed.
            sort_by_key(&mut late, |letter| letter.cause);
            late.into_iter().for_each(|letter| leader.hear(letter));
        }
    }

    /// The last leader shows what has survived, and tells everyone.
    fn read_back(&mut self, leader: &mut Leader<'_>, voters: &[NodeId]) {
        leader.serve(voters, self.read());

        let others = self.others(leader.node);
        leader.beat();
        for _ in 0..self.dice.one_of([1, 2, 4]) {
            leader.exchange(&others);
        }
        if self.task.requests.len() > 1 {
            leader.serve(voters, self.read());
        }
    }

    fn mishaps(&mut self, post: &mut Post) {
        for node in self.heard.clone() {
            if self.dice.percent(self.temper.mishap_percent) {
                let sender = self.dice.node(post.world.nodes());
                let old = post.waiting(sender, node, 0);
                let place = self.dice.below(old.len().max(1) as u64) as usize;
                if let Some(&letter) = old.get(place) {
                    post.make(Move::Deliver(letter));
                }
            }
            if self.task.hunt.crashes > 0 && self.dice.percent(self.temper.mishap_percent) {
                post.make(Move::Crash(node));
            }
        }
    }
}
