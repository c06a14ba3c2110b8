//! What an observer sees who knows the keys on disk: how often filters err, and whether one denies
//! a key that is there.

use crate::bloom_filters::bloom::message::Message;
use crate::bloom_filters::bloom::{Bloom, Volatile, names};
use crate::bloom_filters::filter::Shape;
use crate::bloom_filters::hashing::Hashing;
use engine::check::statistics::confidence_sequence;
use engine::sim::{Broken, NodeId, Transition};

/// Only the last measurements are kept.
const SAMPLES_MAX: usize = 160;

/// How often a filter erred while it held this many keys.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Sample {
    /// Whose.
    pub node: NodeId,
    /// Kind and size of the filter.
    pub shape: Shape,
    /// Its hash functions.
    pub hashing: Hashing,
    /// Keys on disk.
    pub keys: u64,
    /// Cells in use. They may grow while the number of keys stays: some filters cannot forget.
    pub used: u32,
    /// Absent keys that it was asked for.
    pub asked: u64,
    /// False positives among them.
    pub wrong: u64,
}

impl Sample {
    /// The measured false positive rate.
    pub fn measured(&self) -> f64 {
        self.wrong as f64 / self.asked.max(1) as f64
    }
    /// Where the true rate lies, with 95% confidence. It is looked at after every batch of
    /// questions, and readers wait until it says what they hope.
    pub fn interval(&self) -> (f64, f64) {
        confidence_sequence(self.wrong, self.asked)
    }
}

/// Everything that was measured.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Seen {
    /// In order of time.
    pub samples: Vec<Sample>,
    /// The last false negative: which node, which key.
    pub denied: Option<(NodeId, u64)>,
    /// The last answer to a question for a single key: which node, which key, whether it said
    /// "probably present", and whether the key is there.
    pub single: Option<(NodeId, u64, bool, bool)>,
}

impl Seen {
    /// Takes in a step in which a filter answered.
    pub fn observe(&mut self, step: &Transition<'_, Bloom>) {
        self.single = None;
        let Some((id, Message::Ask((from, count), asked_by))) = step.delivered() else { return };
        let (Some(keys), Some(Volatile::Store(store))) = (step.disk(id.to), step.memory(id.to))
        else {
            return;
        };
        let answers = step.sent().filter_map(|(_, message)| match message {
            Message::Answer(answer, _) => Some(*answer),
            _ => None,
        });
        let Some(answer) = answers.last() else { return };
        let there = keys.count(*from, from + count);
        let is_there = |key| keys.count(key, key + 1) > 0;
        if answer.yes < there || answer.first_no.is_some_and(is_there) {
            self.denied = answer.first_no.map(|key| (id.to, key));
        }
        if *count == 1 && asked_by.is_some() {
            self.single = Some((id.to, *from, answer.yes == 1, there == 1));
        }
        if names::is_absent(*from) && there == 0 {
            let shape = store.filter.shape();
            self.add(Sample {
                node: id.to,
                shape,
                hashing: store.hashing,
                keys: keys.len(),
                used: store.filter.cells().filled(0, shape.cells),
                asked: *count,
                wrong: answer.yes,
            });
        }
    }

    fn add(&mut self, mut sample: Sample) {
        let same = |known: &Sample| {
            Sample { asked: sample.asked, wrong: sample.wrong, ..*known } == sample
        };
        // It moves to the end, so that it is the latest again after the reader goes back to a setting.
        if let Some(at) = self.samples.iter().rposition(same) {
            let known = self.samples.remove(at);
            sample.asked += known.asked;
            sample.wrong += known.wrong;
        }
        if self.samples.len() >= SAMPLES_MAX {
            self.samples.remove(0);
        }
        self.samples.push(sample);
    }

    /// The latest measurement of a filter.
    pub fn last(&self, node: NodeId) -> Option<&Sample> {
        self.samples.iter().rfind(|sample| sample.node == node)
    }

    /// The invariant `no-false-negative`.
    pub fn check(&self) -> Result<(), Broken> {
        match self.denied {
            None => Ok(()),
            Some((node, key)) => Err(Broken {
                nodes: vec![node],
                says: format!("Node {node} denied {}, which is on its disk.", names::name(key)),
            }),
        }
    }
}
