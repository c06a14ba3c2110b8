//! The run of a small demonstration in a page's text. The playground's director plays it: at the
//! demonstration's own speed, but so that each sentence can be read. After a fault, it plays to
//! the answer, as a lesson does.

use crate::controller::extra_work::Clients;
use crate::controller::open_run::OpenRun;
use crate::director::{Brief, Detail, Director, Extent, Gait, Rest};
use crate::moment::Moment;
use crate::narrator::Sentence;
use crate::narrator::caption;
use crate::run::Run;
use engine::sim::{DisplayNames, Error, Intervention, NodeId, RoleKind, Status, Timeline};
use lessons::Caption;
use lessons::demo::{Demo, Setting};
use lessons::goal::Goal;
use scenario::link;
use std::cell::Ref;
use std::rc::Rc;
use topics::Topic;

/// The most events in a frame. The rest wait for the next.
const EVENTS_PER_FRAME_MAX: u32 = 1_000;
/// A far answer is played to faster, so that it takes about this long, in real microseconds.
const ANSWER_US: u64 = 6_000_000;

/// The run of one setting.
pub struct DemoRun {
    /// The caption of the present moment.
    pub said: Option<Sentence>,
    run: OpenRun,
    captions: Rc<[Caption]>,
    director: Director,
    /// The way to its end.
    whole: Leg,
    /// The way to the answer to the latest fault, until it has been played.
    to_answer: Option<Leg>,
    /// With only one setting, it is a page's moving picture, which no answer stops.
    waits_at_answers: bool,
    /// Whether a verdict waits for its end.
    has_verdict: bool,
}

/// How far a run plays without a stop, and how fast.
#[derive(Clone, Copy)]
struct Leg {
    until_us: u64,
    slowdown: u32,
}

impl DemoRun {
    /// The run at its opening. The error is a sentence.
    pub fn open(
        demo: &Demo,
        setting: &Setting,
        captions: &Rc<[Caption]>,
        topic: &'static Topic,
    ) -> Result<Self, String> {
        let scenario = link::decode(&setting.link, std::slice::from_ref(topic))
            .map_err(|error| error.to_string())?;
        let at = scenario.moment.at;
        let run = OpenRun::at_beginning(scenario)?;
        run.timeline.borrow_mut().seek_at(at).map_err(|error| error.to_string())?;
        let said = caption::latest(&run.timeline.borrow(), captions);
        let director = Director::after(run.timeline.borrow().step_count());

        Ok(DemoRun {
            said,
            director,
            run,
            captions: Rc::clone(captions),
            whole: Leg { until_us: demo.until_us, slowdown: demo.slowdown },
            to_answer: None,
            waits_at_answers: demo.settings.len() > 1,
            has_verdict: false,
        })
    }

    /// Makes it the run of a reader's choice, which calls its nodes and values by these names.
    pub fn lead_to_verdict(&mut self, names: DisplayNames) {
        self.has_verdict = true;
        self.run.timeline.borrow_mut().show_names(names);
        self.said = None;
    }

    /// Whether the reader has done something to it.
    pub fn is_changed(&self) -> bool {
        self.run.edits > 0
    }

    /// The run.
    pub fn timeline(&self) -> Ref<'_, Timeline> {
        self.run.timeline.borrow()
    }

    /// A handle for views.
    pub fn handle(&self) -> Run {
        self.run.handle()
    }

    /// The run as it stands, as the text of a link.
    pub fn link(&self) -> Option<String> {
        link::encode(&self.run.scenario.share(&self.timeline())).ok()
    }

    /// Whether it has come to its end.
    pub fn is_over(&self) -> bool {
        self.timeline().now_us() >= self.end_us()
    }

    /// When it ends, in virtual microseconds. A late fault puts that off until its answer.
    pub fn end_us(&self) -> u64 {
        self.whole.until_us
    }

    /// Whether it is on its way to the answer to a fault, where the page lets it wait.
    pub fn awaits_answer(&self) -> bool {
        self.to_answer.is_some()
    }

    /// A node that is up and leads.
    pub fn leader(&self) -> Option<NodeId> {
        let timeline = self.timeline();
        let world = timeline.clock().world();
        (0..world.nodes()).map(NodeId).find(|node| {
            let role = world.algorithm().role(world, *node);
            world.status(*node) == Status::Up
                && role.is_some_and(|role| role.kind == RoleKind::Leader)
        })
    }

    /// Whether it has a leader, and no message would be stopped in midair.
    pub fn is_settled(&self) -> bool {
        self.leader().is_some()
            && self.timeline().clock().world().in_flight_unordered().next().is_none()
    }

    /// Whether a message is far enough from its sender to be pressed: a quarter of its way.
    pub fn shows_message(&self) -> bool {
        let timeline = self.timeline();
        let now_us = timeline.now_us();
        let mut flights = timeline.clock().world().in_flight_unordered();
        flights.any(|flight| now_us - flight.sent_us >= (flight.ends_us - flight.sent_us) / 4)
    }

    /// Notes whether the pointer rests on a message, which then slows down.
    pub fn point(&mut self, is_pointing: bool) {
        self.director.is_pointing = is_pointing;
    }

    /// Notes that frames have stopped.
    pub fn rest(&mut self) {
        self.director.rest();
    }

    /// Takes in an animation frame, with its time in milliseconds.
    pub fn frame(&mut self, now_ms: f64) -> Result<(), Error> {
        let leg = self.to_answer.unwrap_or(self.whole);
        let rest = if self.awaits_answer() { Rest::AtLimit } else { Rest::Never };
        let extent = Extent { limit_us: leg.until_us, rest, stops_at_harm: false };
        let gait = Gait::Steady(leg.slowdown);

        let mut timeline = self.run.timeline.borrow_mut();
        if self.director.needs_course(extent, gait) {
            let brief = self.brief();
            self.director.set_course(&timeline, brief, extent);
        }
        let Some(advance) = self.director.frame(now_ms, &timeline, extent, gait) else {
            return Ok(());
        };

        timeline.play_to(advance.to_us, EVENTS_PER_FRAME_MAX)?;
        if timeline.now_us() >= leg.until_us {
            self.to_answer = None;
        }
        drop(timeline);
        self.tell();
        Ok(())
    }

    /// Applies interventions now. What the scenario has yet to do is still done.
    pub fn intervene(&mut self, all: Vec<Intervention>) -> Result<(), Error> {
        let before = Moment::now(&self.timeline());
        let script = self.timeline().script().to_vec();
        let (_, done) = self.run.intervene(all, true, script);

        let brief = self.brief();
        self.director.diverge(&self.run.timeline.borrow(), before);
        self.director.look_back(&self.run.timeline.borrow(), &brief);
        self.tell();
        if self.waits_at_answers {
            self.head_for_answer()?;
        }
        done
    }

    fn head_for_answer(&mut self) -> Result<(), Error> {
        self.to_answer = None;
        let Some(until_us) = self.run.head_for_answer(Clients::Busy)? else { return Ok(()) };

        let way_us = until_us - self.timeline().now_us();
        let slowdown = self.whole.slowdown.min((ANSWER_US / way_us) as u32);
        self.to_answer = Some(Leg { until_us, slowdown });
        self.whole.until_us = self.whole.until_us.max(until_us);
        Ok(())
    }

    /// Shows the last key moment. A broken promise stays, in a run that the reader has left alone.
    fn tell(&mut self) {
        let timeline = self.run.timeline.borrow();
        let standing = self.said.as_ref().map(|said| &said.record);
        // Each sentence takes time to read. So that the verdict comes soon, a run on its way there
        // says only its own captions, and its harm.
        let key = if self.heads_for_verdict() {
            caption::latest(&timeline, &self.captions)
        } else {
            self.director.moments(Moment::now(&timeline)).last().cloned()
        };
        let key = key.filter(|key| {
            standing.is_none_or(|standing| {
                let stays = self.run.edits == 0 && standing.is_harm() && !key.record.is_harm();
                key.moment() > standing.moment && !stays
            })
        });

        if let Some(key) = key {
            self.director.allow_reading(&key.say);
            self.said = Some(key);
        } else if standing.is_some_and(|it| it.has_ended(&timeline)) && !self.director.is_reading()
        {
            self.said = self.said.take().map(Sentence::outdated);
        }
    }

    fn heads_for_verdict(&self) -> bool {
        self.has_verdict && !self.is_changed()
    }

    fn brief(&self) -> Brief {
        Brief {
            card: None,
            captions: Rc::clone(&self.captions),
            objective: None,
            answers_faults: self
                .run
                .scenario
                .entry()
                .is_ok_and(|entry| entry.algorithm.has_free_play()),
            steps: Goal::default(),
            since_us: self.run.scenario.moment.at.time_us,
            wanted: None,
            hidden_entries: 0,
            span_us: None,
            // At a steady gait, every message has its name and nothing is hurried.
            detail: Detail { reach: 0, routine_ms: f64::INFINITY },
            draws_messages: false,
            waits_for_timers: false,
            races: false,
            is_steady: false,
            shows_moves: false,
            stops_us: None,
            chances_us: None,
        }
    }
}
