//! Promises of progress, as an algorithm declares them, and the timer that judges each.

use super::{Setting, Standing, fault};
use crate::sim::account::Account;
use crate::sim::{Choice, Flight, NodeId, Status, World};

/// A message counts as a fault if it takes longer than the allowed time divided by this.
const TRIPS: u64 = 10;

/// Whether these nodes can do a job without the others.
type Suffice = fn(&World, &[NodeId]) -> bool;
/// A clause, if its condition holds.
type Reason = fn(&World) -> Option<&'static str>;

/// What a run has lately shown of a job: see [`Liveness::in_vain_when`].
#[derive(Clone, Copy, Debug)]
pub struct Tries {
    /// How often it has been tried since it last succeeded.
    pub count: u32,
    /// The median round trip on the fastest link that was used lately, in microseconds.
    pub fastest_trip_us: u64,
    /// The same on the slowest link.
    pub slowest_trip_us: u64,
}

/// A promise of progress: once the faults have ended, a job is done within a stated time.
///
/// The time starts again with every intervention, every lost message, and every message that takes
/// more than a tenth of it. It does not run out while a node is down or paused, a link is cut, or a
/// message is held, unless [`stuck_when`](Self::stuck_when) gives a reason.
#[derive(Clone, Copy, Debug)]
pub struct Liveness {
    /// Stable name: `leader-elected`.
    pub name: &'static str,
    /// What is promised, as one sentence. The page adds the time.
    pub sentence: &'static str,
    within_us: Setting<u64>,
    /// `None` for [`answers`](Self::answers).
    is_done: Option<fn(&World) -> bool>,
    why: Reason,
    down: Setting<u16>,
    suffice: Option<Suffice>,
    survives_cuts: bool,
    pub(super) behind: Reason,
    pub(super) starved: Reason,
    pub(super) in_vain: fn(&World, Tries) -> Option<&'static str>,
    /// The facts that each stand for one try.
    pub(super) tried: &'static [&'static str],
    /// The facts that stand for a success, where progress is not enough.
    pub(super) done: &'static [&'static str],
    pub(super) progress: &'static [&'static str],
    pub(super) refusals: &'static [&'static str],
    pub(super) holds_up_work: bool,
    pub(super) over: fn(&World) -> bool,
}

impl Liveness {
    /// `is_done` never stays false for longer than `within_us` microseconds without a fault. It is
    /// asked after every step. [`World::cluster`] and [`World::ghost`] give it typed state.
    pub const fn new(
        name: &'static str,
        sentence: &'static str,
        within_us: Setting<u64>,
        is_done: fn(&World) -> bool,
    ) -> Self {
        Liveness { name, sentence, is_done: Some(is_done), ..Self::answers(within_us) }
    }
    /// The promise `requests-answered`: after `within_us` without a fault, each new request is
    /// answered or refused within that time.
    pub const fn answers(within_us: Setting<u64>) -> Self {
        Liveness {
            name: "requests-answered",
            sentence: "Once the cluster has recovered, every new request gets an answer.",
            within_us,
            is_done: None,
            why: |_| None,
            down: |_, _| 0,
            suffice: None,
            survives_cuts: false,
            behind: |_| None,
            starved: |_| None,
            in_vain: |_, _| None,
            tried: &[],
            done: &[],
            progress: &[],
            refusals: &[],
            holds_up_work: false,
            over: |_| false,
        }
    }
    /// Says why the algorithm is stuck by design, as a clause: "the coordinator is down". It is
    /// asked once the time is up, even while a fault lasts, and once the work has stalled.
    pub const fn stuck_when(self, why: fn(&World) -> Option<&'static str>) -> Self {
        Liveness { why, ..self }
    }
    /// The job is done even if this many nodes stay down.
    pub const fn despite_down(self, down: Setting<u16>) -> Self {
        Liveness { down, ..self }
    }
    /// For members that change, where a count of nodes says nothing: the job is done as long as the
    /// running nodes `suffice`. They are given in order. This overrules the count of
    /// [`despite_down`](Self::despite_down), and decides which side of a cut is the majority's.
    pub const fn as_long_as(self, suffice: fn(&World, &[NodeId]) -> bool) -> Self {
        Liveness { suffice: Some(suffice), ..self }
    }
    /// The job is done on the majority's side of a lasting cut. Nodes that are cut off from that side
    /// or paused count as down, so [`despite_down`](Self::despite_down) says how many there may be,
    /// and the promise's functions get a world in which they are.
    pub const fn despite_cut(self) -> Self {
        Liveness { survives_cuts: true, ..self }
    }
    /// Says why no work can get done, as a clause: "there is no leader". It only makes the picture
    /// [wait](crate::sim::Timeline::why_waiting), and recent [successes](Self::succeeds_with) overrule it.
    pub const fn behind_when(self, behind: fn(&World) -> Option<&'static str>) -> Self {
        Liveness { behind, ..self }
    }
    /// Says why some get nothing although others may be served, as a clause: "a client is cut off".
    /// It only makes the picture wait. The others' successes do not overrule it.
    pub const fn starved_when(self, starved: fn(&World) -> Option<&'static str>) -> Self {
        Liveness { starved, ..self }
    }
    /// Says why work that begins and ends does not succeed, as a clause. Each fact in `tried` counts
    /// as one try, and each in `done` as a success. It only makes the picture wait.
    pub const fn in_vain_when(
        self,
        tried: &'static [&'static str],
        done: &'static [&'static str],
        why: fn(&World, Tries) -> Option<&'static str>,
    ) -> Self {
        Liveness { tried, done, in_vain: why, ..self }
    }
    /// The facts that show the job's progress. While the job is open, the picture counts its time
    /// from the last of them. Without this, any request that is carried out counts, which is wrong
    /// where a node can answer one although the job stands still.
    pub const fn moves_with(self, facts: &'static [&'static str]) -> Self {
        Liveness { progress: facts, ..self }
    }
    /// The facts that show a client served. Without this, or those of
    /// [`in_vain_when`](Self::in_vain_when), each fact of [progress](Self::moves_with) is a success.
    pub const fn succeeds_with(self, done: &'static [&'static str]) -> Self {
        Liveness { done, ..self }
    }
    /// The [refusals](crate::sim::Outcome::Refused) that are answers, such as "there is no such key".
    /// Any other that takes time is a failure.
    pub const fn rightly_refusing(self, refusals: &'static [&'static str]) -> Self {
        Liveness { refusals, ..self }
    }
    /// No work gets done while the job stands still, as during an election. So the picture waits as
    /// soon as a fault has left the job to a timer, however much time the promise allows.
    pub const fn holding_up_work(self) -> Self {
        Liveness { holds_up_work: true, ..self }
    }
    /// Says that the job is done and nothing is left to do, as after a decision. The picture then
    /// waits for no node that is missing, unless all are.
    pub const fn over_when(self, over: fn(&World) -> bool) -> Self {
        Liveness { over, ..self }
    }

    /// The time that it allows with the world's settings, in microseconds.
    pub fn within_us(&self, world: &World) -> u64 {
        (self.within_us)(world.params(), world.nodes())
    }
    /// How many nodes may stay down with the world's settings.
    pub fn down_at_most(&self, world: &World) -> u16 {
        (self.down)(world.params(), world.nodes())
    }

    /// Whether it is made [despite a cut](Self::despite_cut).
    pub fn survives_cuts(&self) -> bool {
        self.survives_cuts
    }

    /// The names of the facts by which it tells [tries](Self::in_vain_when),
    /// [successes](Self::succeeds_with), and [progress](Self::moves_with).
    pub fn facts(&self) -> impl Iterator<Item = &'static str> {
        self.tried.iter().chain(self.done).chain(self.progress).copied()
    }

    pub(crate) fn has_changing_members(&self) -> bool {
        self.suffice.is_some()
    }
    /// Whether it is made if only these nodes run. With all of them it is, whatever state they are in.
    pub(crate) fn can_do_with(&self, world: &World, nodes: &[NodeId]) -> bool {
        let missing = usize::from(world.nodes()) - nodes.len();
        match self.suffice {
            Some(suffice) => missing == 0 || suffice(world, nodes),
            None => missing <= usize::from(self.down_at_most(world)),
        }
    }

    /// The side that has to do the job, if one has.
    fn working_side(&self, world: &World) -> Option<Vec<NodeId>> {
        let is_enough = |side: &Vec<NodeId>| self.can_do_with(world, side);
        if self.has_changing_members() {
            fault::sides(world).into_iter().filter(is_enough).max_by_key(Vec::len)
        } else {
            fault::largest_side(world).filter(is_enough)
        }
    }

    pub(super) fn is_about_requests(&self) -> bool {
        self.is_done.is_none()
    }
    pub(super) fn successes(&self) -> &'static [&'static str] {
        if self.done.is_empty() { self.progress } else { self.done }
    }
    /// Its reason to be stuck, on the side that it is about.
    pub(super) fn why_stuck(&self, world: &World) -> Option<&'static str> {
        (self.why)(&world.without(&self.cut_off(world)))
    }

    /// The nodes that it does without: paused, or cut off from the majority's side. None if it makes
    /// no promise under the present cut.
    fn cut_off(&self, world: &World) -> Vec<NodeId> {
        let side = self.survives_cuts.then(|| self.working_side(world)).flatten();
        let Some(side) = side else { return Vec::new() };
        let alive = (0..world.nodes()).map(NodeId).filter(|id| world.status(*id) != Status::Down);
        alive.filter(|node| !side.contains(node)).collect()
    }

    /// Whether more nodes, links, or messages are stopped than the promise covers.
    pub(super) fn is_exceeded(&self, world: &World) -> bool {
        let side = world.without(&self.cut_off(world));
        self.lacks_nodes_or_links(&side) || fault::holds_message(&side)
    }

    fn lacks_nodes_or_links(&self, world: &World) -> bool {
        let count = |status| fault::having(world, status).count();
        if self.has_changing_members() {
            let alive = usize::from(world.nodes()) - count(Status::Down);
            return self.working_side(world).is_none_or(|side| side.len() < alive);
        }
        count(Status::Down) > usize::from(self.down_at_most(world))
            || count(Status::Paused) > 0
            || world.has_cuts()
    }

    fn is_slow(&self, world: &World, flight: &Flight, ends_us: u64) -> bool {
        ends_us.saturating_sub(flight.sent_us) > self.within_us(world) / TRIPS
    }

    /// Whether a fault lasts that the promise does not cover.
    fn is_hindered(&self, world: &World) -> bool {
        self.lacks_nodes_or_links(world)
            || world.in_flight_unordered().any(|flight| self.is_slow(world, flight, flight.ends_us))
    }
}

/// How long a job has been waiting.
#[derive(Clone, Debug, Default)]
pub(super) struct Wait {
    /// The time of the last fault.
    pub(super) calm_us: u64,
    /// Since when the job is open, if it is.
    open_us: Option<u64>,
    /// The nodes that the promise does without.
    cut_off: Vec<NodeId>,
    /// Whether all open requests are at those nodes.
    is_open_outside: bool,
}

impl Wait {
    /// Takes in a step that is about to happen.
    pub(super) fn before(&mut self, of: &Liveness, world: &World, choice: &Choice, by_hand: bool) {
        let now_us = world.now_us();
        let is_fault = match choice {
            // A command is a new job, which gets the whole time. A request has a time of its own.
            Choice::Command { .. } => of.is_done.is_some(),
            _ if by_hand => true,
            Choice::Drop(id)
                if world.status(id.to) != Status::Down && !world.is_cut(id.from, id.to) =>
            {
                true
            }
            Choice::Deliver(id) | Choice::Drop(id) => {
                world.flight(*id).is_some_and(|flight| of.is_slow(world, flight, now_us))
            }
            _ => false,
        };
        if is_fault {
            self.calm_us = now_us;
        }
    }

    /// Takes in a choice that has been applied, in case it has moved the majority's side.
    pub(super) fn note_cut(&mut self, of: &Liveness, world: &World, choice: &Choice) {
        let is_traffic = matches!(choice, Choice::Deliver(_) | Choice::Drop(_) | Choice::Fire(_));
        if of.survives_cuts && (!is_traffic || of.has_changing_members()) {
            self.cut_off = of.cut_off(world);
        }
    }

    /// Takes in the world after a step.
    pub(super) fn after(&mut self, of: &Liveness, world: &World) {
        self.open_us = match of.is_done {
            Some(is_done) => (!is_done(&world.without(&self.cut_off))).then(|| {
                // Customers never let a job be done, so each of their writes counts as its end.
                let written_us = world.account_of_customers().map_or(0, Account::written_us);
                self.open_us.unwrap_or(world.now_us()).max(written_us)
            }),
            None => {
                let from_us = self.calm_us.saturating_add(of.within_us(world));
                let recent = world.operations().iter().rev();
                let recent = recent.take_while(|operation| operation.invoked_us >= from_us);
                let open = recent.filter(|operation| operation.done.is_none());
                let first =
                    open.map(|one| (self.cut_off.contains(&one.node), one.invoked_us)).min();
                self.is_open_outside = first.is_some_and(|(is_outside, _)| is_outside);
                first.map(|(_, invoked_us)| invoked_us)
            }
        };
    }

    /// When the time is up, if the job is open.
    pub(super) fn deadline_us(&self, of: &Liveness, world: &World) -> Option<u64> {
        Some(self.open_us?.max(self.calm_us).saturating_add(of.within_us(world)))
    }

    /// Where the promise stands now. No time runs out in manual mode.
    pub(super) fn standing(&self, of: &Liveness, world: &World, is_manual: bool) -> Standing {
        match self.deadline_us(of, world) {
            None => Standing::Holds,
            Some(deadline_us) if is_manual || world.now_us() <= deadline_us => Standing::Waiting,
            Some(_) => {
                let side = world.without(if self.is_open_outside { &[] } else { &self.cut_off });
                match (of.why)(&side) {
                    None if of.is_hindered(&side) => Standing::Waiting,
                    why => Standing::Stuck { why },
                }
            }
        }
    }
}
