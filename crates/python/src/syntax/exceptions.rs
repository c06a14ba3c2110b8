//! The kinds of exception, and the statements `try` and `raise`.

use super::lexer::Token;
use super::parser::Parser;
use super::{Handler, StmtKind, Try};
use crate::limits::EXCEPTIONS_MAX;
use crate::mistake::{At, Outcome, did_you_mean, fail};

/// A class of Python's exceptions, by its name. For one of the program's own, that is the nearest
/// class of Python's, and a bit is set for itself and for each of the program's above it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Exception(pub &'static str, u32);

impl Exception {
    pub const ANY: Self = Self("Exception", 0);
    pub const ASSERTION: Self = Self("AssertionError", 0);
    pub const ATTRIBUTE: Self = Self("AttributeError", 0);
    pub const INDEX: Self = Self("IndexError", 0);
    pub const KEY: Self = Self("KeyError", 0);
    pub const RUNTIME: Self = Self("RuntimeError", 0);
    pub const STOP: Self = Self("StopIteration", 0);
    pub const TYPE: Self = Self("TypeError", 0);
    pub const VALUE: Self = Self("ValueError", 0);
    pub const ZERO: Self = Self("ZeroDivisionError", 0);

    /// Each one, and the class above it.
    const ALL: [(Self, Self); 15] = [
        (Self::ANY, Self::ANY),
        (Self::ASSERTION, Self::ANY),
        (Self::ATTRIBUTE, Self::ANY),
        (Self::INDEX, Self("LookupError", 0)),
        (Self::KEY, Self("LookupError", 0)),
        (Self::STOP, Self::ANY),
        (Self::TYPE, Self::ANY),
        (Self::VALUE, Self::ANY),
        (Self::ZERO, Self("ArithmeticError", 0)),
        (Self("ArithmeticError", 0), Self::ANY),
        (Self("LookupError", 0), Self::ANY),
        (Self("NotImplementedError", 0), Self::RUNTIME),
        (Self("OverflowError", 0), Self("ArithmeticError", 0)),
        (Self("TimeoutError", 0), Self::ANY),
        (Self::RUNTIME, Self::ANY),
    ];

    pub fn catches(self, raised: Self) -> bool {
        if self.1 != 0 {
            return raised.1 & self.1 == self.1;
        }
        self.0 == raised.0 || self == Self::ANY || Self::ALL.contains(&(Self(raised.0, 0), self))
    }

    /// Its index among the program's own exceptions, if it is one.
    pub fn own(self) -> Option<usize> {
        self.1.checked_ilog2().map(|index| index as usize)
    }
}

impl Parser<'_> {
    pub fn exception_named(&self, name: &str) -> Option<Exception> {
        let own = self.exceptions.iter().find(|(own, _)| own == name).map(|(_, kind)| *kind);
        own.or(Exception::ALL.into_iter().map(|(kind, _)| kind).find(|kind| kind.0 == name))
    }

    /// Finds each `class Name(SomeError)` first, since a function above it may raise it.
    pub fn survey_exceptions(&mut self) {
        for place in 0..self.tokens_left() {
            if let [Token::Word("class"), Token::Name(name), Token::Word("("), Token::Name(base)] =
                [0, 1, 2, 3].map(|offset| self.ahead(place + offset))
                && let Some(Exception(root, above)) = self.exception_named(base)
                && self.exceptions.len() < EXCEPTIONS_MAX
            {
                let kind = Exception(root, above | 1 << self.exceptions.len());
                self.exceptions.push((name.clone(), kind));
            }
        }
    }

    fn exception(&mut self) -> Outcome<Exception> {
        let (at, name) = (self.at(), self.name()?);
        let known = Exception::ALL.map(|(one, _)| one.0);
        match self.exception_named(&name) {
            Some(kind) => Ok(kind),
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
