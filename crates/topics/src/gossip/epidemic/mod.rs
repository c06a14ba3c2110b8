//! A database that spreads by gossip: Demers et al., "Epidemic Algorithms for Replicated Database
//! Maintenance", 1987.
//!
//! ```text
//!   each round, for each of a few random partners
//!   push    Push(entries) ─▶ partner       it keeps what is newer
//!   pull    Ask(versions) ─▶ partner       Answer(what is newer) ◀─
//! ```
//!
//! With anti-entropy, a node pushes all that it has, and never stops. With rumor mongering it pushes
//! only what is hot, and loses interest once its partners know it already. In the terms of the paper,
//! a node is susceptible (has not heard), infective (spreads it), or removed (knows, and is silent).
//!
//! The paper's timestamps are times. Here an entry's version is a counter that is higher than any that
//! its node has seen, so clocks decide only when a death certificate expires.

mod entry;
pub(super) mod export;
mod params;
mod rules;
mod show;
mod spec;
mod topology;

use engine::sim::sorted::SortedMap;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Protocol, Timers, list,
};
use entry::{Entry, Key, Parcel, Version};
pub use params::Command;
use spec::story::Story;

type Cx<'a> = Context<'a, Epidemic>;
type This<'a> = Node<'a, Epidemic>;

/// The protocol.
pub struct Epidemic;

/// An entry as a node keeps it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Kept {
    pub entry: Entry,
    /// When the node got it, by its monotonic clock.
    pub since_us: i64,
}

/// What survives a crash.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Stable {
    pub database: SortedMap<Key, Kept>,
    /// The highest number of a version that the node has seen.
    pub highest: u32,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Volatile {
    /// Rumors that the node spreads, each with its contacts in vain so far.
    pub hot: SortedMap<Key, u32>,
    /// Rumors that it was asked for in this round, each with whether anybody needed it.
    pub asked: SortedMap<Key, bool>,
    /// Rounds since the last one that compared whole databases; 0 where there are no such rounds.
    pub rounds: u32,
    /// The next message that carries entries will have a wrong bit.
    pub flips_bit: bool,
}

/// What nodes send each other.
#[derive(Clone, PartialEq, Hash, Debug, Messages)]
pub enum Message {
    /// This is what the sender has.
    ///
    /// An answer is wanted only if `feedback` says so.
    #[request("P", Leader)]
    #[says("I have {}", entries(parcel))]
    #[label("{}", headline(parcel))]
    Push { parcel: Parcel, feedback: bool },
    /// Pull: what does the other node have that is newer?
    ///
    /// Of `all` that the partner has, or only of what it spreads.
    #[request("?", Follower)]
    #[says("What is newer than {}?", versions_in_words(versions))]
    #[label("Any news?")]
    Ask { versions: SortedMap<Key, Version>, all: bool },
    /// Entries that are newer than those of the node that asked.
    #[reply("A", Good)]
    #[says((parcel) => "Newer: {}", entries(parcel))]
    #[label((parcel) => "{}", headline(parcel))]
    Answer(Parcel),
    /// Whether the rumor was news.
    #[reply("FB", Neutral)]
    #[says((heard) => feedback_in_words(heard))]
    #[label((heard) if heard.iter().any(|(_, is_new)| *is_new) => "New to me")]
    #[label("Knew it")]
    Feedback(Vec<(Key, bool)>),
}

/// A parcel on the stage: its entry, if it has only one.
fn headline(parcel: &Parcel) -> String {
    match &parcel.entries[..] {
        [] => "No news".to_owned(),
        [(key, entry)] => entry.under(*key),
        all => format!("{} entries", all.len()),
    }
}

fn entries(parcel: &Parcel) -> String {
    list(parcel.entries.iter().map(|(key, entry)| in_words(*key, entry)), "nothing")
}

fn versions_in_words(versions: &SortedMap<Key, Version>) -> String {
    list(versions.iter().map(|(key, version)| format!("{key} ({version})")), "nothing")
}

fn feedback_in_words(heard: &[(Key, bool)]) -> String {
    let verdict = |was_news| if was_news { "was news" } else { "I knew" };
    list(heard.iter().map(|(key, was_news)| format!("{key} {}", verdict(*was_news))), "nothing")
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("round", "gossip now")]
    Round,
}

impl Protocol for Epidemic {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Story;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 5;

    fn blank_disk(env: &Env<'_>) -> Stable {
        params::disk(env.params, env.me)
    }
    fn wiped_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        rules::wait_for_round(cx);
        let hot = stable.database.keys().map(|key| (*key, 0)).collect();
        Volatile { hot, ..Volatile::default() }
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let volatile = Self::on_start(stable, cx);
        // What was hot is forgotten, so a node that crashed no longer spreads rumors.
        if params::spreads_rumors(cx.params()) { Volatile::default() } else { volatile }
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Push { parcel, feedback } => {
                rules::handle_push(node, from, parcel, *feedback, cx);
            }
            Message::Ask { versions, all } => rules::handle_ask(node, from, versions, *all, cx),
            Message::Answer(parcel) => _ = rules::take_in(node, from, parcel, cx),
            Message::Feedback(heard) => rules::handle_feedback(node, heard, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, Timer::Round: Timer, cx: &mut Cx<'_>) {
        rules::gossip(node, cx);
    }
    fn on_command(node: &mut This<'_>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        match *command {
            Command::Write { key, value } => rules::write(node, id, key, value, cx),
            Command::Delete { key } => rules::delete(node, id, key, cx),
            Command::FlipBit => rules::flip_bit(node, id, cx),
        }
    }
}

/// "x = 7 (1.0)".
fn in_words(key: Key, entry: &Entry) -> String {
    format!("{} ({})", entry.under(key), entry.version)
}
