//! Decides from their paths which files of a folder or a zip are read.

use crate::{Content, FILES_MAX};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

pub const CROWDED: &str =
    "This holds too many files. Ask for the work alone or, if it is a whole class, split it.";
/// A folder with no more files than this is never left out.
const FEW_FILES: usize = 200;
const DEPTH_MAX: usize = 8;

/// A path with the file to read, or else with what stands in its place.
pub type Listed<T> = (String, Result<T, Content>);

/// Sorts files by their paths, whose parts are separated by slashes. A hidden folder stands for all
/// of its files, and so do the fullest folders while there are more than [`FILES_MAX`].
pub fn shortlist<T>(files: Vec<(String, T)>) -> Vec<Listed<T>> {
    let mut list: Vec<Listed<T>> = files.into_iter().map(hide).collect();
    list.sort_by(|one, other| one.0.cmp(&other.0));
    list.dedup_by(|one, other| one.1.is_err() && one.0 == other.0);

    for depth in (0..DEPTH_MAX).rev() {
        let crowded = crowded_at(depth, &list);
        list.retain(|(path, _)| folder(path, depth).is_none_or(|name| !crowded.contains(name)));
        for name in crowded {
            list.push((name, Err(Content::Unreadable(CROWDED.to_owned()))));
        }
    }
    list
}

fn hide<T>((path, file): (String, T)) -> Listed<T> {
    let Some(content) = Content::of_hidden(&path) else { return (path, Ok(file)) };
    let mut folders = path.match_indices('/').map(|(at, _)| &path[..at]);
    let outermost = folders.find(|folder| Content::of_hidden(folder).is_some());
    (outermost.unwrap_or(&path).to_owned(), Err(content))
}

fn folder(path: &str, depth: usize) -> Option<&str> {
    path.match_indices('/').nth(depth).map(|(at, _)| &path[..at])
}

/// The folders of this depth that have to go.
fn crowded_at<T>(depth: usize, list: &[Listed<T>]) -> BTreeSet<String> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for name in list.iter().filter_map(|(path, _)| folder(path, depth)) {
        *counts.entry(name).or_default() += 1;
    }
    let mut fullest = Vec::from_iter(counts);
    fullest.sort_by_key(|(_, count)| Reverse(*count));

    let mut left = list.len();
    let mut crowded = BTreeSet::new();
    for (name, count) in fullest {
        if left > FILES_MAX && count > FEW_FILES {
            crowded.insert(name.to_owned());
            left -= count - 1;
        }
    }
    crowded
}
