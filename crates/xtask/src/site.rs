//! Builds the site. Trunk copies the assets and builds the home page's small program. Its hooks come
//! back here, to [`prepare`] before that and to [`write_pages`] after it, so a plain `trunk build`
//! makes the whole site too.

use crate::process::{Run, hand_over, with_progress};
use crate::project::{Project, this_program, variable};
use crate::stamp::Stamp;
use crate::{Result, compile, files, jobs, serve, tools};
use std::path::PathBuf;
use std::process::Command;

const TRUNK: &str = "trunk --log warn --skip-version-check build";
const TRUNK_DRAFT: [&str; 3] = ["--release=false", "--cargo-profile", "draft"];
/// Set for a draft, which is larger and builds faster.
const DRAFT: &str = "FAULTLINE_DRAFT";
/// Tells the hooks that `scripts/dev` has installed the tools, and runs the page writer itself.
const WATCHING: &str = "FAULTLINE_WATCHING";
/// Tells the hooks that the first phase is over.
const HAS_TOOLS: &str = "FAULTLINE_HAS_TOOLS";
/// The page writer's variables. A site is out of date once one of them changes.
const SETTINGS: [&str; 3] = ["FAULTLINE_SITE", "FAULTLINE_REPOSITORY", "FAULTLINE_LESSONS"];

const GETTING_TOOLS: &str = "Phase 1 of 3: getting the tools";
const COMPILING: &str = "Phase 2 of 3: compiling, which takes the longest";
const WRITING: &str = "Phase 3 of 3: splitting the program, and writing the pages";

/// A site, which may not have been built yet.
pub struct Site<'a> {
    project: &'a Project,
    pub folder: PathBuf,
    /// A draft lists its lessons, or none for all of them.
    draft: Option<Vec<String>>,
    /// How many cores the build may use, if not all.
    cores: Option<usize>,
}

impl<'a> Site<'a> {
    /// The release, unless a `draft` is asked for.
    pub fn in_dist(project: &'a Project, draft: Option<Vec<String>>) -> Self {
        let draft = draft.or_else(|| is_draft().then(Vec::new));
        Site { project, folder: project.root.join("dist"), draft, cores: jobs::chosen() }
    }

    /// With all lessons, this is the draft that `scripts/serve` and `scripts/test` share.
    pub fn draft(project: &'a Project, lessons: Vec<String>) -> Self {
        let folder = if lessons.is_empty() { "draft-site" } else { "draft-lessons" };
        Site {
            project,
            folder: project.target.join(folder),
            draft: Some(lessons),
            cores: jobs::chosen(),
        }
    }

    /// Its build then leaves a core to a reader.
    pub fn in_background(self) -> Self {
        let spare = (jobs::cores() - 1).max(1);
        Site { cores: Some(self.cores.unwrap_or(spare).min(spare)), ..self }
    }

    /// Whether it is complete, and no source has changed since its build began.
    pub fn is_current(&self) -> Result<bool> {
        Ok(self.stamp()?.is_on_site())
    }

    /// Builds it unless it is current.
    pub fn update(&self) -> Result {
        let _lock = self.lock()?;
        if self.is_current()? {
            println!("{} is up to date.", self.folder.display());
            return Ok(());
        }
        self.run_trunk()
    }

    /// Builds it in any case.
    pub fn build(&self) -> Result {
        let _lock = self.lock()?;
        self.run_trunk()
    }

    /// Whether its last build went through.
    pub fn is_complete(&self) -> bool {
        self.in_target("stamp").is_file()
    }

    fn run_trunk(&self) -> Result {
        let project = self.project;
        check_lessons(project, self.draft.as_deref().unwrap_or_default())?;
        let stamp = self.stamp()?;
        files::remove(&self.in_target("stamp"))?;
        println!("{GETTING_TOOLS}.");
        need_tools(project, self.draft.is_some())?;
        tools::need_trunk(project)?;

        let mut trunk = for_trunk(project.line(TRUNK), self.draft.as_deref());
        if self.draft.is_some() {
            trunk.args(TRUNK_DRAFT);
        } else {
            trunk.arg("--release");
        }
        if let Some(cores) = self.cores {
            trunk.env(jobs::LIMIT, cores.to_string());
            // The page writer starts one wasm-opt on each of its threads.
            trunk.env("RAYON_NUM_THREADS", cores.to_string()).env("BINARYEN_CORES", "1");
        }

        // What may be published is complete or absent, never stale. A draft in `target/` stays until
        // Trunk replaces it, since `scripts/serve` may be serving it.
        if !self.folder.starts_with(&project.target) {
            files::remove(&self.folder)?;
        }
        trunk.arg("--dist").arg(&self.folder).env(HAS_TOOLS, "true").run()?;
        stamp.put_on_site()
    }

    fn stamp(&self) -> Result<Stamp> {
        let settings = (&self.draft, SETTINGS.map(variable));
        Stamp::of(&self.project.root, settings, &self.folder, self.in_target("stamp"))
    }

    fn lock(&self) -> Result<std::fs::File> {
        files::lock(&self.in_target("lock"), "another command, which is building the same site")
    }

    /// A file about this site, which must not be published with it.
    fn in_target(&self, extension: &str) -> PathBuf {
        self.project.target.join(files::name(&self.folder)).with_extension(extension)
    }
}

/// Serves a draft from `target/dev`, and updates it after each edit.
pub fn watch(project: &Project, lessons: &[String], server: &serve::Options) -> Result {
    check_lessons(project, lessons)?;
    need_tools(project, true)?;
    tools::need_trunk(project)?;
    tools::need_packages(project, &project.root.join("scripts/watch"))?;

    let trunk = project.line(TRUNK);
    let mut watcher = for_trunk(project.line("node scripts/watch/main.mjs"), Some(lessons));
    watcher.arg(project.target.join("dev")).arg(compile::page_writer(project)).arg(this_program()?);
    watcher.arg(trunk.get_program()).args(trunk.get_args()).args(TRUNK_DRAFT);
    hand_over(watcher.env(WATCHING, "true").envs(server.variable()))
}

/// Trunk's first hook.
pub fn prepare(project: &Project) -> Result {
    if variable(WATCHING).is_some() {
        return compile::all(project, true);
    }
    if variable(HAS_TOOLS).is_none() {
        println!("{GETTING_TOOLS}.");
        tools::share_wasm_bindgen_with_trunk(project)?;
        need_tools(project, is_draft())?;
    }
    with_progress(COMPILING, || compile::all(project, is_draft()))
}

/// Trunk's last hook.
pub fn write_pages(project: &Project) -> Result {
    if variable(WATCHING).is_some() {
        return Ok(());
    }
    with_progress(WRITING, || project.command(compile::page_writer(project)).run())
}

fn is_draft() -> bool {
    variable(DRAFT).is_some()
}

pub fn check_lessons(project: &Project, lessons: &[String]) -> Result {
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
