//! What the reader may set, and what a client may ask.

use super::log::{Entry, Index, Op, Term};
use crate::common::fit::keep_ordered;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{ArgumentKind, Commands, Params, Request, Tuning, params};

params! {
    /// A follower that hears from no leader for a random time, at least this long, starts an
    /// election.
    pub ELECTION_TIMEOUT_MIN = election_timeout_min_ms("Min election timeout"):
        10..=20_000 ms, default 300;

    /// The random time is at most this long. The wider the range, the rarer the split votes.
    pub ELECTION_TIMEOUT_MAX = election_timeout_max_ms("Max election timeout"):
        10..=20_000 ms, default 600;

    /// How often a leader sends to each follower. Keep it well below the election timeout.
    pub HEARTBEAT = heartbeat_ms("Heartbeat"): 10..=20_000 ms, default 100;

    /// The most entries that one AppendEntries carries.
    pub BATCH_ENTRIES = batch_entries("Entries in a message"): 1..=64 entries, default 8;

    /// A node that has applied this many entries since its last snapshot takes a new snapshot, and
    /// drops those entries. 0 means never.
    pub COMPACT_AFTER = compact_after("Compact after"): 0..=100 entries;

    /// A node asks whether it could win before it starts a new term, so one that was cut off
    /// deposes nobody when it returns.
    pub PRE_VOTE = pre_vote("Pre-vote"): toggle;

    /// Once in every longest election timeout, a leader checks that a majority has answered since
    /// its last check, and steps down if not. That takes one to two such timeouts.
    pub CHECK_QUORUM = check_quorum("Leader checks its quorum"): toggle;

    /// How a leader finds the last entry that it shares with a follower: each try goes back by one
    /// entry, or by a whole term.
    pub BACKTRACK = backtrack("Search for agreement"): choice ["entry by entry", "term by term"];

    /// A new leader appends a no-op entry, so its predecessors' entries are committed without
    /// waiting for a client.
    pub NOOP_ON_ELECTION = noop_on_election("No-op on election"): toggle;

    /// Empty, or the logs of the paper's figure 7: node 0 is about to lead term 8, nodes 1 to 6 are
    /// followers (a) to (f).
    START = start("Logs at the start"): choice ["empty", "figure 7"];

    /// A message from an older term is rejected. Without this rule it counts as current: late votes
    /// elect a second leader, and a deposed leader overwrites committed entries.
    pub TERMS_CHECKED = terms_checked("Old terms are rejected"): rule protects "election-safety";

    /// A node votes for one candidate in each term. Without this rule two candidates can both win a
    /// majority.
    pub VOTE_ONCE_A_TERM = vote_once_a_term("One vote a term"): rule protects "election-safety";

    /// A node votes only for a candidate whose log is at least as up to date as its own. Without
    /// this rule a leader may lack committed entries, and delete them everywhere.
    pub LOG_UP_TO_DATE_CHECK = log_up_to_date_check("Voters compare logs"):
        rule protects "leader-completeness";

    /// A leader counts copies only of entries from its own term; older ones are committed along
    /// with them. Without this rule a committed entry can be overwritten by a later leader.
    pub COMMIT_ONLY_CURRENT_TERM = commit_only_current_term("Count only this term's entries"):
        rule protects "leader-completeness";

    /// A vote is written to disk before it is sent. Without this rule a node forgets its vote in a
    /// crash and may vote again in the same term, so two candidates can win it.
    pub VOTES_PERSISTED = votes_persisted("Votes are on disk"): rule protects "election-safety";
}

pub(super) const TUNING: Tuning =
    Tuning::new(&[SIZE, "election_timeout_min_ms", "election_timeout_max_ms", "heartbeat_ms"])
        .with_live(&[
            "election_timeout_min_ms",
            "election_timeout_max_ms",
            "heartbeat_ms",
            "batch_entries",
            "compact_after",
            "pre_vote",
            "check_quorum",
            "backtrack",
            "noop_on_election",
        ])
        .with_range("Election timeout", ELECTION_TIMEOUT_MIN, ELECTION_TIMEOUT_MAX)
        .with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    keep_ordered(settings, changed, ELECTION_TIMEOUT_MIN, ELECTION_TIMEOUT_MAX);
    if changed == Changed::Param(START.index()) && settings.params.choice(START) == START_FIGURE_7 {
        settings.nodes = FIGURE_7.len() as u16;
    }
    Ok(())
}

const BACKTRACK_BY_TERM: usize = 1;
const START_FIGURE_7: usize = 1;

/// The range from which election timeouts are drawn, in microseconds.
pub fn election_timeout_us(params: &Params) -> (u64, u64) {
    let least = params.us(ELECTION_TIMEOUT_MIN);
    (least, params.us(ELECTION_TIMEOUT_MAX).max(least))
}

/// Whether a leader goes back by a whole term, not by one entry.
pub fn backtracks_by_term(params: &Params) -> bool {
    params.choice(BACKTRACK) == BACKTRACK_BY_TERM
}

/// What a client asks.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// `x ← value`.
    Write(u32),
    /// What is `x`?
    Read,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "write",
            "Write x",
            "Asks the node to append \u{201c}x ← value\u{201d} to the log. It answers with the entry's index once that is committed.",
            |given| Ok(Command::Write(given.number(0))),
        )
        .taking(&[("value", ArgumentKind::Number { min: 0, max: 999, default: 1 })]),
        Request::new(
            "read",
            "Read x",
            "Asks the node for x through the log, so the answer is never stale. It is −1 if x was never written.",
            |_| Ok(Command::Read),
        ),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::Write(value) => format!("write x = {value}"),
            Self::Read => "read x".to_owned(),
        })
    }
}

impl Command {
    /// The operation of the entry that stands for it.
    pub fn op(self) -> Op {
        match self {
            Command::Write(value) => Op::Write(value),
            Command::Read => Op::Read,
        }
    }
}

/// Terms of the entries in the logs of figure 7: the leader of term 8, then followers (a) to (f).
const FIGURE_7: [&[Term]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];
/// The term in which all nodes of figure 7 are before node 0 stands for term 8.
const FIGURE_7_TERM: Term = 7;

/// Term and log on the disk of a node that never ran.
pub fn on_disk_at_start(params: &Params, node: usize) -> (Term, Vec<Entry>) {
    match FIGURE_7.get(node) {
        Some(terms) if params.choice(START) == START_FIGURE_7 => {
            let entries = (1..).zip(*terms).map(|(index, term)| Entry {
                term: *term,
                op: Op::Write(figure_7_value(index, *term)),
            });
            (FIGURE_7_TERM, entries.collect())
        }
        _ => (0, Vec::new()),
    }
}

/// Tells the entries of figure 7 apart: the term, then the last digit of the index.
fn figure_7_value(index: Index, term: Term) -> u32 {
    term * 10 + index % 10
}

/// The entries in one message while customers ask. The usual eight can't keep up between regions.
pub const CUSTOMERS_BATCH: u8 = 64;

/// The most entries that one AppendEntries carries.
pub fn batch(params: &Params) -> usize {
    let usual = params.count(BATCH_ENTRIES) as usize;
    params.customers().map_or(usual, |_| CUSTOMERS_BATCH.into())
}
