//! The fields of classes, and the members of enums.

use super::Resolver;
use super::statements::each_target;
use crate::classes::{Class, Kind};
use crate::mistake::{Outcome, fail};
use crate::program::{Definition, FieldDefault};
use crate::syntax::{Expr, ExprKind, FieldSource, Function};
use crate::{Member, Value};
use std::sync::Arc;

/// Visits each attribute that a function sets, with what it is set on.
pub fn each_set_attribute(function: &Function, visit: &mut dyn FnMut(&Expr, &String)) {
    fn within(target: &Expr, visit: &mut dyn FnMut(&Expr, &String)) {
        match &target.kind {
            ExprKind::Attribute(subject, attribute) => visit(subject, &attribute.name),
            ExprKind::Starred(inner) => within(inner, visit),
            ExprKind::Display(_, items) => items.iter().for_each(|item| within(item, visit)),
            _ => {}
        }
    }
    each_target(&function.body, &mut |target| within(target, visit));
}

impl Resolver<'_> {
    /// Notes the attributes that a function may give to an instance of any class.
    pub(super) fn survey_attributes(&mut self, function: &Function, receiver: Option<&str>) {
        each_set_attribute(function, &mut |subject, name| {
            let is_known = match &subject.kind {
                ExprKind::Name(own) => own.text == "node" || Some(own.text.as_str()) == receiver,
                ExprKind::Attribute(_, own) => own.name == "disk",
                _ => false,
            };
            if !is_known && !self.set_from_outside.contains(name) {
                self.set_from_outside.push(name.clone());
            }
        });
    }

    /// An attribute of the class itself. Like any constant, it can't change.
    pub(super) fn class_constant(&mut self, field: FieldSource, class: &Class) -> Outcome<()> {
        let Some(expr) = field.value else { return Ok(()) };
        self.hidden.retain(|own| *own != field.name);
        let (value, aliases) = self.evaluate(expr, false)?.unwrap_or_default();
        self.program.aliases.extend(aliases);
        self.program.constants.push((format!("{}.{}", class.name, field.name), field.at, value));
        self.class_constants.push((field.name, self.program.constants.len() - 1));
        Ok(())
    }

    /// A declared field of a dataclass or a named tuple.
    pub(super) fn field(
        &mut self,
        field: FieldSource,
        class: &mut Class,
        definition: &mut Definition,
    ) -> Outcome<()> {
        let FieldSource { name, at, value, .. } = field;
        let place = class.declared;
        class.fields.push(name.clone());
        class.declared += 1;
        definition.defaults.push(None);

        // Within its own default, a field's name is not yet the field's.
        self.hidden.retain(|own| *own != name);
        let mut is_parameter = true;
        let default = &mut definition.defaults[place];
        match value {
            Some(Expr { kind: ExprKind::Call(site), .. })
                if class.kind == Kind::Dataclass
                    && site.positional.is_empty()
                    && self.calls(&site, "field") =>
            {
                for (option, value) in site.named {
                    match (&*option, &value.kind) {
                        ("default", _) if default.is_none() => {
                            *default = Some(self.fixed_default(value)?)
                        }
                        ("default_factory", _) if default.is_none() => {
                            *default = Some(FieldDefault::Made(self.factory(value)?));
                        }
                        ("init" | "compare" | "repr", ExprKind::Literal(Value::Bool(true))) => {}
                        ("init", ExprKind::Literal(Value::Bool(false))) => is_parameter = false,
                        ("compare", ExprKind::Literal(Value::Bool(false))) => {
                            class.uncompared.push(place)
                        }
                        ("repr", ExprKind::Literal(Value::Bool(false))) => {
                            class.unshown.push(place)
                        }
                        _ => {
                            return fail(
                                at,
                                "`field` takes `default=` or `default_factory=` here, and `init=`, `compare=`, and `repr=`.",
                            );
                        }
                    }
                }
            }
            Some(value) => *default = Some(self.fixed_default(value)?),
            None => {}
        }
        self.hidden.push(name.clone());

        let signature = &mut definition.signature;
        if is_parameter && default.is_none() {
            if signature.required < signature.parameters.len() {
                return fail(at, format!("`{name}` needs a default, like the one before it."));
            }
            signature.required += 1;
        }
        signature.parameters.extend(is_parameter.then_some(name));
        Ok(())
    }

    fn fixed_default(&mut self, expr: Expr) -> Outcome<FieldDefault> {
        let at = expr.at;
        let value = self.value(expr)?.unwrap_or_default();
        match value.can_change() {
            true => fail(
                at,
                "All instances share a default, so it must not be able to change. Write `field(default_factory=list)`, or the like.",
            ),
            false => Ok(FieldDefault::Fixed(value)),
        }
    }

    pub(super) fn member(
        &mut self,
        field: FieldSource,
        definition: &mut Definition,
    ) -> Outcome<()> {
        let FieldSource { name, at, value, .. } = field;
        let Some(expr) = value else {
            return fail(at, format!("`{name}` needs a value, or `auto()`."));
        };
        let earlier = || {
            definition.members.iter().filter_map(|one| {
                if let Value::Member(one) = one { Some(&one.value) } else { None }
            })
        };
        let value = match &expr.kind {
            ExprKind::Call(site)
                if self.calls(site, "auto")
                    && site.positional.is_empty()
                    && site.named.is_empty() =>
            {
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
            _ => match self.value(expr)? {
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
        match (definition.class.mixed_in, &value) {
            (None, _) | (Some("int"), Value::Int(_)) | (Some("str"), Value::Text(_)) => {}
            (Some(kind), _) => {
                return fail(at, format!("`{name}` needs a value of type `{kind}`."));
            }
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
