//! The small things that a node holds or a message carries: a row of tokens, and a count of those
//! that have no room. Knows no algorithm.

use crate::sim::Items;
use crate::ui::widgets::svg::{self, px};
use presenter::stage::row::{PITCH, Place, places};
use presenter::tone::tone_name;
use yew::prelude::*;

/// Renders a row of at most `room` places, centered on the origin.
pub fn row(items: &[Items], room: usize) -> Html {
    let places = places(items, room);
    let first = (1.0 - places.len() as f32) * PITCH / 2.0;
    let drawn = places.iter().enumerate().map(|(at, place)| draw(place, first + at as f32 * PITCH));
    svg::layer("items", drawn)
}

fn draw(place: &Place<'_>, x: f32) -> Html {
    match place {
        Place::More(count) => {
            // Wider than a token, so it reaches away from the middle of the row.
            let width = if *count < 10 { 19.0 } else { 23.0 + f32::from(*count > 99) * 6.0 };
            let x = x + (width - 17.0) / 2.0 * x.signum();
            let ground = svg::rounded("item-more", [x - width / 2.0, -8.0, width, 16.0], 3.0);
            html! { <>{ ground }{ svg::text("", px(x.into()), "4".into(), format!("+{count}")) }</> }
        }
        Place::Token(item) => {
            let longer = item.sign.chars().count().saturating_sub(2);
            let sign: String = item.sign.chars().skip(longer).collect();
            html! {
                <g class="item" data-tone={tone_name(item.tone)} data-tentative={item.tentative.then_some("")} transform={svg::translate(x.into(), 0.0)}>
                    { token() }
                    <text y="4">{ sign }</text>
                </g>
            }
        }
    }
}

/// The outline of one thing.
pub fn token() -> Html {
    svg::rounded("item-token", [-8.5, -8.0, 17.0, 16.0], 3.0)
}
