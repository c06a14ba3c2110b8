//! What a fault does to a group's posts. Nothing is resent, so a lost post holds up those that follow it.

use crate::common::absence::{absent, lost_anyway};
use crate::common::reach::running;
use crate::common::text::several;
use crate::vector_clocks::broadcast::params::{
    AUTHORS_ORDER, FOLLOW_NUMBERS, HEAR_FROM_ALL, WAIT_FOR_CAUSES,
};
use crate::vector_clocks::broadcast::spec::causes::Causes;
use crate::vector_clocks::broadcast::{Broadcast, Message, Order};
use engine::sim::Cluster;
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};

type After<'a> = Aftermath<'a, Broadcast>;

const TEXTS: [&str; 8] = ["soup", "rice", "pizza", "salad", "tacos", "curry", "pasta", "pie"];

pub fn consequence(after: &After<'_>) -> Option<String> {
    if after.up().next().is_none() {
        return Some(
            "Every node is down, so nobody can post. Each keeps what it has read on disk."
                .to_owned(),
        );
    }

    let is_news = after.lost().is_some_and(|(id, _)| match after.fault() {
        Fault::Drop(dropped) => id == dropped,
        Fault::Crash(node) => id.to == node,
        Fault::Cut => after.world().is_cut(id.from, id.to),
        _ => false,
    });
    if is_news { lost_anyway(after).or_else(|| missed(after)) } else { settled(after) }
}

/// The last running node posts. It is the sequencer only if no other runs.
pub fn next_work(cluster: &Cluster<'_, Broadcast>, causes: &Causes) -> Work {
    let author = running(cluster.world(), 0..cluster.nodes()).last().unwrap_or_default();
    Work::Requests(vec![Ask::new(50, author, "post").text(TEXTS[causes.count() % TEXTS.len()])])
}

fn missed(after: &After<'_>) -> Option<String> {
    let (id, message) = after.lost()?;
    let node = id.to;
    let what =
        message.post().map_or("an acknowledgement".to_owned(), |post| format!("“{}”", post.text));
    let loss = match absent(after.world(), id.from, [node]) {
        Some(absence) => format!("{absence} and misses {what}"),
        None => format!("Node {node} misses {what}"),
    };

    let on = |rule| after.params().on(rule);
    let effect = match after.disk(node)?.order {
        _ if matches!(message, Message::Submit(_)) => {
            "Without the sequencer's number, nobody can read it, not even its author"
        }
        Order::Acknowledgements if on(HEAR_FROM_ALL) && on(AUTHORS_ORDER) => {
            "Nothing is resent, and this order needs every message, so it stalls"
        }
        _ if after.is_down(node) => "The others don't wait for it, and nothing is resent",
        Order::Sequencer if on(FOLLOW_NUMBERS) => {
            "It must now hold back every post with a higher number"
        }
        Order::Causal if on(WAIT_FOR_CAUSES) && on(AUTHORS_ORDER) => {
            "It must hold back every post that depends on that one"
        }
        Order::Fifo | Order::Causal if on(AUTHORS_ORDER) => {
            "It must hold back that author's later posts"
        }
        _ => "Nothing is resent",
    };
    Some(format!("{loss}. {effect}."))
}

/// Where things stand once a new post has got as far as it can.
fn settled(after: &After<'_>) -> Option<String> {
    let written = after.ghost().count();
    if written == after.ghost_at_fault().count() || !after.is_silent() {
        return None;
    }
    if let Some((id, Message::Submit(post))) = after.lost() {
        let absence = absent(after.world(), id.from, [id.to])?;
        return Some(format!(
            "That doesn't get “{}” a number: {absence}, and no other node takes over as sequencer.",
            post.text
        ));
    }
    if let Some((node, post)) =
        after.up().find_map(|(node, disk, ())| Some((node, disk.held.last()?)))
    {
        return Some(format!(
            "Node {node} has “{}”, but holds it back: it waits for a lost message, which nobody resends.",
            post.text
        ));
    }

    let (node, disk, ()) = after.up().min_by_key(|(_, disk, ())| disk.read.len())?;
    let has_read_more = disk.read.len() > after.at_fault().disk(node)?.read.len();
    Some(match written.saturating_sub(disk.read.len()) {
        0 => "No running node has missed a post, so each reads the new one too.".to_owned(),
        missing if has_read_more => format!(
            "Node {node} still lacks {}, since nothing is resent. It reads on, as far as the chosen order allows.",
            several(missing, "post")
        ),
        missing => format!(
            "Node {node} still lacks {}: nothing that was lost is resent.",
            several(missing, "post")
        ),
    })
}
