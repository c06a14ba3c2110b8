//! The charts of one gateway, and what seven limiters make of the same requests.

use crate::common::text::seconds;
use crate::rate_limiting::limits::{Answer, Limit, Limiter, State, busiest_window};
use crate::rate_limiting::one_gateway::spec::record::{Account, Record, gateway};
use crate::rate_limiting::one_gateway::{GATEWAY, OneGateway, params};
use engine::sim::{
    Cell, Cells, Cluster, Curve, Drawn, Exhibit, Guide, GuideKind, Ledger, LedgerRow, NodeId,
    Packed, Point, Scale, Series, Tone,
};

pub fn all(cluster: &Cluster<'_, OneGateway>, record: &Record) -> Vec<Exhibit> {
    let now_us =
        gateway(cluster).map_or(0, |gateway| gateway.now_us).max(cluster.world().clock_us(GATEWAY));
    let limit = record.rule.map_or_else(|| params::limit(cluster.params()), |(_, limit)| limit);
    vec![
        Exhibit::Series(any_window(cluster, record, &limit, now_us)),
        side_by_side(cluster, record, &limit).into(),
        Exhibit::Cells(room(cluster, record, &limit, now_us)),
    ]
}

/// For each moment, how many of these times lie in the window that ends there.
fn in_window(times: impl Iterator<Item = i64>, window_us: i64, now_us: i64) -> Vec<Point> {
    let mut changes: Vec<(i64, i32)> = times
        .flat_map(|at| [(at, 1), (at.saturating_add(window_us), -1)])
        .filter(|(at, _)| *at <= now_us)
        .collect();
    // What leaves a window leaves it before anything that comes at the same moment.
    changes.sort_unstable();
    let mut counts: Vec<(i64, i32)> = Vec::new();
    for (at, change) in changes {
        let count = counts.last().map_or(0, |(_, count)| *count) + change;
        match counts.last_mut().filter(|(last, _)| *last == at) {
            Some(last) => last.1 = count,
            None => counts.push((at, count)),
        }
    }
    let last = counts.last().map_or(0, |(_, count)| *count);
    counts.push((now_us, last));
    counts.into_iter().map(|(at, count)| Point::new(at as f64 / 1e6, f64::from(count))).collect()
}

/// Those curves for the busiest client: request by request while all are remembered, then by slices.
fn sent_and_passed(record: &Record, window_us: i64, now_us: i64) -> (Vec<Point>, Vec<Point>) {
    let account = record.busiest();
    if let Some(account) = account.filter(|_| record.is_full()) {
        let point = |us: i64, count: u32| Point::new(us as f64 / 1e6, count.into());
        let history = account.slices.history(now_us, window_us).into_iter();
        return history
            .map(|(us, counts)| (point(us, counts.arrived), point(us, counts.passed)))
            .unzip();
    }

    let client = account.map(|account| account.client);
    let sent = record.arrivals.iter().filter(|(_, of)| Some(*of) == client).map(|(at, _)| *at);
    let passed = account.into_iter().flat_map(|account| account.passed.iter().copied());
    (in_window(sent, window_us, now_us), in_window(passed, window_us, now_us))
}

/// What a client sent and what passed, in the window that ends at each moment.
fn any_window(
    cluster: &Cluster<'_, OneGateway>,
    record: &Record,
    limit: &Limit,
    now_us: i64,
) -> Series {
    let account = record.busiest();
    let (sent, passed) = sent_and_passed(record, limit.window_us, now_us);
    let curve = |label: &str, tone, points| Curve {
        label: label.to_owned(),
        drawn: Drawn::Steps,
        tone,
        points,
    };
    let mut guides = vec![Guide {
        label: "limit".to_owned(),
        at: limit.requests.into(),
        kind: GuideKind::Level,
    }];
    // The chart begins when the requests do.
    let begins_s = sent.first().map_or(0.0, |first| first.x);
    let fullest = account.filter(|account| {
        account.most.0 > limit.requests && account.most.1 as f64 / 1e6 >= begins_s
    });
    guides.extend(fullest.map(|Account { most: (most, last_us), .. }| Guide {
        label: format!("fullest window: {most}"),
        at: *last_us as f64 / 1e6,
        kind: GuideKind::Place,
    }));
    Series {
        title: "Any window",
        caption: "How many requests a client sent, and how many went through, in the window that ends at each moment.",
        says: account.map_or_else(String::new, |Account { client, most: (most, _), .. }| {
            format!(
                "{}: at most {most} in {}, with a limit of {}.",
                engine::sim::capital(&cluster.names().full(*client)),
                seconds(limit.window_us),
                limit.requests
            )
        }),
        across: Scale {
            label: "the window ends at",
            unit: "s",
            least: Some((begins_s, begins_s + 1.0)),
            ..Scale::default()
        },
        upwards: Scale {
            label: "requests in the window",
            least: Some((0.0, f64::from(limit.requests))),
            ..Scale::default()
        },
        curves: vec![
            curve("sent", Tone::Neutral, sent),
            curve("went through", Tone::Series(0), passed),
        ],
        guides,
    }
}

/// A row for each limiter: what it would have made of the same requests.
fn side_by_side(cluster: &Cluster<'_, OneGateway>, record: &Record, limit: &Limit) -> Ledger {
    let now = record.rule.map_or_else(|| params::limiter(cluster.params()), |(limiter, _)| limiter);
    let row = |label: &str, limiter: Limiter| {
        let answers = record.replay(limiter, limit);
        let passed = |client: NodeId| -> Vec<i64> {
            let of_client =
                record.arrivals.iter().zip(&answers).filter(|((_, of), _)| *of == client);
            let leaves = |((at, _), answer): (&(i64, NodeId), &Answer)| match answer {
                Answer::Pass => Some(*at),
                Answer::Wait(us) => Some(at + us),
                Answer::Refuse(_) => None,
            };
            of_client.filter_map(leaves).collect()
        };
        let busiest =
            |account: &Account| busiest_window(&passed(account.client), limit.window_us).count;
        let most = record.accounts.iter().map(busiest).max().unwrap_or(0);
        let refused = answers.iter().filter(|answer| matches!(answer, Answer::Refuse(_))).count();
        let longest_us = answers.iter().map(|answer| match answer {
            Answer::Wait(us) => *us,
            _ => 0,
        });
        let bound = limiter.most_in_window(limit);
        let tone = if most > limit.requests { Tone::Bad } else { Tone::Neutral };
        LedgerRow::new(label)
            .cell(Cell::new(most).tone(tone).hint("the most that went through in any window"))
            .cell(Cell::new(bound).hint("the most that can go through in any window"))
            .cell(Cell::new(answers.len() - refused).hint("requests that went through"))
            .cell(Cell::new(refused).hint("requests that were refused"))
            .cell(
                Cell::new(seconds(longest_us.max().unwrap_or(0)))
                    .hint("the longest wait in the queue"),
            )
            .cell(Cell::new(numbers(limiter, limit)).hint("numbers to remember for each client"))
    };
    let own = row("this gateway", now).note(now.name());
    Ledger::new(
        "Side by side",
        "What each limiter would have made of the same requests, the last 1,000 at most. The first column is the fullest window of any client, among those.",
)
    .columns(["fullest window", "can reach", "went through", "refused", "longest wait", "numbers kept"])
    .rows(std::iter::once(own).chain(Limiter::ALL.map(|limiter| row(limiter.name(), limiter))))
}

/// How many numbers a limiter keeps for a client that uses up its limit.
fn numbers(limiter: Limiter, limit: &Limit) -> usize {
    let mut state = State::new(limiter, 0, limit);
    (0..limit.requests).for_each(|_| {
        state.ask(0, limit);
    });
    state.numbers()
}

/// How many more requests of the busiest client would go through now.
fn room(cluster: &Cluster<'_, OneGateway>, record: &Record, limit: &Limit, now_us: i64) -> Cells {
    let client = record.busiest().map_or(NodeId(1), |account| account.client);
    let key = if cluster.params().on(params::PER_CLIENT) { client } else { GATEWAY };
    let counts = gateway(cluster).into_iter().flat_map(|gateway| &gateway.counts);
    let state = counts.into_iter().find(|(of, _)| *of == key).map(|(_, state)| state.clone());
    let limiter =
        record.rule.map_or_else(|| params::limiter(cluster.params()), |(limiter, _)| limiter);
    let fresh = State::new(limiter, now_us, limit);
    let all = fresh.remaining(now_us, limit);
    let left = state.unwrap_or(fresh).remaining(now_us, limit).min(all);
    let mut values = Packed::new(1, all);
    (0..left).for_each(|cell| values.set(cell, 1));
    Cells {
        title: "Room left",
        caption: "Each filled cell is a request that would go through, or wait in the queue, if it came now.",
        says: format!("{left} of {all} are left for {}.", cluster.names().full(client)),
        unit: "request",
        values,
        ..Cells::default()
    }
}
