//! The database: one query at a time, in order of arrival. It can't tell whether anybody still waits.

use crate::caching::FIRST_SERVER as SERVER;
use crate::caching::under_load::params::{ROOM, WORK};
use crate::caching::under_load::{Cx, Message, Read, Timer};

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Database {
    /// It works on the first.
    pub line: Vec<Read>,
}

impl Database {
    pub fn admit(&mut self, read: Read, cx: &mut Cx<'_>) {
        cx.rule("admit a query");
        if self.line.len() >= cx.params().count(ROOM) as usize {
            return cx.send(SERVER, Message::Busy(read));
        }

        if self.line.is_empty() {
            cx.set_timer(Timer::Work, cx.us(WORK));
        }
        self.line.push(read);
    }

    /// The timer runs only while the line holds a query.
    pub fn finish(&mut self, cx: &mut Cx<'_>) {
        cx.rule("finish a query");
        let read = self.line.remove(0);
        cx.send(SERVER, Message::Row(read));
        if !self.line.is_empty() {
            cx.set_timer(Timer::Work, cx.us(WORK));
        }
    }
}
