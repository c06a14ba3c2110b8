//! Runs the steps of a plan one after another, and sums them up. A failure stops no later step.

#![allow(clippy::disallowed_types, reason = "it tells how long each step took by the wall clock")]

use crate::Result;
use crate::plan::Plan;
use crate::project::Project;
use crate::steps::{self, Problem};
use crate::tally::Tally;
use std::time::Instant;

pub fn run(project: &Project, plan: &Plan) -> Result {
    let began = Instant::now();
    steps::need_browser(project, plan)
        .map_err(|why| format!("{why}\nNo test has run. `cargo test` needs no browser."))?;

    let mut skipped = Vec::new();
    let mut failed = Vec::new();
    let mut total = Tally::default();
    for step in &plan.steps {
        println!("\n== {} ({})", step.about, step.name);
        let began = Instant::now();
        let mut tally = Tally::default();
        match (step.run)(project, plan, &mut tally) {
            Ok(()) => println!("   passed in {} s", began.elapsed().as_secs()),
            Err(Problem::LacksOptionalTool(why)) if !plan.named.contains(&step.name) => {
                println!("   SKIPPED: {why}");
                skipped.push(step.name);
            }
            Err(Problem::LacksOptionalTool(why) | Problem::Failed(why)) => {
                println!("   FAILED after {} s: {why}", began.elapsed().as_secs());
                failed.push(step.name);
                // A lint or a compiler fails no test, but the last line must not say "0 failed".
                tally.failed = tally.failed.max(1);
            }
        }
        total.passed += tally.passed;
        total.failed += tally.failed;
    }

    let seconds = began.elapsed().as_secs();
    println!("\nAll of it took {} min {} s.", seconds / 60, seconds % 60);
    if !skipped.is_empty() {
        println!("Skipped: {}.", skipped.join(" "));
    }
    if plan.leaves_out_tests() {
        println!("Left out: tests that are marked slow, and most seeds of the random tests.");
        println!("To run them: scripts/test --all, or name a step, as in scripts/test native.");
    }
    let summary = format!("{} passed, {} failed", total.passed, total.failed);
    if !failed.is_empty() {
        let needs_draft =
            plan.is_on_draft() && failed.contains(&"e2e") && !failed.contains(&"draft");
        let first = if needs_draft { "draft " } else { "" };
        let failed = failed.join(" ");
        return Err(format!(
            "Failed: {failed}. To repeat: scripts/test {first}{failed}\n{summary}"
        ));
    }
    println!("{summary}");
    Ok(())
}
