//! The worker that makes the site work offline: `assets/service-worker.js`, after a list of the
//! build's files. Knows no lesson.
//!
//! A file is named with its digest, so that the worker can tell this build's from any other's. What
//! only some pages load (a program, named on `<body>`) is listed by the page, and is kept when that
//! page is visited. The version is a hash of all this.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use faultline::sim::hash::stable_hash;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use walkdir::{DirEntry, WalkDir};

/// What the worker does.
const WORKER: &str = include_str!("../../../../assets/service-worker.js");
/// Its file. The name stays forever: browsers look there for a newer one.
const FILE: &str = "service-worker.js";
/// The names of files that no page loads.
const NOT_OF_PAGES: [&str; 4] = [FILE, "robots.txt", "sitemap.xml", super::portraits::PREVIEW];
/// The file of a folder's page.
const INDEX: &str = "index.html";

/// Writes the worker of the site in that folder, which must be whole but for it.
pub fn write(site: &Path) -> Result<(), String> {
    let text = worker(&read(site)?);
    let place = site.join(FILE);
    fs::write(&place, text)
        .map_err(|error| format!("{} cannot be written: {error}", place.display()))
}

/// All files that pages load, by their path in the site.
fn read(site: &Path) -> Result<BTreeMap<String, Vec<u8>>, String> {
    // Many hosts don't serve a hidden file, such as Finder's, and the worker would then never install.
    let is_served = |entry: &DirEntry| !entry.file_name().to_string_lossy().starts_with('.');
    let mut files = BTreeMap::new();
    for entry in
        WalkDir::new(site).min_depth(1).follow_links(true).into_iter().filter_entry(is_served)
    {
        let entry = entry.map_err(|error| format!("The site cannot be read: {error}"))?;
        if entry.file_type().is_dir() || NOT_OF_PAGES.iter().any(|name| entry.file_name() == *name)
        {
            continue;
        }
        let path = entry.path();
        let bytes = fs::read(path)
            .map_err(|error| format!("{} cannot be read: {error}", path.display()))?;
        let parts =
            path.strip_prefix(site).unwrap_or(path).iter().map(|part| part.to_string_lossy());
        files.insert(Vec::from_iter(parts).join("/"), bytes);
    }
    Ok(files)
}

/// A file's digest, as `integrity` takes it.
pub fn digest(bytes: &[u8]) -> String {
    format!("sha256-{}", STANDARD.encode(Sha256::digest(bytes)))
}

/// The text of the worker for these files.
fn worker(files: &BTreeMap<String, Vec<u8>>) -> String {
    let list: BTreeMap<&String, Value> =
        files.iter().map(|(path, bytes)| (path, json!([bytes.len(), digest(bytes)]))).collect();
    let lists =
        format!("const FILES = {};\nconst PROGRAMS = {};\n", json!(list), json!(programs(files)));
    format!(
        "const VERSION = \"{:016x}\";\n{lists}\n{WORKER}",
        stable_hash(format!("{lists}{WORKER}").as_bytes())
    )
}

/// What the pages name on `<body>`, by their addresses. The small program that shows progress is
/// left out, and so kept at once.
fn programs(files: &BTreeMap<String, Vec<u8>>) -> BTreeMap<String, BTreeSet<String>> {
    let named = |page: &str| -> BTreeSet<String> {
        let text = files.get(page).map(|bytes| String::from_utf8_lossy(bytes)).unwrap_or_default();
        let tag = text
            .split_once("<body")
            .and_then(|(_, after)| after.split_once('>'))
            .map_or("", |(tag, _)| tag);
        let root = "../".repeat(page.matches('/').count());
        let paths = tag
            .split(" data-")
            .filter(|attribute| !attribute.starts_with("marks="))
            .flat_map(|attribute| attribute.split(['"', ' ']))
            .filter_map(|value| value.strip_prefix(if root.is_empty() { "./" } else { &root }));
        paths.filter(|path| files.contains_key(*path)).map(str::to_owned).collect()
    };
    let pages = files.keys().filter(|path| path.ends_with(INDEX));
    let later = pages.map(|page| (page.trim_end_matches(INDEX).to_owned(), named(page)));
    later.filter(|(_, files): &(String, BTreeSet<String>)| !files.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hidden_file_is_not_kept_offline() {
        let site = std::env::temp_dir().join(format!("faultline-offline-{}", std::process::id()));
        fs::create_dir_all(site.join("fonts")).unwrap();
        for file in ["fonts/.DS_Store", "fonts/text.woff2"] {
            fs::write(site.join(file), "").unwrap();
        }

        let files = read(&site).unwrap();
        fs::remove_dir_all(&site).unwrap();
        assert_eq!(Vec::from_iter(files.keys()), ["fonts/text.woff2"]);
    }
}
