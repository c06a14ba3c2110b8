//! What the Compare panel and the other run's side ask for.

use crate::action::{Action, Comparing, Tab};
use crate::controller::comparison::in_both;
use crate::controller::experiment::Cause;
use crate::controller::open_run::OpenRun;
use scenario::compare::Difference;
use scenario::search::task::TaskUpdate;
use std::rc::Rc;

use crate::controller::{Controller, Done, Effect, Worker};

impl Controller {
    pub(crate) fn compare(&mut self, comparing: Comparing) -> Done {
        if matches!(comparing, Comparing::Begin(_) | Comparing::End)
            && self.look.tab == Tab::Compare
        {
            // The pressed button is about to disappear.
            self.effects.push(Effect::Focus(Tab::Compare.id()));
        }
        match comparing {
            Comparing::Differ(difference) => {
                Rc::make_mut(&mut self.comparison.chosen).difference = Some(difference)
            }
            Comparing::Figure(figure) => Rc::make_mut(&mut self.comparison.chosen).figure = figure,
            Comparing::Begin(_) | Comparing::Measure(..) if self.run.opening.is_some() => {}
            Comparing::Begin(difference) => self.begin_comparison(difference)?,
            Comparing::End => _ = self.comparison.end(),
            Comparing::Panels(side) => self.comparison.show(side),
            Comparing::GoToParting => {
                if let Some(time_us) = self.comparison.parted_us() {
                    self.travel(|timeline| timeline.seek_time(time_us))?;
                }
            }
            Comparing::OpenOther => {
                if let Some(other) = self.comparison.end() {
                    self.effects.push(Effect::Focus(Tab::Compare.id()));
                    let note = "This is the run that you compared yours with.";
                    self.open_variant(OpenRun::new(other, "The other run", note)?)?;
                }
            }
            Comparing::Measure(measure, label) => {
                let order = self.comparison.count(&self.run, measure, label);
                self.effects.push(order.map_or(Effect::Stop(Worker::Count), |order| {
                    Effect::Start(Worker::Count, order)
                }));
            }
            Comparing::Stop => {
                self.comparison.stop_counting();
                self.effects.push(Effect::Stop(Worker::Count));
            }
            Comparing::OpenBar(bar) => {
                let asked = self.comparison.chosen.asked.as_ref();
                if let Some(scenario) =
                    asked.and_then(|asked| asked.run_in(bar, self.run.scenario.seed))
                {
                    self.comparison.end();
                    let (title, note) = (
                        format!("Seed {}", scenario.seed),
                        "One of the thousand runs. Rewind to see what happened.",
                    );
                    self.open_variant(OpenRun::new(scenario, &title, note)?)?;
                }
            }
        }
        Ok(())
    }

    pub(super) fn begin_comparison(&mut self, difference: Difference) -> Done {
        self.effects.push(Effect::ScrollToTop);
        self.comparison.begin(&self.run, difference)?;
        self.tell(Cause::Deed);
        Ok(())
    }

    pub(crate) fn hear_count(&mut self, news: TaskUpdate) -> Done {
        self.comparison.hear(news);
        if !self.comparison.is_counting() {
            self.effects.push(Effect::Stop(Worker::Count));
        }
        Ok(())
    }

    /// What the reader does on the other run's side.
    pub(crate) fn act_on_other(&mut self, action: Action) -> Done {
        let Some((other, look)) = self.comparison.other_side() else { return Ok(()) };
        match action {
            Action::Menu(menu) => {
                look.menu = menu;
                self.look.menu = None;
                self.interrupt();
            }
            Action::Cone(step) => look.cone = step,
            Action::Select(selected) => {
                (look.selected, self.look.selected) = (selected, in_both(selected))
            }
            Action::History(history) => (other.edited, other.edits) = (history, other.edits + 1),
            Action::SeekStep(steps) => {
                look.menu = None;
                let sought = self.comparison.with_both(&self.run, |pair| {
                    pair.there.seek_step(steps).and_then(|()| pair.lead())
                });
                self.arrive(sought.unwrap_or(Ok(())))?;
            }
            action => self.act(action)?,
        }
        Ok(())
    }
}
