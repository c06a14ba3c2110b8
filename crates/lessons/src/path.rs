//! The learning path: seven parts, twenty-one lessons, in order, and the pages before and after it.

use crate::outage::OUTAGES;
use topics::eight_fallacies;

/// One lesson of the path, written or to come.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stop {
    /// The number of its topic. Readers see it only for lessons of the path.
    pub number: u8,
    /// Folder of its page, and its folder in `lessons/`: `08-leader-election`.
    pub slug: &'static str,
    /// Its title.
    pub title: &'static str,
    /// What it answers.
    pub question: &'static str,
}

impl Stop {
    /// Its title, after its number if it is on the path: "8 · Leader election".
    pub fn heading(&self) -> String {
        match find(self.slug) {
            Some(_) => format!("{} · {}", self.number, self.title),
            None => self.title.to_owned(),
        }
    }

    /// Whether no earlier page has its algorithms.
    pub fn has_own_topic(&self) -> bool {
        with_topics().find(|stop| stop.number == self.number) == Some(self)
    }
}

/// One part of the path.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Part {
    /// Its title.
    pub title: &'static str,
    /// What happens to the shop in it, in one line.
    pub about: &'static str,
    /// Its lessons in order.
    pub stops: &'static [Stop],
}

pub(crate) const fn stop(
    number: u8,
    slug: &'static str,
    title: &'static str,
    question: &'static str,
) -> Stop {
    Stop { number, slug, title, question }
}

/// The path. A lesson is on the site when its folder in `lessons/` exists.
#[rustfmt::skip] // A stop a line: scripts/new-lesson reads them, and so does the eye.
pub static PATH: &[Part] = &[
    Part {
        title: "Foundations",
        about: "A small shop tells a customer “saved”. What could make that untrue?",
        stops: &[
            stop(1, "01-cap-theorem", "CAP theorem", "When the network splits, do you answer or do you stay right?"),
            stop(2, "02-consistency-models", "Consistency models", "What may a read return?"),
            stop(3, "03-flp-impossibility", "FLP impossibility", "Why can no algorithm promise to decide?"),
        ],
    },
    Part {
        title: "Data distribution",
        about: "The shop loses its database, then outgrows it.",
        stops: &[
            stop(4, "04-replication", "Replication", "Which copies must know of a write before it counts?"),
            stop(5, "05-consistent-hashing", "Consistent hashing", "Who keeps which key when nodes come and go?"),
        ],
    },
    Part {
        title: "Consensus and coordination",
        about: "A payment spans two banks, and somebody has to decide.",
        stops: &[
            stop(6, "06-distributed-transactions", "Distributed transactions", "Two-phase commit or a saga: how do several databases act as one?"),
            stop(7, "07-paxos", "Paxos", "How do nodes agree on one value while some of them fail?"),
            stop(8, "08-leader-election", "Leader election", "Who is in charge, and how does everybody know?"),
            stop(9, "09-distributed-locking", "Distributed locking", "How can you be sure that you still hold the lock?"),
        ],
    },
    Part {
        title: "Time and order",
        about: "The shop’s clocks disagree, and its messages come out of order or not at all.",
        stops: &[
            stop(10, "10-clock-synchronization", "Clock synchronization", "How far apart are two clocks, and how would you know?"),
            stop(11, "11-vector-clocks", "Vector clocks and Lamport timestamps", "Which of two events came first, if either did?"),
            stop(12, "12-exactly-once", "Exactly-once semantics", "How do you charge an account once when every message may come twice?"),
        ],
    },
    Part {
        title: "Failure and recovery",
        about: "On a thousand machines, the shop must find the dead ones and balance its books.",
        stops: &[
            stop(13, "13-failure-detectors", "Failure detectors", "Is it dead, or is it slow?"),
            stop(14, "14-gossip", "Gossip protocols", "How does everyone hear of it when nobody tells everyone?"),
            stop(15, "15-distributed-snapshots", "Distributed snapshots", "How do you photograph a system that does not stop?"),
        ],
    },
    Part {
        title: "Advanced theory",
        about: "Customers edit their lists offline, and banks can’t trust each other.",
        stops: &[
            stop(16, "16-crdts", "CRDTs", "How can two people edit offline and both be right?"),
            stop(17, "17-byzantine-faults", "Byzantine faults", "What if some of the nodes lie?"),
        ],
    },
    Part {
        title: "Practical tools",
        about: "On the shop’s busiest day, can it answer at all?",
        stops: &[
            stop(18, "18-rate-limiting", "Rate limiting", "How many requests do you let through, and who counts?"),
            stop(19, "19-circuit-breaker", "Circuit breakers", "How do you keep one slow service from taking down the rest?"),
            stop(20, "20-bloom-filters", "Bloom filters", "How can ten bits a key spare 99 of 100 useless reads?"),
            stop(21, "21-queueing-theory", "Queueing theory", "Why is a server at 95% so much slower than one at 80%?"),
        ],
    },
];

/// Pages that are built like lessons and follow the path. They are neither counted with it nor on
/// its map. Number 22 is taken by [`FALLACIES`].
#[rustfmt::skip]
pub static EPILOGUE: Part = Part {
    title: "After the path",
    about: "Three more topics, and then the exam: the shop said “saved”, and the order is gone.",
    stops: &[
        stop(23, "23-transaction-isolation", "Transaction isolation", "What can concurrent transactions do to each other?"),
        stop(25, "25-caching", "Caching", "How does a cache end up wrong, and what happens when it is empty?"),
        stop(26, "26-raft-log", "Raft’s log", "How do logs that differ become one, and when is an entry safe?"),
        stop(24, "24-the-order-that-got-lost", "The order that got lost", "One shop, one incident after another. Can you find each cause from the evidence?"),
    ],
};

/// The lessons of the path and then those of the epilogue, in reading order.
pub fn lessons() -> impl Iterator<Item = &'static Stop> {
    PATH.iter().chain([&EPILOGUE]).flat_map(|part| part.stops)
}

/// What every lesson takes for granted, before the first of them: a page of its own, beside the
/// path.
pub static FALLACIES: Stop = stop(
    eight_fallacies::NUMBER,
    "00-eight-fallacies",
    "The eight fallacies",
    "What does everyone assume about the network at first?",
);

/// The page that follows the last lesson, and puts the path's topics into one system. It runs the
/// lessons' algorithms, so no topic has its number.
pub static CAPSTONE: Stop =
    stop(0, "key-value-store", "Design a key-value store", "How do the pieces become one system?");

/// Deep dives that are pages of their own, because their algorithms would make their lesson slow to
/// load. The folder of each is inside its lesson's.
pub static DIVES: &[Stop] = &[
    stop(
        105,
        "08-leader-election/raft-store",
        "A service on Raft",
        "How does a replicated log become a store that never returns an old value?",
    ),
    stop(
        105,
        "08-leader-election/a-region-goes-dark",
        "A region goes dark",
        "What do customers get when the leader’s region is cut off?",
    ),
    stop(
        106,
        "05-consistent-hashing/chord",
        "Chord",
        "How do you find a key on a ring when no node knows all the others?",
    ),
    stop(
        107,
        "04-replication/kafka-partition",
        "Kafka’s replicated partition",
        "How can Kafka lose a record that it has acknowledged?",
    ),
    stop(
        108,
        "12-exactly-once/kafka-group",
        "Kafka’s consumer groups",
        "How do consumers share a topic, and why do they sometimes rebalance forever?",
    ),
];

/// The lesson that the deep dive in this folder belongs to.
pub fn lesson_of_dive(slug: &str) -> Option<&'static Stop> {
    let (folder, _) = slug.split_once('/')?;
    lessons().find(|stop| stop.slug == folder)
}

/// What that folder in `lessons/` holds: a lesson, a page before or after the path, a deep dive, or an outage.
pub fn stop_in(slug: &str) -> Option<&'static Stop> {
    let outages = OUTAGES.iter().map(|outage| &outage.stop);
    lessons()
        .chain([&FALLACIES, &CAPSTONE])
        .chain(DIVES)
        .chain(outages)
        .find(|stop| stop.slug == slug)
}

/// The address of the page in that folder of `lessons/`, relative to the site's root.
pub fn address(slug: &str) -> String {
    match slug {
        _ if slug == FALLACIES.slug => "fallacies/".to_owned(),
        _ if slug == CAPSTONE.slug || crate::outage::find(slug).is_some() => format!("{slug}/"),
        _ => format!("lessons/{slug}/"),
    }
}

/// The folder of the sandbox that runs the algorithms of the page in that folder.
pub fn sandbox(slug: &str) -> String {
    format!("sandbox/{}", slug.rsplit('/').next().unwrap_or(slug))
}

/// For each topic, the page whose folder has its rules.
pub fn owners() -> impl Iterator<Item = &'static Stop> {
    with_topics().filter(|stop| stop.has_own_topic())
}

fn with_topics() -> impl Iterator<Item = &'static Stop> {
    lessons().chain([&FALLACIES]).chain(DIVES).chain(OUTAGES.iter().map(|outage| &outage.stop))
}

/// The part that a lesson of the path belongs to, numbered from 1, and the lesson.
pub fn find(slug: &str) -> Option<(usize, &'static Part, &'static Stop)> {
    PATH.iter().enumerate().find_map(|(index, part)| {
        let stop = part.stops.iter().find(|stop| stop.slug == slug)?;
        Some((index + 1, part, stop))
    })
}
