//! The rules, one function each: when a post is sent, and when it may be read.

use super::params::{
    ANSWERS, AUTHORS_ORDER, FOLLOW_NUMBERS, HEAR_FROM_ALL, Order, WAIT_FOR_CAUSES,
};
use super::{Cx, Message, Post, PostId, Stable, Timed};
use crate::vector_clocks::stamp::Stamp;
use engine::sim::NodeId;

/// Numbers the posts, where a sequencer does.
const SEQUENCER: NodeId = NodeId(0);
/// Answers questions.
const KNOWS_ALL: NodeId = NodeId(1);
const ANSWER: &str = "I do.";

/// Writes a post, and sends it off. Its vector says what its author had read; the author's own entry
/// counts the post itself (Birman, Schiper & Stephenson 1991).
pub fn write(stable: &mut Stable, text: &str, cx: &mut Cx<'_>) {
    cx.rule("write a post");
    stable.written += 1;
    stable.clock += 1;
    let id = PostId { author: cx.me(), k: stable.written };
    let mut vector = stable.counts.clone();
    vector.raise(cx.me(), id.k);
    let post = Post { id, text: text.to_owned(), vector, time: stable.clock, number: 0 };
    cx.say(|| format!("I write “{text}”."));
    match stable.order {
        Order::AtOnce | Order::Fifo | Order::Causal => {
            cx.broadcast(Message::Post(post.clone()));
            read(stable, post, cx);
        }
        Order::Sequencer if cx.me() == SEQUENCER => number(stable, &post, cx),
        Order::Sequencer => cx.send(SEQUENCER, Message::Submit(post)),
        Order::Acknowledgements => {
            send_timed(stable, Some(post.clone()), cx);
            hold(stable, &post);
            read_what_is_due(stable, cx);
        }
    }
}

/// The sequencer gives the next number to each post that it gets, and sends it to all.
pub fn number(stable: &mut Stable, post: &Post, cx: &mut Cx<'_>) {
    if is_known(stable, post.id) {
        return;
    }
    cx.rule("number a post");
    let number = u32::try_from(stable.read.len()).unwrap_or(u32::MAX).saturating_add(1);
    let post = Post { number, ..post.clone() };
    cx.say(|| format!("“{}” is number {number}.", post.text));
    cx.broadcast(Message::Post(post.clone()));
    read(stable, post, cx);
}

/// A post has arrived. It is read when it is due.
pub fn receive(stable: &mut Stable, post: &Post, cx: &mut Cx<'_>) {
    if is_known(stable, post.id) {
        return;
    }
    hold(stable, post);
    read_what_is_due(stable, cx);
    if stable.held.iter().any(|held| held.id == post.id) {
        cx.say(|| format!("“{}” is not due: I hold it back.", post.text));
    }
}

/// A post, or an acknowledgement, with a Lamport stamp. Each is handled in its sender's order, and every
/// post is acknowledged to all.
pub fn receive_timed(
    stable: &mut Stable,
    from: NodeId,
    number: u32,
    timed: &Timed,
    cx: &mut Cx<'_>,
) {
    let due = if cx.on(AUTHORS_ORDER) {
        stable.inbox.take(from, number, timed.clone())
    } else {
        stable.inbox.skip_to(from, number);
        vec![timed.clone()]
    };
    for Timed { time, post } in due {
        stable.clock = stable.clock.max(time) + 1;
        stable.heard.raise(from, time);
        if let Some(post) = post.filter(|post| !is_known(stable, post.id)) {
            cx.rule("acknowledge to all");
            hold(stable, &post);
            send_timed(stable, None, cx);
        }
    }
    read_what_is_due(stable, cx);
}

fn send_timed(stable: &mut Stable, post: Option<Post>, cx: &mut Cx<'_>) {
    let number = stable.sent;
    stable.sent += 1;
    cx.broadcast(Message::Timed { number, timed: Timed { time: stable.clock, post } });
}

/// Whether a post has arrived before.
fn is_known(stable: &Stable, id: PostId) -> bool {
    stable.read.iter().chain(&stable.held).any(|post| post.id == id)
}

fn hold(stable: &mut Stable, post: &Post) {
    let place = stable.held.partition_point(|held| held.id < post.id);
    stable.held.insert(place, post.clone());
}

/// Reads everything that is due. What is read may make more due. A question is answered once nothing is
/// left to read.
fn read_what_is_due(stable: &mut Stable, cx: &mut Cx<'_>) {
    let mut is_asked = false;
    while let Some(place) = stable.held.iter().position(|post| is_due(stable, post, cx)) {
        let post = stable.held.remove(place);
        is_asked |= post.text.ends_with('?') && post.id.author != cx.me();
        read(stable, post, cx);
    }
    if is_asked && cx.me() == KNOWS_ALL && cx.on(ANSWERS) {
        write(stable, ANSWER, cx);
    }
}

fn read(stable: &mut Stable, post: Post, cx: &mut Cx<'_>) {
    cx.rule("read a post");
    if post.id.author == cx.me() {
        cx.say(|| "My own post now counts as read here.".to_owned());
    } else {
        cx.say(|| format!("I read “{}”.", post.text));
    }
    stable.counts.raise(post.id.author, post.id.k);
    stable.read.push(post);
}

/// Whether a post may be read now.
fn is_due(stable: &Stable, post: &Post, cx: &Cx<'_>) -> bool {
    match stable.order {
        Order::AtOnce => true,
        Order::Fifo => is_next_of_author(stable, post, cx),
        Order::Causal => is_next_of_author(stable, post, cx) && has_causes(stable, post, cx),
        Order::Sequencer => is_next_number(stable, post, cx),
        Order::Acknowledgements => is_first_for_good(stable, post, cx),
    }
}

/// The first condition of Birman, Schiper & Stephenson: it is the next post of its author.
fn is_next_of_author(stable: &Stable, post: &Post, cx: &Cx<'_>) -> bool {
    !cx.on(AUTHORS_ORDER) || post.id.k <= stable.counts.get(post.id.author) + 1
}

/// Their second condition: everything that its author had read is read here too.
fn has_causes(stable: &Stable, post: &Post, cx: &Cx<'_>) -> bool {
    let mut counts = stable.counts.clone();
    counts.raise(post.id.author, post.id.k);
    !cx.on(WAIT_FOR_CAUSES) || counts.covers(&post.vector)
}

fn is_next_number(stable: &Stable, post: &Post, cx: &Cx<'_>) -> bool {
    let is_next = usize::try_from(post.number).is_ok_and(|number| number <= stable.read.len() + 1);
    !cx.on(FOLLOW_NUMBERS) || is_next
}

/// Of all posts that wait this one has the lowest stamp, and nobody can send a lower one: every other
/// node has sent a higher stamp, and stamps only rise.
fn is_first_for_good(stable: &Stable, post: &Post, cx: &Cx<'_>) -> bool {
    let stamp = |post: &Post| Stamp { time: post.time, node: post.id.author };
    let own = stamp(post);
    let is_higher = |peer: NodeId| Stamp { time: stable.heard.get(peer), node: peer } > own;
    let mut others = cx.peers().filter(|peer| *peer != post.id.author);
    stable.held.iter().all(|held| own <= stamp(held))
        && (!cx.on(HEAR_FROM_ALL) || others.all(is_higher))
}
