//! What captions, goals and marks refer to by name. A fact is about a step (what it changed) or
//! about the state that it led to.

use crate::common::roles;
use crate::leader_election::raft::log::{Entry, Index, Log, Term};
use crate::leader_election::raft::message::{Appended, Message, Verdict};
use crate::leader_election::raft::params::{Command, election_timeout_us};
use crate::leader_election::raft::rules::replication;
use crate::leader_election::raft::state::{Stable, Standing, Volatile, quorum};
use crate::leader_election::raft::{Raft, RunsRaft};
use engine::sim::sorted::sort_by_key;
use engine::sim::{Acted, Bindings, Choice, Commands, Fact, NodeId, Observation, Outcome, Status};
use std::cmp::Reverse;

type Seen<'a, P = Raft> = Observation<'a, P>;

/// Elections, then the log, then what goes wrong.
pub const ALL: &[Fact<Raft>] = &[
    Fact::milestone(
        "leader-elected",
        "Node {node} has a majority, {votes} of the votes, and leads term {term}.",
        leader_elected,
    ),
    Fact::milestone("leader-crashed", "Node {node}, the leader of term {term}, crashed.", |seen| {
        in_its_term(seen, roles::leader_crashed(seen)?)
    }),
    Fact::milestone(
        "two-leaders",
        "Node {node} leads term {term}; node {other} still thinks it is the leader, in term {other_term}.",
        two_leaders,
    ),
    Fact::milestone("one-leader-again", "Only node {node} leads now, in term {term}.", |seen| {
        in_its_term(seen, roles::one_leader_again(seen)?)
    }),
    Fact::milestone(
        "split-vote",
        "Nodes {node} and {other} stand for term {term}, and no candidate can still get {needed} votes.",
        split_vote,
    ),
    Fact::milestone(
        "stepped-down",
        "Node {node}, the leader of term {term}, learned of term {new_term} from node {other} and stepped down.",
        stepped_down,
    ),
    Fact::milestone(
        "leader-disrupted",
        "Node {other} was in a later term, {new_term}, and so deposed node {node}, which could reach a majority.",
        |seen| {
            let (about, node) = (stepped_down(seen)?, seen.actor()?);
            (leaders(seen).next().is_none() && reaches_quorum(seen, node)).then_some(about)
        },
    ),
    Fact::milestone(
        "leader-lost-quorum",
        "Node {node}, the leader of term {term}, did not hear from a majority and stepped down.",
        leader_lost_quorum,
    ),
    Fact::detail("election-started", "Node {node} stands for term {term}.", election_started),
    Fact::detail(
        "vote-granted",
        "Node {node} votes for node {candidate} in term {term}.",
        |seen| vote_sent(seen, |verdict| verdict == Verdict::Granted),
    ),
    Fact::detail(
        "vote-denied-already-voted",
        "Node {node} does not vote for node {candidate}: it has already voted in term {term}.",
        |seen| vote_sent(seen, |verdict| matches!(verdict, Verdict::AlreadyVoted(_))),
    ),
    Fact::milestone(
        "vote-denied-stale-log",
        "Node {node} does not vote for node {candidate} in term {term}: its own log is more up to date.",
        |seen| vote_sent(seen, |verdict| verdict == Verdict::StaleLog),
    ),
    Fact::milestone(
        "vote-dropped",
        "The {what} from node {node} to node {other} in term {term} was lost.",
        vote_dropped,
    ),
    Fact::detail(
        "pre-vote-started",
        "Node {node} asks whether it could win term {term}.",
        |seen| {
            let acted = seen.acted()?;
            let asks =
                fired(seen) && matches!(memory(&acted)?.1.standing, Standing::PreCandidate(_));
            let term = acted.after.stable.current_term + 1;
            asks.then(|| Bindings::node(acted.node).with("term", term))
        },
    ),
    Fact::milestone(
        "pre-vote-refused",
        "Node {node} hears from a leader, so it tells node {candidate} that it could not win term {term}.",
        pre_vote_refused,
    ),
    Fact::detail(
        "entry-appended",
        "Node {node}, the leader, appends entry {index} of term {term}.",
        entry_appended,
    ),
    Fact::detail(
        "entry-committed",
        "Node {node}, the leader, has entry {index} of term {term} on a majority: it is committed.",
        entry_committed,
    ),
    Fact::detail(
        "write-acknowledged",
        "Node {node} tells the client that entry {index} is committed.",
        |seen| {
            let (node, index) = answered(seen, |command| matches!(command, Command::Write(_)))?;
            Some(Bindings::node(node).with("index", index))
        },
    ),
    Fact::detail("read-answered", "Node {node} answers a read: {value}.", |seen| {
        let (node, value) = answered(seen, |command| command == Command::Read)?;
        let value = replication::answer_in_words(value).unwrap_or(value.to_string());
        Some(Bindings::node(node).with("value", value))
    }),
    Fact::detail(
        "write-refused",
        "Node {node} is not the leader and refuses the client.",
        |seen| {
            let Choice::Command { node, id, .. } = seen.step().choice else { return None };
            let leads = seen.memory(*node).is_some_and(Volatile::is_leader);
            (!leads).then(|| Bindings::node(*node).with("operation", id))
        },
    ),
    Fact::detail(
        "append-refused",
        "Node {node} lacks entry {index}, so leader {leader} must go back.",
        |seen| {
            let (leader, Appended::Conflict { prev_log_index, .. }, _) = append_answered(seen)?
            else {
                return None;
            };
            Some(about_leader(seen.actor()?, leader).with("index", prev_log_index))
        },
    ),
    Fact::detail(
        "stale-leader-refused",
        "Node {node} is in term {term} and rejects node {leader}, which leads an older term.",
        |seen| {
            let (leader, Appended::StaleTerm, term) = append_answered(seen)? else { return None };
            Some(about_leader(seen.actor()?, leader).with("term", term))
        },
    ),
    Fact::milestone(
        "entry-overwritten",
        "Node {node} deletes its uncommitted entry {index} of term {term}: leader {leader} has another.",
        |seen| entry_deleted(seen, false),
    ),
    Fact::milestone(
        "old-entry-on-majority",
        "A majority has entry {index} of term {term}, but node {node} leads a later term and must not count it.",
        |seen| {
            let (acted, needed) = (seen.acted()?, quorum(seen.nodes()));
            let (was, is) = memory(&acted)?;
            let old = old_entry(&acted.after.stable, is, needed)?;
            let is_news = old_entry(&acted.before.stable, was, needed) != Some(old);
            (is_news && !was_committed(seen, old.0, old.1))
                .then(|| about_entry(acted.node, old.0, old.1))
        },
    ),
    Fact::milestone(
        "minority-leader-stuck",
        "Node {node} leads term {term}, has entries to commit, and cannot reach a majority.",
        |seen| {
            let mut stuck = seen.up().filter(|(node, disk, memory)| {
                memory.is_leader()
                    && disk.log.last_index() > memory.commit_index
                    && !reaches_quorum(seen, *node)
            });
            let (node, disk, _) = stuck.next()?;
            Some(Bindings::node(node).with("term", disk.current_term))
        },
    ),
    Fact::detail(
        "snapshot-taken",
        "Node {node} keeps the state after entry {index} and drops the entries up to it.",
        |seen| snapshot(seen, |applied, index| index <= applied),
    ),
    Fact::milestone(
        "snapshot-installed",
        "Node {node} takes over the leader's state after entry {index}.",
        |seen| snapshot(seen, |applied, index| index > applied),
    ),
    Fact::detail(
        "cluster-agrees",
        "All nodes that are up, {up} in all, have the same log, committed up to entry {index}.",
        cluster_agrees,
    ),
    Fact::milestone(
        "vote-lost-in-crash",
        "Node {node} restarts and no longer knows that it voted for node {candidate} in term {term}.",
        |seen| {
            let (node, acted) = (seen.started()?, seen.acted()?);
            let (old, new) = (&acted.before.stable, &acted.after.stable);
            let candidate = old.voted_for.filter(|_| new.voted_for.is_none())?;
            Some(about_vote(node, candidate, old.current_term))
        },
    ),
    Fact::milestone(
        "voted-twice",
        "Node {node} voted for node {first} and for node {second} in term {term}.",
        |seen| {
            let (node, term, first, second) = seen.ghost().breaches.double_votes().last()?;
            let about = Bindings::nodes([node, first, second]).with("term", term);
            Some(about.with("first", first).with("second", second))
        },
    ),
    Fact::milestone(
        "committed-entry-lost",
        "Node {node} deletes entry {index} of term {term}, which was committed.",
        |seen| entry_deleted(seen, true),
    ),
    Fact::detail(
        "elected-with-spread",
        "Node {node} is elected, with timeouts that differ by up to {spread} ms.",
        |seen| {
            let about = roles::leader_elected(seen)?;
            let (least_us, most_us) = election_timeout_us(seen.params());
            Some(about.with("spread", (most_us - least_us) / 1_000))
        },
    ),
];

/// Whether any leader has committed that entry.
pub fn was_committed<P: RunsRaft>(seen: &Seen<'_, P>, index: Index, term: Term) -> bool {
    let first = seen.ghost().committed.get(index as usize - 1);
    first.is_some_and(|committed| committed.entry.term == term)
}

/// The acting node's memory before and after the step, if it was up and still is.
pub fn memory<'a, P: RunsRaft>(acted: &Acted<'a, P>) -> Option<(&'a Volatile, &'a Volatile)> {
    acted.before.volatile.as_ref().zip(acted.after.volatile.as_ref())
}

fn fired<P: RunsRaft>(seen: &Seen<'_, P>) -> bool {
    matches!(seen.step().choice, Choice::Fire(_))
}

fn about_term<P: RunsRaft>(acted: &Acted<'_, P>) -> Bindings {
    Bindings::node(acted.node).with("term", acted.after.stable.current_term)
}

pub fn about_entry(node: NodeId, index: Index, term: Term) -> Bindings {
    Bindings::node(node).with("index", index).with("term", term)
}

pub fn about_leader(node: NodeId, leader: NodeId) -> Bindings {
    Bindings::nodes([node, leader]).with("leader", leader)
}

fn about_vote(node: NodeId, candidate: NodeId, term: Term) -> Bindings {
    Bindings::nodes([node, candidate]).with("candidate", candidate).with("term", term)
}

/// Adds the term of the node that this is about.
pub fn in_its_term<P: RunsRaft>(seen: &Seen<'_, P>, about: Bindings) -> Option<Bindings> {
    let term = seen.disk(*about.nodes.first()?)?.current_term;
    Some(about.with("term", term))
}

pub fn leader_elected<P: RunsRaft>(seen: &Seen<'_, P>) -> Option<Bindings> {
    let about = in_its_term(seen, roles::leader_elected(seen)?)?;
    // The vote that made the majority came with this step; a node alone has its own.
    let votes = match &memory(&seen.acted()?)?.0.standing {
        Standing::Candidate(votes) => votes.len() + 1,
        _ => 1,
    };
    Some(about.with("votes", votes))
}

pub fn election_started<P: RunsRaft>(seen: &Seen<'_, P>) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (_, is) = memory(&acted)?;
    let is_new = acted.after.stable.current_term > acted.before.stable.current_term;
    (is_new && is.is_candidate()).then(|| about_term(&acted))
}

pub fn entry_appended<P: RunsRaft>(seen: &Seen<'_, P>) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (_, is) = memory(&acted)?;
    let log = &acted.after.stable.log;
    let has_grown = log.last_index() > acted.before.stable.log.last_index();
    (has_grown && is.is_leader())
        .then(|| about_entry(acted.node, log.last_index(), log.last_term()))
}

pub fn entry_committed<P: RunsRaft>(seen: &Seen<'_, P>) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (was, is) = memory(&acted)?;
    let index = is.commit_index;
    if !is.is_leader() || index <= was.commit_index {
        return None;
    }
    // Its own log knows: another entry may have been committed there before a disk was
    // lost.
    Some(about_entry(acted.node, index, acted.after.stable.log.term_at(index)?))
}

/// Nodes that think they are the leader, with their terms.
fn leaders(seen: &Seen<'_>) -> impl Iterator<Item = (Term, NodeId)> {
    let leaders = seen.up().filter(|(_, _, memory)| memory.is_leader());
    leaders.map(|(node, disk, _)| (disk.current_term, node))
}

fn two_leaders(seen: &Seen<'_>) -> Option<Bindings> {
    leaders(seen).nth(1)?;
    let mut leaders: Vec<_> = leaders(seen).collect();
    sort_by_key(&mut leaders, |(term, node)| (Reverse(*term), *node));
    let ((term, node), (other_term, other)) = (leaders.first()?, leaders.get(1)?);
    let about = Bindings::nodes([*node, *other]).with("other", other);
    Some(about.with("term", term).with("other_term", other_term))
}

/// No candidate of a term can win it: the votes that each has (on the voters' disks, on the way or
/// counted) and those that nodes that are up may still grant do not make a majority.
fn split_vote(seen: &Seen<'_>) -> Option<Bindings> {
    let candidates = || seen.up().filter(|(_, _, memory)| memory.is_candidate());
    let term = candidates().map(|(_, disk, _)| disk.current_term).max()?;
    // Candidates that lose to a third one can't win either, but the vote was not split.
    if seen.ghost().last_leader().is_some_and(|(led, _)| led >= term) {
        return None;
    }

    let mut standing =
        candidates().filter(|(_, disk, _)| disk.current_term == term).map(|(node, ..)| node);
    let (first, second) = (standing.next()?, standing.next()?);
    let is_free = |disk: &Stable| {
        disk.current_term < term || (disk.current_term == term && disk.voted_for.is_none())
    };
    let free = seen.up().filter(|(_, disk, _)| is_free(disk)).count();
    let has = |candidate| {
        let votes = |disk: &&Stable| disk.current_term == term && disk.voted_for == Some(candidate);
        seen.ids().filter_map(|id| seen.disk(id)).filter(votes).count()
    };
    let needed = quorum(seen.nodes());
    let can_win = |candidate| has(candidate) + free >= needed;
    if can_win(first) || can_win(second) || standing.any(can_win) {
        return None;
    }
    let about = Bindings::nodes([first, second]).with("other", second);
    Some(about.with("term", term).with("needed", needed))
}

pub fn stepped_down<P: RunsRaft>(seen: &Seen<'_, P>) -> Option<Bindings> {
    let (acted, (id, _)) = (seen.acted()?, seen.delivered()?);
    let (was, is) = memory(&acted)?;
    let (old, new) = (acted.before.stable.current_term, acted.after.stable.current_term);
    (was.is_leader() && !is.is_leader() && new > old).then(|| {
        let about = Bindings::nodes([acted.node, id.from]).with("other", id.from);
        about.with("term", old).with("new_term", new)
    })
}

pub fn leader_lost_quorum<P: RunsRaft>(seen: &Seen<'_, P>) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (was, is) = memory(&acted)?;
    let gave_up = fired(seen) && was.is_leader() && !is.is_leader();
    gave_up.then(|| about_term(&acted))
}

/// Whether a node and those that it exchanges messages with, both ways, are a majority.
fn reaches_quorum(seen: &Seen<'_>, node: NodeId) -> bool {
    let world = seen.world();
    let reached = |other: &NodeId| {
        *other == node
            || (seen.status(*other) == Status::Up
                && !world.is_cut(node, *other)
                && !world.is_cut(*other, node))
    };
    seen.ids().filter(reached).nth(quorum(seen.nodes()) - 1).is_some()
}

pub fn vote_sent<P: RunsRaft>(seen: &Seen<'_, P>, wanted: fn(Verdict) -> bool) -> Option<Bindings> {
    let Message::RequestVote { .. } = P::raft_message(seen.delivered()?.1) else { return None };
    let (id, answer) = seen.sent().next()?;
    let Message::Vote { term, verdict } = P::raft_message(answer) else { return None };
    wanted(*verdict).then(|| about_vote(id.from, id.to, *term))
}

fn vote_dropped(seen: &Seen<'_>) -> Option<Bindings> {
    let (id, message) = seen.dropped()?;
    let (what, term) = match message {
        Message::RequestVote { term, .. } => ("request for a vote", term),
        Message::Vote { term, verdict: Verdict::Granted } => ("vote", term),
        _ => return None,
    };
    // A message to a node that is down is no loss.
    (seen.status(id.to) != Status::Down).then(|| {
        let about = Bindings::nodes([id.from, id.to]).with("other", id.to);
        about.with("term", term).with("what", what)
    })
}

/// Whatever the reason that is given: a node that hears from a leader may already be in the term
/// that it is asked about.
fn pre_vote_refused(seen: &Seen<'_>) -> Option<Bindings> {
    let (id, Message::PreVoteReply { next_term, verdict, .. }) = seen.sent().next()? else {
        return None;
    };
    let hears_leader =
        seen.memory(id.from).is_some_and(|memory| memory.is_leader() || memory.leader_alive);
    (*verdict != Verdict::Granted && hears_leader).then(|| about_vote(id.from, id.to, *next_term))
}

/// The last operation of that kind that the acting leader answered in this step, with its answer.
fn answered(seen: &Seen<'_>, wanted: fn(Command) -> bool) -> Option<(NodeId, i64)> {
    let acted = seen.acted()?;
    let (was, is) = memory(&acted)?;
    if !is.is_leader() || is.last_applied <= was.last_applied {
        return None;
    }
    let waited = was.leadership()?.waiting.iter().filter(|(index, _)| *index <= is.last_applied);
    // A node alone answers in the step in which it is asked.
    let asked = if let Choice::Command { id, .. } = seen.step().choice { Some(id) } else { None };
    waited.map(|(_, id)| id).chain(asked).rev().find_map(|id| {
        let operation = seen.operations().iter().rfind(|operation| operation.id == *id)?;
        let Some((_, Outcome::Done(value))) = operation.done else { return None };
        Command::parse(&operation.call).is_ok_and(wanted).then_some((acted.node, value))
    })
}

/// The answer to AppendEntries that this step sent: to whom, and in which term.
fn append_answered(seen: &Seen<'_>) -> Option<(NodeId, Appended, Term)> {
    match seen.sent().next()? {
        (id, Message::AppendReply { term, appended }) => Some((id.to, *appended, *term)),
        _ => None,
    }
}

/// A leader's message took an entry out of the acting node's log: one that was committed, or one
/// that was not.
pub fn entry_deleted<P: RunsRaft>(seen: &Seen<'_, P>, is_committed: bool) -> Option<Bindings> {
    let (id, message) = seen.delivered()?;
    let (Message::AppendEntries { .. } | Message::InstallSnapshot { .. }) =
        P::raft_message(message)
    else {
        return None;
    };
    let acted = seen.acted()?;
    let (index, entry) = first_deleted(&acted.before.stable.log, &acted.after.stable.log)?;
    let knew = acted.before.volatile.as_ref().is_some_and(|was| was.commit_index >= index);
    (is_committed == (knew || was_committed(seen, index, entry.term)))
        .then(|| about_leader(id.to, id.from).with("index", index).with("term", entry.term))
}

/// The first entry that a step took out of a log, compaction apart.
fn first_deleted(old: &Log, new: &Log) -> Option<(Index, Entry)> {
    // The usual case, which need not look at each entry.
    if new.snapshot().last_index < old.last_index()
        && new.last_index() >= old.last_index()
        && new.last_term() == old.last_term()
    {
        return None;
    }
    let mut deleted = old.entries().filter(|(index, entry)| !new.holds(*index, entry.term));
    deleted.next().map(|(index, entry)| (index, *entry))
}

/// The last entry that a leader knows to be on a majority and has not committed, if it is of an
/// earlier term than its own.
fn old_entry(disk: &Stable, memory: &Volatile, needed: usize) -> Option<(Index, Term)> {
    let leadership = memory.leadership()?;
    let held = |index: Index| {
        1 + leadership.progress.iter().filter(|progress| progress.match_index >= index).count()
    };
    let open = disk.log.entries_after(memory.commit_index);
    let (index, entry) = open.take_while(|(index, _)| held(*index) >= needed).last()?;
    (entry.term < disk.current_term).then_some((index, entry.term))
}

/// The acting node has a new snapshot; `is_wanted` of what it had applied and of the snapshot's end.
fn snapshot(seen: &Seen<'_>, is_wanted: fn(Index, Index) -> bool) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (was, _) = memory(&acted)?;
    let index = acted.after.stable.log.snapshot().last_index;
    let is_new = index > acted.before.stable.log.snapshot().last_index;
    (is_new && is_wanted(was.last_applied, index))
        .then(|| Bindings::node(acted.node).with("index", index))
}

/// By log matching, logs that end in the same entry are the same.
fn cluster_agrees(seen: &Seen<'_>) -> Option<Bindings> {
    let mut ends = seen.up().map(|(_, disk, memory)| {
        (disk.log.last_index(), disk.log.last_term(), memory.commit_index)
    });
    let first = ends.next()?;
    let (index, _, commit) = first;
    if index == 0 || commit != index || ends.any(|end| end != first) {
        return None;
    }
    let up: Vec<NodeId> = seen.up().map(|(node, ..)| node).collect();
    let count = up.len();
    (count >= quorum(seen.nodes()))
        .then(|| Bindings::nodes(up).with("up", count).with("index", index))
}
