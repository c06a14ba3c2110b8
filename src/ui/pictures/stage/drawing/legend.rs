//! A scene's legend: a sample of each look, and what it means there.

use super::piece::{self, Form};
use crate::sim::scene::Piece;
use presenter::stage::geometry::{Area, Point};
use yew::prelude::*;

/// Screen readers get the same from the descriptions of the drawings.
pub fn view(legend: &[Piece]) -> Html {
    let entry = |piece: &Piece| {
        let sample = piece.clone().text("");
        let area = Area::around(Point::new(8.0, 8.0), 13.0, 13.0);
        html! {
            <span><svg class="drawings" viewBox="0 0 16 16">{ piece::all([(&sample, area)], Form::Box) }</svg>{ piece.text.clone() }</span>
        }
    };
    html! { if !legend.is_empty() { <div class="scene-legend" aria-hidden="true">{ for legend.iter().map(entry) }</div> } }
}
