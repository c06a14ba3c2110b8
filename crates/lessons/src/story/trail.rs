//! The ways that a reader has taken through a story.

use super::{Step, Story, Way};

/// In a trail's text: the reader has gone past a question without answering it.
const PASSED: char = 'x';

/// A path from a story's first step. Its text has a digit for each way, by its written position.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Trail {
    text: String,
    /// The steps after the first.
    steps: Vec<usize>,
}

impl Trail {
    /// As much of a text as leads somewhere, since the story may have changed since it was written.
    pub fn of(story: &Story, text: &str) -> Self {
        let mut trail = Trail::default();
        for sign in text.chars() {
            let next = match sign.to_digit(10) {
                Some(way) => trail.after(story, way as usize),
                None if sign == PASSED => trail.onward(story),
                None => None,
            };
            let Some(next) = next else { break };
            trail = next;
        }
        trail
    }

    /// What an address and the reader's progress hold of it.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The index of the step that it has come to.
    pub fn at(&self) -> usize {
        self.steps.last().copied().unwrap_or(0)
    }

    /// The indices of all its steps.
    pub fn steps(&self) -> impl DoubleEndedIterator<Item = usize> {
        std::iter::once(0).chain(self.steps.iter().copied())
    }

    /// The ways on, each with its written position. None leads to a step that it has been at.
    pub fn offered<'a>(&self, story: &'a Story) -> Vec<(usize, &'a Way)> {
        let ways = story.steps.get(self.at()).map_or(&[][..], |step| &step.ways);
        let is_new = |(_, way): &(usize, &Way)| self.steps().all(|step| step != way.to);
        let mut offered = Vec::from_iter(ways.iter().enumerate().filter(is_new));
        if offered.iter().any(|(_, way)| !way.is_last) {
            offered.retain(|(_, way)| !way.is_last);
        }
        offered
    }

    /// The trail after the way at this written position, if that is offered.
    pub fn after(&self, story: &Story, position: usize) -> Option<Self> {
        let (_, way) = self.offered(story).into_iter().find(|(own, _)| *own == position)?;
        Some(self.with(char::from_digit(position as u32, 10)?, way))
    }

    /// The trail after the first way. It passes a question without an answer, as a presenter does.
    pub fn onward(&self, story: &Story) -> Option<Self> {
        let offered = self.offered(story);
        match offered.iter().find(|(_, way)| way.is_right == Some(true)) {
            Some((_, right)) => Some(self.with(PASSED, right)),
            None => self.after(story, offered.first()?.0),
        }
    }

    fn with(&self, sign: char, way: &Way) -> Self {
        let mut longer = self.clone();
        longer.text.push(sign);
        longer.steps.push(way.to);
        longer
    }

    /// The trail without its last way; `None` at the beginning.
    pub fn back(&self) -> Option<Self> {
        let mut shorter = self.clone();
        shorter.text.pop();
        shorter.steps.pop().map(|_| shorter)
    }

    /// The step before, the way from it, and whether the reader has chosen that. After a question that
    /// was passed, it is the right one.
    pub fn last_way<'a>(&self, story: &'a Story) -> Option<(&'a Step, &'a Way, bool)> {
        let before = story.steps.get(self.steps().nth_back(1)?)?;
        let position = self.text.chars().next_back()?.to_digit(10);
        let way = match position {
            Some(position) => before.ways.get(position as usize),
            None => before.ways.iter().find(|way| way.is_right == Some(true)),
        };
        Some((before, way?, position.is_some()))
    }

    /// Every trail that a reader can make, each before those that go on from it.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn all(story: &Story) -> Vec<Trail> {
        let mut all = Vec::new();
        let mut open = vec![Trail::default()];
        while let Some(trail) = open.pop() {
            let offered = trail.offered(story).into_iter().rev();
            open.extend(offered.filter_map(|(position, _)| trail.after(story, position)));
            all.push(trail);
        }
        all
    }
}
