//! The stage for more nodes than can be drawn one by one: signs on a canvas, messages as streaks,
//! and under it how many nodes have each role. Knows no algorithm.
//!
//! Only [`Renderer`] leads here, so this code is in the file of a topic that can run a crowd, and in
//! no other.

mod canvas;
mod census;
mod interaction;
mod layout;
mod scene;
mod selection;
mod shapes;
#[cfg(not(target_arch = "wasm32"))]
mod still;
mod table;

use super::StageProps;
use super::popover::{self, PopoverProps};
use super::tools::target_pointer;
use crate::scenario::sample::sample;
use crate::scenario::words::count;
use crate::sim::scene::Plan;
use crate::sim::{Choice, Intervention, Layout, NodeId, Params, Shape, World, capital};
use crate::topics::Topic;
use crate::ui::browser::measure::{STAGE_AT_FIRST, SizeWatch};
use crate::ui::pictures::verbs::{self, Drawn};
use crate::ui::widgets::flag::flag;
use crate::ui::widgets::svg::{icon, path};
use canvas::Painter;
use census::Census;
use interaction::Gesture;
use layout::{Camera, Field};
use presenter::action::{Action, ClickTarget, PointerTool, Selected, ViewState};
use presenter::stage::geometry::{Area, Point, renumber};
use presenter::stage::picture::note;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// A topic's way to the crowd's stage, if one of its algorithms runs with that many nodes.
#[derive(Clone, Copy)]
pub struct Renderer(Option<fn(StageProps) -> Html>);

thread_local! {
    static RENDERER: Cell<Renderer> = const { Cell::new(Renderer(None)) };
}

impl Renderer {
    /// The renderer that a topic needs.
    pub const fn of(topic: &Topic) -> Self {
        let mut rest = topic.algorithms;
        while let [entry, others @ ..] = rest {
            if Layout::is_crowd(entry.nodes.2) {
                return Renderer(Some(view));
            }
            rest = others;
        }
        Renderer(None)
    }

    /// Lets this page draw with it.
    pub fn install(self) {
        RENDERER.set(self);
    }

    /// The page's renderer, if this many nodes are a crowd.
    pub fn for_nodes(nodes: u16) -> Option<fn(StageProps) -> Html> {
        RENDERER.get().0.filter(|_| Layout::is_crowd(nodes))
    }
}

/// The stage of a crowd.
fn view(props: StageProps) -> Html {
    html! { <Crowd key="crowd" ..props/> }
}

#[derive(Clone)]
enum CrowdEvent {
    Size((f32, f32)),
    Down(PointerEvent),
    Move(PointerEvent),
    Up,
    Cancel,
    Click(MouseEvent),
    /// The cursor moves in a direction: to the right, and down.
    Walk(f32, f32),
    /// By a factor, and where the pointer is if it asked.
    Zoom(f32, Option<MouseEvent>),
    TogglePan,
    /// The menu of a node or a message opens.
    Open(Selected),
    SelectAll,
    SelectClass(usize),
    /// The table shows the page that starts with this node, or closes.
    Table(Option<u16>),
    /// Something for the playground to do. It ends the selection.
    Ask(Action),
}

struct Crowd {
    /// Holds the canvases, and takes pointer and keys.
    surface: NodeRef,
    size: (f32, f32),
    /// The partition and the params that `field` was made for.
    laid_out: (Vec<u8>, Params),
    field: Field,
    /// Whether the algorithm's nodes form a ring.
    is_ring: bool,
    camera: Camera,
    /// `field` through `camera`.
    shown: Field,
    census: Census,
    painter: Option<Painter>,
    gesture: Gesture,
    /// Whether a drag moves the view instead of drawing a lasso.
    pans: bool,
    /// The nodes whose common menu is open.
    selection: Option<Rc<[NodeId]>>,
    table: Option<u16>,
    /// What had the focus when a menu opened.
    opener: Option<Element>,
    had_menu: bool,
    watch: Option<SizeWatch>,
}

impl Component for Crowd {
    type Message = CrowdEvent;
    type Properties = StageProps;

    fn create(ctx: &Context<Self>) -> Self {
        let size = STAGE_AT_FIRST;
        let mut crowd = Crowd {
            surface: NodeRef::default(),
            size,
            laid_out: Default::default(),
            field: Field::default(),
            is_ring: false,
            camera: Camera::WHOLE,
            shown: Field::default(),
            census: Census::default(),
            painter: None,
            gesture: Gesture::None,
            pans: false,
            selection: None,
            table: None,
            opener: None,
            had_menu: false,
            watch: None,
        };
        crowd.lay_out(ctx);
        crowd.census.follow(&ctx.props().run.timeline());
        crowd
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &StageProps) -> bool {
        let StageProps { run, view_state, .. } = ctx.props();
        let timeline = run.timeline();
        let world = timeline.clock().world();
        let is_new = !Rc::ptr_eq(&run.scenario, &old.run.scenario);
        if is_new {
            (self.census, self.table) = (Census::default(), None);
        }
        if is_new || (view_state.playing && !old.view_state.playing) {
            self.selection = None;
        }
        if is_new || self.laid_out.0 != world.groups() || self.laid_out.1 != *world.params() {
            self.lay_out(ctx);
        }
        self.census.follow(&timeline);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, event: CrowdEvent) -> bool {
        self.interact(ctx, event)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let timeline = ctx.props().run.timeline();
        let world = timeline.clock().world();
        let is_over = ctx.props().view_state.menu.is_some() || self.selection.is_some();
        let (headline, curve) = scene::view(&ctx.props().run);
        html! {
            <div class="pg-stage crowd" data-over={is_over.then_some("")}>
                if ctx.props().run.trimming.is_none() { { self.view_verbs(ctx) } }
                <div class="crowd-scene">
                    { headline }
                    <div class="crowd-body">
                        { self.view_surface(ctx, world) }
                        if ctx.props().run.trimming.is_none() { { self.view_tools(ctx) } }
                        if let Some(first) = self.table { { table::view(ctx, world, first) } }
                    </div>
                    { curve }
                </div>
                { self.view_counts(ctx) }
                { self.view_menu(ctx) }
                if is_over { { flag(".pg-picture", "data-raised") } }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Some(surface) = self.surface.cast::<Element>() else { return };
        let view_state = ctx.props().view_state;
        let lit =
            view_state.highlight.first.and_then(|node| *self.census.class_of.get(node.index())?);
        let kept = self.painter.take().filter(|painter| painter.lit == lit);
        if let Some(mut painter) = kept.or_else(|| Painter::new(&surface, self.size, lit)) {
            let targeted = if let Some(ClickTarget::At(thing)) = view_state.click_target {
                Some(thing)
            } else {
                None
            };
            painter.paint(self, &ctx.props().run.timeline(), view_state.selected.or(targeted));
            self.painter = Some(painter);
        }
        if self.watch.is_none() {
            self.watch = SizeWatch::new(surface, ctx.link().callback(CrowdEvent::Size));
        }
        self.restore_focus(ctx);
    }
}

impl Crowd {
    /// Makes an island of each side of a partition, and of each column of the algorithm's layout. A ring
    /// stays one until it is partitioned.
    fn lay_out(&mut self, ctx: &Context<Self>) {
        let timeline = ctx.props().run.timeline();
        let world = timeline.clock().world();
        let columns = match world.algorithm().layout(world.nodes(), world.params()).shape {
            Shape::Columns(columns) => columns,
            Shape::Ring(_) => Vec::new(),
        };
        let island = |node: NodeId| {
            (world.groups().get(node.index()), columns.iter().position(|all| all.contains(&node)))
        };
        let islands: Vec<_> = (0..world.nodes()).map(NodeId).map(island).collect();
        let islands = renumber(&islands);
        let plan = world.algorithm().staging(world.nodes(), world.params()).plan;
        self.is_ring = matches!(plan, Plan::Circle(_));
        self.field = if self.is_ring && islands.iter().all(|island| *island == 0) {
            Field::ring(self.size, islands.len())
        } else {
            Field::new(self.size, &islands)
        };
        self.laid_out = (world.groups().to_vec(), world.params().clone());
        self.pans = false;
        self.aim(Camera::WHOLE);
    }

    fn aim(&mut self, camera: Camera) {
        (self.camera, self.shown, self.painter) = (camera, self.field.through(camera), None);
    }

    /// Whether a place is on the stage, or at most `margin` outside.
    fn is_in_view(&self, at: Point, margin: f32) -> bool {
        (-margin..self.size.0 + margin).contains(&at.x)
            && (-margin..self.size.1 + margin).contains(&at.y)
    }

    /// Menus open at the right edge, where they cover the fewest nodes.
    fn menu_place(&self) -> (i32, i32) {
        (self.size.0 as i32, 48)
    }

    fn view_surface(&self, ctx: &Context<Self>, world: &World) -> Html {
        #[cfg(target_arch = "wasm32")]
        let picture = html! { <><canvas class="crowd-sign" aria-hidden="true"/><canvas aria-hidden="true"/></> };
        #[cfg(not(target_arch = "wasm32"))]
        let picture = still::view(self, world);
        let (link, node) = (ctx.link(), cursor(ctx));
        let groups = match self.field.gaps.len() {
            0 => String::new(),
            gaps => format!(" in {} groups", gaps + 1),
        };
        let label = format!(
            "The cluster: {}{groups}. Arrow keys move between nodes, Enter opens a menu, plus and minus zoom.",
            count(world.nodes().into(), "node"),
        );
        let role = note(world, node, &world.algorithm().role(world, node).unwrap_or_default());
        let words = format!("{}, {role}", capital(&world.names().full(node)));
        // Two runs side by side have two scenarios. The first picture is the same in every build.
        let run = self.watch.as_ref().map_or(0, |_| Rc::as_ptr(&ctx.props().run.scenario) as usize);
        let id = AttrValue::from(format!("crowd-{run}-{node}"));
        html! {
            <div class="stage" ref={self.surface.clone()} data-id="crowd" data-tool={ctx.props().view_state.tool.name()} data-pans={self.pans.then_some("")}
                role="listbox" tabindex="0" aria-label={label} aria-activedescendant={id.clone()}
                onpointerdown={link.callback(CrowdEvent::Down)} onpointermove={link.callback(CrowdEvent::Move)}
                onpointerup={link.callback(|_| CrowdEvent::Up)} onpointercancel={link.callback(|_| CrowdEvent::Cancel)}
                onclick={link.callback(CrowdEvent::Click)} onwheel={link.batch_callback(interaction::of_wheel)}
                onkeydown={link.batch_callback(move |event| interaction::of_key(&event, node))}>
                { picture }
                // Another node is another element, so that it is read out.
                <span key={node.0} {id} role="option" aria-selected="true" aria-label={words}/>
            </div>
        }
    }

    /// The buttons above the crowd, and the one beside its counts.
    fn view_verbs(&self, ctx: &Context<Self>) -> Html {
        let StageProps { run, view_state, act } = ctx.props();
        // An experiment's partition is an exact one, which the menu of all nodes has.
        let is_targeted = matches!(
            view_state.click_target,
            Some(ClickTarget::Partition | ClickTarget::SelectAll)
        );
        let view_state = ViewState {
            click_target: view_state.click_target.filter(|_| !is_targeted),
            ..*view_state
        };
        html! {
            <>
                <div class="stage-tools">
                    { verbs::view(run, view_state, Drawn::Nodes, act) }
                    if view_state.tool == PointerTool::Point { { crash_button(ctx) } }
                </div>
                <button class="btn btn-quiet crowd-all" type="button" aria-haspopup="dialog" onclick={send(ctx, CrowdEvent::SelectAll)}>
                    { "Select all" }{ target_pointer(is_targeted && self.selection.is_none()) }
                </button>
            </>
        }
    }

    /// Buttons in the corners, which the islands leave free.
    fn view_tools(&self, ctx: &Context<Self>) -> Html {
        let zoom = |sign: &'static str, factor, label: &'static str| {
            html! { <button class={classes!("btn", (self.camera == Camera::WHOLE).then_some("stage-extra"))} type="button" aria-label={label} onclick={send(ctx, CrowdEvent::Zoom(factor, None))}>{ sign }</button> }
        };
        let is_listed = self.table.is_some();
        let page = (!is_listed).then(|| cursor(ctx).0 / table::ROWS * table::ROWS);
        html! {
            <>
                <div class="stage-held">
                    if !is_listed {
                        { zoom("+", 2.0, "Zoom in") }
                        if self.camera != Camera::WHOLE {
                            { zoom("−", 0.5, "Zoom out") }
                            <button class="btn" type="button" aria-pressed={(!self.pans).to_string()} onclick={send(ctx, CrowdEvent::TogglePan)}>{ "Lasso" }</button>
                        }
                    }
                </div>
                <button class="btn crowd-list stage-extra" type="button" aria-expanded={is_listed.to_string()} onclick={send(ctx, CrowdEvent::Table(page))}>
                    { "Table" }
                    if is_listed { { icon("#i-close") } }
                </button>
            </>
        }
    }

    /// The legend, with a count in words. Each entry selects its nodes.
    fn view_counts(&self, ctx: &Context<Self>) -> Html {
        let entries = self.census.counts().into_iter().map(|(index, class, words)| {
            html! {
                <button class="btn btn-quiet num" key={index} type="button" aria-haspopup="dialog" onclick={send(ctx, CrowdEvent::SelectClass(index))}>
                    <svg class="icon" viewBox="-8 -8 16 16" aria-hidden="true" data-tone={class.tone}>
                        { path("crowd-sign", shapes::outline(class.sign, 7.0)) }
                    </svg>
                    { words }
                </button>
            }
        });
        html! { <div class="crowd-counts" role="group" aria-label="Nodes by role">{ for entries }</div> }
    }

    fn view_menu(&self, ctx: &Context<Self>) -> Html {
        let StageProps { run, view_state, .. } = ctx.props();
        let many = self.selection.clone().map(|nodes| {
            let run = run.clone();
            Callback::from(move |()| selection::menu(run.timeline().clock().world(), &nodes))
        });
        if many.is_none() && view_state.menu.is_none() {
            return Html::default();
        }
        let act = ctx.link().callback(CrowdEvent::Ask);
        popover::view(PopoverProps {
            run: run.clone(),
            menu: view_state.menu,
            many,
            beside: Area::around(
                Point::new(self.menu_place().0 as f32, self.menu_place().1 as f32),
                0.0,
                0.0,
            ),
            close: act.reform(|()| Action::Menu(None)),
            act,
            nudge: Callback::noop(),
        })
    }
}

/// The node that keys act on.
fn cursor(ctx: &Context<Crowd>) -> NodeId {
    match ctx.props().view_state.selected {
        Some(Selected::Node(node)) => node,
        _ => NodeId(0),
    }
}

fn send(ctx: &Context<Crowd>, event: CrowdEvent) -> Callback<MouseEvent> {
    ctx.link().callback(move |_| event.clone())
}

/// A crowd's main action, unless the run forbids it.
fn crash_button(ctx: &Context<Crowd>) -> Html {
    const PERCENT: u8 = 30;

    let run = ctx.props().run.clone();
    if run.locks(&Intervention::Do(Choice::Crash(NodeId(0)))).is_some() {
        return Html::default();
    }
    let onclick = ctx.props().act.reform(move |_: MouseEvent| {
        let nodes: Vec<NodeId> = (0..run.scenario.nodes).map(NodeId).collect();
        Action::DoAll(sample(run.timeline().clock().world(), &nodes, Choice::Crash, PERCENT))
    });
    let is_targeted = ctx.props().view_state.click_target == Some(ClickTarget::CrashMany);
    html! { <button class="btn btn-main" type="button" {onclick}>{ format!("Crash {PERCENT}% of all") }{ target_pointer(is_targeted) }</button> }
}
