//! The names that a lesson gives to the nodes and values of one run. They are only shown: no algorithm,
//! link, or program knows them.
//!
//! ```
//! use engine::sim::DisplayNames;
//!
//! let pairs = [("client A", "Ann"), ("x", "seat 12")];
//! let names = DisplayNames::from(Vec::from(pairs.map(|(a, b)| (a.to_owned(), b.to_owned()))));
//! assert_eq!(names.within("Client A reads x, and exits."), "Ann reads seat 12, and exits.");
//! ```

use super::capital;
use super::words::leading;
use serde::{Deserialize, Serialize};

/// Words as the page usually has them, and what it shows instead.
type Pair = (String, String);

/// What to show in place of a node's usual name, such as "replica 0", or of a value, such as "key 3".
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(from = "Vec<Pair>", into = "Vec<Pair>")]
pub struct DisplayNames(&'static [Pair]);

impl From<Vec<Pair>> for DisplayNames {
    /// The pairs are never freed, so that [`Names`](super::Names) can stay `Copy`. Make them once, when
    /// a lesson is read.
    fn from(pairs: Vec<Pair>) -> Self {
        DisplayNames(pairs.leak())
    }
}

impl From<DisplayNames> for Vec<Pair> {
    fn from(names: DisplayNames) -> Self {
        names.0.to_vec()
    }
}

impl DisplayNames {
    /// Everything goes by its usual name.
    pub const NONE: Self = DisplayNames(&[]);

    /// Whether everything goes by its usual name.
    pub fn is_empty(self) -> bool {
        self.0.is_empty()
    }

    /// The name for exactly these words, if they have one.
    pub(super) fn of(self, usual: &str) -> Option<&'static str> {
        self.0.iter().find(|(words, _)| words == usual).map(|(_, name)| name.as_str())
    }

    /// Replaces whole words with their names. Of two that begin at one place, the longer counts.
    pub fn within(self, text: &str) -> String {
        let mut named = String::with_capacity(text.len());
        let mut done = 0;
        for (at, _) in text.char_indices() {
            let (before, rest) = text.split_at(at);
            if at < done || before.ends_with(char::is_alphanumeric) || is_article(before, rest) {
                continue;
            }

            let fitting = self.0.iter().filter(|(usual, _)| begins_with(rest, usual));
            if let Some((usual, name)) = fitting.max_by_key(|(usual, _)| usual.len()) {
                named += &text[done..at];
                named += &if rest.starts_with(usual) { name.clone() } else { leading(name) };
                done = at + usual.len();
            }
        }
        named + &text[done..]
    }
}

/// Whether a text begins with these whole words, or with their capital. A single letter has no
/// capital: x and X are two values.
fn begins_with(text: &str, words: &str) -> bool {
    let Some((start, rest)) = text.split_at_checked(words.len()) else { return false };
    let is_capital =
        || words.len() > 1 && start.eq_ignore_ascii_case(words) && start == capital(words);
    (start == words || is_capital()) && !rest.starts_with(char::is_alphanumeric)
}

/// Whether a sentence begins here with "A" and a word, as in "A majority has accepted A".
fn is_article(before: &str, rest: &str) -> bool {
    let begins_sentence = before.is_empty() || before.ends_with(". ");
    begins_sentence
        && rest.strip_prefix("A ").is_some_and(|next| next.starts_with(char::is_lowercase))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{Names, NodeId};

    fn names(pairs: &[(&str, &str)]) -> DisplayNames {
        Vec::from_iter(pairs.iter().map(|(a, b)| ((*a).to_owned(), (*b).to_owned()))).into()
    }

    #[test]
    fn only_whole_words_are_replaced() {
        let names = names(&[("x", "seat"), ("x = 7", "sold"), ("key 1", "the hat"), ("A", "tea")]);
        let check = |text: &str, expect: &str| assert_eq!(names.within(text), expect);

        check("x←2, X, box, x2, é x", "seat←2, X, box, x2, é seat");
        check("x = 7, x = 70", "sold, seat = 70");
        check("Key 1, key 1's, key 14", "The hat, the hat's, key 14");
        check("A node has A. A vote for A counts.", "A node has tea. A vote for tea counts.");
        check("A", "tea");
    }

    #[test]
    fn a_name_keeps_its_spelling() {
        let shown = names(&[("node 0", "us-east-1"), ("node 1", "web"), ("node 2", "zone B")]);
        let names = Names::default().with_display(shown);

        assert_eq!([0, 1, 2].map(|n| names.title(NodeId(n))), ["us-east-1", "web", "Zone B"]);
        assert_eq!(names.within("Node 0 reads. Node 2 waits."), "us-east-1 reads. Zone B waits.");
        assert_eq!(capital("us-east-1 reads"), "us-east-1 reads");
    }

    #[test]
    fn a_list_of_nodes_gets_their_names() {
        let names = Names::default().with_display(names(&[("node 0", "Tokyo")]));
        let check = |text: &str, expect: &str| assert_eq!(names.within(text), expect);

        check("Nodes 0 and 1 lead.", "Tokyo and node 1 lead.");
        check("Nodes 1 and 0 lead.", "Node 1 and Tokyo lead.");
        check("on nodes 2, 1, and 0 (3 of 5)", "on node 2, node 1, and Tokyo (3 of 5)");
        check("nodes 1, 2 and nodes 0 ms apart", "nodes 1, 2 and nodes 0 ms apart");
    }

    #[test]
    fn a_node_has_its_name_in_every_length() {
        let shown = names(&[("client A", "Ann"), ("node 0", "the depot")]);
        let names = Names::new(1..3).with_display(shown);
        let all = |name: fn(Names, NodeId) -> String| [0, 1, 2].map(|n| name(names, NodeId(n)));

        assert_eq!(all(Names::full), ["the depot", "Ann", "client B"]);
        assert_eq!(all(Names::title), ["Depot", "Ann", "Client B"]);
        assert_eq!(all(Names::short), ["Depot", "Ann", "B"]);
        assert_eq!(names.within("Node 0 tells node 1, client A."), "The depot tells Ann, Ann.");
    }
}
