//! Gives every name its meaning when a program loads, so that a misspelled one is found before its
//! line runs. After a mistake it goes on, to find the others.

mod calls;
mod classes;
mod expressions;
mod imports;
mod statements;

use crate::limits::FUEL_MAX;
use crate::machine::{Machine, is_reserved};
use crate::mistake::{At, Mistakes, Outcome, fail};
use crate::syntax::{Expr, ExprKind, Function, Item, Module};
use crate::{NoHost, Program, Signature, Value};
use imports::Imported;

struct Resolver<'a> {
    host: &'a [&'a str],
    functions: Vec<Signature>,
    /// The names of the methods and of the fields of all classes.
    methods: Vec<String>,
    fields: Vec<String>,
    imports: Vec<(String, Imported)>,
    /// Names for types, such as `Ballot = tuple[int, int]`.
    aliases: Vec<String>,
    program: Program,
    /// For each attribute: where it is first read, unless it is assigned somewhere.
    never_set: Vec<Option<At>>,
    /// The variables in scope with their slots, the innermost last.
    variables: Vec<(String, usize)>,
    slots: usize,
    /// The slots that `:=` may set here.
    assignable: usize,
    /// Names that Python would find here, but that are out of reach.
    hidden: Vec<String>,
    /// Whether this is the value of a constant.
    is_at_top: bool,
    /// What constants, and what defaults, have left.
    fuel: [u32; 2],
    mistakes: &'a mut Mistakes,
    /// How often something could not be resolved.
    failures: usize,
}

pub fn program(module: Module, host: &[&str], reserved: usize, mistakes: &mut Mistakes) -> Program {
    let mut resolver = Resolver {
        host,
        functions: Vec::new(),
        methods: Vec::new(),
        fields: Vec::new(),
        imports: Vec::new(),
        aliases: Vec::new(),
        program: Program::default(),
        never_set: Vec::new(),
        variables: Vec::new(),
        slots: 0,
        assignable: 0,
        hidden: Vec::new(),
        is_at_top: true,
        fuel: [FUEL_MAX; 2],
        mistakes,
        failures: 0,
    };
    resolver.survey(&module.items, host.get(..reserved).unwrap_or(host));
    let mut functions = Vec::new();
    for item in module.items {
        let (names, failures) = (item.names(), resolver.failures);
        let outcome = resolver.item(item, &mut functions);
        resolver.note(outcome);
        if resolver.failures > failures {
            resolver.mistakes.unsure.extend(names.into_iter().map(|(name, _)| name));
        }
    }
    resolver.is_at_top = false;
    functions.iter_mut().for_each(|function| resolver.function(function));
    for class in 0..resolver.program.classes.len() {
        let mut methods = std::mem::take(&mut resolver.program.classes[class].methods);
        methods.iter_mut().for_each(|method| resolver.function(method));
        resolver.program.classes[class].methods = methods;
    }
    resolver.check_attributes();
    Program { functions, ..resolver.program }
}

impl Item {
    /// The names that it defines.
    fn names(&self) -> Vec<(String, At)> {
        match self {
            Item::Function(function) => {
                vec![(function.signature.name.clone(), function.signature.at)]
            }
            Item::Class(class) => vec![(class.name.clone(), class.at)],
            Item::Constant(names, _) | Item::Constants(names, _) => names.clone(),
            Item::Import(import) => vec![(import.alias.clone(), import.at)],
        }
    }
}

impl Resolver<'_> {
    /// Keeps the mistake, if there is one.
    fn note(&mut self, outcome: Outcome<()>) {
        if let Err(why) = outcome {
            self.failures += 1;
            self.mistakes.add(*why);
        }
    }

    /// Whether to keep quiet about a name that means nothing: an earlier mistake may be the cause, or
    /// there are mistakes enough.
    fn excuses(&mut self, name: &str) -> bool {
        let is_excused = self.mistakes.unsure.contains(name) || self.mistakes.is_full();
        self.failures += usize::from(is_excused);
        is_excused
    }

    /// Notes what any part of the program may refer to, wherever it stands.
    fn survey(&mut self, items: &[Item], reserved: &[&str]) {
        let mut defined: Vec<String> = Vec::new();
        for item in items {
            for (name, at) in item.names() {
                if reserved.contains(&name.as_str()) || is_reserved(&name) {
                    self.note(fail(at, format!("`{name}` is built in. Choose another name.")));
                } else if defined.contains(&name) {
                    self.note(fail(at, format!("`{name}` is defined twice.")));
                } else {
                    defined.push(name);
                }
            }
            match item {
                Item::Function(function) => self.functions.push(function.signature.clone()),
                Item::Class(class) => {
                    self.methods
                        .extend(class.methods.iter().map(|method| method.signature.name.clone()));
                    match class.decorator {
                        Some(_) => {
                            self.fields.extend(class.fields.iter().map(|field| field.name.clone()))
                        }
                        None => self.fields.extend(["name", "value"].map(str::to_owned)),
                    }
                }
                _ => {}
            }
        }
    }

    fn item(&mut self, item: Item, functions: &mut Vec<Function>) -> Outcome<()> {
        match item {
            Item::Function(mut function) => {
                self.defaults(&mut function);
                functions.push(function);
            }
            Item::Class(class) => self.class(class)?,
            Item::Import(import) => self.import(import)?,
            Item::Constant(names, expr) if self.is_type(&expr) => {
                self.aliases.extend(names.into_iter().map(|(name, _)| name));
            }
            Item::Constant(names, expr) => {
                let value = self.value(expr, false)?;
                let named =
                    names.into_iter().filter_map(|(name, at)| Some((name, at, value.clone()?)));
                self.program.constants.extend(named);
            }
            Item::Constants(names, expr) => {
                let values = self.value(expr, false)?.unwrap_or_default();
                let named = names.into_iter().zip(values.items().unwrap_or_default());
                self.program
                    .constants
                    .extend(named.map(|((name, at), value)| (name, at, value.clone())));
            }
        }
        Ok(())
    }

    /// Evaluates what stands at the top level; `None` if a name in it has no meaning.
    fn value(&mut self, mut expr: Expr, is_default: bool) -> Outcome<Option<Value>> {
        let failures = self.failures;
        self.slots = 0;
        self.expr(&mut expr);
        if self.failures > failures {
            return Ok(None);
        }
        let mut host = NoHost;
        let machine = Machine::new(&self.program, None, &mut host, false);
        machine.constant(&expr, self.slots, &mut self.fuel[usize::from(is_default)]).map(Some)
    }

    fn defaults(&mut self, function: &mut Function) {
        for default in &mut function.defaults {
            let outcome = match self.value(default.take(), true) {
                Ok(Some(value)) if value.can_change() => fail(
                    default.at,
                    "All calls share a default, so it must not be able to change. Use `None`, and make the value in the function.",
                ),
                value => {
                    value.map(|value| default.kind = ExprKind::Literal(value.unwrap_or_default()))
                }
            };
            self.note(outcome);
        }
    }
}
