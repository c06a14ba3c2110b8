//! The sentences that a topic's free play can say, as its source has them.

use crate::page::root;
use std::fs;
use std::path::Path;

/// A shorter string is a name, or only joins other strings.
const WORDS_MIN: usize = 3;
/// The folders and files that word the answers. A promise of progress shares the reasons for a stall.
const ANSWERS_IN: [&str; 3] = ["free_play", "free_play.rs", "stalls.rs"];

/// The fixed pieces of a format string, in lower case.
pub struct Template(Vec<String>);

impl Template {
    /// Those of a lesson's topic, whose module is named as its folder is.
    pub fn of_lesson(slug: &str) -> Vec<Template> {
        let (_, name) = slug.split_once('-').unwrap();
        let source = source(&root().join("../crates/topics/src").join(name.replace('-', "_")));
        let lines = source.lines().map(str::trim_start).filter(|line| !line.starts_with("//"));
        let code = String::from_iter(lines.map(|line| line.trim_end_matches('\\')));

        let strings = code.split('"').skip(1).step_by(2);
        strings.filter(|text| text.split(' ').count() >= WORDS_MIN).map(Template::of).collect()
    }

    fn of(string: &str) -> Template {
        // A node is told by its name.
        let string = string.to_lowercase().replace("node {", "{");
        Template(string.split(['{', '}']).step_by(2).map(str::to_owned).collect())
    }

    /// Whether a line of this text, which is in lower case, has all pieces in order.
    pub fn is_in(&self, text: &str) -> bool {
        text.lines().any(|line| {
            self.0.iter().try_fold(line, |rest, piece| Some(rest.split_once(piece)?.1)).is_some()
        })
    }
}

fn source(path: &Path) -> String {
    if path.is_dir() {
        return fs::read_dir(path).unwrap().map(|entry| source(&entry.unwrap().path())).collect();
    }
    let is_free_play = path.iter().any(|part| ANSWERS_IN.iter().any(|name| part == *name));
    let is_rust = path.extension().is_some_and(|ending| ending == "rs");
    if is_free_play && is_rust { fs::read_to_string(path).unwrap() } else { String::new() }
}
