//! Checks that a new lesson from the template passes what every lesson must, at once. It is tried
//! in a copy of the repository.

use crate::new_lesson::{self, PATH, Stop, TOPICS, module_of, topic_number};
use crate::process::Run;
use crate::project::Project;
use crate::{Result, files};
use std::path::Path;
use std::process::Command;

const SLUG: &str = "99-quorum-systems";
const STOP: &str =
    r#"stop(99, "99-quorum-systems", "Quorum systems", "Which sets of nodes must meet?"),"#;
/// The lessons whose algorithms the lessons' tests use by name.
const USED_BY_THE_TESTS: [&str; 3] = ["00-", "08-", "12-"];
/// The exercises use the formulas of lessons that are left out.
const NO_FAMILIES: &str = "/// None.\npub static FAMILIES: &[&crate::Family] = &[];\n";
/// Tests of all lessons together, of their exercises, or of one that the copy lacks.
const OF_THE_WHOLE_PATH: [&str; 10] = [
    "capstone::",
    "cores::every_core_but_the_exams",
    "endings::after_any_miss_the_solutions_switch",
    "guessing::no_rule_of_position",
    "practice::a_family_of_several_lessons",
    "practice::a_wrong_answer",
    "practice::right_answers",
    "practice::what_is_overdue",
    "stories::each_mistake",
    "what_if::",
];
/// The tests of free play that go through every lesson. The others name theirs.
const OF_FREE_PLAY: [&str; 4] = [
    "free_play::sweep",
    "free_play::links::the_recipient_sees",
    "free_play::presets::every_algorithm",
    "free_play::world::play_sets_a_message_moving",
];

/// The part of `tests/controller` that plays a lesson's solutions, tries, and free play. It
/// needs no page.
const PLAYING_TESTS: &str = r#"//! Plays the lesson.
#![allow(unused)]
mod checked;
mod endings;
mod every_lesson;
mod free_play;
mod in_motion;
mod off_path {
    pub mod moves;
}
mod page;
#[path = "../kit/parallel.rs"]
mod parallel;
mod what_if;

#[test]
fn every_solution_pauses_at_its_goal() {
    every_lesson::in_each_experiment(|page, experiment| {
        page.act(presenter::action::Action::Solution(experiment.id.clone()));
        page.watch(every_lesson::PATIENCE_MS, |_| false);
        every_lesson::pauses_at_goal(page, experiment)
    });
}
"#;

pub fn run(project: &Project) -> Result {
    // Always the same place, so that what was compiled for it once is not compiled again.
    let copy = project.target.join("new-lesson");
    files::remove(&copy)?;
    let tried = try_in(project, &copy);
    files::remove(&copy)?;
    tried
}

fn try_in(project: &Project, copy: &Path) -> Result {
    let listed = project.line("git ls-files -z --cached --others --exclude-standard").read()?;
    for file in listed.split('\0').filter(|file| project.root.join(file).is_file()) {
        files::copy(&project.root.join(file), &copy.join(file))?;
    }
    edit(&copy.join(PATH), |lines| {
        // The closing page is a stop too, but stands in no list.
        let is_listed = |line: &&str| Stop::in_line(line).is_some() && line.ends_with(',');
        let last = lines.iter().rposition(is_listed);
        lines.insert(last.map_or(0, |last| last + 1), STOP);
    })?;
    new_lesson::create(copy, Some(SLUG))?;
    project.line("cargo fmt --check --package topics").current_dir(copy).run()?;

    leave_out_the_rest(copy)?;
    // As `bless` does. A fault without an answer fails here too.
    let recorders = ["free_play::sweep", "every_trial_and_search_comes_out_as_recorded"];
    test(project, copy).args(recorders).env("FAULTLINE_GOLDEN", "write").run()?;
    let skipped = OF_THE_WHOLE_PATH.iter().flat_map(|name| ["--skip", name]);
    test(project, copy).args(skipped).args(["--skip", "free_play::"]).run()?;
    test(project, copy).args(OF_FREE_PLAY).run()
}

fn test(project: &Project, copy: &Path) -> Command {
    let mut test = project.line("cargo test --locked --workspace --test lessons --test controller");
    // With other settings than the repository's, Cargo keeps the two builds of the topics apart.
    test.arg("--config=profile.dev.package.topics.opt-level=0");
    test.arg("--target-dir").arg(&project.target).args(["--", "--quiet", "--include-ignored"]);
    test.current_dir(copy);
    test
}

/// Removes the other lessons, their algorithms, and the front end, which take minutes to compile
/// and to test.
fn leave_out_the_rest(copy: &Path) -> Result {
    let outages = files::list(&copy.join("lessons/outages"))?;
    let mut unused: Vec<String> =
        outages.iter().map(|path| files::name(path).replace('-', "_")).collect();
    for lesson in files::list(&copy.join("lessons"))?.iter().filter(|path| path.is_dir()) {
        let slug = files::name(lesson);
        if slug != SLUG && !slug.starts_with("00-") {
            files::remove(lesson)?;
        }
        if slug != SLUG && !USED_BY_THE_TESTS.iter().any(|number| slug.starts_with(number)) {
            unused.push(module_of(slug));
        }
    }
    let names_unused = |line: &str| {
        (line.starts_with("pub mod ") || topic_number(line).is_some())
            && line.split([' ', ';']).any(|word| unused.iter().any(|module| module == word))
    };
    edit(&copy.join(TOPICS), |lines| {
        lines.retain(|line| !names_unused(line));
        lines.insert(0, "#![allow(unused)]");
    })?;
    files::write(&copy.join("crates/exercises/src/families/mod.rs"), NO_FAMILIES)?;
    edit(&copy.join("crates/exercises/src/lib.rs"), |lines| lines.insert(0, "#![allow(unused)]"))?;
    files::write(&copy.join("tests/controller/main.rs"), PLAYING_TESTS)?;
    edit(&copy.join("tests/controller/page.rs"), |lines| {
        lines.retain(|line| !line.contains("install_drawers"));
    })?;
    edit(&copy.join("src/lib.rs"), |lines| lines.retain(|line| *line != "pub mod ui;"))
}

fn edit(file: &Path, change: impl FnOnce(&mut Vec<&str>)) -> Result {
    let text = files::read(file)?;
    let mut lines = text.lines().collect();
    change(&mut lines);
    files::write(file, &(lines.join("\n") + "\n"))
}
