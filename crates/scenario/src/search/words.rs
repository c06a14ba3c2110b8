//! A search and its verdict in sentences, for readers and for authors.

use super::{Aim, Report, Search};
use crate::words::{count, thousands, title};
use engine::check::explorer::hunt::{Chase, Phase};
use engine::check::explorer::{Bound, Network, Reduction, Timers, Verdict};
use engine::sim::{Algorithm, World};

/// What is looked for: "run that breaks “Election safety”".
pub fn aim(aim: Aim, algorithm: &dyn Algorithm) -> String {
    match aim {
        Aim::AnyInvariant => "run that breaks an invariant".to_owned(),
        Aim::Invariant(invariant) => {
            format!("run that breaks \u{201c}{}\u{201d}", invariant_name(algorithm, invariant))
        }
        Aim::Reach(fact) => {
            format!("run that reaches \u{201c}{}\u{201d}", fact_name(algorithm, fact))
        }
        Aim::Avoid { fact, within } => {
            format!(
                "run that has not reached \u{201c}{}\u{201d} within {within} steps",
                fact_name(algorithm, fact)
            )
        }
    }
}

/// The name of an invariant, as the page writes it.
pub fn invariant_name(algorithm: &dyn Algorithm, invariant: u16) -> String {
    algorithm
        .invariants()
        .get(usize::from(invariant))
        .map_or_else(String::new, |info| title(info.name))
}

/// The name of a fact, as the page writes it.
pub fn fact_name(algorithm: &dyn Algorithm, fact: u16) -> String {
    algorithm.facts().get(usize::from(fact)).map_or_else(String::new, |info| title(info.name))
}

/// What may happen in the runs that are searched: "2 timeouts, 1 crash; messages in any order".
pub fn bounds(search: &Search) -> String {
    let budget = search.budget;
    let mut may = vec![
        budget
            .fires
            .map_or_else(|| "any number of timeouts".to_owned(), |fires| some(fires, "timeout")),
    ];
    let faults = [
        (budget.crashes, "crash"),
        (budget.partitions, "partition"),
        (budget.drops, "lost message"),
        (budget.duplicates, "duplicate"),
        (budget.pauses, "freeze"),
        (budget.jumps, "clock jump"),
    ];
    may.extend(
        faults
            .into_iter()
            .filter(|(number, _)| *number > 0)
            .map(|(number, what)| some(number, what)),
    );
    let requests = search.clients.iter().map(|client| client.requests.len() as u64).sum();
    if requests > 0 {
        may.push(count(requests, "client request"));
    }
    let network = match search.network {
        Network::Unordered => "messages in any order",
        Network::Fifo => "messages in order on each link",
        Network::Growing => "messages in any order, any number of times",
    };
    let timers = match search.timers {
        Timers::Any => "",
        Timers::InOrder => ", timers in order",
        Timers::AfterMessages => ", timers after all messages",
    };
    format!("at most {}; {network}{timers}", may.join(", "))
}

pub(super) fn some(number: u8, what: &str) -> String {
    match (number, what) {
        (1, what) => format!("1 {what}"),
        (_, "crash") => format!("{number} crashes"),
        (_, "clock jump") => format!("{number} clock jumps"),
        _ => format!("{number} {what}s"),
    }
}

/// What came of a search, in a sentence or two; nothing while it goes on.
pub fn verdict(report: &Report, search: &Search, algorithm: &dyn Algorithm) -> String {
    let states = count(report.progress.distinct, "state");
    let visited = match report.progress.distinct {
        1 => "nothing can happen from this state".to_owned(),
        _ => format!("all {states} were visited"),
    };
    if let Some(witness) = &report.witness {
        let steps = count(u64::from(witness.steps), "step");
        let found = match (witness.invariant, search.aim) {
            (Some(invariant), _) => format!(
                "the promise \u{201c}{}\u{201d} breaks in {steps}.",
                invariant_name(algorithm, invariant)
            ),
            (None, Aim::Reach(fact)) => {
                format!("{steps} lead to \u{201c}{}\u{201d}.", fact_name(algorithm, fact))
            }
            (None, _) => format!("a {}. It has {steps}.", aim(search.aim, algorithm)),
        };
        let shortest =
            if witness.is_shortest { "No run is shorter." } else { "There may be a shorter run." };
        return format!("Found: {found} {shortest}");
    }
    match (&report.verdict, search.aim) {
        (Verdict::Open | Verdict::Found, _) => String::new(),
        (Verdict::Exhausted, Aim::Avoid { fact, within }) => {
            format!(
                "Exhausted: every run reaches \u{201c}{}\u{201d} within {within} steps. That took {states}.",
                fact_name(algorithm, fact)
            )
        }
        (Verdict::Exhausted, _) => {
            format!("Exhausted: {visited}. There is no {}.", aim(search.aim, algorithm))
        }
        (Verdict::Cut(bounds), _) if bounds.is_empty() => {
            format!(
                "Nothing found in {} random runs. That proves nothing.",
                thousands(u64::from(search.walks))
            )
        }
        (Verdict::Cut(bounds), _) => {
            let why: Vec<String> = bounds.iter().map(reached).collect();
            format!("Not decided: nothing was found in {states}, but {}.", why.join(", and "))
        }
    }
}

fn reached(bound: &Bound) -> String {
    match bound {
        Bound::States(max) => format!("it reached its limit of {}", count(*max, "state")),
        other => other.to_string(),
    }
}

/// The [`verdict`] of a search that began in `world`, with its limits: what an exhausted search
/// covers, what it leaves out, which promises it cannot decide, and the reductions that it used.
pub fn conclusion(report: &Report, search: &Search, world: &World) -> String {
    let algorithm = world.algorithm();
    let verdict = verdict(report, search, algorithm);
    let reductions = search.query_from(world).reductions(world);
    let used: Vec<String> = reductions.iter().map(ToString::to_string).collect();
    let reduced = format!("The search {}.", used.join(", and "));
    if report.verdict != Verdict::Exhausted || report.witness.is_some() {
        // "No run is shorter" rests on what the algorithm declares, too.
        let is_shortest = report.witness.as_ref().is_some_and(|witness| witness.is_shortest);
        let is_declared = reductions.contains(&Reduction::LateMessages);
        return if is_shortest && is_declared { format!("{verdict} {reduced}") } else { verdict };
    }
    let unpromised = search.unpromised(world);
    let quoted = |index: &u16| format!("\u{201c}{}\u{201d}", invariant_name(algorithm, *index));
    let names: Vec<String> = unpromised.iter().map(quoted).collect();
    let verdict = if names.is_empty() {
        verdict
    } else {
        format!(
            "{verdict} Not promised with these settings, and not checked: {}.",
            names.join(", ")
        )
    };
    let (timed, untimed) = timed_and_untimed(search, world);
    let timed: Vec<String> =
        timed.iter().map(|name| format!("\u{201c}{}\u{201d}", title(name))).collect();
    let undecided = format!(
        "Not decided: {}. That depends on clocks, and clocks stand still in a search.",
        timed.join(", ")
    );
    let covers =
        format!("That covers {}, with {}.", count(world.nodes().into(), "node"), bounds(search));
    let leaves_out = format!(
        "It leaves out {}, and the passing of time.",
        left_out(search, algorithm).join(", ")
    );
    match (timed.is_empty(), untimed.is_empty()) {
        (true, _) => format!("{verdict} {covers} {leaves_out} {reduced}"),
        (false, false) => format!("{verdict} {covers} {leaves_out} {reduced} {undecided}"),
        (false, true) => {
            let states = count(report.progress.distinct, "state");
            format!("{undecided} Nothing was found in {states}. {covers} {reduced}")
        }
    }
}

/// Whether a search that began in `world` has answered its question: it found a run, or there is none.
pub fn is_decided(report: &Report, search: &Search, world: &World) -> bool {
    let (timed, untimed) = timed_and_untimed(search, world);
    let is_proof =
        report.verdict == Verdict::Exhausted && (timed.is_empty() || !untimed.is_empty());
    report.witness.is_some() || is_proof
}

/// The invariants that a search checks: those that rest on clocks, and the others.
fn timed_and_untimed(search: &Search, world: &World) -> (Vec<&'static str>, Vec<&'static str>) {
    let unpromised = search.unpromised(world);
    let invariants = (0u16..)
        .zip(world.algorithm().invariants())
        .filter(|(index, _)| !unpromised.contains(index));
    let asked = invariants
        .filter(|(index, _)| [Aim::AnyInvariant, Aim::Invariant(*index)].contains(&search.aim));
    asked.map(|(_, info)| info.name).partition(|name| rests_on_clocks(name, world))
}

fn rests_on_clocks(promise: &str, world: &World) -> bool {
    let mut assumptions = world.algorithm().assumptions().iter();
    assumptions.any(|one| one.is_about_clocks() && one.is_for(promise) && one.applies(world))
}

/// What a reader can do to a run, and the search cannot. Losses, partitions, and freezes are not
/// among them, since no message of a search has to arrive.
fn left_out(search: &Search, algorithm: &dyn Algorithm) -> Vec<&'static str> {
    let all = [
        (search.budget.crashes == 0, "crashes"),
        (search.budget.duplicates == 0 && search.network != Network::Growing, "duplicates"),
        (search.network == Network::Fifo, "reordering"),
        (search.timers == Timers::AfterMessages, "early timeouts"),
        (search.clients.is_empty() && !algorithm.commands().is_empty(), "further requests"),
        (true, "wiped disks"),
        (true, "changed settings"),
    ];
    all.into_iter().filter(|(is_out, _)| *is_out).map(|(_, what)| what).collect()
}

/// Describes the progress of random walks.
pub fn chase(chase: &Chase) -> String {
    let steps = |steps: Option<u32>| count(u64::from(steps.unwrap_or(0)), "step");
    let walks = count(u64::from(chase.walks), "random run");
    match (chase.phase, chase.first_steps) {
        (Phase::Walk, _) => format!("{walks} so far."),
        (Phase::Over, None) => format!("{walks} in all."),
        (Phase::Shrink, first) => format!(
            "Found after {walks}, with {}. Now down to {}.",
            steps(first),
            steps(chase.steps)
        ),
        (Phase::Prove, first) => {
            format!("Down to {} from {}. Is there a shorter run?", steps(chase.steps), steps(first))
        }
        (Phase::Over, first) => format!(
            "Found after {walks}, with {}, and shrunk to {}.",
            steps(first),
            steps(chase.steps)
        ),
    }
}
