//! The rules of the sketches.

use super::{Cx, Report, Shape, key_of, params};

/// How many parts a stream arrives in.
const PARTS: u64 = 40;

impl Report {
    pub(super) fn new(shape: Shape) -> Self {
        Report {
            shape,
            events: 0,
            counters: shape.counts.empty(),
            registers: shape.distinct.empty(),
        }
    }

    /// Whether it has this shape, and can be part of a stream of `total` events.
    pub(super) fn fits(&self, shape: Shape, total: u64) -> bool {
        self.shape == shape && self.events <= total
    }

    /// Counts the next part of the stream. A sketch can neither change its shape nor forget events,
    /// so a setting that needs either restarts the stream.
    pub(super) fn take_part(&mut self, cx: &mut Cx<'_>) {
        cx.rule("count an event");
        let shape = params::shape(cx.params(), cx.me());
        let total = params::events(cx.params());
        if !self.fits(shape, total) {
            cx.say(|| "Its sketches no longer fit the settings: the stream restarts.".to_owned());
            *self = Report::new(shape);
        }
        let upto = (self.events + total.div_ceil(PARTS)).min(total);
        for event in self.events..upto {
            let key = key_of(cx.me(), event, shape.keys);
            shape.counts.add(&mut self.counters, key);
            shape.distinct.add(&mut self.registers, key);
        }
        self.events = upto;
    }
}
