//! Which updates were made, and which of them had seen which others: what the replicas' states are
//! checked against. No replica knows it.

use crate::crdts::replicas::data::{Data, Update};
use crate::crdts::replicas::message::Message;
use crate::crdts::replicas::params::WAYS;
use crate::crdts::replicas::replica::Replica;
use crate::crdts::replicas::seen::{Seen, Stamp};
use crate::crdts::replicas::text::{Dot, Place, Side};
use crate::crdts::replicas::{REPLICAS_MAX, Replicas};
use engine::sim::{Choice, Commands as _, NodeId, Outcome, Transition};

/// Only the last words are watched for mixing.
const WORDS_MAX: usize = 64;

/// An update that was made.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Made {
    /// Its name.
    pub stamp: Stamp,
    /// What it was.
    pub update: Update,
    /// What its replica had seen before it.
    pub before: Seen,
}

impl Made {
    fn added(&self) -> Option<&str> {
        match &self.update {
            Update::Add(element) => Some(element),
            _ => None,
        }
    }
}

/// Letters that a replica typed one after the other, forwards or backwards, while no other replica
/// had received the last of them.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Word {
    /// The update that began it.
    pub stamp: Stamp,
    /// The last update of it.
    pub until: Stamp,
    /// What its replica had seen before that last update.
    pub before: Seen,
    /// Where it begins.
    pub place: Place,
    /// Its first letter.
    pub first: Dot,
    /// Its last letter.
    pub last: Dot,
    /// Its letters.
    pub letters: String,
}

impl Word {
    /// Whether neither was typed by a replica that had seen any of the other.
    pub fn is_concurrent(&self, other: &Word) -> bool {
        self.stamp.replica != other.stamp.replica
            && !self.before.contains(other.stamp)
            && !other.before.contains(self.stamp)
    }
}

/// The past of the replicas of one way.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Story {
    /// All updates, in the order in which they were made, without those that only a wiped disk had.
    pub made: Vec<Made>,
    /// The last words, in the order in which they were begun.
    pub words: Vec<Word>,
}

/// The past, by way.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Past {
    /// In the order of [`WAYS`].
    pub stories: [Story; WAYS.len()],
}

impl Past {
    /// After a command: notes what it did at its replicas.
    pub fn observe(&mut self, seen: &Transition<'_, Replicas>) {
        let Choice::Command { id, node, call } = seen.step().choice else { return };
        let (Some(replicas), Ok(update)) = (seen.disk(*node), Update::parse(call)) else { return };
        let operation = seen.operations().iter().rfind(|operation| operation.id == *id);
        let outcome = operation.and_then(|operation| operation.done.as_ref());
        if !matches!(outcome, Some((_, Outcome::Done(_)))) {
            return;
        }
        for (way, (story, replica)) in self.stories.iter_mut().zip(replicas).enumerate() {
            let has = |other: NodeId, stamp| {
                let replica = seen.disk(other).and_then(|all| all.get(way));
                replica.is_some_and(|replica| replica.seen.contains(stamp))
            };
            let is_received = |stamp: Stamp| {
                seen.ids().any(|other| other.0 != stamp.replica && has(other, stamp))
            };
            let is_coming = |stamp| {
                let brings =
                    |message: &Message| message.way().index() == way && message.brings(stamp);
                let mut older =
                    seen.messages().filter(|(message, _)| !seen.step().sent.contains(message));
                older.any(|(_, message)| brings(message))
            };
            let stamp = Stamp { replica: node.0, number: replica.seen.count(node.0) };
            if story.made.iter().any(|made| made.stamp == stamp)
                && !is_received(stamp)
                && !is_coming(stamp)
            {
                story.forget_from(stamp);
            }
            note(story, stamp, &update, replica, &is_received);
        }
    }
}

fn note(
    story: &mut Story,
    stamp: Stamp,
    update: &Update,
    replica: &Replica,
    is_received: &dyn Fn(Stamp) -> bool,
) {
    let before = replica.seen.without_last(stamp.replica);
    if let Update::Insert { letters, .. } = update {
        note_word(story, stamp, &before, letters, replica, is_received);
    }
    story.made.push(Made { stamp, update: update.clone(), before });
}

fn note_word(
    story: &mut Story,
    stamp: Stamp,
    before: &Seen,
    letters: &str,
    replica: &Replica,
    is_received: &dyn Fn(Stamp) -> bool,
) {
    let count = u32::try_from(letters.chars().count()).unwrap_or(0);
    let last = Dot { counter: replica.clock, replica: stamp.replica };
    let first = Dot { counter: (replica.clock + 1).saturating_sub(count), ..last };
    let Some((place, preceding)) = replica.data.text.around(first) else { return };
    for word in &mut story.words {
        let goes_on = Some(word.last) == preceding;
        let goes_before = place == Place { parent: word.first, side: Side::Left };
        if word.stamp.replica != stamp.replica
            || !(goes_on || goes_before)
            || is_received(word.until)
        {
            continue;
        }
        if goes_on {
            word.last = last;
            word.letters.push_str(letters);
        } else {
            word.first = first;
            word.letters.insert_str(0, letters);
        }
        (word.before, word.until) = (before.clone(), stamp);
        return;
    }
    if story.words.len() >= WORDS_MAX {
        story.words.remove(0);
    }
    story.words.push(Word {
        stamp,
        until: stamp,
        before: before.clone(),
        place,
        first,
        last,
        letters: letters.to_owned(),
    });
}

impl Story {
    /// An update under the name of an earlier one: its replica lost its disk and counts from 1
    /// again. From then on replicas take one update for the other.
    pub fn reused(&self) -> Option<&Made> {
        let mut last = [0; REPLICAS_MAX as usize];
        self.made.iter().find(|made| {
            let Some(last) = last.get_mut(usize::from(made.stamp.replica)) else { return false };
            made.stamp.number <= std::mem::replace(last, made.stamp.number)
        })
    }

    /// Drops that update and those that its replica made later: they went with its disk.
    fn forget_from(&mut self, lost: Stamp) {
        let is_kept = |stamp: Stamp| stamp.replica != lost.replica || stamp.number < lost.number;
        self.made.retain(|made| is_kept(made.stamp));
        self.words.retain(|word| is_kept(word.stamp));
    }

    /// The updates that a replica has seen.
    pub fn seen<'a>(&'a self, seen: &'a Seen) -> impl Iterator<Item = &'a Made> {
        self.made.iter().filter(|made| seen.contains(made.stamp))
    }

    /// Whether a replica has seen every update.
    pub fn is_all_in(&self, seen: &Seen) -> bool {
        self.made.iter().rev().all(|made| seen.contains(made.stamp))
    }

    /// Whether data has every increment, added element, and typed letter, whatever its replica claims
    /// to have seen. These only grow, so the order of their arrival does not matter.
    pub fn shows_in(&self, data: &Data) -> bool {
        let (mut up, mut typed, elements) = (0, 0, data.small.g_set.value());
        for made in &self.made {
            match &made.update {
                Update::Increment(amount) => up += u64::from(*amount),
                Update::Insert { letters, .. } => typed += letters.chars().count(),
                Update::Add(element) if !elements.contains(&element.as_str()) => return false,
                _ => {}
            }
        }
        data.small.g_counter.value() >= up && data.text.letters_ever() >= typed
    }

    /// What the counters of a replica should show: the G-Counter, the PN-Counter.
    pub fn counts(&self, seen: &Seen) -> (u64, i64) {
        self.seen(seen).fold((0, 0), |(up, sum), made| match made.update {
            Update::Increment(amount) => (up + u64::from(amount), sum + i64::from(amount)),
            Update::Decrement(amount) => (up, sum - i64::from(amount)),
            _ => (up, sum),
        })
    }

    /// What the sets of a replica should hold: the G-Set, the 2P-Set, the OR-Set. Sorted.
    pub fn elements<'a>(&'a self, seen: &'a Seen) -> [Vec<&'a str>; 3] {
        let mut added: Vec<&str> = self.seen(seen).filter_map(Made::added).collect();
        added.sort_unstable();
        added.dedup();
        // A 2P-Set removes only what it holds, and forever.
        let is_gone = |element: &str| {
            self.removes(seen, element)
                .any(|remove| self.adds(&remove.before, element).next().is_some())
        };
        // An OR-Set has an element as long as there is an add of it that no remove has seen.
        let survives = |element: &str| {
            self.adds(seen, element).any(|add| {
                !self.removes(seen, element).any(|remove| remove.before.contains(add.stamp))
            })
        };
        let two_phase = added.iter().copied().filter(|element| !is_gone(element)).collect();
        let observed = added.iter().copied().filter(|element| survives(element)).collect();
        [added, two_phase, observed]
    }

    /// The received adds of an element.
    pub fn adds<'a>(&'a self, seen: &'a Seen, element: &'a str) -> impl Iterator<Item = &'a Made> {
        self.seen(seen).filter(move |made| made.added() == Some(element))
    }

    /// The received removes of an element.
    pub fn removes<'a>(
        &'a self,
        seen: &'a Seen,
        element: &'a str,
    ) -> impl Iterator<Item = &'a Made> {
        self.seen(seen).filter(
            move |made| matches!(&made.update, Update::Remove(removed) if removed == element),
        )
    }

    /// What the MV-Register of a replica should hold: what no other write has seen. Sorted.
    pub fn values<'a>(&'a self, seen: &'a Seen) -> Vec<&'a str> {
        let writes = || self.seen(seen).filter(|made| matches!(made.update, Update::Assign(_)));
        let last = writes().filter(|made| {
            !writes().any(|other| other.stamp != made.stamp && other.before.contains(made.stamp))
        });
        let mut values: Vec<&str> = last
            .filter_map(|made| match &made.update {
                Update::Assign(value) => Some(value.as_str()),
                _ => None,
            })
            .collect();
        values.sort_unstable();
        values
    }

    /// Pairs of words that were typed at the same time, in the order in which they were begun.
    pub fn pairs(&self) -> impl Iterator<Item = (&Word, &Word)> {
        let later = |at: usize| self.words.get(at + 1..).unwrap_or(&[]);
        let pairs = self
            .words
            .iter()
            .enumerate()
            .flat_map(move |(at, word)| later(at).iter().map(move |other| (word, other)));
        pairs.filter(|(word, other)| word.is_concurrent(other))
    }
}
