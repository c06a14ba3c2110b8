//! The protocol that every lock of this lesson is: keepers of the lock, a storage, and clients that
//! do a job. A [`Lock`] supplies how it is kept, and how a client gets it and gives it back.
//!
//! ```text
//!   nodes 0 .. keepers    keepers of the lock    Disk::Keeper     Memory::Keeper
//!   node keepers          the storage            Disk::Storage    Memory::Storage
//!   all others            clients                Disk::Client     Memory::Client
//! ```

use super::job::{self, Client, Command, Job, JobTimer};
use super::storage::{Fencing, History, Request, Storage, StoreMessage};
use super::token_params::{FENCE, FENCE_READS};
use engine::sim::protocol::Data;
use engine::sim::{
    CommandId, Context, Env, MessageKind, Messages, Node, NodeId, Outcome, ParamSpec, Protocol,
    Timers,
};
use std::cmp::Ordering;
use std::marker::PhantomData;

pub type Cx<'a, L> = Context<'a, Locked<L>>;

/// What is a lock's own.
pub trait Lock: Sized + 'static {
    /// What a keeper has on disk.
    type Disk: Data + Default;
    /// What it has in memory.
    type Memory: Data;
    /// What a client remembers of its lock, besides its job.
    type Asking: Data + Default;
    /// Between clients and keepers. Its kinds begin with those of the storage.
    type Message: Messages;
    /// What nodes wait for, the steps of a job included.
    type Timer: Timers + From<JobTimer>;
    /// What an observer keeps of the keepers.
    type Ghost: Data + Default;

    /// They begin with [`job::PARAMS`], or with [`super::token_params::PARAMS`].
    const PARAMS: &'static [ParamSpec];
    /// See [`Protocol::EVENTS_VERSION`].
    const EVENTS_VERSION: u16;
    /// Whether it hands out tokens, by which the storage can refuse a late client.
    const TOKENS: bool;
    /// Whether a client times its lock on the monotonic clock, and not by the time of day.
    const MONOTONIC: bool;

    /// How many keepers a cluster of this many nodes has.
    fn keepers(nodes: u16) -> u16;

    /// A keeper starts for the first time.
    fn start(disk: &mut Self::Disk, cx: &mut Cx<'_, Self>) -> Self::Memory;
    /// It starts after a crash.
    fn restart(disk: &mut Self::Disk, cx: &mut Cx<'_, Self>) -> Self::Memory {
        Self::start(disk, cx)
    }
    /// It gets a message from a client, or from another keeper.
    fn on_message(
        disk: &mut Self::Disk,
        memory: &mut Self::Memory,
        from: NodeId,
        message: &Self::Message,
        cx: &mut Cx<'_, Self>,
    );
    /// Its timer fires.
    fn on_timer(
        disk: &mut Self::Disk,
        memory: &mut Self::Memory,
        timer: Self::Timer,
        cx: &mut Cx<'_, Self>,
    );

    /// A client asks for the lock.
    fn acquire(client: &mut Client<'_, Self>, cx: &mut Cx<'_, Self>);
    /// It asks again: no answer came, or the lock was taken. This is a new attempt, so that an old
    /// answer does not count for it.
    fn acquire_again(client: &mut Client<'_, Self>, cx: &mut Cx<'_, Self>) {
        *client.request += 1;
        Self::acquire(client, cx);
    }
    /// It gives the lock back.
    fn release(client: &mut Client<'_, Self>, cx: &mut Cx<'_, Self>);
    /// It gets a message from a keeper.
    fn on_answer(
        client: &mut Client<'_, Self>,
        from: NodeId,
        message: &Self::Message,
        cx: &mut Cx<'_, Self>,
    );
    /// Its timer fires.
    fn on_client_timer(client: &mut Client<'_, Self>, timer: Self::Timer, cx: &mut Cx<'_, Self>);

    /// The [timers](Protocol::wanted_timers) of a keeper that a setting can switch off.
    fn keeper_timers(_disk: &Self::Disk, _cx: &mut Cx<'_, Self>) {}
    /// Those of a client that has the lock.
    fn holder_timers(_cx: &mut Cx<'_, Self>) {}
}

/// The protocol.
pub struct Locked<L>(PhantomData<L>);

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Disk<K> {
    Keeper(K),
    Storage(Storage),
    /// A client's count of attempts to get the lock.
    Client(Request),
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Memory<K, C> {
    Keeper(K),
    Storage,
    /// A client's job, and what else it remembers of its lock.
    Client(Job, C),
}

impl<K> Disk<K> {
    pub fn keeper(&self) -> Option<&K> {
        if let Disk::Keeper(keeper) = self { Some(keeper) } else { None }
    }
    pub fn storage(&self) -> Option<&Storage> {
        if let Disk::Storage(storage) = self { Some(storage) } else { None }
    }
}

impl<K, C> Memory<K, C> {
    pub fn keeper(&self) -> Option<&K> {
        if let Memory::Keeper(keeper) = self { Some(keeper) } else { None }
    }
    pub fn client(&self) -> Option<(&Job, &C)> {
        if let Memory::Client(job, asking) = self { Some((job, asking)) } else { None }
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message<M> {
    /// To or from the storage.
    Store(StoreMessage),
    /// Between clients and keepers.
    Lock(M),
}

impl<M> From<StoreMessage> for Message<M> {
    fn from(message: StoreMessage) -> Self {
        Message::Store(message)
    }
}

impl<M: Messages> From<M> for Message<M> {
    fn from(message: M) -> Self {
        Message::Lock(message)
    }
}

impl<M: Messages> Messages for Message<M> {
    const KINDS: &'static [MessageKind] = M::KINDS;

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Store(message) => message.kind(),
            Message::Lock(message) => message.kind(),
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Store(message) => message.describe(),
            Message::Lock(message) => message.describe(),
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Store(message) => message.label(),
            Self::Lock(message) => message.label(),
        }
    }
}

/// What an observer keeps.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Ghost<G> {
    /// What became of the storage's writes.
    pub history: History,
    /// What is the lock's own.
    pub lock: G,
    /// The clients that the latest cut kept from a keeper or the storage, even if it has healed.
    pub cut_off: Vec<NodeId>,
}

/// The storage's place in a cluster of this many nodes.
pub fn storage_at<L: Lock>(nodes: u16) -> NodeId {
    NodeId(L::keepers(nodes))
}

impl<L: Lock> Protocol for Locked<L> {
    type Stable = Disk<L::Disk>;
    type Volatile = Memory<L::Memory, L::Asking>;
    type Message = Message<L::Message>;
    type Timer = L::Timer;
    type Command = Command;
    type Ghost = Ghost<L::Ghost>;

    const PARAMS: &'static [ParamSpec] = L::PARAMS;
    const EVENTS_VERSION: u16 = L::EVENTS_VERSION;

    fn blank_disk(env: &Env<'_>) -> Self::Stable {
        match env.me.cmp(&storage_at::<L>(env.nodes)) {
            Ordering::Less => Disk::Keeper(L::Disk::default()),
            Ordering::Equal => Disk::Storage(Storage::default()),
            Ordering::Greater => Disk::Client(0),
        }
    }
    fn on_start(stable: &mut Self::Stable, cx: &mut Cx<'_, L>) -> Self::Volatile {
        match stable {
            Disk::Keeper(disk) => Memory::Keeper(L::start(disk, cx)),
            Disk::Storage(_) => Memory::Storage,
            Disk::Client(request) => {
                // Its count of turns is lost, and no number of an earlier turn may be used again.
                if job::may_have_run(cx) {
                    *request = cx.random_u32() / 4;
                }
                Memory::Client(job::start(cx), L::Asking::default())
            }
        }
    }
    fn on_restart(stable: &mut Self::Stable, cx: &mut Cx<'_, L>) -> Self::Volatile {
        match stable {
            Disk::Keeper(disk) => Memory::Keeper(L::restart(disk, cx)),
            Disk::Storage(_) => Memory::Storage,
            Disk::Client(_) => Memory::Client(job::start(cx), L::Asking::default()),
        }
    }
    fn on_message(
        node: &mut Node<'_, Self>,
        from: NodeId,
        message: &Self::Message,
        cx: &mut Cx<'_, L>,
    ) {
        match (&mut *node.stable, &mut *node.volatile, message) {
            (Disk::Keeper(disk), Memory::Keeper(memory), Message::Lock(message)) => {
                L::on_message(disk, memory, from, message, cx);
            }
            (Disk::Storage(storage), _, Message::Store(message)) => {
                serve(storage, from, message, cx);
            }
            (Disk::Client(request), Memory::Client(job, asking), message) => {
                let mut client = Client { request, job, asking };
                match message {
                    Message::Store(message) => client.on_stored(message, cx),
                    Message::Lock(message) => L::on_answer(&mut client, from, message, cx),
                }
            }
            _ => {}
        }
    }
    fn wanted_timers(stable: &Self::Stable, volatile: &Self::Volatile, cx: &mut Cx<'_, L>) {
        match (stable, volatile) {
            (Disk::Keeper(disk), _) => L::keeper_timers(disk, cx),
            (_, Memory::Client(job, _)) if job.phase == job::Phase::Idle => job::come_back(cx),
            (_, Memory::Client(job, _)) if job.has_lock() => L::holder_timers(cx),
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: L::Timer, cx: &mut Cx<'_, L>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Disk::Keeper(disk), Memory::Keeper(memory)) => L::on_timer(disk, memory, timer, cx),
            (Disk::Client(request), Memory::Client(job, asking)) => {
                L::on_client_timer(&mut Client { request, job, asking }, timer, cx);
            }
            _ => {}
        }
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, command: &Command, cx: &mut Cx<'_, L>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Disk::Client(request), Memory::Client(job, asking)) => {
                Client { request, job, asking }.on_command(id, *command, cx);
            }
            _ => cx.reply(id, Outcome::Refused("this node is not a lock client")),
        }
    }
}

/// The storage answers a client.
fn serve<L: Lock>(storage: &mut Storage, from: NodeId, message: &StoreMessage, cx: &mut Cx<'_, L>) {
    let fencing =
        Fencing { writes: L::TOKENS && cx.on(FENCE), reads: L::TOKENS && cx.on(FENCE_READS) };
    let fence = storage.fence;
    let Some(answer) = storage.answer(from, message, fencing) else { return };
    cx.rule("check the token");
    match (message, answer) {
        (StoreMessage::Write { value, .. }, StoreMessage::Written { .. }) => {
            cx.say(|| format!("It takes {value} from node {from}."));
        }
        (
            StoreMessage::Write { token, .. } | StoreMessage::Read { token, .. },
            StoreMessage::Stale { .. },
        ) => {
            cx.say(|| {
                format!("It refuses node {from}: its token is {token}, and it has seen {fence}.")
            });
        }
        _ => {}
    }
    cx.send(from, answer);
}
