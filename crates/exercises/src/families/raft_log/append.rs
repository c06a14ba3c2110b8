//! The followers' logs after one AppendEntries.

use super::{BOXES, Given};
use crate::blank::Blank;
use crate::dice::Dice;
use crate::logs::Server;
use crate::picture::{Cell, Picture, Table};
use crate::run::Run;
use crate::words::joined;
use crate::{Exercise, Result, Topics};

/// The first and the last of up to three entries of the first log, to which the others react in as
/// many ways as possible.
pub fn draw(servers: &[Server], dice: &mut Dice) -> (usize, usize) {
    let leader = &servers[0].log;
    let variety = |&(first, last): &(usize, usize)| {
        let fits = |log: &&Vec<i64>| log.starts_with(&leader[..first - 1]);
        let fitting = Vec::from_iter(servers[1..].iter().map(|server| &server.log).filter(fits));
        let refuses = fitting.len() + 1 < servers.len();
        let changes = fitting.iter().any(|log| !log.starts_with(&leader[..last]));
        let deletes = fitting
            .iter()
            .any(|log| log.iter().zip(&leader[..last]).any(|(own, sent)| own != sent));
        let keeps_more =
            fitting.iter().any(|log| log.len() > last && log.starts_with(&leader[..last]));
        [refuses, changes, deletes, keeps_more].into_iter().filter(|happens| *happens).count()
    };

    let ranges = (2..=leader.len())
        .flat_map(|first| (first..=leader.len().min(first + 2)).map(move |last| (first, last)));
    dice.shuffled(ranges).into_iter().max_by_key(variety).unwrap_or((1, 1))
}

pub fn play(given: &Given, topics: Topics<'_>) -> Result<Run> {
    let firsts = given.followers().map(|follower| (follower, given.first));
    given.exchange(given.last + 1 - given.first, firsts, topics)
}

pub fn pose(given: &Given, run: &Run) -> Result<Exercise> {
    let Given { term, first, last, .. } = *given;
    let entries =
        if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") };
    let task = format!(
        "The leader of term {term} sends its {entries} in one AppendEntries, with prevLogIndex {}. Give each follower’s log afterward, before any retry.",
        first - 1
    );
    let mut exercise = Exercise::new(task, format!("{BOXES} Type a log as its terms: 1 1 2."));
    if given.servers.iter().any(|server| server.log.is_empty()) {
        exercise.conventions += " An empty log is 0.";
    }

    let room = given.servers.iter().map(|server| server.log.len()).max().unwrap_or(1);
    let mut answers =
        Table { head: vec![String::new(), "Log afterward".to_owned()], rows: Vec::new() };
    for follower in given.followers() {
        let server = &given.servers[follower];
        let log = run.numbers(follower, "log")?;
        let log = if log.is_empty() { vec![0] } else { log };
        let rule = rule(given, server);
        let worked = format!("{rule} That leaves {}.", joined(&log, " "));
        let blank =
            Blank::list(format!("Log of {}", server.name), log, room, move |_| rule.clone());
        answers
            .rows
            .push(vec![Cell::text(&server.name), Cell::Blank(exercise.ask(blank.because(worked)))]);
    }

    let pictures = vec![Picture::Table(given.table()), Picture::Table(answers)];
    Ok(Exercise { pictures, watch: Some(given.watch(run)?), ..exercise })
}

/// The receiver's rule that decides.
fn rule(given: &Given, Server { name, log, .. }: &Server) -> String {
    let previous = given.first - 1;
    if log.len() < previous {
        return format!(
            "{name} has no entry at prevLogIndex {previous}. A follower that fails this check takes nothing."
        );
    }
    if let Some((own, wanted)) = log[..previous].last().zip(given.log()[..previous].last())
        && own != wanted
    {
        return format!(
            "At prevLogIndex {previous}, {name} has term {own}, and the leader term {wanted}. A follower that fails this check takes nothing, and deletes nothing yet."
        );
    }

    match log.iter().zip(&given.log()[..given.last]).position(|(own, sent)| own != sent) {
        Some(at) => format!(
            "{name} passes the check, but its entry {} has another term than the one sent. It deletes that entry and all after it, and appends only what the message carries.",
            at + 1
        ),
        None if log.len() >= given.last => format!(
            "{name} already has all that is sent, up to entry {}. A follower deletes only if an entry in the message conflicts with its own.",
            given.last
        ),
        None => format!(
            "{name} passes the check at prevLogIndex {previous}. It appends the entries that it lacks, and the message ends at entry {}.",
            given.last
        ),
    }
}
