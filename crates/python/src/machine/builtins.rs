//! The built-in functions.

use super::Machine;
use super::calls::{ANY_NAME, Arguments, Builtin};
use super::cursors::Cursor;
use super::heap::{Live, Span, View, add};
use super::{attributes, bytes, floats, formats, modules, show};
use crate::Value;
use crate::classes::RowKind;
use crate::mistake::Outcome;
use crate::syntax::{Binary, Comparison, Exception, Shape};

const MANY: usize = usize::MAX;

/// A program can't give these names to anything at its top level.
static FUNCTIONS: &[Builtin] = &[
    Builtin::new("abs", 1..=1, |m, a| match a.get(0) {
        Live::Float(number) => m.float(number.get().abs()),
        other => m.narrow(i128::from(m.integer(other)?).abs()),
    }),
    Builtin::new("all", 1..=1, |m, a| {
        Ok(Live::Bool(!m.any(a.get(0), &|m, item| Ok(!m.truth(item)?))?))
    }),
    Builtin::new("any", 1..=1, |m, a| m.any(a.get(0), &|m, item| m.truth(item)).map(Live::Bool)),
    Builtin::new("bool", 0..=1, |m, a| m.truth(a.get(0)).map(Live::Bool)),
    Builtin::new("dict", 0..=1, dict).with(&[ANY_NAME]),
    Builtin::new("divmod", 2..=2, divmod),
    Builtin::new("enumerate", 1..=2, enumerate).with(&["start"]),
    Builtin::new("int", 0..=2, int),
    Builtin::new("len", 1..=1, len),
    Builtin::new("list", 0..=1, |m, a| container(m, Shape::List, a)),
    Builtin::new("max", 1..=MANY, |m, a| m.extreme(a, Comparison::Greater))
        .with(&["key", "default"]),
    Builtin::new("min", 1..=MANY, |m, a| m.extreme(a, Comparison::Less)).with(&["key", "default"]),
    Builtin::new("next", 1..=2, next),
    Builtin::new("print", 0..=MANY, show::print).with(&["sep", "end", "flush"]),
    Builtin::new("range", 1..=3, range),
    Builtin::new("repr", 1..=1, |m, a| m.show(a.get(0), true).map(|text| m.kept(text))),
    Builtin::new("reversed", 1..=1, reversed),
    Builtin::new("set", 0..=1, |m, a| container(m, Shape::Set, a)),
    Builtin::new("sorted", 1..=1, sorted).with(&["key", "reverse"]),
    Builtin::new("str", 0..=1, |m, a| match a.positional.first() {
        Some(value) => m.show(value, false).map(|text| m.kept(text)),
        None => m.text(""),
    }),
    Builtin::new("sum", 1..=2, sum),
    Builtin::new("tuple", 0..=1, |m, a| container(m, Shape::Tuple, a)),
    Builtin::new("zip", 1..=MANY, zip),
];

/// These came after the first version of the language, so a program's own names win over them.
static NEWER: &[Builtin] = &[
    Builtin::new("float", 0..=1, floats::float),
    Builtin::new("format", 1..=2, formats::format),
    // `resolve` replaces every call of this that is right.
    Builtin::new("isinstance", 2..=2, |m, _| {
        m.fail("`isinstance` takes a value and a type, without `*`.")
    }),
    Builtin::new("iter", 1..=1, |m, a| m.cursor(a.get(0)).map(Live::Cursor)),
    Builtin::new("round", 1..=2, floats::round),
];

/// These came after task files, so the names of a task's announcements win over them too.
static NEWEST: &[Builtin] = &[
    Builtin::new("bin", 1..=1, |m, a| in_base(m, a, "#b")),
    Builtin::new("bytearray", 0..=2, |m, a| bytes::construct(m, RowKind::ByteArray, a)),
    Builtin::new("bytes", 0..=2, |m, a| bytes::construct(m, RowKind::Bytes, a)),
    Builtin::new("chr", 1..=1, chr),
    Builtin::new("getattr", 2..=3, attributes::getattr),
    Builtin::new("hasattr", 2..=2, attributes::hasattr),
    Builtin::new("hex", 1..=1, |m, a| in_base(m, a, "#x")),
    Builtin::new("ord", 1..=1, ord),
    Builtin::new("pow", 2..=3, modules::pow),
    Builtin::new("setattr", 3..=3, attributes::setattr),
];

pub fn builtin(name: &str) -> Option<&'static Builtin> {
    FUNCTIONS.iter().chain(NEWER).chain(NEWEST).find(|builtin| builtin.name == name)
}

pub fn is_reserved(name: &str) -> bool {
    FUNCTIONS.iter().any(|builtin| builtin.name == name)
}

/// The oldest of the [`callable_names`]. A host should not give these to functions of its own.
pub fn builtin_names() -> impl Iterator<Item = &'static str> {
    FUNCTIONS.iter().chain(NEWER).map(|builtin| builtin.name)
}

/// The names of Python's functions that a program can call without an import.
pub fn callable_names() -> impl Iterator<Item = &'static str> {
    builtin_names().chain(NEWEST.iter().map(|builtin| builtin.name))
}

fn chr(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    match u32::try_from(m.integer(a.get(0))?).ok().and_then(char::from_u32) {
        Some(letter) => m.text(letter.encode_utf8(&mut [0; 4])),
        None => m.fail("No character has this number."),
    }
}

fn ord(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    match m.string(a.get(0))?.parse::<char>() {
        Ok(letter) => Ok(Live::Int(u32::from(letter).into())),
        Err(_) => m.raise(Exception::TYPE, "`ord` takes a string of one character."),
    }
}

fn in_base(m: &mut Machine<'_>, a: &Arguments<'_>, spec: &str) -> Outcome<Live> {
    let number = Live::Int(m.integer(a.get(0))?);
    m.formatted(&number, None, spec).map(|text| m.kept(text))
}

fn container(m: &mut Machine<'_>, shape: Shape, a: &Arguments<'_>) -> Outcome<Live> {
    match a.positional.first() {
        Some(iterable) => m.collect_as(shape, iterable),
        None => m.tuple(Vec::new()).and_then(|nothing| m.collect_as(shape, &nothing)),
    }
}

fn dict(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let dict = container(m, Shape::Dict, a)?;
    m.put_named(&dict, a).map(|()| dict)
}

fn divmod(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let mut part = |operator| m.binary(operator, a.get(0), a.get(1));
    let pair = vec![part(Binary::Divide)?, part(Binary::Remainder)?];
    m.tuple(pair)
}

fn enumerate(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let start = match (a.positional.get(1), a.named("start")) {
        (Some(_), Some(_)) => return m.fail("`start` is given twice."),
        (Some(start), _) | (_, Some(start)) => m.integer(start)?,
        (None, None) => 0,
    };
    let inner = m.cursor(a.get(0))?;
    m.new_cursor(Cursor::Enumerate { inner, start, count: 0 }).map(Live::Cursor)
}

fn int(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    if let [text, base] = &*a.positional {
        let text = m.string(text)?;
        let base = m.integer(base)?;
        let base = u32::try_from(base).ok().filter(|base| (2..=36).contains(base));
        return match base.and_then(|base| i64::from_str_radix(text.trim_ascii(), base).ok()) {
            Some(number) => Ok(Live::Int(number)),
            None => m.fail("This string is not an integer of 64 bits in that base."),
        };
    }
    let text = match a.positional.first().unwrap_or(&Live::Int(0)) {
        Live::Float(number) => return m.narrow(number.get() as i128),
        other if let Some(number) = other.number() => return Ok(Live::Int(number)),
        other if let Some(Value::Int(number)) = m.mixed_value(other) => {
            return Ok(Live::Int(number));
        }
        Live::None => return m.raise(Exception::TYPE, "`int` doesn't work on `None`."),
        other => m.string(other)?,
    };
    // CPython reads more: underscores, other scripts' digits, and numbers of any size.
    let is_no_number = text.trim_ascii().is_empty()
        || text
            .contains(|c: char| c.is_ascii_graphic() && !matches!(c, '0'..='9' | '_' | '+' | '-'));
    match text.trim_ascii().parse().ok().filter(|_| text.len() <= 100) {
        Some(number) => Ok(Live::Int(number)),
        None if is_no_number => m.raise(Exception::VALUE, "This string is not an integer."),
        None => m.fail("This string is not an integer here."),
    }
}

fn len(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    Ok(Live::count(match *a.get(0) {
        Live::Text(_) => m.string(a.get(0))?.chars().count(),
        Live::Tuple(at) | Live::List(at) | Live::Row(_, at) => m.heap.sequences[at].len(),
        Live::Object(..) if let Some(length) = m.own_length(a.get(0))? => {
            return Ok(Live::Int(length));
        }
        Live::Set(at) | Live::Dict(at) | Live::View(_, at) => m.heap.tables[at].entries.len(),
        Live::Range(at) => return m.narrow(m.heap.ranges[at].length),
        _ => {
            return m.mistyped(
                a.get(0).is_scalar(),
                format!("This is {}, which has no length.", a.get(0).noun()),
            );
        }
    }))
}

fn next(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let (at, Live::Cursor(cursor)) = (m.at, a.get(0)) else {
        return m.fail(format!("`next` needs a generator, not {}.", a.get(0).noun()));
    };
    match m.next(*cursor)?.or(a.positional.get(1).cloned()) {
        Some(item) => Ok(item),
        None => {
            m.at = at;
            m.raise(
                Exception::STOP,
                "There is no next item. Give a default as the second argument.",
            )
        }
    }
}

fn range(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let numbers = a.positional.iter().map(|bound| m.integer(bound).map(i128::from));
    let span = match *numbers.collect::<Outcome<Vec<i128>>>()? {
        [stop] => Span::new(0, stop, 1),
        [start, stop] => Span::new(start, stop, 1),
        [start, stop, step] if step != 0 => Span::new(start, stop, step),
        _ => return m.fail("The step of a range can't be 0."),
    };
    Ok(Live::Range(add(&mut m.heap.ranges, span)))
}

fn reversed(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let subject = match a.get(0) {
        fixed @ (Live::Text(_) | Live::Range(_)) => m.collect_as(Shape::Tuple, fixed)?,
        other => *other,
    };
    let cursor = match subject {
        Live::Row(RowKind::Deque(_), sequence) => m.deque_cursor(sequence, true),
        Live::Tuple(sequence) | Live::List(sequence) | Live::Row(_, sequence) => {
            Cursor::Backward { sequence, left: m.heap.sequences[sequence].len() }
        }
        Live::Dict(table) => m.table_cursor(table, View::Keys, true),
        Live::View(view, table) => m.table_cursor(table, view, true),
        _ => {
            let noun = subject.noun();
            return m.fail(format!("This is {noun}, which can't be reversed. Sort it first."));
        }
    };
    m.new_cursor(cursor).map(Live::Cursor)
}

fn sorted<'p>(m: &mut Machine<'p>, a: &Arguments<'p>) -> Outcome<Live> {
    let (at, items) = (m.at, m.collect(a.get(0))?);
    m.at = at;
    m.sort(items, a).and_then(|items| m.list(items))
}

fn sum(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let mut total = a.positional.get(1).cloned().unwrap_or(Live::Int(0));
    if matches!(total, Live::Text(_)) {
        return m.fail("`sum` doesn't add strings. Did you mean `\"\".join(…)`?");
    }
    m.each(a.get(0), &mut |m, item| {
        m.check_exact_sum(&total, &item)?;
        total = m.binary(Binary::Add, &total, &item)?;
        Ok(())
    })?;
    Ok(total)
}

fn zip(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let inner = a.positional.iter().map(|iterable| m.cursor(iterable)).collect::<Outcome<_>>()?;
    m.new_cursor(Cursor::Zip(inner)).map(Live::Cursor)
}
