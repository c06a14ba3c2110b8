//! The teacher's page and the student's, and the files that their programs load.

pub mod catalog;
mod exercises;
mod plans;

use crate::bundle::{minify, named};
use crate::pages::loading::{CATALOG, SHEET, TOPICS};
use crate::pages::page::{self, Page, Runs};
use crate::splitter::Program;
use faultline::class::{Catalog, assignment};
use maud::{Html, html};
use std::path::Path;

/// The address of the teacher's page.
pub const FOLDER: &str = "teach/";
/// What that page is, in one sentence.
pub const DESCRIPTION: &str = "Teach a class with Faultline: present a lesson, embed a run in your course, assign homework with one link, and grade the hand-ins in your browser.";

/// Writes the files into `site`, adds them to the `program`, and returns the pages.
pub fn write(
    catalog: &Catalog,
    repo: &Path,
    site: &Path,
    program: &mut Program,
) -> Result<[Page; 4], String> {
    let styles = minify(&crate::read(&repo.join("assets/styles/class.css"))?, &["--loader=css"])?;
    let sheet = named("class", ".css", styles.as_bytes(), site)?;
    let topics: Vec<_> =
        program.parts.iter().filter(|(part, _)| part.starts_with("topic_")).collect();
    for (name, json) in [(TOPICS, page::data(&topics)), (CATALOG, page::data(catalog))] {
        let json = json.ok_or_else(|| format!("The {name} for assignments cannot be written."))?;
        program.parts.insert(name.to_owned(), vec![named(name, ".json", json.as_bytes(), site)?]);
    }
    program.parts.insert(SHEET.to_owned(), vec![sheet.clone()]);
    Ok([teacher(&sheet), student(&sheet), exercises::homework(), exercises::worksheet()])
}

fn teacher(sheet: &str) -> Page {
    let body = html! {
        link rel="stylesheet" href=(sheet);
        main class="teaching" id="main" {
            h1 { "Teach with Faultline" }
            p class="teaching-lead" { "For a class of any size, without accounts and without a server. Nothing leaves your browser, or your students’." }
            (ways())
            section id="assign" aria-labelledby="assign-head" {
                h2 id="assign-head" { "Make an assignment" }
                noscript { p { "Making and grading assignments needs scripts and WebAssembly." } }
                div id="assign-place" {}
            }
            section id="grade" aria-labelledby="grade-head" {
                h2 id="grade-head" { "Grade the hand-ins" }
                (what_counts())
                div id="grade-place" {}
            }
            section id="keep" aria-labelledby="keep-head" {
                h2 id="keep-head" { "Keep your assignments" }
                p { "Your assignments, worksheets, decisions about credit, and confirmed matches are stored only in this browser, which may delete them. Safari does after seven days of use without a visit to this site. Save them to a file, and load it in any browser: that adds to what is there." }
                p { "Hand-ins are never stored, so keep those too. On a computer that others use, erase your data when you are done, because it leads to your worksheets’ keys." }
                div id="keep-place" {}
            }
        }
    };
    Page { runs: Some(Runs::Teach), ..Page::new(FOLDER, "For teachers", DESCRIPTION, body) }
}

fn ways() -> Html {
    html! {
        div class="ways" {
            section {
                h2 { "Present" }
                p { "In any lesson, choose Tools and then Present. The playground fills the projector, and Escape takes you back." }
                p { "Each lesson has a four-minute story to open a lecture with. Before you press Play in an experiment, let the room bet." }
                a class="btn" href="./lessons/08-leader-election/?present#story" { "Present a story" }
            }
            section {
                h2 { "Embed" }
                p { "Bring a run to the moment that you want, press Share, and paste the code into your course’s page." }
                p {
                    "An embedded challenge or puzzle tells your page when its goal is reached. It posts a message with the "
                    code { "type" } " " code { "faultline:goal" } " and a " code { "link" } " that replays the run."
                    " An embed shows only the playground, so link to a puzzle that needs its settings or its suspects."
                }
                a class="btn" href="./sandbox/" { "Find a run" }
            }
            section {
                h2 { "Assign" }
                ol {
                    li { "Tick experiments, exercises, puzzles, questions, outages, and tasks, and get one link. Exercises also print as a worksheet." }
                    li { "Students follow a checklist, and hand in one file." }
                    li { "Drop the files here. Every run is replayed, and you get a table, a CSV, and your gradebook’s sheet filled in." }
                }
                div class="share-row" {
                    a class="btn btn-main" href="#assign" { "Make an assignment" }
                    a class="btn" href="#grade" { "Grade" }
                    a class="btn" href="#keep" { "Save or load" }
                }
            }
        }
    }
}

fn what_counts() -> Html {
    html! {
        dl class="counts" {
            div { dt { "Proven" } dd { "Runs, scripts, and exercises. Each is replayed or checked here, against your own assignment and never the copy in a hand-in." } }
            div { dt { "Self-reported" } dd { "Bets, answers to questions, and names. A question earns its point once it is answered correctly, and a lost bet costs nothing." } }
            div { dt { "Your decision" } dd { "An item without its sentence gets a “?”, and so does a passing script for a task whose check can’t see how it got its answers. Both used to earn the point, so hand-ins that you graded earlier may now need a look." } }
            div { dt { "Not an exam" } dd { "Solutions are hidden while an item is open, but ours are public, and hints stay. The link leaves out the solution of a task of your own. This is homework: nothing shows who did the work." } }
        }
    }
}

fn student(sheet: &str) -> Page {
    let body = html! {
        link rel="stylesheet" href=(sheet);
        main class="assignment" id="main" {
            article class="prose" id="assignment" {
                h1 { "Your assignment" }
                p { "What to do will be listed here. Your work stays in this browser until you hand it in." }
                noscript { p { "An assignment needs scripts and WebAssembly." } }
            }
        }
    };
    let description =
        "The checklist of an assignment that your teacher has set, and the file to hand in.";
    Page {
        runs: Some(Runs::Assignment),
        ..Page::new(assignment::PAGE, "Your assignment", description, body)
    }
}
