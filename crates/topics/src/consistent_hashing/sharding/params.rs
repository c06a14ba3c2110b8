//! What the reader may set.

use crate::consistent_hashing::placement::{METHODS, Method, Rules};
use engine::sim::tuning::{Changed, Settings, Tuning};
use engine::sim::{Params, params};

/// Primes, for a table in which every backend's list meets every entry.
const TABLE_SIZES: [u32; 4] = [13, 101, 251, 1_009];

params! {
    /// How a key's node is found.
    METHOD = method("Placement"): choice METHODS, default 1;

    /// Keys 0, 1, 2 … that are there when the run begins.
    pub KEYS = keys("Data"): 1..=1_000 keys, default 60;

    /// Nodes 1, 2 … store keys when the run begins; the others are spare.
    pub MEMBERS = members("Ring size"): 1..=16 nodes, default 4;

    /// Places on the ring for a node of weight 1.
    TOKENS = tokens("Virtual nodes"): 1..=256 "a node", default 16;

    /// Length of a key's preference list.
    REPLICAS = replicas("Replication"): 1..=3 copies;

    /// Keys that travel in one message. With 1, each key that moves is a message of its own.
    pub BATCH = batch("Keys in a hand-off"): 1..=50 keys;

    /// No node holds more than (1 + ε) times the average.
    EPSILON = epsilon_percent("Bounded loads: ε"): 0..=200 "%", default 25;

    /// A prime. The larger it is, the more evenly keys are spread.
    TABLE = table("Maglev: entries of the table"):
        choice ["13", "101", "251", "1,009"], default "251";

    /// Another seed puts every key and every node elsewhere.
    HASH_SEED = hash_seed("Seed of the hash function"): 0..=999;

    /// How long to wait for an answer before sending the same message again.
    pub RETRY = retry_ms("Try again after"): 50..=5_000 ms, default 300;

    /// A preference list skips virtual nodes of a machine that it already has. Without this rule
    /// all copies of a key may be on one machine.
    DISTINCT = distinct("Copies on distinct nodes"): rule protects "no-lost-key";

    /// A node keeps the keys that it hands off until the receiver has them on disk. Without this
    /// rule a lost message is a lost key.
    pub DELETE_AFTER_ACK = delete_after_ack("Delete after the acknowledgement"):
        rule protects "no-lost-key";

    /// A new owner that is asked for a key still on its way fetches it from the old owner first.
    /// Without this rule it says that there is no such key.
    pub FETCH_MISSING = fetch_missing("Fetch missing keys on demand"):
        rule protects "reads-find-keys";
}

/// A placement would change only at the next join or leave, so it is not live.
pub(super) const TUNING: Tuning = Tuning::new(&["members", "tokens", "keys", "replicas", "method"])
    .sized_by_params()
    .with_live(&["batch", "retry_ms"])
    .with_fit(fit);

/// Each copy needs a member. Beside the members stand the membership, and a spare that can join.
fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let params = &mut settings.params;
    let members = params.number(MEMBERS);
    let replicas = params.number(REPLICAS);

    if changed == Changed::Param(MEMBERS.index()) {
        params.set(REPLICAS.index(), replicas.min(members));
    } else if changed == Changed::Param(REPLICAS.index()) && replicas > members {
        params.set(MEMBERS.index(), replicas);
    } else {
        return Ok(());
    }
    settings.nodes = params.count(MEMBERS) as u16 + 2;
    Ok(())
}

/// How keys are placed, as set.
pub fn rules(params: &Params) -> Rules {
    Rules {
        method: Method::of(params.choice(METHOD)),
        seed: params.count(HASH_SEED),
        tokens: params.count(TOKENS),
        table: TABLE_SIZES.get(params.choice(TABLE)).copied().unwrap_or(13),
        epsilon_percent: params.count(EPSILON),
        keys: params.count(KEYS),
        replicas: params.count(REPLICAS),
        distinct: params.on(DISTINCT),
    }
}
