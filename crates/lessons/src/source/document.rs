//! The outer shape of a lesson's text: front matter, prose, and blocks between `:::` lines. Knows
//! no Markdown.

use super::mistake::{Mistake, Mistakes, Source, unknown};

/// A part of a file, and where it begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Part<'a> {
    /// The text.
    pub text: &'a str,
    /// Its first byte in the file.
    pub offset: usize,
}

/// What stands between `:::` lines, by its name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// Something to try.
    Experiment,
    /// A question of the check at the end.
    Question,
    /// What the lesson leaves out.
    Simplification,
    /// A remark.
    Note,
    /// Real systems, by name and setting.
    Where,
    /// Papers.
    References,
    /// Lessons in which it goes on.
    Onward,
    /// A small demonstration.
    Demo,
}

const KINDS: &[(&str, Kind)] = &[
    ("experiment", Kind::Experiment),
    ("question", Kind::Question),
    ("simplification", Kind::Simplification),
    ("note", Kind::Note),
    ("where", Kind::Where),
    ("references", Kind::References),
    ("onward", Kind::Onward),
    ("demo", Kind::Demo),
];

/// A piece of a lesson, in order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Piece<'a> {
    /// Plain Markdown.
    Prose(Part<'a>),
    /// `::: kind name`, parts divided by `---` lines, `:::`.
    Block {
        /// What it is.
        kind: Kind,
        /// The word after it; empty if there is none.
        name: &'a str,
        /// First byte of its first line.
        offset: usize,
        /// What stands in it.
        parts: Vec<Part<'a>>,
    },
}

/// The word that begins a picture.
const PICTURE: &str = "picture";
/// The word that begins a puzzle.
const PUZZLE: &str = "puzzle";
/// The word that begins the invitation to an exercise.
const EXERCISE: &str = "exercise";
/// The word with which a section names its run.
const RUN: &str = "run";
/// The word with which a section names its algorithm, and the one that prints its pseudocode.
const ALGORITHM: &str = "algorithm";
const RULES: &str = "rules";
/// The word that begins a real product's transcript.
const TRANSCRIPT: &str = "transcript";
/// The word that begins the table of a review.
const REVIEW: &str = "review";
/// The word that begins a step of a growing architecture picture.
const ARCHITECTURE: &str = "architecture";

/// The words that begin an outage's story, and one of its fixes.
const STORY: &str = "story";
const FIX: &str = "fix";

/// The words of the blocks that have no [`Kind`].
const OTHERS: [&str; 11] = [
    PICTURE,
    PUZZLE,
    EXERCISE,
    STORY,
    FIX,
    RUN,
    ALGORITHM,
    RULES,
    TRANSCRIPT,
    REVIEW,
    ARCHITECTURE,
];

/// A piece, or a block that has a reader of its own.
pub(super) enum Item<'a> {
    Piece(Piece<'a>),
    Picture { name: &'a str, offset: usize, parts: Vec<Part<'a>> },
    Puzzle { name: &'a str, offset: usize, parts: Vec<Part<'a>> },
    Exercise { name: &'a str, offset: usize, parts: Vec<Part<'a>> },
    Run { name: &'a str, offset: usize, parts: Vec<Part<'a>> },
    Algorithm { name: &'a str, offset: usize, parts: Vec<Part<'a>> },
    Rules { name: &'a str, offset: usize, parts: Vec<Part<'a>> },
    Transcript { name: &'a str, offset: usize, parts: Vec<Part<'a>> },
    Review { name: &'a str, offset: usize, parts: Vec<Part<'a>> },
    Architecture { name: &'a str, offset: usize, parts: Vec<Part<'a>> },
    Story { offset: usize, parts: Vec<Part<'a>> },
    Fix { name: &'a str, offset: usize, parts: Vec<Part<'a>> },
}

/// Divides a file into its front matter and its pieces. Blocks that have no [`Kind`] are left out.
pub fn divide<'a>(
    source: Source<'a>,
    mistakes: &mut Mistakes,
) -> Result<(Part<'a>, Vec<Piece<'a>>), Mistake> {
    let (front, items) = items(source, mistakes)?;
    let pieces = items.into_iter().filter_map(|item| match item {
        Item::Piece(piece) => Some(piece),
        _ => None,
    });
    Ok((front, pieces.collect()))
}

/// Divides prose into its `##` lines, each with its title, and what lies between them.
pub(super) fn sections<'a>(text: &'a str, prose: Part<'a>) -> Vec<(Part<'a>, Option<&'a str>)> {
    let mut parts: Vec<(Part<'a>, Option<&'a str>)> = Vec::new();
    let mut in_code = false;
    for line in lines(prose.text).map(|line| Part { offset: prose.offset + line.offset, ..line }) {
        in_code ^= line.text.starts_with("```");
        let title = line.text.strip_prefix("## ").filter(|_| !in_code).map(str::trim);
        match (parts.last_mut(), title) {
            (Some((last, None)), None) => *last = join(text, *last, line),
            _ => parts.push((line, title)),
        }
    }
    parts
}

/// Divides a file into its front matter and all that follows it.
pub(super) fn items<'a>(
    source: Source<'a>,
    mistakes: &mut Mistakes,
) -> Result<(Part<'a>, Vec<Item<'a>>), Mistake> {
    let mut lines = lines(source.text);
    let front = front_matter(source, &mut lines)?;
    Ok((front, body(source, lines, mistakes)?))
}

/// Divides these lines of a file into prose and blocks.
pub(super) fn body<'a>(
    source: Source<'a>,
    mut lines: impl Iterator<Item = Part<'a>>,
    mistakes: &mut Mistakes,
) -> Result<Vec<Item<'a>>, Mistake> {
    let mut pieces = Vec::new();
    let mut prose: Option<Part<'a>> = None;
    while let Some(line) = lines.next() {
        let Some(head) = line.text.strip_prefix(":::") else {
            prose = Some(join(source.text, prose.unwrap_or(line), line));
            continue;
        };
        pieces.extend(prose.take().map(Piece::Prose).map(Item::Piece));
        let (word, name) = head.trim().split_once(' ').unwrap_or((head.trim(), ""));
        let (name, offset) = (name.trim(), line.offset);
        if OTHERS.contains(&word) {
            let parts = block(source, line, &mut lines)?;
            pieces.push(match word {
                PICTURE => Item::Picture { name, offset, parts },
                PUZZLE => Item::Puzzle { name, offset, parts },
                EXERCISE => Item::Exercise { name, offset, parts },
                RUN => Item::Run { name, offset, parts },
                ALGORITHM => Item::Algorithm { name, offset, parts },
                RULES => Item::Rules { name, offset, parts },
                TRANSCRIPT => Item::Transcript { name, offset, parts },
                REVIEW => Item::Review { name, offset, parts },
                ARCHITECTURE => Item::Architecture { name, offset, parts },
                STORY => Item::Story { offset, parts },
                _ => Item::Fix { name, offset, parts },
            });
            continue;
        }
        let Some((_, kind)) = KINDS.iter().find(|(known, _)| *known == word) else {
            let known: Vec<&str> = KINDS.iter().map(|(known, _)| *known).chain(OTHERS).collect();
            let says = if word.is_empty() {
                "there is no open block for this line to close.".to_owned()
            } else {
                unknown("block", word, &known)
            };
            mistakes.add(source.mistake(line.offset, says));
            continue;
        };
        let parts = block(source, line, &mut lines)?;
        pieces.push(Item::Piece(Piece::Block { kind: *kind, name, offset, parts }));
    }
    pieces.extend(prose.map(Piece::Prose).map(Item::Piece));
    Ok(pieces)
}

/// Lines with their ends, as parts.
pub(super) fn lines(text: &str) -> impl Iterator<Item = Part<'_>> {
    text.split_inclusive('\n').scan(0, |offset, line| {
        let part = Part { text: line, offset: *offset };
        *offset += line.len();
        Some(part)
    })
}

/// The part from the beginning of one to the end of the other.
fn join<'a>(text: &'a str, first: Part<'a>, last: Part<'a>) -> Part<'a> {
    Part {
        text: text.get(first.offset..last.offset + last.text.len()).unwrap_or_default(),
        offset: first.offset,
    }
}

fn front_matter<'a>(
    source: Source<'a>,
    lines: &mut impl Iterator<Item = Part<'a>>,
) -> Result<Part<'a>, Mistake> {
    match lines.next() {
        Some(line) if line.text.trim_end() == "+++" => {}
        _ => {
            return Err(source.mistake(
                0,
                "a lesson begins with front matter: a +++ line, then TOML, then a +++ line.",
            ));
        }
    }
    let mut front = Part { text: "", offset: "+++\n".len() };
    for line in lines {
        if line.text.trim_end() == "+++" {
            return Ok(front);
        }
        front = join(source.text, Part { text: "", offset: front.offset }, line);
    }
    Err(source.mistake(0, "the front matter has no end: a second +++ line is missing."))
}

fn block<'a>(
    source: Source<'a>,
    head: Part<'a>,
    lines: &mut impl Iterator<Item = Part<'a>>,
) -> Result<Vec<Part<'a>>, Mistake> {
    let begin = head.offset + head.text.len();
    let mut parts = vec![Part { text: "", offset: begin }];
    for line in lines {
        match line.text.trim_end() {
            ":::" => return Ok(parts),
            "---" => parts.push(Part { text: "", offset: line.offset + line.text.len() }),
            inner if inner.starts_with(":::") => {
                return Err(source.mistake(
                    line.offset,
                    "a block begins inside another; close the first with a ::: line.",
                ));
            }
            _ => {
                if let Some(last) = parts.last_mut() {
                    *last = join(source.text, *last, line);
                }
            }
        }
    }
    Err(source.mistake(head.offset, "this block has no end: a ::: line is missing."))
}
