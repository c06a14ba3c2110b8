//! `str`, `repr`, and `print`. Every value has a text. Where CPython's has an address or a module
//! in it, ours leaves that out, so that equal states behave alike.

use super::Machine;
use super::calls::Arguments;
use super::heap::{Live, Span, Table, View};
use crate::classes::{Kind, Missing};
use crate::limits::{PRINTS_MAX, TEXT_BYTES_MAX, VALUE_DEPTH_MAX};
use crate::mistake::Outcome;
use crate::{Defaulting, Entries, Object, Row, Symbol, Value};
use std::sync::Arc;

impl Machine<'_> {
    /// `str(value)`, or `repr(value)`.
    pub(super) fn show(&mut self, value: &Live, is_repr: bool) -> Outcome<Arc<str>> {
        let shown = match value {
            Live::Text(_) if !is_repr => return self.string(value),
            Live::Exception(raised) if !is_repr => {
                return self.exception_text(&self.heap.exceptions[*raised].clone());
            }
            _ if let Some(text) = self.own_text(value, is_repr)? => return Ok(text),
            Live::Member(_) if !is_repr => match self.freeze(value)? {
                Value::Member(member) if member.class.is_int_enum => member.value.to_string(),
                member => format!("{member:#}"),
            },
            _ => self.shown(value, 0)?.to_string(),
        };
        self.afford_text(shown.len())?;
        Ok(shown.into())
    }

    /// A value at rest that prints as the `repr` of this one.
    pub(super) fn shown(&mut self, value: &Live, depth: u32) -> Outcome<Value> {
        if let Some(text) = self.whole_text(value, depth)? {
            return self.read_text(text.len()).map(|()| Value::Verbatim(text.into()));
        }
        let Some(container) = value.container() else { return self.freeze(value) };
        if self.heap.showing.contains(&container) || (self.is_printing && depth >= VALUE_DEPTH_MAX)
        {
            let dots = match value {
                _ if self.instance(value).is_some() => "...",
                Live::Tuple(_) => "(...)",
                Live::Dict(_) => "{...}",
                _ => "[...]",
            };
            return self.pay(1).map(|()| Value::Verbatim(dots.into()));
        }

        self.check_depth(depth)?;
        self.heap.showing.push(container);
        let shown = self.shown_items(value, container.1, depth + 1);
        self.heap.showing.pop();
        shown
    }

    fn shown_items(&mut self, value: &Live, at: usize, depth: u32) -> Outcome<Value> {
        if let Live::Set(_) | Live::Dict(_) = value {
            return self.shown_table(value, at, depth);
        }
        let class = self.instance(value).map(|(class, _)| class.clone());
        let mut items = Vec::new();
        // A `__repr__` may change the sequence meanwhile.
        while let Some(item) = self.heap.sequences[at].get(items.len()).copied() {
            let is_hidden = class.as_ref().is_some_and(|class| !class.shows(items.len()));
            items.push(if is_hidden { Value::None } else { self.shown(&item, depth)? });
        }
        let items = items.into();
        Ok(match (class, *value) {
            (Some(class), _) => Value::Object(Arc::new(Object { class, fields: items })),
            (_, Live::Row(kind, _)) => Value::Row(Arc::new(Row { kind, items })),
            (_, Live::Tuple(_)) => Value::Tuple(items),
            _ => Value::List(items),
        })
    }

    #[inline(never)]
    fn shown_table(&mut self, value: &Live, at: usize, depth: u32) -> Outcome<Value> {
        self.pay_for_keys(at)?;
        let Table { entries: own, order, missing, .. } = self.heap.tables[at].clone();
        let is_set = matches!(value, Live::Set(_));
        let has_own_repr = |part: &Value| match part {
            Value::Object(object) => object.class.has_own_repr,
            Value::Member(member) => member.class.has_own_repr,
            _ => false,
        };

        let mut entries = Vec::new();
        for (mut key, item) in own {
            if key.holds(&has_own_repr) {
                key = self.thaw(&key).and_then(|key| self.shown(&key, depth))?;
            }
            entries.push((key, if is_set { Value::None } else { self.shown(&item, depth)? }));
        }
        Ok(match missing {
            _ if is_set => Value::Set(entries.into_iter().map(|(key, _)| key).collect()),
            Missing::Raises => Value::Dict(Entries::new(entries, order)),
            _ => Value::Defaulting(Arc::new(Defaulting {
                missing,
                entries: Entries::new(entries, order),
            })),
        })
    }

    /// The `repr` of what has one of its own, or has no value at rest that prints as in CPython.
    #[inline(never)]
    fn whole_text(&mut self, value: &Live, depth: u32) -> Outcome<Option<String>> {
        let definition = self.class_of(value).and_then(|class| self.program.classes.get(class));
        if let Some(class) = definition.map(|own| &own.class)
            && (class.has_own_repr || class.kind == Kind::Plain)
        {
            // The containers around it are on the stack too.
            self.depth += depth;
            let own = self.own_text(value, true)?;
            self.depth -= depth;
            let plain = || format!("<{} object>", class.name);
            return Ok(Some(own.map_or_else(plain, |text| text.to_string())));
        }
        Ok(Some(match *value {
            Live::Node => "<node>".to_owned(),
            Live::Disk => "<disk>".to_owned(),
            Live::Cursor(_) => "<iterator>".to_owned(),
            Live::Symbol(Symbol::Function(_) | Symbol::Host(_)) => "<function>".to_owned(),
            Live::Symbol(Symbol::NotImplemented) => "NotImplemented".to_owned(),
            Live::Symbol(Symbol::Class(index))
                if let Some(own) = self.program.classes.get(index as usize) =>
            {
                let kind = if own.class.kind == Kind::Enum { "enum" } else { "class" };
                format!("<{kind} '{}'>", own.class.name)
            }
            Live::Range(at) => match self.heap.ranges[at] {
                Span { start, stop, step: 1, .. } => format!("range({start}, {stop})"),
                Span { start, stop, step, .. } => format!("range({start}, {stop}, {step})"),
            },
            Live::View(view, _) => {
                let name = match view {
                    View::Keys => "keys",
                    View::Values => "values",
                    View::Items => "items",
                };
                self.check_depth(depth)?;
                let items = self.collect(value).and_then(|items| self.list(items))?;
                format!("dict_{name}({})", self.shown(&items, depth + 1)?)
            }
            Live::Exception(raised) => {
                self.check_depth(depth)?;
                self.exception_repr(&self.heap.exceptions[raised].clone(), depth + 1)?
            }
            _ => return Ok(None),
        }))
    }
}

/// It costs the same whether or not anybody reads it.
pub fn print(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let mut option = |name, usual: &str| match a.named(name) {
        None | Some(Live::None) => Ok(usual.into()),
        Some(text) => m.string(text),
    };
    let separator = option("sep", " ")?;
    let end = option("end", "\n")?;
    m.pay(separator.len().saturating_sub(1) * a.positional.len())?;
    let words: Vec<_> =
        a.positional.iter().map(|value| m.show(value, false)).collect::<Outcome<_>>()?;
    if !m.is_traced {
        return Ok(Live::None);
    }

    let mut line = m.printed.pop_if(|_| m.is_line_open).unwrap_or_default();
    line += &words.join(&separator);
    line += end.strip_suffix('\n').unwrap_or(&end);
    if line.len() > TEXT_BYTES_MAX {
        line.truncate(line.floor_char_boundary(TEXT_BYTES_MAX));
        line.push('…');
    }
    if m.printed.len() < PRINTS_MAX {
        m.printed.push(line);
        m.is_line_open = !end.ends_with('\n');
    }
    Ok(Live::None)
}
