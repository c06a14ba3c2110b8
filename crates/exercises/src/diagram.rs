//! A space-time diagram, and its notation: `A: s1 e r2` sends message 1, has a local event, and
//! receives message 2.

use crate::Result;
use crate::dice::Dice;
use crate::notation::{self, Row};
use crate::picture::{self, Arrow, Cell, Lanes};
use crate::run::Run;
use crate::words::joined;
use engine::sim::Intervention;

/// As many as the lesson's clocks run with.
const PROCESSES_MAX: usize = 6;
const EVENTS_MAX: usize = 40;

pub struct Diagram {
    pub names: Vec<String>,
    /// By column, so that every event comes after its causes.
    pub events: Vec<Event>,
}

pub struct Event {
    /// "B2" for the second event of B.
    pub name: String,
    pub lane: usize,
    /// One more than that of its latest cause.
    pub column: usize,
    pub kind: Kind,
    /// The index of the event before it in its process.
    pub previous: Option<usize>,
    /// The index of the event whose message it receives.
    pub sender: Option<usize>,
}

/// What happens, with the name of the message.
#[derive(Clone, PartialEq, Eq)]
pub enum Kind {
    Local,
    Send(String),
    Receive(String),
}

/// Finds the event that a message leaves from, among those that have a column so far.
type Origin = fn(&Diagram, &str) -> Option<usize>;

pub fn send_of(diagram: &Diagram, message: &str) -> Option<usize> {
    diagram
        .events
        .iter()
        .position(|event| matches!(&event.kind, Kind::Send(sent) if sent == message))
}

impl Diagram {
    pub fn read(text: &str) -> Result<Self> {
        Diagram::of_rows(&notation::rows(text)?)
    }

    pub fn of_rows(rows: &[Row<'_>]) -> Result<Self> {
        let scripts = rows.iter().map(read_events).collect::<Result<Vec<_>>>()?;
        check_messages(rows, &scripts)?;
        Diagram::lay_out(rows, &scripts, send_of)
    }

    /// Puts each row's events into columns. Here a message may have several receivers.
    pub fn lay_out(rows: &[Row<'_>], scripts: &[Vec<Kind>], origin: Origin) -> Result<Self> {
        if !(2..=PROCESSES_MAX).contains(&rows.len()) {
            let count = rows.len();
            return Err(format!(
                "Give 2 to {PROCESSES_MAX} processes, one on a line, not {count}."
            ));
        }
        let count = scripts.iter().map(Vec::len).sum();
        if !(2..=EVENTS_MAX).contains(&count) {
            return Err(format!("Give 2 to {EVENTS_MAX} events, not {count}."));
        }

        let names = rows.iter().map(|row| row.name.to_owned()).collect();
        let mut diagram = Diagram { names, events: Vec::new() };
        for column in 0..count {
            let lanes = scripts.iter().enumerate();
            let ready =
                lanes.filter_map(|(lane, script)| diagram.next_event(lane, script, column, origin));
            diagram.events.extend(Vec::from_iter(ready));
        }

        for (lane, script) in scripts.iter().enumerate() {
            if let Some(Kind::Receive(message)) = script.get(diagram.on(lane).count()) {
                return Err(rows[lane].error(format!(
                    "message {message} can’t arrive here: the receives wait for each other in a circle."
                )));
            }
        }
        Ok(diagram)
    }

    /// The next event of a process, unless it has none or waits for a message.
    fn next_event(
        &self,
        lane: usize,
        script: &[Kind],
        column: usize,
        origin: Origin,
    ) -> Option<Event> {
        let done = self.on(lane).count();
        let kind = script.get(done)?.clone();
        let sender = match &kind {
            Kind::Receive(message) => Some(origin(self, message)?),
            _ => None,
        };

        let process = &self.names[lane];
        let dot = if process.ends_with(|sign: char| sign.is_ascii_digit()) { "." } else { "" };
        let name = format!("{process}{dot}{}", done + 1);
        Some(Event { name, lane, column, kind, previous: self.on(lane).last(), sender })
    }

    /// The indices of a process's events.
    pub fn on(&self, lane: usize) -> impl Iterator<Item = usize> {
        (0..self.events.len()).filter(move |index| self.events[*index].lane == lane)
    }

    pub fn columns(&self) -> usize {
        self.events.iter().map(|event| event.column + 1).max().unwrap_or(0)
    }

    /// The events of a column, with their indices.
    pub fn at(&self, column: usize) -> impl Iterator<Item = (usize, &Event)> {
        self.events.iter().enumerate().filter(move |(_, event)| event.column == column)
    }

    /// Times the message that a run has just sent for an event, so that it reaches a process in the
    /// column of its receive. Without one it stays in flight.
    pub fn time_arrival(&self, run: &mut Run, send: usize, to: usize) -> Result {
        let Event { lane, column, .. } = self.events[send];
        let message = run.newest(lane, to)?;
        match self.events.iter().find(|event| event.sender == Some(send) && event.lane == to) {
            Some(receive) => run.arrive_after(message, receive.column - column),
            None => run.intervene(Intervention::Hold(message)),
        }
    }

    /// The event that receives this one's message.
    pub fn receiver(&self, send: usize) -> Option<&Event> {
        self.events.iter().find(|event| event.sender == Some(send))
    }

    /// Moves events to later columns, each process at its own pace, so that a column is no Lamport
    /// timestamp. The events keep their indices.
    pub fn stagger(&mut self) {
        for index in 0..self.events.len() {
            let Event { lane, previous, sender, .. } = self.events[index];
            let causes = previous.into_iter().chain(sender);
            let earliest = causes.map(|cause| self.events[cause].column + 1).max();
            self.events[index].column =
                earliest.unwrap_or(0) + usize::from((index + lane) % 5 == 2);
        }
    }

    /// The picture, with a cell and a note for each event.
    pub fn lanes(&self, mut label: impl FnMut(usize, &Event) -> (Cell, String)) -> Lanes {
        let mut lanes = Lanes { names: self.names.clone(), ..Lanes::default() };
        for (index, event) in self.events.iter().enumerate() {
            let Event { lane, column, sender, .. } = *event;
            let (cell, note) = label(index, event);
            lanes.events.push(picture::Event { lane, column, span: 1, cell, note });

            let arrow = |from| Arrow { from, to: index, label: String::new(), is_dashed: false };
            lanes.arrows.extend(sender.map(arrow));
        }
        lanes
    }
}

pub fn read_events(row: &Row<'_>) -> Result<Vec<Kind>> {
    let mut kinds = Vec::new();
    let mut items = row.items().into_iter();
    while let Some(item) = items.next() {
        let mut word = item.to_lowercase();
        // "send m1"
        if SENDS.iter().chain(&RECEIVES).any(|verb| *verb == word) {
            word += items.next().unwrap_or_default();
        }

        let kind = read_event(&word.to_lowercase().replace(['(', ')', '_', ' '], ""));
        kinds.push(kind.ok_or_else(|| {
            row.error(format!("“{item}” is no event. Write s1 to send, r1 to receive, or e."))
        })?);
    }
    Ok(kinds)
}

const SENDS: [&str; 2] = ["send", "s"];
const RECEIVES: [&str; 5] = ["receive", "recv", "rcv", "rec", "r"];
const LOCALS: [&str; 6] = ["e", "event", "l", "local", "i", "internal"];

fn read_event(word: &str) -> Option<Kind> {
    let message = |verbs: &[&str]| {
        let name = verbs.iter().find_map(|verb| word.strip_prefix(verb))?;
        match name.trim_start_matches('m').parse::<u16>() {
            Ok(number) => Some(number.to_string()),
            Err(_) => matches!(name.as_bytes(), [b'a'..=b'z']).then(|| name.to_owned()),
        }
    };

    if LOCALS.contains(&word.trim_end_matches(|sign: char| sign.is_ascii_digit())) {
        return Some(Kind::Local);
    }
    message(&SENDS).map(Kind::Send).or_else(|| message(&RECEIVES).map(Kind::Receive))
}

pub fn check_messages(rows: &[Row<'_>], scripts: &[Vec<Kind>]) -> Result {
    let mut seen = Vec::new();
    for (row, script) in rows.iter().zip(scripts) {
        for kind in script {
            let (Kind::Send(message) | Kind::Receive(message)) = kind else { continue };
            let send = Kind::Send(message.clone());
            let fail = |what: &str| Err(row.error(format!("message {message} {what}")));

            if seen.contains(&kind) {
                let verb = if *kind == send { "sent" } else { "received" };
                return fail(&format!("is {verb} twice. Each has one send and one receive."));
            }
            if !scripts.iter().any(|script| script.contains(&send)) {
                return fail("is received, but nobody sends it.");
            }
            if *kind != send && script.contains(&send) {
                return fail("goes from a process to itself. Write both events as e.");
            }
            seen.push(kind);
        }
    }
    Ok(())
}

/// The text of a diagram in which every message arrives, and every process has an event.
pub fn random(dice: &mut Dice, processes: usize, messages: usize, locals: usize) -> Result<String> {
    dice.until(|dice| {
        let mut scripts = vec![Vec::new(); processes];
        let mut to_do = dice.shuffled((0..messages + locals).map(|index| index < messages));
        let mut flying: Vec<(usize, usize)> = Vec::new();
        let mut sent = 0;

        while !(to_do.is_empty() && flying.is_empty()) {
            let lane = dice.below(processes);
            if !flying.is_empty() && (to_do.is_empty() || dice.percent(50)) {
                let (to, message) = flying.remove(dice.below(flying.len()));
                scripts[to].push(format!("r{message}"));
            } else if to_do.pop() == Some(true) {
                sent += 1;
                scripts[lane].push(format!("s{sent}"));
                flying.push(((lane + 1 + dice.below(processes - 1)) % processes, sent));
            } else {
                scripts[lane].push("e".to_owned());
            }
        }

        Ok(scripts.iter().all(|script| !script.is_empty()).then(|| write(&scripts)))
    })
}

/// The text of processes A, B, and so on.
pub fn write(scripts: &[Vec<String>]) -> String {
    joined(('A'..).zip(scripts).map(|(name, all)| format!("{name}: {}", all.join(" "))), "\n")
}
