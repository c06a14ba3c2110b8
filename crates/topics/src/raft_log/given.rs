//! Logs that a run begins with, such as those of an exam question or of the paper's figures.
//!
//! Logs that keep Log Matching, and whose terms never fall, are a safe start: every later election is
//! for a higher term than any in them. But if one of their leaders could not have been elected, they
//! say nothing about Raft, and nothing is promised.

use super::rules::{contact, server};
use super::{Cx, NODES_MAX, This, params};
use crate::leader_election::raft::log::Entry;
use crate::leader_election::raft::members::Members;
use crate::leader_election::raft::params::HEARTBEAT;
use crate::leader_election::raft::spec::invariants::mismatch;
use crate::leader_election::raft::state::{Leadership, Stable, Standing};
use crate::leader_election::raft::{Log, Op, Server, Term, Timer};
use engine::sim::{CommandId, NodeId, Outcome};

const ENTRIES_MAX: usize = 12;
pub const TERM_MAX: Term = 99;

/// The logs of all nodes, and the term that all are in.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Given {
    logs: Vec<Log>,
    term: Term,
    /// It leads that term already, and has heard from no follower yet.
    leader: Option<NodeId>,
}

impl Given {
    /// Reads "1 1 2; 1 1; ; 1", whose third log is empty. The term is raised to the highest in them.
    pub fn read(term: Term, leader: Option<NodeId>, text: &str) -> Result<Self, String> {
        let count = text.split(';').count();
        if count > usize::from(NODES_MAX) {
            return Err(format!("These are {count} logs. Give at most {NODES_MAX}."));
        }
        let rows = text.split(';').enumerate();
        let logs = rows.map(|(node, row)| read_log(node, row)).collect::<Result<Vec<_>, _>>()?;
        check_log_matching(&logs)?;

        let highest = logs.iter().map(Log::last_term).max().unwrap_or(0);
        Ok(Given { logs, term: term.max(highest), leader })
    }

    /// Only the leader makes entries of its term, and it deletes none.
    fn check_leader(&self) -> Result<(), &'static str> {
        let Some(leader) = self.leader else { return Ok(()) };
        let own = self.logs.get(leader.index()).ok_or("the leader has no log")?;
        if self.term == 0 {
            return Err("nobody leads term 0");
        }

        let is_ahead =
            |log: &Log| log.last_term() == self.term && !own.holds(log.last_index(), self.term);
        if self.logs.iter().any(is_ahead) {
            return Err("the leader lacks an entry of its own term");
        }
        Ok(())
    }

    /// Whether the given leader, and that of each term in the logs, could have won a majority of these
    /// members. Each term is judged by itself, so some logs pass that no run leads to.
    pub fn has_electable_leaders(&self, members: Members) -> bool {
        let is_electable = |term| {
            let mut logs = self.logs_at_election(term);
            let Some(candidate) = logs.next() else { return true };
            let voters = members.iter().filter_map(|member| self.logs.get(member.index()));
            let votes = voters.filter(|voter| self.may_have_voted(voter, &candidate, term)).count();
            // Two different logs would mean two leaders in one term.
            votes >= members.quorum() && logs.all(|log| log == candidate)
        };
        self.leader.is_none_or(|leader| members.contains(leader))
            && (1..=self.term).all(is_electable)
    }

    /// The log with which a term's leader won, according to each node that shows it.
    fn logs_at_election(&self, term: Term) -> impl Iterator<Item = Log> {
        (0..).map(NodeId).zip(&self.logs).filter_map(move |(node, log)| {
            let entries = || log.entries().map(|(_, entry)| *entry);
            let leads = term == self.term && self.leader == Some(node);
            (leads || entries().any(|entry| entry.term == term))
                .then(|| Log::of(entries().take_while(|entry| entry.term < term).collect()))
        })
    }

    /// A log that is ahead of the candidate's may have become so after the vote: by newer entries, or
    /// by old ones that a later leader copied, as in figure 8.
    fn may_have_voted(&self, voter: &Log, candidate: &Log, term: Term) -> bool {
        let may_have_copied = |later| {
            self.logs_at_election(later).all(|log| log.holds(voter.last_index(), voter.last_term()))
        };
        voter.is_no_newer_than(candidate.last_index(), candidate.last_term())
            || voter.last_term() >= term
            || (term + 1..=self.term).any(may_have_copied)
    }

    /// A node takes its own log, on an empty disk and before any time has passed.
    pub fn load(
        &self,
        node: &mut This<'_>,
        id: CommandId,
        cx: &mut Cx<'_>,
    ) -> Result<(), &'static str> {
        if cx.monotonic_us() != 0 || *node.stable != Stable::default() {
            return Err("logs are loaded only at the very start of a run");
        }
        let log =
            self.logs.get(cx.me().index()).filter(|_| self.logs.len() == usize::from(cx.nodes()));
        let log = log.ok_or("each node needs one log")?;
        self.check_leader()?;

        *node.stable = Stable { current_term: self.term, voted_for: None, log: log.clone() };
        node.volatile.leader = self.leader;
        if self.leader == Some(cx.me()) {
            node.volatile.standing = Standing::Leader(Leadership::new(log, cx.nodes()));
            cx.cancel_timer(Timer::Election);
            cx.set_timer(Timer::Heartbeat, params::of_raft(cx.params()).us(HEARTBEAT));

            let members = server::configuration(node, cx).members;
            let mut leader = Server { stable: node.stable, volatile: node.volatile, members };
            contact::watch_majority(&mut leader, cx);
        }

        cx.say(|| format!("I begin in term {}, with the log that I was given", self.term));
        cx.reply(id, Outcome::Done(log.last_index().into()));
        Ok(())
    }
}

fn read_log(node: usize, row: &str) -> Result<Log, String> {
    let mut log = Log::default();
    for (position, word) in row.split_whitespace().enumerate() {
        if position == ENTRIES_MAX {
            return Err(format!(
                "The log of node {node} is too long. Give at most {ENTRIES_MAX} entries."
            ));
        }
        let term = word.parse().ok().filter(|term| (1..=TERM_MAX).contains(term));
        let term = term.ok_or_else(|| {
            format!(
                "“{word}” in the log of node {node} is no term. Write numbers from 1 to {TERM_MAX}."
            )
        })?;

        let before = log.last_term();
        if term < before {
            return Err(format!(
                "In the log of node {node}, term {term} follows term {before}. Terms never fall along a log."
            ));
        }
        log.append(Entry { term, op: Op::Write(0) });
    }
    Ok(log)
}

fn check_log_matching(logs: &[Log]) -> Result<(), String> {
    for (a, one) in logs.iter().enumerate() {
        for (b, other) in logs.iter().enumerate().skip(a + 1) {
            if let Some(index) = mismatch(one, other, 0) {
                let next = index + 1;
                return Err(format!(
                    "The logs of node {a} and node {b} break Log Matching: entry {next} has the same term in both, but entry {index} does not."
                ));
            }
        }
    }
    Ok(())
}
