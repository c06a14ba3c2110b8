//! Builds and serves the site. Trunk copies the assets and builds the home page's small program.
//! Its hooks come back here, to [`prepare`] before that and to [`write_pages`] after it, so a plain
//! `trunk build` makes the whole site too.

use crate::process::{Run, hand_over, with_progress};
use crate::project::{Project, variable};
use crate::{Result, compile, files, tools};
use std::process::Command;

const TRUNK: &str = "trunk --log warn --skip-version-check build";
const TRUNK_DRAFT: [&str; 3] = ["--release=false", "--cargo-profile", "draft"];
/// Set for a draft, which is larger and builds faster.
const DRAFT: &str = "FAULTLINE_DRAFT";
/// Tells the hooks that `scripts/dev` has installed the tools, and runs the page writer itself.
const WATCHING: &str = "FAULTLINE_WATCHING";
/// Tells the hooks that the first phase is over.
const HAS_TOOLS: &str = "FAULTLINE_HAS_TOOLS";

const GETTING_TOOLS: &str = "Phase 1 of 3: getting the tools";
const COMPILING: &str = "Phase 2 of 3: compiling, which takes the longest";
const WRITING: &str = "Phase 3 of 3: splitting the program, and writing the pages";

/// Leaves a complete site in `dist/` or nothing, never a stale one. A `draft` lists its lessons, or
/// none for all of them.
pub fn build(project: &Project, draft: Option<&[String]>) -> Result {
    check_lessons(project, draft.unwrap_or_default())?;
    let is_draft = draft.is_some() || is_draft();
    println!("{GETTING_TOOLS}.");
    need_tools(project, is_draft)?;
    tools::need_trunk(project)?;

    let mut trunk = for_trunk(project.line(TRUNK), draft);
    if is_draft {
        trunk.args(TRUNK_DRAFT);
    } else {
        trunk.arg("--release");
    }
    files::remove(&project.root.join("dist"))?;
    trunk.env(HAS_TOOLS, "true").run()
}

pub fn serve(project: &Project) -> Result {
    hand_over(&mut project.line("node scripts/serve.mjs"))
}

/// Serves a draft from `target/dev`, and updates it after each edit.
pub fn watch(project: &Project, lessons: &[String]) -> Result {
    check_lessons(project, lessons)?;
    need_tools(project, true)?;
    tools::need_trunk(project)?;
    tools::need_packages(project, &project.root.join("scripts/watch"))?;

    let trunk = project.line(TRUNK);
    let mut watcher = for_trunk(project.line("node scripts/watch/main.mjs"), Some(lessons));
    watcher.arg(project.target.join("dev")).arg(project.compiled("debug", "pages"));
    watcher.arg(trunk.get_program()).args(trunk.get_args()).args(TRUNK_DRAFT);
    hand_over(watcher.env(WATCHING, "true"))
}

/// Trunk's first hook.
pub fn prepare(project: &Project) -> Result {
    if variable(WATCHING).is_some() {
        return compile::all(project, true);
    }
    if variable(HAS_TOOLS).is_none() {
        println!("{GETTING_TOOLS}.");
        need_tools(project, is_draft())?;
        tools::share_wasm_bindgen_with_trunk(project)?;
    }
    with_progress(COMPILING, || compile::all(project, is_draft()))
}

/// Trunk's last hook.
pub fn write_pages(project: &Project) -> Result {
    if variable(WATCHING).is_some() {
        return Ok(());
    }
    with_progress(WRITING, || project.command(project.compiled("debug", "pages")).run())
}

pub fn is_draft() -> bool {
    variable(DRAFT).is_some()
}

fn check_lessons(project: &Project, lessons: &[String]) -> Result {
    match lessons.iter().find(|name| !project.root.join("lessons").join(name).is_dir()) {
        Some(unknown) => Err(format!("There is no lesson '{unknown}' in lessons/.")),
        None => Ok(()),
    }
}

/// All tools of the build but Trunk.
fn need_tools(project: &Project, is_draft: bool) -> Result {
    tools::need_node(project)?;
    tools::need_wasm_target(project)?;
    tools::need_wasm_bindgen(project)?;
    tools::need_esbuild(project)?;
    if is_draft { Ok(()) } else { tools::need_wasm_opt(project) }
}

/// Gives a command the environment that Trunk and its hooks need.
fn for_trunk(mut command: Command, draft: Option<&[String]>) -> Command {
    // Trunk rejects NO_COLOR=1.
    command.env_remove("NO_COLOR");
    if let Some(lessons) = draft {
        command.env(DRAFT, "true").env("FAULTLINE_LESSONS", lessons.join(" "));
    }
    command
}
