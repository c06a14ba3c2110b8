//! One server with random arrivals and services: the lesson's wait of ρ / (1 − ρ) service times, solved
//! for each of its quantities.

use crate::blank::{Blank, Quantity, Unit};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::notation::{self, named};
use crate::picture::Picture;
use crate::{Exercise, Family, Result, Topics};
use topics::queueing_theory::theory::pollaczek_khinchine;

pub static FAMILY: Family = Family {
    id: "queue",
    title: "Queues",
    about: "From two of arrival rate, service time, and wait, find the third.",
    lessons: &["21-queueing-theory"],
    topics: &[],
    levels: 1,
    revision: 1,
    notation: None,
    generate,
    pose,
};

const RATE: &str = "Arrival rate";
const SERVICE: &str = "Service time";
const WAIT: &str = "Wait, before service begins";
const STAY: &str = "Time inside, wait and service together";

fn generate(_: u8, dice: &mut Dice, _: Topics<'_>) -> Result<Generated> {
    let service = dice.one_of(&[2, 4, 5, 10, 20, 25, 40, 50, 100, 200]);
    let load = dice.one_of(&[20, 60, 75, 80, 90, 95, 96, 98]);
    Ok((dice.one_of(&["wait", "rate", "service"]), format!("service: {service}\nload: {load}")))
}

/// People round the utilization on the way.
fn amount(value: f64, unit: Unit) -> Quantity {
    Quantity::new(value, unit).within_percent(0.5)
}

fn figure(value: f64) -> Quantity {
    Quantity::new(value, Unit::Plain)
}

/// Times are means, in ms.
struct Queue {
    load: f64,
    per_second: f64,
    service: f64,
    wait: f64,
}

fn pose(question: &str, text: &str, _: Topics<'_>) -> Result<Exercise> {
    let rows = notation::rows(text)?;
    let service = named(&rows, "service")?.number(1..=9_999)? as f64;
    let load = named(&rows, "load")?.number(1..=99)? as f64 / 100.0;
    let wait = service * pollaczek_khinchine(load, 1.0);
    let queue = Queue { load, per_second: 1e3 * load / service, service, wait };

    let time = |name, ms| (name, format!("{} ms", figure(ms)));
    let rate = (RATE, format!("{} per second", figure(queue.per_second)));
    let (task, given, blanks) = match question {
        "wait" => {
            ("How long does a request wait?", [rate, time(SERVICE, service)], find_wait(&queue))
        }
        "rate" => (
            "How much traffic gives this wait?",
            [time(SERVICE, service), time(WAIT, wait)],
            find_rate(&queue),
        ),
        "service" => {
            ("How fast is this server?", [rate, time(STAY, wait + service)], find_service(&queue))
        }
        _ => return Err(unknown(question)),
    };

    let conventions = "One server, an unlimited queue, Poisson arrivals, and exponential service times (M/M/1). All times are means.";
    Ok(Exercise {
        pictures: vec![Picture::given(given)],
        blanks: blanks.into(),
        ..Exercise::new(task, conventions)
    })
}

fn utilization(queue: &Queue, rule: &str) -> Blank {
    let percent = amount(100.0 * queue.load, Unit::Percent);
    Blank::number("Utilization ρ", percent, Vec::new(), rule)
        .because(format!("{rule} That gives {percent}%."))
}

fn find_wait(queue: &Queue) -> [Blank; 2] {
    let Queue { load, service, wait, .. } = *queue;
    let busy = format!(
        "ρ is the share of time that the server is busy: {} requests in a second take {service} ms each.",
        figure(queue.per_second)
    );

    let rule = format!(
        "The wait is ρ / (1 − ρ) service times, with ρ = {load} and a service time of {service} ms"
    );
    let slips = vec![(
        wait + service,
        format!(
            "That is the whole time inside. The wait leaves out the request’s own {service} ms of service."
        ),
    )];
    let blank = Blank::number(WAIT, amount(wait, Unit::Milliseconds), slips, format!("{rule}."));
    [utilization(queue, &busy), blank.because(format!("{rule}: {} ms.", figure(wait)))]
}

fn find_rate(queue: &Queue) -> [Blank; 2] {
    let Queue { load, per_second, service, wait } = *queue;
    let times = figure(wait / service);
    let inverted = format!("The wait is {times} service times, so solve ρ / (1 − ρ) = {times}.");

    let rule = format!(
        "The server could finish {} requests a second, and the arrivals use a share of {load} of that",
        figure(1e3 / service)
    );
    let blank =
        Blank::number(RATE, amount(per_second, Unit::PerSecond), Vec::new(), format!("{rule}."));
    [
        utilization(queue, &inverted),
        blank.because(format!("{rule}: {} per second.", figure(per_second))),
    ]
}

fn find_service(queue: &Queue) -> [Blank; 2] {
    let Queue { per_second, service, wait, .. } = *queue;
    let stay = figure(wait + service);
    let inside = amount(per_second * (wait + service) / 1e3, Unit::Plain);
    let rule = format!(
        "By Little’s law, the number inside is the arrival rate times the time inside: {} per second × {stay} ms",
        figure(per_second)
    );
    let count =
        Blank::number("Requests inside, on average", inside, Vec::new(), format!("{rule}."));
    let count = count.because(format!("{rule} = {inside}."));

    let rule = format!(
        "A request finds {inside} others inside on average, and is served after them. So the {stay} ms inside are {inside} + 1 service times"
    );
    let blank =
        Blank::number(SERVICE, amount(service, Unit::Milliseconds), Vec::new(), format!("{rule}."));
    [count, blank.because(format!("{rule}, and one takes {service} ms."))]
}
