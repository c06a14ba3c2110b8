//! Runs the steps of a plan one after another, and sums them up. A failure stops no later step.

#![allow(clippy::disallowed_types, reason = "it tells how long each step took by the wall clock")]

use crate::Result;
use crate::plan::Plan;
use crate::project::Project;
use crate::steps::Problem;
use std::time::Instant;

pub fn run(project: &Project, plan: &Plan) -> Result {
    let began = Instant::now();
    let mut skipped = Vec::new();
    let mut failed = Vec::new();
    for step in &plan.steps {
        println!("\n== {} ({})", step.about, step.name);
        let began = Instant::now();
        match (step.run)(project, plan) {
            Ok(()) => println!("   passed in {} s", began.elapsed().as_secs()),
            Err(Problem::LacksOptionalTool(why)) if !plan.named.contains(&step.name) => {
                println!("   SKIPPED: {why}");
                skipped.push(step.name);
            }
            Err(Problem::LacksOptionalTool(why) | Problem::Failed(why)) => {
                println!("   FAILED after {} s: {why}", began.elapsed().as_secs());
                failed.push(step.name);
            }
        }
    }

    let seconds = began.elapsed().as_secs();
    println!("\nAll of it took {} min {} s.", seconds / 60, seconds % 60);
    if !skipped.is_empty() {
        println!("Skipped: {}.", skipped.join(" "));
    }
    let passed = plan.steps.len() - skipped.len() - failed.len();
    println!("{passed} passed, {} failed", failed.len());
    if failed.is_empty() {
        return Ok(());
    }
    Err(format!("Failed: {0}. To repeat: scripts/test {0}", failed.join(" ")))
}
