//! The files beside `lesson.md`. Knows their names, and leaves their keys to the readers.

use super::fields::Fields;
use super::mistake::{self, Mistake, Mistakes, Source};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The files that continue the front matter, each with the keys that it may have.
const OF_FRONT_MATTER: [(&str, &[&str]); 4] = [
    ("captions.toml", &["caption"]),
    ("tour.toml", &["tour"]),
    ("figures.toml", &["figure", "trial"]),
    ("moved.toml", &["moved"]),
];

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

    pub fn source(&self) -> Source<'_> {
        Source { file: &self.path, text: &self.text }
    }

    pub fn fields(&self, what: &'static str) -> Result<Fields<'_>, Mistake> {
        Fields::parse(self.source(), &self.text, 0, what)
    }
}

/// What a folder adds to its `lesson.md`. Older lessons have all of it in that file.
#[derive(Clone, Debug, Default)]
pub(super) struct Folder {
    front_matter: Vec<(File, &'static [&'static str])>,
    /// By the experiments' names.
    experiments: BTreeMap<String, File>,
    /// `tries.toml`, in which an older lesson has the tries of all its experiments.
    pub tries: File,
}

impl Folder {
    pub fn read(root: &Path, slug: &str) -> Result<Folder, Mistake> {
        let tries = File::read(root, slug, "tries.toml")?.unwrap_or_default();
        let mut folder = Folder { tries, ..Folder::default() };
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

    /// Adds the captions, the tour, the figures, and the moved addresses to the front matter.
    pub fn complete_front<'a>(
        &'a self,
        front: &mut Fields<'a>,
        mistakes: &mut Mistakes,
    ) -> Result<(), Mistake> {
        for (file, keys) in &self.front_matter {
            let mut fields = file.fields("this file")?;
            front.append(fields.split_off(keys))?;
            fields.finish(mistakes);
        }
        Ok(())
    }

    /// The fields of an experiment's file and of its card's `head`, without the view and the tries.
    pub fn experiment<'a>(&'a self, id: &str, mut head: Fields<'a>) -> Result<Fields<'a>, Mistake> {
        let path = format!("experiments/{id}.toml");
        if let Some(table) = head.take("view").or_else(|| head.take("tries")) {
            return Err(table.mistake(format!("this table belongs in {path}.")));
        }
        let Some(file) = self.experiments.get(id) else {
            if head.has("scenario") || head.has("goal") {
                return Ok(head);
            }
            return Err(head
                .mistake(format!("this experiment needs its `scenario` and its goal in {path}.")));
        };

        let mut fields = file.fields("an experiment")?;
        // These two are read with `table_of`, once the whole lesson is known.
        fields.split_off(&["view", "tries"]);
        fields.append(head)?;
        Ok(fields)
    }

    /// The table `[key]` of an experiment's file. An older lesson has it `elsewhere`.
    pub fn table_of<'a>(
        &'a self,
        id: &str,
        key: &'static str,
        elsewhere: Option<Fields<'a>>,
    ) -> Result<Option<Fields<'a>>, Mistake> {
        let Some(file) = self.experiments.get(id) else { return Ok(elsewhere) };
        match (file.fields("an experiment")?.table(key, "this table")?, elsewhere) {
            (Some(_), Some(second)) => {
                Err(second
                    .mistake(format!("{} has [{key}] too. Move this table there.", file.path)))
            }
            (own, elsewhere) => Ok(own.or(elsewhere)),
        }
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

/// Where a lesson has a file that `cargo xtask bless` writes. An older lesson has it beside its text.
pub fn recorded(root: &Path, slug: &str, name: &str) -> PathBuf {
    let usual = root.join(slug).join("recorded").join(name);
    let older = root.join(slug).join(name);
    if older.exists() && !usual.exists() { older } else { usual }
}
