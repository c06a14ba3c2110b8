//! What captions and goals refer to by name: elections, the log, and changes of members.

use super::members_of;
use crate::common::roles;
use crate::leader_election::raft::message::{Appended, Message, Verdict};
use crate::leader_election::raft::spec::facts::{
    about_entry, about_leader, election_started, entry_appended, entry_committed, entry_deleted,
    in_its_term, leader_elected, leader_lost_quorum, memory, stepped_down, vote_sent,
    was_committed,
};
use crate::leader_election::raft::state::Volatile;
use crate::leader_election::raft::{Index, Term};
use crate::raft_log::RaftLog;
use crate::raft_log::command::Command;
use crate::raft_log::configuration::{Change, in_words};
use crate::raft_log::rules::membership::{CHANGE_IS_OPEN, TERM_IS_NEW};
use engine::sim::{Bindings, Choice, Commands, Fact, NodeId, Observation, Outcome};

type Seen<'a> = Observation<'a, RaftLog>;

pub const ALL: &[Fact<RaftLog>] = &[
    Fact::milestone(
        "leader-elected",
        "Node {node} has a majority, {votes} of the votes, and leads term {term}.",
        |seen| leader_elected(seen).filter(|_| !is_loading(seen)),
    ),
    Fact::milestone("leader-crashed", "Node {node}, the leader of term {term}, crashed.", |seen| {
        in_its_term(seen, roles::leader_crashed(seen)?)
    }),
    Fact::milestone(
        "stepped-down",
        "Node {node}, the leader of term {term}, learned of term {new_term} from node {other} and stepped down.",
        stepped_down,
    ),
    Fact::detail("election-started", "Node {node} stands for term {term}.", election_started),
    Fact::detail(
        "vote-denied-stale-log",
        "Node {node} does not vote for node {candidate} in term {term}: its own log is more up to date.",
        |seen| vote_sent(seen, |verdict| verdict == Verdict::StaleLog),
    ),
    Fact::milestone(
        "cannot-win",
        "Node {node} is refused a vote, and too many members have a log that is more up to date: it cannot get {needed} votes.",
        cannot_win,
    ),
    Fact::detail(
        "entry-appended",
        "Node {node}, the leader, appends entry {index} of term {term}.",
        |seen| {
            entry_appended(seen).filter(|_| !is_loading(seen) && members_changed(seen).is_none())
        },
    ),
    Fact::milestone(
        "entry-committed",
        "Node {node}, the leader, commits its log up to entry {index} of term {term}.",
        entry_committed,
    ),
    Fact::detail(
        "commit-learned",
        "Node {node}, a follower, learns that the log is committed up to entry {index}.",
        |seen| {
            let (leader, Message::AppendEntries { .. }) = delivered(seen)? else { return None };
            let index = seen.changed(|_, memory| memory.commit_index)?;
            Some(Bindings::nodes([seen.actor()?, leader]).with("index", index))
        },
    ),
    Fact::milestone(
        "old-entry-on-majority",
        "A majority has entry {index} of term {term}, but node {node} leads a later term and must not count it.",
        old_entry_on_majority,
    ),
    Fact::detail(
        "previous-missing",
        "Node {node} has no entry {index}, so it refuses what leader {leader} sends after it.",
        |seen| {
            let check = Check::of(seen).filter(|check| check.own_term.is_none())?;
            Some(check.about)
        },
    ),
    Fact::detail(
        "previous-differs",
        "Entry {index} has term {own} at node {node} and term {term} at leader {leader}, so the follower refuses what comes after it.",
        |seen| Check::of(seen)?.differs(false),
    ),
    Fact::milestone(
        "previous-ignored",
        "Entry {index} has term {own} at node {node} and term {term} at leader {leader}, yet the follower accepts what comes after it.",
        |seen| Check::of(seen)?.differs(true),
    ),
    Fact::milestone(
        "entry-overwritten",
        "Node {node} deletes its uncommitted entry {index} of term {term}: leader {leader} has another.",
        |seen| entry_deleted(seen, false),
    ),
    Fact::milestone(
        "committed-entry-lost",
        "Node {node} deletes entry {index} of term {term}, which was committed.",
        |seen| entry_deleted(seen, true),
    ),
    Fact::milestone(
        "log-repaired",
        "Node {node} has replaced entries, and now has the same log as leader {leader}. It had {resent} of the entries that were sent.",
        log_repaired,
    ),
    Fact::detail("logs-agree", "All nodes have the same log, up to entry {index}.", |seen| {
        let first = &seen.disk(NodeId(0))?.log;
        let is_alike = |node| seen.disk(node).is_some_and(|disk| disk.log == *first);
        (first.last_index() > 0 && seen.ids().all(is_alike))
            .then(|| Bindings::nodes(seen.ids()).with("index", first.last_index()))
    }),
    Fact::milestone(
        "members-changed",
        "Node {node} appends a change. It now needs {needed} of the members {members}.",
        members_changed,
    ),
    Fact::milestone(
        "change-still-open",
        "Node {node} refuses a change, because its last one is not committed.",
        |seen| refused(seen, CHANGE_IS_OPEN),
    ),
    Fact::milestone(
        "term-still-new",
        "Node {node} refuses a change, because it has committed no entry of its own term.",
        |seen| refused(seen, TERM_IS_NEW),
    ),
    Fact::milestone(
        "leader-left",
        "Node {node} has committed its own removal, and steps down.",
        |seen| {
            let acted = seen.acted()?;
            let (was, is) = memory(&acted)?;
            let has_committed = is.commit_index > was.commit_index;
            let is_same_term = acted.before.stable.current_term == acted.after.stable.current_term;
            (was.is_leader() && !is.is_leader() && has_committed && is_same_term)
                .then(|| Bindings::node(acted.node))
        },
    ),
    Fact::milestone(
        "leader-lost-quorum",
        "Node {node}, the leader of term {term}, did not hear from a majority of its members and stepped down.",
        leader_lost_quorum,
    ),
];

/// The sender of the message that arrived, and the message.
fn delivered<'a>(seen: &Seen<'a>) -> Option<(NodeId, &'a Message)> {
    seen.delivered().map(|(id, message)| (id.from, &message.0))
}

fn asked(seen: &Seen<'_>) -> Option<Command> {
    let Choice::Command { call, .. } = seen.step().choice else { return None };
    Command::parse(call).ok()
}

fn is_loading(seen: &Seen<'_>) -> bool {
    matches!(asked(seen), Some(Command::Load(_)))
}

fn refused(seen: &Seen<'_>, why: &'static str) -> Option<Bindings> {
    asked(seen)?;
    let operation = seen.operations().last()?;
    let (_, outcome) = operation.done.as_ref()?;
    let about = Bindings::node(operation.node).with("operation", operation.id);
    (*outcome == Outcome::Refused(why)).then_some(about)
}

/// A follower's look at the entry before those that it was sent.
struct Check {
    about: Bindings,
    leader_term: Term,
    own_term: Option<Term>,
    is_accepted: bool,
}

impl Check {
    fn of(seen: &Seen<'_>) -> Option<Self> {
        let (leader, Message::AppendEntries { prev_log_index, prev_log_term, .. }) =
            delivered(seen)?
        else {
            return None;
        };
        let is_accepted = match seen.sent().next()?.1.0 {
            Message::AppendReply { appended: Appended::Matches(_), .. } => true,
            Message::AppendReply { appended: Appended::Conflict { .. }, .. } => false,
            _ => return None,
        };

        let acted = seen.acted()?;
        Some(Check {
            about: about_leader(acted.node, leader).with("index", prev_log_index),
            leader_term: *prev_log_term,
            own_term: acted.before.stable.log.term_at(*prev_log_index),
            is_accepted,
        })
    }

    fn differs(self, is_accepted: bool) -> Option<Bindings> {
        let own = self.own_term.filter(|own| *own != self.leader_term)?;
        (self.is_accepted == is_accepted)
            .then(|| self.about.with("term", self.leader_term).with("own", own))
    }
}

fn log_repaired(seen: &Seen<'_>) -> Option<Bindings> {
    let (leader, Message::AppendEntries { prev_log_index, entries, .. }) = delivered(seen)? else {
        return None;
    };
    let acted = seen.acted()?;
    let old = &acted.before.stable.log;
    let new = &acted.after.stable.log;
    if new.holds(old.last_index(), old.last_term()) || *new != seen.disk(leader)?.log {
        return None;
    }

    let sent = (prev_log_index + 1..).zip(entries);
    let resent = sent.filter(|(index, entry)| old.holds(*index, entry.term)).count();
    Some(about_leader(acted.node, leader).with("resent", resent))
}

fn cannot_win(seen: &Seen<'_>) -> Option<Bindings> {
    let (_, Message::Vote { verdict: Verdict::StaleLog, .. }) = delivered(seen)? else {
        return None;
    };
    let node =
        seen.actor().filter(|node| seen.memory(*node).is_some_and(Volatile::is_candidate))?;
    let log = &seen.disk(node)?.log;
    let members = members_of(seen, log);

    let voters = members.iter().filter_map(|member| seen.disk(member));
    let willing =
        voters.filter(|disk| disk.log.is_no_newer_than(log.last_index(), log.last_term()));
    let needed = members.quorum();
    (willing.count() < needed).then(|| Bindings::node(node).with("needed", needed))
}

/// With this answer, the leader knows of a majority for an entry that it leaves uncommitted.
fn old_entry_on_majority(seen: &Seen<'_>) -> Option<Bindings> {
    let (_, Message::AppendReply { appended: Appended::Matches(index), .. }) = delivered(seen)?
    else {
        return None;
    };
    let acted = seen.acted()?;
    let (was, is) = memory(&acted)?;
    let log = &acted.after.stable.log;
    let term = log.term_at(*index).filter(|_| *index > is.commit_index)?;

    let members = members_of(seen, log);
    let is_on_majority = |memory: &Volatile| {
        let has_it = |member: &NodeId| *member == acted.node || matched(memory, *member) >= *index;
        members.iter().filter(has_it).count() >= members.quorum()
    };
    (is_on_majority(is) && !is_on_majority(was) && !was_committed(seen, *index, term))
        .then(|| about_entry(acted.node, *index, term))
}

fn matched(memory: &Volatile, follower: NodeId) -> Index {
    let progress = memory.leadership().and_then(|it| it.progress.get(follower.index()));
    progress.map_or(0, |progress| progress.match_index)
}

fn members_changed(seen: &Seen<'_>) -> Option<Bindings> {
    asked(seen)?;
    let index = seen.changed(|disk, _| disk.log.last_index())?;
    let node = seen.actor()?;
    let log = &seen.disk(node)?.log;
    Change::decode(log.entry(index)?.op)?;

    let members = members_of(seen, log);
    Some(Bindings::node(node).with("members", in_words(members)).with("needed", members.quorum()))
}
