//! Cuts through a diagram. The lesson's bank plays the messages as payments, records its accounts
//! along the cut, and judges it.

mod markers;
mod typed;

use crate::blank::{Blank, Claim};
use crate::diagram::{self, Diagram, Kind};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::picture::{Cell, Picture};
use crate::run::{HOP_MS, Run, cast};
use crate::words::joined;
use crate::{Exercise, Family, Notation, Result, Topics};
use engine::sim::{Argument, Tone};
use serde_json::{Map, Value, json};

pub static FAMILY: Family = Family {
    id: "cuts",
    title: "Cuts and snapshots",
    about: "Judge the cuts through a diagram, and say what the markers of a snapshot record.",
    lessons: &["15-distributed-snapshots"],
    topics: &[15],
    levels: 3,
    revision: 1,
    notation: Some(Notation {
        example: "A: s1 e r2\nB: r1 s2\nCut X: 2 2",
        help: "One process on a line: s1 sends message 1, r1 receives it, and e is a local event. Or name the events, and add messages as “b -> d”. A cut gives each process’s last event before it, or counts them. For a snapshot, s20 pays 20, sa starts it at A, and rb receives B’s marker. Up to 6 processes, 40 events, and 4 cuts.",
        questions: &[("consistent", "Consistent cuts"), ("in-flight", "Messages in flight")],
        solve,
        ambiguities: |_| Vec::new(),
    }),
    generate,
    pose,
};

const CONVENTIONS: &str =
    "Arrows are messages. A cut crosses each lane where that process records its state.";
const GENERATED_COLUMNS_MAX: usize = 7;
const OPENING_BALANCE: i64 = 100;
/// Its position among the bank's methods.
const BY_HAND: i64 = 3;

fn generate(level: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    match level {
        1 => Ok(("in-flight", draw(dice, 3, &["X"])?)),
        2 if dice.percent(60) => Ok(("consistent", draw(dice, 5, &["X", "Y", "Z"])?)),
        _ => Ok(("markers", markers::draw(dice, level.into())?)),
    }
}

/// Some message crosses each cut, and no cut crosses another.
fn draw(dice: &mut Dice, messages: usize, names: &[&str]) -> Result<String> {
    dice.until(|dice| {
        let mut text = diagram::random(dice, 3, messages, 2)?;
        let diagram = Diagram::read(&text)?;
        if diagram.columns() > GENERATED_COLUMNS_MAX {
            return Ok(None);
        }

        let mut places = Vec::new();
        for lane in 0..3 {
            let mut gaps = dice.shuffled(0..=diagram.on(lane).count());
            gaps.truncate(names.len());
            gaps.sort_unstable();
            places.push(gaps);
        }
        for (index, name) in names.iter().enumerate() {
            let counts = places.iter().map(|gaps| gaps[index.min(gaps.len() - 1)]);
            text += &format!("\nCut {name}: {}", joined(counts, " "));
        }

        let (_, cuts) = typed::read(&text)?;
        let is_crossed = |cut: &Cut| {
            !cut.crossing(&diagram, FORWARD).is_empty()
                || (!cut.crossing(&diagram, BACKWARD).is_empty() && dice.percent(40))
        };
        Ok(cuts.iter().all(is_crossed).then_some(text))
    })
}

struct Cut {
    name: String,
    /// For each lane, the first column after the cut.
    columns: Vec<usize>,
}

/// Whether a message is sent before a cut, and whether it is received before it.
type Sides = (bool, bool);
const FORWARD: Sides = (true, false);
const BACKWARD: Sides = (false, true);

/// With the conventions. An exercise whose text has no cut gets one, and says so.
fn read(text: &str) -> Result<(Diagram, Vec<Cut>, String)> {
    let (diagram, mut cuts) = typed::read(text)?;
    let mut conventions = CONVENTIONS.to_owned();
    if cuts.is_empty() {
        let halves = (0..diagram.names.len()).map(|lane| diagram.on(lane).count().div_ceil(2));
        cuts.push(Cut::after("X", halves.collect(), &diagram));
        conventions += " Your text has no cut, so X goes through the middle of each process.";
    }
    Ok((diagram, cuts, conventions))
}

fn sends(diagram: &Diagram) -> impl Iterator<Item = usize> {
    (0..diagram.events.len()).filter(|index| {
        matches!(diagram.events[*index].kind, Kind::Send(_))
            || diagram.receivers(*index).count() > 0
    })
}

/// A message that nobody receives is on its way to the next process.
fn payees(diagram: &Diagram, send: usize) -> Vec<usize> {
    let lanes = Vec::from_iter(diagram.receivers(send).map(|event| event.lane));
    if lanes.is_empty() {
        vec![(diagram.events[send].lane + 1) % diagram.names.len()]
    } else {
        lanes
    }
}

fn pay(run: &mut Run, diagram: &Diagram, send: usize, amount: i64) -> Result {
    let from = diagram.events[send].lane;
    for to in payees(diagram, send) {
        run.ask(from, "transfer", &[Argument::Number(to as i64), Argument::Number(amount)])?;
        diagram.time_arrival(run, send, to)?;
    }
    Ok(())
}

impl Cut {
    fn after(name: &str, counts: Vec<usize>, diagram: &Diagram) -> Self {
        let column = |(lane, count)| {
            diagram.on(lane).take(count).last().map_or(0, |last| diagram.events[last].column + 1)
        };
        Cut { name: name.to_owned(), columns: counts.into_iter().enumerate().map(column).collect() }
    }

    /// Of a message with several receivers, a copy that crosses the cut counts.
    fn sides(&self, diagram: &Diagram, send: usize) -> Sides {
        let is_before = |event: &diagram::Event| event.column < self.columns[event.lane];
        let is_sent = is_before(&diagram.events[send]);
        let copies = diagram.receivers(send).map(is_before);
        let is_received = if is_sent { copies.min() } else { copies.max() };
        (is_sent, is_received.unwrap_or(false))
    }

    /// The names of the events whose messages cross it in this way.
    fn crossing<'a>(&self, diagram: &'a Diagram, way: Sides) -> Vec<&'a str> {
        let crossing = sends(diagram).filter(|send| self.sides(diagram, *send) == way);
        crossing.map(|send| diagram.events[send].name.as_str()).collect()
    }

    /// The claim that it is consistent.
    fn judge(&self, diagram: &Diagram, topics: Topics<'_>) -> Result<Claim> {
        let nodes = diagram.names.len();
        let payments = sends(diagram).flat_map(|send| payees(diagram, send)).count();
        let amount = OPENING_BALANCE / payments.max(10) as i64;
        let mut run = Run::new(topics, "bank", nodes, &[("method", BY_HAND), ("every_ms", 0)])?;
        for column in 0..=diagram.columns() {
            run.wait_ms(HOP_MS / 2)?;
            for lane in (0..nodes).filter(|lane| self.columns[*lane] == column) {
                run.ask(lane, "snapshot", &[])?;
            }
            run.wait_ms(HOP_MS / 2)?;
            for send in sends(diagram).filter(|send| diagram.events[*send].column == column) {
                pay(&mut run, diagram, send, amount)?;
            }
        }

        let name = &self.name;
        let why = match (
            self.crossing(diagram, BACKWARD).first(),
            self.crossing(diagram, FORWARD).first(),
        ) {
            (Some(send), _) => format!(
                "Cut {name} is inconsistent: the message from {send} is received before the cut, but sent after it."
            ),
            (None, Some(send)) => format!(
                "Cut {name} is consistent: nothing is received before it and sent after it. The message from {send} is only in flight, which is allowed."
            ),
            (None, None) => format!("Cut {name} is consistent: no message crosses it."),
        };
        let cast = cast(diagram.names.iter().map(String::as_str));
        let note = format!(
            "Messages are payments, and each node records its balance at cut {name}. An inconsistent cut counts a payment twice. {cast}"
        );
        let watch = Some(run.watch(note)?);
        Ok(Claim { watch, ..Claim::new(name, run.keeps("consistent-cut")?, why) })
    }

    /// The claim that an event's message is in flight.
    fn in_flight(&self, diagram: &Diagram, send: usize) -> Claim {
        let name = &diagram.events[send].name;
        let sides = self.sides(diagram, send);
        let fate = match sides {
            FORWARD if diagram.receivers(send).count() > 1 => {
                "is in flight: it is sent before the cut, and not every receiver has it by then"
            }
            FORWARD => "is in flight: it is sent before the cut, and not received by then",
            (true, true) => "is no longer in flight: it is received before the cut",
            (false, _) => "is not in flight: it is only sent after the cut",
        };
        Claim::new(name, sides == FORWARD, format!("The message from {name} {fate}."))
    }
}

fn pose(question: &str, text: &str, topics: Topics<'_>) -> Result<Exercise> {
    match question {
        "consistent" => ask_which_are_consistent(text, topics),
        "in-flight" => ask_what_is_in_flight(text, topics),
        "markers" => markers::pose(text, topics),
        _ => Err(unknown(question)),
    }
}

/// The events among `options` can be picked for the first blank.
fn picture(diagram: &Diagram, cuts: &[Cut], options: &[usize]) -> Picture {
    let mut lanes = diagram.lanes(|index, event| match options.binary_search(&index) {
        Ok(option) => (Cell::Option(0, option), String::new()),
        Err(_) => (Cell::piece(&event.name, Tone::Follower), String::new()),
    });
    lanes.cuts = cuts.iter().map(|cut| (cut.name.clone(), cut.columns.clone())).collect();
    Picture::Lanes(lanes)
}

fn ask_which_are_consistent(text: &str, topics: Topics<'_>) -> Result<Exercise> {
    let (diagram, cuts, conventions) = read(text)?;
    let claims = cuts.iter().map(|cut| cut.judge(&diagram, topics)).collect::<Result<Vec<_>>>()?;
    let watch = claims[0].watch.clone();

    let task = "Which cuts are consistent?";
    let mut exercise = Exercise::new(task, conventions);
    exercise.ask(Blank::many(task, claims));
    Ok(Exercise { pictures: vec![picture(&diagram, &cuts, &[])], watch, ..exercise })
}

fn ask_what_is_in_flight(text: &str, topics: Topics<'_>) -> Result<Exercise> {
    let (diagram, cuts, conventions) = read(text)?;
    let [cut] = &cuts[..] else { return Err("This question takes only one cut.".to_owned()) };
    let Claim { is_true, why, watch, .. } = cut.judge(&diagram, topics)?;
    let sends = Vec::from_iter(sends(&diagram));

    let task = format!("Pick the sends whose messages are in flight at cut {}.", cut.name);
    let mut exercise = Exercise::new(&task, conventions);
    exercise
        .ask(Blank::many(task, sends.iter().map(|send| cut.in_flight(&diagram, *send)).collect()));
    exercise.ask(Blank::yes_or_no("Is the cut consistent?", is_true, &why));
    Ok(Exercise { pictures: vec![picture(&diagram, &cuts, &sends)], watch, ..exercise })
}

fn solve(text: &str, topics: Topics<'_>) -> Result<Value> {
    let (diagram, cuts) = typed::read(text)?;
    if cuts.is_empty() {
        return Err(format!("This text has no cut. {}", typed::advice(&diagram)));
    }

    let mut consistent = Map::new();
    let mut in_flight = Map::new();
    for cut in cuts {
        consistent.insert(cut.name.clone(), cut.judge(&diagram, topics)?.is_true.into());
        in_flight.insert(cut.name.clone(), cut.crossing(&diagram, FORWARD).into());
    }
    Ok(json!({ "consistent": consistent, "in_flight": in_flight }))
}
