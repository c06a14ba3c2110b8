//! Resolves calls, and the few whose arguments are no values: types, and what makes a default.

use super::Resolver;
use super::advice::instead;
use super::expressions::{cluster_hint, hint};
use super::imports::{Imported, import_hint};
use crate::classes::{Kind, MAKERS, Missing};
use crate::machine::{builtin, callable_names, imported_builtin, method_names};
use crate::mistake::{At, Outcome, did_you_mean, fail};
use crate::syntax::{
    Attribute, Binary, CallSite, Callee, Expr, ExprKind, Field, Key, Shape, Type, callee,
};
use crate::{Defaulting, Entries, HostCall, Symbol, Value};
use std::sync::Arc;

/// What may take a generator. Each uses it up before it returns, so it never outlives its variables.
const CONSUMERS: &str = "Counter all any bytearray bytes deque dict extend extendleft join list max min next set sorted sum tuple update";
/// What reads the items of its first argument, and so may take an enum.
const READERS: &str = "enumerate iter len list set sorted tuple zip";
/// Functions of Python that the subset leaves out.
const LEFT_OUT: &str = "filter frozenset hash id map open super type";

pub fn is_among(all: &str, name: &str) -> bool {
    all.split(' ').any(|known| known == name)
}

impl Resolver<'_> {
    pub(super) fn function_names(&self) -> impl Iterator<Item = &str> {
        let own = self.functions.iter().map(|signature| signature.name.as_str());
        own.chain(self.host.iter().copied()).chain(callable_names().map(|name| -> &str { name }))
    }

    /// Whether the program or its host gives this name a meaning, which wins over Python's.
    pub(super) fn is_own(&self, name: &str) -> bool {
        self.place(name).is_some()
            || self.is_variable(name)
            || self.class_named(name).is_some()
            || self.imported_name(name).is_some()
            || self.host.contains(&name)
            || self.functions.iter().any(|own| own.name == name)
    }

    /// What `super().name` or `int.from_bytes` is.
    fn special_method(&self, receiver: &Expr, name: &str) -> Option<Callee> {
        if let ExprKind::Call(site) = &receiver.kind
            && matches!(&site.callee, Callee::Unresolved(own) if own == "super" && !self.is_own(own))
            && site.positional.len() + site.named.len() == 0
        {
            let (base, own) = self.above.as_ref()?;
            let mut own = Expr::variable(receiver.at, own.clone());
            if let ExprKind::Name(own) = &mut own.kind {
                own.place = self.place(&own.text)?;
            }
            return Some(Callee::Super(*base, own, name.to_owned()));
        }
        let owner = receiver.name().filter(|owner| !self.is_own(owner))?;
        imported_builtin(owner, name).filter(|_| MAKERS.contains(&owner)).map(Callee::Builtin)
    }

    pub(super) fn imported_callee(&self, callee: &Callee) -> Option<Result<Imported, String>> {
        match callee {
            Callee::Unresolved(name) => self.imported_name(name).map(Ok),
            Callee::Method(receiver, name) => self.of_module(receiver, name),
            _ => None,
        }
    }

    fn method(&mut self, receiver: &mut Expr, name: &str, at: At) -> Outcome<()> {
        let is_type = |own: &&str| MAKERS.contains(own) && self.place(own).is_none();
        if let Some(own) = receiver.name().filter(is_type) {
            return fail(
                at,
                format!(
                    "`{own}.{name}` doesn't exist here. Methods are called on a value, not on its type."
                ),
            );
        }

        let failures = self.failures;
        self.expr(receiver);
        let is_known = method_names().any(|known| known == name)
            || self.methods.iter().chain(&self.fields).any(|own| own == name);
        if is_known || self.failures > failures || self.excuses(name) {
            return Ok(());
        }
        let hint = match self.function_names().any(|function| function == name) {
            true => format!(" Did you mean the function, `{name}(…)`?"),
            false => hint(
                name,
                self.methods
                    .iter()
                    .map(String::as_str)
                    .chain(method_names().map(|name| -> &str { name })),
            ),
        };
        fail(at, format!("There is no method `{name}` here.{hint}"))
    }

    pub(super) fn callee(&mut self, callee: &mut Callee, at: At) -> Outcome<()> {
        if let Some(imported) = self.imported_callee(callee) {
            let (module, name) = imported.or_else(|why| fail(at, why))?;
            let Some(builtin) = name.and_then(|name| imported_builtin(module, name)) else {
                let name = name.unwrap_or(module);
                return fail(at, format!("`{name}` can't be called in this place."));
            };
            *callee = Callee::Builtin(builtin);
            return Ok(());
        }
        let name = match callee {
            Callee::Unresolved(name) => name.as_str(),
            Callee::Method(receiver, name) => {
                let Some(special) = self.special_method(receiver, name) else {
                    return self.method(receiver, name, at);
                };
                *callee = special;
                return Ok(());
            }
            Callee::Value(value) => {
                self.expr(value);
                return Ok(());
            }
            _ => return Ok(()),
        };
        if self.place(name).is_some() || self.is_variable(name) {
            if builtin(name).is_some() {
                return fail(at, format!("`{name}` is a variable here, so it can't be called."));
            }
            *callee = Callee::Value(Expr::variable(at, name.to_owned()));
            return self.callee(callee, at);
        }
        if self.aliases.iter().any(|own| own == name) {
            return fail(at, format!("`{name}` is only for type hints here."));
        }
        let own = self.functions.iter().position(|signature| signature.name == name);
        let host = self.host.iter().position(|known| *known == name);
        *callee = match (own, self.class_named(name), host, builtin(name)) {
            (Some(index), ..) => {
                self.called.push(Symbol::Function(index as u32));
                Callee::Function(index)
            }
            (_, Some(index), ..) => {
                if self.program.classes[index].class.has_special_methods {
                    self.called.push(Symbol::Class(index as u32));
                }
                Callee::Class(index)
            }
            (.., Some(index), _) => Callee::Host(index),
            (.., Some(builtin)) => Callee::Builtin(builtin),
            _ if self.excuses(name) => return Ok(()),
            _ if is_among(LEFT_OUT, name) => {
                return fail(at, format!("Python's `{name}` doesn't exist here.{}", instead(name)));
            }
            _ => {
                let classes = self.program.classes.iter().map(|own| own.class.name.as_str());
                let hint = import_hint(name).unwrap_or_else(|| {
                    did_you_mean(name, self.function_names().chain(classes)) + cluster_hint(name)
                });
                return fail(at, format!("There is no function `{name}` here.{hint}"));
            }
        };
        Ok(())
    }

    pub(super) fn call(&mut self, expr: &mut Expr) -> Outcome<()> {
        let (at, ExprKind::Call(site)) = (expr.at, &mut expr.kind) else { return Ok(()) };
        let (failures, outcome) = (self.failures, self.callee(&mut site.callee, at));
        self.note(outcome);
        let name = match &site.callee {
            Callee::Builtin(builtin) => builtin.name,
            Callee::Method(_, name) => name,
            // What its arguments mean depends on what it was meant to be.
            Callee::Unresolved(_) if self.failures > failures => return Ok(()),
            _ => "",
        };
        let is_builtin = matches!(site.callee, Callee::Builtin(_));
        let takes_generator = is_among(CONSUMERS, name)
            && (is_builtin || !self.methods.iter().any(|own| own == name));
        match site.positional.as_mut_slice() {
            [value, types]
                if is_builtin
                    && name == "isinstance"
                    && site.named.is_empty()
                    && !value.is_starred() =>
            {
                self.expr(value);
                self.types(types)?;
                expr.kind = ExprKind::IsInstance(Box::new([value.take(), types.take()]));
                return Ok(());
            }
            [maker, rest @ ..] if is_builtin && name == "defaultdict" => {
                let empty = Defaulting {
                    missing: self.factory(maker.take())?,
                    entries: Entries::default(),
                };
                maker.kind = ExprKind::Literal(Value::Defaulting(Arc::new(empty)));
                self.all(rest);
            }
            [count, items] if is_builtin && is_among("nlargest nsmallest", name) => {
                self.expr(count);
                if !self.generator(items) {
                    self.iterable(items);
                }
            }
            [first, rest @ ..] => {
                if !(takes_generator && self.generator(first)) {
                    match is_builtin && is_among(READERS, name) {
                        true => self.iterable(first),
                        false => self.expr(first),
                    }
                }
                self.all(rest);
            }
            [] => {}
        }
        if is_builtin && is_among("getattr hasattr setattr", name) {
            self.attribute_by_name(site.positional.get(1))?;
        }

        let takes_key = match &site.callee {
            Callee::Builtin(builtin) => builtin.takes_key(),
            _ => name == "sort",
        };
        for (name, argument) in &mut site.named {
            if takes_key && &**name == "key" {
                let outcome = self.key_argument(argument);
                self.note(outcome);
            } else {
                self.expr(argument);
            }
        }
        self.check_call(site, at)
    }

    fn key_argument(&mut self, argument: &mut Expr) -> Outcome<()> {
        if !matches!(argument.kind, ExprKind::Key(_)) {
            argument.kind = ExprKind::Key(Box::new(Key::Callee(callee(argument.take())?)));
        }
        let ExprKind::Key(key) = &mut argument.kind else { return Ok(()) };
        self.key(key, argument.at)
    }

    /// Gives a place in the node to an attribute that `getattr` and the like name in quotes.
    fn attribute_by_name(&mut self, name: Option<&Expr>) -> Outcome<()> {
        let Some(Expr { at, kind: ExprKind::Literal(Value::Text(name)) }) = name else {
            return Ok(());
        };
        let mut attribute = Attribute { name: name.to_string(), field: Field::Id };
        self.register(&mut attribute, *at, true)?;
        if let Field::Stored(index) = attribute.field {
            self.never_set[index] = None;
        }
        Ok(())
    }

    fn check_call(&mut self, site: &CallSite, at: At) -> Outcome<()> {
        let names: Vec<&str> = site.named.iter().map(|(name, _)| &**name).collect();
        let unpacks = names.contains(&"") || site.positional.iter().any(Expr::is_starred);
        let signature = match site.callee {
            Callee::Function(index) => &self.functions[index],
            Callee::Class(index)
                if matches!(
                    self.program.classes[index].class.kind,
                    Kind::Dataclass | Kind::NamedTuple
                ) =>
            {
                &self.program.classes[index].signature
            }
            Callee::Host(function) => {
                let literal = |argument: &Expr| match &argument.kind {
                    ExprKind::Literal(value) => Some(value.clone()),
                    _ => None,
                };
                let literals = site.positional.iter().map(literal).collect();
                let names = site.named.iter().map(|(name, _)| name.clone()).collect();
                self.program.host_calls.push(HostCall { function, at, literals, names, unpacks });
                return Ok(());
            }
            _ => return Ok(()),
        };
        if unpacks || self.mistakes.unsure.contains(&signature.name) {
            return Ok(());
        }
        signature.admits(site.positional.len(), &names).or_else(|why| fail(at, why))
    }

    /// Makes [`ExprKind::Types`] of a type, or of several in a tuple or with `|`.
    pub(super) fn types(&mut self, expr: &mut Expr) -> Outcome<()> {
        let (mut all, failures) = (Vec::new(), self.failures);
        self.gather_types(expr, false, &mut all)?;
        if self.failures == failures {
            expr.kind = ExprKind::Types(all);
        }
        Ok(())
    }

    fn gather_types(&mut self, expr: &Expr, is_in_union: bool, all: &mut Vec<Type>) -> Outcome<()> {
        let is_none = |part: &Expr| matches!(part.kind, ExprKind::Literal(Value::None));
        match (&expr.kind, self.named_type(expr)) {
            (_, Some(own)) => all.push(own),
            (ExprKind::Display(Shape::Tuple, items), _) if !is_in_union => {
                return items.iter().try_for_each(|item| self.gather_types(item, false, all));
            }
            (ExprKind::Binary(Binary::Or, parts), _) if !parts.iter().all(is_none) => {
                return parts.iter().try_for_each(|part| self.gather_types(part, true, all));
            }
            _ if is_in_union && is_none(expr) => all.push(Type::Builtin("None")),
            _ if expr.name().is_some_and(|name| self.excuses(name)) => {}
            _ => {
                return fail(
                    expr.at,
                    "This needs the plain name of a type, such as `int`, `list`, or a class of this script.",
                );
            }
        }
        Ok(())
    }

    /// What makes a default: a type, a function, or a `lambda` that uses no variable.
    pub(super) fn factory(&mut self, maker: Expr) -> Outcome<Missing> {
        if let Some(Type::Builtin(name)) = self.named_type(&maker)
            && let Some((place, _)) = (0..).zip(MAKERS).find(|(_, own)| *own == name)
        {
            return Ok(Missing::Calls(place));
        }
        let (at, call) = (maker.at, |callee| {
            ExprKind::Call(Box::new(CallSite { callee, positional: Vec::new(), named: Vec::new() }))
        });
        let is_imported = self.imported(&maker).is_some();
        let mut body = match maker.kind {
            ExprKind::Lambda(body) => *body,
            ExprKind::Name(name) => Expr { at, kind: call(Callee::Unresolved(name.text)) },
            ExprKind::Attribute(module, attribute) if is_imported => {
                Expr { at, kind: call(Callee::Method(*module, attribute.name)) }
            }
            _ => {
                return fail(
                    at,
                    "This needs something that makes a value, such as `list` or `lambda: 0`.",
                );
            }
        };
        let (hidden, outer) = (self.hidden.len(), std::mem::take(&mut self.variables));
        self.hidden.extend(outer.iter().map(|(name, _)| name.clone()));
        let counts = (std::mem::take(&mut self.slots), std::mem::take(&mut self.assignable));
        self.expr(&mut body);
        self.program.factories.push((body, self.slots));
        self.hidden.truncate(hidden);
        (self.variables, (self.slots, self.assignable)) = (outer, counts);
        Ok(Missing::Evaluates(self.program.factories.len() as u32 - 1))
    }
}
