//! A stand-in for the page around a controller.

use faultline::class::{Offer, offers};
use faultline::lessons::LessonData;
use faultline::lessons::frame::Frame;
use faultline::lessons::objective::Objective;
use faultline::lessons::path::FALLACIES;
use faultline::lessons::source::length::plain;
use faultline::lessons::source::mistake::Mistakes;
use faultline::lessons::source::puzzle::{self, pars};
use faultline::lessons::source::story::Written;
use faultline::lessons::source::tries::{self, Row};
use faultline::lessons::source::views::read_views;
use faultline::lessons::source::{Block, folders, inner_folders, read_shaped};
use faultline::lessons::views::Views;
use faultline::scenario::link;
use faultline::scenario::search::task::Work;
use faultline::sim::{Intervention, MessageId};
use faultline::topics::topic;
use faultline::ui::pages::start::install_drawers;
use presenter::action::{Action, Exploring};
use presenter::controller::{Controller, Effect, Input};
use std::collections::BTreeMap;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::slice;
use std::sync::{LazyLock, OnceLock};

/// The time between two frames, in milliseconds.
pub const FRAME_MS: f64 = 20.0;

pub fn root() -> PathBuf {
    let package = std::env::var_os("CARGO_MANIFEST_DIR");
    Path::new(&package.unwrap_or(env!("CARGO_MANIFEST_DIR").into())).join("lessons")
}

/// Whether the tests are to write their records, instead of comparing with them.
pub fn is_recording() -> bool {
    std::env::var("FAULTLINE_GOLDEN").is_ok_and(|what| what == "write")
}

/// An experiment's goal: as its card prints it, and as it is judged in each of its revisions.
pub struct Printed {
    pub id: String,
    pub aim: String,
    pub revisions: Vec<Objective>,
}

type Read = (LessonData, Views, Vec<Offer>, Vec<Printed>, Vec<Row>, Option<Written>);

static LESSONS: LazyLock<BTreeMap<String, OnceLock<Read>>> = LazyLock::new(|| {
    let slugs =
        [folders(&root()).unwrap(), inner_folders(&root()), vec![FALLACIES.slug.to_owned()]]
            .concat();
    slugs.into_iter().map(|slug| (slug, OnceLock::new())).collect()
});

/// The lessons' folders, or those that `FAULTLINE_LESSONS` names by their beginnings.
pub fn slugs() -> Vec<&'static str> {
    slugs_with_fallacies().into_iter().filter(|slug| *slug != FALLACIES.slug).collect()
}

/// The same with the page of the fallacies, which has runs but is no lesson.
pub fn slugs_with_fallacies() -> Vec<&'static str> {
    let only = std::env::var("FAULTLINE_LESSONS").unwrap_or_default();
    let is_asked = |slug: &&str| {
        only.trim().is_empty() || only.split_whitespace().any(|start| slug.starts_with(start))
    };
    let slugs: Vec<&str> = LESSONS.keys().map(String::as_str).filter(is_asked).collect();
    assert!(!slugs.is_empty(), "no lesson's folder begins with {only}");
    slugs
}

fn read_lesson(slug: &str) -> Read {
    let (lesson, shape) =
        read_shaped(&root(), slug).unwrap_or_else(|mistakes| panic!("{mistakes}"));
    let views =
        read_views(&root(), &lesson, &shape).unwrap_or_else(|mistakes| panic!("{mistakes}"));
    let offers = match &shape.outage {
        Some(written) => vec![offers::of_outage(&lesson, &shape, written)],
        None => offers::of_lesson(&lesson, &shape),
    };
    let puzzle = puzzle::read(&root(), slug, &[]).unwrap().map(|written| {
        let puzzle = pars::puzzle(&written, &pars::read(&root(), slug, &written).unwrap()).unwrap();
        offers::of_puzzle(&lesson, &puzzle, format!("puzzles/{slug}/"))
    });
    let goals = lesson.blocks.iter().filter_map(|block| {
        let Block::Experiment { index, aim, .. } = block else { return None };
        let id = lesson.data.experiments[*index].id.clone();
        Some(Printed { id, aim: plain(aim), revisions: shape.revisions(&lesson, *index) })
    });
    let goals = goals.collect();
    // `read_shaped` has reported their mistakes.
    let tries = tries::read(&lesson, &shape, &mut Mistakes::default());
    (lesson.data, views, offers.into_iter().chain(puzzle).collect(), goals, tries, shape.story)
}

fn read(start: &str) -> &'static Read {
    let (slug, read) = LESSONS.iter().find(|(slug, _)| slug.starts_with(start)).unwrap();
    read.get_or_init(|| apart(|| read_lesson(slug)))
}

/// The views of the lesson whose folder begins so.
pub fn views(start: &str) -> &'static Views {
    &read(start).1
}

/// What can be assigned of the lesson whose folder begins so.
pub fn offers(start: &str) -> &'static [Offer] {
    &read(start).2
}

/// The goals of the lesson whose folder begins so.
pub fn goals(start: &str) -> &'static [Printed] {
    &read(start).3
}

/// The tries of the lesson whose folder begins so.
pub fn tries(start: &str) -> &'static [Row] {
    &read(start).4
}

/// The story of the lesson whose folder begins so, as its author has written it.
pub fn written_story(start: &str) -> Option<&'static Written> {
    read(start).5.as_ref()
}

/// Does parallel work in a pool of its own. A thread of the common pool takes on other tests' work
/// while it waits, and could so come to wait for a lock that it holds.
fn apart<R: Send>(work: impl FnOnce() -> R + Send) -> R {
    let pool = rayon::ThreadPoolBuilder::new().build().unwrap();
    let done = std::thread::scope(|scope| scope.spawn(|| pool.install(work)).join());
    done.unwrap_or_else(|why| std::panic::resume_unwind(why))
}

/// The id of a passage that rests where this scenario opens. A [`Page`] has one for every scenario, so
/// that a test does not depend on the frames that authors choose.
pub fn passage(scenario: &str) -> String {
    format!("{scenario}.opening")
}

/// A controller, with the effects that it has asked for.
pub struct Page {
    pub controller: Controller,
    pub effects: Vec<Effect>,
    /// The time between two of its frames, in milliseconds.
    pub frame_ms: f64,
    /// Whether its reader looks away once Play or a move has made its point. That holds a run which
    /// would go on forever, so that a test finds it at one exact moment. `clock.rs` keeps watching.
    pub looks_away: bool,
    now_ms: f64,
}

impl Deref for Page {
    type Target = Controller;

    fn deref(&self) -> &Controller {
        &self.controller
    }
}

impl Page {
    /// The page of the lesson whose folder begins so.
    pub fn of(start: &str) -> Page {
        let (lesson, views, ..) = read(start);
        Page::with(lesson.clone(), views.clone())
    }

    /// That page, if it opened with another of its scenarios.
    pub fn opening_with(start: &str, scenario: &str) -> Page {
        let (lesson, views, ..) = read(start);
        let mut lesson = lesson.clone();
        lesson.scenarios.sort_by_key(|run| run.id != scenario);
        Page::with(lesson, views.clone())
    }

    /// The sandbox's page for that lesson.
    pub fn of_sandbox(start: &str) -> Page {
        let (lesson, views, ..) = read(start);
        let mut lesson = LessonData { experiments: Vec::new(), tour: Vec::new(), ..lesson.clone() };
        let presets = &views.presets;
        lesson
            .scenarios
            .retain(|run| presets.iter().any(|preset| preset.scenario.as_ref() == Some(&run.id)));

        let mut page = Page::with(lesson, views.without_lesson());
        page.controller.arrange(true, presenter::action::PhoneSheet::Collapsed);
        page
    }

    pub fn with(lesson: LessonData, mut views: Views) -> Page {
        let topic = topic(lesson.number).unwrap();
        for run in &lesson.scenarios {
            let open_us =
                link::decode(&run.link, slice::from_ref(topic)).unwrap().moment.at.time_us;
            views.frames.push(Frame::new(&passage(&run.id), &run.id, open_us, open_us));
        }
        install_drawers(topic);
        Page::around(Controller::new(Rc::new(lesson), Rc::new(views), topic).unwrap())
    }

    pub fn around(controller: Controller) -> Page {
        let mut page = Page {
            controller,
            effects: Vec::new(),
            frame_ms: FRAME_MS,
            looks_away: true,
            now_ms: 0.0,
        };
        page.settle();
        page
    }

    /// Hands over an input, and frames until the runs are open.
    pub fn tell(&mut self, input: Input) {
        self.effects.extend(self.controller.handle(input));
        self.settle();
    }

    /// Puts the reader at this place in the text.
    pub fn read(&mut self, reading: presenter::controller::Reading) {
        self.controller.env_mut().reading = Some(reading);
    }

    pub fn act(&mut self, action: Action) {
        self.tell(Input::Act(action));
    }

    /// Leaves a store in the sandbox to its script, and to the reader's own requests.
    pub fn send_customers_away(&mut self) {
        if self.session().has_customers() {
            self.act(Action::Customers(None));
        }
    }

    pub fn intervene(&mut self, what: Intervention) {
        self.act(Action::Do(what));
    }

    fn settle(&mut self) {
        while self.session().run.replay.is_some() || self.session().comparison.is_catching_up() {
            self.frame();
        }
    }

    pub fn frame(&mut self) {
        self.now_ms += self.frame_ms;
        self.effects.extend(self.controller.handle(Input::Frame(self.now_ms)));
        if self.looks_away && self.session().is_going_on() {
            self.effects.extend(self.controller.handle(Input::Sight(false)));
        }
    }

    /// Hands over frames until `is_done`, the run pauses, or `most_ms` have passed. Returns the
    /// milliseconds that passed.
    pub fn watch(&mut self, most_ms: f64, is_done: impl Fn(&Page) -> bool) -> f64 {
        let began_ms = self.now_ms;
        while self.session().view_state.playing
            && self.now_ms - began_ms < most_ms
            && !is_done(self)
        {
            self.frame();
        }
        self.now_ms - began_ms
    }

    /// Presses Play, and watches until the run pauses or `most_ms` have passed.
    pub fn play(&mut self, most_ms: f64) -> f64 {
        self.act(Action::Play);
        self.watch(most_ms, |_| false)
    }

    /// Does what the last worker was told to, and reports to the controller.
    pub fn work(&mut self) {
        let order = self.effects.iter().rev().find_map(|effect| match effect {
            Effect::Start(worker, order) => Some((*worker, order.clone())),
            _ => None,
        });
        let (worker, order) = order.expect("a worker was started");
        let mut work = Work::new(&order, std::slice::from_ref(self.topic())).unwrap();
        let (news, _) =
            std::iter::repeat_with(|| work.go_on()).find(|(_, is_over)| *is_over).unwrap();
        self.tell(Input::Heard(worker, news, 1.0));
    }

    /// Watches the run that a search has found to its end, or reads that there is none.
    pub fn see_result(&mut self) {
        if self.session().explore.asked.as_ref().unwrap().found().is_none() {
            return self.act(Action::Explore(Exploring::Read));
        }
        self.act(Action::Explore(Exploring::Open));
        self.watch(300_000.0, |_| false);
    }

    /// The index of the algorithm's param of this name.
    /// The scenario that is shown as the text has brought it up.
    pub fn followed_run(&self) -> Option<&str> {
        let is_followed = self.is_led_by_text() && self.session().panels.tool().is_none();
        self.session().run.source.name.as_deref().filter(|_| is_followed)
    }

    pub fn param(&self, name: &str) -> u16 {
        let specs = self.session().run.timeline.borrow().setup().algorithm.params();
        specs.iter().position(|spec| spec.name == name).unwrap().try_into().unwrap()
    }

    pub fn steps(&self) -> u64 {
        self.session().run.timeline.borrow().step_count()
    }

    pub fn in_flight(&self) -> Vec<MessageId> {
        self.session()
            .run
            .timeline
            .borrow()
            .clock()
            .world()
            .in_flight()
            .map(|flight| flight.id)
            .collect()
    }

    /// The move that the experiment asks for now.
    pub fn due(&self) -> Option<Intervention> {
        self.session().attempt()?.due(&self.session().run.timeline.borrow()).cloned()
    }
}
