//! Pointing at a message: which one the pointer means. The run slows down for it.

use super::message::{REACH, area};
use super::{Stage, layers};
use crate::sim::MessageId;
use presenter::action::Action;
use presenter::stage::geometry::{Area, Point, within};
use yew::prelude::*;

/// The message under the mouse.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pointed {
    /// The message.
    pub id: MessageId,
    /// Where the mouse is.
    pub mouse: Point,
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

    /// The mouse has moved. `is_on_node`: it is over a node, which wins over a message nearby.
    pub(super) fn hover(&mut self, ctx: &Context<Self>, mouse: Point, is_on_node: bool) -> bool {
        let id = self.message_near(mouse, REACH).filter(|_| !is_on_node);
        self.point(ctx, id.map(|id| Pointed { id, mouse }))
    }

    /// Points at a message, or at none. Returns whether that is a change.
    pub(super) fn point(&mut self, ctx: &Context<Self>, pointed: Option<Pointed>) -> bool {
        let old = std::mem::replace(&mut self.pointed, pointed);
        if old.is_some() != pointed.is_some() {
            ctx.props().act.emit(Action::Point(pointed.is_some()));
        }

        let is_other = old.map(|old| old.id) != pointed.map(|new| new.id);
        if is_other {
            self.look(ctx);
        }
        is_other
    }

    /// Lets go of a message that is gone, or that has flown away from the mouse.
    pub(super) fn let_go(&mut self, ctx: &Context<Self>) {
        let Some(Pointed { id, mouse }) = self.pointed else { return };
        if self.area_of(id).is_none_or(|area| area.distance(mouse) > 2.0 * REACH) {
            self.point(ctx, None);
        }
    }

    /// The labeled message whose trail passes a place: a click often lands where a message just was.
    pub(super) fn message_ahead_of(&self, at: Point) -> Option<MessageId> {
        let around = Area::around(at, REACH, REACH);
        let mut labeled = layers::labeled(&self.picture, &self.spots);
        let (message, _) = labeled
            .find(|(message, spot)| within((message.mark.way.start, spot.at), &around).is_some())?;
        Some(message.mark.id)
    }
}
