//! The values of three replicas after updates and merges, by the lesson's own data types.
//!
//! A text has a row for each step: `1: A counts -2`, `2: B adds milk`, `3: B removes milk`,
//! `4: C writes red 7` with its timestamp, or `5: A merges B`.

use crate::blank::{Blank, Claim, Quantity};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::notation::{self, Row};
use crate::picture::{Cell, Picture, Table};
use crate::words::{and, joined};
use crate::{Exercise, Family, Result, Topics};
use topics::crdts::replicas::counter::PnCounter;
use topics::crdts::replicas::register::LwwRegister;
use topics::crdts::replicas::set::OrSet;
use topics::crdts::replicas::text::Dot;

pub static FAMILY: Family = Family {
    id: "merge",
    title: "Merging replicas",
    about: "Follow updates and merges, and give the value of a counter, a register, or a set.",
    lessons: &["16-crdts"],
    topics: &[],
    levels: 1,
    revision: 1,
    notation: None,
    generate,
    pose,
};

const NAMES: [&str; 3] = ["A", "B", "C"];
const ELEMENT: &str = "milk";
const COLORS: [&str; 4] = ["red", "blue", "green", "gray"];
const STEPS_MAX: usize = 12;

fn generate(_: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    let question = dice.one_of(&["counter", "set", "register"]);
    let text = dice.until(|dice| {
        let mut writes = COLORS.into_iter().zip(dice.shuffled(11..30));
        let merges = [false]
            .into_iter()
            .chain(dice.shuffled([false, false, false, true, true, true]))
            .chain([true]);
        let mut replicas = <[Replica; 3]>::default();
        let mut text = String::new();

        for (number, is_merge) in (1..).zip(merges) {
            let at = dice.below(NAMES.len());
            let action = match question {
                _ if is_merge => {
                    format!("merges {}", NAMES[(at + 1 + dice.below(2)) % NAMES.len()])
                }
                "counter" => format!("counts {}", dice.one_of(&[-3, -2, -1, 2, 3, 4, 5, 6])),
                "set" if !replicas[at].set.value().is_empty() && dice.percent(80) => {
                    format!("removes {ELEMENT}")
                }
                "set" => format!("adds {ELEMENT}"),
                _ => joined(
                    writes.next().map(|(color, stamp)| format!("writes {color} {stamp}")),
                    "",
                ),
            };
            text += &format!("{number}: {} {action}\n", NAMES[at]);

            // A step that brings no news teaches nothing, and neither does a write that loses at once.
            let after = play(&notation::rows(&text)?)?.0;
            let is_lost =
                question == "register" && !is_merge && after[at].register == replicas[at].register;
            if is_lost || after[at].updates == replicas[at].updates {
                return Ok(None);
            }
            replicas = after;
        }
        Ok(replicas.iter().all(|replica| !replica.updates.is_empty()).then_some(text))
    })?;
    Ok((question, text))
}

#[derive(Clone, Default)]
struct Replica {
    counter: PnCounter,
    set: OrSet,
    register: LwwRegister,
    /// The numbers of the steps whose updates have reached it.
    updates: std::collections::BTreeSet<u32>,
}

impl Replica {
    fn merge(&mut self, other: &Replica) {
        self.counter.merge(&other.counter, true);
        self.set.merge(&other.set);
        self.register.merge(&other.register, true);
        self.updates.extend(&other.updates);
    }

    /// Applies the update that these words of a row name, and returns it in English.
    fn update(&mut self, row: &Row<'_>, words: &[&str], tag: Dot) -> Result<String> {
        self.updates.insert(tag.counter);
        match words {
            ["counts", amount] => {
                let amount = row.parse(amount, -99..=99)?;
                let (part, verb) = if amount < 0 {
                    (&mut self.counter.down, "subtracts")
                } else {
                    (&mut self.counter.up, "adds")
                };
                part.increment(tag.replica, amount.unsigned_abs());
                return Ok(format!("{verb} {}", amount.abs()));
            }
            ["writes", color, stamp] if COLORS.contains(color) => {
                let mut write = LwwRegister::default();
                write.assign(color, (row.parse(stamp, 1..=99)? as u64, tag.replica), true);
                self.register.merge(&write, true);
                return Ok(format!("writes {color}, with timestamp {stamp}"));
            }
            ["adds", ELEMENT] => self.set.add(ELEMENT, tag),
            ["removes", ELEMENT] => self.set.remove(ELEMENT, &self.set.tags(ELEMENT), true),
            _ => return Err(row.error("this is neither an update nor a merge.")),
        }
        Ok(words.join(" "))
    }
}

/// The replicas after all steps, and the table of those steps.
fn play(rows: &[Row<'_>]) -> Result<([Replica; 3], Table)> {
    let mut replicas = <[Replica; 3]>::default();
    let mut table = Table::default();
    for (number, row) in (1..).zip(rows) {
        let index = |name: &str| {
            NAMES
                .iter()
                .position(|other| *other == name)
                .ok_or_else(|| row.error("the replicas are A, B, and C."))
        };
        let words = row.items();
        let at = index(words.first().unwrap_or(&""))?;

        let action = if let [_, "merges", other] = words[..] {
            let theirs = replicas[index(other)?].clone();
            replicas[at].merge(&theirs);
            format!("gets {other}’s state, and merges it")
        } else {
            replicas[at].update(row, &words[1..], Dot { counter: number, replica: at as u16 })?
        };
        table.rows.push(vec![Cell::text(format!("{number}. {} {action}", NAMES[at]))]);
    }
    Ok((replicas, table))
}

fn pose(question: &str, text: &str, _: Topics<'_>) -> Result<Exercise> {
    let (kind, blank): (_, fn(&str, &Replica) -> Blank) = match question {
        "counter" => ("a PN-Counter, which starts at 0", counter),
        "set" => ("an OR-Set, which starts empty. An add wins over a concurrent remove", set),
        "register" => ("an LWW-Register", register),
        _ => return Err(unknown(question)),
    };
    let rows = notation::rows(text)?;
    if rows.len() > STEPS_MAX {
        return Err(format!("Give at most {STEPS_MAX} steps."));
    }
    let (replicas, table) = play(&rows)?;
    if question == "register" && replicas.iter().any(|one| one.register.value().is_empty()) {
        return Err("Some write must reach each replica.".to_owned());
    }

    let conventions =
        format!("Three replicas keep {kind}. A merge changes only the replica that merges.");
    let blanks = NAMES.iter().zip(&replicas).map(|(name, replica)| blank(name, replica)).collect();
    let exercise = Exercise::new("What does each replica hold after these steps?", conventions);
    Ok(Exercise { pictures: vec![Picture::Table(table)], blanks, ..exercise })
}

/// "step 1", or "steps 1 and 4".
fn steps(numbers: impl IntoIterator<Item = u32>) -> String {
    match &Vec::from_iter(numbers)[..] {
        [] => "no step".to_owned(),
        [only] => format!("step {only}"),
        several => format!("steps {}", and(several)),
    }
}

fn news(name: &str, replica: &Replica) -> String {
    format!("{name} knows the updates of {}.", steps(replica.updates.iter().copied()))
}

fn counter(name: &str, replica: &Replica) -> Blank {
    let PnCounter { up, down } = &replica.counter;
    let value = replica.counter.value();
    let rule = format!(
        "{} Each counts once, since a merge takes the larger count for each replica",
        news(name, replica)
    );
    let blank = Blank::number(
        format!("The value at {name}"),
        Quantity::whole(value),
        Vec::new(),
        format!("{rule}."),
    );
    blank.because(format!("{rule}: {} − {} = {value}.", up.value(), down.value()))
}

fn set(name: &str, replica: &Replica) -> Blank {
    let tags = replica.set.tags(ELEMENT);
    let reason = match tags.first() {
        Some(tag) => format!(
            "No remove among them had seen the add of step {}, so that add stays.",
            tag.counter
        ),
        None => {
            "Every add among them was seen, and so canceled, by a remove among them.".to_owned()
        }
    };
    Blank::yes_or_no(
        format!("Does {name} have {ELEMENT}?"),
        !tags.is_empty(),
        &format!("{} {reason}", news(name, replica)),
    )
}

fn register(name: &str, replica: &Replica) -> Blank {
    let why = format!(
        "{} The highest timestamp among them wins, in whatever order they arrived.",
        news(name, replica)
    );
    let claims = COLORS.map(|color| Claim::new(color, color == replica.register.value(), &why));
    Blank::one(format!("At {name}"), claims.into())
}
