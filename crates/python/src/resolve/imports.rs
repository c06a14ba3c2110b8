//! The few things that a program can import, and the types that it can name.

use super::Resolver;
use crate::Value;
use crate::mistake::{Outcome, did_you_mean, fail};
use crate::syntax::{Binary, Expr, ExprKind, Import, Shape, Type};

/// Each module, and what exists of it.
const MODULES: [(&str, &str); 4] = [
    ("collections", "Counter defaultdict"),
    ("dataclasses", "dataclass field replace"),
    ("enum", "Enum auto"),
    (
        "typing",
        "AbstractSet Any Callable Collection DefaultDict Dict Final FrozenSet Hashable Iterable \
         Iterator List Literal Mapping MutableMapping MutableSequence MutableSet NoReturn Optional \
         Sequence Set Tuple Type TypeAlias Union",
    ),
];
/// What to do without something that people often import.
const INSTEAD: [(&str, &str); 11] = [
    ("random", " `choose(n)` is a random number."),
    ("time", " `set_timer` lets time pass, and `now()` reads the clock if the task has one."),
    ("hashlib", " `hash(value)` is the same in every run."),
    ("bisect", " Search the list with a loop."),
    ("deque", " Use a list."),
    ("OrderedDict", " Use a list of pairs."),
    ("namedtuple", " Use a frozen dataclass."),
    ("NamedTuple", " Use a frozen dataclass."),
    ("TypedDict", " Use a dataclass, or a plain dict."),
    ("IntEnum", " Use `Enum`, and `.value` for the number."),
    ("StrEnum", " Use `Enum`, and `.value` for the string."),
];
/// The built-in types that `isinstance` and patterns know.
const TYPES: [&str; 9] = ["bool", "dict", "float", "int", "list", "range", "set", "str", "tuple"];

/// A module, and a name in it unless the module itself is meant.
pub type Imported = (&'static str, Option<&'static str>);

fn instead(name: &str) -> &'static str {
    INSTEAD.iter().find(|(own, _)| *own == name).map_or("", |(_, advice)| advice)
}

fn member(module: &str, name: &str) -> Result<&'static str, String> {
    let all =
        || MODULES.iter().filter(|(own, _)| *own == module).flat_map(|(_, all)| all.split(' '));
    all().find(|own| *own == name).ok_or_else(|| {
        let hint = match instead(name) {
            "" => did_you_mean(name, all()),
            advice => advice.to_owned(),
        };
        format!("`{module}` has no `{name}` here.{hint}")
    })
}

/// " Write `from enum import Enum` first.", if there is such a name to import.
pub fn import_hint(name: &str) -> Option<String> {
    let (module, _) = MODULES.iter().find(|(_, all)| all.split(' ').any(|own| own == name))?;
    Some(format!(" Write `from {module} import {name}` first."))
}

impl Resolver<'_> {
    pub(super) fn import(&mut self, Import { at, module, name, alias }: Import) -> Outcome<()> {
        let Some((module, _)) = MODULES.iter().find(|(own, _)| *own == module) else {
            let says =
                "The only modules here are `collections`, `dataclasses`, `enum`, and `typing`.";
            return fail(at, [says, instead(&module)].concat());
        };
        let name =
            name.map(|name| member(module, &name)).transpose().or_else(|why| fail(at, why))?;
        self.imports.push((alias, (module, name)));
        Ok(())
    }

    /// What a name was imported as, unless a variable hides it.
    pub(super) fn imported_name(&self, name: &str) -> Option<Imported> {
        let found = self.imports.iter().find(|(own, _)| own == name);
        found.map(|(_, what)| *what).filter(|_| !self.is_variable(name))
    }

    /// What `subject.name` is, if the subject is a module. The error is a sentence.
    pub(super) fn of_module(&self, subject: &Expr, name: &str) -> Option<Result<Imported, String>> {
        let (module, None) = self.imported_name(subject.name()?)? else { return None };
        Some(member(module, name).map(|name| (module, Some(name))))
    }

    /// What `Enum` or `enum.Enum` is.
    pub(super) fn imported(&self, expr: &Expr) -> Option<Imported> {
        match &expr.kind {
            ExprKind::Attribute(subject, attribute) => {
                self.of_module(subject, &attribute.name)?.ok()
            }
            _ => self.imported_name(expr.name()?),
        }
    }

    pub(super) fn named_type(&self, expr: &Expr) -> Option<Type> {
        if let Some(("collections", name)) = self.imported(expr) {
            return name.map(Type::Builtin);
        }
        let name = expr.name().filter(|name| !self.is_variable(name))?;
        let is_own =
            self.place(name).is_some() || self.functions.iter().any(|own| own.name == name);
        let builtin = TYPES.into_iter().find(|own| *own == name && !is_own);
        self.class_named(name).map(Type::Class).or(builtin.map(Type::Builtin))
    }

    /// Whether this can only be meant as a type, for hints.
    pub(super) fn is_type(&self, expr: &Expr) -> bool {
        match &expr.kind {
            ExprKind::Index(parts) => {
                let is_generic = matches!(parts[0].name(), Some("dict" | "list" | "set" | "tuple"))
                    || matches!(
                        self.imported(&parts[0]),
                        Some(("collections" | "typing", Some(_)))
                    );
                is_generic && self.is_type_argument(&parts[1])
            }
            ExprKind::Binary(Binary::Or, parts) => {
                let is_none = |part: &Expr| matches!(part.kind, ExprKind::Literal(Value::None));
                (is_none(&parts[0]) || self.is_type(&parts[0]))
                    && (self.is_type(&parts[1]) || (is_none(&parts[1]) && !is_none(&parts[0])))
            }
            _ => {
                self.named_type(expr).is_some()
                    || matches!(self.imported(expr), Some(("typing", Some(_))))
                    || self.aliases.iter().any(|alias| Some(alias.as_str()) == expr.name())
            }
        }
    }

    fn is_type_argument(&self, expr: &Expr) -> bool {
        match &expr.kind {
            ExprKind::Literal(_) | ExprKind::Ellipsis => true,
            ExprKind::Display(Shape::Tuple | Shape::List, items) => {
                items.iter().all(|item| self.is_type_argument(item))
            }
            _ => self.is_type(expr),
        }
    }
}
