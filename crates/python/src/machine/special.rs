//! Special methods, such as `__len__`, through which a program's classes take part in operators.

use super::Machine;
use super::calls::{Arguments, Target};
use super::heap::Live;
use crate::Symbol;
use crate::mistake::Outcome;
use crate::syntax::Comparison;
use std::sync::Arc;

/// Each comparison, its method, and the comparison with its sides swapped.
const COMPARISONS: [(Comparison, &str, Comparison); 5] = [
    (Comparison::Equal, "__eq__", Comparison::Equal),
    (Comparison::Less, "__lt__", Comparison::Greater),
    (Comparison::AtMost, "__le__", Comparison::AtLeast),
    (Comparison::Greater, "__gt__", Comparison::Less),
    (Comparison::AtLeast, "__ge__", Comparison::AtMost),
];

impl Machine<'_> {
    /// Calls a special method, if the receiver has it.
    #[inline]
    pub(super) fn special(
        &mut self,
        receiver: &Live,
        name: &str,
        given: &[Live],
    ) -> Outcome<Option<Live>> {
        match receiver {
            Live::Object(class, _) if self.heap.classes[*class].has_special_methods => {
                self.call_special(receiver, name, given)
            }
            _ => Ok(None),
        }
    }

    #[inline(never)]
    fn call_special(
        &mut self,
        receiver: &Live,
        name: &str,
        given: &[Live],
    ) -> Outcome<Option<Live>> {
        let Some(method) = self.find_method(self.class_of(receiver), name, false)? else {
            return Ok(None);
        };
        let mut arguments = Arguments { positional: given.to_vec(), ..Arguments::default() };
        self.invoke(Target::Method(method, *receiver), &mut arguments).map(Some)
    }

    pub(super) fn own_length(&mut self, value: &Live) -> Outcome<Option<i64>> {
        match self.special(value, "__len__", &[])?.map(|length| length.number()) {
            None => Ok(None),
            Some(Some(length @ 0..)) => Ok(Some(length)),
            _ => self.fail("`__len__` must return an integer that is not negative."),
        }
    }

    #[inline(never)]
    pub(super) fn own_truth(&mut self, value: &Live) -> Outcome<bool> {
        match self.special(value, "__bool__", &[])? {
            Some(Live::Bool(is)) => Ok(is),
            Some(_) => self.fail("`__bool__` must return `True` or `False`."),
            None => Ok(self.own_length(value)? != Some(0)),
        }
    }

    #[inline(never)]
    pub(super) fn own_cursor(&mut self, value: &Live) -> Outcome<usize> {
        match self.special(value, "__iter__", &[])? {
            Some(Live::Cursor(cursor)) => Ok(cursor),
            _ => self.fail("This object has no items. Its class needs an `__iter__` that yields them, or returns `iter(…)`."),
        }
    }

    /// What the program's own `__str__` or `__repr__` makes of a value.
    pub(super) fn own_text(&mut self, value: &Live, is_repr: bool) -> Outcome<Option<Arc<str>>> {
        let definition = self.class_of(value).and_then(|class| self.program.classes.get(class));
        let names: &[&str] = match (definition, value) {
            (Some(own), _) if !own.class.has_special_methods => &[],
            (None, _) => &[],
            _ if is_repr => &["__repr__"],
            // `Enum` has a `__str__`, which doesn't ask `__repr__`.
            (_, Live::Member(_)) => &["__str__"],
            _ => &["__str__", "__repr__"],
        };
        for name in names {
            if let Some(text) = self.call_special(value, name, &[])? {
                return self.string(&text).map(Some);
            }
        }
        Ok(None)
    }

    /// Asks the left side, and then the right one. `depth` is how far within other values they are.
    #[inline(never)]
    pub(super) fn own_comparison(
        &mut self,
        comparison: Comparison,
        left: &Live,
        right: &Live,
        depth: u32,
    ) -> Outcome<Option<bool>> {
        let Some((.., swapped)) = COMPARISONS.into_iter().find(|(own, ..)| *own == comparison)
        else {
            return Ok(None);
        };
        // Python asks the right side first if its class extends that of the left.
        let is_right_first = self.class_of(left).zip(self.class_of(right)).is_some_and(|(a, b)| {
            self.program.lineage(b).skip(1).any(|above| above.class.index == a)
        });
        let mut sides = [(comparison, left, right), (swapped, right, left)];
        sides.rotate_left(usize::from(is_right_first));

        // The comparisons around this one are on the stack too.
        self.depth += depth;
        let mut answer = None;
        for (comparison, own, other) in sides {
            if answer.is_none() {
                answer = self.ask(comparison, own, other)?;
            }
        }
        self.depth -= depth;
        Ok(answer)
    }

    /// What one side says by its method, or by what `@total_ordering` derives from another method.
    fn ask(&mut self, wanted: Comparison, own: &Live, other: &Live) -> Outcome<Option<bool>> {
        let is_derived = wanted != Comparison::Equal
            && self.class_of(own).is_some_and(|class| {
                self.program.lineage(class).any(|class| class.has_total_ordering)
            });
        let direct = COMPARISONS.iter().filter(|(known, ..)| *known == wanted);
        for (asked, name, _) in direct.chain(COMPARISONS[1..].iter().filter(|_| is_derived)) {
            let holds = match self.special(own, name, &[*other])? {
                None => continue,
                Some(Live::Symbol(Symbol::NotImplemented)) => return Ok(None),
                Some(Live::Bool(holds)) => holds,
                Some(_) => {
                    return self.fail(format!("`{name}` must return `True` or `False` here."));
                }
            };
            return self.derive(wanted, *asked, holds, [own, other]).map(Some);
        }
        Ok(None)
    }

    /// Whether `wanted` holds between two values, given whether `asked` does.
    fn derive(
        &mut self,
        wanted: Comparison,
        asked: Comparison,
        holds: bool,
        [own, other]: [&Live; 2],
    ) -> Outcome<bool> {
        let is_downward = |sign| matches!(sign, Comparison::Less | Comparison::AtMost);
        let is_strict = |sign| matches!(sign, Comparison::Less | Comparison::Greater);
        // To deny `<` is to affirm `>=`. What may then be left to find out is whether they are equal.
        let is_opposite = is_downward(wanted) != is_downward(asked);
        let holds = holds != is_opposite;
        Ok(match (is_strict(asked) != is_opposite, is_strict(wanted)) {
            (true, false) => holds || self.equal(own, other, 0)?,
            (false, true) => holds && !self.equal(own, other, 0)?,
            _ => holds,
        })
    }
}
