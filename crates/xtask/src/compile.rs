//! Compiles the page writer and the site's programs. Two runs of Cargo share the terminal, so their
//! progress is passed on as it comes, and their diagnostics when they have ended.

use crate::Result;
use crate::process::{failed, not_started};
use crate::project::Project;
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

/// Compiles natively and for the browser side by side: each takes minutes on one core. Both would
/// find most mistakes, so only one of them is reported.
pub fn all(project: &Project, is_draft: bool) -> Result {
    std::thread::scope(|scope| {
        let for_browser = scope.spawn(|| {
            program(project, is_draft)?;
            // Trunk would compile this too, but only after the page writer.
            run(&mut for_wasm(project, "build --bin marks", is_draft))
        });
        run(&mut project.line("cargo build --locked --bin pages"))?;
        for_browser.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })
}

pub fn program(project: &Project, is_draft: bool) -> Result {
    // The page writer splits the program along its relocations.
    run(for_wasm(project, "rustc --bin program", is_draft).args(["--", "-Clink-arg=--emit-relocs"]))
}

fn for_wasm(project: &Project, words: &str, is_draft: bool) -> Command {
    let mut cargo =
        project.line(&format!("cargo {words} --locked --target wasm32-unknown-unknown"));
    cargo.args(["--profile", if is_draft { "draft" } else { "release" }]);
    cargo
}

fn run(cargo: &mut Command) -> Result {
    cargo.env("CARGO_TERM_COLOR", "never").stdin(Stdio::null()).stderr(Stdio::piped());
    let mut child = cargo.spawn().map_err(|error| not_started(cargo, &error))?;
    let output = child.stderr.take().ok_or("Cargo's output cannot be read.")?;
    let diagnostics = diagnostics(BufReader::new(output), |progress| eprintln!("{progress}"));

    let status = child.wait().map_err(|error| not_started(cargo, &error))?;
    if !status.success() {
        return Err(format!("{diagnostics}{}.", failed(cargo, status)));
    }
    eprint!("{diagnostics}");
    Ok(())
}

/// Cargo's warnings and errors, without its progress and its remarks about locks.
fn diagnostics(output: impl BufRead, mut show_progress: impl FnMut(&str)) -> String {
    let mut diagnostics = String::new();
    for line in output.lines().map_while(std::io::Result::ok) {
        match line.split_whitespace().next() {
            Some("Blocking" | "Downloaded" | "Finished") => {}
            Some("Compiling" | "Downloading" | "Updating") => show_progress(&line),
            _ => diagnostics.extend([&line, "\n"]),
        }
    }
    diagnostics
}

#[cfg(test)]
mod tests {
    #[test]
    fn progress_is_shown_errors_are_kept_and_locks_are_left_out() {
        let error = "error: expected `;`\n --> src/main.rs:3:1\n\n";
        let output = format!("    Blocking waiting for file lock\n   Compiling engine\n{error}");
        let mut progress = String::new();

        assert_eq!(super::diagnostics(output.as_bytes(), |line| progress.push_str(line)), error);
        assert_eq!(progress, "   Compiling engine");
    }
}
