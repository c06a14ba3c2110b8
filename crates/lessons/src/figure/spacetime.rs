//! Draws a span as a space-time diagram: a lane for each node, and time running down, which leaves
//! room for words on a phone.

use super::canvas::{self, Canvas, Crowded, LINE, Point, WIDTH, between};
use super::span::{End, Message, Moment, Span, time};
use super::{Drawing, Label};
use engine::sim::Status;

/// The most messages that can be told apart.
const MESSAGES_MAX: usize = 36;
/// The greatest height, which a laptop shows at once.
const HEIGHT_MAX: f64 = 680.0;
/// The width of the column of times.
const TIMES: f64 = 46.0;
/// The least distances down: from one time to the next, between two moments of a lane, and from
/// sending to arriving.
const GAPS: (f64, f64, f64) = (4.0, 16.0, 24.0);
/// How tall a diagram that is to scale is at first.
const SCALED: f64 = 240.0;
/// How much taller a diagram is tried, until all its words fit.
const STRETCHES: [f64; 6] = [1.0, 1.2, 1.45, 1.75, 2.1, 2.6];
/// How many heights at which they fit are compared.
const CHOICES: usize = 3;
pub const EMPTY: &str = "nothing happens on these lanes between `from` and `to`.";
const NARROW: &str = "Shorten the span (`from`, `to`), list fewer `lanes` or `messages`, or set `words = \"kind\"` or `marks = false`";

/// An author's label, with its lane and its time.
pub type Pinned<'a> = (&'a Label, usize, u64);

/// A drawing in which time runs down.
pub struct Diagram {
    pub drawing: Drawing,
    /// How far down each time is, from the beginning of the span to its end.
    pub heights: Vec<(u64, f64)>,
}

/// The diagram. Unless it is `to_scale`, it keeps the order of events and gives each the room it needs.
pub fn draw(mut span: Span, labels: &[Pinned<'_>], to_scale: bool) -> Result<Diagram, String> {
    if span.messages.len() > MESSAGES_MAX {
        let kind = |one: &Message| one.kind.name;
        let mut kinds: Vec<&str> = span.messages.iter().map(kind).collect();
        kinds.sort_unstable();
        let counts: Vec<String> = kinds
            .chunk_by(|a, b| a == b)
            .map(|same| format!("{} {}", same.len(), same[0]))
            .collect();
        return Err(format!(
            "this picture has {} messages ({}), and {MESSAGES_MAX} are legible. Shorten the span (`from`, `to`), or list fewer `lanes` or `messages`.",
            kinds.len(),
            counts.join(", ")
        ));
    }
    if span.moments.is_empty() {
        return Err(EMPTY.to_owned());
    }
    let pins = pin(&mut span.moments, labels);
    let mut why = format!(
        "this picture would be taller than a screen: it has {} events. {NARROW}.",
        span.moments.len()
    );
    let mut drawn = Vec::new();
    for stretch in STRETCHES {
        let sheet = Sheet::new(&span, &pins, (WIDTH, stretch), to_scale);
        if sheet.bottom > HEIGHT_MAX {
            break;
        }
        let (canvas, crowded) = sheet.draw(labels, &pins);
        match crowded.first() {
            None => {
                let is_clear = canvas.clutter < canvas::CROSSING.1;
                drawn.push((canvas, sheet.time_axis()));
                if is_clear || drawn.len() == CHOICES {
                    break;
                }
            }
            Some(Crowded(text)) => {
                let text = text.replace('\n', ", ");
                why = format!(
                    "this picture is too crowded: \u{201c}{text}\u{201d} finds no place. {NARROW}."
                )
            }
        }
    }
    // A taller diagram is worth it if fewer words lie on arrows.
    let cost = |canvas: &Canvas| canvas.clutter + canvas.height / 2.0;
    let best = drawn.into_iter().min_by(|(one, _), (other, _)| cost(one).total_cmp(&cost(other)));
    let (canvas, heights) = best.ok_or(why)?;
    Ok(Diagram { drawing: Drawing { canvas, told: tell(&span, labels, &pins) }, heights })
}

/// The height of a diagram whose events are as close together as they get.
pub fn least_height(span: &Span, width: f64) -> f64 {
    Sheet::new(span, &[], (width, STRETCHES[0]), false).bottom
}

/// A diagram that fills as much of this height as it can, and the number of texts that found no place in it.
pub fn draw_within(span: &Span, (width, height): (f64, f64)) -> (Canvas, usize) {
    let sheet = |stretch: f64| Sheet::new(span, &[], (width, stretch), false);
    let tallest = STRETCHES.into_iter().rev().map(sheet).find(|sheet| sheet.bottom <= height);
    let (canvas, crowded) = tallest.unwrap_or_else(|| sheet(STRETCHES[0])).draw(&[], &[]);
    (canvas, crowded.len())
}

/// Gives each label a moment: its lane's last of that time, exactly or as it is written, or a new
/// one. Returns their indices.
fn pin(moments: &mut Vec<Moment>, labels: &[Pinned<'_>]) -> Vec<usize> {
    let find = |moments: &[Moment], &(_, lane, time_us): &Pinned<'_>| {
        let own = |is_then: &dyn Fn(u64) -> bool| {
            moments.iter().rposition(|moment| moment.lane == Some(lane) && is_then(moment.time_us))
        };
        own(&|at_us| at_us == time_us).or_else(|| own(&|at_us| time(at_us) == time(time_us)))
    };
    for label @ &(_, lane, time_us) in labels {
        if find(moments, label).is_none() {
            let at = moments.partition_point(|moment| moment.time_us <= time_us);
            moments.insert(
                at,
                Moment { step: u64::MAX, time_us, lane: Some(lane), ..Moment::default() },
            );
        }
    }
    labels.iter().filter_map(|label| find(moments, label)).collect()
}

/// Where lanes and moments are.
struct Sheet<'a> {
    span: &'a Span,
    width: f64,
    /// The distance between lanes.
    pitch: f64,
    /// The lines of each lane's name.
    heads: Vec<Vec<String>>,
    top: f64,
    bottom: f64,
    /// The height of each moment.
    heights: Vec<f64>,
}

impl<'a> Sheet<'a> {
    fn new(span: &'a Span, pins: &[usize], (width, stretch): (f64, f64), to_scale: bool) -> Self {
        let pitch = (width - TIMES) / span.lanes.len() as f64;
        let heads: Vec<_> =
            span.lanes.iter().map(|(name, _)| canvas::wrap_name(name, pitch - 8.0)).collect();
        let top = heads.iter().map(Vec::len).max().unwrap_or(1) as f64 * LINE + 10.0;
        let first_us = span.moments.first().map_or(0, |moment| moment.time_us);
        let whole_us =
            span.moments.last().map_or(0, |moment| moment.time_us - first_us).max(1) as f64;
        let mut heights: Vec<f64> = Vec::new();
        // How far down each lane is in use.
        let mut used = vec![top; span.lanes.len()];
        let (mut y, mut before_us, mut lost_at) = (top + 18.0, first_us, 0.0);
        for (index, moment) in span.moments.iter().enumerate() {
            let share = (moment.time_us - before_us) as f64 / whole_us;
            if to_scale {
                y += share * SCALED * stretch;
            } else {
                y += if share > 0.0 { (GAPS.0 + (share * 150.0).min(36.0)) * stretch } else { 0.0 };
                let ended = span.messages.iter().filter(|one| one.end.step() == Some(moment.step));
                for sent in ended.map(|one| sent(span, one).and_then(|at| heights.get(at).copied()))
                {
                    y = y.max(sent.unwrap_or(top) + GAPS.2 * stretch);
                }
                // Crosses of lost messages don't cover each other.
                if moment.lane.is_none() && moment.notes.is_empty() {
                    y = y.max(lost_at + 12.0);
                    lost_at = y;
                }
                let lanes = match moment.lane {
                    Some(lane) => lane..lane + 1,
                    None if moment.notes.is_empty() => 0..0,
                    None => 0..used.len(),
                };
                let lines = moment.notes.len() + usize::from(pins.contains(&index));
                let half = (GAPS.1 + lines.saturating_sub(1) as f64 * LINE) * stretch / 2.0;
                let half = if moment.lane.is_none() {
                    half + LINE / 2.0
                } else if lines == 0 {
                    half / 2.0
                } else {
                    half
                };
                y = used[lanes.clone()].iter().fold(y, |y, used| y.max(used + half));
                used[lanes].fill(y + half);
            }
            heights.push(y);
            before_us = moment.time_us;
        }
        let is_open = span.messages.iter().any(|one| one.end == End::Open);
        let bottom = y + if is_open { 34.0 } else { 20.0 };
        Sheet { span, width, pitch, heads, top, bottom, heights }
    }

    fn x(&self, lane: usize) -> f64 {
        TIMES + self.pitch * (lane as f64 + 0.5)
    }

    fn moments(&self) -> impl Iterator<Item = (&Moment, f64)> {
        self.span.moments.iter().zip(self.heights.iter().copied())
    }

    /// The height of each moment's time, and of the span's ends unless a moment lies on them.
    fn time_axis(&self) -> Vec<(u64, f64)> {
        let (from_us, to_us) = self.span.span_us;
        let mut axis = Vec::from_iter(self.moments().map(|(moment, y)| (moment.time_us, y)));
        if axis.first().is_some_and(|(first_us, _)| from_us < *first_us) {
            axis.insert(0, (from_us, self.top));
        }
        if axis.last().is_some_and(|(last_us, _)| *last_us < to_us) {
            axis.push((to_us, self.bottom));
        }
        axis
    }

    /// The middle of the part of a message's way that is in the span. The stage shows it in flight then.
    fn in_flight_us(&self, message: &Message) -> u64 {
        let (from_us, to_us) = self.span.span_us;
        let ended = self.span.moments.iter().find(|moment| Some(moment.step) == message.end.step());
        message.sent_us.max(from_us).midpoint(ended.map_or(to_us, |moment| moment.time_us))
    }

    /// The diagram, and the texts that found no place in it.
    fn draw(&self, labels: &[Pinned<'_>], pins: &[usize]) -> (Canvas, Vec<Crowded>) {
        let mut canvas = Canvas::new(self.width);
        let mut placed = Vec::new();
        self.lanes(&mut canvas);
        self.cuts(&mut canvas);
        let arrow = |message| {
            canvas.pressable(self.in_flight_us(message), |canvas| self.arrow(canvas, message))
        };
        let ways: Vec<(Point, Point)> = self.span.messages.iter().map(arrow).collect();
        for (moment, y) in self.moments() {
            let text = time(moment.time_us);
            let half = canvas::width(&text) / 2.0;
            // A time that is too long for its column sticks out on the right, and stays on the sheet.
            let middle = ((TIMES - 3.0 - half).max(half), y);
            let is_first =
                self.moments().all(|(other, at)| other.time_us != moment.time_us || at >= y);
            if is_first && canvas.has_room(middle, &text) {
                canvas.text("time", middle, &text);
            }
            match (moment.lane, moment.status) {
                (Some(lane), Some(Status::Down)) => canvas.cross((self.x(lane), y)),
                (Some(lane), _) => canvas.dot("fill plain", (self.x(lane), y), 2.5),
                (None, _) => {}
            }
            if let (None, Some((class, text))) = (moment.lane, moment.notes.first()) {
                let rule = ((TIMES, y), (self.width, y));
                canvas.line(&format!("dotted {class}"), &[rule.0, rule.1]);
                placed.push(
                    canvas.pressable(moment.time_us, |canvas| canvas.along(class, &[rule], text)),
                );
            }
        }
        for (moment, y) in self.moments() {
            let Some(lane) = moment.lane else { continue };
            // Notes of one kind stay together.
            for alike in moment.notes.chunk_by(|one, other| one.0 == other.0) {
                let lines: Vec<&str> = alike.iter().map(|(_, text)| text.as_str()).collect();
                placed.push(canvas.pressable(moment.time_us, |canvas| {
                    canvas.beside(alike[0].0, (self.x(lane), y), &lines.join("\n"))
                }));
            }
        }
        // The messages of a broadcast share their words.
        let messages = &self.span.messages;
        for (index, one) in messages.iter().enumerate().filter(|(_, one)| !one.words.is_empty()) {
            let is_alike = |other: &Message| (other.cause, &other.words) == (one.cause, &one.words);
            if !messages[..index].iter().any(is_alike) {
                let alike = messages.iter().zip(&ways).filter(|(other, _)| is_alike(other));
                let alike: Vec<(Point, Point)> = alike.map(|(_, way)| *way).collect();
                placed.push(canvas.pressable(self.in_flight_us(one), |canvas| {
                    canvas.along(canvas::class(one.kind.tone), &alike, &one.words)
                }));
            }
        }
        for ((label, lane, _), at) in labels.iter().zip(pins) {
            let pin = (self.x(*lane), self.heights[*at]);
            let time_us = self.span.moments[*at].time_us;
            placed.push(
                canvas.pressable(time_us, |canvas| canvas.label(label.class(), pin, &label.say)),
            );
        }
        (canvas, placed.into_iter().filter_map(Result::err).collect())
    }

    /// The lanes with their names: dotted while a node is down, and thick while it is paused.
    fn lanes(&self, canvas: &mut Canvas) {
        for (lane, ((_, first), head)) in self.span.lanes.iter().zip(&self.heads).enumerate() {
            let x = self.x(lane);
            for (line, text) in head.iter().rev().enumerate() {
                canvas.text("name", (x, self.top - 12.0 - line as f64 * LINE), text);
            }
            let own = self.moments().filter(|(moment, _)| moment.lane == Some(lane));
            let changes = own.filter_map(|(moment, y)| Some((moment.status?, y)));
            let mut since = (*first, self.top);
            for next in changes.chain([(Status::Up, self.bottom)]) {
                let class = match since.0 {
                    Status::Up => "faint lane",
                    Status::Paused => "faint paused",
                    Status::Down => "faint dotted bad",
                };
                canvas.line(class, &[(x, since.1), (x, next.1)]);
                since = next;
            }
        }
    }

    /// A zigzag between neighbors for as long as they are cut apart.
    fn cuts(&self, canvas: &mut Canvas) {
        for (gap, first) in self.span.cuts.iter().enumerate() {
            let changes = self
                .moments()
                .filter_map(|(moment, y)| Some((*moment.cuts.as_ref()?.get(gap)?, y)));
            let mut since = (*first, self.top);
            for next in changes.chain([(false, self.bottom)]) {
                if since.0 {
                    let x = self.x(gap) + self.pitch / 2.0;
                    let teeth = "l4 6l-4 6".repeat(((next.1 - since.1) / 12.0) as usize);
                    canvas.path("cut bad", &format!("M{:.0} {:.0}{teeth}", x - 2.0, since.1));
                }
                since = next;
            }
        }
    }

    /// Where a message that is lost at this step first meets a cut, if it does.
    fn cut_in_the_way(&self, Message { from, to, .. }: &Message, step: u64) -> Option<f64> {
        let before = self.span.moments.iter().take_while(|moment| moment.step != step);
        let cuts =
            before.filter_map(|moment| moment.cuts.as_ref()).last().unwrap_or(&self.span.cuts);
        let mut gaps = (*from.min(to)..*from.max(to)).filter(|gap| cuts.get(*gap) == Some(&true));
        let (gap, short) = if from < to { (gaps.next()?, -7.0) } else { (gaps.next_back()?, 7.0) };
        Some(self.x(gap) + self.pitch / 2.0 + short)
    }

    /// Draws a message, and returns its way.
    fn arrow(&self, canvas: &mut Canvas, message: &Message) -> (Point, Point) {
        let (from_x, to_x) = (self.x(message.from), self.x(message.to));
        let ended = self.moments().find(|(moment, _)| Some(moment.step) == message.end.step());
        let end = (to_x, ended.map_or(self.bottom, |(_, y)| y));
        let start = match sent(self.span, message) {
            Some(at) => (from_x, self.heights[at]),
            // It was sent before the span, so it comes in from the top, part of its way done.
            None => (from_x + (to_x - from_x) * 0.3, self.top),
        };
        let short = (self.pitch * 0.3 / (to_x - start.0).abs()).min(0.5);
        let end = match message.end {
            End::Delivered(_) => end,
            End::Lost(step) => (
                self.cut_in_the_way(message, step).unwrap_or(between(start, end, 1.0 - short).0),
                end.1,
            ),
            End::Open => (between(start, end, 1.0 - short).0, end.1),
        };
        let tone = canvas::class(message.kind.tone);
        canvas.line(
            &format!("{tone}{}", if message.kind.reply { " dashed" } else { "" }),
            &[start, end],
        );
        match message.end {
            End::Delivered(_) => canvas.head(tone, start, end),
            End::Lost(_) => canvas.cross(end),
            End::Open => {}
        }
        (start, end)
    }
}

/// The index of the moment at which a message was sent, if that is in the span.
fn sent(span: &Span, message: &Message) -> Option<usize> {
    span.moments.iter().position(|moment| moment.step == message.cause)
}

/// The diagram in words, a line for each moment.
fn tell(span: &Span, labels: &[Pinned<'_>], pins: &[usize]) -> Vec<String> {
    let name = |lane: usize| span.lanes.get(lane).map_or("", |(name, _)| name);
    let words = |one: &Message| {
        format!("\u{201c}{}\u{201d}", if one.words.is_empty() { one.kind.name } else { &one.words })
    };
    let lanes = span.lanes.iter().map(|(name, status)| match status {
        Status::Up => name.clone(),
        Status::Paused => format!("{name} (paused)"),
        Status::Down => format!("{name} (down)"),
    });
    let mut told =
        vec![format!("A space-time diagram of {}.", lanes.collect::<Vec<_>>().join(", "))];
    for (gap, _) in span.cuts.iter().enumerate().filter(|(_, is_cut)| **is_cut) {
        told.push(format!("{} and {} are cut apart.", name(gap), name(gap + 1)));
    }
    for (index, moment) in span.moments.iter().enumerate() {
        let mut parts = Vec::new();
        for one in span.messages.iter().filter(|one| one.end.step() == Some(moment.step)) {
            let (from, to) = (name(one.from), name(one.to));
            let early = if sent(span, one).is_none() {
                format!(", sent at {}", time(one.sent_us))
            } else {
                String::new()
            };
            parts.push(match one.end {
                End::Lost(_) => format!("{} from {from} to {to} is lost", words(one)),
                _ => format!("receives {} from {from}{early}", words(one)),
            });
        }
        parts.extend(moment.notes.iter().map(|(_, text)| text.clone()));
        let sends: Vec<&Message> =
            span.messages.iter().filter(|one| one.cause == moment.step).collect();
        for alike in sends.chunk_by(|a, b| words(a) == words(b)) {
            let to: Vec<&str> = alike.iter().map(|one| name(one.to)).collect();
            parts.push(format!("sends {} to {}", words(alike[0]), to.join(", ")));
        }
        let own = labels.iter().zip(pins).filter(|(_, at)| **at == index);
        parts.extend(own.map(|((label, ..), _)| format!("label: {}", label.say)));
        let who = moment.lane.map_or(String::new(), |lane| format!(", {}", name(lane)));
        told.push(format!("{}{who}: {}", time(moment.time_us), parts.join("; ")));
    }
    told
}
