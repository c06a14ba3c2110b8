//! Which requests a token bucket passes, and how long a burst lasts. The lesson's gateway decides.

mod fluid;

use crate::blank::{Blank, Claim, Quantity, Unit};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::keyed::{Key, Keys, Sheet};
use crate::picture::{Cell, Picture, Table};
use crate::run::{HOP_MS, Run};
use crate::words::joined;
use crate::{Exercise, Family, Notation, Result, Topics, answers};
use engine::sim::Argument;

pub static FAMILY: Family = Family {
    id: "bucket",
    title: "Token buckets",
    about: "Say which requests a token bucket passes, and how long a burst can last.",
    lessons: &["18-rate-limiting"],
    topics: &[18],
    levels: 1,
    revision: 1,
    notation: Some(Notation {
        example: "Capacity: 3\nPeriod: 2\nTimes: 0 0 0 0 1 2 5\nRefill: 2, Rate: 5",
        help: "“Capacity” is up to 30 tokens. For who passes, the bucket gains one token every “Period” (1 to 10 seconds), and “Times” has up to 20 requests, at whole seconds up to 99. For a burst, it gains “Refill” tokens a second, and the client sends at a higher “Rate”, up to 25 a second. With units such as Mb and Mbps on all three, it asks how long the burst lasts.",
        questions: &[("passes", "Which requests pass"), ("burst", "The longest burst")],
        solve: |text, topics| answers::of(&FAMILY, text, topics),
        ambiguities: |_| Vec::new(),
    }),
    generate,
    pose,
};

const CONVENTIONS: &str = "The bucket starts full and refills continuously. A request takes one whole token, or is refused and takes nothing.";
/// Its position among the lesson's limiters.
const TOKEN_BUCKET: i64 = 3;
const GATEWAY: usize = 0;
const CLIENT: usize = 1;
const BURST_MAX: i64 = 100;
const TOKENS: &[&str] = &["tokens", "token", "requests", "request", "req", "packets", "packet"];
const SECONDS: &[&str] = &["seconds", "second", "sec", "s"];
const EACH_SECOND: &[&str] = &["per second", "per sec", "a second", "/second", "/sec", "/s"];

static KEYS: Keys = Keys::only(&[
    Key("Capacity: 3", &["bucket size", "bucket capacity", "burst", "b"]),
    Key("Period: 2", &[]),
    Key("Times: 0 0 1 5", &["arrivals"]),
    Key("Refill: 2", &["refill rate", "token rate"]),
    Key("Rate: 5", &["request rate", "peak rate", "max rate", "output rate"]),
]);

fn generate(_: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    if dice.percent(30) {
        return Ok(("burst", dice.until(|dice| Ok(draw_burst(dice)))?));
    }

    let capacity = dice.between(2, 3);
    let period = dice.one_of(&[2, 4, 5]);
    let overflow = period * (capacity + 1);
    let gaps =
        [period - 1, period + 1, dice.between(1, period), dice.one_of(&[overflow, overflow, 1])];
    let mut times = vec![0; dice.between(2, capacity + 1) as usize];
    let mut now = 0;
    for gap in dice.shuffled(gaps) {
        now += gap;
        let requests = if gap == overflow { capacity + 1 } else { dice.between(1, 2) };
        times.extend(vec![now; requests as usize]);
    }
    Ok(("passes", format!("Capacity: {capacity}\nPeriod: {period}\nTimes: {}", joined(times, " "))))
}

/// Keeps a burst for which the textbooks' formula for a fluid, rounded down, is right too.
fn draw_burst(dice: &mut Dice) -> Option<String> {
    let capacity = dice.between(5, 20);
    let rate = dice.one_of(&[5, 10, 20]);
    let refill = dice.between(1, rate / 2);
    let fluid = capacity * rate / (rate - refill);
    let agrees = fluid == (capacity - 1) * rate / (rate - refill) + 1;
    (agrees && fluid > capacity + 1)
        .then(|| format!("Capacity: {capacity}\nRefill: {refill}\nRate: {rate}"))
}

fn pose(question: &str, text: &str, topics: Topics<'_>) -> Result<Exercise> {
    KEYS.pose(text, &|sheet| match question {
        "passes" => ask_who_passes(sheet, topics),
        "burst" if fluid::is_meant(sheet) => fluid::ask_for_duration(sheet),
        "burst" => ask_for_burst(sheet, topics),
        _ => Err(unknown(question)),
    })
}

fn read_capacity(sheet: &Sheet<'_>) -> Result<i64> {
    sheet.line("Capacity")?.without(TOKENS).whole(1..=30)
}

fn gateway(topics: Topics<'_>, capacity: i64, tokens: i64, period_s: i64) -> Result<Run> {
    let params = [
        ("limiter", TOKEN_BUCKET),
        ("burst", capacity),
        ("limit", tokens),
        ("window_s", period_s),
        ("rate_per_min", 0),
    ];
    Run::new(topics, "limiter", 2, &params)
}

/// Sends requests at one instant, and returns how many of them pass.
fn send(run: &mut Run, at_ms: i64, requests: usize) -> Result<usize> {
    run.wait_ms(at_ms as u64 + HOP_MS - run.timeline.now_us() / 1_000)?;
    run.ask(CLIENT, "send", &[Argument::Number(requests as i64)])?;
    run.wait_ms(HOP_MS)?;

    let replies = run.world().in_flight().filter(|flight| flight.id.from.index() == GATEWAY);
    let passed = replies.filter(|reply| run.kind(reply.id) == Some("OK")).count();
    run.wait_ms(HOP_MS)?;
    Ok(passed)
}

fn tokens(parts: i64, parts_per_token: i64) -> String {
    let amount = Quantity::new(parts as f64 / parts_per_token as f64, Unit::Plain).to_string();
    if amount == "1" { english::count(1, "token") } else { format!("{amount} tokens") }
}

fn ask_who_passes(sheet: &Sheet<'_>, topics: Topics<'_>) -> Result<Exercise> {
    let period = sheet.line("Period")?.without(SECONDS).whole(1..=10)?;
    let capacity = read_capacity(sheet)?;
    let times = sheet.line("Times")?.items(1..=20)?;
    let times = times.iter().map(|time| time.without(SECONDS).whole(0..=99));
    let mut times = times.collect::<Result<Vec<_>>>()?;
    times.sort_unstable();
    let mut run = gateway(topics, capacity, 1, period)?;

    let mut claims = Vec::new();
    let mut table = Table::default();
    // The content is counted in seconds of refill.
    let full = capacity * period;
    let mut content = full;
    let mut before = 0;
    for group in times.chunk_by(i64::eq) {
        let now = group[0];
        let passed = send(&mut run, now * 1_000, group.len())?;
        let mut cause = match content + now - before >= full {
            true => "The bucket is full".to_owned(),
            false => format!(
                "The bucket had {} left at {before} s, and has gained {}",
                tokens(content, period),
                tokens(now - before, period)
            ),
        };
        content = full.min(content + now - before);
        before = now;

        let found = tokens(content, period);
        let mut row = vec![Cell::text(format!("At {now} s"))];
        for passes in (0..group.len()).map(|place| place < passed) {
            let name = format!("R{}", claims.len() + 1);
            let fate = if passes { "passes" } else { "is refused" };
            let why = format!("{cause}. {name} finds {}, and {fate}.", tokens(content, period));
            row.push(Cell::Option(0, claims.len()));
            claims.push(Claim::new(name, passes, why));
            content -= period * i64::from(passes);
            cause = format!(
                "The requests at {now} s share {found}, in a bucket that holds at most {capacity}"
            );
        }
        table.rows.push(row);
    }

    let task = format!(
        "A bucket holds {}, and gains one every {period}\u{a0}s. Which requests pass?",
        tokens(capacity, 1)
    );
    let mut exercise =
        Exercise::new(&task, format!("{CONVENTIONS} Requests are handled in order."));
    exercise.ask(Blank::many(task, claims));
    Ok(Exercise { pictures: vec![Picture::Table(table)], watch: Some(run.watch("")?), ..exercise })
}

fn ask_for_burst(sheet: &Sheet<'_>, topics: Topics<'_>) -> Result<Exercise> {
    let capacity = read_capacity(sheet)?;
    let rate = sheet.line("Rate")?.without(EACH_SECOND).without(TOKENS).whole(2..=25)?;
    let line = sheet.line("Refill")?;
    let refill = line.without(EACH_SECOND).without(TOKENS).whole(1..=rate - 1)?;
    let mut run = gateway(topics, capacity, refill, 1)?;
    let mut passed = 0;
    // Times are rounded up, or a request could just miss the token that it is due.
    while send(&mut run, (passed * 1_000 + rate - 1) / rate, 1)? == 1 {
        passed += 1;
        if passed > BURST_MAX {
            return Err(
                line.error(format!("more than {BURST_MAX} requests pass. Refill more slowly."))
            );
        }
    }

    let drain = format!(
        "From one request to the next, the bucket loses 1 token and gains {}.",
        tokens(refill, rate)
    );
    let rule =
        format!("{drain} The first request finds {capacity}. Count all that find at least 1.");
    let slips =
        vec![(capacity as f64, format!("The bucket also refills during the burst. {drain}"))];
    let after = |requests: i64| tokens(capacity * rate - requests * (rate - refill), rate);
    let worked = format!(
        "{drain} Request {passed} still finds {}, and the next only {}.",
        after(passed - 1),
        after(passed)
    );

    let task = "A client sends evenly spaced requests. How many pass before the first is refused?";
    let mut exercise = Exercise::new(task, CONVENTIONS);
    let blank = Blank::number("Requests that pass", Quantity::whole(passed), slips, rule);
    let rows = [
        ("Capacity", Cell::text(tokens(capacity, 1))),
        ("Refill", Cell::text(format!("{} a second", tokens(refill, 1)))),
        ("The client sends", Cell::text(format!("{rate} requests a second"))),
        ("Requests that pass", Cell::Blank(exercise.ask(blank.because(worked)))),
    ];
    let rows = rows.map(|(name, cell)| vec![Cell::text(name), cell]).into();
    let table = Table { head: Vec::new(), rows };
    Ok(Exercise { pictures: vec![Picture::Table(table)], watch: Some(run.watch("")?), ..exercise })
}
