//! The evaluator. A machine lives for one call: it copies the attributes that the call touches into
//! its heap, walks the tree, and copies back those that have changed.

mod attributes;
mod builtins;
mod bytes;
mod calls;
mod compare;
mod copies;
mod cursors;
mod defaults;
mod exceptions;
mod expressions;
mod floats;
mod formats;
mod generators;
mod heap;
mod items;
mod methods;
mod modules;
mod objects;
mod operators;
mod patterns;
mod predefined;
mod rows;
mod sharing;
mod show;
mod spare;
mod special;
mod state;
mod statements;
mod steps;

use crate::aliases::{Alias, Root};
use crate::limits::{DEPTH_MAX, FUEL_MAX};
use crate::mistake::{At, Outcome, fail};
use crate::syntax::Expr;
use crate::{Call, Host, Node, Program, Ran, Value};
pub use builtins::{builtin, builtin_names, callable_names, is_reserved};
use calls::Arguments;
pub use calls::Builtin;
use cursors::Cursor;
use exceptions::Exceptions;
use heap::{Heap, Live};
pub use methods::method_names;
pub use modules::imported_builtin;
use state::Touched;

/// Few calls have more variables at a time.
const USUAL_SLOTS: usize = 32;

pub struct Machine<'p> {
    program: &'p Program,
    node: Option<&'p Node>,
    host: &'p mut dyn Host,
    heap: Heap,
    cursors: Vec<Cursor<'p>>,
    touched: Vec<Touched>,
    /// The variables of all functions that are running. Those of the innermost begin at `frame`.
    slots: Vec<Option<Live>>,
    frame: usize,
    fuel: u32,
    /// The fuel that each line has used, once the call has used much.
    fuel_by_line: Vec<u32>,
    depth: u32,
    /// Where a mistake would be reported.
    at: At,
    exceptions: Exceptions,
    is_too_large: bool,
    is_traced: bool,
    lines: Vec<u32>,
    printed: Vec<String>,
    /// Whether the last `print` has left its line without an end.
    is_line_open: bool,
    /// Whether a call of `print`, or one of its arguments, is being evaluated.
    is_printing: bool,
}

impl Drop for Machine<'_> {
    fn drop(&mut self) {
        self.heap.leave();
    }
}

impl<'p> Machine<'p> {
    pub fn new(
        program: &'p Program,
        node: Option<&'p Node>,
        host: &'p mut dyn Host,
        is_traced: bool,
    ) -> Self {
        Machine {
            program,
            node,
            host,
            heap: Heap::reused(),
            cursors: Vec::new(),
            touched: Vec::new(),
            slots: Vec::with_capacity(USUAL_SLOTS),
            frame: 0,
            fuel: FUEL_MAX,
            fuel_by_line: Vec::new(),
            depth: 0,
            at: At::START,
            exceptions: Exceptions::default(),
            is_too_large: false,
            is_traced,
            lines: Vec::new(),
            printed: Vec::new(),
            is_line_open: false,
            is_printing: false,
        }
    }

    /// Returns the truth of the function's result, and the node after it.
    pub fn run(&mut self, call: Call<'_>) -> Outcome<(Option<bool>, Option<Node>)> {
        let Some(function) = self.program.functions.get(call.function) else {
            return self.fail("There is no such function.");
        };
        self.at = function.signature.at;
        let mut arguments = Arguments::default();
        arguments.positional.extend(self.node.map(|_| Live::Node));
        for value in call.positional {
            arguments.positional.push(self.thaw(value)?);
        }
        for (name, value) in call.named {
            arguments.named.push((name.clone(), self.thaw(value)?));
        }
        let result = self.call_function(function, &arguments)?;
        let truth = (!matches!(result, Live::None)).then(|| self.truth(&result)).transpose()?;
        Ok((truth, self.node_after()?))
    }

    /// Evaluates the next top-level constant, and finds its aliases. All constants share the `fuel`.
    pub fn constant(
        mut self,
        expr: &'p Expr,
        slots: usize,
        fuel: &mut u32,
    ) -> Outcome<(Value, Vec<Alias>)> {
        (self.slots, self.fuel) = (vec![None; slots], *fuel);
        let value = self.eval(expr).and_then(|value| {
            self.at = expr.at;
            let frozen = self.freeze_to_keep(&value)?;
            let root = Root::Constant(self.program.constants.len());
            Ok((frozen, self.find_aliases(Some((root, value)))))
        });
        *fuel = self.fuel;
        value
    }

    /// All that is known of the call but its outcome.
    pub fn finish(&mut self) -> Ran {
        Ran {
            outcome: Ok(None),
            fuel: FUEL_MAX - self.fuel,
            lines: std::mem::take(&mut self.lines),
            printed: std::mem::take(&mut self.printed),
            is_too_large: self.is_too_large,
            is_assertion: self.exceptions.is_assertion(),
        }
    }

    fn fail<T>(&self, says: impl Into<String>) -> Outcome<T> {
        fail(self.at, says)
    }

    /// Pays for one step of work that may lead to more work within it.
    #[inline(always)]
    fn descend(&mut self) -> Outcome<()> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return self.go_too_deep();
        }
        self.pay(1)
    }

    #[cold]
    fn go_too_deep(&self) -> Outcome<()> {
        self.fail("Calls go too deep here. Look for endless recursion, or use a loop.")
    }

    fn note_line(&mut self, at: At) {
        if self.is_traced
            && let Err(place) = self.lines.binary_search(&at.line)
        {
            self.lines.insert(place, at.line);
        }
    }
}
