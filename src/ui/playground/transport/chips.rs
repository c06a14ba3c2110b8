//! The chips on the time bar, and the drag that takes hold of one. `slide.rs` draws a selected chip.

use super::slide::Table;
use crate::scenario::compare::gesture::Gesture;
use crate::sim::{World, capital};
use crate::ui::browser::page;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::on_demand::OnDemand;
use crate::ui::widgets::svg::{icon, px};
use presenter::action::{Action, Editing};
use presenter::controller::Controller;
use presenter::controller::editor::{Chip, UndoOffer};
use presenter::scrubber::{POSITIONS, Scale};
use presenter::time::format_time;
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The most chips that the bar has room for. Of more, it shows those around the present moment.
const SHOWN_MAX: usize = 6;
/// How far a press has to move to become a drag, in CSS pixels.
const SLOP_PX: f64 = 4.0;

/// A pointer that is down on a chip, or on the band.
#[derive(Clone, Copy)]
pub(super) enum Press {
    /// On a chip that isn't selected, at this x. It may yet be a click.
    On(Gesture, f64),
    /// It has selected the chip that it went down on at this x, whose bar has yet to be pinned.
    Taken(f64),
    /// It drags the selected chip, whose moment is this far to its right, in CSS pixels.
    Dragging(f64),
}

thread_local! {
    /// Where the code for a selected chip is.
    pub static MOVES: Cell<OnDemand<Table>> = const { Cell::new(OnDemand::Unknown) };
    pub(super) static PRESS: Cell<Option<Press>> = const { Cell::new(None) };
    /// The x at which a pointer has selected a chip, until its bar is pinned there.
    static SELECTED_AT: Cell<Option<f64>> = const { Cell::new(None) };
}

/// The chips that the bar shows.
pub(super) fn shown(chips: &[Chip], now_us: u64) -> &[Chip] {
    let past = chips.partition_point(|chip| chip.time_us() <= now_us);
    let end = (past + 1).max(SHOWN_MAX).min(chips.len());
    &chips[end.saturating_sub(SHOWN_MAX)..end]
}

/// The chips above the scrubber. Each has a cell that reaches to the next, so none covers another.
pub(super) fn lane(state: &Controller, scale: &Scale, act: &Callback<Action>) -> Html {
    let timeline = state.session().run.timeline.borrow();
    let all = state.chips();
    let chips = shown(&all, timeline.now_us());
    if chips.is_empty() {
        return Html::default();
    }

    // The scale ends with what has been played. The chips that are yet to come share the rest of the bar.
    let (_, end_us) = timeline.end();
    let played = chips.partition_point(|chip| chip.time_us() <= end_us);
    let reach = scale.position(end_us);
    let position = |place: usize| match place.checked_sub(played) {
        None => scale.position(chips[place].time_us()),
        // With customers the scale is even, and reaches to the last chip.
        Some(_) if state.session().has_customers() => scale.position(chips[place].time_us()),
        Some(ahead) => {
            reach + (POSITIONS - reach) * (ahead + 1) as f64 / (chips.len() - played + 1) as f64
        }
    };

    let named = chips.iter().rposition(|chip| chip.slides() && !chip.is_repair());
    let named = named.unwrap_or(chips.len() - 1);
    let has_hint = state.suggests_sliding();
    let world = timeline.clock().world();
    let timed = |place: usize| {
        chips.get(place)?.timed_words(chips.get(place + 1)?, &timeline.branch().journal, world)
    };
    let cells = chips.iter().enumerate().map(|(place, chip)| {
        let is_in_timed = place.checked_sub(1).and_then(timed).is_some();
        let width = if place + 1 < chips.len() { position(place + 1) - position(place) } else { 0.0 };
        let is_named = place == named;
        let side = if position(place) < POSITIONS / 2.0 { "right" } else { "left" };
        let is_free = if side == "right" { place + 1 == chips.len() } else { place == 0 };
        html! {
            <span class="chip-cell" data-share={share(width / POSITIONS)} data-coming={(chip.time_us() > timeline.now_us()).then_some("")}>
                if !is_in_timed { { button(chip, timed(place).map_or(Word::of(is_named), Word::Timed), world, act) } }
                if has_hint && is_named && is_free && chip.slides() {
                    <span class="chip-hint" data-side={side} aria-hidden="true">{ "Drag me" }</span>
                }
            </span>
        }
    });
    html! {
        <div class="chips" role="group" aria-label="Faults and repairs">
            <span class="chip-cell" data-share={share(position(0) / POSITIONS)}/>
            { for cells }
        </div>
    }
}

/// The value of `data-share`, in ten-thousandths of the bar. [`place`] hands it to the style sheet.
pub(super) fn share(share: f64) -> String {
    ((10_000.0 * share).round() as u32).to_string()
}

/// What a chip says besides its sign.
pub(super) enum Word {
    Nothing,
    /// The name of its deed.
    Name,
    /// These words. It reaches to its repair, which has no chip of its own then.
    Timed(String),
}

impl Word {
    fn of(is_named: bool) -> Self {
        if is_named { Word::Name } else { Word::Nothing }
    }
}

/// A chip that isn't selected.
pub(super) fn button(chip: &Chip, word: Word, world: &World, act: &Callback<Action>) -> Html {
    let gesture = chip.gesture;
    let onpointerdown = Callback::from(move |event: PointerEvent| {
        event.stop_propagation();
        PRESS.set((event.button() == 0).then_some(Press::On(gesture, x_of(&event))));
    });
    // A click by keyboard has no place.
    let onclick = act.reform(move |event: MouseEvent| {
        select(gesture, (event.detail() > 0).then(|| x_of(&event)))
    });
    let onkeydown = listener(act, move |event: &KeyboardEvent| {
        matches!(event.key().as_str(), "ArrowLeft" | "ArrowRight").then(|| {
            event.prevent_default();
            select(gesture, None)
        })
    });
    let is_timed = matches!(word, Word::Timed(_));
    let (noun, word) = match word {
        Word::Nothing => (capital(&chip.noun(world)), None),
        Word::Name => (capital(&chip.noun(world)), Some(capital(chip.deed.name))),
        Word::Timed(words) => (words.clone(), Some(words)),
    };
    let label = format!("{noun} at {}", format_time(chip.time_us()));
    html! {
        <button class="chip" id={chip.id()} type="button" data-repair={chip.is_repair().then_some("")} data-slides={chip.slides().then_some("")} data-timed={is_timed.then_some("")}
            aria-label={label.clone()} title={label} {onpointerdown} {onclick} {onkeydown}>
            <svg class="icon" aria-hidden="true"><use href={format!("#i-{}", chip.deed.icon)}/></svg>
            if let Some(word) = word { <span class="chip-word">{ word }</span> }
        </button>
    }
}

fn select(gesture: Gesture, x: Option<f64>) -> Action {
    SELECTED_AT.set(x);
    Action::Edit(Editing::Select(gesture))
}

/// Keeps a chip that has just been selected under the pointer. Only a bar that is drawn can be measured.
pub fn pin(state: &Controller, act: &Callback<Action>) {
    let Some(slide) = &state.session().slide else { return };
    if let Some(share) = SELECTED_AT.take().and_then(share_at) {
        act.emit(Action::Edit(Editing::Pin(slide.time_us(), share)));
    } else if let Some(Press::Taken(x)) = PRESS.get().filter(|_| slide.is_pinned())
        && let Some(bar) = element("slide-bar").map(|bar| bar.get_bounding_client_rect())
    {
        // Near an end of the bar, the chip may have had no room under the pointer.
        let chip_x = bar.left() + slide.share(slide.time_us()) * bar.width();
        PRESS.set(Some(Press::Dragging(chip_x - x)));
    }
}

/// The share of the selected chip's bar that lies left of this x.
fn share_at(x: f64) -> Option<f64> {
    let bar = element("slide-bar")?.get_bounding_client_rect();
    Some((x - bar.left()) / bar.width())
}

/// A handler that asks for an action, if the event calls for one.
pub(super) fn listener<E: 'static>(
    act: &Callback<Action>,
    action_for: impl Fn(&E) -> Option<Action> + 'static,
) -> Callback<E> {
    let act = act.clone();
    Callback::from(move |event| action_for(&event).into_iter().for_each(|action| act.emit(action)))
}

pub(super) fn x_of(event: &MouseEvent) -> f64 {
    event.client_x().into()
}

fn element(id: &str) -> Option<Element> {
    page::document()?.get_element_by_id(id)
}

/// Lets the transport have this pointer, since it outlasts the chip that was pressed.
pub(super) fn begin_drag(event: &PointerEvent, press: Press) {
    PRESS.set(Some(press));
    // A pointer that is already up can't be captured, and drags nothing.
    let _ = element("transport").map(|transport| transport.set_pointer_capture(event.pointer_id()));
}

/// What a move of the pointer over the transport asks for.
pub(super) fn on_move(event: &PointerEvent) -> Option<Action> {
    if event.buttons() == 0 {
        return on_up(event);
    }
    let offset = match PRESS.get()? {
        Press::On(_, x) if (x_of(event) - x).abs() < SLOP_PX => return None,
        Press::On(gesture, x) => {
            begin_drag(event, Press::Taken(x));
            return Some(select(gesture, Some(x)));
        }
        Press::Taken(_) => return None,
        Press::Dragging(offset) => offset,
    };
    Some(Action::Edit(Editing::Slide(share_at(x_of(event) + offset)?)))
}

/// The same for its release, and for a drag that the browser takes away.
pub(super) fn on_up(event: &PointerEvent) -> Option<Action> {
    let Press::Dragging(_) = PRESS.take()? else { return None };
    let is_cancelled = event.type_() == "pointercancel";
    Some(Action::Edit(if is_cancelled { Editing::Cancel } else { Editing::LetGo }))
}

/// Undo and Redo. They stay focusable when they have nothing to do, so that the focus is not lost.
pub(super) fn undo_buttons(offer: Option<UndoOffer>, act: &Callback<Action>) -> Html {
    let Some(UndoOffer { can_undo, can_redo }) = offer else { return Html::default() };
    let button = |id: &'static str,
                  label: &'static str,
                  keys: &'static str,
                  action: Option<Action>| {
        let off = action.is_none().then_some("true");
        let onclick = action.map(|action| emits(act, action));
        html! {
            <button class="btn" {id} type="button" aria-label={label} title={label} aria-keyshortcuts={keys} aria-disabled={off} {onclick}>
                { icon("#i-undo") }<span>{ label }</span>
            </button>
        }
    };
    html! {
        <div class="undo">
            { button("undo-move", "Undo", "Control+Z Meta+Z", can_undo.then_some(Action::Undo)) }
            { button("redo-move", "Redo", "Control+Shift+Z Meta+Shift+Z Control+Y", can_redo.then_some(Action::Redo)) }
        </div>
    }
}

/// Hands each `data-share` to the style sheet. The page's security policy admits no style in markup.
pub fn place() {
    for element in page::all("#transport [data-share]") {
        set_property(&element, "--share", &element.get_attribute("data-share").unwrap_or_default());
    }
}

/// Notes the height of the words, which they keep while a chip is selected. So the stage keeps its
/// size, whichever sentence a drag brings up.
pub fn hold_words() {
    for words in page::all("#pg-body > .pg-words") {
        let height = words.get_bounding_client_rect().height();
        set_property(&words, "--held", &format!("{}px", px(height)));
    }
}

/// Focuses a control among the chips, and says whether there is one with this id. Where the transport
/// sticks to the window's edge, a browser would scroll to its place in the page, away from the stage.
pub fn focus_in_place(id: &str) -> bool {
    let focus = || {
        let control = element(id)?;
        control.closest("#transport[data-moves]").ok()??;
        let options = js_sys::JSON::parse(r#"{"preventScroll": true}"#).ok()?;
        let focus: js_sys::Function = js_sys::Reflect::get(&control, &"focus".into()).ok()?.into();
        focus.call1(&control, &options).ok()
    };
    focus().is_some()
}

fn set_property(element: &Element, name: &str, value: &str) {
    // Any value is valid for a custom property.
    let _ =
        element.dyn_ref::<HtmlElement>().map(|element| element.style().set_property(name, value));
}
