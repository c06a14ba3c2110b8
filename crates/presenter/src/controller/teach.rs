//! The note and the challenge that a teacher adds to a run's link.

use engine::sim::Algorithm;
use lessons::LessonData;
use scenario::challenge::{ALL_TOOLS, Challenge, NOTE_CHARS_MAX, plain};
use scenario::deed::DEEDS;
use scenario::goal::{Condition, Goal, sentence};

/// The prefix for a goal that replaces the current one.
const WHOLE: char = '=';

/// Groups of what a goal can be made of, the lesson's own first. Each entry has its text for
/// [`Teaching::Add`], and its sentence.
pub fn goal_menu(
    lesson: &LessonData,
    algorithm: &dyn Algorithm,
) -> [(&'static str, Vec<(String, String)>); 5] {
    let goals = lesson
        .experiments
        .iter()
        .filter(|one| !one.goal.is_empty() && one.goal.unknown_name(algorithm).is_none());
    let whole = goals.clone().map(|one| {
        (
            format!("{WHOLE}{}", one.goal.to_text()),
            format!("The steps of \u{201c}{}\u{201d} are done.", one.title),
        )
    });
    let is_own = |(name, _): &(String, String)| {
        goals
            .clone()
            .any(|one| one.goal.steps.iter().any(|step| Condition::of(step).name() == name))
    };
    let entry = |condition: String| {
        let words = sentence(&condition, algorithm);
        (condition, words)
    };
    let facts = algorithm.facts().into_iter().map(|info| entry(info.name.to_owned()));
    let broken =
        algorithm.invariants().into_iter().map(|info| entry(format!("broken:{}", info.name)));
    let (own_facts, facts): (Vec<_>, _) = facts.partition(is_own);
    let (own_broken, broken): (Vec<_>, _) = broken.partition(is_own);
    [
        ("A whole experiment of this lesson", whole.collect()),
        ("What this lesson is about", [own_broken, own_facts].concat()),
        ("Other promises", broken),
        (
            "What the student does",
            DEEDS.iter().map(|deed| entry(format!("do:{}", deed.name))).collect(),
        ),
        ("Other events", facts),
    ]
}

/// An edit to the form.
#[derive(Clone, PartialEq, Debug)]
pub enum Teaching {
    /// Set the note.
    Note(String),
    /// Set the title.
    Title(String),
    /// Set the action limit. Anything but a number means no limit.
    Most(String),
    /// Toggle whether the tool at this index is allowed.
    Tool(u8),
    /// Toggle whether the param at this index is locked.
    Fixed(u8),
    /// Add a condition to the goal or, with the prefix `=`, replace the goal.
    Add(String),
    /// Remove the goal item at this index. Params are numbered after the steps.
    TakeOut(usize),
}

/// The form's current contents.
#[derive(Clone, PartialEq, Debug)]
pub struct Teach {
    /// The note, as it was typed.
    pub note: String,
    /// The challenge; where it begins is not known before its link is made.
    pub challenge: Challenge,
}

impl Default for Teach {
    fn default() -> Self {
        Teach {
            note: String::new(),
            challenge: Challenge { tools: ALL_TOOLS, ..Challenge::default() },
        }
    }
}

impl Teach {
    /// Applies an edit.
    pub fn hear(&mut self, teaching: Teaching, lesson: &LessonData) {
        let challenge = &mut self.challenge;
        match teaching {
            Teaching::Note(text) => self.note = text,
            Teaching::Title(text) => challenge.title = text,
            Teaching::Most(text) => {
                challenge.deeds_max = text.trim().parse().ok().filter(|most| *most > 0)
            }
            Teaching::Tool(index) => challenge.tools ^= 1 << index,
            Teaching::Fixed(index) => challenge.fixed ^= 1 << index,
            Teaching::Add(text) => match text.strip_prefix(WHOLE) {
                Some(goal) => {
                    challenge.goal = Goal::from_text(goal);
                    let whose = lesson
                        .experiments
                        .iter()
                        .find(|experiment| experiment.goal == challenge.goal);
                    if let Some(experiment) = whose.filter(|_| challenge.title.is_empty()) {
                        challenge.title.clone_from(&experiment.title);
                    }
                }
                None if text.is_empty() => {}
                None => challenge.goal.steps.push(text),
            },
            Teaching::TakeOut(index) => {
                let Goal { steps, params } = &mut challenge.goal;
                if index < steps.len() {
                    steps.remove(index);
                } else if index - steps.len() < params.len() {
                    params.remove(index - steps.len());
                }
            }
        }
    }

    /// The note as a link carries it.
    pub fn plain_note(&self) -> String {
        plain(&self.note, NOTE_CHARS_MAX)
    }
}
