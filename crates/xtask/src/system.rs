//! Packages of the operating system. They are installed only with apt-get, and only where that
//! needs no password. Everywhere else, the error has the command to run.

use crate::process::{Run, with_progress};
use crate::project::Project;
use crate::{Result, files};
use std::path::Path;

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
        apt_get(project, "install", &Vec::from_iter(self.apt.split(' ')), &self.missing(project))?;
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
}

/// Installs the Debian packages that a file lists, one dependency to a line.
pub fn satisfy(project: &Project, list: &Path) -> Result {
    let needed = Vec::from_iter(files::read(list)?.lines()).join(", ");
    let advice = format!("`sudo apt-get satisfy '{needed}'` gets what it needs.");
    apt_get(project, "satisfy", &[&needed], &advice)
}

/// The `advice` is for a user who has to do it by hand.
fn apt_get(project: &Project, verb: &str, packages: &[&str], advice: &str) -> Result {
    let as_root = project.program("apt-get").and_then(|_| way_to_root(project)).ok_or(advice)?;
    let command = || project.line(&format!("{as_root}env DEBIAN_FRONTEND=noninteractive apt-get"));
    with_progress(&format!("Installing {} with {as_root}apt-get", packages.join(" ")), || {
        // One source that is down fails the update, while the others may have the package.
        if let Err(why) = command().arg("update").read() {
            eprintln!("{why}");
        }
        command().args([verb, "-y", "--no-install-recommends"]).args(packages).read()
    })
    .map(drop)
    .map_err(|why| format!("{why}\n{advice}"))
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
