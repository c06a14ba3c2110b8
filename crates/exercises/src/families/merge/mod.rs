//! The values of three replicas after updates and merges, by the lesson's own data types.

mod actions;

use crate::blank::{Blank, Claim, Quantity};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::keyed::missing;
use crate::picture::{Cell, Picture, Table};
use crate::words::{and, joined};
use crate::{Exercise, Family, Notation, Result, Topics, answers};
use actions::Action;
use std::collections::{BTreeMap, BTreeSet};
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
    notation: Some(Notation {
        example: "A counts 5\nA adds milk\nB writes red 7\nB merges A\nB removes milk\nC merges B",
        help: "Give up to 12 steps of the replicas A, B, and C, one on a line. A counter has “A counts -2”, a set “A adds milk” and “A removes milk”, and a register “A writes red 7”, with its timestamp. Numbers go up to 999. In “A merges B”, A gets B’s state.",
        questions: &[
            ("counter", "A PN-Counter"),
            ("set", "An OR-Set"),
            ("register", "An LWW-Register"),
        ],
        solve: |text, topics| answers::of(&FAMILY, text, topics),
        ambiguities: |_| Vec::new(),
    }),
    generate,
    pose,
};

const NAMES: [&str; 3] = ["A", "B", "C"];
const ELEMENT: &str = "milk";
const COLORS: [&str; 4] = ["red", "blue", "green", "gray"];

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
            let after = play(&actions::read(&text, question)?, question);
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
    updates: BTreeSet<u32>,
    /// For each of them, the updates that it had seen.
    pasts: BTreeMap<u32, BTreeSet<u32>>,
    /// The removes among them, with their elements.
    removes: BTreeMap<u32, String>,
}

impl Replica {
    fn merge(&mut self, other: &Replica) {
        self.counter.merge(&other.counter, true);
        self.set.merge(&other.set);
        self.register.merge(&other.register, true);
        self.updates.extend(&other.updates);
        self.pasts.extend(other.pasts.clone());
        self.removes.extend(other.removes.clone());
    }

    /// The steps of an add that stays, and of a remove that is concurrent with it.
    fn conflict(&self, element: &str) -> Option<(u32, u32)> {
        self.set.tags(element).iter().find_map(|tag| {
            let past = self.pasts.get(&tag.counter)?;
            let (remove, _) = self
                .removes
                .iter()
                .find(|(step, removed)| *removed == element && !past.contains(step))?;
            Some((tag.counter, *remove))
        })
    }
}

/// The replicas after all steps. Their `updates` are those of the question's data type.
fn play(actions: &[(usize, Action<'_>)], question: &str) -> [Replica; 3] {
    let mut replicas = <[Replica; 3]>::default();
    for (number, &(at, action)) in (1..).zip(actions) {
        let tag = Dot { counter: number, replica: at as u16 };
        let replica = &mut replicas[at];
        if action.question() == Some(question) {
            replica.pasts.insert(number, replica.updates.clone());
            replica.updates.insert(number);
        }

        match action {
            Action::Count(amount) => {
                let PnCounter { up, down } = &mut replica.counter;
                let part = if amount < 0 { down } else { up };
                part.increment(tag.replica, amount.unsigned_abs());
            }
            Action::Add(element) => replica.set.add(element, tag),
            Action::Remove(element) => {
                replica.set.remove(element, &replica.set.tags(element), true);
                replica.removes.insert(number, element.to_owned());
            }
            Action::Write(value, stamp) => {
                let mut write = LwwRegister::default();
                write.assign(value, (stamp as u64, tag.replica), true);
                replica.register.merge(&write, true);
            }
            Action::Merge(other) => {
                let theirs = replicas[other].clone();
                replicas[at].merge(&theirs);
            }
        }
    }
    replicas
}

fn pose(question: &str, text: &str, _: Topics<'_>) -> Result<Exercise> {
    let kind = match question {
        "counter" => "a PN-Counter, which starts at 0",
        "set" => "an OR-Set, which starts empty. An add wins over a concurrent remove",
        "register" => "an LWW-Register. On equal timestamps, C beats B, and B beats A",
        _ => return Err(unknown(question)),
    };
    let actions = actions::read(text, question)?;
    let replicas = play(&actions, question);
    if replicas.iter().all(|replica| replica.updates.is_empty()) {
        return Err(missing(actions::example(question)));
    }

    let mut table = Table::default();
    let mut values = BTreeSet::new();
    for (number, &(at, action)) in (1..).zip(&actions) {
        let mut step = format!("{number}. {} {action}", NAMES[at]);
        if let Some(other) = action.question().filter(|other| *other != question) {
            step += &format!(" (in a separate {other})");
        } else if let Action::Add(value) | Action::Remove(value) | Action::Write(value, _) = action
        {
            values.insert(value);
        }
        table.rows.push(vec![Cell::text(step)]);
    }

    let mut blanks = Vec::new();
    for (name, replica) in NAMES.iter().zip(&replicas) {
        match question {
            "counter" => blanks.push(counter(name, replica)),
            "set" => blanks.extend(values.iter().map(|element| set(name, replica, element))),
            _ => blanks.push(register(name, replica, &values)),
        }
    }

    let conventions =
        format!("Three replicas keep {kind}. A merge changes only the replica that merges.");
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

fn set(name: &str, replica: &Replica, element: &str) -> Blank {
    let tags = replica.set.tags(element);
    let reason = match (replica.conflict(element), tags.first()) {
        (Some((add, remove)), _) => format!(
            "The remove of step {remove} is concurrent with the add of step {add}. No remove among them had seen that add, so it stays."
        ),
        (None, Some(tag)) => format!(
            "No remove among them had seen the add of step {}, so that add stays.",
            tag.counter
        ),
        (None, None) => {
            format!(
                "Any add of {element} among them was seen, and so canceled, by a remove among them."
            )
        }
    };
    Blank::yes_or_no(
        format!("Does {name} have {element}?"),
        !tags.is_empty(),
        &format!("{} {reason}", news(name, replica)),
    )
}

fn register(name: &str, replica: &Replica, values: &BTreeSet<&str>) -> Blank {
    let why = format!(
        "{} The highest timestamp among them wins, in whatever order they arrived.",
        news(name, replica)
    );
    // Stored answers name the colors by their positions.
    let are_colors = values.iter().all(|value| COLORS.contains(value));
    let options = if are_colors { COLORS.to_vec() } else { values.iter().copied().collect() };
    let claim = |value| Claim::new(value, value == replica.register.value(), &why);
    let mut claims = Vec::from_iter(options.into_iter().map(claim));
    claims.extend(replica.updates.is_empty().then(|| Claim::new("no value", true, &why)));
    Blank::one(format!("At {name}"), claims)
}
