//! Color by meaning, as the style sheet names it in its data attributes. Knows no algorithm.

use engine::sim::{Intervention, Status, Tone};
use scenario::deed::{Deed, Effect};

/// Number of colors that a series has before they come round again.
const SERIES_COLOURS: u8 = 10;

/// `data-tone`, or `data-role` on a node and its band.
pub fn tone_name(tone: Tone) -> &'static str {
    match tone {
        Tone::Neutral => "neutral",
        Tone::Leader => "leader",
        Tone::Candidate => "candidate",
        Tone::Follower => "follower",
        Tone::Good => "good",
        Tone::Pending => "pending",
        Tone::Bad => "bad",
        Tone::Series(number) => match number % SERIES_COLOURS {
            0 => "series-0",
            1 => "series-1",
            2 => "series-2",
            3 => "series-3",
            4 => "series-4",
            5 => "series-5",
            6 => "series-6",
            7 => "series-7",
            8 => "series-8",
            _ => "series-9",
        },
    }
}

/// The symbol of a node in a list or a crowd, as in `#role-leader`: its role if it is running, and otherwise its
/// status.
pub fn sign_name(tone: Tone, status: Status) -> &'static str {
    match (status, tone) {
        (Status::Down, _) => "down",
        (Status::Paused, _) => "paused",
        (Status::Up, Tone::Series(_)) => "neutral",
        (Status::Up, tone) => tone_name(tone),
    }
}

/// `data-state` of a node.
pub fn status_name(status: Status) -> &'static str {
    match status {
        Status::Up => "up",
        Status::Paused => "paused",
        Status::Down => "down",
    }
}

/// What a deed does to the cluster: `fault`, `fix` if it takes one back, `act` if it is neither.
pub fn deed_name(what: &Intervention) -> &'static str {
    match Deed::of(what).map(|deed| deed.effect) {
        _ if matches!(what, Intervention::Network { conditions: None, .. }) => "fix",
        Some(Effect::Harm | Effect::Disturb) => "fault",
        Some(Effect::Fix) => "fix",
        Some(Effect::Neither) | None => "act",
    }
}
