//! Puts a record into words: the algorithm's own, or a lesson's caption.

use super::intervention_words::{
    as_sentence, refusal_in_words, refused_at_once, together_in_words,
};
use super::{Record, Sentence, What};
use crate::customers::regions::struck;
use engine::sim::{Bindings, Choice, Intervention, Timeline, World, capital};
use lessons::{Caption, goal};

/// A sentence with an event's values in its braces; `None` if the event lacks one.
pub fn filled(say: &str, values: &Bindings, run: &Timeline) -> Option<String> {
    // A value gets its name first: at the start of a sentence, "A" would pass for the article.
    let names = run.clock().world().names();
    let mut values = values.clone();
    values.values.iter_mut().for_each(|(_, value)| names.put(value));

    let text = Caption { say: say.to_owned(), ..Caption::default() }.filled(&values)?;
    Some(names.within(&text))
}

impl Record {
    /// What the algorithm says of a fact or a harm: the sentence beside the code that checks it.
    pub fn own_words(&self, run: &Timeline) -> Option<String> {
        let words = match &self.what {
            What::Fact(fact, values) => {
                let facts = run.setup().algorithm.facts();
                filled(facts.get(usize::from(*fact))?.sentence, values, run)?
            }
            What::Harm(says) | What::Consequence(says) => says.clone(),
            What::Interventions(_) | What::Refused(_) | What::Step | What::State => return None,
        };
        Some(capital(&words))
    }

    /// Its caption. Harms and interventions always have one, and a fact only if the lesson's `captions` do.
    pub fn captioned(self, run: &Timeline, captions: &[Caption]) -> Option<Sentence> {
        let (say, is_highlight) = match &self.what {
            What::Fact(fact, values) => {
                let name = run.setup().algorithm.facts().get(usize::from(*fact))?.name;
                authored(name, values, run, captions)?
            }
            What::Harm(says) => (capital(says), false),
            What::Consequence(says) => (says.clone(), false),
            What::Refused(refusal) => (refusal_in_words(refusal, run.clock().world()), false),
            What::Interventions(entries) => (entries_in_words(entries, run, captions)?, false),
            What::Step | What::State => return None,
        };
        Some(Sentence { is_highlight, ..Sentence::new(self, say) })
    }

    /// The lesson's own caption for the last of its interventions, if it has one.
    pub fn entry_captioned(self, run: &Timeline, captions: &[Caption]) -> Option<Sentence> {
        let What::Interventions(entries) = &self.what else { return None };
        let (say, is_highlight) = authored_words(&entries.last()?.1, run, captions)?;
        Some(Sentence { is_highlight, ..Sentence::new(self, say) })
    }
}

/// The author's words for a condition, and whether they are a highlight. The same fact may have a
/// caption for each algorithm's values: the first that can be filled in counts.
fn authored(
    condition: &str,
    values: &Bindings,
    run: &Timeline,
    captions: &[Caption],
) -> Option<(String, bool)> {
    let mut fitting = captions.iter().filter(|caption| caption.when == condition);
    fitting.find_map(|caption| Some((filled(&caption.say, values, run)?, caption.slow)))
}

fn authored_words(
    what: &Intervention,
    run: &Timeline,
    captions: &[Caption],
) -> Option<(String, bool)> {
    authored(&format!("do:{}", goal::deed(what)), &Bindings::default(), run, captions)
}

fn entries_in_words(
    entries: &[(u64, Intervention)],
    run: &Timeline,
    captions: &[Caption],
) -> Option<String> {
    let in_words = |(step, what): &(u64, Intervention)| entry_in_words(*step, what, run, captions);
    if let Some((region, deed)) = struck(entries.iter().map(|(_, what)| what), run.clock().world())
    {
        return Some(format!("{region} is {deed}."));
    }
    if entries.len() > 2 {
        return together_in_words(entries, run);
    }

    let mut sentences: Vec<String> = entries.iter().filter_map(in_words).collect();
    sentences.dedup();
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// What an intervention has made true at once, or else the intervention itself.
fn entry_in_words(
    step: u64,
    what: &Intervention,
    run: &Timeline,
    captions: &[Caption],
) -> Option<String> {
    let fired = run.fired();
    let first = fired.partition_point(|fired| fired.step < step);
    let at_once = fired[first..].iter().take_while(|fired| fired.step == step);
    let result = at_once.filter_map(|fired| Record::of_fact(fired).captioned(run, captions)).last();
    if let Some(result) = result {
        return Some(result.say);
    }

    let authored = authored_words(what, run, captions).map(|(say, _)| say);
    let said = authored.or_else(|| as_sentence(what, step, run))?;
    Some(match instant_refusal(what, run.clock().world()) {
        Some(refusal) => format!("{said} {refusal}"),
        None => said,
    })
}

/// Tells why an intervention was refused, if it is a request that was refused on the spot.
fn instant_refusal(what: &Intervention, world: &World) -> Option<String> {
    let Intervention::Do(Choice::Command { id, .. }) = what else { return None };
    let operation = world.operations().iter().rfind(|operation| operation.id == *id)?;
    refused_at_once(operation, world)
}
