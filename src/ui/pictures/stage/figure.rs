//! The small drawings on the stage: a node's kind, the sign at its corner, and the mark on what to
//! click next.

use super::symbol::{self, CROSS, CROWN, DISC};
use crate::sim::Figure;
use crate::ui::widgets::svg::{layer, moved, path, px, rounded};
use presenter::stage::geometry::{Area, Point, translate};
use presenter::stage::picture::Sign;
use yew::Html;

/// The side of the square that figures are drawn in.
const SIDE: f32 = 24.0;

/// One path, around the origin. Closed parts are filled, and all run clockwise so that none cuts a
/// hole into another.
pub fn outline(figure: Figure) -> &'static str {
    match figure {
        // All relative, so that one path can hold a throng of them.
        Figure::Person => "m0-10a4.5 4.5 0 0 1 0 9a4.5 4.5 0 0 1 0-9zm-9 20c0-11 18-11 18 0z",
        Figure::Shop => {
            "M-9-1H9V10H-9ZM-8-10H8l3 7q-2.7 4-5.5 0q-2.7 4-5.5 0q-2.7 4-5.5 0q-2.7 4-5.5 0ZM-5 3h4v7h-4ZM2 3h4v3H2ZM0-10v7M-4-10l-1.5 7M4-10l1.5 7"
        }
        Figure::Database => {
            "M-9-7c0-4.5 18-4.5 18 0V7c0 4.5-18 4.5-18 0ZM9-7C9-2.5-9-2.5-9-7M9 0C9 4.5-9 4.5-9 0"
        }
        Figure::Money => "M0-11L11-4H-11ZM-11 7H11v3H-11ZM-7.5-2V5M-2.5-2V5M2.5-2V5M7.5-2V5",
        Figure::Coordinator => {
            "M-5-10H5v7H-5ZM-11 5h5v5h-5ZM-2.5 5h5v5h-5ZM6 5h5v5H6ZM0-3V5M-8.5 1h17M-8.5 1v4M8.5 1v4"
        }
        Figure::Log => "M-11-8H11V3H-11ZM-5.5-8V3M0-8V3M5.5-8V3M-8 8H8M5 5.5L8 8M5 10.5L8 8",
        Figure::Gateway => "M-10 10V-2c0-11 20-11 20 0V10H5V0C5-6-5-6-5 0V10ZM-12 10H12",
        Figure::General => {
            "M-9-10H9V0Q9 7 0 11Q-9 7-9 0ZM0-6l1.4 3.6 3.8.2-3 2.4 1 3.7L0 1.8l-3.2 2.1 1-3.7-3-2.4 3.8-.2Z"
        }
        Figure::Clock => "M0-10a10 10 0 0 1 0 20a10 10 0 0 1 0-20ZM0-6V0M0 0l4 3",
        Figure::Lock => "M-8-2H8V10H-8ZM-5.5-2V-5c0-8 11-8 11 0v3H3V-5c0-4.5-6-4.5-6 0v3ZM0 2v4",
        Figure::Mail => "M-11-8H11V8H-11ZM11-8L0 2L-11-8",
        Figure::Miner => "M0-11L10-5.5v11L0 11L-10 5.5v-11ZM10-5.5L0 0L-10-5.5M0 0V11",
        Figure::Phone => "M-6.5-11H6.5V11H-6.5ZM-2-8H2M-6.5 6.5H6.5",
        Figure::Server => "M-10-9H10v8H-10ZM-10 1H10v8H-10ZM-6-5h.1M-6 5h.1M1-5h5M1 5h5",
    }
}

/// The picture of a kind of node, `size` pixels wide.
pub fn figure(figure: Figure, at: Point, size: f32) -> Html {
    let class = if size > 30.0 { "figure figure-large" } else { "figure" };
    let transform = format!("{}scale({})", translate(at), px((size / SIDE).into()));
    moved(transform, [path(class, outline(figure))])
}

/// A sign, around the origin.
pub fn sign(sign: Sign) -> Html {
    let (ground, mark) = match sign {
        Sign::Leader => (CROWN, "M-4 2.5h8"),
        Sign::Trouble => ("M0-11L11 8H-11Z", "M0-4v5M0 4.5v.1"),
        Sign::Paused => (DISC, "M-2.5-4v8M2.5-4v8"),
        Sign::Down => (DISC, CROSS),
        Sign::Symbol(own) => symbol::paths(own),
    };
    layer("node-sign", [path("sign-ground", ground), path("sign-mark", mark)])
}

/// A small cross, around the origin.
pub fn cross() -> Html {
    path("sign-mark", CROSS)
}

/// An arrow like the mouse's, with its tip at the origin.
pub fn pointer() -> Html {
    path("cue-pointer", "M0 0V17l4.5-4 3 7 3-1.3-3-6.7h6Z")
}

/// A ring around what the reader should click next, and a pointer at its corner.
pub fn target_marker(around: Area, radius: f32) -> Html {
    let tip = Point::new(around.right - 8.0, around.bottom - 6.0);
    let ring = rounded("cue-ring", around.grown(6.0, 6.0).sides(), radius + 6.0);
    layer("cue", [ring, moved(translate(tip), [pointer()])])
}
