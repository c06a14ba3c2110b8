//! The kinds of exception, and the statements `try` and `raise`.

use super::lexer::Token;
use super::parser::Parser;
use super::{Handler, StmtKind, Try};
use crate::mistake::{At, Outcome, did_you_mean, fail};

/// A class of Python's exceptions, by its name.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Exception(pub &'static str);

impl Exception {
    pub const ANY: Self = Self("Exception");
    pub const ASSERTION: Self = Self("AssertionError");
    pub const ATTRIBUTE: Self = Self("AttributeError");
    pub const INDEX: Self = Self("IndexError");
    pub const KEY: Self = Self("KeyError");
    pub const STOP: Self = Self("StopIteration");
    pub const TYPE: Self = Self("TypeError");
    pub const VALUE: Self = Self("ValueError");
    pub const ZERO: Self = Self("ZeroDivisionError");

    /// Each one, and the class above it.
    const ALL: [(Self, Self); 13] = [
        (Self::ANY, Self::ANY),
        (Self::ASSERTION, Self::ANY),
        (Self::ATTRIBUTE, Self::ANY),
        (Self::INDEX, Self("LookupError")),
        (Self::KEY, Self("LookupError")),
        (Self::STOP, Self::ANY),
        (Self::TYPE, Self::ANY),
        (Self::VALUE, Self::ANY),
        (Self::ZERO, Self("ArithmeticError")),
        (Self("ArithmeticError"), Self::ANY),
        (Self("LookupError"), Self::ANY),
        (Self("NotImplementedError"), Self("RuntimeError")),
        (Self("RuntimeError"), Self::ANY),
    ];

    pub fn catches(self, raised: Self) -> bool {
        self == raised || self == Self::ANY || Self::ALL.contains(&(raised, self))
    }
}

impl Parser<'_> {
    fn exception(&mut self) -> Outcome<Exception> {
        let (at, name) = (self.at(), self.name()?);
        let known = Exception::ALL.map(|(one, _)| one.0);
        match known.into_iter().find(|own| *own == name) {
            Some(name) => Ok(Exception(name)),
            None => fail(
                at,
                format!("There is no exception `{name}` here.{}", did_you_mean(&name, known)),
            ),
        }
    }

    /// What follows `try`.
    pub fn attempt(&mut self, at: At) -> Outcome<StmtKind> {
        let (body, mut handlers, mut is_bare) = (self.block()?, Vec::new(), false);
        while self.is("except") {
            if is_bare {
                return fail(
                    self.at(),
                    "The `except` above this one catches everything, so it must be the last.",
                );
            }
            is_bare = *self.ahead(1) == Token::Word(":");
            handlers.push(self.handler()?);
        }
        let otherwise = if handlers.is_empty() { Vec::new() } else { self.otherwise()? };
        if handlers.is_empty() && !self.is("finally") {
            return fail(at, "This `try` needs an `except` or a `finally`.");
        }
        let finally = if self.eat("finally") { self.block()? } else { Vec::new() };
        Ok(StmtKind::Try(Box::new(Try { body, handlers, otherwise, finally })))
    }

    fn handler(&mut self) -> Outcome<Handler> {
        let (at, mut catches) = (self.at(), Vec::new());
        self.advance();
        if self.eat("(") {
            while catches.is_empty() || (self.eat(",") && !self.is(")")) {
                catches.push(self.exception()?);
            }
            self.expect(")")?;
        } else {
            catches.push(if self.is(":") { Exception::ANY } else { self.exception()? });
        }
        let name = self.eat("as").then(|| self.binding()).transpose()?;
        Ok(Handler { at, catches, name, body: self.block()? })
    }

    /// What follows `raise`.
    pub fn raise(&mut self) -> Outcome<StmtKind> {
        let exception = self.starts_expression().then(|| self.exception()).transpose()?;
        let mut message = None;
        if exception.is_some() && self.eat("(") {
            message = (!self.is(")")).then(|| self.expression()).transpose()?;
            self.expect(")")?;
        }
        if self.is("from") {
            return fail(self.at(), "`raise` takes no `from` here. Leave that out.");
        }
        Ok(StmtKind::Raise(exception, message))
    }
}
