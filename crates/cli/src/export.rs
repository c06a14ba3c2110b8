//! `faultline export`: a script as a program of its own.

use crate::Status;
use crate::arguments::Export;
use crate::input::Unreadable;
use crate::output::Output;
use crate::submission::{self, check_task};
use std::path::Path;
use workbench::maelstrom;

pub fn run(arguments: &Export, output: &Output) -> Status {
    let exported = write_export(arguments, output);
    exported
        .inspect_err(|why| why.report(&arguments.maelstrom, output))
        .map_or(Status::Unreadable, |()| Status::Satisfied)
}

fn write_export(arguments: &Export, output: &Output) -> Result<(), Unreadable> {
    let path = &arguments.maelstrom;
    let (source, named) = submission::script(path)?;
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
