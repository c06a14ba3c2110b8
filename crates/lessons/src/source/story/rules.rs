//! What a whole story must be like, on every path through it.

use super::step::Played;
use crate::source::mistake::{Mistake, Mistakes};
use crate::story::{Mood, Step, Story, Target, Trail, Way};
use std::collections::{BTreeSet, VecDeque};
use std::ops::RangeInclusive;

/// How many steps the shortest path has.
const STEPS: RangeInclusive<usize> = 6..=10;
/// The most steps of a reader who tries every option.
const DETOUR_STEPS_MAX: usize = 14;
/// The most words on the screen, without those of the people and the buttons.
const WORDS_MAX: usize = 30;
const BUTTONS_MAX: usize = 3;
const MOVES_MIN: usize = 2;

/// Gives each step its distance from the first.
pub fn number(story: &mut Story) {
    let mut open = VecDeque::from([0]);
    while let Some(index) = open.pop_front() {
        let Step { number, ways, .. } = story.steps[index].clone();
        for Way { to, .. } in ways {
            if to > 0 && story.steps[to].number == 0 {
                story.steps[to].number = number + 1;
                open.push_back(to);
            }
        }
    }
}

/// Complains once about each thing that is wrong on any path.
pub fn check(story: &Story, played: &[Played], mistakes: &mut Mistakes) {
    let trails = Trail::all(story);
    let mut flaws = BTreeSet::new();
    for trail in &trails {
        let at = trail.at();
        flaws.extend(of_arrival(story, trail, &played[at].station.say).map(|says| (at, says)));
        if at + 1 == story.steps.len() {
            flaws.extend(of_path(story, trail).map(|says| (0, says)));
        }
    }
    for (index, step) in story.steps.iter().enumerate() {
        let mut arrivals = trails.iter().filter(|trail| trail.at() == index).peekable();
        let has_reply =
            |trail: &Trail| trail.last_way(story).is_some_and(|(_, way, _)| !way.reply.is_empty());
        if arrivals.peek().is_none() {
            flaws.insert((index, "no path leads to this step.".to_owned()));
        } else if !played[index].station.say.is_empty() && arrivals.all(has_reply) {
            let says = "nobody sees this step's `say`, since each way to it has a `reply`.";
            flaws.insert((index, says.to_owned()));
        }
        flaws.extend(of_ways(step).map(|says| (index, says.to_owned())));
    }
    if !STEPS.contains(&story.length()) {
        let (least, most) = STEPS.into_inner();
        let length = story.length();
        flaws.insert((0, format!("the shortest path has {length} steps, not {least} to {most}.")));
    }

    for (index, says) in flaws {
        mistakes.add(Mistake { says, ..played[index].place.clone() });
    }
}

fn of_ways(step: &Step) -> Option<&'static str> {
    let rights = step.ways.iter().filter(|way| way.is_right == Some(true)).count();
    let slides = |way: &Way| matches!(way.hand, Some((Target::Slider, _)));
    match () {
        () if step.asks() && (rights != 1 || step.ways.len() < 2) => {
            Some("a bet or a question has two or three ways, of which exactly one is right.")
        }
        () if step.slider.is_some() != step.ways.iter().any(slides) => {
            Some("a step has `slider` if, and only if, one of its ways is `on = \"slider\"`.")
        }
        () => None,
    }
}

/// What is wrong with the screen at the end of a trail, whose station says `say`.
fn of_arrival(story: &Story, trail: &Trail, say: &str) -> Option<String> {
    let step = &story.steps[trail.at()];
    let last = trail.last_way(story);
    let verdict = last.and_then(|(before, way, _)| before.verdict(way)).unwrap_or_default();
    let reply = last.map(|(_, way, _)| way.reply.as_str()).filter(|reply| !reply.is_empty());
    let say = reply.unwrap_or(say);
    let words: usize =
        [&step.lead, verdict, say].map(|it| it.split_whitespace().count()).iter().sum();
    let buttons = trail.offered(story).len();

    Some(match () {
        () if say.is_empty() => "this step needs `say`, or a `reply` on each way to it.".to_owned(),
        () if words > WORDS_MAX => {
            format!("this step shows {words} words with “{say}”, and may show {WORDS_MAX}.")
        }
        () if buttons > BUTTONS_MAX => format!("a step offers at most {BUTTONS_MAX} ways at once."),
        () if buttons == 0 && trail.at() + 1 < story.steps.len() => {
            "a reader can get stuck here: each way leads to a step that they have seen.".to_owned()
        }
        () => return None,
    })
}

/// What a whole path lacks.
fn of_path(story: &Story, trail: &Trail) -> Option<String> {
    let steps = Vec::from_iter(trail.steps().map(|index| &story.steps[index]));
    let beginnings = std::iter::successors(Some(trail.clone()), Trail::back);
    let moves =
        beginnings.filter(|it| it.last_way(story).is_some_and(|(_, way, _)| way.hand.is_some()));
    let is_choice = |step: &&Step| {
        let mut open = step.ways.iter().filter(|way| !way.is_last).map(|way| way.to);
        !step.asks() && open.next().is_some_and(|first| open.any(|other| other != first))
    };
    let wrongs = |step: &&Step| step.lines.iter().any(|line| line.mood == Mood::Wronged);

    let lack = match () {
        () if steps.len() > DETOUR_STEPS_MAX => {
            return Some(format!("a path has more than {DETOUR_STEPS_MAX} steps."));
        }
        () if moves.count() < MOVES_MIN => "two moves, which are ways with `on`",
        () if !steps.iter().any(is_choice) => "a choice between ways to different steps",
        () if !steps.iter().any(|step| step.asks()) => "a bet or a question",
        () if !steps.iter().any(wrongs) => "a person who is wronged",
        () => return None,
    };
    Some(format!("every path needs {lack}."))
}
