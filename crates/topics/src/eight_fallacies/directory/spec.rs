//! What the moving service promises: invariants, liveness, assumptions, and facts.

use super::params::{EVERY, MOVE_EVERY, WAIT};
use super::{CLIENT, Directory, Message, REGISTRY, Volatile, address};
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use crate::common::timing::TRIES_IN_VAIN;
use crate::eight_fallacies::{SAME_TIMING, SYNCHRONY, Trouble};
use engine::sim::{Assumption, Bindings, Broken, Fact, Invariant, Liveness, NodeId, Transition};

const FOUND: &[&str] = &["found"];

pub const INVARIANTS: &[Invariant<Directory>] = &[Invariant {
    name: "found",
    sentence: "The client gives up on no request.",
    check: |cluster, totals| {
        let Some(number) = totals.given_up.first else { return Ok(()) };
        let has_left = |host: &NodeId| cluster.disk(*host).is_some_and(|disk| !disk.serves);
        let why = match address(cluster).filter(has_left) {
            Some(host) => format!("the service has left node {host}"),
            None => "no answer came in time".to_owned(),
        };
        let says = format!("The client gives up on request {number}: {why}.");
        Err(Broken { nodes: vec![CLIENT], says })
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::no_loss(SYNCHRONY).only(FOUND),
    Assumption::no_crashes(PLAYGROUND_LIMIT).only(FOUND),
    Assumption::no_pauses(SYNCHRONY).only(FOUND),
    Assumption::right_timers(SYNCHRONY).only(FOUND),
    Assumption::delay_at_most(SYNCHRONY, |params, _| {
        (params.us(WAIT) / 2).min(params.us(MOVE_EVERY) / 8) - 1
    })
    .worded(
        "A message takes less than half of the wait, and an eighth of the time between moves.",
        "a message took too long",
    )
    .only(FOUND),
    Assumption::fixed(SAME_TIMING, FIXED_SETTING, &[MOVE_EVERY.index(), WAIT.index()]).only(FOUND),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "service-answers",
    "The client gets answers.",
    // Timers that were set under other settings last up to 30 s together.
    |params, _| 2 * (params.us(MOVE_EVERY) + params.us(EVERY) + params.us(WAIT)) + 30_000_000,
    |world| world.ghost::<Directory>().is_none_or(|totals| !totals.is_waiting),
)
.holding_up_work()
.in_vain_when(&["given-up"], &["answered"], |_, tries| {
    (tries.count >= TRIES_IN_VAIN).then_some("the client gives up on one request after another")
})];

/// What became of all requests.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    /// The request under way.
    open: Option<u32>,
    /// Whether the client has asked since its last answer.
    is_waiting: bool,
    pub asked: u32,
    pub answered: u32,
    pub look_ups: u32,
    pub moves: u32,
    pub given_up: Trouble<u32>,
    /// What the last step showed.
    pub last: Option<Event>,
}

/// With the number of the request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Event {
    Answered(u32),
    /// With the host that was asked last.
    GivenUp(u32, NodeId),
    LookedUp(u32),
    /// To that host.
    Moved(NodeId),
}

impl Totals {
    /// Counts what a step shows.
    fn event(&mut self, seen: &Transition<'_, Directory>) -> Option<Event> {
        if let Some((id, Message::Started(_))) = seen.delivered()
            && seen.disk(REGISTRY)?.home == id.from
        {
            self.moves += 1;
            return Some(Event::Moved(id.from));
        }
        // A client that crashes does not give up: it forgets.
        let Some(Volatile::Client(client)) = seen.memory(CLIENT) else {
            self.open = None;
            return None;
        };
        if seen.actor() != Some(CLIENT) {
            return None;
        }
        let open = client.under_way.map(|_| client.number);
        let before = std::mem::replace(&mut self.open, open);
        if seen.sent().any(|(id, _)| id.to == REGISTRY) {
            self.look_ups += 1;
            return Some(Event::LookedUp(client.number));
        }
        match (before, open) {
            (None, Some(_)) => {
                self.asked += 1;
                None
            }
            (Some(number), None) if matches!(seen.delivered(), Some((_, Message::Answer(_)))) => {
                self.answered += 1;
                Some(Event::Answered(number))
            }
            (Some(number), None) => {
                self.given_up.note(number);
                Some(Event::GivenUp(number, client.address))
            }
            _ => None,
        }
    }
}

pub const FACTS: &[Fact<Directory>] = &[
    Fact::detail("answered", "Request {request} is answered.", |seen| {
        let Event::Answered(number) = seen.ghost().last? else { return None };
        Some(Bindings::node(CLIENT).with("request", number))
    }),
    Fact::milestone(
        "given-up",
        "Node {host} has not served request {request}: the client gives up.",
        |seen| {
            let Event::GivenUp(number, host) = seen.ghost().last? else { return None };
            Some(Bindings::node(CLIENT).with("request", number).with("host", host))
        },
    ),
    Fact::detail(
        "looked-up",
        "Request {request} isn't served, and the client asks the registry.",
        |seen| {
            let Event::LookedUp(number) = seen.ghost().last? else { return None };
            Some(Bindings::node(CLIENT).with("request", number))
        },
    ),
    Fact::milestone("moved", "The service has moved to node {host}.", |seen| {
        let Event::Moved(host) = seen.ghost().last? else { return None };
        Some(Bindings::node(host).with("host", host))
    }),
];

pub fn observe(totals: &mut Totals, seen: &Transition<'_, Directory>) {
    totals.last = totals.event(seen);
    totals.is_waiting |= totals.open.is_some();
    totals.is_waiting &= !matches!(totals.last, Some(Event::Answered(_)));
}
