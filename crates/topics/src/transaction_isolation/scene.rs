//! Each transaction's statements in the order in which they ran, above the rows with their versions and locks.

use super::database::Database;
use super::params::{HOLD_READ_LOCKS, Level, WRITE_LOCKS};
use super::schedule::Step;
use super::show::{anomalies, database, equation};
use super::{DATABASE, Effect, Message, Reason, Row, Statement, Transaction, TwoRows};
use crate::common::scene::{arrived, hue, meaning, pausing, places, row};
use engine::sim::scene::{Fill, Log, Piece, Scene, Seat, Slots};
use engine::sim::{Cluster, Tone, Trace};

type Nodes<'a> = Cluster<'a, TwoRows>;

/// How many versions and how many locks a row shows.
const VERSIONS_SHOWN: usize = 4;
const LOCKS_SHOWN: usize = 4;

pub fn scene(cluster: &Nodes<'_>, trace: &Trace) -> Scene {
    let mut scene = Scene::default();
    let Some(database) = database(cluster) else { return scene };
    for transaction in cluster.ids().skip(1) {
        let steps =
            (0_u64..).zip(&database.schedule.0).map(|(id, step)| match step.by == transaction {
                true => statement(step.effect, hue(transaction.0)).id(id),
                false => Piece::default().id(id).fill(Fill::Empty),
            });
        scene.put(Seat::Node(transaction), Log::default().pieces(Vec::from_iter(steps)));
    }
    for of in [Row::X, Row::Y] {
        scene.put(
            Seat::Board,
            row([
                (1, versions(database, of).is_stretched(true).into()),
                (
                    1,
                    missed(cluster, database, of)
                        .unwrap_or_else(|| locks(cluster, database, of, trace))
                        .is_stretched(true)
                        .into(),
                ),
            ]),
        );
    }
    let found = anomalies(cluster).into_iter().flatten().find_map(|violation| violation.anomaly);
    scene.harms.extend(found.map(|anomaly| (DATABASE, anomaly.label().to_lowercase())));
    scene.knobs.extend(cluster.ids().nth(1).map(|first| pausing(cluster, first)));
    scene.legend = vec![
        meaning(hue(1_u8), Fill::Solid, "committed, or held"),
        meaning(hue(1_u8), Fill::Outline, "not committed, or not held"),
        meaning(Tone::Neutral, Fill::Struck, "aborted"),
    ];
    scene
}

fn statement(effect: Effect, tone: Tone) -> Piece {
    let piece = |text: &str, under: &str| Piece::new(0_u8, text, tone).under(under);
    match effect {
        Effect::Read(row, value) => piece(&equation(row, value), "reads"),
        Effect::Wrote(row, value) => piece(&equation(row, value), "writes"),
        Effect::Waits => piece("waits", "").fill(Fill::Outline),
        Effect::Committed => piece("✓", "commit").fill(Fill::Lit),
        Effect::Aborted(reason) => {
            let why = match reason {
                Reason::Rollback => "undo",
                Reason::Deadlock => "deadlock",
                Reason::WriteConflict => "conflict",
                Reason::DangerousStructure => "unsafe",
            };
            piece("abort", why).tone(Tone::Bad)
        }
    }
}

fn versions(database: &Database, of: Row) -> Slots {
    let schedule = &database.schedule;
    let first = Piece::new(0_u8, equation(of, super::schedule::newest(&[])), Tone::Neutral)
        .under("at first");
    let written = (1_u64..).zip(&schedule.0).filter_map(|(id, step)| match step.effect {
        Effect::Wrote(row, value) if row == of => {
            let piece = Piece::new(id, equation(row, value), hue(step.by.0))
                .under(format!("by T{}", step.by));
            Some(
                piece
                    .filled_if(schedule.has_committed(step.by), Fill::Outline)
                    .filled_if(!schedule.has_aborted(step.by), Fill::Struck),
            )
        }
        _ => None,
    });
    places([first].into_iter().chain(written), VERSIONS_SHOWN)
        .label(format!("versions of {}", of.name()))
}

/// The locks on a row in the order in which they were asked for, those that are gone included.
fn locks(cluster: &Nodes<'_>, database: &Database, of: Row, trace: &Trace) -> Slots {
    let (schedule, params) = (&database.schedule, cluster.params());
    let locks_reads = database.level == Level::TwoPhaseLocking && params.on(HOLD_READ_LOCKS);
    let lock = |(at, step): (usize, &Step)| {
        let piece =
            |kind: &str| Piece::new(at as u64, format!("T{}", step.by), hue(step.by.0)).under(kind);
        let held = |kind: &str| piece(kind).filled_if(!schedule.has_ended(step.by), Fill::Outline);
        let is_asked = || wanted_row(database, at, trace) == Some(of);
        match step.effect {
            Effect::Read(row, _) if row == of && locks_reads => Some(held("read lock")),
            Effect::Wrote(row, _) if row == of && params.on(WRITE_LOCKS) => {
                Some(held("write lock"))
            }
            Effect::Waits if is_asked() => Some(piece("must wait").fill(Fill::Outline)),
            Effect::Aborted(Reason::Deadlock) if is_asked() => {
                Some(piece("must wait").fill(Fill::Harm))
            }
            _ => None,
        }
    };
    places(schedule.0.iter().enumerate().filter_map(lock), LOCKS_SHOWN)
        .label(format!("locks on {}", of.name()))
}

/// The row that a step asked for. A step that got no lock doesn't say.
fn wanted_row(database: &Database, at: usize, trace: &Trace) -> Option<Row> {
    let (steps, by) = (&database.schedule.0, database.schedule.0.get(at)?.by);
    let answered =
        steps.iter().take(at).filter(|step| step.by == by && step.effect != Effect::Waits).count();
    arrived::<TwoRows>(trace).find_map(|(_, flight, message)| match message {
        Message::Execute(sequence, Statement::Read(row) | Statement::Write(row, _))
            if (flight.id.from, sequence.round, usize::from(sequence.statement))
                == (by, database.round, answered) =>
        {
            Some(*row)
        }
        _ => None,
    })
}

/// Under SSI: a transaction that read the row, and another whose write to it the first can't see.
fn missed(cluster: &Nodes<'_>, database: &Database, of: Row) -> Option<Slots> {
    let (schedule, all) = (&database.schedule, || cluster.ids().skip(1));
    let mut pairs = all().flat_map(|reader| all().map(move |writer| (reader, writer)));
    let (reader, writer) = pairs.find(|(reader, writer)| {
        database.level == Level::SerializableSnapshot
            && database.missed_write(*reader, *writer)
            && schedule.has_read(*reader, of)
            && schedule.has_written(*writer, of)
    })?;
    let piece = |by: Transaction, did: &str| {
        Piece::new(by.0, format!("T{by}"), hue(by.0)).under(format!("{did} {}", of.name()))
    };
    let slots = places([piece(reader, "read the old"), piece(writer, "replaced")], 2);
    Some(slots.label(format!("so T{reader} must come before T{writer}")))
}
