//! Equality, order, membership, and sorting.

use super::Machine;
use super::calls::{Arguments, Target};
use super::heap::{Live, View};
use crate::classes::Kind;
use crate::mistake::Outcome;
use crate::syntax::{Comparison, Exception};
use std::cmp::Ordering;

impl Comparison {
    /// Whether `<`, `<=`, `>`, or `>=` holds between two values in this order.
    fn admits(self, order: Ordering) -> bool {
        match self {
            Comparison::Less => order.is_lt(),
            Comparison::AtMost => order.is_le(),
            Comparison::Greater => order.is_gt(),
            _ => order.is_ge(),
        }
    }
}

impl<'p> Machine<'p> {
    pub(super) fn compare(
        &mut self,
        comparison: Comparison,
        left: &Live,
        right: &Live,
    ) -> Outcome<bool> {
        let is_same = match (left, right) {
            (Live::None, Live::None) => true,
            (Live::Bool(a), Live::Bool(b)) => a == b,
            (Live::Member(a), Live::Member(b)) => {
                let (a, b) = (&self.heap.members[*a], &self.heap.members[*b]);
                a.class == b.class && a.name == b.name
            }
            _ => false,
        };
        match (comparison, left, right) {
            (Comparison::Is, ..) => Ok(is_same),
            (Comparison::IsNot, ..) => Ok(!is_same),
            (Comparison::Equal, ..) => self.equal(left, right, 0),
            (Comparison::NotEqual, ..) => self.equal(left, right, 0).map(|is| !is),
            (Comparison::In, ..) => self.contains(right, left),
            (Comparison::NotIn, ..) => self.contains(right, left).map(|is| !is),
            (_, Live::Set(a), Live::Set(b)) => {
                Ok(match (self.is_subset(*a, *b)?, self.is_subset(*b, *a)?) {
                    (true, true) => comparison.admits(Ordering::Equal),
                    (true, false) => comparison.admits(Ordering::Less),
                    (false, true) => comparison.admits(Ordering::Greater),
                    (false, false) => false,
                })
            }
            _ => self.is_ordered(comparison, left, right, 0),
        }
    }

    /// `left < right`, as sorting and searching ask it.
    pub(super) fn is_less(&mut self, left: &Live, right: &Live) -> Outcome<bool> {
        self.is_ordered(Comparison::Less, left, right, 0)
    }

    pub(super) fn is_subset(&mut self, part: usize, whole: usize) -> Outcome<bool> {
        self.pay_for_keys(part)?;
        Ok(self.heap.tables[part].keys().all(|key| self.find(whole, key).is_ok()))
    }

    pub(super) fn equal(&mut self, left: &Live, right: &Live, depth: u32) -> Outcome<bool> {
        self.check_depth(depth)?;
        if let Some((a, b)) = left.number().zip(right.number()) {
            return Ok(a == b);
        }
        Ok(match (left, right) {
            (Live::Object(..), _) | (_, Live::Object(..))
                if let Some(is) = self.own_comparison(Comparison::Equal, left, right, depth)? =>
            {
                is
            }
            (Live::Symbol(a), Live::Symbol(b)) => a == b,
            (Live::Row(kind, a), Live::Row(other, b)) if kind.is_deque() == other.is_deque() => {
                self.equal(&Live::List(*a), &Live::List(*b), depth)?
            }
            (Live::None, Live::None) | (Live::Node, Live::Node) | (Live::Disk, Live::Disk) => true,
            (Live::Request(a), Live::Request(b)) => a == b,
            (Live::Text(_), Live::Text(b)) => self.string(left)? == self.heap.texts[*b],
            (Live::Tuple(a), Live::Tuple(b)) | (Live::List(a), Live::List(b)) => {
                self.heap.sequences[*a].len() == self.heap.sequences[*b].len()
                    && self.first_difference(*a, *b, depth)?.is_none()
            }
            _ if let Some([a, b]) = self.unmixed(left, right)? => self.equal(&a, &b, depth)?,
            (Live::Float(_), _) | (_, Live::Float(_)) => {
                left.float_order(right) == Some(Ordering::Equal)
            }
            (Live::Member(_), _) | (_, Live::Member(_)) => {
                self.compare(Comparison::Is, left, right)?
            }
            (Live::Object(class, a), Live::Object(other, b)) => {
                match self.heap.classes[*class].kind {
                    Kind::Plain => a == b,
                    _ => {
                        self.heap.classes[*class] == self.heap.classes[*other]
                            && self.first_different_field(*class, *a, *b, depth)?.is_none()
                    }
                }
            }
            (Live::Exception(a), Live::Exception(b)) => {
                std::rc::Rc::ptr_eq(&self.heap.exceptions[*a], &self.heap.exceptions[*b])
            }
            (Live::Dict(a), Live::Dict(b)) if self.is_counter(*a) && self.is_counter(*b) => {
                self.counters_equal(*a, *b)?
            }
            (Live::Set(a), Live::Set(b)) | (Live::Dict(a), Live::Dict(b)) => {
                let length = self.heap.tables[*a].entries.len();
                if length != self.heap.tables[*b].entries.len() || !self.is_subset(*a, *b)? {
                    return Ok(false);
                }
                for turn in 0..length {
                    let place = self.heap.tables[*a].order.place(turn);
                    // An `__eq__` may have changed the dicts.
                    let [Some(a), Some(b)] = [a, b].map(|table| {
                        self.heap.tables[*table].entries.get(place).map(|entry| entry.1)
                    }) else {
                        return Ok(false);
                    };
                    if !self.equal(&a, &b, depth + 1)? {
                        return Ok(false);
                    }
                }
                true
            }
            (lazy @ (Live::View(..) | Live::Range(_) | Live::Cursor(_)), _)
            | (_, lazy @ (Live::View(..) | Live::Range(_) | Live::Cursor(_))) => {
                let noun = lazy.noun();
                return self.fail(format!("To compare {noun}, wrap it in `list(…)` or `set(…)`."));
            }
            _ => false,
        })
    }

    /// The two with the value in place of a member of an `IntEnum` or the like, if there is one.
    #[inline]
    fn unmixed(&mut self, left: &Live, right: &Live) -> Outcome<Option<[Live; 2]>> {
        Ok(match (self.mixed_value(left), self.mixed_value(right)) {
            (Some(value), _) => Some([self.thaw(&value)?, *right]),
            (_, Some(value)) => Some([*left, self.thaw(&value)?]),
            _ => None,
        })
    }

    /// The first pair of items of two sequences that differ.
    fn first_difference(&mut self, a: usize, b: usize, depth: u32) -> Outcome<Option<[Live; 2]>> {
        for place in 0..self.heap.sequences[a].len().min(self.heap.sequences[b].len()) {
            if let Some(pair) = self.difference(a, b, place, depth)? {
                return Ok(Some(pair));
            }
        }
        Ok(None)
    }

    /// The same for two instances of a dataclass.
    fn first_different_field(
        &mut self,
        class: usize,
        a: usize,
        b: usize,
        depth: u32,
    ) -> Outcome<Option<[Live; 2]>> {
        let class = self.heap.classes[class].clone();
        for place in class.compared() {
            if let Some(pair) = self.difference(a, b, place, depth)? {
                return Ok(Some(pair));
            }
        }
        Ok(None)
    }

    /// The items of two sequences at this place, if both have one and they differ.
    #[inline(always)]
    fn difference(
        &mut self,
        a: usize,
        b: usize,
        place: usize,
        depth: u32,
    ) -> Outcome<Option<[Live; 2]>> {
        let [Some(a), Some(b)] =
            [a, b].map(|sequence| self.heap.sequences[sequence].get(place).copied())
        else {
            return Ok(None);
        };
        Ok((!self.equal(&a, &b, depth + 1)?).then_some([a, b]))
    }

    /// Whether `<`, `<=`, `>`, or `>=` holds.
    pub(super) fn is_ordered(
        &mut self,
        comparison: Comparison,
        left: &Live,
        right: &Live,
        depth: u32,
    ) -> Outcome<bool> {
        self.check_depth(depth)?;
        if let Some((a, b)) = left.number().zip(right.number()) {
            return Ok(comparison.admits(a.cmp(&b)));
        }
        let order = match (left, right) {
            (Live::Request(a), Live::Request(b)) => a.cmp(b),
            (Live::Text(_), Live::Text(b)) => self.string(left)?.cmp(&self.heap.texts[*b]),
            (Live::Tuple(a), Live::Tuple(b)) | (Live::List(a), Live::List(b)) => {
                match self.first_difference(*a, *b, depth)? {
                    Some([a, b]) => return self.is_ordered(comparison, &a, &b, depth + 1),
                    None => self.heap.sequences[*a].len().cmp(&self.heap.sequences[*b].len()),
                }
            }
            (Live::Row(kind, a), Live::Row(other, b)) if kind.is_deque() == other.is_deque() => {
                return self.is_ordered(comparison, &Live::List(*a), &Live::List(*b), depth);
            }
            (Live::Object(class, a), Live::Object(other, b))
                if self.heap.classes[*class] == self.heap.classes[*other]
                    && self.heap.classes[*class].is_ordered =>
            {
                match self.first_different_field(*class, *a, *b, depth)? {
                    Some([a, b]) => return self.is_ordered(comparison, &a, &b, depth + 1),
                    None => Ordering::Equal,
                }
            }
            _ if let Some([a, b]) = self.unmixed(left, right)? => {
                return self.is_ordered(comparison, &a, &b, depth);
            }
            _ if let Some(is) = self.own_comparison(comparison, left, right, depth)? => {
                return Ok(is);
            }
            _ => left.float_order(right).map_or_else(|| self.unordered(left, right), Ok)?,
        };
        Ok(comparison.admits(order))
    }

    #[cold]
    fn unordered(&self, left: &Live, right: &Live) -> Outcome<Ordering> {
        let hint = match (left, right) {
            (Live::Object(class, _), Live::Object(other, _))
                if self.heap.classes[*class] == self.heap.classes[*other] =>
            {
                " Write `@dataclass(order=True)`, or give the class `__lt__` and `@total_ordering`."
            }
            (Live::Member(_), Live::Member(_)) => " Compare their `.value`.",
            _ => "",
        };
        let says = format!("There is no order between {} and {}.{hint}", left.noun(), right.noun());
        self.mistyped(left.is_scalar() || right.is_scalar(), says)
    }

    fn contains(&mut self, container: &Live, item: &Live) -> Outcome<bool> {
        match (container, item) {
            (Live::Set(table) | Live::Dict(table) | Live::View(View::Keys, table), _) => {
                self.key(item).map(|key| self.find(*table, &key).is_ok())
            }
            (Live::Object(..), _)
                if let Some(is) = self.special(container, "__contains__", &[*item])? =>
            {
                self.truth(&is)
            }
            (Live::Row(kind, _), _) if !kind.is_deque() && !matches!(item, Live::Int(0..=255)) => {
                self.fail("`in` finds only a number from 0 to 255 in bytes here.")
            }
            (Live::View(View::Items, _), _) => self.fail("Look the key up in the dict instead."),
            (Live::Text(_), _) => Ok(self.string(container)?.contains(&*self.string(item)?)),
            (Live::Range(at), Live::Int(number)) => {
                let span = self.heap.ranges[*at];
                let offset = i128::from(*number) - span.start;
                Ok(offset % span.step == 0 && (0..span.length).contains(&(offset / span.step)))
            }
            _ => self.any(container, &|machine, own| machine.equal(own, item, 0)),
        }
    }

    /// `min` if `wanted` is `<`, and `max` if it is `>`. Of equal items, the first wins.
    pub(super) fn extreme(
        &mut self,
        arguments: &Arguments<'p>,
        wanted: Comparison,
    ) -> Outcome<Live> {
        let default = arguments.named("default");
        let iterable = match arguments.positional.as_slice() {
            [iterable] => *iterable,
            _ if default.is_some() => {
                return self.fail("`default=` goes with a single list or set.");
            }
            several if several.iter().any(|one| matches!(one, Live::Cursor(_))) => {
                return self.fail("Beside other values, an iterator needs `list(…)` around it.");
            }
            several => self.tuple(several.to_vec())?,
        };
        let (at, mut best): (_, Option<(Live, Live)>) = (self.at, None);
        self.each(&iterable, &mut |machine, item| {
            let key = machine.keyed(arguments.key.as_ref(), &item)?;
            machine.at = at;
            match &best {
                Some((best, _)) if !machine.is_ordered(wanted, &key, best, 0)? => {}
                _ => best = Some((key, item)),
            }
            Ok(())
        })?;
        self.at = at;
        match best.map(|(_, item)| item).or(default.cloned()) {
            Some(item) => Ok(item),
            None => self.raise(
                Exception::VALUE,
                "There is nothing to choose from. Test for that first, or give `default=`.",
            ),
        }
    }

    /// Sorts stably, by the `key=` and `reverse=` among the arguments.
    pub(super) fn sort(
        &mut self,
        items: Vec<Live>,
        arguments: &Arguments<'p>,
    ) -> Outcome<Vec<Live>> {
        let reverse = arguments.named("reverse").unwrap_or(&Live::Bool(false));
        // CPython reads it as a C `int`.
        let Some(reverse) = reverse.number().and_then(|number| i32::try_from(number).ok()) else {
            return self.fail("`reverse=` needs `True` or `False`.");
        };
        self.sort_by(items, arguments.key.as_ref(), reverse != 0)
    }

    pub(super) fn sort_by(
        &mut self,
        items: Vec<Live>,
        key: Option<&Target<'p>>,
        is_reversed: bool,
    ) -> Outcome<Vec<Live>> {
        let keys: Vec<Live> =
            items.iter().map(|item| self.keyed(key, item)).collect::<Outcome<_>>()?;
        let mut places: Vec<usize> = (0..items.len()).collect();
        let mut width = 1;
        // CPython compares other pairs, so a comparison that fails here might not fail there.
        while width < places.len() {
            let mut merged = Vec::with_capacity(places.len());
            for run in places.chunks(2 * width) {
                let (mut left, mut right) = run.split_at(width.min(run.len()));
                while let ([a, ..], [b, ..]) = (left, right) {
                    let [low, high] = if is_reversed { [a, b] } else { [b, a] };
                    let overtakes = self
                        .is_less(&keys[*low], &keys[*high])
                        .inspect_err(|_| self.seal(Exception::ANY))?;
                    let side = if overtakes { &mut right } else { &mut left };
                    merged.extend(side.split_off_first());
                }
                merged.extend(left.iter().chain(right));
            }
            (places, width) = (merged, 2 * width);
        }
        Ok(places.into_iter().map(|place| items[place]).collect())
    }
}
