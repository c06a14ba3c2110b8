//! Collects files, opens zips, and keeps to the limits.

use crate::Content;
use crate::content::ending;
use judge::format::file::gunzip;
use std::io::{Cursor, Read as _};
use zip::ZipArchive;
use zip::result::ZipError;

/// The most files that are taken at once. A zip from macOS has two for each of its files.
pub const FILES_MAX: usize = 5_000;
/// The most that they may hold together, unpacked.
pub const BYTES_MAX: u64 = 200_000_000;
/// A student's zip in a course system's zip in a zip of all groups.
const DEPTH_MAX: u8 = 3;
const ZIP_START: [&[u8]; 2] = [b"PK\x03\x04", b"PK\x05\x06"];
/// Documents that are zips inside.
const DOCUMENTS: [&str; 9] =
    ["docx", "xlsx", "pptx", "odt", "ods", "odp", "pages", "numbers", "key"];

/// One file, and what it is.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct File {
    /// For a file in a zip, the zip's path, a slash, and the path inside.
    pub path: String,
    /// What it holds.
    pub content: Content,
}

/// The files that were handed in. Each error is a sentence that names a limit; after one, the inbox is
/// incomplete and should be dropped.
#[derive(Clone, Debug, Default)]
pub struct Inbox {
    /// A zip that could be opened is replaced by its files.
    pub files: Vec<File>,
    bytes: u64,
}

impl Inbox {
    /// Checks that this many more files and bytes would fit, before anything is read.
    pub fn has_room(&self, files: usize, bytes: u64) -> Result<(), String> {
        let advice = "so nothing was graded. Split the class into groups, and grade each.";
        if self.files.len().saturating_add(files) > FILES_MAX {
            return Err(format!("These are more than {FILES_MAX} files, {advice}"));
        }
        if self.bytes.saturating_add(bytes) > BYTES_MAX {
            let megabytes = BYTES_MAX / 1_000_000;
            return Err(format!("These files hold more than {megabytes} MB unpacked, {advice}"));
        }
        Ok(())
    }

    /// Adds a file, or the files of a zip.
    pub fn add(&mut self, path: &str, bytes: &[u8]) -> Result<(), String> {
        self.add_at(0, path, bytes)
    }

    /// Adds a file whose content is known already, such as one that could not be opened.
    pub fn note(&mut self, path: &str, content: Content) -> Result<(), String> {
        self.has_room(1, 0)?;
        self.files.push(File { path: path.to_owned(), content });
        Ok(())
    }

    /// Keeps one of the files that have the same path and content, as after adding a zip twice.
    pub fn forget_repeats(&mut self) {
        self.files.sort_by(|one, other| one.path.cmp(&other.path));
        let mut kept: Vec<File> = Vec::new();
        for file in std::mem::take(&mut self.files) {
            if !kept
                .iter()
                .rev()
                .take_while(|other| other.path == file.path)
                .any(|other| *other == file)
            {
                kept.push(file);
            }
        }
        self.files = kept;
    }

    fn add_at(&mut self, depth: u8, path: &str, stored: &[u8]) -> Result<(), String> {
        let bytes = match gunzip(stored, (BYTES_MAX - self.bytes) as usize) {
            Ok(bytes) => bytes,
            Err(why) => return self.note(path, Content::Unreadable(why.to_owned())),
        };
        self.has_room(0, bytes.len() as u64)?;
        let is_zip = ZIP_START.iter().any(|start| bytes.starts_with(start));
        let ending = ending(path);
        if (is_zip && !DOCUMENTS.contains(&&*ending)) || ending == "zip" {
            return self.add_zip(depth, path, &bytes);
        }
        self.bytes += bytes.len() as u64;
        self.note(path, Content::of(path, &bytes))
    }

    fn add_zip(&mut self, depth: u8, path: &str, bytes: &[u8]) -> Result<(), String> {
        let unreadable = |words: &str| Content::Unreadable(words.to_owned());
        if depth == DEPTH_MAX {
            return self
                .note(path, unreadable("This zip is inside too many others. Unpack it first."));
        }
        let Ok(mut zip) = ZipArchive::new(Cursor::new(bytes)) else {
            return self.note(
                path,
                unreadable("This zip is damaged or was cut short. Download it again."),
            );
        };
        let entry = |index| {
            let file = zip.by_index_data(index).ok()?;
            let name = file.name().unwrap_or_else(|_| String::from_utf8_lossy(file.name_raw()));
            (!file.is_dir()).then(|| (name.replace('\\', "/"), index, file.size()))
        };
        let mut entries: Vec<(String, usize, u64)> = (0..zip.len()).filter_map(entry).collect();
        entries.sort();
        self.has_room(
            entries.len(),
            entries.iter().fold(0, |sum, entry| entry.2.saturating_add(sum)),
        )?;
        if entries.is_empty() {
            return self.note(path, Content::Other("This zip is empty.".to_owned()));
        }
        for (name, index, size) in entries {
            let inner = format!("{path}/{name}");
            if let Some(hidden) = Content::of_hidden(&name) {
                self.note(&inner, hidden)?;
                continue;
            }
            match unpack(&mut zip, index, size) {
                Ok(bytes) => self.add_at(depth + 1, &inner, &bytes)?,
                Err(why) => self.note(&inner, unreadable(why))?,
            }
        }
        Ok(())
    }
}

/// Reads no more than the `size` that the zip declares, which has been counted.
fn unpack(
    zip: &mut ZipArchive<Cursor<&[u8]>>,
    index: usize,
    size: u64,
) -> Result<Vec<u8>, &'static str> {
    const DAMAGED: &str = "This file is damaged inside its zip. Download the zip again.";
    if zip.by_index_data(index).is_ok_and(|file| file.encrypted()) {
        return Err("This file is protected by a password. Unpack its zip first.");
    }
    let file = zip.by_index(index).map_err(|error| match error {
        ZipError::Io(_) | ZipError::InvalidArchive(_) => DAMAGED,
        _ => "This file is compressed in an unusual way. Unpack its zip first.",
    })?;
    let mut bytes = Vec::new();
    file.take(size + 1).read_to_end(&mut bytes).map_err(|_| DAMAGED)?;
    if bytes.len() as u64 == size { Ok(bytes) } else { Err(DAMAGED) }
}
