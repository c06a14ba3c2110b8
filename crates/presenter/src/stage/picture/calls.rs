//! The callers of a picture: who asked a node for what, and what the answer was.

use super::Key;
use crate::stage::card::shortened;
use crate::stage::geometry::{Area, Point};
use crate::stage::room::Room;
use engine::sim::{
    Access, Argument, Choice, CommandSpec, Event, Exhibit, ExhibitKind, Figure, History,
    Intervention, NodeId, Operation, Outcome, RoleKind, Timeline, Tone, World,
};
use lessons::typeset::text_width;
use scenario::customers::duration_ms;
use scenario::export::returns_value;

/// How long an answer stays, in virtual microseconds.
const ANSWER_STAYS_US: u64 = 3_000_000;
/// How many of the last operations are looked at.
const OPERATIONS_MAX: usize = 64;
/// How many of the last operations keep their answers: enough to set a read beside a write.
const ANSWERS_MAX: usize = 2;
/// The length of a bubble's tail.
const STEM: f32 = 9.0;
/// The room that other words leave around a bubble.
const AIR: f32 = 5.0;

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

pub(super) fn paint_calls(key: &Key, timeline: &Timeline, room: &mut Room) -> Vec<CallPicture> {
    // Lanes of time show a request and its answer themselves.
    if key.arranged.has_lanes() && !key.arranged.has_rows() {
        return Vec::new();
    }

    let world = timeline.clock().world();
    let mut shown = Vec::new();
    let mut nodes = Vec::new();
    for (number, operation) in world.operations().iter().enumerate().rev().take(OPERATIONS_MAX) {
        if nodes.contains(&operation.node) {
            continue;
        }
        nodes.push(operation.node);

        let is_over = operation.done.as_ref().is_some_and(|(done_us, _)| {
            world.now_us() > done_us + ANSWER_STAYS_US
                || number + ANSWERS_MAX < world.operations().len()
        });
        if !is_over {
            shown.extend(operated(key, timeline, number, operation));
        }
    }

    // Only clients that ask by themselves make a history longer than the list of operations.
    let history = history_of(key, timeline);
    if let Some(history) = history.filter(|it| it.calls.len() > world.operations().len()) {
        for node in key.arranged.nodes() {
            if shown.iter().all(|asked| asked.node != node) {
                shown.extend(unanswered(world, &history, node));
            }
        }
    }

    // The oldest first, so that a new bubble moves no other.
    shown.into_iter().rev().filter_map(|asked| paint_call(key, asked, room)).collect()
}

/// An operation of the run; `None` once it is done, if it has no answer to show.
fn operated(key: &Key, run: &Timeline, number: usize, operation: &Operation) -> Option<Asked> {
    let world = run.clock().world();
    let commands = world.algorithm().commands();
    let spec = commands.get(usize::from(operation.call.command))?;
    let has_history = key.run.scenario.entry().is_ok_and(|entry| entry.workload.is_some());
    let age_ms = world.account().and_then(|account| account.age_ms(operation.id));
    let mut told = match &operation.done {
        None if has_stepped_down(operation, run) => {
            ("open", "no answer: it stepped down".to_owned(), "")
        }
        None if is_stranded(operation, run) => ("open", "no answer".to_owned(), ""),
        None => ("open", "waiting…".to_owned(), ""),
        Some((_, Outcome::Refused(why))) => ("refused", "→ refused".to_owned(), *why),
        Some((_, Outcome::Done(number))) if let Some(value) = world.algorithm().answer(*number) => {
            ("done", format!("→ {value}"), "")
        }
        // Outside a history, the number may stand for anything, even for an error.
        Some(_) if !has_history => return None,
        Some((done_us, Outcome::Done(value))) if returns_value(spec, &commands) => {
            // Beside a newer value, it would look like a stale read.
            let is_change = |event: &Event| match event.choice() {
                Some(Choice::Command { call, .. }) => call.command != operation.call.command,
                _ => event.actor == Some(operation.node) && event.mark.is_some(),
            };
            let events = run.record().trace.events().rev();
            if events.take_while(|event| event.time_us > *done_us).any(|event| is_change(event)) {
                return None;
            }
            ("done", format!("→ {}", value_read(operation, *value, world)), "")
        }
        // The clients' row says it.
        Some(_) if key.arranged.clients_row().is_some() => return None,
        Some(_) => ("done", "→ ok".to_owned(), ""),
    };
    if let Some(age_ms) = age_ms.filter(|_| key.run.trimming.is_none()) {
        told = ("refused", format!("{}, {} old", told.1, duration_ms(age_ms)), "");
    }
    let question = question(spec, &operation.call.arguments);
    Some(Asked { node: operation.node, number, question, told })
}

/// What a read has returned: the display name of "x = 2" if there is one, or else "2".
fn value_read(read: &Operation, value: i64, world: &World) -> String {
    let number = value.to_string();
    let key = read.call.arguments.first();
    let named = key.map(|key| world.names().within(&format!("{key} = {number}")));
    named.filter(|named| !named.ends_with(&number)).unwrap_or(number)
}

/// Whether the leader of a term or a view has taken a request, and has become a follower since.
fn has_stepped_down(operation: &Operation, run: &Timeline) -> bool {
    let leads = |event: &Event| Some(event.role.as_ref()?.kind == RoleKind::Leader);
    let since = run.record().trace.events().rev();
    let since = since.take_while(|event| event.time_us >= operation.invoked_us);

    let mut has_followed = false;
    for event in since.filter(|event| event.actor == Some(operation.node)) {
        match event.choice() {
            Some(Choice::Command { id, .. }) if *id == operation.id => {
                return has_followed && event.epoch.is_some() && leads(event) == Some(true);
            }
            // What came before a crash counts, and not the role with which the node came back.
            Some(Choice::Crash(_)) => has_followed = false,
            _ => has_followed |= leads(event) == Some(false),
        }
    }
    false
}

/// Whether an open request may never be answered: its node has crashed since, or the system is waiting.
fn is_stranded(operation: &Operation, run: &Timeline) -> bool {
    let crash = Intervention::Do(Choice::Crash(operation.node));
    // While the run is paused, a crash has the same time as the request before it.
    let since = run.journal().iter().rev().take_while(|entry| match entry.what {
        Intervention::Do(Choice::Command { .. }) => entry.at.time_us > operation.invoked_us,
        _ => entry.at.time_us >= operation.invoked_us,
    });
    since.map(|entry| &entry.what).any(|what| *what == crash) || run.why_waiting().is_some()
}

/// The call that a node in trouble leaves open, from the lanes of a history that are named after it:
/// "node 1", "node 1, client 2".
fn unanswered(world: &World, history: &History, node: NodeId) -> Option<Asked> {
    let (name, role) = (world.names().full(node), world.algorithm().role(world, node)?);
    let call = history.calls.iter().rfind(|call| {
        let lane = history.processes.get(usize::from(call.process));
        lane.and_then(|lane| lane.split(',').next()) == Some(&name)
    })?;
    if call.returned.is_some() || role.tone != Tone::Bad {
        return None;
    }

    let told = ("open", "no answer".to_owned(), "");
    let question = match call.access {
        Access::Write(value) => format!("write {value}"),
        Access::Read(_) => "read".to_owned(),
    };
    Some(Asked { node, number: usize::MAX - node.index(), question, told })
}

fn paint_call(key: &Key, asked: Asked, room: &mut Room) -> Option<CallPicture> {
    let Asked { node, number, question, told: (state, answer, why) } = asked;
    let names = key.arranged.names;
    let question = names.within(&question);
    let answer = names.within(&answer);
    let [question, answer] = [question, answer].map(|line| names.within(&line));
    let words = format!("Asked of {}: {question} {answer} {}", names.full(node), names.within(why));

    let is_wide = key.arranged.stage.right >= 560.0;
    let text = if is_wide { 14.0 } else { 12.0 };
    let height = 2.8 * text;
    let person = if is_wide && names.figure(node) != Figure::Person { 0.8 * height } else { 0.0 };
    let lines = [question, answer].map(|line| shortened(&line, text, 14.0 * text));
    // It keeps its size, and so its place, when the answer comes.
    let widths = [&lines[0], &lines[1], "→ refused"].map(|line| text_width(line, text));
    let width = widths.into_iter().fold(0.0, f32::max) + 14.0;

    let body = key.arranged.taken(key.arranged.place(node));
    let mut bubble = room.take_beside(body, (width + person, height), STEM)?;
    let at = bubble.middle();
    room.take(bubble.grown(AIR, AIR));
    // The caller stands on the far side.
    let caller = if at.x > body.right {
        bubble.right -= person;
        bubble.right + person * 0.55
    } else {
        bubble.left += person;
        bubble.left - person * 0.55
    };
    let foot = body.nearest(bubble.middle());
    // A tail may be long, and no label is to lie under it.
    let ends = [foot, bubble.nearest(foot)].map(|end| Area::around(end, STEM, STEM));
    room.pieces.push(ends[0].joined(&ends[1]));
    Some(CallPicture {
        number,
        bubble,
        text,
        person: (person > 0.0).then_some(Point::new(caller, at.y)),
        stem: (bubble.grown(-1.5, -1.5).nearest(foot), foot),
        lines,
        state,
        words: words.trim_end().to_owned(),
    })
}

/// "write x = 1", "transfer(2, 40)", "who leads".
fn question(spec: &CommandSpec, arguments: &[Argument]) -> String {
    let name = spec.name.replace('-', " ");
    let values: Vec<String> = arguments.iter().map(Argument::to_string).collect();
    match spec.arguments {
        [] => name,
        [_] | [_, ("value", _)] => format!("{name} {}", values.join(" = ")),
        [("value", _), _] => {
            format!("{name} {}", Vec::from_iter(values.into_iter().rev()).join(" = "))
        }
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
