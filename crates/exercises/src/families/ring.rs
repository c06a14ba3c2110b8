//! Who keeps a key, and which keys move. The lesson's circle finds each key's token.
//!
//! A text has `keys: 12 40`, and a row of tokens for each node: `D (joins): 35 80`.

use super::circle;
use crate::ambiguity::{Ambiguity, is_equation_among};
use crate::blank::{Blank, Claim, Order};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::keyed::{Key, Keys, Line, Rows, Sheet, is_node_name, missing};
use crate::picture::{Cell, Picture, Ring};
use crate::run::node;
use crate::words::{and, joined};
use crate::{Exercise, Family, Notation, Result, Topics, answers};
use engine::sim::Tone;
use topics::consistent_hashing::placement::circle::Spot;
use topics::consistent_hashing::placement::{Method, Placement, Rules, equal_members};

pub static FAMILY: Family = Family {
    id: "ring",
    title: "The hash ring",
    about: "Find the owners of keys, their replicas, and the keys that move when a node joins or leaves.",
    lessons: &["05-consistent-hashing"],
    topics: &[],
    levels: 3,
    revision: 2,
    notation: Some(Notation {
        example: "keys: 25 45 60 90\nA: 10 50\nB: 40\nC: 70\nD (joins): 65",
        help: "“keys” has up to 8 hashes. Each node, named like A, S1, or Node east, has a line with its tokens, up to 12 in all. Write (joins) or (leaves) behind a name. Hashes run from 0 to 99 unless you give a “size”, up to 65,536. A key has 3 replicas unless you give “copies”.",
        questions: &[
            ("owners", "Who keeps each key"),
            ("moves", "Which keys move"),
            ("replicas", "Where the copies go"),
        ],
        solve: |text, topics| answers::of(&FAMILY, text, topics),
        ambiguities: settings_among_nodes,
    }),
    generate,
    pose,
};

const CONVENTIONS: &str = "A token has its node’s name, and its hash beside it. A key is named by its hash, and belongs to the first token at or after it.";
const COPIES: usize = 3;
const TOKENS_MAX: usize = 12;

static KEYS: Keys = Keys {
    fixed: &[
        Key("keys: 25 60", &["key"]),
        Key("size: 360", &["ring size"]),
        Key("copies: 2", &["replicas", "replication factor"]),
    ],
    rows: Some(Rows { example: "Node A: 10 50", is_name, notes: &["joins", "leaves"] }),
};

/// Courses use some letters for other things: `K1` is a key, and `N` or `m` a size.
fn is_name(name: &str) -> bool {
    let is_size = matches!(name.to_lowercase().as_str(), "m" | "n" | "r" | "v" | "w");
    is_node_name(name) && !is_size && !name.starts_with(['K', 'k'])
}

/// The lines such as `f = 1`, which are read as a node with one token.
fn settings_among_nodes(text: &str) -> Vec<Ambiguity> {
    let Ok(sheet) = KEYS.read(text) else { return Vec::new() };
    let rows = sheet.rows();
    let numbers = Vec::from_iter(rows.iter().map(|row| row.number));
    let is_setting = |row: &&Line<'_>| {
        row.name.len() == 1
            && row.note.is_empty()
            && row.value.parse::<u32>().is_ok()
            && is_equation_among(row.number, &numbers, text)
    };

    let ambiguity = |Line { number, name, value, .. }: &Line<'_>| Ambiguity {
        refusal: format!(
            "Line {number}: “{name}” looks like a setting. Only “size” and “copies” can be set. \
             If it is a node, write “{name}: {value}”."
        ),
        assumption: format!("“{name}” is read as a node with one token."),
    };
    rows.iter().filter(is_setting).map(ambiguity).collect()
}

fn generate(level: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    let (question, tokens, keys): (_, &[usize], _) = match level {
        1 => ("owners", &[1, 1, 1, 1], 2),
        2 => ("moves", &[1, 1, 1, 1], 7),
        _ if dice.percent(35) => ("replicas", &[3, 2, 2, 2], 1),
        _ => ("moves", &[2, 2, 2], 7),
    };
    let change = if question == "moves" { dice.one_of(&[" (joins)", " (leaves)"]) } else { "" };

    let text = dice.until(|dice| {
        let mut places = dice.shuffled(0..100).into_iter();
        let mut text = format!("keys: {}", joined(places.by_ref().take(keys), " "));
        for (index, (name, count)) in ('A'..).zip(tokens).enumerate() {
            let note = if index + 1 == tokens.len() { change } else { "" };
            text += &format!("\n{name}{note}: {}", joined(places.by_ref().take(*count), " "));
        }

        let given = Given::read(&KEYS.read(&text)?)?;
        let walk = given.clockwise(given.keys[0], None);
        let is_wanted = match question {
            "moves" => {
                let owners =
                    Vec::from_iter(given.keys.iter().map(|key| given.clockwise(*key, None)[0]));
                let moved = owners.iter().filter(|token| token.change.is_some()).count();
                let has_idle_token = given
                    .tokens
                    .iter()
                    .any(|token| token.change.is_some() && !owners.contains(&token));
                (2..=4).contains(&moved) && (!has_idle_token || dice.percent(15))
            }
            "replicas" => distinct(&walk)[..COPIES] != walk[..COPIES],
            _ => walk[0] != given.clockwise(given.keys[1], None)[0],
        };
        Ok(is_wanted.then_some(text))
    })?;
    Ok((question, text))
}

#[derive(Clone, Copy, PartialEq)]
enum Change {
    Joins,
    Leaves,
}

#[derive(Clone, PartialEq)]
struct Token {
    at: i64,
    name: String,
    tone: Tone,
    change: Option<Change>,
}

impl std::fmt::Display for Token {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} at {}", self.name, self.at)
    }
}

/// Both lists ascend.
struct Given {
    highest_hash: i64,
    tokens: Vec<Token>,
    keys: Vec<i64>,
}

impl Given {
    fn read(sheet: &Sheet<'_>) -> Result<Self> {
        let highest_hash =
            sheet.optional("size").map_or(Ok(100), |line| line.whole(2..=65_536))? - 1;
        let line = sheet.line("keys")?;
        let mut keys = line.distinct(line.wholes(1..=8, 0..=highest_hash)?)?;
        let mut tokens = Vec::new();
        for (row, series) in sheet.rows().iter().zip((1..10).cycle()) {
            let change = match row.note {
                "joins" => Some(Change::Joins),
                "leaves" => Some(Change::Leaves),
                _ => None,
            };
            let token =
                |at| Token { at, name: row.name.to_owned(), tone: Tone::Series(series), change };
            tokens.extend(row.wholes(1..=TOKENS_MAX, 0..=highest_hash)?.into_iter().map(token));
            row.distinct(tokens.iter().map(|token| token.at).collect())?;
            if tokens.len() > TOKENS_MAX {
                return Err(row.error(format!("give at most {TOKENS_MAX} tokens in all.")));
            }
        }

        if tokens.iter().all(|token| token.change.is_some()) {
            return Err("Give a node that stays, such as “A: 10”.".to_owned());
        }
        keys.sort_unstable();
        tokens.sort_by_key(|token| token.at);
        Ok(Given { highest_hash, tokens, keys })
    }

    /// The tokens from a key's own on, without those of a node that is `absent`.
    fn clockwise(&self, key: i64, absent: Option<Change>) -> Vec<&Token> {
        let is_present = |token: &&Token| absent.is_none() || token.change != absent;
        let mut tokens: Vec<&Token> = self.tokens.iter().filter(is_present).collect();

        // The lesson's circle takes one chosen place for each member.
        let spot =
            |(index, token): (usize, &&Token)| Spot { at: token.at as u64, node: node(index) };
        let spots = tokens.iter().enumerate().map(spot).collect();
        let members = equal_members((0..tokens.len()).map(node));
        let rules = Rules {
            method: Method::Circle,
            seed: 0,
            tokens: 1,
            table: 0,
            epsilon_percent: 0,
            keys: 0,
            replicas: 1,
            distinct: true,
        };
        let placement = Placement::with_chosen(rules, members, spots);

        tokens.rotate_left(placement.circle().map_or(0, |circle| circle.first_at(key as u64)));
        tokens
    }

    fn moves(&self, key: i64) -> Claim {
        let before = self.clockwise(key, Some(Change::Joins))[0];
        let after = self.clockwise(key, Some(Change::Leaves))[0];
        let why = match before == after {
            true => format!(
                "Key {key} stays: its first token clockwise is {before}, both before and after."
            ),
            false => format!(
                "Key {key} moves: its first token clockwise was {before}, and is now {after}."
            ),
        };
        Claim::new(key, before != after, why)
    }

    /// `keys` are the cells of the keys that stand on the ring.
    fn picture(&self, token: impl Fn(usize, &Token) -> Cell, keys: Vec<Cell>) -> Picture {
        let keys = self.keys.iter().zip(keys).map(|(at, cell)| (*at, cell, String::new()));
        let tokens = self.tokens.iter().enumerate();
        let mut stops: Vec<_> = keys
            .chain(tokens.map(|(index, one)| (one.at, token(index, one), one.at.to_string())))
            .collect();
        stops.sort_by_key(|(at, ..)| *at);

        let stops = stops.into_iter().map(|(_, cell, note)| (cell, note)).collect();
        circle::picture(Ring { stops, note: String::new() })
    }
}

fn piece(_: usize, token: &Token) -> Cell {
    Cell::piece(&token.name, token.tone)
}

/// The first token of each node.
fn distinct<'a>(tokens: &[&'a Token]) -> Vec<&'a Token> {
    let is_first =
        |index: &usize| tokens[..*index].iter().all(|other| other.name != tokens[*index].name);
    (0..tokens.len()).filter(is_first).map(|index| tokens[index]).collect()
}

fn pose(question: &str, text: &str, _: Topics<'_>) -> Result<Exercise> {
    KEYS.pose(text, &|sheet| {
        let given = Given::read(sheet)?;
        let has_change = given.tokens.iter().any(|token| token.change.is_some());
        let mut exercise = match question {
            "owners" => ask_for_owners(&given),
            "moves" if has_change => ask_for_moves(&given),
            "moves" => return Err(missing("D (joins): 65")),
            "replicas" => {
                let nodes = sheet.rows().len() as i64;
                let copies =
                    sheet.optional("copies").map(|line| line.whole(1..=nodes)).transpose()?;
                ask_for_replicas(&given, copies.map_or(COPIES, |copies| copies as usize))
            }
            _ => return Err(unknown(question)),
        };

        let range = format!("Hashes run from 0 to {}, clockwise. ", given.highest_hash);
        exercise.conventions.insert_str(0, &range);
        if has_change && question != "moves" {
            exercise.conventions += " Nodes that join or leave count as present.";
        }
        Ok(exercise)
    })
}

fn ask_for_owners(given: &Given) -> Exercise {
    let mut exercise = Exercise::new("Which node keeps each key?", CONVENTIONS);
    exercise.pictures.push(given.picture(piece, Vec::new()));
    for key in &given.keys {
        let owner = given.clockwise(*key, None)[0];
        let way = if owner.at < *key { ", on past zero," } else { "" };
        let claim = |token: &Token| {
            let why = match token.name == owner.name {
                true => format!("The first token clockwise from {key}{way} is {owner}."),
                false => format!(
                    "Go clockwise from {key}{way} and you meet another token before {token}."
                ),
            };
            Claim::new(&token.name, token.name == owner.name, why)
        };
        let mut claims: Vec<Claim> =
            distinct(&given.clockwise(*key, None)).into_iter().map(claim).collect();
        claims.sort_by(|one, other| one.label.cmp(&other.label));
        exercise.ask(Blank::one(format!("Key {key}"), claims));
    }
    exercise
}

fn ask_for_moves(given: &Given) -> Exercise {
    let nodes = distinct(&Vec::from_iter(&given.tokens));
    let changes = nodes.iter().filter_map(|token| {
        let verb = if token.change? == Change::Joins { "joins" } else { "leaves" };
        Some(format!("Node {} {verb}", token.name))
    });

    let mut exercise = Exercise::new(format!("{}. Which keys move?", and(changes)), CONVENTIONS);
    let claims = given.keys.iter().map(|key| given.moves(*key)).collect();
    let blank = exercise.ask(Blank::many(&exercise.task, claims));
    let keys = (0..given.keys.len()).map(|option| Cell::Option(blank, option)).collect();
    exercise.pictures.push(given.picture(piece, keys));
    exercise
}

fn ask_for_replicas(given: &Given, copies: usize) -> Exercise {
    let key = given.keys[0];
    let index = |token: &Token| given.tokens.iter().position(|other| other == token).unwrap_or(0);
    let holders = distinct(&given.clockwise(key, None));
    let right: Vec<usize> = holders.iter().take(copies).map(|token| index(token)).collect();
    let step = |option: &usize| {
        (
            *option,
            format!(
                "{} is the first token clockwise from {key} whose node has no copy yet.",
                given.tokens[*option]
            ),
        )
    };
    let options = given.tokens.iter().map(|token| token.name.clone()).collect();
    let order = Order {
        options,
        solution: right.iter().map(step).collect(),
        takes_all: false,
        nothing: None,
    };

    let task = format!(
        "Key {key} needs copies on {} nodes. Pick the tokens that take them, the owner first.",
        right.len()
    );
    let tokens = given.tokens.clone();
    let mut exercise = Exercise::new(&task, format!("{CONVENTIONS} Its copies follow clockwise."));
    if given.keys.len() > 1 {
        exercise.conventions += " This question uses only your lowest key.";
    }
    let blank = exercise.ask(Blank::order(task, order, move |picked| {
        let place = (0..=right.len()).find(|place| picked.get(*place) != right.get(*place))?;
        let says = match picked
            .get(place)
            .filter(|_| place < right.len())
            .map(|option| &tokens[*option])
        {
            None => {
                format!("The key has {} copies, and you have picked {}.", right.len(), picked.len())
            }
            Some(token)
                if picked[..place].iter().any(|other| tokens[*other].name == token.name) =>
            {
                format!(
                    "{token} is skipped: {} has a copy already, and one crash would lose both.",
                    token.name
                )
            }
            Some(token) => format!(
                "Going clockwise from {key}, a token of a node without a copy comes before {token}."
            ),
        };
        Some((picked.get(place).copied(), says))
    }));
    exercise.pictures.push(given.picture(|option, _| Cell::Option(blank, option), Vec::new()));
    exercise
}
