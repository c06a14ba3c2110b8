//! What Raft shows of itself: roles, the state of a node by the paper's names, and the exhibits.

mod evidence;
pub mod free_play;
pub mod scene;

use super::log::{Entry, Index, Log, Op, Term};
use super::message::{Message, Verdict, place};
use super::params::PRE_VOTE;
use super::rules::replication;
use super::spec::invariants::{self, Ghost};
use super::spec::{self, facts};
use super::state::{Leadership, Stable, Standing, Volatile, quorum};
use super::{Raft, Timer};
use crate::common::roles;
use engine::sim::customers::Store;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Assumption, Cell, Cluster, EventMark, Exhibit, Fact, Invariant, Item, ItemKind, Items, Ledger,
    LedgerRow, Liveness, NodeId, NodeView, Observation, Observe, Params, PlainName, Role, Tone,
    Trace, Transition, Tuning, list, yes_no,
};

/// The most entries that the ledger shows; older ones are summed up in the first column.
const LEDGER_COLUMNS_MAX: Index = 48;

const FOLLOWER: Role = Role::member("follower", "F", Tone::Follower);

const VOTE: ItemKind = ItemKind::new("vote", "votes", "A candidate's vote, labeled by voter.");
const ENTRY: ItemKind = ItemKind::new(
    "log entry",
    "log entries",
    "A log entry, by its term. An outline: the node does not know that it is committed.",
);

impl Observe for Raft {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &invariants::all();
    const STORE: Option<&'static Store> = Some(&spec::store::STORE);
    const FACTS: &'static [Fact<Self>] = facts::ALL;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::marked(free_play::consequence, free_play::next_work));
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;

    fn answer(number: i64) -> Option<String> {
        replication::answer_in_words(number)
    }

    const ITEMS: &'static [ItemKind] = &[VOTE, ENTRY];
    fn holds(cluster: &Cluster<'_, Self>, node: NodeId) -> Vec<Items> {
        let (Some(disk), memory) = (cluster.disk(node), cluster.memory(node)) else {
            return Vec::new();
        };
        let votes = match memory.map(|memory| &memory.standing) {
            Some(Standing::PreCandidate(votes) | Standing::Candidate(votes)) => {
                Some(Items::new(&VOTE, votes, |voter| Item::new(voter, Tone::Candidate)))
            }
            _ => None,
        };
        let (log, known) = (&disk.log, memory.map_or(0, |memory| memory.commit_index));
        let first = log.snapshot().last_index + 1;
        // A crashed node has forgotten its commitIndex, but the others know what stays committed. The
        // ghost would tell a node's own view more than the node knows.
        let stays_committed = |index: Index, term: Term| {
            let mut others = cluster.up().filter(|_| memory.is_none());
            others
                .any(|(_, disk, other)| index <= other.commit_index && disk.log.holds(index, term))
        };

        let entries = Items::last(&ENTRY, first..=log.last_index(), |index| {
            let term = log.term_at(index).unwrap_or(0);
            Item::new(term, tone(term)).settled_if(index <= known || stays_committed(index, term))
        });
        votes.into_iter().chain([entries]).collect()
    }
    fn carries(message: &Message) -> Vec<Items> {
        match message {
            Message::Vote { verdict: Verdict::Granted, .. }
            | Message::PreVoteReply { verdict: Verdict::Granted, .. } => {
                vec![Items::new(&VOTE, ["\u{2713}"], |sign| Item::new(sign, Tone::Candidate))]
            }
            Message::AppendEntries { entries, .. } => {
                let item =
                    |entry: &Entry| Item::new(entry.term, tone(entry.term)).settled_if(false);
                vec![Items::new(&ENTRY, entries, item)]
            }
            _ => Vec::new(),
        }
    }
    fn observe(ghost: &mut Ghost, seen: &Transition<'_, Self>) {
        ghost.observe(seen);
    }
    fn role(_: &Stable, memory: &Volatile) -> Role {
        match memory.standing {
            Standing::Follower => FOLLOWER,
            Standing::PreCandidate(_) => Role::member("pre-candidate", "P", Tone::Pending),
            Standing::Candidate(_) => Role::candidate("candidate", "C"),
            Standing::Leader(_) => Role::leader("leader", "L"),
        }
    }
    fn epoch(disk: &Stable, _: &Volatile) -> Option<(&'static str, u64)> {
        Some(("term", disk.current_term.into()))
    }
    const MARKS: &'static str = "Above a lane: the node learns that the log is committed up to this index. Below it: the node that it votes for.";
    fn mark(seen: &Observation<'_, Self>) -> Option<EventMark> {
        let committed = seen.changed(|_, memory| memory.commit_index);
        let vote =
            seen.changed(|disk, _| (disk.current_term, disk.voted_for)).and_then(|(_, vote)| vote);
        EventMark::either(
            committed.map(|index| format!("commit {index}")),
            vote.map(|node| format!("vote for {}", seen.names().short(node))),
        )
    }
    const PLAIN_NAMES: &'static [PlainName] = &[
        ("currentTerm", Some("term")),
        ("votedFor", Some("voted for")),
        ("commitIndex", Some("entries committed")),
        ("votes granted", Some("votes from")),
        ("state machine", Some("value")),
        ("lastApplied", None),
        ("log", None),
        ("snapshot", None),
        ("nextIndex", None),
        ("matchIndex", None),
        ("clients waiting", None),
        ("leader heard lately", None),
    ];
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        let view = on_disk(disk);
        let Some(memory) = cluster.memory(node) else { return view };
        let mut view = in_memory(view, memory).points_at(memory.leader.filter(|id| *id != node));
        if cluster.params().on(PRE_VOTE) {
            view = view.memory(
                "leader heard lately",
                yes_no(memory.leader_alive),
                "Whether the node heard from a leader within the shortest election timeout. If so, it refuses pre-votes.",
            );
        }
        match &memory.standing {
            Standing::Follower => view,
            Standing::PreCandidate(votes) | Standing::Candidate(votes) => view.memory(
                "votes granted",
                format!(
                    "{} ({} of {} needed)",
                    list(votes, ""),
                    votes.len(),
                    quorum(cluster.nodes())
                ),
                "Nodes that said yes, itself included.",
            ),
            Standing::Leader(leadership) => as_leader(view, leadership, node),
        }
    }
    fn staging(nodes: u16, _: &Params) -> Staging {
        let seats = if nodes <= 3 { Seats::Inside(170, 54) } else { Seats::Outside(320, 46) };
        Staging::default().seats(seats).grows(true).has_headline(true).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Ghost, trace: &Trace, now_us: u64) -> Scene {
        scene::scene(cluster, ghost, trace, now_us)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Ghost, trace: &Trace) -> Vec<Exhibit> {
        let caption = "Who stood for election and who led, as far back as the diagram reaches. Two leaders may overlap, but never in \
                       one term.";
        let reigns = roles::intervals(cluster.world(), trace, "Leadership", caption, |role| {
            *role != FOLLOWER
        });
        vec![logs(cluster).into(), Exhibit::Intervals(reigns)]
    }
}

fn on_disk(disk: &Stable) -> NodeView {
    let hidden = disk.log.last_index().saturating_sub(LEDGER_COLUMNS_MAX);
    let earlier = (hidden > disk.log.snapshot().last_index).then(|| "…".to_owned());
    let latest = disk.log.entries_after(hidden);
    let latest =
        latest.map(|(index, entry)| format!("{}:{}", place(index, entry.term), op(entry.op)));
    let entries = earlier.into_iter().chain(latest);
    let view = NodeView::new(format!("term {}", disk.current_term))
        .disk("currentTerm", disk.current_term, "The latest term that the node has seen.")
        .disk("votedFor", name(disk.voted_for, "nobody"), "Who has the node's vote in that term.")
        .disk("log", list(entries, "none"), "Entries as index/term:command.");
    let snapshot = disk.log.snapshot();
    if snapshot.last_index == 0 {
        return view;
    }
    let end = place(snapshot.last_index, snapshot.last_term);
    view.disk(
        "snapshot",
        format!("up to {end}: {}", register(snapshot.register)),
        "The state after the entries that were compacted away.",
    )
}

fn in_memory(view: NodeView, memory: &Volatile) -> NodeView {
    view.memory("commitIndex", memory.commit_index, "The highest entry known to be committed.")
        .memory(
            "lastApplied",
            memory.last_applied,
            "The highest entry applied to the state machine.",
        )
        .memory("state machine", register(memory.register), "The state after applied entries.")
        .memory(
            "leader",
            name(memory.leader, "unknown"),
            "The leader of the current term, once the node has heard from it.",
        )
        .countdown(if memory.is_leader() { Timer::Heartbeat } else { Timer::Election })
}

pub fn as_leader(view: NodeView, leadership: &Leadership, me: NodeId) -> NodeView {
    let followers = || leadership.progress.iter().enumerate().filter(|(i, _)| *i != me.index());
    let next = followers().map(|(i, progress)| format!("{i}:{}", progress.next_index));
    let matched = followers().map(|(i, progress)| format!("{i}:{}", progress.match_index));
    let mut view = view
        .memory("nextIndex", list(next, "none"), "For each follower, the next entry to send.")
        .memory(
            "matchIndex",
            list(matched, "none"),
            "For each follower, the highest entry known to be in its log.",
        );
    if !leadership.waiting.is_empty() {
        let waiting = leadership.waiting.iter().map(|(index, id)| format!("{index}:{id}"));
        let help = "For each entry, the client operation that is answered once it is committed.";
        view = view.memory("clients waiting", list(waiting, ""), help);
    }
    if leadership.checks_quorum {
        let heard = followers().filter(|(_, progress)| progress.heard).map(|(i, _)| i);
        let help = "Followers that have answered since the last quorum check.";
        view = view.memory("heard from", list(heard, "none"), help);
    }
    view
}

pub fn name(node: Option<NodeId>, nobody: &str) -> String {
    node.map_or_else(|| nobody.to_owned(), |node| format!("node {node}"))
}

fn register(register: Option<u32>) -> String {
    register.map_or_else(|| "x was never written".to_owned(), |value| format!("x = {value}"))
}

fn op(op: Op) -> String {
    match op {
        Op::Write(value) => format!("x←{value}"),
        Op::Read => "x?".to_owned(),
        Op::Noop => "·".to_owned(),
    }
}

fn op_in_words(op: Op) -> String {
    match op {
        Op::Write(value) => format!("set x to {value}"),
        Op::Read => "read x".to_owned(),
        Op::Noop => "do nothing".to_owned(),
    }
}

fn logs(cluster: &Cluster<'_, Raft>) -> Ledger {
    let all = || cluster.ids().filter_map(|node| Some((node, &cluster.disk(node)?.log)));
    let longest = all().map(|(_, log)| log.last_index()).max().unwrap_or(0);
    let compacted = all().map(|(_, log)| log.snapshot().last_index).min().unwrap_or(0);
    // Everything up to `hidden` shares the first column.
    let hidden = compacted.max(longest.saturating_sub(LEDGER_COLUMNS_MAX));
    let prefix = (hidden > 0).then(|| format!("1–{hidden}"));
    Ledger::new(
        "Logs",
        "One row per node, one column per index. The small number and the color are the term. Solid: the node knows that the \
         entry is committed. Dashed: it may still be lost.",
    )
    .columns(prefix.into_iter().chain((hidden + 1..=longest).map(|index| index.to_string())))
    .rows(all().map(|(node, log)| row(cluster, node, log, hidden)))
}

fn row(cluster: &Cluster<'_, Raft>, node: NodeId, log: &Log, hidden: Index) -> LedgerRow {
    let commit = cluster.memory(node).map(|memory| memory.commit_index);
    let known = commit.unwrap_or(0).max(log.snapshot().last_index);
    let note = match (cluster.disk(node), commit) {
        (Some(disk), Some(commit)) => format!(
            "term {}, voted for {}, committed up to {commit}",
            disk.current_term,
            name(disk.voted_for, "nobody")
        ),
        _ => "down".to_owned(),
    };
    LedgerRow::node(node)
        .note(note)
        .cells((hidden > 0).then(|| prefix_cell(log, hidden, known)))
        .cells((hidden + 1..=log.last_index()).map(|index| entry_cell(log, index, known)))
}

fn cell(text: &str, term: Option<Term>, is_committed: bool) -> Cell {
    let cell = Cell::new(text).corner(list(term, ""));
    if is_committed { cell } else { cell.tentative() }
}

fn prefix_cell(log: &Log, hidden: Index, known: Index) -> Cell {
    let last = hidden.min(log.last_index());
    let snapshot = log.snapshot();
    cell("…", log.term_at(last), known >= last).hint(match snapshot.last_index {
        0 => format!("entries 1 to {last}"),
        end => format!(
            "entries 1 to {last}; those up to {end} are in a snapshot: {}",
            register(snapshot.register)
        ),
    })
}

fn entry_cell(log: &Log, index: Index, known: Index) -> Cell {
    let is_committed = index <= known;
    let Some(Entry { term, op: what }) = log.entry(index) else {
        return cell("▪", log.term_at(index), is_committed)
            .hint(format!("entry {index} is in the snapshot"));
    };
    let fate = if is_committed { "known to be committed" } else { "not known to be committed" };
    cell(&op(*what), Some(*term), is_committed)
        .tone(tone(*term))
        .hint(format!("entry {index} of term {term}: {}; {fate}", op_in_words(*what)))
}

/// The color of a term.
pub fn tone(term: Term) -> Tone {
    Tone::Series(u8::try_from(term % 256).unwrap_or(0))
}
