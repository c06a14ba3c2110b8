//! Lesson 1, the CAP theorem: one register, x, with a copy on each node. What a replica does before it
//! answers a client is a param.
//!
//! ```text
//!   a quorum   write ─Query▶ ◀State─ ─Store▶ ◀Stored─ done     linearizable; no quorum, no answer
//!   nobody     write, done ─Push▶ all the others               always answers; copies may differ
//! ```
//!
//! Clients are where their replica is: what they ask and what they are told takes no time and is never
//! lost. The reader is one of them. The others, one at each replica, write and read in turn, by
//! themselves.
//!
//! - `state`: what replicas hold, and what they tell each other; `params`: what the reader may set;
//!   `versions`: a replica's copy, and how two are merged.
//! - `quorum`: the replica that asks a quorum; `alone`: the one that asks nobody; `clients`: requests, and
//!   how they end.
//! - `observed`: what an observer keeps, and no replica knows: `requests`, what clients asked and were told;
//!   `losses`, writes that are gone; `tally`, how many requests were answered.
//! - `spec`: what is promised and assumed, and when clients get answers.
//! - `show`: what is seen of all this; `availability`: a chart of theory.

mod params;
mod rules {
    pub mod alone;
    pub mod clients;
    pub mod quorum;
}
mod show;
mod spec;
mod state;
mod versions;

use crate::common::quorum_register;
use crate::{Entry, Topic, Workload};
use engine::sim::{
    CommandId, Conditions, Context, Env, Erased, ExhibitKind, Latency, Node, NodeId, ParamSpec,
    Params, Protocol,
};
use rules::clients::{self, Client};
use rules::{alone, quorum};
use spec::observed;
use state::{Command, Message, REPLICAS_MAX, Stable, Timer, Volatile};
use versions::Versions;

static REGISTER: Erased<ReplicatedRegister> = Erased::new();

/// The algorithms of the lesson.
pub const TOPIC: Topic = Topic {
    number: 1,
    revision: 2,
    algorithms: &[Entry {
        id: "replicated-register",
        name: "Replicated register",
        source: "Attiya, Bar-Noy & Dolev 1995; Lynch & Shvartsman 1997; DeCandia et al. 2007",
        summary: "One value, a copy of it on each replica, and a choice: ask a quorum before answering, or answer immediately and tell the others later.",
        algorithm: &REGISTER,
        workload: Some(Workload::Exhibited),
        nodes: (1, 3, REPLICAS_MAX),
        network: Conditions::faultless(Latency::Uniform(20_000, 40_000)),
    }],
    exhibits: &[ExhibitKind::Ledger, ExhibitKind::Series, ExhibitKind::History],
    drawings: &[],
};

/// The protocol.
pub struct ReplicatedRegister;

type Cx<'a> = Context<'a, ReplicatedRegister>;
type This<'a> = Node<'a, ReplicatedRegister>;

impl Protocol for ReplicatedRegister {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = observed::Observed;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    /// Of a quorum's questions none matters once its round is over, and stamps only rise, unless a crash
    /// makes a replica forget. But a comparison of copies may find more the later it comes, and a
    /// machine that is down may work after a restart.
    fn late_is_gone(params: &Params) -> bool {
        params.on(params::PERSIST)
            && params::Asks::of(params) == params::Asks::Quorum
            && params.count(params::DOWN) == 0
    }

    /// A repeated question may draw a newer copy, as long as its round is in the first phase.
    fn may_matter_later(message: &Message, sender: Option<&Volatile>, _: &Params) -> bool {
        let Message::Quorum(quorum_register::Message::Query { round, .. }) = message else {
            return false;
        };
        let mut rounds = sender.into_iter().flat_map(|sender| &sender.rounds);
        rounds.any(|open| open.number == *round && !open.is_storing)
    }

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(_: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let percent = cx.params().count(params::DOWN);
        let is_down = percent > 0 && cx.choose(100) < percent;
        if !is_down {
            clients::wait(cx);
            cx.set_timer(Timer::Compare, cx.us(params::COMPARE));
        }
        Volatile { is_down, ..Volatile::default() }
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        cx.rule("keep the copy on disk");
        if !cx.on(params::PERSIST) {
            stable.copy = Versions::default();
            cx.say(|| "My copy was never written to disk, and is gone.".to_owned());
        }
        Self::on_start(stable, cx)
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        if node.volatile.is_down {
            return;
        }
        match message {
            Message::Quorum(message) => quorum::on_message(node, from, *message, cx),
            Message::Push(copy) => alone::merge(node, copy, cx),
            Message::Compare(seen) => alone::tell(node, from, seen, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Visit => clients::visit(node, cx),
            Timer::Compare => alone::compare(node, cx),
            Timer::Again => quorum::ask_again(node, cx),
            Timer::Patience(round) => clients::give_up(node, round, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        let writes = match *command {
            Command::Write(value) => Some(value),
            Command::Read => None,
        };
        clients::serve(node, Client::Command(id), writes, cx);
    }
    fn on_customer(node: &mut This<'_>, id: CommandId, writes: Option<u32>, cx: &mut Cx<'_>) {
        clients::serve(node, Client::Command(id), writes.map(i64::from), cx);
    }
}
