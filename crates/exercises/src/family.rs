//! A kind of exercise: where it stands, and how its instances are made and posed.

use crate::dice::Dice;
use crate::{Exercise, FAMILIES, Instance, Kind, Result, ambiguity, kinds, notation};
use serde_json::Value;
use std::fmt;
use topics::Topic;

/// The algorithms that a family may run. The caller loads them, so that a page downloads no others.
pub type Topics<'a> = &'a [&'static Topic];

/// A kind of exercise. Two are the same if their ids are.
pub struct Family {
    /// Its name in links, progress, and lessons' files: `raft-votes`.
    pub id: &'static str,
    /// What the page calls it.
    pub title: &'static str,
    /// What the learner does, in one sentence.
    pub about: &'static str,
    /// The folders of the lessons in which it stands.
    pub lessons: &'static [&'static str],
    /// The numbers of the topics that it runs.
    pub topics: &'static [u8],
    /// Its highest level: 1 or 3.
    pub levels: u8,
    /// Raised whenever a seed gives another instance than before.
    pub revision: u32,
    /// How readers type their own instances, if they can.
    pub notation: Option<Notation>,
    /// Gives the question and the text of a new instance of a level.
    pub(crate) generate: fn(u8, &mut Dice, Topics<'_>) -> Result<Generated>,
    /// Takes a question and a text, which may be anything.
    pub(crate) pose: fn(&str, &str, Topics<'_>) -> Result<Exercise>,
}

/// The id of a question, and the text of what is given.
pub(crate) type Generated = (&'static str, String);

/// How readers type their own instances.
pub struct Notation {
    /// A text that every one of the questions can be asked of.
    pub example: &'static str,
    /// What the text means, and how large it may be.
    pub help: &'static str,
    /// What can be asked of such a text: an id, and a label.
    pub questions: &'static [(&'static str, &'static str)],
    pub(crate) solve: fn(&str, Topics<'_>) -> Result<Value>,
    /// The lines of a text that can be read, but probably not as they were meant.
    pub(crate) ambiguities: fn(&str) -> Vec<ambiguity::Ambiguity>,
}

/// The family with this id.
pub fn family(id: &str) -> Option<&'static Family> {
    FAMILIES.iter().copied().find(|family| family.id == id)
}

impl Family {
    /// The instance of a level, from 1, that this seed gives in the present revision.
    pub fn make(&'static self, level: u8, seed: u64, topics: Topics<'_>) -> Result<Instance> {
        if !(1..=self.levels).contains(&level) {
            let Family { id, levels, .. } = self;
            return Err(format!("“{id}” has no level {level}. Its highest is {levels}."));
        }

        let mut dice = Dice::new(self.id, level, seed);
        let (question, text) = (self.generate)(level, &mut dice, topics)?;
        Ok(Instance { family: self, level, question: question.to_owned(), text })
    }

    /// What a level may ask.
    pub fn kinds(&self, level: u8) -> impl Iterator<Item = &'static Kind> + use<> {
        kinds::of_family(self.id).iter().filter(move |kind| kind.levels.contains(&level))
    }

    /// Like [`make`](Self::make), but keeps to one of the level's [`kinds`](Self::kinds).
    pub fn make_kind(
        &'static self,
        level: u8,
        kind: &Kind,
        seed: u64,
        topics: Topics<'_>,
    ) -> Result<Instance> {
        if self.kinds(level).all(|known| known != kind) {
            return Err(format!("Level {level} of “{}” does not ask “{}”.", self.id, kind.id));
        }

        let topics = kind.topics(topics);
        let (question, text) = Dice::new(self.id, level, seed).until(|dice| {
            let (question, text) = (self.generate)(level, dice, &topics)?;
            Ok(kind.has(question, &text).then_some((question, text)))
        })?;
        Ok(Instance { family: self, level, question: question.to_owned(), text })
    }

    /// A text to start from, as a reader's own: the notation's example, or a generated text for a
    /// question that needs other givens.
    pub fn example(&'static self, question: &str, topics: Topics<'_>) -> Option<Instance> {
        let example = self.own(self.notation.as_ref()?.example, question);
        if example.pose(topics).is_ok() {
            return Some(example);
        }

        let kind = kinds::of_family(self.id).iter().find(|kind| kind.question == question)?;
        let generated = self.make_kind(*kind.levels.first()?, kind, 0, topics).ok()?;
        Some(self.own(&generated.text, question))
    }

    /// A reader's own instance. Posing it finds the mistakes in its text.
    pub fn own(&'static self, text: &str, question: &str) -> Instance {
        Instance { family: self, level: 0, question: question.to_owned(), text: text.to_owned() }
    }

    /// The answers to a text in the family's notation, for programs.
    pub fn solve(&self, text: &str, topics: Topics<'_>) -> Result<Value> {
        let Some(Notation { solve, .. }) = &self.notation else {
            return Err(format!("“{}” has no notation for your own instances.", self.id));
        };
        let text = notation::cleaned(text)?;
        ambiguity::refuse(self, &text)?;
        solve(&text, topics)
    }
}

impl PartialEq for Family {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Eq for Family {}

impl fmt::Debug for Family {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.id)
    }
}

/// The error for a question that a family doesn't have.
pub(crate) fn unknown(question: &str) -> String {
    format!("This version of the site has no question “{question}”. Reload the page.")
}
