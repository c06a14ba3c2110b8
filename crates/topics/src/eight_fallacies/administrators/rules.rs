//! The rules of the idle connection.

use super::params::{AGREE, IDLE, PING_EVERY, WAIT};
use super::{APPLICATION, Application, Cx, DATABASE, GATEWAY, Message, Timer};
use engine::sim::{NodeId, Params};

/// How often the application pings within an idle limit that it knows.
const PINGS_IN_LIMIT: u64 = 3;

/// The gateway passes on what arrives over an open connection, which is then no longer idle. If it
/// states its limit, a new one applies only once it has been stated.
pub fn pass(limit_us: &mut u64, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
    cx.rule("pass a message on");
    let is_told = matches!(message, Message::Open | Message::Ping);
    if is_told || !cx.on(AGREE) {
        *limit_us = cx.us(IDLE);
    }
    cx.set_timer(Timer::Idle, *limit_us);
    let stated_us = if cx.on(AGREE) { cx.us(IDLE) } else { 0 };
    match message {
        Message::Open => cx.send(from, Message::Opened(stated_us)),
        Message::Ping => cx.send(from, Message::Pong(stated_us)),
        Message::Query(number) => cx.send(DATABASE, Message::Query(*number)),
        Message::Answer(number) => cx.send(APPLICATION, Message::Answer(*number)),
        Message::Opened(_) | Message::Pong(_) => {}
    }
}

impl Application {
    /// Asks for a connection, and for another if that takes too long.
    pub fn open(&mut self, cx: &mut Cx<'_>) {
        cx.rule("open a connection");
        (self.is_open, self.is_waiting) = (false, false);
        cx.cancel_timer(Timer::Ping);
        cx.send(GATEWAY, Message::Open);
        cx.set_timer(Timer::Answer, cx.us(WAIT));
    }

    /// Time between two pings: the application's own, or less if the gateway has stated a limit.
    pub fn ping_us(&self, params: &Params) -> u64 {
        match self.limit_us {
            0 => params.us(PING_EVERY),
            limit_us => params.us(PING_EVERY).min(limit_us / PINGS_IN_LIMIT),
        }
    }

    pub fn wait_for_ping(&self, cx: &mut Cx<'_>) {
        cx.set_timer(Timer::Ping, self.ping_us(cx.params()));
    }

    pub fn receive(&mut self, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Opened(limit_us) if !self.is_open => {
                (self.is_open, self.limit_us) = (true, limit_us);
                cx.cancel_timer(Timer::Answer);
                self.wait_for_ping(cx);
            }
            // Only a lower limit counts: a higher one may come from an old Pong.
            Message::Pong(limit_us)
                if self.is_open
                    && (limit_us < self.limit_us || self.limit_us == 0 && limit_us > 0) =>
            {
                self.limit_us = limit_us;
                self.wait_for_ping(cx);
            }
            Message::Answer(number) if number == self.number && self.is_waiting => {
                self.is_waiting = false;
                cx.cancel_timer(Timer::Answer);
            }
            _ => {}
        }
    }
}
