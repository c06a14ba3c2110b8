//! What an experiment's card shows once it is set up: a checklist, and the settings that it needs.

use super::fields::Value;
use super::mistake::{Mistake, unknown};
use super::script::Script;
use crate::NetworkSetting;
use crate::goal::{Goal, in_words};
use engine::sim::{Algorithm, Conditions, Intervention, Scope};

/// A label for each step of the goal: the author's, or else the name of its condition.
pub fn steps(
    written: Option<Value<'_>>,
    goal: &Goal,
    algorithm: &dyn Algorithm,
) -> Result<Vec<String>, Mistake> {
    let Some(written) = written else {
        return Ok(goal.steps.iter().map(|step| in_words(step, algorithm).0).collect());
    };
    let count = goal.steps.len();
    let mismatch =
        written.mistake(format!("`steps` needs one label for each condition of `goal`: {count}."));
    let labels = written.texts("a list of labels")?;
    if labels.len() != count {
        return Err(mismatch);
    }
    Ok(labels.into_iter().map(|(label, _)| label).collect())
}

/// The params that the author lists, followed by any others that the solution changes.
pub fn controls(
    written: Option<Value<'_>>,
    changed: &[(u16, i64)],
    algorithm: &dyn Algorithm,
) -> Result<Vec<u16>, Mistake> {
    let known: Vec<&str> = algorithm.params().iter().map(|spec| spec.name).collect();
    let mut controls = Vec::new();
    for value in written.map_or(Ok(Vec::new()), |list| list.list("a list of params"))? {
        let name = value.parsed("the name of a param", |text| Some(text.to_owned()))?;
        let found = (0u16..).zip(&known).find(|(_, known)| **known == name);
        let (index, _) = found.ok_or_else(|| value.mistake(unknown("param", &name, &known)))?;
        controls.push(index);
    }
    for (index, _) in changed {
        if !controls.contains(index) {
            controls.push(*index);
        }
    }
    Ok(controls)
}

/// The network settings that `solution` changes after `start` opens.
pub fn network(start: &Script, solution: &Script) -> Result<Vec<(Scope, NetworkSetting)>, Mistake> {
    let mut settings = Vec::new();
    if !solution.sets_network_after(start) {
        return Ok(settings);
    }
    let (opening, timeline) = start.open(start.seed())?;
    for entry in solution.play(solution.seed())?.journal.iter().skip(opening.journal.len()) {
        let Intervention::Network { scope, conditions } = entry.what else { continue };
        let (old, new) =
            (*timeline.clock().network().at(scope), conditions.unwrap_or(opening.network));
        let rates = |of: Conditions| (of.loss_ppm, of.duplicate_ppm, of.reorder_ppm);
        for (setting, is_changed) in [
            (NetworkSetting::Latency, old.latency != new.latency),
            (NetworkSetting::Rates, rates(old) != rates(new)),
            (NetworkSetting::Bandwidth, old.bytes_per_s != new.bytes_per_s),
            (NetworkSetting::Fifo, old.fifo != new.fifo),
        ] {
            if is_changed && !settings.contains(&(scope, setting)) {
                settings.push((scope, setting));
            }
        }
    }
    Ok(settings)
}
