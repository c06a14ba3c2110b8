//! The usual ways in which settings follow each other, for an algorithm's `Tuning::fit`.

use engine::sim::tuning::{Changed, Settings};
use engine::sim::{Choices, Duration};

/// Whether the reader has changed one of the params with these indices.
pub fn is_among(changed: Changed, params: &[u16]) -> bool {
    matches!(changed, Changed::Param(index) if params.contains(&index))
}

/// Refuses a change with this sentence.
pub fn refuse_if(is_refused: bool, why: &str) -> Result<(), String> {
    if is_refused { Err(why.to_owned()) } else { Ok(()) }
}

/// Keeps the ends of a range in order, whichever is typed first: one end pushes the other along.
/// Both must admit the same values.
pub fn keep_ordered(settings: &mut Settings, changed: Changed, least: Duration, most: Duration) {
    let params = &mut settings.params;
    if params.us(least) <= params.us(most) {
        return;
    }

    if changed == Changed::Param(least.index()) {
        params.set(most.index(), params.value(least.index()));
    } else if changed == Changed::Param(most.index()) {
        params.set(least.index(), params.value(most.index()));
    }
}

/// A value above `most` is refused if the reader has just set it, and is lowered otherwise.
pub fn keep_at_most(
    settings: &mut Settings,
    changed: Changed,
    param: u16,
    most: u16,
    why: &str,
) -> Result<(), String> {
    if settings.params.value(param) > i64::from(most) {
        refuse_if(changed == Changed::Param(param), why)?;
        settings.params.set(param, most.into());
    }
    Ok(())
}

/// No quorum is larger than the cluster, whose nodes are called `members`. An option's place is its size.
pub fn keep_quorums_possible(
    settings: &mut Settings,
    changed: Changed,
    quorums: &[Choices],
    members: &str,
) -> Result<(), String> {
    let nodes = settings.nodes;
    let why =
        format!("A quorum can't exceed the number of {members}, {nodes}. Add {members} first.");
    quorums.iter().try_for_each(|size| keep_at_most(settings, changed, size.index(), nodes, &why))
}

/// Keeps 2f + 1 nodes for the f faults that this param tolerates: whichever was not changed follows.
pub fn keep_majority_correct(settings: &mut Settings, changed: Changed, faults: u16) {
    let tolerated = u16::try_from(settings.params.value(faults)).unwrap_or(0);
    if changed == Changed::Param(faults) {
        settings.nodes = settings.nodes.max(2 * tolerated + 1);
    } else if changed == Changed::Size {
        settings.params.set(faults, tolerated.min(settings.nodes.saturating_sub(1) / 2).into());
    }
}
