//! "Work it out": exercises in lessons and on Review. This is a part of the program that a lesson
//! loads when the reader asks for one. Only [`invitation`] is in the main module.
//!
//! [`card`] poses one instance, `frame` chooses the instances, and `review` the families.

pub mod card;
mod frame;
pub mod invitation;
pub mod loading;
mod mixed;
mod own;
mod review;
mod schedule;

use crate::exercises::family;
use crate::ui::pages::start::Parts;
use crate::ui::widgets::on_demand::Loading;
use frame::{Frame, FrameProps};
use web_sys::Element;

/// The part's entry points. Each resolves to `None` if a file does not arrive.
pub struct Table {
    /// Puts an exercise in the place of a lesson's invitation.
    pub open: fn(&'static Parts, Element) -> Loading<()>,
    /// Makes the practice on Review work.
    pub review: fn(&'static Parts) -> Loading<()>,
}

/// Reach it only through its split point in `src/main.rs`.
pub static TABLE: Table = Table {
    open: |parts, place| Box::pin(open(parts, place)),
    review: |parts| Box::pin(review::mount(parts)),
};

async fn open(parts: &'static Parts, place: Element) -> Option<()> {
    let family = family(&place.get_attribute("data-exercise")?)?;
    let lessons = vec![place.get_attribute("data-lesson")?];
    loading::styles().await?;

    let props = yew::props!(FrameProps { parts, family, lessons });
    yew::Renderer::<Frame>::with_root_and_props(place, props).render();
    Some(())
}
