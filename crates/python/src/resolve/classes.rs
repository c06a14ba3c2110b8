//! Finds out of which kind a class is, and which attributes its instances can have.

use super::Resolver;
use super::calls::is_among;
use super::fields::each_set_attribute;
use super::imports::import_hint;
use crate::classes::{Class, Kind};
use crate::limits::{ATTRIBUTES_MAX, BASES_MAX};
use crate::mistake::{At, Outcome, fail};
use crate::program::Definition;
use crate::syntax::{
    CallSite, ClassSource, Expr, ExprKind, FieldSource, Function, Role, Type, is_name,
};
use crate::{Signature, Value};
use std::sync::Arc;

const KINDS: &str = "A class here is plain, a dataclass, an `Enum`, a `NamedTuple`, or an exception. Only a plain class can extend a class of the script, which must be plain too.";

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

    /// Whether this calls the imported function with that name.
    pub(super) fn calls(&self, site: &CallSite, name: &str) -> bool {
        matches!(self.imported_callee(&site.callee), Some(Ok((_, Some(own)))) if own == name)
    }

    pub(super) fn is_call_of(&self, expr: &Expr, name: &str) -> bool {
        matches!(&expr.kind, ExprKind::Call(site) if self.calls(site, name))
    }

    pub(super) fn class(&mut self, source: ClassSource) -> Outcome<()> {
        let mut names = Vec::from_iter(source.fields.iter().map(|field| field.name.clone()));
        for method in &source.methods {
            names.extend((method.role == Role::Getter).then(|| method.signature.name.clone()));
            each_set_attribute(method, &mut |subject, name| {
                names.extend((subject.name() == method.receiver()).then(|| name.clone()));
            });
        }
        let outcome = self.define(source, None);
        self.hidden.clear();
        self.class_constants.clear();
        match &outcome {
            Ok(())
                if self.program.classes.last().is_some_and(|own| own.class.kind == Kind::Enum) =>
            {
                self.fields.extend(["name", "value"].map(str::to_owned));
                let methods = self.program.classes.last().into_iter().flat_map(|own| &own.methods);
                let getters = methods.filter(|method| method.role == Role::Getter);
                self.fields.extend(getters.map(|method| method.signature.name.clone()));
            }
            Ok(()) => self.fields.extend(names),
            // That nothing sets its fields only follows from this mistake.
            Err(_) => self.mistakes.unsure.extend(names),
        }
        outcome
    }

    /// `Name = namedtuple("Name", "first second")`.
    pub(super) fn named_tuple(
        &mut self,
        (name, at): &(String, At),
        call: &mut Expr,
    ) -> Outcome<()> {
        let usage = || {
            fail(
                *at,
                format!(
                    "Write this as `{name} = namedtuple(\"{name}\", \"first second\")`, or as a class with `NamedTuple`."
                ),
            )
        };
        let ExprKind::Call(site) = &mut call.kind else { return usage() };
        let [own, fields] = &mut *site.positional else { return usage() };
        let defaults = match &mut *site.named {
            [] => Some(Value::Tuple(Arc::default())),
            [(option, defaults)] if &**option == "defaults" => self.value(defaults.take())?,
            _ => None,
        };
        let fields = self.value(fields.take())?.unwrap_or_default();
        let names: Option<Vec<&str>> = match &fields {
            Value::Text(all) => {
                Some(all.split([' ', ',']).filter(|name| !name.is_empty()).collect())
            }
            _ => fields.items().and_then(|all| all.iter().map(Value::as_text).collect()),
        };
        let (Some(names), Some(defaults)) = (names, defaults.as_ref().and_then(Value::items))
        else {
            return usage();
        };
        let is_named_alike = self.value(own.take())? == Some(Value::text(name));
        if !is_named_alike
            || defaults.len() > names.len()
            || names.len() > ATTRIBUTES_MAX
            || !names.iter().all(|name| is_name(name))
        {
            return usage();
        }

        let first_default = names.len() - defaults.len();
        let field = |(place, name): (usize, &&str)| {
            let value = place
                .checked_sub(first_default)
                .map(|place| Expr::literal(*at, defaults[place].clone()));
            FieldSource { name: (*name).to_owned(), at: *at, has_hint: true, value }
        };
        let source = ClassSource {
            name: name.clone(),
            at: *at,
            decorators: Vec::new(),
            bases: Vec::new(),
            fields: names.iter().enumerate().map(field).collect(),
            methods: Vec::new(),
        };
        self.fields.extend(names.into_iter().map(str::to_owned));
        let outcome = self.define(source, Some(Kind::NamedTuple));
        self.hidden.clear();
        outcome
    }

    fn define(&mut self, source: ClassSource, kind: Option<Kind>) -> Outcome<()> {
        let ClassSource { name, at, decorators, bases, fields, mut methods } = source;
        let index = self.program.classes.len();
        let mut class =
            Class { index, name: name.clone(), kind: kind.unwrap_or_default(), ..Class::default() };
        let mut definition = Definition {
            class: Arc::default(),
            signature: Signature {
                name,
                at,
                parameters: Vec::new(),
                required: 0,
                doc: None,
                named_only: 0,
            },
            defaults: Vec::new(),
            members: Vec::new(),
            methods: Vec::new(),
            constants: Vec::new(),
            base: None,
            has_total_ordering: false,
        };
        for decorator in decorators {
            match self.imported(&decorator) {
                Some(("functools", Some("total_ordering"))) => definition.has_total_ordering = true,
                _ => class.has_slots = self.options(decorator, &mut class)?,
            }
        }
        definition.base = self.base(&bases, &mut class)?;
        class.is_frozen |= class.kind == Kind::NamedTuple;
        self.hidden = check_names(&class, &fields, &methods)?;
        let base = definition.base.map(|base| &self.program.classes[base].class);
        class.has_special_methods = base.is_some_and(|base| base.has_special_methods);
        for method in &methods {
            let name = method.signature.name.as_str();
            class.has_own_equality |= ["__eq__", "__hash__"].contains(&name);
            class.has_own_repr |= name == "__repr__";
            class.has_special_methods |= name.starts_with("__");
        }

        if class.kind == Kind::Enum {
            if fields.is_empty() {
                return fail(at, "An enum needs at least one member here.");
            }
            definition.class = Arc::new(class);
            for field in fields {
                let outcome = self.member(field, &mut definition);
                self.note(outcome);
            }
        } else {
            for field in fields {
                let outcome = match field.has_hint && class.kind != Kind::Plain {
                    true => self.field(field, &mut class, &mut definition),
                    false => self.class_constant(field, &class),
                };
                self.note(outcome);
            }
            if !class.has_slots && !class.is_frozen {
                self.add_attributes(&mut class, definition.base, &methods);
            }
            definition.class = Arc::new(class);
        }

        methods.iter_mut().for_each(|method| self.defaults(method));
        let constants = std::mem::take(&mut self.class_constants);
        self.program.classes.push(Definition { methods, constants, ..definition });
        Ok(())
    }

    /// Gives instances a place for each attribute that the program may set on them.
    fn add_attributes(&self, class: &mut Class, base: Option<usize>, methods: &[Function]) {
        let mut names =
            base.map_or_else(Vec::new, |base| self.program.classes[base].class.fields.clone());
        let inherited = names.len();
        for method in methods {
            each_set_attribute(method, &mut |subject, name| {
                names.extend((subject.name() == method.receiver()).then(|| name.clone()));
            });
        }
        if class.kind == Kind::Plain {
            names.extend_from_slice(&self.set_from_outside);
        }

        let slots = self.class_constants.iter().find(|(name, _)| name == "__slots__");
        class.has_slots |= slots.is_some();
        let slots = slots.and_then(|(_, index)| self.program.constants[*index].2.items());
        let is_property = |name: &str| {
            let above = base.into_iter().flat_map(|base| self.program.lineage(base));
            let mut all = methods.iter().chain(above.flat_map(|own| &own.methods));
            all.any(|method| method.role == Role::Getter && method.signature.name == name)
        };
        for (place, name) in names.into_iter().enumerate().take(2 * ATTRIBUTES_MAX) {
            let has_slot =
                place < inherited || slots.is_none_or(|slots| slots.contains(&Value::text(&name)));
            if has_slot && !class.fields.contains(&name) && !is_property(&name) {
                class.fields.push(name);
            }
        }
    }

    /// Returns the class above, if that is one of the program's.
    fn base(&mut self, bases: &[Expr], class: &mut Class) -> Outcome<Option<usize>> {
        let base = match (bases, class.kind) {
            ([], _) => return Ok(None),
            ([base], Kind::Plain) => base,
            ([first, last], Kind::Plain)
                if self.imported(last) == Some(("enum", Some("Enum")))
                    && let Some(Type::Builtin(name @ ("int" | "str"))) = self.named_type(first) =>
            {
                class.mixed_in = Some(name);
                last
            }
            ([base, ..], _) => return fail(base.at, KINDS),
        };
        let own = base.name().and_then(|name| self.class_named(name));
        match (self.imported(base), own) {
            (Some(("enum", Some("Enum"))), _) => class.kind = Kind::Enum,
            (Some(("enum", Some("IntEnum"))), _) => {
                class.kind = Kind::Enum;
                class.is_int_enum = true;
                class.mixed_in = Some("int");
            }
            (Some(("typing", Some("NamedTuple"))), _) => class.kind = Kind::NamedTuple,
            (_, Some(own)) if self.program.lineage(own).count() > BASES_MAX => {
                return fail(base.at, format!("A class has at most {BASES_MAX} classes above it."));
            }
            (_, Some(own)) if self.program.classes[own].class.kind == Kind::Plain => {
                return Ok(Some(own));
            }
            _ if base.name() == Some("object") && !self.is_own("object") => {}
            _ => self.refuse_kind(base)?,
        }
        Ok(None)
    }

    fn refuse_kind(&mut self, expr: &Expr) -> Outcome<()> {
        let unknown = expr.name().filter(|name| self.imported_name(name).is_none());
        if unknown.is_some_and(|name| self.excuses(name)) {
            return Ok(());
        }
        match unknown.and_then(|name| Some((name, import_hint(name)?))) {
            Some((name, hint)) => {
                fail(expr.at, format!("There is nothing called `{name}` here.{hint}"))
            }
            None => fail(expr.at, KINDS),
        }
    }

    /// Reads `@dataclass`. Returns whether it has `slots=True`.
    fn options(&mut self, decorator: Expr, class: &mut Class) -> Outcome<bool> {
        class.kind = Kind::Dataclass;
        let options = match &decorator.kind {
            _ if self.imported(&decorator) == Some(("dataclasses", Some("dataclass"))) => {
                return Ok(false);
            }
            ExprKind::Call(site) if site.positional.is_empty() && self.calls(site, "dataclass") => {
                &site.named
            }
            _ => return self.refuse_kind(&decorator).map(|()| false),
        };
        let mut has_slots = false;
        for (name, value) in options {
            match (&**name, &value.kind) {
                ("frozen", ExprKind::Literal(Value::Bool(is))) => class.is_frozen = *is,
                ("order", ExprKind::Literal(Value::Bool(is))) => class.is_ordered = *is,
                ("slots", ExprKind::Literal(Value::Bool(is))) => has_slots = *is,
                _ => {
                    return fail(
                        decorator.at,
                        "`@dataclass` takes only `frozen=`, `order=`, and `slots=` here, with `True` or `False`.",
                    );
                }
            }
        }
        Ok(has_slots)
    }
}

/// The names that a class defines, if it may have them all.
fn check_names(
    class: &Class,
    fields: &[FieldSource],
    methods: &[Function],
) -> Outcome<Vec<String>> {
    let of_fields = fields.iter().map(|field| (&field.name, field.at, None));
    let of_methods = methods
        .iter()
        .map(|method| (&method.signature.name, method.signature.at, Some(method.role)));
    let mut names: Vec<String> = Vec::new();
    for (name, at, role) in of_fields.chain(of_methods) {
        let is_getter =
            |method: &Function| method.role == Role::Getter && method.signature.name == *name;
        match (names.contains(name), role == Some(Role::Setter)) {
            (false, false) => names.push(name.clone()),
            (true, true) if methods.iter().any(is_getter) => {}
            (false, true) => {
                return fail(at, format!("This needs a `@property` called `{name}` above it."));
            }
            _ => return fail(at, format!("`{name}` is defined twice.")),
        }

        let is_special = name.starts_with("__") && name.ends_with("__");
        let is_taken = match class.kind {
            _ if name == "mro" => true,
            _ if role == Some(Role::Plain) && is_among("__repr__ __str__", name) => false,
            Kind::Enum => name.starts_with('_') || name == "name" || name == "value",
            Kind::NamedTuple => is_special || (name.starts_with('_') && role.is_none()),
            _ if is_special && role != (name != "__slots__").then_some(Role::Plain) => true,
            Kind::Dataclass
                if class.is_ordered && is_among("__lt__ __le__ __gt__ __ge__", name) =>
            {
                true
            }
            Kind::Dataclass if name == "__init__" => {
                return fail(
                    at,
                    "A dataclass writes its own `__init__`. Remove `@dataclass`, or use `__post_init__`.",
                );
            }
            _ => false,
        };
        if is_taken {
            return fail(
                at,
                format!("Python may use `{name}` for itself in this class. Choose another name."),
            );
        }
    }
    Ok(names)
}
