//! The conditions of a story: that something has happened, or that a run shows something now.

use crate::goal::{self, Condition, Goal};
use crate::source::fields::Value;
use crate::source::mistake::Mistake;
use crate::source::tour::{STEP_US, play};
use crate::story::matched;
use engine::sim::{Exhibit, Layout, NodeId, Outcome, Status, Timeline, World};
use std::cell::RefCell;

/// The first words of the names of readings.
const KINDS: [&str; 6] = ["node", "answer", "message", "headline", "drawn", "row"];

/// A condition as its author has written it.
#[derive(Clone, Debug)]
pub struct Check {
    /// As it stands in the file.
    pub text: String,
    is_denied: bool,
    what: What,
    place: Mistake,
}

#[derive(Clone, Debug)]
enum What {
    /// A condition of a goal has come true, in this step or at any time, and if so exactly how often.
    Happened { condition: String, is_ever: bool, times: Option<usize> },
    /// A reading of this name fits this pattern.
    Reads(String, String),
}

impl Check {
    /// One condition, or a list of them.
    pub fn all(value: Value<'_>, world: &World) -> Result<Vec<Check>, Mistake> {
        let place = value.mistake("");
        let texts = value.texts("a condition, or a list of them")?;
        texts.into_iter().map(|(text, _)| Check::of(text, place.clone(), world)).collect()
    }

    fn of(text: String, place: Mistake, world: &World) -> Result<Check, Mistake> {
        let fail = |says: String| Mistake { says, ..place.clone() };
        let plain = text.strip_prefix("not ");
        let rest = plain.unwrap_or(&text);

        let what = if let Some((name, pattern)) = rest.split_once(" = ") {
            if !KINDS.contains(&kind(name)) {
                let kinds = KINDS.join(", ");
                return Err(fail(format!("the name of a reading begins with one of: {kinds}.")));
            }
            What::Reads(name.to_owned(), pattern.to_owned())
        } else {
            let ever = rest.strip_prefix("ever ");
            let rest = ever.unwrap_or(rest);
            let counted = rest.split_once(" times ");
            let counted = counted.and_then(|(times, rest)| Some((times.parse().ok()?, rest)));
            let condition = Condition::of(counted.map_or(rest, |(_, rest)| rest));
            What::Happened {
                condition: condition.checked(world.algorithm(), world.nodes()).map_err(fail)?,
                is_ever: ever.is_some(),
                times: counted.map(|(times, _)| times),
            }
        };
        Ok(Check { is_denied: plain.is_some(), what, text, place })
    }

    /// Whether it is true now, in a step that has begun at `since_us`.
    pub fn holds(&self, run: &Timeline, since_us: u64) -> bool {
        self.true_since_us(run, since_us).is_some()
    }

    /// When it has come true, as far as the run records that; otherwise the present.
    fn true_since_us(&self, run: &Timeline, since_us: u64) -> Option<u64> {
        let now_us = run.now_us();
        let found_us = match &self.what {
            What::Happened { condition, is_ever, times } => {
                let since_us = if *is_ever { 0 } else { since_us };
                if let Some(times) = times {
                    let all = goal::occurrences(condition, run, since_us);
                    (all.len() == *times).then(|| all.last().map_or(now_us, |last| last.time_us))
                } else {
                    let goal = Goal { steps: vec![condition.clone()], ..Goal::default() };
                    goal.progress(run, since_us).reached_us
                }
            }
            What::Reads(name, pattern) => {
                let fits = |value: &String| matched(pattern, value).is_some();
                values(run, name).iter().any(fits).then_some(now_us)
            }
        };
        if self.is_denied { found_us.is_none().then_some(now_us) } else { found_us }
    }

    /// The first moment within these bounds at which it is true. The run is left anywhere.
    pub fn first_us(
        &self,
        run: &mut Timeline,
        since_us: u64,
        (from_us, until_us): (u64, u64),
    ) -> Result<u64, Mistake> {
        let fail = |says: String| Mistake { says, ..self.place.clone() };
        play(run, from_us).map_err(fail)?;
        loop {
            if let Some(time_us) = self.true_since_us(run, since_us) {
                return Ok(time_us.max(from_us));
            }
            let now_us = run.now_us();
            if now_us >= until_us {
                return Err(self.mistake("never comes true in this step", run));
            }
            let next_us = match (&self.what, run.next_us()) {
                (What::Happened { times: None, .. }, Some(next_us)) => next_us + STEP_US,
                (_, next_us) => next_us.unwrap_or(until_us),
            };
            play(run, next_us.clamp(now_us + 1, until_us)).map_err(fail)?;
        }
    }

    /// The complaint that it `is` so, with what the run shows instead.
    pub fn mistake(&self, is: &str, run: &Timeline) -> Mistake {
        let instead = match &self.what {
            What::Reads(name, _) => format!(" The run has: {}.", values(run, name).join("; ")),
            What::Happened { .. } => String::new(),
        };
        Mistake { says: format!("“{}” {is}.{instead}", self.text), ..self.place.clone() }
    }
}

fn kind(name: &str) -> &str {
    name.split(' ').next().unwrap_or_default()
}

fn values(run: &Timeline, name: &str) -> Vec<String> {
    let all = readings_of(run, kind(name)).into_iter();
    all.filter(|(own, _)| own == name).map(|(_, value)| value).collect()
}

/// All that a condition can read in a run at its present moment: each name with its value.
pub fn readings(run: &Timeline) -> Vec<(String, String)> {
    KINDS.iter().flat_map(|kind| readings_of(run, kind)).collect()
}

fn readings_of(run: &Timeline, kind: &str) -> Vec<(String, String)> {
    let world = run.clock().world();
    let algorithm = world.algorithm();
    let trace = &run.record().trace;
    let named = |value: String| (kind.to_owned(), value);
    // A crowd has too many nodes and messages to read one by one.
    let is_few = !Layout::is_crowd(world.nodes());

    match kind {
        "node" if is_few => (0..world.nodes()).flat_map(|id| of_node(world, NodeId(id))).collect(),
        "message" if is_few => Vec::from_iter(world.in_flight().map(|flight| {
            let label = world.names().within(&algorithm.label(&*flight.payload));
            named(format!("{}>{} {label}", flight.id.from, flight.id.to))
        })),
        "answer" => Vec::from_iter((1..).zip(world.operations()).map(|(number, request)| {
            let answer = match &request.done {
                Some((_, Outcome::Done(value))) => value.to_string(),
                Some((_, Outcome::Refused(why))) => format!("refused: {why}"),
                None => "waiting".to_owned(),
            };
            (format!("answer {number}"), answer)
        })),
        "headline" => {
            let headline = algorithm.scene(world, trace, run.now_us()).headline;
            Vec::from_iter(headline.map(|headline| named(headline.says)))
        }
        "drawn" => {
            let texts = RefCell::new(Vec::new());
            algorithm.scene(world, trace, run.now_us()).for_each_text(&|text| {
                if !text.is_empty() && !texts.borrow().contains(text) {
                    texts.borrow_mut().push(text.clone());
                }
            });
            texts.into_inner().into_iter().map(named).collect()
        }
        "row" => algorithm.exhibits(world, trace).iter().flat_map(of_table).collect(),
        _ => Vec::new(),
    }
}

fn of_node(world: &World, node: NodeId) -> Vec<(String, String)> {
    let view = world.algorithm().view(world, node);
    let role = match world.status(node) {
        Status::Up => world.algorithm().role(world, node).unwrap_or_default().label.into_owned(),
        Status::Paused => "paused".to_owned(),
        Status::Down => "crashed".to_owned(),
    };
    let fields = view.fields.into_iter().map(|field| (field.name, field.value));
    let all = [("role", role), ("badge", view.badge)].into_iter().chain(fields);
    all.map(|(name, value)| (format!("node {node} {name}"), value)).collect()
}

fn of_table(exhibit: &Exhibit) -> Vec<(String, String)> {
    let Exhibit::Ledger(table) = exhibit else { return Vec::new() };
    Vec::from_iter(table.rows.iter().map(|row| {
        let cells = Vec::from_iter(row.cells.iter().map(|cell| cell.text.as_str()));
        (format!("row {}", row.label), cells.join(" | "))
    }))
}
