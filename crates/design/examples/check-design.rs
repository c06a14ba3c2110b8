//! Checks designs that are written as a brief's `[solution]` is, and tells each failing run. Without a
//! file, it checks the brief's own start and solution.
//!
//! ```text
//! cargo run --example check-design old-price [design.toml…]
//! ```

// Empty in WebAssembly, for which the wasm tests build every package.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

use design::check::{Failure, NoPass, check};
use design::{Design, Spec, TOPIC, mistakes, source};
use presenter::controller::story::Story;
use scenario::link;
use std::error::Error;
use std::path::Path;

fn main() -> Result<(), Box<dyn Error>> {
    let mut arguments = std::env::args().skip(1);
    let id = format!("design-{}", arguments.next().unwrap_or_default());
    let briefs = source::read_all(Path::new("lessons")).map_err(|all| all.to_string())?;
    let brief = briefs.iter().find(|brief| brief.id == id);
    let brief = brief.ok_or("Name a folder of lessons/designs.")?;

    if arguments.len() == 0 {
        report("start", &brief.spec, &brief.start)?;
        report("solution", &brief.spec, &brief.solution)?;
    }
    for file in arguments {
        let written: Design = toml::from_str(&std::fs::read_to_string(&file)?)?;
        report(&file, &brief.spec, &brief.spec.open(&brief.spec.link(&written))?)?;
    }
    Ok(())
}

fn report(name: &str, spec: &Spec, design: &Design) -> Result<(), Box<dyn Error>> {
    println!("== {name}  #s={}", spec.link(design));
    if let Some(mistake) = mistakes(spec.system, design).first() {
        println!("Handler {}, step {}: {}", mistake.handler + 1, mistake.at + 1, mistake.says);
        return Ok(());
    }

    match check(spec, design, |_| {}) {
        Ok(pass) => println!("It passes, at {}.\n  {}", pass.round_trips, pass.bounds.join("\n  ")),
        Err(NoPass::Failed(failure)) => tell(&failure)?,
        Err(other) => println!("{other:?}"),
    }
    Ok(())
}

fn tell(failure: &Failure) -> Result<(), Box<dyn Error>> {
    println!("{}: {}", failure.phase.failure(), failure.says);
    for step in &failure.key_steps {
        println!("  * {}", step.says);
    }

    println!("The whole run:");
    let timeline = link::decode(&failure.run, std::slice::from_ref(&TOPIC))?.timeline()?;
    let story = Story::of_captions(&timeline, failure.fails_us, &design::captions(), design::owed)?;
    for line in story.lines {
        println!("  {} {}", line.say, line.means);
    }
    Ok(())
}
