//! A presenter's clicker. Its two buttons lead through the story and then each experiment, by the
//! same actions that the presenter could take by hand.

use crate::action::{Action, Exploring, Walking};
use crate::controller::decision::Phase;
use crate::controller::experiment::{Attempt, Cause};
use crate::controller::search::Asked;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Overlay};
use lessons::Experiment;
use lessons::route::Guide;

const ALL_SHOWN: &str = "That was the last experiment of this lesson.";

impl Controller {
    /// Does the next thing.
    pub(crate) fn click_forward(&mut self) -> Done {
        if self.session.run.replay.is_some() {
            return Ok(());
        }

        let action = match self.next_in_walkthrough().or_else(|| self.next_at_question()) {
            Some(action) => action,
            None if self.session.attempt().is_some() => self.next_in_experiment(),
            None => self.next_in_free_play(),
        };
        self.perform(action)
    }

    /// Goes back by a stop, by a move, to the experiment's beginning, or to the result before that.
    pub(crate) fn click_back(&mut self) -> Done {
        let action = match self.experiment() {
            Some((experiment, attempt)) if self.session.leader().is_none() => {
                self.back_in_experiment(experiment, attempt)
            }
            _ => Action::PreviousMoment,
        };
        self.perform(action)
    }

    fn back_in_experiment(&self, experiment: &Experiment, attempt: &Attempt) -> Action {
        let run = &self.session.run;
        // A solution's moves are not the presenter's to take back.
        if !attempt.is_solution && !attempt.moves(&run.timeline.borrow()).is_empty() {
            return Action::Undo;
        }

        let has_begun = attempt.is_solution
            || run.now_us() != run.opened_us()
            || self.session.explore.asked.is_some()
            || (experiment.bet.is_some() && !self.is_bet_open());
        if has_begun {
            return self.opening_of(attempt.index);
        }

        // Before the first experiment comes the tour, and before any other the previous one's result.
        let Some(previous) = attempt.index.checked_sub(1) else { return Action::Tour };
        match self.try_of(previous) {
            Some(_) => Action::OpenCard(self.lesson.experiments[previous].id.clone()),
            None => self.opening_of(previous),
        }
    }

    /// The action that opens the experiment at `index`.
    fn opening_of(&self, index: usize) -> Action {
        match self.lesson.experiments.get(index) {
            Some(experiment) => Action::SetUp(experiment.id.clone()),
            None => Action::Notice(Some(ALL_SHOWN.to_owned())),
        }
    }

    /// `None` outside a walkthrough, and at the end of a found run.
    fn next_in_walkthrough(&self) -> Option<Action> {
        match self.session.overlay {
            _ if self.can_go_on() || self.story_step().is_some_and(|shown| !shown.has_arrived) => {
                Some(Action::Walk(Walking::Next))
            }
            Overlay::Tour { .. } => Some(self.opening_of(0)),
            Overlay::Why { .. } => Some(Action::Walk(Walking::Leave)),
            _ => None,
        }
    }

    /// Passes a bet, or a question in mid-run, without answering for the audience.
    fn next_at_question(&self) -> Option<Action> {
        let (experiment, _) = self.experiment()?;
        if self.is_bet_open() {
            return Some(Action::SkipBet(experiment.id.clone()));
        }

        // A pick that is none of the options only shows what the node does.
        let decision = self.session.decision()?;
        let no_option = u8::try_from(decision.options.len()).ok();
        Some(Action::Decide(no_option.filter(|_| decision.phase == Phase::Asked)))
    }

    fn next_in_experiment(&mut self) -> Action {
        let Some((experiment, attempt)) = self.experiment() else { return Action::NextMoment };
        let following = self.opening_of(attempt.index + 1);
        let is_rehearsed = attempt.coaching.guide.as_ref().and_then(Guide::route).is_some();

        match () {
            () if experiment.search.is_some() => self.next_in_search(experiment, following),
            () if attempt.is_reached() => following,
            () if self.session.player.is_playing() => Action::NextMoment,
            () if attempt.is_solution && experiment.history.is_some() => following,
            () if attempt.is_solution => Action::Play,
            // Without a rehearsal, only the solution as a whole is known to work.
            () if !is_rehearsed => Action::Solution(experiment.id.clone()),
            () => self.next_move(),
        }
    }

    /// The guide's move, or Play until that is due. After a wrong move, the help that takes it back.
    fn next_move(&mut self) -> Action {
        self.watch_goals(Cause::Move);
        let timeline = self.session.run.timeline.borrow();
        let attempt = self.session.overlay.attempt_mut().filter(|attempt| !attempt.is_lost());
        let Some(attempt) = attempt else { return Action::ShowMe };

        // A run that is led waits where the guide has its next move.
        attempt.point(&timeline);
        attempt.due(&timeline).cloned().map_or(Action::Play, Action::Do)
    }

    fn next_in_search(&self, experiment: &Experiment, following: Action) -> Action {
        let asked = self.session.explore.asked.as_ref();
        let has_run = asked.and_then(Asked::found).is_some();

        match () {
            () if asked.is_none() => Action::Explore(Exploring::Goal(experiment.id.clone())),
            // A search may take minutes, so it can be passed too.
            () if !self.has_unseen_result(experiment) => following,
            () if has_run => Action::Explore(Exploring::Open),
            () => Action::Explore(Exploring::Read),
        }
    }

    /// Begins the lesson, or takes it up where the presenter took over. Any other run plays on.
    fn next_in_free_play(&self) -> Action {
        let is_in_tour = self.last_station > 0;
        let is_past_tour = self.has_finished_tour || self.lesson.tour.is_empty();
        let is_linked = self.session.run.source.opened_by == OpenedBy::LessonLink;

        match () {
            () if !self.has_text() || self.lesson.experiments.is_empty() => Action::NextMoment,
            () if is_in_tour => Action::Tour,
            () if is_past_tour => self.opening_of(0),
            () if is_linked || self.is_readers_run() => Action::NextMoment,
            () => Action::Tour,
        }
    }
}
