//! Who votes for a candidate, and who can win: Raft's election restriction (§5.4.1). The answers come
//! from elections that the lesson's Raft holds on the given logs.

use crate::blank::{Blank, Claim};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::logs::{self, Logs, Role, Server};
use crate::picture::{Cell, Picture};
use crate::run::{HOP_MS, cast};
use crate::words::and;
use crate::{Exercise, Family, Notation, Result, Topics, Watch};
use serde_json::{Map, Value, json};

pub static FAMILY: Family = Family {
    id: "raft-votes",
    title: "Raft’s votes",
    about: "Read the logs, and say who votes for a candidate and who can win.",
    lessons: &["08-leader-election"],
    topics: &[26],
    levels: 3,
    revision: 2,
    notation: Some(Notation {
        example: "S1 (candidate): 1 1 2\nS2: 1 1\nS3 (down): 1 1 2 2",
        help: "One log on a line: the term of each entry. A row of indices may stand above. A server may be (down), or the (candidate). Up to 7 logs of 12 entries.",
        questions: &[("winners", "Who can win"), ("voters", "Who votes for the candidate")],
        solve,
        ambiguities: logs::settings_among_servers,
    }),
    generate,
    pose,
};

const CONVENTIONS: &str = "Each box is a log entry, and shows its term. The election is for a new term, with one candidate and no lost message. A node that is down stays down.";
/// More entries don't fit a phone.
const GENERATED_ENTRIES_MAX: usize = 8;

type Trap = fn(&Server, &Server) -> bool;

/// What there is to notice about a log that is behind another: it is longer, or ends in the same term.
const TRAPS: [Trap; 2] = [
    |behind, ahead| behind.last_term() < ahead.last_term() && behind.log.len() > ahead.log.len(),
    |behind, ahead| behind.last_term() == ahead.last_term() && behind.log.len() < ahead.log.len(),
];

/// Logs take a run to make, so each set gets this many chances.
const DRAWS_PER_RUN: usize = 20;
/// The first trap is the rarer one, so only it counts in this many runs.
const RUNS_FOR_RARE_TRAP: usize = 4;

fn generate(level: u8, dice: &mut Dice, topics: Topics<'_>) -> Result<Generated> {
    let nodes = if level == 3 { 7 } else { 5 };
    let cast_roles = if level == 1 { nominate } else { crash_minority };

    let mut runs = 0;
    let servers = dice.until(|dice| {
        runs += 1;
        let servers = logs::random(topics, dice, nodes, 4)?;
        if servers.iter().any(|server| server.log.len() > GENERATED_ENTRIES_MAX) {
            return Ok(None);
        }

        let traps = if runs > RUNS_FOR_RARE_TRAP { &TRAPS[..] } else { &TRAPS[..1] };
        let mut draws = traps.iter().flat_map(|is_trap| [*is_trap; DRAWS_PER_RUN]);
        Ok(draws.find_map(|is_trap| cast_roles(servers.clone(), is_trap, dice)))
    })?;
    Ok((if level == 1 { "voters" } else { "winners" }, logs::write(&servers)))
}

/// Draws a candidate, and keeps it if the trap decides a vote.
fn nominate(mut servers: Vec<Server>, is_trap: Trap, dice: &mut Dice) -> Option<Vec<Server>> {
    let index = dice.below(servers.len());
    servers[index].role = Role::Candidate;

    let candidate = &servers[index];
    let decides =
        servers.iter().any(|voter| is_trap(voter, candidate) || is_trap(candidate, voter));
    decides.then_some(servers)
}

/// Draws who is down, and keeps that if the trap parts the weakest winner from a loser. It prefers a
/// winner whose log is not the best.
fn crash_minority(mut servers: Vec<Server>, is_trap: Trap, dice: &mut Dice) -> Option<Vec<Server>> {
    let minority = servers.len() / 2;
    let mut up = dice.shuffled(0..servers.len());
    for index in up.drain(..minority - dice.one_of(&[0, 1, 1, 1, 1, 2])) {
        servers[index].role = Role::Down;
    }

    up.sort_by_key(|index| (servers[*index].last_term(), servers[*index].log.len()));
    let weakest = &servers[up[minority]];
    let decides = up.iter().any(|loser| is_trap(&servers[*loser], weakest));
    let is_best = weakest.log == servers[*up.last()?].log;
    (decides && (!is_best || dice.percent(5))).then_some(servers)
}

/// What happens when one server stands.
struct Election {
    /// The others who vote for it.
    voters: Vec<usize>,
    is_won: bool,
    watch: Watch,
}

fn elect(servers: &[Server], candidate: usize, topics: Topics<'_>) -> Result<Election> {
    let mut run = logs::load(topics, servers, 0, None)?;
    run.fire(candidate, logs::ELECTION_TIMEOUT)?;
    run.wait_ms(2 * HOP_MS)?;

    let mut voters = Vec::new();
    for other in (0..servers.len()).filter(|other| *other != candidate) {
        if run.numbers(other, "votedFor")? == [candidate as i64] {
            voters.push(other);
        }
    }

    let watch = run.watch(cast(servers.iter().map(|server| server.name.as_str())))?;
    let watch = Watch { label: format!("Watch {}", servers[candidate].name), ..watch };
    Ok(Election { voters, is_won: run.has_role(candidate, "leader"), watch })
}

/// The indices of the servers that are up.
fn running(servers: &[Server]) -> impl Iterator<Item = usize> {
    (0..servers.len()).filter(|index| servers[*index].role != Role::Down)
}

fn read(text: &str) -> Result<Logs> {
    let logs = Logs::read(text)?;
    if let Some(row) = &logs.send {
        return Err(row.error("no entries are sent in an election. Leave out “Send:”."));
    }
    // A term changes no vote, unless it is too old to be the present one, or a candidate's.
    let highest = logs.servers.iter().map(Server::last_term).max().unwrap_or(0);
    let has_candidate = logs.servers.iter().any(|server| server.role == Role::Candidate);
    logs.term(highest + i64::from(has_candidate))?;
    Ok(logs)
}

fn pose(question: &str, text: &str, topics: Topics<'_>) -> Result<Exercise> {
    let logs = read(text)?;
    let mut exercise = match question {
        "voters" => ask_for_voters(&logs.servers, topics),
        "winners" => ask_for_winners(&logs.servers, topics),
        _ => Err(unknown(question)),
    }?;

    if let [Picture::Table(table)] = &mut exercise.pictures[..] {
        for (heading, index) in table.head[1..].iter_mut().zip(logs.first_index()..) {
            *heading = index.to_string();
        }
    }
    Ok(exercise)
}

fn ask_for_voters(servers: &[Server], topics: Topics<'_>) -> Result<Exercise> {
    let marked = running(servers).filter(|index| servers[*index].role == Role::Candidate);
    let [candidate] = marked.collect::<Vec<_>>()[..] else {
        return Err("Mark one server as the candidate, such as “S1 (candidate): 1 1 2”.".to_owned());
    };
    let election = elect(servers, candidate, topics)?;

    let claim = |index: usize| {
        let voter = &servers[index];
        let votes = election.voters.contains(&index);
        let verb = if votes { "grants its vote" } else { "refuses" };
        let why = format!("{} {verb}: {}.", voter.name, comparison(voter, &servers[candidate]));
        (index, Claim::new(&voter.name, votes, why))
    };
    let claims = running(servers).filter(|index| *index != candidate).map(claim).collect();

    let task =
        format!("{} asks for votes. Which of the others grant one?", servers[candidate].name);
    pick_among(task, servers, claims, Some(election.watch))
}

fn ask_for_winners(servers: &[Server], topics: Topics<'_>) -> Result<Exercise> {
    let mut claims = Vec::new();
    for candidate in running(servers) {
        let election = elect(servers, candidate, topics)?;
        let why = tally(servers, candidate, &election);
        let claim = Claim::new(&servers[candidate].name, election.is_won, why);
        claims.push((candidate, Claim { watch: Some(election.watch), ..claim }));
    }

    let shown = claims.iter().max_by_key(|(_, claim)| claim.is_true);
    let watch = shown.and_then(|(_, claim)| claim.watch.clone());
    pick_among("Who can win the next election?".to_owned(), servers, claims, watch)
}

/// The logs, in which the name of each server with a claim can be picked.
fn pick_among(
    task: String,
    servers: &[Server],
    claims: Vec<(usize, Claim)>,
    watch: Option<Watch>,
) -> Result<Exercise> {
    if claims.is_empty() {
        return Err("Too many servers are down: there is nobody to ask about.".to_owned());
    }
    let (asked, claims): (Vec<usize>, Vec<Claim>) = claims.into_iter().unzip();
    let mut exercise = Exercise::new(&task, CONVENTIONS);
    let blank = exercise.ask(Blank::many(task, claims));

    let table = logs::table(servers, |index, server| match asked.binary_search(&index) {
        Ok(option) => Cell::Option(blank, option),
        Err(_) => Cell::text(server.title()),
    });
    Ok(Exercise { pictures: vec![Picture::Table(table)], watch, ..exercise })
}

/// What a voter compares.
fn comparison(voter: &Server, candidate: &Server) -> String {
    let name = &candidate.name;
    let own = voter.last_term();
    let theirs = candidate.last_term();
    match (own, theirs) {
        (0, _) => "its log is empty".to_owned(),
        (_, 0) => format!("the log of {name} is empty, and its own isn’t"),
        _ if own != theirs => format!(
            "its log ends in term {own}, and that of {name} in term {theirs}. The later term is more up to date, whatever the lengths"
        ),
        _ if voter.log.len() == candidate.log.len() => {
            format!("{name} has the same log, and need only be as up to date as the voter")
        }
        _ => format!(
            "both logs end in term {own}, so the longer is more up to date. It has {}, and {name} has {}",
            english::count(voter.log.len() as u64, "entry"),
            candidate.log.len()
        ),
    }
}

/// Counts a candidate's votes.
fn tally(servers: &[Server], candidate: usize, election: &Election) -> String {
    let name = &servers[candidate].name;
    let votes = english::count((election.voters.len() + 1) as u64, "vote");
    let others = election.voters.iter().map(|voter| servers[*voter].name.as_str());
    let voters = and(["itself"].into_iter().chain(others));
    let nodes = servers.len();
    let count = format!("{votes}, from {voters}, and needs {} of all {nodes}", nodes / 2 + 1);
    if election.is_won {
        return format!(
            "{name} can win: it gets {count}. None of those voters has a more up-to-date log."
        );
    }

    // The shortest log that refuses is the most surprising.
    let refuses = |other: &usize| *other != candidate && !election.voters.contains(other);
    let refusers = running(servers).filter(refuses).map(|other| &servers[other]);
    let refusal = refusers.min_by_key(|voter| voter.log.len()).map(|voter| {
        format!(" {} refuses: {}.", voter.name, comparison(voter, &servers[candidate]))
    });
    format!("{name} can’t win: it gets {count}.{}", refusal.unwrap_or_default())
}

fn solve(text: &str, topics: Topics<'_>) -> Result<Value> {
    let servers = read(text)?.servers;
    let mut can_win = Vec::new();
    let mut votes = Map::new();
    for candidate in running(&servers) {
        let election = elect(&servers, candidate, topics)?;
        let name = &servers[candidate].name;
        let voters = [&candidate].into_iter().chain(&election.voters);
        votes.insert(name.clone(), voters.map(|voter| servers[*voter].name.as_str()).collect());
        can_win.extend(election.is_won.then_some(name));
    }
    Ok(json!({ "can_win": can_win, "votes": votes }))
}
