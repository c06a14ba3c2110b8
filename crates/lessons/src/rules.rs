//! The rules of an algorithm in the words and the order of its paper, each with the code that
//! applies it. The page writer makes a file of them for each algorithm (`source::rules` reads
//! what authors write); the page fetches it when a reader opens the rules.

use serde::{Deserialize, Serialize};

/// The rules of one algorithm.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Rules {
    /// Where in its paper they stand: "Figure 2".
    pub place: String,
    /// The rules, as the paper groups them.
    pub parts: Vec<Part>,
    /// The functions that apply them.
    pub functions: Vec<Function>,
}

/// Rules under one heading.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Part {
    /// The heading.
    pub title: String,
    /// The rules, in order.
    pub rules: Vec<Rule>,
}

/// One rule.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Rule {
    /// Its name, under which the events of a run refer to it
    /// ([`Event::rules`](engine::sim::Event::rules)).
    pub name: String,
    /// Its number or section in the paper, if it has one.
    pub place: String,
    /// What it says, as pseudocode.
    pub lines: Vec<Line>,
    /// Which of [`Rules::functions`] apply it.
    pub functions: Vec<u16>,
}

/// A line of pseudocode.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Line {
    /// The line, with the spaces that it begins with.
    pub text: String,
    /// The param that turns it on and off, by its place in the algorithm's list.
    pub switch: Option<u16>,
}

/// A function of the program, as it stands in the source.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Function {
    /// The file: `crates/topics/src/leader_election/raft/election.rs`.
    pub file: String,
    /// Its first line in that file, from 1.
    pub line: u32,
    /// Its text, with the comment above it.
    pub text: String,
}

impl Rules {
    /// All rules, in order.
    pub fn all(&self) -> impl Iterator<Item = &Rule> {
        self.parts.iter().flat_map(|part| &part.rules)
    }
}
