//! Keeps the other run in step with the reader's: what is done to one is done to both.

use super::{OtherRun, SplitView};
use crate::lessons::Caption;
use crate::scenario::Scenario;
use crate::scenario::challenge::Extras;
use crate::scenario::compare::Difference;
use crate::scenario::compare::pair::Played;
use crate::sim::{Error, Intervention};
use crate::ui::action::{Action, Look, Selected, Side};
use crate::ui::playground::{Playground, caption, pace};
use std::rc::Rc;
use yew::AttrValue;

impl Playground {
    /// Both runs, if there are two.
    pub(in crate::ui::playground) fn split(&self) -> Option<SplitView> {
        self.other_run.as_ref().zip(self.run.as_ref()).map(|(other_run, run)| other_run.split(run))
    }

    /// Whether the other run is still being played up to the present.
    pub(in crate::ui::playground) fn is_catching_up(&self) -> bool {
        self.other_run.as_ref().is_some_and(|other_run| other_run.catch_up_run.is_some())
    }

    /// Puts another run beside the reader's.
    pub(in crate::ui::playground) fn compare_with(&mut self, difference: Difference) {
        let Some(run) = self.run.as_ref().filter(|_| self.opening.is_none()) else { return };
        let before = self.other_run.take();
        match OtherRun::new(run, difference) {
            Ok(other_run) => {
                let (look, shown) = before
                    .map_or((Look::default(), Side::Mine), |before| (before.look, before.shown));
                self.other_run = Some(OtherRun { look, shown, ..other_run });
                self.catch_up();
            }
            Err(why) => self.notice = Some(why.into()),
        }
    }

    /// Opens a variant of the current run, keeping the comparison.
    pub(in crate::ui::playground) fn open_again(
        &mut self,
        scenario: Scenario,
        title: AttrValue,
        note: Rc<str>,
        sent: Rc<Extras>,
    ) {
        let difference = self.other_run.as_ref().map(|other_run| other_run.difference);
        self.open_with(scenario, title, note, sent);
        match (difference, &self.opening) {
            (Some(difference), None) => self.compare_with(difference),
            (difference, _) => self.difference_waiting = difference,
        }
    }

    /// Plays one slice of the other run toward the present.
    pub(in crate::ui::playground) fn catch_up(&mut self) {
        let (Some(other_run), Some(run)) = (&mut self.other_run, &self.run) else { return };
        let caught = other_run.catch_up(&run.timeline.borrow());
        if caught.is_err() {
            self.other_run = None;
        }
        self.report(caught);
        self.after_other();
    }

    /// Moves the other run to the reader's position.
    pub(in crate::ui::playground) fn follow(&mut self) {
        let (Some(other_run), Some(run)) = (&mut self.other_run, &self.run) else { return };
        if other_run.catch_up_run.is_some() || run.timeline.borrow().branch().id != other_run.branch
        {
            // The reader's run changed branches, so rebuild the comparison.
            let difference = other_run.difference;
            return self.compare_with(difference);
        }
        let followed = other_run.pair(&run.timeline, |pair| pair.follow());
        self.report(followed);
        self.after_other();
    }

    /// Steps both runs by one event. Returns `false` if there is no comparison.
    pub(in crate::ui::playground) fn step_both(&mut self, back: bool) -> bool {
        let (Some(other_run), Some(run)) = (&mut self.other_run, &mut self.run) else {
            return false;
        };
        if other_run.catch_up_run.is_some() {
            return true;
        }
        run.edits += 1;
        self.look.playing = false;
        let stepped = other_run.pair(&run.timeline, |pair| {
            if back { pair.step_back() } else { pair.step().map(|_| ()) }
        });
        self.report(stepped);
        self.after_change();
        self.after_other();
        true
    }

    /// Plays both runs in step, if there are two.
    pub(in crate::ui::playground) fn play_both(
        &mut self,
        to_us: u64,
        events_max: u32,
        until_broken: bool,
    ) -> Option<Result<bool, Error>> {
        let (other_run, run) = (self.other_run.as_mut()?, self.run.as_ref()?);
        let played =
            other_run.pair(&run.timeline, |pair| pair.play(to_us, events_max, until_broken));
        self.after_other();
        Some(played.map(|played| played == Played::Broken))
    }

    /// Whether the interventions must be refused because they change the setting being compared.
    pub(in crate::ui::playground) fn refuses(&mut self, interventions: &[Intervention]) -> bool {
        self.close_menu_there();
        let Some(other_run) = &self.other_run else { return false };
        let is_about = interventions.iter().any(|what| other_run.difference.is_about(what));
        if is_about {
            self.notice = Some(
                "This is the setting that you are comparing. End the comparison to change it."
                    .into(),
            );
        }
        is_about
    }

    /// Mirrors the reader's interventions in the other run.
    pub(in crate::ui::playground) fn tell_other(&mut self, done: &[Intervention]) {
        let (Some(other_run), Some(run)) = (&mut self.other_run, &self.run) else { return };
        if other_run.catch_up_run.is_some() || run.timeline.borrow().branch().id != other_run.branch
        {
            return self.follow();
        }
        pace(&mut other_run.loaded.timeline.borrow_mut());
        let refused: Vec<String> =
            done.iter().filter_map(|what| other_run.tell(run, what).err()).collect();
        if let Some(why) = refused.first() {
            self.notice =
                Some(format!("That worked in this run, but not in the other. {why}").into());
        }
        self.after_other();
    }

    /// What the reader does on the other's side.
    pub(in crate::ui::playground) fn act_on_other(&mut self, action: Action) {
        let Some(other_run) = &mut self.other_run else { return };
        match action {
            Action::Menu(menu) => (other_run.look.menu, self.look.menu) = (menu, None),
            Action::Cone(step) => other_run.look.cone = step,
            Action::Select(selected) => {
                other_run.look.selected = selected;
                self.look.selected = in_both(selected);
            }
            Action::History(history) => {
                other_run.loaded.edited = history;
                other_run.loaded.edits += 1;
            }
            Action::SeekStep(steps) => {
                let Some(run) = self.run.as_mut().filter(|_| other_run.catch_up_run.is_none())
                else {
                    return;
                };
                run.edits += 1;
                (self.look.playing, other_run.look.menu) = (false, None);
                let sought = other_run.pair(&run.timeline, |pair| {
                    pair.there.seek_step(steps).and_then(|()| pair.lead())
                });
                self.report(sought);
                self.after_change();
                self.after_other();
            }
            action => self.carry_out(action),
        }
    }

    /// Mirrors the selection in the other run, if its id is valid there.
    pub(in crate::ui::playground) fn point_there(&mut self, selected: Option<Selected>) {
        if let Some(other_run) = &mut self.other_run {
            other_run.look.selected = in_both(selected);
        }
    }

    /// A menu has opened or closed on this side.
    pub(in crate::ui::playground) fn close_menu_there(&mut self) {
        self.other_run.iter_mut().for_each(|other_run| other_run.look.menu = None);
    }

    /// The caption of the other run.
    fn after_other(&mut self) {
        let captions: &[Caption] = &self.lesson.captions;
        if let Some(other_run) = &mut self.other_run {
            other_run.loaded.said = caption::latest(&other_run.loaded.timeline.borrow(), captions);
        }
    }
}

/// Keeps a selection only if its id is valid in both runs. Step numbers are not.
fn in_both(selected: Option<Selected>) -> Option<Selected> {
    selected.filter(|selected| !matches!(selected, Selected::Step(_)))
}
