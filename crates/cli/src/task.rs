//! A task on the command line: by its name, its file, or a link. And `faultline task`.

use crate::Status;
use crate::arguments::Share;
use crate::input;
use crate::output::Output;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use clap::error::{Error, ErrorKind};
use clap::{Arg, Command};
use std::ffi::OsStr;
use std::num::NonZero;
use std::path::Path;
use std::thread::available_parallelism;
use workbench::{Check, Mistake, Script, TASKS, Task, Verdict, link, shipped_files};

/// No task or link is nearly as long.
const BYTES_MAX: usize = 1_000_000;

fn names() -> impl Iterator<Item = &'static str> {
    TASKS.iter().map(|task| task.id).chain(shipped_files().map(|(name, _)| name))
}

/// The error has a line for each mistake.
fn read(given: &str, path: &Path) -> Result<&'static Task, String> {
    if let Some(task) = Task::by_id(given) {
        return Ok(task);
    }
    let text = match shipped_files().find(|(name, _)| *name == given) {
        Some((_, source)) => source.to_owned(),
        None if link::find(&submissions::clean_if_link(given)).is_some() => given.to_owned(),
        None => input::text(path, BYTES_MAX).map_err(|why| format!("{given}: {}", why.says))?,
    };
    if let Some(fragment) = link::find(&submissions::clean_if_link(&text)) {
        return link::decode(&submissions::clean_link(fragment)).map(|link| link.task);
    }
    let line = |Mistake { at, says }: &Mistake| {
        format!("\n{given}:{}: column {}: {says}", at.line, at.column)
    };
    Task::from_file(&text).map_err(|all| {
        "The task has a mistake.".to_owned() + &all.iter().map(line).collect::<String>()
    })
}

#[derive(Clone)]
pub struct TaskParser;

impl TypedValueParser for TaskParser {
    type Value = &'static Task;

    fn parse_ref(
        &self,
        command: &Command,
        argument: Option<&Arg>,
        value: &OsStr,
    ) -> Result<Self::Value, Error> {
        let (given, path) = (value.to_string_lossy(), Path::new(value));
        // A plain word that is no file is meant as a name, and Clap suggests the nearest.
        if !path.is_file() && !given.contains(['.', '/', '\\', '#']) {
            PossibleValuesParser::new(names()).parse_ref(command, argument, value)?;
        }
        read(&given, path)
            .map_err(|says| Error::raw(ErrorKind::InvalidValue, says + "\n").with_cmd(command))
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(names().map(PossibleValue::new)))
    }
}

/// Prints the address for learners, unless the check shows a mistake in the task.
pub fn share(Share { task, site }: &Share, output: &Output) -> Status {
    let site = site.trim_end_matches('/');
    if let Err(why) = task.for_learners() {
        output.warn(why);
        return Status::Unreadable;
    }
    let status = try_out(task, site, output);
    if status == Status::Satisfied {
        output.write(&format!("{site}/{}\n", link::address(task)));
    }
    status
}

/// Checks the solution. Without one, the starter's runs still try the task's promises.
fn try_out(task: &'static Task, site: &str, output: &Output) -> Status {
    let has_solution = !task.solution.is_empty();
    let source = if has_solution { task.solution } else { task.starter };
    let script = match Script::load(task, source) {
        Ok(script) => script,
        Err(mistake) => {
            output.warn(&mistake.to_string());
            return Status::Unreadable;
        }
    };

    let threads = available_parallelism().map_or(1, NonZero::get);
    let verdict = Check::new(&script).finish_on(threads, &mut |progress| {
        output.progress(&format!("{}: {}%", progress.words(), progress.percent))
    });

    match verdict {
        Verdict::Failed(failure) if failure.is_of_task() => {
            output.warn(&format!("{} {}", failure.headline(), failure.says));
            Status::Unreadable
        }
        Verdict::Failed(failure) if has_solution => {
            output.warn(&format!(
                "`SOLUTION` does not pass. {} {}",
                failure.headline(),
                failure.says
            ));
            if failure.is_undecided() {
                return Status::Undecided;
            }
            let fragment = link::encode(task, source, Some(failure.run));
            output.warn(&format!("Its run: {site}/{}{fragment}", link::page(task)));
            Status::Violated
        }
        _ => {
            output.warn(match has_solution {
                true if task.for_learners().is_ok_and(|shared| shared.solution.is_empty()) => {
                    "The solution passes. The address leaves it out."
                }
                true => "The solution passes.",
                false => "The task has no `SOLUTION`, so nothing shows that it can be passed.",
            });
            Status::Satisfied
        }
    }
}
