//! The judge's page: the first picture of the history panel, and `lessons/judge.md` below it.
//!
//! What the text says of each format, model, and anomaly comes from the package that implements it.

use crate::SITE;
use crate::template::Page;
use faultline::lessons::source::document::Part;
use faultline::lessons::source::folders;
use faultline::lessons::source::markdown::{Names, Renderer};
use faultline::lessons::source::mistake::{self, Mistakes, Source};
use faultline::ui::history::examples::{EXAMPLES, PREFIX};
use faultline::ui::prerender;
use judge::format::{BYTES_MAX, Format};
use judge::{Anomaly, Model};
use std::path::Path;

/// Its file, relative to the site's root.
pub const FILE: &str = "judge/index.html";

/// The page, from the repository at `root`.
pub fn page(root: &Path) -> Result<Page, String> {
    let panel = prerender::of_judge().ok_or("The judge's first picture cannot be drawn.")?;
    let prose =
        prose(root).map_err(|mistakes| format!("The judge's text has mistakes:\n{mistakes}"))?;
    Ok(Page {
        file: FILE.to_owned(),
        title: format!("Judge a history: linearizability and isolation checker · {SITE}"),
        description:
            "Drop a Jepsen, Knossos, Porcupine, or Maelstrom history. See which consistency \
                      models and isolation levels it satisfies, and why. It runs in your browser."
                .to_owned(),
        indexed: true,
        body: format!(
            "<main class=\"judge\" id=\"main\"><header class=\"judge-head\"><h1>Judge a history</h1>\
             <p>Drop or paste a Jepsen history anywhere on this page, or use <a href=\"#formats\">another format</a>. \
             Nothing leaves your browser.</p><noscript><p>Checking your own history needs JavaScript.</p></noscript></header>\n\
             <section class=\"judge-panel\" id=\"judge\" aria-label=\"History checker\" data-still>{panel}</section>\n\
             <article class=\"prose\">{prose}</article></main>"
        ),
        data: None,
        runs: None,
    })
}

fn prose(root: &Path) -> Result<String, Mistakes> {
    let lessons = root.join("lessons");
    let (file, text) = mistake::read(root, &lessons.join("judge.md"))
        .map_err(|mistake| Mistakes(vec![mistake]))?;
    let text = text
        .replace("{{formats}}", &formats())
        .replace("{{consistency}}", &models(Model::CONSISTENCY))
        .replace("{{isolation}}", &models(Model::ISOLATION))
        .replace("{{anomalies}}", &anomalies())
        .replace("{{megabytes}}", &(BYTES_MAX >> 20).to_string());
    let names = Names { lessons: folders(&lessons)?, ..Names::default() };
    let mut renderer = Renderer::new(Source { file: &file, text: &text }, &names);
    for example in EXAMPLES {
        renderer.claim(format!("{PREFIX}{}", example.name).trim_start_matches('#'));
    }
    let mut mistakes = Mistakes::default();
    let html = renderer.render(Part { text: &text, offset: 0 }, &mut mistakes);
    renderer.finish(&mut mistakes);
    // The renderer links to a lesson as if from another lesson.
    if mistakes.0.is_empty() {
        Ok(html.replace("href=\"../", "href=\"./lessons/"))
    } else {
        Err(mistakes)
    }
}

fn formats() -> String {
    let section = |format: &Format| {
        format!(
            "### {}\n\n{}\n\n```\n{}```\n\n",
            format.label(),
            format.description(),
            format.example()
        )
    };
    Format::ALL.iter().map(section).collect()
}

fn models(models: &[Model]) -> String {
    let mut table = "| name | promise | definition |\n| --- | --- | --- |\n".to_owned();
    for model in models {
        let example = EXAMPLES.iter().find(|example| example.model == *model);
        let link = example.map(|one| format!(" See: [{}]({PREFIX}{}).", one.title, one.name));
        let promise = model.promise().to_owned() + &link.unwrap_or_default();
        table += &format!("| {} | {promise} | {} |\n", model.label(), model.definition());
    }
    table
}

fn anomalies() -> String {
    let row =
        |one: &Anomaly| format!("| {} | {} | {} |\n", one.label(), one.name(), one.definition());
    let rows: String = Anomaly::ALL.iter().map(row).collect();
    format!("| anomaly | reported as | what happens |\n| --- | --- | --- |\n{rows}")
}
