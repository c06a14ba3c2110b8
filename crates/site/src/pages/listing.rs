//! A lesson's `listing.toml`: the words by which the search finds it, and the moment that pictures it.

use serde::Deserialize;
use std::path::Path;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Listing {
    /// The station of the tour that stands for the lesson, from 1. Without it, the opening does.
    pub picture: Option<usize>,
    symptoms: Vec<String>,
    products: Vec<String>,
    words: Vec<String>,
}

impl Listing {
    /// That of a lesson in the folder `root`. It is empty if the lesson has no such file.
    pub fn read(root: &Path, slug: &str) -> Result<Self, String> {
        let path = root.join(slug).join("listing.toml");
        if !path.exists() {
            return Ok(Listing::default());
        }
        toml::from_str(&crate::read(&path)?).map_err(|error| format!("{}: {error}", path.display()))
    }

    /// All that the lesson answers, one phrase on each line.
    pub fn phrases(self) -> String {
        [self.symptoms, self.products, self.words].concat().join("\n")
    }
}
