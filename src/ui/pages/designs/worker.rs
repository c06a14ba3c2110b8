//! The check in a worker, for a reader and for a teacher: the page's side and the worker's side.

use super::studio::News;
use crate::class::{Mark, Outcome};
use crate::scenario::words::count;
use crate::ui::browser::worker::{self, Job, packed, unpacked};
use design::check::{NoPass, check};
use design::{Design, Spec, mistakes};
use wasm_bindgen::JsValue;
use yew::Callback;

/// The key of what a worker is to check.
pub const CHECK: &str = "check-design";

/// Starts a check, which ends when the result is dropped. The error is a sentence.
pub fn start(spec: &Spec, design: &Design, tell: &Callback<News>) -> Result<Job, String> {
    let hear = tell.reform(|data: Option<JsValue>| {
        data.as_ref().and_then(unpacked).unwrap_or_else(|| {
            let why = data.and_then(|data| data.as_string());
            let why = why.as_deref().unwrap_or("it stopped");
            News::Verdict(Err(NoPass::Undecided(format!("Its worker failed: {why}."))))
        })
    });
    Job::spawn(&[(CHECK, packed(&(spec, design)))], hear)
}

pub fn work() {
    let Some((spec, design)) = worker::given(CHECK).as_ref().and_then(unpacked) else { return };
    let verdict = check(&spec, &design, |phase| worker::post(&packed(&News::Phase(phase))));
    worker::post(&packed(&News::Verdict(verdict)));
}

/// The grade for the design in a link. `spec` is the brief's, as the teacher's catalog has it, and
/// `revision` that of the check in the student's browser.
pub fn grade(spec: &[u8], link: &str, revision: Option<u32>) -> Mark {
    let Ok(spec) = postcard::from_bytes::<Spec>(spec) else {
        return Outcome::NeedsLook.because("The brief can't be read. Reload this page.");
    };
    let design = match spec.open(link) {
        Ok(design) => design,
        Err(why) => return Outcome::NeedsLook.because(why),
    };
    if let Some(mistake) = mistakes(spec.system, &design).first() {
        return Outcome::Failed.because(format!("Step {}: {}", mistake.at + 1, mistake.says));
    }

    match check(&spec, &design, |_| {}) {
        Ok(pass) => {
            let price = count(pass.round_trips, "round trip");
            Outcome::Credit.because(format!("The design was checked, and passes with {price}."))
        }
        Err(NoPass::Failed(failure)) if failure.revision > revision.unwrap_or(0) => {
            Outcome::NeedsLook.because(format!(
                "The design passes the check that the student had, and fails only a rule that was added later. {}",
                NoPass::Failed(failure).sentences()
            ))
        }
        Err(why @ NoPass::Failed(_)) => Outcome::Failed.because(why.sentences()),
        Err(why) => Outcome::NeedsLook.because(why.sentences()),
    }
}
