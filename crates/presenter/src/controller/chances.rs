//! The moments of a puzzle at which its player has something new to act on.

use engine::sim::{Error, Timeline, World};
use lessons::puzzle::Rules;
use scenario::deed::{Deed, Form};

/// An instant at which a node has changed, or has sent a message that the player may touch.
#[derive(Clone, Copy)]
pub struct Chance {
    /// When, in virtual microseconds.
    pub time_us: u64,
    /// Where the run waits for it: before the next event, but with its messages in sight.
    pub rest_us: u64,
}

/// The chances after the present of a run, up to the puzzle's limit. They end at an error, which the
/// run itself will meet and report.
pub fn ahead(mut copy: Timeline, rules: &Rules) -> impl Iterator<Item = Chance> {
    std::iter::from_fn(move || play_to_next(&mut copy, rules).ok().flatten())
}

fn play_to_next(run: &mut Timeline, rules: &Rules) -> Result<Option<Chance>, Error> {
    let touches_messages = rules.tools.iter().any(|tool| is_on_message(tool));
    while let Some(time_us) = run.next_us().filter(|time_us| *time_us < rules.until_us) {
        let mut is_new = false;
        let mut has_sent = false;
        while run.next_us() == Some(time_us) {
            let before = run.clock().world().clone();
            if !run.step()? {
                return Ok(None);
            }
            is_new = is_new || has_news(run, &before);
            has_sent |= run.clock().sent().next().is_some();
        }

        if is_new || (has_sent && touches_messages) {
            let next_us = run.next_us().filter(|_| has_sent).unwrap_or(time_us);
            let rest_us = time_us.midpoint(next_us.min(rules.until_us));
            return Ok(Some(Chance { time_us, rest_us }));
        }
    }
    Ok(None)
}

/// Whether the last step was more than routine, such as a heartbeat that changes nothing.
fn has_news(run: &Timeline, before: &World) -> bool {
    let Some(event) = run.record().trace.last() else { return false };
    let has_fact = run.fired().last().is_some_and(|fired| fired.step == event.step);
    let look = |world: &World| {
        let node = event.actor?;
        let role = world.algorithm().role(world, node)?;
        Some((role.label, world.algorithm().view(world, node).fields))
    };
    event.by_hand || has_fact || run.broke_now() || look(before) != look(run.clock().world())
}

fn is_on_message(tool: &str) -> bool {
    // A delay also takes a time, so it has a form of its own.
    tool == "delay" || Deed::named(tool).is_some_and(|deed| matches!(deed.form, Form::Message(_)))
}
