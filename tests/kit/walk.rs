//! The files below a folder, for tests that read the repository.

use std::path::{Path, PathBuf};
use walkdir::{DirEntry, WalkDir};

/// The files below `folder` whose names have one of the `endings`, in order. What a build or npm
/// wrote is left out.
pub fn files(folder: &Path, endings: &[&str]) -> Vec<PathBuf> {
    let is_ours = |entry: &DirEntry| {
        !["target", "node_modules"].iter().any(|name| entry.file_name() == *name)
    };
    let has_ending =
        |path: &PathBuf| endings.iter().any(|end| path.to_string_lossy().ends_with(end));
    let entries = WalkDir::new(folder).sort_by_file_name().into_iter().filter_entry(is_ours);
    let entries = entries.map(Result::unwrap).filter(|entry| !entry.file_type().is_dir());
    entries.map(DirEntry::into_path).filter(has_ending).collect()
}
