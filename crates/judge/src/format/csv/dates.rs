//! The dates and times of day that databases, spreadsheets, and programming languages write.
//! `chrono` parses them; this lists their layouts.

use super::times::{DAY, ONE, Time};
use chrono::format::{Parsed, StrftimeItems, parse_and_remainder};
use chrono::{DateTime, NaiveDate, Timelike as _};
use std::borrow::Cow;
use std::collections::BTreeSet;

const YEAR_FIRST: [&str; 4] = ["%Y-%m-%d", "%Y/%m/%d", "%Y.%m.%d", "%Y%m%d"];
/// The first is C's `Mar 1 10:00:00 2027`, whose year comes last.
const YEAR_LATER: [&str; 7] =
    ["%B %d", "%B %d, %Y", "%B %d %Y", "%d.%m.%Y", "%d %B %Y", "%d-%B-%Y", "%d/%B/%Y"];
/// What a short date such as `3/1/27` may mean.
const SHORT: [&str; 3] = ["%m/%d/%Y", "%d/%m/%Y", "%y/%m/%d"];
const TIMES: [&str; 4] = ["%H:%M:%S%.f", "%I:%M:%S%.f %p", "%H:%M", "%I:%M %p"];
/// Without a date, these would be taken for numbers.
const TIMES_AFTER_DATE: [&str; 3] = ["%H.%M.%S%.f", "%I.%M.%S%.f %p", "%H%M%S%.f"];

/// A time that was read.
pub struct Moment {
    /// In seconds, since 1970 or since midnight.
    pub time: Time,
    pub has_date: bool,
    pub has_seconds: bool,
    /// The name of its zone, which may be empty. `None` if its offset is known, and taken off.
    pub zone: Option<String>,
}

/// The date at the start of a cell, if it has slashes or dashes and no long year in front.
pub fn short_date(cell: &str) -> Option<&str> {
    let end = cell.find(|sign| !matches!(sign, '0'..='9' | '/' | '-')).unwrap_or(cell.len());
    let date = &cell[..end];
    let is_short = matches!(date.find(['/', '-']), Some(1 | 2));
    (is_short && date.matches(['/', '-']).count() == 2).then_some(date)
}

fn read_short(date: &str, layout: &str) -> Option<NaiveDate> {
    NaiveDate::parse_from_str(&date.replace('-', "/"), layout).ok()
}

/// The layout of a table's short dates. `None` if those that fit put its times in different orders,
/// as they may beside other notations.
pub fn short_layout(dates: &BTreeSet<String>, has_others: bool) -> Option<&'static str> {
    let read_all = |layout| {
        let mut read: Vec<(NaiveDate, &String)> =
            dates.iter().filter_map(|date| Some((read_short(date, layout)?, date))).collect();
        read.sort();
        (layout, read)
    };
    // A date that fits no layout is refused with its row.
    let mut readings = Vec::from(SHORT.map(read_all));
    let most = readings.iter().map(|(_, read)| read.len()).max()?;
    readings.retain(|(_, read)| read.len() == most);

    let first = &readings[0].1;
    let agrees = |read: &[(NaiveDate, &String)]| {
        read.iter().zip(first).all(|(one, other)| one == other || !has_others && one.1 == other.1)
    };
    if !readings.iter().all(|(_, read)| agrees(read)) {
        return None;
    }
    let days = |read: &[(NaiveDate, &String)]| Some(read.last()?.0 - read.first()?.0);
    readings.iter().min_by_key(|(_, read)| days(read)).map(|(layout, _)| *layout)
}

/// Reads a time of day, with a date before it or not.
pub fn read(cell: &str, short_layout: Option<&str>) -> Option<Moment> {
    // The commonest layout has a parser of its own, which is several times as fast.
    let has_offset = matches!(cell.as_bytes(), [.., b'Z'] | [.., b'+' | b'-', _, _, b':', _, _]);
    if has_offset && let Ok(zoned) = DateTime::parse_from_rfc3339(cell) {
        let time = time(zoned.timestamp(), zoned.timestamp_subsec_nanos());
        return Some(Moment { time, has_date: true, has_seconds: true, zone: None });
    }
    if let Some(date) = short_date(cell) {
        return moment(Some(read_short(date, short_layout?)?), &cell[date.len()..]);
    }
    if cell.bytes().take(3).any(|byte| byte == b':') {
        return moment(None, cell);
    }

    let weekday = cell.starts_with(char::is_alphabetic).then(|| start("%A", cell)).flatten();
    let text = weekday.map_or(cell, |(_, rest)| rest.trim_start_matches([',', ' ']));
    let has_year_first = text.bytes().take(4).all(|byte| byte.is_ascii_digit());
    let layouts = if has_year_first { &YEAR_FIRST[..] } else { &YEAR_LATER[..] };
    layouts.iter().find_map(|layout| {
        let (mut date, mut rest) = start(layout, text)?;
        if date.year().is_none() {
            let (before, year) = rest.rsplit_once(' ').filter(|(_, year)| year.len() == 4)?;
            date.set_year(year.parse().ok()?).ok()?;
            rest = before;
        }
        moment(Some(date.to_naive_date().ok()?), rest)
    })
}

/// What the start of a text holds in this layout, and the rest of it.
fn start<'a>(layout: &str, text: &'a str) -> Option<(Parsed, &'a str)> {
    let mut parsed = Parsed::new();
    let rest = parse_and_remainder(&mut parsed, text, StrftimeItems::new(layout)).ok()?;
    Some((parsed, rest))
}

/// `text` is what follows the date.
fn moment(date: Option<NaiveDate>, text: &str) -> Option<Moment> {
    let text = text.trim_start_matches([' ', 'T', 't', '_', ',', ':']);
    let text: Cow<'_, str> =
        if text.contains(',') { text.replace(',', ".").into() } else { text.into() };
    let more = if date.is_some() { &TIMES_AFTER_DATE[..] } else { &[] };

    TIMES.iter().chain(more).find_map(|layout| {
        let (parsed, rest) = start(layout, &text)?;
        let rest = rest.trim();
        let offset = offset(rest);
        let is_name = matches!(rest.len(), 0 | 3..=5) && rest.chars().all(char::is_uppercase);
        if offset.is_none() && !is_name {
            return None;
        }

        let of_day = parsed.to_naive_time().ok()?;
        let seconds = match date {
            Some(date) => date.and_time(of_day).and_utc().timestamp(),
            None => of_day.num_seconds_from_midnight().into(),
        };
        let time = time(seconds - i64::from(offset.unwrap_or(0)), of_day.nanosecond());
        Some(Moment {
            time: if date.is_some() { time } else { time.rem_euclid(DAY) },
            has_date: date.is_some(),
            has_seconds: parsed.second().is_some(),
            zone: offset.is_none().then(|| rest.to_owned()),
        })
    })
}

fn time(seconds: i64, nanoseconds: u32) -> Time {
    Time::from(seconds) * ONE + Time::from(nanoseconds) * (ONE / 1_000_000_000)
}

/// In seconds. Go, Java, and JavaScript add the zone's name, which says nothing more.
fn offset(zone: &str) -> Option<i32> {
    let word = zone.split([' ', '[', '(']).next().filter(|word| !word.is_empty())?;
    match word.strip_prefix("UTC").or_else(|| word.strip_prefix("GMT")) {
        Some("") => (word == zone).then_some(0),
        digits => {
            let (parsed, rest) = start("%#z", digits.unwrap_or(word))?;
            parsed.offset().filter(|_| rest.is_empty())
        }
    }
}
