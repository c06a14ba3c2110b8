//! What a quorum read may return, and how large quorums must be, by the lesson's R + W > N.

use crate::blank::{Blank, Claim, Quantity};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::keyed::{Key, Keys, Line, MACHINES, Sheet};
use crate::picture::{Cell, Picture, Table};
use crate::words::{and, joined};
use crate::{Exercise, Family, Notation, Result, Topics, answers};
use engine::sim::Tone;
use std::collections::BTreeSet;
use topics::common::quorum::intersect;

pub static FAMILY: Family = Family {
    id: "quorums",
    title: "Quorums",
    about: "Say which versions a read may return, and size N, R, and W for given failures.",
    lessons: &["04-replication"],
    topics: &[],
    levels: 3,
    revision: 1,
    notation: Some(Notation {
        example: "versions: 4 5 3 4 3\ndown: B\nN: 5, R: 2, W: 3\nreads survive: 2\nwrites survive: 1",
        help: "For a read, give “R”, “W”, and the “versions” of 2 to 9 replicas, from 0 to 99. “down” names replicas by letter, or by number with A as 0. For sizes, “writes survive” says how many replicas may be down, with “N” (up to 99) or with “reads survive” (both up to 40).",
        questions: &[
            ("read", "What a read may return"),
            ("sizes", "R and W for a given N"),
            ("cluster", "The smallest cluster"),
        ],
        solve: |text, topics| answers::of(&FAMILY, text, topics),
        ambiguities: |_| Vec::new(),
    }),
    generate,
    pose,
};

const STRICT: &str = "A write waits for W of the N replicas, and a read for R. No other node stands in for a replica. Every read must meet every acknowledged write.";

static KEYS: Keys = Keys::only(&[
    Key("versions: 4 5 3", &[]),
    Key("down: B", &[]),
    Key("N: 5", &["replicas"]),
    Key("R: 2", &["read quorum"]),
    Key("W: 2", &["write quorum"]),
    Key("reads survive: 2", &[]),
    Key("writes survive: 1", &[]),
]);

fn generate(level: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    if level == 2 && dice.percent(50) {
        let replicas = dice.between(4, 12);
        return Ok((
            "sizes",
            format!("N: {replicas}\nwrites survive: {}", dice.between(1, replicas / 2)),
        ));
    }
    if level == 3 && dice.percent(40) {
        let text = format!(
            "reads survive: {}\nwrites survive: {}",
            dice.between(1, 5),
            dice.between(0, 4)
        );
        return Ok(("cluster", text));
    }

    // One write is acknowledged, and one or two later ones are under way.
    let replicas = dice.between(3, 4) + i64::from(level);
    let write = dice.between(2, replicas - 1);
    let read = (replicas - write + dice.between(-1, 1)).max(2);
    let acknowledged = dice.between(3, 7);
    let ahead = dice.between(1, write - 1);
    let version = |rank| match rank {
        _ if rank < ahead => acknowledged + dice.between(1, 2),
        _ if rank < write => acknowledged,
        _ => acknowledged - dice.between(1, 2),
    };
    let versions: Vec<i64> = (0..replicas).map(version).collect();

    let versions = joined(dice.shuffled(versions), " ");
    let down = joined(dice.shuffled(0..replicas).iter().take(usize::from(level == 3)), " ");
    Ok(("read", format!("versions: {versions}\ndown: {down}\nR: {read}\nW: {write}")))
}

fn pose(question: &str, text: &str, _: Topics<'_>) -> Result<Exercise> {
    KEYS.pose(text, &|sheet| match question {
        "read" => ask_for_versions(sheet),
        "sizes" => ask_for_sizes(sheet),
        "cluster" => ask_for_cluster(sheet),
        _ => Err(unknown(question)),
    })
}

struct Replica {
    name: char,
    version: i64,
    is_up: bool,
}

fn read_down(line: &Line<'_>, count: i64) -> Result<Vec<char>> {
    if line.value.eq_ignore_ascii_case("none") {
        return Ok(Vec::new());
    }
    let replicas = || (0..count).zip('A'..);
    let name = |item: &Line<'_>| {
        let word = item.value.to_uppercase();
        let found =
            replicas().find(|(index, name)| word == index.to_string() || word == name.to_string());
        found.map(|(_, name)| name).ok_or_else(|| {
            let names = and(replicas().map(|(_, name)| name));
            line.error(format!("the replicas are {names}, not “{}”.", item.value))
        })
    };
    line.distinct(line.items(0..=9)?.iter().map(name).collect::<Result<_>>()?)
}

fn ask_for_versions(sheet: &Sheet<'_>) -> Result<Exercise> {
    let versions = sheet.line("versions")?.wholes(2..=9, 0..=99)?;
    let count = versions.len() as i64;
    if let Some(line) = sheet.optional("N")
        && line.whole(2..=99)? != count
    {
        return Err(
            line.error(format!("there are versions for {count} replicas, so N must be {count}."))
        );
    }
    let down = sheet.optional("down").map_or(Ok(Vec::new()), |line| read_down(&line, count))?;
    let read = sheet.line("R")?.without(MACHINES).whole(1..=count)?;
    let write = sheet.line("W")?.without(MACHINES).whole(1..=count)?;
    let replica = |(name, version): (char, &i64)| Replica {
        name,
        version: *version,
        is_up: !down.contains(&name),
    };
    let replicas: Vec<Replica> = ('A'..).zip(&versions).map(replica).collect();

    let mut exercise = Exercise::new(
        format!("N = {count}, W = {write}, and R = {read}. Which versions may a read return now?"),
        "Any R replicas that are up may answer first, and the read returns the highest version among them. Writes that are under way get no further meanwhile.",
    );
    let claims = BTreeSet::from_iter(versions)
        .into_iter()
        .map(|version| may_return(&replicas, read as usize, version));
    exercise.ask(Blank::many(&exercise.task, claims.collect()));

    let overlap = intersect(count as u16, read as u16, write as u16);
    let why = match overlap {
        true => format!(
            "R + W = {} is more than N = {count}, so any read shares a replica with any write.",
            read + write
        ),
        false => format!(
            "R + W = {} is not more than N = {count}, so a read can ask only replicas that a write has missed.",
            read + write
        ),
    };
    exercise.ask(Blank::yes_or_no(
        "In general, do these N, W, and R make every read meet every acknowledged write?",
        overlap,
        &why,
    ));

    let row = |title: &str, cell: fn(&Replica) -> Cell| {
        [Cell::text(title)].into_iter().chain(replicas.iter().map(cell)).collect()
    };
    let rows = vec![
        row("Replica", |one| {
            Cell::text(format!("{}{}", one.name, if one.is_up { "" } else { " (down)" }))
        }),
        row("Version", |one| Cell::piece(one.version, Tone::Series(one.version as u8))),
    ];
    exercise.pictures.push(Picture::Table(Table { head: Vec::new(), rows }));
    Ok(exercise)
}

fn may_return(replicas: &[Replica], read: usize, version: i64) -> Claim {
    let mut no_newer: Vec<_> =
        replicas.iter().filter(|one| one.is_up && one.version <= version).collect();
    no_newer.sort_by_key(|one| -one.version);
    if no_newer.first().is_none_or(|one| one.version != version) {
        return Claim::new(version, false, format!("No replica that is up has version {version}."));
    }

    let names = and(BTreeSet::from_iter(no_newer.iter().take(read).map(|one| one.name)));
    let why = match no_newer.len() >= read {
        true => format!(
            "If {names} answer first, version {version} is the highest that the read sees. A read can’t tell whether a write was acknowledged."
        ),
        false => format!(
            "To return version {version}, a read needs {read} answers with nothing newer, and only {names} can give one."
        ),
    };
    Claim::new(version, no_newer.len() >= read, why)
}

/// The largest quorum that still answers.
fn largest(letter: char, replicas: i64, down: i64) -> Blank {
    let rule = format!(
        "With {down} of {replicas} down, {letter} can be all the replicas that are left, and no more"
    );
    let blank = Blank::number(
        format!("The largest {letter} that works"),
        Quantity::whole(replicas - down),
        Vec::new(),
        format!("{rule}."),
    );
    blank.because(format!("{rule}: {}.", replicas - down))
}

fn failures(count: i64) -> String {
    format!("{} down", english::count(count as u64, "replica"))
}

fn ask_for_sizes(sheet: &Sheet<'_>) -> Result<Exercise> {
    let replicas = sheet.line("N")?.without(MACHINES).whole(2..=99)?;
    let down = sheet.line("writes survive")?.whole(0..=replicas - 1)?;
    let write = replicas - down;
    let read = (1..replicas)
        .find(|read| intersect(replicas as u16, *read as u16, write as u16))
        .unwrap_or(replicas);

    let mut exercise = Exercise::new("Make reads as cheap as these writes allow.", STRICT);
    exercise.pictures.push(Picture::given([
        ("N", replicas.to_string()),
        ("Writes must work with", failures(down)),
    ]));
    exercise.ask(largest('W', replicas, down));

    let rule = format!(
        "A write may miss {down} of the replicas, so R + {write} must be just above {replicas}"
    );
    let equal = format!(
        "Then R + W only equals {replicas}, and a read can ask just the replicas that a write has missed."
    );
    let blank = Blank::number(
        "The smallest R for that W",
        Quantity::whole(read),
        vec![(down as f64, equal)],
        format!("{rule}."),
    );
    exercise.ask(blank.because(format!("{rule}: R = {read}.")));

    let rule = format!("A read needs {read} of the {replicas}, and all others may be down");
    let blank = Blank::number(
        "The most that may be down for a read",
        Quantity::whole(replicas - read),
        Vec::new(),
        format!("{rule}."),
    );
    exercise.ask(blank.because(format!("{rule}: {}.", replicas - read)));
    Ok(exercise)
}

fn ask_for_cluster(sheet: &Sheet<'_>) -> Result<Exercise> {
    let for_reads = sheet.line("reads survive")?.whole(0..=40)?;
    let for_writes = sheet.line("writes survive")?.whole(0..=40)?;
    let replicas = for_reads + for_writes + 1;

    let conventions = format!("{STRICT} Two writes need not meet.");
    let mut exercise =
        Exercise::new("Size the smallest cluster that survives these failures.", conventions);
    let given = [
        ("Reads must work with", failures(for_reads)),
        ("Writes must work with", failures(for_writes)),
    ];
    exercise.pictures.push(Picture::given(given));

    let rule = format!(
        "R is at most N − {for_reads}, W is at most N − {for_writes}, and their sum must exceed N."
    );
    let majorities = (2 * for_reads.max(for_writes) + 1) as f64;
    let slips = vec![(
        majorities,
        format!("That works, but fewer will do, since R and W need not be majorities. {rule}"),
    )];
    let blank = Blank::number("The smallest N", Quantity::whole(replicas), slips, &rule);
    exercise.ask(
        blank.because(format!("{rule} So N > {for_reads} + {for_writes}, and N = {replicas}.")),
    );
    exercise.ask(largest('R', replicas, for_reads));
    exercise.ask(largest('W', replicas, for_writes));
    Ok(exercise)
}
