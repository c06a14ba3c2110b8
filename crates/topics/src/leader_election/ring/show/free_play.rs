//! What a fault does to the ring: an election that stops for good, or one that didn't need what was lost.

use crate::common::absence::{absent, lost_anyway};
use crate::leader_election::ring::params::SKIP_DEAD;
use crate::leader_election::ring::spec::tokens::Tokens;
use crate::leader_election::ring::spec::{is_at_rest, is_stalled};
use crate::leader_election::ring::{Message, Ring, Token};
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Cluster, Messages, NodeId};

type After<'a> = Aftermath<'a, Ring>;
type Nodes<'a> = Cluster<'a, Ring>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if after.up().next().is_none() {
        return Some("Every process is down, so nobody can be elected.".to_owned());
    }
    lost_anyway(after)
        .or_else(|| finished(after))
        .or_else(|| circles(after))
        .or_else(|| stalled(after))
        .or_else(|| last_hop(after))
}

/// Nobody watches the winner, so only another election can meet a fault.
pub fn next_work(cluster: &Nodes<'_>, _: &Tokens) -> Work {
    match starter(cluster) {
        _ if !is_at_rest(cluster.world()) => Work::Ongoing,
        Some(node) => Work::Requests(vec![Ask::new(100, node, "start-election")]),
        None => Work::Over,
    }
}

/// The largest running process, unless it is a participant: then it would swallow any new candidate.
fn starter(cluster: &Nodes<'_>) -> Option<NodeId> {
    let (node, _, memory) = cluster.up().max_by_key(|(_, disk, _)| disk.number)?;
    (!memory.participant).then_some(node)
}

fn finished(after: &After<'_>) -> Option<String> {
    let winner = *after.fired("election-finished")?.nodes.first()?;
    let number = after.disk(winner)?.number;
    let wins = format!("#{number} comes all the way around, and node {winner} wins");

    if let Some((_, dropped)) = after.dropped() {
        return Some(match dropped {
            Message::Token(Token::Election(lost)) if *lost < number => format!(
                "No harm: only the largest number matters, and that wasn't #{lost}. {wins}."
            ),
            _ => format!("Despite the dropped “{}”, {wins}.", dropped.label()),
        });
    }

    let is_whole = after.ids().all(|node| {
        !after.is_down(node) && !after.world().is_cut(node, NodeId((node.0 + 1) % after.nodes()))
    });
    if is_whole {
        return Some(format!("Every process can reach its successor, so {wins}."));
    }
    let absent = absent(after.world(), winner, after.ids())?;
    after.params().on(SKIP_DEAD).then(|| {
        format!(
            "{absent}, but the ring skips silent processes, so node {winner} wins with #{number}."
        )
    })
}

fn circles(after: &After<'_>) -> Option<String> {
    let (id, &Message::Token(Token::Election(number))) = after.lost()? else { return None };
    let owner = id.to;
    let is_orphan =
        after.disk(owner)?.number == number && after.up().all(|(_, disk, _)| disk.number < number);
    (is_orphan && after.params().on(SKIP_DEAD)).then(|| format!("Node {owner} is down and gets skipped, so its #{number} keeps circling: nobody is large enough to swallow it."))
}

fn stalled(after: &After<'_>) -> Option<String> {
    if !is_stalled(after.world()) {
        return None;
    }
    let tokens = after.losses().filter_map(|(id, message)| match message {
        Message::Token(token) => Some((*token, id)),
        Message::Ack(_) => None,
    });
    // Lost news is to blame only if no later election was lost. Of an election, the largest number is.
    let blamed = tokens
        .reduce(|old, new| if matches!(old.0, Token::Elected(_)) { new } else { old.max(new) });
    let Some((token, id)) = blamed else { return stays_stalled(after) };
    let node = id.to;

    let fate = match (after.is_down(node), after.world().is_cut(id.from, node)) {
        (true, _) => format!("stops at node {node}, which is down"),
        (_, true) => format!("can't cross the cut to node {node}"),
        _ => format!("never reaches node {node}"),
    };
    let was_winner = after.forgotten().is_some_and(|memory| memory.leads);
    Some(match token {
        Token::Election(number) if was_winner => format!(
            "The winner is gone, and the broken ring can't elect another: #{number} {fate}."
        ),
        Token::Election(number) => {
            format!("#{number} {fate}. Nobody sends it again, so this election never ends.")
        }
        Token::Elected(number) => {
            format!("#{number} has won, but the news {fate}. The rest of the ring keeps waiting.")
        }
    })
}

/// An earlier fault has stopped the election, and no new one can get around.
fn stays_stalled(after: &After<'_>) -> Option<String> {
    let change = match after.fault() {
        Fault::Restart(node) => format!("Node {node} is back, but"),
        Fault::Heal => "The links are back, but".to_owned(),
        Fault::Crash(node) => format!("Node {node}'s crash makes no difference:"),
        _ => "That makes no difference:".to_owned(),
    };
    starter(after).is_none().then(|| format!("{change} the election stays stuck. Its participants wait for a lost message, and have no timeout."))
}

fn last_hop(after: &After<'_>) -> Option<String> {
    let (_, &Message::Token(Token::Elected(number))) = after.dropped()? else { return None };
    let all_know =
        after.up().all(|(.., memory)| !memory.participant && memory.elected == Some(number));
    all_know.then(|| {
        format!("No harm: every running process had already heard that #{number} has won.")
    })
}
