//! Nodes in boxes: one for each region, or one for each node and its customer.

use super::arrangement::Arrangement;
use super::card::Card;
use super::geometry::{Area, Point};
use super::plan::card;
use engine::sim::scene::{Places, Plan};

/// The height of a region's name, and of a customer, in their box.
pub const NAME: f32 = 26.0;
/// See [`NAME`].
pub const CUSTOMER: f32 = 34.0;
/// The margin around the cards in a box, and around the boxes.
const PADDING: f32 = 8.0;
/// The least width of a box, for a customer's words.
const WIDTH_MIN: f32 = 116.0;
/// The least gap between two boxes, side by side and above each other.
const GAP: (f32, f32) = (12.0, 6.0);
/// On a large stage, the boxes stay within this size.
const FIELD_MAX: (f32, f32) = (860.0, 400.0);

impl Arrangement {
    /// Takes the largest card with which the boxes fit. Failing that, the smallest stays.
    pub(super) fn stand_in_places(&mut self, places: &Places) {
        let count = places.groups.len();
        let shown = places.groups.iter().map(Vec::len).sum();
        self.places.truncate(shown);
        self.links.retain(|(_, b)| b.index() < shown);

        let cards = [
            card((100.0, 48.0), 16.0, 13.5),
            card((80.0, 38.0), 14.0, 12.0),
            card((68.0, 34.0), 12.0, 12.0),
            card((60.0, 20.0), 12.0, 0.0),
            card((24.0, 17.0), 12.0, 0.0),
        ];
        // Two rows come first: the lines between three boxes in one row would pass through the middle one.
        let all_columns = match count {
            2 => [2, 1, 2, 2],
            _ => [count.div_ceil(2), count, count.div_ceil(3), count],
        };
        for card in cards {
            self.card = card;
            for columns in all_columns {
                for in_row in [3, 2, 1] {
                    self.put_boxes(places, columns, in_row);
                    if self.are_boxes_apart() && self.are_rows_clear(columns) {
                        return;
                    }
                }
            }
        }
        self.put_boxes(places, count.div_ceil(2), 3);
    }

    /// Spreads the boxes over a grid whose last row is centered, with so many cards in a row of a box.
    fn put_boxes(&mut self, places: &Places, columns: usize, in_row: usize) {
        let room = self.floor.grown(-PADDING, -PADDING / 2.0);
        let field = Area::around(
            room.middle(),
            room.width().min(FIELD_MAX.0),
            room.height().min(FIELD_MAX.1),
        );
        let Card { width, height, .. } = self.card;
        let above = if places.are_regions { NAME } else { PADDING };
        let below = if places.has_customers { CUSTOMER - PADDING / 2.0 } else { 0.0 };
        let share = |index: f32, of: usize| if of > 1 { index / (of - 1) as f32 } else { 0.5 };

        self.boxes.clear();
        let rows = places.groups.chunks(columns);
        for (row, groups) in rows.clone().enumerate() {
            for (column, nodes) in groups.iter().enumerate() {
                let across = nodes.len().min(in_row) as f32 * (width + PADDING) + PADDING;
                let down = nodes.len().div_ceil(in_row) as f32 * (height + PADDING);
                let size = Point::new(across.max(WIDTH_MIN), above + down + below);

                let x = share(column as f32 + (columns - groups.len()) as f32 / 2.0, columns);
                let left = field.left + x * (field.width() - size.x);
                let top = field.top + share(row as f32, rows.len()) * (field.height() - size.y);
                self.boxes.push(Area { left, top, right: left + size.x, bottom: top + size.y });

                let first = Point::new(
                    left + (size.x - across + width) / 2.0 + PADDING,
                    top + above + height / 2.0,
                );
                for (index, node) in nodes.iter().enumerate() {
                    let right = (index % in_row) as f32 * (width + PADDING);
                    self.places[node.index()] =
                        first.plus(right, (index / in_row) as f32 * (height + PADDING));
                }
            }
        }
    }

    fn are_boxes_apart(&self) -> bool {
        self.boxes.iter().enumerate().all(|(index, own)| {
            let mut later = self.boxes[index + 1..].iter();
            self.floor.holds(own) && later.all(|other| !other.meets(&own.grown(GAP.0, GAP.1)))
        })
    }

    /// Whether each row ends above the next. Only a triangle reads well without that.
    fn are_rows_clear(&self, columns: usize) -> bool {
        let mut above_and_below = self.boxes.iter().zip(self.boxes.iter().skip(columns));
        self.boxes.len() <= 3 || above_and_below.all(|(above, below)| above.bottom <= below.top)
    }

    /// Points on the boxes' outlines, each with its box's group, so that a crack can run between them.
    /// `None` without boxes, or if a partition divides one.
    pub(super) fn outlines_of_boxes(&self) -> Option<(Vec<Point>, Vec<u8>)> {
        let Plan::Places(places) = &self.staging.plan else { return None };
        let mut points = Vec::new();
        let mut groups = Vec::new();
        for (nodes, area) in places.groups.iter().zip(&self.boxes) {
            let group = self.groups.get(nodes.first()?.index())?;
            if nodes.iter().any(|node| self.groups.get(node.index()) != Some(group)) {
                return None;
            }
            for y in [area.top, area.middle().y, area.bottom] {
                points.extend([area.left, area.middle().x, area.right].map(|x| Point::new(x, y)));
            }
            groups.resize(points.len(), *group);
        }
        Some((points, groups))
    }

    /// The parts of the boxes that hold names and customers.
    pub(super) fn box_labels(&self) -> Vec<Area> {
        let Plan::Places(places) = &self.staging.plan else { return Vec::new() };
        let names = self.boxes.iter().filter(|_| places.are_regions);
        let customers = self.boxes.iter().filter(|_| places.has_customers);
        let names = names.map(|area| Area { bottom: area.top + NAME, ..*area });
        names.chain(customers.map(|area| Area { top: area.bottom - CUSTOMER, ..*area })).collect()
    }
}
