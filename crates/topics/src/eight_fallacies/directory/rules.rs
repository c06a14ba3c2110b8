//! The rules of the moving service.

use super::params::{LOOK_UP, WAIT};
use super::{Client, Cx, Message, REGISTRY, Stable, Timer};
use engine::sim::NodeId;

/// How often a client looks the service up for one request.
const LOOK_UPS_MAX: u32 = 4;
/// How long the registry waits before it repeats a `Stop`.
const STOP_AGAIN_US: u64 = 500_000;

pub fn send_stops(registry: &Stable, cx: &mut Cx<'_>) {
    for (host, number) in &registry.stopping {
        cx.send(*host, Message::Stop(*number));
    }
    if !registry.stopping.is_empty() {
        cx.set_timer(Timer::Stop, STOP_AGAIN_US);
    }
}

impl Client {
    /// Sends the request under way to where it thinks the service is.
    pub fn ask(&mut self, cx: &mut Cx<'_>) {
        cx.rule("go to the known address");
        self.is_looking_up = false;
        cx.send(self.address, Message::Request(self.number));
        cx.set_timer(Timer::Answer, cx.us(WAIT));
    }

    pub fn receive(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Answer(number) if number == self.number => {
                self.under_way = None;
                cx.cancel_timer(Timer::Answer);
            }
            // Copies of an answer must not use up the lookups.
            Message::NotHere(number)
                if number == self.number && from == self.address && !self.is_looking_up =>
            {
                self.find_nobody(cx)
            }
            Message::Address(host) if self.is_looking_up => {
                self.address = host;
                if self.under_way.is_some() {
                    self.ask(cx);
                }
            }
            _ => {}
        }
    }

    /// The service is not at its address, or does not answer: looks it up, or gives up.
    pub fn find_nobody(&mut self, cx: &mut Cx<'_>) {
        let Some(look_ups) = self.under_way else { return };
        cx.rule("look the address up");
        if cx.on(LOOK_UP) && look_ups < LOOK_UPS_MAX {
            (self.under_way, self.is_looking_up) = (Some(look_ups + 1), true);
            cx.send(REGISTRY, Message::Where);
            cx.set_timer(Timer::Answer, cx.us(WAIT));
        } else {
            let Client { address, number, .. } = *self;
            cx.say(|| {
                format!("Node {address} has not served request {number}: the client gives up.")
            });
            self.under_way = None;
            cx.cancel_timer(Timer::Answer);
        }
    }
}
