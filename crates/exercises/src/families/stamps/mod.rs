//! Lamport timestamps, vectors, and concurrent events in a diagram. The stamps are read off the nodes of
//! the lesson's clocks, which play it, unless it has an event that they lack.

mod blanks;

use crate::blank::Blank;
use crate::diagram::{self, Diagram, Event, Kind};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::picture::{Cell, Picture};
use crate::run::{HOP_MS, Run, cast};
use crate::words::joined;
use crate::{Exercise, Family, Notation, Result, Topics, Watch};
use engine::sim::{Argument, Choice, Tone};
use serde_json::{Value, json};

pub static FAMILY: Family = Family {
    id: "stamps",
    title: "Logical clocks",
    about: "Give the events of a diagram their timestamps and vectors, and find the concurrent ones.",
    lessons: &["11-vector-clocks"],
    topics: &[11],
    levels: 3,
    revision: 1,
    notation: Some(Notation {
        example: "A: s1 e r2\nB: r1 s2",
        help: "One process on a line. s1 sends message 1, r1 receives it, and e is a local event. Or name the events, “P1: a b c”, and add a line of messages, “b -> d, f -> c”. Up to 6 processes and 40 events.",
        questions: &[
            ("vectors", "Vectors"),
            ("lamport", "Lamport timestamps"),
            ("concurrent", "Concurrent events"),
        ],
        solve,
        ambiguities: |_| Vec::new(),
    }),
    generate,
    pose,
};

const CONVENTIONS: &str =
    "Clocks start at 0. Every event ticks by 1, sends and receives included. Arrows are messages.";
/// With more, a diagram is taller than a phone.
const GENERATED_COLUMNS_MAX: usize = 8;

fn generate(level: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    let (questions, processes, messages): (&[&str], _, _) = match level {
        1 => (&["last-lamport", "last-vector", "last-vector"], 3, 2),
        2 => (&["lamport", "vectors", "vectors"], 3, 3),
        _ => (&["vectors", "concurrent"], dice.one_of(&[3, 4]), 5),
    };

    let text = dice.until(|dice| {
        let text = diagram::random(dice, processes, messages, 2)?;
        let events = read(&text)?.events;
        let fits = events.iter().all(|event| event.column < GENERATED_COLUMNS_MAX);
        let ends_in_merge =
            events.last().is_some_and(|last| last.sender.and(last.previous).is_some());
        let is_hard_enough = level < 3 || has_relay(&events);
        Ok((fits && ends_in_merge && is_hard_enough).then_some(text))
    })?;
    Ok((dice.one_of(questions), text))
}

/// Whether the middle event is ordered with another only by way of a third process.
fn has_relay(events: &[Event]) -> bool {
    let middle = events.len() / 2;
    (0..events.len())
        .any(|other| fewest_messages(events, other.min(middle), other.max(middle)) > Some(1))
}

/// On a path from one event to another, if there is one.
fn fewest_messages(events: &[Event], from: usize, to: usize) -> Option<usize> {
    if from == to {
        return Some(0);
    }
    let along_lane =
        events[to].previous.and_then(|previous| fewest_messages(events, from, previous));
    let by_message = events[to].sender.and_then(|sender| fewest_messages(events, from, sender));
    along_lane.into_iter().chain(by_message.map(|messages| messages + 1)).min()
}

fn read(text: &str) -> Result<Diagram> {
    let mut diagram = Diagram::read(text)?;
    diagram.stagger();
    Ok(diagram)
}

#[derive(Clone, Copy, PartialEq)]
enum Clock {
    Lamport,
    Vector,
}

/// A diagram, with what one kind of clock reads at each event. A Lamport timestamp has one entry.
struct Stamped {
    diagram: Diagram,
    clock: Clock,
    stamps: Vec<Vec<i64>>,
    watch: Option<Watch>,
}

fn play(text: &str, clock: Clock, topics: Topics<'_>) -> Result<Stamped> {
    let diagram = read(text)?;
    if !is_playable(&diagram) {
        return Ok(Stamped { stamps: count(&diagram, clock), diagram, clock, watch: None });
    }

    let params = [("events", 0), ("show_vectors", i64::from(clock == Clock::Vector))];
    let field = if clock == Clock::Vector { "V" } else { "C" };
    let mut run = Run::new(topics, "logical-clocks", diagram.names.len(), &params)?;

    let mut stamps = vec![Vec::new(); diagram.events.len()];
    let last_column = diagram.events.iter().map(|event| event.column).max().unwrap_or(0);
    for column in 0..=last_column {
        run.wait_ms(HOP_MS)?;
        for (index, event) in diagram.events.iter().enumerate() {
            if event.column == column {
                bring_about(&mut run, &diagram, index)?;
                stamps[index] = run.numbers(event.lane, field)?;
            }
        }
    }

    let watch = Some(run.watch(cast(diagram.names.iter().map(String::as_str)))?);
    Ok(Stamped { diagram, clock, stamps, watch })
}

/// An event of the lesson's nodes has one message at most: they can't multicast, or pass one on at once.
fn is_playable(diagram: &Diagram) -> bool {
    let mut events = diagram.events.iter().enumerate();
    events.all(|(index, event)| diagram.receivers(index).count() + event.sender.iter().count() <= 1)
}

/// The stamps of a diagram that has no run.
fn count(diagram: &Diagram, clock: Clock) -> Vec<Vec<i64>> {
    let mut stamps: Vec<Vec<i64>> = Vec::new();
    for event in &diagram.events {
        let (entries, own) = match clock {
            Clock::Lamport => (1, 0),
            Clock::Vector => (diagram.names.len(), event.lane),
        };
        let entry = |entry: usize| {
            let known =
                event.previous.iter().chain(&event.sender).map(|cause| stamps[*cause][entry]);
            known.max().unwrap_or(0) + i64::from(entry == own)
        };
        stamps.push((0..entries).map(entry).collect());
    }
    stamps
}

/// A receive needs nothing: its message was timed to arrive in its column.
fn bring_about(run: &mut Run, diagram: &Diagram, index: usize) -> Result {
    let event = &diagram.events[index];
    match event.kind {
        Kind::Receive(_) => Ok(()),
        Kind::Local => run.ask(event.lane, "event", &[]).map(drop),
        Kind::Send(_) => {
            let receiver = diagram.receivers(index).next();
            let to = receiver.map_or((event.lane + 1) % diagram.names.len(), |other| other.lane);
            run.ask(event.lane, "send", &[Argument::Number(to as i64)])?;

            let message = run.newest(event.lane, to)?;
            match receiver {
                Some(receiver) => run.arrive_after(message, receiver.column - event.column),
                None => run.choose(Choice::Drop(message)),
            }
        }
    }
}

fn pose(question: &str, text: &str, topics: Topics<'_>) -> Result<Exercise> {
    let play = |clock| play(text, clock, topics);
    match question {
        "lamport" => Ok(ask_for_stamps(play(Clock::Lamport)?, Asked::All)),
        "vectors" => Ok(ask_for_stamps(play(Clock::Vector)?, Asked::All)),
        "last-lamport" => Ok(ask_for_stamps(play(Clock::Lamport)?, Asked::Last)),
        "last-vector" => Ok(ask_for_stamps(play(Clock::Vector)?, Asked::Last)),
        "concurrent" => Ok(ask_for_concurrent(play(Clock::Vector)?)),
        _ => Err(unknown(question)),
    }
}

/// The events whose stamps are not given.
enum Asked {
    All,
    Last,
}

fn ask_for_stamps(stamped: Stamped, asked: Asked) -> Exercise {
    let Stamped { diagram, clock, stamps, .. } = &stamped;
    let last = diagram.events.len() - 1;
    let (first_asked, whom) = match asked {
        Asked::All => (0, "each event"),
        Asked::Last => (last, diagram.events[last].name.as_str()),
    };
    let task = match clock {
        Clock::Lamport => format!("Give {whom} its Lamport timestamp."),
        Clock::Vector => {
            format!("Give {whom} its vector, as [{}].", diagram.names.join(","))
        }
    };

    let mut exercise = Exercise::new(task, CONVENTIONS);
    let lanes = diagram.lanes(|index, event| {
        let cell = match clock {
            _ if index < first_asked => Cell::piece(joined(&stamps[index], ","), Tone::Follower),
            Clock::Lamport => Cell::Blank(exercise.ask(blanks::lamport(&stamped, index))),
            Clock::Vector => Cell::Blank(exercise.ask(blanks::vector(&stamped, index))),
        };
        (cell, event.name.clone())
    });
    Exercise { pictures: vec![Picture::Lanes(lanes)], watch: stamped.watch, ..exercise }
}

/// Asks about the event in the middle, which tends to have a past, a future, and events in neither.
fn ask_for_concurrent(stamped: Stamped) -> Exercise {
    let events = &stamped.diagram.events;
    let subject = events.len() / 2;
    let others = (0..events.len()).filter(|other| *other != subject);
    let claims = others.map(|other| blanks::concurrency(&stamped, subject, other)).collect();

    let task = format!("Which events are concurrent with {}?", events[subject].name);
    let conventions = "Arrows are messages. Concurrent is meant in the sense of happens-before.";
    let mut exercise = Exercise::new(&task, conventions);
    let blank = exercise.ask(Blank::many(task, claims));

    let lanes = stamped.diagram.lanes(|index, event| match index == subject {
        true => (Cell::piece(&event.name, Tone::Leader), String::new()),
        false => (Cell::Option(blank, index - usize::from(index > subject)), String::new()),
    });
    Exercise { pictures: vec![Picture::Lanes(lanes)], watch: stamped.watch, ..exercise }
}

fn solve(text: &str, topics: Topics<'_>) -> Result<Value> {
    let by_process = |clock, value: fn(&[i64]) -> Value| -> Result<Value> {
        let Stamped { diagram, stamps, .. } = play(text, clock, topics)?;
        let of_lane = |lane| Value::from_iter(diagram.on(lane).map(|event| value(&stamps[event])));
        Ok(diagram.names.iter().enumerate().map(|(lane, name)| (name, of_lane(lane))).collect())
    };
    Ok(json!({
        "lamport": by_process(Clock::Lamport, |stamp| json!(stamp[0]))?,
        "vectors": by_process(Clock::Vector, |stamp| json!(stamp))?,
    }))
}
