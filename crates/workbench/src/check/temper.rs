//! The odds of a run in which leaders take turns. A bug needs several rare things in a row, so each
//! temper makes a few of them usual.

use Work::{FirstResult, Little, Nothing, Requests};

/// How far a leader gets before it is cut off.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Work {
    Nothing,
    /// A few exchanges of messages.
    Little,
    /// Up to the first answer or announcement.
    FirstResult,
    /// Up to the answers to new requests.
    Requests,
}

#[derive(PartialEq, Eq, Debug)]
pub struct Temper {
    /// The runs of one part of a check, at most.
    pub runs: u64,
    /// The work of the first two leaders, and of later ones.
    pub early_work: [Work; 4],
    pub later_work: [Work; 4],
    /// The requests at the first leader that is cut off, and at later ones.
    pub first_bursts: [usize; 8],
    pub later_bursts: [usize; 4],
    /// The only reign, from 0, in which clients change what is read. With `None`, they do in all.
    pub writers: [Option<u8>; 4],
    /// How often the leader before the last comes back, and the voters are those who have heard the least.
    pub rivalry_percent: u64,
    /// How often a leader works with all nodes, and not just with its voters.
    pub everyone_percent: u64,
    /// How often a leader that is cut off still reaches some, and how often old replies reach it.
    pub leak_percent: u64,
    /// How often the last leader is asked again, unaware of the new one.
    pub unaware_percent: u64,
    /// How often a node crashes, gets some old message, or campaigns with only old votes.
    pub mishap_percent: u64,
    /// Whether the first leader has a rival, whose requests for votes arrive terms later.
    pub has_straggler: bool,
}

/// Short reigns, and more requests than fit into one message.
pub const HASTY: Temper = Temper {
    runs: 40,
    early_work: [Nothing, Nothing, Nothing, FirstResult],
    later_work: [Nothing, FirstResult, FirstResult, FirstResult],
    first_bursts: [2, 6, 12, 22, 34, 34, 66, 104],
    later_bursts: [0, 0, 1, 1],
    writers: [None, Some(0), Some(0), Some(0)],
    rivalry_percent: 95,
    everyone_percent: 10,
    leak_percent: 5,
    unaware_percent: 0,
    mishap_percent: 0,
    has_straggler: false,
};

/// Replies that outlast the entries which they acknowledge.
pub const LINGERING: Temper = Temper {
    runs: 150,
    early_work: [Nothing, FirstResult, FirstResult, Requests],
    later_work: [Nothing, Nothing, Nothing, FirstResult],
    first_bursts: [2, 3, 3, 4, 4, 5, 6, 8],
    later_bursts: [0, 1, 1, 1],
    writers: [None, Some(0), Some(2), Some(2)],
    everyone_percent: 85,
    leak_percent: 95,
    ..HASTY
};

/// Leaders that get their work done, and are replaced without knowing it.
pub const UNAWARE: Temper = Temper {
    runs: 80,
    early_work: [Requests; 4],
    later_work: [Requests; 4],
    first_bursts: [0, 0, 0, 0, 0, 1, 1, 2],
    later_bursts: [0, 0, 0, 1],
    writers: [None, None, Some(1), Some(3)],
    leak_percent: 85,
    unaware_percent: 90,
    ..HASTY
};

/// A split vote, whose loser hears nothing and keeps hoping.
pub const SPLIT: Temper = Temper {
    early_work: [Nothing; 4],
    first_bursts: [0, 1, 1, 1, 1, 1, 2, 2],
    writers: [None, Some(2), Some(2), Some(2)],
    rivalry_percent: 0,
    mishap_percent: 10,
    has_straggler: true,
    ..LINGERING
};

/// Some of everything.
pub const MIXED: Temper = Temper {
    runs: 120,
    early_work: [Nothing, Little, FirstResult, Requests],
    later_work: [Nothing, Little, FirstResult, Requests],
    first_bursts: [0, 0, 1, 1, 2, 3, 6, 24],
    later_bursts: [0, 1, 1, 3],
    writers: [None, Some(0), Some(1), Some(2)],
    rivalry_percent: 65,
    everyone_percent: 25,
    leak_percent: 65,
    unaware_percent: 30,
    mishap_percent: 25,
    has_straggler: false,
};
