//! How far clocks were from the true time in the course of a run, and how far each said that it could
//! be. For the reader: no node sees any of this.

use crate::common::samples::Samples;
use crate::common::text::ms;
use engine::sim::{
    Curve, Drawn, Guide, GuideKind, NodeId, Point, Scale, Series, Tone, World, list,
};

const SAMPLES_MAX: usize = 240;
const APART_MS: u32 = 40;

/// A clock at a moment.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Reading {
    /// How far it is ahead of the true time, in microseconds.
    pub ahead_us: i64,
    /// How far from the true time the node says that it can be; `None` if it can't tell.
    pub claim_us: Option<i64>,
}

impl Reading {
    /// Whether the true time is where the node says.
    pub fn is_honest(&self) -> bool {
        self.claim_us.is_none_or(|claim_us| self.ahead_us.abs() <= claim_us)
    }
}

/// The clocks of all nodes, one reading each; `None` while a node is down.
pub type Readings = Vec<Option<Reading>>;

/// What they were in the course of a run.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Record(Samples<Readings, SAMPLES_MAX>);

impl Default for Record {
    fn default() -> Self {
        Record(Samples::every(APART_MS))
    }
}

impl Record {
    /// Takes the readings down, if it is time for that.
    pub fn take(&mut self, world: &World, read: impl FnOnce() -> Readings) {
        let now_us = signed(world.now_us());
        if self.0.is_due(now_us) {
            self.0.take(now_us, read());
        }
    }

    /// A curve for each node that has a reading, up to the present.
    pub fn chart(&self, world: &World, now: &[Option<Reading>]) -> Series {
        let present = (world.now_us() as f64 / 1e6, now);
        let taken =
            self.0.taken.iter().map(|(ms, readings)| (f64::from(*ms) / 1e3, readings.as_slice()));
        let all: Vec<(f64, &[Option<Reading>])> = taken.chain([present]).collect();
        let curve = |node: usize| {
            let points = all.iter().filter_map(|(at_s, readings)| {
                let reading = (*readings.get(node)?)?;
                let ahead_ms = milliseconds(reading.ahead_us);
                let band = reading.claim_us.map(|claim_us| {
                    (ahead_ms - milliseconds(claim_us), ahead_ms + milliseconds(claim_us))
                });
                Some(Point { x: *at_s, y: ahead_ms, band })
            });
            let points: Vec<Point> = points.collect();
            let tone = Tone::Series(u8::try_from(node).unwrap_or(u8::MAX));
            (!points.is_empty()).then(|| Curve {
                label: format!("node {node}"),
                drawn: Drawn::Line,
                tone,
                points,
            })
        };
        Series {
            title: "Clocks",
            caption: "How far each clock is ahead of the true time. The band is where the node says that the true time is: it should include 0.",
            says: says(now),
            across: Scale {
                label: "true time",
                unit: "s",
                least: Some((0.0, 1.0)),
                ..Scale::default()
            },
            upwards: Scale {
                label: "ahead of the true time",
                unit: "ms",
                least: Some((-1.0, 1.0)),
                ..Scale::default()
            },
            curves: (0..now.len()).filter_map(curve).collect(),
            guides: vec![Guide {
                label: "the true time".to_owned(),
                at: 0.0,
                kind: GuideKind::Level,
            }],
        }
    }
}

/// "Node 3 is 12 ms ahead of the true time."
fn says(now: &[Option<Reading>]) -> String {
    let all = (0..).map(NodeId).zip(now).filter_map(|(node, reading)| Some((node, (*reading)?)));
    let worst = all.max_by_key(|(_, reading)| reading.ahead_us.abs());
    worst.map_or_else(String::new, |(node, reading)| {
        format!("The worst clock is that of node {node}: {}.", ahead(reading.ahead_us))
    })
}

/// "12.5 ms ahead", "3 ms behind".
pub fn ahead(by_us: i64) -> String {
    match by_us {
        0 => "right".to_owned(),
        1.. => format!("{} ahead", ms(by_us)),
        _ => format!("{} behind", ms(-by_us)),
    }
}

/// "+12.5 ms": as a table has it.
pub fn signed_ms(us: i64) -> String {
    let sign = if us > 0 { "+" } else { "" };
    format!("{sign}{}", ms(us))
}

/// "±3 ms", or that there is nothing to say.
pub fn within_ms(us: Option<i64>) -> String {
    list(us.map(|us| format!("±{}", ms(us))), "unknown")
}

fn milliseconds(us: i64) -> f64 {
    us as f64 / 1e3
}

/// A time of the run, as clocks count it.
pub fn signed(us: u64) -> i64 {
    i64::try_from(us).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_is_said_in_words_and_with_its_sign() {
        assert_eq!(
            [ahead(12_500), ahead(0), ahead(-3_000)],
            ["12.5 ms ahead", "right", "3 ms behind"]
        );
        assert_eq!(
            [signed_ms(12_500), signed_ms(-3_000), signed_ms(0)],
            ["+12.5 ms", "−3 ms", "0 ms"]
        );
        assert_eq!([within_ms(Some(4_000)), within_ms(None)], ["±4 ms", "unknown"]);
    }

    #[test]
    fn a_claim_is_honest_if_the_true_time_is_within_it() {
        let claims = |claim_us| Reading { ahead_us: -5, claim_us }.is_honest();
        assert_eq!([claims(Some(5)), claims(Some(4)), claims(None)], [true, false, true]);
    }
}
