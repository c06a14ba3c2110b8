//! Reads that bypass the log: from memory, by read index (§6.4), and under a lease (§6.4.1).
//!
//! A server applies an entry in the step that commits it, so its state machine is never behind a
//! read index, and no read has to remember one.

use super::direct::Waiting;
use super::server::{Server, ServerDisk};
use crate::common::quorum::majority;
use crate::raft_store::message::{Message, Round};
use crate::raft_store::params::{
    self, FROM_THE_QUESTION, LEASE, OWN_TERM_FIRST, Reads, WITHHOLD_VOTES,
};
use crate::raft_store::request::Request;
use crate::raft_store::{CLIENTS, Cx, Timer, servers};
use engine::sim::sorted::SortedMap;
use engine::sim::{NodeId, Outcome, Params};

/// What a leader keeps in order to answer reads. New in each term.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Reader {
    /// The latest round that it has begun.
    pub asked: u32,
    /// The latest round that a majority has confirmed.
    pub confirmed: u32,
    /// When its lease began, by its monotonic clock.
    pub lease_from_us: Option<i64>,
    /// What single followers have confirmed beyond that.
    ahead: SortedMap<NodeId, Confirmation>,
    /// Each client's read that waits, and the first round that began after it arrived.
    pub waiting: [Option<(Request, u32)>; CLIENTS],
    pub direct: Waiting,
}

/// The latest round that a follower has confirmed, and the beginning of the latest lease that it granted.
#[derive(Clone, Copy, PartialEq, Hash, Debug, Default)]
struct Confirmation {
    round: u32,
    lease_from_us: Option<i64>,
}

/// The greatest value that at least `count` of these reach.
fn reached_by<T: Ord + Copy + Default>(count: usize, values: impl Iterator<Item = T>) -> T {
    let mut values = Vec::from_iter(values);
    values.sort_unstable();
    values.len().checked_sub(count).map_or_else(T::default, |place| values[place])
}

impl Reader {
    /// Takes a follower's word. A round or a lease counts once so many `followers` have given theirs
    /// for it, or for a later one.
    fn count(&mut self, follower: NodeId, round: Round, followers: usize) {
        let own = self.ahead.get_or_insert_with(follower, Confirmation::default);
        own.round = own.round.max(round.number);
        own.lease_from_us = own.lease_from_us.max(round.lease_from_us);

        let rounds = self.ahead.values().map(|own| own.round);
        self.confirmed = self.confirmed.max(reached_by(followers, rounds));
        let leases = self.ahead.values().map(|own| own.lease_from_us);
        self.lease_from_us = self.lease_from_us.max(reached_by(followers, leases));

        // Keeping what has counted already would only multiply the states of a search.
        self.ahead
            .retain(|_, own| own.round > self.confirmed || own.lease_from_us > self.lease_from_us);
    }

    /// 0 if there is no lease.
    pub fn lease_left_us(&self, params: &Params, monotonic_us: i64) -> u64 {
        let from_us = self.lease_from_us.filter(|_| Reads::of(params) == Reads::Lease);
        from_us.map_or(0, |from_us| params.us(LEASE).saturating_sub(monotonic_us.abs_diff(from_us)))
    }

    fn needs_no_round(&self, cx: &Cx<'_>) -> bool {
        Reads::of(cx.params()) == Reads::Memory
            || self.lease_left_us(cx.params(), cx.monotonic_us()) > 0
    }
}

pub fn promise(disk: &mut ServerDisk, cx: &mut Cx<'_>) {
    disk.has_promised = true;
    cx.set_timer(Timer::Promise, params::promise_us(cx.params()));
}

impl Server<'_> {
    pub fn begin_read(&mut self, request: Request, cx: &mut Cx<'_>) {
        let reader = &mut self.memory.reader;
        let waiting = &mut reader.waiting[request.session(cx.nodes())];
        // A retry keeps its round. Otherwise a read starves if rounds take longer than retries.
        if waiting.is_none_or(|(known, _)| known != request) {
            *waiting = Some((request, reader.asked + 1));
        }
        self.confirm_and_answer(cx);
    }

    /// Goes on with a read that has just begun to wait.
    pub fn confirm_and_answer(&mut self, cx: &mut Cx<'_>) {
        if !self.memory.reader.needs_no_round(cx) {
            self.ask_for_confirmation(cx);
        }
        self.answer_reads(cx);
    }

    pub fn ask_for_confirmation(&mut self, cx: &mut Cx<'_>) {
        cx.rule("ask whether I still lead");
        self.memory.reader.asked += 1;
        let round = Round {
            term: self.disk.raft.current_term,
            number: self.memory.reader.asked,
            lease_from_us: (Reads::of(cx.params()) == Reads::Lease).then(|| cx.monotonic_us()),
        };
        let servers = servers(cx.nodes());
        for peer in cx.peers().filter(|peer| peer.0 < servers) {
            cx.send(peer, Message::Confirm(round));
        }
    }

    /// A deposed leader gets no answer. It learns of the later term from its next heartbeat.
    pub fn confirm(&mut self, leader: NodeId, round: Round, cx: &mut Cx<'_>) {
        cx.rule("confirm a leader");
        if round.term < self.disk.raft.current_term {
            return cx.say(|| format!("term {} is over, so I confirm nothing", round.term));
        }
        if round.lease_from_us.is_some() {
            promise(self.disk, cx);
        }
        cx.send(leader, Message::Confirmed(round));
    }

    pub fn withholds_vote(&self, cx: &mut Cx<'_>) -> bool {
        let withholds = self.disk.has_promised && cx.on(WITHHOLD_VOTES);
        if withholds {
            cx.rule("keep out of elections");
            cx.say(|| "the lease that I granted may still last, so I vote for nobody".to_owned());
        }
        withholds
    }

    /// The leader needs a majority of the servers, and is one of them itself (§6.4).
    pub fn on_confirmed(&mut self, follower: NodeId, mut round: Round, cx: &mut Cx<'_>) {
        if !self.memory.raft.is_leader() || round.term != self.disk.raft.current_term {
            return;
        }
        cx.rule("count a confirmation");
        let reader = &mut self.memory.reader;
        if !cx.on(FROM_THE_QUESTION) {
            round.number = reader.asked;
            round.lease_from_us = round.lease_from_us.and(Some(cx.monotonic_us()));
        }
        reader.count(follower, round, usize::from(majority(servers(cx.nodes())) - 1));
        self.answer_reads(cx);
    }

    pub fn answer_reads(&mut self, cx: &mut Cx<'_>) {
        let committed_term = self.disk.raft.log.term_at(self.memory.raft.commit_index);
        if committed_term != Some(self.disk.raft.current_term) && cx.on(OWN_TERM_FIRST) {
            return;
        }
        let reader = &mut self.memory.reader;
        let confirmed = if reader.needs_no_round(cx) { u32::MAX } else { reader.confirmed };
        for waiting in &mut reader.waiting {
            if let Some((request, _)) = waiting.take_if(|(_, round)| *round <= confirmed) {
                cx.rule("answer a read");
                let value = self.memory.machine.digit(request.command.key);
                cx.send(request.client, Message::Answer(request, value));
            }
        }
        while let Some((id, key, _)) = reader.direct.reads.pop_if(|(.., round)| *round <= confirmed)
        {
            cx.rule("answer a read");
            cx.reply(id, Outcome::Done(self.memory.machine.values[key].into()));
        }
    }
}
