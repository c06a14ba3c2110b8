//! `faultline grade` and `faultline export`: the workbench outside its page.

use crate::Status;
use crate::arguments::{Export, Grade};
use crate::input::{self, Unreadable};
use crate::output::Output;
use serde_json::{Value, json};
use std::num::NonZero;
use std::path::{Path, PathBuf};
use std::thread::available_parallelism;
use workbench::check::{MEDALS, Progress};
use workbench::{Check, Mistake, Script, Task, Verdict, link, maelstrom};

/// The endings of the files of a folder that are submissions.
const ENDINGS: [&str; 4] = [".py", ".py.gz", ".txt", ".url"];
/// No script or link is nearly as long.
pub const BYTES_MAX: usize = 1_000_000;

impl From<Mistake> for Unreadable {
    fn from(Mistake { at, says }: Mistake) -> Self {
        Unreadable { line: Some(at.line as usize), says: format!("column {}: {says}", at.column) }
    }
}

/// The submissions that an argument names: itself, or the scripts and links in a folder.
fn submissions(path: &Path) -> Result<Vec<PathBuf>, Unreadable> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let is_submission = |file: &PathBuf| {
        let name = file.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
        !name.starts_with('.') && ENDINGS.iter().any(|ending| name.ends_with(ending))
    };
    let found: Vec<PathBuf> = input::files_in(path)?.into_iter().filter(is_submission).collect();
    match found.is_empty() {
        true => {
            Err("This folder holds no script (.py) and no link (.txt, .url).".to_owned().into())
        }
        false => Ok(found),
    }
}

/// The script that a path or a link holds, and the task that a link names.
fn source(path: &Path) -> Result<(String, Option<&'static Task>), Unreadable> {
    let given = path.to_string_lossy();
    let text = match link::find(&given) {
        Some(_) => given.into_owned(),
        None => input::text(path, BYTES_MAX)?,
    };
    // A shortcut that a browser has saved has the address on a line of its own.
    let shortcut = text
        .strip_prefix("[InternetShortcut]")
        .and_then(|rest| rest.lines().find_map(|line| line.strip_prefix("URL=")));
    match link::find(shortcut.unwrap_or(&text)) {
        Some(fragment) => Ok(link::decode(fragment).map(|link| (link.source, Some(link.task)))?),
        None => Ok((text, None)),
    }
}

/// Refuses a link for another task. A script is graded by the task that is given, never by its link's.
fn check_task(named: Option<&Task>, task: &Task) -> Result<(), Unreadable> {
    match named.filter(|named| named.id != task.id) {
        Some(other) => {
            Err(format!("This link is for the task {}, not {}.", other.id, task.id).into())
        }
        None => Ok(()),
    }
}

fn grade(
    path: &Path,
    arguments: &Grade,
    output: &Output,
) -> Result<(String, Verdict), Vec<Unreadable>> {
    let task = arguments.task;
    let (source, named) = source(path).map_err(|why| vec![why])?;
    check_task(named, task).map_err(|why| vec![why])?;
    if Task::is_file(&source) {
        return Err(vec!["This is a task, not a script for one.".to_owned().into()]);
    }
    let script = Script::load_or_list(task, &source)
        .map_err(|all| Vec::from_iter(all.into_iter().map(Unreadable::from)))?;
    let threads = arguments.jobs.or_else(|| available_parallelism().ok()).map_or(1, NonZero::get);
    let mut tell = |progress: Progress| {
        output.progress(&format!("{}: {}%", progress.words(), progress.percent))
    };
    Ok((source, Check::new(&script).finish_on(threads, &mut tell)))
}

/// What the first line and the rest of a report say, and the same as JSON.
fn report(arguments: &Grade, source: &str, verdict: &Verdict) -> (Status, Vec<String>, Value) {
    match verdict {
        Verdict::Failed(failure) if failure.is_too_slow() => {
            let lines = vec!["too slow to check.".to_owned(), failure.says.clone()];
            (Status::Undecided, lines, json!({ "verdict": "too slow", "says": failure.says }))
        }
        Verdict::Failed(failure) if failure.is_undecided() => {
            let lines = vec!["nothing to check.".to_owned(), failure.says.clone()];
            (
                Status::Undecided,
                lines,
                json!({ "verdict": "nothing to check", "says": failure.says }),
            )
        }
        Verdict::Failed(failure) if failure.is_of_task() => {
            let lines = vec![format!("not graded. {}", failure.headline()), failure.says.clone()];
            (
                Status::Unreadable,
                lines,
                json!({ "verdict": "mistake in the task", "says": failure.says }),
            )
        }
        Verdict::Failed(failure) => {
            let site = arguments.site.trim_end_matches('/');
            let fragment = link::encode(arguments.task, source, Some(failure.run.clone()));
            let address = format!("{site}/{}{fragment}", link::page(arguments.task));
            let (line, column) = failure.place.unzip();
            let data = json!({
                "verdict": "failed", "promise": failure.promise, "says": failure.says,
                "line": line, "column": column, "link": address, "hint": failure.hint(),
            });
            let lines = [format!("failed. {}", failure.headline()), failure.says.clone()];
            (
                Status::Violated,
                lines
                    .into_iter()
                    .chain(failure.hint())
                    .chain(arguments.link.then_some(address))
                    .collect(),
                data,
            )
        }
        Verdict::Passed(pass) => {
            let mut lines = vec!["passed.".to_owned()];
            lines.extend(pass.sentences());
            lines.push(pass.cost_sentence());
            let won = |spread: workbench::check::Spread| {
                MEDALS.into_iter().filter(move |medal| spread.wins(medal))
            };
            let medals: Vec<&str> =
                pass.spread.into_iter().flat_map(won).map(|medal| medal.name).collect();
            lines.extend(pass.spread.map(|spread| spread.sentence()));
            lines.extend(medals.iter().map(|name| format!("Medal: {name}.")));
            let data = json!({
                "verdict": "passed", "says": pass.sentences().join(" "),
                "runs": pass.runs, "walks": pass.walks, "attacks": pass.attacks, "rounds": pass.rounds,
                "states": pass.search.states, "exhausted": pass.search.is_exhausted,
                "messages_per_request": pass.cost.tenths_per_request as f64 / 10.0,
                "latency_ms": pass.cost.latency_ms, "medals": medals,
            });
            (Status::Satisfied, lines, data)
        }
    }
}

fn tell(
    arguments: &Grade,
    path: &Path,
    graded: Result<(String, Verdict), Vec<Unreadable>>,
    output: &Output,
) -> Status {
    let name = input::name(path);
    let (status, lines, mut data) = match graded {
        Ok((source, verdict)) => report(arguments, &source, &verdict),
        Err(all) => {
            all.iter().for_each(|why| why.report(path, output));
            let each = |why: &Unreadable| json!({ "says": why.says, "line": why.line });
            let mut data = all.first().map(each).unwrap_or_default();
            (data["verdict"], data["mistakes"]) =
                ("unreadable".into(), all.iter().map(each).collect());
            (Status::Unreadable, Vec::new(), data)
        }
    };
    if arguments.json {
        (data["file"], data["task"]) = (name.into(), arguments.task.id.into());
        output.write(&format!("{data}\n"));
        return status;
    }
    for (index, line) in lines.iter().enumerate() {
        output.line(&if index == 0 { format!("{name}: {line}") } else { format!("  {line}") });
    }
    status
}

pub fn run(arguments: &Grade, output: &Output) -> Status {
    let mut worst = Status::Satisfied;
    for given in &arguments.files {
        let files = submissions(given).unwrap_or_else(|why| {
            worst = tell(arguments, given, Err(vec![why]), output);
            Vec::new()
        });
        for file in files {
            worst = worst.max(tell(arguments, &file, grade(&file, arguments, output), output));
        }
    }
    worst
}

pub fn export(arguments: &Export, output: &Output) -> Status {
    let exported = write_export(arguments, output);
    exported
        .inspect_err(|why| why.report(&arguments.maelstrom, output))
        .map_or(Status::Unreadable, |()| Status::Satisfied)
}

fn write_export(arguments: &Export, output: &Output) -> Result<(), Unreadable> {
    let path = &arguments.maelstrom;
    let (source, named) = source(path)?;
    arguments.task.map(|task| check_task(named, task)).transpose()?;
    let export = maelstrom::Export::new(arguments.task.or(named), &source)?;
    match &arguments.output {
        None => output.write(&export.text),
        Some(file)
            if file
                .canonicalize()
                .is_ok_and(|file| path.canonicalize().is_ok_and(|path| path == file)) =>
        {
            return Err("The export would overwrite this script. Choose another name."
                .to_owned()
                .into());
        }
        Some(file) => write_program(file, &export.text)
            .map_err(|error| format!("{} cannot be written: {error}.", file.display()))?,
    }
    // Standard output may be the program itself.
    let file = arguments.output.as_deref().unwrap_or(Path::new("node.py"));
    output.warn(&format!(
        "To test it: {}",
        export.command(&Path::new(".").join(file).to_string_lossy())
    ));
    export.caveat.iter().for_each(|caveat| output.warn(caveat));
    Ok(())
}

/// Maelstrom starts the file itself, so it must be executable.
fn write_program(file: &Path, text: &str) -> std::io::Result<()> {
    std::fs::write(file, text)?;
    #[cfg(unix)]
    if file.is_file() {
        std::fs::set_permissions(file, std::os::unix::fs::PermissionsExt::from_mode(0o755))?;
    }
    Ok(())
}
