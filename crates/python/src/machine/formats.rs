//! Formats: what follows the colon in an f-string, `str.format`, and `%`.

use super::Machine;
use super::calls::Arguments;
use super::floats::{DIGITS_FUEL, PLACES_MAX};
use super::heap::Live;
use crate::mistake::Outcome;
use std::sync::Arc;

/// `[[fill]align][sign][#][0][width][,][.precision][kind]`.
#[derive(Default)]
struct Spec {
    fill: Option<char>,
    align: Option<char>,
    sign: Option<char>,
    has_prefix: bool,
    has_zeros: bool,
    width: usize,
    separator: Option<char>,
    precision: Option<usize>,
    kind: Option<char>,
}

/// Moves past the first character if it is one of these.
fn one_of(rest: &mut &str, letters: &str) -> Option<char> {
    let letter = rest.chars().next().filter(|letter| letters.contains(*letter))?;
    *rest = &rest[letter.len_utf8()..];
    Some(letter)
}

/// Moves past any digits. Too many give a number that no string can have.
fn number(rest: &mut &str) -> Option<usize> {
    let (digits, after) =
        rest.split_at(rest.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(rest.len()));
    *rest = after;
    (!digits.is_empty()).then(|| digits.parse::<u16>().unwrap_or(u16::MAX).into())
}

impl Spec {
    fn parse(mut rest: &str) -> Option<Self> {
        let mut letters = rest.chars();
        let fill = letters.next().filter(|_| letters.as_str().starts_with(['<', '>', '^', '=']));
        rest = &rest[fill.map_or(0, char::len_utf8)..];
        let rest = &mut rest;
        let spec = Spec {
            fill,
            align: one_of(rest, "<>^="),
            sign: one_of(rest, "+- "),
            has_prefix: one_of(rest, "#").is_some(),
            has_zeros: fill.is_none() && one_of(rest, "0").is_some(),
            width: number(rest).unwrap_or(0),
            separator: one_of(rest, ",_"),
            precision: match one_of(rest, ".") {
                Some(_) => Some(number(rest)?),
                None => None,
            },
            kind: one_of(rest, "sdboxXf%"),
        };
        rest.is_empty().then_some(spec)
    }

    /// The conversion after a `%`, which it moves past.
    fn parse_percent(rest: &mut &str) -> Option<Self> {
        let mut spec = Spec { align: Some('>'), ..Spec::default() };
        while let Some(flag) = one_of(rest, "-+0") {
            match flag {
                '-' => spec.align = Some('<'),
                '+' => spec.sign = Some('+'),
                _ => spec.has_zeros = true,
            }
        }
        spec.width = number(rest).unwrap_or(0);
        spec.precision = one_of(rest, ".").map(|_| number(rest).unwrap_or(0));
        spec.kind =
            Some(one_of(rest, "srdixXof").map(|kind| if kind == 'i' { 'd' } else { kind })?);
        let is_text = matches!(spec.kind, Some('s' | 'r'));
        spec.has_zeros &= spec.align == Some('>') && !is_text;
        spec.sign.take_if(|_| is_text);
        spec.align.take_if(|_| spec.has_zeros);
        Some(spec)
    }

    fn padded(&self, head: &str, body: &str, align: char) -> String {
        let missing = self.width.saturating_sub(head.len() + body.chars().count());
        let fill = |count| {
            self.fill.unwrap_or(if self.has_zeros { '0' } else { ' ' }).to_string().repeat(count)
        };
        match self.align.unwrap_or(align) {
            '<' => [head, body, &fill(missing)].concat(),
            '^' => [&fill(missing / 2), head, body, &fill(missing.div_ceil(2))].concat(),
            '=' => [head, &fill(missing), body].concat(),
            _ => [&fill(missing), head, body].concat(),
        }
    }

    fn of_text(&self, text: &str) -> Option<String> {
        let fits = matches!((self.kind, self.sign, self.separator), (None | Some('s'), None, None));
        let body: String = text.chars().take(self.precision.unwrap_or(usize::MAX)).collect();
        (fits && !self.has_prefix && self.align != Some('=')).then(|| self.padded("", &body, '<'))
    }

    fn of_number(&self, value: &Live) -> Option<String> {
        let (real, places) = (value.real()?, self.precision.unwrap_or(6));
        let whole = value.number().filter(|_| self.precision.is_none()).map(i64::unsigned_abs);
        let (prefix, mut body) = match (self.kind, whole, value) {
            (None | Some('d'), Some(whole), _) => ("", whole.to_string()),
            (Some('b'), Some(whole), _) => ("0b", format!("{whole:b}")),
            (Some('o'), Some(whole), _) => ("0o", format!("{whole:o}")),
            (Some('x'), Some(whole), _) => ("0x", format!("{whole:x}")),
            (Some('X'), Some(whole), _) => ("0X", format!("{whole:X}")),
            _ if self.has_prefix || places > PLACES_MAX || !(real * 100.0).is_finite() => {
                return None;
            }
            (Some('f'), ..) => ("", format!("{:.places$}", real.abs())),
            (Some('%'), ..) => ("", format!("{:.places$}%", real.abs() * 100.0)),
            (None, _, Live::Float(number)) if self.precision.is_none() => {
                ("", number.to_string().trim_start_matches('-').to_owned())
            }
            _ => return None,
        };
        if let Some(separator) = self.separator {
            // CPython also separates the zeros that pad a number.
            if !prefix.is_empty() || self.has_zeros || self.fill == Some('0') {
                return None;
            }
            let digits = body.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(body.len());
            (1..digits).rev().skip(2).step_by(3).for_each(|place| body.insert(place, separator));
        }
        let sign =
            if real.is_sign_negative() { Some('-') } else { self.sign.filter(|sign| *sign != '-') };
        let head: String =
            sign.into_iter().chain(prefix.chars().filter(|_| self.has_prefix)).collect();
        Some(self.padded(&head, &body, if self.has_zeros { '=' } else { '>' }))
    }
}

impl Machine<'_> {
    /// A value after `!r` or `!s`, if there is one, and then in its format.
    pub(super) fn formatted(
        &mut self,
        value: &Live,
        is_repr: Option<bool>,
        spec: &str,
    ) -> Outcome<Arc<str>> {
        if spec.is_empty() {
            return self.show(value, is_repr == Some(true));
        }
        let Some(spec) = Spec::parse(spec) else {
            return self.fail("This format doesn't exist here. Its last letter can be `s`, `d`, `b`, `o`, `x`, `X`, `f`, or `%`.");
        };
        match is_repr {
            Some(is_repr) => {
                let shown = self.show(value, is_repr).map(|text| self.kept(text))?;
                self.apply(&spec, &shown)
            }
            None => self.apply(&spec, value),
        }
    }

    #[inline(never)]
    fn apply(&mut self, spec: &Spec, value: &Live) -> Outcome<Arc<str>> {
        self.afford_text(spec.width)?;
        self.pay(DIGITS_FUEL)?;
        let text = match value {
            Live::Member(at) if self.heap.members[*at].class.is_int_enum => self.heap.members[*at]
                .value
                .as_int()
                .and_then(|own| spec.of_number(&Live::Int(own))),
            Live::Text(_) | Live::Member(_) => spec.of_text(&self.show(value, false)?),
            _ => spec.of_number(value),
        };
        match text {
            Some(text) => self.afford_text(text.len()).map(|()| text.into()),
            None => self.fail(format!("This format doesn't work on {} here.", value.noun())),
        }
    }

    /// `template % values`.
    #[inline(never)]
    pub(super) fn percent(&mut self, template: &Live, values: &Live) -> Outcome<Live> {
        let values =
            if let Live::Tuple(_) = values { self.collect(values)? } else { vec![*values] };
        let (template, mut values, mut text) =
            (self.string(template)?, values.into_iter(), String::new());
        let mut rest = &*template;
        while let Some((plain, after)) = rest.split_once('%') {
            text.push_str(plain);
            rest = after;
            if let Some(sign) = one_of(&mut rest, "%") {
                text.push(sign);
                continue;
            }
            let Some(spec) = Spec::parse_percent(&mut rest) else {
                return self.fail("This `%` format doesn't exist here. Use an f-string.");
            };
            let Some(value) = values.next() else {
                return self.fail("This string has more `%` formats than values.");
            };
            text.push_str(&match spec.kind {
                Some(kind @ ('s' | 'r')) => {
                    let shown = self.show(&value, kind == 'r').map(|text| self.kept(text))?;
                    self.apply(&Spec { kind: None, ..spec }, &shown)?
                }
                _ => self.apply(&spec, &value)?,
            });
        }
        match values.next() {
            Some(_) => self.fail("This string has fewer `%` formats than values."),
            None => self.text(&(text + rest)),
        }
    }
}

/// `format(value, spec)`.
pub fn format(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let spec = a.positional.get(1).map(|spec| m.string(spec)).transpose()?;
    m.formatted(a.get(0), None, spec.as_deref().unwrap_or("")).map(|text| m.kept(text))
}

/// `template.format(…)`.
pub fn fill_in(m: &mut Machine<'_>, a: &Arguments<'_>) -> Outcome<Live> {
    let (template, mut text) = (m.string(a.receiver())?, String::new());
    let (mut rest, mut unnumbered, mut has_numbered) = (&*template, 0, false);
    while let Some(place) = rest.find(['{', '}']) {
        let (brace, after) = (&rest[place..=place], &rest[place + 1..]);
        text.push_str(&rest[..place]);
        if let Some(after) = after.strip_prefix(brace) {
            text.push_str(brace);
            rest = after;
            continue;
        }
        let Some((field, after)) =
            after.split_once('}').filter(|(field, _)| brace == "{" && !field.contains('{'))
        else {
            return m.fail(
                "The braces of this string don't pair up, or nest. For one brace, write two.",
            );
        };
        let (name, spec) = field.split_once(':').unwrap_or((field, ""));
        let conversion = [("!r", true), ("!s", false)]
            .into_iter()
            .find_map(|(sign, is)| Some((name.strip_suffix(sign)?, Some(is))));
        let (name, is_repr) = conversion.unwrap_or((name, None));
        let mut path = name.split('.');
        let name = path.next().unwrap_or(name);
        m.pay(1 + a.named.len())?;
        let value = if name.is_empty() {
            unnumbered += 1;
            a.positional.get(unnumbered - 1)
        } else if name.bytes().all(|letter| letter.is_ascii_digit()) {
            has_numbered = true;
            name.parse().ok().and_then(|place: usize| a.positional.get(place))
        } else {
            a.named(name).filter(|_| {
                name.bytes().all(|letter| letter.is_ascii_alphanumeric() || letter == b'_')
            })
        };
        let Some(value) = value.filter(|_| !has_numbered || unnumbered == 0) else {
            return m.fail("`format` has no value for one of these fields. A field is empty, a number, or a plain name, and may have attributes.");
        };
        let value = path.try_fold(*value, |value, name| m.named_attribute(&value, name))?;
        text.push_str(&m.formatted(&value, is_repr, spec)?);
        rest = after;
    }
    m.text(&(text + rest))
}
