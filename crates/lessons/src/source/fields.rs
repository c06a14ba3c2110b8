//! Reading TOML by hand, so that every complaint names a line and what was expected. Knows no
//! lesson.

use super::mistake::{Mistake, Mistakes, Source, shifted, unknown};
use std::collections::BTreeMap;
use std::ops::Range;
use toml::de::{DeTable, DeValue};

/// A table whose keys are taken one by one; what is left over was not expected.
pub struct Fields<'a> {
    source: Source<'a>,
    what: &'static str,
    span: Range<usize>,
    rest: Vec<Field<'a>>,
    /// Names that were asked for: what could have stood where something unknown does.
    asked: Vec<&'static str>,
}

/// A key and its value. The fields of one table may be from several files.
struct Field<'a> {
    key: String,
    /// The key's first byte in the value's file.
    offset: usize,
    value: Value<'a>,
}

impl Field<'_> {
    fn mistake(&self, says: String) -> Mistake {
        self.value.source.mistake(self.offset, says)
    }
}

/// A value and where it stands in the file.
pub struct Value<'a> {
    source: Source<'a>,
    base: usize,
    span: Range<usize>,
    value: DeValue<'a>,
}

impl<'a> Fields<'a> {
    /// Reads `text`, which is the part of the file from byte `base` on. `what` says what it
    /// describes: "a scenario".
    pub fn parse(
        source: Source<'a>,
        text: &'a str,
        base: usize,
        what: &'static str,
    ) -> Result<Self, Mistake> {
        match DeTable::parse(text) {
            Ok(table) => {
                let span = shifted(table.span(), base);
                Ok(Fields::new(source, base, what, span, table.into_inner()))
            }
            Err(error) => {
                let at = error.span().map_or(base, |span| span.start + base);
                Err(source.mistake(
                    at,
                    format!("this is not TOML: {}.", error.message().trim_end_matches('.')),
                ))
            }
        }
    }

    fn new(
        source: Source<'a>,
        base: usize,
        what: &'static str,
        span: Range<usize>,
        table: DeTable<'a>,
    ) -> Self {
        let fields = table.into_iter().map(|(key, value)| Field {
            offset: key.span().start + base,
            key: key.into_inner().into_owned(),
            value: Value {
                source,
                base,
                span: shifted(value.span(), base),
                value: value.into_inner(),
            },
        });
        Fields { source, what, span, rest: fields.collect(), asked: Vec::new() }
    }

    /// Adds the keys of a table from another file. No key may be in both.
    pub fn append(&mut self, other: Fields<'a>) -> Result<(), Mistake> {
        let is_in_other = |key: &str| other.has(key) || other.asked.contains(&key);
        if let Some(twice) = self.rest.iter().find(|field| is_in_other(&field.key)) {
            let says =
                format!("`{}` is in {} too. Keep it in one file.", twice.key, other.source.file);
            return Err(twice.mistake(says));
        }
        self.rest.extend(other.rest);
        Ok(())
    }

    /// Fails at the first key that is left and `is_misplaced`, and says which file it belongs in.
    pub fn refuse(&self, is_misplaced: impl Fn(&str) -> bool, file: &str) -> Result<(), Mistake> {
        let misplaced = self.rest.iter().filter(|field| is_misplaced(&field.key));
        match misplaced.min_by_key(|field| field.offset) {
            Some(field) => Err(field.mistake(format!("move `{}` to {file}.", field.key))),
            None => Ok(()),
        }
    }

    /// Takes these keys out, as a table of their own.
    pub fn split_off(&mut self, keys: &[&'static str]) -> Fields<'a> {
        self.asked.extend(keys);
        let rest = self.rest.extract_if(.., |field| keys.contains(&&*field.key)).collect();
        Fields { rest, asked: Vec::new(), span: self.span.clone(), ..*self }
    }

    /// Whether a key is there, and has not been taken.
    pub fn has(&self, key: &str) -> bool {
        self.rest.iter().any(|field| field.key == key)
    }

    /// A mistake about the table as a whole.
    pub fn mistake(&self, says: impl Into<String>) -> Mistake {
        self.source.mistake(self.span.start, says)
    }

    /// The value of a key, if it is there.
    pub fn take(&mut self, key: &'static str) -> Option<Value<'a>> {
        self.asked.push(key);
        let index = self.rest.iter().position(|field| field.key == key)?;
        Some(self.rest.remove(index).value)
    }

    /// All keys that are left, with their values: for tables whose keys are names from elsewhere.
    pub fn take_rest(&mut self) -> Vec<(String, Value<'a>)> {
        self.rest.drain(..).map(|field| (field.key, field.value)).collect()
    }

    /// Its tables by their keys, each of which must be a `known` name of that `kind`.
    pub fn by_name(
        mut self,
        kind: &str,
        known: &[String],
        what: &'static str,
    ) -> Result<BTreeMap<String, Fields<'a>>, Mistake> {
        let table = |(name, value): (String, Value<'a>)| match known.contains(&name) {
            true => Ok((name, value.table(what)?)),
            false => Err(value.mistake(unknown(kind, &name, known))),
        };
        self.take_rest().into_iter().map(table).collect()
    }

    /// The value of a key that must be there.
    pub fn need(&mut self, key: &'static str, example: &str) -> Result<Value<'a>, Mistake> {
        self.take(key).ok_or_else(|| {
            self.mistake(format!("{} needs `{key}`, for example `{key} = {example}`.", self.what))
        })
    }

    /// A text that must be there.
    pub fn need_text(&mut self, key: &'static str, example: &str) -> Result<String, Mistake> {
        self.need(key, example)?.text()
    }

    /// A text that may be there.
    pub fn text(&mut self, key: &'static str) -> Result<Option<String>, Mistake> {
        self.take(key).map(Value::text).transpose()
    }

    /// A truth value that may be there.
    pub fn switch(&mut self, key: &'static str) -> Result<Option<bool>, Mistake> {
        let read =
            |value: Value<'_>| value.as_bool().ok_or_else(|| value.expected("true or false"));
        self.take(key).map(read).transpose()
    }

    /// The tables of `[[key]]`, in order.
    pub fn tables(
        &mut self,
        key: &'static str,
        what: &'static str,
    ) -> Result<Vec<Fields<'a>>, Mistake> {
        match self.take(key) {
            None => Ok(Vec::new()),
            Some(value) => value
                .list("tables, each begun with [[…]]")?
                .into_iter()
                .map(|item| item.table(what))
                .collect(),
        }
    }

    /// The table of `[key]`, if it is there.
    pub fn table(
        &mut self,
        key: &'static str,
        what: &'static str,
    ) -> Result<Option<Fields<'a>>, Mistake> {
        self.take(key).map(|value| value.table(what)).transpose()
    }

    /// Complains about every key that nobody asked for.
    pub fn finish(self, mistakes: &mut Mistakes) {
        for field in &self.rest {
            let says = format!("in {}, {}", self.what, unknown("field", &field.key, &self.asked));
            mistakes.add(field.mistake(says));
        }
    }
}

impl<'a> Value<'a> {
    /// A mistake at this value.
    pub fn mistake(&self, says: impl Into<String>) -> Mistake {
        self.source.mistake(self.span.start, says)
    }

    /// Byte offset in the file.
    pub fn offset(&self) -> usize {
        self.span.start
    }

    fn expected(&self, what: &str) -> Mistake {
        self.mistake(format!("expected {what}, found {}.", self.words()))
    }

    /// The value as the author wrote it.
    pub fn words(&self) -> String {
        self.source.text.get(self.span.clone()).unwrap_or_default().to_owned()
    }

    /// A text.
    pub fn text(self) -> Result<String, Mistake> {
        match &self.value {
            DeValue::String(text) => Ok(text.clone().into_owned()),
            _ => Err(self.expected("a text in quotes")),
        }
    }

    /// The text, if it is one.
    pub fn as_text(&self) -> Option<&str> {
        self.value.as_str()
    }

    /// The whole number, if it is one.
    pub fn as_number(&self) -> Option<i64> {
        let integer = self.value.as_integer()?;
        i64::from_str_radix(integer.as_str(), integer.radix()).ok()
    }

    /// The truth value, if it is one.
    pub fn as_bool(&self) -> Option<bool> {
        self.value.as_bool()
    }

    /// A whole number of a type.
    pub fn number<T: TryFrom<i64>>(&self, what: &str) -> Result<T, Mistake> {
        self.as_number()
            .and_then(|number| T::try_from(number).ok())
            .ok_or_else(|| self.expected(what))
    }

    /// A text that `parse` understands.
    pub fn parsed<T>(&self, what: &str, parse: impl Fn(&str) -> Option<T>) -> Result<T, Mistake> {
        self.as_text().and_then(parse).ok_or_else(|| self.expected(what))
    }

    /// A duration in microseconds.
    pub fn duration_us(&self) -> Result<u64, Mistake> {
        self.parsed("a duration like \"300 ms\" or \"1.2 s\"", super::units::duration_us)
    }

    /// A list.
    pub fn list(self, what: &str) -> Result<Vec<Value<'a>>, Mistake> {
        let expected = self.expected(what);
        match self.value {
            DeValue::Array(items) => Ok(items
                .into_iter()
                .map(|item| Value {
                    source: self.source,
                    base: self.base,
                    span: shifted(item.span(), self.base),
                    value: item.into_inner(),
                })
                .collect()),
            _ => Err(expected),
        }
    }

    /// One text, or a list of them, each with its place.
    pub fn texts(self, what: &str) -> Result<Vec<(String, usize)>, Mistake> {
        if let Some(text) = self.as_text() {
            return Ok(vec![(text.to_owned(), self.offset())]);
        }
        self.list(what)?
            .into_iter()
            .map(|item| {
                let offset = item.offset();
                item.text().map(|text| (text, offset))
            })
            .collect()
    }

    /// A table.
    pub fn table(self, what: &'static str) -> Result<Fields<'a>, Mistake> {
        let expected = self.expected("a table like { name = value }");
        match self.value {
            DeValue::Table(table) => {
                Ok(Fields::new(self.source, self.base, what, self.span, table))
            }
            _ => Err(expected),
        }
    }

    /// Whether it is a table.
    pub fn is_table(&self) -> bool {
        self.value.is_table()
    }
}
