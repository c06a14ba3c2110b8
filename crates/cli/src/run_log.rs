//! The isolation levels that a run was asked to keep, from the `jepsen.log` beside its history.

use crate::promise::Name;
use judge::format::file;
use std::fs::File;
use std::io::Read as _;
use std::path::Path;

/// The test's options are at the top of its log.
const HEAD_BYTES: usize = 1 << 20;
/// What stands before the levels, and what ends them.
const MARKS: [(&str, &[char]); 4] = [
    (" :consistency-models [", &[']']),
    (" :expected-consistency-model :", &[' ', ',', '}', '\n']),
    (" --consistency-models ", &[' ', '\n']),
    (" --expected-consistency-model ", &[' ', '\n']),
];

/// Empty if there is no log, or it names no level that the judge knows.
pub fn levels(history: &Path) -> Vec<Name> {
    let head = |name: &str| {
        let mut bytes = Vec::new();
        let log = File::open(history.with_file_name(name)).ok()?;
        log.take(HEAD_BYTES as u64).read_to_end(&mut bytes).ok()?;
        Some(String::from_utf8_lossy(&file::gunzip(&bytes, HEAD_BYTES).ok()?).into_owned())
    };
    let text = head("jepsen.log").or_else(|| head("jepsen.log.gz")).unwrap_or_default();
    let list = MARKS.iter().find_map(|(start, ends)| text.split_once(start)?.1.split(*ends).next());
    let words = list.unwrap_or_default().split(|c: char| c == ',' || c.is_whitespace());
    let names: Result<_, _> = words.filter(|word| !word.is_empty()).map(Name::parse).collect();
    names.unwrap_or_default()
}
