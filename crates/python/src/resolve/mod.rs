//! Gives every name its meaning when a program loads, so that a misspelled one is found before its
//! line runs. After a mistake it goes on, to find the others.

mod advice;
mod calls;
mod classes;
mod constants;
mod expressions;
mod fields;
mod generators;
mod imports;
mod statements;

use crate::aliases::Alias;
use crate::limits::FUEL_MAX;
use crate::machine::{Machine, is_reserved};
use crate::mistake::{At, Mistakes, Outcome, fail};
use crate::syntax::{Expr, ExprKind, Function, Item, Module};
use crate::{NoHost, Program, Signature, Symbol, Value};
use imports::Imported;

struct Resolver<'a> {
    host: &'a [&'a str],
    functions: Vec<Signature>,
    /// The names of the methods and of the fields of all classes.
    methods: Vec<String>,
    fields: Vec<String>,
    /// The attributes that are set on something other than `self`, the node, or its disk.
    set_from_outside: Vec<String>,
    /// The attributes that the class which is being defined has so far, as indices of constants.
    class_constants: Vec<(String, usize)>,
    /// In a method: the class above its own, and the name of `self`.
    above: Option<(Option<usize>, String)>,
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
    /// What the present value at the top level calls, and so needs to have resolved.
    called: Vec<Symbol>,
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
        set_from_outside: Vec::new(),
        class_constants: Vec::new(),
        above: None,
        imports: Vec::new(),
        aliases: Vec::new(),
        program: Program { exceptions: module.exceptions, ..Program::default() },
        never_set: Vec::new(),
        variables: Vec::new(),
        slots: 0,
        assignable: 0,
        hidden: Vec::new(),
        called: Vec::new(),
        fuel: [FUEL_MAX; 2],
        mistakes,
        failures: 0,
    };
    resolver.survey(&module.items, host.get(..reserved).unwrap_or(host));
    for item in module.items {
        let (names, failures) = (item.names(), resolver.failures);
        let outcome = resolver.item(item);
        resolver.note(outcome);
        if resolver.failures > failures {
            resolver.mistakes.unsure.extend(names.into_iter().map(|(name, _)| name));
        }
    }
    (0..resolver.program.functions.len()).for_each(|index| resolver.function_at(index));
    (0..resolver.program.classes.len()).for_each(|index| resolver.methods_of(index));
    resolver.check_attributes();
    resolver.program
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
            Item::Exception(name, at) => vec![(name.clone(), *at)],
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
                Item::Function(function) => {
                    self.functions.push(function.signature.clone());
                    self.survey_attributes(function, None);
                }
                Item::Class(class) => {
                    for method in &class.methods {
                        self.methods.push(method.signature.name.clone());
                        self.survey_attributes(method, method.receiver());
                    }
                }
                _ => {}
            }
        }
    }

    fn item(&mut self, item: Item) -> Outcome<()> {
        match item {
            Item::Function(mut function) => {
                self.defaults(&mut function);
                self.program.functions.push(function);
            }
            Item::Class(class) => self.class(class)?,
            Item::Import(import) => self.import(import)?,
            Item::Exception(..) => {}
            Item::Constant(names, mut expr)
                if names.len() == 1 && self.is_call_of(&expr, "namedtuple") =>
            {
                self.named_tuple(&names[0], &mut expr)?;
            }
            Item::Constant(names, expr) if self.is_type(&expr) => {
                self.aliases.extend(names.into_iter().map(|(name, _)| name));
            }
            Item::Constant(names, expr) => self.constant(names, expr)?,
            Item::Constants(names, expr) => self.unpacked_constants(names, expr)?,
        }
        Ok(())
    }

    /// Evaluates a default, or the like, which can't change and so has no aliases.
    fn value(&mut self, expr: Expr) -> Outcome<Option<Value>> {
        Ok(self.evaluate(expr, true)?.map(|(value, _)| value))
    }

    /// Evaluates what stands at the top level; `None` if a name in it has no meaning. Its aliases are
    /// those that it has as the next constant.
    fn evaluate(
        &mut self,
        mut expr: Expr,
        is_default: bool,
    ) -> Outcome<Option<(Value, Vec<Alias>)>> {
        let failures = self.failures;
        self.slots = 0;
        self.called.clear();
        self.expr(&mut expr);
        let slots = self.slots;
        self.resolve_called();
        if self.failures > failures {
            return Ok(None);
        }
        let mut host = NoHost;
        let machine = Machine::new(&self.program, None, &mut host, false);
        machine.constant(&expr, slots, &mut self.fuel[usize::from(is_default)]).map(Some)
    }

    /// Resolves ahead of its time what a value at the top level calls. It sees only the names so far.
    fn resolve_called(&mut self) {
        let of_class =
            (std::mem::take(&mut self.hidden), std::mem::take(&mut self.class_constants));
        while let Some(called) = self.called.pop() {
            match called {
                Symbol::Function(index) => self.function_at(index as usize),
                Symbol::Class(index) => self.methods_of(index as usize),
                _ => {}
            }
        }
        (self.hidden, self.class_constants) = of_class;
    }

    fn function_at(&mut self, index: usize) {
        let mut functions = std::mem::take(&mut self.program.functions);
        functions.get_mut(index).into_iter().for_each(|function| self.function(function));
        self.program.functions = functions;
    }

    fn methods_of(&mut self, class: usize) {
        let mut methods = std::mem::take(&mut self.program.classes[class].methods);
        let base = self.program.classes[class].base;
        self.called.extend(base.map(|base| Symbol::Class(base as u32)));
        for method in &mut methods {
            self.above = method.receiver().map(|name| (base, name.to_owned()));
            self.function(method);
        }
        self.above = None;
        self.program.classes[class].methods = methods;
    }

    fn defaults(&mut self, function: &mut Function) {
        for default in &mut function.defaults {
            let outcome = match self.value(default.take()) {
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
