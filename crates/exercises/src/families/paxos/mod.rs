//! Acceptors' replies, the value to propose, and what is chosen, all read off the lesson's Paxos.

mod play;

use crate::blank::{Blank, Claim};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::picture::{Cell, Picture, Table};
use crate::words::and;
use crate::{Exercise, Family, Result, Topics};
use engine::sim::Tone;
use play::{ACCEPT, Acceptor, Arrival, PREPARE, Playback, Request, own_value};

pub static FAMILY: Family = Family {
    id: "paxos",
    title: "Paxos by hand",
    about: "Give the acceptors’ replies and the value to propose, and say what is chosen.",
    lessons: &["07-paxos"],
    topics: &[7],
    levels: 3,
    revision: 1,
    notation: None,
    generate,
    pose,
};

/// The sizes of the cluster in the two questions.
const VALUE_NODES: usize = 5;
const REPLIES_NODES: usize = 3;

fn generate(level: u8, dice: &mut Dice, topics: Topics<'_>) -> Result<Generated> {
    dice.until(|dice| {
        let (question, drawn) = match level {
            1 => ("value", draw_ballots(dice, topics)?),
            _ => ("replies", draw_arrivals(dice, level.into(), topics)?),
        };
        let Some(playback) = drawn else { return Ok(None) };
        Ok((!playback.has_retried()?).then(|| (question, playback.text())))
    })
}

/// Two ballots that few accept, and the first phase of a third. Nodes take turns in rising order, so
/// that few are refused.
fn draw_ballots(dice: &mut Dice, topics: Topics<'_>) -> Result<Option<Playback>> {
    let mut playback = Playback::new(VALUE_NODES, topics)?;
    let mut proposers = dice.shuffled(0..VALUE_NODES)[..3].to_vec();
    proposers[1..].sort_unstable();
    for (turn, &from) in proposers.iter().enumerate() {
        let mut others = dice.shuffled((0..VALUE_NODES).filter(|to| *to != from));
        if turn == 1 {
            // The second ballot should miss the first one's value.
            others.sort_by_key(|to| playback.acceptor(*to).is_ok_and(|it| it.accepted.is_some()));
        }
        for &to in &others[..2] {
            playback.deliver(Request { kind: PREPARE, from, to })?;
        }

        let accept = Request { kind: ACCEPT, from, to: others[0] };
        if !playback.possible().contains(&accept) {
            return Ok(None);
        }
        if turn < 2 && dice.percent(40) {
            playback.deliver(accept)?;
        }
    }
    Ok(Some(playback))
}

fn draw_arrivals(dice: &mut Dice, ballots: usize, topics: Topics<'_>) -> Result<Option<Playback>> {
    let mut playback = Playback::new(REPLIES_NODES, topics)?;
    let starts = dice.shuffled((1..2 * ballots).map(|step| step < ballots));
    for is_start in [true].into_iter().chain(starts) {
        let is_new = |from| playback.arrivals.iter().all(|arrival| arrival.request.from != from);
        let mut requests = playback.possible();
        requests
            .retain(|request| if is_start { is_new(request.from) } else { request.kind == ACCEPT });
        if requests.is_empty() {
            return Ok(None);
        }
        playback.deliver(dice.one_of(&requests))?;
    }

    let has_refusal = playback.arrivals.iter().any(|arrival| arrival.is_refused);
    let proposals = playback.arrivals.iter().filter_map(|arrival| arrival.proposed).count();
    let is_early = playback.arrivals[1].chosen.is_some();
    Ok(((has_refusal || ballots == 2) && proposals > 1 && (!is_early || dice.percent(30)))
        .then_some(playback))
}

fn pose(question: &str, text: &str, topics: Topics<'_>) -> Result<Exercise> {
    match question {
        "value" => ask_for_value(&Playback::read(text, VALUE_NODES, topics)?),
        "replies" => ask_for_replies(&Playback::read(text, REPLIES_NODES, topics)?),
        _ => Err(unknown(question)),
    }
}

/// A claim for each value that a proposer has, given those who have promised.
fn values(playback: &Playback, arrival: &Arrival, quorum: &[&Acceptor]) -> Vec<Claim> {
    let from = arrival.request.from;
    let mut reports = Vec::from_iter(quorum.iter().filter_map(|one| one.accepted.as_ref()));
    reports.sort();
    reports.dedup();
    let reports = and(reports.iter().map(|(ballot, value)| format!("{value} in ballot {ballot}")));
    let why = match reports.as_str() {
        _ if arrival.is_refused => {
            format!("Node {from} has only its own promise, and needs a majority to propose.")
        }
        "" => format!(
            "None of the promises that node {from} has reports an accepted value, so it proposes its own."
        ),
        _ => format!(
            "The promises that node {from} has, its own included, report {reports}. It must propose the value of the highest ballot reported."
        ),
    };

    let mut claims = Vec::from_iter(
        wanted(&playback.arrivals)
            .map(|value| Claim::new(value, arrival.proposed == Some(value), &why)),
    );
    if arrival.starts_ballot {
        claims.push(Claim::new("nothing", arrival.proposed.is_none(), why));
    }
    claims
}

/// The own values of those who have sent these requests.
fn wanted(arrivals: &[Arrival]) -> impl Iterator<Item = char> {
    (0..VALUE_NODES)
        .filter(|node| arrivals.iter().any(|it| it.request.from == *node))
        .map(own_value)
}

fn ask_for_value(playback: &Playback) -> Result<Exercise> {
    let is_phase_1 = |[first, last]: &&[Arrival; 2]| {
        first.starts_ballot && first.ballot == last.ballot && last.proposed.is_some()
    };
    let ending = playback.arrivals.last_chunk().filter(is_phase_1);
    let [first, last] =
        ending.ok_or("The last two messages must win a new ballot its promises.")?;
    let from = last.request.from;

    let mut table = Table {
        head: ["", "Promised", "Accepted", "In ballot"].map(String::from).into(),
        rows: Vec::new(),
    };
    for node in 0..VALUE_NODES {
        let Acceptor { promised, accepted } =
            if node == from { last.sender.clone() } else { playback.acceptor(node)? };
        let mut row = vec![Cell::text(format!("Node {node}")), Cell::text(promised)];
        match accepted {
            Some((ballot, value)) => row
                .extend([Cell::piece(value, Tone::Series(value as u8 - b'A')), Cell::text(ballot)]),
            None => row.push(Cell::text("nothing")),
        }
        table.rows.push(row);
    }

    let task = format!(
        "Node {from} wants {}. For ballot {}, it has promises from itself, node {}, and node {}. Which value does it propose?",
        own_value(from),
        last.ballot,
        first.request.to,
        last.request.to
    );
    let conventions =
        "Ballot 2.1 is round 2 of node 1. Ballots are ordered by round, and then by node.";
    let mut exercise = Exercise::new(&task, conventions);
    exercise.ask(Blank::one(
        task,
        values(playback, last, &[&last.sender, &first.receiver, &last.receiver]),
    ));
    Ok(Exercise {
        pictures: vec![Picture::Table(table)],
        watch: Some(playback.watch()?),
        ..exercise
    })
}

fn reply(arrival: &Arrival, earlier: &[Arrival]) -> Vec<Claim> {
    let Arrival { request: Request { kind, to, .. }, ballot, receiver, is_refused, .. } = arrival;
    let promised = &receiver.promised;
    let mut why = match (is_refused, *kind) {
        (true, _) => format!(
            "Node {to} has taken part in ballot {promised}, so it refuses the lower {ballot}."
        ),
        (false, ACCEPT) => format!(
            "Node {to} has promised nothing above {ballot}, so it accepts. Nothing else is required."
        ),
        (false, _) => format!("Node {to} has promised nothing above {ballot}, so it promises."),
    };

    let mut report = None;
    if *kind == PREPARE && !is_refused {
        report = receiver.accepted.as_ref().map(|(_, value)| *value);
        why += &match &receiver.accepted {
            Some((ballot, value)) => {
                format!(" It reports what it last accepted: {value}, in ballot {ballot}.")
            }
            None => " It has accepted nothing to report.".to_owned(),
        };
    }

    let mut claims = vec![
        Claim::new("Nack", *is_refused, &why),
        Claim::new("OK", !is_refused && report.is_none(), &why),
    ];
    if *kind == PREPARE {
        claims.extend(
            wanted(earlier)
                .map(|value| Claim::new(format!("OK {value}"), report == Some(value), &why)),
        );
    }
    claims
}

/// Since when a value is chosen, and which.
fn chosen(arrivals: &[Arrival]) -> [Blank; 2] {
    let first = (1..).zip(arrivals).find_map(|(step, it)| Some((step, it, it.chosen?)));
    let why = match first {
        Some((step, Arrival { request, ballot, .. }, value)) => format!("Step {step} is the first at which a majority has accepted in one ballot: nodes {} and {}, with {value} in {ballot}. From then on, {value} stays chosen.", request.from, request.to),
        None => "No ballot is accepted by two of the three nodes. Promises don’t count, and different ballots don’t add up.".to_owned(),
    };

    let steps = (1..=arrivals.len())
        .map(|step| Claim::new(step, first.is_some_and(|(since, ..)| since == step), &why));
    let values = wanted(arrivals)
        .map(|value| Claim::new(value, first.is_some_and(|(.., chosen)| chosen == value), &why));
    let none = || [Claim::new("none", first.is_none(), &why)];
    [
        Blank::one("Which value is chosen?", values.chain(none()).collect()),
        Blank::one("Since which step?", steps.chain(none()).collect()),
    ]
}

fn ask_for_replies(playback: &Playback) -> Result<Exercise> {
    let mut exercise = Exercise::new(
        "Nodes 0, 1, and 2 want A, B, and C. Only these requests arrive, in this order. Give each reply: “OK A” is a promise that reports A.",
        "A ballot is round.node, compared in that order. A proposer is an acceptor too: it promises its own ballot, and accepts its own proposal, at once. Accepting also promises. Replies are instant.",
    );

    let mut table = Table::default();
    let mut ask = |label: String, claims| {
        let blank = exercise.ask(Blank::one(&label, claims));
        table.rows.push(vec![Cell::text(label), Cell::Blank(blank)]);
    };
    for (index, arrival) in playback.arrivals.iter().enumerate() {
        let Request { kind, from, to } = arrival.request;
        ask(
            format!("{}. {kind}\u{a0}{} to\u{a0}node\u{a0}{to}", index + 1, arrival.ballot),
            reply(arrival, &playback.arrivals[..index]),
        );
        if arrival.starts_ballot {
            ask(
                format!("Node {from} then proposes"),
                values(playback, arrival, &[&arrival.sender, &arrival.receiver]),
            );
        }
    }

    exercise.blanks.extend(chosen(&playback.arrivals));
    Ok(Exercise {
        pictures: vec![Picture::Table(table)],
        watch: Some(playback.watch()?),
        ..exercise
    })
}
