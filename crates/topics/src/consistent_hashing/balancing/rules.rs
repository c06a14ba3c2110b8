//! The rules of the balancer.

use super::{BALANCER, Cx, Decision, Desk, HOT, Message, Open, Server, Timer, params};
use crate::consistent_hashing::placement::circle::capacity;
use crate::consistent_hashing::placement::{Method, Placement, equal_members};
use engine::sim::NodeId;

/// After this long a request is given up.
const GIVE_UP_US: i64 = 5_000_000;

/// Anywhere between nothing and twice the mean, so that requests come neither evenly nor in crowds.
pub fn wait_for_request(cx: &mut Cx<'_>) {
    let mean_us = 1_000_000 / u64::from(cx.params().count(params::RATE));
    cx.set_timer_between(Timer::Next, 1, 2 * mean_us);
}

impl Desk {
    /// Servers that get requests.
    pub fn members(&self, nodes: u16) -> impl Iterator<Item = NodeId> + '_ {
        (1..nodes).map(NodeId).filter(|node| !self.out.contains(node))
    }

    /// Requests that a server has not answered.
    pub fn held(&self, server: NodeId) -> usize {
        self.open.iter().filter(|open| open.server == server).count()
    }

    /// Sends a request to the server of its key. With bounded loads it goes to the first server from
    /// there on that does not have its share.
    pub fn assign(&mut self, key: u16, cx: &mut Cx<'_>) {
        let now_us = cx.monotonic_us();
        self.open.retain(|open| now_us - open.since_us < GIVE_UP_US);
        self.keep_up(cx);
        let Some(placement) = &self.placement else { return };
        let Some(owner) = placement.owner(key) else { return };
        cx.rule("find the owner");
        cx.rule("send a request");
        let mut to = owner;
        if let Some(circle) =
            placement.circle().filter(|_| params::method(cx.params()) == Method::Bounded)
        {
            let balls = u32::try_from(self.open.len() + 1).unwrap_or(u32::MAX);
            let epsilon_percent = cx.params().count(params::EPSILON);
            let most = capacity(epsilon_percent, balls, placement.members().len());
            let has_room = |node: &NodeId| self.held(*node) < most as usize;
            let walk = circle.walk(circle.first_at(placement.key_hash(key))).map(|spot| spot.node);
            to = walk.into_iter().find(has_room).unwrap_or(owner);
        }
        if to != owner {
            cx.rule("go on to a server with room");
            cx.say(|| format!("Node {owner} has its share of requests, so the one for key {key} goes on to node {to}."));
        }
        let number = self.next;
        self.next += 1;
        self.decision = Some(Decision { key, owner, to });
        self.open.push(Open { number, key, server: to, since_us: now_us });
        if let Some(given) = self.given.get_mut(usize::from(to.0)) {
            given.0 += 1;
            given.1 += u32::from(key == HOT);
        }
        self.sample(now_us, cx.nodes());
        cx.send(to, Message::Request(number, key));
    }

    /// With other settings or members, keys belong elsewhere and the counts start over.
    fn keep_up(&mut self, cx: &Cx<'_>) {
        let rules = params::rules(cx.params());
        let same = |placement: &Placement| {
            *placement.rules() == rules && placement.nodes().eq(self.members(cx.nodes()))
        };
        let is_same =
            self.placement.as_ref().is_some_and(same) && self.settings == cx.params().values();
        if !is_same {
            let members = equal_members(self.members(cx.nodes()));
            self.placement = Some(Placement::new(rules, members));
            self.settings = cx.params().values().to_vec();
            self.given = vec![(0, 0); usize::from(cx.nodes())];
        }
    }

    fn sample(&mut self, now_us: i64, nodes: u16) {
        if self.samples.is_due(now_us) {
            let held = (1..nodes)
                .map(|node| u16::try_from(self.held(NodeId(node))).unwrap_or(u16::MAX))
                .collect();
            self.samples.take(now_us, held);
        }
    }

    pub fn handle_response(
        &mut self,
        from: NodeId,
        number: u32,
        key: u16,
        hit: bool,
        cx: &mut Cx<'_>,
    ) {
        let before = self.open.len();
        self.open.retain(|open| open.number != number);
        if self.open.len() < before {
            self.recent = ((self.recent.0 << 1) | u64::from(hit), self.recent.1.saturating_add(1));
            cx.say(|| format!("Node {from} has answered for key {key}."));
        }
    }
}

impl Server {
    pub fn handle_request(&mut self, number: u32, key: u16, cx: &mut Cx<'_>) {
        cx.rule("wait in the queue");
        self.queue.push((number, key));
        if self.queue.len() == 1 {
            self.serve(cx);
        } else {
            cx.say(|| format!("Request {number} waits, with {} ahead.", self.queue.len() - 1));
        }
    }

    /// Serves the first request of the queue, from the cache or after fetching the key.
    fn serve(&mut self, cx: &mut Cx<'_>) {
        let Some((_, key)) = self.queue.first() else { return };
        cx.rule("look into the cache");
        let is_here = self.cache.contains(key);
        let place = if is_here { "in its cache" } else { "not in its cache, so it fetches it" };
        cx.say(|| format!("Key {key} is {place}."));
        cx.set_timer(Timer::Service, cx.us(if is_here { params::HIT } else { params::MISS }));
    }

    pub fn finish(&mut self, cx: &mut Cx<'_>) {
        if self.queue.is_empty() {
            return;
        }
        let (number, key) = self.queue.remove(0);
        cx.rule("remember the key");
        let before = self.cache.len();
        self.cache.retain(|other| *other != key);
        let hit = self.cache.len() < before;
        self.found = (self.found.0 + u32::from(hit), self.found.1 + u32::from(!hit));
        self.cache.push(key);
        let excess = self.cache.len().saturating_sub(cx.params().count(params::CACHE) as usize);
        self.cache.drain(..excess);
        cx.send(BALANCER, Message::Response(number, key, hit));
        self.serve(cx);
    }
}
