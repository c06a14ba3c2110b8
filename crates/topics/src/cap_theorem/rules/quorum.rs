//! A replica that asks a quorum before it answers: the shared register
//! ([`quorum_register`](crate::common::quorum_register)), with the reader's rules and a second try.

use super::clients::{self, Client};
use crate::cap_theorem::params::{ASK_FIRST, COUNT_SILENT, PATIENCE, WRITE_BACK, quorums};
use crate::cap_theorem::state::{Stable, Timer, Volatile, X};
use crate::cap_theorem::{Cx, This};
use crate::common::quorum_register::{self, Replica, Rules};
use engine::sim::NodeId;

/// Waits for a third of a client's patience, and then asks again those who have not answered.
fn wait(cx: &mut Cx<'_>) {
    cx.set_timer(Timer::Again, cx.us(PATIENCE) / 3);
}

fn rules(cx: &Cx<'_>) -> Rules {
    let (reads, writes) = quorums(cx.params(), cx.nodes());
    let (ask_first, write_back) = (cx.on(ASK_FIRST), cx.on(WRITE_BACK));
    Rules { replicas: cx.nodes(), reads, writes, ask_first, write_back }
}

fn replica<'a>(
    stable: &'a mut Stable,
    volatile: &'a mut Volatile,
    rules: Rules,
) -> Replica<'a, Stable, Client> {
    Replica { disk: stable, rounds: &mut volatile.rounds, rules }
}

/// A client's write, or its read if `writes` is `None`. Gives the number of the round if its client has
/// to wait.
pub fn begin(
    node: &mut This<'_>,
    client: Client,
    writes: Option<i64>,
    cx: &mut Cx<'_>,
) -> Option<u32> {
    let over = replica(node.stable, node.volatile, rules(cx)).begin(client, X, writes, cx);
    if let Some(round) = over {
        clients::answer(node, &round, cx);
        return None;
    }
    if node.volatile.rounds.len() == 1 {
        wait(cx);
    }
    Some(node.stable.rounds)
}

/// A message of another replica.
pub fn on_message(
    node: &mut This<'_>,
    from: NodeId,
    message: quorum_register::Message,
    cx: &mut Cx<'_>,
) {
    let over = replica(node.stable, node.volatile, rules(cx)).on_message(from, message, cx);
    if let Some(round) = over {
        clients::answer(node, &round, cx);
    }
}

/// Asks again those who have not answered: their answers, or the questions, may be lost. Without the rule
/// that counts them too, it goes on without them.
pub fn ask_again(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("ask again");
    let rules = rules(cx);
    if cx.on(COUNT_SILENT) {
        node.volatile.rounds.iter().for_each(|round| quorum_register::ask(round, rules, cx));
    } else {
        let open: Vec<(u32, bool)> =
            node.volatile.rounds.iter().map(|round| (round.number, round.is_storing)).collect();
        cx.say(|| "Replicas that have not answered by now no longer count.".to_owned());
        for (number, is_storing) in open {
            let (reads, writes) = if is_storing { (rules.reads, 1) } else { (1, rules.writes) };
            let rules = Rules { reads, writes, ..rules };
            let over = replica(node.stable, node.volatile, rules).go_on(number, cx);
            if let Some(round) = over {
                clients::answer(node, &round, cx);
            }
        }
    }
    if !node.volatile.rounds.is_empty() {
        wait(cx);
    }
}
