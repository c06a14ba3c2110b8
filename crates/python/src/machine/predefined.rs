//! The names that CPython 3.11 gives to values and that a program can't read here, so that `hasattr`
//! and `getattr` can tell them from those that are missing there too.

use super::Machine;
use super::cursors::Cursor;
use super::heap::{Live, View};
use crate::classes::{Kind, Missing, RowKind};
use crate::program::FieldDefault;

const TEXTS_AND_BYTES: &str = "capitalize center count endswith expandtabs find index isalnum \
    isalpha isascii isdigit islower isspace istitle isupper join ljust lower lstrip maketrans \
    partition removeprefix removesuffix replace rfind rindex rjust rpartition rsplit rstrip split \
    splitlines startswith strip swapcase title translate upper zfill";
const TEXTS: &str = "casefold encode format format_map isdecimal isidentifier isnumeric \
    isprintable";
const BYTES: &str = "decode fromhex hex";
const LISTS: &str = "append clear copy count extend index insert pop remove reverse";
const DEQUES: &str = "appendleft extendleft maxlen popleft rotate";
const SETS: &str = "add clear copy difference difference_update discard intersection \
    intersection_update isdisjoint issubset issuperset pop remove symmetric_difference \
    symmetric_difference_update union update";
const DICTS: &str = "clear copy fromkeys get items keys pop popitem setdefault update values";
const INTEGERS: &str = "as_integer_ratio bit_count bit_length conjugate denominator from_bytes \
    imag numerator real to_bytes";
const FLOATS: &str = "as_integer_ratio conjugate fromhex hex imag is_integer real";
const GENERATORS: &str = "close gi_code gi_frame gi_running gi_suspended gi_yieldfrom send throw";
const NAMED_TUPLES: &str = "_asdict _field_defaults _fields _make _replace count index";

impl Machine<'_> {
    /// Whether CPython gives the value this attribute without the program having set it.
    pub(super) fn is_predefined(&self, subject: &Live, name: &str) -> bool {
        let lists: &[&str] = match *subject {
            _ if let Some(class) = self.owner(subject) => {
                return self.class_predefines(class, matches!(subject, Live::Symbol(_)), name);
            }
            Live::Bool(_) | Live::Int(_) => &[INTEGERS],
            Live::Float(_) => &[FLOATS],
            Live::Text(_) => &[TEXTS_AND_BYTES, TEXTS],
            Live::Tuple(_) => &["count index"],
            Live::List(_) => &[LISTS, "sort"],
            Live::Row(RowKind::Deque(_), _) => &[LISTS, DEQUES],
            Live::Row(RowKind::Bytes, _) => &[TEXTS_AND_BYTES, BYTES],
            Live::Row(RowKind::ByteArray, _) => &[TEXTS_AND_BYTES, BYTES, LISTS],
            Live::Set(_) => &[SETS],
            Live::Dict(at) => match self.heap.tables[at].missing {
                Missing::Raises => &[DICTS],
                Missing::IsZero => &[DICTS, "_keep_positive elements most_common subtract total"],
                _ => &[DICTS, "default_factory"],
            },
            Live::View(View::Values, _) => &["mapping"],
            Live::View(..) => &["isdisjoint mapping"],
            Live::Range(_) => &["count index start step stop"],
            Live::Exception(_) => &["add_note args with_traceback"],
            Live::Cursor(at)
                if matches!(self.cursors[at], Cursor::Generator(..) | Cursor::Suspended(_)) =>
            {
                &[GENERATORS]
            }
            _ => &[],
        };
        is_listed(lists, name)
    }

    /// The same for an instance of one of the program's classes, or for the class itself.
    fn class_predefines(&self, index: usize, is_class: bool, name: &str) -> bool {
        let Some(definition) = self.program.classes.get(index) else { return false };
        let class = &definition.class;
        let lists: &[&str] = match (class.kind, class.mixed_in) {
            (Kind::NamedTuple, _) => &[NAMED_TUPLES],
            (_, Some("int")) => &[INTEGERS],
            (_, Some(_)) => &[TEXTS_AND_BYTES, TEXTS],
            _ => &[],
        };
        if !is_class {
            return is_listed(lists, name)
                || (class.kind == Kind::Enum && matches!(name, "_name_" | "_value_"));
        }

        // A class has those fields of its instances that have a slot, or a default.
        let has_field = class.fields.iter().position(|own| own == name).is_some_and(|place| {
            class.has_slots
                || class.kind == Kind::NamedTuple
                || matches!(definition.defaults.get(place), Some(Some(FieldDefault::Fixed(_))))
        });
        has_field || name == "mro" || is_listed(lists, name)
    }
}

fn is_listed(lists: &[&str], name: &str) -> bool {
    lists.iter().any(|list| list.split(' ').any(|own| own == name))
}
