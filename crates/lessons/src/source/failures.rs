//! The table of failures beside an architecture. Each row names the parts of the drawing that fail
//! and those that carry on, which `assets/capstone.js` marks.

use super::blocks::Writer;
use super::fields::{Fields, Value};
use super::markdown::{escape, slug};
use super::mistake::{Mistake, unknown};
use super::{borrowed, demo, frame};
use crate::frame::Frame;
use crate::outage::PLAY;
use crate::views::Views;
use crate::{LessonData, ScenarioData};
use engine::sim::DisplayNames;

const HEAD: &str = "<thead><tr><th scope=\"col\">What fails</th>\
    <th scope=\"col\">What our design does</th><th scope=\"col\">What the user sees</th></tr></thead>";

/// A row's run, which the sandbox of its topic plays up to the failure.
#[derive(Clone, Debug)]
pub struct Loan {
    /// The number of that topic.
    pub topic: u8,
    run: ScenarioData,
    names: DisplayNames,
    /// Where it stops, and what is said there.
    pub frame: Frame,
}

impl Loan {
    /// Adds the run to a page of the sandbox.
    pub fn lend(&self, data: &mut LessonData, views: &mut Views) {
        data.scenarios.push(self.run.clone());
        views.names.push((self.run.id.clone(), self.names));
        views.frames.push(self.frame.clone());
    }
}

/// The table as HTML. `parts` are the names in the drawing.
pub(super) fn table(
    writer: &mut Writer<'_>,
    failures: Vec<Fields<'_>>,
    parts: &[String],
) -> Result<String, Mistake> {
    let mut rows = String::new();
    for failure in failures {
        rows += &row(writer, failure, parts)?;
    }
    Ok(format!("<table>{HEAD}<tbody>{rows}</tbody></table>"))
}

fn row(
    writer: &mut Writer<'_>,
    mut fields: Fields<'_>,
    parts: &[String],
) -> Result<String, Mistake> {
    let what = fields.need_text("what", "\"A machine dies\"")?;
    let system = escape(&fields.need_text("system", "\"Two replicas remain.\"")?);
    let user = escape(&fields.need_text("user", "\"A slower request\"")?);
    let failed = names(fields.need("failed", "[\"replica-a\"]")?, parts)?;
    let carry_on = names(fields.need("carry_on", "[\"replica-b\"]")?, parts)?;
    let run = fields.take("scenario").map(|scenario| link(writer, &what, &scenario, &mut fields));
    let run = run.transpose()?;
    let what = escape(&what);

    fields.finish(&mut writer.mistakes);
    Ok(format!(
        "<tr data-failed=\"{failed}\" data-carry-on=\"{carry_on}\">\
         <th scope=\"row\"><button type=\"button\" aria-pressed=\"false\">{what}</button></th>\
         <td>{system}{}</td><td>{user}</td></tr>",
        run.unwrap_or_default()
    ))
}

/// Names of parts, with spaces between.
fn names(list: Value<'_>, parts: &[String]) -> Result<String, Mistake> {
    let mut names = Vec::new();
    for item in list.list("a list of names")? {
        let name = item.as_text().unwrap_or_default();
        if !parts.iter().any(|part| part == name) {
            return Err(item.mistake(unknown("part of the architecture", name, parts)));
        }
        names.push(escape(name));
    }
    Ok(names.join(" "))
}

/// It opens the run in the sandbox, and so leaves the reader's choices as they are.
fn link(
    writer: &mut Writer<'_>,
    what: &str,
    scenario: &Value<'_>,
    fields: &mut Fields<'_>,
) -> Result<String, Mistake> {
    let run = demo::run(writer, scenario)?;
    let script = &writer.scripts[&run.id];
    let id = format!("design-{}", slug(what));
    let frame = Frame { scenario: id.clone(), ..frame::read(&id, script, fields)? };
    let html =
        format!(" <a href=\"./{}{PLAY}{id}\">Open the run</a>", borrowed::sandbox(run.topic));

    let data = ScenarioData { id, title: what.to_owned(), note: run.note, link: run.link };
    writer.shape.loans.push(Loan { topic: run.topic, run: data, names: script.names(), frame });
    Ok(html)
}
