//! How many requests were answered, and how well: counted for each replica, and over time.

use super::requests::End;
use crate::cap_theorem::state::REPLICAS_MAX;
use crate::common::samples::Samples;
use crate::common::text::{percent_of, whole_ms};
use engine::sim::{Cell, Curve, Drawn, Ledger, LedgerRow, NodeId, Point, Scale, Series, Tone};

/// Samples that are kept.
const SAMPLES_MAX: usize = 120;
/// Distance of the first samples, in milliseconds.
const SAMPLES_APART_MS: u32 = 100;

/// Requests of clients.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct Counts {
    answered: u32,
    unanswered: u32,
    /// Of those answered: reads whose value had been overwritten before they began.
    stale: u32,
    /// How long the answered ones waited, in microseconds.
    waited_us: u64,
}

impl Counts {
    fn plus(self, other: Counts) -> Counts {
        Counts {
            answered: self.answered + other.answered,
            unanswered: self.unanswered + other.unanswered,
            stale: self.stale + other.stale,
            waited_us: self.waited_us + other.waited_us,
        }
    }
    fn share(&self, part: u32) -> String {
        match self.answered + self.unanswered {
            0 => "–".to_owned(),
            all => percent_of(part, all),
        }
    }
    fn mean_wait(&self) -> String {
        match u64::from(self.answered) {
            0 => "–".to_owned(),
            answered => whole_ms(self.waited_us / answered),
        }
    }
}

/// The counts.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Tally {
    by_replica: [Counts; REPLICAS_MAX as usize],
    /// All requests, and the writes that were lost.
    samples: Samples<(Counts, u32), SAMPLES_MAX>,
}

impl Default for Tally {
    fn default() -> Self {
        Tally { by_replica: Default::default(), samples: Samples::every(SAMPLES_APART_MS) }
    }
}

impl Tally {
    /// A request at that replica has ended.
    pub fn count(&mut self, node: NodeId, end: End) {
        let Some(counts) = self.by_replica.get_mut(node.index()) else { return };
        *counts = counts.plus(match end {
            End::Unanswered => Counts { unanswered: 1, ..Counts::default() },
            End::Answered { waited_us, is_stale } => {
                Counts { answered: 1, stale: is_stale.into(), waited_us, ..Counts::default() }
            }
        });
    }

    /// Takes a sample if it is time for one.
    pub fn sample(&mut self, now_us: u64, lost: u32) {
        let now_us = i64::try_from(now_us).unwrap_or(i64::MAX);
        if self.samples.is_due(now_us) {
            self.samples.take(now_us, (self.all(), lost));
        }
    }

    fn all(&self) -> Counts {
        self.by_replica.iter().copied().fold(Counts::default(), Counts::plus)
    }

    /// Reads so far whose value had been overwritten before they began.
    pub fn stale(&self) -> u32 {
        self.all().stale
    }

    /// All requests, and those at each replica.
    pub fn table(&self, nodes: u16, lost: u32) -> Ledger {
        let by_replica = self.by_replica.iter().copied().take(nodes.into());
        let columns: Vec<Counts> = [self.all()].into_iter().chain(by_replica).collect();
        let row = |label: &str, words: fn(&Counts) -> String| {
            LedgerRow::new(label).cells(columns.iter().map(|counts| Cell::new(words(counts))))
        };
        let names = (0..nodes).map(|id| format!("node {id}"));
        Ledger::new(
            "Requests",
            "What became of the requests so far. A read is stale if its value had been overwritten before the read began.",
        )
        .columns(["all".to_owned()].into_iter().chain(names))
        .rows([
            row("answered", |counts| counts.share(counts.answered)),
            row("no answer", |counts| counts.share(counts.unanswered)),
            row("mean wait", Counts::mean_wait),
            row("stale reads", |counts| counts.stale.to_string()),
            LedgerRow::new("lost writes").cell(Cell::new(lost)),
        ])
    }

    /// How many there have been of each kind, up to now.
    pub fn chart(&self, now_us: u64, lost: u32) -> Series {
        let now = (now_us as f64 / 1e6, (self.all(), lost));
        let taken = self.samples.taken.iter().map(|(ms, sample)| (f64::from(*ms) / 1e3, *sample));
        let samples: Vec<(f64, (Counts, u32))> = taken.chain([now]).collect();
        let curve = |label: &str, tone, count: fn(&(Counts, u32)) -> u32| Curve {
            label: label.to_owned(),
            drawn: Drawn::Steps,
            tone,
            points: samples
                .iter()
                .map(|(s, sample)| Point::new(*s, count(sample).into()))
                .collect(),
        };
        Series {
            title: "Over time",
            caption: "Requests so far. A line that rises is something that keeps happening.",
            says: String::new(),
            across: Scale { label: "time", unit: "s", ..Scale::default() },
            upwards: Scale { label: "requests", ..Scale::default() },
            curves: vec![
                curve("answered", Tone::Good, |(counts, _)| counts.answered),
                curve("no answer", Tone::Pending, |(counts, _)| counts.unanswered),
                curve("stale reads", Tone::Bad, |(counts, _)| counts.stale),
                curve("lost writes", Tone::Leader, |(_, lost)| *lost),
            ],
            guides: Vec::new(),
        }
    }
}
