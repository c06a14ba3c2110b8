//! Prerenders a playground natively, for the page to show until its program runs. It uses the
//! same components as the browser, so nothing shifts when the program takes over.

use crate::lessons::LessonData;
use crate::lessons::progress::Progress;
use crate::lessons::views::Views;
use crate::scenario::Scenario;
use crate::sim::DisplayNames;
use crate::topics::Topic;
use crate::ui::pages::demos::{Demo, DemoProps};
use crate::ui::pages::puzzle::desk::Desk;
use crate::ui::pages::start::install_drawers;
use crate::ui::pages::{designs, puzzle};
use crate::ui::pictures::history::{self, HistoryPanel};
use crate::ui::pictures::stage::portrait;
use crate::ui::playground::{Playground, PlaygroundProps, card, still};
use presenter::controller::open_run::OpenRun;
use presenter::controller::{Controller, Input};
use std::collections::BTreeMap;
use std::future::Future;
use std::pin::pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};
use yew::prelude::*;
use yew::{BaseComponent, LocalServerRenderer};

/// The maximum number of times to poll a render. It has nothing to wait for, so it should finish
/// well within this.
const LOOKS_MAX: u32 = 1_000;

/// HTML of what a page shows before its program runs.
#[derive(Default)]
pub struct Still {
    /// The playground's markup.
    pub playground: String,
    /// The markup of the live parts of the experiments' cards, by the ids of their places.
    pub controls: BTreeMap<String, String>,
}

/// The first picture of a lesson on `topic`; `None` if it cannot be drawn.
pub fn of(lesson: LessonData, views: Views, topic: &'static Topic) -> Option<Still> {
    install_drawers(topic);
    let (lesson, views) = (Rc::new(lesson), Rc::new(views));
    let at_first = Controller::new(Rc::clone(&lesson), Rc::clone(&views), topic).ok()?;
    let parts = card::parts(&at_first, &Callback::noop()).into_iter();
    let controls = parts.map(|(id, html)| Some((id, of_html(html)?))).collect::<Option<_>>()?;
    let playground = draw::<Playground>(PlaygroundProps { lesson, views, topic, host: None })?;
    Some(Still { playground, controls })
}

/// The picture of a frame, for a phone's text.
pub struct FramePicture {
    /// Its markup, which needs the site's style sheet and sprite.
    pub html: String,
    /// Its width and height in CSS pixels.
    pub size: (f32, f32),
}

/// The pictures of the frames with these ids, as the stage shows them to a reader who has placed no
/// bet. A frame that can't be drawn is left out.
pub fn of_frames(
    lesson: LessonData,
    views: Views,
    topic: &'static Topic,
    ids: &[&str],
) -> Result<BTreeMap<String, FramePicture>, String> {
    install_drawers(topic);
    let mut state = Controller::new(Rc::new(lesson), Rc::new(views), topic)?;
    let draw = |id: &&str| {
        state.handle(Input::ShowThis((*id).to_owned()));
        state.session().frame.as_ref().filter(|frame| frame.id == *id)?;
        let (html, height) = still::view(&state)?;
        let picture = FramePicture { html: of_html(html)?, size: (still::WIDTH, height) };
        Some(((*id).to_owned(), picture))
    };
    Ok(ids.iter().filter_map(draw).collect())
}

/// The card and the first picture of a puzzle's first variant; `None` if they cannot be drawn.
pub fn of_puzzle(data: &puzzle::page::Data, topic: &'static Topic) -> Option<(String, Still)> {
    install_drawers(topic);
    let (lesson, posed) = data.clone();
    let desk = Desk::new(Rc::new(posed), topic, Progress::default()).ok()?;
    let (html, playground) = puzzle::page::parts(&desk, &Rc::new(lesson), &Callback::noop());
    let still = Still { playground: draw::<Playground>(playground)?, ..Still::default() };
    Some((of_html(html)?, still))
}

/// The editor and the first picture of a brief; `None` if they cannot be drawn.
pub fn of_design(brief: &design::Brief) -> Option<(String, Still)> {
    install_drawers(&design::TOPIC);
    let (html, playground) = designs::page::at_first(brief);
    let still = Still { playground: draw::<Playground>(playground)?, ..Still::default() };
    Some((of_html(html)?, still))
}

/// The first picture of a demonstration; `None` if it cannot be drawn.
pub fn of_demo(props: DemoProps) -> Option<String> {
    draw::<Demo>(props)
}

/// A run's stage alone, at a moment; `None` if it cannot be drawn.
pub fn of_scene(
    scenario: &Scenario,
    names: DisplayNames,
    at_us: u64,
    size: (f32, f32),
) -> Option<String> {
    install_drawers(scenario.topic);
    let mut run = OpenRun::at_beginning(scenario.clone()).ok()?;
    run.change(|timeline| timeline.show_names(names));
    // At time 0, no node has started.
    run.change(|timeline| timeline.seek_time(at_us.max(1))).ok()?;
    of_html(portrait::view(run.handle(), size))
}

/// The first picture of the judge's page; `None` if it cannot be drawn.
pub fn of_judge() -> Option<String> {
    draw::<HistoryPanel>(history::page_props())
}

/// The markup of any part of a page; `None` if it cannot be drawn.
pub fn of_html(html: Html) -> Option<String> {
    draw::<Whole>(WholeProps { html })
}

#[derive(Properties, PartialEq)]
struct WholeProps {
    html: Html,
}

#[component]
fn Whole(props: &WholeProps) -> Html {
    props.html.clone()
}

fn draw<C: BaseComponent>(props: C::Properties) -> Option<String> {
    let mut drawing = pin!(LocalServerRenderer::<C>::with_props(props).hydratable(false).render());
    let mut context = Context::from_waker(Waker::noop());
    (0..LOOKS_MAX).find_map(|_| match drawing.as_mut().poll(&mut context) {
        Poll::Ready(html) => Some(html),
        Poll::Pending => None,
    })
}
