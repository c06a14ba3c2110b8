//! What the reader may set, and what a client may ask.

use super::circle::Id;
use super::spec::STAYS_LINKED;
use engine::sim::tuning::{Changed, SIZE, Settings, Tuning};
use engine::sim::{ArgumentKind, Commands, Params, Request, params};

/// The upper end of [`SPARE`].
pub const SPARE_MAX: u16 = 11;
/// The position of "listed below" among the options of `IDENTIFIERS`.
const LISTED: usize = 0;

params! {
    /// How often each node stabilizes, on average. With 0, it does so only when you ask it to.
    pub STABILIZE = stabilize_ms("Stabilize every"): 0..=5_000 ms, step 50, default 1_000;

    /// How often each node looks up one of its fingers again, on average. With 0, it never does.
    pub FIX_FINGERS = fix_fingers_ms("Time between finger refreshes"):
        0..=5_000 ms, step 50, default 2_000;

    /// How many random keys other clients look up each second, at all nodes together.
    pub TRAFFIC = lookups_per_s("Lookups"): 0..=1_000 "per s";

    /// A lookup jumps to the finger that comes closest before its key. Turned off, it goes from
    /// successor to successor.
    pub FINGERS = fingers("Use fingers"): toggle, default on;

    /// A node that stabilizes adopts its successor's predecessor only if that node lies between
    /// the two. Without this rule it adopts any, and the ring falls apart.
    pub CLOSER = closer_successor("Adopt only a closer successor"): rule protects STAYS_LINKED;

    /// The ring has 2 to the power of this many identifiers, and at least one for each node.
    pub BITS = bits("Identifier bits (m)"): 3..=16, default 6;

    /// The nodes with the last identifiers of the list wait until you let them join.
    pub SPARE = spare("Spare nodes"): 0..=11 nodes, default 1;

    /// Each node takes one identifier from the list, modulo the size of the ring, or the next free
    /// one. Nodes beyond the list get hashes.
    IDENTIFIERS = identifiers("Identifiers"): choice ["listed below", "hashed"];

    /// Another seed puts every hashed node elsewhere.
    pub HASH_SEED = hash_seed("Seed of the hash function"): 0..=999;

    /// The first identifier of the list.
    ID_1 = id_1("Identifier 1"): 0..=1_023, default 6;

    /// The second identifier of the list.
    ID_2 = id_2("Identifier 2"): 0..=1_023, default 12;

    /// The third identifier of the list.
    ID_3 = id_3("Identifier 3"): 0..=1_023, default 20;

    /// The fourth identifier of the list.
    ID_4 = id_4("Identifier 4"): 0..=1_023, default 29;

    /// The fifth identifier of the list.
    ID_5 = id_5("Identifier 5"): 0..=1_023, default 38;

    /// The sixth identifier of the list.
    ID_6 = id_6("Identifier 6"): 0..=1_023, default 53;

    /// The seventh identifier of the list.
    ID_7 = id_7("Identifier 7"): 0..=1_023, default 62;

    /// The eighth identifier of the list.
    ID_8 = id_8("Identifier 8"): 0..=1_023, default 45;

    /// The ninth identifier of the list.
    ID_9 = id_9("Identifier 9"): 0..=1_023, default 2;

    /// The tenth identifier of the list.
    ID_10 = id_10("Identifier 10"): 0..=1_023, default 25;

    /// The eleventh identifier of the list.
    ID_11 = id_11("Identifier 11"): 0..=1_023, default 34;

    /// The twelfth identifier of the list.
    ID_12 = id_12("Identifier 12"): 0..=1_023, default 57;
}

/// Identifiers and spare nodes are those of the opening ring, so they are not live.
pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "bits", "lookups_per_s", "stabilize_ms"])
    .with_live(&["fix_fingers_ms", "lookups_per_s", "fingers"])
    .with_fit(fit);

/// Each node needs an identifier, and one node must be on the ring from the start.
fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let nodes = settings.nodes;
    let params = &mut settings.params;

    let bits_min = Id::from(nodes).next_power_of_two().ilog2();
    if params.count(BITS) < bits_min {
        if changed == Changed::Param(BITS.index()) {
            return Err(format!("{nodes} nodes need identifiers of at least {bits_min} bits."));
        }
        params.set(BITS.index(), bits_min.into());
    }

    if params.count(SPARE) >= nodes.into() {
        if changed == Changed::Param(SPARE.index()) {
            return Err(format!("At least one of the {nodes} nodes must be on the ring."));
        }
        params.set(SPARE.index(), i64::from(nodes) - 1);
    }

    // A lookup of the script names a node of the old ring, so other clients give the new one work.
    if changed == Changed::Size && params.count(TRAFFIC) == 0 {
        params.set(TRAFFIC.index(), 10);
    }
    Ok(())
}

/// The identifier at this place of the list, unless that node's identifier is a hash.
pub fn given_id(params: &Params, place: u16) -> Option<Id> {
    let list = [ID_1, ID_2, ID_3, ID_4, ID_5, ID_6, ID_7, ID_8, ID_9, ID_10, ID_11, ID_12];
    let number = *list.get(usize::from(place))?;
    (params.choice(IDENTIFIERS) == LISTED).then(|| params.count(number))
}

/// What a client asks of a node.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    LookUp(Id),
    Join,
    Stabilize,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "lookup",
            "Look up a key",
            "Finds the identifier of the key's owner. The key is taken modulo the size of the ring.",
            |given| Ok(Command::LookUp(given.number(0))),
        )
        .taking(&[("key", ArgumentKind::Number { min: 0, max: 65_535, default: 9 })]),
        Request::new("join", "Join the ring", "A spare node looks up its successor.", |_| {
            Ok(Command::Join)
        }),
        Request::new(
            "stabilize",
            "Stabilize",
            "The node checks whether it has a new successor, and then notifies its successor.",
            |_| Ok(Command::Stabilize),
        ),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match *self {
            Command::LookUp(key) => format!("look up key {key}"),
            Command::Join => "join the ring".to_owned(),
            Command::Stabilize => "check for a new successor".to_owned(),
        })
    }
}
