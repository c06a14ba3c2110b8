//! Checks transactions against isolation levels, by the method of Kingsbury and Alvaro ("Elle:
//! Inferring Isolation Anomalies from Experimental Observations", 2020).
//!
//! If each write to a key has a unique value, a read shows which transaction it depends on, and a
//! read of a list also shows the order of the writes. `versions` recovers that, along with the
//! anomalies that need no cycle. `dependencies` builds Adya's serialization graph from it, and
//! `cycles` searches the graph. Where the graph is incomplete and has no cycle, a search for an order
//! settles the verdict.

mod cycles;
mod dependencies;
mod intervals;
mod snapshots;
mod versions;
mod write_order;

use crate::agenda::{self, Checker};
use crate::budget::{Limit, SHORT_MAX};
use crate::{
    Anomaly, Budget, DataType, Dependency, History, Model, Report, Verdict, View, Violation,
    Witness, consistency,
};
use dependencies::Dependencies;
use versions::Versions;

/// One example of each anomaly in a history of transactions, the most severe first. This is for
/// small histories: only [`report`] says when a check was incomplete.
pub fn anomalies(history: &History) -> Vec<Violation> {
    let mut findings = Findings::default();
    let versions = Versions::recover(history, &mut findings);
    // What was found before a limit is still true.
    let _ = find_cycles(&versions, &mut findings, &mut Budget::default());
    findings.0
}

/// Checks a history of transactions against every isolation level.
pub fn report(history: &History, budget: &mut Budget<'_>) -> Report {
    let total = history.operations.len();
    with_checker(history, Model::StrictSerializable, budget, &mut |mut report, budget, checker| {
        agenda::decide_all(&mut report, Model::ISOLATION, total, budget, checker);
        report
    })
}

/// Checks a history of transactions against one isolation level.
pub(crate) fn check(history: &History, level: Model, budget: &mut Budget<'_>) -> Verdict {
    with_checker(history, level, budget, &mut |_, budget, checker| {
        agenda::decide_one(history, level, budget, checker)
    })
}

/// Finds the anomalies, on the budget of level `first`. Then calls `then` with a report that has
/// only those, and with a checker for any level.
fn with_checker<T>(
    history: &History,
    first: Model,
    budget: &mut Budget<'_>,
    then: &mut dyn FnMut(Report, &mut Budget<'_>, Checker<'_>) -> T,
) -> T {
    if let Some(says) = history.data_type.mismatch(history) {
        return then(Report::default(), budget, &mut |_, _, _| Verdict::Undecided(says.clone()));
    }
    budget.start(first, history.operations.len());
    let mut findings = Findings::default();
    let versions = Versions::recover(history, &mut findings);
    let dependencies = find_cycles(&versions, &mut findings, budget);
    let report = Report { verdicts: Vec::new(), anomalies: findings.0.clone() };
    then(report, budget, &mut |report, level, budget| {
        let forbidden = findings.0.iter().find(|anomaly| level.forbids(anomaly));
        let known = forbidden.cloned().map(Verdict::Violated).or_else(|| report.implied(level));
        known.unwrap_or_else(|| match (report.verdict(Model::Serializable), &dependencies) {
            // The two levels differ only in reads by predicate.
            (Some(serializable), _) if level == Model::RepeatableRead => serializable.clone(),
            (_, Ok(dependencies)) => without_anomaly(dependencies, level, budget),
            (_, Err(limit)) => budget.undecided(*limit),
        })
    })
}

fn find_cycles<'a>(
    versions: &'a Versions<'a>,
    findings: &mut Findings,
    budget: &mut Budget<'_>,
) -> Result<Dependencies<'a>, Limit> {
    let dependencies = Dependencies::infer(versions, findings, budget)?;
    cycles::find(&dependencies, findings, budget)?;
    Ok(dependencies)
}

/// The verdict of a level that forbids none of the anomalies found. The graph may lack edges that
/// the history does not reveal, so that alone is not always proof.
fn without_anomaly(
    dependencies: &Dependencies<'_>,
    level: Model,
    budget: &mut Budget<'_>,
) -> Verdict {
    let versions = dependencies.versions;
    let history = versions.history;
    let has_lists = history.data_type == DataType::ListTransactions;
    let is_long = history.operations.len() > SHORT_MAX;
    let asks_for_order =
        level.implies(Model::RepeatableRead) || level.implies(Model::SnapshotIsolation);
    if asks_for_order
        && is_long
        && !has_lists
        && versions.repeated.is_none()
        && !dependencies.is_complete
    {
        return inconclusive(write_order::check(versions, level, budget));
    }
    if level.implies(Model::RepeatableRead) {
        let is_proof = versions.repeated.is_none() && (has_lists || dependencies.is_complete);
        return match dependencies.serial_order(level.timing()).filter(|_| is_proof) {
            Some(order) => {
                consistency::satisfied(level, vec![View { process: None, key: None, order }])
            }
            None => inconclusive(consistency::search(history, level, &[], budget)),
        };
    }
    if let Some((key, value)) = versions.repeated {
        return Verdict::Undecided(format!(
            "Not decided: {} gets the value {} more than once, so a read doesn't show which write \
             it saw. Give each write to a key a unique value.",
            history.key_name(key),
            value.brief()
        ));
    }
    if level.implies(Model::SnapshotIsolation) && !dependencies.is_complete {
        return inconclusive(snapshots::check(versions, level, budget));
    }
    let says = "The history has no anomaly that this level forbids.".to_owned();
    Verdict::Satisfied(Witness { says, views: Vec::new() })
}

impl Model {
    /// The edges that an isolation level has on top of the data edges.
    fn timing(self) -> Option<Dependency> {
        if self.implies(Model::StrongSnapshotIsolation) {
            Some(Dependency::RealTime)
        } else {
            self.implies(Model::StrongSessionSnapshotIsolation).then_some(Dependency::Process)
        }
    }
}

/// Adds to an undecided search what is known without it.
fn inconclusive(verdict: Verdict) -> Verdict {
    match verdict {
        Verdict::Undecided(says) => Verdict::Undecided(format!(
            "No anomaly was found, but the history hides the order of some writes. {says}"
        )),
        verdict => verdict,
    }
}

/// The best example so far of each anomaly, the most severe first.
#[derive(Default)]
struct Findings(Vec<Violation>);

impl Findings {
    fn get(&self, anomaly: Anomaly) -> Option<&Violation> {
        self.0.iter().find(|known| known.anomaly == Some(anomaly))
    }

    /// Keeps the example that assumes the least about time, and then the one with the shortest
    /// cycle.
    fn add(&mut self, mut violation: Violation) {
        let timing = |violation: &Violation| violation.timing().map(|timing| timing as u8);
        let cost = |violation: &Violation| (timing(violation), violation.cycle.len());
        if let Some(known) = self.0.iter().position(|known| known.anomaly == violation.anomaly) {
            if cost(&self.0[known]) <= cost(&violation) {
                return;
            }
            self.0.remove(known);
        }
        crate::graph::sort_by_key(&mut violation.operations, &|_| 0);
        violation.operations.dedup();
        let rank = |violation: &Violation| (timing(violation), violation.anomaly);
        let position = self.0.iter().take_while(|known| rank(known) < rank(&violation)).count();
        self.0.insert(position, violation);
    }

    /// Records an anomaly without a cycle, unless there is an example already.
    fn note(&mut self, anomaly: Anomaly, transactions: &[usize], says: &dyn Fn() -> String) {
        if self.get(anomaly).is_none() {
            self.add(Violation {
                operations: transactions.to_vec(),
                says: says(),
                anomaly: Some(anomaly),
                ..Violation::default()
            });
        }
    }
}

/// What sentences call the transaction with this index.
fn name(transaction: usize) -> String {
    format!("T{}", transaction + 1)
}
