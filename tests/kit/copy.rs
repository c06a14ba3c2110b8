//! Copies of folders, for tests that edit a lesson.

use std::fs;
use std::path::Path;
use walkdir::WalkDir;

/// Replaces the folder `to` with a copy of `from`.
pub fn folder(from: &Path, to: &Path) {
    _ = fs::remove_dir_all(to);
    for entry in WalkDir::new(from).into_iter().map(Result::unwrap) {
        let copy = to.join(entry.path().strip_prefix(from).unwrap());
        if entry.file_type().is_dir() {
            fs::create_dir_all(copy).unwrap();
        } else {
            fs::copy(entry.path(), copy).unwrap();
        }
    }
}
