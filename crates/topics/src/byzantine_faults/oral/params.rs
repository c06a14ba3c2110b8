//! What the reader may set, and what a traitor can be told to say.

use super::{COMMANDER, Order};
use engine::sim::tuning::SIZE;
use engine::sim::{ArgumentKind, Commands, NodeId, Params, Request, Tuning, params};

params! {
    /// What a loyal commander tells all lieutenants.
    ORDER = order("The commander's order"): choice ["attack", "retreat"];

    /// Who lies. Lieutenants turn traitor from the highest number down.
    pub TRAITORS = traitors("Traitors"): choice [
        "nobody",
        "the commander",
        "a lieutenant",
        "two lieutenants",
        "the commander and a lieutenant",
    ], default "the commander";

    /// A traitor says this unless you tell it otherwise. With “anything”, each order is drawn at
    /// random, and the Explorer tries both.
    pub LIES = lies("What traitors say"):
        choice ["anything", "the opposite", "attack to even numbers", "nothing", "the truth"];

    /// How often an order is passed on. Each round copes with one more traitor, if there are enough
    /// generals.
    pub RELAYS = relays("Rounds of relays (m)"): 1..=3;

    /// A message that comes after its round counts as never sent.
    pub ROUND = round_ms("Length of a round"): 50..=1_000 ms, step 10, default 200;

    /// Lieutenants tell each other what they heard. Without this rule each believes the commander,
    /// who may tell them different things.
    RELAY = relay("Compare what each was told"): rule protects "ic1";

    /// A general can't change what another one has signed. Then the loyal generals agree, however
    /// few they are, if there is a round of relays for each traitor.
    pub SIGNED = signed("Sign messages"): toggle;
}

pub(super) const TUNING: Tuning =
    Tuning::new(&[SIZE, "traitors", "relays", "lies"]).counting("general", "generals", 0);

/// What the commander wants.
pub fn order(params: &Params) -> Order {
    if params.choice(ORDER) == 0 { Order::Attack } else { Order::Retreat }
}

/// m, or 0 if nobody passes anything on.
pub fn relays(params: &Params) -> u32 {
    if params.on(RELAY) { params.count(RELAYS) } else { 0 }
}

/// Whether a general is a traitor.
pub fn is_traitor(params: &Params, generals: u16, node: NodeId) -> bool {
    let (commander, lieutenants) = match params.choice(TRAITORS) {
        0 => (false, 0),
        1 => (true, 0),
        2 => (false, 1),
        3 => (false, 2),
        _ => (true, 1),
    };
    if node == COMMANDER { commander } else { node.0 + lieutenants >= generals }
}

/// What the reader plans for a traitor: it tells that general so, whatever it has heard.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Tell {
    pub whom: NodeId,
    pub order: Order,
}

impl Commands for Tell {
    const OPTIONS: &'static [(&'static str, &'static [&'static str])] =
        &[("order", &["attack", "retreat"])];
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "tell",
        "Plan a lie",
        "This traitor will tell that general to attack or to retreat, whatever it was told itself.",
        |given| {
            let order = match given.text(1).trim() {
                "attack" => Order::Attack,
                "retreat" => Order::Retreat,
                _ => return Err("Type attack or retreat.".to_owned()),
            };
            Ok(Tell { whom: NodeId(given.number(0)), order })
        },
    )
    .taking(&[
        ("general", ArgumentKind::Number { min: 0, max: 9, default: 1 }),
        ("order", ArgumentKind::Text { default: "retreat" }),
    ])];

    fn in_words(&self) -> Option<String> {
        Some(format!("plan on telling node {} to {}", self.whom, self.order))
    }
}
