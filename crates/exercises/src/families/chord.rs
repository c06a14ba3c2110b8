//! A node's fingers and a lookup's route, by the lesson's rules. Its Chord plays rings that are small enough.

use super::circle;
use crate::blank::{Blank, Form, Order, Quantity};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::keyed::{Key, Keys, Line, Sheet};
use crate::picture::{Cell, Picture, Ring, Table};
use crate::run::{HOP_MS, Run};
use crate::words::{and, joined};
use crate::{Exercise, Family, Notation, Result, Topics, Watch, answers};
use engine::sim::{Argument, Tone};

pub static FAMILY: Family = Family {
    id: "chord",
    title: "Chord’s fingers",
    about: "Fill in a finger table, and follow a lookup around the ring.",
    lessons: &["05-consistent-hashing/chord"],
    topics: &[106],
    levels: 3,
    revision: 2,
    notation: Some(Notation {
        example: "Bits: 6\nNodes: 6 12 20 29 38 45 53 62\nFrom: 20\nKey: 9",
        help: "“Bits” (or “m”) is the length of an identifier, from 3 to 16. “Nodes” has 2 to 32 identifiers, in any order. “From” is the node whose fingers you fill in, and which looks up “Key”. You can watch a lookup among up to 12 nodes, with up to 10 bits.",
        questions: &[
            ("fingers", "The finger table"),
            ("fingers-and-route", "The fingers and the route"),
            ("route", "The route"),
        ],
        solve: |text, topics| answers::of(&FAMILY, text, topics),
        ambiguities: |_| Vec::new(),
    }),
    generate,
    pose,
};

const FINGERS: &str =
    "Finger i of node n is the first node at or after n + 2^(i − 1), clockwise, with i from 1.";
const ROUTES: &str = "A node forwards to its finger that is closest before the key. That ends at the last node strictly before the key. You may add the key’s owner.";

const FINGERS_IN_A_ROW: usize = 6;
/// The largest ring that the lesson's settings can describe.
const PLAYED_NODES_MAX: usize = 12;
const PLAYED_BITS_MAX: i64 = 10;

static KEYS: Keys = Keys::only(&[
    Key("Bits: 6", &["m"]),
    Key("Nodes: 6 12 20 29", &["node ids", "peer ids", "peers", "ids", "servers"]),
    Key("From: 20", &["node", "start", "start node", "origin"]),
    Key("Key: 9", &["k", "lookup"]),
]);

fn generate(level: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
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

        let lookup = Lookup::read(&KEYS.read(&text)?)?;
        let hops = lookup.route.len() - 1;
        let is_long = hops >= usize::from(level) || (hops == 2 && dice.percent(8));
        Ok((is_long && lookup.owner() != lookup.route[0]).then_some((question, text)))
    })
}

#[derive(Clone)]
struct Lookup {
    bits: i64,
    size: i64,
    /// Rising. A node goes by its index here.
    ids: Vec<i64>,
    fingers: Vec<Vec<i64>>,
    key: i64,
    /// From the origin to the key's predecessor.
    route: Vec<usize>,
}

/// The paper writes node 8 as N8, and key 54 as K54.
fn read_id(item: &Line<'_>, letter: [char; 2], size: i64) -> Result<i64> {
    item.part(item.value.strip_prefix(letter).unwrap_or(item.value)).whole(0..=size - 1)
}

impl Lookup {
    fn read(sheet: &Sheet<'_>) -> Result<Self> {
        let bits = sheet.line("Bits")?.without(&["bits"]).whole(3..=16)?;
        let size = 1 << bits;
        let read_node = |item: &Line<'_>| read_id(item, ['N', 'n'], size);
        let nodes = sheet.line("Nodes")?;
        let mut ids =
            nodes.distinct(nodes.items(2..=32)?.iter().map(read_node).collect::<Result<_>>()?)?;
        ids.sort_unstable();

        let example = format!("From: {}", ids[0]);
        let start = Line { example: &example, ..sheet.line("From")? };
        let from = read_node(&start)?;
        let origin =
            ids.binary_search(&from).map_err(|_| start.error(format!("no node is at {from}.")))?;
        // A finger table needs no key. Its run then looks up the node's own identifier.
        let key =
            sheet.optional("Key").map_or(Ok(from), |line| read_id(&line, ['K', 'k'], size))?;

        let successor = |place: i64| ids[ids.partition_point(|id| *id < place % size) % ids.len()];
        let table = |id: &i64| Vec::from_iter((0..bits).map(|index| successor(id + (1 << index))));
        let fingers = Vec::from_iter(ids.iter().map(table));

        let left_to_go = |id: i64| (key - 1 - id).rem_euclid(size);
        let next = |at: &usize| {
            let closest = fingers[*at].iter().min_by_key(|id| left_to_go(**id))?;
            ids.binary_search(closest).ok().filter(|_| left_to_go(*closest) < left_to_go(ids[*at]))
        };
        let route = std::iter::successors(Some(origin), next).collect();
        Ok(Lookup { bits, size, ids, fingers, key, route })
    }

    fn watch(&self, topics: Topics<'_>) -> Result<Option<Watch>> {
        let Lookup { bits, ids, key, route, .. } = self;
        if ids.len() > PLAYED_NODES_MAX || *bits > PLAYED_BITS_MAX {
            return Ok(None);
        }

        let names = Vec::from_iter((1..=ids.len()).map(|place| format!("id_{place}")));
        let mut params =
            vec![("bits", *bits), ("spare", 0), ("stabilize_ms", 0), ("fix_fingers_ms", 0)];
        params.extend(names.iter().map(String::as_str).zip(ids.iter().copied()));
        let mut run = Run::new(topics, "chord", ids.len(), &params)?;
        run.wait_ms(HOP_MS)?;
        run.ask(route[0], "lookup", &[Argument::Number(*key)])?;
        run.wait_ms(HOP_MS * route.len() as u64)?;

        let letter = char::from(b'A' + route[0] as u8);
        run.watch(format!("Node {letter}, at {}, looks up key {key}.", ids[route[0]])).map(Some)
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
        let mut blank = Blank::by_rule(&label, Quantity::whole(right), rule);
        blank.form = Form::Fill { width: self.size.to_string().len().max(3), unit: "" };
        blank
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

    fn route_blank(self) -> Blank {
        let hop =
            |&[at, next]: &[usize; 2]| (next, format!("{}: {}.", self.rule_at(at), self.ids[next]));
        let order = Order {
            options: self.ids.iter().map(i64::to_string).collect(),
            solution: self.route.array_windows().map(hop).collect(),
            takes_all: false,
            nothing: (self.route.len() == 1).then_some("It isn’t forwarded"),
        };
        let ending = self.ending();
        Blank::order("The route:", order, move |picked| self.find_mistake(picked)).because(ending)
    }
}

fn pose(question: &str, text: &str, topics: Topics<'_>) -> Result<Exercise> {
    let sheet = KEYS.read(text)?;
    let lookup = Lookup::read(&sheet)?;
    if question != "fingers" {
        sheet.line("Key")?;
    }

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
    exercise.conventions.insert_str(0, &format!("Identifiers have {} bits. ", lookup.bits));

    if question != "route" {
        for indices in Vec::from_iter(0..lookup.bits as usize).chunks(FINGERS_IN_A_ROW) {
            let head = indices.iter().map(|index| format!("i = {}", index + 1)).collect();
            let row = indices
                .iter()
                .map(|index| Cell::Blank(exercise.ask(lookup.finger(*index))))
                .collect();
            exercise.pictures.push(Picture::Table(Table { head, rows: vec![row] }));
        }
    }
    let route = match question {
        "fingers" => None,
        _ => Some(exercise.ask(lookup.clone().route_blank())),
    };

    let stop = |(index, id): (usize, &i64)| match route {
        Some(blank) => (Cell::Option(blank, index), String::new()),
        None if index == origin => (Cell::piece(id, Tone::Leader), String::new()),
        None => (Cell::piece(id, Tone::Follower), String::new()),
    };
    let stops = lookup.ids.iter().enumerate().map(stop).collect();
    exercise
        .pictures
        .insert(0, circle::picture(Ring { stops, note: format!("0 to {}", lookup.size - 1) }));
    Ok(Exercise { watch: lookup.watch(topics)?, ..exercise })
}
