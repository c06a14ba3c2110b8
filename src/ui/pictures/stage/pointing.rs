//! Pointing at a message: which one the pointer means, and the Drop button that appears beside it.

use super::message::{REACH, area};
use super::{Stage, figure};
use crate::sim::{Choice, Intervention, MessageId};
use crate::ui::widgets::svg::{moved, rounded, sized_text};
use presenter::action::Action;
use presenter::stage::geometry::{Area, Point, translate};
use yew::prelude::*;

/// The size of the button, and how far its middle is from the message's.
const BUTTON: (f32, f32) = (62.0, 26.0);
const BUTTON_OFFSET: f32 = 29.0;
/// What finds the button.
pub const DROP: &str = ".msg-drop";

/// The message that Drop is offered for.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pointed {
    /// The message.
    pub id: MessageId,
    /// Where the button is, seen from the message. It keeps its side, so that the pointer can reach it.
    pub offset: Point,
    /// How far it had stepped aside as a dot. It stays there, under the pointer.
    pub aside: Point,
    /// Where the mouse is; `None` after a tap.
    pub mouse: Option<Point>,
}

/// What the button does.
pub fn dropping(id: MessageId) -> Intervention {
    Intervention::Do(Choice::Drop(id))
}

impl Stage {
    /// What a message covers at present.
    pub(super) fn area_of(&self, id: MessageId) -> Option<Area> {
        let at = self.picture.position(id)?;
        let spot = self.spots.get(at)?;
        Some(area(&self.picture.messages.get(at)?.mark, spot.at, spot.is_dot))
    }

    /// The nearest message within `reach` of a place. Of two that lie there, the pointed one wins.
    pub(super) fn message_near(&self, at: Point, reach: f32) -> Option<MessageId> {
        let all = self.picture.messages.iter().zip(&self.spots).map(|(message, spot)| {
            (area(&message.mark, spot.at, spot.is_dot).distance(at), message.mark.id)
        });
        let is_other = |id: MessageId| self.pointed.is_none_or(|pointed| pointed.id != id);
        let nearest =
            all.min_by(|a, b| a.0.total_cmp(&b.0).then(is_other(a.1).cmp(&is_other(b.1))));
        nearest.filter(|(distance, _)| *distance <= reach).map(|(_, id)| id)
    }

    /// How far a place is from the pointed message and from its button.
    fn distances(&self, at: Point) -> Option<[f32; 2]> {
        let Pointed { id, offset, .. } = self.pointed?;
        let message = self.area_of(id)?;
        let button = Area::around(message.middle().plus(offset.x, offset.y), BUTTON.0, BUTTON.1);
        Some([message.distance(at), button.distance(at)])
    }

    /// The mouse has moved. `is_on_node`: it is over a node, which wins over a message nearby.
    pub(super) fn hover(&mut self, ctx: &Context<Self>, at: Point, is_on_node: bool) -> bool {
        let (old, distances) = (self.pointed.map(|pointed| pointed.id), self.distances(at));
        let id = match distances {
            Some([message, button]) if message.min(button) <= 4.0 => old,
            _ if is_on_node => None,
            Some([message, button]) if message.min(button) <= 2.0 * REACH => {
                self.message_near(at, 0.0).or(old)
            }
            _ => self.message_near(at, REACH),
        };
        self.point(ctx, id, Some(at))
    }

    /// Offers Drop for a message, or for none. Returns whether that is a change.
    pub(super) fn point(
        &mut self,
        ctx: &Context<Self>,
        id: Option<MessageId>,
        mouse: Option<Point>,
    ) -> bool {
        let old = self.pointed;
        self.pointed = id.and_then(|id| {
            let kept = old.filter(|old| old.id == id).map(|old| Pointed { mouse, ..old });
            kept.or_else(|| {
                Some(Pointed { id, offset: self.button_offset(id)?, aside: self.aside(id)?, mouse })
            })
        });
        let slows = |pointed: Option<Pointed>| pointed.is_some_and(|it| it.mouse.is_some());
        if slows(old) != slows(self.pointed) {
            ctx.props().act.emit(Action::Point(slows(self.pointed)));
        }
        let changed = old.map(|old| old.id) != self.pointed.map(|new| new.id);
        if changed {
            self.look(ctx);
        }
        changed
    }

    /// Lets go of a message that is gone, that has flown away from the mouse, or whose menu has
    /// closed after a tap.
    pub(super) fn let_go(&mut self, ctx: &Context<Self>, has_menu_closed: bool) {
        let Some(Pointed { id, mouse, .. }) = self.pointed else { return };
        let is_near = |at| self.distances(at).is_some_and(|[a, b]| a.min(b) <= 2.0 * REACH);
        if self.picture.message(id).is_none() || !mouse.map_or(!has_menu_closed, is_near) {
            self.point(ctx, None, None);
        }
    }

    /// How far a dot is drawn from its message's place.
    fn aside(&self, id: MessageId) -> Option<Point> {
        let spot = self.spots.get(self.picture.position(id)?)?;
        let place = self.picture.message(id)?.motion.place(self.now_us);
        Some(if spot.is_dot { spot.at.plus(-place.x, -place.y) } else { Point::default() })
    }

    /// Leaves the pointed message where the pointer found it. If it went back to its place, its button
    /// could come to lie under the pointer.
    pub(super) fn keep_pointed(&mut self) {
        let Some(Pointed { id, aside, .. }) = self.pointed else { return };
        let spot = self.picture.position(id).and_then(|at| self.spots.get_mut(at));
        if let (Some(spot), Some(message)) = (spot, self.picture.message(id)) {
            let (place, pill) = (message.motion.place(self.now_us), message.mark.pill);
            spot.at =
                self.arranged.readable(place.plus(aside.x, aside.y), (pill.width, pill.height));
        }
    }

    /// Above the message if that is free, or else below it.
    fn button_offset(&self, id: MessageId) -> Option<Point> {
        let (at, stage) = (self.area_of(id)?.middle(), self.arranged.stage);
        let inside = stage.grown(-BUTTON.0 / 2.0, 0.0).nearest(at);
        let sides = [-BUTTON_OFFSET, BUTTON_OFFSET].map(|y| Point::new(inside.x - at.x, y));
        let is_free = |side: &Point| {
            self.arranged.is_free(&Area::around(at.plus(side.x, side.y), BUTTON.0, BUTTON.1))
        };
        let inward = sides[usize::from(at.y < stage.middle().y)];
        Some(sides.into_iter().find(is_free).unwrap_or(inward))
    }

    /// The button. Keyboards and screen readers have the same deed in the message's menu.
    pub(super) fn view_drop(&self, ctx: &Context<Self>) -> Html {
        let is_allowed = |pointed: &Pointed| ctx.props().run.locks(&dropping(pointed.id)).is_none();
        let Some(Pointed { offset, .. }) = self.pointed.filter(is_allowed) else {
            return Html::default();
        };
        let body = Area::around(Point::default(), BUTTON.0, BUTTON.1);
        let parts = [
            rounded("msg-hit", body.grown(6.0, 5.0).sides(), 0.0),
            rounded("drop-shape", body.sides(), 3.0),
            moved("translate(-17 0)", [figure::cross()]),
            sized_text("drop-label", [7.0, 4.7, 14.0], "Drop"),
        ];
        html! { <g class="msg-drop" ref={self.drop.clone()} aria-hidden="true">{ moved(translate(offset), parts) }</g> }
    }
}
