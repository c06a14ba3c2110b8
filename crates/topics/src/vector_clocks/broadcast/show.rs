//! What a group shows: messages in words, invariants, facts, node views, what each node has read.

use super::causes::{Causes, Early, differ, of_one_author};
use super::params::{CAUSAL_ORDER, FIFO_ORDER, TOTAL_ORDER};
use super::promises;
use super::{Broadcast, Message, Post, Stable, free_play};
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Acted, Assumption, Bindings, Broken, Cell, Cluster, EventMark, Exhibit, Fact, Invariant,
    Ledger, LedgerRow, Liveness, MessageKind, Messages, NodeId, NodeView, Observation, Observe,
    Params, Role, Room, Tone, Trace, Transition, Tuning, list,
};

type Seen<'a> = Observation<'a, Broadcast>;

/// The most posts of a node that the table shows: the last ones.
const POSTS_MAX: usize = 8;

const POST: MessageKind =
    MessageKind::request("Post", "P", Tone::Leader, "What somebody wrote to the group.");
const SUBMIT: MessageKind = MessageKind::request(
    "Submit",
    "S",
    Tone::Candidate,
    "A post on its way to the sequencer, which will number it.",
);
const ACKNOWLEDGEMENT: MessageKind = MessageKind::reply(
    "Acknowledgement",
    "ack",
    Tone::Follower,
    "A Lamport stamp: from now on the sender's stamps are higher.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[POST, SUBMIT, ACKNOWLEDGEMENT];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Submit(_) => &SUBMIT,
            _ if self.post().is_some() => &POST,
            _ => &ACKNOWLEDGEMENT,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Post(post) if post.number > 0 => {
                format!("Number {}: {}", post.number, post.text)
            }
            Message::Post(post) => format!("{}, {}", post.text, post.vector),
            Message::Submit(post) => format!("{}, to be numbered", post.text),
            Message::Timed { timed, .. } => match &timed.post {
                Some(post) => format!("{}, time {}", post.text, timed.time),
                None => format!("Acknowledgement, time {}", timed.time),
            },
        }
    }
    fn label(&self) -> String {
        let text = match self {
            Message::Submit(post) => &post.text,
            _ => self.post().map_or("Got it", |post| &post.text),
        };
        match text.char_indices().nth(17) {
            Some((cut, _)) if text.chars().count() > 18 => format!("{}…", text[..cut].trim_end()),
            _ => text.to_owned(),
        }
    }
}

impl Observe for Broadcast {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: FIFO_ORDER,
            sentence: "All nodes read an author's posts in the order written.",
            check: |cluster, causes| causes.in_order(cluster, of_one_author),
        },
        Invariant {
            name: CAUSAL_ORDER,
            sentence: "A node reads a post after everything that its author had read.",
            check: |cluster, causes| causes.in_order(cluster, of_two_authors),
        },
        Invariant {
            name: TOTAL_ORDER,
            sentence: "No two nodes read two posts in different orders.",
            check: |cluster, causes| total_order(cluster, causes),
        },
    ];
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const FACTS: &'static [Fact<Self>] = FACTS;

    fn observe(causes: &mut Causes, seen: &Transition<'_, Self>) {
        causes.observe(seen);
    }
    fn role(disk: &Stable, (): &()) -> Role {
        if disk.held.is_empty() {
            Role::member("reader", "R", Tone::Follower)
        } else {
            Role::member("holds a post back", "H", Tone::Pending)
        }
    }
    const ROOM: Room = Room::WideDiagram;
    const MARKS: &'static str =
        "Above a lane: the posts that the node reads. Below it: a post that it holds back.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        let Acted { before, after, .. } = seen.acted()?;
        let (before, after) = (&before.stable, &after.stable);
        let read = after.read.get(before.read.len()..).filter(|posts| !posts.is_empty());
        let held = after.held.iter().find(|post| before.held.iter().all(|held| held.id != post.id));
        EventMark::either(
            read.map(|posts| list(posts.iter().map(|post| format!("“{}”", post.text)), "")),
            held.map(|post| format!("hold “{}”", post.text)),
        )
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        let last = disk.read.last().map(|post| format!("“{}”", post.text));
        NodeView::new(last.unwrap_or_default())
            .disk("read", disk.read.len(), "How many posts it has read.")
            .disk("held back", disk.held.len(), "Posts that have arrived but cannot be read yet.")
            .disk("V", &disk.counts, "How many posts of each node it has read.")
            .disk("C", disk.clock, "Its Lamport clock.")
            .disk(
                "too early",
                disk.inbox.waiting(),
                "Messages that wait for an earlier one of their sender.",
            )
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Outside(320, 60)).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, ghost)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Causes, _: &Trace) -> Vec<Exhibit> {
        vec![posts(cluster).into()]
    }
}

fn of_two_authors(pair: Early) -> bool {
    !of_one_author(pair)
}

fn total_order(cluster: &Cluster<'_, Broadcast>, causes: &Causes) -> Result<(), Broken> {
    match differ(cluster) {
        Some((nodes, [a, b])) => Err(Broken {
            nodes: nodes.to_vec(),
            says: format!(
                "Node {} read “{}” before “{}”, and node {} the other way around.",
                nodes[0],
                causes.text(a),
                causes.text(b),
                nodes[1]
            ),
        }),
        None => Ok(()),
    }
}

const FACTS: &[Fact<Broadcast>] = &[
    Fact::milestone(
        "effect-before-cause",
        "Node {node} reads “{effect}”, and has not read “{cause}”, which came before it.",
        |seen| early(seen, of_two_authors),
    ),
    Fact::milestone(
        "author-reordered",
        "Node {node} reads “{effect}”, and has not read “{cause}”, which the same author wrote earlier.",
        |seen| early(seen, of_one_author),
    ),
    Fact::milestone(
        "orders-differ",
        "Node {node} read “{first}” before “{second}”, and node {other} the other way around.",
        |seen| {
            let ([node, other], [first, second]) = differ(seen)?;
            let text = |id| seen.ghost().text(id).to_owned();
            let about = Bindings::nodes([node, other]).with("node", node).with("other", other);
            Some(about.with("first", text(first)).with("second", text(second)))
        },
    ),
    Fact::milestone("held-back", "Node {node} holds “{text}” back.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let is_new = |post: &&Post| !before.stable.held.iter().any(|held| held.id == post.id);
        let post = after.stable.held.iter().find(is_new)?;
        Some(Bindings::node(node).with("text", &post.text))
    }),
    Fact::milestone("all-read", "Every node has read every post.", |seen| {
        let count = seen.ghost().count();
        let has_read = |id| seen.disk(id).is_some_and(|disk| disk.read.len() == count);
        (count > 0 && seen.ids().all(has_read)).then(Bindings::default)
    }),
    Fact::milestone(
        "read-alike",
        "All nodes have read the same {count} posts in the same order.",
        |seen| {
            let count = seen.ghost().count();
            let has_read = |id| seen.disk(id).is_some_and(|disk| disk.read.len() == count);
            let is_alike = count > 1 && seen.ids().all(has_read) && differ(seen).is_none();
            is_alike.then(|| Bindings::default().with("count", count))
        },
    ),
    Fact::detail("post-arrived", "“{text}” reaches node {node}, from node {other}.", |seen| {
        let (id, message) = seen.delivered()?;
        let post = message.post()?;
        let about = Bindings::nodes([id.to, id.from]).with("node", id.to).with("other", id.from);
        Some(about.with("text", &post.text))
    }),
];

/// In this step a node read a post too early.
fn early(seen: &Seen<'_>, kind: fn(Early) -> bool) -> Option<Bindings> {
    let Acted { node, before, after } = seen.acted()?;
    let from = before.stable.read.len();
    let (effect, cause) = seen.ghost().early(&after.stable.read, from, kind)?;
    let text = |id| seen.ghost().text(id).to_owned();
    Some(Bindings::node(node).with("effect", text(effect)).with("cause", text(cause)))
}

/// A row for each node: what it has read, and behind that what it holds back.
fn posts(cluster: &Cluster<'_, Broadcast>) -> Ledger {
    let cell = |post: &Post| {
        let tone = Tone::Series(u8::try_from(post.id.author.0).unwrap_or(0));
        Cell::new(&post.text).corner(post.id.author).tone(tone)
    };
    let row = |node: NodeId| {
        let row = LedgerRow::new(format!("node {node}"));
        let Some(disk) = cluster.disk(node) else { return row };
        let early = disk.read.len().saturating_sub(POSTS_MAX);
        let read = disk
            .read
            .iter()
            .skip(early)
            .map(|post| cell(post).hint(format!("read; written by node {}", post.id.author)));
        let held = disk.held.iter().map(|post| {
            let author = post.id.author;
            let hint = format!("held back; written by node {author}");
            cell(post).corner(format!("{author}, held back")).tone(Tone::Pending).hint(hint)
        });
        row.cells(read).cells(held)
    };
    Ledger::new(
        "Posts",
        "What each node has read, from left to right, with the author in the corner. A post that is held back has arrived but cannot be read yet.",
    )
    .rows(cluster.ids().map(row))
}
