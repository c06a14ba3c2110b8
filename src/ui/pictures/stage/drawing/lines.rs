//! People in lines: they come from the left, wait in rows that wind upward, and are served at the right.
//! In a narrow area they come from above, if that leaves the desks room for their names. Empty pieces at
//! the end of a line show how long it once was.

use super::piece::{self, Form};
use super::{LINE, Pen, TEXT, described, handle, label, label_from};
use crate::sim::scene::{Fill, Line, Lines, Piece};
use crate::ui::widgets::svg::{layer, path, sized_text};
use presenter::stage::card::text_width;
use presenter::stage::geometry::{Area, Point, polyline};
use yew::prelude::*;

/// The ids of free places and of the legend's samples lie above those of people.
const FREE: u64 = 1 << 40;
/// The size of a node that people come from, and the length of the arrow behind it.
const SOURCE: (f32, f32) = (92.0, 36.0);
const ARROW: f32 = 10.0;
/// The least distance of two desks below each other, and the most desks beside each other.
const DESK_HEIGHT_MIN: f32 = 15.0;
const COLUMNS_MAX: usize = 3;

/// The floor on which one line stands.
struct Floor {
    area: Area,
    /// The width of a person.
    side: f32,
    across: usize,
    rows: usize,
}

impl Floor {
    /// A person's size depends on the floor alone, so that a longer line looks longer.
    fn new(area: Area) -> Self {
        let side = if area.height() > 80.0 {
            (area.width() / 20.0).max(area.height() / 10.0).clamp(15.0, 36.0)
        } else {
            (area.height() * 0.72).clamp(7.0, 18.0)
        };
        let rows = ((area.height() - LINE - 8.0) / (side * 1.35)).max(1.0) as usize;
        Floor { area, side, across: (area.width() / side).max(1.0) as usize, rows }
    }
    /// Where the person at this position stands. The head is at the lower right.
    fn place(&self, at: usize) -> Area {
        let (row, along) = (at / self.across, at % self.across);
        let along = if row % 2 == 0 { along } else { self.across - 1 - along };
        let y = if self.rows == 1 {
            self.area.middle().y
        } else {
            self.area.bottom - (row as f32 * 1.35 + 0.6) * self.side
        };
        Area::around(
            Point::new(self.area.right - (along as f32 + 0.5) * self.side, y),
            self.side - 3.0,
            self.side - 3.0,
        )
    }
    /// How many people it shows. A floor of one row keeps its end for the count.
    fn room(&self) -> usize {
        if self.rows == 1 {
            self.across.saturating_sub((30.0 / self.side) as usize + 1)
        } else {
            self.across * self.rows
        }
    }
    /// The ground under the head of the line, how many wait, and how many once did. The count
    /// stands clear of the `places` that are drawn, taken or not.
    fn signs(&self, waiting: usize, longest: usize, places: usize) -> Html {
        let y = self.place(0).bottom + 2.0;
        let ground =
            path("rail", polyline([self.area.left, self.area.right].map(|x| Point::new(x, y))));
        let last = self.place(places.clamp(1, self.room().max(1)) - 1);
        let earlier =
            if longest > waiting { format!(", earlier {longest}") } else { String::new() };
        let count = match (self.rows, waiting) {
            (1, 0) => Html::default(),
            // Counts of such low rows would cover each other, so only a line that is cut short has one.
            (1, _) if self.area.height() < TEXT - 2.0 && waiting <= self.room() => Html::default(),
            (1, _) => sized_text(
                "note note-end",
                [last.left - 5.0, last.middle().y + 4.0, TEXT],
                waiting.to_string(),
            ),
            _ => sized_text(
                "note note-end heading",
                [self.area.right, last.top - 10.0, 18.0],
                format!("{waiting} waiting{earlier}"),
            ),
        };
        html! { <>{ ground }{ count }</> }
    }
}

pub fn draw(lines: &Lines, area: Area, pen: &Pen<'_>) -> Html {
    let count = lines.lines.len().max(1);
    let hall_bottom = area.bottom - LINE - 6.0;
    let below_sources = area.top + SOURCE.1 + ARROW;
    let is_narrow = area.width() < 460.0;
    let is_cramped = is_narrow && hall_bottom - below_sources < count as f32 * LINE;
    let is_from_above = is_narrow && !is_cramped;

    let desk = if count > 2 && !is_cramped { 138.0 } else { 104.0 };
    let hall = Area {
        left: area.left + if is_from_above { 0.0 } else { SOURCE.0 + ARROW },
        top: if is_from_above { below_sources } else { area.top },
        right: area.right - desk - 8.0,
        bottom: hall_bottom,
    };
    let pitch = hall.height() / count as f32;
    // Desks that would be lower than their names are staggered, each still at the end of its row.
    let columns = ((DESK_HEIGHT_MIN / pitch).ceil() as usize).clamp(1, COLUMNS_MAX).min(count);
    let row = |at: usize| Area {
        top: hall.top + at as f32 * pitch,
        bottom: hall.top + (at + 1) as f32 * pitch,
        ..hall
    };
    let (mut people, mut free, mut parts) = (Vec::new(), Vec::new(), Vec::new());
    let mut seated = Vec::new();
    let mut queues: Vec<(&[Piece], Option<usize>, Floor)> = Vec::new();
    queues.extend(lines.shared.as_deref().map(|shared| (shared, None, Floor::new(hall))));
    for (at, line) in lines.lines.iter().enumerate() {
        let height = (pitch - (pitch * 0.14).min(6.0)).min(104.0);
        let bottom = if count == 1 { hall.bottom } else { row(at).middle().y + height / 2.0 };
        let body = if columns == 1 {
            Area { left: area.right - desk, right: area.right, top: bottom - height, bottom }
        } else {
            let width = desk / columns as f32;
            let x = area.right - desk + ((at % columns) as f32 + 0.5) * width;
            Area::around(Point::new(x, row(at).middle().y), width - 2.0, DESK_HEIGHT_MIN - 1.0)
        };
        let (face, seat) = desk_face(line, body, pen);
        parts.push(handle::node(line.node, body, None, face, pen));
        // In a pool, a customer may be gone before it has walked to its desk, so it sits at once.
        let group = if count > 1 { &mut seated } else { &mut people };
        group.extend(line.served.iter().map(|served| (served, seat)));
        if lines.shared.is_none() {
            queues.push((&line.waiting, line.room, Floor::new(row(at))));
        }
    }

    let mut waiting = 0;
    for (line, room, floor) in &queues {
        let present = line.iter().take_while(|one| one.fill != Fill::Empty).count();
        waiting += present;
        let room = room.filter(|room| *room <= floor.room());
        let places = room.unwrap_or(line.len().min(floor.room()));
        parts.push(floor.signs(present, line.len(), places.max(present)));

        let shown = line.iter().take(present.min(floor.room()));
        people.extend(shown.enumerate().map(|(at, one)| (one, floor.place(at))));
        free.extend((present..places).map(|at| floor.place(at)));
    }

    parts.push(sources(lines, Area { bottom: hall.bottom, ..area }, is_from_above, pen));
    let taken = if is_from_above { lines.sources.len() as f32 * (SOURCE.0 + ARROW) } else { 0.0 };
    parts.push(turned_away(lines, Point::new(area.left + taken, area.top)));
    let places: Vec<Piece> =
        (FREE..).zip(&free).map(|(id, _)| Piece::default().id(id).fill(Fill::Empty)).collect();
    let crowd = [
        piece::all(places.iter().zip(free), Form::Person),
        piece::all(people, Form::Person),
        layer("seated", [piece::all(seated, Form::Person)]),
    ];
    parts.push(described("people", format!("{waiting} waiting. {}", lines.turned_away.1), crowd));
    let legend_left = if is_narrow { area.left } else { hall.left };
    parts.push(legend(lines, Point::new(legend_left, area.bottom - LINE / 2.0)));
    layer("waiting-lines", parts)
}

/// A desk's name and note, and the place of whom it serves.
fn desk_face(line: &Line, body: Area, pen: &Pen<'_>) -> (Html, Area) {
    let (names, middle) = (pen.picture.key.arranged.names, body.middle());
    let name = names.title(line.node);
    if body.height() >= 64.0 {
        let name = html! { <g class="heading">{ label(Point::new(middle.x, body.top + 14.0), body.width(), &name) }</g> };
        let note = label(Point::new(middle.x, body.bottom - 12.0), body.width() - 4.0, &line.note);
        let side = (body.height() - 50.0).min(34.0);
        return (html! { <>{ name }{ note }</> }, Area::around(middle, side, side));
    }
    let side = (body.height() - 6.0).min(18.0);
    let margin = (body.width() / 10.0).min(7.0);
    let seat = Area::around(Point::new(body.left + margin + side / 2.0, middle.y), side, side);
    let (left, both) = (seat.right + margin.min(5.0), format!("{name}: {}", line.note));
    let room = body.right - left - 2.0;
    if body.height() >= 2.0 * LINE - 4.0
        && !line.note.is_empty()
        && text_width(&line.note, TEXT) <= room
    {
        let name = label_from(Point::new(left, middle.y - 7.0), room, &name);
        let note = label_from(Point::new(left, middle.y + 7.0), room, &line.note);
        return (html! { <><g class="heading">{ name }</g>{ note }</> }, seat);
    }

    let words = [if line.note.is_empty() { name.clone() } else { both }, name]
        .into_iter()
        .find(|words| text_width(words, TEXT) <= room)
        .unwrap_or_else(|| names.short(line.node));
    (label_from(Point::new(left, middle.y), room, &words), seat)
}

/// The nodes that people come from: in a row at the top, or in a column that ends at the lower left.
fn sources(lines: &Lines, area: Area, is_row: bool, pen: &Pen<'_>) -> Html {
    let (width, height) = SOURCE;
    let nodes = lines.sources.iter().enumerate().map(|(at, (node, note))| {
        let behind = lines.sources.len() - 1 - at;
        let corner = if is_row {
            Point::new(area.left + at as f32 * (width + ARROW), area.top)
        } else {
            Point::new(area.left, area.bottom - height - behind as f32 * (height + ARROW))
        };
        let middle = corner.plus(width / 2.0, height / 2.0);
        let body = Area::around(middle, width, height);

        // The last arrow turns toward the lines.
        let onward = if is_row == (behind > 0) {
            format!("M{} {}h8m-4-4l4 4l-4 4", body.right, middle.y)
        } else {
            format!("M{} {}v9m-4-4l4 4l4-4", middle.x, body.bottom)
        };
        let title = pen.picture.key.arranged.names.title(*node);
        let name = label(middle.plus(0.0, if note.is_empty() { 0.0 } else { -7.0 }), width, &title);
        let face = html! { <><g class="heading">{ name }</g>{ label(middle.plus(0.0, 8.0), width - 2.0, note) }</> };
        html! { <>{ path("lanes-line", onward) }{ handle::node(*node, body, None, face, pen) }</> }
    });
    nodes.collect()
}

/// Those who were sent away, below their count. `corner` is at the upper left.
fn turned_away(lines: &Lines, corner: Point) -> Html {
    let (away, words) = &lines.turned_away;
    let placed = away.iter().take((SOURCE.0 / LINE) as usize).enumerate().map(|(at, one)| {
        (one, Area::around(corner.plus((at as f32 + 0.5) * LINE, LINE + 12.0), 14.0, 14.0))
    });
    let words = sized_text(
        "note note-start note-wrong",
        [corner.x, corner.y + LINE - 2.0, TEXT],
        words.clone(),
    );
    html! { <>{ words }{ piece::all(placed, Form::Person) }</> }
}

fn legend(lines: &Lines, mut at: Point) -> Html {
    let entries = (FREE..).zip(&lines.legend).map(|(id, (tone, words))| {
        let (sample, own) = (Piece::new(id, "", *tone), at);
        at.x += text_width(words, TEXT) + 32.0;
        html! { <>{ piece::all([(&sample, Area::around(own.plus(7.0, 0.0), 12.0, 12.0))], Form::Person) }{ label_from(own.plus(17.0, 0.0), f32::MAX, words) }</> }
    });
    entries.collect()
}
