//! `try` and `raise`. An `except` catches only what is known to be the same exception in CPython. Any
//! other mistake, and every limit, stops the call.

use super::Machine;
use super::heap::{Live, add};
use super::statements::Flow;
use crate::mistake::Outcome;
use crate::syntax::{Exception, Expr, ExprKind, Handler, Name, Place, Try};
use crate::{Mistake, Value};
use std::cell::Cell;
use std::rc::Rc;
use std::sync::Arc;

/// The fuel that an exception costs, for the sentence that was made of it.
const CATCH_FUEL: usize = 30;
const UNCAUGHT: &str = " `except` can't catch this here.";

pub struct Raised {
    kind: Exception,
    /// What it was given, if CPython's message is known.
    argument: Option<Live>,
    /// Our sentence for it, where CPython has a message of its own. Otherwise empty.
    says: String,
}

#[derive(Default)]
pub struct Exceptions {
    /// What the mistake that is on its way out is, if it can be caught.
    flying: Cell<Option<Rc<Raised>>>,
    /// Those that are being handled, the innermost last.
    handled: Vec<(Rc<Raised>, Mistake)>,
    /// How many `try` statements are running.
    pub trying: u32,
}

impl Exceptions {
    pub fn is_assertion(&self) -> bool {
        self.flying.take().is_some_and(|raised| raised.kind == Exception::ASSERTION)
    }
}

impl<'p> Machine<'p> {
    /// Fails with a mistake that `except` can catch.
    #[cold]
    pub(super) fn raise<T>(&self, kind: Exception, says: impl Into<String>) -> Outcome<T> {
        let says = says.into();
        let raised = Raised { kind, argument: None, says: says.clone() };
        self.exceptions.flying.set(Some(Rc::new(raised)));
        self.fail(says)
    }

    #[cold]
    pub(super) fn raise_with<T>(
        &self,
        kind: Exception,
        argument: Option<Live>,
        says: String,
    ) -> Outcome<T> {
        self.exceptions.flying.set(Some(Rc::new(Raised { kind, argument, says: String::new() })));
        self.fail(says)
    }

    /// Fails with a `TypeError` if `is_certain`, and otherwise with a mistake that can't be caught.
    #[cold]
    pub(super) fn mistyped<T>(&self, is_certain: bool, says: impl Into<String>) -> Outcome<T> {
        if is_certain { self.raise(Exception::TYPE, says) } else { self.fail(says) }
    }

    /// Makes the exception on its way out one that can't be caught, if it is of this kind.
    pub(super) fn seal(&self, kind: Exception) {
        let flying = &self.exceptions.flying;
        flying.set(flying.take().filter(|raised| !kind.catches(raised.kind)));
    }

    /// `str(exception)`.
    pub(super) fn exception_text(&mut self, raised: &Raised) -> Outcome<Arc<str>> {
        let Some(argument) = &raised.argument else { return Ok(raised.says.as_str().into()) };
        let depth = self.depth;
        if let Live::Exception(_) = argument {
            self.descend()?;
        }
        let text = self.show(argument, Exception::KEY.catches(raised.kind));
        self.depth = depth;
        text
    }

    /// `repr(exception)`, within this many containers.
    pub(super) fn exception_repr(&mut self, raised: &Raised, depth: u32) -> Outcome<String> {
        let argument = match &raised.argument {
            Some(argument) => self.shown(argument, depth)?.to_string(),
            None if raised.says.is_empty() => String::new(),
            None => Value::text(&raised.says).to_string(),
        };
        Ok(format!("{}({argument})", self.exception_name(raised.kind)))
    }

    fn exception_name(&self, kind: Exception) -> &'p str {
        kind.own().map_or(kind.0, |own| &self.program.exceptions[own])
    }

    #[inline(never)]
    pub(super) fn raise_statement(
        &mut self,
        kind: Option<Exception>,
        message: Option<&'p Expr>,
    ) -> Outcome<()> {
        let Some(kind) = kind else {
            let Some((raised, why)) = self.exceptions.handled.last() else {
                return self.fail("A `raise` by itself can stand only in an `except`.");
            };
            self.exceptions.flying.set(Some(raised.clone()));
            return Err(Box::new(why.clone()));
        };
        let (at, argument) = (self.at, message.map(|message| self.eval(message)).transpose()?);
        let name = self.exception_name(kind);
        let says = match &argument {
            Some(argument) => {
                format!("This raises {name}(\"{}\").", self.show(argument, false)?)
            }
            None => format!("This raises {name}."),
        };
        self.at = at;
        self.raise_with(kind, argument, says)
    }

    #[inline(never)]
    pub(super) fn attempt(&mut self, attempt: &'p Try) -> Outcome<Flow> {
        let (depth, frame, slots) = (self.depth, self.frame, self.slots.len());
        // Returns the exception of a part that has failed, with the machine as it was at the `try`.
        let caught = |machine: &mut Self, why: Box<Mistake>| {
            let Some(raised) = machine.exceptions.flying.take() else { return Err(why) };
            (machine.depth, machine.frame) = (depth, frame);
            machine.slots.truncate(slots);
            machine
                .pay(CATCH_FUEL + why.says.len() / 8 + attempt.handlers.len())
                .map(|()| (raised, *why))
        };
        self.exceptions.trying += 1;
        let tried = self.block(&attempt.body);
        self.exceptions.trying -= 1;
        let outcome = match tried {
            Ok(Flow::Next) => self.block(&attempt.otherwise),
            Ok(flow) => Ok(flow),
            Err(why) => {
                let exception = caught(self, why).map_err(|mut why| {
                    if !attempt.handlers.is_empty() && !why.says.ends_with(UNCAUGHT) {
                        why.says.push_str(UNCAUGHT);
                    }
                    why
                })?;
                self.handle(&attempt.handlers, exception)
            }
        };
        if attempt.finally.is_empty() {
            return outcome;
        }
        let pending = match outcome {
            Ok(flow) => Ok(flow),
            Err(why) => Err(caught(self, why)?),
        };
        let handled = self.exceptions.handled.len();
        self.exceptions.handled.extend(pending.as_ref().err().cloned());
        let last = self.block(&attempt.finally);
        self.exceptions.handled.truncate(handled);
        match (last?, pending) {
            (Flow::Next, Ok(flow)) => Ok(flow),
            (Flow::Next, Err(exception)) => self.handle(&[], exception),
            (flow, _) => Ok(flow),
        }
    }

    /// Runs the first handler that catches the exception, or else lets that go on.
    fn handle(
        &mut self,
        handlers: &'p [Handler],
        (raised, why): (Rc<Raised>, Mistake),
    ) -> Outcome<Flow> {
        let catches =
            |handler: &&Handler| handler.catches.iter().any(|kind| kind.catches(raised.kind));
        let Some(handler) = handlers.iter().find(catches) else {
            self.exceptions.flying.set(Some(raised));
            return Err(Box::new(why));
        };
        self.note_line(handler.at);
        let slot = match handler.name.as_ref().map(|name| &name.kind) {
            Some(ExprKind::Name(Name { place: Place::Slot(slot), .. })) => Some(self.frame + slot),
            _ => None,
        };
        let exception = Live::Exception(add(&mut self.heap.exceptions, raised.clone()));
        slot.iter().for_each(|slot| self.slots[*slot] = Some(exception));
        self.exceptions.handled.push((raised, why));
        let flow = self.block(&handler.body);
        self.exceptions.handled.pop();
        slot.iter().for_each(|slot| self.slots[*slot] = None);
        flow
    }
}
