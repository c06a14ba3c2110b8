//! Tells whether a built site is that of the present sources. Like Cargo, it goes by the times at
//! which files were changed.

use crate::{Result, files};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

/// All that a site is made of.
const SOURCES: [&str; 11] = [
    ".cargo",
    "assets",
    "crates",
    "lessons",
    "src",
    "build.rs",
    "Cargo.lock",
    "Cargo.toml",
    "index.html",
    "rust-toolchain.toml",
    "Trunk.toml",
];

/// The state of the sources at one moment. Take it before a build, so that an edit during the build
/// counts as a change.
pub struct Stamp {
    sources: DefaultHasher,
    site: PathBuf,
    file: PathBuf,
}

impl Stamp {
    /// `settings` are what else decides how the `site` comes out. The stamp is kept in `file`.
    pub fn of(root: &Path, settings: impl Hash, site: &Path, file: PathBuf) -> Result<Stamp> {
        let mut sources = DefaultHasher::new();
        settings.hash(&mut sources);
        for source in SOURCES {
            add(&root.join(source), &mut sources)?;
        }
        Ok(Stamp { sources, site: site.to_owned(), file })
    }

    pub fn put_on_site(&self) -> Result {
        files::write(&self.file, &self.text()?)
    }

    /// False also if something else has since changed the site, or removed it.
    pub fn is_on_site(&self) -> bool {
        self.text().is_ok_and(|text| files::read(&self.file) == Ok(text))
    }

    fn text(&self) -> Result<String> {
        let mut both = self.sources.clone();
        add(&self.site, &mut both)?;
        Ok(format!("{:016x}", both.finish()))
    }
}

/// Adds the name, size, and time of each file at or below `path`.
fn add(path: &Path, hasher: &mut DefaultHasher) -> Result {
    if path.is_dir() {
        return files::list(path)?.iter().try_for_each(|path| add(path, hasher));
    }
    let state = path.metadata().ok().map(|file| (file.len(), file.modified().ok()));
    (path, state).hash(hasher);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Whether a site is still current after `change`, when it is asked for with these `settings`.
    fn is_current_after(settings: &str, change: impl FnOnce(&Path) -> Result) -> bool {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path();
        let stamp = |settings| Stamp::of(root, settings, &root.join("dist"), root.join("stamp"));
        for file in ["lessons/a/lesson.md", "dist/index.html"] {
            files::write(&root.join(file), "old").unwrap();
        }

        stamp("release").unwrap().put_on_site().unwrap();
        change(root).unwrap();
        stamp(settings).unwrap().is_on_site()
    }

    #[test]
    fn a_site_is_current_until_a_source_or_the_site_itself_changes() {
        let after_writing =
            |file| is_current_after("release", |root| files::write(&root.join(file), "newer"));
        assert!(after_writing("docs/hosting.md"));
        assert!(after_writing("lessons/a/.lesson.md.swp"));
        for file in ["lessons/a/lesson.md", "src/new.rs", "Cargo.lock", "dist/index.html"] {
            assert!(!after_writing(file), "{file}");
        }
        for gone in ["lessons/a", "dist"] {
            assert!(!is_current_after("release", |root| files::remove(&root.join(gone))), "{gone}");
        }
    }

    #[test]
    fn a_site_with_other_settings_is_not_current() {
        assert!(!is_current_after("draft", |_| Ok(())));
    }
}
