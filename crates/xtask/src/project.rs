//! Where the repository and its tools are, and the environment in which commands run.

use crate::{Result, files};
use std::env;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::Command;

pub struct Project {
    /// The repository. Every command runs here, so rustup gives it the pinned Rust.
    pub root: PathBuf,
    /// Cargo's output folder.
    pub target: PathBuf,
    /// The tools live apart from the user's own, and serve all clones.
    pub tools: PathBuf,
    /// The user's `PATH`, after `tools/bin`.
    path: OsString,
}

impl Project {
    pub fn find() -> Result<Project> {
        let package = variable("CARGO_MANIFEST_DIR").unwrap_or(env!("CARGO_MANIFEST_DIR").into());
        let root = grandparent(Path::new(&package))?;
        let tools = root.join(tools_home()?).join("tools");
        let inherited = variable("PATH").unwrap_or_default();
        let path =
            env::join_paths([tools.join("bin")].into_iter().chain(env::split_paths(&inherited)))
                .map_err(|error| format!("{} cannot be put on PATH: {error}.", tools.display()))?;
        Ok(Project { target: grandparent(&this_program()?)?, root, tools, path })
    }

    /// A project in whose `bin/` a test can put stand-ins for the system's programs.
    #[cfg(all(test, unix))]
    pub fn in_folder(root: &Path) -> Project {
        let path = format!("{}/bin:/usr/bin:/bin", root.display()).into();
        Project { root: root.into(), target: root.join("target"), tools: root.join("tools"), path }
    }

    /// Finds a program by its name or its path.
    pub fn program(&self, name: impl AsRef<OsStr>) -> Option<PathBuf> {
        which::which_in(name, Some(&self.path), &self.root).ok()
    }

    /// A command that runs in the repository and finds the tools.
    pub fn command(&self, name: impl AsRef<OsStr>) -> Command {
        // Windows finds `npm.cmd` only by its full name.
        let mut command = Command::new(self.program(&name).unwrap_or(name.as_ref().into()));
        command.current_dir(&self.root).env("PATH", &self.path);
        // Where esbuild and the type checker find the libraries of the site's scripts.
        command.env("NODE_PATH", self.tools.join("assets").join("node_modules"));
        // When npm runs a build, its options are not meant for the tools that the build installs.
        for option in ["npm_config_global", "npm_config_location", "npm_config_dry_run"] {
            command.env_remove(option);
        }
        command
    }

    /// The same from a line whose words hold no spaces. Paths follow as arguments of their own.
    pub fn line(&self, line: &str) -> Command {
        let mut words = line.split(' ');
        let mut command = self.command(words.next().unwrap_or_default());
        command.args(words);
        command
    }

    /// A program that Cargo has compiled into `target/<folder>`.
    pub fn compiled(&self, folder: &str, name: &str) -> PathBuf {
        self.target.join(folder).join(name).with_extension(env::consts::EXE_EXTENSION)
    }

    /// The version that a TOML or JSON file of the repository pins at these keys, as bare numbers.
    pub fn pinned(&self, file: &str, keys: &[&str]) -> Result<String> {
        let text = files::read(&self.root.join(file))?;
        let settings: serde_json::Value = if file.ends_with(".json") {
            serde_json::from_str(&text).map_err(|error| format!("{file}: {error}"))?
        } else {
            toml::from_str(&text).map_err(|error| format!("{file}: {error}"))?
        };
        let version = keys.iter().fold(&settings, |value, key| &value[key]).as_str();
        let version = version.ok_or(format!("{file} has no version at {}.", keys.join(".")))?;
        Ok(version.trim_start_matches(|sign: char| !sign.is_ascii_digit()).to_owned())
    }
}

/// `target/xtask/xtask`.
pub fn this_program() -> Result<PathBuf> {
    env::current_exe().map_err(|error| format!("xtask cannot find itself: {error}."))
}

/// An environment variable, unless it is empty.
pub fn variable(name: &str) -> Option<OsString> {
    env::var_os(name).filter(|value| !value.is_empty())
}

/// A path as the user meant it: `scripts/xtask` has left the folder in which it was called.
pub fn as_typed(path: &Path) -> Result<PathBuf> {
    let called_in = PathBuf::from(variable("FAULTLINE_CALLED_IN").unwrap_or_default());
    std::path::absolute(called_in.join(path)).map_err(files::cannot("found", path))
}

/// The user's folder for caches, by the convention of Linux.
pub fn caches() -> Option<PathBuf> {
    let chosen = variable("XDG_CACHE_HOME").map(PathBuf::from);
    chosen.or_else(|| Some(env::home_dir()?.join(".cache")))
}

fn tools_home() -> Result<PathBuf> {
    let chosen = variable("FAULTLINE_TOOLS").map(PathBuf::from);
    let home = chosen.or_else(|| Some(caches()?.join("faultline")));
    home.ok_or("There is no home folder: set FAULTLINE_TOOLS to a folder for the tools.".to_owned())
}

fn grandparent(path: &Path) -> Result<PathBuf> {
    let found = path.ancestors().nth(2).map(Path::to_owned);
    found.ok_or(format!("{} is not in its usual place: run `cargo xtask`.", path.display()))
}
