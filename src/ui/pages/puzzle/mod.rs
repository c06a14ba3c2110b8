//! A puzzle's page: its card, and the playground with its run. This is a part of the program that no
//! other page loads.
//!
//! [`desk`] has the logic, without a DOM. `page` draws it and stores its scores. [`list`] belongs to
//! the page of all puzzles.

pub mod card;
pub mod desk;
pub mod list;
pub mod page;
mod settings;
mod strip;

use crate::topics::Topic;

/// The part's entry point.
pub struct Table {
    /// Makes the page work, with the algorithms of its lesson. The error is a sentence.
    pub mount: fn(&'static Topic) -> Result<(), String>,
}

/// Reach it only through its split point in `src/main.rs`.
pub static TABLE: Table = Table { mount: page::mount };
