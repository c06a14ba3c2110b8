//! What can be told of a run that is too long to trace. It needs only the journal and the facts.

use super::words::whole;
use crate::controller::moment::Moment;
use crate::controller::narrator::{Record, Sentence};
use engine::sim::sorted::sort_by_key;
use engine::sim::{Fired, Timeline};
use lessons::goal::deeds;

const MOVES_MAX: usize = 2;
const FACTS_MAX: usize = 2;

/// The reader's last moves before `end`, and the latest news since the first of all their moves. The
/// first `given` deeds are not the reader's.
pub fn stops(run: &Timeline, given: usize, end: Moment) -> Vec<Sentence> {
    let own = Vec::from_iter(deeds(run).skip(given).filter(|(step, _)| *step < end.steps));
    let first_step = own.first().map_or(0, |(step, _)| *step);

    let moves = own.iter().rev().filter_map(|deed| Record::of_deeds(&[*deed])?.captioned(run, &[]));
    let mut stops = Vec::from_iter(moves.take(MOVES_MAX));

    let since = run.fired().iter().filter(|fired| (first_step..end.steps).contains(&fired.step));
    let mut news: Vec<&Fired> = Vec::new();
    for fired in since.rev() {
        if news.iter().all(|later| later.fact != fired.fact) {
            news.push(fired);
        }
    }
    stops.extend(news.into_iter().filter_map(|fired| told(fired, run)).take(FACTS_MAX));

    sort_by_key(&mut stops, |stop| stop.moment().steps);
    stops
}

fn told(fired: &Fired, run: &Timeline) -> Option<Sentence> {
    let record = Record::of_fact(fired);
    let say = whole(&record.own_words(run)?);
    Some(Sentence::pointing(record, say))
}
