//! Compares the judge's verdicts with those that other checkers publish for their test data.

mod published;

use crate::process::{Run, not_started};
use crate::project::{Project, as_typed, variable};
use crate::{Result, files};
use published::{Case, SATISFIED, VIOLATED};
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Stdio;

const UNDECIDED: &str = "undecided";
const REFUSED: &str = "refused";
/// How a verdict compares with the published one.
const KINDS: [&str; 5] = ["right", "wrong", "disputed", UNDECIDED, REFUSED];

enum Judge {
    /// `faultline`.
    Command(PathBuf),
    /// `crates/judge/examples/check.rs`.
    Example(PathBuf),
}

#[allow(clippy::disallowed_types, reason = "it tells how long it took by the wall clock")]
pub fn compare(project: &Project, folder: Option<PathBuf>) -> Result {
    let folder = folder
        .map_or(Ok(project.target.join("published-histories")), |folder| as_typed(&folder))?;
    let judge = Judge::find(project)?;
    let began = std::time::Instant::now();
    let mut all = Vec::new();
    for source in published::SOURCES {
        if source.has_options && matches!(judge, Judge::Example(_)) {
            continue;
        }
        let clone = folder.join(source.name);
        if !clone.is_dir() {
            let address = format!("https://github.com/{}/{}", source.owner, source.name);
            project.line(&format!("git clone --depth 1 {address}")).arg(&clone).run()?;
        }
        let mut kinds = Vec::new();
        for case in (source.cases)(&clone)? {
            let ours = judge.verdict(project, &case)?;
            let kind = kind(&case, &ours);
            if kind != "right" {
                println!("{}: {ours}, but published as {}", case.file.display(), case.published);
            }
            kinds.push(kind);
        }
        let counts = KINDS.map(|kind| format!("{} {kind}", count(&kinds, kind)));
        println!("{}: {}", source.name, counts.join(", "));
        all.extend(kinds);
    }

    let right = count(&all, "right");
    let wrong = count(&all, "wrong") + count(&all, REFUSED);
    let undecided = count(&all, UNDECIDED);
    println!(
        "{right} right, {wrong} wrong, {undecided} undecided, in {} s",
        began.elapsed().as_secs()
    );
    if wrong > 0 || right == 0 {
        return Err("The judge does not give the published verdicts.".to_owned());
    }
    Ok(())
}

fn count(kinds: &[&str], kind: &str) -> usize {
    kinds.iter().filter(|one| **one == kind).count()
}

fn kind(case: &Case, ours: &str) -> &'static str {
    let name = files::name(&case.file);
    let is_elles = case.file.parent().is_some_and(|folder| folder.ends_with("histories/elle"));
    match ours {
        _ if ours == case.published => "right",
        UNDECIDED => UNDECIDED,
        // This has no operation of any client, which Knossos calls linearizable.
        REFUSED if name == "mongodb-v0-ack-rollback-.edn" => "disputed",
        REFUSED => REFUSED,
        // These write only 2 and then read 3, which Elle overlooks.
        _ if is_elles && name.starts_with("rw-register.") => "disputed",
        _ => "wrong",
    }
}

impl Judge {
    fn find(project: &Project) -> Result<Judge> {
        let named = |name: &str| {
            let value = PathBuf::from(variable(name)?);
            let is_on_path = value.components().count() == 1;
            Some(if is_on_path { Ok(value) } else { as_typed(&value) })
        };
        if let Some(example) = named("CHECK") {
            return example.map(Judge::Example);
        }
        if let Some(command) = named("FAULTLINE") {
            return command.map(Judge::Command);
        }
        project.line("cargo build --locked --profile bench -p faultline-cli").run()?;
        Ok(Judge::Command(project.compiled("release", "faultline")))
    }

    fn verdict(&self, project: &Project, case: &Case) -> Result<String> {
        let mut file = case.file.clone();
        if !case.preamble.is_empty() {
            file = project.target.join("published-history");
            files::write(&file, &format!("{}{}", case.preamble, files::read(&case.file)?))?;
        }
        File::open(&file).map_err(files::cannot("read", &file))?;
        match self {
            Judge::Command(program) => command_verdict(project, program, &file, case),
            Judge::Example(program) => {
                let said =
                    project.command(program).arg(&file).arg(&case.model).read().unwrap_or_default();
                let verdict = said
                    .lines()
                    .find_map(|line| line.strip_prefix(&case.model)?.strip_prefix(": "));
                Ok(verdict.unwrap_or(REFUSED).to_owned())
            }
        }
    }
}

fn command_verdict(project: &Project, program: &Path, file: &Path, case: &Case) -> Result<String> {
    let mut judge = project.command(program);
    judge
        .args(["judge", "--time-limit", "20"])
        .arg(file)
        .args(["--model", &case.model])
        .args(&case.options);
    let status =
        judge.stdout(Stdio::null()).status().map_err(|error| not_started(&judge, &error))?;
    let verdict = match status.code() {
        Some(0) => SATISFIED,
        Some(1) => VIOLATED,
        Some(2) => REFUSED,
        Some(3) => UNDECIDED,
        _ => "crashed",
    };
    Ok(verdict.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_known_differences_are_disputed() {
        let kind =
            |file: &str, ours| kind(&Case::new(file.into(), SATISFIED, "serializable"), ours);
        assert_eq!(kind("histories/elle/rw-register.edn", SATISFIED), "right");
        assert_eq!(kind("histories/elle/rw-register.edn", VIOLATED), "disputed");
        assert_eq!(kind("histories/elle/list-append.edn", VIOLATED), "wrong");
        assert_eq!(kind("good/mongodb-v0-ack-rollback-.edn", REFUSED), "disputed");
        assert_eq!(kind("good/other.edn", REFUSED), REFUSED);
        assert_eq!(kind("good/other.edn", "crashed"), "wrong");
    }
}
