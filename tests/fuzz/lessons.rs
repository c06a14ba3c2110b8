//! The text of lessons: those that there are, changed. What comes out is HTML of the page writer's
//! own, whatever went in.

use crate::mutate::Luck;
use crate::{fuzz, is_sentence};
use faultline::lessons::source::mistake::{Mistakes, Source};
use faultline::lessons::source::tries::Notation;
use faultline::lessons::source::{Block, Lesson, folders, read};
use std::path::Path;

/// Scenarios that a lesson is read with. Each is played every time, so they are few, and open at
/// once.
const SCENARIOS: usize = 3;
/// Tags and attributes that a lesson's HTML never has, however its text was written.
const FORBIDDEN: [&str; 6] = ["<script", "<style", "<iframe", "<img", "style=", "on"];

/// A lesson of the repository, as its author wrote it.
pub struct Real {
    pub slug: String,
    /// Names and texts.
    pub scenarios: Vec<(String, String)>,
}

/// Begins a line with the path of the file that follows. With it, one input holds several files.
const NEXT_FILE: &str = "\n=== ";

pub fn real() -> Vec<Real> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    let of = |slug: String| {
        let mut scenarios: Vec<(String, String)> =
            std::fs::read_dir(root.join(&slug).join("scenarios"))
                .unwrap()
                .map(|entry| entry.unwrap().path())
                .filter(|path| path.extension().is_some_and(|ending| ending == "toml"))
                .map(|path| {
                    (
                        path.file_stem().unwrap().to_string_lossy().into_owned(),
                        std::fs::read_to_string(&path).unwrap(),
                    )
                })
                .collect();
        scenarios.sort();
        Real { slug, scenarios }
    };
    folders(&root).unwrap().into_iter().map(of).collect()
}

/// What must hold of all complaints about a file.
pub fn are_sentences(mistakes: &Mistakes, text: &str) {
    let lines = text.matches('\n').count() + 1;
    for mistake in &mistakes.0 {
        assert!(mistake.line as usize <= lines, "line {} of {lines}", mistake.line);
        is_sentence(&mistake.to_string());
    }
}

/// Up to its first step, and opened at the beginning: it plays in no time.
fn beginning(text: &str) -> String {
    let head = text.split("[[do]]").next().unwrap();
    head.lines().filter(|line| !line.starts_with("open")).map(|line| format!("{line}\n")).collect()
}

fn html(lesson: &Lesson) -> String {
    let mut html = String::new();
    for block in &lesson.blocks {
        match block {
            Block::Prose(text)
            | Block::Simplification(text)
            | Block::Note(text)
            | Block::Where(text)
            | Block::References(text) => html.push_str(text),
            Block::Experiment { body, aim, hint, happened, .. } => {
                [body, aim, hint, happened].into_iter().for_each(|text| html.push_str(text))
            }
            Block::Question { asks, options, why, .. } => {
                [asks, why].into_iter().chain(options).for_each(|text| html.push_str(text));
            }
            // No text of an author's is in these.
            Block::Onward(_) | Block::Demo(_) => {}
        }
    }
    html
}

/// Reads the files in that text as the lesson of that folder, with the beginnings of some of its
/// scenarios.
fn check(of: &Real, text: &str) -> bool {
    let slugs = [of.slug.clone()];
    let scenarios = of.scenarios.iter().take(SCENARIOS);
    let scenarios = scenarios.map(|(id, text)| (format!("scenarios/{id}.toml"), beginning(text)));
    let scenarios = Vec::from_iter(scenarios);

    let mut parts = text.split(NEXT_FILE);
    let mut files = vec![("lesson.md", parts.next().unwrap())];
    files.extend(parts.filter_map(|part| part.split_once('\n')));
    files.extend(scenarios.iter().map(|(path, text)| (path.as_str(), text.as_str())));
    match read(&of.slug, &slugs, &files) {
        Ok(lesson) => {
            let html = html(&lesson).to_lowercase();
            for tag in
                html.split('<').skip(1).map(|rest| rest.split_once('>').unwrap_or((rest, "")).0)
            {
                // Names of tag and attributes outside quotes, values inside.
                for (index, part) in tag.split('"').enumerate() {
                    let is_value = index % 2 == 1;
                    let mut names = part.split_whitespace();
                    let is_bad = |name: &str| {
                        FORBIDDEN
                            .iter()
                            .any(|bad| format!("<{name}").starts_with(bad) || name.starts_with(bad))
                    };
                    assert!(
                        if is_value {
                            !part.starts_with("javascript:")
                        } else {
                            !names.any(is_bad)
                        },
                        "{part:?} in <{tag}>"
                    );
                }
            }
            true
        }
        Err(mistakes) => {
            assert!(!mistakes.0.is_empty());
            let texts = files.iter().map(|(_, text)| text);
            are_sentences(&mistakes, texts.max_by_key(|text| text.matches('\n').count()).unwrap());
            false
        }
    }
}

/// The sections of a lesson, each behind its front matter and before the files that it needs: a
/// whole lesson would be slow to read a million times.
fn sections(lesson: &Real) -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons").join(&lesson.slug);
    let file = |name: &str| std::fs::read_to_string(folder.join(name)).unwrap_or_default();
    let beside = |name: &str| format!("{NEXT_FILE}{name}\n{}", file(name));
    let of_all = ["captions.toml", "story.toml", "tour.toml", "figures.toml", "moved.toml"]
        .map(beside)
        .concat();

    let text = file("lesson.md") + &file("puzzle.md");
    let (front, text) = text.split_once("\n+++\n").unwrap();
    let with_files = |section: &str| {
        let ids = section.lines().filter_map(|line| line.strip_prefix("::: experiment "));
        let experiments =
            String::from_iter(ids.map(|id| beside(&format!("experiments/{id}.toml"))));
        format!("{front}\n+++\n\n## {section}{experiments}{of_all}")
    };
    text.split("\n## ").map(with_files).collect()
}

/// A lesson without mistakes, in which little is written: most of its changes come through to the
/// end.
const SMALL: &str = r#"+++
description = "A lesson."
hook = "Why?"
minutes = 5
scenarios = ["start"]
+++

## A heading

Text with [a sign](sign:leader), [a run](scenario:start), [a heading](#a-heading), `code` and H~2~O.

| a | b |
|---|---|
| 1 | [out](https://example.org/?a=1&b=2) |

::: question why
scenario = "start"
---
Why?

- [ ] Not so
- [x] So

Because.
:::

::: where
Something
: uses it.
:::

::: note
A > b & c < d "so".
:::
"#;

#[test]
fn any_text_is_a_try_or_a_sentence() {
    let algorithm = faultline::topics::topic(8).unwrap().algorithms[0].algorithm;
    let rows = [
        "crash leader; +20; pause 0..3",
        "pre_vote=on; heartbeat_ms=100 ms",
        "ask 1 write 7; [Write]",
        "partition 0+1 2; cut 0>1",
        "delay 20 RequestVote 0>1",
        "clock 1 -500; loss 10; latency 5",
    ];
    let rows = rows.map(str::to_owned);
    fuzz(
        "try",
        |luck| luck.text(&rows),
        |text| {
            let Err(says) = Notation { algorithm, nodes: 5 }.steps(text) else { return true };
            is_sentence(&Source { file: "crash.toml", text }.mistake(0, says).to_string());
            false
        },
    );
}

#[test]
fn any_text_is_a_lesson_with_no_markup_but_the_page_writers_or_sentences_with_their_lines() {
    let scenarios = vec![(
        "start".to_owned(),
        "title = \"Start\"\nnote = \"A run.\"\nalgorithm = \"raft\"\n".to_owned(),
    )];
    let mut lessons = real();
    let mut corpora: Vec<Vec<String>> = lessons.iter().map(sections).collect();
    lessons.push(Real { slug: "08-leader-election".to_owned(), scenarios });
    corpora.push(vec![SMALL.to_owned()]);
    let small = corpora.len() - 1;
    // Before the text stands as which lesson it is read; every other time as the small one.
    let input = |luck: &mut Luck| {
        let index = if luck.below(2) == 0 { small } else { luck.below(small) };
        format!("{index}\n{}", luck.text(&corpora[index]))
    };
    fuzz("lesson", input, |input| {
        let (index, text) = input.split_once('\n').unwrap();
        check(&lessons[index.parse::<usize>().unwrap()], text)
    });
}
