//! A listing as HTML: its main part open, and the rest folded. `assets/copy.js` turns it back into text.

use super::{GIST, VARIABLES};
use crate::rules::{Line, Part, Premise, Pseudocode, Rule};
use crate::source::markdown::escape;
use engine::sim::capital;

/// A longer listing that names no main part opens on its first.
const UNFOLDED_LINES_MAX: usize = 30;

/// All that stands between a listing's title and its links. `paper` is the algorithm's source.
pub(super) fn body(code: &Pseudocode, paper: &str) -> String {
    let (main, others): (Vec<&Part>, Vec<&Part>) =
        code.rules.parts.iter().partition(|part| is_main(part, code));
    let titled = |title: &str| code.head.iter().find(|premise| premise.title == title);

    let gist = titled(GIST).into_iter().flat_map(|gist| &gist.lines);
    let mut sentences = Vec::from_iter(gist.map(|line| escape(&line.text)));
    if !others.is_empty() {
        sentences.push("The folded parts are needed too.".to_owned());
    }
    let gist = sentences.join(" ");

    let variables = titled(VARIABLES).map(|premise| lines(&premise.lines)).unwrap_or_default();
    let main = String::from_iter(main.iter().map(|main| part(main, false)));
    let others = String::from_iter(others.iter().map(|other| part(other, true)));

    let is_folded = |premise: &&Premise| ![GIST, VARIABLES].contains(&premise.title.as_str());
    let head = String::from_iter(code.head.iter().filter(is_folded).map(premise));
    let citation = escape(&code.citation(paper));
    format!(
        "<p class=\"pseudocode-gist\">{gist}</p>{variables}{main}{others}\
         <details class=\"rules-part\"><summary>Assumptions, state, and source</summary>\
         <dl class=\"rules-head\">{head}<dt>Source</dt><dd><p>After {citation}</p></dd></dl>\
         </details>"
    )
}

fn is_main(part: &Part, code: &Pseudocode) -> bool {
    // Without a title, there is nothing to fold it under.
    if part.title.is_empty() || code.main_parts.contains(&part.title) {
        return true;
    }

    let length: usize = code.rules.all().map(|rule| rule.lines.len()).sum();
    let is_first = code.rules.parts.first() == Some(part);
    let has_main = code.rules.parts.iter().any(|part| code.main_parts.contains(&part.title));
    !has_main && (is_first || length <= UNFOLDED_LINES_MAX)
}

fn premise(premise: &Premise) -> String {
    let text = if premise.is_code {
        lines(&premise.lines)
    } else {
        String::from_iter(premise.lines.iter().map(|line| format!("<p>{}</p>", escape(&line.text))))
    };
    format!("<dt>{}</dt><dd>{text}</dd>", premise.title)
}

fn part(part: &Part, is_folded: bool) -> String {
    let rules = String::from_iter(part.rules.iter().map(rule));
    if part.title.is_empty() {
        return format!("<div class=\"rules-part\">{rules}</div>");
    }

    let open = if is_folded { "" } else { " open" };
    let title = escape(&part.title);
    format!("<details class=\"rules-part\"{open}><summary>{title}</summary>{rules}</details>")
}

fn rule(rule: &Rule) -> String {
    let name = escape(&rule.name);
    format!(
        "<div class=\"rule\" data-rule=\"{name}\"><p class=\"rule-name\">{} <small>{}</small></p>{}</div>",
        capital(&name),
        escape(&rule.place),
        lines(&rule.lines),
    )
}

fn lines(lines: &[Line]) -> String {
    let span = |line: &Line| {
        format!("<span data-indent=\"{}\">{}\n</span>", line.indent(), escape(&line.text))
    };
    format!("<pre class=\"rule-says\">{}</pre>", String::from_iter(lines.iter().map(span)))
}
