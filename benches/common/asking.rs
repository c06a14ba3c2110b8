//! "Why?" in a long run.

use faultline::lessons::LessonData;
use faultline::scenario::Scenario;
use faultline::sim::{Choice, Intervention, NodeId};
use faultline::topics;
use presenter::action::{Action, Question, Walking};
use presenter::controller::why::MATTERED;
use presenter::controller::{Controller, EXPLAINER, Input};
use std::rc::Rc;

const EVENTS: u64 = 10_000;
const ACTIONS: u16 = 10;

/// Raft after 10,000 events, in which each of its five nodes has crashed and restarted.
pub fn playground() -> Controller {
    let topic = topics::topic(super::RAFT.0).expect("the lesson is there");
    let mut scenario = Scenario::new(topic, super::raft().0, 7).expect("a valid run");
    scenario.nodes = super::NODES;
    let lesson = Rc::new(LessonData::default());
    let mut page = Controller::new(lesson, Rc::default(), topic).expect("it opens");
    page.env_mut().explainer = Some(&EXPLAINER);
    page.handle(Input::Act(Action::Open(Box::new(scenario), String::new())));

    for action in 0..ACTIONS {
        let node = NodeId(action / 2);
        let choice = if action % 2 == 0 { Choice::Crash(node) } else { Choice::Restart(node) };
        let steps = EVENTS * u64::from(action + 1) / u64::from(ACTIONS + 1);
        page.handle(Input::Act(Action::SeekStep(steps)));
        page.handle(Input::Act(Action::Do(Intervention::Do(choice))));
    }
    page.handle(Input::Act(Action::SeekStep(EVENTS)));
    assert_eq!(page.session().run.timeline.borrow().journal().len(), usize::from(ACTIONS));
    page
}

/// Asks why a node has its role, which takes replays of the whole run, and closes the answer.
pub fn ask(page: &mut Controller) {
    page.handle(Input::Act(Action::Ask(Question::Role(NodeId(0)))));
    let stops = &page.session().why().expect("there is an answer").stops;
    assert!(stops.iter().any(|stop| stop.lead == MATTERED), "every action is replayed");
    page.handle(Input::Act(Action::Walk(Walking::Leave)));
}
