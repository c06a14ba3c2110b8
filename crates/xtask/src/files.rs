//! File operations whose errors name the file.

use crate::Result;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

pub fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).map_err(cannot("read", path))
}

/// Creates the folders above the file too.
pub fn write(path: &Path, text: &str) -> Result {
    create_parent(path)?;
    fs::write(path, text).map_err(cannot("written", path))
}

/// Keeps the time of the last change, by which Cargo decides what to compile again.
pub fn copy(from: &Path, to: &Path) -> Result {
    let changed = from.metadata().and_then(|file| file.modified()).map_err(cannot("read", from))?;
    create_parent(to)?;
    fs::copy(from, to)
        .and_then(|_| fs::File::options().write(true).open(to)?.set_modified(changed))
        .map_err(cannot("written", to))
}

/// Removes a file, a link, or a folder with all that is in it. It need not exist.
pub fn remove(path: &Path) -> Result {
    let removed = if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) };
    match removed {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(cannot("removed", path)(error)),
        _ => Ok(()),
    }
}

/// Waits until no other process holds the lock of this name. Dropping the result releases it.
pub fn lock(path: &Path, waiting_for: &str) -> Result<fs::File> {
    create_parent(path)?;
    let file = fs::File::create(path).map_err(cannot("written", path))?;
    if file.try_lock().is_err() {
        println!("Waiting for {waiting_for}.");
        file.lock().map_err(cannot("locked", path))?;
    }
    Ok(file)
}

/// What a folder holds, in the order of the names, without hidden files such as Finder's `.DS_Store`.
pub fn list(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut paths: Vec<PathBuf> = fs::read_dir(folder)
        .and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect())
        .map_err(cannot("read", folder))?;
    paths.retain(|path| !name(path).starts_with('.'));
    paths.sort();
    Ok(paths)
}

/// The last part of a path, or nothing if that is not Unicode.
pub fn name(path: &Path) -> &str {
    path.file_name().and_then(|name| name.to_str()).unwrap_or_default()
}

/// Turns an error into a sentence; `verb` is a participle, such as "read".
pub fn cannot(verb: &str, path: &Path) -> impl FnOnce(io::Error) -> String {
    move |error| format!("{} cannot be {verb}: {error}.", path.display())
}

pub fn create_parent(path: &Path) -> Result {
    path.parent()
        .map_or(Ok(()), |folder| fs::create_dir_all(folder).map_err(cannot("made", folder)))
}
