//! The reader's hand on a story's picture: a mark on each thing that a move acts on. It lies over any
//! kind of picture, and finds its targets by their elements.

use crate::lessons::story::Target;
use crate::lessons::typeset::text_width;
use crate::ui::browser::measure::{SizeWatch, place_in};
use crate::ui::pictures::stage::{figure, thing};
use crate::ui::pictures::stroke::{self, Stroke};
use crate::ui::widgets::svg::{moved, rounded, sized_text, view_box};
use gloo::render::{AnimationFrame, request_animation_frame};
use presenter::action::{Action, Selected, Walking};
use presenter::stage::geometry::{Area, Point, translate};
use web_sys::Element;
use yew::prelude::*;

/// For how many frames the targets are followed, since they may still glide to their places.
const FOLLOWED_FRAMES: u8 = 45;
/// The least side of a mark, in CSS pixels: a finger must hit it.
const SIDE_MIN: f32 = 40.0;
/// The size of a verb's letters, and the height of its tag.
const TAG: (f32, f32) = (16.0, 28.0);

#[derive(Properties, PartialEq)]
pub struct HandProps {
    /// The written position of each way, with its target and its verb.
    pub targets: Vec<(usize, (Target, String))>,
    pub act: Callback<Action>,
}

pub enum HandEvent {
    Size((f32, f32)),
    Frame,
    Down(PointerEvent),
    Move(PointerEvent),
    Up,
}

#[derive(Default)]
pub struct Hand {
    svg: NodeRef,
    size: (f32, f32),
    watch: Option<SizeWatch>,
    /// What each target covers; `None` if the picture doesn't draw it.
    areas: Vec<Option<Area>>,
    /// What each person covers, without their words.
    people: Vec<Area>,
    frames_left: u8,
    frame: Option<AnimationFrame>,
    stroke: Option<Stroke>,
}

impl Component for Hand {
    type Message = HandEvent;
    type Properties = HandProps;

    fn create(_: &Context<Self>) -> Self {
        Hand::default()
    }

    fn update(&mut self, ctx: &Context<Self>, event: HandEvent) -> bool {
        match event {
            HandEvent::Size(size) => {
                (self.size, self.frames_left) = (size, FOLLOWED_FRAMES);
                self.follow(ctx);
                true
            }
            HandEvent::Frame => self.follow(ctx),
            HandEvent::Down(event) => {
                let start = self.place_of(&event).filter(|_| can_cut(ctx.props()));
                self.stroke = start.map(|start| Stroke(vec![start]));
                false
            }
            HandEvent::Move(event) => {
                let Some((at, stroke)) = self.place_of(&event).zip(self.stroke.as_mut()) else {
                    return false;
                };
                stroke.extend(at)
            }
            HandEvent::Up => {
                let Some(stroke) = self.stroke.take() else { return false };
                if let Some(position) = self.cut_by(&stroke, ctx.props()) {
                    ctx.props().act.emit(Action::Walk(Walking::Take(position)));
                }
                stroke.is_line()
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let HandProps { targets, act } = ctx.props();
        let link = ctx.link();
        let whole = Area { left: 0.0, top: 0.0, right: self.size.0, bottom: self.size.1 };
        let marks = targets.iter().zip(&self.areas).filter_map(|((position, (_, verb)), area)| {
            let action = Action::Walk(Walking::Take(*position));
            let onclick = act.reform(move |_| action.clone());
            Some(html! { <g class="story-mark" data-position={position.to_string()} {onclick}>{ mark((*area)?, verb, whole, &self.people) }</g> })
        });
        html! {
            <svg class="story-hand" ref={self.svg.clone()} viewBox={view_box(self.size.0, self.size.1)} aria-hidden="true" data-cuts={can_cut(ctx.props()).then_some("")}
                onpointerdown={link.callback(HandEvent::Down)} onpointermove={link.callback(HandEvent::Move)}
                onpointerup={link.callback(|_| HandEvent::Up)} onpointerleave={link.callback(|_| HandEvent::Up)}>
                <g>{ for marks }</g>
                <g>{ for self.stroke.as_ref().map(Stroke::view) }</g>
            </svg>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if let Some(scene) = self.scene().filter(|_| is_first) {
            self.watch = SizeWatch::new(scene, ctx.link().callback(HandEvent::Size));
        }
    }
}

impl Hand {
    fn scene(&self) -> Option<Element> {
        self.svg.cast::<Element>()?.parent_element()
    }

    fn place_of(&self, event: &PointerEvent) -> Option<Point> {
        place_in(&self.svg, event).map(|(x, y)| Point::new(x as f32, y as f32))
    }

    /// Measures the targets, and asks for another frame. Returns whether any has moved.
    fn follow(&mut self, ctx: &Context<Self>) -> bool {
        self.frames_left = self.frames_left.saturating_sub(1);
        let link = ctx.link().clone();
        self.frame = (self.frames_left > 0)
            .then(|| request_animation_frame(move |_| link.send_message(HandEvent::Frame)));

        let Some(scene) = self.scene() else { return false };
        self.people = (0..).map_while(|index| area_of(&Target::Person(index), &scene)).collect();
        let targets = ctx.props().targets.iter();
        let areas = Vec::from_iter(targets.map(|(_, (target, _))| area_of(target, &scene)));
        std::mem::replace(&mut self.areas, areas) != self.areas
    }

    /// The written position of the way whose link a line crosses.
    fn cut_by(&self, stroke: &Stroke, props: &HandProps) -> Option<usize> {
        let scene = self.scene()?;
        props.targets.iter().find_map(|(position, (target, _))| {
            let Target::Link(a, b) = target else { return None };
            let [a, b] = [a, b].map(|node| stroke::body(&scene, "data-id", *node));
            stroke.crosses((a?.middle(), b?.middle())).then_some(*position)
        })
    }
}

fn can_cut(props: &HandProps) -> bool {
    props.targets.iter().any(|(_, (target, _))| matches!(target, Target::Link(..)))
}

/// What the mark of a target surrounds.
fn area_of(target: &Target, scene: &Element) -> Option<Area> {
    let find = |selector: &str| Some(stroke::area(scene, &scene.query_selector(selector).ok()??));
    let part = |whole, class| find(&format!("[data-id='{}'] {class}", thing::name(whole)));
    let point = |area: Area| Area::around(area.middle(), 0.0, 0.0);

    let area = match target {
        Target::Node(node) => part(Selected::Node(*node), ".node-disc")
            .or_else(|| stroke::body(scene, "data-id", *node))
            .or_else(|| stroke::body(scene, "data-node", *node)),
        Target::Link(a, b) => part(Selected::Link(*a, *b), ".link-line").map(point),
        Target::Message(id) => part(Selected::Message(*id), ".msg-shape"),
        Target::Person(index) => find(&format!("[data-person='{index}']")),
        Target::Words(words) => {
            let texts = scene.query_selector_all(".story-picture text").ok()?;
            let mut texts = (0..texts.length()).filter_map(|index| texts.get(index));
            let text = texts.find(|text| text.text_content().as_ref() == Some(words))?;
            Some(stroke::area(scene, wasm_bindgen::JsCast::dyn_ref(&text)?))
        }
        Target::Picture | Target::Slider => find(".story-picture").map(point),
    }?;
    let side = |length: f32| SIDE_MIN.max(length + 10.0);
    Some(Area::around(area.middle(), side(area.width()), side(area.height())))
}

/// A ring around a target, with its verb on a tag below it, or above where there is no room or a person.
fn mark(around: Area, verb: &str, whole: Area, people: &[Area]) -> Html {
    let (text, height) = TAG;
    let size = (text_width(verb, text) + 24.0, height);
    let tag_at = |y| whole.fit(Point::new(around.middle().x, y), size);
    let below = tag_at(around.bottom + height / 2.0 - 4.0);
    let has_room = around.bottom + 2.0 * height < whole.bottom
        && people.iter().all(|person| !person.meets(&below));
    let tag = if has_room { below } else { tag_at(around.top - height / 2.0) };
    let radius =
        (around.height() / 2.0).min(if around.width() > SIDE_MIN { 14.0 } else { SIDE_MIN });

    html! {
        <>
            { rounded("story-reach", around.grown(10.0, 10.0).sides(), radius) }
            { rounded("story-ring", around.sides(), radius) }
            { rounded("story-verb", tag.sides(), height / 2.0) }
            { sized_text("story-verb-words", [tag.middle().x, tag.middle().y + 0.35 * text, text], verb.to_owned()) }
            { moved(translate(Point::new(tag.right - 6.0, tag.middle().y)), [figure::pointer()]) }
        </>
    }
}
