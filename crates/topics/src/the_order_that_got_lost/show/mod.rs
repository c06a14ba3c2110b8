//! What the shop shows: its nodes, and the tables that hold the evidence.

mod scene;

use super::message::{Action, Answer, Event, Message};
use super::params::{CAUSAL_DELIVERY, PARAMS, READ_YOUR_WRITES};
use super::prices::{Waits, chosen, of};
use super::rules::checkout::Step;
use super::rules::coupons;
use super::rules::customers::Visit;
use super::rules::replica::Record;
use super::rules::service::render_us;
use super::rules::warehouse::Parcel;
use super::spec::{self, Complaint, Nodes};
use super::{
    ACCOUNTS_KEPT, Account, CRAWLER, CUSTOMERS, GATEWAY, REPLICAS, SERVICES, Shop, Stable, Timer,
    Volatile, WAREHOUSE, zone,
};
use crate::common::scene::recent;
use crate::common::text::whole_ms;
use engine::sim::scene::{Gauge, Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Choice, EventMark, Exhibit, Fact, Figure, Invariant, Item,
    ItemKind, Items, Layout, Ledger, LedgerRow, Liveness, NodeId, NodeView, Observation, Observe,
    Params, PlainName, Role, Switch, Tone, Trace, Tuning, capital, list,
};
use std::ops::Range;

/// Rows in the table of customers.
const VISITS_SHOWN: usize = 6;

const REQUEST: ItemKind = ItemKind::new(
    "request",
    "requests",
    "Labeled with its customer's number, or C for the crawler.",
);

fn requests(accounts: Vec<Account>) -> Vec<Items> {
    vec![Items::new(&REQUEST, accounts, |account| match account {
        CRAWLER => Item::new("C", Tone::Neutral),
        _ => Item::new(account, Tone::Candidate),
    })]
}

impl Observe for Shop {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const FACTS: &'static [Fact<Self>] = spec::FACTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const ITEMS: &'static [ItemKind] = &[REQUEST];
    const MARKS: &'static str = "A mark shows what a replica writes, which event reaches the queue, or what a safeguard does.";

    fn gauges(nodes: &Nodes<'_>, _: &Self::Ghost) -> Vec<Gauge> {
        spec::gauges(nodes)
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().has_knobs(true)
    }
    fn scene(nodes: &Nodes<'_>, _: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        scene::scene(nodes)
    }
    fn layout(_: u16, _: &Params) -> Layout {
        let tiers = Layout::columns([0..1, 1..2, 2..4, 4..6, 6..7]).with_talk_among(4..6);
        // Five columns would leave no room for messages, so the customers stand above the gateway.
        Layout { shape: Layout::columns([0..2, 2..4, 4..6, 6..7]).shape, ..tiers }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("crowd", Figure::Person).titled("Customers"),
            Actor::the("gateway", Figure::Gateway),
            Actor::numbered("service", Figure::Server),
            Actor::numbered("replica", Figure::Database),
            Actor::the("queue", Figure::Log),
        ];
        Cast::new(CAST).times(2, 2).times(3, 2)
    }
    fn clients(_: u16) -> Range<u16> {
        0..1
    }
    fn holds(nodes: &Nodes<'_>, node: NodeId) -> Vec<Items> {
        let Some(Volatile { service, coupons, .. }) = nodes.memory(node) else { return Vec::new() };
        let held = service
            .pages
            .iter()
            .chain(service.calls.values().map(|call| &call.request))
            .chain(coupons.requests());
        requests(held.map(|request| request.id.account).collect())
    }
    fn carries(message: &Message) -> Vec<Items> {
        match message {
            Message::Request(request) => requests(vec![request.id.account]),
            Message::Event(Event::Placed(account) | Event::Canceled(account)) => {
                requests(vec![*account])
            }
            _ => Vec::new(),
        }
    }
    fn mark(seen: &Observation<'_, Self>) -> Option<EventMark> {
        if let Some(mark) = safeguard(seen) {
            return Some(mark);
        }
        match seen.delivered()?.1 {
            Message::Event(Event::Placed(account)) => {
                Some(EventMark::new(format!("order {account}")))
            }
            Message::Event(Event::Canceled(account)) => {
                Some(EventMark::new(format!("cancel {account}")))
            }
            Message::Copy(..) => Some(EventMark::new("second copy")),
            Message::Coupon(_, coupons::Step::Write(_, balance)) => {
                Some(EventMark::new(balance.text()))
            }
            Message::Checkout(_, Step::Decision(true)) => Some(EventMark::new("commit")),
            _ => seen.sent().find_map(|(_, message)| match message {
                Message::Replicate(_, record) => Some(EventMark::new(record.text())),
                _ => None,
            }),
        }
    }
    fn is_vital(_: &Nodes<'_>, node: NodeId) -> bool {
        node == GATEWAY
    }
    fn role(_: &Stable, memory: &Volatile) -> Role {
        match memory.node {
            CUSTOMERS => Role::client("shopping", "C", Tone::Neutral),
            GATEWAY => Role::member("routing", "G", Tone::Neutral),
            WAREHOUSE => Role::member("shipping", "Q", Tone::Neutral),
            node if SERVICES.contains(&node) => Role::member("serving", "S", Tone::Neutral),
            _ => Role::member("storing", "R", Tone::Follower),
        }
    }
    const PLAIN_NAMES: &'static [PlainName] =
        &[("open", Some("open requests, by service")), ("pings", Some("open pings, by service"))];
    fn view(nodes: &Nodes<'_>, node: NodeId) -> NodeView {
        let view = NodeView::default();
        let Some(disk) = nodes.disk(node) else { return view };
        match (node, nodes.memory(node)) {
            (CUSTOMERS, _) => view
                .disk("visits", disk.customers.count, "Customers so far.")
                .countdown(Timer::Arrival),
            (WAREHOUSE, _) => {
                let older = disk.parcels.len().saturating_sub(ACCOUNTS_KEPT as usize);
                let orders = disk.parcels.iter().skip(older).filter(|(_, parcel)| parcel.ships);
                view.disk(
                    "packing list",
                    list(orders.map(|(account, _)| account), "empty"),
                    "Recent orders that will ship.",
                )
            }
            _ if REPLICAS.contains(&node) => view.disk(
                "outbox",
                disk.replica.outbox.len(),
                "Events that the queue hasn't acknowledged.",
            ),
            (GATEWAY, Some(Volatile { gateway, .. })) => view
                .memory(
                    "open",
                    list(gateway.open.iter().map(Vec::len), ""),
                    "Unanswered requests, for each service.",
                )
                .memory(
                    "pings",
                    list(gateway.missed_pings, ""),
                    "Unanswered pings, for each service.",
                ),
            (_, Some(Volatile { service, .. })) => view
                .memory("pages", service.pages.len(), "Pages waiting or being rendered.")
                .memory("calls", service.calls.len(), "Unanswered calls to the store.")
                .countdown(Timer::Render),
            (_, None) => view,
        }
    }
    fn exhibits(nodes: &Nodes<'_>, _: &(), trace: &Trace) -> Vec<Exhibit> {
        let lost = lost_events(trace);
        let visits = shown_visits(nodes).into_iter();
        let customers = Ledger::new(
            "Customers",
            "Recent visits, newest first: what each customer saw, and what the shop has stored. ✗ marks a complaint.",
        )
        .columns(["saw", "via service", "replica 4", "replica 5", "queue"])
        .rows(visits.map(|(account, visit)| customer_row(nodes, account, visit, &lost)));
        let services = Ledger::new(
            "Services",
            "Requests that the gateway is waiting for, and the pages in each service's queue.",
        )
        .columns(["open", "queued", "accounts", "per page"])
        .rows(SERVICES.map(|node| service_row(nodes, node)));
        vec![customers.into(), services.into(), table(nodes).into()]
    }
}

/// What a safeguard does at this event. It shows only once the reader has turned that safeguard on.
fn safeguard(seen: &Observation<'_, Shop>) -> Option<EventMark> {
    let (params, sent) = (seen.params(), seen.sent().next().map(|(_, message)| message));
    let words = match (seen.delivered(), sent) {
        (None, Some(Message::Event(_))) => "outbox resends".to_owned(),
        (_, Some(Message::Coupon(_, coupons::Step::Fenced(token)))) => {
            format!("refuses lease {token}")
        }
        (Some((id, Message::Request(request))), None)
            if params.on(READ_YOUR_WRITES)
                && REPLICAS.contains(&id.to)
                && request.action == Action::ShowAddress =>
        {
            "awaits the write".to_owned()
        }
        (Some((_, Message::Event(Event::Canceled(account)))), _)
            if params.on(CAUSAL_DELIVERY) && !spec::parcel(seen, *account).is_placed =>
        {
            format!("holds cancel {account}")
        }
        _ => return None,
    };
    Some(EventMark::new(words))
}

/// The accounts of the events that were lost lately.
fn lost_events(trace: &Trace) -> Vec<Account> {
    let losses = recent(trace).filter(|event| matches!(event.choice(), Some(Choice::Drop(_))));
    let accounts =
        losses.filter_map(|event| match event.message.as_ref()?.payload.downcast_ref()? {
            Message::Event(Event::Placed(account) | Event::Canceled(account)) => Some(*account),
            _ => None,
        });
    accounts.collect()
}

/// The visits in the table, newest first. The last complaint keeps a row while the shop remembers it.
fn shown_visits<'a>(nodes: &Nodes<'a>) -> Vec<(Account, &'a Visit)> {
    // Under load, the newest visits are all still waiting and would crowd out the rest.
    let visits = spec::visits(nodes)
        .enumerate()
        .filter(|(age, (_, visit))| *age == 0 || !visit.is_waiting());
    let mut visits = Vec::from_iter(visits.map(|(_, visit)| visit));

    let wronged =
        visits.iter().position(|(account, visit)| Complaint::of(nodes, *account, visit).is_some());
    if let Some(at @ VISITS_SHOWN..) = wronged {
        visits.swap(VISITS_SHOWN - 1, at);
    }
    visits.truncate(VISITS_SHOWN);
    visits
}

fn customer_row(nodes: &Nodes<'_>, account: Account, visit: &Visit, lost: &[Account]) -> LedgerRow {
    let last = visit.requests.last().and_then(|(_, answer)| answer.as_ref());
    let saw = last.map_or("…", Answer::text);
    let saw = match Complaint::of(nodes, account, visit) {
        Some(complaint) => {
            // The shop said "ok" and did something else.
            let saw = if last == Some(&Answer::Ok) { "false “ok”" } else { saw };
            Cell::new(format!("✗ {saw}")).tone(Tone::Bad).hint(complaint.text())
        }
        None if spec::is_satisfied(nodes, account, visit) => {
            Cell::new(format!("✓ {saw}")).tone(Tone::Good).hint("satisfied")
        }
        None => Cell::new(saw),
    };
    let route = nodes.disk(GATEWAY).and_then(|disk| disk.access_log.get(&account));
    let stored = REPLICAS.map(|node| {
        spec::row(nodes, node, account).map_or_else(Cell::default, |row| {
            let cell = Cell::new(row.text(node));
            if row.record == Record::default() {
                cell
            } else {
                cell.hint(format!("stamped {} ms", row.record.stamp_ms()))
            }
        })
    });
    let parcel = match spec::parcel(nodes, account) {
        Parcel { ships: true, .. } => "ships",
        Parcel { is_placed: true, .. } => "canceled",
        _ => "",
    };
    let was_resent = lost.contains(&account) && spec::is_satisfied(nodes, account, visit);
    let parcel = if was_resent { format!("{parcel} (resent)") } else { parcel.to_owned() };
    LedgerRow::new(format!("#{account}"))
        .cells([saw, Cell::new(list(route.into_iter().flatten().flatten(), ""))])
        .cells(stored)
        .cell(Cell::new(parcel))
}

fn service_row(nodes: &Nodes<'_>, node: NodeId) -> LedgerRow {
    let open = nodes.memory(GATEWAY).map_or(0, |memory| memory.gateway.open[zone(node)].len());
    let pages = nodes.memory(node).map_or(&[][..], |memory| &memory.service.pages);
    // Only the crawler asks for more than one page.
    let crawled = pages.iter().filter(|page| page.id.account == CRAWLER).count();
    let accounts = pages.len() - crawled.saturating_sub(1);
    LedgerRow::new(nodes.names().full(node))
        .cells([Cell::new(open), Cell::new(pages.len())])
        .cell(Cell::new(accounts).hint("different accounts in the queue"))
        .cell(Cell::new(whole_ms(render_us(node, nodes.params()))))
}

/// A row for each choice of safeguards that customers have met.
fn table(nodes: &Nodes<'_>) -> Ledger {
    let row = |(safeguards, waits): (&u32, &Waits)| {
        let label = |(switch, _): (Switch, _)| PARAMS[usize::from(switch.index())].label;
        let row = match chosen(*safeguards).map(label).collect::<Vec<_>>().as_slice() {
            [] => LedgerRow::new("No safeguard"),
            few @ ([_] | [_, _]) => LedgerRow::new(few.join(" + ")).note(capital(&of(*safeguards))),
            many => LedgerRow::new(format!("{} safeguards", many.len())),
        };
        row.cell(Cell::new(whole_ms(waits.waited_us / i64::from(waits.answers.max(1)))))
            .cell(Cell::new(format!("{} of {}", waits.failures, waits.answers)))
    };
    let waits = nodes.disk(CUSTOMERS).into_iter().flat_map(|disk| disk.customers.waits.iter());
    Ledger::new(
        "Prices",
        "For each choice of safeguards so far: the mean wait for an answer, and how many requests ended in an error or a timeout.",
    )
    .columns(["wait", "failed"])
    .rows(waits.map(row))
}
