//! The list beside the finished architecture: what was chosen at each step. It has every option,
//! and shows ours until `assets/capstone.js` shows the reader's.

use super::blocks::Writer;
use super::markdown::escape;
use super::mistake::unknown;
use super::tradeoff::Verdict;

/// The list as HTML. `parts` are the names in the drawing. The error is a sentence.
pub(super) fn list(writer: &Writer<'_>, parts: &[String]) -> Result<String, String> {
    let mut items = String::new();
    for demo in &writer.demos {
        let tradeoff = writer.shape.tradeoffs.get(&demo.id);
        let Some(tradeoff) = tradeoff.filter(|tradeoff| tradeoff.is_step()) else { continue };

        let id = &demo.id;
        items +=
            &format!("<li data-step=\"{id}\"><a href=\"#choice-{id}\">{}</a>", escape(&demo.title));
        for (setting, verdict) in demo.settings.iter().zip(&tradeoff.verdicts) {
            if let Some((name, _)) = verdict.draws.iter().find(|(name, _)| !parts.contains(name)) {
                return Err(unknown("part of the architecture", name, parts));
            }
            items += &option(&setting.name, verdict);
        }
        items += "</li>";
    }
    Ok(format!(
        "<div class=\"choices-made\"><p role=\"status\">These are our choices.</p><ul>{items}</ul></div>"
    ))
}

fn option(name: &str, verdict: &Verdict) -> String {
    let shown = if verdict.is_ours { "data-ours" } else { "hidden" };
    let mut html = format!("<p {shown}><b>{}</b>", escape(name));
    if let Some(misses) = &verdict.misses {
        html += &format!(" <span class=\"misses\">{misses}</span>");
    }
    for (part, line) in &verdict.draws {
        html += &format!("<data value=\"{}\" data-line=\"{}\"></data>", escape(part), escape(line));
    }
    html + "</p>"
}
