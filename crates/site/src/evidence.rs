//! The Evidence section of a lesson's page.

use faultline::lessons::source::evidence::{Evidence, Finding, RECORD};
use faultline::lessons::source::markdown::escape;
use faultline::lessons::source::{Block, Lesson};
use std::fmt::Write as _;
use std::path::Path;

/// What the lesson's claims rest on: what it leaves out, what was measured, tried and searched, and
/// the command that does it again. `root` is the folder of the lessons.
pub fn html(root: &Path, lesson: &Lesson) -> Result<String, String> {
    let slug = &lesson.data.slug;
    let mut html = format!(
        "<p>The {} runs on this page are not recordings. Each is a seed and a list of inputs, so it plays out the same way everywhere, \
         and a test replays them all. If a run's timing was adjusted, its note says so.</p>",
        lesson.scenarios.len()
    );
    let simplifications =
        lesson.blocks.iter().filter(|block| matches!(block, Block::Simplification(_))).count();
    if simplifications > 0 {
        let links: Vec<String> = (1..=simplifications)
            .map(|number| format!("<a href=\"#simplification-{number}\">{number}</a>"))
            .collect();
        let _ =
            write!(html, "<p>Simplifications are marked in the text: {}.</p>", links.join(", "));
    }
    let figures = lesson.figures.iter().map(|figure| {
        let runs = match &figure.seeds {
            Some(seeds) => format!(
                "{} runs, seeds {} to {}",
                seeds.clone().count(),
                seeds.start(),
                seeds.end()
            ),
            None => "one run".to_owned(),
        };
        let title = lesson.scripts.get(&figure.scenario).map_or("", |script| script.title.as_str());
        [figure.said(), figure.says.clone(), format!("{title}, {runs}")]
    });
    table(
        &mut html,
        "Numbers measured",
        ["Number", "What it is", "Measured in"],
        figures.collect(),
        &format!("cargo run --bin pages measure {slug}"),
    );
    let evidence = match Evidence::recorded(root, lesson).map_err(|wrong| wrong.to_string())? {
        Some(evidence) => evidence,
        None if crate::programs::is_draft() => {
            return Ok(html + "<p>A draft skips the random schedules and searches.</p>");
        }
        None => {
            eprintln!("Running the trials and searches of {slug}. To record them: {RECORD}");
            Evidence::find(lesson)?
        }
    };
    let rows = |findings: Vec<Finding>| {
        findings.into_iter().map(|one| [one.about, one.bounds, one.outcome]).collect()
    };
    table(
        &mut html,
        "Random fault schedules tried",
        ["Claim", "Schedules", "Outcome"],
        rows(evidence.trials),
        "cargo test --test lessons every_trial",
    );
    table(
        &mut html,
        "Runs searched",
        ["Experiment", "What could happen", "Verdict"],
        rows(evidence.searches),
        &format!("cargo run --bin pages search {slug}"),
    );
    Ok(html)
}

/// A table of evidence behind its heading, with the command that repeats it; nothing of nothing.
fn table(html: &mut String, title: &str, heads: [&str; 3], rows: Vec<[String; 3]>, command: &str) {
    if rows.is_empty() {
        return;
    }
    let heads: String = heads.iter().map(|head| format!("<th scope=\"col\">{head}</th>")).collect();
    let rows: String = rows
        .iter()
        .map(|row| {
            format!(
                "<tr>{}</tr>",
                row.iter().map(|cell| format!("<td>{}</td>", escape(cell))).collect::<String>()
            )
        })
        .collect();
    let _ = writeln!(
        html,
        "<details class=\"aside\"><summary class=\"aside-title\">{title}</summary><p>Repeat it with <code>{command}</code>; a test does so on every \
         change.</p><div class=\"table-wrap\" tabindex=\"0\" role=\"region\" aria-label=\"{title}\"><table><thead><tr>{heads}</tr></thead>\
         <tbody>{rows}</tbody></table></div></details>"
    );
}
