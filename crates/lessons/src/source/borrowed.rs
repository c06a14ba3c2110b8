//! The scenarios of a page that run other pages' algorithms. Each is in a folder of `scenarios/`
//! that is named for the lesson or the deep dive whose algorithms it runs.

use super::mistake::{self, Mistake, Mistakes, unknown};
use super::script::{self, Script};
use crate::path::{self, Stop};
use std::collections::BTreeMap;
use std::path::Path;

/// Reads those of the page in `root/slug`.
pub(super) fn scripts(
    root: &Path,
    slug: &str,
    mistakes: &mut Mistakes,
) -> BTreeMap<String, Script> {
    let repo = root.parent().unwrap_or(root);
    let listing = std::fs::read_dir(root.join(slug).join("scenarios")).into_iter().flatten();
    let mut folders: Vec<_> = listing.flatten().map(|entry| entry.path()).collect();
    folders.retain(|folder| folder.is_dir());
    folders.sort();

    let mut all = BTreeMap::new();
    for folder in folders {
        let fail = |says| Mistake { file: mistake::file_name(repo, &folder), line: 0, says };
        let name = folder.file_name().unwrap_or_default().to_string_lossy();
        let lesson = lenders().find(|stop| folder_name(stop) == name);
        let Some(topic) = lesson.and_then(|stop| topics::topic(stop.number)) else {
            let known: Vec<&str> = lenders().map(folder_name).collect();
            mistakes.add(fail(unknown("lesson on the path", &name, &known)));
            continue;
        };

        let files = mistakes.keep(super::files(repo, &folder)).unwrap_or_default();
        for (id, script) in script::read_all(topic, &files, mistakes) {
            if let Some(other) = all.insert(id, script) {
                let says = format!("another folder has {}.toml too. Rename one of them.", other.id);
                mistakes.add(fail(says));
            }
        }
    }
    all
}

/// The address of the sandbox that runs a topic, relative to the site's root.
pub(super) fn sandbox(topic: u8) -> String {
    let lender = lenders().find(|stop| stop.number == topic);
    format!("{}/", path::sandbox(lender.map_or("", |stop| stop.slug)))
}

fn lenders() -> impl Iterator<Item = &'static Stop> {
    path::lessons().chain(path::DIVES).filter(|stop| stop.has_own_topic())
}

/// A deep dive's folder is inside its lesson's, and goes by its own name.
fn folder_name(stop: &'static Stop) -> &'static str {
    stop.slug.rsplit('/').next().unwrap_or(stop.slug)
}
