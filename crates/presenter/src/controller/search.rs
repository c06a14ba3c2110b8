//! The reader's search: the query, and the worker's progress.

use engine::check::explorer::{Budget, Client, Limits};
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Intervention, Params, Position, Timeline};
use lessons::objective::Objective;
use scenario::search::Search;
use scenario::search::map::Map;
use scenario::search::task::{Task, TaskUpdate};
use scenario::{Bookmark, Scenario};

/// The default limit on timeouts. Without one, most searches never end.
const FIRES_USUAL: u8 = 2;

/// What is asked, and what was answered.
#[derive(Clone, PartialEq, Debug)]
pub struct Explore {
    /// The question.
    pub search: Search,
    /// The requests that came with an experiment or a task, and what the menu calls them.
    pub given: Option<(&'static str, Vec<Client>)>,
    /// Whether to begin with this moment of the run.
    pub from_here: bool,
    /// What was asked last.
    pub asked: Option<Asked>,
}

/// Something that a worker was asked.
#[derive(Clone, PartialEq, Debug)]
pub struct Asked {
    /// The task.
    pub task: Task,
    /// The run that it began with, if it is the reader's own search.
    pub began: Option<Scenario>,
    /// The params at the moment when it was asked.
    pub params: Params,
    /// The worker's latest update.
    pub news: Option<TaskUpdate>,
    /// For how long it had worked then, in real milliseconds.
    pub elapsed_ms: f64,
    /// Whether the worker is still running.
    pub is_running: bool,
    /// Whether the reader has played the result, or read it.
    pub is_seen: bool,
}

impl Default for Explore {
    fn default() -> Self {
        let budget = Budget { fires: Some(FIRES_USUAL), ..Budget::default() };
        Explore {
            search: Search { budget, limits: Limits::default(), ..Search::default() },
            given: None,
            from_here: false,
            asked: None,
        }
    }
}

impl Explore {
    /// A question that somebody else has prepared. Its requests stay on offer under this name.
    pub fn given(name: &'static str, search: Search) -> Self {
        let given = Some((name, search.clients.clone()));
        Explore { search, given, from_here: false, asked: None }
    }

    /// The same question without its answer.
    pub fn unanswered(&self) -> Self {
        let (search, given) = (self.search.clone(), self.given.clone());
        Explore { search, given, from_here: self.from_here, asked: None }
    }

    /// Whether a worker is at it.
    pub fn is_running(&self) -> bool {
        self.asked.as_ref().is_some_and(|asked| asked.is_running)
    }

    /// Whether the reader has played the last result, or read it.
    pub fn is_seen(&self) -> bool {
        self.asked.as_ref().is_some_and(|asked| asked.is_seen)
    }

    /// Notes that `task` begins with the run `began`. Returns the worker's order, unless the task is
    /// refused.
    pub fn give(&mut self, task: Task, began: &Scenario, params: Params) -> Option<String> {
        let order = task.to_text(began);
        self.asked = Some(Asked { began: Some(began.clone()), ..Asked::new(task, params) });
        order.inspect_err(|why| self.hear(TaskUpdate::Refused(why.clone()), 0.0)).ok()
    }

    /// Takes in an update from the worker. Updates can still arrive after it is stopped.
    pub fn hear(&mut self, news: TaskUpdate, elapsed_ms: f64) {
        let Some(asked) = self.asked.as_mut().filter(|asked| asked.is_running) else { return };
        let is_over = match &news {
            TaskUpdate::Search(report) => report.is_over(),
            TaskUpdate::Shrink(shrunk) => shrunk.is_over,
            TaskUpdate::Thousand(_) | TaskUpdate::Review(_) | TaskUpdate::Refused(_) => true,
        };
        (asked.news, asked.elapsed_ms, asked.is_running) = (Some(news), elapsed_ms, !is_over);
    }

    /// Keeps what the worker has reported so far, and expects no more.
    pub fn stop(&mut self) {
        self.asked.iter_mut().for_each(|asked| asked.is_running = false);
    }

    /// Whether the last search has reached an experiment's goal.
    pub fn reaches(&self, objective: &Objective) -> bool {
        matches!(&self.asked, Some(Asked { task: Task::Search(search), news: Some(TaskUpdate::Search(report)), params, .. })
            if objective.is_met_by_search(params, search, report))
    }
}

impl Asked {
    /// Something that a worker is asked now.
    pub fn new(task: Task, params: Params) -> Self {
        Asked {
            task,
            began: None,
            params,
            news: None,
            elapsed_ms: 0.0,
            is_running: true,
            is_seen: false,
        }
    }

    /// The journal of the resulting run, and the position to open it at.
    pub fn found(&self) -> Option<(&[Entry], Position)> {
        match self.news.as_ref()? {
            TaskUpdate::Search(report) => {
                report.witness.as_ref().map(|witness| (witness.journal.as_slice(), witness.from))
            }
            TaskUpdate::Shrink(shrunk) if shrunk.is_over => {
                let first = shrunk.journal.first().map_or(Position::default(), |entry| entry.at);
                Some((&shrunk.journal, first))
            }
            TaskUpdate::Shrink(_)
            | TaskUpdate::Thousand(_)
            | TaskUpdate::Review(_)
            | TaskUpdate::Refused(_) => None,
        }
    }

    /// Whether it was a search that had too many states.
    pub fn is_too_large(&self) -> bool {
        matches!(&self.news, Some(TaskUpdate::Search(report)) if report.is_too_large())
    }

    /// The states that were visited first, if it was a search and has ended.
    pub fn map(&self) -> Option<&Map> {
        match self.news.as_ref()? {
            TaskUpdate::Search(report) => report.map.as_ref(),
            TaskUpdate::Shrink(_)
            | TaskUpdate::Thousand(_)
            | TaskUpdate::Review(_)
            | TaskUpdate::Refused(_) => None,
        }
    }
}

/// The run from which a search begins: as it is now, or untouched, with its params as they are now.
pub fn start(scenario: &Scenario, timeline: &Timeline, from_here: bool) -> Scenario {
    if from_here {
        return Scenario {
            journal: timeline.journal().to_vec(),
            moment: Bookmark { at: timeline.at(), fingerprint: None },
            ..scenario.clone()
        };
    }
    let mut journal = Vec::new();
    let mut at = Position::default();
    let now = timeline.clock().world().params().values();
    for (index, (value, before)) in (0u16..).zip(now.iter().zip(scenario.params.values())) {
        if value != before {
            journal
                .push(Entry { at, what: Intervention::Do(Choice::Param { index, value: *value }) });
            at.after += 1;
        }
    }
    Scenario { journal, moment: Bookmark { at, fingerprint: None }, ..scenario.clone() }
}
