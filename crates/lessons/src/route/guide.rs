//! What guides a reader through an experiment. It is the same for every reader, so the build works
//! it out, and setting an experiment up rehearses nothing.

use super::{Next, Outline, Route};
use crate::goal::Goal;
use crate::objective::Objective;
use engine::sim::Timeline;
use scenario::Scenario;
use serde::{Deserialize, Serialize};

/// Where the moves that guide the reader come from.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Guide {
    /// They are rehearsed.
    Route {
        /// The solution's moves.
        route: Box<Route>,
        /// The number of the run's steps at the opening.
        opening_steps: u64,
        /// What a rehearsal finds there.
        first: Next,
        /// Whether the goal needs several moves at one instant.
        is_race: bool,
    },
    /// They are too long for that.
    Outline(Outline),
}

impl Guide {
    /// The guide along `solution` from `start`, to `goal` or whatever else meets `objective`.
    pub fn of(
        goal: &Goal,
        objective: Objective,
        start: &Scenario,
        solution: &Scenario,
    ) -> Option<Guide> {
        let Some(route) = Route::of(goal, start, solution) else {
            return Outline::of(goal, start, solution).map(Guide::Outline);
        };
        let route = route.judged_by(objective);
        let mut opening = start.timeline().ok()?;
        opening.seek_at(start.moment.at).ok()?;

        Some(Guide::Route {
            opening_steps: opening.step_count(),
            first: route.next(&opening),
            is_race: !opening.clock().is_manual() && route.is_race(&opening),
            route: Box::new(route),
        })
    }

    /// The route, if the moves are rehearsed.
    pub fn route(&self) -> Option<&Route> {
        match self {
            Guide::Route { route, .. } => Some(route),
            Guide::Outline(_) => None,
        }
    }

    /// What leads to the goal from the run's present moment.
    pub fn next(&self, run: &Timeline) -> Next {
        let Guide::Route { route, opening_steps, first, .. } = self else { return Next::Unknown };
        let place = (run.now_us(), run.journal().len());
        let is_at_opening = place == route.opening && run.step_count() == *opening_steps;
        if is_at_opening { first.clone() } else { route.next(run) }
    }

    /// Whether the experiment begins paused, because its goal needs several moves at one instant.
    pub fn is_race(&self) -> bool {
        matches!(self, Guide::Route { is_race: true, .. })
    }

    /// Whether the solution sets the param of this index.
    pub fn sets(&self, param: u16) -> bool {
        match self {
            Guide::Route { route, .. } => {
                route.moves.iter().any(|one| one.setting() == Some(param))
            }
            Guide::Outline(outline) => outline.sets(param),
        }
    }
}
