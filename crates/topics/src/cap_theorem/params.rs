//! What the reader may set.

use crate::common::fit::{is_among, keep_at_most, keep_quorums_possible, refuse_if};
use crate::common::quorum::{SIZES, quorum};
use crate::common::quorum_register;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{Params, Tuning, params};

/// What a replica does before it answers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Asks {
    /// It asks a quorum.
    Quorum,
    /// It asks nobody.
    Nobody,
}

impl Asks {
    /// What is set.
    pub fn of(params: &Params) -> Self {
        if params.choice(ASKS) == 0 { Asks::Quorum } else { Asks::Nobody }
    }
}

params! {
    /// With a quorum, the replicas answer like a single machine, or not at all. A replica that asks
    /// nobody always answers, and tells the others afterward.
    ASKS = asks("Before it answers, a replica asks"): choice ["a quorum", "nobody"];

    /// How many copies a read has to see before it returns the latest of them, its own replica
    /// included.
    pub READS = reads("Read quorum (R)"): choice SIZES;

    /// How many replicas have to store a value before its client is told that it is written, its
    /// own replica included.
    pub WRITES = writes("Write quorum (W)"): choice SIZES;

    /// A client that has no answer after this long gives up.
    pub PATIENCE = patience_ms("Client timeout"): 50..=20_000 ms, default 1_000;

    /// Each replica has a client that writes and reads in turn, on average this often. With 0 there
    /// are only your own requests.
    pub CLIENTS = clients_ms("Time between requests"):
        0..=10_000 ms, step 50, default 1_000;

    /// The load balancer sends no clients to this many replicas, from node 0 on. Their clients ask
    /// the others.
    WITHOUT_CLIENTS = without_clients("Replicas without clients"): 0..=4;

    /// Each machine is down for the whole run with this probability. Drawn when it starts.
    pub DOWN = down_percent("Machines that are down"): 0..=50 "%";

    /// How often a replica that asks nobody before answering fetches missing writes from another
    /// (anti-entropy).
    pub COMPARE = compare_ms("Anti-entropy interval"):
        100..=10_000 ms, default 1_000;

    /// A majority is more than half of all replicas, whether they answer or not. Without this rule
    /// a replica soon writes off those that are silent, and both sides of a partition go on without
    /// each other.
    pub COUNT_SILENT = count_silent("Quorum: count silent replicas too"):
        rule protects "linearizable";

    pub ASK_FIRST: Switch = quorum_register::ASK_FIRST;
    pub WRITE_BACK: Switch = quorum_register::WRITE_BACK;

    /// A replica still has its copy after a crash. Without this rule it comes back with nothing,
    /// and a majority may have forgotten a write.
    pub PERSIST = persist("Quorum: write to disk before answering"): rule protects "linearizable";

    /// A client that gives up does not know whether its write took effect, or still will. Without
    /// this rule it is told that the write failed.
    pub TIMEOUT_IS_UNKNOWN = timeout_is_unknown("Quorum: a timeout is not a failure"):
        rule protects "linearizable";

    /// If neither writer had seen the other's value, the replicas keep both until somebody writes
    /// again. Without this rule the value with the higher stamp wins, and the other is gone (last
    /// writer wins).
    pub KEEP_BOTH = keep_both("Without a quorum: keep both conflicting writes"):
        rule protects "nothing-lost";

    /// Replicas ask each other for writes that they lack. Without this rule a copy that was lost on
    /// the way is never sent again.
    pub ANTI_ENTROPY = anti_entropy("Without a quorum: compare copies now and then"):
        rule against "apart-for-good";
}

pub(super) const TUNING: Tuning =
    Tuning::new(&[SIZE, "reads", "writes", "patience_ms", "clients_ms"])
        .counting("replica", "replicas", 0)
        .with_live(&["asks", "patience_ms", "clients_ms", "compare_ms"])
        .with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let has_quorums = Asks::of(&settings.params) == Asks::Quorum;
    refuse_if(
        is_among(changed, &[READS.index(), WRITES.index()]) && !has_quorums,
        "These replicas ask nobody. Let them ask a quorum first.",
    )?;
    keep_quorums_possible(settings, changed, &[READS, WRITES], "replicas")?;

    let most = settings.nodes.saturating_sub(1);
    let why = "One replica has to serve the clients. Add replicas first.";
    keep_at_most(settings, changed, WITHOUT_CLIENTS.index(), most, why)
}

/// R and W: how many copies a read has to see, and how many replicas have to store a write.
pub fn quorums(params: &Params, nodes: u16) -> (u16, u16) {
    (quorum(params, READS, nodes), quorum(params, WRITES, nodes))
}

/// The first replica with clients. There is always one.
pub fn first_with_clients(params: &Params, nodes: u16) -> u16 {
    u16::try_from(params.count(WITHOUT_CLIENTS)).unwrap_or(0).min(nodes.saturating_sub(1))
}
