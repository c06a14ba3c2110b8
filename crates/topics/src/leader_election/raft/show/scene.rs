//! One thing at each of Raft's nodes: its log, the votes that it gathers, or a timeout that runs out.

use super::{evidence, op, tone};
use crate::common::reach::can_ask;
use crate::common::rounds::without_quorum;
use crate::common::scene::{
    asking, crashing, dress_messages, dress_nodes, firing, meaning, put_some, single, tally,
    time_left, whose,
};
use crate::common::text::whole_ms;
use crate::leader_election::raft::log::{Entry, Index, Term};
use crate::leader_election::raft::message::{Appended, Message};
use crate::leader_election::raft::spec::invariants::Ghost;
use crate::leader_election::raft::state::{Stable, Standing, Volatile, quorum};
use crate::leader_election::raft::{Raft, Timer};
use engine::sim::scene::{
    Drawing, Fill, Headline, Knob, Level, Log, Look, Piece, Scene, Seat, Slots, Symbol,
};
use engine::sim::{Cluster, NodeId, Tone, Trace};

/// How many entries before the end of the longest log are described. No stage has room for more.
const ENTRIES_MAX: Index = 16;
/// How long a new leader with a log shows the votes that elected it.
const ELECTED_US: u64 = 400_000;
/// What the buttons of two leaders write first. The page gives each later write the next value.
const RIVAL_VALUE: i64 = 7;

pub fn scene(cluster: &Cluster<'_, Raft>, ghost: &Ghost, trace: &Trace, now_us: u64) -> Scene {
    let disks = || cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?)));
    let longest = disks().map(|(_, disk)| disk.log.last_index()).max().unwrap_or(0);
    let mut scene = Scene::default();
    scene.flows = longest == 0;

    for (node, disk) in disks() {
        let log = log(disk, cluster.memory(node), ghost, longest.saturating_sub(ENTRIES_MAX));
        let deleted = evidence::deleted(cluster, node, &disk.log, trace);
        scene.harms.extend(harm(cluster, node, ghost, &log, &deleted).map(|words| (node, words)));

        match votes(cluster, node, ghost, trace, now_us) {
            votes if longest == 0 => {
                let replaced = successor(cluster, node).map(|heir| single(replaced(heir)));
                let state = replaced.or(votes).map(Drawing::from);
                let state = state.or_else(|| timeout(cluster, node, now_us).map(Drawing::from));
                put_some(&mut scene, node, state);
            }
            Some(votes) if log.length() == 0 => scene.put(Seat::Node(node), votes),
            _ if !deleted.is_empty() => scene.put(Seat::Node(node), with_deleted(log, &deleted)),
            _ if log.length() == 0 => {}
            votes => {
                let is_leader = cluster.memory(node).is_some_and(Volatile::is_leader);
                let note =
                    if is_leader { copies(cluster, node) } else { votes.map(|votes| votes.label) };
                scene.put(Seat::Node(node), log.note(note.unwrap_or_default()));
            }
        }
    }

    dress(&mut scene, cluster, longest > 0);
    scene.headline = Some(headline(cluster));
    scene.legend = legend(&scene);
    scene.knobs = knobs(cluster);
    scene
}

/// Who leads, or why nobody does.
fn headline(cluster: &Cluster<'_, Raft>) -> Headline {
    let leaders = cluster.up().filter(|(.., memory)| memory.is_leader());
    let terms = Vec::from_iter(leaders.map(|(_, disk, _)| disk.current_term));
    if let Some(term) =
        terms.iter().find(|term| terms.iter().filter(|other| other == term).count() > 1)
    {
        return Headline::harm(format!("Term {term} has more than one leader"));
    }
    if let Some(headline) = without_quorum(cluster, cluster.nodes() / 2 + 1) {
        return headline;
    }

    let nodes = cluster.nodes();
    let mut leaders = cluster.up().filter(|(.., memory)| memory.is_leader());
    let has_majority =
        |node: NodeId| can_ask(cluster.world(), node.0..node.0 + 1, &(0..nodes), nodes / 2 + 1);
    if terms.len() == 1 && !leaders.any(|(node, ..)| has_majority(node)) {
        return Headline::harm("The only leader can’t reach a majority");
    }

    let candidates =
        cluster.up().filter(|(.., memory)| !matches!(memory.standing, Standing::Follower));
    let running = cluster.up().count();
    Headline::calm(match (&terms[..], candidates.count()) {
        ([], 0) => "No leader: the timeouts are running".to_owned(),
        ([], 1) => "No leader: a candidate asks for votes".to_owned(),
        ([], candidates) => format!("No leader: {candidates} candidates ask for votes"),
        ([term], _) if running < nodes.into() => {
            format!("One leader in term {term}, with {running} of {nodes} up")
        }
        ([term], _) => format!("One leader, elected in term {term}"),
        (all, _) => format!("{} nodes think that they lead", all.len()),
    })
}

/// The leader of a later term, if this node still thinks that it leads.
fn successor(cluster: &Cluster<'_, Raft>, node: NodeId) -> Option<NodeId> {
    cluster.memory(node).filter(|memory| memory.is_leader())?;
    let term = cluster.disk(node)?.current_term;
    let later =
        cluster.up().filter(|(_, disk, memory)| memory.is_leader() && disk.current_term > term);
    later.max_by_key(|(_, disk, _)| disk.current_term).map(|(heir, ..)| heir)
}

fn replaced(heir: NodeId) -> Piece {
    let piece = Piece::new(0_u8, "replaced", Tone::Pending);
    piece.under(format!("by node {heir}")).fill(Fill::Outline)
}

fn dress(scene: &mut Scene, cluster: &Cluster<'_, Raft>, has_logs: bool) {
    dress_nodes(scene, cluster, |node, _, memory| {
        // Without logs, a follower's card has its timeout as a bar.
        let has_bar = !has_logs && matches!(memory.standing, Standing::Follower);
        node_look(memory, successor(cluster, node).is_some(), has_logs).hides_timer(has_bar)
    });
    dress_messages(scene, cluster, |id, message| {
        message_look(message, successor(cluster, id.from).is_some())
    });
}

/// A leader that has been replaced loses its gold. Entries have the colors of their terms, so beside
/// logs the other nodes give up theirs.
pub(crate) fn node_look(memory: &Volatile, is_replaced: bool, has_logs: bool) -> Look {
    match memory.is_leader() {
        true if is_replaced => {
            Look::default().tone(Tone::Pending).symbol(Symbol::BrokenCrown).role("old leader")
        }
        false if has_logs => Look::default().tone(Tone::Neutral),
        _ => Look::default(),
    }
}

/// Entries have the color of their term, and a heartbeat is a heart.
pub(crate) fn message_look(message: &Message, is_from_replaced: bool) -> Look {
    match message {
        Message::AppendEntries { entries, .. } => match entries.last() {
            Some(entry) => Look::default().tone(tone(entry.term)),
            None => {
                let tone = if is_from_replaced { Tone::Pending } else { Tone::Leader };
                Look::default().tone(tone).symbol(Symbol::Heart)
            }
        },
        Message::AppendReply { appended, .. } => {
            let is_taken = matches!(appended, Appended::Matches(..));
            let symbol = if is_taken { Symbol::Tick } else { Symbol::Cross };
            Look::default().tone(Tone::Neutral).symbol(symbol)
        }
        _ => Look::default(),
    }
}

/// What solid and dashed entries mean. Each sample has the color of the last such entry in the logs,
/// and says which term that color stands for.
pub(crate) fn legend(scene: &Scene) -> Vec<Piece> {
    let logs = scene.drawings.iter().filter_map(|(_, drawing)| match drawing {
        Drawing::Log(log) => Some(log),
        _ => None,
    });
    let entries = logs.flat_map(|log| &log.pieces).filter(|piece| piece.fill != Fill::Empty);
    let entries = Vec::from_iter(entries);
    let term_of = |entry: &&Piece| (entry.id % (1 << 32)) as Term;
    let Some(newest) = entries.iter().map(term_of).max() else { return Vec::new() };

    let sample = |fill: Fill, words: &str| {
        let alike = entries.iter().filter(|entry| entry.fill == fill);
        let term = alike.map(term_of).max().unwrap_or(newest);
        meaning(tone(term), fill, &format!("term {term}, {words}"))
    };
    vec![sample(Fill::Solid, "known committed"), sample(Fill::Outline, "not known to be")]
}

/// The id of an entry's piece. An entry that replaces another is a new piece.
pub(crate) fn piece_id(index: Index, entry: &Entry) -> u64 {
    (u64::from(index) << 32) + u64::from(entry.term)
}

fn knobs(cluster: &Cluster<'_, Raft>) -> Vec<Knob> {
    let leaders = Vec::from_iter(cluster.up().filter(|(_, _, memory)| memory.is_leader()));
    match leaders[..] {
        [] => {
            let timeout = cluster.ids().find_map(|node| {
                let fire = firing(cluster, node, Timer::Election)?;
                Some(Knob::Deed(format!("Let node {node} time out"), fire))
            });
            Vec::from_iter(timeout)
        }
        [(node, disk, _)] => {
            let value = i64::from(disk.log.last_index() % 1_000);
            vec![
                Knob::Press(asking("Write", node, "write").numbers([value]).writes_anew(true)),
                crashing(cluster, node),
            ]
        }
        [(one, ..), (other, ..), ..] => {
            let write = |node| {
                Knob::Press(
                    asking(format!("Write to node {node}"), node, "write")
                        .numbers([RIVAL_VALUE])
                        .writes_anew(true),
                )
            };
            vec![write(one), write(other)]
        }
    }
}

fn harm(
    cluster: &Cluster<'_, Raft>,
    node: NodeId,
    ghost: &Ghost,
    log: &Log,
    deleted: &[(Index, Entry)],
) -> Option<String> {
    if let Some([first, second]) =
        ghost.breaches.double_vote(node, cluster.disk(node)?.current_term)
    {
        return Some(format!("voted for both {first} and {second}"));
    }

    let was_committed = |(index, entry): &(Index, Entry)| {
        ghost.committed.get(*index as usize - 1).is_some_and(|one| one.entry == *entry)
    };
    if deleted.iter().any(was_committed) {
        return Some("lost committed entries".to_owned());
    }

    let lacks = log.pieces.iter().any(|piece| matches!(piece.fill, Fill::Harm | Fill::Struck));
    (lacks && cluster.memory(node)?.is_leader()).then(|| "lacks committed entries".to_owned())
}

/// A follower's election timeout, as a bar that rises toward it. Each heartbeat empties it.
fn timeout(cluster: &Cluster<'_, Raft>, node: NodeId, now_us: u64) -> Option<Level> {
    let (left_us, left) = time_left(cluster, node, Timer::Election, now_us)?;
    let level = Level::default().label("times out").says(format!("in {}", whole_ms(left_us)));
    Some(level.tone(Tone::Candidate).share(1.0 - left))
}

fn piece(index: Index, entry: &Entry) -> Piece {
    Piece::new(piece_id(index, entry), op(entry.op), tone(entry.term))
        .under(format!("t{}", entry.term))
}

fn log(disk: &Stable, memory: Option<&Volatile>, ghost: &Ghost, hidden: Index) -> Log {
    let (log, is_leader) = (&disk.log, memory.is_some_and(Volatile::is_leader));
    let known = memory.map_or(0, |memory| memory.commit_index).max(log.snapshot().last_index);
    let skipped = hidden.max(log.snapshot().last_index).min(log.last_index());
    let entry = |index: Index| {
        let committed = ghost.committed.get(index as usize - 1);
        // A leader must have all that was committed before its term.
        let owed = committed.filter(|one| is_leader && one.in_term < disk.current_term);
        let (entry, fill) = match log.entry(index) {
            Some(own)
                if committed.is_some_and(|one| one.in_term < own.term && one.entry != *own) =>
            {
                (own, Fill::Harm)
            }
            // A crashed node has forgotten its commitIndex, but its entries stay committed.
            Some(own) if memory.is_none() && committed.is_some_and(|one| one.entry == *own) => {
                (own, Fill::Solid)
            }
            Some(own) => (own, if index <= known { Fill::Solid } else { Fill::Outline }),
            None => (&owed?.entry, Fill::Struck),
        };
        Some(piece(index, entry).fill(fill))
    };
    Log::default()
        .skipped(skipped as usize)
        .pieces(Vec::from_iter((skipped + 1..).map_while(entry)))
}

fn with_deleted(mut log: Log, deleted: &[(Index, Entry)]) -> Log {
    let struck = deleted.iter().map(|(index, entry)| piece(*index, entry).fill(Fill::Struck));
    log.pieces.extend(struck);
    match deleted {
        [(_, entry)] => log.note(format!("{} was deleted", op(entry.op))),
        _ => log.note(format!("{} entries deleted", deleted.len())),
    }
}

/// How many nodes have a leader's last entry, until that is committed.
fn copies(cluster: &Cluster<'_, Raft>, node: NodeId) -> Option<String> {
    let log = &cluster.disk(node)?.log;
    let memory = cluster.memory(node)?;
    let disks = cluster.ids().filter_map(|other| cluster.disk(other));
    let have = disks.filter(|disk| disk.log.term_at(log.last_index()) == Some(log.last_term()));
    (memory.commit_index < log.last_index())
        .then(|| format!("{} of {} have it", have.count(), cluster.nodes()))
}

/// The votes that a candidate has. A leader shows those that elected it until it has a log, or
/// for longer if one of them was cast twice.
fn votes(
    cluster: &Cluster<'_, Raft>,
    node: NodeId,
    ghost: &Ghost,
    trace: &Trace,
    now_us: u64,
) -> Option<Slots> {
    let term = cluster.disk(node)?.current_term;
    let needs = quorum(cluster.nodes());
    let is_fair = |voter: NodeId| ghost.breaches.double_vote(voter, term).is_none();

    let mut voters = match &cluster.memory(node)?.standing {
        Standing::Follower => return None,
        Standing::PreCandidate(voters) | Standing::Candidate(voters) => voters.clone(),
        Standing::Leader(_) => {
            let votes = evidence::votes_for(node, term, trace);
            let deciding = votes.get(..needs - 1)?;
            let (_, elected_us) = deciding.last()?;
            let has_log = cluster.disk(node)?.log.last_index() > 0;
            if has_log && cluster.ids().all(is_fair) && now_us > elected_us + ELECTED_US {
                return None;
            }
            deciding.iter().map(|(voter, _)| *voter).chain([node]).collect()
        }
    };
    voters.sort();

    let vote = |voter: NodeId| {
        Piece::new(voter.0, "✓", Tone::Candidate)
            .under(whose(voter, node, cluster.names()))
            .filled_if(is_fair(voter), Fill::Harm)
    };
    Some(tally(voters.into_iter().map(vote), cluster.nodes(), needs, "votes").is_round(false))
}
