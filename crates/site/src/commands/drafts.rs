//! For authors, while a lesson may still have mistakes: its minutes, its pictures, and its addresses.

use faultline::lessons::source::{self, Draft, length, moved};
use std::fmt::Write as _;
use std::path::Path;

/// The addresses of all releases, relative to the folder of the lessons.
const RELEASED: &str = "../tests/golden/addresses.txt";

/// What `tell` makes of a lesson, or of `all`. Mistakes follow it, and make it an error.
fn each(
    lessons: &Path,
    slug: &str,
    tell: impl Fn(&Draft) -> Result<String, String>,
) -> Result<String, String> {
    let slugs = match slug {
        "all" => source::folders(lessons).map_err(|mistakes| mistakes.to_string())?,
        slug => vec![slug.to_owned()],
    };
    let (mut text, mut wrong) = (String::new(), String::new());
    for slug in slugs {
        match source::read_draft(lessons, &slug) {
            Ok(draft) => {
                match tell(&draft) {
                    Ok(told) => text.push_str(&told),
                    Err(why) => wrong.push_str(&(why + "\n")),
                }
                wrong.push_str(&draft.mistakes.to_string());
            }
            Err(mistakes) => wrong.push_str(&mistakes.to_string()),
        }
    }
    if wrong.is_empty() { Ok(text) } else { Err(text + &wrong) }
}

/// The words and minutes of a core and of each section.
pub fn words(lessons: &Path, slug: &str) -> Result<String, String> {
    each(lessons, slug, |draft| Ok(length::report(&draft.lesson, &draft.shape)))
}

/// What the pictures show, or only the one with this `id`, in words. Given a `folder`, writes them
/// there as files.
pub fn pictures(
    lessons: &Path,
    slug: &str,
    id: Option<&str>,
    folder: Option<&str>,
) -> Result<String, String> {
    each(lessons, slug, |Draft { lesson, shape, .. }| {
        let mut text = String::new();
        let pictures = || shape.pictures.iter().map(|(_, picture)| picture);
        for picture in pictures().filter(|picture| id.is_none_or(|id| picture.id == id)) {
            let _ = writeln!(text, "{}\n  {}", picture.id, picture.told.join("\n  "));
            if let Some(folder) = folder {
                let file =
                    Path::new(folder).join(format!("{}-{}.svg", lesson.data.slug, picture.id));
                crate::write(&file, picture.file())?;
                let _ = writeln!(text, "  Written to {}.", file.display());
            }
        }
        let known: Vec<&String> = pictures().map(|picture| &picture.id).collect();
        match id.filter(|_| text.is_empty()) {
            Some(id) => Err(source::mistake::unknown("picture without mistakes named", id, &known)),
            None => Ok(text),
        }
    })
}

/// Whether every address of a release still leads somewhere.
pub fn addresses(lessons: &Path, slug: &str) -> Result<String, String> {
    let released = crate::read(&lessons.join(RELEASED))?;
    each(lessons, slug, |Draft { lesson, shape, .. }| {
        match moved::broken(lesson, shape, &released).as_slice() {
            [] => Ok(format!("{}: every released address leads somewhere.\n", lesson.data.slug)),
            broken => Err(broken.join("\n")),
        }
    })
}
