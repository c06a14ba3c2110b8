//! What the controller does when an action concerns several of its parts, by subject.

mod comparing;
mod experiments;
pub mod hosting;
mod opening;
mod outage;
mod search;
pub mod terms;
mod time;
mod tour;
mod why;
