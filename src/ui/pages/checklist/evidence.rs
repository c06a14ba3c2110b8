//! Takes from a playground what proves that an assigned goal was reached.

use crate::class::catalog::Kind;
use crate::class::{Criterion, Offer};
use crate::scenario::challenge::Extras;
use crate::scenario::link;
use crate::scenario::search::task::Task;
use judge::format::lines;
use presenter::controller::Controller;

/// The run and its input, as [`Criterion::judge`] takes them, if the student's own run is at the goal.
pub fn of(state: &Controller, offer: &Offer, criterion: &Criterion) -> Option<(String, String)> {
    let run = &state.session().run;
    if run.replay.is_some() || criterion.topic() != state.topic().number {
        return None;
    }
    let timeline = run.timeline.borrow();
    let is_met = || criterion.is_met(&run.scenario, &run.extras, &timeline);
    let shared = |input: String| {
        let extras = Extras { challenge: run.extras.challenge.clone(), ..Extras::default() };
        // With its origin, the teacher's page can tell the student's moves from the script.
        let origin = run.source.origin.as_ref().filter(|_| offer.kind != Kind::Challenge);
        Some((link::encode_from(&run.scenario.share(&timeline), &extras, origin).ok()?, input))
    };
    if offer.kind == Kind::Challenge {
        run.extras.challenge.as_ref()?.progress(&timeline).reached_us?;
        return is_met().then(String::new).and_then(shared);
    }
    let wanted =
        state.lesson().experiment(&offer.id).filter(|_| state.lesson().slug == offer.slug)?;
    let is_own = match state.experiment() {
        Some((set_up, attempt)) => {
            set_up.id == wanted.id
                && !attempt.is_solution
                && (attempt.is_reached() || wanted.search.is_some())
        }
        // The page gives credit in the experiment's run even if it was not set up.
        None => {
            run.is_scenario(&wanted.scenario) && state.progress().reached.contains_key(&wanted.id)
        }
    };
    // A walkthrough shows other runs than the student's, but leaves their search as it is.
    let is_led = state.session().leader().is_some() && wanted.search.is_none();
    if !is_own || is_led || !state.is_met(wanted) {
        None
    } else if wanted.search.is_some() {
        let asked = state.session().explore.asked.as_ref()?;
        let Task::Search(search) = &asked.task else { return None };
        Some((link::encode(asked.began.as_ref()?).ok()?, search.to_text()))
    } else if wanted.history.is_some() {
        shared(lines::print(&run.edited.as_ref()?.history))
    } else {
        is_met().then(String::new).and_then(shared)
    }
}
