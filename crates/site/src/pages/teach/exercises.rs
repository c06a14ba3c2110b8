//! The pages of an assignment's exercises: the student's, and the worksheet. They stand apart from the
//! checklist, because a visit keeps offline all that a page may load.

use crate::pages::exercises::{all_topics, without_scripts};
use crate::pages::page::{Page, Runs};
use faultline::class::exercise::PAGE;
use faultline::class::worksheet;
use maud::html;

pub fn homework() -> Page {
    let description = "An exercise that your teacher has set, with an instance of your own.";
    page(PAGE, "homework", "Assigned exercise", description)
}

pub fn worksheet() -> Page {
    let description =
        "The exercises of an assignment on paper, in several versions and with a key.";
    page(worksheet::PAGE, "worksheets", "Worksheet", description)
}

/// The program tells the two pages apart by `id`.
fn page(address: &str, id: &str, title: &str, description: &str) -> Page {
    let body = html! {
        main class="coursework" id="main" {
            h1 { (title) }
            (without_scripts())
            div id=(id) data-topics=(all_topics()) { p { (description) } }
        }
    };
    Page { runs: Some(Runs::Coursework), ..Page::new(address, title, description, body) }
}
