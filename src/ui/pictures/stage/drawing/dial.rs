//! The face of a clock: its hand, the true time behind it, and its uncertainty as a wedge.

use super::{Pen, described, handle, with_footer};
use crate::sim::scene::Dial;
use crate::ui::widgets::svg::{circle, moved, path, px};
use presenter::stage::geometry::{Area, Point, arc, polyline, translate, turned};
use presenter::tone::tone_name;
use yew::prelude::*;

/// On a smaller face than this, a grip would hide the hand.
const GRIPPED_MIN: f32 = 16.0;

pub fn draw(dial: &Dial, area: Area, pen: &Pen<'_>) -> Html {
    let (area, footer) = with_footer(area, &dial.label);
    let (radius, middle) = (area.width().min(area.height()) / 2.0 - 1.0, Point::default());
    let on = |turns: f64, share: f32| turned(middle, radius * share, turns);
    let hours = (0..12).map(|hour| f64::from(hour) / 12.0);
    let ticks: String = hours.map(|at| polyline([on(at, 0.86), on(at, 1.0)])).collect();
    let wedge = arc(middle, radius * 0.86, dial.wedge) + "L0 0Z";
    let parts = [
        circle("dial-face", px(radius.into())),
        path("dial-ticks", ticks),
        if dial.wedge.0 < dial.wedge.1 { path("dial-wedge", wedge) } else { Html::default() },
        path("dial-truth", polyline([middle, on(0.0, 0.95)])),
        path("dial-hand", polyline([middle, on(dial.hand, 0.82)])),
    ];
    let face = html! { <g data-tone={tone_name(dial.tone)}>{ moved(translate(area.middle()), parts) }</g> };
    let tip = |turns: f64| turned(area.middle(), radius * 0.82, turns);
    let grip = dial.grip.as_ref().filter(|_| radius >= GRIPPED_MIN).map(|grip| {
        handle::grip(grip, (tip(dial.hand), Area::around(tip(dial.hand), 30.0, 30.0)), &tip, pen)
    });
    html! { <>{ described("dial", format!("Clock: {}", dial.label), [face, footer]) }{ for grip }</> }
}
