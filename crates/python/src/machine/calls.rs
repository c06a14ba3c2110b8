//! Calls functions of the program, of the host, and built-in ones.

use super::Machine;
use super::generators::Left;
use super::heap::{Live, View};
use super::statements::Flow;
use crate::Symbol;
use crate::limits::NAME_CHARS_MAX;
use crate::mistake::{At, Outcome, did_you_mean};
use crate::program::Definition;
use crate::syntax::{CallSite, Callee, Expr, ExprKind, Function, Key};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// Among a built-in's keywords, this admits every name.
pub const ANY_NAME: &str = "*";

static OBJECT_INIT: Builtin = Builtin::new("object.__init__", 0..=0, |_, _| Ok(Live::None));

/// A built-in function or method.
pub struct Builtin {
    pub name: &'static str,
    /// How many positional arguments it takes, not counting a method's receiver.
    arity: RangeInclusive<usize>,
    keywords: &'static [&'static str],
    /// Whether it leaves its receiver as it is.
    is_reading: bool,
    run: Run,
}

type Run = for<'p> fn(&mut Machine<'p>, &Arguments<'p>) -> Outcome<Live>;

impl Builtin {
    pub(super) const fn new(name: &'static str, arity: RangeInclusive<usize>, run: Run) -> Self {
        Builtin { name, arity, keywords: &[], is_reading: false, run }
    }

    pub(super) const fn reading(self) -> Self {
        Builtin { is_reading: true, ..self }
    }

    pub(super) const fn with(self, keywords: &'static [&'static str]) -> Self {
        Builtin { keywords, ..self }
    }

    /// Whether its `key=` is a function.
    pub fn takes_key(&self) -> bool {
        self.keywords.contains(&"key")
    }
}

#[derive(Default)]
pub struct Arguments<'p> {
    /// What a method is called on.
    pub receiver: Option<Live>,
    pub positional: Vec<Live>,
    pub named: Vec<(Arc<str>, Live)>,
    pub key: Option<Target<'p>>,
}

impl Arguments<'_> {
    /// A positional argument, or `None` if it is left out.
    pub fn get(&self, index: usize) -> &Live {
        self.positional.get(index).unwrap_or(&Live::None)
    }

    pub fn named(&self, name: &str) -> Option<&Live> {
        self.named.iter().find(|(own, _)| &**own == name).map(|(_, value)| value)
    }

    /// An argument that may come by position or by name.
    pub fn either(&self, index: usize, name: &str) -> Option<&Live> {
        self.positional.get(index).or(self.named(name))
    }

    pub fn receiver(&self) -> &Live {
        self.receiver.as_ref().unwrap_or(&Live::None)
    }

    /// The receiver's index in the heap.
    pub fn own(&self) -> usize {
        match self.receiver() {
            Live::Tuple(at)
            | Live::List(at)
            | Live::Set(at)
            | Live::Dict(at)
            | Live::Row(_, at) => *at,
            _ => 0,
        }
    }
}

/// Something that is ready to be called.
#[derive(Clone)]
pub enum Target<'p> {
    Function(&'p Function),
    Builtin(&'static Builtin, Option<Live>),
    Host(usize),
    Class(&'p Definition),
    /// With its receiver.
    Method(&'p Function, Live),
    /// The parameter, and the body.
    Lambda(&'p Expr, &'p Expr),
}

impl<'p> Machine<'p> {
    pub(super) fn call_site(&mut self, site: &'p CallSite, at: At) -> Outcome<Live> {
        let target = self.target(&site.callee, at)?;
        if matches!(target, Target::Builtin(Builtin { name: "print", .. }, _)) && !self.is_printing
        {
            return self.call_print(site, at);
        }
        // Only a built-in is sure to use a generator up while its variables are those of this frame.
        if let [Expr { kind: ExprKind::Comprehension(None, _), .. }, ..] = *site.positional
            && !matches!(target, Target::Builtin(..))
        {
            return self.fail("This function takes no generator. Did you mean a list, in `[…]`?");
        }
        let positional = self.heap.spare_items.take();
        let (mut arguments, mut late) = (Arguments { positional, ..Arguments::default() }, None);
        match site.positional.as_slice() {
            // CPython unpacks a sole `*items` only after the named arguments.
            [Expr { kind: ExprKind::Starred(items), .. }] => late = Some(self.eval(items)?),
            all => self.eval_items(all, &mut arguments.positional)?,
        }
        for (name, argument) in &site.named {
            match &argument.kind {
                ExprKind::Key(key) => {
                    arguments.key = Some(match &**key {
                        Key::Lambda(parameter, body) => Target::Lambda(parameter, body),
                        Key::Callee(callee) => self.target(callee, argument.at)?,
                    });
                }
                _ if name.is_empty() => self.unpack_named(site, argument, &mut arguments)?,
                _ => arguments.named.push((name.clone(), self.eval(argument)?)),
            }
        }
        self.at = at;
        if let Some(items) = late {
            arguments.positional = self.collect(&items)?;
        }
        let result = self.invoke(target, &mut arguments);
        self.heap.spare_items.give(arguments.positional);
        result
    }

    /// A `print` for debugging must not stop at the bounds on a value's text.
    #[cold]
    fn call_print(&mut self, site: &'p CallSite, at: At) -> Outcome<Live> {
        self.is_printing = true;
        let result = self.call_site(site, at);
        self.is_printing = false;
        result
    }

    /// Adds the entries of `**entries`.
    #[inline(never)]
    fn unpack_named(
        &mut self,
        site: &CallSite,
        entries: &'p Expr,
        arguments: &mut Arguments<'p>,
    ) -> Outcome<()> {
        for [key, value] in self.entries(entries)?.as_chunks().0 {
            let name = self.string(key)?;
            self.pay((site.named.len() + arguments.named.len()) / 4)?;
            let mut others = site
                .named
                .iter()
                .map(|(own, _)| own)
                .chain(arguments.named.iter().map(|(own, _)| own));
            if name.is_empty() || name.len() > NAME_CHARS_MAX {
                return self.fail(format!(
                    "The name of an argument has from 1 to {NAME_CHARS_MAX} characters."
                ));
            } else if others.any(|own| *own == name) {
                return self.fail(format!("`{name}` is given twice."));
            }
            arguments.named.push((name, *value));
        }
        Ok(())
    }

    /// The keys and values, in turn, of what follows `**`.
    pub(super) fn entries(&mut self, expr: &'p Expr) -> Outcome<Vec<Live>> {
        let (value, mut all) = (self.eval(expr)?, Vec::new());
        self.at = expr.at;
        let Live::Dict(table) = value else {
            return self.fail(format!("`**` needs a dict, not {}.", value.noun()));
        };
        self.each(&Live::View(View::Items, table), &mut |m, pair| {
            m.unpack(&pair, 2).map(|pair| all.extend(pair))
        })?;
        Ok(all)
    }

    fn target(&mut self, callee: &'p Callee, at: At) -> Outcome<Target<'p>> {
        Ok(match callee {
            Callee::Function(index) => {
                self.callable(&Live::Symbol(Symbol::Function(*index as u32)))?
            }
            Callee::Builtin(builtin) => Target::Builtin(builtin, None),
            Callee::Host(index) => Target::Host(*index),
            Callee::Method(receiver, name) => {
                let receiver = self.eval(receiver)?;
                self.at = at;
                match self.own_method(&receiver, self.owner(&receiver), name)? {
                    Some(method) => method,
                    None => Target::Builtin(self.method(&receiver, name)?, Some(receiver)),
                }
            }
            Callee::Super(base, receiver, name) => {
                let receiver = self.eval(receiver)?;
                match self.own_method(&receiver, *base, name)? {
                    Some(method) => method,
                    None if name == "__init__" => Target::Builtin(&OBJECT_INIT, None),
                    None => return self.fail(format!("No class above this one has `{name}`.")),
                }
            }
            Callee::Value(value) => self.eval(value).and_then(|value| self.callable(&value))?,
            Callee::Class(index) => Target::Class(&self.program.classes[*index]),
            Callee::Unresolved(name) => {
                return self.fail(format!("There is no function `{name}`."));
            }
        })
    }

    /// What calling a value calls.
    pub(super) fn callable(&mut self, value: &Live) -> Outcome<Target<'p>> {
        let program = self.program;
        let target = match *value {
            Live::Symbol(Symbol::Function(index)) => {
                program.functions.get(index as usize).map(Target::Function)
            }
            Live::Symbol(Symbol::Class(index)) => {
                program.classes.get(index as usize).map(Target::Class)
            }
            Live::Symbol(Symbol::Host(index)) => Some(Target::Host(index as usize)),
            _ => self
                .find_method(self.class_of(value), "__call__", false)?
                .map(|method| Target::Method(method, *value)),
        };
        target.map_or_else(
            || self.fail(format!("This is {}, which can't be called here.", value.noun())),
            Ok,
        )
    }

    /// What `key=` makes of an item.
    pub(super) fn keyed(&mut self, key: Option<&Target<'p>>, item: &Live) -> Outcome<Live> {
        let Some(key) = key else { return Ok(*item) };
        self.invoke(key.clone(), &mut Arguments { positional: vec![*item], ..Arguments::default() })
    }

    pub(super) fn invoke(
        &mut self,
        target: Target<'p>,
        arguments: &mut Arguments<'p>,
    ) -> Outcome<Live> {
        let at = self.at;
        self.descend()?;
        let result = match target {
            Target::Builtin(builtin, receiver) => {
                arguments.receiver = receiver;
                self.check_arguments(builtin, arguments)?;
                (builtin.run)(self, arguments)
            }
            Target::Function(_) | Target::Method(..) | Target::Class(_)
                if arguments.key.is_some() =>
            {
                self.fail("A function can only be called here.")
            }
            Target::Function(function) => self.call_function(function, arguments),
            Target::Method(method, receiver) => {
                arguments.positional.insert(0, receiver);
                self.call_function(method, arguments)
            }
            Target::Class(definition) => self.construct(definition, arguments),
            Target::Host(function) => self.call_host(function, arguments),
            Target::Lambda(parameter, body) => {
                self.assign(parameter, *arguments.get(0))?;
                self.eval(body)
            }
        };
        self.depth -= 1;
        self.at = at;
        result
    }

    fn check_arguments(&self, builtin: &Builtin, arguments: &Arguments<'_>) -> Outcome<()> {
        let Builtin { name, arity, keywords, .. } = builtin;
        match builtin.is_reading {
            true => self.check_not_sorting(arguments.receiver())?,
            false => self.check_changeable(arguments.receiver())?,
        }
        let given = arguments.positional.len();
        if !arity.contains(&given) {
            let amount = if given < *arity.start() { "few" } else { "many" };
            return self.fail(format!("`{name}` is given too {amount} arguments."));
        }
        // A `key` that comes with `**` is no function.
        let is_known = |given: &str| {
            (keywords.contains(&given) && given != "key") || keywords.contains(&ANY_NAME)
        };
        match arguments.named.iter().find(|(given, _)| !is_known(given)) {
            Some((given, _)) => {
                let hint = did_you_mean(given, keywords.iter().copied());
                self.fail(format!("`{name}` takes no `{given}=` here.{hint}"))
            }
            None => Ok(()),
        }
    }

    pub(super) fn call_function(
        &mut self,
        function: &'p Function,
        arguments: &Arguments<'p>,
    ) -> Outcome<Live> {
        if !function.is_resolved {
            return self.too_early(function);
        }
        let frame = self.bind(function, arguments)?;
        self.note_line(function.signature.at);
        let caller = std::mem::replace(&mut self.frame, frame);
        let flow = match function.is_generator {
            true => Flow::Return(self.suspend(Left::Block(&function.body))?),
            false => self.block(&function.body)?,
        };
        self.slots.truncate(frame);
        self.frame = caller;
        Ok(if let Flow::Return(value) = flow { value } else { Live::None })
    }

    #[cold]
    fn too_early(&self, function: &Function) -> Outcome<Live> {
        self.fail(format!(
            "`{}` can't be called from the top level in this way. Call it in `on_start`.",
            function.signature.name
        ))
    }

    /// Makes a frame that holds the arguments, and returns where it begins.
    fn bind(&mut self, function: &Function, arguments: &Arguments<'p>) -> Outcome<usize> {
        let Function { signature, defaults, slots, .. } = function;
        let Arguments { positional, named, .. } = arguments;
        self.pay(1 + slots + named.len() * signature.parameters.len() / 8)?;
        let names: Vec<&str> = named.iter().map(|(name, _)| &**name).collect();
        signature.admits(positional.len(), &names).or_else(|why| self.fail(why))?;
        let (frame, given) = (self.slots.len(), positional.len());
        self.slots.extend(positional.iter().cloned().map(Some));
        for (index, parameter) in signature.parameters.iter().enumerate().skip(given) {
            let value = match named.iter().find(|(name, _)| **name == **parameter) {
                Some((_, value)) => *value,
                None => match &defaults[index - signature.required].kind {
                    ExprKind::Literal(value) => self.thaw(value)?,
                    _ => return self.fail(format!("`{parameter}` has no default.")),
                },
            };
            self.slots.push(Some(value));
        }
        self.slots.resize(frame + slots, None);
        Ok(frame)
    }

    fn call_host(&mut self, function: usize, arguments: &Arguments<'_>) -> Outcome<Live> {
        let positional = arguments.positional.iter().map(|value| self.freeze(value));
        let positional = positional.collect::<Outcome<_>>()?;
        let named =
            arguments.named.iter().map(|(name, value)| Ok((name.clone(), self.freeze(value)?)));
        let named = named.collect::<Outcome<_>>()?;
        match self.host.call(function, positional, named) {
            Ok(value) => self.thaw(&value),
            Err(why) => self.fail(why),
        }
    }
}
