//! What an observer writes down of one gateway: who asked when, and what passed. All times are the
//! gateway's, which a search knows too: there they change when a clock jumps.

use super::{GATEWAY, Gateway, Message, OneGateway, Volatile};
use crate::rate_limiting::limits::{Limit, Limiter};
use engine::sim::{Broken, Cluster, NodeId, Transition};
use std::collections::VecDeque;

/// The latest requests that are remembered, of each list.
const KEPT_MAX: usize = 1_000;
/// A client is locked out when it has been refused for this many windows in a row.
const LOCKED_OUT_WINDOWS: i64 = 2;

/// Since the gateway began to count: it starts over after a crash, and when its limit changes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Record {
    /// The limiter and the limit; `None` before the first request.
    pub rule: Option<(Limiter, Limit)>,
    /// Requests as they arrived: when, and whose.
    pub arrivals: VecDeque<(i64, NodeId)>,
    pub accounts: Vec<Account>,
    /// A client that was refused although it had not sent more than it may send at once.
    pub blamed: Option<NodeId>,
}

/// What became of a client's requests.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Account {
    pub client: NodeId,
    /// When requests passed.
    pub passed: VecDeque<i64>,
    /// The most that passed in any window, and when the last of these did.
    pub most: (u32, i64),
    /// Requests that arrived.
    pub arrived: u32,
    /// When the first was refused since one passed.
    refused_since: Option<i64>,
    /// Whether it was refused for too long.
    pub is_locked_out: bool,
}

fn remember<T>(list: &mut VecDeque<T>, item: T) {
    if list.len() >= KEPT_MAX {
        list.pop_front();
    }
    list.push_back(item);
}

/// The gateway's memory, while it is up.
pub fn gateway<'a>(cluster: &Cluster<'a, OneGateway>) -> Option<&'a Gateway> {
    match cluster.memory(GATEWAY)? {
        Volatile::Gateway(gateway) => Some(gateway),
        Volatile::Client(_) => None,
    }
}

impl Record {
    pub fn observe(&mut self, seen: &Transition<'_, OneGateway>) {
        let Some(&Gateway { now_us, rule, .. }) = gateway(seen) else { return };
        if rule != self.rule {
            *self = Record { rule, ..Record::default() };
        }
        let Some((_, limit)) = rule else { return };
        if let Some((id, Message::Request { .. })) = seen.delivered() {
            remember(&mut self.arrivals, (now_us, id.from));
            self.account(id.from).arrived += 1;
        }
        for (id, message) in seen.sent() {
            match message {
                Message::Passed { at_us, .. } => self.account(id.to).pass(*at_us, &limit),
                Message::Refused { .. } => self.refuse(id.to, now_us, &limit),
                Message::Request { .. } => {}
            }
        }
    }

    fn account(&mut self, client: NodeId) -> &mut Account {
        let known = self.accounts.iter().position(|account| account.client == client);
        let place = known.unwrap_or(self.accounts.len());
        if known.is_none() {
            self.accounts.push(Account {
                client,
                passed: VecDeque::new(),
                most: (0, 0),
                arrived: 0,
                refused_since: None,
                is_locked_out: false,
            });
        }
        &mut self.accounts[place]
    }

    fn refuse(&mut self, client: NodeId, now_us: i64, limit: &Limit) {
        let account = self.account(client);
        let since_us = *account.refused_since.get_or_insert(now_us);
        account.is_locked_out |= now_us - since_us >= LOCKED_OUT_WINDOWS * limit.window_us;
        if account.arrived <= limit.requests.min(limit.burst) {
            self.blamed = Some(client);
        }
    }

    /// The client with the fullest window.
    pub fn busiest(&self) -> Option<&Account> {
        self.accounts.iter().max_by_key(|account| (account.most.0, account.arrived))
    }

    /// Whether no window of any client is fuller than the theory of its limiter says.
    pub fn keeps_bound(&self) -> Result<(), Broken> {
        let Some((limiter, limit)) = self.rule else { return Ok(()) };
        let bound = limiter.most_in_window(&limit);
        match self.accounts.iter().find(|account| account.most.0 > bound) {
            None => Ok(()),
            Some(Account { client, most: (most, _), .. }) => Err(Broken {
                nodes: vec![GATEWAY, *client],
                says: format!(
                    "{most} requests by node {client} passed in one window. A {} lets through at most {bound}.",
                    limiter.name()
                ),
            }),
        }
    }
}

impl Account {
    /// A request passes. Time may have been turned back, so it is the last of one window and the first of
    /// another.
    fn pass(&mut self, at_us: i64, limit: &Limit) {
        let near = |sign: i64| {
            let is_near = |past: &&i64| (0..limit.window_us).contains(&((at_us - **past) * sign));
            self.passed.iter().filter(is_near).count()
        };
        let count = u32::try_from(near(1).max(near(-1)) + 1).unwrap_or(u32::MAX);
        if count > self.most.0 {
            self.most = (count, at_us);
        }
        remember(&mut self.passed, at_us);
        self.refused_since = None;
    }
}
