//! `pages exercise` and `pages solve`: an instance with its solution, for authors and tests.

use faultline::exercises::{FAMILIES, Family, family};
use faultline::lessons::source::mistake::{read, unknown};
use faultline::topics::{Topic, topic};
use std::path::Path;

/// The instance of that level and seed, its solution, and its link.
pub fn exercise(id: &str, level: u8, seed: u64) -> Result<String, String> {
    let family = find(id)?;
    let topics = topics_of(family);
    let instance = family.make(level, seed, &topics)?;
    Ok(format!("{}\nreview/#x={}", instance.pose(&topics)?, instance.link()))
}

/// The solution of the instance in a file, as JSON.
pub fn solve(id: &str, file: &Path) -> Result<String, String> {
    let family = find(id)?;
    let (name, text) = read(Path::new(""), file).map_err(|mistake| mistake.to_string())?;
    let solution = family.solve(&text, &topics_of(family));
    solution.map(|json| json.to_string()).map_err(|why| format!("{name}: {why}"))
}

fn find(id: &str) -> Result<&'static Family, String> {
    let known: Vec<&str> = FAMILIES.iter().map(|family| family.id).collect();
    family(id).ok_or_else(|| unknown("family of exercises", id, &known))
}

fn topics_of(family: &Family) -> Vec<&'static Topic> {
    family.topics.iter().copied().filter_map(topic).collect()
}
