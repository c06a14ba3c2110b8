//! Compiles the page writer and the site's programs. Two runs of Cargo share the terminal, so their
//! progress is passed on as it comes, and their diagnostics when they have ended.

use crate::process::{failed, not_started};
use crate::project::Project;
use crate::{Result, jobs};
use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// Compiles natively and for the browser side by side, except in a draft, where Cargo lets one wait
/// for the other and they share their macros. Both would find most mistakes, so only one of them is
/// reported.
pub fn all(project: &Project, is_draft: bool) -> Result {
    let natively = || run(&mut project.line("cargo build --locked --profile draft --bin pages"));
    // Side by side, each Cargo would start as many compilers as the limit allows.
    if jobs::chosen().is_some() {
        return natively().and_then(|()| programs(project, is_draft));
    }

    std::thread::scope(|scope| {
        let for_browser = scope.spawn(|| programs(project, is_draft));
        natively()?;
        for_browser.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })
}

/// Trunk would compile the small program too, but only after the page writer.
fn programs(project: &Project, is_draft: bool) -> Result {
    let mut cargo = project
        .line("cargo build --locked --target wasm32-unknown-unknown --bin program --bin marks");
    run(cargo.args(["--profile", if is_draft { "draft" } else { "release" }]))
}

/// The one page writer of all sites. Optimizing it would take longer than it runs.
pub fn page_writer(project: &Project) -> PathBuf {
    project.compiled("draft", "pages")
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
