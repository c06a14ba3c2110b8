//! The address that opens a verdict in the judge's page.

use crate::Status;
use crate::convert::{SEQUENCED, violated_anyway};
use crate::promise::Promise;
use judge::format::{self, Format, Reading};
use judge::{Budget, OwnOrder, Verdict};

/// Of a longer history, a link holds only the violation, if that stands on its own.
const WHOLE_OPERATIONS_MAX: usize = 500;
/// Chromium takes 2 MB, and Firefox 1 MB, but a line of a log should stay well below either.
const TEXT_BYTES_MAX: usize = 200_000;

/// The error is a sentence.
pub fn address(
    site: &str,
    reading: &Reading,
    own: &OwnOrder,
    promise: Promise,
    verdict: &Verdict,
) -> Result<String, String> {
    // A link has only intervals, so it gets those under which the page finds the same verdict.
    let history = &reading.parsed.history;
    let sequenced = own.sequenced(history).filter(|_| !matches!(verdict, Verdict::Satisfied(_)));
    let whole = sequenced.as_ref().unwrap_or(history);
    let model = if let Promise::Model(model) = promise { Some(model) } else { None };
    let excerpt = match (model, verdict) {
        (Some(model), Verdict::Violated(found))
            if whole.operations.len() > WHOLE_OPERATIONS_MAX =>
        {
            Some(whole.excerpt(&found.operations)).filter(|excerpt| {
                let again = model.check(excerpt, &mut Budget::default());
                matches!(again, Verdict::Violated(again) if again.anomaly == found.anomaly)
            })
        }
        _ => None,
    };
    let history = excerpt.as_ref().unwrap_or(whole);
    let mut terms = reading.terms.clone();
    if let Promise::Workload(workload) = promise {
        terms.workload = Some(workload);
    }
    if sequenced.is_some() {
        terms.suspect(SEQUENCED);
    }
    let is_violated = Status::of(verdict) == Status::Violated;
    let mut violated = if is_violated {
        violated_anyway(&reading.parsed.history, &terms, own)
    } else {
        Vec::new()
    };
    violated.extend(Some(promise.name()).filter(|name| is_violated && !violated.contains(name)));
    let text = format::export(history, &terms, &violated, Format::Faultline).text;
    let page = format!("{}/judge/", site.trim_end_matches('/').trim_end_matches("/judge"));
    if text.len() > TEXT_BYTES_MAX {
        return Err(format!("This history is too long for a link. Drop the file on {page}"));
    }
    Ok(page + &judge::link::encode(&text, model))
}
