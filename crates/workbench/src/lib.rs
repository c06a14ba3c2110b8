//! The workbench: a learner's Python script as an algorithm of the engine. Knows no screen.
//!
//! ```
//! use workbench::{Check, Script, Task, Verdict};
//!
//! let task = Task::by_id("unique-ids").ok_or("no such task")?;
//! let script = Script::load(task, task.starter)?;
//! assert!(matches!(Check::new(&script).finish(), Verdict::Failed(_)));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! - [`Task`]: what clients ask, and what is promised to them. `tasks/` has the briefs and scripts.
//!   A [`TaskFile`] declares one in Python.
//! - [`Script`]: a loaded script, and the [`Algorithm`](engine::sim::Algorithm) that runs it.
//! - [`check`]: the three stages of a grade.
//! - [`link`]: a script and a run in an address. [`maelstrom`]: a script as a program of its own.

pub mod check;
mod file;
mod history;
pub mod limits;
pub mod link;
pub mod maelstrom;
mod run;
mod script;
mod task;
mod tasks;

pub use check::{Check, Verdict};
pub use file::{TaskFile, shipped_files};
pub use python::{At, Mistake, callable_names, did_you_mean};
pub use run::Run;
pub use script::{API, Change, Extra, Function, Handled, Script, handled, owed};
pub use task::Task;
pub use tasks::TASKS;
