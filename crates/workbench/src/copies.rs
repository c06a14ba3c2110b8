//! What a report says of values that handlers left in two places, where they became copies.

use python::Sharing;
use python::limits::SHARINGS_MAX;
use serde::{Deserialize, Serialize};

/// The first note for each pair of attributes, and only the first few of those.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Copies(Vec<([String; 2], String)>);

impl Copies {
    pub fn note(&mut self, sharing: &Sharing) {
        self.add(&sharing.names, &sharing.says);
    }

    pub fn merge(&mut self, later: &Copies) {
        later.0.iter().for_each(|(names, says)| self.add(names, says));
    }

    fn add(&mut self, names: &[String; 2], says: &str) {
        if self.0.len() < SHARINGS_MAX && self.0.iter().all(|(known, _)| known != names) {
            self.0.push((names.clone(), says.to_owned()));
        }
    }

    pub fn into_notes(self) -> Vec<String> {
        self.0.into_iter().map(|(_, says)| says).collect()
    }
}
