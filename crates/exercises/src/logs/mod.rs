//! Raft's logs, and their notation: `S3 (down): 1 1 2` has the term of each entry, from index 1.

mod entries;
mod fields;
mod remark;
mod settings;
mod typed;

use crate::dice::Dice;
use crate::picture::{Cell, Table};
use crate::run::{HOP_MS, Run, node};
use crate::words::joined;
use crate::{Result, Topics};
use engine::sim::{Argument, Choice, Tone};
pub use settings::settings_among_servers;
pub use typed::Logs;

/// The sizes that the lesson's algorithm can load.
const SERVERS_MAX: usize = 7;
const ENTRIES_MAX: usize = 12;
pub const TERM_MAX: i64 = 99;

pub const ELECTION_TIMEOUT: &str = "election timeout";

#[derive(Clone)]
pub struct Server {
    pub name: String,
    pub role: Role,
    pub log: Vec<i64>,
    /// Where it stands in the text, from 1.
    pub line: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Follower,
    Down,
    Candidate,
    Leader,
}

impl Role {
    fn note(self) -> &'static str {
        match self {
            Role::Follower => "",
            Role::Down => " (down)",
            Role::Candidate => " (candidate)",
            Role::Leader => " (leader)",
        }
    }
}

impl Server {
    /// 0 for an empty log.
    pub fn last_term(&self) -> i64 {
        self.log.last().copied().unwrap_or(0)
    }

    /// Its name, with its role if it has one.
    pub fn title(&self) -> String {
        let is_in_name = remark::role(&self.name) == Some(self.role);
        format!("{}{}", self.name, if is_in_name { "" } else { self.role.note() })
    }
}

pub fn write(servers: &[Server]) -> String {
    let row = |server: &Server| format!("{}: {}", server.title(), joined(&server.log, " "));
    joined(servers.iter().map(row), "\n")
}

/// An index, from 1, at which two logs agree, although they differ at the one before.
pub fn mismatch(one: &[i64], other: &[i64]) -> Option<usize> {
    let agree = |index: usize| one[index - 1] == other[index - 1];
    (2..=one.len().min(other.len())).find(|index| agree(*index) && !agree(index - 1))
}

fn check_matching(servers: &[Server]) -> Result {
    for (position, one) in servers.iter().enumerate() {
        for other in &servers[..position] {
            if let Some(index) = mismatch(&one.log, &other.log) {
                return Err(format!(
                    "Line {}: {} and {} agree at index {index}, but not before it. That breaks Log Matching, so no run of Raft has these logs.",
                    one.line, one.name, other.name
                ));
            }
        }
    }
    Ok(())
}

/// A cluster in which nothing happens unasked.
fn cluster(topics: Topics<'_>, nodes: usize) -> Result<Run> {
    Run::new(topics, "raft-log", nodes, &[("slow_timers", 1), ("noop_on_election", 0)])
}

/// A run that starts from these logs. Its term is `term`, or the highest in them.
pub fn load(
    topics: Topics<'_>,
    servers: &[Server],
    term: i64,
    leader: Option<usize>,
) -> Result<Run> {
    check_matching(servers)?;
    let logs = joined(servers.iter().map(|server| joined(&server.log, " ")), ";");
    let leader = leader.map_or(-1, |leader| leader as i64);
    let arguments = [Argument::Number(term), Argument::Number(leader), Argument::Text(logs)];

    let mut run = cluster(topics, servers.len())?;
    for index in 0..servers.len() {
        run.ask(index, "load", &arguments)?;
    }
    for (index, server) in servers.iter().enumerate() {
        if server.role == Role::Down {
            run.choose(Choice::Crash(node(index)))?;
        }
    }
    run.wait_ms(HOP_MS)?;
    Ok(run)
}

/// The logs that Raft leaves after this many elections. Each winner reaches ever fewer of the others,
/// and then crashes.
pub fn random(
    topics: Topics<'_>,
    dice: &mut Dice,
    nodes: usize,
    elections: usize,
) -> Result<Vec<Server>> {
    let mut run = cluster(topics, nodes)?;
    for election in 0..elections {
        let candidate = dice.below(nodes);
        run.fire(candidate, ELECTION_TIMEOUT)?;
        run.wait_ms(2 * HOP_MS)?;
        if !run.has_role(candidate, "leader") {
            continue;
        }

        let mut groups = vec![0; nodes];
        for write in 0..dice.between(1, 3) + i64::from(election == 0) {
            // Every log gets the very first entry.
            let cut_percent = if election == 0 && write == 0 { 0 } else { 50 };
            for follower in (0..nodes).filter(|other| *other != candidate) {
                groups[follower] |= u8::from(dice.percent(cut_percent));
            }
            run.choose(Choice::Partition(groups.clone()))?;
            run.ask(candidate, "write", &[])?;
            run.wait_ms(30 * HOP_MS)?;
        }

        run.choose(Choice::Crash(node(candidate)))?;
        run.choose(Choice::Restart(node(candidate)))?;
        run.choose(Choice::Partition(vec![0; nodes]))?;
    }

    let server = |index: usize| {
        let log = run.numbers(index, "log")?;
        Ok(Server { name: format!("Node {index}"), role: Role::Follower, log, line: index + 1 })
    };
    (0..nodes).map(server).collect()
}

/// The logs, aligned by index, in the playground's colors. `name` gives the cell before each.
pub fn table(servers: &[Server], name: impl Fn(usize, &Server) -> Cell) -> Table {
    let longest = servers.iter().map(|server| server.log.len()).max().unwrap_or(0);
    let indices = (1..=longest).map(|index| index.to_string());
    let row = |(index, server): (usize, &Server)| {
        let entries = server.log.iter().map(|term| Cell::piece(term, Tone::Series(*term as u8)));
        [name(index, server)].into_iter().chain(entries).collect()
    };

    Table {
        head: ["Index".to_owned()].into_iter().chain(indices).collect(),
        rows: servers.iter().enumerate().map(row).collect(),
    }
}
