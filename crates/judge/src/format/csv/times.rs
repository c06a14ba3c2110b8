//! Reads a table's times exactly: numbers with either decimal mark, and ISO 8601.

use crate::format::expected;
use chrono::{DateTime, FixedOffset, NaiveDateTime, NaiveTime, Timelike as _};

/// In units of 10⁻¹⁸ of whatever the table counts in.
pub type Time = i128;
const DECIMALS: u32 = 18;
pub const ONE: Time = 10_i128.pow(DECIMALS);

/// Times of different kinds cannot be compared.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Number,
    Zoned,
    Local,
    TimeOfDay,
}

/// How one table writes its times.
pub struct Clock {
    delimiter: u8,
    /// The decimal mark, once some number has shown it.
    decimal_mark: Option<char>,
    /// Whether some number other than 0 has neither a point nor a comma.
    has_plain_number: bool,
    /// Whether a date with slashes begins with the day, once some date has shown it.
    has_day_first: Option<bool>,
    kind: Option<Kind>,
    /// The earliest and the latest time of day.
    day: Option<[Time; 2]>,
}

/// A time that stands alone: a number with a decimal point, or a date.
pub fn parse_time(text: &str) -> Option<Time> {
    Clock::new(b',').read(text).ok()
}

impl Clock {
    pub fn new(delimiter: u8) -> Self {
        Clock {
            delimiter,
            decimal_mark: None,
            has_plain_number: false,
            has_day_first: None,
            kind: None,
            day: None,
        }
    }

    /// The decimal mark that the times show, or else the one that goes with commas between cells.
    pub fn decimal_mark(&self) -> Option<char> {
        self.decimal_mark.or((self.delimiter == b',').then_some('.'))
    }

    /// Learns from a cell, before any is read.
    pub fn survey(&mut self, cell: &str) {
        if let Some([first, second]) = day_and_month(cell).filter(|pair| pair[0].max(pair[1]) > 12)
        {
            self.has_day_first.get_or_insert(first > second);
        }
        if !cell.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'.' | b',' | b'-')) {
            return;
        }
        let Some((before, after)) = cell.rsplit_once(['.', ',']) else {
            return self.has_plain_number |= cell.contains(|c| matches!(c, '1'..='9'));
        };
        let (mark, other) =
            if cell[before.len()..].starts_with('.') { ('.', ',') } else { (',', '.') };
        let digits = before.trim_start_matches('-');
        if before.contains(mark) {
            self.decimal_mark.get_or_insert(other);
        } else if after.len() != 3 || digits.len() > 3 || digits.starts_with('0') {
            self.decimal_mark.get_or_insert(mark);
        }
    }

    pub fn read(&mut self, cell: &str) -> Result<Time, String> {
        if day_and_month(cell).is_some() && self.has_day_first.is_none() {
            return Err(format!(
                "the date in “{cell}” may begin with the day or the month. Write it as 2026-03-01."
            ));
        }
        let read = if cell.contains(':') {
            clock_time(cell, self.has_day_first == Some(true))
        } else {
            self.number(cell)?.map(|time| (Kind::Number, time))
        };
        let examples = "a time such as 120, 0.25, or 2026-03-01T10:00:00.250Z";
        let (kind, time) = read.ok_or_else(|| expected(examples, cell))?;
        if *self.kind.get_or_insert(kind) != kind {
            return Err(expected("a time in the same notation as the first one", cell));
        }
        if kind == Kind::TimeOfDay {
            let [first, last] = self.day.unwrap_or([time; 2]);
            self.day = Some([first.min(time), last.max(time)]);
        }
        Ok(time)
    }

    /// Whether times of day are more than half a day apart, and so closer across midnight.
    pub fn may_wrap(&self) -> bool {
        self.day.is_some_and(|[first, last]| last - first > 12 * 3_600 * ONE)
    }

    fn number(&self, cell: &str) -> Result<Option<Time>, String> {
        if let Ok(whole) = cell.parse::<u64>() {
            return Ok(Some(Time::from(whole) * ONE));
        }
        let (digits, exponent) = cell.split_once(['e', 'E']).unwrap_or((cell, "0"));
        let Ok(exponent) = exponent.parse::<i8>() else { return Ok(None) };
        let written = if digits.contains(',') { ',' } else { '.' };
        let is_usual = written == '.' && self.delimiter != b';' || !digits.contains(written);
        // If every time has the mark, their order is the same whatever it means.
        if self.decimal_mark.is_none() && !is_usual && self.has_plain_number && exponent == 0 {
            return Err(format!(
                "the time “{cell}” may have decimals or a thousands separator. Save the times \
                 without thousands separators, and all with the same number of decimals."
            ));
        }
        let mark = self.decimal_mark.unwrap_or(written);
        let (whole, fraction) = digits.split_once(mark).unwrap_or((digits, ""));
        let mut groups = whole.split(['.', ',', '\'', '’', '_', ' ', '\u{a0}', '\u{202f}']);
        let mut all = groups.next().unwrap_or_default().replace('−', "-");
        for group in groups {
            if group.len() != 3 {
                return Ok(None);
            }
            all += group;
        }
        all += fraction;
        let power = i64::from(exponent) - fraction.len() as i64;
        let scaled = || {
            let (number, power) = (all.parse::<Time>().ok()?, power + i64::from(DECIMALS));
            let factor = 10_i128.checked_pow(u32::try_from(power.abs()).ok()?)?;
            if power < 0 { Some(number / factor) } else { number.checked_mul(factor) }
        };
        Ok(scaled())
    }
}

/// The first two numbers of a date such as `01/03/2026`, in the order in which they are written.
fn day_and_month(cell: &str) -> Option<[u8; 2]> {
    let (first, rest) = cell.split_once('/')?;
    Some([first.parse().ok()?, rest.split_once('/')?.0.parse().ok()?])
}

/// In seconds.
fn clock_time(cell: &str, has_day_first: bool) -> Option<(Kind, Time)> {
    let time = |seconds: i64, nanoseconds: u32| {
        Time::from(seconds) * ONE + Time::from(nanoseconds) * (ONE / 1_000_000_000)
    };
    let text = cell.replace(',', ".").replace('/', "-");
    let has_year_first = text.split('-').next().is_some_and(|year| year.len() == 4);
    if !has_year_first {
        let dates = [if has_day_first { "%d-%m-%Y" } else { "%m-%d-%Y" }, "%d.%m.%Y", "%d %b %Y"];
        let dates = dates.into_iter().skip(usize::from(day_and_month(cell).is_none()));
        let formats = dates
            .flat_map(|date| ["%T%.f", "%I:%M:%S%.f %p"].map(|of_day| format!("{date} {of_day}")));
        let mut moments =
            formats.filter_map(|format| NaiveDateTime::parse_from_str(&text, &format).ok());
        if let Some(moment) = moments.next().map(|moment| moment.and_utc()) {
            return Some((Kind::Local, time(moment.timestamp(), moment.timestamp_subsec_nanos())));
        }
        let of_day: NaiveTime = text.parse().ok()?;
        let seconds = of_day.num_seconds_from_midnight().into();
        return Some((Kind::TimeOfDay, time(seconds, of_day.nanosecond())));
    }
    let (kind, moment) = match text.parse::<DateTime<FixedOffset>>() {
        Ok(zoned) => (Kind::Zoned, zoned.to_utc()),
        Err(_) => {
            let text = if text.contains('T') { text } else { text.replacen(' ', "T", 1) };
            (Kind::Local, text.parse::<NaiveDateTime>().ok()?.and_utc())
        }
    };
    Some((kind, time(moment.timestamp(), moment.timestamp_subsec_nanos())))
}

/// A time as a number. That of a date counts seconds since 1970.
pub fn spell_time(time: Time) -> String {
    let sign = if time < 0 { "-" } else { "" };
    let text = format!("{sign}{}.{:018}", (time / ONE).abs(), (time % ONE).abs());
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}
