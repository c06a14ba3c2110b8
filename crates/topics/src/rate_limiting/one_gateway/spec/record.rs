//! What an observer writes down of one gateway: who asked when, and what passed. It reads the gateway's
//! clock itself, and never goes back. A search knows that clock too: there it changes when it jumps.

use super::slices::Slices;
use crate::rate_limiting::limits::{Answer, Limit, Limiter, State};
use crate::rate_limiting::one_gateway::{GATEWAY, Gateway, Message, OneGateway, Volatile, params};
use engine::sim::{Broken, Choice, Cluster, NodeId, Transition};
use std::collections::VecDeque;

/// The latest requests that are remembered, of each list.
const KEPT_MAX: usize = 1_000;
/// A client is locked out when it has been refused for this many windows in a row.
const LOCKED_OUT_WINDOWS: i64 = 2;

/// Since the limit last changed.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Record {
    /// The limiter and the limit; `None` before the first request.
    pub rule: Option<(Limiter, Limit)>,
    /// Requests as they arrived: when, and whose.
    pub arrivals: VecDeque<(i64, NodeId)>,
    /// Where the requests before those would have left each limiter, in the order of [`Limiter::ALL`].
    earlier: [States; Limiter::ALL.len()],
    pub accounts: Vec<Account>,
    /// A client that was refused although it had not sent more than it may send in one burst.
    pub blamed: Option<NodeId>,
    /// The latest time that the gateway's clock showed when it acted.
    now_us: i64,
    /// Whether that clock was ever set back.
    pub was_set_back: bool,
    /// Whether it has jumped under this limit, so that the times here give no true durations.
    pub(super) has_jumped: bool,
    /// A bit for each client that was being refused when this round began, until one of its requests
    /// passes. It is 0 between two rounds.
    pub round: u32,
    /// Requests that were already in line when the limit changed. The old limit has let them in.
    inherited: Vec<(NodeId, u32)>,
}

/// What one limiter remembers of each client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct States(Vec<(NodeId, State)>);

impl States {
    fn ask(&mut self, limiter: Limiter, limit: &Limit, (now_us, client): (i64, NodeId)) -> Answer {
        if let Some((_, state)) = self.0.iter_mut().find(|(of, _)| *of == client) {
            return state.ask(now_us, limit);
        }
        let mut state = State::new(limiter, now_us, limit);
        let answer = state.ask(now_us, limit);
        self.0.push((client, state));
        answer
    }
}

/// What became of a client's requests.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Account {
    pub client: NodeId,
    pub slices: Slices,
    /// When requests passed.
    pub passed: VecDeque<i64>,
    /// The most that passed in any window, and when the last of these did.
    pub most: (u32, i64),
    /// Requests that arrived.
    pub arrived: u32,
    /// Those since the client was last silent for two windows, and when the last one came.
    recent: (u32, i64),
    /// When the first was refused since one passed.
    refused_since: Option<i64>,
    /// Whether it was refused for too long.
    pub is_locked_out: bool,
}

/// The client whose request has just reached the gateway.
fn request(seen: &Transition<'_, OneGateway>) -> Option<NodeId> {
    let (id, Message::Request { .. }) = seen.delivered()? else { return None };
    Some(id.from)
}

/// The requests in line, without the one that has just reached the gateway.
fn in_line_before(seen: &Transition<'_, OneGateway>) -> Vec<(NodeId, u32)> {
    let line = gateway(seen).map_or(&[][..], |gateway| &gateway.waiting);
    // A request that gets no immediate response has joined the line.
    let older = line.len().saturating_sub(usize::from(seen.sent().next().is_none()));
    line[..older].iter().map(|waiting| (waiting.client, waiting.number)).collect()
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
        if let Choice::ClockJump { node: GATEWAY, by_us } = seen.step().choice {
            self.was_set_back |= *by_us < 0;
            self.has_jumped = true;
        }
        if seen.sent().any(|(id, _)| id.from == GATEWAY) || request(seen).is_some() {
            self.take_in(seen);
        }
        // Only a client that sends by itself is sure to ask again.
        let asks_again = seen.params().count(params::RATE_PER_MIN) > 0;
        let refused = self.accounts.iter().filter(|one| asks_again && one.refused_since.is_some());
        let refused = refused.map(|account| 1 << account.client.0).sum();
        self.round = if self.round == 0 { refused } else { self.round & refused };
    }

    /// The gateway has got a request, or answered one.
    fn take_in(&mut self, seen: &Transition<'_, OneGateway>) {
        let now_us = self.now_us.max(seen.world().clock_us(GATEWAY));
        self.now_us = now_us;
        if let Some(client) = request(seen) {
            let limit = params::limit(seen.params());
            let rule = Some((params::limiter(seen.params()), limit));
            if rule != self.rule {
                let was_set_back = self.was_set_back;
                let inherited = in_line_before(seen);
                *self = Record { rule, now_us, was_set_back, inherited, ..Record::default() };
            }
            if self.is_full()
                && let Some(oldest) = self.arrivals.pop_front()
            {
                for (limiter, states) in Limiter::ALL.into_iter().zip(&mut self.earlier) {
                    states.ask(limiter, &limit, oldest);
                }
            }
            self.arrivals.push_back((now_us, client));
            let account = self.account(client);
            account.arrived += 1;
            account.slices.at(now_us, limit.window_us).arrived += 1;
            let (count, last_us) = account.recent;
            // A client whose refused requests count may be in debt for any time.
            let is_rested = limit.forgives_refused && now_us - last_us >= 2 * limit.window_us;
            account.recent = (if is_rested { 1 } else { count + 1 }, now_us);
        }
        let Some((_, limit)) = self.rule else { return };
        for (id, message) in seen.sent() {
            match message {
                Message::Passed { number, .. }
                    if request(seen).is_none() && self.inherited.contains(&(id.to, *number)) => {}
                Message::Passed { .. } => self.account(id.to).pass(now_us, &limit),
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
                slices: Slices::default(),
                passed: VecDeque::new(),
                most: (0, 0),
                arrived: 0,
                recent: (0, 0),
                refused_since: None,
                is_locked_out: false,
            });
        }
        &mut self.accounts[place]
    }

    fn refuse(&mut self, client: NodeId, now_us: i64, limit: &Limit) {
        let account = self.account(client);
        account.slices.at(now_us, limit.window_us).refused += 1;
        let since_us = *account.refused_since.get_or_insert(now_us);
        account.is_locked_out |= now_us - since_us >= LOCKED_OUT_WINDOWS * limit.window_us;
        if account.recent.0 <= limit.requests.min(limit.burst) {
            self.blamed = Some(client);
        }
    }

    /// Whether each new request pushes an old one out of `arrivals`.
    pub fn is_full(&self) -> bool {
        self.arrivals.len() >= KEPT_MAX
    }

    /// What a limiter would have made of the requests in `arrivals`, after all earlier ones.
    pub fn replay(&self, limiter: Limiter, limit: &Limit) -> Vec<Answer> {
        let mut states = self.earlier[limiter as usize].clone();
        self.arrivals.iter().map(|arrival| states.ask(limiter, limit, *arrival)).collect()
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
    fn pass(&mut self, at_us: i64, limit: &Limit) {
        let older = self.passed.partition_point(|past| at_us - past >= limit.window_us);
        let count = u32::try_from(self.passed.len() - older + 1).unwrap_or(u32::MAX);
        if count > self.most.0 {
            self.most = (count, at_us);
        }
        if older > 0 && self.passed.len() >= KEPT_MAX {
            self.passed.pop_front();
        }
        self.passed.push_back(at_us);
        self.slices.at(at_us, limit.window_us).passed += 1;
        self.refused_since = None;
    }
}
