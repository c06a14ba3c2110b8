//! What a challenge does not let the reader ask for.

use crate::action::{Action, Comparing, Setting};
use engine::sim::Timeline;
use scenario::challenge::Challenge;
use std::slice;

/// In a challenge no other run is opened.
const STAYS: &str =
    "You are in a challenge. To open another run, press \u{201c}Leave the challenge\u{201d} first.";

/// Why a challenge does not let the page carry out an action at the present moment of its run;
/// `None` if it does.
pub fn refuses(challenge: &Challenge, timeline: &Timeline, action: &Action) -> Option<String> {
    match action {
        Action::Do(what) => challenge.refuses(timeline, slice::from_ref(what)),
        Action::DoAll(what) => challenge.refuses(timeline, what),
        Action::Algorithm(_)
        | Action::Set(Setting::Nodes(_) | Setting::Seed(_))
        | Action::RestorePreset
        | Action::Open(..)
        | Action::OpenNamed(_)
        | Action::OpenText(..)
        | Action::SetUp(_)
        | Action::Bet(..)
        | Action::Solution(_)
        | Action::Explore(_)
        | Action::Tour
        | Action::Compare(Comparing::OpenOther | Comparing::OpenBar(_)) => Some(STAYS.to_owned()),
        Action::OnOther(action) => refuses(challenge, timeline, action),
        _ => None,
    }
}
