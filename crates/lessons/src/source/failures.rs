//! The table of failures beside an architecture. Each row names the parts of the drawing that fail
//! and those that carry on, which `assets/capstone.js` marks.

use super::blocks::Writer;
use super::fields::{Fields, Value};
use super::markdown::escape;
use super::mistake::{Mistake, unknown};
use super::{borrowed, demo};

const HEAD: &str = "<thead><tr><th scope=\"col\">What fails</th>\
    <th scope=\"col\">What our design does</th><th scope=\"col\">What the user sees</th></tr></thead>";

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
    let what = escape(&fields.need_text("what", "\"A machine dies\"")?);
    let system = escape(&fields.need_text("system", "\"Two replicas remain.\"")?);
    let user = escape(&fields.need_text("user", "\"A slower request\"")?);
    let failed = names(fields.need("failed", "[\"replica-a\"]")?, parts)?;
    let carry_on = names(fields.need("carry_on", "[\"replica-b\"]")?, parts)?;
    let run = fields.take("scenario").map(|scenario| link(writer, &scenario)).transpose()?;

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
fn link(writer: &mut Writer<'_>, scenario: &Value<'_>) -> Result<String, Mistake> {
    let run = demo::run(writer, scenario)?;
    let sandbox = borrowed::sandbox(run.topic);
    Ok(format!(" <a href=\"./{sandbox}#s={}\">Open the run</a>", run.link))
}
