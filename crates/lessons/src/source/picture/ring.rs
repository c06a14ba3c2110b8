//! Draws a hash circle: its arcs in their owners' colors, and its keys inside.

use super::canvas::{self, Canvas, Patch, Point, WIDTH};
use super::{Drawing, Row};
use engine::sim::{Ring, Tone};
use std::f64::consts::TAU;

const OWNERS_MAX: usize = 6;
const PLACES_MAX: usize = 200;
/// The most places that get their owner's name.
const NAMED_MAX: usize = 12;
/// The most keys that are drawn.
const KEYS_MAX: usize = 200;
const RADIUS: f64 = 100.0;
const MIDDLE: Point = (WIDTH / 2.0, 128.0);

fn on(share: f64, radius: f64) -> Point {
    (MIDDLE.0 + radius * libm::sin(share * TAU), MIDDLE.1 - radius * libm::cos(share * TAU))
}

/// The class that gives an owner the color that it has on the stage.
fn color(ring: &Ring, owner: usize) -> String {
    match ring.owners.get(owner).map(|owner| owner.tone) {
        Some(Tone::Series(number)) => format!("n{}", number % 10),
        _ => "plain".to_owned(),
    }
}

/// The circle, with a row for each owner, whose pins are its places.
pub fn draw(ring: &Ring) -> Result<(Drawing, Vec<Row>), String> {
    let (owners, places, keys) = (ring.owners.len(), ring.places.len(), ring.keys.len());
    if owners > OWNERS_MAX || !(1..=PLACES_MAX).contains(&places) || keys > KEYS_MAX {
        return Err(format!(
            "this circle has {owners} owners, {places} places, and {keys} keys; {OWNERS_MAX}, {PLACES_MAX}, and {KEYS_MAX} are legible. Draw a smaller run."
        ));
    }
    let mut canvas = Canvas::default();
    let mut rows: Vec<Row> = ring
        .owners
        .iter()
        .map(|owner| Row { name: owner.label.clone(), pins: Vec::new() })
        .collect();
    let mut before = ring.places.last().map_or(0.0, |place| place.at - 1.0);
    for place in &ring.places {
        let steps = ((place.at - before) * 60.0) as u32 + 1;
        let arc = (0..=steps).map(|step| {
            on(before + (place.at - before) * f64::from(step) / f64::from(steps), RADIUS)
        });
        canvas.avoid(&arc.collect::<Vec<_>>(), canvas::CROSSING.1);
        // In two halves, since one arc cannot go all the way around.
        let [from, half, to] = [before, before.midpoint(place.at), place.at].map(|share| {
            let (x, y) = on(share, RADIUS);
            format!("{x:.1} {y:.1}")
        });
        let path = format!("M{from}A{RADIUS} {RADIUS} 0 0 1 {half} {RADIUS} {RADIUS} 0 0 1 {to}");
        canvas.path(&format!("arc {}", color(ring, place.owner.into())), &path);
        before = place.at;
    }
    for key in &ring.keys {
        let class = color(ring, key.owners.first().map_or(usize::MAX, |owner| (*owner).into()));
        let place = on(key.at, RADIUS - if key.moved { 25.0 } else { 15.0 });
        canvas.dot(&format!("{} {class}", if key.moved { "pin" } else { "block" }), place, 3.5);
        canvas.take(Patch::at(place, (8.0, 8.0)));
    }
    for place in &ring.places {
        let Some(row) = rows.get_mut(usize::from(place.owner)) else { continue };
        row.pins.push((row.pins.len() as f64 + 1.0, on(place.at, RADIUS)));
        if places <= NAMED_MAX {
            let class = color(ring, place.owner.into());
            canvas.dot(&format!("block bold {class}"), on(place.at, RADIUS), 8.0);
            canvas
                .beside(&format!("name {class}"), on(place.at, RADIUS + 12.0), &row.name)
                .map_err(super::crowded)?;
        }
    }
    let mut told = vec![format!(
        "A circle with {places} places and {keys} keys. Keys that have moved are hollow."
    )];
    for (index, owner) in ring.owners.iter().enumerate() {
        let says = format!("{}: {:.0}%, {} keys", owner.label, owner.share * 100.0, owner.keys);
        let (x, y) = (
            30.0 + (index % 2) as f64 * 190.0,
            MIDDLE.1 + RADIUS + 34.0 + (index / 2) as f64 * 18.0,
        );
        canvas.block(&color(ring, index), (x, y - 5.0), (10.0, 10.0));
        canvas.text_from("", (x + 16.0, y), &says);
        told.push(format!("{says}, {} of them new", owner.moved));
    }
    Ok((Drawing { canvas, told }, rows))
}
