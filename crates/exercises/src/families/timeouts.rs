//! The shortest timeout that suspects no live node, where delays are bounded.

use crate::blank::{Blank, Quantity, Unit};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::notation::{self, named};
use crate::picture::Picture;
use crate::{Exercise, Family, Result, Topics};

pub static FAMILY: Family = Family {
    id: "timeouts",
    title: "Heartbeat timeouts",
    about: "Find the shortest safe timeout, and how long a crash can go unnoticed.",
    lessons: &["13-failure-detectors"],
    topics: &[],
    levels: 1,
    revision: 1,
    notation: None,
    generate,
    pose,
};

fn generate(_: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    let period = 100 * dice.between(2, 10);
    let fastest = 10 * dice.between(0, 6);
    let slowest = fastest + 10 * dice.between(2, 12);
    let losses = dice.one_of(&[0, 0, 1, 2]);
    Ok((
        "timeout",
        format!("period: {period}\nfastest: {fastest}\nslowest: {slowest}\nlosses: {losses}"),
    ))
}

fn pose(question: &str, text: &str, _: Topics<'_>) -> Result<Exercise> {
    if question != "timeout" {
        return Err(unknown(question));
    }
    let rows = notation::rows(text)?;
    let period = named(&rows, "period")?.number(1..=99_999)?;
    let fastest = named(&rows, "fastest")?.number(0..=period)?;
    let slowest = named(&rows, "slowest")?.number(fastest..=period)?;
    let losses = named(&rows, "losses")?.number(0..=9)?;
    let time = |ms: i64| Quantity::new(ms as f64, Unit::Milliseconds);

    let mut exercise = Exercise::new(
        "Set a timeout that never suspects a live node.",
        "The timer starts again whenever a heartbeat arrives. One that arrives just as the timer ends is in time. Clocks don’t drift.",
    );
    exercise.pictures.push(Picture::given([
        ("A heartbeat leaves every", format!("{period} ms")),
        ("It takes", format!("{fastest} to {slowest} ms")),
        ("Lost in a row, at most", losses.to_string()),
    ]));

    let apart = (losses + 1) * period;
    let timeout = apart + slowest - fastest;
    let rule = format!(
        "With {losses} lost between them, two heartbeats are sent {apart} ms apart. The silence is longest if the first takes {fastest} ms, and the second {slowest}"
    );
    let slips = vec![(
        (apart + slowest) as f64,
        format!(
            "That is safe, but not the shortest. The timer starts when a heartbeat arrives, at least {fastest} ms after it left."
        ),
    )];
    let blank =
        Blank::number("The shortest safe timeout", time(timeout), slips, format!("{rule}."));
    exercise.ask(blank.because(format!("{rule}: {apart} + {slowest} − {fastest} = {timeout} ms.")));

    let rule = format!(
        "At worst, the node crashes just after sending. That heartbeat travels for {slowest} ms, and only then does the timer of {timeout} ms start"
    );
    let label = "With it, the longest time from a crash to the suspicion";
    let blank = Blank::number(label, time(slowest + timeout), Vec::new(), format!("{rule}."));
    exercise.ask(blank.because(format!("{rule}: {} ms in all.", slowest + timeout)));
    Ok(exercise)
}
