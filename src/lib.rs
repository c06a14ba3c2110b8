//! Faultline: learn distributed systems by breaking them.
//!
//! This package is the front end, [`ui`]. It re-exports the packages below it, lowest first:
//!
//! - [`sim`]: the engine. Independent of any algorithm and of the UI.
//! - [`check`]: random testing and model checking.
//! - [`topics`]: the algorithms, one module per lesson. The package `judge` checks their histories.
//! - [`scenario`]: a run as data, and as a link.
//! - [`lessons`]: the data for a lesson's page, and the reader of authors' files.
//! - [`exercises`]: problems that a learner works out, and their check.
//! - [`workbench`]: learners' own scripts as algorithms, and their check.
//! - [`class`]: assignments, hand-ins, and grades.

pub mod ui;

pub use ::{class, exercises, lessons, scenario, topics, workbench};
pub use engine::{check, sim};
