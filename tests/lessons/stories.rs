//! A story that its runs contradict, or that breaks the format's rules, is refused with the reason.

use super::copy;
use faultline::lessons::source;
use std::fs;
use std::path::Path;

const SLUG: &str = "02-consistency-models";

#[test]
fn each_mistake_in_a_story_is_named() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    let story = fs::read_to_string(root.join(SLUG).join("story.toml")).unwrap();
    let last_id = story.lines().rfind(|line| line.starts_with("id = ")).unwrap();
    let changes = [
        (
            "holds = \"answer 2 = 1\"",
            "holds = \"answer 2 = 0\"",
            "is not true at the end of this step",
        ),
        ("holds = \"answer 4 = 0\"", "", "so it needs `holds`"),
        ("Save her new address.", &"word ".repeat(30), "words with"),
        (last_id, &format!("{last_id}\nsay = \"Unseen.\""), "nobody sees this step's `say`"),
    ];

    let mut changed = story.clone();
    for (old, new, _) in changes {
        assert!(changed.contains(old), "{old}");
        changed = changed.replacen(old, new, 1);
    }
    let lessons = Path::new(env!("CARGO_TARGET_TMPDIR")).join("story").join("lessons");
    copy::folder(&root.join(SLUG), &lessons.join(SLUG));
    fs::write(lessons.join(SLUG).join("story.toml"), changed).unwrap();

    let said = source::read_draft(&lessons, SLUG).unwrap().mistakes.to_string();
    for (.., expected) in changes {
        assert!(said.contains(expected), "expected: {expected}\nsaid: {said}");
    }
}
