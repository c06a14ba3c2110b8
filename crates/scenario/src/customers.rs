//! A customer's steps, and the times that it waits, in words.

use engine::sim::World;
use engine::sim::account::{Ending, Grade};
use engine::sim::customers::{FIRST_VALUE, Leg, Visit};

/// A wait or an age, no finer than a reader needs: "0.4 ms", "141 ms", "1.4 s", "120 s".
pub fn duration(time_us: u64) -> String {
    let in_tenths = |unit_us: u64, unit: &str| match (time_us + unit_us / 20) / (unit_us / 10) {
        tenths if tenths % 10 == 0 => format!("{} {unit}", tenths / 10),
        tenths => format!("{}.{} {unit}", tenths / 10, tenths % 10),
    };
    match time_us {
        ..1_000 => in_tenths(1_000, "ms"),
        1_000..999_500 => format!("{} ms", (time_us + 500) / 1_000),
        999_500..100_000_000 => in_tenths(1_000_000, "s"),
        _ => format!("{} s", (time_us + 500_000) / 1_000_000),
    }
}

/// The same, of milliseconds.
pub fn duration_ms(time_ms: u32) -> String {
    duration(u64::from(time_ms) * 1_000)
}

/// One step of a request, without a capital and a period.
pub fn visit_in_words(visit: Visit, world: &World) -> String {
    let place = world.places().into_iter().nth(visit.place.into()).map(|place| place.name);
    let preposition = if world.params().regions().is_some() { "in" } else { "beside" };
    let customer = format!("the customer {preposition} {}", place.unwrap_or_default());
    let request = visit.writes.map_or("read".to_owned(), |value| format!("write of {value}"));

    let name = |node| world.names().full(node);
    match visit.leg {
        Leg::Sends(node) => format!("{customer} sends a {request} to {}", name(node)),
        Leg::Reaches(node) => format!("{} gets a {request} from {customer}", name(node)),
        Leg::Waits(node) => format!("a {request} from {customer} waits at {}", name(node)),
        Leg::Misses(node) => {
            format!("a message between {customer} and {} is lost, about a {request}", name(node))
        }
        Leg::Refused(node) => format!("{customer} hears that {} refuses a {request}", name(node)),
        Leg::Ends(ending) => format!("{customer} {}", ending_in_words(ending, &request)),
    }
}

fn ending_in_words(ending: Ending, request: &str) -> String {
    let waited = duration_ms(ending.waited_ms);
    let value = match ending.seen {
        Some(value @ FIRST_VALUE..) => value.to_string(),
        _ => "the value".to_owned(),
    };
    match ending.grade {
        Grade::Unanswered => format!("gives up on a {request} after {waited} without an answer"),
        Grade::Refused => format!("gives up on a {request} after {waited} of refusals"),
        Grade::Wrong => {
            format!("reads {value}, which was overwritten {} before", duration_ms(ending.age_ms))
        }
        _ if ending.is_write => format!("hears after {waited} that its {request} is saved"),
        Grade::Served | Grade::Slow => format!("reads {value} after {waited}"),
    }
}
