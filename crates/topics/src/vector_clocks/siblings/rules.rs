//! The rules, one function each: what a client sends, and what a server keeps.

use super::params::{EVERY, Wish, rules, server_of};
use super::versions::Siblings;
use super::{Cx, Message, NextWrite, SERVERS, Stable, This, is_server};
use crate::vector_clocks::vector::Vector;
use engine::sim::{CommandId, NodeId, Outcome, list};

const IS_A_SERVER: &str = "ask a client: this is a server";

/// The clients write one after the other, spread over the time between the writes of one.
pub fn take_turns(stable: &Stable, cx: &mut Cx<'_>) {
    if stable.left > 0 {
        let clients = u64::from(cx.nodes().saturating_sub(SERVERS)).max(1);
        let place = u64::from(cx.me().0.saturating_sub(SERVERS)) + 1;
        cx.set_timer(NextWrite, cx.us(EVERY) * place / clients);
    }
}

/// Waits until the client's next write.
pub fn wait(stable: &Stable, cx: &mut Cx<'_>) {
    if stable.left > 0 {
        cx.set_timer(NextWrite, cx.us(EVERY));
    }
}

/// The client writes the next number: with two of them, one writes 1, 3, 5, the other 2, 4, 6.
pub fn write_next(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let clients = u32::from(cx.nodes().saturating_sub(SERVERS));
    let place = u32::from(cx.me().0.saturating_sub(SERVERS));
    let next = node.stable.asked * clients + place + 1;
    let value = u16::try_from(next % 1_000).unwrap_or(0);
    node.stable.left = node.stable.left.saturating_sub(1);
    write(node.stable, value, cx);
    wait(node.stable, cx);
}

/// The client sends a value, and says which writes it has seen.
fn write(stable: &mut Stable, value: u16, cx: &mut Cx<'_>) {
    cx.rule("write");
    stable.asked += 1;
    let seen = stable.siblings.context.clone();
    cx.say(|| format!("I write {value}, and have seen {seen}."));
    let server = server_of(cx.me(), cx.params());
    cx.send(server, Message::Write { request: stable.asked, value, seen });
}

/// Does what somebody tells the client. It answers with the number of versions.
pub fn ask(node: &mut This<'_>, id: CommandId, wish: Wish, cx: &mut Cx<'_>) {
    if is_server(cx.me()) {
        return cx.reply(id, Outcome::Refused(IS_A_SERVER));
    }
    match wish {
        Wish::Write(value) => write(node.stable, value, cx),
        Wish::Read => {
            node.stable.asked += 1;
            let request = node.stable.asked;
            cx.send(server_of(cx.me(), cx.params()), Message::Read { request });
        }
    }
    node.volatile.insert(node.stable.asked, id);
}

/// The server takes in a write. It replaces the versions that its client had seen; the others stay
/// beside it.
pub fn take_in(stable: &mut Stable, value: u16, seen: &Vector, cx: &mut Cx<'_>) {
    cx.rule("take in a write");
    stable.siblings.write(cx.me(), value, seen, rules(cx.params()));
    cx.say(|| format!("{value} is written, by a client that had seen {seen}. {}", words(stable)));
    let me = cx.me();
    for server in (0..SERVERS).map(NodeId).filter(|server| *server != me) {
        cx.send(server, Message::Sync(stable.siblings.clone()));
    }
}

/// Another server has other versions. What one of the two has seen and no longer has goes.
pub fn merge(stable: &mut Stable, siblings: &Siblings, cx: &mut Cx<'_>) {
    cx.rule("merge versions");
    stable.siblings.merge(siblings, rules(cx.params()));
    cx.say(|| words(stable));
}

fn words(stable: &Stable) -> String {
    let values = stable.siblings.versions.iter().map(|version| version.value);
    format!("I have {}.", list(values, "nothing"))
}

/// The server says which versions stand side by side.
pub fn answer(stable: &Stable, from: NodeId, request: u32, cx: &mut Cx<'_>) {
    cx.send(from, Message::Versions { request, siblings: stable.siblings.clone() });
}

/// The client sees all versions, unless it has seen later ones.
pub fn learn(node: &mut This<'_>, request: u32, siblings: &Siblings, cx: &mut Cx<'_>) {
    cx.rule("remember what was seen");
    if siblings.context.covers(&node.stable.siblings.context) {
        node.stable.siblings.clone_from(siblings);
    }
    if let Some(id) = node.volatile.remove(&request) {
        let count = i64::try_from(siblings.versions.len()).unwrap_or(i64::MAX);
        cx.reply(id, Outcome::Done(count));
    }
}
