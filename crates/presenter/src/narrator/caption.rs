//! Chooses the caption for a reader who steps or seeks: the latest news that still holds.

use super::{Record, Sentence};
use crate::time::format_time;
use engine::sim::scene::Headline;
use engine::sim::{Intervention, Timeline};
use lessons::{Caption, goal};
use scenario::deed::{Deed, Form};
use scenario::export::sentence;

/// The last thing worth a caption up to the present moment of the run. Later captions never replace a
/// violation; only rewinding clears it.
pub fn latest(timeline: &Timeline, captions: &[Caption]) -> Option<Sentence> {
    match timeline.violations().iter().rfind(|one| !timeline.was_never_promised(one)) {
        Some(violation) => Record::of_harm(violation).captioned(timeline, captions),
        None => news(timeline, captions),
    }
}

/// The last caption, whatever promise was broken before it.
pub fn news(timeline: &Timeline, captions: &[Caption]) -> Option<Sentence> {
    let facts = timeline.setup().algorithm.facts();
    let has_caption = |name| captions.iter().any(|caption| caption.when == name);
    let fired = timeline.fired().iter().rev();
    let fact = fired
        .filter(|fired| has_caption(facts[usize::from(fired.fact)].name))
        .find_map(|fired| Record::of_fact(fired).captioned(timeline, captions));

    let later = goal::deeds(timeline)
        .filter(|(_, entry)| fact.as_ref().is_none_or(|fact| entry.at.time_us > fact.time_us()));
    let entries = later.filter_map(|deed| Record::of_entries(&[deed]));
    let last = entries.filter_map(|deed| deed.entry_captioned(timeline, captions)).last().or(fact);

    // What the settings never promised is news like any other.
    match timeline.violations().last() {
        Some(harm) if last.as_ref().is_none_or(|last| last.time_us() <= harm.time_us) => {
            Record::of_harm(harm).captioned(timeline, captions)
        }
        _ => last,
    }
}

/// A caption for a run whose flaw the reader is to name. What an observer says of a violation often names it.
pub fn without_cause(mut said: Sentence) -> Sentence {
    if said.record.is_harm() {
        said.say = "The system has just broken a promise.".to_owned();
    }
    said
}

/// What stands in place of a caption, or of the run's note, once its premise has ended: a setting, the
/// network, or a node was changed after it. The first `given` interventions are part of the premise. A caption
/// whose state has ended by itself is marked as earlier.
pub fn unless_outdated(
    said: Option<Sentence>,
    timeline: &Timeline,
    given: usize,
) -> Option<Sentence> {
    if said.as_ref().is_some_and(|said| said.record.is_harm()) {
        return said;
    }
    let later = goal::deeds(timeline).skip(given).filter(|(step, entry)| match &said {
        Some(said) => is_change(&entry.what) && said.record.step() < *step,
        // A note often says what the nodes hold, which a request may change.
        None => is_change(&entry.what) || goal::deed(&entry.what) == "command",
    });
    let later = Vec::from_iter(later);
    let Some((_, last)) = later.last() else {
        let said = said?;
        return Some(if said.record.has_ended(timeline) { said.outdated() } else { said });
    };
    // The crashes of a region's nodes are one move.
    let has_regions = timeline.setup().params.regions().is_some();
    let of_instant = later.partition_point(|(_, entry)| entry.at.time_us < last.at.time_us);
    let first = if has_regions { of_instant } else { later.len() - 1 };
    Record::of_entries(&later[first..])?.captioned(timeline, &[])
}

/// Whether an intervention changes what a caption may take for granted. Those on one message or timer don't.
fn is_change(what: &Intervention) -> bool {
    Deed::of(what).is_some_and(|deed| match deed.form {
        Form::Node(_) | Form::Link(_) | Form::Cluster(_) => true,
        Form::Message(_) => false,
        Form::Custom(_) => matches!(deed.name, "param" | "network" | "partition"),
    })
}

/// What the picture says is at stake at the present moment.
pub fn headline(timeline: &Timeline) -> Option<Headline> {
    let world = timeline.clock().world();
    world.algorithm().scene(world, &timeline.record().trace, timeline.now_us()).headline
}

/// The last event up to the present moment: "1.945 s: 2 hears from 0: heartbeat term 2". Empty
/// before the first.
pub fn last_event(timeline: &Timeline) -> String {
    let steps = timeline.step_count();
    let last = timeline.record().trace.events().rev().find(|event| event.step + 1 == steps);
    last.map_or_else(String::new, |event| {
        format!("{}: {}", format_time(event.time_us), sentence(timeline, event))
    })
}
