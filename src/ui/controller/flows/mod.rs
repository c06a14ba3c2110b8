//! What the controller does when an action concerns several of its parts, by subject.

mod comparing;
mod experiments;
pub mod hosting;
mod opening;
mod search;
mod time;
mod tour;
mod why;
