//! What the text of one cell means.

use crate::format::builder::lowercase;
use crate::format::edn::Reader;
use crate::format::jepsen::json;
use crate::{Outcome, Value};

/// How programs and databases write that there is no value.
const NILS: [&str; 8] =
    ["nil", "null", "<nil>", "(nil)", "<null>", "(null)", "[null]", "optional.empty"];
/// Their other words for it, which a test may also store as text.
const BLANKS: [&str; 17] = [
    "",
    "-",
    "none",
    "<none>",
    "(none)",
    "na",
    "<na>",
    "n/a",
    "#n/a",
    "nan",
    "nat",
    "\\n",
    "undefined",
    "nothing",
    "missing",
    "nullptr",
    "nullopt",
];

fn is_among(words: &[&str], cell: &str) -> bool {
    !cell.starts_with(|sign: char| sign.is_ascii_digit())
        && words.iter().any(|word| word.eq_ignore_ascii_case(cell))
}

pub fn is_blank(cell: &str) -> bool {
    is_among(&BLANKS, cell) || is_among(&NILS, cell)
}

/// Quotes remain on a cell that has a space before them.
pub fn unquote(cell: &str) -> &str {
    cell.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(cell)
}

/// The outcome that a word names, with 0 as its time.
pub fn outcome(cell: &str) -> Option<Outcome> {
    match lowercase(cell).trim_start_matches(':') {
        "ok" | "success" | "succeeded" => Some(Outcome::Ok(0)),
        "fail" | "failed" | "failure" => Some(Outcome::Failed(0)),
        "info" | "unknown" | "timeout" => Some(Outcome::Unknown),
        _ => None,
    }
}

/// Whether a spreadsheet would take this text for a formula, apart from apostrophes before it.
fn is_formula(text: &str) -> bool {
    let text = text.trim_start_matches('\'').trim_start();
    text.starts_with(['=', '+', '-', '@']) && text.parse::<i64>().is_err()
}

/// The cell that [`name`] reads as this name. An apostrophe marks it as text.
pub fn of_name(name: &str) -> String {
    if is_formula(name) { format!("'{name}") } else { name.to_owned() }
}

/// The name of a process or a key. A data frame writes 1 as `1.0` if its column has a gap.
pub fn name(cell: &str) -> &str {
    if let Some(text) = cell.strip_prefix('\'').filter(|text| is_formula(text)) {
        return text;
    }
    let whole = cell.strip_suffix(".0").or_else(|| cell.strip_suffix(",0"));
    whole.filter(|whole| whole.parse::<i64>().is_ok()).unwrap_or(cell)
}

/// A number, a collection or string in JSON or EDN, or else the text as it stands.
pub fn value(cell: &str, decimal_mark: Option<char>) -> Value {
    if is_among(&NILS, cell) {
        return Value::Nil;
    }
    if let Some(number) = whole_number(cell, decimal_mark) {
        return Value::Int(number);
    }
    let edn = || {
        let mut reader = Reader::new(cell);
        reader.value().ok().filter(|_| reader.rest.is_empty())
    };
    let structured = match cell.as_bytes() {
        [b'[' | b'{', ..] => json::parse(cell).or_else(edn),
        [b'"' | b'(' | b':', ..] | [b'#', b'{', ..] => edn(),
        _ => None,
    };
    structured.unwrap_or_else(|| Value::Text(cell.to_owned()))
}

/// `1`, `1.0`, `1,0`, `1E+03`, or `1,000`. Three digits after a mark make a number only if the
/// table's decimal mark is known.
fn whole_number(cell: &str, decimal_mark: Option<char>) -> Option<i64> {
    let cell = cell.replace('−', "-");
    let is_grouping = |c: char| match c {
        '.' | ',' => decimal_mark.is_some_and(|mark| mark != c),
        _ => matches!(c, '\u{a0}' | '\u{202f}'),
    };
    if cell.contains(is_grouping) && cell.split(is_grouping).skip(1).all(|group| group.len() == 3) {
        return cell.replace(is_grouping, "").parse().ok();
    }
    let has_three = cell.split_once(['.', ',']).is_some_and(|(_, after)| after.len() == 3);
    // `12e3` is more likely an ID in hexadecimal, and `1.` a text.
    let is_text = cell.contains(['e', 'E']) && !cell.contains("E+") || cell.ends_with(['.', ',']);
    let is_number = !is_text && (decimal_mark.is_some() || !has_three);
    json::whole_number(&cell.replace(',', ".")).filter(|_| is_number)
}

/// Fails on a number such as `1.70001E+12`, whose last digits a spreadsheet has dropped.
pub fn require_all_digits(cell: &str) -> Result<(), String> {
    let dropped = || {
        let (digits, exponent) = cell.split_once("E+")?;
        let fraction = digits.split_once(['.', ',']).map_or("", |(_, fraction)| fraction);
        digits.replace(',', ".").parse::<f64>().ok()?;
        exponent.parse::<usize>().ok()?.checked_sub(fraction.len())
    };
    if dropped().is_some_and(|digits| digits > 3) {
        return Err(format!(
            "a spreadsheet has rounded “{cell}”, so different numbers may look alike. Format the \
             column as whole numbers, and save it again."
        ));
    }
    Ok(())
}
