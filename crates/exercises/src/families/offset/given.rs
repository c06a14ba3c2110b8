//! Reads clock readings, in ms or as times of day, and the exchanges that they make up.

use crate::ambiguity::Ambiguity;
use crate::keyed::{Key, Keys, Line, Rows, Sheet, Timed, half_of_day, missing};
use crate::{Result, notation};
use topics::clock_synchronization::exchange::Exchange;

const EXCHANGES_MAX: usize = 8;
const EXCHANGE: &str = "1: 100 150 155 145";
const NAMES: [&str; 5] = ["T0", "T1", "T2", "T3", "T4"];
const MINUTE_US: i64 = 60_000_000;

pub static KEYS: Keys = Keys {
    fixed: &[
        Key("T0: 90", &[]),
        Key("T1: 100", &[]),
        Key("T2: 150", &[]),
        Key("T3: 155", &[]),
        Key("T4: 145", &[]),
        Key("minimum: 8 5", &["min", "minimum delay"]),
        Key(
            "round trip: 24 18",
            &["round trips", "round-trip", "round trip time", "round-trip time", "RTT"],
        ),
        Key(
            "server time: 9:30:01.250 9:30:04.700",
            &["server times", "server", "Ts", "T server", "time"],
        ),
        Key("clock: 500", &[]),
        Key("uncertainty: 7", &["epsilon", "ε"]),
        Key("replication: 10", &[]),
    ],
    rows: Some(Rows { example: EXCHANGE, is_name: |name| name.parse::<u8>().is_ok(), notes: &[] }),
};

static TIMED: Timed = Timed {
    keys: &KEYS,
    times: &[
        "T0",
        "T1",
        "T2",
        "T3",
        "T4",
        "minimum",
        "round trip",
        "server time",
        "clock",
        "uncertainty",
        "replication",
    ],
    rates: &[],
};

pub fn ambiguities(text: &str) -> Vec<Ambiguity> {
    let mut all = TIMED.bare_numbers(text);
    all.extend(across_one_o_clock(text));
    all
}

/// On a 12-hour clock, 1:00:03 comes just after 12:59:58. On a 24-hour clock, it is long before.
fn across_one_o_clock(text: &str) -> Option<Ambiguity> {
    let words = || {
        notation::lines(text).flat_map(|(number, line)| {
            line.split([' ', ',', ';', '|', '=']).map(move |word| (number, word))
        })
    };
    if words().any(|(_, word)| half_of_day(word).is_some()) {
        return None;
    }

    let in_hour = |hour: i64| {
        words().find(|(_, word)| {
            !word.contains(char::is_alphabetic)
                && time_of_day_us(word).is_some_and(|us| us / (60 * MINUTE_US) == hour)
        })
    };
    let (_, twelve) = in_hour(12)?;
    let (number, one) = in_hour(1)?;
    Some(Ambiguity {
        refusal: format!(
            "Line {number}: “{one}” is ambiguous beside “{twelve}”. Give each time its am or pm."
        ),
        assumption: format!("“{one}” is read as {one} am."),
    })
}

/// Clock readings, all counted from the same moment.
pub struct Readings {
    pub us: Vec<i64>,
    /// A sentence that names that moment, if they were times of day.
    pub origin: String,
    /// That moment, from midnight.
    pub origin_us: Option<i64>,
}

impl Readings {
    pub fn read(items: &[Line<'_>]) -> Result<Self> {
        if items.iter().all(|item| !item.value.contains(':')) {
            return Ok(Readings { us: times_us(items)?, origin: String::new(), origin_us: None });
        }

        let read = |item: &Line<'_>| {
            time_of_day_us(item.value).ok_or_else(|| {
                item.error(format!(
                    "“{}” is no time of day like 9:30:01.250. Write all readings so, or all in ms.",
                    item.value
                ))
            })
        };
        let all = items.iter().map(read).collect::<Result<Vec<_>>>()?;
        let has_half = |item: &Line<'_>| item.value.contains(char::is_alphabetic);
        if items.iter().any(has_half)
            && let Some(bare) = items.iter().find(|item| !has_half(item))
        {
            return Err(bare.error(format!("give “{}” its am or pm too.", bare.value)));
        }

        let minute = all.iter().min().unwrap_or(&0) / MINUTE_US;
        let us = Vec::from_iter(all.iter().map(|us| us - minute * MINUTE_US));
        if let Some(late) = us.iter().position(|us| *us > 12 * 60 * MINUTE_US) {
            return Err(items[late].error("these times may span midnight. Write them in ms."));
        }
        let origin = format!(" Readings count from {}:{:02}:00.", minute / 60, minute % 60);
        Ok(Readings { us, origin, origin_us: Some(minute * MINUTE_US) })
    }
}

/// In `1 2 3 4 s`, the unit may be meant for the last number or for all, so that is refused.
pub fn times_us(items: &[Line<'_>]) -> Result<Vec<i64>> {
    let times = items.iter().map(|item| item.time_us(0)).collect::<Result<_>>()?;
    let has_unit = |item: &Line<'_>| item.value.ends_with(char::is_alphabetic);
    let has_other_unit = items.iter().any(|item| has_unit(&item.without(&["ms"])));
    match items.iter().find(|item| has_other_unit && !has_unit(item)) {
        Some(bare) => Err(bare.error(format!("give “{}” a unit too, or use ms.", bare.value))),
        None => Ok(times),
    }
}

pub fn time_of_day(us: i64) -> String {
    let minute = us / MINUTE_US;
    let seconds = us % MINUTE_US / 1_000_000;
    let fraction = format!("{:06}", us % 1_000_000);
    format!(
        "{}:{:02}:{seconds:02}.{:0<3}",
        minute / 60 % 24,
        minute % 60,
        fraction.trim_end_matches('0')
    )
}

pub fn time_of_day_us(text: &str) -> Option<i64> {
    let (digits, half) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let digits = digits.trim_end();
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let parts = whole.split(':').map(|part| part.parse().ok());
    let mut parts: Vec<u8> = parts.collect::<Option<_>>()?;
    // Without its am or pm, 10:05 may be minutes and seconds.
    if parts.len() == 2 && fraction.is_empty() && !half.is_empty() {
        parts.push(0);
    }
    let [hours @ 0..24, minutes @ 0..60, seconds @ 0..60] = parts[..] else { return None };
    if fraction.len() > 6 || !fraction.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    let hours = match hours {
        _ if half.is_empty() => hours,
        1..=12 => hours % 12 + half_of_day(half)?,
        _ => return None,
    };
    let us: i64 = format!("{seconds}{fraction:0<6}").parse().ok()?;
    Some((60 * i64::from(hours) + i64::from(minutes)) * MINUTE_US + us)
}

/// Four readings for each of at least one exchange.
fn timestamps<'a>(sheet: &Sheet<'a>) -> Result<Vec<Line<'a>>> {
    let rows = sheet.rows();
    if NAMES.iter().any(|name| sheet.optional(name).is_some()) {
        if let Some(row) = rows.first() {
            return Err(row.error("give numbered exchanges or T1 to T4, not both."));
        }
        let names = match (sheet.optional("T0"), sheet.optional("T4")) {
            (Some(_), Some(fifth)) => return Err(fifth.error("give T0 to T3, or T1 to T4.")),
            (Some(_), None) => &NAMES[..4],
            (None, _) => &NAMES[1..],
        };
        return names.iter().map(|name| sheet.line(name)).collect();
    }

    let mut items = Vec::new();
    for (number, row) in (1..).zip(rows) {
        if number > EXCHANGES_MAX || row.name != number.to_string() {
            return Err(row.error(format!("number the exchanges from 1, up to {EXCHANGES_MAX}.")));
        }
        items.extend(row.items(4..=4)?);
    }
    if items.is_empty() { Err(missing(EXCHANGE)) } else { Ok(items) }
}

/// At least one exchange, and sentences on how the exercise shows their timestamps.
pub fn exchanges(sheet: &Sheet<'_>) -> Result<(Vec<Exchange>, String)> {
    let items = timestamps(sheet)?;
    let Readings { us, mut origin, .. } = Readings::read(&items)?;
    if sheet.optional("T0").is_some() {
        origin += " Your T0 to T3 are T1 to T4 here.";
    }

    let mut all = Vec::new();
    for (&[t1, t2, t3, t4], lines) in us.as_chunks::<4>().0.iter().zip(items.chunks(4)) {
        let exchange = Exchange { t1, t2, t3, t4 };
        let order = "The order is: request sent, request received, answer sent, answer received.";
        if t3 < t2 {
            return Err(lines[2].error(format!("the server answers before it is asked. {order}")));
        }
        if exchange.delay_us() < 0 {
            let what = format!("the client waits for less time than the server takes. {order}");
            return Err(lines[3].error(what));
        }
        all.push(exchange);
    }
    Ok((all, origin))
}

/// Cristian's round trips, or the one between the client's two readings, and the line to blame.
pub fn round_trips_us<'a>(sheet: &Sheet<'a>) -> Result<(Vec<i64>, Line<'a>)> {
    if sheet.optional("round trip").is_none()
        && let [sent, received] =
            Vec::from_iter(NAMES.iter().filter_map(|name| sheet.optional(name)))[..]
    {
        sheet.line("server time")?;
        let Readings { us, .. } = Readings::read(&[sent, received])?;
        if us[1] < us[0] {
            return Err(received.error("the answer arrives before the request is sent."));
        }
        return Ok((vec![us[1] - us[0]], received));
    }

    let line = sheet.line("round trip")?;
    Ok((times_us(&line.items(1..=EXCHANGES_MAX)?)?, line))
}

/// The least time that a request takes, and an answer. One number stands for both.
pub fn minimums_us(line: &Line<'_>) -> Result<[i64; 2]> {
    let times = times_us(&line.items(1..=2)?)?;
    Ok([times[0], times[times.len() - 1]])
}
