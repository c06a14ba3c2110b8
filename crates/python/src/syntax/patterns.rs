//! Parses `match` and its patterns.

use super::lexer::Token;
use super::parser::Parser;
use super::{Attribute, Case, Expr, ExprKind, Field, Pattern, StmtKind};
use crate::Value;
use crate::mistake::{Outcome, fail};
use crate::sort::sorted;

impl Pattern {
    fn always_matches(&self) -> bool {
        match self {
            Pattern::Any => true,
            Pattern::As(inner, _) => inner.always_matches(),
            Pattern::Or(all) => all.iter().any(Pattern::always_matches),
            _ => false,
        }
    }
}

impl Parser<'_> {
    /// A whole `match` statement.
    pub fn matching(&mut self) -> Outcome<StmtKind> {
        self.advance();
        let (subject, mut cases) = (self.listed(Self::element)?, Vec::<Case>::new());
        self.suite(&mut |parser| {
            let is_open = |case: &&Case| case.guard.is_none() && case.pattern.always_matches();
            if let Some(open) = cases.last().filter(is_open) {
                let says = "This case matches everything, so it must be the last. A plain name takes the value: to compare with a constant, write `case value if value == NAME`.";
                return fail(open.at, says);
            }
            cases.push(parser.case()?);
            Ok(())
        })?;
        Ok(StmtKind::Match(subject, cases))
    }

    fn case(&mut self) -> Outcome<Case> {
        let (at, first) = (self.at(), self.bound.len());
        if !self.is_soft("case") {
            return self.expected("`case`");
        }
        self.advance();
        let pattern = self.sequence(None)?;
        let names = sorted(&self.bound[first..], &Ord::cmp);
        if let Some([name, _]) = names.array_windows().find(|[one, other]| one == other) {
            return fail(at, format!("This pattern sets `{name}` twice."));
        }
        let guard = self.eat("if").then(|| self.named()).transpose()?;
        Ok(Case { at, pattern, guard, body: self.block()? })
    }

    /// Patterns between commas, up to `close`. Only in square brackets is a single one a sequence.
    fn sequence(&mut self, close: Option<&str>) -> Outcome<Pattern> {
        let (at, mut items, mut star) = (self.at(), Vec::new(), None);
        let mut is_single = close != Some("]");
        while !close
            .map_or(!items.is_empty() && (self.is(":") || self.is("if")), |close| self.is(close))
        {
            if self.eat("*") {
                if star.replace(items.len()).is_some() {
                    return fail(at, "Only one of these patterns can have a `*`.");
                }
                items.push(self.capture()?);
            } else {
                items.push(self.nested(Self::pattern)?);
            }
            if !self.eat(",") {
                break;
            }
            is_single = false;
        }
        close.map(|close| self.close(close)).transpose()?;
        match items.pop_if(|_| is_single) {
            Some(_) if star.is_some() => fail(at, "A pattern with `*` needs square brackets."),
            Some(single) => Ok(single),
            None => Ok(Pattern::Sequence(items, star)),
        }
    }

    fn capture(&mut self) -> Outcome<Pattern> {
        if self.is_soft("_") {
            self.advance();
            return Ok(Pattern::Any);
        }
        Ok(Pattern::As(Box::new(Pattern::Any), self.binding()?))
    }

    fn real_binding(&mut self) -> Outcome<Expr> {
        if self.is_soft("_") {
            fail(self.at(), "`_` can't take a value here.")
        } else {
            self.binding()
        }
    }

    fn pattern(&mut self) -> Outcome<Pattern> {
        let (at, first) = (self.at(), self.bound.len());
        let mut pattern = self.closed()?;
        if self.is("|") {
            let (mut all, end) = (vec![pattern], self.bound.len());
            let names = sorted(&self.bound[first..], &Ord::cmp);
            while self.eat("|") {
                if all.last().is_some_and(Pattern::always_matches) {
                    return fail(
                        at,
                        "A plain name matches everything, so nothing can follow it after `|`.",
                    );
                }
                all.push(self.closed()?);
                if sorted(&self.bound.split_off(end), &Ord::cmp) != names {
                    return fail(at, "All sides of `|` must set the same names.");
                }
            }
            pattern = Pattern::Or(all);
        }
        Ok(if self.eat("as") {
            Pattern::As(Box::new(pattern), self.real_binding()?)
        } else {
            pattern
        })
    }

    fn closed(&mut self) -> Outcome<Pattern> {
        if self.eat("(") {
            return self.sequence(Some(")"));
        } else if self.eat("[") {
            return self.sequence(Some("]"));
        } else if self.eat("{") {
            return self.mapping();
        }
        let is_name = matches!(self.peek(), Token::Name(_));
        if self.is_soft("_") || (is_name && !matches!(self.ahead(1), Token::Word("." | "("))) {
            return self.capture();
        }
        let value = self.fixed_value()?;
        if is_name && self.eat("(") { self.fields(value) } else { Ok(Pattern::Value(value)) }
    }

    /// A literal, or a name with any dots.
    fn fixed_value(&mut self) -> Outcome<Expr> {
        let (at, is_negative) = (self.at(), self.eat("-"));
        let value = match *self.peek() {
            Token::Int(number) if is_negative => Value::Int(-number),
            _ if is_negative => return self.expected("an integer"),
            Token::Name(_) => {
                let mut value = Expr::variable(at, self.name()?);
                while self.eat(".") {
                    let attribute = Attribute { name: self.name()?, field: Field::Stored(0) };
                    value = Expr { at, kind: ExprKind::Attribute(Box::new(value), attribute) };
                    self.count_operator()?;
                }
                return Ok(value);
            }
            Token::Int(_) | Token::Float(_) | Token::Word("None" | "True" | "False") => {
                return self.atom();
            }
            Token::Text(_) => {
                let text = self.atom()?;
                let is_plain = matches!(text.kind, ExprKind::Literal(_));
                return if is_plain { Ok(text) } else { fail(at, "An f-string is no pattern.") };
            }
            _ => return self.expected("a pattern"),
        };
        self.advance();
        Ok(Expr::literal(at, value))
    }

    fn mapping(&mut self) -> Outcome<Pattern> {
        let (mut entries, mut rest) = (Vec::<(Expr, Pattern)>::new(), None);
        while rest.is_none() && !self.is("}") {
            if self.eat("**") {
                rest = Some(self.real_binding()?);
            } else {
                let key = self.fixed_value()?;
                if key.name().is_some() {
                    return fail(
                        key.at,
                        "A key in a pattern is a literal, or a member of an enum.",
                    );
                }
                self.expect(":")?;
                self.count_operator()?;
                entries.push((key, self.nested(Self::pattern)?));
            }
            if !self.eat(",") {
                break;
            }
        }
        self.close("}").map(|()| Pattern::Mapping(entries, rest))
    }

    fn fields(&mut self, class: Expr) -> Outcome<Pattern> {
        let mut fields: Vec<(Option<String>, Pattern)> = Vec::new();
        while !self.is(")") {
            let name = (*self.ahead(1) == Token::Word("=")).then(|| self.name()).transpose()?;
            if name.is_some() {
                self.advance();
            } else if fields.last().is_some_and(|(name, _)| name.is_some()) {
                return fail(self.at(), "This pattern needs a name, like the one before it.");
            }
            self.count_operator()?;
            fields.push((name, self.nested(Self::pattern)?));
            if !self.eat(",") {
                break;
            }
        }
        self.close(")").map(|()| Pattern::Class(class, fields))
    }
}
