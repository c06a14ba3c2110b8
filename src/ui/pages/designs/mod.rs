//! The page of a "Design it" puzzle: the editor of steps, the check, and the playground with the
//! reader's design in it. The page and the check are each a part of the program.
//!
//! [`studio`] has the logic, without a DOM. [`page`] draws it and performs its effects.

mod editor;
mod markers;
pub mod page;
mod results;
mod staging;
pub mod studio;
mod worker;

use crate::class::Mark;
pub use worker::{CHECK, grade};

/// Makes the page work. The error is a sentence.
pub type Mount = fn() -> Result<(), String>;

/// The entry points of the check, which only workers load.
pub struct Checker {
    /// In a worker of a brief's page: checks a design.
    pub work: fn(),
    /// In a worker of the teacher's page: see [`grade`].
    pub grade: fn(&[u8], &str, Option<u32>) -> Mark,
}

/// Reach it only through its split point in `src/main.rs`.
pub static CHECKER: Checker = Checker { work: worker::work, grade };
