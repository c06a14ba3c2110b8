//! The stage: nodes, links, messages on their way. Everything on it can be clicked, focused and
//! acted upon.
//!
//! The stage renders a [`Picture`], rebuilt once per event. Between events, [`motion`] updates the
//! elements directly each frame, with no rerender. One delegated listener handles all input
//! ([`thing`], [`interaction`]).

mod call;
mod callout;
pub mod crowd;
mod cut;
pub mod drawing;
pub mod figure;
pub mod flights;
mod grab;
pub mod grips;
mod interaction;
pub mod item;
pub mod knobs;
pub mod layers;
mod line;
mod link;
pub mod message;
mod motion;
#[cfg(not(target_arch = "wasm32"))]
mod narrow;
pub mod node;
mod pointing;
pub mod popover;
#[cfg(not(target_arch = "wasm32"))]
pub mod portrait;
#[cfg(not(target_arch = "wasm32"))]
pub mod still;
pub mod symbol;
mod tag;
pub(in crate::ui) mod thing;
pub mod tools;
mod trail;

use crate::sim::scene::{Knob, Scene, Staging};
use crate::sim::{Choice, DisplayNames, Intervention, Layout, MessageId, NodeId};
use crate::ui::browser::measure::{STAGE_AT_FIRST, SizeWatch};
use crate::ui::pictures::{customers, exhibits};
use crate::ui::widgets::flag::flag;
use drawing::Pen;
use gloo::events::EventListener;
use grips::Held;
use interaction::{Gesture, Moved};
use layers::Moving;
use pointing::Pointed;
use popover::PopoverProps;
use presenter::action::{Action, ClickTarget, PointerTool, Selected, StageMode, ViewState};
use presenter::run::Run;
use presenter::stage::arrangement::Arrangement;
use presenter::stage::geometry::{Area, Point};
use presenter::stage::groups::cluster_in_words;
use presenter::stage::picture::{self, Key, Picture, Spot, paint, spoken};
use presenter::stage::verbs;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Properties of [`Stage`].
#[derive(Properties, PartialEq)]
pub struct StageProps {
    /// The run, at the present moment.
    pub run: Run,
    /// What is selected, which tool is in hand, which menu is open.
    pub view_state: ViewState,
    /// Where actions go.
    pub act: Callback<Action>,
}

impl StageProps {
    /// Does the verb in hand to a thing, if that is one of its targets.
    fn apply_verb(&self, thing: Selected) {
        let deed = verbs::deed(self.view_state.tool, thing, self.run.timeline().clock().world());
        if let Some(deed) = deed {
            self.act.emit(Action::Do(deed));
        }
    }
}

/// A message to the stage.
pub enum StageEvent {
    /// Its size in CSS pixels.
    Size((f32, f32)),
    /// The pointer went down on the drawing.
    Down(PointerEvent),
    /// The pointer moved.
    Move(PointerEvent),
    /// The pointer went up.
    Up,
    /// The mouse left the drawing.
    Leave,
    /// The gesture was broken off.
    Cancel,
    /// A click on the drawing.
    Click(MouseEvent),
    /// A key on the drawing.
    Key(KeyboardEvent),
    /// Something on the drawing has the focus.
    FocusIn(FocusEvent),
    /// Something on the drawing has lost the focus.
    FocusOut(FocusEvent),
    /// Opens a menu from outside the drawing.
    Choose(Selected),
    /// The list of messages opens or closes.
    List,
    /// The list of nodes opens or closes.
    Dialog(bool),
    /// A node is moved by this many steps to the right and down.
    Nudge(NodeId, i8, i8),
    /// Nodes go back to where they rest.
    Tidy,
    /// A button of the scene is pressed, with what was typed beside it or without.
    Press(Knob, bool),
    /// A slider of the scene would make this choice if it were let go, or has been let go.
    Preview(Option<Choice>),
    /// The pointer went down on a grip.
    Grasp(Held, PointerEvent),
    /// The keyboard holds a grip, or has put it back.
    Hold(Option<Held>),
    /// The pointer is on this pin of a lane, or on none.
    Pin(Option<u64>),
    /// Something for the playground to do.
    Ask(Action),
}

/// The stage with its tools, its menu, and its list of messages.
pub struct Stage {
    root: NodeRef,
    svg: NodeRef,
    moving: Moving,
    /// The field among the knobs.
    field: NodeRef,
    size: (f32, f32),
    /// Whether the nodes were last placed for a new size. Then they jump there, as their links do.
    is_resized: bool,
    watch: Option<SizeWatch>,
    fingers: Option<[EventListener; 2]>,
    moved: Moved,
    /// The algorithm's layout, and the actual arrangement.
    layout: Layout,
    arranged: Rc<Arrangement>,
    picture: Rc<Picture>,
    /// The picture's scene, or a later one if it flows or shows a preview.
    scene: Rc<Scene>,
    /// What the slider or the grip in the reader's hand would do.
    preview: Option<Choice>,
    held: Option<Held>,
    /// The pin that the reader points at.
    pinned: Option<u64>,
    /// The moment that is shown, in virtual microseconds.
    now_us: u64,
    /// Where the picture's messages are at that moment.
    spots: Vec<Spot>,
    pointed: Option<Pointed>,
    /// Whether the last press was a finger's.
    is_touched: bool,
    gesture: Gesture,
    /// During a drag: what breaks it off at Escape.
    escape: Option<EventListener>,
    /// Whether the reader has dragged a message, and so needs no invitation to.
    has_dragged: bool,
    /// The message that was last let go on its wire, and at which fraction of it.
    let_go_at: Option<(MessageId, f32)>,
    /// While the list of messages is open: what closes it at a press elsewhere.
    listing: Option<EventListener>,
    /// Whether the list of nodes is open.
    dialog: bool,
    /// Whether the code for menus has been asked for.
    has_prefetched: bool,
    /// What had the focus when a menu opened.
    opener: Option<Element>,
    /// What a menu was about, from when it closes until the focus is returned.
    closed_menu: Option<Selected>,
    /// The message that has the focus.
    watched: Option<Selected>,
    /// What the drawings showed when the run last stood still, or had made its point.
    news: Vec<String>,
    /// The selector of the button to focus if the focused one disappears.
    stand_in: Option<&'static str>,
}

impl Component for Stage {
    type Message = StageEvent;
    type Properties = StageProps;

    fn create(ctx: &Context<Self>) -> Self {
        let layout = layout(ctx);
        let size = size_at_first(ctx, STAGE_AT_FIRST);
        let arranged = arrange(ctx, size, &layout, &Moved::new());
        let (picture, now_us) = look_at(ctx.props(), &arranged, None, None);
        Stage {
            root: NodeRef::default(),
            svg: NodeRef::default(),
            moving: Moving::default(),
            field: NodeRef::default(),
            scene: Rc::clone(&picture.scene),
            preview: None,
            held: None,
            pinned: None,
            size,
            is_resized: false,
            watch: None,
            fingers: None,
            moved: Moved::new(),
            layout,
            arranged,
            spots: picture.spots(now_us),
            news: if ctx.props().view_state.playing {
                Vec::new()
            } else {
                spoken::news(&picture.scene)
            },
            picture,
            now_us,
            pointed: None,
            is_touched: false,
            gesture: Gesture::None,
            escape: None,
            has_dragged: false,
            let_go_at: None,
            listing: None,
            dialog: false,
            has_prefetched: false,
            opener: None,
            closed_menu: None,
            watched: None,
            stand_in: None,
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &StageProps) -> bool {
        // Noted here, because on a slow device a menu can open and close before `rendered` runs.
        if let (Some(menu), None) = (old.view_state.menu, ctx.props().view_state.menu) {
            self.closed_menu = Some(menu.about);
        }
        if ctx.props().view_state.tool != old.view_state.tool
            && matches!(self.gesture, Gesture::Draw(_))
        {
            self.gesture = Gesture::Released;
        }
        if ctx.props().view_state.playing && !old.view_state.playing {
            self.listing = None;
        }
        let (before, spots) = (Rc::clone(&self.picture), std::mem::take(&mut self.spots));
        let scene = Rc::clone(&self.scene);
        self.look(ctx);
        self.let_go(ctx);
        self.keep_hold(ctx);
        self.note_news(ctx.props().view_state, old.view_state);
        if !Rc::ptr_eq(&before, &self.picture)
            || old.view_state.stage_mode != ctx.props().view_state.stage_mode
        {
            // Changing a param may change the layout. Another algorithm may need other cards in the same one.
            let layout = layout(ctx);
            let names = ctx.props().run.timeline().clock().world().names();
            let is_other = old.run.scenario.algorithm != ctx.props().run.scenario.algorithm;
            if is_other || (&self.layout, self.arranged.names) != (&layout, names) {
                // Nodes stay where they were put when one of them gets a name.
                let [cast, old_cast] =
                    [names, self.arranged.names].map(|all| all.with_display(DisplayNames::NONE));
                if is_other || (&self.layout, old_cast) != (&layout, cast) {
                    self.moved.clear();
                }
                self.layout = layout;
                self.lay_out(ctx);
            } else if (&self.arranged.staging, &self.arranged.groups)
                != (&staging(ctx), &self.picture.groups)
                || old.view_state.stage_mode != ctx.props().view_state.stage_mode
            {
                self.lay_out(ctx);
            }
        }
        let same = Rc::ptr_eq(&before, &self.picture)
            && (Rc::ptr_eq(&scene, &self.scene) || scene == self.scene)
            && spots.iter().zip(&self.spots).all(|(old, new)| old.looks_like(new))
            && old.view_state == ctx.props().view_state
            && ctx.props().view_state.menu.is_none();
        if same {
            self.show();
        }
        !same
    }

    fn update(&mut self, ctx: &Context<Self>, event: StageEvent) -> bool {
        match event {
            StageEvent::Size(size) => {
                let changed = self.size != size;
                self.size = size;
                self.lay_out(ctx);
                self.is_resized = true;
                changed
            }
            event => self.interact(ctx, event),
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let StageProps { run, view_state, act } = ctx.props();
        let (link, picture) = (ctx.link(), &*self.picture);
        let (width, height) = (self.size.0 as i32, self.size.1 as i32);
        let onkeydown = link.batch_callback(|event: KeyboardEvent| {
            interaction::is_ours(&event).then(|| {
                event.prevent_default();
                StageEvent::Key(event)
            })
        });
        let popover = |beside, close| {
            let nudge = link.callback(|(node, right, down)| StageEvent::Nudge(node, right, down));
            popover::view(PopoverProps {
                run: run.clone(),
                menu: view_state.menu,
                many: None,
                beside,
                act: act.clone(),
                close,
                nudge,
            })
        };
        let popover = match view_state.menu {
            Some(menu) => popover(self.menu_target(menu), act.reform(|()| Action::Menu(None))),
            None if self.dialog => popover(
                Area::around(Point::new(0.0, 48.0), 0.0, 0.0),
                link.callback(|()| StageEvent::Dialog(false)),
            ),
            None => Html::default(),
        };
        #[cfg(not(target_arch = "wasm32"))]
        let popover = html! { <>{ popover }{ narrow::view(ctx, &self.layout) }</> };
        let is_moved = self.moved.iter().any(Option::is_some);
        // The buttons for moved nodes may need a row, which would shift the stage under the hand.
        let is_first_drag = matches!(self.gesture, Gesture::Drag { is_first: true, .. });
        let pen = Pen {
            tell: Some(link.callback(|event| event)),
            pinned: self.pinned,
            held: self.held.as_ref(),
            click_target: view_state.click_target,
            tool: view_state.tool,
            ..Pen::still(picture, &self.scene)
        };
        let over = view_state.menu.is_some() || self.dialog || self.listing.is_some();
        let has_legend = self.arranged.staging.has_knobs && !self.scene.legend.is_empty();
        let (carrying, hand) = match &self.gesture {
            Gesture::Carry(carried) => {
                (Some(carried.name()), Some(self.view_carried(ctx, carried)))
            }
            Gesture::Draw(stroke) if stroke.is_line() => (None, self.view_line(ctx, stroke)),
            _ => (None, self.view_pointed(ctx)),
        };
        let is_prerendered = cfg!(not(target_arch = "wasm32"));
        html! {
            <div class="pg-stage" data-over={over.then_some("")} data-legend={has_legend.then_some("")} data-unmeasured={is_prerendered.then_some("")} ref={self.root.clone()}>
                <svg class="stage" viewBox={format!("0 0 {width} {height}")} role="group" aria-label={cluster_in_words(&picture.groups, picture.nodes.len(), self.arranged.names)}
                    ref={self.svg.clone()} data-tool={view_state.tool.name()} data-carrying={carrying} data-moved={is_moved.then_some("")} data-resized={self.is_resized.then_some("")} onclick={link.callback(StageEvent::Click)} {onkeydown}
                    onpointerdown={link.callback(StageEvent::Down)} onpointermove={link.callback(StageEvent::Move)}
                    onpointerup={link.callback(|_: PointerEvent| StageEvent::Up)} onpointercancel={link.callback(|_: PointerEvent| StageEvent::Cancel)}
                    onpointerleave={link.callback(|_: PointerEvent| StageEvent::Leave)} onfocusin={link.callback(StageEvent::FocusIn)} onfocusout={link.callback(StageEvent::FocusOut)}>
                    <rect class="stage-ground" width="100%" height="100%"/>
                    { layers::view(&pen, &self.spots, &self.moving) }
                    // Yew pairs children from the last. With one more, it would replace the layers under
                    // a press, and the browser would send no click.
                    { hand.unwrap_or_default() }
                </svg>
                { for self.scene.documents.clone().map(|documents| exhibits::on_stage(documents, Rc::clone(&self.arranged), ctx.props())) }
                { customers::menus(run, &self.arranged, view_state.tool, act) }
                if run.trimming.is_none() { { tools::view(ctx, picture, &self.news, is_moved && !is_first_drag) } }
                { self.view_knobs(ctx) }
                if run.trimming.is_none() { { flights::view(ctx, picture, self.listing.is_some()) } }
                { popover }
                if over { { flag(".pg-picture", "data-raised") } }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if let Some(element) = self.root.cast::<Element>().filter(|_| first) {
            self.fingers = Some(grips::keep_fingers(&element));
            self.watch = SizeWatch::new(element, ctx.link().callback(StageEvent::Size));
        }
        self.show();
        self.restore_focus(ctx);
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        if self.pointed.is_some() {
            ctx.props().act.emit(Action::Point(false));
        }
    }
}

/// The stage's size until it is measured: that of a lesson, or a lower one in a demonstration.
fn size_at_first(ctx: &Context<Stage>, (width, height): (f32, f32)) -> (f32, f32) {
    const DEMO_HEIGHT: f32 = 340.0;
    (width, if ctx.props().view_state.stage_mode == StageMode::Bare { DEMO_HEIGHT } else { height })
}

fn layout(ctx: &Context<Stage>) -> Layout {
    let timeline = ctx.props().run.timeline();
    let world = timeline.clock().world();
    world.algorithm().layout(world.nodes(), world.params())
}

/// The room that the drawings need, as the reader looks at them.
fn staging(ctx: &Context<Stage>) -> Staging {
    match ctx.props().view_state.stage_mode {
        StageMode::Bare => Staging::default(),
        StageMode::Idea | StageMode::Network => ctx.props().run.staging(),
    }
}

fn arrange(
    ctx: &Context<Stage>,
    size: (f32, f32),
    layout: &Layout,
    moved: &Moved,
) -> Rc<Arrangement> {
    let timeline = ctx.props().run.timeline();
    let mut resting = match ctx.props().view_state.stage_mode {
        StageMode::Bare => Arrangement::new(size, layout, staging(ctx), timeline.clock().world()),
        StageMode::Idea | StageMode::Network => Arrangement::of(size, &ctx.props().run),
    };
    if resting.has_whole_board() && ctx.props().view_state.stage_mode == StageMode::Network {
        resting.board = None;
    }
    Rc::new(if moved.iter().any(Option::is_some) { resting.moved(moved) } else { resting })
}

/// The picture of the present moment, rebuilt only when something in it has changed.
fn look_at(
    props: &StageProps,
    arranged: &Rc<Arrangement>,
    pointed: Option<Selected>,
    before: Option<&Rc<Picture>>,
) -> (Rc<Picture>, u64) {
    let timeline = props.run.timeline();
    let key = Key {
        run: props.run.at_step(),
        arranged: Rc::clone(arranged),
        selected: props.view_state.selected,
        targeted: if let Some(ClickTarget::At(thing)) = props.view_state.click_target {
            Some(thing)
        } else {
            None
        },
        highlight: props.view_state.highlight,
        pointed,
    };
    let picture = match before.filter(|picture| picture.key == key) {
        Some(picture) => Rc::clone(picture),
        None => Rc::new(paint(key, &timeline, before.map(|picture| &**picture))),
    };
    (picture, timeline.now_us())
}

impl Stage {
    fn look(&mut self, ctx: &Context<Self>) {
        let pointed = self.pointed.map(|pointed| Selected::Message(pointed.id)).or(self.watched);
        (self.picture, self.now_us) =
            look_at(ctx.props(), &self.arranged, pointed, Some(&self.picture));
        self.rest_where_let_go();
        // Messages that are out of sight have no place, and can't be pointed at.
        self.spots = match ctx.props().view_state.tool {
            _ if self.arranged.has_whole_board() => Vec::new(),
            PointerTool::Drop => self.picture.unfolded_spots(self.now_us),
            _ => self.picture.spots(self.now_us),
        };
        let timeline = ctx.props().run.timeline();
        self.scene = match &self.preview {
            Some(choice) => {
                let mut tried = timeline.fork();
                // A choice that is refused leaves the picture as it is.
                let _ = tried.intervene(Intervention::Do(choice.clone()));
                Rc::new(picture::scene(&self.arranged, &tried))
            }
            None if self.picture.scene.flows => {
                Rc::new(picture::shown_scene(&ctx.props().run, &self.arranged))
            }
            None => Rc::clone(&self.picture.scene),
        };
    }

    /// The drawings of a run that plays change faster than anyone can listen. So they are told at rest,
    /// and once when a move has played out and the run goes on.
    fn note_news(&mut self, now: ViewState, before: ViewState) {
        if !now.playing || now.is_going_on && !before.is_going_on {
            self.news = spoken::news(&self.picture.scene);
        } else if !now.is_going_on {
            self.news.clear();
        }
    }

    /// Places all nodes again.
    fn lay_out(&mut self, ctx: &Context<Self>) {
        self.is_resized = false;
        self.arranged = arrange(ctx, self.size, &self.layout, &self.moved);
        self.look(ctx);
    }
}
