//! Packages of the operating system. They are installed only with apt-get, and only where that
//! needs no password. Everywhere else, the error has the command to run.

use crate::Result;
use crate::process::{Run, with_progress};
use crate::project::Project;

/// Something to install, under its names in each package manager. An empty name means none.
pub struct Package {
    pub what: &'static str,
    pub apt: &'static str,
    pub dnf: &'static str,
    pub pacman: &'static str,
    pub brew: &'static str,
    pub winget: &'static str,
}

impl Package {
    /// Returns what `find` finds, after installing the package if it has to.
    pub fn need<T>(&self, project: &Project, find: impl Fn() -> Option<T>) -> Result<T> {
        if let Some(found) = find() {
            return Ok(found);
        }
        self.install(project)?;
        find().ok_or(format!("{} is still not on PATH after installing {}.", self.what, self.apt))
    }

    /// Says that the package is missing, and how to get it on this system.
    pub fn missing(&self, project: &Project) -> String {
        self.advice(|manager| project.program(manager).is_some())
    }

    fn advice(&self, has: impl Fn(&str) -> bool) -> String {
        let commands = [
            ("apt-get", "sudo apt-get install", self.apt),
            ("dnf", "sudo dnf install", self.dnf),
            ("pacman", "sudo pacman -S", self.pacman),
            ("brew", "brew install", self.brew),
            ("winget", "winget install", self.winget),
        ];
        match commands.into_iter().find(|(manager, _, names)| !names.is_empty() && has(manager)) {
            Some((_, install, names)) => {
                format!("{} is missing: `{install} {names}` gets it.", self.what)
            }
            None => format!("{} is missing: install it and put it on PATH.", self.what),
        }
    }

    fn install(&self, project: &Project) -> Result {
        let as_root = way_to_root(project).filter(|_| project.program("apt-get").is_some());
        let as_root = as_root.ok_or_else(|| self.missing(project))?;
        let apt_get = |words: &str| {
            project
                .line(&format!("{as_root}env DEBIAN_FRONTEND=noninteractive apt-get {words}"))
                .read()
        };
        with_progress(&format!("Installing {} with {as_root}apt-get", self.apt), || {
            // One source that is down fails the update, while the others may have the package.
            if let Err(why) = apt_get("update") {
                eprintln!("{why}");
            }
            apt_get(&format!("install -y --no-install-recommends {}", self.apt))
        })
        .map(drop)
        .map_err(|why| format!("{why}\n{}", self.missing(project)))
    }
}

/// What to put before a command to run it as root without a question.
fn way_to_root(project: &Project) -> Option<&'static str> {
    if project.line("id -u").read().is_ok_and(|id| id.trim() == "0") {
        return Some("");
    }
    project.line("sudo -n true").read().ok().map(|_| "sudo -n ")
}

#[cfg(test)]
mod tests {
    use super::*;

    const TOOL: Package =
        Package { what: "Tool", apt: "a b", dnf: "d", pacman: "p", brew: "--cask t", winget: "" };

    #[test]
    fn the_advice_is_this_systems_command() {
        let on = |system: &str| TOOL.advice(|manager| manager == system);
        assert_eq!(on("apt-get"), "Tool is missing: `sudo apt-get install a b` gets it.");
        assert_eq!(on("brew"), "Tool is missing: `brew install --cask t` gets it.");
        assert_eq!(on("winget"), "Tool is missing: install it and put it on PATH.");
    }
}
