//! Starts a lesson of the path: copies the template in `scripts/lesson/` to `lessons/`, and the
//! engine's example algorithm to the topics. The result is a page that passes the tests.

use crate::{Result, files};
use std::path::Path;

pub const PATH: &str = "crates/lessons/src/path.rs";
pub const TOPICS: &str = "crates/topics/src/lib.rs";
/// Where the example gets the answers to faults and the main numbers that an algorithm of the path needs.
const OBSERVE: &str = "impl Observe for TokenRing {\n";
const FREE_PLAY: &str =
    "    const FREE_PLAY: Option<super::FreePlay<Self>> = Some(super::free_play::ANSWERS);\n";
const TUNING: &str = "    const TUNING: super::Tuning = super::TUNING;\n";

/// A line of the path: `stop(8, "08-leader-election", "Leader election", …)`.
pub struct Stop<'a> {
    number: u32,
    slug: &'a str,
    title: &'a str,
}

impl<'a> Stop<'a> {
    pub fn in_line(line: &'a str) -> Option<Self> {
        let mut parts = line.trim_start().strip_prefix("stop(")?.split('"');
        let number = parts.next()?.trim_end_matches([',', ' ']).parse().ok()?;
        Some(Stop { number, slug: parts.next()?, title: parts.nth(1)? })
    }
}

/// The module of a lesson's algorithms: `08-leader-election` has `leader_election`.
pub fn module_of(slug: &str) -> String {
    slug.split_once('-').map_or(slug, |(_, name)| name).replace('-', "_")
}

/// The number in a line of the catalogue: `8 topic_08 leader_election;`.
pub fn topic_number(line: &str) -> Option<u32> {
    line.trim_start().split_once(" topic_")?.0.parse().ok()
}

/// Returns what to tell the author.
pub fn create(root: &Path, slug: Option<&str>) -> Result<String> {
    let path = files::read(&root.join(PATH))?;
    let stop = choose(root, &path, slug)?;
    let slug = stop.slug;
    let template = root.join("scripts/lesson");
    let lesson = root.join("lessons").join(slug);
    for folder in ["", "experiments", "scenarios"] {
        for file in files::list(&template.join(folder))? {
            if file.extension().is_some_and(|ending| ending == "md" || ending == "toml") {
                files::write(&lesson.join(folder).join(files::name(&file)), &files::read(&file)?)?;
            }
        }
    }

    let topics = files::read(&root.join(TOPICS))?;
    let first = if topics.lines().any(|line| topic_number(line) == Some(stop.number)) {
        "The template's runs are of a token ring, but this lesson already has algorithms: change algorithm, facts, and goals first.".to_owned()
    } else {
        start_topic(root, &stop, &topics)?;
        format!(
            "crates/topics/src/{} has the example of a token ring. Replace it with the lesson's own algorithms (docs/algorithms.md),
    and give each a row in tests/topics/promises/table/, which tries its rules (a new file there goes into both lists of its mod.rs).
    Then record their results: cargo xtask bless {slug}",
            module_of(slug)
        )
    };
    Ok(format!(
        "lessons/{slug} is there.
To see it: scripts/dev {slug}
To test it, after cargo xtask bless {slug}: FAULTLINE_LESSONS={slug} cargo test --test lessons -- --include-ignored
What is left to do:
  - {first}
  - lessons/{slug}: replace the template's text, runs, experiments, and numbers with the lesson's own (docs/first-experiment.md).
  - Add a line to CHANGELOG.md, and update README.md, which counts the lessons."
    ))
}

/// The lesson must be on the path, and have no folder yet.
fn choose<'a>(root: &Path, path: &'a str, slug: Option<&str>) -> Result<Stop<'a>> {
    let stops = || path.lines().filter_map(Stop::in_line);
    let is_to_come = |stop: &Stop| !root.join("lessons").join(stop.slug).exists();
    let wrong = match slug.map(|slug| (slug, stops().find(|stop| stop.slug == slug))) {
        Some((_, Some(stop))) if is_to_come(&stop) => return Ok(stop),
        Some((slug, Some(_))) => format!("lessons/{slug} is there already."),
        Some((slug, None)) => format!("'{slug}' is not on the path ({PATH})."),
        None => "Which lesson?".to_owned(),
    };
    let to_come: Vec<&str> = stops().filter(is_to_come).map(|stop| stop.slug).collect();
    Err(if to_come.is_empty() {
        format!("{wrong} Every lesson of the path is there: give yours a line in {PATH} first.")
    } else {
        format!("{wrong} To come are: {}.", to_come.join(" "))
    })
}

fn start_topic(root: &Path, stop: &Stop, topics: &str) -> Result {
    let module = module_of(stop.slug);
    let filled = |file: &str| {
        let text = files::read(&root.join("scripts/lesson").join(file))?;
        let text = text.replace("@module@", &module).replace("@title@", stop.title);
        Result::Ok(text.replace("@number@", &stop.number.to_string()))
    };
    let rules = "rules/token-ring.toml";
    files::write(&root.join("lessons").join(stop.slug).join(rules), &filled(rules)?)?;
    let folder = root.join("crates/topics/src").join(&module);
    files::write(&folder.join("mod.rs"), &filled("topic.rs")?)?;
    // The example ends with a run, which a topic does not need.
    let example = files::read(&root.join("crates/engine/examples/token_ring.rs"))?;
    let algorithm = example.split("\n/// Plays ").next().unwrap_or_default();
    let algorithm = algorithm.replace(OBSERVE, &format!("{OBSERVE}{FREE_PLAY}{TUNING}"));
    files::write(&folder.join("token_ring.rs"), &algorithm)?;
    files::write(&folder.join("free_play.rs"), &filled("free_play.rs")?)?;
    files::write(&root.join(TOPICS), &with_topic(topics, stop.number, &module)?)
}

/// Adds a topic to the catalogue's source: its module by name, and its entry by number.
fn with_topic(topics: &str, number: u32, module: &str) -> Result<String> {
    let mut lines: Vec<String> = topics.lines().map(str::to_owned).collect();
    let module_name = |line: &str| {
        Some(line.trim_start_matches("pub ").strip_prefix("mod ")?.strip_suffix(';')?.to_owned())
    };
    insert_in_order(&mut lines, format!("pub mod {module};"), module_name)?;
    insert_in_order(
        &mut lines,
        format!("            {number} topic_{number:02} {module};"),
        topic_number,
    )?;
    Ok(lines.join("\n") + "\n")
}

/// Inserts a line into the first run of lines that have a `key`.
fn insert_in_order<K: PartialOrd>(
    lines: &mut Vec<String>,
    new: String,
    key: impl Fn(&str) -> Option<K>,
) -> Result {
    let first = lines.iter().position(|line| key(line).is_some());
    let first = first.ok_or(format!("{TOPICS} has no list for `{}`.", new.trim()))?;
    let earlier =
        lines[first..].iter().take_while(|line| key(line).is_some() && key(line) < key(&new));
    lines.insert(first + earlier.count(), new);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_topic_takes_its_place_in_both_lists() {
        let before =
            "pub mod a;\nmod z;\n\n{\n            1 topic_01 z;\n            3 topic_03 a;\n}\n";
        let between = before
            .replace("mod z", "pub mod m;\nmod z")
            .replace("3 topic", "2 topic_02 m;\n            3 topic");
        assert_eq!(with_topic(before, 2, "m").unwrap(), between);
        let last = before
            .replace("mod z;", "mod z;\npub mod zz;")
            .replace('}', "            25 topic_25 zz;\n}");
        assert_eq!(with_topic(before, 25, "zz").unwrap(), last);
    }

    #[test]
    fn a_lesson_that_is_there_or_not_on_the_path_is_refused() {
        let root = tempfile::tempdir().unwrap();
        let root = root.path();
        let path =
            "  stop(1, \"01-old\", \"Old\", \"?\"),\n  stop(2, \"02-new\", \"New\", \"?\"),\n";
        files::write(&root.join(PATH), path).unwrap();
        files::write(&root.join("lessons/01-old/lesson.md"), "").unwrap();
        for (slug, why) in [
            (None, "Which lesson?"),
            (Some("01-old"), "lessons/01-old is there already."),
            (Some("98-nowhere"), "'98-nowhere' is not on the path"),
            (Some("../elsewhere"), "'../elsewhere' is not on the path"),
        ] {
            let told = create(root, slug).unwrap_err();
            assert!(told.starts_with(why) && told.ends_with("To come are: 02-new."), "{told}");
        }
        assert_eq!(files::list(&root.join("lessons")).unwrap().len(), 1);
    }
}
