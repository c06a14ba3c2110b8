//! Raft as its paper has it: Ongaro & Ousterhout, "In Search of an Understandable Consensus
//! Algorithm", extended version, 2014. Pre-vote and the leader's quorum check are from Ongaro's
//! thesis, 2014 (§9.6, §6.2).
//!
//! One function a rule, named as the paper names it, the paper's sentence above it. Left out:
//! snapshots in chunks. Here all nodes are members; `raft_log` runs the same rules and changes them.
//!
//! - [`log`], [`state`], [`members`], [`message`], [`params`]: what there is.
//! - [`rules`]: what happens.
//! - [`spec`], [`show`]: what an observer sees.

pub(super) mod export;
pub(crate) mod log;
pub(crate) mod members;
pub(crate) mod message;
pub(crate) mod params;
pub(crate) mod rules;
pub(crate) mod show;
pub(crate) mod spec;
pub(crate) mod state;

use engine::sim::{CommandId, Context, Env, Node, NodeId, Observe, ParamSpec, Protocol, Timers};
pub(crate) use log::{Index, Term};
pub use log::{Log, Op};
use members::Members;
use message::Message;
pub use params::Command;
use params::VOTES_PERSISTED;
pub(crate) use params::{CHECK_QUORUM, NOOP_ON_ELECTION, election_timeout_us};
pub(crate) use rules::election::{become_follower, reset_election_timer};
use rules::replication;
use spec::invariants;
use state::{Stable, Volatile};

type Cx<'a> = Context<'a, Raft>;
type This<'a> = Server<'a>;

/// The protocol.
pub struct Raft;

/// A node as the rules see it.
pub(crate) struct Server<'a> {
    pub stable: &'a mut Stable,
    pub volatile: &'a mut Volatile,
    /// Whose votes and copies it counts.
    pub members: Members,
}

impl<'a> Server<'a> {
    fn among_all(node: &'a mut Node<'_, Raft>, cx: &Cx<'_>) -> Self {
        Server { stable: node.stable, volatile: node.volatile, members: Members::all(cx.nodes()) }
    }
}

/// A protocol whose nodes have Raft's state, so that Raft's invariants and facts can judge it.
pub(crate) trait RunsRaft:
    Observe<Stable = Stable, Volatile = Volatile, Ghost = invariants::Ghost>
{
    fn raft_message(message: &Self::Message) -> &Message;
}

impl RunsRaft for Raft {
    fn raft_message(message: &Message) -> &Message {
        message
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// Followers and candidates: no leader was heard from, so stand for election.
    #[timer("election timeout", "time out now")]
    Election,
    /// Leaders: time to send again.
    #[timer("heartbeat", "send heartbeats now")]
    Heartbeat,
    /// With pre-vote: the leader was heard from so long ago that pre-votes may be granted.
    #[timer("leader lease", "forget the leader now")]
    LeaderLease,
    /// Leaders, with check-quorum: time to see who has answered.
    #[timer("quorum check", "check the quorum now")]
    QuorumCheck,
}

impl Protocol for Raft {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = invariants::Ghost;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 8;

    /// A reply carries its sender's term, which may have risen by then.
    fn may_matter_later(
        message: &Message,
        _: Option<&Self::Volatile>,
        _: &engine::sim::Params,
    ) -> bool {
        matches!(
            message,
            Message::RequestVote { .. }
                | Message::AppendEntries { .. }
                | Message::InstallSnapshot { .. }
                | Message::PreVote { .. }
        )
    }

    fn blank_disk(env: &Env<'_>) -> Stable {
        let (current_term, entries) = params::on_disk_at_start(env.params, env.me.index());
        Stable { current_term, voted_for: None, log: Log::of(entries) }
    }
    fn wiped_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        rules::wake(stable, cx)
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if let (Some(candidate), false) = (stable.voted_for, cx.on(VOTES_PERSISTED)) {
            stable.voted_for = None;
            let term = stable.current_term;
            cx.say(|| format!("I no longer know that I voted for node {candidate} in term {term}"));
        }
        rules::wake(stable, cx)
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        rules::handle_message(&mut Server::among_all(node, cx), from, message, cx);
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        rules::handle_timer(&mut Server::among_all(node, cx), timer, cx);
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        replication::handle_command(&mut Server::among_all(node, cx), id, *command, cx);
    }
    fn on_customer(node: &mut Node<'_, Self>, id: CommandId, writes: Option<u32>, cx: &mut Cx<'_>) {
        Self::on_command(node, id, &writes.map_or(Command::Read, Command::Write), cx);
    }
}
