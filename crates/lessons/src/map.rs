//! How the topics hang together: which draws on, copes with, or is limited by which, and why. Knows
//! the path, and no lesson's text.

use super::path::{PATH, Stop};

/// How one topic stands to another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tie {
    /// It uses an idea or a method of the other.
    Needs,
    /// It copes with a limit that the other describes.
    WorksAround,
    /// The other shows what it cannot promise.
    WeakenedBy,
}

impl Tie {
    /// All kinds, in the order in which a page lists them.
    pub const ALL: [Tie; 3] = [Tie::Needs, Tie::WorksAround, Tie::WeakenedBy];

    /// What an arrow of this kind means, for the map's legend.
    pub fn meaning(self) -> &'static str {
        match self {
            Tie::Needs => "uses an idea from",
            Tie::WorksAround => "copes with a limit from",
            Tie::WeakenedBy => "runs into a limit from",
        }
    }
}

/// One line of the map.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Edge {
    /// Number of the topic that it is about.
    pub from: u8,
    /// How it stands to the other.
    pub tie: Tie,
    /// Number of the other topic.
    pub to: u8,
    /// Why, in a sentence.
    pub why: &'static str,
}

const fn edge(from: u8, tie: Tie, to: u8, why: &'static str) -> Edge {
    Edge { from, tie, to, why }
}

/// The map, by topic.
pub static MAP: &[Edge] = &[
    edge(1, Tie::Needs, 2, "The C in CAP is linearizability, one consistency model among many."),
    edge(
        4,
        Tie::WeakenedBy,
        1,
        "A replica that is cut off can respond or stay linearizable, but not both.",
    ),
    edge(
        4,
        Tie::Needs,
        8,
        "When a single leader fails, an election picks the replica that takes over.",
    ),
    edge(4, Tie::Needs, 11, "Version vectors tell a later write from a concurrent one."),
    edge(
        5,
        Tie::Needs,
        4,
        "A store can keep each key on the next few nodes of the ring, so that one may fail.",
    ),
    edge(5, Tie::Needs, 14, "In Dynamo, nodes learn by gossip who is on the ring."),
    edge(
        6,
        Tie::WeakenedBy,
        3,
        "One crash can stop agreement: if the coordinator dies, those who voted yes may have to wait.",
    ),
    edge(
        6,
        Tie::Needs,
        7,
        "Paxos Commit decides by consensus, so it survives its coordinator’s crash.",
    ),
    edge(
        7,
        Tie::WorksAround,
        3,
        "Paxos is always safe, and decides once one proposer and a majority hear each other in time.",
    ),
    edge(7, Tie::Needs, 8, "With a stable leader, Multi-Paxos decides in one round trip."),
    edge(
        8,
        Tie::WorksAround,
        3,
        "Raft is always safe, and elects a leader once messages arrive in time.",
    ),
    edge(8, Tie::Needs, 13, "An election begins when a node suspects the leader."),
    edge(9, Tie::Needs, 8, "A lock service on Raft elects the one node that grants locks."),
    edge(9, Tie::WeakenedBy, 10, "A lease ends too early if the lock service’s clock jumps ahead."),
    edge(9, Tie::WeakenedBy, 13, "A paused lock holder looks dead, but may still write."),
    edge(
        11,
        Tie::WorksAround,
        10,
        "Logical clocks order events by causality, where physical clocks disagree.",
    ),
    edge(
        12,
        Tie::WorksAround,
        6,
        "An outbox needs only a local transaction, and so avoids two-phase commit’s blocking.",
    ),
    edge(12, Tie::Needs, 9, "Kafka’s epochs keep zombies out, as fencing tokens do."),
    edge(
        12,
        Tie::WeakenedBy,
        20,
        "A Bloom filter of the messages seen would drop a new one now and then.",
    ),
    edge(
        13,
        Tie::WorksAround,
        3,
        "With a majority up, a detector that is eventually right is enough for consensus.",
    ),
    edge(14, Tie::Needs, 13, "SWIM finds suspects by probing, and spreads the news by gossip."),
    edge(15, Tie::Needs, 11, "A snapshot is consistent when it respects happens-before."),
    edge(
        16,
        Tie::WorksAround,
        1,
        "A CRDT gives up linearizability: every replica responds, and they converge later.",
    ),
    edge(16, Tie::Needs, 11, "What each replica had seen tells which updates were concurrent."),
    edge(
        17,
        Tie::Needs,
        7,
        "PBFT’s quorums overlap as Paxos’s do, but in at least one honest replica.",
    ),
    edge(
        17,
        Tie::WorksAround,
        3,
        "PBFT is safe under any delay, and makes progress once messages arrive in time.",
    ),
    edge(
        18,
        Tie::WorksAround,
        21,
        "A limit on arrivals keeps a server below the load at which waits explode.",
    ),
    edge(
        18,
        Tie::WeakenedBy,
        10,
        "Gateways whose clocks disagree count requests in different windows.",
    ),
    edge(
        19,
        Tie::Needs,
        13,
        "A breaker is a failure detector: it judges by errors and timeouts, and can be wrong.",
    ),
    edge(
        19,
        Tie::WorksAround,
        21,
        "An open breaker sends no calls, so an overloaded service’s queue can drain.",
    ),
];

/// The lines from and to a topic, its own first.
pub fn of(number: u8) -> impl Iterator<Item = &'static Edge> {
    let own = MAP.iter().filter(move |edge| edge.from == number);
    own.chain(MAP.iter().filter(move |edge| edge.to == number))
}

/// The topic of that number.
pub fn stop(number: u8) -> Option<&'static Stop> {
    PATH.iter().flat_map(|part| part.stops).find(|stop| stop.number == number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_topic_is_on_the_map_and_every_line_joins_two_of_them_once() {
        for stop in PATH.iter().flat_map(|part| part.stops) {
            assert!(of(stop.number).next().is_some(), "{} hangs together with nothing", stop.title);
        }
        for (index, edge) in MAP.iter().enumerate() {
            assert!(
                stop(edge.from).is_some() && stop(edge.to).is_some() && edge.from != edge.to,
                "{edge:?}"
            );
            let again = MAP
                .iter()
                .skip(index + 1)
                .find(|other| (other.from, other.to) == (edge.from, edge.to));
            assert_eq!(again, None, "said twice");
        }
    }

    #[test]
    fn nothing_needs_itself_by_way_of_others() {
        let needs = |number: u8| {
            MAP.iter()
                .filter(move |edge| edge.from == number && edge.tie == Tie::Needs)
                .map(|edge| edge.to)
        };
        for start in PATH.iter().flat_map(|part| part.stops) {
            let (mut seen, mut ahead): (Vec<u8>, Vec<u8>) =
                (Vec::new(), needs(start.number).collect());
            while let Some(number) = ahead.pop() {
                assert_ne!(number, start.number, "{} needs itself", start.title);
                if !seen.contains(&number) {
                    seen.push(number);
                    ahead.extend(needs(number));
                }
            }
        }
    }
}
