//! How a lesson's text is divided: its core, and the sections that are folded after it. Checks that
//! a core is what the format says.

use super::folder::Folder;
use super::length::Length;
use super::mistake::{Mistakes, Source};
use super::outage::Written;
use super::picture::Picture;
use super::rules::Printed;
use super::tradeoff::Tradeoff;
use super::vouch::Vouch;
use super::{Block, Lesson};
use crate::bet;
use crate::coaching::Coaching;
use crate::frame::Frame;
use crate::goal::Goal;
use crate::objective::Objective;
use crate::preset::Preset;
use crate::progress::Outline;
use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::ops::{Range, RangeInclusive};
use std::sync::OnceLock;

/// What the heading of a deep dive begins with.
pub(super) const DIVE: &str = "Deep dive:";
/// What the heading begins with at which a long core is divided.
pub(super) const SECOND_HALF: &str = "Second half:";
/// The headings of a core's last sections, in order.
const CLOSING: [&str; 3] = ["What to remember", CHOICES, "Check yourself"];
/// The heading of the table of options.
pub(super) const CHOICES: &str = "Which one, when";
/// The most minutes that a core takes, or one half of it, without its exercise.
const MINUTES_MAX: u32 = 30;
/// The most minutes that a core in two halves takes, with its exercise.
const HALVED_MINUTES_MAX: u32 = 45;
/// How far `core_minutes` may lie above what is computed.
const MINUTES_SLACK: u32 = 2;
const EXPERIMENTS: RangeInclusive<usize> = 3..=5;
const QUESTIONS: RangeInclusive<usize> = 2..=5;
const SENTENCES: RangeInclusive<usize> = 3..=5;

/// Where a section stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Place {
    /// In the core, open.
    Core,
    /// After the core, folded, with its minutes.
    Dive,
    /// After the core, folded, to look things up in: real systems, papers.
    Appendix,
}

/// A `##` heading and what follows it.
#[derive(Clone, Debug)]
pub struct Section {
    /// Its address.
    pub id: String,
    /// Its heading, as plain text.
    pub title: String,
    /// Where it stands.
    pub place: Place,
    /// Its blocks among [`Lesson::blocks`]. The first is the heading alone.
    pub blocks: Range<usize>,
    /// Where its heading is in the file.
    pub(super) offset: usize,
}

/// What a lesson's text has besides its blocks.
#[derive(Clone, Debug, Default)]
pub struct Shape {
    /// The minutes of its core without its exercise, if it has a core.
    pub core_minutes: Option<u32>,
    /// The block with which the second half of its core begins, if that has two.
    pub(super) second_half: Option<usize>,
    /// Its sections, if it has a core.
    pub sections: Vec<Section>,
    /// Its pictures, each with its index among [`Lesson::blocks`].
    pub pictures: Vec<(usize, Picture)>,
    /// The families of its exercises, each with its index among [`Lesson::blocks`].
    pub exercises: Vec<(usize, String)>,
    /// The scenarios that its sections name, each with its index among [`Lesson::blocks`].
    pub runs: Vec<(usize, String)>,
    /// The frames of those sections and of its questions, in their order.
    pub frames: Vec<Frame>,
    /// The runs of its table of failures.
    pub loans: Vec<super::failures::Loan>,
    /// The algorithms that its sections name, in their order.
    pub presets: Vec<Preset>,
    /// The pseudocode that it prints, in order.
    pub listings: Vec<Printed>,
    /// The lines of its transcripts, as plain text, each with its index among [`Lesson::blocks`].
    pub transcripts: Vec<(usize, String)>,
    /// The reviews whose tables it has.
    pub reviews: Vec<super::review::Stated>,
    /// The demonstrations whose reader chooses first, by their ids.
    pub tradeoffs: BTreeMap<String, Tradeoff>,
    /// Addresses that it no longer has, each with its successor.
    pub moved: Vec<(String, String)>,
    /// The addresses of its headings, experiments, questions, and pictures.
    pub addresses: BTreeSet<String>,
    /// The rules that its searches vouch for.
    pub vouches: Vec<Vouch>,
    /// How the page accompanies each experiment, in their order.
    pub coaching: Vec<Coaching>,
    /// By the id of an experiment, its earlier objectives with their steps, the oldest first.
    pub(super) former_goals: BTreeMap<String, Vec<(Objective, Goal)>>,
    /// Its story and its fixes, if it is an outage.
    pub outage: Option<Written>,
    /// Its story, if it has a `story.toml`.
    pub story: Option<super::story::Written>,
    /// The `look` of each caption, in their order.
    pub(super) looks: Vec<Option<Vec<String>>>,
    /// The files beside its text, for the readers of views and tries.
    pub(super) folder: Folder,
    /// By the id of an experiment, the right option of its bet, once one was asked for.
    pub(super) right_options: OnceLock<BTreeMap<String, u8>>,
}

/// An experiment's `core`, and where the experiment is in the file.
pub(super) struct Claim {
    pub is_core: bool,
    pub offset: usize,
}

impl Shape {
    /// Begins a section with the block of that index. The core ends with its questions.
    pub(super) fn begin(&mut self, heading: (String, String), is_dive: bool, at: (usize, usize)) {
        let ((id, title), (block, offset)) = (heading, at);
        let has_ended = |last: &Section| last.place != Place::Core || last.title == CLOSING[2];
        let place = match (is_dive, self.sections.last().is_some_and(has_ended)) {
            (true, _) => Place::Dive,
            (false, true) => Place::Appendix,
            (false, false) => Place::Core,
        };
        self.sections.push(Section { id, title, place, blocks: block..block, offset });
    }

    /// Whether the text that has been read so far is all core.
    pub(super) fn is_in_core(&self) -> bool {
        self.core_minutes.is_some()
            && self.sections.iter().all(|section| section.place == Place::Core)
    }

    /// The blocks of the core: all of them, in a lesson without one.
    pub fn core(&self, lesson: &Lesson) -> Range<usize> {
        let folded = self.sections.iter().find(|section| section.place != Place::Core);
        0..folded.map_or(lesson.blocks.len(), |section| section.blocks.start)
    }

    /// The blocks of each half, if the core has two.
    pub fn halves(&self, lesson: &Lesson) -> Option<[Range<usize>; 2]> {
        self.second_half.map(|middle| [0..middle, middle..self.core(lesson).end])
    }

    /// Begins the second half with the latest section. Returns whether it may begin there.
    pub(super) fn divide(&mut self) -> bool {
        let is_closing = |section: &Section| CLOSING.contains(&&*section.title);
        let Some(last) = self.sections.last() else { return false };
        let is_allowed = self.second_half.is_none()
            && last.place == Place::Core
            && !self.sections.iter().any(is_closing);
        if is_allowed {
            self.second_half = Some(last.blocks.start);
        }
        is_allowed
    }

    /// The sections that stand in that place.
    pub fn sections_in(&self, place: Place) -> impl Iterator<Item = &Section> {
        self.sections.iter().filter(move |section| section.place == place)
    }

    /// "What to remember" and "Which one, when".
    pub fn closing(&self) -> impl Iterator<Item = &Section> {
        self.sections_in(Place::Core).filter(|section| CLOSING[..2].contains(&&*section.title))
    }

    /// The family that the block of this index invites to, if it is an exercise.
    pub fn exercise_at(&self, block: usize) -> Option<&str> {
        self.exercises.iter().find(|(at, _)| *at == block).map(|(_, family)| family.as_str())
    }

    /// The minutes that a reader is told first: the core's, or else the whole lesson's.
    /// They include its exercise, and in a lesson without a core, its open pseudocode.
    pub fn minutes(&self, lesson: &Lesson) -> u32 {
        let stated = self.core_minutes.unwrap_or(lesson.minutes);
        let core = Length::of(lesson, self, self.core(lesson));
        let unstated = core.minutes() - core.without_exercises().minutes();
        stated.saturating_add(unstated)
    }

    /// What the core's exercise adds to the minutes in the front matter.
    fn exercise_minutes(&self, lesson: &Lesson) -> u32 {
        Length::of(lesson, self, self.core(lesson)).exercise_minutes()
    }

    /// The minutes of all deep dives.
    pub fn dive_minutes(&self, lesson: &Lesson) -> u32 {
        let minutes = |dive: &Section| Length::of(lesson, self, dive.blocks.clone()).minutes();
        self.sections_in(Place::Dive).map(minutes).sum()
    }

    /// The core's experiments and questions, which are what progress counts.
    pub fn outline(&self, lesson: &Lesson) -> Outline {
        let core = Length::of(lesson, self, self.core(lesson));
        let mut outline = Outline::of(&lesson.data);
        outline.experiments.truncate(core.experiments);
        outline.questions.truncate(core.questions);
        outline
    }

    /// The option that wins the bet of the experiment with this id, in the run of its solution.
    /// Only the first call plays the lesson's solutions.
    pub fn right_option(&self, lesson: &Lesson, id: &str) -> Option<u8> {
        let settle_all = || {
            let settled = lesson.data.experiments.iter().filter_map(|experiment| {
                let solution = lesson.scenarios.get(&experiment.solution)?;
                let right = bet::in_solution(experiment.bet.as_ref()?, solution)?;
                Some((experiment.id.clone(), right))
            });
            settled.collect()
        };
        self.right_options.get_or_init(settle_all).get(id).copied()
    }

    /// Names all that keeps the core from being one. `offset` is that of `core_minutes`.
    pub(super) fn check(
        &self,
        lesson: &Lesson,
        (claims, offset): (&[Claim], usize),
        source: Source<'_>,
        mistakes: &mut Mistakes,
    ) {
        let mut wrong = |offset: usize, says: String| mistakes.add(source.mistake(offset, says));
        let Some(stated) = self.core_minutes else {
            for claim in claims.iter().filter(|claim| claim.is_core) {
                wrong(
                    claim.offset,
                    "`core = true` needs `core_minutes` in the front matter.".into(),
                );
            }
            return;
        };
        let core = Length::of(lesson, self, self.core(lesson));
        for (index, claim) in claims.iter().enumerate() {
            let says = match (index < core.experiments, claim.is_core) {
                (true, false) => {
                    "this experiment stands in the core: add `core = true` above its tables, or move it into a deep dive."
                }
                (false, true) => {
                    "this experiment stands after the core: remove `core = true`, or move it into the core."
                }
                _ => continue,
            };
            wrong(claim.offset, says.to_owned());
        }
        for (what, count, range) in [
            ("experiments", core.experiments, EXPERIMENTS),
            ("questions", core.questions, QUESTIONS),
        ] {
            if !range.contains(&count) {
                let (least, most) = range.into_inner();
                wrong(
                    offset,
                    format!("a core has {least} to {most} {what}; this one has {count}."),
                );
            }
        }
        for says in self.wrong_minutes(lesson, stated) {
            wrong(offset, says);
        }
        for section in self.sections_in(Place::Appendix) {
            let length = Length::of(lesson, self, section.blocks.clone());
            if length.experiments + length.questions > 0 {
                let says = format!(
                    "this section follows the core and has experiments or questions: begin its heading with \u{201c}{DIVE}\u{201d}."
                );
                wrong(section.offset, says);
            }
        }
        self.check_closing(lesson, offset, &mut wrong);
    }

    /// What is too long, or else why `stated` is not the core's minutes.
    fn wrong_minutes(&self, lesson: &Lesson, stated: u32) -> Vec<String> {
        let halves = self.halves(lesson);
        let limit = if halves.is_some() {
            HALVED_MINUTES_MAX - self.exercise_minutes(lesson)
        } else {
            MINUTES_MAX
        };
        let too_long = |what: &str, blocks: Range<usize>, limit: u32| {
            let length = Length::of(lesson, self, blocks).without_exercises();
            (length.minutes() > limit).then(|| {
                format!(
                    "{what} takes at most {limit} minutes; this one takes {length}. Cut {} words, or move a part into a deep dive.",
                    length.words_over(limit)
                )
            })
        };
        let mut wrong = Vec::from_iter(too_long("a core", self.core(lesson), limit));
        let halves = halves.into_iter().flatten();
        wrong.extend(halves.filter_map(|half| too_long("half of a core", half, MINUTES_MAX)));

        let core = Length::of(lesson, self, self.core(lesson)).without_exercises();
        let takes = core.minutes();
        let most = limit.min(takes + MINUTES_SLACK);
        if wrong.is_empty() && !(takes..=most).contains(&stated) {
            wrong.push(format!(
                "the core takes {core}: set `core_minutes` to {takes}, or up to {most}."
            ));
        }
        wrong
    }

    fn check_closing(&self, lesson: &Lesson, offset: usize, wrong: &mut impl FnMut(usize, String)) {
        let core: Vec<&Section> = self.sections_in(Place::Core).collect();
        let last = core.last_chunk::<3>();
        let Some([remember, choose, _]) =
            last.filter(|last| last.iter().map(|section| &section.title).eq(CLOSING))
        else {
            let says = format!(
                "a core ends with the sections \u{201c}## {}\u{201d}, in this order, and deep dives come after them.",
                CLOSING.join("\u{201d}, \u{201c}## ")
            );
            return wrong(core.last().map_or(offset, |section| section.offset), says);
        };
        for section in [remember, choose] {
            let is_plain = |index| {
                matches!(lesson.blocks.get(index), Some(Block::Prose(_)))
                    && self.pictures.iter().all(|(block, _)| *block != index)
                    && self.exercise_at(index).is_none()
                    && self.runs.iter().chain(&self.transcripts).all(|(block, _)| *block != index)
            };
            if !section.blocks.clone().all(is_plain) {
                let says =
                    "the review page repeats this section, so it holds Markdown and no ::: block.";
                wrong(section.offset, says.to_owned());
            }
        }
        let count = sentences(&super::length::text(&remember.body(lesson)));
        if !SENTENCES.contains(&count) {
            let (least, most) = SENTENCES.into_inner();
            let says = format!("this section has {least} to {most} sentences; found {count}.");
            wrong(remember.offset, says);
        }
        if !choose.body(lesson).contains("<table>") {
            let says = "this section needs a table: each option with its guarantee, its price, and a real system.";
            wrong(choose.offset, says.to_owned());
        }
    }
}

impl Section {
    /// The HTML of its prose, without the heading.
    pub fn body(&self, lesson: &Lesson) -> String {
        let blocks = lesson.blocks.get(self.blocks.clone()).unwrap_or_default();
        let prose = blocks.iter().skip(1).filter_map(|block| match block {
            Block::Prose(html) => Some(html.as_str()),
            _ => None,
        });
        prose.collect()
    }
}

/// Counts the words that end a sentence.
fn sentences(text: &str) -> usize {
    let ends = |word: &&str| {
        let word = word.trim_end_matches(['\u{201d}', '\u{2019}', ')']);
        word.ends_with(['.', '?', '!']) && !["e.g.", "i.e.", "vs."].contains(&word)
    };
    text.split_whitespace().filter(ends).count()
}
