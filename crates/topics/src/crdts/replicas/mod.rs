//! Replicas that take every update immediately and ask nobody: counters, sets, registers and a
//! text, with three ways to tell the others.
//!
//! ```text
//!   update here ─▶ own state          everything is local; nobody waits
//!
//!   states       ─State▶ merge: the least upper bound          in any order, any number of times
//!   operations   ─Operation▶ apply it too                      in causal order, once
//!   deltas       ─Delta▶ merge a part of a state               from the last confirmed one on
//! ```
//!
//! A node has one replica for each way, and each takes all of the node's updates. Replicas of ways
//! that are not in use send nothing.
//!
//! - `counter`, `set`, `orswot`, `register`, `text`: data types; `data`: all of them, and updates.
//! - `replica`, `seen`: a replica and what it has seen; `rules`: the three ways; `message`,
//!   `params`.
//! - `laws`, `spec`: what must hold; `show`: what the page shows.

pub mod counter;
pub mod data;
pub(super) mod export;
pub mod laws;
mod message;
pub mod orswot;
pub mod params;
pub mod register;
mod replica;
mod rules;
pub mod seen;
pub mod set;
mod show;
mod spec;
pub mod text;

use data::Update;
use engine::sim::{CommandId, Context, Env, Node, NodeId, Outcome, ParamSpec, Protocol, Timers};
use message::Message;
use params::{ROUND, Rules, WAYS, Way};
use replica::Replica;
use rules::Session;
use spec::past::Past;

/// The largest number of replicas.
pub const REPLICAS_MAX: u16 = 4;
/// The most letters that a text may have, removed ones included.
pub const TEXT_LETTERS_MAX: u32 = 4_000;
/// The most letters that an element of a set or a value of a register may have.
pub const ELEMENT_LETTERS_MAX: usize = 16;

/// The protocol.
pub struct Replicas;

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Volatile {
    /// Whether the timer of the next round is armed.
    is_armed: bool,
    /// In the order of [`WAYS`].
    sessions: [Session; WAYS.len()],
}

/// What replicas wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The next round of messages.
    #[timer("next round", "send now")]
    Round,
}

/// Arms the timer of the next round, unless it is armed.
fn arm(volatile: &mut Volatile, cx: &mut Context<'_, Replicas>) {
    if !volatile.is_armed {
        volatile.is_armed = true;
        cx.set_timer(Timer::Round, cx.us(ROUND));
    }
}

/// A node starts out knowing nothing of the others.
fn sessions(replicas: &[Replica; WAYS.len()], nodes: u16, may_have_lost: bool) -> Volatile {
    Volatile {
        is_armed: false,
        sessions: replicas
            .each_ref()
            .map(|replica| Session::new(nodes, replica.deltas, may_have_lost)),
    }
}

impl Protocol for Replicas {
    type Stable = [Replica; WAYS.len()];
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Update;
    type Ghost = Past;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 5;

    fn blank_disk(env: &Env<'_>) -> Self::Stable {
        WAYS.map(|_| Replica::new(env.nodes))
    }
    fn on_start(replicas: &mut Self::Stable, cx: &mut Context<'_, Self>) -> Volatile {
        // A blank disk after the start of the run was wiped.
        if cx.clock_us() != 0 {
            return Self::on_restart(replicas, cx);
        }
        sessions(replicas, cx.nodes(), false)
    }
    fn on_restart(replicas: &mut Self::Stable, cx: &mut Context<'_, Self>) -> Volatile {
        let is_blank = replicas[Way::States.index()].seen.is_empty();
        let mut volatile = sessions(replicas, cx.nodes(), is_blank);
        arm(&mut volatile, cx);
        volatile
    }
    fn on_message(
        node: &mut Node<'_, Self>,
        from: NodeId,
        message: &Message,
        cx: &mut Context<'_, Self>,
    ) {
        let way = message.way().index();
        let (Some(replica), Some(session)) =
            (node.stable.get_mut(way), node.volatile.sessions.get_mut(way))
        else {
            return;
        };
        if rules::receive(replica, session, from, message, cx) {
            arm(node.volatile, cx);
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, _: Timer, cx: &mut Context<'_, Self>) {
        node.volatile.is_armed = false;
        let mut is_open = false;
        for way in Way::in_use(cx.params()) {
            if let (Some(replica), Some(session)) =
                (node.stable.get(way.index()), node.volatile.sessions.get_mut(way.index()))
            {
                is_open |= rules::round(*way, replica, session, cx);
            }
        }
        if is_open {
            arm(node.volatile, cx);
        }
    }
    fn on_command(
        node: &mut Node<'_, Self>,
        id: CommandId,
        update: &Update,
        cx: &mut Context<'_, Self>,
    ) {
        if let Update::Insert { letters, .. } = update
            && node.stable.iter().any(|replica| {
                replica.data.text.letters_ever() + letters.chars().count()
                    > TEXT_LETTERS_MAX as usize
            })
        {
            return cx.reply(id, Outcome::Refused("the text is full: removed letters count too"));
        }
        match update {
            Update::Increment(_) | Update::Decrement(_) => cx.rule("count"),
            Update::Add(_) | Update::Remove(_) => cx.rule("change the sets"),
            Update::Assign(_) => cx.rule("write to the registers"),
            Update::Insert { .. } | Update::Delete { .. } => cx.rule("edit the text"),
        }
        let rules = Rules::of(cx.params());
        let now_ms = u64::try_from(cx.clock_us() / 1_000).unwrap_or(0);
        let me = (cx.me().0, cx.nodes());
        for ((way, replica), session) in
            WAYS.iter().zip(node.stable.iter_mut()).zip(&mut node.volatile.sessions)
        {
            let effect = replica.update(*way, update, me, now_ms, &rules);
            rules::announce(*way, replica, session, &effect, cx);
        }
        arm(node.volatile, cx);
        cx.reply(id, Outcome::Done(i64::from(node.stable[0].seen.count(me.0))));
    }
}
