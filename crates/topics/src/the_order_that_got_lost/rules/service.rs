//! A service renders pages one at a time and passes all other requests to the store.

use super::replica::Record;
use crate::the_order_that_got_lost::message::{
    Action, Answer, Message, Request, RequestId, Response,
};
use crate::the_order_that_got_lost::params::{RENDER, STOCK_PRIMARY};
use crate::the_order_that_got_lost::{
    Cx, GATEWAY, REPLICAS, RETRY_US, STEPS, Timer, other_replica, zone,
};
use engine::sim::sorted::SortedMap;
use engine::sim::{NodeId, Params};

const PAGES_MAX: usize = 12;
pub const ATTEMPTS_MAX: u8 = 5;
/// The time per page on the first service. A param sets it for the second.
const RENDER_US: u64 = 80_000;

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Service {
    /// Page requests in order of arrival. The first is being rendered.
    pub pages: Vec<Request>,
    /// Unanswered calls to the store by number.
    pub calls: SortedMap<u32, Call>,
}

#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Call {
    pub request: Request,
    attempts: u8,
    /// For a write that waits for its second copy: the replica that lacks it, the copy, and the
    /// answer that the customer gets afterward.
    copying: Option<(NodeId, Record, Response)>,
}

pub fn call_number(id: RequestId) -> u32 {
    id.account * STEPS as u32 + id.step
}

pub fn render_us(service: NodeId, params: &Params) -> u64 {
    [RENDER_US, params.us(RENDER)][zone(service)]
}

/// The replica that executes a request of this service.
pub fn home(request: &Request, cx: &Cx<'_>) -> NodeId {
    let needs_primary = cx.on(STOCK_PRIMARY) && request.action == Action::BuyLastCopy;
    REPLICAS[if needs_primary { 0 } else { zone(cx.me()) }]
}

impl Service {
    pub fn accept(&mut self, request: &Request, cx: &mut Cx<'_>) {
        if request.action == Action::Browse {
            return self.queue_page(request, cx);
        }
        cx.rule("call the store");
        let call = Call { request: *request, attempts: 0, copying: None };
        self.calls.insert(call_number(request.id), call);
        self.call_store(call_number(request.id), cx);
    }

    fn queue_page(&mut self, request: &Request, cx: &mut Cx<'_>) {
        cx.rule("render pages");
        match self.pages.len() {
            PAGES_MAX => return cx.send(GATEWAY, request.respond(Answer::Error)),
            0 => cx.set_timer(Timer::Render, render_us(cx.me(), cx.params())),
            _ => {}
        }
        self.pages.push(*request);
    }

    pub fn finish_page(&mut self, cx: &mut Cx<'_>) {
        cx.rule("render pages");
        let Some(request) = self.pages.first() else { return };
        cx.send(GATEWAY, request.respond(Answer::Ok));
        self.pages.remove(0);
        if !self.pages.is_empty() {
            cx.set_timer(Timer::Render, render_us(cx.me(), cx.params()));
        }
    }

    pub fn call_store(&mut self, call: u32, cx: &mut Cx<'_>) {
        let Some(Call { request, attempts, copying }) = self.calls.get_mut(&call) else { return };
        cx.rule("call the store");
        if *attempts == ATTEMPTS_MAX {
            cx.send(GATEWAY, request.respond(Answer::Error));
            self.calls.remove(&call);
            return;
        }
        *attempts += 1;
        match copying {
            Some((replica, record, _)) => {
                cx.send(*replica, Message::Copy(request.id, record.clone()));
            }
            None => cx.send(home(request, cx), Message::Request(*request)),
        }
        cx.set_timer(Timer::Retry(call), RETRY_US);
    }

    /// One replica has executed a write, and the service takes the result to the other.
    pub fn copy(&mut self, from: NodeId, response: &Response, record: &Record, cx: &mut Cx<'_>) {
        let number = call_number(response.id);
        let Some(call @ Call { copying: None, .. }) = self.calls.get_mut(&number) else { return };
        call.copying = Some((other_replica(from), record.clone(), response.clone()));
        call.attempts = 0;
        self.call_store(number, cx);
    }

    pub fn confirm_copy(&mut self, id: RequestId, cx: &mut Cx<'_>) {
        let copying = self.calls.get_mut(&call_number(id)).and_then(|call| call.copying.take());
        if let Some((.., response)) = copying {
            self.finish_call(&response, cx);
        }
    }

    pub fn finish_call(&mut self, response: &Response, cx: &mut Cx<'_>) {
        let call = call_number(response.id);
        // A repeated sale says "sold out" of the very sale that is being copied.
        if self.calls.get(&call).is_some_and(|call| call.copying.is_some()) {
            return;
        }
        if self.calls.remove(&call).is_some() {
            cx.cancel_timer(Timer::Retry(call));
            cx.send(GATEWAY, Message::Response(response.clone()));
        }
    }
}
