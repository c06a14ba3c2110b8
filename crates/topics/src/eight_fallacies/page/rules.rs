//! The rules of the page.

use super::params::{ONE_CALL, PARTS, PAUSE};
use super::{Browser, Bulk, Cx, LOST_US, Message, SERVER, Timer, duration};

impl Browser {
    /// Asks for the next part, or for all that are missing.
    pub fn ask(&mut self, cx: &mut Cx<'_>) {
        cx.rule("ask for parts");
        let missing = cx.params().count(PARTS).saturating_sub(self.now.parts).max(1);
        let count = if cx.on(ONE_CALL) { missing } else { 1 };
        self.now.calls += 1;
        cx.send(SERVER, Message::Get(self.now.number, self.now.parts, count));
        cx.set_timer(Timer::Answer, LOST_US);
    }

    /// Takes in the parts that it is waiting for; those of an earlier page and repeated ones are
    /// ignored.
    pub fn receive(&mut self, page: u32, (first, count): (u32, u32), bulk: Bulk, cx: &mut Cx<'_>) {
        cx.rule("count the parts");
        if !self.is_loading || (page, first) != (self.now.number, self.now.parts) {
            return;
        }
        self.now.parts += count;
        self.now.bytes += u64::from(bulk.0);
        if self.now.parts < cx.params().count(PARTS) {
            return self.ask(cx);
        }
        let took_us =
            u64::try_from(cx.monotonic_us().saturating_sub(self.now.began_us)).unwrap_or(0);
        cx.say(|| format!("The page has loaded after {}.", duration(took_us)));
        self.is_loading = false;
        self.loaded += 1;
        self.last = Some((self.now.clone(), took_us));
        cx.cancel_timer(Timer::Patience);
        cx.cancel_timer(Timer::Answer);
        cx.set_timer(Timer::Open, cx.us(PAUSE));
    }
}
