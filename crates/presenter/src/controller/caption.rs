//! Captions: what just happened, said when it happens. Bound to facts of the run, so they follow a
//! rewind.

use crate::time::format_time;
use engine::sim::{Bindings, Choice, Intervention, Timeline, Violation, capital};
use lessons::{Caption, goal};
use scenario::deed::{Deed, Form, Target};
use scenario::export::{sentence, value_in_words};
use std::rc::Rc;

/// How many captions back a key moment is looked for.
const EARLIER_MAX: usize = 40;

/// A caption with its values filled in.
#[derive(Clone, PartialEq, Debug)]
pub struct Utterance {
    /// The sentence.
    pub text: Rc<str>,
    /// When it came true, in virtual microseconds.
    pub time_us: u64,
    /// The number of the step in which it did.
    pub step: u64,
    /// Whether it tells of a broken property.
    pub fault: bool,
    /// Whether time slows down for it.
    pub slow: bool,
    /// A key moment that this caption would otherwise have replaced, with its time. It stays until
    /// the next key moment, or until the reader does something.
    pub earlier: Option<Rc<str>>,
}

impl Utterance {
    /// The sentence as it stands under a later caption.
    fn dated(&self) -> Rc<str> {
        format!("At {}: {}", format_time(self.time_us), self.text).into()
    }
}

fn of_violation(violation: &Violation) -> Utterance {
    Utterance {
        text: violation.broken.says.clone().into(),
        time_us: violation.time_us,
        step: violation.step,
        fault: true,
        slow: false,
        earlier: None,
    }
}

/// The last thing worth a caption up to the present moment of the run. Later captions never replace a
/// violation; only rewinding clears it.
pub fn latest(timeline: &Timeline, captions: &[Caption]) -> Option<Utterance> {
    let violation = timeline.violations().iter().rfind(|one| !timeline.was_never_promised(one));
    violation.map(of_violation).or_else(|| news(timeline, captions))
}

/// As [`latest`], in an experiment whose goal was reached at `reached_us`. The caption of that moment
/// stands above an earlier violation.
pub fn at_goal(timeline: &Timeline, captions: &[Caption], reached_us: u64) -> Option<Utterance> {
    let said = latest(timeline, captions)?;
    let goal = (said.fault && said.time_us < reached_us).then(|| news(timeline, captions));
    Some(match goal.flatten().filter(|goal| goal.time_us == reached_us) {
        Some(goal) => Utterance { earlier: Some(said.dated()), ..goal },
        None => said,
    })
}

/// A caption for a run whose flaw the reader is to name. What an observer says of a violation often names it.
pub fn without_cause(said: Utterance) -> Utterance {
    let text = if said.fault { "Something has gone wrong here.".into() } else { said.text };
    Utterance { text, ..said }
}

/// What stands in place of a caption, or of the run's note, once its premise has ended: a setting, the
/// network, or a node was changed after it. The first `given` deeds are part of the premise.
pub fn unless_outdated(
    said: Option<Utterance>,
    timeline: &Timeline,
    given: usize,
) -> Option<Utterance> {
    if said.as_ref().is_some_and(|said| said.fault) {
        return said;
    }
    let later = goal::deeds(timeline).skip(given).filter(|(step, entry)| {
        is_change(&entry.what) && said.as_ref().is_none_or(|said| said.step < *step)
    });
    let Some((step, entry)) = later.last() else { return said };
    let text = change_in_words(&entry.what, timeline).into();
    Some(Utterance {
        text,
        time_us: entry.at.time_us,
        step,
        fault: false,
        slow: false,
        earlier: None,
    })
}

/// Whether a deed changes what a caption may take for granted. Those on one message or timer don't.
fn is_change(what: &Intervention) -> bool {
    Deed::of(what).is_some_and(|deed| match deed.form {
        Form::Node(_) | Form::Link(_) | Form::Cluster(_) => true,
        Form::Message(_) => false,
        Form::Custom(_) => matches!(deed.name, "param" | "network" | "partition"),
    })
}

fn change_in_words(what: &Intervention, timeline: &Timeline) -> String {
    let names = timeline.clock().world().names();
    let words = match what {
        Intervention::Do(Choice::Param { index, value })
        | Intervention::Scripted(Choice::Param { index, value }, _) => {
            let spec = timeline.setup().algorithm.params().get(usize::from(*index));
            let label = spec.map_or("", |spec| spec.label);
            let value = value_in_words(spec, *value);
            match label.ends_with(" is") {
                true => format!("{label} now {value}"),
                false => format!("\u{201c}{label}\u{201d} is now set to {value}"),
            }
        }
        Intervention::Network { .. } => "the network has changed".to_owned(),
        what => match Deed::of(what).filter(|deed| deed.name != "partition") {
            Some(deed) => deed.sentence(Target::of(what), "", names),
            None => "the network is partitioned".to_owned(),
        },
    };
    format!("{}.", capital(&words))
}

/// The last caption, whatever promise was broken before it.
pub fn news(timeline: &Timeline, captions: &[Caption]) -> Option<Utterance> {
    let (algorithm, names) = (timeline.setup().algorithm, timeline.clock().world().names());
    // The same fact may have a caption for each algorithm's bindings: the first that can be filled
    // in counts.
    let find = |condition: &str, bindings: &Bindings, (time_us, step): (u64, u64)| {
        captions.iter().filter(|caption| caption.when == condition).find_map(|caption| {
            Some(Utterance {
                text: names.within(&caption.filled(bindings)?).into(),
                time_us,
                step,
                fault: false,
                slow: caption.slow,
                earlier: None,
            })
        })
    };
    let facts = algorithm.facts();
    let mut said = timeline.fired().iter().rev().filter_map(|fired| {
        find(facts.get(usize::from(fired.fact))?.name, &fired.bindings, (fired.time_us, fired.step))
    });
    let mut fact = said.next();
    if let Some(fact) = fact.as_mut().filter(|fact| !fact.slow) {
        let acted_us = timeline.journal().last().map_or(0, |entry| entry.at.time_us);
        let mut since = said.take(EARLIER_MAX).take_while(|said| said.time_us >= acted_us);
        fact.earlier = since.find(|said| said.slow).map(|key| key.dated());
    }
    let later = goal::deeds(timeline)
        .filter(|(_, entry)| fact.as_ref().is_none_or(|fact| entry.at.time_us > fact.time_us));
    let deeds = later.filter_map(|(step, entry)| {
        let condition = format!("do:{}", goal::deed(&entry.what));
        find(&condition, &Bindings::default(), (entry.at.time_us, step))
    });
    let deed = deeds.last();
    let last = deed.or(fact);
    // What the settings never promised is news like any other.
    let harm = timeline.violations().last().map(of_violation);
    harm.filter(|harm| last.as_ref().is_none_or(|last| last.time_us <= harm.time_us)).or(last)
}

/// The last event up to the present moment: "1.945 s: 2 hears from 0: heartbeat term 2". Empty
/// before the first.
pub fn event_in_words(timeline: &Timeline) -> String {
    let steps = timeline.step_count();
    let last = timeline.record().trace.events().rev().find(|event| event.step + 1 == steps);
    last.map_or_else(String::new, |event| {
        format!("{}: {}", format_time(event.time_us), sentence(timeline, event))
    })
}
