//! What service and clients hold, and what they wait for.

use super::message::Message;
use super::{Ephemeral, SERVICE};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{Broken, NodeId, Timers, Transition};

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Stable {
    Service(ServiceDisk),
    Client(ClientDisk),
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    /// Of the service. Clients set their watches again when they reconnect.
    Service(Watches),
    /// Of a client.
    Client(Client),
}

/// Watches: (sequence number of the znode, session to tell when it is gone). Each fires once.
pub type Watches = SortedSet<(u32, u32)>;

/// The service's own state, which a real one replicates.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ServiceDisk {
    /// Sessions by number.
    pub sessions: SortedMap<u32, Session>,
    /// Sessions opened so far.
    pub sessions_opened: u32,
    /// Children of /election by sequence number.
    pub znodes: SortedMap<u32, Znode>,
    /// Znodes created so far: the last sequence number given.
    pub sequence: u32,
    /// The store on which a leader works: what was written last.
    pub value: i64,
    /// Writes that the store took.
    pub writes: u32,
    /// The highest sequence number under which anything was written: the fence.
    pub fence: u32,
}

/// A client's session.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Session {
    /// Whose.
    pub client: NodeId,
    /// The last request that was carried out; older ones that arrive later are not.
    pub last_request: u32,
}

/// A child of /election.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Znode {
    /// It is deleted when this session ends.
    pub session: u32,
    /// The client that created it.
    pub owner: NodeId,
}

/// What a client keeps on disk: nothing about the election.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ClientDisk {
    /// Requests made so far, so that an answer from before a crash does not count as a new one.
    pub requests: u32,
}

/// Where a client is in the recipe.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Phase {
    /// It asks for a session.
    #[default]
    Connecting,
    /// Step 1: it creates its znode.
    Creating,
    /// Step 2: it lists the children.
    Looking,
    /// Step 3: it sets a watch on this znode.
    SettingWatch(u32),
    /// It waits until this znode is gone.
    Waiting(u32),
    /// Its own znode is the lowest.
    Leading,
}

/// A client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Client {
    /// Where it is in the recipe.
    pub phase: Phase,
    /// Its session.
    pub session: Option<u32>,
    /// Sequence number of its znode.
    pub znode: Option<u32>,
    /// Owner of the lowest znode when it last looked.
    pub leader: Option<NodeId>,
    /// Whether it has not heard from the service for so long that its session may be gone.
    pub suspended: bool,
    /// When it asked for its session, by its own clock.
    pub asked_us: i64,
    /// Pings sent in this session.
    pub pings: u32,
    /// The latest ping that was answered.
    pub answered: u32,
}

impl Client {
    /// Whether it thinks it is the leader, and acts on it.
    pub fn leads(&self) -> bool {
        self.phase == Phase::Leading && !self.suspended
    }

    /// The znode that it watches.
    pub fn watches(&self) -> Option<u32> {
        match self.phase {
            Phase::SettingWatch(znode) | Phase::Waiting(znode) => Some(znode),
            _ => None,
        }
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// Client: time for the next ping.
    #[timer("next ping", "ping now")]
    Ping,
    /// Client: a request has not been answered.
    #[timer("retry", "try again now")]
    Retry,
    /// Client: it has not heard from the service for two thirds of the session timeout.
    #[timer("disconnect timeout", "give the connection up")]
    Disconnect,
    /// Service: this session was silent for the session timeout.
    #[timer("session timeout", "let the session expire", first_code = 16)]
    Session(u32),
}

/// What an observer keeps of the store: whether a leader wrote after its successor had.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Writes {
    /// Writes taken so far.
    taken: u32,
    /// The highest sequence number under which one was taken.
    highest: u32,
    /// The first stale write: whose, under which number, after which.
    pub stale: Option<(NodeId, u32, u32)>,
    /// Every stale write: whose, and under which number.
    pub(super) all_stale: Vec<(NodeId, u32)>,
}

impl Writes {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Ephemeral>) {
        let Some((id, Message::Write { znode, .. })) = seen.delivered() else { return };
        let Some(Stable::Service(disk)) = seen.disk(SERVICE) else { return };
        if disk.writes > self.taken && *znode < self.highest {
            self.stale = self.stale.or(Some((id.from, *znode, self.highest)));
            self.all_stale.push((id.from, *znode));
        }
        if disk.writes > self.taken {
            self.highest = self.highest.max(*znode);
        }
        self.taken = disk.writes;
    }

    /// The invariant `no-stale-write`.
    pub fn check(&self) -> Result<(), Broken> {
        match self.stale {
            None => Ok(()),
            Some((client, znode, later)) => Err(Broken {
                nodes: vec![client],
                says: format!(
                    "The store took a write by node {client} under n_{znode}, after one under n_{later}."
                ),
            }),
        }
    }
}
