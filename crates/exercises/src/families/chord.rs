//! A node's fingers and a lookup's route, both read off the lesson's Chord.

use crate::blank::{Blank, Order, Quantity};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::notation::{self, named};
use crate::picture::{Cell, Picture, Ring, Table};
use crate::run::{HOP_MS, Run};
use crate::words::{and, joined};
use crate::{Exercise, Family, Result, Topics};
use engine::sim::{Argument, Tone};

pub static FAMILY: Family = Family {
    id: "chord",
    title: "Chord’s fingers",
    about: "Fill in a finger table, and follow a lookup around the ring.",
    lessons: &["05-consistent-hashing/chord"],
    topics: &[106],
    levels: 3,
    revision: 1,
    notation: None,
    generate,
    pose,
};

const FINGERS: &str = "Finger i of node n is the successor of n + 2^(i − 1).";
const ROUTES: &str =
    "Forwarding ends at the last node strictly before the key. You may add the key’s owner.";

fn generate(level: u8, dice: &mut Dice, topics: Topics<'_>) -> Result<Generated> {
    let (question, bits, nodes) = match level {
        1 => ("fingers", 4, 6),
        2 => ("fingers-and-route", 5, 8),
        _ => ("route", 6, 10),
    };
    let size = 1 << bits;

    dice.until(|dice| {
        let mut ids = dice.shuffled(0..size)[..nodes].to_vec();
        ids.sort_unstable();
        let from = dice.one_of(&ids);
        let key = (from + dice.between(size / 3, size - 1)) % size;
        let text = format!("Bits: {bits}\nNodes: {}\nFrom: {from}\nKey: {key}", joined(&ids, " "));

        let (lookup, _) = Lookup::play(&text, topics)?;
        let hops = lookup.route.len() - 1;
        let is_long = hops >= usize::from(level) || (hops == 2 && dice.percent(25));
        Ok((is_long && lookup.owner() != lookup.route[0]).then_some((question, text)))
    })
}

#[derive(Clone)]
struct Lookup {
    size: i64,
    /// Rising. A node goes by its index here.
    ids: Vec<i64>,
    fingers: Vec<Vec<i64>>,
    key: i64,
    /// From the origin to the key's predecessor.
    route: Vec<usize>,
}

impl Lookup {
    fn play(text: &str, topics: Topics<'_>) -> Result<(Self, Run)> {
        let rows = notation::rows(text)?;
        let bits = named(&rows, "Bits")?.number(3..=8)?;
        let size = 1 << bits;
        let ids = named(&rows, "Nodes")?.numbers(2..=12, 0..=size - 1)?;
        if !ids.is_sorted_by(i64::lt) {
            return Err("List each node once, in rising order.".to_owned());
        }
        let key = named(&rows, "Key")?.number(0..=size - 1)?;
        let from = named(&rows, "From")?.number(0..=size - 1)?;
        let origin = ids.binary_search(&from).map_err(|_| format!("No node is at {from}."))?;

        let names = Vec::from_iter((1..=ids.len()).map(|place| format!("id_{place}")));
        let mut params =
            vec![("bits", bits), ("spare", 0), ("stabilize_ms", 0), ("fix_fingers_ms", 0)];
        params.extend(names.iter().map(String::as_str).zip(ids.iter().copied()));
        let mut run = Run::new(topics, "chord", ids.len(), &params)?;
        let fingers = (0..ids.len()).map(|at| run.numbers(at, "finger")).collect::<Result<_>>()?;

        run.wait_ms(HOP_MS)?;
        run.ask(origin, "lookup", &[Argument::Number(key)])?;
        let next = |run: &Run| run.world().in_flight().next().map(|flight| flight.id.to.index());
        let mut route = vec![origin];
        while let Some(to) = next(&run) {
            route.extend((to != origin).then_some(to));
            run.wait_ms(HOP_MS)?;
        }
        Ok((Lookup { size, ids, fingers, key, route }, run))
    }

    fn owner(&self) -> usize {
        (self.route[self.route.len() - 1] + 1) % self.ids.len()
    }

    fn finger(&self, index: usize) -> Blank {
        let from = self.ids[self.route[0]];
        let right = self.fingers[self.route[0]][index];
        let step = 1 << index;
        let wrap = if from + step >= self.size {
            format!(", modulo {}", self.size)
        } else {
            String::new()
        };
        let label = format!("Finger {}", index + 1);
        let rule = format!(
            "{label} starts at {from} + {step}{wrap}. It is the first node at or after that place, clockwise"
        );
        Blank::number(label, Quantity::whole(right), Vec::new(), format!("{rule}."))
            .because(format!("{rule}: {right}."))
    }

    /// What a node goes by when it forwards.
    fn rule_at(&self, at: usize) -> String {
        let mut fingers = self.fingers[at].clone();
        fingers.dedup();
        format!(
            "The fingers of {} point to {}. It takes the one that comes closest before key {}",
            self.ids[at],
            and(fingers),
            self.key
        )
    }

    /// Courses differ on whether a route names its origin and the owner, so both may be left out.
    fn find_mistake(&self, picked: &[usize]) -> Option<(Option<usize>, String)> {
        let mut picked = picked.strip_prefix(&self.route[..1]).unwrap_or(picked).iter().copied();
        for &[at, next] in self.route.array_windows() {
            let pick = picked.next();
            let slip = match pick.map(|pick| self.ids[pick]) {
                _ if pick == Some(next) => continue,
                None => format!("The lookup goes on from {}", self.ids[at]),
                Some(id) if self.fingers[at].contains(&id) => format!("{id} is the wrong finger"),
                Some(id) => format!("{id} is no finger of {}", self.ids[at]),
            };
            return Some((pick, format!("{slip}. {}.", self.rule_at(at))));
        }

        let extra = picked.find(|pick| *pick != self.owner())?;
        Some((Some(extra), self.ending()))
    }

    fn ending(&self) -> String {
        let last = self.ids[self.route[self.route.len() - 1]];
        format!(
            "Forwarding ends at {last}: its successor, {}, owns key {}.",
            self.ids[self.owner()],
            self.key
        )
    }

    fn route_blank(self) -> Result<Blank> {
        if self.route.len() < 2 {
            return Err("This lookup is never forwarded. Take another key.".to_owned());
        }
        let hop =
            |&[at, next]: &[usize; 2]| (next, format!("{}: {}.", self.rule_at(at), self.ids[next]));
        let order = Order {
            options: self.ids.iter().map(i64::to_string).collect(),
            solution: self.route.array_windows().map(hop).collect(),
            takes_all: false,
            nothing: None,
        };
        let ending = self.ending();
        Ok(Blank::order("The route:", order, move |picked| self.find_mistake(picked))
            .because(ending))
    }
}

fn pose(question: &str, text: &str, topics: Topics<'_>) -> Result<Exercise> {
    let (lookup, run) = Lookup::play(text, topics)?;
    let origin = lookup.route[0];
    let from = lookup.ids[origin];
    let fill = format!("Fill in the fingers of node {from}.");
    let follow = format!(
        "Node {from} looks up key {}. Pick the nodes that the lookup is forwarded to.",
        lookup.key
    );
    let mut exercise = match question {
        "fingers" => Exercise::new(fill, FINGERS),
        "fingers-and-route" => {
            Exercise::new(format!("{fill} {follow}"), format!("{FINGERS} {ROUTES}"))
        }
        "route" => Exercise::new(follow, format!("{FINGERS} {ROUTES}")),
        _ => return Err(unknown(question)),
    };

    if question != "route" {
        let indices = 0..lookup.fingers[origin].len();
        let head = indices.clone().map(|index| format!("i = {}", index + 1)).collect();
        let row = indices.map(|index| Cell::Blank(exercise.ask(lookup.finger(index)))).collect();
        exercise.pictures.push(Picture::Table(Table { head, rows: vec![row] }));
    }
    let route = match question {
        "fingers" => None,
        _ => Some(exercise.ask(lookup.clone().route_blank()?)),
    };

    let stop = |(index, id): (usize, &i64)| match route {
        Some(blank) => (Cell::Option(blank, index), String::new()),
        None if index == origin => (Cell::piece(id, Tone::Leader), String::new()),
        None => (Cell::piece(id, Tone::Follower), String::new()),
    };
    let stops = lookup.ids.iter().enumerate().map(stop).collect();
    exercise
        .pictures
        .insert(0, Picture::Ring(Ring { stops, note: format!("0 to {}", lookup.size - 1) }));

    let note = format!(
        "Node {}, at {from}, looks up key {}.",
        char::from(b'A' + origin as u8),
        lookup.key
    );
    Ok(Exercise { watch: Some(run.watch(note)?), ..exercise })
}
