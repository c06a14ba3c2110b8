//! Cuts through a diagram. The lesson's bank plays the messages as payments, records its accounts
//! along the cut, and judges it.

mod markers;

use crate::blank::{Blank, Claim};
use crate::diagram::{self, Diagram, Kind};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::notation::{self, Row};
use crate::picture::{Cell, Picture};
use crate::run::{HOP_MS, Run, cast};
use crate::words::{and, joined};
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
        help: "One process on a line: s1 sends message 1, r1 receives it, and e is a local event. A cut counts each process’s events before it. Up to 6 processes, 40 events, and 4 cuts.",
        questions: &[("consistent", "Consistent cuts"), ("in-flight", "Messages in flight")],
        solve,
    }),
    generate,
    pose,
};

const CONVENTIONS: &str =
    "Arrows are messages. A cut crosses each lane where that process records its state.";
const CUTS_MAX: usize = 4;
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

        let (_, cuts) = read(&text)?;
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

/// A text without a cut gets one through the middle of each process.
fn read(text: &str) -> Result<(Diagram, Vec<Cut>)> {
    let is_cut = |row: &Row<'_>| row.name.get(..3).is_some_and(|it| it.eq_ignore_ascii_case("cut"));
    let (cuts, processes): (Vec<_>, Vec<_>) = notation::rows(text)?.into_iter().partition(is_cut);
    let diagram = Diagram::of_rows(&processes)?;
    if let Some(row) = cuts.get(CUTS_MAX) {
        return Err(row.error(format!("give at most {CUTS_MAX} cuts.")));
    }

    let mut cuts = cuts.iter().map(|row| Cut::read(row, &diagram)).collect::<Result<Vec<_>>>()?;
    if cuts.is_empty() {
        let halves = (0..processes.len()).map(|lane| diagram.on(lane).count().div_ceil(2));
        cuts.push(Cut::after("X", halves.collect(), &diagram));
    }
    Ok((diagram, cuts))
}

fn sends(diagram: &Diagram) -> impl Iterator<Item = usize> {
    (0..diagram.events.len()).filter(|index| matches!(diagram.events[*index].kind, Kind::Send(_)))
}

fn pay(run: &mut Run, diagram: &Diagram, send: usize, amount: i64) -> Result {
    let from = diagram.events[send].lane;
    let to = diagram.receiver(send).map_or((from + 1) % diagram.names.len(), |event| event.lane);
    run.ask(from, "transfer", &[Argument::Number(to as i64), Argument::Number(amount)])?;
    diagram.time_arrival(run, send, to)
}

impl Cut {
    fn read(row: &Row<'_>, diagram: &Diagram) -> Result<Self> {
        let items = row.items();
        if items.len() != diagram.names.len() {
            return Err(row.error(format!("give one number each for {}.", and(&diagram.names))));
        }
        let count =
            |(lane, item)| Ok(row.parse(item, 0..=diagram.on(lane).count() as i64)? as usize);
        let counts = items.into_iter().enumerate().map(count).collect::<Result<_>>()?;
        let name = row.name["cut".len()..].trim();
        Ok(Cut::after(if name.is_empty() { "X" } else { name }, counts, diagram))
    }

    fn after(name: &str, counts: Vec<usize>, diagram: &Diagram) -> Self {
        let column = |(lane, count)| {
            diagram.on(lane).take(count).last().map_or(0, |last| diagram.events[last].column + 1)
        };
        Cut { name: name.to_owned(), columns: counts.into_iter().enumerate().map(column).collect() }
    }

    fn sides(&self, diagram: &Diagram, send: usize) -> Sides {
        let is_before = |event: &diagram::Event| event.column < self.columns[event.lane];
        (is_before(&diagram.events[send]), diagram.receiver(send).is_some_and(is_before))
    }

    /// The names of the events whose messages cross it in this way.
    fn crossing<'a>(&self, diagram: &'a Diagram, way: Sides) -> Vec<&'a str> {
        let crossing = sends(diagram).filter(|send| self.sides(diagram, *send) == way);
        crossing.map(|send| diagram.events[send].name.as_str()).collect()
    }

    /// The claim that it is consistent.
    fn judge(&self, diagram: &Diagram, topics: Topics<'_>) -> Result<Claim> {
        let nodes = diagram.names.len();
        let amount = OPENING_BALANCE / sends(diagram).count().max(10) as i64;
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
    let (diagram, cuts) = read(text)?;
    let claims = cuts.iter().map(|cut| cut.judge(&diagram, topics)).collect::<Result<Vec<_>>>()?;
    let watch = claims[0].watch.clone();

    let task = "Which cuts are consistent?";
    let mut exercise = Exercise::new(task, CONVENTIONS);
    exercise.ask(Blank::many(task, claims));
    Ok(Exercise { pictures: vec![picture(&diagram, &cuts, &[])], watch, ..exercise })
}

fn ask_what_is_in_flight(text: &str, topics: Topics<'_>) -> Result<Exercise> {
    let (diagram, cuts) = read(text)?;
    let [cut] = &cuts[..] else { return Err("This question takes only one cut.".to_owned()) };
    let Claim { is_true, why, watch, .. } = cut.judge(&diagram, topics)?;
    let sends = Vec::from_iter(sends(&diagram));

    let task = format!("Pick the sends whose messages are in flight at cut {}.", cut.name);
    let mut exercise = Exercise::new(&task, CONVENTIONS);
    exercise
        .ask(Blank::many(task, sends.iter().map(|send| cut.in_flight(&diagram, *send)).collect()));
    exercise.ask(Blank::yes_or_no("Is the cut consistent?", is_true, &why));
    Ok(Exercise { pictures: vec![picture(&diagram, &cuts, &sends)], watch, ..exercise })
}

fn solve(text: &str, topics: Topics<'_>) -> Result<Value> {
    let (diagram, cuts) = read(text)?;
    let mut consistent = Map::new();
    let mut in_flight = Map::new();
    for cut in cuts {
        consistent.insert(cut.name.clone(), cut.judge(&diagram, topics)?.is_true.into());
        in_flight.insert(cut.name.clone(), cut.crossing(&diagram, FORWARD).into());
    }
    Ok(json!({ "consistent": consistent, "in_flight": in_flight }))
}
