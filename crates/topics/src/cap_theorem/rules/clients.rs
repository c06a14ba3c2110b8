//! Clients: how they ask, how long they wait, and what they are told.

use super::{alone, quorum};
use crate::cap_theorem::params::{Asks, CLIENTS, PATIENCE, TIMEOUT_IS_UNKNOWN, first_with_clients};
use crate::cap_theorem::spec::store::name;
use crate::cap_theorem::state::Timer;
use crate::cap_theorem::{Cx, This};
use crate::common::quorum_register::Round;
use engine::sim::{Access, CommandId, Outcome};

/// The clients that ask by themselves write numbers from here on: the reader writes smaller ones.
const FIRST_VALUE: i64 = 100;
/// While they ask for nothing, they look this often whether they should, in microseconds.
const IDLE_US: u64 = 1_000_000;

/// Whom an answer is for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Client {
    /// The reader, a scenario, or a customer.
    Command(CommandId),
    /// The client that asks this replica by itself.
    Regular,
}

/// How the client that asks by itself has fared.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Visits {
    /// Its last request, with what it read.
    pub last: Option<Access>,
    /// Whether it still waits.
    pub is_waiting: bool,
    /// How its last request ended that has: whether it was answered.
    pub was_answered: Option<bool>,
}

/// Serves a client, which writes, or reads if `writes` is `None`.
pub fn serve(node: &mut This<'_>, client: Client, writes: Option<i64>, cx: &mut Cx<'_>) {
    if node.volatile.is_down {
        return;
    }
    if Asks::of(cx.params()) == Asks::Nobody {
        let register = alone::serve(node, writes, cx);
        return tell(node, client, register.value, cx);
    }
    if let Some(round) = quorum::begin(node, client, writes, cx) {
        cx.set_timer(Timer::Patience(round), cx.us(PATIENCE));
    }
}

/// A quorum has answered.
pub fn answer(node: &mut This<'_>, round: &Round<Client>, cx: &mut Cx<'_>) {
    cx.rule("answer the client");
    cx.cancel_timer(Timer::Patience(round.number));
    tell(node, round.client, round.register.value, cx);
    if node.volatile.rounds.is_empty() {
        cx.cancel_timer(Timer::Again);
    }
}

/// Tells a client that its write is done, or what it reads.
fn tell(node: &mut This<'_>, client: Client, value: i64, cx: &mut Cx<'_>) {
    match client {
        Client::Command(id) => cx.reply(id, Outcome::Done(value)),
        Client::Regular => {
            let visits = &mut node.volatile.client;
            if let Some(Access::Read(read)) = &mut visits.last {
                *read = Some(value);
            }
            (visits.is_waiting, visits.was_answered) = (false, Some(true));
            cx.own_answer(node.stable.visits, value, name(value));
        }
    }
}

/// A client has waited long enough. Whether its write has taken effect it cannot know: the replica may
/// have stored it already, and others too.
pub fn give_up(node: &mut This<'_>, round: u32, cx: &mut Cx<'_>) {
    let Some(at) = node.volatile.rounds.iter().position(|open| open.number == round) else {
        return;
    };
    cx.rule("give up waiting");
    let round = node.volatile.rounds.remove(at);
    let (answers, nodes) = (round.answered.len(), cx.nodes());
    cx.say(|| format!("{answers} of {nodes} replicas have answered, and the client gives up."));
    match round.client {
        Client::Regular => {
            let visits = &mut node.volatile.client;
            (visits.is_waiting, visits.was_answered) = (false, Some(false));
            cx.own_timeout(node.stable.visits);
        }
        Client::Command(id) if !cx.on(TIMEOUT_IS_UNKNOWN) => {
            cx.reply(id, Outcome::Refused("it failed: no quorum has answered in time"));
        }
        Client::Command(_) => {}
    }
    if node.volatile.rounds.is_empty() {
        cx.cancel_timer(Timer::Again);
    }
}

/// The client that asks by itself waits for its next request. Clients whose replicas have none any more
/// have gone to the others, which are asked more often.
pub fn wait(cx: &mut Cx<'_>) {
    if cx.params().customers().is_some() {
        return;
    }
    let served = cx.nodes() - first_with_clients(cx.params(), cx.nodes());
    let us = match cx.us(CLIENTS) * u64::from(served) / u64::from(cx.nodes().max(1)) {
        0 => IDLE_US,
        us => us,
    };
    cx.set_timer_between(Timer::Visit, us / 2, us * 3 / 2);
}

/// It asks, unless it still waits for the answer to its last request.
pub fn visit(node: &mut This<'_>, cx: &mut Cx<'_>) {
    wait(cx);
    let has_client = cx.me().0 >= first_with_clients(cx.params(), cx.nodes());
    if cx.us(CLIENTS) == 0 || !has_client || node.volatile.client.is_waiting {
        return;
    }
    // No two clients ever write the same: the last digit is the replica.
    let writes = node
        .stable
        .visits
        .is_multiple_of(2)
        .then(|| FIRST_VALUE + 5 * i64::from(node.stable.visits) + i64::from(cx.me().0));
    node.stable.visits += 1;
    let visits = &mut node.volatile.client;
    visits.last = Some(writes.map_or(Access::Read(None), Access::Write));
    visits.is_waiting = true;
    cx.own_request(node.stable.visits, writes.and_then(name));
    serve(node, Client::Regular, writes, cx);
}
