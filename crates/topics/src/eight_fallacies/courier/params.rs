//! The settings of the sealed order.

use engine::sim::{Tuning, params};

params! {
    /// How often the customer sends an order.
    pub EVERY = every_ms("Time between orders"): 200..=5_000 ms, default 800;

    /// The router replaces the payee with its own account, or flips the bits where the payee must
    /// be. 0 is never.
    pub ALTER = alter("Alter every nth order"): 0..=10, default 3;

    /// The router keeps a copy of an order and sends it a little later. 0 is never.
    pub REPLAY = replay("Replay every nth order"): 0..=10, default 2;

    /// Orders are encrypted and carry a tag that only customer and bank can make; the bank accepts
    /// no others. Without this rule anyone on the way can read and alter them.
    pub SEAL = seal("Seal every order"): rule protects "unread";

    /// The bank remembers on disk which orders it has carried out. Without this rule a sealed order
    /// is paid as often as someone sends it.
    pub ONCE = number("Accept each number once"): rule protects "paid-once";
}

pub const TUNING: Tuning =
    Tuning::new(&["every_ms", "alter", "replay"]).with_live(&["every_ms", "alter", "replay"]);
