//! Offset, delay, and error of an exchange, by the lesson's NTP; and TrueTime's commit wait.

mod given;
mod minimum;

use crate::blank::{Blank, Claim, Quantity, Unit};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::keyed::{Sheet, ms};
use crate::picture::{Arrow, Cell, Event, Lanes, Picture, Table};
use crate::words::joined;
use crate::{Exercise, Family, Notation, Result, Topics, answers};
use engine::sim::Tone;
use given::KEYS;
use topics::clock_synchronization::exchange::Exchange;

pub static FAMILY: Family = Family {
    id: "offset",
    title: "Clock offsets",
    about: "Say from four timestamps who is ahead, by how much, and how surely, and time a commit wait.",
    lessons: &["10-clock-synchronization"],
    topics: &[],
    levels: 3,
    revision: 2,
    notation: Some(Notation {
        example: "1: 100 150 155 145\nminimum: 8 5\nround trip: 24 18\nserver time: 9:30:01.250 9:30:04.700\nclock: 500, uncertainty: 7, replication: 10",
        help: "An exchange is “1: 100 150 155 145”, or lines T1 to T4: request sent, request received, answer sent, answer received. Give up to 8. Times are in ms, or like 1.5 s or 9:30:01.250. “minimum: 8 5” is the least delay there and back. Cristian’s algorithm takes “server time”, and “round trip” or the client’s T0 and T1. Commit wait takes “clock”, “uncertainty”, and “replication”.",
        questions: &[
            ("offset", "NTP’s offset"),
            ("bound", "NTP’s offset and error"),
            ("range", "Offset with minimum delays"),
            ("cristian", "Cristian’s algorithm"),
            ("commit-wait", "Commit wait"),
        ],
        solve: |text, topics| answers::of(&FAMILY, text, topics),
        ambiguities: given::ambiguities,
    }),
    generate,
    pose,
};

const CONVENTIONS: &str = "Times are in ms. The client sends at T1 and gets the answer at T4, by its clock. The server receives at T2 and answers at T3, by its own. Clocks don’t drift.";

fn generate(level: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    if level == 3 && dice.percent(25) {
        let clock = 10 * dice.between(10, 90);
        let uncertainty = dice.between(3, 12);
        let replication = dice.between(uncertainty, 3 * uncertainty);
        return Ok((
            "commit-wait",
            format!("clock: {clock}\nuncertainty: {uncertainty}\nreplication: {replication}"),
        ));
    }

    if level < 3 {
        return Ok((if level == 1 { "offset" } else { "bound" }, draw(dice, 1, 20)));
    }

    let asks_for_range = dice.percent(60);
    dice.until(|dice| {
        let text = draw(dice, if asks_for_range { 2 } else { 3 }, 70);
        let (all, _) = given::exchanges(&KEYS.read(&text)?)?;
        let least = |measure: fn(&&Exchange) -> i64| all.iter().min_by_key(measure);
        if !asks_for_range {
            let quickest = least(|exchange| exchange.t4 - exchange.t1);
            let is_misleading = quickest != least(|exchange| exchange.delay_us());
            return Ok((is_misleading || dice.percent(15)).then_some(("bound", text)));
        }

        // One exchange has the faster request, and the other the faster answer.
        let needs_both = least(|exchange| exchange.t2 - exchange.t1)
            != least(|exchange| exchange.t4 - exchange.t3);
        let text = format!("{text}\nminimum: {}", joined(&dice.shuffled(2..10)[..2], " "));
        let is_possible = KEYS.pose(&text, &minimum::ask_for_range).is_ok();
        Ok((needs_both && is_possible).then_some(("range", text)))
    })
}

/// Exchanges in which the server holds a request for up to `held_max` ms.
fn draw(dice: &mut Dice, count: i64, held_max: i64) -> String {
    let offset = dice.one_of(&[-1, 1]) * dice.between(15, 70);
    let half_delays = dice.shuffled(8..30);
    let exchange = |number: i64| {
        let half_delay = half_delays[number as usize];
        let t1 = 200 * number + 10 * dice.between(-5, 0);
        let there = half_delay + dice.between(-6, 6);
        let held = dice.between(2, held_max);
        let t2 = t1 + there + offset;
        format!("{number}: {t1} {t2} {} {}", t2 + held, t1 + 2 * half_delay + held)
    };
    joined((1..=count).map(exchange), "\n")
}

fn pose(question: &str, text: &str, _: Topics<'_>) -> Result<Exercise> {
    KEYS.pose(text, &|sheet| match question {
        "offset" | "bound" => ask_for_offset(sheet, question == "bound"),
        "range" => minimum::ask_for_range(sheet),
        "cristian" => minimum::ask_for_setting(sheet),
        "commit-wait" => ask_for_wait(sheet),
        _ => Err(unknown(question)),
    })
}

fn time(ms: f64) -> Quantity {
    Quantity::new(ms, Unit::Milliseconds)
}

fn stamps(exchange: Exchange) -> [f64; 4] {
    [exchange.t1, exchange.t2, exchange.t3, exchange.t4].map(ms)
}

fn ask_for_offset(sheet: &Sheet<'_>, asks_for_bound: bool) -> Result<Exercise> {
    let (all, origin) = given::exchanges(sheet)?;
    let best = *all.iter().min_by_key(|one| one.delay_us()).ok_or("Give an exchange.")?;

    let mut exercise = match all.len() {
        1 => with_diagram(best),
        _ => with_choice(&all, best),
    };
    exercise.conventions += &origin;
    if all.iter().filter(|exchange| exchange.delay_us() == best.delay_us()).count() > 1 {
        exercise.conventions += " Of equally good exchanges, estimate from the first.";
    }
    exercise.blanks.extend(offset(best));
    exercise.blanks.extend(asks_for_bound.then(|| bound(best)));
    Ok(exercise)
}

fn delay_in_words(exchange: Exchange) -> String {
    let [t1, t2, t3, t4] = stamps(exchange);
    format!("({t4} − {t1}) − ({t3} − {t2}) = {} ms", ms(exchange.delay_us()))
}

fn with_diagram(exchange: Exchange) -> Exercise {
    let event = |(column, stamp): (usize, f64)| {
        let lane = usize::from(matches!(column, 1 | 2));
        Event {
            lane,
            column,
            span: 1,
            cell: Cell::piece(stamp, Tone::Series(lane as u8 + 1)),
            note: format!("T{}", column + 1),
        }
    };
    let lanes = Lanes {
        names: vec!["Client".to_owned(), "Server".to_owned()],
        events: stamps(exchange).into_iter().enumerate().map(event).collect(),
        arrows: [0, 2]
            .map(|from| Arrow { from, to: from + 1, label: String::new(), is_dashed: false })
            .into(),
        ..Lanes::default()
    };

    let [t1, t2, t3, t4] = stamps(exchange);
    let rule = format!(
        "The client waited from {t1} to {t4}. Take away the time from {t2} to {t3}, in which the server held the request."
    );
    let delay = Blank::number(
        "Time on the network, both ways together",
        time(ms(exchange.delay_us())),
        Vec::new(),
        rule,
    );

    let mut exercise =
        Exercise::new("Estimate the offset of the two clocks, as NTP does.", CONVENTIONS);
    exercise.pictures.push(Picture::Lanes(lanes));
    exercise.ask(delay.because(format!(
        "The delay is the client’s wait without the server’s time: {}.",
        delay_in_words(exchange)
    )));
    exercise
}

fn with_choice(all: &[Exchange], best: Exchange) -> Exercise {
    let claim = |(number, one): (u32, &Exchange)| {
        let is_best = one.delay_us() == best.delay_us();
        let rank = if is_best { "No other’s is shorter" } else { "Another’s is shorter" };
        let why = format!(
            "The delay of exchange {number} is {}. {rank}, and the delay bounds the error.",
            delay_in_words(*one)
        );
        Claim::new(format!("Use {number}"), is_best, why)
    };
    let task = "Pick the exchange with the smallest error bound. Estimate the offset from it alone, as NTP does.";
    let mut exercise = Exercise::new(task, CONVENTIONS);
    let blank = exercise.ask(Blank::one(task, (1..).zip(all).map(claim).collect()));
    exercise.pictures.push(table(all, |option| Cell::Option(blank, option)));
    exercise
}

/// `name` gives the first cell of the row with an index.
fn table(all: &[Exchange], name: impl Fn(usize) -> Cell) -> Picture {
    let row = |(index, one): (usize, &Exchange)| {
        let cells = stamps(*one)
            .into_iter()
            .zip([1, 2, 2, 1])
            .map(|(stamp, clock)| Cell::piece(stamp, Tone::Series(clock)));
        [name(index)].into_iter().chain(cells).collect()
    };
    let head = ["Exchange", "T1", "T2", "T3", "T4"].map(String::from).into();
    Picture::Table(Table { head, rows: all.iter().enumerate().map(row).collect() })
}

fn offset(exchange: Exchange) -> [Blank; 2] {
    let [t1, t2, t3, t4] = stamps(exchange);
    let offset = ms(exchange.offset_us());
    let one_way = ms(exchange.delay_us()) / 2.0;
    let why = format!(
        "If each way took {one_way} ms, the client’s clock showed {} when the server’s showed {t2}.",
        time(t1 + one_way)
    );
    let mut claims =
        vec![Claim::new("Client", offset < 0.0, &why), Claim::new("Server", offset > 0.0, &why)];
    claims.extend((offset == 0.0).then(|| Claim::new("Neither", true, &why)));

    let rule = format!(
        "Assume {one_way} ms each way. What did the client’s clock show when the request arrived, and how far is that from {t2}?"
    );
    let slips = vec![
        (
            2.0 * offset.abs(),
            "That is twice too much: T2 − T1 and T3 − T4 each hold the offset, so take their mean."
                .to_owned(),
        ),
        (
            (t2 - t1).abs(),
            format!("The gap between {t1} and {t2} also holds the request’s travel time. {rule}"),
        ),
    ];
    let amount = Blank::number("By how much?", time(offset.abs()).with_either_sign(), slips, rule);
    let worked = format!(
        "The server’s clock minus the client’s is (({t2} − {t1}) + ({t3} − {t4})) / 2 = {offset} ms."
    );
    [Blank::one("By that estimate, who is ahead?", claims), amount.because(worked)]
}

fn bound(exchange: Exchange) -> Blank {
    let delay = ms(exchange.delay_us());
    let error = ms(exchange.error_us());
    let rule = format!(
        "The estimate gives each way half of the {delay} ms delay. At worst, one way took all of it, and the other none."
    );
    let blank = Blank::number("That estimate is off by at most ±", time(error), Vec::new(), &rule);
    blank.because(format!("{rule} So the error is at most {error} ms."))
}

fn ask_for_wait(sheet: &Sheet<'_>) -> Result<Exercise> {
    let clock = ms(sheet.line("clock")?.time_us(0)?);
    let epsilon = ms(sheet.line("uncertainty")?.time_us(0)?);
    let replication = ms(sheet.optional("replication").map_or(Ok(0), |line| line.time_us(0))?);
    let stamp = clock + epsilon;
    let waited = stamp + epsilon;
    let done = waited.max(clock + replication);

    let mut exercise = Exercise::new(
        "A node stamps a write with TrueTime now. When may it acknowledge the write?",
        "The true time is within ± ε of the clock. Replication starts now, and runs during the commit wait. Give readings of this node’s clock.",
    );
    let given = [("Its clock reads", clock), ("ε", epsilon), ("Replication takes", replication)];
    exercise
        .pictures
        .push(Picture::given(given.map(|(name, value)| (name, format!("{value} ms")))));

    for (label, right, rule) in [
        (
            "The write’s timestamp",
            stamp,
            format!("A write takes the latest time that it could be, within {clock} ± {epsilon}"),
        ),
        (
            "The commit wait ends as the clock passes",
            waited,
            format!(
                "The wait ends when even the earliest possible time, the clock minus {epsilon}, passes {}",
                time(stamp)
            ),
        ),
        (
            "It acknowledges as the clock passes",
            done,
            format!(
                "The wait and the {replication} ms of replication both begin at {clock}, so the later end counts"
            ),
        ),
    ] {
        exercise.ask(Blank::by_rule(label, time(right), rule));
    }
    Ok(exercise)
}
