//! `pages stress`: sets the adversary on a lesson's algorithms, and prints what it finds.

use clap::Args;
use faultline::lessons::source::stress::{Effort, stress};
use faultline::lessons::{path, source};
use faultline::topics;
use rayon::prelude::*;
use std::fmt::Write as _;
use std::path::Path;

const RUNS: u64 = 2_000;
/// Unless `--events` is given, an algorithm gets this many events for each run asked for.
const EVENTS_PER_RUN: u64 = 5_000;

/// What the command line asks for.
#[derive(Args)]
pub struct Request {
    /// The lesson's folder, or `all`
    lesson: String,
    /// Runs for each algorithm
    #[arg(default_value_t = RUNS, value_parser = number)]
    runs: u64,
    /// Only this algorithm of the lesson
    #[arg(long, value_name = "ID")]
    algorithm: Option<String>,
    /// The same seed gives the same runs
    #[arg(long, value_name = "NUMBER", default_value_t = 1, value_parser = number)]
    seed: u64,
    /// Stop an algorithm after this many events [default: 5000 times the runs]
    #[arg(long, value_name = "NUMBER", value_parser = number)]
    events: Option<u64>,
    /// Write findings to this folder instead of printing them
    #[arg(long, value_name = "FOLDER", allow_hyphen_values = true)]
    out: Option<String>,
}

impl Request {
    fn effort(&self) -> Effort {
        let events = self.events.unwrap_or(self.runs.saturating_mul(EVENTS_PER_RUN));
        Effort { seed: self.seed, runs: self.runs, events }
    }
}

/// A whole number, which may be written as `20_000`.
fn number(word: &str) -> Result<u64, String> {
    let number = word.replace('_', "").parse();
    number.map_err(|_| format!("\u{201c}{word}\u{201d} is not a whole number."))
}

/// Runs the command in the repository at `root`. It fails if a promise does.
pub fn command(root: &Path, request: &Request) -> Result<(), String> {
    if request.runs == 0 || request.events == Some(0) {
        return Err("Without a run, nothing is tried. Ask for at least one.".to_owned());
    }
    let mut jobs = Vec::new();
    let asked = path::stop_in(&request.lesson).map(|stop| stop.number);
    for stop in path::owners().filter(|stop| request.lesson == "all" || asked == Some(stop.number))
    {
        let entries = topics::topic(stop.number).map_or(&[][..], |topic| topic.algorithms);
        jobs.extend(entries.iter().map(|entry| (stop.slug, entry)));
    }
    if jobs.is_empty() {
        let known: Vec<&str> = path::owners().map(|stop| stop.slug).collect();
        return Err(unknown("lesson", &request.lesson, &known));
    }
    if let Some(id) = request.algorithm.as_deref() {
        let known: Vec<&str> = jobs.iter().map(|(_, entry)| entry.id).collect();
        jobs.retain(|(_, entry)| entry.id == id);
        if jobs.is_empty() {
            return Err(unknown("algorithm", id, &known));
        }
    }
    let failed: Result<Vec<Vec<String>>, String> =
        jobs.into_par_iter().map(|(slug, entry)| one(root, slug, entry, request)).collect();
    let failed = failed?.concat();
    if failed.is_empty() { Ok(()) } else { Err(format!("Failed: {}.", failed.join(", "))) }
}

fn unknown(what: &str, name: &str, known: &[&str]) -> String {
    format!("There is no {what} \u{201c}{name}\u{201d}. Known: {}.", known.join(", "))
}

/// Stresses one algorithm, prints its report, and returns what failed.
fn one(
    root: &Path,
    slug: &str,
    entry: &'static topics::Entry,
    request: &Request,
) -> Result<Vec<String>, String> {
    let (scripts, _) = source::read_scripts(&root.join("lessons"), slug)
        .map_err(|mistakes| mistakes.to_string())?;
    let stressed = stress(root, slug, entry, &scripts, request.effort())?;
    let mut text = format!("{slug} {stressed}");
    for (number, finding) in (1..).zip(stressed.findings()) {
        let name = format!("{}-{}-{number}.toml", entry.id, finding.promise);
        let _ = match &request.out {
            Some(folder) => {
                let path = Path::new(folder).join(slug).join(name);
                crate::write(&path, &finding.file)?;
                writeln!(text, "  wrote {}", path.display())
            }
            None => writeln!(text, "\n# lessons/{slug}/scenarios/{name}\n{}", finding.file),
        };
    }
    print!("{text}");
    Ok(stressed.failed().iter().map(|promise| format!("{} {promise}", entry.id)).collect())
}
