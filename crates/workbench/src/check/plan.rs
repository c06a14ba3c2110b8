//! The parts of a check. Each has its own seeds and bounds, and its finding depends on no other, so
//! any number of cores can share them.

use super::Pass;
use super::cost::{Cost, Spread};
use super::faults::{self, Course, Ending};
use super::meter::{Meter, WORK_PER_CALL};
use super::player::{Flawed, Subject};
use super::rounds::{COPYING, READING, STYLES, Style};
use super::temper::{HASTY, LINGERING, MIXED, SPLIT, Temper, UNAWARE};
use super::verdict::{Failure, Search};
use super::{reigns, rounds, searches, written};
use crate::run::SEED;
use crate::{Script, Task};
use engine::check::adversary::{self, Adversary};
use engine::check::explorer::hunt::Phase;
use serde::{Deserialize, Serialize};

/// How often a full check goes through the kinds of work.
pub const LAPS: u8 = 8;
/// What each lap tries.
const WALKS: u32 = 1_000;
const ATTACKS: u64 = 190;
const ROUNDS: u64 = 20_000;
const SUCCESSION_CALLS: u64 = 25_000;
/// A workload's runs are never left out, so this bounds only their work.
const WRITTEN_CALLS: u64 = 200_000;
/// Walks that look for a shorter way to what another run has shown.
const WALKS_FOR_SHORTER: u32 = 1_500;
/// The fuel after which a hunt or the search ends early. They call a handler once for each state of a node.
const HUNT_FUEL: u64 = 6_000_000;
const SEARCH_FUEL: u64 = 30_000_000;
/// Steps of a hunt or a search between two looks at its fuel.
const SLICE: u32 = 200;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    Timed(Course),
    /// A share of the runs of the task's workload.
    Written,
    Hunt,
    Adversary,
    /// With this many nodes.
    Rounds(u16),
    /// Rounds in which answers often arrive twice.
    Copies,
    /// Rounds in which clients read back what was written.
    Reads,
    /// Leaders that take turns, among this many nodes.
    Reigns(u16, &'static Temper),
    Search,
    Measure,
    /// Whether there was anything to check. It ends the first lap, since errors are worth finding anyway.
    Promises,
}

impl Kind {
    /// See [`Progress::stage`](super::Progress::stage).
    pub fn stage(self) -> u8 {
        match self {
            Kind::Timed(_) | Kind::Written => 1,
            Kind::Hunt
            | Kind::Adversary
            | Kind::Rounds(_)
            | Kind::Copies
            | Kind::Reads
            | Kind::Reigns(..) => 2,
            Kind::Search | Kind::Measure | Kind::Promises => 3,
        }
    }
}

fn has_durable_quorums(task: &Task) -> bool {
    task.needs_only_majority && task.hunt.crashes > 0
}

/// The first lap has every temper. Some bugs need five nodes, where a minority has more than one.
fn reigns_of(task: &Task, lap: u8) -> Vec<Kind> {
    let usual = |temper| Kind::Reigns(task.nodes.1, temper);
    let five = |temper| Kind::Reigns(5.clamp(task.nodes.0, task.nodes.2), temper);
    let mut kinds = match lap {
        _ if !task.needs_only_majority => Vec::new(),
        0 => vec![
            usual(&UNAWARE),
            five(&UNAWARE),
            usual(&HASTY),
            five(&HASTY),
            five(&LINGERING),
            five(&SPLIT),
            usual(&MIXED),
            five(&MIXED),
        ],
        2 | 6 => vec![usual(&HASTY), five(&LINGERING), usual(&UNAWARE)],
        4 => vec![five(&SPLIT), five(&LINGERING), usual(&MIXED)],
        _ => Vec::new(),
    };
    kinds.dedup();
    kinds
}

/// The parts in the order in which their findings count, each with its lap. The first lap has every kind.
pub fn parts(task: &Task, laps: u8) -> Vec<(Kind, u8)> {
    if task.workload.is_some() {
        let written = (0..laps).map(|lap| (Kind::Written, lap));
        return written.chain([(Kind::Measure, 0)]).collect();
    }

    let (sizes, mut all) = (task.sizes(), Vec::new());
    let (rounds, other_styles) = (Kind::Rounds(task.nodes.1), 1..STYLES.len() as u8);
    for lap in 0..laps {
        // Rounds find most of what the first lap misses, so each other style has its turn right after it.
        if lap == 1 {
            all.extend(other_styles.clone().map(|lap| (rounds, lap)));
        }
        let kinds = [
            Kind::Timed(Course::Short),
            Kind::Hunt,
            Kind::Timed(Course::Long),
            Kind::Timed(Course::Many),
            Kind::Adversary,
        ];
        all.extend(kinds.map(|kind| (kind, lap)));
        all.extend((!other_styles.contains(&lap)).then_some((rounds, lap)));
        // Bugs of a few exact steps are easiest to hit among few nodes, but some need one or two more.
        let more = task.nodes.1 + 1 + u16::from(lap / 4);
        all.extend(
            (lap.is_multiple_of(2) && sizes.contains(&more)).then_some((Kind::Rounds(more), lap)),
        );
        all.extend((task.has_medals && lap % 4 == 0).then_some((Kind::Timed(Course::Large), lap)));
        // Series find only rare bugs, so they rest for two laps.
        let has_series =
            task.needs_only_majority && (lap == 0 || usize::from(lap) + 1 >= STYLES.len());
        all.extend(has_series.then_some((Kind::Timed(Course::Series), lap)));
        let can_read = has_durable_quorums(task) && task.requests.len() > 1;
        all.extend((can_read && lap % 4 == 0).then_some((Kind::Reads, lap)));
        if lap == 0 {
            all.extend([(Kind::Search, lap), (Kind::Measure, lap)]);
            all.extend(
                (task.needs_only_majority && task.hunt.duplicates > 0)
                    .then_some((Kind::Copies, lap)),
            );
            all.extend(task.is_blank().then_some((Kind::Promises, lap)));
        }
        all.extend(reigns_of(task, lap).into_iter().map(|kind| (kind, lap)));
    }
    if task.has_clock() {
        all.retain(|(kind, _)| matches!(kind, Kind::Timed(_) | Kind::Measure | Kind::Promises));
    }
    all
}

/// What one part of a check has found.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Finding {
    pub(super) part: usize,
    pub(super) found: Found,
}

impl Finding {
    /// The run that breaks a promise, if the part has found one.
    pub fn failure(&self) -> Option<&Failure> {
        if let Found::Failure(failure) = &self.found { Some(failure) } else { None }
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) enum Found {
    Failure(Box<Failure>),
    /// How many runs, walks, or rounds were fine, and whether that is all that were begun.
    Nothing(u64, bool),
    Searched(Search),
    Measured(Cost, Option<Cost>, Option<Spread>),
}

impl Pass {
    /// Takes in what a part has shown.
    pub(super) fn add(&mut self, kind: Kind, found: &Found) {
        match (found, kind) {
            (Found::Nothing(count, is_whole), Kind::Timed(course)) => {
                self.runs += count;
                self.long_runs += if course == Course::Long { *count } else { 0 };
                self.busy_runs += if course == Course::Many { *count } else { 0 };
                if course == Course::Large && !is_whole {
                    self.is_large_unjudged = true;
                }
            }
            (Found::Nothing(count, _), Kind::Written) => self.runs += count,
            (Found::Nothing(count, _), Kind::Hunt) => self.walks += count,
            (Found::Nothing(count, _), Kind::Adversary) => self.attacks += count,
            (Found::Nothing(count, _), Kind::Reigns(..)) => self.successions += count,
            (Found::Nothing(count, _), _) => self.rounds += count,
            (Found::Searched(search), _) => self.search = search.clone(),
            (Found::Measured(cost, solution, spread), _) => {
                (self.cost, self.solution, self.spread) = (*cost, *solution, *spread)
            }
            (Found::Failure(_), _) => {}
        }
        if let Some(spread) = self.spread.as_mut().filter(|_| self.is_large_unjudged) {
            spread.latency_ms = None;
        }
    }
}

/// Does parts of the check of one script, on one core.
pub struct Checker {
    subject: Subject,
    parts: Vec<(Kind, u8)>,
    shrinks: bool,
}

impl Checker {
    /// It shares nothing with the script, or with other checkers.
    pub fn new(script: &Script) -> Self {
        let (subject, parts) = (Subject::new(script.twin()), parts(script.task(), LAPS));
        Checker { subject, parts, shrinks: true }
    }

    /// One that leaves runs as long as they were found. The same parts fail, and sooner.
    pub fn without_shrinking(script: &Script) -> Self {
        Checker { shrinks: false, ..Checker::new(script) }
    }

    /// How many parts the check has.
    pub fn parts(&self) -> usize {
        self.parts.len()
    }

    /// Does the part with this number, which a [`Tally`](super::Tally) has given out.
    pub fn work(&self, part: usize) -> Finding {
        let script = &self.subject.script;
        script.forget_answers();
        let found = match self.parts.get(part).map(|(kind, lap)| (*kind, u64::from(*lap))) {
            Some((Kind::Timed(course), lap)) => self.timed(course, lap),
            Some((Kind::Written, lap)) => self.written(lap),
            Some((Kind::Hunt, lap)) => self.hunt(SEED + lap, WALKS),
            Some((Kind::Adversary, lap)) => self.attack(SEED + lap),
            Some((Kind::Rounds(nodes), lap)) => {
                // Rounds are made for quorums with disks.
                let task = script.task();
                let is_suited = task.is_blank() || has_durable_quorums(task);
                let rounds = if is_suited && nodes == task.nodes.1 { ROUNDS } else { ROUNDS / 8 };
                self.rounds(nodes, STYLES[lap as usize % STYLES.len()], lap, rounds)
            }
            Some((Kind::Copies, lap)) => {
                self.rounds(script.task().nodes.1, COPYING, lap, ROUNDS / 8)
            }
            Some((Kind::Reads, lap)) => self.rounds(script.task().nodes.1, READING, lap, ROUNDS),
            Some((Kind::Reigns(nodes, temper), lap)) => self.reigns(nodes, temper, lap),
            Some((Kind::Search, _)) => self.search(),
            Some((Kind::Measure, _)) => Ok(self.measure()),
            Some((Kind::Promises, _)) if script.task().invariants.is_empty() => {
                Err(Box::new(Failure::without_promise(script)))
            }
            Some((Kind::Promises, _)) => Ok(Found::Nothing(0, true)),
            None => Err(self.refused("The check has no such part.")),
        };
        Finding { part, found: found.unwrap_or_else(Found::Failure) }
    }

    /// The engine refuses a query only if there is a mistake in a task's declaration.
    fn refused(&self, why: impl ToString) -> Box<Failure> {
        Box::new(Failure::without_run(&self.subject.script, &why.to_string()))
    }

    /// Nothing was found, unless the script's work has cut the part short.
    fn floor(&self, meter: &Meter<'_>, count: u64) -> Result<Found, Box<Failure>> {
        if !meter.is_overworked() {
            return Ok(Found::Nothing(count, true));
        }
        let (calls, work) = meter.used();
        Err(Box::new(Failure::too_slow(&self.subject.script, work / calls.max(1), WORK_PER_CALL)))
    }

    fn timed(&self, course: Course, lap: u64) -> Result<Found, Box<Failure>> {
        let (runs, calls_max) = match course {
            Course::Short => (80, 30_000),
            Course::Large => (6, 40_000),
            Course::Long => (50, 25_000),
            Course::Many => (2, 10_000),
            Course::Series => (60, 30_000),
        };
        let (meter, mut kept, mut is_whole) =
            (Meter::new(&self.subject.script, calls_max), 0, true);
        for number in (lap * runs..(lap + 1) * runs).take_while(|_| meter.has_room()) {
            match faults::run(&self.subject, &meter, course, number) {
                Ending::Kept => kept += 1,
                // Only the medals ask for a script that runs on so many nodes.
                Ending::Flawed(flawed)
                    if course != Course::Large || flawed.failure.place.is_none() =>
                {
                    return Err(self.shortest(*flawed));
                }
                _ => is_whole = false,
            }
        }
        match course {
            // With many nodes or requests, any script has much to do in each call.
            Course::Large | Course::Many => Ok(Found::Nothing(kept, is_whole)),
            Course::Short | Course::Long | Course::Series => self.floor(&meter, kept),
        }
    }

    fn written(&self, lap: u64) -> Result<Found, Box<Failure>> {
        let script = &self.subject.script;
        let workload =
            script.task().workload.ok_or_else(|| self.refused("The task has no workload."))?;
        let first = |lap: u64| (lap * workload.runs).div_ceil(LAPS.into());
        let meter = Meter::new(script, WRITTEN_CALLS);

        let mut kept = 0;
        for number in first(lap)..first(lap + 1) {
            let steps = workload
                .steps(script.task(), number)
                .map_err(|says| Failure::of_task(script, &says))?;
            match written::run(&self.subject, &meter, number, steps) {
                Ending::Kept => kept += 1,
                Ending::Flawed(flawed) => return Err(self.shortest(*flawed)),
                Ending::Spent => break,
            }
        }
        self.floor(&meter, kept)
    }

    /// A run that a hunt finds is shorter than a timed one, and easier to follow.
    fn shortest(&self, flawed: Flawed) -> Box<Failure> {
        if !self.shrinks {
            return Box::new(flawed.failure);
        }
        let may_hunt = self.subject.script.task().is_searched() && flawed.may_be_searched();
        let hunted = may_hunt.then(|| self.hunt(SEED, WALKS_FOR_SHORTER).err());
        hunted.flatten().unwrap_or_else(|| Box::new(flawed.shrunk(&self.subject)))
    }

    fn hunt(&self, seed: u64, walks: u32) -> Result<Found, Box<Failure>> {
        let script = &self.subject.script;
        let (mut hunt, began) =
            (searches::hunt(script, seed, walks).map_err(|why| self.refused(why))?, script.fuel());
        let fuel_max = |phase| if phase == Phase::Walk { HUNT_FUEL } else { SEARCH_FUEL };
        while hunt.run(SLICE).phase != Phase::Over
            && script.fuel() - began < fuel_max(hunt.chase().phase)
        {}
        let (chase, nodes) = (hunt.chase(), script.task().nodes.1);
        match hunt
            .script()
            .and_then(|steps| searches::failure(script, nodes, &steps.ok()?, chase.is_shortest))
        {
            Some(failure) => Err(Box::new(failure)),
            None => Ok(Found::Nothing(chase.walks.into(), true)),
        }
    }

    fn rounds(
        &self,
        nodes: u16,
        style: Style,
        seed: u64,
        rounds: u64,
    ) -> Result<Found, Box<Failure>> {
        let script = &self.subject.script;
        let meter = Meter::new(script, 5 * rounds);
        self.floor(&meter, rounds::hunt(script, &meter, nodes, style, seed, rounds)?)
    }

    /// After a burst, any script has much to do in each call. So none is too slow here.
    fn reigns(&self, nodes: u16, temper: &Temper, lap: u64) -> Result<Found, Box<Failure>> {
        let script = &self.subject.script;
        let meter = Meter::new(script, SUCCESSION_CALLS);
        let runs = reigns::hunt(script, &meter, nodes, temper, lap, self.shrinks)?;
        Ok(Found::Nothing(runs, true))
    }

    fn attack(&self, seed: u64) -> Result<Found, Box<Failure>> {
        let script = &self.subject.script;
        let (algorithm, example, sizes) =
            (script.without_progress(), script.example(), script.task().sizes());
        let steps: Vec<_> =
            example.journal.iter().map(|entry| (entry.at.time_us, entry.what.clone())).collect();
        let until_us = steps.last().map_or(0, |(time_us, _)| *time_us);
        let openings = vec![adversary::Run { setup: example.setup(algorithm), steps, until_us }];
        let nodes = (*sizes.start(), example.nodes, *sizes.end());
        let mut adversary = Adversary::new(
            adversary::Subject { algorithm, nodes, network: example.network, openings },
            seed,
        );
        let meter = Meter::new(script, 20_000);
        while adversary.runs() < ATTACKS && meter.has_room() {
            adversary.play();
            if let Some(found) = adversary.scores().iter().find_map(|score| score.examples.first())
            {
                return Err(Box::new(
                    Flawed::of_adversary(&self.subject, found).shrunk(&self.subject),
                ));
            }
        }
        self.floor(&meter, adversary.runs())
    }

    fn search(&self) -> Result<Found, Box<Failure>> {
        let script = &self.subject.script;
        let (mut explorer, began) =
            (searches::search(script).map_err(|why| self.refused(why))?, script.fuel());
        while !explorer.run(SLICE.into()).is_over && script.fuel() - began <= SEARCH_FUEL {}
        match explorer
            .witness(0)
            .and_then(|steps| searches::failure(script, script.task().nodes.1, &steps.ok()?, true))
        {
            Some(failure) => Err(Box::new(failure)),
            None => Ok(Found::Searched(searches::result(script, &explorer))),
        }
    }

    fn measure(&self) -> Found {
        let script = &self.subject.script;
        let task = script.task();
        let solution = Script::load(task, task.solution).ok().filter(|_| !task.solution.is_empty());
        Found::Measured(
            Cost::of(script),
            solution.as_ref().map(Cost::of),
            task.has_medals.then(|| Spread::of(script)),
        )
    }
}
