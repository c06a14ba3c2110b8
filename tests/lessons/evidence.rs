//! Every trial and search reaches its goal, and comes out as the lesson's `evidence.toml` says.

use super::{all, capstone, is_recording, lessons, shaped};
use faultline::lessons::path::CAPSTONE;
use faultline::lessons::source::Lesson;
use faultline::lessons::source::evidence::{Evidence, RECORD};
use std::fs;
use std::path::{Path, PathBuf};

/// The lessons, and the closing design unless only some lessons are asked for.
fn pages(root: &Path) -> Vec<&'static Lesson> {
    let only = std::env::var("FAULTLINE_LESSONS").unwrap_or_default();
    let has_capstone = only.is_empty() && root.join(CAPSTONE.slug).is_dir();
    lessons().iter().chain(has_capstone.then(|| &*capstone::PAGE)).collect()
}

/// Without one, every release build repeats the page's trials and searches.
#[test]
fn every_page_has_a_record_of_its_own_trials_and_searches() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    let mut lacking = pages(&root);
    lacking.retain(|page| Evidence::recorded(&root, page).unwrap().is_none());
    let slugs = Vec::from_iter(lacking.iter().map(|page| &page.data.slug));
    assert!(slugs.is_empty(), "{slugs:?} need a record: run {RECORD}");
}

#[test]
#[ignore = "slow: repeats every trial and search"]
fn every_trial_and_search_comes_out_as_recorded() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    all(&pages(&root), |lesson| {
        let found = Evidence::find(lesson).unwrap_or_else(|why| panic!("{why}"));
        let path = Evidence::path(&root, lesson);
        if is_recording() {
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(&path, found.to_string()).unwrap();
        }
        let recorded = Evidence::recorded(&root, lesson).unwrap();
        let slug = &lesson.data.slug;
        assert_eq!(recorded, Some(found), "if that is meant, run {RECORD} {slug}");
    });
}

#[test]
#[ignore = "slow: a long search"]
fn every_search_finds_a_run_without_each_rule_that_it_vouches_for() {
    let vouches: Vec<_> = shaped().flat_map(|(_, shape)| &shape.vouches).collect();
    let has_paxos = lessons().iter().any(|lesson| lesson.data.number == 7);
    assert!(!vouches.is_empty() || !has_paxos, "the searches of Paxos vouch for its rules");
    all(&vouches, |vouch| vouch.check().unwrap_or_else(|mistake| panic!("{mistake}")));
}

/// A folder of lessons in which the page beside the path has this record.
fn recording(name: &str, text: &[u8]) -> (PathBuf, &'static Lesson) {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name).join("lessons");
    _ = fs::remove_dir_all(&root);
    let lesson = lessons().last().unwrap();
    let path = Evidence::path(&root, lesson);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
    (root, lesson)
}

#[test]
fn a_record_is_used_only_if_it_lists_the_lessons_own_trials() {
    let own = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    let recorded = fs::read_to_string(Evidence::path(&own, lessons().last().unwrap())).unwrap();
    let is_used = |text: &str| {
        let (root, lesson) = recording("other-evidence", text.as_bytes());
        Evidence::recorded(&root, lesson).unwrap().is_some()
    };
    assert!(is_used(&recorded));
    assert!(is_used(&format!("\u{feff}{}", recorded.replace('\n', "\r\n"))));
    assert!(!is_used(&recorded.replacen("seeds 1 to ", "seeds 2 to ", 1)));
    assert!(!is_used(&recorded.replacen("about = \"", "about = \"Not ", 1)));
    assert!(!is_used(&format!("{recorded}[[search]]\nabout = 'A'\nbounds = 'B'\noutcome = 'C'\n")));
    assert!(!is_used(""));
}

#[test]
fn a_damaged_record_is_a_mistake_at_its_line() {
    let (root, lesson) = recording("damaged-evidence", b"\n[[trial]]\nabout = 'A'\nbounds = 7\n");
    let says = Evidence::recorded(&root, lesson).unwrap_err().to_string();
    assert!(says.starts_with("lessons/00-eight-fallacies/recorded/evidence.toml:4: "), "{says}");
}
