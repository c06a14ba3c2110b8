//! What a story's picture keeps of the stage, and what it calls things there.

use engine::sim::{NodeId, Tone};
use serde::{Deserialize, Serialize};

/// What the stage can draw besides nodes, links, and messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Part {
    /// The drawings at the nodes.
    Seats,
    /// The drawings of the whole cluster.
    Board,
    /// The drawing at the foot, such as a history.
    Strip,
    /// The line on what is at stake.
    Headline,
    /// What the looks of pieces mean.
    Legend,
    /// Each node's role, in words and as its color.
    Roles,
    /// The short text of each node, such as its term.
    Badges,
    /// The rings of timers.
    Timers,
    /// The tags on what has gone wrong at a node.
    Harms,
    /// What points from node to node, or is drawn around nodes.
    Arrows,
    /// The count of what each fault has lost.
    Losses,
    /// What is unusual about a link's latency or loss.
    Links,
    /// The bubbles of clients' requests.
    Callers,
    /// A row at the foot for a step's slider. Authors don't name it.
    Slider,
}

impl Part {
    /// Those that authors choose from, by name.
    pub const NAMED: [(Part, &str); 13] = [
        (Part::Seats, "seats"),
        (Part::Board, "board"),
        (Part::Strip, "strip"),
        (Part::Headline, "headline"),
        (Part::Legend, "legend"),
        (Part::Roles, "roles"),
        (Part::Badges, "badges"),
        (Part::Timers, "timers"),
        (Part::Harms, "harms"),
        (Part::Arrows, "arrows"),
        (Part::Losses, "losses"),
        (Part::Links, "links"),
        (Part::Callers, "callers"),
    ];
}

/// One picture of a story.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Trim {
    /// What it draws.
    pub parts: Vec<Part>,
    /// If its nodes are plain cards: the names of fields. A card holds the first that its node has.
    pub holds: Vec<String>,
    /// The positions of the board's drawings that it keeps; empty for all.
    pub board: Vec<usize>,
    /// The nodes whose drawings it keeps; empty for all.
    pub seats: Vec<NodeId>,
    /// Whether its nodes are people's phones, whatever the algorithm takes them for.
    pub has_phones: bool,
    /// Where each node stands, in percent of the room from the left and from the top; empty for the
    /// algorithm's own layout.
    pub places: Vec<(u8, u8)>,
    /// Other words for its texts. The first that fits counts.
    pub labels: Vec<Label>,
}

/// Other words for a text of the picture.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Label {
    /// The pattern that the whole text must fit, as for [`matched`].
    pub of: String,
    /// What stands there instead, with `{}` for the first star's part. Empty, it hides a message.
    pub say: String,
    /// The series whose color a piece or a message with this text takes.
    pub color: Option<u8>,
}

impl Trim {
    /// The algorithm's own picture, without its controls.
    pub fn whole() -> Self {
        Trim { parts: Part::NAMED.map(|(part, _)| part).into(), ..Trim::default() }
    }

    /// Whether it draws this.
    pub fn has(&self, part: Part) -> bool {
        self.parts.contains(&part)
    }

    /// Whether its nodes are plain cards.
    pub fn has_cards(&self) -> bool {
        !self.holds.is_empty()
    }

    /// What it says in place of a text, and in which color if it has one.
    pub fn label(&self, text: &str) -> (String, Option<Tone>) {
        let mut labels = self.labels.iter().filter(|_| !text.is_empty());
        let found = labels.find_map(|label| {
            let say = label.say.replace("{}", matched(&label.of, text)?);
            Some((say, label.color.map(Tone::Series)))
        });
        found.unwrap_or_else(|| (text.to_owned(), None))
    }
}

/// If the whole text fits a pattern in which `*` stands for anything: what the first star stands for,
/// which is as little as possible.
pub fn matched<'a>(pattern: &str, text: &'a str) -> Option<&'a str> {
    let Some((start, rest)) = pattern.split_once('*') else {
        return (pattern == text).then_some("");
    };
    let text = text.strip_prefix(start)?;
    let mut ends = (0..=text.len()).filter(|end| text.is_char_boundary(*end));
    ends.find(|end| matched(rest, &text[*end..]).is_some()).map(|end| &text[..end])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_fits_only_the_whole_text() {
        assert_eq!(matched("Copy x=*", "Copy x=7"), Some("7"));
        assert_eq!(matched("* (version *)", "é 7 (version 2)"), Some("é 7"));
        assert_eq!(matched("7", "7"), Some(""));
        assert_eq!([matched("7", "70"), matched("*7", "70"), matched("a*b", "cab")], [None; 3]);
    }
}
