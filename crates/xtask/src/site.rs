//! Builds and serves the site. Trunk copies the assets and builds the home page's small program.
//! Its hooks come back here, to [`compile`] beside that and to [`write_pages`] after it, so a plain
//! `trunk build` makes the whole site too.

use crate::process::{Run, not_started, with_progress};
use crate::project::{Project, variable};
use crate::{Result, files, tools};

/// Leaves a complete site in `dist/` or nothing, never a stale one. A `draft` lists its lessons, or
/// none for all of them.
pub fn build(project: &Project, draft: Option<&[String]>) -> Result {
    let lessons = project.root.join("lessons");
    if let Some(unknown) = draft.into_iter().flatten().find(|name| !lessons.join(name).is_dir()) {
        return Err(format!("There is no lesson '{unknown}' in lessons/."));
    }
    let is_release = draft.is_none() && !is_draft();
    tools::need_node(project)?;
    tools::need_wasm_target(project)?;
    tools::need_trunk(project)?;
    tools::need_wasm_bindgen(project)?;
    tools::need_esbuild(project)?;
    if is_release {
        tools::need_wasm_opt(project)?;
    }

    let mut trunk = project.line("trunk --log warn --skip-version-check build");
    // Trunk rejects NO_COLOR=1. Several builds write at once, and their bars would overwrite each other.
    trunk.env_remove("NO_COLOR").env("CARGO_TERM_PROGRESS_WHEN", "never");
    if is_release {
        trunk.arg("--release");
    } else {
        trunk.args(["--release=false", "--cargo-profile", "draft"]).env("FAULTLINE_DRAFT", "true");
    }
    if let Some(lessons) = draft {
        trunk.env("FAULTLINE_LESSONS", lessons.join(" "));
    }
    files::remove(&project.root.join("dist"))?;
    with_progress("Building the site into dist/", || trunk.run())
}

/// Compiles the page writer and the site's program side by side: each has minutes on one core.
pub fn compile(project: &Project) -> Result {
    std::thread::scope(|scope| {
        let program = scope.spawn(|| compile_program(project));
        // With a test among the targets, Cargo picks the features that the native tests need, and
        // they reuse this build.
        project.line("cargo build --locked --workspace --bin pages --test run").run()?;
        program.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })
}

pub fn compile_program(project: &Project) -> Result {
    let mut cargo =
        project.line("cargo rustc --locked --target wasm32-unknown-unknown --bin program");
    if is_draft() {
        cargo.args(["--profile", "draft"]);
    } else {
        cargo.arg("--release");
    }
    // The page writer splits the program along its relocations.
    cargo.args(["--", "-Clink-arg=--emit-relocs"]).run()
}

pub fn write_pages(project: &Project) -> Result {
    println!("Splitting the program, and writing the pages.");
    project.command(project.compiled("debug", "pages")).run()
}

pub fn serve(project: &Project) -> Result {
    let mut server = project.line("node scripts/serve.mjs");
    // The server takes this process's place, so that a signal to it stops the server.
    #[cfg(unix)]
    let error = std::os::unix::process::CommandExt::exec(&mut server);
    #[cfg(not(unix))]
    let error = match server.status() {
        Ok(status) => std::process::exit(status.code().unwrap_or(1)),
        Err(error) => error,
    };
    Err(not_started(&server, &error))
}

fn is_draft() -> bool {
    variable("FAULTLINE_DRAFT").is_some()
}
