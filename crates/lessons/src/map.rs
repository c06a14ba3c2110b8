//! How the topics hang together: what needs, works around or weakens what, and why. Knows the path,
//! and no lesson's text.

use super::path::{PATH, Stop};

/// How one topic stands to another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tie {
    /// It is built on the other.
    Needs,
    /// It gets what the other says cannot be had, or does without it.
    WorksAround,
    /// The other takes something away from it.
    WeakenedBy,
}

impl Tie {
    /// All kinds, in the order in which a page lists them.
    pub const ALL: [Tie; 3] = [Tie::Needs, Tie::WorksAround, Tie::WeakenedBy];

    /// "needs", between the two topics.
    pub fn words(self, is_plural: bool) -> &'static str {
        let (singular, plural) = match self {
            Tie::Needs => ("needs", "need"),
            Tie::WorksAround => ("works around", "work around"),
            Tie::WeakenedBy => ("is weakened by", "are weakened by"),
        };
        if is_plural { plural } else { singular }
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

/// Topics whose title is a plural.
const PLURAL: [u8; 11] = [2, 6, 11, 12, 13, 14, 15, 16, 17, 19, 20];

impl Edge {
    /// The words between the titles of its two topics.
    pub fn verb(&self) -> &'static str {
        self.tie.words(PLURAL.contains(&self.from))
    }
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
        "During a partition a replica can answer or be consistent, not both.",
    ),
    edge(4, Tie::Needs, 8, "When the leader fails, another replica has to take over."),
    edge(4, Tie::Needs, 11, "Version vectors tell a later write from a concurrent one."),
    edge(5, Tie::Needs, 4, "Each key is stored on several nodes, so that one may fail."),
    edge(5, Tie::Needs, 14, "Every node has to learn who is in the ring."),
    edge(
        6,
        Tie::WeakenedBy,
        3,
        "A participant that has voted may wait forever for its coordinator.",
    ),
    edge(6, Tie::Needs, 7, "A decision that outlives its coordinator takes consensus."),
    edge(7, Tie::WorksAround, 3, "It is always safe, and decides once the network behaves."),
    edge(7, Tie::Needs, 8, "With a stable leader, a decision takes one round."),
    edge(8, Tie::WorksAround, 3, "Random timeouts make endless ties unlikely, not impossible."),
    edge(8, Tie::Needs, 13, "An election begins when a node suspects the leader."),
    edge(9, Tie::Needs, 8, "Only one node may grant locks; if it fails, another takes over."),
    edge(9, Tie::WeakenedBy, 10, "A lease is a bet on clocks."),
    edge(9, Tie::WeakenedBy, 13, "A paused lock holder looks dead, but is not."),
    edge(11, Tie::WorksAround, 10, "They order events by causality, without physical clocks."),
    edge(12, Tie::Needs, 6, "The effect and the record of it are committed together."),
    edge(12, Tie::Needs, 9, "A number that only grows keeps zombies out."),
    edge(12, Tie::WeakenedBy, 20, "A filter of what was seen drops a new message now and then."),
    edge(13, Tie::WorksAround, 3, "A detector that is eventually right is enough to decide."),
    edge(14, Tie::Needs, 13, "Gossip spreads the news of which members are suspected."),
    edge(15, Tie::Needs, 11, "A cut is consistent when it respects happens-before."),
    edge(16, Tie::WorksAround, 1, "Every replica answers, and all of them converge."),
    edge(16, Tie::Needs, 11, "What each replica had seen tells which updates were concurrent."),
    edge(17, Tie::Needs, 7, "Tolerating them is consensus with liars among the voters."),
    edge(
        17,
        Tie::WorksAround,
        3,
        "PBFT is always safe, but live only when messages arrive in time.",
    ),
    edge(18, Tie::WorksAround, 21, "Requests refused at the door do not wait in the queue."),
    edge(18, Tie::WeakenedBy, 10, "A time window is only as good as the clock behind it."),
    edge(19, Tie::Needs, 13, "A breaker opens on errors and timeouts, and both can mislead."),
    edge(19, Tie::WorksAround, 21, "Callers that give up early keep the queue short."),
    edge(20, Tie::WorksAround, 4, "A summary of what a node holds saves needless requests to it."),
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
