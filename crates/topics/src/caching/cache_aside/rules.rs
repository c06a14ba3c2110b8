//! The rules, one function each: those of a server, of the cache, and of the database.

use super::params::{AWAIT_DELETE, Command, LEASES, LIFETIME, TRAFFIC, WRITE_FIRST};
use super::{
    Cache, Change, Cx, Lease, Message, PRICE_STEP, Price, Read, RequestId, Server, Stable, This,
    Timer, Volatile,
};
use crate::caching::{CACHE, DATABASE};
use engine::sim::{CommandId, NodeId, Outcome};

/// How long a server waits before it repeats a step of a change.
const PATIENCE_US: i64 = 500_000;
const SECOND_US: u64 = 1_000_000;

pub fn handle_command(node: &mut This<'_>, client: CommandId, command: Command, cx: &mut Cx<'_>) {
    let Volatile::Server(server) = node.volatile else {
        return cx.reply(client, Outcome::Refused("Send this request to one of the servers."));
    };

    node.stable.serial += 1;
    let request = node.stable.serial;
    match command {
        Command::Read => server.ask_cache(request, Some(client), cx),
        Command::Raise => {
            let change = Change { client, written: None, is_deleted: false, due_us: 0 };
            server.changes.insert(request, change);
            server.continue_change(request, cx);
        }
    }
}

/// The other customers come to the last server, at even intervals.
pub fn await_customer(cx: &mut Cx<'_>) {
    if cx.me().0 + 1 == cx.nodes()
        && let Some(interval_us) = SECOND_US.checked_div(cx.params().count(TRAFFIC).into())
    {
        cx.set_timer(Timer::Customer, interval_us);
    }
}

impl Server {
    pub(super) fn take_customer(&mut self, disk: &mut Stable, cx: &mut Cx<'_>) {
        disk.serial += 1;
        self.ask_cache(disk.serial, None, cx);
        await_customer(cx);
    }

    pub(super) fn receive(&mut self, message: Message, cx: &mut Cx<'_>) {
        match message {
            Message::Hit { request, price } => self.answer(request, price, cx),
            Message::Miss { request, lease } => self.ask_database(request, lease, cx),
            Message::Row { request, price } => self.refill(request, price, cx),
            Message::Updated { request, price } => {
                let Some(change) = self.changes.get_mut(&request) else { return };
                change.written = Some(price);
                self.continue_change(request, cx);
            }
            Message::Deleted { request } => {
                let Some(change) = self.changes.get_mut(&request) else { return };
                change.is_deleted = true;
                self.continue_change(request, cx);
            }
            _ => {}
        }
    }

    fn ask_cache(&mut self, request: RequestId, client: Option<CommandId>, cx: &mut Cx<'_>) {
        cx.rule("ask the cache");
        self.reads.insert(request, Read { client, has_missed: false, lease: None });
        cx.send(CACHE, Message::Get { request });
    }

    /// Only the first miss counts. A duplicate may bring a lease that was granted after the query.
    fn ask_database(&mut self, request: RequestId, lease: Option<Lease>, cx: &mut Cx<'_>) {
        let Some(read) = self.reads.get_mut(&request).filter(|read| !read.has_missed) else {
            return;
        };

        cx.rule("ask the database");
        read.has_missed = true;
        read.lease = lease;
        cx.send(DATABASE, Message::Query { request });
    }

    fn refill(&mut self, request: RequestId, price: Price, cx: &mut Cx<'_>) {
        let Some(read) = self.reads.get(&request) else { return };
        cx.rule("refill");
        cx.send(CACHE, Message::Set { price, lease: read.lease });
        self.answer(request, price, cx);
    }

    fn answer(&mut self, request: RequestId, price: Price, cx: &mut Cx<'_>) {
        let Some(read) = self.reads.remove(&request) else { return };
        cx.rule("answer");
        self.shown = Some((request, price));
        if let Some(client) = read.client {
            cx.reply(client, Outcome::Done(price.into()));
        }
    }

    /// Takes the first step that the change still lacks.
    fn continue_change(&mut self, request: RequestId, cx: &mut Cx<'_>) {
        let Some(change) = self.changes.get_mut(&request) else { return };
        cx.rule("change the price");
        change.due_us = cx.monotonic_us() + PATIENCE_US;

        let may_delete = change.written.is_some() || !cx.on(WRITE_FIRST);
        if may_delete && !change.is_deleted {
            cx.send(CACHE, Message::Delete { request });
            if cx.on(AWAIT_DELETE) {
                return self.await_answers(cx);
            }
            change.is_deleted = true;
        }

        let Some(price) = change.written else {
            cx.send(DATABASE, Message::Update { request });
            return self.await_answers(cx);
        };

        cx.reply(change.client, Outcome::Done(price.into()));
        self.confirmed = Some(price);
        self.changes.remove(&request);
        self.await_answers(cx);
    }

    fn first_due_us(&self) -> Option<i64> {
        self.changes.values().map(|change| change.due_us).min()
    }

    /// The timer follows the earliest deadline, so no change postpones another's retry.
    fn await_answers(&self, cx: &mut Cx<'_>) {
        let Some(due_us) = self.first_due_us() else { return cx.cancel_timer(Timer::Retry) };
        cx.set_timer(Timer::Retry, u64::try_from(due_us - cx.monotonic_us()).unwrap_or(0));
    }

    /// This doesn't read the clock, because a reader or a search may fire the timer early.
    pub(super) fn try_again(&mut self, cx: &mut Cx<'_>) {
        cx.rule("try again");
        let first_us = self.first_due_us();
        let due = self.changes.iter().filter(|(_, change)| Some(change.due_us) == first_us);
        for request in Vec::from_iter(due.map(|(request, _)| *request)) {
            self.continue_change(request, cx);
        }
    }
}

impl Cache {
    pub(super) fn receive(
        &mut self,
        disk: &mut Stable,
        from: NodeId,
        message: Message,
        cx: &mut Cx<'_>,
    ) {
        match message {
            Message::Get { request } => self.get(disk, from, request, cx),
            Message::Set { price, lease } => self.set(price, lease, cx),
            Message::Delete { request } => self.delete(from, request, cx),
            _ => {}
        }
    }

    /// Readers that miss while a lease is valid share it.
    fn get(&mut self, disk: &mut Stable, from: NodeId, request: RequestId, cx: &mut Cx<'_>) {
        cx.rule("get");
        if let Some(price) = self.price {
            return cx.send(from, Message::Hit { request, price });
        }

        if cx.on(LEASES) && self.lease.is_none() {
            disk.serial += 1;
            self.lease = Some(disk.serial);
        }
        cx.send(from, Message::Miss { request, lease: self.lease });
    }

    fn set(&mut self, price: Price, lease: Option<Lease>, cx: &mut Cx<'_>) {
        cx.rule("set");
        if cx.on(LEASES) && !self.honors(lease) {
            return cx.say(|| format!("I refuse ${price}: it has no valid lease."));
        }

        self.price = Some(price);
        self.lease = None;
        match cx.us(LIFETIME) {
            0 => cx.cancel_timer(Timer::Expiry),
            lifetime_us => cx.set_timer(Timer::Expiry, lifetime_us),
        }
    }

    pub(super) fn honors(&self, lease: Option<Lease>) -> bool {
        lease.is_some() && lease == self.lease
    }

    fn delete(&mut self, from: NodeId, request: RequestId, cx: &mut Cx<'_>) {
        cx.rule("delete");
        self.price = None;
        self.lease = None;
        cx.cancel_timer(Timer::Expiry);
        cx.send(from, Message::Deleted { request });
    }

    pub(super) fn expire(&mut self, cx: &mut Cx<'_>) {
        cx.rule("expire");
        self.price = None;
    }
}

pub fn serve_from_disk(disk: &mut Stable, from: NodeId, message: Message, cx: &mut Cx<'_>) {
    cx.rule("query or update");
    match message {
        Message::Query { request } => cx.send(from, Message::Row { request, price: disk.price }),
        Message::Update { request } => {
            let price = disk.updates.get(&(from, request)).copied();
            if price.is_none() {
                disk.price += PRICE_STEP;
                disk.updates.insert((from, request), disk.price);
            }
            cx.send(from, Message::Updated { request, price: price.unwrap_or(disk.price) });
        }
        _ => {}
    }
}
