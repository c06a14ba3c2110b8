//! A sheet that remembers what is drawn on it, and finds a free place for each text. Knows no run.

use super::escape;
use crate::typeset;
use engine::sim::Tone;
use std::fmt::Write as _;

/// A place on the sheet.
pub type Point = (f64, f64);

/// The width of a sheet in the prose. A phone shows it at nine tenths of that.
pub const WIDTH: f64 = 400.0;
/// The height of a line of text.
pub const LINE: f64 = 15.0;
/// The size of the type, as in `assets/styles/pictures.css`.
const TYPE: f64 = 13.0;
/// How much more room a text gets than it measures, since names and states are bold.
const ALLOWANCE: f64 = 1.04;
/// The space between an author's label and its frame.
const PADDING: f64 = 5.0;
/// What it costs a text to lie on a faint line, and on any other.
pub const CROSSING: (f64, f64) = (6.0, 40.0);

/// A rectangle that may be turned.
#[derive(Clone, Copy)]
pub struct Patch {
    middle: Point,
    half: Point,
    /// The direction of its width, of length 1.
    along: Point,
}

impl Patch {
    /// An upright one, by its middle and its size.
    pub fn at(middle: Point, (width, height): Point) -> Self {
        Patch { middle, half: (width / 2.0, height / 2.0), along: (1.0, 0.0) }
    }

    /// One that covers a line.
    fn line(from: Point, to: Point) -> Self {
        let length = distance(from, to).max(0.1);
        let along = ((to.0 - from.0) / length, (to.1 - from.1) / length);
        Patch { middle: between(from, to, 0.5), half: (length / 2.0, 0.5), along }
    }

    /// How far it reaches from its middle in a direction.
    fn reach(&self, (x, y): Point) -> f64 {
        let (c, s) = self.along;
        self.half.0 * (c * x + s * y).abs() + self.half.1 * (c * y - s * x).abs()
    }

    /// Two rectangles overlap unless the direction of some side separates them.
    fn meets(&self, other: &Patch) -> bool {
        let (dx, dy) = (other.middle.0 - self.middle.0, other.middle.1 - self.middle.1);
        let overlaps =
            |axis: Point| (dx * axis.0 + dy * axis.1).abs() < self.reach(axis) + other.reach(axis);
        let overlaps_both = |(c, s): Point| overlaps((-s, c)) && overlaps((c, s));
        overlaps_both(self.along) && overlaps_both(other.along)
    }
}

/// A text that found no free place.
pub struct Crowded(pub String);

/// A way to set a text, and how much worse it is than the best.
struct Spot {
    patch: Patch,
    lines: Vec<String>,
    cost: f64,
}

/// The sheet.
pub struct Canvas {
    pub width: f64,
    shapes: String,
    texts: String,
    /// What no text may cover.
    taken: Vec<Patch>,
    /// What a text had better not cover, and what that costs.
    lines: Vec<(Patch, f64)>,
    /// How far down anything reaches.
    pub height: f64,
    /// What the lines under placed texts cost.
    pub clutter: f64,
}

impl Default for Canvas {
    fn default() -> Self {
        Canvas::new(WIDTH)
    }
}

impl Canvas {
    /// An empty sheet.
    pub fn new(width: f64) -> Self {
        Canvas {
            width,
            shapes: String::new(),
            texts: String::new(),
            taken: Vec::new(),
            lines: Vec::new(),
            height: 0.0,
            clutter: 0.0,
        }
    }

    /// Makes what `draw` adds a thing to press, which leads to this moment of the run.
    pub fn pressable<T>(&mut self, time_us: u64, draw: impl FnOnce(&mut Self) -> T) -> T {
        let starts = [self.shapes.len(), self.texts.len()];
        let drawn = draw(self);
        for (layer, start) in [&mut self.shapes, &mut self.texts].into_iter().zip(starts) {
            if layer.len() > start {
                layer.insert_str(start, &format!("<g data-at=\"{time_us}\">"));
                layer.push_str("</g>");
            }
        }
        drawn
    }

    /// Draws a path, which texts pay no heed to.
    pub fn path(&mut self, class: &str, path: &str) {
        let _ = write!(self.shapes, "<path class=\"{class}\" d=\"{path}\"/>");
    }

    /// Draws a line through these points. Texts avoid a `faint` one less than others.
    pub fn line(&mut self, class: &str, points: &[Point]) {
        let steps: Vec<String> = points.iter().map(|(x, y)| format!("{x:.0} {y:.0}")).collect();
        self.path(class, &format!("M{}", steps.join("L")));
        let cost = if class.contains("faint") { CROSSING.0 } else { CROSSING.1 };
        self.avoid(points, cost);
    }

    /// Makes texts pay for lying on a line through these points.
    pub fn avoid(&mut self, points: &[Point], cost: f64) {
        let pairs = points.iter().zip(points.iter().skip(1));
        self.lines.extend(pairs.map(|(from, to)| (Patch::line(*from, *to), cost)));
        self.height = points.iter().fold(self.height, |height, (_, y)| height.max(*y));
    }

    /// Draws the head of an arrow.
    pub fn head(&mut self, class: &str, from: Point, (x, y): Point) {
        let (c, s) = Patch::line(from, (x, y)).along;
        let (back, side) = ((x - 9.0 * c, y - 9.0 * s), (-3.2 * s, 3.2 * c));
        let corner =
            |sign: f64| format!("{:.1} {:.1}", back.0 + sign * side.0, back.1 + sign * side.1);
        self.path(
            &format!("fill {class}"),
            &format!("M{x:.0} {y:.0}L{}L{}z", corner(1.0), corner(-1.0)),
        );
        self.take(Patch::at((x - 4.0 * c, y - 4.0 * s), (4.0, 4.0)));
    }

    /// Draws a dot.
    pub fn dot(&mut self, class: &str, (x, y): Point, radius: f64) {
        let _ = write!(
            self.shapes,
            "<circle class=\"{class}\" cx=\"{x:.0}\" cy=\"{y:.0}\" r=\"{radius}\"/>"
        );
    }

    /// Draws the cross of something that failed.
    pub fn cross(&mut self, (x, y): Point) {
        self.path("bold bad", &format!("M{:.0} {:.0}l10 10m0-10l-10 10", x - 5.0, y - 5.0));
        self.take(Patch::at((x, y), (11.0, 11.0)));
    }

    /// Draws a rectangle from its top left corner, and keeps placed texts off it.
    pub fn block(&mut self, class: &str, (x, y): Point, (width, height): Point) {
        self.path(
            &format!("block {class}"),
            &format!("M{x:.0} {y:.0}h{width:.0}v{height:.0}h-{width:.0}z"),
        );
        self.take(Patch::at((x + width / 2.0, y + height / 2.0), (width, height)));
    }

    /// Keeps placed texts off a patch.
    pub fn take(&mut self, patch: Patch) {
        self.height = self.height.max(patch.middle.1 + patch.reach((0.0, 1.0)));
        self.taken.push(patch);
    }

    /// Sets a line of text around a point, whatever is there.
    pub fn text(&mut self, class: &str, middle: Point, text: &str) {
        let lines = vec![text.to_owned()];
        self.set(class, &Spot { patch: Patch::at(middle, size(&lines)), lines, cost: 0.0 });
    }

    /// Sets a line of text that begins at a point.
    pub fn text_from(&mut self, class: &str, (x, y): Point, text: &str) {
        self.text(class, (x + width(text) / 2.0, y), text);
    }

    /// Whether a line of text around a point would cover nothing.
    pub fn has_room(&self, middle: Point, text: &str) -> bool {
        self.cost(&Patch::at(middle, (width(text), LINE))).is_some()
    }

    /// Sets a text next to a point.
    pub fn beside(&mut self, class: &str, (x, y): Point, text: &str) -> Result<(), Crowded> {
        let mut spots = Vec::new();
        for lines in wrappings(text, &[170.0, 100.0, 64.0]) {
            let (w, h) = size(&lines);
            for side in [1.0, -1.0] {
                let offsets = [0.0, 4.0, h / 2.0 + 1.0, h / 2.0 + 6.0, h / 2.0 + 11.0];
                for dy in offsets.into_iter().flat_map(|dy: f64| [-dy, dy]) {
                    let patch = Patch::at((x + side * (w / 2.0 + 8.0), y + dy), (w, h));
                    let cost = dy.abs() * 1.5 + (h - LINE) * 0.6;
                    spots.push(Spot { patch, lines: lines.clone(), cost });
                }
            }
        }
        let spot = self.best(spots, text)?;
        self.set(class, &spot);
        Ok(())
    }

    /// Sets a text along one of these lines, or upright beside it.
    pub fn along(
        &mut self,
        class: &str,
        ways: &[(Point, Point)],
        text: &str,
    ) -> Result<(), Crowded> {
        let mut spots = Vec::new();
        let wrappings = wrappings(text, &[260.0, 150.0, 100.0, 64.0]);
        for ((from, to), lines) in
            ways.iter().flat_map(|way| wrappings.iter().map(move |l| (way, l)))
        {
            let (left, right) = if from.0 < to.0 { (*from, *to) } else { (*to, *from) };
            let ((c, s), (w, h)) = (Patch::line(left, right).along, size(lines));
            for share in [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8_f64] {
                let on = between(*from, *to, share);
                let room = distance(*from, *to) * share.min(1.0 - share) * 2.0;
                for (along, penalty) in [((c, s), (w - room).max(0.0)), ((1.0, 0.0), 22.0)] {
                    let patch = Patch { middle: on, half: (w / 2.0, h / 2.0), along };
                    // Beside a flat line, an upright text would stand far from it.
                    let off = patch.reach((-s, c)) + 1.0;
                    for (side, below) in [(1.0, 0.0), (-1.0, 12.0)] {
                        let middle = (on.0 + side * off * s, on.1 - side * off * c);
                        let steep = if along.0 < 0.8 { 40.0 } else { 0.0 };
                        let cost = penalty + below + steep + off + (share - 0.5).abs() * 12.0;
                        spots.push(Spot {
                            patch: Patch { middle, ..patch },
                            lines: lines.clone(),
                            cost,
                        });
                    }
                }
            }
        }
        let spot = self.best(spots, text)?;
        self.set(class, &spot);
        Ok(())
    }

    /// Sets an author's label in a frame, with a line to the point that it is about.
    pub fn label(&mut self, class: &str, pin: Point, text: &str) -> Result<(), Crowded> {
        let (mut spots, mut least) = (Vec::new(), f64::INFINITY);
        for lines in wrappings(text, &[300.0, 200.0, 150.0, 115.0, 85.0]) {
            let (w, h) = size(&lines);
            let (w, h) = (w + 2.0 * PADDING, h + PADDING);
            let columns = (0..=40)
                .map(|step| w / 2.0 + 1.0 + f64::from(step) * (self.width - w - 2.0) / 40.0);
            for x in columns {
                for y in (-24..=32).map(|step| pin.1 + f64::from(step) * 7.0) {
                    let patch = Patch::at((x, y), (w, h));
                    let far = distance(pin, nearest(&patch, pin));
                    let if_clear = far * 0.7 + (y - pin.1).abs() * 0.2 + h * 0.3;
                    if far < 14.0 || if_clear > least {
                        continue;
                    }
                    let Some(hidden) = self.cost(&patch) else { continue };
                    let leader = Patch::line(
                        between(pin, nearest(&patch, pin), 8.0 / far),
                        nearest(&patch, pin),
                    );
                    // A text that the line runs through looks struck out.
                    let struck = self.taken.iter().filter(|taken| taken.meets(&leader)).count();
                    let crossed = 3 * struck
                        + self.lines.iter().filter(|(line, _)| line.meets(&leader)).count();
                    // A frame hides what is under it, so lines count double.
                    let cost = if_clear + crossed as f64 * 25.0 + hidden * 2.0;
                    // `best` adds what is hidden once more.
                    least = least.min(hidden + cost);
                    spots.push(Spot { patch, lines: lines.clone(), cost });
                }
            }
        }
        let spot = self.best(spots, text)?;
        let (end, Patch { middle, half, .. }) = (nearest(&spot.patch, pin), spot.patch);
        self.line(&format!("leader {class}"), &[pin, end]);
        self.dot(&format!("pin {class}"), pin, 4.0);
        let (corner, size) = ((middle.0 - half.0, middle.1 - half.1), (half.0 * 2.0, half.1 * 2.0));
        self.block(&format!("frame {class}"), corner, size);
        self.take(Patch::at(middle, (size.0 + 4.0, size.1 + 4.0)));
        self.set("said", &spot);
        Ok(())
    }

    /// What the lines under a patch cost; nothing if it is taken or off the sheet.
    fn cost(&self, patch: &Patch) -> Option<f64> {
        let (across, down) = (patch.reach((1.0, 0.0)), patch.reach((0.0, 1.0)));
        let is_inside =
            (across..=self.width - across).contains(&patch.middle.0) && patch.middle.1 >= down;
        let is_free = is_inside && !self.taken.iter().any(|taken| taken.meets(patch));
        let crossed = self.lines.iter().filter(|(line, _)| line.meets(patch));
        is_free.then(|| crossed.map(|(_, cost)| cost).sum())
    }

    fn best(&mut self, spots: Vec<Spot>, text: &str) -> Result<Spot, Crowded> {
        let priced =
            spots.into_iter().filter_map(|spot| Some((self.cost(&spot.patch)? + spot.cost, spot)));
        let best = priced.min_by(|(one, _), (other, _)| one.total_cmp(other));
        let (cost, spot) = best.ok_or_else(|| Crowded(text.to_owned()))?;
        self.clutter += cost - spot.cost;
        Ok(spot)
    }

    fn set(&mut self, class: &str, Spot { patch, lines, .. }: &Spot) {
        let ((x, y), (c, s)) = (patch.middle, patch.along);
        let class = if class.is_empty() { String::new() } else { format!(" class=\"{class}\"") };
        let turned = match s.abs() > 0.001 {
            true => format!(
                " transform=\"rotate({:.1} {x:.0} {y:.0})\"",
                libm::atan2(s, c).to_degrees()
            ),
            false => String::new(),
        };
        for (index, line) in lines.iter().enumerate() {
            let base = y + (index as f64 - (lines.len() as f64 - 1.0) / 2.0) * LINE + TYPE * 0.33;
            let _ = write!(
                self.texts,
                "<text{class} x=\"{x:.0}\" y=\"{base:.0}\"{turned}>{}</text>",
                escape(line)
            );
        }
        self.take(*patch);
    }

    /// All that was drawn, with the texts on top.
    pub fn elements(&self) -> String {
        format!("{}{}", self.shapes, self.texts)
    }
}

/// The class that gives a tone its color.
pub fn class(tone: Tone) -> &'static str {
    match tone {
        Tone::Neutral | Tone::Pending => "plain",
        Tone::Leader => "t0",
        Tone::Candidate => "t1",
        Tone::Follower => "t2",
        Tone::Good => "t3",
        Tone::Bad => "bad",
        Tone::Series(number) => nth_class(number.into()),
    }
}

/// The class of one of several things that only need telling apart.
pub fn nth_class(index: usize) -> &'static str {
    ["s0", "s1", "s2", "s3", "s4", "plain"][index % 6]
}

/// The room that a text takes on the sheet.
pub fn width(text: &str) -> f64 {
    // The measure takes a sign that it does not know for a wide one, and these two are narrow.
    let plain = text.replace(['\u{a0}', '\u{2019}'], " ");
    f64::from(typeset::text_width(&plain, TYPE as f32)) * ALLOWANCE
}

/// A text in lines no wider than that, unless a word is. It keeps its own line breaks.
pub fn wrap(text: &str, most: f64) -> Vec<String> {
    let fits = |line: &str| width(line) <= most;
    text.lines().flat_map(|line| typeset::wrap(line.split_ascii_whitespace(), fits)).collect()
}

/// The same for a name, whose words are broken if they must be.
pub fn wrap_name(name: &str, most: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for whole in wrap(name, most) {
        lines.push(String::new());
        for letter in whole.chars() {
            match lines.last_mut() {
                Some(line) if letter.is_ascii() || width(&format!("{line}{letter}")) <= most => {
                    line.push(letter)
                }
                _ => lines.push(letter.into()),
            }
        }
    }
    lines
}

fn wrappings(text: &str, widths: &[f64]) -> Vec<Vec<String>> {
    let mut all: Vec<Vec<String>> = widths.iter().map(|most| wrap(text, *most)).collect();
    all.dedup();
    all
}

fn size(lines: &[String]) -> Point {
    (lines.iter().map(|line| width(line)).fold(0.0, f64::max), lines.len() as f64 * LINE - 1.0)
}

/// The point that lies this share of the way from one to the other.
pub fn between(from: Point, to: Point, share: f64) -> Point {
    (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
}

fn distance(from: Point, to: Point) -> f64 {
    libm::hypot(to.0 - from.0, to.1 - from.1)
}

/// The point of an upright patch that is nearest to another.
fn nearest(Patch { middle, half, .. }: &Patch, (x, y): Point) -> Point {
    (x.clamp(middle.0 - half.0, middle.0 + half.0), y.clamp(middle.1 - half.1, middle.1 + half.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_at_one_point_never_overlap_and_one_too_many_is_refused() {
        let mut canvas = Canvas::default();
        let placed =
            (0..20).take_while(|_| canvas.beside("", (200.0, 50.0), "a word").is_ok()).count();
        assert!((2..20).contains(&placed), "{placed}");
        for (index, one) in canvas.taken.iter().enumerate() {
            assert!(!canvas.taken[..index].iter().any(|other| other.meets(one)));
        }
    }

    #[test]
    fn a_turned_patch_meets_only_what_it_touches() {
        let diagonal = Patch::line((0.0, 0.0), (100.0, 100.0));
        assert!(diagonal.meets(&Patch::at((50.0, 52.0), (10.0, 10.0))));
        assert!(!diagonal.meets(&Patch::at((80.0, 20.0), (30.0, 30.0))));
    }
}
