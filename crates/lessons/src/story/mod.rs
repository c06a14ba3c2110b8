//! A lesson's story: what each station of its tour shows, and the ways that lead on from it. Authors
//! write it in `story.toml` (`docs/stories.md`). Every way is written down, so the page guesses nothing.

mod trail;
mod trim;

pub use trail::Trail;
pub use trim::{Label, Part, Trim, matched};

use crate::Station;
use engine::sim::{MessageId, NodeId};
use serde::{Deserialize, Serialize};

/// The address of a page's story. After `=`, a [`Trail`] may follow.
pub const ADDRESS: &str = "#story";

/// The label of the way on from a step that is only watched.
const NEXT: &str = "Next";

/// A page without a story has no steps.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Story {
    /// Who stands in the picture, from the left.
    pub people: Vec<Person>,
    /// The pictures that its steps use.
    pub pictures: Vec<Trim>,
    /// One for each station of the tour. The first begins the story, and the last ends it.
    pub steps: Vec<Step>,
}

impl Story {
    /// A tour as a story that is only watched.
    pub fn watched(stations: &[Station]) -> Self {
        let step = |(index, station): (usize, &Station)| {
            let before = index.checked_sub(1).filter(|before| {
                let before = &stations[*before];
                (&before.scenario, before.at_us) == (&station.scenario, station.from_us)
            });
            let next = (index + 1 < stations.len()).then(|| Way::next(index + 1));
            Step { number: index, continues: before, ways: Vec::from_iter(next), ..Step::default() }
        };
        Story {
            people: Vec::new(),
            pictures: vec![Trim::whole()],
            steps: stations.iter().enumerate().map(step).collect(),
        }
    }

    /// How many marks its progress has.
    pub fn length(&self) -> usize {
        self.steps.last().map_or(0, |end| end.number + 1)
    }
}

/// Somebody whom the system serves.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Person {
    /// "Ken".
    pub name: String,
    /// "in Tokyo".
    pub role: String,
}

/// What a story adds to a station.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Step {
    /// The fewest ways that lead here from the beginning.
    pub number: usize,
    /// The step whose run it goes on with; `None` if it begins one.
    pub continues: Option<usize>,
    /// What is said while the run plays. The station's sentence joins it at the end.
    pub lead: String,
    /// Its index among [`Story::pictures`].
    pub picture: usize,
    /// The node whose knowledge is all that the picture shows.
    pub eyes: Option<NodeId>,
    /// How closely its run is shown.
    pub pace: Pace,
    /// What the people say, in order of time.
    pub lines: Vec<Line>,
    /// Rows that take the picture's place, the headings first. A cell that begins with `!` is a harm.
    pub table: Vec<Vec<String>>,
    /// The name of its slider, and the value at which that rests.
    pub slider: Option<(String, String)>,
    /// Whether the next step's run decides which way is right.
    pub is_bet: bool,
    /// What the reader can do next.
    pub ways: Vec<Way>,
}

impl Step {
    /// Whether its ways are answers, of which one is right.
    pub fn asks(&self) -> bool {
        self.ways.iter().any(|way| way.is_right.is_some())
    }

    /// What the page says first after one of its ways; `None` unless that was an answer.
    pub fn verdict(&self, way: &Way) -> Option<&'static str> {
        Some(verdict(self.is_bet, way.is_right?))
    }

    /// What stands in for a missing lead after one of its ways, while the run plays.
    pub fn echo(&self, way: &Way) -> Option<String> {
        if self.is_bet {
            Some(format!("Your bet: {}", way.label))
        } else {
            (way.label != NEXT).then(|| way.label.clone())
        }
    }

    /// The latest line of a person at this moment, in virtual microseconds.
    pub fn line(&self, person: usize, now_us: u64) -> Option<&Line> {
        self.lines.iter().rfind(|line| line.person == person && line.from_us <= now_us)
    }
}

/// What the page says of a bet or an answer.
pub fn verdict(is_bet: bool, is_right: bool) -> &'static str {
    match (is_bet, is_right) {
        (true, true) => "You called it.",
        (true, false) => "You lost your bet.",
        (false, true) => "Right.",
        (false, false) => "Wrong.",
    }
}

/// How much of a step's run the director shows message by message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Pace {
    /// Only the messages that decide it.
    Quick,
    /// Those that lead to them, too.
    #[default]
    Usual,
    /// An amount that builds up.
    Long,
}

/// What a person says from a moment on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Line {
    /// The index among [`Story::people`].
    pub person: usize,
    /// When its condition has come true, in virtual microseconds.
    pub from_us: u64,
    /// How they are doing.
    pub mood: Mood,
    /// A few words, or none.
    pub say: String,
}

/// How a person is doing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Mood {
    /// Nothing is at stake yet.
    #[default]
    Calm,
    /// They have asked, and have no answer.
    Waiting,
    /// They got what they were due.
    Served,
    /// The system has failed them.
    Wronged,
}

impl Mood {
    /// Each with its name in a story's file and in the markup.
    pub const ALL: [(Mood, &str); 4] = [
        (Mood::Calm, "calm"),
        (Mood::Waiting, "waiting"),
        (Mood::Served, "served"),
        (Mood::Wronged, "wronged"),
    ];

    /// Its name.
    pub fn name(self) -> &'static str {
        Mood::ALL[self as usize].1
    }
}

/// A button that leads to another step.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Way {
    /// What the button says.
    pub label: String,
    /// The index of that step.
    pub to: usize,
    /// What does the same on the picture, and the word or two beside it.
    pub hand: Option<(Target, String)>,
    /// For an answer or a bet, whether it is the right one.
    pub is_right: Option<bool>,
    /// The reason for that verdict, in place of the next step's sentence.
    pub reply: String,
    /// Whether it is offered only once no other way is left.
    pub is_last: bool,
}

impl Way {
    /// The way on from a step that is only watched.
    pub fn next(to: usize) -> Self {
        Way { label: NEXT.to_owned(), to, ..Way::default() }
    }
}

/// What the reader's hand acts on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Target {
    /// A node.
    Node(NodeId),
    /// A link, the smaller node first. A line across it counts too.
    Link(NodeId, NodeId),
    /// A message in flight.
    Message(MessageId),
    /// One of [`Story::people`].
    Person(usize),
    /// The text of a drawing that has exactly these words.
    Words(String),
    /// The middle of the picture, as for a crowd.
    Picture,
    /// A stop of the step's slider.
    Slider,
}
