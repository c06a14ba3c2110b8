//! Small demonstrations in a page's text, each a run of its own under settings that the reader
//! chooses between. Knows no algorithm.
//!
//! A demonstration plays while it is visible, up to its end time. Its figures come from the
//! algorithm's table, and are kept for each setting and shown side by side. One
//! without figures has made its point once it has a leader, and rests until the reader touches it.

mod sight;
mod start;
mod view;

pub use start::mount;

use crate::lessons::Caption;
use crate::lessons::demo::{self, Demo as Data, Setting};
use crate::scenario::{Scenario, link};
use crate::sim::{Error, Intervention, Ledger, NodeId, RoleKind, Status, Timeline};
use crate::topics::Topic;
use crate::ui::browser::page;
use gloo::render::{AnimationFrame, request_animation_frame};
use presenter::action::{Action, Look, Tab, Tool};
use presenter::controller::caption::{Utterance, latest};
use presenter::run::Run;
use sight::SightWatch;
use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;
use std::slice;
use web_sys::Element;
use yew::prelude::*;

/// Events that one frame plays at most.
const EVENTS_PER_FRAME_MAX: u32 = 1_000;
/// A frame that comes later than this counts as one of this length.
const FRAME_MS_MAX: f64 = 100.0;

/// How many times slower a run goes while the reader points at a message.
const CRAWL: f64 = 12.0;

/// [`mount`], as a part of the program hands it out.
pub type Mount = fn(&'static Topic) -> Pin<Box<dyn Future<Output = Result<(), String>>>>;

/// Properties of [`Demo`].
#[derive(Properties, PartialEq)]
pub struct DemoProps {
    /// The page that opens its runs, and the link text.
    pub opens: Rc<(String, String)>,
    /// What it shows.
    pub demo: Rc<Data>,
    /// What it says when something happens.
    pub captions: Rc<[Caption]>,
    /// The algorithms that it can run.
    pub topic: &'static Topic,
}

/// A message to a demonstration.
pub enum Msg {
    /// The reader asks for something on the stage.
    Act(Action),
    /// An animation frame, with its time in milliseconds.
    Frame(f64),
    /// The demonstration scrolled into or out of view.
    Sight(bool),
    /// A click anywhere on the stage.
    Touch,
    /// Play, or pause; from the beginning if the run is over.
    Toggle,
    /// The run again, from its beginning.
    Restart,
    /// The run of another setting, from its beginning.
    Choose(usize),
}

/// A demonstration.
pub struct Demo {
    stage: NodeRef,
    watch: Option<SightWatch>,
    act: Callback<Action>,
    run: Option<Loaded>,
    /// The setting that is shown.
    chosen: usize,
    /// The figures of each setting, as far as it was last played.
    figures: Vec<Option<Ledger>>,
    look: Look,
    /// Whether it plays whenever it is in sight.
    wanted: bool,
    /// Whether it has stopped by itself, and goes on at the reader's first touch.
    is_resting: bool,
    /// Whether it was playing when a menu opened.
    was_playing: bool,
    in_sight: bool,
    /// Whether the reader points at a message.
    is_pointing: bool,
    /// Whether the reader has asked for the state of the selected node.
    is_inspecting: bool,
    /// Whether the reader has interacted with it. Until then, it announces nothing to screen
    /// readers.
    used: bool,
    notice: Option<AttrValue>,
    frame: Option<AnimationFrame>,
    last_frame_ms: Option<f64>,
    carry_us: f64,
}

/// The run of the chosen setting.
struct Loaded {
    scenario: Rc<Scenario>,
    timeline: Rc<RefCell<Timeline>>,
    edits: u64,
    said: Option<Utterance>,
    /// The run as it stands, as the text of a link.
    link: AttrValue,
}

impl Component for Demo {
    type Message = Msg;
    type Properties = DemoProps;

    fn create(ctx: &Context<Self>) -> Self {
        let demo = &ctx.props().demo;
        let mut this = Demo {
            stage: NodeRef::default(),
            watch: None,
            act: ctx.link().callback(Msg::Act),
            run: None,
            chosen: 0,
            figures: vec![None; demo.settings.len()],
            look: Look::default(),
            wanted: !page::reduced_motion(),
            is_resting: false,
            was_playing: false,
            in_sight: false,
            is_pointing: false,
            is_inspecting: false,
            used: false,
            notice: None,
            frame: None,
            last_frame_ms: None,
            carry_us: 0.0,
        };
        this.open(ctx, 0);
        this
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Act(action) => self.carry_out(ctx, action),
            Msg::Frame(now_ms) => self.pass(ctx, now_ms),
            Msg::Sight(in_sight) => self.in_sight = in_sight,
            Msg::Touch => self.wake(),
            Msg::Toggle => {
                self.used = true;
                self.wanted = !self.wanted || self.is_over(ctx);
                if self.wanted && self.is_over(ctx) {
                    self.open(ctx, self.chosen);
                }
            }
            Msg::Restart | Msg::Choose(_) => {
                (self.used, self.wanted) = (true, true);
                self.open(ctx, if let Msg::Choose(setting) = msg { setting } else { self.chosen });
            }
        }
        self.is_resting &= !self.used;
        self.keep_frames(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        view::demo(self, ctx)
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if let Some(stage) = self.stage.cast::<Element>().filter(|_| first) {
            if let Ok(Some(root)) = stage.closest("[data-demo]") {
                // Tells assets/replay.js to replay the input it recorded.
                let _ = root.set_attribute("data-live", "");
            }
            self.watch = SightWatch::new(&stage, ctx.link().callback(Msg::Sight));
        }
    }
}

impl Demo {
    /// Whether the run has come to its end.
    fn is_over(&self, ctx: &Context<Self>) -> bool {
        self.run
            .as_ref()
            .is_some_and(|run| run.timeline.borrow().now_us() >= ctx.props().demo.until_us)
    }

    /// Puts the run of a setting in place, at its beginning.
    fn open(&mut self, ctx: &Context<Self>, setting: usize) {
        let DemoProps { demo, topic, .. } = ctx.props();
        let Some(chosen) = demo.settings.get(setting) else { return };
        let opened = start::take_opened(demo).unwrap_or_else(|| Loaded::open(chosen, topic));
        self.chosen = setting;
        self.carry_us = 0.0;
        self.look = Look { playing: self.look.playing, ..Look::default() };
        self.notice = None;
        match opened {
            Ok(run) => {
                self.run = Some(run);
                self.after_change(ctx);
            }
            Err(why) => self.notice = Some(why.into()),
        }
    }

    /// Notes that the reader has touched it.
    fn wake(&mut self) {
        self.used = true;
        self.wanted |= std::mem::take(&mut self.is_resting);
    }

    fn carry_out(&mut self, ctx: &Context<Self>, action: Action) {
        if !matches!(action, Action::Point(_)) {
            self.wake();
        }
        match action {
            Action::Point(is_pointing) => self.is_pointing = is_pointing,
            Action::Play => self.wanted = true,
            Action::Pause | Action::Interrupt => self.wanted = false,
            Action::Do(what) => self.intervene(ctx, vec![what]),
            Action::DoAll(what) => self.intervene(ctx, what),
            Action::Select(selected) => {
                (self.look.selected, self.is_inspecting) = (selected, false)
            }
            Action::Menu(menu) => {
                self.look.menu = menu;
                self.was_playing = self.wanted;
                self.wanted &= menu.is_none();
            }
            Action::Tool(tool) => self.look.tool = tool,
            // The only panel that there is shows what is selected.
            Action::Tab(Tab::Inspector) => self.is_inspecting = true,
            Action::Notice(notice) => self.notice = notice.map(AttrValue::from),
            _ => {}
        }
    }

    fn intervene(&mut self, ctx: &Context<Self>, what: Vec<Intervention>) {
        self.wanted |= self.look.menu.take().is_some() && self.was_playing;
        self.look.tool = Tool::Point;
        let Some(run) = &mut self.run else { return };
        run.edits += 1;
        let done =
            what.into_iter().try_for_each(|what| intervene(&mut run.timeline.borrow_mut(), what));
        self.report(done);
        self.after_change(ctx);
    }

    fn report(&mut self, done: Result<(), Error>) {
        if let Err(error) = done {
            self.notice = Some(error.to_string().into());
        }
    }

    /// Asks for the next frame while there is something to do in it.
    fn keep_frames(&mut self, ctx: &Context<Self>) {
        if self.is_over(ctx) {
            self.wanted = false;
        }
        self.look.playing = self.wanted && self.in_sight;
        if !self.look.playing {
            (self.frame, self.last_frame_ms) = (None, None);
        } else if self.frame.is_none() {
            let link = ctx.link().clone();
            self.frame =
                Some(request_animation_frame(move |now_ms| link.send_message(Msg::Frame(now_ms))));
        }
    }

    /// Time passes.
    fn pass(&mut self, ctx: &Context<Self>, now_ms: f64) {
        self.frame = None;
        let passed_ms =
            self.last_frame_ms.map_or(0.0, |last_ms| (now_ms - last_ms).clamp(0.0, FRAME_MS_MAX));
        self.last_frame_ms = Some(now_ms);
        let passed_ms = if self.is_pointing { passed_ms / CRAWL } else { passed_ms };
        self.carry_us += passed_ms * 1_000.0 / f64::from(ctx.props().demo.slowdown.max(1));
        let whole_us = self.carry_us as u64;
        self.carry_us -= whole_us as f64;
        let Some(run) = &self.run else { return };
        let (steps, played) = {
            let mut timeline = run.timeline.borrow_mut();
            let target_us = (timeline.now_us() + whole_us).min(ctx.props().demo.until_us);
            let steps = timeline.step_count();
            let played = timeline.play_to(target_us, EVENTS_PER_FRAME_MAX).map(|_| ());
            (timeline.step_count() - steps, played)
        };
        self.report(played);
        if steps > 0 {
            self.after_change(ctx);
        }
        if !self.used && !has_figures(ctx) && self.run.as_ref().is_some_and(Loaded::is_settled) {
            self.is_resting = true;
            self.wanted = false;
        }
    }

    /// Updates the caption, figures, and link after the run changes.
    fn after_change(&mut self, ctx: &Context<Self>) {
        let Some(run) = &mut self.run else { return };
        let timeline = run.timeline.borrow();
        run.said = latest(&timeline, &ctx.props().captions);
        if let Some(figures) = self.figures.get_mut(self.chosen).filter(|_| has_figures(ctx)) {
            *figures = demo::figures(&timeline);
        }
        if let Ok(link) = link::encode(&run.scenario.share(&timeline)) {
            run.link = link.into();
        }
    }
}

/// Whether there are settings to compare.
fn has_figures(ctx: &Context<Demo>) -> bool {
    ctx.props().demo.settings.len() > 1
}

/// Applies an intervention now, keeping the scenario's future interventions.
fn intervene(timeline: &mut Timeline, what: Intervention) -> Result<(), Error> {
    let rest = timeline.branch().journal.get(timeline.journal().len()..).unwrap_or(&[]).to_vec();
    timeline.intervene(what)?;
    if !rest.is_empty() {
        let journal = timeline.journal().iter().cloned().chain(rest).collect();
        let at = timeline.at();
        let mut again = Timeline::new(timeline.setup().clone(), journal)?;
        again.seek_at(at)?;
        *timeline = again;
    }
    Ok(())
}

impl Loaded {
    /// The run of a setting, at its beginning. The error is a sentence.
    fn open(setting: &Setting, topic: &'static Topic) -> Result<Self, String> {
        let scenario = link::decode(&setting.link, slice::from_ref(topic))
            .map_err(|error| error.to_string())?;
        let mut timeline = scenario.timeline().map_err(|error| error.to_string())?;
        timeline.seek_at(scenario.moment.at).map_err(|error| error.to_string())?;
        Ok(Loaded {
            scenario: Rc::new(scenario),
            timeline: Rc::new(RefCell::new(timeline)),
            edits: 0,
            said: None,
            link: setting.link.clone().into(),
        })
    }

    /// A node that is up and leads.
    fn leader(&self) -> Option<NodeId> {
        let timeline = self.timeline.borrow();
        let world = timeline.clock().world();
        (0..world.nodes()).map(NodeId).find(|node| {
            let role = world.algorithm().role(world, *node);
            world.status(*node) == Status::Up
                && role.is_some_and(|role| role.kind == RoleKind::Leader)
        })
    }

    /// Whether it has a leader, and no message would be stopped in midair.
    fn is_settled(&self) -> bool {
        self.leader().is_some()
            && self.timeline.borrow().clock().world().in_flight_unordered().next().is_none()
    }

    fn handle(&self) -> Run {
        Run::new(&self.timeline, &self.scenario, self.edits, None, &Rc::default())
    }
}
