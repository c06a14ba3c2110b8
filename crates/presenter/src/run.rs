//! A run as components see it: shared, read-only, and equal only to itself at the same moment.

use crate::action::Selected;
use crate::controller::authors::{Author, is_extra_request};
use crate::stage::solution::Solution;
use crate::stage::subjects::Subjects;
use crate::stage::trimming::Trimming;
use engine::sim::scene::Staging;
use engine::sim::timeline::Entry;
use engine::sim::{CommandCall, Event, Intervention, MessageId, NodeId, Scope, Timeline};
use lessons::history::Edited;
use lessons::puzzle::Rules;
use lessons::story::Part;
use scenario::challenge::{Challenge, Extras};
use scenario::compare::Difference;
use scenario::link::{self, Origin};
use scenario::{Invalid, Scenario};
use std::cell::{Ref, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Why something can't be done in a puzzle.
pub const LOCKED: &str = "That is not among this puzzle's tools.";

/// A handle on the playground's run. The playground alone changes the run, between renders.
///
/// Handles are equal if they refer to the same moment. A handle from [`at_step`](Run::at_step)
/// stays equal between events, so panels without animation render once per event rather than once
/// per frame.
#[derive(Clone)]
pub struct Run {
    timeline: Rc<RefCell<Timeline>>,
    /// What the run started from, for titles, reset and sharing.
    pub scenario: Rc<Scenario>,
    /// The reader's copy of its history, if there is one.
    pub edited: Option<Edited>,
    /// The extras that came with a shared run.
    pub extras: Rc<Extras>,
    /// Where in its lesson it began.
    pub origin: Option<Box<Origin>>,
    /// The deeds and commands that menus offer first, by name.
    pub first: Rc<[String]>,
    /// The command that an experiment asks for now. Its form opens with these arguments.
    pub due: Option<CommandCall>,
    /// The solution of the experiment under way, until its goal is reached.
    pub solution: Option<Rc<Solution>>,
    /// Whether the reader is to find out what the scenario did to the network.
    pub hides_network: bool,
    /// Whether the headline would tell the reader what they are to find out.
    pub hides_headline: bool,
    /// The rules of the puzzle that it is.
    pub rules: Option<Rc<Rules>>,
    /// The messages that are not routine; `None` if none is routine.
    pub featured: Option<Rc<BTreeSet<MessageId>>>,
    /// What the caption speaks of.
    pub subjects: Rc<Subjects>,
    /// Whether its menus offer "Why?".
    pub explains: bool,
    /// Whether the page can show it as one node sees it. A demonstration cannot.
    pub has_local_view: bool,
    /// What a story shows of it.
    pub trimming: Option<Rc<Trimming>>,
    revision: (u64, u64),
}

impl PartialEq for Run {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.timeline, &other.timeline)
            && self.revision == other.revision
            && self.subjects == other.subjects
            && self.hides_network == other.hides_network
            && self.hides_headline == other.hides_headline
            && self.trimming.as_ref().map(Rc::as_ptr) == other.trimming.as_ref().map(Rc::as_ptr)
            && self.solution.is_some() == other.solution.is_some()
            && self.featured.as_ref().map(Rc::as_ptr) == other.featured.as_ref().map(Rc::as_ptr)
    }
}

impl Run {
    /// What stands in place of a link's hidden conditions.
    pub const HIDDEN_LINK: &str = "Latency and losses are hidden in this run.";

    /// Creates a handle. `edits` is the revision counter for the run and its extras.
    pub fn new(
        timeline: &Rc<RefCell<Timeline>>,
        scenario: &Rc<Scenario>,
        edits: u64,
        edited: Option<Edited>,
        extras: &Rc<Extras>,
    ) -> Self {
        let now_us = timeline.borrow().now_us();
        let (timeline, scenario, extras) =
            (Rc::clone(timeline), Rc::clone(scenario), Rc::clone(extras));
        Run {
            timeline,
            scenario,
            edited,
            extras,
            first: Rc::default(),
            origin: None,
            due: None,
            solution: None,
            hides_network: false,
            hides_headline: false,
            rules: None,
            featured: None,
            subjects: Rc::default(),
            explains: false,
            has_local_view: false,
            trimming: None,
            revision: (edits, now_us),
        }
    }

    /// Whether its picture has this part, as it does outside a story.
    pub fn draws(&self, part: Part) -> bool {
        self.trimming.as_ref().is_none_or(|trimming| trimming.has(part))
    }

    /// Whether its picture shows only what one node knows.
    pub fn has_eyes(&self) -> bool {
        self.trimming.as_ref().is_some_and(|trimming| trimming.eyes.is_some())
    }

    /// The room that its drawings need.
    pub fn staging(&self) -> Staging {
        let timeline = self.timeline();
        let world = timeline.clock().world();
        let own = world.algorithm().staging(world.nodes(), world.params());
        match &self.trimming {
            Some(trimming) => trimming.staging(own, world.nodes()),
            None => own,
        }
    }

    /// Whether a message is background traffic, which is drawn without its name.
    pub fn is_routine(&self, id: MessageId) -> bool {
        self.featured.as_ref().is_some_and(|featured| !featured.contains(&id))
    }

    /// The link to its present moment, after `#s=`. A second run with that `difference` opens beside it.
    pub fn link(&self, note: String, difference: Option<Difference>) -> Result<String, Invalid> {
        let scenario = self.scenario.share(&self.timeline());
        let extras = Extras { note, ..(*self.extras).clone() };
        link::encode_compared(&scenario, &extras, self.origin.as_deref(), difference)
    }

    /// The challenge that it is in.
    pub fn challenge(&self) -> Option<&Challenge> {
        self.extras.challenge.as_ref()
    }

    /// Why the run's puzzle or challenge locks this intervention; `None` if it is allowed.
    pub fn locks(&self, what: &Intervention) -> Option<String> {
        let algorithm = self.timeline().setup().algorithm;
        match &self.rules {
            Some(rules) => (!rules.allows(what, algorithm)).then(|| LOCKED.to_owned()),
            None => self.challenge()?.locks(what, algorithm),
        }
    }

    /// Who made an event's move; `None` if the cluster did it by itself. Views show a link's moves as
    /// its script, since the reader didn't make them.
    pub fn author_of(&self, event: &Event) -> Option<Author> {
        let is_it = |step: &Entry| step.at.time_us == event.time_us && step.what == event.what;
        if !event.by_hand {
            None
        } else if is_extra_request(&event.what) {
            Some(Author::Page)
        } else if self.scenario.journal.iter().any(is_it) {
            Some(Author::Script)
        } else {
            Some(Author::Reader)
        }
    }

    /// Whether the conditions of a link are hidden. Those that the reader has set never are.
    pub fn hides_link(&self, a: NodeId, b: NodeId) -> bool {
        let is_set = |what: &Intervention| matches!(what, Intervention::Network { scope: Scope::Link(from, to), .. } if [(a, b), (b, a)].contains(&(*from, *to)));
        let given = self.scenario.journal.len();
        self.hides_network
            && !self.timeline().journal().iter().skip(given).any(|entry| is_set(&entry.what))
    }

    /// A handle that compares equal until the next event.
    pub fn at_step(&self) -> Self {
        let steps = self.timeline.borrow().step_count();
        Run { revision: (self.revision.0, steps), ..self.clone() }
    }

    /// A handle that compares equal for a quarter of a second of the run, however much happens in it.
    pub fn at_glance(&self) -> Self {
        const GLANCE_US: u64 = 250_000;
        let glances = self.timeline.borrow().now_us() / GLANCE_US;
        Run { revision: (u64::MAX, glances), ..self.clone() }
    }

    /// The run.
    pub fn timeline(&self) -> Ref<'_, Timeline> {
        self.timeline.borrow()
    }
}

/// Whether a thing that was selected is still there.
pub fn still_there(timeline: &Timeline, selected: Selected) -> bool {
    match selected {
        Selected::Message(id) => timeline.clock().world().flight(id).is_some(),
        Selected::Node(_) | Selected::Link(..) | Selected::Step(_) => true,
    }
}
