//! The quorum register among the stores: the rules that are on, and whom it answers.

use crate::common::quorum::majority;
use crate::common::quorum_register::{self, Replica, Round, Rules};
use crate::consistency_models::store::params::{ASK_FIRST, MAJORITY, WRITE_BACK};
use crate::consistency_models::store::state::{Copies, Message, Work};
use crate::consistency_models::store::{Cx, REPLICAS};
use engine::sim::NodeId;

/// A client, and its request.
type Client = (NodeId, u32);

fn replica<'a>(
    copies: &'a mut Copies,
    work: &'a mut Work,
    cx: &Cx<'_>,
) -> Replica<'a, Copies, Client> {
    let needed = if cx.on(MAJORITY) { majority(REPLICAS) } else { 1 };
    let rules = Rules {
        replicas: REPLICAS,
        reads: needed,
        writes: needed,
        ask_first: cx.on(ASK_FIRST),
        write_back: cx.on(WRITE_BACK),
    };
    Replica { disk: copies, rounds: &mut work.rounds, rules }
}

/// A client's write, or its read if `writes` is `None`. A write is begun at most once: a late copy
/// of its request would get a new stamp, and undo the writes in between.
pub fn begin(
    copies: &mut Copies,
    work: &mut Work,
    client: Client,
    key: u8,
    writes: Option<i64>,
    cx: &mut Cx<'_>,
) {
    let (from, request) = client;
    if writes.is_some()
        && let Some(begun) = copies.begun.get_mut(usize::from(from.0 - REPLICAS))
    {
        if request <= *begun {
            return cx.say(|| "It has already begun this write, or a later one.".to_owned());
        }
        *begun = request;
    }
    let over = replica(copies, work, cx).begin(client, key, writes, cx);
    answer(over, cx);
}

/// A message of another replica.
pub fn on_message(
    copies: &mut Copies,
    work: &mut Work,
    from: NodeId,
    message: quorum_register::Message,
    cx: &mut Cx<'_>,
) {
    let over = replica(copies, work, cx).on_message(from, message, cx);
    answer(over, cx);
}

/// Tells the client of a round that is over.
fn answer(over: Option<Round<Client>>, cx: &mut Cx<'_>) {
    let Some(Round { client: (client, request), writes, register, .. }) = over else { return };
    cx.rule("answer the client");
    let has = Default::default();
    cx.send(
        client,
        match writes {
            Some(_) => Message::Wrote { request, has },
            None => Message::Value { request, value: register.value, has },
        },
    );
}
