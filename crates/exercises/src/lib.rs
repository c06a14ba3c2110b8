//! "Work it out": the learner answers first, and the real algorithm checks the answer and plays it.
//! Knows no screen.
//!
//! ```text
//!   Family ── make(level, seed) ──▶ Instance ── pose ──▶ Exercise ── check(answers) ──▶ Verdict
//!             own(text) ──────────▶ a short text         pictures with blanks
//! ```
//!
//! Links and hand-ins hold an [`Instance`], never a seed, so a better generator changes no stored work.

mod ambiguity;
mod answers;
mod blank;
mod diagram;
mod dice;
mod exercise;
mod families;
mod family;
mod graph;
mod instance;
mod keyed;
mod kinds;
mod logs;
mod notation;
pub mod picture;
pub mod practice;
mod run;
mod words;

pub use blank::{Blank, Form, Picks};
pub use exercise::{Exercise, Place, Step, Verdict, Watch};
pub use families::FAMILIES;
pub use family::{Family, Notation, Topics, family};
pub use instance::Instance;
pub use kinds::Kind;

/// Every error is a sentence for the reader.
type Result<T = ()> = std::result::Result<T, String>;
