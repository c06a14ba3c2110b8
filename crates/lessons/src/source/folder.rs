//! The files beside `lesson.md`. Knows their names, and leaves their keys to the readers.

use super::fields::Fields;
use super::mistake::{self, Mistake, Mistakes, Source};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The files that continue the front matter, each with the keys that it may have.
const OF_FRONT_MATTER: [(&str, &[&str]); 5] = [
    ("captions.toml", &["caption"]),
    ("tour.toml", &["tour"]),
    ("story.toml", &["person", "picture", "step"]),
    ("figures.toml", &["figure", "trial"]),
    ("moved.toml", &["moved"]),
];

/// Files that `cargo xtask bless` writes into `recorded/`.
const RECORDS: [&str; 3] = ["evidence.toml", "pars.toml", "ways.toml"];

/// Files that are on no disk: the path of each within the lesson's folder, and its text.
pub type Texts<'a> = [(&'a str, &'a str)];

/// A file that has been read.
#[derive(Clone, Debug, Default)]
pub(super) struct File {
    path: String,
    text: String,
}

impl File {
    /// Reads `root/slug/name`, if it is there.
    pub fn read(root: &Path, slug: &str, name: &str) -> Result<Option<File>, Mistake> {
        let path = root.join(slug).join(name);
        if !path.exists() {
            return Ok(None);
        }
        let (path, text) = mistake::read(root.parent().unwrap_or(root), &path)?;
        Ok(Some(File { path, text }))
    }

    /// The file `name` among `texts`.
    pub fn among(texts: &Texts<'_>, name: &str) -> Option<File> {
        let (path, text) = texts.iter().find(|(path, _)| *path == name)?;
        Some(File { path: (*path).to_owned(), text: (*text).to_owned() })
    }

    pub fn source(&self) -> Source<'_> {
        Source { file: &self.path, text: &self.text }
    }

    pub fn fields(&self, what: &'static str) -> Result<Fields<'_>, Mistake> {
        Fields::parse(self.source(), &self.text, 0, what)
    }
}

/// What a folder adds to its `lesson.md`.
#[derive(Clone, Debug, Default)]
pub(super) struct Folder {
    front_matter: Vec<(File, &'static [&'static str])>,
    /// By the experiments' names.
    experiments: BTreeMap<String, File>,
}

impl Folder {
    pub fn read(root: &Path, slug: &str) -> Result<Folder, Mistake> {
        refuse_misplaced_files(root, slug)?;
        let mut folder = Folder::default();
        for (name, keys) in OF_FRONT_MATTER {
            folder.front_matter.extend(File::read(root, slug, name)?.map(|file| (file, keys)));
        }

        let experiments = root.join(slug).join("experiments");
        if experiments.exists() {
            for (id, path, text) in super::files(root.parent().unwrap_or(root), &experiments)? {
                folder.experiments.insert(id, File { path, text });
            }
        }
        Ok(folder)
    }

    pub fn of_texts(texts: &Texts<'_>) -> Folder {
        let with_keys = |(name, keys)| Some((File::among(texts, name)?, keys));
        let front_matter = OF_FRONT_MATTER.into_iter().filter_map(with_keys).collect();
        let experiments = texts_in(texts, "experiments/").into_iter();
        let experiments = experiments.map(|(id, path, text)| (id, File { path, text })).collect();
        Folder { front_matter, experiments }
    }

    /// Adds the captions, the tour or the story, the figures, and the moved addresses to the front matter.
    pub fn complete_front<'a>(
        &'a self,
        front: &mut Fields<'a>,
        mistakes: &mut Mistakes,
    ) -> Result<(), Mistake> {
        for (name, keys) in OF_FRONT_MATTER {
            front.refuse(|key| keys.contains(&key), name)?;
        }
        for (file, keys) in &self.front_matter {
            let mut fields = file.fields("this file")?;
            front.append(fields.split_off(keys))?;
            fields.finish(mistakes);
        }
        Ok(())
    }

    /// The fields of an experiment's file and of its card's `head`, without the view and the tries.
    pub fn experiment<'a>(&'a self, id: &str, head: Fields<'a>) -> Result<Fields<'a>, Mistake> {
        let path = format!("experiments/{id}.toml");
        head.refuse(|key| key != "core", &path)?;
        let Some(file) = self.experiments.get(id) else {
            return Err(head
                .mistake(format!("this experiment needs its `scenario` and its goal in {path}.")));
        };

        let mut fields = file.fields("an experiment")?;
        // These two are read with `table_of`, once the whole lesson is known.
        fields.split_off(&["view", "tries"]);
        fields.append(head)?;
        Ok(fields)
    }

    /// The table `[key]` of an experiment's file.
    pub fn table_of(&self, id: &str, key: &'static str) -> Result<Option<Fields<'_>>, Mistake> {
        let Some(file) = self.experiments.get(id) else { return Ok(None) };
        file.fields("an experiment")?.table(key, "this table")
    }

    /// Complains about each experiment's file that belongs to none of the `cards`.
    pub fn check_cards(&self, cards: &[String], mistakes: &mut Mistakes) {
        for (id, file) in self.experiments.iter().filter(|(id, _)| !cards.contains(id)) {
            let says =
                format!("lesson.md has no `::: experiment {id}`. Add it, or remove this file.");
            mistakes.add(file.source().mistake(0, says));
        }
    }
}

/// The TOML files below `folder`, which ends in a slash: name without ending, path, text.
pub(super) fn texts_in(texts: &Texts<'_>, folder: &str) -> Vec<(String, String, String)> {
    let named = texts.iter().filter_map(|&(path, text)| {
        let id = path.strip_prefix(folder)?.strip_suffix(".toml")?;
        Some((id.to_owned(), path.to_owned(), text.to_owned()))
    });
    named.collect()
}

/// Nothing reads these files beside `lesson.md`, so their checks would silently be lost.
fn refuse_misplaced_files(root: &Path, slug: &str) -> Result<(), Mistake> {
    if let Some(file) = File::read(root, slug, "tries.toml")? {
        let says = "move each table `[NAME]` to experiments/NAME.toml, as `[tries]`, and remove this file.";
        return Err(file.source().mistake(0, says));
    }
    for name in RECORDS {
        if let Some(file) = File::read(root, slug, name)? {
            return Err(file.source().mistake(0, format!("move this file to recorded/{name}.")));
        }
    }
    Ok(())
}

/// Where a lesson has a file that `cargo xtask bless` writes.
pub fn recorded(root: &Path, slug: &str, name: &str) -> PathBuf {
    root.join(slug).join("recorded").join(name)
}
