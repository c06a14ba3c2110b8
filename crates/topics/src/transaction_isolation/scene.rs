//! Each transaction's statements in the order in which they ran, above the rows with their versions and locks.

use super::database::Database;
use super::params::{HOLD_READ_LOCKS, Level, WRITE_LOCKS};
use super::show::{anomalies, database, equation};
use super::{DATABASE, Effect, Reason, Row, Statement, Transaction, TwoRows};
use crate::common::scene::{hue, meaning, places, row};
use engine::sim::scene::{Fill, Log, Piece, Scene, Seat, Slots};
use engine::sim::{Cluster, Tone};

type Nodes<'a> = Cluster<'a, TwoRows>;

/// How many versions and how many locks a row shows.
const VERSIONS_SHOWN: usize = 4;
const LOCKS_SHOWN: usize = 3;

pub fn scene(cluster: &Nodes<'_>) -> Scene {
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
                (1, locks(cluster, database, of).is_stretched(true).into()),
            ]),
        );
    }
    let found = anomalies(cluster).into_iter().flatten().find_map(|violation| violation.anomaly);
    scene.harms.extend(found.map(|anomaly| (DATABASE, anomaly.label().to_lowercase())));
    scene.legend = vec![
        meaning(hue(1_u8), Fill::Solid, "committed, or held"),
        meaning(hue(1_u8), Fill::Outline, "not committed, or waited for"),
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

fn locks(cluster: &Nodes<'_>, database: &Database, of: Row) -> Slots {
    let (schedule, params) = (&database.schedule, cluster.params());
    let lock = |id: u16, by: Transaction, kind: &str| {
        Piece::new(id, format!("T{by}"), hue(by.0)).under(kind)
    };
    let held = cluster.ids().skip(1).filter(|by| !schedule.has_ended(*by)).filter_map(|by| {
        let reads = database.level == Level::TwoPhaseLocking
            && params.on(HOLD_READ_LOCKS)
            && schedule.has_read(by, of);
        let writes = params.on(WRITE_LOCKS) && schedule.has_written(by, of);
        (reads || writes).then(|| lock(by.0, by, if writes { "to write" } else { "to read" }))
    });
    let waiting = database.waiting.iter().filter(
        |(_, next)| matches!(next, Statement::Read(row) | Statement::Write(row, _) if *row == of),
    );
    let waiting =
        waiting.map(|(by, _)| lock(cluster.nodes() + by.0, *by, "waits").fill(Fill::Outline));
    places(held.chain(waiting), LOCKS_SHOWN).label(format!("locks on {}", of.name()))
}
