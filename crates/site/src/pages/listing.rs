//! A lesson's `listing.toml`: the words by which the search finds it, and the moment that pictures it.

use serde::Deserialize;
use std::path::Path;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Listing {
    /// What stands for the lesson. Without it, the opening does.
    pub picture: Option<Moment>,
    symptoms: Vec<String>,
    products: Vec<String>,
    words: Vec<String>,
}

/// A moment of one of a lesson's runs.
#[derive(Deserialize)]
#[serde(
    untagged,
    deny_unknown_fields,
    expecting = "expected a station's number, or a table with `scenario` and `at`"
)]
pub enum Moment {
    /// A station of its tour, from 1.
    Station(usize),
    /// A scenario, and a time such as "1.2 s".
    Run { scenario: String, at: String },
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
