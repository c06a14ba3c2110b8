//! The block `::: review`: a table of what customers get in two setups, and a link that computes it.

use super::blocks::Writer;
use super::document::Part;
use super::fields::{Fields, Value};
use super::mistake::Mistake;
use super::script::{self, Script};
use super::{Block, borrowed};
use scenario::challenge::Extras;
use scenario::compare::Difference;
use scenario::{Scenario, link};

/// A review as a text states it. The lessons' tests compute it again.
#[derive(Clone, Debug)]
pub struct Stated {
    /// The first setup, with its faults.
    pub scenario: Scenario,
    /// How the second differs.
    pub difference: Difference,
    /// The table of their medians, in Markdown.
    pub table: String,
}

pub(super) fn read(
    writer: &mut Writer<'_>,
    name: &str,
    offset: usize,
    parts: &[Part<'_>],
) -> Result<Block, Mistake> {
    let source = writer.source;
    let id = writer.id(name, offset, "review", "a review")?;
    let [head, table] = parts else {
        let says = "a review has two parts divided by a --- line: its head, and its table.";
        return Err(source.mistake(offset, says));
    };

    let mut fields = Fields::parse(source, head.text, head.offset, "a review")?;
    let (script, page) = run(writer, &fields.need("scenario", "\"cut-off\"")?)?;
    let with = fields.need("with", "{ r = 2 }")?.table("the other setup's params")?;
    let difference = match script::params(script.entry, with, &mut writer.mistakes)[..] {
        [(index, value)] => Difference::Param { index, value },
        [one, other] => Difference::Range([one.min(other), one.max(other)]),
        _ => return Err(fields.mistake("`with` sets one param, or both ends of a range.")),
    };
    fields.finish(&mut writer.mistakes);

    let scenario = script.play(script.seed())?;
    let link = link::encode_compared(&scenario, &Extras::default(), None, Some(difference))
        .map_err(|why| source.mistake(offset, why.to_string()))?;
    let html = writer.renderer.render(*table, &mut writer.mistakes);
    writer.shape.reviews.push(Stated { scenario, difference, table: table.text.trim().to_owned() });

    let place = if page.is_empty() { "" } else { " in the sandbox" };
    Ok(Block::Prose(format!(
        "<div id=\"review-{id}\">{html}<p><a href=\"{page}#s={link}\">Run this comparison{place}</a></p></div>\n"
    )))
}

/// The scenario of this name, and the address of the page that runs it, unless that is the text's own.
fn run(writer: &mut Writer<'_>, name: &Value<'_>) -> Result<(Script, String), Mistake> {
    let lent =
        writer.folder.map(|(root, slug)| borrowed::scripts(root, slug, &mut writer.mistakes));
    match lent.and_then(|mut lent| lent.remove(name.as_text()?)) {
        Some(script) => {
            let page = format!("./{}", borrowed::sandbox(script.topic()));
            Ok((script, page))
        }
        None => Ok((writer.scripts[&writer.script(name)?].clone(), String::new())),
    }
}
