//! The deep dives that are pages of their own. Each is written like a lesson without a core.

use faultline::lessons::path;
use faultline::lessons::source::shape::Shape;
use faultline::lessons::source::views::read_views;
use faultline::lessons::source::{Lesson, read_shaped};
use faultline::lessons::views::Views;
use std::path::Path;

/// A deep dive with all that its page needs.
pub struct Dive {
    pub lesson: Lesson,
    pub shape: Shape,
    pub views: Views,
}

/// Reads all in the folder `root`, or `only` those.
pub fn read_all(root: &Path, only: &[&str]) -> Result<Vec<Dive>, String> {
    let read = |slug: &String| {
        let (lesson, shape) = read_shaped(root, slug).map_err(|wrong| wrong.to_string())?;
        let views = read_views(root, &lesson, &shape).map_err(|wrong| wrong.to_string())?;
        Ok(Dive { lesson, shape, views })
    };
    let slugs = crate::content::inner_folders(root, only);
    slugs.iter().filter(|slug| path::lesson_of_dive(slug).is_some()).map(read).collect()
}
