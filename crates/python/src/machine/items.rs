//! Subscripts and slices.

use super::Machine;
use super::heap::{Live, SHIFTS_PER_FUEL, Span};
use crate::classes::{Missing, RowKind};
use crate::mistake::Outcome;
use crate::syntax::Exception;
use crate::{Value, did_you_mean};

/// Characters of a key that a mistake shows.
const KEY_CHARS_MAX: usize = 40;
/// Keys among which a mistake looks for a close one. No fuel pays for that.
const HINT_KEYS_MAX: usize = 100;

impl Machine<'_> {
    /// An index as a position among this many items.
    pub(super) fn position(&self, index: &Live, length: usize) -> Outcome<usize> {
        let index = self.integer(index)?;
        let from_start = if index < 0 { index + length as i64 } else { index };
        match usize::try_from(from_start).ok().filter(|position| *position < length) {
            Some(position) => Ok(position),
            None => self.raise(
                Exception::INDEX,
                format!("There is no item {index} here: the length is {length}."),
            ),
        }
    }

    /// The place of a key that must be in a table.
    pub(super) fn place_of(&mut self, table: usize, key: &Live) -> Outcome<usize> {
        let (given, key) = (key, self.key(key)?);
        self.find(table, &key).or_else(|_| {
            // Within `try`, this may happen again and again.
            let is_short = |text: &&str| text.len() <= KEY_CHARS_MAX && self.exceptions.trying == 0;
            let names =
                self.heap.tables[table].keys().take(HINT_KEYS_MAX).filter_map(Value::as_text);
            let hint = key.as_text().filter(is_short).map(|text| did_you_mean(text, names));
            self.raise_with(
                Exception::KEY,
                Some(*given),
                format!(
                    "The key `{}` is missing.{}",
                    key.brief(KEY_CHARS_MAX),
                    hint.filter(|hint| !hint.is_empty())
                        .as_deref()
                        .unwrap_or(" Test with `in` first.")
                ),
            )
        })
    }

    pub(super) fn item(&mut self, subject: &Live, index: &Live) -> Outcome<Live> {
        match *subject {
            Live::Object(..)
                if let Some(item) = self.special(subject, "__getitem__", &[*index])? =>
            {
                Ok(item)
            }
            Live::Tuple(at) | Live::List(at) | Live::Row(_, at) => {
                let items = &self.heap.sequences[at];
                Ok(items[self.position(index, items.len())?])
            }
            Live::Dict(at) if self.heap.tables[at].missing != Missing::Raises => {
                self.item_or_default(at, index)
            }
            Live::Dict(at) => {
                self.place_of(at, index).map(|place| self.heap.tables[at].value(place))
            }
            Live::Text(_) => {
                let letters: Vec<char> = self.string(subject)?.chars().collect();
                self.text(letters[self.position(index, letters.len())?].encode_utf8(&mut [0; 4]))
            }
            _ => self.mistyped(
                subject.is_scalar(),
                format!("This is {}, which `[…]` doesn't work on.", subject.noun()),
            ),
        }
    }

    fn unchangeable<T>(&self, subject: &Live) -> Outcome<T> {
        self.fail(format!("This is {}, whose items can't be changed this way.", subject.noun()))
    }

    pub(super) fn set_item(&mut self, subject: &Live, index: &Live, value: Live) -> Outcome<()> {
        if self.special(subject, "__setitem__", &[*index, value])?.is_some() {
            return Ok(());
        }
        self.check_changeable(subject)?;
        match *subject {
            Live::List(at) | Live::Row(RowKind::Deque(_) | RowKind::ByteArray, at) => {
                let value = match subject {
                    Live::Row(kind, _) => self.row_item(*kind, value)?,
                    _ => value,
                };
                let position = self.position(index, self.heap.sequences[at].len())?;
                self.heap.sequences[at][position] = value;
                Ok(())
            }
            Live::Dict(at) => self.key(index).and_then(|key| self.insert(at, key, value)),
            _ => self.unchangeable(subject),
        }
    }

    /// Removes an item, and returns it.
    pub(super) fn take_item(&mut self, subject: &Live, index: &Live) -> Outcome<Live> {
        if let Some(result) = self.special(subject, "__delitem__", &[*index])? {
            return Ok(result);
        }
        self.check_changeable(subject)?;
        match *subject {
            Live::List(at) | Live::Row(RowKind::Deque(_) | RowKind::ByteArray, at) => {
                let length = self.heap.sequences[at].len();
                let position = self.position(index, length)?;
                self.pay((length - position) / SHIFTS_PER_FUEL)?;
                self.note_change(at);
                Ok(self.heap.sequences[at].remove(position))
            }
            Live::Dict(at) => {
                let place = self.place_of(at, index)?;
                self.remove_at(at, place).map(|(_, value)| value)
            }
            _ => self.unchangeable(subject),
        }
    }

    /// The positions that a slice selects among this many items.
    fn span(&self, [_, start, stop, step]: &[Live; 4], length: usize) -> Outcome<Span> {
        let given = |bound: &Live| match bound {
            Live::None => Ok(None),
            _ => self.integer(bound).map(|number| Some(i128::from(number))),
        };
        let (step, length) = (given(step)?.unwrap_or(1), length as i128);
        if step == 0 {
            return self.fail("The step of a slice can't be 0.");
        }
        let (low, high) = if step > 0 { (0, length) } else { (-1, length - 1) };
        let clamped = |bound: i128| if bound < 0 { bound + length } else { bound }.clamp(low, high);
        let (first, last) = if step > 0 { (low, high) } else { (high, low) };
        Ok(Span::new(
            given(start)?.map_or(first, clamped),
            given(stop)?.map_or(last, clamped),
            step,
        ))
    }

    pub(super) fn slice(&mut self, parts: &[Live; 4]) -> Outcome<Live> {
        fn select<T: Clone, C: FromIterator<T>>(items: &[T], span: Span) -> C {
            (0..span.length)
                .map(|count| items[(span.start + count * span.step) as usize].clone())
                .collect()
        }
        match parts[0] {
            Live::Tuple(at) | Live::List(at) => {
                let items = &self.heap.sequences[at];
                let items = select(items, self.span(parts, items.len())?);
                if matches!(parts[0], Live::List(_)) { self.list(items) } else { self.tuple(items) }
            }
            Live::Row(kind, at) if !kind.is_deque() => {
                let items = &self.heap.sequences[at];
                self.row(kind, select(items, self.span(parts, items.len())?))
            }
            Live::Text(_) => {
                let letters: Vec<char> = self.string(&parts[0])?.chars().collect();
                self.text(&select::<char, String>(&letters, self.span(parts, letters.len())?))
            }
            _ => self.fail(format!("This is {}, which can't be sliced.", parts[0].noun())),
        }
    }

    /// Replaces a slice of a list with the items of `value`, or deletes it.
    pub(super) fn set_slice(&mut self, parts: &[Live; 4], value: Option<&Live>) -> Outcome<()> {
        let Live::List(at) = parts[0] else { return self.unchangeable(&parts[0]) };
        self.check_changeable(&parts[0])?;
        let new = value.map_or(Ok(Vec::new()), |value| self.collect(value))?;
        let length = self.heap.sequences[at].len();
        let span = self.span(parts, length)?;
        if span.step != 1 {
            return self.fail("A slice with a step can only be read here.");
        }
        self.pay(length / SHIFTS_PER_FUEL)?;
        self.heap.sequences[at]
            .splice(span.start as usize..(span.start + span.length) as usize, new);
        Ok(())
    }
}
