//! The stage: nodes, links, messages on their way. Everything on it can be clicked, focused and
//! acted upon.
//!
//! The stage renders a [`Picture`], rebuilt once per event. Between events, [`motion`] updates the
//! elements directly each frame, with no rerender. One delegated listener handles all input
//! ([`thing`], [`interaction`]).

mod arrangement;
pub mod crowd;
mod cut;
pub mod flights;
mod geometry;
mod interaction;
mod item;
mod link;
mod menu;
mod message;
mod motion;
mod node;
pub mod picture;
pub mod popover;
mod thing;
pub mod tools;

use crate::sim::{Layout, NodeId};
use crate::ui::action::{Action, Look, SPEEDS, Selected, Tool};
use crate::ui::measure::{SizeWatch, pictures_at_first};
use crate::ui::part::keyed;
use crate::ui::run::Run;
use crate::ui::svg::path;
use arrangement::Arrangement;
use geometry::Frame;
use interaction::{Gesture, Moved};
pub use menu::CLIENT;
use message::MessageMarkProps;
use node::NodeMarkProps;
use picture::{Key, Picture, paint};
use popover::PopoverProps;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// With more messages than this in flight, they are drawn small.
const FULL_SIZE_MESSAGES_MAX: usize = 12;

/// Properties of [`Stage`].
#[derive(Properties, PartialEq)]
pub struct StageProps {
    /// The run, at the present moment.
    pub run: Run,
    /// What is selected, which tool is in hand, which menu is open.
    pub look: Look,
    /// Where actions go.
    pub act: Callback<Action>,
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
    /// Something for the playground to do.
    Ask(Action),
}

/// The stage with its tools, menu and tray of held messages.
pub struct Stage {
    root: NodeRef,
    svg: NodeRef,
    messages: NodeRef,
    nodes: NodeRef,
    size: (f32, f32),
    watch: Option<SizeWatch>,
    moved: Moved,
    /// The algorithm's layout, and the actual arrangement.
    layout: Layout,
    arranged: Rc<Arrangement>,
    picture: Rc<Picture>,
    /// The moment that is shown, in virtual microseconds.
    now_us: u64,
    gesture: Gesture,
    /// The line that is being drawn.
    draft: AttrValue,
    /// Whether the list of messages is open, and the list of nodes.
    listing: bool,
    dialog: bool,
    /// What had the focus when a menu opened.
    opener: Option<Element>,
    /// What a menu was about, from when it closes until the focus is returned.
    closed_menu: Option<Selected>,
    /// The message that has the focus.
    watched: Option<Selected>,
    /// The selector of the button to focus if the focused one disappears.
    stand_in: Option<&'static str>,
}

impl Component for Stage {
    type Message = StageEvent;
    type Properties = StageProps;

    fn create(ctx: &Context<Self>) -> Self {
        let layout = layout(ctx);
        let [size, _] = pictures_at_first(&ctx.props().run);
        let arranged = arrange(ctx, size, &layout, &Moved::new());
        let (picture, now_us) = look_at(ctx.props(), &arranged, None);
        Stage {
            root: NodeRef::default(),
            svg: NodeRef::default(),
            messages: NodeRef::default(),
            nodes: NodeRef::default(),
            size,
            watch: None,
            moved: Moved::new(),
            layout,
            arranged,
            picture,
            now_us,
            gesture: Gesture::None,
            draft: AttrValue::default(),
            listing: false,
            dialog: false,
            opener: None,
            closed_menu: None,
            watched: None,
            stand_in: None,
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &StageProps) -> bool {
        // Noted here, because on a slow device a menu can open and close before `rendered` runs.
        if let (Some(menu), None) = (old.look.menu, ctx.props().look.menu) {
            self.closed_menu = Some(menu.about);
        }
        let before = Rc::clone(&self.picture);
        self.look(ctx);
        if !Rc::ptr_eq(&before, &self.picture) {
            // Changing a param may change the layout.
            let layout = layout(ctx);
            let names = ctx.props().run.timeline().clock().world().names();
            if (&self.layout, self.arranged.names) != (&layout, names) {
                self.layout = layout;
                self.moved.clear();
                self.lay_out(ctx);
            }
        }
        let same = Rc::ptr_eq(&before, &self.picture)
            && old.look == ctx.props().look
            && ctx.props().look.menu.is_none();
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
                changed
            }
            event => self.interact(ctx, event),
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let StageProps { run, look, act } = ctx.props();
        let (link, picture) = (ctx.link(), &*self.picture);
        let (width, height) = (self.size.0 as i32, self.size.1 as i32);
        let cutting = look.tool == Tool::Cut;
        let onkeydown =
            link.batch_callback(move |event: KeyboardEvent| match event.key().as_str() {
                "Escape" if cutting => {
                    // Keep the playground from handling Escape too.
                    event.stop_propagation();
                    vec![StageEvent::Cancel, StageEvent::Ask(Action::Tool(Tool::Point))]
                }
                _ if interaction::is_ours(&event) => {
                    event.prevent_default();
                    vec![StageEvent::Key(event)]
                }
                _ => Vec::new(),
            });
        let popover = |at, close| {
            let nudge = link.callback(|(node, right, down)| StageEvent::Nudge(node, right, down));
            popover::view(PopoverProps {
                run: run.clone(),
                menu: look.menu,
                many: None,
                at,
                act: act.clone(),
                close,
                nudge,
            })
        };
        let popover = match look.menu {
            Some(menu) => popover((menu.x, menu.y), act.reform(|()| Action::Menu(None))),
            None if self.dialog => {
                popover((width, 48), link.callback(|()| StageEvent::Dialog(false)))
            }
            None => Html::default(),
        };
        let over = look.menu.is_some() || self.dialog || self.listing;
        html! {
            <div class="pg-stage" data-over={over.then_some("")} ref={self.root.clone()}>
                <svg class="stage" viewBox={format!("0 0 {width} {height}")} role="group" aria-label={cut::cluster_in_words(&picture.groups, picture.nodes.len(), self.arranged.names)}
                    ref={self.svg.clone()} data-tool={cutting.then_some("cut")} onclick={link.callback(StageEvent::Click)} {onkeydown}
                    onpointerdown={link.callback(StageEvent::Down)} onpointermove={link.callback(StageEvent::Move)}
                    onpointerup={link.callback(|_: PointerEvent| StageEvent::Up)} onpointercancel={link.callback(|_: PointerEvent| StageEvent::Cancel)}
                    onfocusin={link.callback(StageEvent::FocusIn)} onfocusout={link.callback(StageEvent::FocusOut)}>
                    <rect class="stage-ground" width="100%" height="100%"/>
                    { link::view(&picture.links, self.arranged.names) }
                    { cut::view(&picture.groups, &self.arranged) }
                    <g class="layer-messages" data-busy={(picture.in_flight > FULL_SIZE_MESSAGES_MAX).then_some("")} ref={self.messages.clone()}>
                        { for picture.messages.iter().map(|message| {
                            let mark = keyed(message::key(&message.mark), MessageMarkProps { mark: Rc::clone(&message.mark) }, message::message_mark);
                            motion::placed(mark, message.motion.place(self.now_us))
                        }) }
                    </g>
                    <g class="layer-nodes" ref={self.nodes.clone()}>
                        { for picture.nodes.iter().map(|node| keyed(node.id.0, NodeMarkProps { node: Rc::clone(node) }, node::node_mark)) }
                    </g>
                    if !self.draft.is_empty() {
                        { path("cut-draft", self.draft.clone()) }
                    }
                </svg>
                { tools::view(ctx, picture, self.moved.iter().any(Option::is_some)) }
                { flights::view(ctx, picture, self.listing) }
                { popover }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if let Some(element) = self.root.cast::<Element>().filter(|_| first) {
            self.watch = SizeWatch::new(element, ctx.link().callback(StageEvent::Size));
        }
        self.show();
        self.restore_focus(ctx);
    }
}

fn layout(ctx: &Context<Stage>) -> Layout {
    let timeline = ctx.props().run.timeline();
    let world = timeline.clock().world();
    world.algorithm().layout(world.nodes(), world.params())
}

fn arrange(
    ctx: &Context<Stage>,
    size: (f32, f32),
    layout: &Layout,
    moved: &Moved,
) -> Rc<Arrangement> {
    let timeline = ctx.props().run.timeline();
    let world = timeline.clock().world();
    let has_items = !world.algorithm().items().is_empty();
    let frame = Frame::new(size, world.nodes(), has_items);
    let resting = Arrangement::new(frame, layout, world.names());
    Rc::new(if moved.iter().any(Option::is_some) { resting.moved(moved) } else { resting })
}

/// The picture of the present moment, rebuilt only when something in it has changed.
fn look_at(
    props: &StageProps,
    arranged: &Rc<Arrangement>,
    before: Option<&Rc<Picture>>,
) -> (Rc<Picture>, u64) {
    let speed =
        SPEEDS.get(usize::from(props.look.speed)).map_or((1, 1), |(times, per, _)| (*times, *per));
    let timeline = props.run.timeline();
    let key = Key::new(&props.run, &timeline, arranged, props.look.selected, speed);
    let picture = match before.filter(|picture| picture.key == key) {
        Some(picture) => Rc::clone(picture),
        None => Rc::new(paint(key, &timeline, before.map(|picture| &**picture))),
    };
    (picture, timeline.now_us())
}

impl Stage {
    fn look(&mut self, ctx: &Context<Self>) {
        (self.picture, self.now_us) = look_at(ctx.props(), &self.arranged, Some(&self.picture));
    }

    /// Places all nodes again.
    fn lay_out(&mut self, ctx: &Context<Self>) {
        self.arranged = arrange(ctx, self.size, &self.layout, &self.moved);
        self.look(ctx);
    }

    /// Updates the positions of animated elements.
    fn show(&self) {
        if let (Some(messages), Some(nodes)) =
            (self.messages.cast::<Element>(), self.nodes.cast::<Element>())
        {
            motion::show(&self.picture, self.now_us, &messages, &nodes);
        }
    }
}
