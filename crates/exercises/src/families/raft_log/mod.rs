//! Raft's replication (§5.3, §5.4.2): logs after AppendEntries, the commit index, and Log Matching.
//! The lesson's Raft starts from the given logs.

mod append;
mod commit;
mod matching;

use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::logs::{self, Logs, Role, Server, TERM_MAX};
use crate::notation::{Row, is_among, stem};
use crate::picture::{Cell, Table};
use crate::run::{HOP_MS, Run, cast};
use crate::{Exercise, Family, Notation, Result, Topics, Watch};
use engine::sim::Argument;
use serde_json::{Map, Value, json};

pub static FAMILY: Family = Family {
    id: "raft-log",
    title: "Raft’s log",
    about: "Apply AppendEntries, find the commit index, and spot a log that can’t exist.",
    lessons: &["26-raft-log"],
    topics: &[26],
    levels: 3,
    revision: 2,
    notation: Some(Notation {
        example: "S1 (leader): 1 1 3 3\nS2: 1 1 2\nS3: 1 1 3\nSend: 3 4",
        help: "One log on a line: the term of each entry. The first leads, unless another is the (leader). “Send: 3 4” sends entries 3 to 4, and “Term: 5” sets the term. Up to 7 logs of 12 entries.",
        questions: &[
            ("append", "Logs after AppendEntries"),
            ("commit", "The commit index"),
            ("matching", "Log Matching"),
        ],
        solve,
        ambiguities: logs::settings_among_servers,
    }),
    generate,
    pose,
};

const BOXES: &str = "Each box is an entry, and shows its term.";
/// With more, no field fits beside a log on a phone.
const GENERATED_ENTRIES_MAX: usize = 7;

fn generate(level: u8, dice: &mut Dice, topics: Topics<'_>) -> Result<Generated> {
    let question = match level {
        1 => "append",
        2 => dice.one_of(&["commit", "commit", "matching"]),
        _ => "round",
    };
    dice.until(|dice| {
        // The most up-to-date log is that of the last leader.
        let mut servers = logs::random(topics, dice, 5, 3)?;
        servers.sort_by_key(|server| std::cmp::Reverse((server.last_term(), server.log.len())));
        let mut leader = servers.remove(0);
        leader.role = Role::Leader;
        let length = leader.log.len() as i64;
        let has_conflict = servers.iter().any(|server| !leader.log.starts_with(&server.log));

        let mut servers = [vec![leader], dice.shuffled(servers)].concat();
        let fits = servers.iter().all(|server| server.log.len() <= GENERATED_ENTRIES_MAX);
        if !fits || length < 4 || !(has_conflict || dice.percent(if level == 3 { 10 } else { 35 }))
        {
            return Ok(None);
        }
        if level == 1 {
            servers[1..].sort_by_key(|server| server.log.len() as i64 == length);
            servers.truncate(3);
        }
        for (index, server) in servers.iter_mut().enumerate() {
            server.name = format!("Node {index}");
        }
        if question == "matching" && !matching::spoil(&mut servers, dice) {
            return Ok(None);
        }

        let mut text = logs::write(&servers);
        if level != 2 {
            let (first, last) = append::draw(&servers, dice);
            text += &format!("\nSend: {first} {last}");
        }
        Ok(Some((question, text)))
    })
}

struct Given {
    servers: Vec<Server>,
    leader: usize,
    term: i64,
    /// The indices of the first and the last entry that the leader sends, from 1.
    first: usize,
    last: usize,
}

/// The one that is marked, or else the first, unless the names speak against that.
fn find_leader(servers: &[Server]) -> Result<usize> {
    let fail = |at: usize, what| Err(format!("Line {}: {what}", servers[at].line));
    let mut marked = (0..servers.len()).filter(|at| servers[*at].role == Role::Leader);
    let first_marked = marked.next();
    if let Some(rival) = marked.next() {
        return fail(rival, "mark only one server as the leader.");
    }

    let is_doubtful = stem(&servers[0].name) == "follower"
        || servers[1..].iter().any(|server| is_among(&server.name, "l lead"));
    if first_marked.is_none() && is_doubtful {
        return fail(0, "mark the leader, as in “L (leader): 1 1 2”.");
    }
    let leader = first_marked.unwrap_or(0);
    if servers[leader].role == Role::Down || servers[leader].log.is_empty() {
        return fail(leader, "the leader must be up, and have an entry.");
    }
    Ok(leader)
}

impl Given {
    /// Unless the text says otherwise, the leader has the lowest term that it can, and sends its last entry.
    fn read(text: &str) -> Result<Self> {
        let typed = Logs::read(text)?;
        if let Some(ruler) = typed.ruler.as_ref().filter(|_| typed.first_index() != 1) {
            return Err(ruler.error("logs begin at index 1 here. Number them as “Index: 1 2 3”."));
        }
        let mut servers = typed.servers.clone();
        let leader = find_leader(&servers)?;
        servers[leader].role = Role::Leader;

        let log = &servers[leader].log;
        let term_above =
            |server: &Server| server.last_term() + i64::from(!log.starts_with(&server.log));
        let lowest = servers.iter().map(term_above).max().unwrap_or(1);
        if lowest >= TERM_MAX {
            return Err(format!("The leader’s term must be below {TERM_MAX}."));
        }
        let term = typed.term(lowest)?.unwrap_or(lowest);

        let length = log.len() as i64;
        let sent = typed.send.map_or(Ok(vec![length]), |row| {
            Row { text: &row.text.replace("to", " ").replace('-', " "), ..row.row() }
                .numbers(1..=2, 1..=length)
        })?;
        let first = sent[0].min(sent[sent.len() - 1]) as usize;
        let last = sent[0].max(sent[sent.len() - 1]) as usize;

        let given = Given { servers, leader, term, first, last };
        given.followers().next().ok_or("At least one follower must be up.")?;
        Ok(given)
    }

    fn log(&self) -> &[i64] {
        &self.servers[self.leader].log
    }

    /// Those that are up.
    fn followers(&self) -> impl Iterator<Item = usize> {
        (0..self.servers.len())
            .filter(|at| *at != self.leader && self.servers[*at].role != Role::Down)
    }

    /// Sends each follower `count` entries from an index on, and runs until the leader has the replies.
    fn exchange(
        &self,
        count: usize,
        firsts: impl IntoIterator<Item = (usize, usize)>,
        topics: Topics<'_>,
    ) -> Result<Run> {
        let mut run = logs::load(topics, &self.servers, self.term, Some(self.leader))?;
        run.set("batch_entries", count as i64)?;
        for (follower, first) in firsts {
            run.ask(self.leader, "send", &[first, follower].map(|it| Argument::Number(it as i64)))?;
        }
        run.wait_ms(2 * HOP_MS)?;
        Ok(run)
    }

    fn table(&self) -> Table {
        logs::table(&self.servers, |_, server| Cell::text(server.title()))
    }

    fn watch(&self, run: &Run) -> Result<Watch> {
        run.watch(cast(self.servers.iter().map(|server| server.name.as_str())))
    }
}

fn pose(question: &str, text: &str, topics: Topics<'_>) -> Result<Exercise> {
    let given = Given::read(text)?;
    match question {
        "append" => append::pose(&given, &append::play(&given, topics)?),
        "round" => {
            let run = append::play(&given, topics)?;
            let mut exercise = append::pose(&given, &run)?;
            exercise.conventions += " The leader’s commitIndex is 0, and it knows of the followers’ logs only what these replies confirm.";
            exercise.ask(commit::blank(&given, &run, &commit::replies(&given))?);
            Ok(exercise)
        }
        "commit" => commit::pose(&given, topics),
        "matching" => matching::pose(&given, topics),
        _ => Err(unknown(question)),
    }
}

fn solve(text: &str, topics: Topics<'_>) -> Result<Value> {
    let given = Given::read(text)?;
    let broken = given.servers.iter().filter(|one| logs::mismatch(given.log(), &one.log).is_some());
    let broken = Vec::from_iter(broken.map(|server| &server.name));
    if !broken.is_empty() {
        return Ok(json!({ "breaks_log_matching": broken }));
    }

    let run = append::play(&given, topics)?;
    let mut after = Given { servers: given.servers.clone(), ..given };
    let mut logs = Map::new();
    for (index, server) in after.servers.iter_mut().enumerate() {
        server.log = run.numbers(index, "log")?;
        logs.insert(server.name.clone(), server.log.clone().into());
    }

    let commit_index = |logs| commit::play(logs, topics)?.number(given.leader, "commitIndex");
    Ok(json!({
        "breaks_log_matching": broken,
        "leader": given.servers[given.leader].name,
        "term": given.term,
        "commit_index": commit_index(&given)?,
        "sent": [given.first, given.last],
        "after_append": logs,
        "commit_index_after_append": commit_index(&after)?,
    }))
}
