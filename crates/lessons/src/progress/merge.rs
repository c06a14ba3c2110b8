//! Joins the progress of two browsers. Neither has dates, so where they differ the better result
//! counts, and the other is noted as a miss, which Review asks again.

use super::Progress;
use crate::outage;

/// Whether an option is a right answer to the question with this name.
pub(super) type IsRight<'a> = &'a dyn Fn(&str, u8) -> bool;

/// Follows a question's name, for a right first try that another browser's miss would hide.
const FIRST_TRY: &str = ":first";

/// A bet, with what its own browser knows of its outcome.
#[derive(Clone, Copy)]
struct Placed {
    option: u8,
    /// The right option, as the reader's run has shown it.
    settled: Option<u8>,
    is_played: bool,
    is_won: bool,
}

impl Placed {
    fn rank(self) -> (bool, bool, bool) {
        (self.is_won, self.is_played, self.settled.is_some())
    }
}

impl Progress {
    /// Whether this option was the reader's first answer to a question, in some browser, and no miss came before it.
    pub fn is_first_try(&self, question: &str, option: u8) -> bool {
        let is_unmissed = !self.answers.contains_key(&format!("{question}:missed"));
        self.answers.get(&format!("{question}{FIRST_TRY}")) == Some(&option)
            || is_unmissed && self.answers.get(&question.to_owned()) == Some(&option)
    }

    /// Returns how many records that has added or changed.
    pub(super) fn merge(&mut self, other: &Progress, is_right: IsRight<'_>) -> usize {
        if self.reached.is_empty() {
            self.has_grown_core = other.has_grown_core;
        } else if !other.reached.is_empty() {
            self.has_grown_core &= other.has_grown_core;
        }

        let mut count = self.practice.absorb(&other.practice);
        count += usize::from(self.story.absorb(&other.story));
        for (key, record) in other.puzzles.iter() {
            let own = self.puzzles.get_or_insert_with(key.clone(), Default::default);
            count += usize::from(own.absorb(record));
        }
        for name in other.answers.keys() {
            // A bet's outcome goes where the bet goes.
            if name.strip_suffix(":settled").is_none_or(|id| !other.bets.contains_key(id)) {
                let question =
                    name.strip_suffix(":missed").or(name.strip_suffix(FIRST_TRY)).unwrap_or(name);
                count += self.merge_answer(question, other, is_right);
            }
        }
        // Before the goals, which tell on which side a bet was played.
        for id in other.bets.keys() {
            count += self.merge_bet(id, other, is_right);
        }
        for (id, reached) in other.reached.iter() {
            count += usize::from(!self.reached.contains_key(id));
            self.reached.get_or_insert_with(id.clone(), || *reached);
        }
        count
    }

    fn merge_answer(&mut self, question: &str, other: &Progress, is_right: IsRight<'_>) -> usize {
        let both = |name: &str| {
            [self.answers.get(name), other.answers.get(name)].into_iter().flatten().copied()
        };
        let best =
            |name| both(name).find(|option| is_right(question, *option)).or(both(name).next());

        let answer = best(question);
        let is_solved = answer.is_some_and(|option| is_right(question, option));
        let beaten = both(question).find(|option| is_solved && !is_right(question, *option));
        // Review settles a miss by writing the right option over it, so that is the later one.
        let missed_name = format!("{question}:missed");
        let missed = best(&missed_name).or(beaten);
        // Review asks again after a miss in either browser, but that takes no first try from the other.
        let first_name = format!("{question}{FIRST_TRY}");
        let first_try = [&*self, other].into_iter().find_map(|side| {
            side.answers.get(question).copied().filter(|option| {
                side.is_first_try(question, *option) && is_right(question, *option)
            })
        });
        let first_try = first_try.filter(|_| missed.is_some()).or(both(&first_name).next());
        self.note(first_name, first_try);
        self.note(question.to_owned(), answer) + self.note(missed_name, missed)
    }

    fn merge_bet(&mut self, id: &str, other: &Progress, is_right: IsRight<'_>) -> usize {
        let Some(theirs) = other.placed(id, is_right) else { return 0 };
        let (kept, beaten) = match self.placed(id, is_right) {
            Some(own) if own.rank() >= theirs.rank() => (own, Some(theirs)),
            own => (theirs, own),
        };

        let is_new = self.bets.insert(id.to_owned(), kept.option) != Some(kept.option);
        let lost = beaten.filter(|bet| kept.is_won && bet.is_played && bet.option != kept.option);
        let missed_name = format!("{id}:bet:missed");
        let missed = self.answers.get(&missed_name).copied().or(lost.map(|bet| bet.option));
        usize::from(is_new)
            + self.note(format!("{id}:settled"), kept.settled)
            + self.note(missed_name, missed)
    }

    fn placed(&self, id: &str, is_right: IsRight<'_>) -> Option<Placed> {
        let option = *self.bets.get(id)?;
        let settled = self.answers.get(&format!("{id}:settled")).copied();
        // An outage's story plays on as soon as its bet is placed.
        let is_played = settled.is_some() || self.reached.contains_key(id) || id == outage::BET;
        let is_won = match settled {
            Some(right) => option == right,
            None => is_played && is_right(&format!("{id}:bet"), option),
        };
        Some(Placed { option, settled, is_played, is_won })
    }

    /// Sets or removes one of the `answers`. Returns 1 if that has changed it.
    fn note(&mut self, name: String, option: Option<u8>) -> usize {
        let old = match option {
            Some(option) => self.answers.insert(name, option),
            None => self.answers.remove(&name),
        };
        usize::from(old != option)
    }
}
