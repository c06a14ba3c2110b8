//! `cargo xtask bless`: writes recorded results again. The tests that compare with a record also
//! write it, so they keep its rules: a file that only grows gets new lines and loses none.

use crate::process::Run;
use crate::project::Project;
use crate::{Result, files, native};
use clap::Args;
use std::path::Path;

#[derive(Args)]
pub struct Request {
    /// A lesson's folder, such as 08-leader-election or outages/aws-2025 [default: every lesson].
    #[arg(group = "what")]
    lesson: Option<String>,
    /// Instead, adds golden links for the workbench's tasks.
    #[arg(long, group = "what")]
    workbench: bool,
}

/// The test programs that write a lesson's records, each with those tests. The first stops at an
/// undeclared change of events.
const RECORDERS: [(&str, &[&str]); 5] = [
    (
        "determinism",
        &[
            "every_change_of_events_is_declared",
            "runs_with_random_faults_end_at_the_fingerprints_written_down",
            "customers_get_what_is_written_down",
        ],
    ),
    (
        "links",
        &[
            "golden_links_of_format_5_end_where_they_ended",
            "golden_links_of_format_6_open_whole",
            "golden_links_of_format_8_open_whole_and_say_if_they_were_cut",
            "golden_links_of_format_9_open_whole",
        ],
    ),
    (
        "lessons",
        &[
            "every_trial_and_search_comes_out_as_recorded",
            "links_to_solutions_still_solve_their_variants",
        ],
    ),
    (
        "controller",
        &[
            "every_fault_and_every_repair_gets_its_recorded_answer",
            "every_recorded_revision_of_a_goal_is_still_what_it_was",
            "no_refusal_is_followed_by_the_goal_and_the_recorded_moves_earn_it",
        ],
    ),
    // This one reads the answers that were just recorded.
    ("controller", &["every_sentence_that_several_faults_reach_has_an_example"]),
];

pub fn run(project: &Project, request: &Request) -> Result {
    if request.workbench {
        record(project, "", "workbench", &["links::golden_links"])?;
    } else {
        lesson(project, request.lesson.as_deref())?;
    }
    println!(
        "Recorded. Read `git diff` before you commit: a record says what is, not what is right."
    );
    Ok(())
}

fn lesson(project: &Project, name: Option<&str>) -> Result {
    let slug = name.map(|name| folder(&project.root, name)).transpose()?;
    let text =
        slug.map(|slug| files::read(&project.root.join(format!("lessons/{slug}/lesson.md"))));
    let text = text.transpose()?;
    let has = |block: &str| text.as_ref().is_none_or(|text| text.contains(block));

    // The links to a puzzle's solutions are made from its pars.
    let has_file = |slug| project.root.join(format!("lessons/{slug}/puzzle.md")).exists();
    if slug.is_none_or(has_file) {
        let mut pages = project.line("cargo run --locked --bin pages puzzles --search");
        pages.arg(slug.unwrap_or("all")).run()?;
    }
    for (program, tests) in RECORDERS {
        // The controller's records are about experiments, and answers to faults.
        if program != "controller" || has("::: experiment") || has("::: demo") {
            record(project, slug.unwrap_or_default(), program, tests)?;
        }
    }
    Ok(())
}

/// A lesson's folder within `lessons/`, also from the path that a shell completes.
fn folder<'a>(root: &Path, name: &'a str) -> Result<&'a str> {
    let slug = name.trim_start_matches("lessons/").trim_end_matches('/');
    if root.join("lessons").join(slug).join("lesson.md").is_file() {
        return Ok(slug);
    }
    Err(format!("There is no lessons/{slug}/lesson.md: name a folder such as 08-leader-election."))
}

fn record(project: &Project, lessons: &str, program: &str, tests: &[&str]) -> Result {
    let mut cargo = project.line(&format!("cargo test --locked --workspace --test {program} --"));
    cargo.env("FAULTLINE_GOLDEN", "write").env("FAULTLINE_LESSONS", lessons);
    cargo.env(native::ALL_SEEDS, "true").arg("--include-ignored").args(tests).run()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::PathBuf;

    fn root() -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
    }

    fn sources(path: &Path) -> String {
        if path.is_dir() {
            return files::list(path).unwrap().iter().map(|path| sources(path)).collect();
        }
        if files::name(path).ends_with(".rs") { files::read(path).unwrap() } else { String::new() }
    }

    /// Cargo takes a name that matches no test for a success.
    #[test]
    fn every_recording_test_exists() {
        let sources = sources(&root().join("tests"));
        for test in RECORDERS.iter().flat_map(|(_, tests)| *tests) {
            assert!(sources.contains(&format!("]\nfn {test}()")), "{test}");
        }
    }

    #[test]
    fn a_lesson_is_named_by_its_folder_or_its_path() {
        assert_eq!(folder(&root(), "lessons/07-paxos/"), Ok("07-paxos"));
        assert_eq!(folder(&root(), "outages/aws-2025"), Ok("outages/aws-2025"));
        assert!(
            folder(&root(), "07-raft").unwrap_err().starts_with("There is no lessons/07-raft/")
        );
    }
}
