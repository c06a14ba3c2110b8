//! What the Compare panel and the other run's side ask for.

use crate::action::{Action, Comparing, Side, Tab};
use crate::controller::comparison::{check_difference, in_both};
use crate::controller::experiment::Cause;
use crate::controller::open_run::OpenRun;
use lessons::views::breach_moments;
use scenario::compare::Difference;
use scenario::search::task::TaskUpdate;
use std::rc::Rc;

use crate::controller::{Controller, Done, Effect, Worker};

/// After this time, the picture may no longer show a broken promise, in virtual microseconds.
const LONG_AGO_US: u64 = 60_000_000;

impl Controller {
    pub(crate) fn compare(&mut self, comparing: Comparing) -> Done {
        if matches!(comparing, Comparing::Begin(_) | Comparing::End)
            && self.session.view_state.tab == Tab::Compare
        {
            // The pressed button is about to disappear.
            self.effects.push(Effect::Focus(Tab::Compare.id()));
        }
        match comparing {
            Comparing::Differ(difference) => {
                Rc::make_mut(&mut self.session.comparison.chosen).difference = Some(difference)
            }
            Comparing::Figure(figure) => {
                Rc::make_mut(&mut self.session.comparison.chosen).figure = figure
            }
            Comparing::Begin(_)
            | Comparing::BeginFix(_)
            | Comparing::Measure(..)
            | Comparing::Review(_)
                if self.session.run.replay.is_some() => {}
            Comparing::Begin(difference) => {
                check_difference(&self.session.run.timeline.borrow(), difference)?;
                self.session.shown_fix = None;
                self.begin_comparison(difference)?;
            }
            Comparing::BeginFix(difference) => {
                self.return_to_breach()?;
                self.session.shown_fix = Some(difference);
                self.begin_comparison(difference)?;
                // A small window has room for one of the two pictures.
                self.session.comparison.show(Side::Other);
                self.effects.push(Effect::Focus("take-fix".to_owned()));
            }
            Comparing::TakeFix => self.take_fix()?,
            Comparing::End => _ = self.session.comparison.end(),
            Comparing::Panels(side) => self.session.comparison.show(side),
            Comparing::GoToParting => {
                if let Some(time_us) = self.session.comparison.parted_us() {
                    self.seek(|timeline| timeline.seek_time(time_us))?;
                }
            }
            Comparing::OpenOther => {
                if let Some(other) = self.session.comparison.end() {
                    self.effects.push(Effect::Focus(Tab::Compare.id()));
                    let note = "This is the run that you compared yours with.";
                    self.open_instead(OpenRun::new(other, "The other run", note)?)?;
                }
            }
            Comparing::Measure(measure, label) => {
                let order = self.session.comparison.count(&self.session.run, measure, label);
                self.effects.push(order.map_or(Effect::Stop(Worker::Count), |order| {
                    Effect::Start(Worker::Count, order)
                }));
            }
            Comparing::Review(difference) => {
                check_difference(&self.session.run.timeline.borrow(), difference)?;
                if self.session.comparison.difference() != Some(difference) {
                    self.session.comparison.end();
                }
                let order = self.session.comparison.review(&self.session.run, difference)?;
                self.effects.push(Effect::Start(Worker::Count, order));
                // The result takes the whole panel, and the worker can use the time.
                self.session.panels.is_tool_tall = true;
                self.interrupt();
            }
            Comparing::Stop => {
                self.session.comparison.stop_counting();
                self.effects.push(Effect::Stop(Worker::Count));
            }
            Comparing::OpenBar(bar) => {
                let asked = self.session.comparison.chosen.asked.as_ref();
                if let Some(scenario) =
                    asked.and_then(|asked| asked.run_in(bar, self.session.run.scenario.seed))
                {
                    self.session.comparison.end();
                    let (title, note) = (
                        format!("Seed {}", scenario.seed),
                        "One of the thousand runs. Rewind to see what happened.",
                    );
                    self.open_instead(OpenRun::new(scenario, &title, note)?)?;
                }
            }
        }
        Ok(())
    }

    pub(super) fn begin_comparison(&mut self, difference: Difference) -> Done {
        self.effects.push(Effect::ScrollToTop);
        self.session.comparison.begin(&self.session.run, difference)?;
        self.tell(Cause::Move);
        Ok(())
    }

    /// Stops the run. One that has played on for long goes back to where its promise broke.
    fn return_to_breach(&mut self) -> Done {
        self.interrupt();
        let breaches = breach_moments(self.main_promise(), &self.session.run.timeline.borrow());
        match breaches.last() {
            Some(&(_, time_us)) if self.session.run.now_us() > time_us + LONG_AGO_US => {
                self.seek(|timeline| timeline.seek_time(time_us))
            }
            _ => Ok(()),
        }
    }

    /// The fixed run becomes the reader's. It keeps the lesson's names and view, and their moves.
    fn take_fix(&mut self) -> Done {
        let Some(fix) = self.session.shown_fix.take() else { return Ok(()) };
        let Some(run) = self.session.run.with_same_moves(&[fix])? else {
            return self.compare(Comparing::OpenOther);
        };
        self.session.comparison.end();
        self.effects.push(Effect::Focus("play".to_owned()));
        self.open_instead(run)
    }

    pub(crate) fn hear_count(&mut self, news: TaskUpdate) -> Done {
        self.session.comparison.hear(news);
        if !self.session.comparison.is_counting() {
            self.effects.push(Effect::Stop(Worker::Count));
        }
        Ok(())
    }

    /// What the reader does on the other run's side.
    pub(crate) fn act_on_other(&mut self, action: Action) -> Done {
        let Some((other, view_state)) = self.session.comparison.other_side() else { return Ok(()) };
        match action {
            Action::Menu(menu) => {
                view_state.menu = menu;
                self.session.view_state.menu = None;
                self.interrupt();
            }
            Action::Cone(step) => view_state.cone = step,
            Action::Select(selected) => {
                (view_state.selected, self.session.view_state.selected) =
                    (selected, in_both(selected))
            }
            Action::History(history) => other.edit_history(history),
            Action::SeekStep(steps) => {
                view_state.menu = None;
                let sought = self.session.comparison.with_both(&self.session.run, |pair| {
                    pair.there.seek_step(steps).and_then(|()| pair.lead())
                });
                self.finish_seek(sought.unwrap_or(Ok(())))?;
            }
            action => self.dispatch(action)?,
        }
        Ok(())
    }
}
