//! Comparisons: a second run in lockstep with the reader's, and many runs in a worker.

mod choice;
mod other_run;
mod review;
mod split;
pub mod table;
mod thousand;

pub use choice::{
    Compare, check_difference, first_difference, last_value, moved_range, proposed, range_in_words,
};
pub use review::Asking;
pub use split::SplitView;
pub use thousand::Asked;

use super::open_run::OpenRun;
use crate::action::{Selected, Side, ViewState};
use crate::narrator::Sentence;
use engine::sim::{Error, Intervention};
use other_run::OtherRun;
use scenario::compare::Difference;
use scenario::compare::pair::Pair;
use scenario::measure::Measure;
use scenario::search::task::TaskUpdate;
use scenario::{Bookmark, Scenario};
use std::rc::Rc;

/// What is compared with the reader's run. Errors are sentences for the reader.
#[derive(Default)]
pub struct Comparison {
    /// The choices of the Compare panel.
    pub chosen: Rc<Compare>,
    other: Option<OtherRun>,
}

impl Comparison {
    /// Both runs, if there are two.
    pub fn split(&self, run: &OpenRun) -> Option<SplitView> {
        Some(self.other.as_ref()?.split(run))
    }

    /// How the other run differs, if there is one.
    pub fn difference(&self) -> Option<Difference> {
        Some(self.other.as_ref()?.difference)
    }

    /// When the runs diverge, in virtual microseconds.
    pub fn parted_us(&self) -> Option<u64> {
        Some(self.other.as_ref()?.watch.parting.as_ref()?.time_us)
    }

    /// Whether the other run is still being played up to the present.
    pub fn is_catching_up(&self) -> bool {
        self.other.as_ref().is_some_and(|other| other.catch_up_run.is_some())
    }

    /// Puts another run beside the reader's. If they have no such move to leave out, there is none.
    pub fn begin(&mut self, run: &OpenRun, difference: Difference) -> Result<(), String> {
        let before = self.other.take();
        if !difference.applies_to(&run.timeline.borrow().branch().journal) {
            return Ok(());
        }
        let (view_state, shown) = before
            .map_or((ViewState::default(), Side::Mine), |before| (before.view_state, before.shown));
        self.other = Some(OtherRun { view_state, shown, ..OtherRun::new(run, difference)? });
        self.catch_up(run)
    }

    /// Closes the other run, and returns it as it stands.
    pub fn end(&mut self) -> Option<Scenario> {
        let other = self.other.take()?.loaded;
        let mut scenario = other.scenario.share(&other.timeline.borrow());
        scenario.moment.fingerprint = None;
        Some(scenario)
    }

    /// Plays one slice of the other run toward the present.
    pub fn catch_up(&mut self, run: &OpenRun) -> Result<(), String> {
        let Some(other) = &mut self.other else { return Ok(()) };
        let caught = other.catch_up(&run.timeline.borrow());
        caught.map_err(|error| error.to_string()).inspect_err(|_| self.other = None)
    }

    /// Moves the other run to the reader's position. If the reader's run has changed branches, it
    /// is made again.
    pub fn follow(&mut self, run: &OpenRun) -> Result<(), String> {
        let Some(other) = &mut self.other else { return Ok(()) };
        if other.is_apart_from(run) {
            let difference = other.difference;
            return self.begin(run, difference);
        }
        other.pair(&run.timeline, |pair| pair.follow()).map_err(|error| error.to_string())
    }

    /// Does something with both runs; `None` if there is only one. While the other catches up,
    /// nothing is done.
    pub fn with_both<T: Default>(
        &mut self,
        run: &OpenRun,
        does: impl FnOnce(&mut Pair<'_>) -> Result<T, Error>,
    ) -> Option<Result<T, Error>> {
        let other = self.other.as_mut()?;
        Some(if other.catch_up_run.is_some() {
            Ok(T::default())
        } else {
            other.pair(&run.timeline, does)
        })
    }

    /// Refuses interventions that change the setting being compared.
    pub fn admits(&self, interventions: &[Intervention]) -> Result<(), String> {
        let is_about =
            |difference: Difference| interventions.iter().any(|what| difference.is_about(what));
        match self.difference().is_some_and(is_about) {
            true => {
                Err("This is the setting that you are comparing. End the comparison to change it."
                    .to_owned())
            }
            false => Ok(()),
        }
    }

    /// Mirrors the reader's interventions in the other run.
    pub fn mirror(&mut self, run: &OpenRun, done: &[Intervention]) -> Result<(), String> {
        let Some(other) = self.other.as_mut().filter(|other| !other.is_apart_from(run)) else {
            return self.follow(run);
        };
        other.loaded.space_out();
        let refused: Vec<String> =
            done.iter().filter_map(|what| other.tell(run, what).err()).collect();
        refused.first().map_or(Ok(()), |why| {
            Err(format!("That worked in this run, but not in the other. {why}"))
        })
    }

    /// The other run and what the reader points at in it.
    pub fn other_side(&mut self) -> Option<(&mut OpenRun, &mut ViewState)> {
        self.other.as_mut().map(|other| (&mut other.loaded, &mut other.view_state))
    }

    /// Lets the panels show that side.
    pub fn show(&mut self, side: Side) {
        self.other.iter_mut().for_each(|other| other.shown = side);
    }

    /// Updates the other run's caption.
    pub fn say(&mut self, said: Option<Sentence>) {
        if let Some(other) = &mut self.other {
            other.loaded.said = said;
        }
    }

    /// Asks for a thousand runs like the reader's. Returns the worker's order, unless it is refused.
    pub fn count(&mut self, run: &OpenRun, measure: Measure, label: String) -> Option<String> {
        self.stop_counting();
        let (asked, order) = Asked::new(as_played(run), measure, label);
        Rc::make_mut(&mut self.chosen).asked = Some(Rc::new(asked));
        order
    }

    /// Asks for a review of the reader's run. Returns the worker's order.
    pub fn review(&mut self, run: &OpenRun, difference: Difference) -> Result<String, String> {
        let (asking, order) = Asking::new(as_played(run), difference)?;
        self.stop_counting();
        let chosen = Rc::make_mut(&mut self.chosen);
        chosen.difference = Some(difference);
        chosen.review = Some(Rc::new(asking));
        Ok(order)
    }

    /// Whether a worker plays the thousand runs, or a review.
    pub fn is_counting(&self) -> bool {
        self.chosen.asked.as_ref().is_some_and(|asked| asked.is_running)
            || self.chosen.review.as_ref().is_some_and(|asking| asking.is_running())
    }

    /// Takes in an update from that worker. Updates can still arrive after it is stopped.
    pub fn hear(&mut self, news: TaskUpdate) {
        if let Some(asked) = self.counting() {
            return asked.hear(news);
        }
        let review = Rc::make_mut(&mut self.chosen).review.as_mut();
        if let Some(asking) = review.filter(|asking| asking.is_running()) {
            Rc::make_mut(asking).hear(news);
        }
    }

    /// Keeps what the thousand runs have measured so far, drops an unfinished review, and expects no more.
    pub fn stop_counting(&mut self) {
        self.counting().into_iter().for_each(|asked| asked.is_running = false);
        Rc::make_mut(&mut self.chosen).review.take_if(|asking| asking.is_running());
    }

    fn counting(&mut self) -> Option<&mut Asked> {
        let asked = Rc::make_mut(&mut self.chosen).asked.as_mut()?;
        asked.is_running.then(|| Rc::make_mut(asked))
    }
}

/// The reader's run with all of its moves, at its beginning.
fn as_played(run: &OpenRun) -> Scenario {
    let journal = run.timeline.borrow().branch().journal.clone();
    Scenario { journal, moment: Bookmark::default(), ..(*run.scenario).clone() }
}

/// Keeps a selection only if its id is valid in both runs. Step numbers are not.
pub fn in_both(selected: Option<Selected>) -> Option<Selected> {
    selected.filter(|selected| !matches!(selected, Selected::Step(_)))
}
