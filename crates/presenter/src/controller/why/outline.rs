//! What can be told of a run that is too long to trace. It needs only the journal and the facts.

use super::words::{later, whole};
use crate::controller::moment::Moment;
use crate::controller::narrator::{Record, Sentence};
use engine::sim::sorted::sort_by_key;
use engine::sim::{Fired, Timeline};
use lessons::goal::deeds;
use std::ops::Range;

const FACTS_MAX: usize = 2;

/// How the reader's moves before `end` began and ended, and the latest news since the first of them.
/// The first `given` deeds are not the reader's.
pub fn stops(run: &Timeline, given: usize, end: Moment) -> Vec<Sentence> {
    let own = deeds(run).skip(given).filter(|(step, _)| *step < end.steps);
    let moves = Vec::from_iter(own.filter_map(|deed| Record::of_deeds(&[deed])));
    let first_step = moves.first().map_or(0, Record::step);

    let told = |one: &Record| one.clone().captioned(run, &[]);
    let (opening, rest) = moves.split_at(moves.len().min(2));
    let closing = &rest[rest.len().saturating_sub(2)..];
    let pairs = [opening, closing].map(|pair| pair.iter().filter_map(told).reduce(joined));

    let mut stops = Vec::from_iter(pairs.into_iter().flatten());
    stops.extend(latest_news(run, first_step..end.steps));
    sort_by_key(&mut stops, |stop| stop.moment().steps);
    stops
}

/// Two moves in one stop, which holds at the second.
fn joined(first: Sentence, second: Sentence) -> Sentence {
    let sequel = match second.time_us() - first.time_us() {
        0 => second.say,
        wait_us => later(wait_us, second.say),
    };
    Sentence { say: format!("{} {sequel}", first.say), ..second }
}

/// The last facts of different kinds within these steps. Those of one step tend to say the same, so
/// only one of them is told.
fn latest_news(run: &Timeline, steps: Range<u64>) -> Vec<Sentence> {
    let mut news: Vec<&Fired> = Vec::new();
    for fired in run.fired().iter().rev().filter(|fired| steps.contains(&fired.step)) {
        if news.iter().all(|newer| newer.fact != fired.fact && newer.step != fired.step) {
            news.push(fired);
        }
    }

    let told = news.into_iter().map(Record::of_fact).filter_map(|record| {
        let say = whole(&record.own_words(run)?);
        Some(Sentence::pointing(record, say))
    });
    told.take(FACTS_MAX).collect()
}
