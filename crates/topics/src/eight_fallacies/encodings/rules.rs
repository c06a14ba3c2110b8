//! The rules of the encoded order.

use super::params::{CODING_SPEED, COMPACT, WORK};
use super::{Cx, GATEWAY, Message, Order, SHOP, Service, Timer, WAREHOUSE};

impl Service {
    /// The processor starts on the first order that waits.
    pub fn begin(&mut self, cx: &mut Cx<'_>) {
        let Some(bytes) = self.waiting.first() else { return };
        cx.rule("decode, work, encode");
        let decoded = bytes.len();
        let encoded = Order::decode(bytes).map_or(0, |order| order.encode(cx.on(COMPACT)).len());
        let speed = u64::from(cx.params().count(CODING_SPEED)).max(1);
        let coding_us = (decoded + encoded) as u64 * 1_000_000 / speed;
        let working_us = cx.us(WORK);
        self.coding_us += coding_us;
        self.working_us += working_us;
        cx.say(|| {
            let (coding_ms, working_ms) = (coding_us / 1_000, working_us / 1_000);
            format!("{decoded} bytes to decode and {encoded} to encode take {coding_ms} ms, the work {working_ms} ms.")
        });
        cx.set_timer(Timer::Done, coding_us + working_us);
    }

    /// The processor is done with the first order.
    pub fn finish(&mut self, cx: &mut Cx<'_>) {
        if self.waiting.is_empty() {
            return;
        }
        if let Some(order) = Order::decode(&self.waiting.remove(0)) {
            let bytes = order.encode(cx.on(COMPACT));
            cx.rule("pass the order on");
            self.done += 1;
            match cx.me() {
                GATEWAY => cx.send(WAREHOUSE, Message::Order(bytes)),
                _ => cx.send(SHOP, Message::Receipt(bytes)),
            }
        }
        self.begin(cx);
    }
}
