//! A pile: coins in rows from the bottom up, in a bucket or without one.

use super::piece::{self, Form};
use super::{described, with_footer};
use crate::sim::scene::{Piece, Pile};
use crate::ui::widgets::svg::path;
use presenter::stage::geometry::{Area, Point, polyline};
use yew::prelude::*;

/// The most coins that are drawn.
const COINS_MAX: usize = 120;

pub fn draw(pile: &Pile, area: Area) -> Html {
    let (area, footer) = with_footer(area, &pile.label);
    let inside = if pile.has_bucket { area.grown(-8.0, -3.0) } else { area };
    let most = pile.most.max(pile.count).clamp(1, COINS_MAX);
    // In a larger pile, a coin stands for several.
    let count = (pile.count * most).div_ceil(pile.most.max(pile.count).max(1));
    let side = |columns: usize| {
        (inside.width() / columns as f32)
            .min(inside.height() / most.div_ceil(columns) as f32)
            .min((inside.height() / 3.0).clamp(26.0, 52.0))
    };
    // A full bucket should look full, which it doesn't with a short top row.
    let worth = |columns: usize| {
        let is_ragged = pile.has_bucket && !most.is_multiple_of(columns);
        side(columns) * if is_ragged { 0.75 } else { 1.0 }
    };
    let columns = (1..=most).rev().max_by(|a, b| worth(*a).total_cmp(&worth(*b))).unwrap_or(1);
    let side = side(columns);
    let heap = Area {
        top: inside.bottom - most.div_ceil(columns) as f32 * side,
        bottom: inside.bottom,
        ..Area::around(inside.middle(), columns as f32 * side, 0.0)
    };
    let coins: Vec<Piece> = (0..most as u64).map(|id| Piece::new(id, "", pile.tone)).collect();
    let placed = coins.iter().enumerate().map(|(at, coin)| {
        let (column, row) = ((at % columns) as f32, (at / columns) as f32);
        let place = Point::new(heap.left + (column + 0.5) * side, heap.bottom - (row + 0.5) * side);
        (coin, Area::around(place, side - 2.0, side - 2.0))
    });
    // A coin that is taken keeps its element, so that it can be seen to leave.
    let coins = placed.enumerate().map(|(at, coin)| {
        html! { <g class="coin" data-gone={(at >= count).then_some("")}>{ piece::all([coin], Form::Round) }</g> }
    });
    let wall = heap.grown(3.0, 3.0);
    let corners = [
        Point::new(wall.left - 5.0, wall.top),
        Point::new(wall.left, wall.bottom),
        Point::new(wall.right, wall.bottom),
        Point::new(wall.right + 5.0, wall.top),
    ];
    let bucket = if pile.has_bucket { path("bucket", polyline(corners)) } else { Html::default() };
    described("pile", pile.label.clone(), [bucket, coins.collect(), footer])
}
