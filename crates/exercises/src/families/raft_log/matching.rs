//! The logs that break Log Matching. No run has such a log, so its run shows the follower refusing
//! the entry that it could not have.

use super::{BOXES, Given};
use crate::blank::{Blank, Claim};
use crate::dice::Dice;
use crate::logs::{self, Role, Server};
use crate::picture::{Cell, Picture};
use crate::{Exercise, Result, Topics};

const DRAWS_MAX: usize = 40;

/// Changes the term of one follower's entry, so that it breaks Log Matching with the first log. Says
/// whether it found one.
pub fn spoil(servers: &mut [Server], dice: &mut Dice) -> bool {
    for _ in 0..DRAWS_MAX {
        let follower = 1 + dice.below(servers.len() - 1);
        let mut log = servers[follower].log.clone();
        let at = dice.below(log.len());
        log[at] = dice.between(1, servers[0].last_term());
        if log.is_sorted() && logs::mismatch(&servers[0].log, &log).is_some() {
            servers[follower].log = log;
            return true;
        }
    }
    false
}

fn claim(given: &Given, server: &Server, topics: Topics<'_>) -> Result<Claim> {
    let Server { name, log, .. } = server;
    let shared = log.iter().zip(given.log()).take_while(|(own, other)| own == other).count();
    let mismatch = logs::mismatch(given.log(), log);
    let why = match mismatch {
        Some(index) => format!(
            "{name} and the leader both have term {} at index {index}, so they must agree on all before it. But they differ at index {}.",
            log[index - 1],
            index - 1
        ),
        None if shared == log.len().min(given.log().len()) => format!(
            "{name} keeps Log Matching: it agrees with the leader wherever both have an entry."
        ),
        None => format!(
            "{name} keeps Log Matching: it differs from the leader at index {}, but never agrees again after that.",
            shared + 1
        ),
    };

    let index = mismatch.unwrap_or(shared.max(1));
    let follower =
        Server { role: Role::Follower, log: log[..index - 1].to_vec(), ..server.clone() };
    let servers = vec![given.servers[given.leader].clone(), follower];
    let pair = Given { servers, leader: 0, term: given.term + 1, ..*given };
    let run = pair.exchange(1, [(1, index)], topics)?;
    let is_refused = run.numbers(1, "log")?.len() < index;

    let watch = run.watch(format!("Could {name}, played by node 1, have taken entry {index}?"))?;
    Ok(Claim { watch: Some(watch), ..Claim::new(name, is_refused, why) })
}

pub fn pose(given: &Given, topics: Topics<'_>) -> Result<Exercise> {
    let others = given.servers.iter().filter(|server| server.role != Role::Leader);
    let claims = others.map(|server| claim(given, server, topics)).collect::<Result<Vec<_>>>()?;
    let watch = claims.iter().max_by_key(|claim| claim.is_true).and_then(|it| it.watch.clone());

    let task = "Which logs break Log Matching?";
    let mut exercise =
        Exercise::new(task, format!("{BOXES} Compare each log with the leader’s only."));
    let blank = exercise.ask(Blank::many(task, claims));
    let table = logs::table(&given.servers, |index, server| match server.role {
        Role::Leader => Cell::text(server.title()),
        _ => Cell::Option(blank, index - usize::from(index > given.leader)),
    });
    Ok(Exercise { pictures: vec![Picture::Table(table)], watch, ..exercise })
}
