//! Makes dataclasses and enums of a program's classes.

use super::Resolver;
use super::imports::import_hint;
use crate::classes::Class;
use crate::mistake::{Outcome, fail};
use crate::program::{Definition, FieldDefault};
use crate::syntax::{CallSite, ClassSource, Expr, ExprKind, FieldSource};
use crate::{Member, Signature, Value};
use std::sync::Arc;

const KINDS: &str = "A class is a plain dataclass or a plain enum here: `@dataclass` above it, or `(Enum)` after its name.";

impl Resolver<'_> {
    pub(super) fn class_named(&self, name: &str) -> Option<usize> {
        self.program
            .classes
            .iter()
            .position(|own| own.class.name == name)
            .filter(|_| !self.is_variable(name))
    }

    /// The members, if this names an enum.
    pub(super) fn members(&self, expr: &Expr) -> Option<&[Value]> {
        let members = &self.program.classes[self.class_named(expr.name()?)?].members;
        Some(members.as_slice()).filter(|members| !members.is_empty())
    }

    /// The call, if this is one of the imported function with that name.
    fn call_of<'e>(&self, expr: &'e mut Expr, name: &str) -> Option<&'e mut CallSite> {
        let ExprKind::Call(site) = &mut expr.kind else { return None };
        let (_, own) = self.imported_callee(&site.callee)?.ok()?;
        (own == Some(name)).then_some(&mut **site)
    }

    pub(super) fn class(&mut self, source: ClassSource) -> Outcome<()> {
        let ClassSource { name, at, decorator, bases, fields, mut methods } = source;
        let index = self.program.classes.len();
        let mut class = Class {
            index,
            name: name.clone(),
            fields: Vec::new(),
            is_frozen: false,
            is_ordered: false,
        };
        let is_enum = match (decorator, bases.as_slice()) {
            (Some(decorator), []) => self.options(decorator, &mut class).map(|()| false)?,
            (None, [base]) if self.imported(base) == Some(("enum", Some("Enum"))) => true,
            (_, bases) => {
                // That nothing sets its fields only follows from this mistake.
                self.mistakes.unsure.extend(fields.into_iter().map(|field| field.name));
                return if let [base] = bases { self.refuse_kind(base) } else { fail(at, KINDS) };
            }
        };
        let mut names: Vec<String> = Vec::new();
        let of_methods = methods.iter().map(|method| (&method.signature.name, method.signature.at));
        for (name, at) in fields.iter().map(|field| (&field.name, field.at)).chain(of_methods) {
            if names.contains(name) {
                return fail(at, format!("`{name}` is defined twice."));
            }
            let is_taken = name.starts_with('_') || ["name", "value"].contains(&name.as_str());
            if name == "mro" || (is_enum && is_taken) {
                return fail(
                    at,
                    format!(
                        "Python may use `{name}` for itself in this class. Choose another name."
                    ),
                );
            }
            names.push(name.clone());
        }
        class.fields = if is_enum { Vec::new() } else { names[..fields.len()].to_vec() };
        let signature =
            Signature { name, at, parameters: class.fields.clone(), required: 0, doc: None };
        let (defaults, members) = (Vec::new(), Vec::new());
        let mut definition = Definition {
            class: Arc::new(class),
            signature,
            defaults,
            members,
            methods: Vec::new(),
        };
        let is_empty = fields.is_empty();
        self.hidden = names;
        for field in fields {
            let outcome = if is_enum {
                self.member(field, &mut definition)
            } else {
                self.field(field, &mut definition)
            };
            self.note(outcome);
        }
        methods.iter_mut().for_each(|method| self.defaults(method));
        self.hidden.clear();
        if is_enum && is_empty {
            return fail(at, "An enum needs at least one member here.");
        }
        self.program.classes.push(Definition { methods, ..definition });
        Ok(())
    }

    fn refuse_kind(&mut self, expr: &Expr) -> Outcome<()> {
        let unknown = expr.name().filter(|name| self.imported_name(name).is_none());
        if unknown.is_some_and(|name| self.excuses(name)) {
            return Ok(());
        }
        fail(expr.at, KINDS.to_owned() + &unknown.and_then(import_hint).unwrap_or_default())
    }

    fn options(&mut self, mut decorator: Expr, class: &mut Class) -> Outcome<()> {
        if self.imported(&decorator) == Some(("dataclasses", Some("dataclass"))) {
            return Ok(());
        }
        let at = decorator.at;
        let Some(site) =
            self.call_of(&mut decorator, "dataclass").filter(|site| site.positional.is_empty())
        else {
            return self.refuse_kind(&decorator);
        };
        for (name, value) in &site.named {
            match (&**name, &value.kind) {
                ("frozen", ExprKind::Literal(Value::Bool(is))) => class.is_frozen = *is,
                ("order", ExprKind::Literal(Value::Bool(is))) => class.is_ordered = *is,
                ("slots", ExprKind::Literal(Value::Bool(_))) => {}
                _ => {
                    return fail(
                        at,
                        "`@dataclass` takes only `frozen=`, `order=`, and `slots=` here, with `True` or `False`.",
                    );
                }
            }
        }
        Ok(())
    }

    fn field(&mut self, field: FieldSource, definition: &mut Definition) -> Outcome<()> {
        let FieldSource { name, at, has_hint, value } = field;
        if !has_hint {
            return fail(at, format!("A field needs a type hint: `{name}: int = …`."));
        }
        let Some(mut value) = value else {
            definition.signature.required += 1;
            return match definition.defaults.is_empty() {
                true => Ok(()),
                false => fail(at, format!("`{name}` needs a default, like the one before it.")),
            };
        };
        // Within its own default, a field's name is not yet the field's.
        self.hidden.retain(|own| *own != name);
        let default = match self.call_of(&mut value, "field") {
            None => self.fixed_default(value),
            Some(site) => match (site.positional.len(), site.named.as_mut_slice()) {
                (0, [(key, value)]) if &**key == "default" => self.fixed_default(value.take()),
                (0, [(key, maker)]) if &**key == "default_factory" => {
                    self.factory(maker.take()).map(FieldDefault::Made)
                }
                _ => fail(at, "`field` takes either `default=` or `default_factory=` here."),
            },
        };
        self.hidden.push(name);
        default.map(|default| definition.defaults.push(default))
    }

    fn fixed_default(&mut self, expr: Expr) -> Outcome<FieldDefault> {
        let (at, value) = (expr.at, self.value(expr, true)?.unwrap_or_default());
        match value.can_change() {
            true => fail(
                at,
                "All instances share a default, so it must not be able to change. Write `field(default_factory=list)`, or the like.",
            ),
            false => Ok(FieldDefault::Fixed(value)),
        }
    }

    fn member(&mut self, field: FieldSource, definition: &mut Definition) -> Outcome<()> {
        let FieldSource { name, at, value, .. } = field;
        let Some(mut expr) = value else {
            return fail(at, format!("`{name}` needs a value, or `auto()`."));
        };
        let earlier = || {
            definition.members.iter().filter_map(|one| {
                if let Value::Member(one) = one { Some(&one.value) } else { None }
            })
        };
        let value = match self.call_of(&mut expr, "auto") {
            Some(site) if site.positional.is_empty() && site.named.is_empty() => {
                // Versions of Python differ where the numbers before it don't rise.
                let numbers: Option<Vec<i64>> = earlier().map(Value::as_int).collect();
                let next = numbers
                    .filter(|all| all.is_sorted())
                    .and_then(|all| all.last().unwrap_or(&0).checked_add(1));
                let Some(next) = next else {
                    return fail(at, "`auto()` can follow only rising integers here.");
                };
                Value::Int(next)
            }
            _ => match self.value(expr, true)? {
                Some(value) => value,
                None => return Ok(()),
            },
        };
        if value.holds(&|part| {
            !matches!(
                part,
                Value::None | Value::Bool(_) | Value::Int(_) | Value::Text(_) | Value::Tuple(_)
            )
        }) {
            return fail(
                at,
                "The value of a member is an integer, a string, or a tuple of them here.",
            );
        }
        if earlier().any(|other| other.key_order(&value).is_eq()) {
            return fail(
                at,
                format!("`{name}` has the value of an earlier member. Give each its own."),
            );
        }
        let member = Member { class: Arc::clone(&definition.class), name: name.into(), value };
        definition.members.push(Value::Member(Arc::new(member)));
        Ok(())
    }
}
