//! The callers of a picture: who asked a node for what, and what the answer was.

use super::Key;
use crate::stage::card::{shortened, text_width};
use crate::stage::geometry::{Area, Point};
use engine::sim::scene::Board;
use engine::sim::{
    Access, Argument, CommandSpec, Exhibit, ExhibitKind, Figure, History, NodeId, Operation,
    Outcome, Timeline, Tone, World,
};
use scenario::export::returns_value;

/// How long an answer stays, in virtual microseconds.
const ANSWER_STAYS_US: u64 = 3_000_000;
/// How many of the last operations are looked at.
const OPERATIONS_MAX: usize = 64;

/// The last operation that a node was asked for.
#[derive(Clone, PartialEq, Debug)]
pub struct CallPicture {
    /// Tells it from the others: its position among the run's operations, if it is one.
    pub number: usize,
    /// The bubble.
    pub bubble: Area,
    /// Font size of its text.
    pub text: f32,
    /// The middle of the caller. `None` if the node is a person itself, or there is no room.
    pub person: Option<Point>,
    /// The tail of the bubble: from its edge to the node.
    pub stem: (Point, Point),
    /// What was asked, and what was answered.
    pub lines: [String; 2],
    /// `data-state`.
    pub state: &'static str,
    /// All of it, with the reason for a refusal.
    pub words: String,
}

/// What a client has asked a node, and what it was told.
struct Asked {
    node: NodeId,
    number: usize,
    question: String,
    /// `data-state`, the answer, and the reason for a refusal.
    told: (&'static str, String, &'static str),
}

pub(super) fn paint_calls(key: &Key, timeline: &Timeline) -> Vec<CallPicture> {
    let world = timeline.clock().world();
    let mut calls: Vec<CallPicture> = Vec::new();
    // A node has room for one bubble, which goes to the first that claims it.
    let mut add = |asked: Asked| {
        let room = key.arranged.bubbles.get(asked.node.index()).copied().flatten();
        let room = room.filter(|room| !calls.iter().any(|call| call.bubble.meets(room)));
        calls.extend(room.map(|room| paint_call(key, asked, room)));
    };
    let mut nodes = Vec::new();
    for (number, operation) in world.operations().iter().enumerate().rev().take(OPERATIONS_MAX) {
        let is_old = |(done_us, _): &(u64, Outcome)| world.now_us() > done_us + ANSWER_STAYS_US;
        if nodes.contains(&operation.node) {
            continue;
        }
        nodes.push(operation.node);
        // Lanes show a request that was done as an event, and a caller would hide their ends.
        let is_on_lane = key.arranged.staging.board == Board::Across
            && matches!(operation.done, Some((_, Outcome::Done(_))));
        if !is_on_lane && !operation.done.as_ref().is_some_and(is_old) {
            operated(key, world, number, operation).into_iter().for_each(&mut add);
        }
    }
    // Only clients that ask by themselves make a history longer than the list of operations.
    let history = history_of(key, timeline);
    if let Some(history) = history.filter(|it| it.calls.len() > world.operations().len()) {
        (0..world.nodes()).filter_map(|node| noted(world, &history, NodeId(node))).for_each(add);
    }
    calls
}

/// An operation of the run.
fn operated(key: &Key, world: &World, number: usize, operation: &Operation) -> Option<Asked> {
    let commands = world.algorithm().commands();
    let spec = commands.get(usize::from(operation.call.command))?;
    let has_history = key.run.scenario.entry().is_ok_and(|entry| entry.workload.is_some());
    let told = match &operation.done {
        None => ("open", "waiting…".to_owned(), ""),
        Some((_, Outcome::Refused(why))) => ("refused", "→ refused".to_owned(), *why),
        Some((_, Outcome::Done(number))) if let Some(value) = world.algorithm().answer(*number) => {
            ("done", format!("→ {value}"), "")
        }
        // Outside a history, the number may stand for anything, even for an error.
        Some(_) if !has_history => ("done", "→ done".to_owned(), ""),
        Some((_, Outcome::Done(value))) if returns_value(spec, &commands) => {
            ("done", format!("→ {value}"), "")
        }
        Some(_) => ("done", "→ ok".to_owned(), ""),
    };
    let question = question(spec, &operation.call.arguments);
    Some(Asked { node: operation.node, number, question, told })
}

/// The last call on the lanes of a history that are named after a node: "node 1", "node 1, client 2".
fn noted(world: &World, history: &History, node: NodeId) -> Option<Asked> {
    let (name, role) = (world.names().full(node), world.algorithm().role(world, node)?);
    let call = history.calls.iter().rfind(|call| {
        let lane = history.processes.get(usize::from(call.process));
        lane.and_then(|lane| lane.split(',').next()) == Some(&name)
    })?;
    let told = match (call.returned, call.read()) {
        (None, _) if role.tone == Tone::Bad => ("open", "no answer".to_owned(), ""),
        (None, _) => ("open", "waiting…".to_owned(), ""),
        // A history leaves out calls that came to nothing, so this one may not be the last.
        _ if role.tone == Tone::Bad => return None,
        (_, Some(value)) => ("done", format!("→ {value}"), ""),
        (_, None) => ("done", "→ ok".to_owned(), ""),
    };
    let question = match call.access {
        Access::Write(value) => format!("write {value}"),
        Access::Read(_) => "read".to_owned(),
    };
    Some(Asked { node, number: usize::MAX - node.index(), question, told })
}

fn paint_call(key: &Key, asked: Asked, room: Area) -> CallPicture {
    let Asked { node, number, question, told: (state, answer, why) } = asked;
    let (names, body) = (key.arranged.names, key.arranged.addressed(node, room));
    let words = format!("Asked of {}: {question} {answer} {}", names.full(node), names.within(why));
    let is_person = names.figure(node) == Figure::Person;
    let person = if is_person || room.width() < 100.0 { 0.0 } else { room.height() * 0.8 };
    let text = if room.height() > 40.0 { 14.0 } else { 12.0 };
    let lines = [question, answer].map(|line| shortened(&line, text, room.width() - person - 10.0));
    let width = text_width(&lines[0], text).max(text_width("→ refused", text)) + 16.0;
    let width = (width + person).min(room.width());
    // As near to the node as its room allows, with the caller on the far side.
    let at = room.grown(-width / 2.0, -room.height() / 2.0).nearest(body.middle());
    let mut bubble = Area::around(at, width, room.height());
    let caller = if at.x > body.right {
        bubble.right -= person;
        bubble.right + person * 0.55
    } else {
        bubble.left += person;
        bubble.left - person * 0.55
    };
    let foot = body.nearest(bubble.middle());
    CallPicture {
        number,
        bubble,
        text,
        person: (person > 0.0).then_some(Point::new(caller, at.y)),
        stem: (bubble.grown(-1.5, -1.5).nearest(foot), foot),
        lines,
        state,
        words: words.trim_end().to_owned(),
    }
}

/// "write x = 1", "transfer(2, 40)", "who leads".
fn question(spec: &CommandSpec, arguments: &[Argument]) -> String {
    let name = spec.name.replace('-', " ");
    let values: Vec<String> = arguments.iter().map(Argument::to_string).collect();
    match spec.arguments {
        [] => name,
        [_] | [_, ("value", _)] => format!("{name} {}", values.join(" = ")),
        _ => format!("{name}({})", values.join(", ")),
    }
}

/// The history that a run's algorithm shows. A topic without histories builds no exhibit to find out.
fn history_of(key: &Key, timeline: &Timeline) -> Option<History> {
    if !key.run.scenario.topic.exhibits.contains(&ExhibitKind::History) {
        return None;
    }
    let world = timeline.clock().world();
    let exhibits = world.algorithm().exhibits(world, &timeline.record().trace);
    exhibits.into_iter().find_map(|exhibit| match exhibit {
        Exhibit::History(view) => Some(view.history),
        _ => None,
    })
}
