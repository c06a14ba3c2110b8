//! Finds and reads the files that the command line names.

use crate::output::Output;
use judge::format::encoding::NOT_TEXT;
use judge::format::{self, Options, Reading, file};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use walkdir::WalkDir;

/// The size of the largest history, before and after gzip.
pub const BYTES_MAX: usize = 1 << 30;
/// Enough of a link to tell it from others, since its checksum comes first.
const LINK_CHARS_SHOWN: usize = 16;

/// Why there is no history or script.
pub struct Unreadable {
    pub line: Option<usize>,
    pub says: String,
}

impl From<String> for Unreadable {
    fn from(says: String) -> Self {
        Unreadable { line: None, says }
    }
}

impl From<io::Error> for Unreadable {
    fn from(error: io::Error) -> Self {
        format!("This cannot be read: {error}.").into()
    }
}

impl Unreadable {
    /// As compilers write it, so that an editor can jump there.
    pub fn report(&self, path: &Path, output: &Output) {
        let line = self.line.map(|line| format!(":{line}")).unwrap_or_default();
        output.warn(&format!("{}{line}: {}", name(path), self.says));
    }
}

fn is_stdin(path: &Path) -> bool {
    path.as_os_str() == "-"
}

pub fn name(path: &Path) -> String {
    let name = path.display().to_string();
    match workbench::link::find(&submissions::clean_if_link(&name)) {
        _ if is_stdin(path) => "standard input".to_owned(),
        Some(fragment) => {
            format!("{}…", fragment.chars().take(LINK_CHARS_SHOWN).collect::<String>())
        }
        None => name,
    }
}

/// Every file below a folder, in order.
pub fn files_in(path: &Path) -> io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    // A link such as `store/latest` is not followed: it names a run that is there anyway.
    for entry in WalkDir::new(path).min_depth(1).sort_by_file_name() {
        let entry = entry?;
        if !entry.file_type().is_dir() {
            files.push(entry.into_path());
        }
    }
    Ok(files)
}

/// The path itself, or the history of each run in a folder.
pub fn histories(path: &Path) -> Result<Vec<PathBuf>, Unreadable> {
    if is_stdin(path) || !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let files = files_in(path)?;
    let with_slashes =
        |file: &PathBuf| file.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
    let found = file::find_histories(&files.iter().map(with_slashes).collect::<Vec<_>>())?;
    Ok(found.into_iter().map(|index| files[index].clone()).collect())
}

/// A history without a mistake.
pub fn read(path: &Path, options: &Options, output: &Output) -> Result<Reading, Unreadable> {
    parse(&bytes(path)?, options, output)
}

/// The content of a history's file.
pub fn bytes(path: &Path) -> Result<Vec<u8>, Unreadable> {
    let source: Box<dyn Read> = if is_stdin(path) {
        Box::new(io::stdin())
    } else {
        let opened = File::open(path)?;
        file::check_size_within(opened.metadata()?.len(), BYTES_MAX)?;
        Box::new(opened)
    };
    // A pipe has no size to ask for. One byte more than the limit shows that it is too long.
    let mut bytes = Vec::new();
    source.take(BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Like [`read`], for the content.
pub fn parse(bytes: &[u8], options: &Options, output: &Output) -> Result<Reading, Unreadable> {
    let mut on_progress = |percent| output.progress(&format!("Reading: {percent}%"));
    let mut reading = format::read_bytes(bytes, options, &mut on_progress)?;
    match reading.parsed.error.take() {
        Some(error) => Err(Unreadable { line: Some(error.line), says: error.says }),
        None => Ok(reading),
    }
}

/// A file, or standard input.
pub fn open(path: &Path) -> io::Result<Box<dyn Read>> {
    Ok(if is_stdin(path) { Box::new(io::stdin()) } else { Box::new(File::open(path)?) })
}

/// The text of a small file, in any usual encoding and compressed with gzip or not.
pub fn text(path: &Path, bytes_max: usize) -> Result<String, Unreadable> {
    let mut bytes = Vec::new();
    open(path)?.take(bytes_max as u64 + 1).read_to_end(&mut bytes)?;
    let too_large =
        || format!("This file holds more than {bytes_max} bytes, which no script does.");
    if bytes.len() > bytes_max {
        return Err(too_large().into());
    }
    let plain = file::gunzip(&bytes, bytes_max).map_err(str::to_owned)?;
    if plain.len() > bytes_max {
        return Err(too_large().into());
    }
    let decoded = format::encoding::decode(&plain)
        .ok_or_else(|| format!("{NOT_TEXT} If it is an archive, unpack it first."))?;
    Ok(decoded.text.into_owned())
}
